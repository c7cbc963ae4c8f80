"""Plot the two findings on the treaty from cited numbers: what its terms are worth, and who gives up what."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from analysis.figures.colours import BLACK, COMPROMISE, Colour
from analysis.figures.frame import in_percent
from analysis.formats.named_numbers import name_of, printed
from analysis.talks.terms_chart import LEAST_LABELLED, NO_DEAL_COLOUR
from ceasefire.publishing.paper.claims import as_markdown, studies_of
from ceasefire.publishing.paper.figures import plain_files, titled_picture
from ceasefire.publishing.paper.finding_tables import TEXTS
from ceasefire.publishing.paper.plan import PRESSURE
from ceasefire.publishing.paper.terms_chart import Numbers, plot_worth, terms_finding

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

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
    """A chart of two panels with shared rows. The paper prints it plain, and the findings with a title and caption.

    Attributes
    ----------
    name
        The name of its files, and of its texts under ``[charts]`` in findings.toml.
    steps
        The steps whose numbers it plots.
    widths, height
        The relative widths of the panels, and their height in inches.
    finding
        A function that words the title, if findings.toml has none.
    """

    name: str
    steps: tuple[str, ...]
    plot: Callable[[Sequence[Axes], Numbers], Iterator[str]]
    widths: tuple[float, float]
    height: float
    finding: Callable[[Numbers], str] | None = None

    def paper_files(self, numbers: Numbers) -> dict[str, bytes]:
        """Return the plain chart's SVG, PNG and PDF files by name."""
        title = self._title(numbers)
        return plain_files(self.name, title, self.height, lambda figure: self._draw(figure, numbers))

    def picture(self, numbers: Numbers) -> bytes:
        """Return the chart with its title and caption as a PNG file."""
        title = self._title(numbers)
        caption = self._text("caption", numbers)
        height = self.height + 1.3
        return titled_picture(self.name, title, caption, height, lambda figure: self._draw(figure, numbers))

    def _title(self, numbers: Numbers) -> str:
        return self.finding(numbers) if self.finding else self._text("title", numbers)

    def _text(self, part: str, numbers: Numbers) -> str:
        return as_markdown(TEXTS["charts"][self.name][part], numbers)

    def _draw(self, figure: Figure, numbers: Numbers) -> Iterator[str]:
        spacing = {"wspace": 0.05}
        panels = figure.subplots(1, 2, width_ratios=self.widths, sharey=True, gridspec_kw=spacing)
        return self.plot([*panels], numbers)


CHARTS = (
    CitedChart("treaty", ("treaty",), plot_worth, widths=(1.0, 1.9), height=3.4, finding=terms_finding),
    CitedChart(PRESSURE, (PRESSURE,), plot_concessions, widths=(1.0, 1.0), height=2.3),
)


def charts_of(numbers: Numbers) -> list[CitedChart]:
    """Return the charts whose steps have been run."""
    stored = set(studies_of(numbers))
    return [chart for chart in CHARTS if stored.issuperset(chart.steps)]
