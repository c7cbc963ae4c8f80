"""Plot Sobol' indices and Morris screening measures."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from matplotlib.figure import Figure

from analysis.estimation.estimates import mean_estimate
from analysis.figures.colours import BLACK, GREEN, GREY, PURPLE, SKY, Colour
from analysis.figures.frame import captioned, house_style, in_percent, panels, plain
from analysis.sensitivity.drivers import Sensitivity, main_quantity, sensitivity_table
from analysis.sensitivity.outputs import EFFECT, FALL, QUANTITIES, WAR
from analysis.wording.labels import describe_value
from analysis.wording.setting_words import axis_label, is_share, setting_label

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import SubFigure


MOST_BARS, MOST_PAIRS, PANELS = 14, 8, 8
BINS = 6
"""Number of quantile bins in which the mean effect is plotted against a parameter."""
ENDS = {"A", "B"}


def draw_drivers(results: Sequence[Sensitivity], caption: str) -> dict[str, bytes]:
    """Plot Sobol' indices and main effects, and return the figure's files by name; empty if nothing varies.

    Parameters
    ----------
    results
        The output of `sensitivities`. Only the first grid value is plotted.
    caption
        The text below the figure, such as the number of runs, the kind of interval and the seed.
    """
    first = {each.quantity: each for each in results if each.at == results[0].at}
    main = first[main_quantity(sensitivity_table(results))]
    if not main.varies:
        return {}
    with house_style():
        figure = Figure(figsize=(8.3, 11.2), layout="constrained")
        parts: Any = figure.subfigures(2, 1, height_ratios=(1.3, 1))
        _shares(parts[0], main, first.get(WAR))
        _dependence(parts[1], main)
        note = (
            f"{plain(caption)} Bars: share of the variance over the sampled points that a parameter explains by "
            "itself (first order) and with all its interactions (total order), with Monte Carlo noise removed; "
            "whiskers: 95% intervals from resampling rows of the sample. Below: mean in bins of each parameter's "
            "range, everything else varied, with 95% intervals; dotted: mean over all."
        )
        quantity, strongest = QUANTITIES[main.quantity], main.strongest
        shares = [f"{name} {share:.0%}" for name, share in zip(strongest, main.table["total"], strict=False)]
        seen = f"{quantity}: shares of the variance, interactions included. {', '.join(shares)}."
        title = f"Largest estimated shares of the variance in the {quantity}: {' and '.join(strongest[:2])}"
        return captioned(figure, "drivers", title, seen, note)


def _shares(part: SubFigure, main: Sensitivity, war: Sensitivity | None) -> None:
    """Plot Sobol' indices on the left, and second-order indices or those for the risk of war on the right."""
    left, right = part.subplots(1, 2, gridspec_kw={"width_ratios": (1.5, 1)})
    rows = main.table.iloc[:MOST_BARS]
    names = [
        textwrap.fill(f"{setting_label(key)} {rank}", 38)
        for key, rank in zip(rows.index, _rank_ranges(rows), strict=True)
    ]
    title = f"{QUANTITIES[main.quantity]}: share by parameter\n(in brackets: 95% interval of its rank)"
    _bars(left, rows, {"total": Colour.PLAN, "first": SKY}, names, title)
    left.legend(loc="lower right")
    pairs = main.sobol.pairs if main.sobol else rows.head(0)
    if len(pairs):
        pairs = pairs.sort_values("share", ascending=False, kind="stable").iloc[:MOST_PAIRS]
        names = [
            textwrap.fill(" × ".join(map(setting_label, pair)), 36)
            for pair in pairs[["first", "second"]].itertuples(index=False)
        ]
        title = "pairs: share due to\ntheir interaction"
        _bars(right, pairs, {"share": GREEN}, names, title, fontsize=7)
    elif war is not None and war.varies:
        rows = war.table.loc[rows.index]
        title = f"{QUANTITIES[WAR]}: total order\nof the same parameters"
        _bars(right, rows, {"total": Colour.HARM}, _rank_ranges(rows), title)
    else:
        right.set_visible(False)


def _rank_ranges(rows: pd.DataFrame) -> list[str]:
    return [f"({low:.0f}–{high:.0f})" for low, high in zip(rows["rank_low"], rows["rank_high"], strict=True)]


def _bars(
    axes: Axes, rows: pd.DataFrame, colours: Mapping[str, str], names: list[str], title: str, **text: Any
) -> None:
    """Plot one or two columns of Sobol' indices as horizontal bars with intervals, the first row at the top."""
    place = np.arange(len(rows))[::-1]
    height, shifts = (0.38, (0.2, -0.2)) if len(colours) > 1 else (0.6, (0.0,))
    for (name, colour), shift in zip(colours.items(), shifts, strict=True):
        axes.barh(place + shift, np.maximum(rows[name], 0), height, color=colour, label=f"{name} order")
        axes.hlines(place + shift, rows[f"{name}_low"], rows[f"{name}_high"], color="black", lw=1)
    axes.set_yticks(place, names, **text)
    axes.axvline(0, color=GREY, lw=0.8)
    axes.set_xlabel("share of the variance")
    axes.set_title(title)


def _dependence(part: SubFigure, main: Sensitivity) -> None:
    """Plot the mean effect against each of the most influential parameters."""
    keys = main.table.index[:PANELS]
    across = -(-len(keys) // 2)
    grid = panels(part, len(keys), across, sharey=True)
    ends = main.outputs.points["moved"].isin(ENDS).to_numpy() & main.used
    y = main.outputs.quantity(main.quantity)[ends].mean(1)
    for axes, key in zip(grid, keys, strict=True):
        _means(axes, key, main.outputs.values[key][ends].reset_index(drop=True), y)
        axes.set_xlabel(textwrap.fill(axis_label(key), 26))
        axes.axhline(float(y.mean()), color=GREY, lw=0.7, ls=":")
    for axes in grid[::across]:
        axes.set_ylabel("mean " + ("effect" if main.quantity == EFFECT else "fall"))


def _means(axes: Axes, key: str, x: pd.Series[Any], y: Any) -> None:
    """Plot a quantity's mean and interval for each bin, or each category, of a parameter."""
    numeric = pd.api.types.is_numeric_dtype(x)
    if numeric and x.nunique() > BINS:
        parts = pd.qcut(x, BINS, labels=False, duplicates="drop").to_numpy()
        places = [float(x[parts == part].mean()) for part in np.unique(parts)]
        line = "o-"
        if is_share(key):
            in_percent(axes.xaxis)
    else:
        names, parts = np.unique(x if numeric else x.astype(str), return_inverse=True)
        places, line = [*range(len(names))], "o"
        axes.set_xticks(
            places, [describe_value(key, name) for name in names], fontsize=7, rotation=30, ha="right"
        )
        axes.set_xlim(-0.5, len(names) - 0.5)
    means = [mean_estimate(y[parts == part]) for part in np.unique(parts)]
    axes.vlines(places, [m.low for m in means], [m.high for m in means], color=Colour.PLAN, lw=1.5)
    axes.plot(places, [m.value for m in means], line, color=Colour.PLAN, ms=4)


def draw_screening(results: Sequence[Sensitivity], caption: str) -> dict[str, bytes]:
    """Plot the strongest Morris measures against the noise level, and return the figure's files by name."""
    first = {each.quantity: each for each in results if each.at == results[0].at and each.varies}
    shown = [first[quantity] for quantity in (FALL, WAR) if quantity in first]
    if not shown:
        return {}
    with house_style():
        figure = Figure(figsize=(5.6 * len(shown) + 0.6, 6.2))
        figure.set_layout_engine("constrained", w_pad=0.12)  # long names at the left edge
        for axes, each in zip(np.atleast_1d(figure.subplots(1, len(shown))), shown, strict=True):
            _strengths(axes, each)
        note = (
            f"{plain(caption)} Strength: root mean square of the elementary effects over the range of each "
            "parameter, noise removed; whiskers 95%. Crosses: mu*, which noise raises; dashed line: mu* that noise "
            "alone would give. Grey: not distinguishable from noise (unadjusted for the number of "
            "parameters)."
        )
        strongest = (
            f"{QUANTITIES[each.quantity]}, the strongest first: {', '.join(each.strongest)}. "
            for each in shown
        )
        most = max(int((each.table["strength_low"] > 0).sum()) for each in shown)
        title = f"{most} of {len(shown[0].table)} parameters matter beyond the noise of single runs"
        return captioned(figure, "screening", title, "".join(strongest), note)


def _strengths(axes: Axes, each: Sensitivity) -> None:
    rows = each.table.iloc[: 2 * MOST_BARS]
    place = np.arange(len(rows))[::-1]
    colours = [Colour.PLAN if low > 0 else GREY for low in rows["strength_low"]]
    axes.hlines(place, rows["strength_low"], rows["strength_high"], color=colours, lw=1.5)
    axes.scatter(rows["strength"], place, c=colours, s=16, zorder=3, label="strength")
    axes.scatter(rows["mu_star"], place, c=PURPLE, marker="x", s=14, label="mu*")
    noise = float(each.table["mu_star_noise"].mean())
    axes.axvline(noise, color=BLACK, lw=1, ls="--", label="mu* of noise alone")
    axes.set_yticks(place, [*map(setting_label, rows.index)], fontsize=7)
    axes.set_ylim(-0.7, len(rows) - 0.3)
    axes.set_title(QUANTITIES[each.quantity])
    axes.legend(loc="lower right", fontsize=7)
