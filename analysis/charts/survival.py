"""Plot survival curves, the cumulative incidence of endings, and hazard ratios."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
import pandas as pd
from matplotlib.figure import Figure
from matplotlib.ticker import LogLocator, NullFormatter

from analysis.charts.colours import BLACK, GREY, PURPLE, Colour
from analysis.charts.frame import arm_lines, captioned, house_style, in_percent, label_ends, panels, plain
from analysis.estimation.survival.curves import CAUSES, TITLES
from environment.support.formatting import estimated, fixed, format_points

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.estimation.survival.curves import Curve

MOST_PANELS = 12
ACROSS = 4  # panels side by side
ENDINGS = dict(zip(CAUSES, (PURPLE, BLACK, Colour.HARM), strict=True))
"""Colour of each ending."""
HATCHES = dict(zip(CAUSES, ("", "....", "////"), strict=True))
MOST_CURVES = 9
"""Maximum number of survival curves that can be told apart."""
MOST_RATIOS = 40
"""Maximum number of arms in a forest plot."""
MOST_BANDS = 4
"""Maximum number of curves that get confidence bands. More bands would hide each other."""
WIDTH, CAPTION_WIDTH = 7.4, 118
LOWEST_RATIO, HIGHEST_RATIO = 1e-3, 1e3
"""Limits of the hazard ratio axis. Intervals that extend further end in an arrow."""


def draw_endings(arms: Mapping[str, Mapping[str, Curve]], caption: str) -> dict[str, bytes]:
    """Plot the stacked cumulative incidence of the three endings, with one panel per arm.

    Parameters
    ----------
    arms
        Curves by cause, by the words for the arm; at most `MOST_PANELS`.
    caption
        The text below the figure, such as the number of runs, the kind of interval and the seed.

    Returns
    -------
    dict
        ``endings.svg`` and ``endings.png`` as bytes; empty with too many arms.
    """
    if not 0 < len(arms) <= MOST_PANELS:
        return {}
    across = min(ACROSS, len(arms))
    down = -(-len(arms) // across)
    with house_style():
        figure = Figure(figsize=(WIDTH, 1.1 + 1.75 * down), layout="constrained")
        grid = panels(figure, len(arms), across, sharex=True, sharey=True)
        for axes, (label, curves) in zip(grid, arms.items(), strict=True):
            _stack(axes, curves)
            axes.set_title(textwrap.fill(plain(label), 24))
        for axes in grid[-across:]:
            axes.tick_params(labelbottom=True)
            axes.set_xlabel("days")
        top = max(sum(curve.share[-1] for curve in curves.values()) for curves in arms.values())
        grid[0].set_ylim(0, min(1.0, max(0.05, 1.15 * top)))
        in_percent(grid[0].yaxis)
        figure.supylabel("share of cease-fires ended", fontsize=9)
        grid[0].legend(loc="upper left", fontsize=7, frameon=False)
        note = plain(f"Days count from the start of the cease-fire. {caption}")
        return captioned(figure, "endings", ended(arms), incidence_words(arms), note, CAPTION_WIDTH)


def _stack(axes: Axes, curves: Mapping[str, Curve]) -> None:
    below = np.zeros(len(next(iter(curves.values())).days))
    for cause, curve in curves.items():
        axes.fill_between(
            curve.days,
            below,
            below + curve.share,
            step="post",
            facecolor=ENDINGS[cause],
            edgecolor="white",
            hatch=HATCHES[cause],
            lw=0,
            label=TITLES[cause],
        )
        below = below + curve.share
    axes.margins(x=0)


def draw_survival(arms: Mapping[str, Curve], caption: str) -> dict[str, bytes]:
    """Plot a labelled survival curve with its interval for each arm.

    Returns
    -------
    dict
        ``survival.svg`` and ``survival.png`` as bytes; empty with more than `MOST_CURVES` arms.
    """
    if not 0 < len(arms) <= MOST_CURVES:
        return {}
    with house_style():
        figure = Figure(figsize=(WIDTH, 4.2), layout="constrained")
        axes = figure.subplots()
        bands = len(arms) <= MOST_BANDS
        drawn = [
            (label, curve, *line) for (label, curve), line in zip(arms.items(), arm_lines(arms), strict=True)
        ]
        for place, (label, curve, colour, dashes) in enumerate(drawn):
            if not bands:
                at = curve.days[-1] * (1.012 + 0.012 * place)
                axes.set_xlim(0, at * 1.01)
                axes.vlines(at, curve.low[-1], curve.high[-1], color=colour, lw=1.5)
            _curve(axes, curve, colour, dashes, plain(label), band=0.15 if bands else 0.0)
        lowest = min(float(np.fmin(curve.low, curve.share).min()) for curve in arms.values())
        axes.set_ylim(math.floor(lowest * 20) / 20, 1.005)
        in_percent(axes.yaxis)
        axes.set_ylabel("share of cease-fires still in force")
        axes.set_xlabel("days since the cease-fire took effect")
        axes.grid(axis="y", alpha=0.25, linewidth=0.6)
        if bands:
            axes.margins(x=0)
        right = axes.get_xlim()[1]
        label_ends(axes, [(right, float(c.share[-1]), label, colour) for label, c, colour, _ in drawn], 0.05)
        where = "" if bands else "Bars at the right: intervals at the horizon. "
        shares = {label: float(curve.share[-1]) for label, curve in arms.items()}
        seen = "; ".join(f"{label}: {share:.1%}" for label, share in shares.items())
        return captioned(
            figure,
            "survival",
            _most_and_least("Still in force at the end", shares),
            f"Still in force at the horizon. {seen}.",
            plain(where + caption),
            CAPTION_WIDTH,
        )


def _curve(axes: Axes, curve: Curve, colour: str, dashes: Any, label: str, band: float) -> None:
    """Plot a step curve, with its interval as a band of opacity `band`."""
    if band:
        axes.fill_between(curve.days, curve.low, curve.high, step="post", color=colour, alpha=band, lw=0)
    axes.step(curve.days, curve.share, where="post", color=colour, ls=dashes, lw=1.5, label=label)


def _most_and_least(what: str, shares: Mapping[str, float]) -> str:
    """Return a title that names the arms with the largest and the smallest share."""
    most, least = max(shares, key=shares.__getitem__), min(shares, key=shares.__getitem__)
    text = f"{what}: {format_points(shares[most])}% ({most})"
    return text if most == least else f"{text}, {format_points(shares[least])}% ({least})"


def draw_hazards(table: pd.DataFrame, caption: str) -> dict[str, bytes]:
    """Plot cause-specific and subdistribution hazard ratios as a forest plot, with one panel per ending.

    Parameters
    ----------
    table
        Rows as `analysis.estimation.survival.hazards.hazard_table` gives them.

    Returns
    -------
    dict
        ``hazards.svg`` and ``hazards.png`` as bytes; empty where no ratio is known.
    """
    known = table[table["ratio"].notna()]
    causes = [cause for cause in ("any", *CAUSES) if cause in set(known["cause"])]
    labels = list(dict.fromkeys(table["arm"]))
    if not causes or len(labels) > MOST_RATIOS:
        return {}
    low, high = _ends(known)
    with house_style():
        figure = Figure(figsize=(WIDTH, 1.5 + 0.36 * len(labels)), layout="constrained")
        grid = panels(figure, len(causes), len(causes), sharey=True, sharex=True)
        for axes, cause in zip(grid, causes, strict=True):
            _forest(axes, known[known["cause"] == cause], labels, (low, high))
            axes.set_title("any ending" if cause == "any" else TITLES[cause])
        grid[0].set_yticks(range(len(labels)), [plain(label) for label in reversed(labels)])
        grid[0].set_ylim(-0.6, len(labels) - 0.4)
        handles = [
            grid[-1].plot([], [], style.marker, color=style.colour, ms=5, label=style.kind)[0]
            for style in STYLES
        ]
        grid[-1].legend(handles=handles, loc="best", fontsize=7)
        note = plain(
            f"Hazard ratios against monitoring only; omitted for endings that never occurred there. {caption}"
        )
        first = known[(known["cause"] == causes[0]) & (known["kind"] == STYLES[0].kind)]
        seen = "; ".join(
            f"{row['arm']}: {estimated(row['ratio'], row['low'], row['high'], 2)}"
            for row in first.to_dict("records")
        )
        ending = "any ending" if causes[0] == "any" else TITLES[causes[0]]
        least = first.iloc[int(first["ratio"].to_numpy(float).argmin())]
        title = f"Endings are rarest at {least['arm']}: {least['ratio']:.2g} times as frequent as with monitoring only"
        return captioned(
            figure, "hazards", title, f"Hazard ratios for {ending}. {seen}.", note, CAPTION_WIDTH
        )


class _RatioStyle(NamedTuple):
    kind: str
    colour: str
    marker: str
    shift: float


STYLES = (
    _RatioStyle("cause-specific", Colour.PLAN, "o", 0.13),
    _RatioStyle("subdistribution", PURPLE, "s", -0.13),
)


def _ends(known: pd.DataFrame) -> tuple[float, float]:
    """Return powers of ten that enclose all hazard ratios, within `LOWEST_RATIO` and `HIGHEST_RATIO`."""
    values = pd.concat([known["ratio"], known["low"], known["high"]])
    values = values[(values > 0) & np.isfinite(values)]
    low, high = min(0.5, float(values.min())), max(2.0, float(values.max()))
    left, right = 10 ** math.floor(math.log10(low)), 10 ** math.ceil(math.log10(high))
    return max(LOWEST_RATIO, left), min(HIGHEST_RATIO, right)


def _forest(axes: Axes, rows: pd.DataFrame, labels: list[str], ends: tuple[float, float]) -> None:
    low, high = ends
    axes.axvline(1, color=GREY, lw=0.8)
    for kind, colour, mark, shift in STYLES:
        for row in rows[rows["kind"] == kind].to_dict("records"):
            up = len(labels) - 1 - labels.index(str(row["arm"])) + shift
            left, right = max(low, float(row["low"])), min(high, float(row["high"]))
            axes.hlines(up, left, right, color=colour, lw=1.6)
            if row["low"] < low:
                axes.plot([low], [up], "<", color=colour, ms=4, clip_on=False)
            if row["high"] > high:
                axes.plot([high], [up], ">", color=colour, ms=4, clip_on=False)
            if low <= row["ratio"] <= high:
                axes.plot([row["ratio"]], [up], mark, color=colour, ms=4)
    axes.set_xscale("log")
    axes.set_xlim(low, high)
    decades = round(math.log10(high / low))
    axes.xaxis.set_major_locator(LogLocator(base=10 if decades < 4 else 100))
    axes.xaxis.set_minor_formatter(NullFormatter())
    axes.xaxis.set_major_formatter("{x:g}")
    axes.grid(axis="y", lw=0.3)


HEIGHT = 3.5
LEAST_TOP = 0.02
"""Minimum upper limit of the incidence axis, so that negligible shares do not look large."""


def draw_incidence(arms: Mapping[str, Mapping[str, Curve]], caption: str) -> dict[str, bytes]:
    """Plot the cumulative incidence of collapse, abrogation and direct war side by side on one scale.

    Parameters
    ----------
    arms
        Curves by cause, by the words for the arm; at most four.
    caption
        The text below the figure, such as the number of runs, the kind of interval and the seed.

    Returns
    -------
    dict
        ``incidence.svg``, ``incidence.png`` and ``incidence.pdf`` as bytes.
    """
    names = {label: textwrap.fill(plain(label), CAPTION_WIDTH) for label in arms}
    legend_height = 0.16 * sum(len(name.splitlines()) for name in names.values())
    with house_style():
        figure = Figure(figsize=(WIDTH, HEIGHT + legend_height), layout="constrained")
        rows = figure.add_gridspec(2, 1, height_ratios=(HEIGHT - 1.3, legend_height))
        grid = rows[0].subgridspec(1, len(CAUSES)).subplots(sharey=True, sharex=True, squeeze=False)[0]
        top = max(
            LEAST_TOP,
            *(float(np.fmax(c.high, c.share).max()) for curves in arms.values() for c in curves.values()),
        )
        for axes, cause in zip(grid, CAUSES, strict=True):
            for (label, curves), (colour, dashes) in zip(arms.items(), arm_lines(arms), strict=True):
                _curve(axes, curves[cause], colour, dashes, names[label], band=0.18)
            axes.grid(axis="y", alpha=0.25, linewidth=0.6)
            axes.margins(x=0.0)
            axes.set_title(TITLES[cause])
            axes.set_ylim(0.0, min(1.02, top * 1.05))
        grid[0].set_ylabel("share of cease-fires")
        in_percent(grid[0].yaxis)
        grid[1].set_xlabel("days since the cease-fire took effect")
        strip = figure.add_subplot(rows[1])
        strip.set_axis_off()
        strip.legend(*grid[0].get_legend_handles_labels(), loc="center left", fontsize=7, frameon=False)
        return captioned(
            figure, "incidence", ended(arms), incidence_words(arms), plain(caption), CAPTION_WIDTH
        )


def ended(arms: Mapping[str, Mapping[str, Curve]]) -> str:
    """Return a title that names the arms in which the most and the fewest cease-fires ended."""
    shares = {
        label: sum(float(curve.share[-1]) for curve in curves.values()) for label, curves in arms.items()
    }
    days = max(float(curve.days[-1]) for curves in arms.values() for curve in curves.values())
    return _most_and_least(f"Ended within {days:.0f} days", shares)


def incidence_words(arms: Mapping[str, Mapping[str, Curve]]) -> str:
    """Return alternative text with each arm's share of each ending at the horizon."""
    endings = []
    for label, curves in arms.items():
        ends = ", ".join(f"{fixed(float(curves[cause].share[-1]), 3)} in {TITLES[cause]}" for cause in CAUSES)
        endings.append(f"{label}: {ends}")
    return f"Shares ended by the horizon. {'; '.join(endings)}."
