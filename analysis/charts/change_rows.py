"""Plot paired changes as a forest plot: a labelled row for each, on one scale that includes zero."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

from analysis.charts.colours import BLACK, GREY
from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import Verdict
from analysis.wording.phrases import CANNOT_TELL, monte_carlo

if TYPE_CHECKING:
    from matplotlib.axes import Axes

MINUS = "\N{MINUS SIGN}"
LABEL_SHARE = 0.42
"""The largest share of the width that the labels of the rows take."""

type Changes = Mapping[str, Sequence[ChangeRow]]
"""Rows under their headings."""


class ChangeRow(NamedTuple):
    """A change in one case, with its `entry` in a table and, for an amount, its size as a `percentage`."""

    case: str
    change: Estimate
    entry: str
    percentage: str
    verdict: Verdict

    @property
    def relative(self) -> str:
        """The percentage with its sign; empty if there is none."""
        return self.percentage and self.entry[0] + self.percentage

    @property
    def has_interval(self) -> bool:
        """Whether the runs suffice for an interval."""
        return not math.isnan(self.change.low)

    @property
    def size(self) -> str:
        """The change with any percentage, to stand above its point."""
        value = self.entry.split()[0]
        if not self.has_interval:
            value = f"{value} (too few runs)"
        return (f"{value} ({self.relative})" if self.relative else value).replace("-", MINUS)

    def with_unit(self, unit: str) -> str:
        """Return the entry with a unit before its interval."""
        value, _, interval = self.entry.partition(" ")
        return " ".join(filter(None, [value, unit, interval]))

    def line(self, unit: str) -> str:
        """Return the row as a line of text, for a chart that has no room to plot it."""
        text = ": ".join(filter(None, [self.case, self.with_unit(unit).replace("-", MINUS)]))
        return f"{text}; {CANNOT_TELL}" if self.verdict is Verdict.UNDECIDED else text


class Forest:
    """Headings and rows that are wrapped to a width in inches. Its `height` is in lines of text."""

    def __init__(self, changes: Changes, wrap: Callable[[str, float], str], width: float) -> None:
        self.height, self._lines = 0.0, []
        for heading, rows in changes.items():
            for row in (None, *rows):
                text = wrap(row.case, LABEL_SHARE * width) if row else wrap(heading, 0.9 * width)
                top = self.height
                self.height += max(text.count("\n") + 1.6, 2.3 if row else 0)
                self._lines.append((top, self.height, text, row))
        self.labels = [text for _, _, text, row in self._lines if row]

    @property
    def key(self) -> list[str]:
        """The lines that explain the intervals and any hollow points."""
        rows = [row for *_, row in self._lines if row]
        lines = []
        if any(row.has_interval for row in rows):
            intervals = monte_carlo(*(row.change for row in rows))
            lines.append(f"Lines: {intervals}s (simulation error)")
        if any(row.verdict is Verdict.UNDECIDED for row in rows):
            lines.append(f"Hollow points: {CANNOT_TELL}")
        return lines

    def draw(self, axes: Axes, font: float, indent: float, room: float) -> None:
        """Draw into axes with `room` for some lines, and `indent` points for labels. Undecided changes are hollow."""
        style: dict[str, Any] = {"textcoords": "offset points", "size": font}
        edge, backing = axes.get_yaxis_transform(), {"color": "white", "pad": 0}
        for top, bottom, text, row in self._lines:
            y, weight = (top + bottom) / 2 + 0.2, "normal" if row else "bold"
            axes.annotate(text, (0, y), (-indent, 0), edge, weight=weight, va="center", **style)
            if row:
                x = row.change.value
                ink = BLACK if row.verdict is Verdict.CHANGE else GREY
                face = "white" if row.verdict is Verdict.UNDECIDED else ink
                axes.vlines(0, top, bottom, color=GREY, linewidth=0.8, alpha=0.6)
                if row.has_interval:
                    axes.hlines(y, row.change.low, row.change.high, color=ink, linewidth=1.3)
                axes.plot(x, y, "o", color=ink, mfc=face, ms=0.65 * font)
                axes.annotate(row.size, (x, y), (0, 6), color=ink, ha="center", bbox=backing, **style)
        axes.vlines(0, self.height, max(self.height, room), color=GREY, linewidth=0.8, alpha=0.6)
        axes.set(ylim=(max(self.height, room), 0), yticks=[], xmargin=0.2)
        axes.locator_params(axis="x", nbins=4, steps=(1, 2, 5, 10))
        axes.spines[["top", "right", "left"]].set_visible(False)
