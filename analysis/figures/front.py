"""Module."""

from __future__ import annotations

import math
import textwrap
from typing import TYPE_CHECKING

import matplotlib as mpl
import pandas as pd
from matplotlib.figure import Figure
from matplotlib.ticker import PercentFormatter

from analysis.figures.frame import BLUE, GREY, RED, captioned, house_style, plain
from analysis.figures.sweep import framework_titles

if TYPE_CHECKING:
    from experiments.study import Study


WIDTH, HEIGHT, CAPTION_WIDTH = 7.4, 4.8, 118
NEAR = 0.04
"""Share of the drawing within which two points are named together."""
MOST_NAMED = 24
"""Points that are numbered; of more than these the numbers would cover one another."""


def draw_front(
    table: pd.DataFrame, caption: str, names: str = "", study: Study | None = None
) -> dict[str, bytes]:
    """Points of a study by what they deter and what they risk, and the front as a line of steps.

    Parameters
    ----------
    table
        Rows as `analysis.effects.front.pareto_front` gives them.
    caption
        What the reader must know.
    names
        What the labels are, over the list of points, e.g. ``reliability``.
    study
        Knows the titles of the user's own frameworks.

    Returns
    -------
    dict
        ``front.svg`` and ``front.png`` as bytes.
    """
    if names == "framework":
        table = table.assign(label=framework_titles(table["label"], table["point"], study))
    with house_style():
        figure = Figure(figsize=(WIDTH, HEIGHT), layout="constrained")
        axes = figure.subplots()
        for row in table.to_dict("records"):
            chance = float(row["chance"])
            colour = BLUE if row["on_front"] else RED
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
        axes.step(best["risk"], best["effect"], where="post", color=BLUE, lw=1)
        axes.axhline(0, color=GREY, lw=0.6)
        axes.axvline(0, color=GREY, lw=0.6)
        axes.set_xlabel("added risk of direct war (better to the left)")
        axes.set_ylabel("deterrence effect (better upwards)")
        axes.yaxis.set_major_formatter(PercentFormatter(1.0, decimals=0))
        axes.xaxis.set_major_formatter(
            PercentFormatter(1.0, decimals=1 if table["risk_high"].max() < 0.1 else 0)
        )
        if len(table) <= MOST_NAMED:
            _key(figure, table, names)
        text = (
            "On the front (round, blue): no other point prevents as much at as little risk in these runs; the fuller, "
            f"the larger its chance of being there. {caption}"
        )
        title = f"{len(best)} of {len(table)} points on the front"
        return captioned(figure, "front", title, _words(best), plain(text), CAPTION_WIDTH)


def _words(best: pd.DataFrame) -> str:
    """The points of the front, for those who see no figure."""
    points = [
        f"{row['label']}: effect {row['effect']:.2f}, added risk of direct war {row['risk']:.3f}"
        for row in best.head(MOST_NAMED).to_dict("records")
    ]
    return f"On the front, the least risk first. {'; '.join(points)}."


def _bunches(table: pd.DataFrame) -> list[tuple[str, float, float]]:
    """Numbers of points that lie together, and the place of their label: at the uppermost."""
    wide = max(1e-9, float(table["risk_high"].max() - table["risk_low"].min()))
    tall = max(1e-9, float(table["high"].max() - table["low"].min()))
    bunches: list[list[tuple[int, float, float]]] = []
    for place, (across, up) in enumerate(zip(table["risk"], table["effect"], strict=True), 1):
        near = [
            bunch
            for bunch in bunches
            if any(abs(across - x) < NEAR * wide and abs(up - y) < NEAR * tall for _, x, y in bunch)
        ]
        bunches = [bunch for bunch in bunches if bunch not in near]
        bunches.append([*(point for bunch in near for point in bunch), (place, float(across), float(up))])
    groups = []
    for bunch in bunches:
        top = max(bunch, key=lambda point: point[2])
        groups.append((", ".join(str(place) for place, _, _ in sorted(bunch)), top[1], top[2]))
    return groups


def _key(figure: Figure, table: pd.DataFrame, names: str) -> None:
    """The points by number, with the chance of being on the front, beside the drawing."""
    rows = table.to_dict("records")
    handles = [mpl.lines.Line2D([], [], ls="") for _ in rows]
    labels = [
        f"{k + 1}  {textwrap.fill(plain(str(row['label'])), 30, subsequent_indent='    ', max_lines=3)}  "
        + ("-" if math.isnan(row["chance"]) else f"{row['chance']:.0%}")
        for k, row in enumerate(rows)
    ]
    head = textwrap.fill(f"{names}, chance of the front".lstrip(", "), 34)
    figure.legend(
        handles, labels, loc="outside right upper", frameon=False, title=head, handlelength=0, handletextpad=0,
        fontsize=7, title_fontsize=7, alignment="left",
    )  # fmt: skip
