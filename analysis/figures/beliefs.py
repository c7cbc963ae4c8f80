"""The charts for what a user believes or has observed: the effects of ranges, and the outlook."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from analysis.colours import GREY, Colour
from analysis.estimates import Estimate
from analysis.figures.estimates import GRID, NOTE_LETTERS, WIDTH, add_heading
from analysis.figures.frame import in_percent, plain
from analysis.study_answer import capital

if TYPE_CHECKING:
    from matplotlib.axes import Axes

type Bar = tuple[str, Sequence[float], Sequence[str], Sequence[str], str, bool]
"""A range's label, the quantity at its ends as numbers and as text, its ends, the change, and whether that is clear."""
LABEL_LETTERS = 26


def rows_size(labels: Sequence[str], notes: Sequence[str]) -> tuple[float, float]:
    """Return the width and height in inches of a chart with these row labels and notes."""
    lines = max([4, *(len(textwrap.wrap(label, LABEL_LETTERS)) + 1 for label in labels)])
    return WIDTH, 2.0 + 0.16 * lines * len(labels) + 0.14 * len(_wrapped(notes))


def plot_tornado(
    axes: Axes, bars: Sequence[Bar], title: str, noun: str, notes: Sequence[str], quantity: str
) -> Axes:
    """Plot an arrow for each range, from the quantity at its low end to the quantity at its high end."""
    for y, (_, values, levels, ends, _, is_clear) in enumerate(bars):
        colour = GREY if not is_clear else Colour.HARM if quantity == "war_risk" else Colour.PLAN
        rises = values[1] >= values[0]
        axes.plot(values, [y, y], color=colour, lw=3, solid_capstyle="butt")
        axes.plot(values[1], y, ">" if rises else "<", color=colour, markersize=8)
        for value, level, end, is_left in zip(values, levels, ends, (rises, not rises), strict=True):
            style: dict[str, Any] = {"ha": "right" if is_left else "left", "textcoords": "offset points"}
            shift, words = -7 if is_left else 7, textwrap.fill(plain(f"at {end}"), 14)
            axes.annotate(level, (value, y), (shift, 1), color=colour, weight="bold", **style)
            axes.annotate(words, (value, y), (shift, -2), va="top", fontsize=8, **style)
    axes.margins(x=0.5)
    in_points = quantity == "contribution"
    axes.locator_params(axis="x", nbins=6, steps=[1, 2, 5, 10])
    left, right = axes.get_xlim()
    axes.set_xticks(
        [x for x in axes.get_xticks() if max(left, -in_points - 1e-9) <= x <= min(right, 1 + 1e-9)]
    )
    in_percent(axes.xaxis, symbol="" if in_points else "%")
    axes.set_xlabel(capital(noun.removeprefix("the ")) + ", percentage points" * in_points)
    return _frame(axes, [(bar[0], bar[4]) for bar in bars], "Change,\npercentage points", title, notes)


def plot_outlook(
    axes: Axes, rows: Sequence[tuple[str, Estimate, str, str]], title: str, period: str, notes: Sequence[str]
) -> Axes:
    """Plot survival with its 90% interval for rows of (label, survival, survival as text, risk of war as text)."""
    for y, (_, survival, text, _) in enumerate(rows):
        is_last, colour = y == len(rows) - 1, Colour.PLAN
        axes.hlines(y, survival.p05, survival.p95, color=colour, lw=5, alpha=0.3)
        axes.plot(
            survival.value, y, "o", color=colour, mfc=colour if is_last else "white", ms=7, clip_on=False
        )
        place = min(max(survival.value, 0.17), 0.83)
        axes.text(place, y - 0.18, text, ha="center", color=colour, weight="bold" if is_last else "normal")
    in_percent(axes.xaxis)
    axes.set(xlim=(0, 1), xlabel=f"Lasts {period} from then on")
    return _frame(
        axes, [(row[0], row[3]) for row in rows], f"Risk of direct war\nwithin {period}", title, notes
    )


def _wrapped(notes: Sequence[str]) -> list[str]:
    return [line for note in notes for line in textwrap.wrap(plain(note), NOTE_LETTERS)]


def _frame(axes: Axes, rows: Sequence[tuple[str, str]], head: str, title: str, notes: Sequence[str]) -> Axes:
    """Add each row's label on the left and its number on the right, then the title and the notes."""
    beside: dict[str, Any] = {"transform": axes.get_yaxis_transform(), "va": "center", "fontsize": 8.5}
    for y, (_, number) in enumerate(rows):
        axes.text(1.05, y, number, **beside)
    axes.text(1.05, -0.55, head, color=GREY, **beside)
    axes.set_yticks(
        range(len(rows)), [textwrap.fill(plain(capital(label)), LABEL_LETTERS) for label, _ in rows]
    )
    axes.set_ylim(len(rows) - 0.5, -0.8)
    axes.xaxis.grid(True, color=GRID, linewidth=0.7)
    axes.set_axisbelow(True)
    axes.spines[["top", "right", "left"]].set_visible(False)
    axes.tick_params(axis="y", length=0)
    return add_heading(axes, title, notes)
