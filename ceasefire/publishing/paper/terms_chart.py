"""Plot what each term of the treaty is worth, with one row for each term."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from typing import TYPE_CHECKING, NamedTuple

from analysis.charts.colours import BLACK, GREY, Colour
from analysis.wording.named_numbers import NamedEstimate, name_of, printed
from analysis.wording.setting_words import setting_label
from ceasefire.publishing.paper.plan import VARIED_TERMS
from environment.support.formatting import filled, typeset

if TYPE_CHECKING:
    from matplotlib.axes import Axes

type Numbers = Mapping[str, NamedEstimate]

SHARE_STEP = 0.05
"""The share of sets with a sign is rough, so it is rounded to a multiple of this."""
TEXT_SIZE = 8
SIGN_COLUMN, RISK_COLUMN, ASSUMPTION_COLUMN = 0.06, 0.3, 0.46
"""The positions of the columns beside the plot, as shares of their panel's width."""
ASSUMPTION_LETTERS = 32


class Term(NamedTuple):
    """A case of the study "treaty", with the label of its row and its name in a sentence."""

    case: str
    label: str
    noun: str

    def change(self, numbers: Numbers) -> NamedEstimate:
        """Return the change in one-year survival with the default assumptions."""
        return numbers[name_of("treaty", "versus", "holds", self.case)]

    def varied(self, numbers: Numbers, *parts: str) -> NamedEstimate | None:
        """Return a number of the step that varies the assumptions; None if that step has not been run."""
        return numbers.get(name_of(VARIED_TERMS[self.case], *parts))

    def same_sign(self, numbers: Numbers) -> float | None:
        """Return the rounded share of the sets of assumptions in which the change has its default sign."""
        share = self.varied(numbers, "gains" if self.change(numbers).value > 0 else "losses")
        return round(SHARE_STEP * round(share.value / SHARE_STEP), 2) if share else None


TERMS = (
    Term("army", "Ukraine's army has 600,000\nsoldiers, not 800,000", "a smaller Ukrainian army"),
    Term("few", "Only the US, Britain and\nFrance give the guarantee", "a smaller coalition"),
    Term("us-late", "The US signs on day 180,\nnot at once", "a late US signature"),
    Term("line", "Western troops stand on the\nfront line, not behind it", "troops on the front line"),
    Term("more-troops", "60,000 Western troops,\nnot 22,500", "a larger Western force"),
)


def terms_finding(numbers: Numbers) -> str:
    """Return the chart's title, which gives the lowest and the highest change with the default assumptions."""
    lowest, *_, highest = (_points(term.change(numbers)) for term in _by_change(numbers))
    return f"With the model's defaults, these terms change one-year survival by {lowest} to {highest} points"


def _by_change(numbers: Numbers) -> list[Term]:
    return sorted(TERMS, key=lambda term: term.change(numbers).value)


def plot_worth(panels: Sequence[Axes], numbers: Numbers) -> Iterator[str]:
    """Plot each term's change in one-year survival beside a table, starting with the largest loss."""
    plot, table = panels
    terms = _by_change(numbers)
    for row, term in enumerate(terms):
        _plot_change(plot, row, term, numbers)
        _write_cells(table, row, term, numbers)
        yield f"{term.noun}: {_points(term.change(numbers))} points"
    for axes, row in product(panels, range(1, len(terms))):
        axes.axhline(row - 0.5, color=GREY, lw=0.3, alpha=0.5)
    plot.axvline(0, color=GREY, lw=0.8)
    plot.set_yticks(range(len(terms)), [term.label for term in terms], size=TEXT_SIZE)
    plot.set_ylim(len(terms) - 0.5, -0.5)
    plot.set_xlabel("dot: defaults, with simulation error\nbar: 90% of sets of assumptions", size=TEXT_SIZE)
    plot.margins(x=0.08)
    plot.tick_params(axis="y", length=0)
    plot.spines["left"].set_visible(False)
    plot.grid(axis="y", visible=False)
    table.set_axis_off()
    table.set_xlim(0, 1)
    survival = printed(numbers["treaty.holds.marginally.plan"])["percent"]
    _write_head(plot, 0.5, f"Change in one-year survival,\npoints (the plan: {survival}%)")
    _write_head(table, SIGN_COLUMN, "Sets with\nthis sign")
    _write_head(table, RISK_COLUMN, f"Direct war\nper year\n(plan: {_risk('plan', numbers)})")
    _write_head(
        table, ASSUMPTION_COLUMN, "Deciding assumption, with\nthe change over its range", align="left"
    )


def _plot_change(axes: Axes, row: int, term: Term, numbers: Numbers) -> None:
    colour = Colour.PLAN.value
    if spread := term.varied(numbers, "range"):
        axes.hlines(row, 100 * spread.low, 100 * spread.high, color=colour, lw=6, alpha=0.35)
    change = term.change(numbers)
    place = (100 * change.value, row)
    axes.hlines(row, 100 * change.low, 100 * change.high, color=BLACK, lw=0.8, zorder=3)
    axes.plot(*place, "o", color=colour, ms=5)
    backdrop = {"color": "white", "pad": 0}
    axes.annotate(
        _points(change), place, (0, 6), textcoords="offset points", ha="center", size=TEXT_SIZE, bbox=backdrop
    )


def _write_cells(axes: Axes, row: int, term: Term, numbers: Numbers) -> None:
    cells = (
        (SIGN_COLUMN, _share_words(term.same_sign(numbers)), "center"),
        (RISK_COLUMN, _risk(term.case, numbers), "center"),
        (ASSUMPTION_COLUMN, _deciding_assumption(term, numbers), "left"),
    )
    for column, text, align in cells:
        axes.text(column, row, text, ha=align, va="center", size=TEXT_SIZE, color=BLACK)


def _write_head(axes: Axes, column: float, text: str, align: str = "center") -> None:
    axes.text(column, 1.03, text, transform=axes.transAxes, ha=align, size=TEXT_SIZE, weight="bold")


def _share_words(share: float | None) -> str:
    if share is None:
        return ""
    return {0.0: "almost none", 1.0: "nearly all"}.get(share, f"about {share:.0%}")


def _deciding_assumption(term: Term, numbers: Numbers) -> str:
    low, high = (term.varied(numbers, "deciding", end) for end in ("low", "high"))
    if low is None or high is None:
        return "other assumptions not tried"
    if not low.what:
        return "none stands out"
    extent = f"{_points(low)}\N{NO-BREAK SPACE}to\N{NO-BREAK SPACE}{_points(high)}"
    return filled(f"{setting_label(low.what)}: {extent}", ASSUMPTION_LETTERS)


def _risk(case: str, numbers: Numbers) -> str:
    risk = numbers[name_of("treaty", "war", "marginally", case)]
    return f"{typeset(100 * risk.value, 1)}%"


def _points(change: NamedEstimate) -> str:
    return typeset(100 * change.value, 1, signed=True)
