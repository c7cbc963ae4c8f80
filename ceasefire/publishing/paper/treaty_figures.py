"""Plot the two findings on the treaty from cited numbers: what its terms are worth, and who gives up what."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from analysis.figures.colours import BLACK, COMPROMISE, GREY, PURPLE, Colour
from analysis.figures.frame import in_percent, label_ends
from analysis.formats.named_numbers import NamedEstimate, name_of, printed
from analysis.talks.terms_chart import LEAST_LABELLED, NO_DEAL_COLOUR
from ceasefire.publishing.paper.claims import as_markdown, studies_of
from ceasefire.publishing.paper.figures import plain_files, titled_picture
from ceasefire.publishing.paper.finding_tables import TEXTS
from ceasefire.publishing.paper.plan import PRESSURE
from environment.support.formatting import typeset

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

type Numbers = Mapping[str, NamedEstimate]


class Term(NamedTuple):
    """A row of the chart. A variant repeats the term above it under another assumption."""

    label: str
    number: str
    is_variant: bool = False


YARDSTICK = Term("51% reliability instead of 41%", "treaty.versus.holds.reliable")
TERMS = (
    YARDSTICK,
    Term("60,000 troops instead of 22,500", "treaty.versus.holds.more-troops"),
    Term("10,000 troops", "treaty.versus.holds.fewer-troops"),
    Term("the force on the front line", "treaty.versus.holds.line"),
    Term("if a new war would hit it", "treaty.versus.holds.line-in-war", is_variant=True),
    Term("and if it is there from the first day", "treaty.line-in-place", is_variant=True),
    Term("an army of 600,000 instead of 800,000", "treaty.versus.holds.army"),
    Term("if numbers decide a war (exponent 1)", "treaty.versus.holds.army-decides-war", is_variant=True),
    Term("only the US, Britain and France", "treaty.versus.holds.few"),
    Term("if only their whole force deters", "treaty.versus.holds.few-ignored", is_variant=True),
    Term("a guarantee signed on day 180", "treaty.versus.holds.late"),
    Term("if Russia does not look ahead", "treaty.late-no-foresight", is_variant=True),
)
YEARS = (5, 15, 50)
SPEEDS = {"fast": ("partners arrive\nin 18 hours", Colour.PLAN.value), "slow": ("in a week", PURPLE)}
"""The label and colour of each kind of partners in the study "guarantee-years"."""

STANCES = ("firm", "flexible")
PRESSURES = {"none": "no pressure", "on Kyiv only": "pressure on Kyiv", "on both sides": "equal pressure"}
"""The label of each case of the study "pressure"."""
OPTION_COLOURS = (Colour.RUSSIA.value, COMPROMISE, Colour.UKRAINE.dark)
ISSUES = {
    "line": (
        "The rest of Donetsk oblast",
        {"withdrawal": "ceded", "zone": "demilitarised", "current": "kept"},
    ),
    "army": ("The cap on Ukraine's army", {"600": "600,000", "800": "800,000", "uncapped": "no cap"}),
}
"""The title of each charted issue, and the labels of its options from the best for Russia to the best for Ukraine."""


def plot_worth(panels: Sequence[Axes], numbers: Numbers) -> Iterator[str]:
    """Plot each term's change in one-year survival, and twenty-year survival by the guarantee's term."""
    first_year, twenty_years = panels
    yield from _plot_changes(first_year, numbers)
    yield from _plot_years(twenty_years, numbers)


def _plot_changes(axes: Axes, numbers: Numbers) -> Iterator[str]:
    yardstick = 100 * numbers[YARDSTICK.number].value
    axes.axvspan(-yardstick, yardstick, color=GREY, alpha=0.13, lw=0)
    axes.axvline(0, color=GREY, lw=0.8)
    for row, term in enumerate(TERMS):
        change = numbers[term.number]
        value, low, high = 100 * np.array([change.value, change.low, change.high])
        face = "white" if term.is_variant else Colour.PLAN.value
        axes.hlines(row, low, high, color=Colour.PLAN, lw=1)
        axes.plot(value, row, "o", color=Colour.PLAN, mfc=face, ms=4.5)
        text = typeset(value, 1, signed=True)
        axes.annotate(
            text,
            (1, row),
            (28, 0),
            axes.get_yaxis_transform(),
            "offset points",
            ha="right",
            va="center",
            size=8,
        )
        yield f"{term.label}: {text} points"
    axes.set_yticks(range(len(TERMS)), [term.label for term in TERMS], size=8)
    for label, term in zip(axes.get_yticklabels(), TERMS, strict=True):
        if term.is_variant:
            label.set(color=GREY, style="italic")
    axes.grid(axis="y", lw=0.3)
    axes.set(title="The cease-fire's one-year survival", xlabel="change, percentage points")
    axes.set_ylim(len(TERMS) - 0.4, -0.6)
    axes.tick_params(axis="y", length=0)
    axes.spines["left"].set_visible(False)


def _plot_years(axes: Axes, numbers: Numbers) -> Iterator[str]:
    places = range(len(YEARS))
    ends = []
    for speed, (label, colour) in SPEEDS.items():
        shares = [numbers[name_of("guarantee-years", "lasts", years, speed)] for years in YEARS]
        values, lows, highs = np.array([(share.value, share.low, share.high) for share in shares]).T
        axes.fill_between(places, lows, highs, color=colour, alpha=0.15, lw=0)
        axes.plot(places, values, color=colour, marker="o", ms=4, lw=1.3)
        ends.append((places[-1], values[-1], label, colour))
        yield f"twenty-year survival with {speed} partners: {values[0]:.0%} to {values[-1]:.0%}"
    axes.set_xticks(places, [*map(str, YEARS)])
    axes.set(title="Twenty-year survival", xlabel="guarantee's term, years")
    axes.set_ylim(bottom=0)
    in_percent(axes.yaxis)
    label_ends(axes, ends)


def plot_concessions(panels: Sequence[Axes], numbers: Numbers) -> Iterator[str]:
    """Plot the share of talks that end with each option of two issues, by Russia's stance and the pressure."""
    cases = [(stance, pressure) for stance in STANCES for pressure in PRESSURES]
    rows = [place + 0.8 * STANCES.index(stance) for place, (stance, _) in enumerate(cases)]
    for axes, (issue, (title, options)) in zip(panels, ISSUES.items(), strict=True):
        labels = {f"agreed_{issue}_{option}": label for option, label in options.items()}
        labels["no_agreement"] = "no deal"
        starts = np.zeros(len(cases))
        for (quantity, label), colour in zip(labels.items(), (*OPTION_COLOURS, NO_DEAL_COLOUR), strict=True):
            shares = [
                numbers[name_of(PRESSURE, f"{stance}-{issue}", quantity, case)] for stance, case in cases
            ]
            widths = np.array([share.value for share in shares])
            percentages = [printed(share)["percent"] for share in shares]
            bars = axes.barh(rows, widths, 0.85, starts, color=colour, ec="white", lw=0.5, label=label)
            texts = np.where(widths >= LEAST_LABELLED, percentages, "")
            ink = "white" if colour == Colour.RUSSIA else BLACK
            axes.bar_label(bars, texts, label_type="center", color=ink, size=8)
            starts += widths
            yield f"{title}, {label}: {', '.join(percentages)}%"
        _frame_concessions(axes, title, rows)


def _frame_concessions(axes: Axes, title: str, rows: Sequence[float]) -> None:
    for stance, first_row in zip(STANCES, rows[:: len(PRESSURES)], strict=True):
        axes.text(0, first_row - 0.55, f"{stance} Russia", style="italic", size=8)
    axes.set_yticks(rows, [*PRESSURES.values()] * len(STANCES), size=8)
    axes.set(xlim=(0, 1), ylim=(rows[-1] + 0.6, -1.2), xlabel="share of all talks")
    spacing = {"columnspacing": 0.9, "handlelength": 1.0, "handletextpad": 0.4, "borderpad": 0}
    axes.legend(
        loc="lower left",
        bbox_to_anchor=(0, 1),
        ncols=4,
        frameon=False,
        fontsize=8,
        borderaxespad=0,
        **spacing,
    )
    axes.set_title(title, loc="left", pad=16)
    in_percent(axes.xaxis)
    axes.tick_params(axis="y", length=0)
    axes.spines["left"].set_visible(False)


class CitedChart(NamedTuple):
    """A chart of two panels, which the paper prints plain and the findings page with a title and a caption.

    Attributes
    ----------
    name
        The name of its files, and of its texts under ``[charts]`` in findings.toml.
    steps
        The steps whose numbers it plots.
    widths, height
        The relative widths of the panels, and their height in inches.
    """

    name: str
    steps: tuple[str, ...]
    plot: Callable[[Sequence[Axes], Numbers], Iterator[str]]
    widths: tuple[float, float]
    height: float
    shares_rows: bool = False

    def paper_files(self, numbers: Numbers) -> dict[str, bytes]:
        """Return the plain chart's SVG, PNG and PDF files by name."""
        title = self._text("title", numbers)
        return plain_files(self.name, title, self.height, lambda figure: self._draw(figure, numbers))

    def picture(self, numbers: Numbers) -> bytes:
        """Return the chart with its title and caption as a PNG file."""
        title = self._text("title", numbers)
        caption = self._text("caption", numbers)
        height = self.height + 1.3
        return titled_picture(self.name, title, caption, height, lambda figure: self._draw(figure, numbers))

    def _text(self, part: str, numbers: Numbers) -> str:
        return as_markdown(TEXTS["charts"][self.name][part], numbers)

    def _draw(self, figure: Figure, numbers: Numbers) -> Iterator[str]:
        spacing = {"wspace": 0.05}
        panels = figure.subplots(1, 2, width_ratios=self.widths, sharey=self.shares_rows, gridspec_kw=spacing)
        return self.plot([*panels], numbers)


CHARTS = (
    CitedChart("treaty", ("treaty", "guarantee-years"), plot_worth, widths=(2.3, 1.0), height=2.7),
    CitedChart(PRESSURE, (PRESSURE,), plot_concessions, widths=(1.0, 1.0), height=2.3, shares_rows=True),
)


def charts_of(numbers: Numbers) -> list[CitedChart]:
    """Return the charts whose steps have been run."""
    stored = set(studies_of(numbers))
    return [chart for chart in CHARTS if stored.issuperset(chart.steps)]
