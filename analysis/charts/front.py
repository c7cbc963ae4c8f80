"""Plot the deterrence effect against the added risk of direct war, with the Pareto front."""

from __future__ import annotations

import math
import textwrap
from typing import TYPE_CHECKING

import matplotlib as mpl
import pandas as pd
from matplotlib.figure import Figure

from analysis.charts.colours import GREY, PURPLE, Colour
from analysis.charts.frame import captioned, house_style, in_percent, plain
from analysis.wording.labels import point_titles

if TYPE_CHECKING:
    from experiments.designs.study import Study


WIDTH, HEIGHT, CAPTION_WIDTH = 7.4, 4.8, 118
SHARED_LABEL_DISTANCE = 0.04
"""Distance, as a share of the plot's size, within which points share one label."""
MOST_NAMED = 24
"""Maximum number of points that are numbered. More labels would overlap."""


def draw_front(
    table: pd.DataFrame, caption: str, names: str = "", study: Study | None = None
) -> dict[str, bytes]:
    """Plot design points by effect and added risk of direct war, with the Pareto front as a step line.

    Parameters
    ----------
    table
        Rows as `analysis.estimation.front.pareto_front` gives them.
    caption
        The text below the figure, such as the number of runs, the kind of interval and the seed.
    names
        The swept parameters, such as ``reliability``, for the title of the legend.
    study
        The study, which supplies the titles of user-defined frameworks.

    Returns
    -------
    dict
        ``front.svg`` and ``front.png`` as bytes.
    """
    if names == "framework" and study is not None:
        titles = point_titles(study)
        table = table.assign(label=[titles[point] for point in table["point"]])
    with house_style():
        figure = Figure(figsize=(WIDTH, HEIGHT), layout="constrained")
        axes = figure.subplots()
        for row in table.to_dict("records"):
            chance = float(row["chance"])
            colour = Colour.PLAN if row["on_front"] else PURPLE
            axes.hlines(row["effect"], row["risk_low"], row["risk_high"], color=colour, lw=0.8, alpha=0.35)
            axes.vlines(row["risk"], row["low"], row["high"], color=colour, lw=0.8, alpha=0.35)
            axes.plot(
                [row["risk"]],
                [row["effect"]],
                "o" if row["on_front"] else "s",
                mfc=mpl.colors.to_rgba(colour, max(0.08, chance)),
                mec=colour,
                ms=6,
            )
        if len(table) <= MOST_NAMED:
            for numbers, across, up in _bunches(table):
                axes.annotate(numbers, (across, up), xytext=(6, 4), textcoords="offset points", fontsize=8)
        best = table[table["on_front"]].sort_values("risk")
        axes.step(best["risk"], best["effect"], where="post", color=Colour.PLAN, lw=1)
        axes.axhline(0, color=GREY, lw=0.6)
        axes.axvline(0, color=GREY, lw=0.6)
        axes.set_xlabel("added risk of direct war (better to the left)")
        axes.set_ylabel("deterrence effect (better upwards)")
        in_percent(axes.yaxis)
        in_percent(axes.xaxis)
        if len(table) <= MOST_NAMED:
            _key(figure, table, names)
        text = (
            "Blue circles are on the Pareto front: no other point prevents as much at as little risk in these runs. "
            f"A darker fill means a higher probability of being on the front. {caption}"
        )
        title = f"{len(best)} of {len(table)} points on the front"
        return captioned(figure, "front", title, _words(best), plain(text), CAPTION_WIDTH)


def _words(best: pd.DataFrame) -> str:
    """Return alternative text that lists the points on the Pareto front."""
    points = [
        f"{row['label']}: effect {row['effect']:.2f}, added risk of direct war {row['risk']:.3f}"
        for row in best.head(MOST_NAMED).to_dict("records")
    ]
    return f"On the front, in order of increasing risk. {'; '.join(points)}."


def _bunches(table: pd.DataFrame) -> list[tuple[str, float, float]]:
    """Group nearby points, and return each group's label with the position of its highest point."""
    wide = max(1e-9, float(table["risk_high"].max() - table["risk_low"].min()))
    tall = max(1e-9, float(table["high"].max() - table["low"].min()))
    bunches: list[list[tuple[int, float, float]]] = []
    for place, (across, up) in enumerate(zip(table["risk"], table["effect"], strict=True), 1):
        near = [
            bunch
            for bunch in bunches
            if any(
                abs(across - x) < SHARED_LABEL_DISTANCE * wide and abs(up - y) < SHARED_LABEL_DISTANCE * tall
                for _, x, y in bunch
            )
        ]
        bunches = [bunch for bunch in bunches if bunch not in near]
        bunches.append([*(point for bunch in near for point in bunch), (place, float(across), float(up))])
    groups = []
    for bunch in bunches:
        top = max(bunch, key=lambda point: point[2])
        groups.append((", ".join(str(place) for place, _, _ in sorted(bunch)), top[1], top[2]))
    return groups


def _key(figure: Figure, table: pd.DataFrame, names: str) -> None:
    """Add a legend with each point's number, label and probability of being on the front."""
    rows = table.to_dict("records")
    handles = [mpl.lines.Line2D([], [], ls="") for _ in rows]
    labels = [
        f"{k + 1}  {textwrap.fill(plain(str(row['label'])), 30, subsequent_indent='    ', max_lines=3)}  "
        + ("-" if math.isnan(row["chance"]) else f"{row['chance']:.0%}")
        for k, row in enumerate(rows)
    ]
    head = textwrap.fill(f"{names}, probability of being on the front".lstrip(", "), 34)
    figure.legend(
        handles,
        labels,
        loc="outside right upper",
        frameon=False,
        title=head,
        handlelength=0,
        handletextpad=0,
        fontsize=7,
        title_fontsize=7,
        alignment="left",
    )
