"""Plot the results of a study of negotiations."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from matplotlib.figure import Figure

from agents.talks.bargaining import Floats
from analysis.figures.colours import BLACK, GREEN, GREY, PURPLE, Colour
from analysis.figures.frame import captioned, house_style, in_percent, label_ends, plain
from analysis.figures.sweep import Line, at_words
from analysis.formats.point_columns import varied
from analysis.talks.agreement import PAIRED_GAIN_COLUMN, WITH_TROOPS
from analysis.wording.labels import describe_value
from analysis.wording.setting_words import axis_label, is_share, setting_label
from environment.support.formatting import estimated

if TYPE_CHECKING:
    from matplotlib.axes import Axes

WIDTH, HEIGHT = 10.0, 5.2
CAPTION_WIDTH, LABEL_WIDTH = 128, 16
ROW_HEIGHT = 2.6
DASHES = ("-", "--", ":")
"""Line styles of the series in a study with a second parameter; with more values the axis lists every point."""
NO_BREAK = "\N{NON-BREAKING HYPHEN}"


def draw_talks(
    table: pd.DataFrame, caption: str, x_label: str = "", marks: Sequence[Line] = ()
) -> dict[str, bytes]:
    """Plot the zone of agreement and the share of talks that agree against the swept parameter.

    Parameters
    ----------
    table
        Rows as `talks_rows` gives them.
    caption
        The text below the figure, such as the number of runs, the kind of interval and the seed.
    x_label, marks
        Label of the horizontal axis and lines on it (drawn where the axis is a number).

    Returns
    -------
    dict
        ``zone.svg``, ``zone.png`` and ``zone.pdf`` as bytes.
    """
    series = _series(table)
    with house_style():
        figure = Figure(figsize=(WIDTH, HEIGHT + ROW_HEIGHT * (len(series) - 1)), layout="constrained")
        halves: Any = figure.subfigures(1, 2)
        for half, drawn in zip(halves, (_acceptance, _agreement), strict=True):
            panels = half.subplots(len(series), squeeze=False)[:, 0]
            for axes, (name, rows, values) in zip(panels, series, strict=True):
                x, numeric = _positions(values)
                drawn(axes, x, rows, numeric)
                if name:
                    axes.set_title(
                        f"{axes.get_title('left')}\n{plain(f'{setting_label(varied(table).columns[1])}: {name}')}"
                    )
                in_percent(axes.yaxis)
                axes.grid(axis="y", alpha=0.25, linewidth=0.6)
                if numeric:
                    _mark(axes, marks, named=drawn is _agreement and axes is panels[-1])
                _ticks(axes, values, x, numeric)
            panels[-1].set_xlabel(plain(x_label or "; ".join(map(axis_label, values.columns))))
            keys = panels[0].get_legend_handles_labels()
            half.legend(*keys, loc="outside lower center", ncols=2, columnspacing=1.0, fontsize=7.5)
        return captioned(
            figure, "zone", _finding(table), talks_words(table), plain(caption), CAPTION_WIDTH, 7.5
        )


def plot_agreement(ax: Axes, table: pd.DataFrame, title: str, x_label: str = "") -> Axes:
    """Plot the share of talks that agree and of packages that each side accepts, with 95% intervals; return `ax`."""
    ends = []
    for dashes, (which, rows, values) in zip(DASHES, _series(table), strict=False):
        x, numeric = _positions(values)
        order = np.argsort(x, kind="stable")
        for name, what, colour, marker in (
            ("agreed", "talks that agree", GREEN, "D"),
            ("accepts_russia_with_response", "packages Russia accepts", Colour.RUSSIA, "s"),
            ("accepts_ukraine_with_response", "packages Ukraine accepts", Colour.UKRAINE, "o"),
        ):
            label = plain(f"{what} ({which})") if which else what
            _band(ax, x[order], rows.iloc[order], name, label, colour, marker, numeric, dashes)
            if not np.isnan(last := float(rows[name].iloc[order[-1]])):
                ends.append((float(x.max()), last, label, colour))
    ax.set_ylim(-0.02, 1.02)
    label_ends(ax, ends)
    _ticks(ax, values, x, numeric)
    in_percent(ax.yaxis)
    ax.set_xlabel(plain(x_label or "; ".join(map(axis_label, values.columns))))
    ax.set_ylabel("Share (95% interval)")
    set_title(ax, title)
    return ax


def set_title(ax: Axes, title: str) -> None:
    ax.set_title(plain(title), loc="left", fontsize=10, fontweight="bold")
    ax.spines[["top", "right"]].set_visible(False)


def _series(table: pd.DataFrame) -> list[tuple[str, pd.DataFrame, pd.DataFrame]]:
    """Return the name, rows and swept values of each series.

    A numeric parameter crossed with a few values of a second one gives a series for each of these values. Any other
    design is one series without a name.
    """
    values = varied(table)
    if len(values.columns) == 2 and _positions(values.iloc[:, :1])[1]:
        groups = values.groupby(values.columns[1], sort=False).indices
        if len(groups) <= len(DASHES):
            return [
                (describe_value(values.columns[1], name), table.iloc[at], values.iloc[at, :1])
                for name, at in groups.items()
            ]
    return [("", table, values)]


def _positions(values: pd.DataFrame) -> tuple[Floats, bool]:
    """Return the horizontal positions of swept values, and whether they are values of one numeric parameter."""
    numbers = pd.to_numeric(values.iloc[:, 0], errors="coerce").to_numpy(float)
    numeric = len(values.columns) == 1 and not np.isnan(numbers).any()
    return numbers if numeric else np.arange(len(values), dtype=float), numeric


def _ticks(axes: Axes, values: pd.DataFrame, x: Floats, numeric: bool) -> None:
    if not numeric:
        rows = (tuple(map(describe_value, values.columns, row)) for row in values.itertuples(index=False))
        axes.set_xticks(x, [*map(_wrapped, rows)], fontsize=7.5)
        axes.margins(x=0.12)
    elif is_share(values.columns[0]):
        in_percent(axes.xaxis)


def _finding(table: pd.DataFrame) -> str:
    """Return a title with the largest and smallest share of guaranteed packages that both sides accept."""
    rows = table.sort_values("zone_with_response", kind="stable").to_dict("records")
    shares = [f"{row['zone_with_response']:.0%} if {at_words(row)}" for row in (rows[-1], rows[0])]
    return f"Packages with a response that suit both sides: {', '.join(dict.fromkeys(shares))}"


def talks_words(table: pd.DataFrame) -> str:
    """Return alternative text on the first and last design point of a study of talks."""
    rows = table.to_dict("records")
    return " ".join(map(_talks_at, rows[:1] + rows[1:][-1:]))


def _talks_at(row: Mapping[Any, Any]) -> str:
    ukraine, russia, agreed = (
        estimated(row[name], row[f"{name}_low"], row[f"{name}_high"], 2)
        for name in ("accepts_ukraine_with_response", "accepts_russia_with_response", "agreed")
    )
    return (
        f"If {at_words(row)}, the share of packages with a response that is preferred to the war is {ukraine} for "
        f"Ukraine and {russia} for Russia, and the share of talks that agree is {agreed}."
    )


def _acceptance(axes: Axes, x: Floats, table: pd.DataFrame, joined: bool) -> None:
    """Plot the share of packages with a guarantee that each side accepts, and thin lines for those without."""
    for name, label, colour, marker in (
        ("accepts_ukraine", "Ukraine", Colour.UKRAINE, "o"),
        ("accepts_russia", "Russia", Colour.RUSSIA, "s"),
        ("zone", "both, without a veto", GREEN, "D"),
    ):
        _band(axes, x, table, f"{name}_with_response", label, colour, marker, joined)
        axes.plot(x, table[f"{name}_without_response"].to_numpy(float), color=colour, **_thin(joined))
    if table["zone_without_response"].notna().any():
        axes.plot([], [], color=GREY, label="packages without a response", **_thin(joined))
    axes.set_ylim(0.0, 1.02)
    axes.set_title("Share of packages with a response preferred to war")


def _agreement(axes: Axes, x: Floats, table: pd.DataFrame, joined: bool) -> None:
    """Plot the shares of talks that agree, that agree on a response (or on troops), and that could agree."""
    terms = ("agreed_with_response", "talks that agree on a response to breaches")
    if table["zone_without_response"].isna().all():
        terms = (WITH_TROOPS, "talks that agree on Western troops")
    for name, label, colour, marker in (
        ("agreed", "talks that agree", GREEN, "o"),
        (*terms, PURPLE, "^"),
        ("zone_exists", "talks that have a zone of agreement", BLACK, "D"),
    ):
        _band(axes, x, table, name, label, colour, marker, joined)
    without = (table["agreed"] - table[PAIRED_GAIN_COLUMN]).to_numpy(float)
    axes.plot(x, without, color=GREEN, label="agree without any guarantee", **_thin(joined))
    axes.set_ylim(0.0, 1.02)
    axes.set_title("Share of talks")


def _thin(joined: bool) -> dict[str, Any]:
    """Return the line style for values without intervals: dotted if `joined`, otherwise a dash per category."""
    if joined:
        return {"linestyle": ":", "linewidth": 1.2}
    return {"linestyle": "", "marker": "_", "markersize": 16}


def _band(
    axes: Axes,
    x: Floats,
    table: pd.DataFrame,
    name: str,
    label: str,
    colour: str,
    marker: str,
    joined: bool,
    dashes: str = "-",
) -> None:
    middle, low, high = (table[key].to_numpy(float) for key in (name, f"{name}_low", f"{name}_high"))
    reach = np.abs(np.vstack([middle - low, high - middle]))
    axes.errorbar(
        x,
        middle,
        yerr=np.nan_to_num(reach),
        color=colour,
        marker=marker,
        markersize=4.5,
        linewidth=1.4,
        capsize=2,
        linestyle=dashes if joined else "",
        label=label,
    )


def _mark(axes: Axes, marks: Sequence[Line], named: bool) -> None:
    for mark in marks:
        axes.axvline(mark.value, color=GREY, linewidth=0.6, alpha=0.5, zorder=0)
        if named:
            box = {"facecolor": "white", "edgecolor": "none", "pad": 0.6, "alpha": 0.8}
            axes.text(
                mark.value,
                0.015,
                mark.label.partition(" (")[0],
                rotation=90,
                fontsize=6.5,
                color=GREY,
                ha="center",
                va="bottom",
                bbox=box,
            )


def _wrapped(values: Sequence[str]) -> str:
    parts = (plain(value).replace("|", " or ").replace("-", NO_BREAK) for value in values)
    return "\n".join(textwrap.fill(part, LABEL_WIDTH, break_long_words=False) for part in parts)
