"""Plot survival, or the deterrence effect, over two parameters as heat maps with contour lines."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import product
from typing import TYPE_CHECKING, Any, NamedTuple

import matplotlib as mpl
import numpy as np
import pandas as pd
from matplotlib.colors import Normalize
from matplotlib.figure import Figure
from matplotlib.patches import Rectangle

from analysis.effects.study_tables import rows_of_own_violator
from analysis.estimation.quantities import HOLDS
from analysis.estimation.quantity_text import describe_period
from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SMALL_RELATIVE, SMALL_SHARE, SmallAmount, Verdict, verdict_of
from analysis.figures.colours import PURPLE
from analysis.figures.frame import ExactPercent, caption_below, headline, house_style, panels, plain, rendered
from analysis.figures.sweep import (
    StudyFrames,
    by_setting,
    effect_words,
    finding,
    improvement_label,
    in_percent,
    numeric_names,
    with_titles,
)
from analysis.formats.point_columns import varied
from analysis.formats.released_keys import CONTRIBUTION_COLUMN, UKRAINE_ALONE_COLUMN
from analysis.wording.labels import RELIABILITY
from analysis.wording.phrases import CANNOT_TELL
from analysis.wording.setting_words import axis_label, setting_name, tick_words, value_words
from environment.support.formatting import format_percent, format_points
from experiments.designs.design import FULL

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from numpy.typing import NDArray

    from analysis.closed_forms import ClosedForms
    from analysis.estimation.estimates import Floats
    from experiments.designs.study import Study

COLOURS = "cividis"
"""A colour map that works for colour-blind readers and in greyscale (Nunez, Anderton and Renslow 2018)."""
DARK, LIGHT = "#101418", "#fefefe"
MOST_SIDE, MOST_PANELS, MOST_ACROSS = 40, 6, 2
MOST_VALUES = 15
"""Maximum number of cells per side for which values are printed in the cells."""
STRIP = 0.2
"""Height of the hatched strip at the top of a cell that contains a number, as a share of the cell."""
FINE, ACROSS_WEIGHT = 9, 0.3
"""For placing contour labels: candidate positions per segment, and the weight of horizontal clearance."""
LABEL = (0.3, 0.16)
"""Horizontal and vertical clearance of a contour label, in cells."""
STEPS, MOST_LINES = (0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0), 7
"""The candidate spacings of contour levels, and the maximum number of contour lines."""
LEAST_CONTOURS = 3
"""Minimum number of cells per side for plotting contour lines."""
CAPTION_WIDTH = 17  # characters per inch
WIDTH, CELL_WIDTH = 3.3, 0.42  # minimum widths of a panel and of a cell, in inches
LEAST_WIDTH = 6.4  # inches; leaves room for the title
BOUNDARY_WORDS = (
    "Dashed red line: closed-form threshold r*. Above this reliability, a rational violator breaks off half of the "
    "attacks that it would otherwise carry through, before the last tier responds."
)


@dataclass(frozen=True)
class Map:
    """The data of one heat map: the effect over two parameters, with any others fixed.

    Parameters
    ----------
    title
        What is fixed, in words; empty where nothing is.
    across, up
        Keys of the parameters.
    x, y
        (m,), (n,): their values, ascending.
    effect, low, high
        (n, m): the effect with its interval; nan where there is no point.
    threshold
        (n, m): closed-form reliability r* of the setting; nan where it is not known, or no reliability suffices.
    """

    title: str
    across: str
    up: str
    x: Floats
    y: Floats
    effect: Floats
    low: Floats
    high: Floats
    threshold: Floats


def maps(
    table: pd.DataFrame, thresholds: Mapping[int, float | None] | None = None, study: Study | None = None
) -> list[Map]:
    """Arrange effects as heat maps over two numeric parameters, one for each setting of the other parameters.

    Parameters
    ----------
    table
        Rows as `analysis.effects.deterrence.effect_rows` gives them; the first outcome is mapped, over the first
        two parameters that are numbers.
    thresholds
        By design point the closed-form reliability r* of its setting.
    study
        The study, which says whose values are names.

    Returns
    -------
    list
        Empty where fewer than two numbers are varied.
    """
    rows = table[table["outcome"] == table["outcome"].iloc[0]].reset_index(drop=True)
    values = varied(rows)
    numeric = numeric_names(values, study)
    if len(numeric) < 2:
        return []
    rows["threshold"] = rows["point"].map(pd.Series(thresholds or {}, dtype=float))
    settings = by_setting(values, numeric[:2])
    return [_map(title, values.loc[mine, numeric[:2]], rows[mine]) for title, mine in settings.items()]


def _map(title: str, values: pd.DataFrame, rows: pd.DataFrame) -> Map:
    across, up = values.columns
    cells = rows.assign(x=values[across].astype(float), y=values[up].astype(float))

    def grid(name: str) -> Floats:
        return cells.pivot(index="y", columns="x", values=name).to_numpy(float)

    x, y = np.unique(cells["x"]), np.unique(cells["y"])
    return Map(title, across, up, x, y, grid("effect"), grid("low"), grid("high"), grid("threshold"))


def undecided(low: Floats, high: Floats, small: SmallAmount = SMALL_SHARE) -> NDArray[np.bool_]:
    """Return a mask of the intervals that decide nothing, which includes those that are missing."""
    intervals = zip(np.ravel(low), np.ravel(high), strict=True)
    verdicts = [verdict_of(Estimate((start + end) / 2, start, end), small) for start, end in intervals]
    return np.reshape([verdict is Verdict.UNDECIDED for verdict in verdicts], np.shape(low))


def held_table(headline: pd.DataFrame, study: Study) -> pd.DataFrame | None:
    """Return survival in the table format that `maps` reads; None if survival was not estimated.

    ``effect`` is the share that survives. ``low`` and ``high`` are the interval of the partners' contribution, and are
    NaN if there is none.

    Parameters
    ----------
    headline
        With the columns of `analysis.effects.study_tables.partner_columns`.
    """
    if HOLDS not in headline:
        return None
    own = rows_of_own_violator(headline, study)
    rows, controls = own[own["arm"] == FULL], own[own["arm"] != FULL].drop_duplicates("baseline")
    ends = {end: rows[f"{HOLDS}{CONTRIBUTION_COLUMN}_{end}"] for end in ("low", "high")}
    monitoring_only = rows["baseline"].map(controls.set_index("baseline")[HOLDS])
    return rows.assign(
        outcome=HOLDS,
        effect=rows[HOLDS],
        monitoring_only=monitoring_only,
        ukraine_alone=rows[HOLDS + UKRAINE_ALONE_COLUMN],
        **ends,
    )


def held_finding(charts: Sequence[Map], period: str) -> str:
    """Return a title that says how survival changes over the range of each of the two parameters."""
    first, parts = charts[0], list[str]()
    for key, values, axis in ((first.across, first.x, 1), (first.up, first.y, 0)):
        same = [each for each in charts if np.array_equal((each.y, each.x)[axis], values)]
        steps = np.concatenate([each.effect.take(-1, axis) - each.effect.take(0, axis) for each in same])
        if len(values) > 1 and not np.isnan(steps).all():
            change = f"raising {setting_name(key)} from {tick_words(key, values[0])} to {value_words(key, values[-1])}"
            last = "last" if parts else f"last {period}"  # the period is named once
            parts.append(f"{change} makes {_more(steps)} {last}")
    if not parts:
        return f"Of 100 cease-fires, {_span(np.concatenate([each.effect.ravel() for each in charts]))} last {period}"
    return f"Of 100 cease-fires, {'; '.join(parts)}"


def _more(steps: Floats) -> str:
    """Format a range of changes in a share as "N more" or "N fewer" out of 100."""
    least, most = round(100 * np.nanmin(steps)), round(100 * np.nanmax(steps))
    if least < 0 < most:
        return f"between {-least} fewer and {most} more"
    return "no more" if least == most == 0 else f"{_span(np.abs(steps))} {'more' if most > 0 else 'fewer'}"


def _span(shares: Floats) -> str:
    ends = map(_of_100, (np.nanmin(shares), np.nanmax(shares)))
    return " to ".join(dict.fromkeys(ends))


def _of_100(share: float) -> str:
    """Format a share as a whole percentage, with ">99" where rounding would wrongly give 100."""
    return format_percent(share, symbol="") if share > 0.5 else format_points(share)


class _MapWords(NamedTuple):
    title: str
    colour_bar: str
    legend: str
    alternative_text: str


def _effect_words(table: pd.DataFrame) -> _MapWords:
    """Return the texts of a heat map of effects."""
    primary = table[table["outcome"] == table["outcome"].iloc[0]]
    legend = f"Hatched: {CANNOT_TELL} whether there is an effect. Lines: equal effects, each with its value."
    return _MapWords(finding(in_percent(table)), improvement_label(primary), legend, effect_words(primary))


def _has_contribution(held: pd.DataFrame) -> bool:
    return bool(held["ukraine_alone"].notna().any())


def _held_words(held: pd.DataFrame, charts: Sequence[Map]) -> _MapWords:
    """Return the texts of a heat map of survival."""
    periods = {describe_period(days) for days in held["days"]}
    period = periods.pop() if len(periods) == 1 else "to the horizon"
    arms = {
        "effect": "under the framework",
        "monitoring_only": "with monitoring only",
        "ukraine_alone": "with Ukraine alone",
    }
    spans = [
        f"{_span(held[key].to_numpy(float))}% {arm}" for key, arm in arms.items() if held[key].notna().any()
    ]
    seen = f"Cease-fires that last {period}: {', '.join(spans)}."
    legend = f"Ranges in the title are over the other parameters. {seen}"
    if _has_contribution(held):
        legend += f" Hatched: {CANNOT_TELL} whether partners add to survival."
    legend += " Lines: equal shares, each with its value."
    return _MapWords(held_finding(charts, period), f"cease-fires that last {period} (%)", legend, seen)


def draw_maps(
    table: pd.DataFrame,
    caption: str,
    thresholds: Mapping[int, float | None] | None = None,
    held: pd.DataFrame | None = None,
    study: Study | None = None,
) -> dict[str, bytes]:
    """Plot survival, or else the effect, over two parameters as a heat map with contour lines.

    All cells have the same size even if the values are unevenly spaced, so contour lines are only a visual guide.

    Parameters
    ----------
    table
        Rows as `analysis.effects.deterrence.effect_rows` gives them.
    caption
        The text below the figure, such as the number of runs, the kind of interval and the seed.
    thresholds
        By design point the closed-form reliability r* of its setting; drawn as a line over maps of which one side
        is reliability.
    held
        As `held_table` gives it; drawn in place of the effect.
    study
        The study, which supplies the titles of user-defined frameworks.

    Returns
    -------
    dict
        ``map.svg``, ``map.png`` and ``map.pdf`` as bytes; empty where the design has no map or too large a one.
    """
    table = with_titles(table if held is None else held, study)
    charts = maps(table, thresholds, study)
    side = max((max(each.effect.shape) for each in charts), default=0)
    known = [each.effect[~np.isnan(each.effect)] for each in charts]
    if not charts or side > MOST_SIDE or len(charts) > MOST_PANELS or not sum(map(len, known)):
        return {}
    words = _effect_words(table) if held is None else _held_words(table, charts)
    every = np.concatenate(known)
    scale = Normalize(float(every.min()), max(float(every.max()), float(every.min()) + 1e-9))
    across = min(MOST_ACROSS, len(charts))
    down = -(-len(charts) // across)
    with house_style():
        wide = max(WIDTH, CELL_WIDTH * max(len(each.x) for each in charts))
        figure = Figure(
            figsize=(max(LEAST_WIDTH, 1.6 + wide * across), 1.6 + 2.7 * down), layout="constrained"
        )
        grid = panels(figure, len(charts), across)
        lines = False
        for axes, each in zip(grid, charts, strict=True):
            if held is None:
                hatched = undecided(each.low, each.high, SMALL_RELATIVE)
            else:
                hatched = undecided(each.low, each.high) & _has_contribution(held)
            _panel(axes, each, scale, hatched)
            lines |= _boundary(axes, each)
        letters = int(figure.get_figwidth() * CAPTION_WIDTH)
        shades, percent = mpl.cm.ScalarMappable(scale, COLOURS), ExactPercent(symbol="")
        figure.colorbar(shades, ax=grid, label=words.colour_bar, format=percent, shrink=0.8)
        headline(figure, words.title)
        legend = f"{words.legend} {BOUNDARY_WORDS}" if lines else words.legend
        caption_below(figure, f"{plain(caption)} {legend}", letters)
        return rendered(figure, "map", words.title, words.alternative_text)


def draw_study_maps(tables: StudyFrames, caption: str, theory: ClosedForms | None) -> dict[str, bytes]:
    """Render a study's heat maps and return their files by name; empty unless it sweeps at least two parameters."""
    if len(tables.study.varied()) < 2:
        return {}
    held = held_table(tables.who_earns, tables.study)
    return draw_maps(tables.primary, caption, theory.thresholds if theory else None, held, tables.study)


def _panel(axes: Axes, drawn: Map, scale: Normalize, hatched: NDArray[np.bool_]) -> None:
    shades = mpl.colormaps[COLOURS]
    small = max(drawn.effect.shape) <= MOST_VALUES
    for up, across in product(range(len(drawn.y)), range(len(drawn.x))):
        value = drawn.effect[up, across]
        if np.isnan(value):
            continue
        dark = scale(value) < 0.5
        ink = LIGHT if dark else DARK
        cell = Rectangle(
            (across - 0.5, up - 0.5),
            1,
            1,
            facecolor=shades(scale(value)),
            edgecolor=ink,
            lw=0,
            hatch="///" if hatched[up, across] and not small else None,
        )
        axes.add_patch(cell)
        if small and hatched[up, across]:  # a strip above the number, which hatching would strike through
            strip = (across - 0.5, up + 0.5 - STRIP), 1, STRIP
            axes.add_patch(Rectangle(*strip, facecolor="none", edgecolor=ink, lw=0, hatch="//////"))
        if small:
            back = {"facecolor": shades(scale(value)), "edgecolor": "none", "pad": 1.0}
            text = _of_100(value)
            axes.text(across, up, text, color=ink, fontsize=8, ha="center", va="center", bbox=back, zorder=4)
    if min(drawn.effect.shape) >= LEAST_CONTOURS and not np.isnan(drawn.effect).any():
        _contours(axes, drawn)
    axes.set_xlim(-0.5, len(drawn.x) - 0.5)
    axes.set_ylim(-0.5, len(drawn.y) - 0.5)
    axes.set_xticks(range(len(drawn.x)), [tick_words(drawn.across, value) for value in drawn.x])
    axes.set_yticks(range(len(drawn.y)), [tick_words(drawn.up, value) for value in drawn.y])
    axes.set_xlabel(textwrap.fill(plain(axis_label(drawn.across)), 44))
    axes.set_ylabel(textwrap.fill(plain(axis_label(drawn.up)), 36))
    axes.set_title(textwrap.fill(plain(drawn.title), 44))


def boundary(drawn: Map) -> tuple[Floats, Floats]:
    """Return the coordinates of the closed-form reliability threshold on a heat map.

    Returns
    -------
    tuple
        (k,), (k,): values across and up, one for each value of the other parameter; empty where neither side is
        reliability. Where no reliability suffices it is nan.
    """
    if RELIABILITY not in (drawn.across, drawn.up):
        return np.empty(0), np.empty(0)
    if drawn.across == RELIABILITY:
        return np.fmax.reduce(drawn.threshold, axis=1), drawn.y
    return drawn.x, np.fmax.reduce(drawn.threshold, axis=0)


def _boundary(axes: Axes, drawn: Map) -> bool:
    """Plot the closed-form reliability threshold on a heat map, and return whether there is one."""
    across, up = boundary(drawn)
    if not np.isfinite(across).any() or not np.isfinite(up).any():
        return False
    x, y = (_placed(*pair) for pair in ((across, drawn.x), (up, drawn.y)))
    for colour, width, style in ((LIGHT, 4.0, "-"), (PURPLE, 2.2, "--")):
        axes.plot(x, y, color=colour, lw=width, ls=style, zorder=3.5, solid_capstyle="butt")
    axes.plot(x, y, "o", color=PURPLE, mec=LIGHT, ms=5, zorder=3.6)
    return True


def _placed(values: Floats, cells: Floats) -> Floats:
    """Convert parameter values to cell coordinates by interpolation; NaN outside the map."""
    positions: Floats = np.interp(values, cells, np.arange(len(cells)), left=np.nan, right=np.nan)
    return positions


NUMBER = np.array([0.4, 0.3])
"""Half the width and height of the number printed in a cell, in cells."""


def _contours(axes: Axes, drawn: Map) -> None:
    within = contour_levels(float(drawn.effect.min()), float(drawn.effect.max()))
    if len(within):
        places = np.arange(len(drawn.x)), np.arange(len(drawn.y))
        for colour, width in ((DARK, 2.4), (LIGHT, 1.1)):
            style: Any = {"colors": colour, "linewidths": width, "linestyles": "-"}
            lines = axes.contour(*places, drawn.effect, within, **style)
        placed: list[Floats] = []
        for level, pieces in zip(within, lines.allsegs, strict=True):
            across, up = place = _between(np.concatenate(pieces), placed)
            if np.all(np.abs(place - np.round(place)) < NUMBER):
                continue  # a line so short that its value would cover that of its cell
            placed.append(place)
            box = {"facecolor": DARK, "edgecolor": LIGHT, "linewidth": 0.5, "pad": 1.2}
            text: Any = {"color": LIGHT, "fontsize": 6, "ha": "center", "va": "center", "zorder": 5}
            axes.text(across, up, f"{100 * level + 0.0:.0f}%", bbox=box, **text)


def contour_levels(low: float, high: float) -> Floats:
    """Return round contour levels between `low` and `high`, at the finest spacing that gives few enough lines."""
    for step in STEPS:
        levels: Floats = np.round(np.arange(np.ceil(low / step), np.floor(high / step) + 1) * step, 1)
        levels = levels[(levels > low) & (levels < high)]
        if len(levels) <= MOST_LINES:
            return levels
    return levels[:0]


def _between(line: Floats, taken: Sequence[Floats]) -> Floats:
    """Return the point of a contour line that is farthest from other labels and from the numbers in the cells."""
    steps = np.linspace(0.0, 1.0, FINE)[:, None, None]
    points = (line[:-1] + steps * (line[1:] - line[:-1])).reshape(-1, 2) if len(line) > 1 else line
    aside = np.abs(points - np.round(points))
    score = aside[:, 1] + ACROSS_WEIGHT * aside[:, 0]
    for other in taken:
        score -= np.all(np.abs(points - other) < LABEL, axis=1)
    best: Floats = points[int(np.argmax(score))]
    return best
