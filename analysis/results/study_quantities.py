"""The answer of a study that names several quantities."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from analysis.answers.asking.experiment import Experiment
from analysis.answers.reproduction import Reproduction
from analysis.estimation.vocabulary import Selection
from analysis.results.plots.quantity_chart import ChartKind
from analysis.results.quantity_results import QuantityResults
from analysis.results.result import EstimateRow
from analysis.results.several_quantities import SeveralQuantities
from environment.errors import BadInput

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes


def study_answer(experiment: Experiment, quantities: Sequence[str], baseline: str) -> QuantityResults:
    """Return the answer about a study's quantities; raise `BadInput` if the runs do not allow the first."""
    first, *further = dict.fromkeys(quantities)
    missing = [name for name in further if not _allows(experiment, name, baseline="")]
    notes = [
        f"These runs allow no estimate of {experiment.factorial(name).measure.noun}." for name in missing
    ]
    names = [name for name in (first, *further) if name not in missing]
    experiment = experiment._replace(notes=[*experiment.notes, *notes], quantities=names)
    experiment = experiment.ranked_by(first, baseline)
    leading = QuantityResults(experiment, first, baseline, also=further)
    parts = [leading]
    for name in names[1:]:
        allowed_baseline = baseline if _allows(experiment, name, baseline) else ""
        parts.append(QuantityResults(experiment, name, allowed_baseline))
    return StudyQuantities(parts) if len(parts) > 1 else leading


def _allows(experiment: Experiment, quantity: str, baseline: str) -> bool:
    """Return whether the runs give an estimate of a quantity at any design point."""
    try:
        return bool(experiment.factorial(quantity, baseline).known)
    except BadInput:
        return False


class StudyQuantities(SeveralQuantities):
    """The exhibit and panels of `SeveralQuantities`, with the names and columns of a study's tables."""

    @property
    def selection(self) -> dict[str, Selection]:
        """What the quantities select, by name. The name of a difference includes its baseline."""
        selections: dict[str, Selection] = {}
        for part in self._parts:
            selections |= part.selection
        return selections

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield each quantity at each design point. A comparison names its baseline."""
        for part in self._parts:
            yield from part.estimate_rows()

    def plot(
        self, ax: Axes | None = None, *, plain: bool = False, paired: bool = False, kind: ChartKind = "auto"
    ) -> ChartAxes:
        """Plot a panel for each quantity, or a heat map of the first; see `QuantityResults.plot`."""
        if kind == "auto":
            return super().plot(ax, plain=plain, paired=paired)
        return self._parts[0].plot(ax, plain=plain, paired=paired, kind=kind)

    def caption(self, *, paired: bool = False, latex: bool = False, kind: ChartKind = "auto") -> str:
        """Return the text that a plain figure leaves out; see `QuantityResults.caption`."""
        if kind == "auto":
            return super().caption(paired=paired, latex=latex)
        return self._parts[0].caption(paired=paired, latex=latex, kind=kind)

    def _reproduction(self) -> Reproduction:
        return self._parts[0]._reproduction()
