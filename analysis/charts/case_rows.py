"""Describe the rows of a chart of cases or of their differences, without importing Matplotlib."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from typing import Literal, NamedTuple

from analysis.charts.colours import GREY, Colour
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, UKRAINE_ALONE
from analysis.estimation.reported import NOTHING, Estimate

type Scale = Literal["share", "change", "amount"]

REFERENCE = "reference"
MOST_DIFFERENCES = 24
"""The rows of differences that fit on a page below their exhibit."""
COLOURS = {OWN: Colour.PLAN, UKRAINE_ALONE: Colour.UKRAINE, MONITORING_ONLY: Colour.MONITORING}
"""The colour of a framework and of its baselines."""


def change_colour(change: Estimate, is_clear: bool) -> str:
    """Return the colour of a change in survival: one for a clear gain, one for a clear loss, and otherwise grey."""
    if not is_clear:
        return GREY
    return Colour.PLAN if change.value > 0 else Colour.HARM


class End(NamedTuple):
    """One end of an arrow in a chart: its position, that number as text, and the words below it."""

    value: float
    text: str
    caption: str


@dataclass(frozen=True)
class Case:
    """One of the alternatives that an answer compares, and one row of its chart (`analysis.charts.case_chart`).

    Attributes
    ----------
    label
        Its name in a chart.
    estimate
        The level, or the difference, by which it is compared and plotted.
    war_risk
        Its risk of direct war, if known: per year, or within a period of more than a year.
    phrase
        Its name in a sentence, after the quantity: "under the plan". The default is "for" and the label.
    interval
        The interval that the chart shows. The default is the 90% interval or, without one, the Monte Carlo interval.
    text
        The words above its point. The default is the estimate, or nothing for a difference.
    beside
        Its cells in the columns to the right of the chart.
    colour, hollow
        The style of its point. A hollow point is a reference, or an undecided difference.
    baselines
        The shares to mark for monitoring only and for Ukraine alone.
    arrow
        The start and the end of an arrow that replaces its point. A hollow case has only their two points.
    """

    label: str
    estimate: Estimate
    war_risk: Estimate = NOTHING
    _: KW_ONLY
    phrase: str = ""
    interval: tuple[float, float] | None = None
    text: str | None = None
    beside: Sequence[str] = ()
    colour: str = Colour.PLAN
    hollow: bool = False
    baselines: Mapping[str, float] = field(default_factory=dict)
    arrow: tuple[End, End] | None = None

    @property
    def in_sentence(self) -> str:
        """The `phrase`, or its default."""
        return self.phrase or f"for “{self.label}”"


class Differences(NamedTuple):
    """The differences of an exhibit's table, with the headings of their columns and the `notes` that explain them."""

    cases: Sequence[Case] = ()
    head: str = ""
    case_head: str = ""
    scale: Scale = "change"
    notes: Sequence[str] = ()

    def leading(self, most: int = MOST_DIFFERENCES) -> Differences:
        """Return the first rows, and any later reference, with a note on those for which there is no room."""
        shown = [*self.cases[:most], *[case for case in self.cases[most:] if case.text == REFERENCE][:1]]
        if len(shown) == len(self.cases):
            return self
        note = f"The differences are those of {len(shown)} of the table's {len(self.cases)} rows."
        return self._replace(cases=shown, notes=[*self.notes, note])
