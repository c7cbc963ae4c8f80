"""Deterrence against the risk of direct war: which points of a study no other point beats on both.

A point *dominates* another where its effect is at least as large and its added risk at most as large, and one
of the two is better. What is on the front in one sample may be there by luck, so every point has the share
of resamples in which it is.
"""

from __future__ import annotations

import math
import textwrap
from typing import TYPE_CHECKING

import matplotlib as mpl
import numpy as np
import pandas as pd
from matplotlib.figure import Figure
from matplotlib.ticker import PercentFormatter

from analysis.effects.contrasts import CHUNK, SEED
from analysis.effects.deterrence import DIRECT_WAR, added_war_risk
from analysis.effects.panel import Panel, paired_estimates
from analysis.estimates import CONFIDENCE, Floats, block_sums
from analysis.figures.frame import BLUE, GREY, RED, captioned, house_style, plain
from analysis.figures.sweep import framework_titles
from analysis.quantities import WarRisk

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from experiments.study import Study

RESAMPLES = 2000


def pareto_front(table: Panel, outcome: str, seed: int = SEED) -> pd.DataFrame:
    """The points of a study by effect and added risk of direct war.

    Returns
    -------
    DataFrame
        One row a point: ``point, label, effect, low, high, risk, risk_low, risk_high``, ``on_front`` in these
        runs, ``chance`` of being on it (share of bootstrap resamples of the replications, the same ones at every
        point), and ``beaten_by``: the labels of the points that dominate it in at least `CONFIDENCE` of them. A
        point without an effect is on no front, and its chance is nan. Calibrated runs are resampled in whole blocks;
        with too few blocks there are no chances.
    """
    effect = paired_estimates(table, outcome)
    low, high = effect.interval()
    wars, wars_before = (
        [WarRisk(column, table.compensated) for column in each[DIRECT_WAR].T]
        for each in (table.treated, table.control)
    )
    risks = [
        added_war_risk(above, below, blocks=table.blocks)
        for above, below in zip(wars, wars_before, strict=True)
    ]
    risk = np.array([each.value for each in risks])
    often, dominated = _often(table, outcome, seed)
    if effect.too_few_blocks:
        often, dominated = often * math.nan, dominated * math.nan
    known = np.isfinite(effect.value)
    beaten = [
        "; ".join(table.labels[j] for j in np.flatnonzero(dominated[:, k] >= CONFIDENCE))
        for k in range(len(table))
    ]
    return pd.DataFrame(
        {
            "point": table.points, "label": table.labels, "effect": effect.value, "low": low, "high": high,
            "risk": risk, "risk_low": [each.low for each in risks], "risk_high": [each.high for each in risks],
            "on_front": known & ~dominates(effect.value[None], risk[None])[0].any(axis=0),
            "chance": np.where(known, often, np.nan), "beaten_by": beaten,
        }
    )  # fmt: skip


def dominates(effect: Floats, risk: Floats) -> NDArray[np.bool_]:
    """Who beats whom.

    Parameters
    ----------
    effect, risk
        (b, p): of p points in b samples; a point without a number beats nobody and is beaten by nobody.

    Returns
    -------
    ndarray
        (b, p, p): whether the first point dominates the second.
    """
    more, less = effect[:, :, None] - effect[:, None, :], risk[:, None, :] - risk[:, :, None]
    with np.errstate(invalid="ignore"):
        dominated: NDArray[np.bool_] = (more >= 0) & (less >= 0) & ((more > 0) | (less > 0))
    return dominated


def _often(table: Panel, outcome: str, seed: int) -> tuple[Floats, Floats]:
    """(p,): share of resamples in which a point is on the front; (p, p): in which one dominates another."""
    points, random = len(table), np.random.default_rng(seed)
    alone, ruled = np.zeros(points), np.zeros((points, points))
    columns = [
        table.treated[outcome],
        table.control[outcome],
        table.treated[DIRECT_WAR],
        table.control[DIRECT_WAR],
    ]
    stacked = block_sums(np.hstack(columns), table.blocks)
    size = len(stacked)
    step = max(1, min(CHUNK // max(1, size), CHUNK // points**2))
    for first in range(0, RESAMPLES, step):
        number = min(step, RESAMPLES - first)
        weights = random.multinomial(size, np.full(size, 1 / size), number) / size
        above, below, war, war_before = np.split(weights @ stacked, 4, axis=1)
        with np.errstate(divide="ignore", invalid="ignore"):
            beats = dominates(1 - above / below, war - war_before)
        alone += np.count_nonzero(~beats.any(axis=1), axis=0)
        ruled += beats.sum(axis=0)
    return alone / RESAMPLES, ruled / RESAMPLES


# -- The figure: effect against added risk of direct war, each point with both intervals -------------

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
