"""Plot the findings on the treaty from cited numbers: what terms are worth, what is signed, and who gives way."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import product
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from analysis.charts.colours import BLACK, COMPROMISE, Colour
from analysis.charts.frame import in_percent
from analysis.talks.terms_chart import LEAST_LABELLED, NO_DEAL_COLOUR
from analysis.wording.named_numbers import name_of, printed
from ceasefire.publishing.paper.claims import as_markdown, judge, load_claims, sentence, studies_of
from ceasefire.publishing.paper.figures import plain_files, titled_picture
from ceasefire.publishing.paper.finding_tables import TEXTS
from ceasefire.publishing.paper.guarantees_chart import plot_guarantees
from ceasefire.publishing.paper.plan import GUARANTEES, PRESSURE, PRESSURE_CHECKS, SOURCES
from ceasefire.publishing.paper.terms_chart import Numbers, plot_worth, terms_finding

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

STANCES = {
    "firm": "Firm Russia: by assumption, it never lets Ukraine keep that land",
    "flexible": "Flexible Russia: it does not insist on that land, and crosses its red lines at a cost",
}
PRESSURES = {"none": "no pressure", "on Kyiv only": "pressure on Kyiv", "on both sides": "equal pressure"}
"""The label of each stance and of each case of the study "pressure"."""
OUTCOMES = {
    "agreed_line_withdrawal": ("ceded", Colour.RUSSIA.value),
    "agreed_line_zone": ("demilitarised", COMPROMISE),
    "agreed_line_current": ("kept by Ukraine", Colour.UKRAINE.dark),
    "no_agreement": ("no deal", NO_DEAL_COLOUR),
}
"""The label and colour of each outcome for the rest of Donetsk oblast."""


def lead_of(finding: str, numbers: Numbers) -> str:
    """Return the first sentence of a finding, as the title of its chart."""
    verdict = judge(load_claims(SOURCES), numbers)[f"{finding}-lead"]
    return sentence(verdict, numbers).removesuffix(".")


def plot_concessions(panels: Sequence[Axes], numbers: Numbers) -> Iterator[str]:
    """Plot the share of talks that end with each of the `OUTCOMES`, by Russia's stance and the pressure."""
    (axes,) = panels
    cases = [*product(STANCES, PRESSURES)]
    rows = [place + 0.8 * (place // len(PRESSURES)) for place in range(len(cases))]
    starts = np.zeros(len(cases))
    for quantity, (label, colour) in OUTCOMES.items():
        shares = [numbers[name_of(PRESSURE, f"{stance}-line", quantity, case)] for stance, case in cases]
        widths = np.array([share.value for share in shares])
        percentages = [printed(share)["percent"] for share in shares]
        bars = axes.barh(rows, widths, 0.85, starts, color=colour, ec="white", lw=0.5, label=label)
        texts = np.where(widths >= LEAST_LABELLED, percentages, "")
        ink = "white" if colour == Colour.RUSSIA else BLACK
        axes.bar_label(bars, texts, label_type="center", color=ink, size=8)
        starts += widths
        yield f"{label}: {', '.join(percentages)}%"
    _frame_concessions(axes, rows)


def _frame_concessions(axes: Axes, rows: Sequence[float]) -> None:
    for label, first_row in zip(STANCES.values(), rows[:: len(PRESSURES)], strict=True):
        axes.text(0, first_row - 0.6, label, style="italic", size=8)
    axes.set_yticks(rows, [*PRESSURES.values()] * len(STANCES), size=8)
    axes.set(xlim=(0, 1), ylim=(rows[-1] + 0.6, -1.3), xlabel="share of all talks")
    axes.legend(
        title="The rest of Donetsk oblast",
        alignment="left",
        loc="lower left",
        bbox_to_anchor=(0, 1),
        ncols=len(OUTCOMES),
        frameon=False,
        fontsize=8,
        borderaxespad=0,
        borderpad=0,
    )
    in_percent(axes.xaxis)
    axes.tick_params(axis="y", length=0)
    axes.spines["left"].set_visible(False)


class CitedChart(NamedTuple):
    """A chart whose panels share their rows. It is plain in the paper, and has a title and caption in the findings.

    Attributes
    ----------
    name
        The name of its files, and of its caption under ``[charts]`` in findings.toml.
    steps
        The steps whose numbers it plots, or needs for its title.
    widths, height
        The relative widths of the panels, and their height in inches.
    finding
        A function that words the title.
    """

    name: str
    steps: tuple[str, ...]
    plot: Callable[[Sequence[Axes], Numbers], Iterator[str]]
    widths: tuple[float, ...]
    height: float
    finding: Callable[[Numbers], str]

    def paper_files(self, numbers: Numbers) -> dict[str, bytes]:
        """Return the plain chart's SVG, PNG and PDF files by name."""
        title = self.finding(numbers)
        return plain_files(self.name, title, self.height, lambda figure: self._draw(figure, numbers))

    def picture(self, numbers: Numbers) -> bytes:
        """Return the chart with its title and caption as a PNG file."""
        title = self.finding(numbers)
        caption = as_markdown(TEXTS["charts"][self.name]["caption"], numbers)
        height = self.height + 1.3
        return titled_picture(self.name, title, caption, height, lambda figure: self._draw(figure, numbers))

    def _draw(self, figure: Figure, numbers: Numbers) -> Iterator[str]:
        grid = figure.add_gridspec(1, len(self.widths), width_ratios=self.widths, wspace=0.05)
        (panels,) = grid.subplots(sharey=True, squeeze=False)
        return self.plot([*panels], numbers)


CHARTS = (
    CitedChart("treaty", ("treaty",), plot_worth, widths=(1.0, 1.9), height=3.4, finding=terms_finding),
    CitedChart(
        PRESSURE,
        (PRESSURE, *PRESSURE_CHECKS),
        plot_concessions,
        widths=(1.0,),
        height=2.8,
        finding=partial(lead_of, PRESSURE),
    ),
    CitedChart(
        GUARANTEES,
        (GUARANTEES,),
        plot_guarantees,
        widths=(1.4, 1.0),
        height=3.7,
        finding=partial(lead_of, GUARANTEES),
    ),
)


def charts_of(numbers: Numbers) -> list[CitedChart]:
    """Return the charts whose steps have been run."""
    stored = set(studies_of(numbers))
    return [chart for chart in CHARTS if stored.issuperset(chart.steps)]
