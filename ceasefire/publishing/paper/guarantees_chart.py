"""Plot how often a peace is signed and lasts under each guarantee, with one row for each set of assumptions."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

import numpy as np

from analysis.charts.colours import BLACK, GREEN, GREY, PURPLE, Colour
from analysis.charts.frame import in_percent
from analysis.estimation.talks_quantities import LASTING
from analysis.wording.named_numbers import NamedEstimate, name_of, printed
from ceasefire.publishing.paper.plan import GUARANTEES
from ceasefire.publishing.paper.questions import CHANGE
from ceasefire.publishing.paper.terms_chart import TEXT_SIZE, Numbers

if TYPE_CHECKING:
    from matplotlib.axes import Axes

CASES = {
    "red-lines": "Both sides keep their red lines",
    "firm": "Firm Russia (the default)",
    "none-final": "Firm; a war that ends unsigned\ncan always resume",
    "all-final": "Firm; a war that ends unsigned\nnever resumes",
    "bad-faith": "Firm; it may sign in bad faith",
    "bare": "Firm; no assumed effects of terms",
    "flexible": "Flexible Russia",
}
ALONE = "ukraine-alone"
SERIES = {
    ALONE: ("Ukraine alone", Colour.UKRAINE.value, "s"),
    "snapback": ("snapback", GREEN, "^"),
    "plan": ("the plan", Colour.PLAN.value, "o"),
    "collective-defence": ("collective defence", PURPLE, "D"),
    "choice": ("the chosen terms", BLACK, "v"),
}
"""The label, colour and marker of each guarantee."""
OFFSETS = dict(zip(SERIES, np.linspace(-0.3, 0.3, len(SERIES)), strict=True))


def plot_guarantees(panels: Sequence[Axes], numbers: Numbers) -> Iterator[str]:
    """Plot the chance of a signed and lasting peace, and beside it each guarantee's gain over Ukraine alone."""
    levels, gains = panels
    for guarantee, (label, *_) in SERIES.items():
        shares = [numbers[name_of(GUARANTEES, case, LASTING, guarantee)] for case in CASES]
        _dots(levels, guarantee, shares)
        if guarantee != ALONE:
            changes = [numbers[name_of(GUARANTEES, case, LASTING, guarantee, CHANGE)] for case in CASES]
            _dots(gains, guarantee, changes, scale=100.0)
        yield f"{label}: {', '.join(printed(share)['percent'] for share in shares)}%"
    _frame(levels, gains)


def _dots(axes: Axes, guarantee: str, estimates: Sequence[NamedEstimate], scale: float = 1.0) -> None:
    label, colour, marker = SERIES[guarantee]
    rows = np.arange(len(CASES)) + OFFSETS[guarantee]
    values, lows, highs = scale * np.array([(each.value, each.low, each.high) for each in estimates]).T
    axes.hlines(rows, lows, highs, color=colour, lw=0.9)
    axes.plot(values, rows, marker, color=colour, ms=3.5, label=label, clip_on=False)


def _frame(levels: Axes, gains: Axes) -> None:
    levels.set_yticks(range(len(CASES)), [*CASES.values()], size=TEXT_SIZE)
    levels.set_ylim(len(CASES) - 0.5, -0.5)
    levels.set_xlim(left=0)
    levels.set_xlabel("signed and lasting a year, share of all talks")
    in_percent(levels.xaxis)
    gains.set_xlabel("gain over Ukraine alone, points")
    gains.axvline(0, color=GREY, lw=0.8)
    for axes in (levels, gains):
        axes.tick_params(axis="y", length=0, pad=6)
        axes.spines["left"].set_visible(False)
        for row in range(1, len(CASES), 2):
            axes.axhspan(row - 0.5, row + 0.5, color="0.95", lw=0, zorder=0)
    legend = gains.legend(
        *levels.get_legend_handles_labels(),
        loc="lower right",
        bbox_to_anchor=(1, 1),
        ncols=len(SERIES),
        frameon=False,
        fontsize=TEXT_SIZE,
        borderpad=0,
        columnspacing=0.8,
        handletextpad=0,
    )
    legend.set_in_layout(False)  # it spans both panels
    levels.set_title(" ", size=TEXT_SIZE)  # reserves its room
