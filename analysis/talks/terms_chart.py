"""Plot the terms that talks agree on: a panel for each issue, with a stacked bar for each case."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from matplotlib.colors import LinearSegmentedColormap, to_hex
from matplotlib.patches import Patch

from analysis.charts.axes import axes_or_new, is_divisible
from analysis.charts.case_chart import DifferencePanel, divide
from analysis.charts.case_rows import Differences
from analysis.charts.colours import BLACK, COMPROMISE, Colour
from analysis.charts.frame import in_percent, plain
from analysis.charts.heading import COLUMN_WIDTH, NARROW, WIDTH, add_heading, heading_height
from analysis.talks.terms import OptionShare, Terms, advantage_to_russia
from environment.support.formatting import format_points

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.estimation.factorial import Place
    from environment.talks.packages import Issue

FROM_UKRAINE_TO_RUSSIA = LinearSegmentedColormap.from_list(
    "sides", [Colour.UKRAINE.dark, COMPROMISE, Colour.RUSSIA]
)
ENDS_OF_SCALE = {0.0: " (best for Ukraine)", 1.0: " (best for Russia)"}
NO_DEAL_COLOUR = "#E6E6E6"
DARK = 0.7
"""The position on the colour scale from which a bar needs white numbers."""
ROW = 0.22
"""The height of a bar with its gap, in inches. It is the unit of the vertical axis."""
KEY_LINE = 0.66
"""The height of a line of a legend, in rows."""
TITLE_LINE = 0.9
KEY_LETTERS = 48
NARROW_LETTERS = 50
"""The letters that a case and an entry of the legend have together in a narrow chart."""
REMARK_LETTERS = 50
CASE_LETTERS = 26
LEAST_LABELLED = 0.035
"""The smallest share that has room for its number."""


class ChartWords(NamedTuple):
    """The title of a chart, a remark for each issue that has one, the notes and the differences."""

    title: str = ""
    remarks: Mapping[str, str] = {}
    notes: Sequence[str] = ()
    differences: Differences = Differences()


class Segment(NamedTuple):
    """An option with its entry in the legend, and the colours of its bars and of their numbers."""

    share: OptionShare
    key: str
    colour: str
    ink: str = BLACK


def _segment(share: OptionShare, key_letters: int) -> Segment:
    """Colour an option by its rank among all options of its issue, so that it looks the same in every chart."""
    if share.option is None:
        return Segment(share, share.label, NO_DEAL_COLOUR)
    ranked = sorted(share.issue.options, key=advantage_to_russia, reverse=True)
    position = 1 - ranked.index(share.option) / (len(ranked) - 1)
    side = ENDS_OF_SCALE.get(position, "")
    key = textwrap.fill(share.label + side, key_letters)
    colour = to_hex(FROM_UKRAINE_TO_RUSSIA(position))
    return Segment(share, key, colour, "white" if position >= DARK else BLACK)


class _Panel:
    """The bars of one issue, below its legend. Heights are in rows."""

    def __init__(
        self, terms: Terms, issue: Issue, places: Sequence[Place], remark: str, columns: int, key_letters: int
    ) -> None:
        self.issue = issue
        self.segments = [_segment(share, key_letters) for share in terms.shown_shares(issue)]
        self.columns = columns
        lines = [segment.key.count("\n") + 1 for segment in self.segments]
        per_column = math.ceil(len(lines) / columns)
        longest_column = max(
            sum(lines[first : first + per_column]) for first in range(0, len(lines), per_column)
        )
        self.remark_lines = textwrap.wrap(remark, columns * REMARK_LETTERS)
        self.key_top = TITLE_LINE + KEY_LINE * len(self.remark_lines)
        self.key_height = self.key_top + KEY_LINE * longest_column + 0.2
        self.labels: dict[float, str] = {}
        self.group_labels: dict[float, str] = {}
        self.rows: dict[Place, float] = {}
        self.height = self._arrange(terms, places)

    def _arrange(self, terms: Terms, places: Sequence[Place]) -> float:
        """Give each case a row, in groups that differ only in the compared factor, and return the panel's height."""
        factors = terms.layout.factors
        compared = terms.leading_pair.factor if terms.leading_pair else None

        def group_of(place: Place) -> list[tuple[int, int]]:
            return [(index, level) for index, level in enumerate(place) if index != compared]

        y = self.key_height + 0.5
        for levels, group in groupby(sorted(places, key=group_of), group_of):
            if levels:
                self.group_labels[y] = ", ".join(
                    f"{factors[k].head}: {factors[k].labels[x]}" for k, x in levels
                )
                y += 0.85
            for place in group:
                label = "" if compared is None else factors[compared].labels[place[compared]]
                self.labels[y] = textwrap.fill(label, CASE_LETTERS)
                self.rows[place] = y
                y += 1
        return y + 0.2

    def draw(self, axes: Axes, top: float, font: float) -> None:
        """Draw the legend and the bars below a height."""
        for place, row in self.rows.items():
            left = 0.0
            for share, _, colour, ink in self.segments:
                width = share.factorial.known[place]
                axes.barh(top + row, width, 0.85, left, color=colour, ec="white", lw=0.5)
                if width >= LEAST_LABELLED:
                    number = format_points(width)
                    axes.text(
                        left + width / 2,
                        top + row,
                        number,
                        color=ink,
                        size=font,
                        ha="center",
                        va="center_baseline",
                    )
                left += width
        for row, label in self.group_labels.items():
            axes.text(0, top + row + 0.1, plain(label), size=font, style="italic", va="center")
        axes.text(0, top, self.issue.title, size=font + 1, weight="bold", va="top")
        remark = plain("\n".join(self.remark_lines))
        axes.text(0, top + TITLE_LINE - 0.15, remark, size=font, va="top")
        legend = axes.legend(
            handles=[Patch(color=segment.colour, label=segment.key) for segment in self.segments],
            loc="upper left",
            bbox_to_anchor=(0, top + self.key_top),
            bbox_transform=axes.transData,
            ncols=self.columns,
            alignment="left",
            fontsize=font,
            frameon=False,
            borderpad=0,
            borderaxespad=0,
            handlelength=1.2,
            labelspacing=0.3,
            columnspacing=1.2,
        )
        axes.add_artist(legend)  # otherwise the next panel's legend would replace it
        axes.legend_ = None


def _case_letters(terms: Terms) -> int:
    """Return the width of the labels to the left of the bars."""
    labels = terms.layout.factors[terms.leading_pair.factor].labels if terms.leading_pair else ()
    return min(max(map(len, labels), default=0), CASE_LETTERS)


def plot_terms(
    ax: Axes | None, terms: Terms, issues: Sequence[Issue], places: Sequence[Place], words: ChartWords
) -> Axes:
    """Plot the options of some issues at some design points, and return the axes."""
    title, remarks, notes, differences = words
    has_differences = bool(differences.cases) and (ax is None or is_divisible(ax))
    notes = [*differences.notes, *notes] if has_differences else notes
    width = WIDTH if title else COLUMN_WIDTH
    is_narrow = width < NARROW
    columns = 1 if is_narrow or has_differences else 2
    letters = NARROW_LETTERS - _case_letters(terms) if is_narrow else KEY_LETTERS
    panels = [_Panel(terms, issue, places, remarks.get(issue.name, ""), columns, letters) for issue in issues]
    rows = sum(panel.height for panel in panels)
    font = 6.5 if is_narrow else 8
    beside = DifferencePanel(differences, font, CASE_LETTERS)
    height = max(ROW * rows, beside.height)
    axes = axes_or_new(ax, (width, height + 0.6 + heading_height(title, notes)))
    labels: dict[float, str] = {}
    top = 0.0
    for panel in panels:
        panel.draw(axes, top, font)
        labels |= {top + row: plain(label) for row, label in panel.labels.items()}
        top += panel.height
    axes.set_yticks(list(labels), list(labels.values()), size=font)
    axes.set(xlim=(0, 1), ylim=(rows - 0.5, 0), xlabel="share of all talks")
    if pair := terms.leading_pair:
        axes.set_ylabel(
            plain(textwrap.fill(terms.layout.factors[pair.factor].head, int(12 * height))), size=font
        )
    in_percent(axes.xaxis)
    axes.tick_params(left=False)
    axes.spines[["top", "right", "left"]].set_visible(False)
    if title:
        add_heading(axes, title, notes)
    if has_differences:
        beside.draw(divide(axes, (2, 1)), height)
    return axes
