"""The outcomes that accompany the quantity of talks: whether a deal is signed and lasts, and at what price."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from analysis.answers.asking.experiment import Experiment
from analysis.answers.exhibit_table import Column
from analysis.answers.number_rows import NumberRow, change_rows, level_rows
from analysis.answers.other_outcomes import HasLevel
from analysis.estimation.talks_quantities import AGREED, LASTING, LEAVES_DONETSK, TALKS_WAR_RISK

HEADS = {
    AGREED: "signed",
    LASTING: "signed and lasting",
    LEAVES_DONETSK: "Ukraine leaves Donetsk oblast",
    TALKS_WAR_RISK: "risk of direct war",
}
"""The columns of a table of talks, in their order. All describe the first attempt."""


def talks_columns(
    experiment: Experiment, asked: str, cases: Sequence[HasLevel]
) -> tuple[list[Column], list[Column]]:
    """Return the columns before and after those of the `asked` quantity. Any other than `HEADS` gets the first two."""
    names = list(HEADS)
    before, after = [], names[:2]
    if asked in HEADS:
        before, after = names[: names.index(asked)], names[names.index(asked) + 1 :]

    def columns(shown: Sequence[str]) -> list[Column]:
        factorials = {name: experiment.factorial(name) for name in shown if _is_stored(experiment, name)}
        return [
            Column.of_levels(HEADS[name], each.measure.unit, [case.level(each).value for case in cases])
            for name, each in factorials.items()
            if each.known
        ]

    return columns(before), columns(after)


def talks_rows(experiment: Experiment) -> Iterator[NumberRow]:
    """Yield the levels and the changes of every column of a table of talks."""
    for name in HEADS:
        if _is_stored(experiment, name) and (factorial := experiment.factorial(name)).known:
            yield from level_rows(factorial)
            yield from change_rows(factorial)


def _is_stored(experiment: Experiment, name: str) -> bool:
    """Return whether the runs have the columns of a quantity. Those of earlier releases lack the risk of war."""
    quantity = experiment.factorial(name).measure.quantity
    points = (cell.table.points[cell.point] for cell in experiment.layout.cells.values())
    return not any(quantity.lacking(arm) for point in points for arm in point.arms.values())
