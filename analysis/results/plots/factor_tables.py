"""Tabulate one quantity by the factors of its design, for a paper."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from analysis.estimation.factorial import Factorial, Place
from analysis.estimation.reported import NOTHING, Estimate
from analysis.estimation.vocabulary import BASELINES
from analysis.formats.tables import Table, text_table
from analysis.results.plots.effect_numbers import EffectNumbers
from analysis.wording.phrases import MONTE_CARLO, OVER_RANGES, OVER_SETS, monte_carlo

BARE_NUMBERS = re.compile(r"[-\d.,;\s]+")


class _TextColumn(NamedTuple):
    """A heading, and an entry for each design point."""

    head: str
    entries: list[str]


class _ArmEstimates(NamedTuple):
    """The estimates of one arm, and the indices of the factors on which they depend."""

    arm: str
    estimates: dict[Place, Estimate]
    deciding_factors: list[int]


@dataclass(frozen=True)
class FactorTables:
    """The tables of a `Factorial`. `name` is what a design without factors is called."""

    factorial: Factorial
    words: EffectNumbers
    name: str

    def by_point(self) -> Table:
        """Return a row for each design point and each distinct baseline, with a column for each factor."""
        factorial = self.factorial
        layout = factorial.layout
        over_sets = have_set_intervals(factorial.estimates)
        heads = list(layout.heads or ["case"])
        blanks = [""] * (len(heads) - 1)
        align = "l" * len(heads) + "r"
        rows = [
            [arm, *blanks, self.words.entry(estimate, over_sets)]
            for arm, estimate in self.shared_baselines.items()
        ]
        rows += self._baseline_rows(over_sets)
        columns = [self._column()]
        if factorial.compared_factors:
            (compared_factor,) = factorial.compared_factors
            columns.append(self._change_column(compared_factor))
        for index, cell in enumerate(layout.cells.values()):
            labels = cell.labels or [self.name]
            entries = [column.entries[index] for column in columns]
            rows.append([*labels, *entries])
        heads += [column.head for column in columns]
        return text_table(heads, align, rows)

    @property
    def shared_baselines(self) -> dict[str, Estimate]:
        """The quantity in the baselines that are the same at all design points."""
        shared = {}
        for arm, estimates in reversed(self.factorial.baselines.items()):
            distinct_estimates = set(estimates.values())
            if len(distinct_estimates) == 1:
                shared[arm] = distinct_estimates.pop()
        return shared

    def _varying_baselines(self) -> Iterator[_ArmEstimates]:
        """Yield each baseline that is not shared, with its known estimates and the factors on which they depend."""
        for arm, estimates in reversed(self.factorial.baselines.items()):
            if arm not in self.shared_baselines:
                known_estimates = {
                    place: estimate for place, estimate in estimates.items() if estimate.is_known
                }
                yield _ArmEstimates(arm, known_estimates, _deciding_factors(known_estimates))

    def _baseline_rows(self, over_sets: bool) -> list[list[str]]:
        """Return the rows of `by_point` for the baselines that differ between design points."""
        layout = self.factorial.layout
        rows = []
        for arm, estimates, deciding_factors in self._varying_baselines():
            for place in _distinct(estimates, deciding_factors):
                labels = [*layout.cells[place].labels]
                has_column_per_factor = len(labels) == len(place)  # not so in a list of points
                if has_column_per_factor:
                    labels = [
                        label if index in deciding_factors else "" for index, label in enumerate(labels)
                    ]
                first, *others = labels
                if BARE_NUMBERS.fullmatch(first):
                    first = f"{layout.heads[0]} = {first}"
                name = f"{arm} (baseline for {first})" if first else arm
                rows.append([name, *others, self.words.entry(estimates[place], over_sets)])
        return rows

    def _change_column(self, factor: int) -> _TextColumn:
        start = self.factorial.reference(factor)
        changes = self.factorial.changes(factor, start)
        head = "paired change, points" if self.factorial.measure.scale > 1 else "paired change"
        if any(change.low < change.high for change in changes.values()):
            head += f"\n({monte_carlo(*changes.values())})"
        if any(map(self.words.over_ranges, changes.values())):
            head += f"\nand {OVER_RANGES}"
        entries = []
        for place, change in changes.items():
            if place[factor] == start and change.is_known:
                entries.append("reference")
            elif over_ranges := self.words.over_ranges(change):
                entries.append(f"{self.words.change_entry(change)}\nand {over_ranges}")
            else:
                entries.append(self.words.change_entry(change))
        return _TextColumn(head, entries)

    def _column(self) -> _TextColumn:
        head, estimates = self.factorial.measure.axis, self.factorial.estimates
        over_sets = have_set_intervals(estimates)
        intervals = (estimate.bounds(over_sets) for estimate in estimates.values())
        if any(low < high for low, high in intervals):
            head += f"\n({OVER_SETS if over_sets else MONTE_CARLO})"
        return _TextColumn(head, [self.words.entry(estimate, over_sets) for estimate in estimates.values()])


def side_by_side(tables: Sequence[FactorTables]) -> Table:
    """Return a column for each of several quantities, and a row for each shared baseline and each design point."""
    layout = tables[0].factorial.layout
    heads = list(layout.heads or ["case"])
    align = "l" * len(heads) + "r"
    arms = [arm for arm in reversed(BASELINES) if any(arm in table.shared_baselines for table in tables)]
    case_names = (table.name for table in tables if not table.factorial.measure.selection.arm)
    name = next(case_names, "baseline")
    blanks = [""] * (len(heads) - 1)
    rows = [[arm, *blanks] for arm in arms]
    rows += [list(cell.labels or [name]) for cell in layout.cells.values()]
    for table in tables:
        head, entries = table._column()
        over_sets = have_set_intervals(table.factorial.estimates)
        baselines = [table.words.entry(table.shared_baselines.get(arm, NOTHING), over_sets) for arm in arms]
        heads.append(head)
        for row, entry in zip(rows, [*baselines, *entries], strict=True):
            row.append(entry)
    return text_table(heads, align, rows)


def _levels_of(place: Place, factors: Sequence[int]) -> tuple[int, ...]:
    return tuple(place[factor] for factor in factors)


def _distinct(places: Iterable[Place], factors: Sequence[int]) -> list[Place]:
    """Return one of the places for each combination of the levels of some factors."""
    places_by_levels = {_levels_of(place, factors): place for place in places}
    return list(places_by_levels.values())


def _deciding_factors(estimates: Mapping[Place, Estimate]) -> list[int]:
    """Return the factors whose levels suffice to determine the value at every place."""
    first_place = next(iter(estimates))
    all_factors = range(len(first_place))
    deciding = list(all_factors)
    for factor in all_factors:
        others = [index for index in deciding if index != factor]
        cases = {(_levels_of(place, others), estimate.value) for place, estimate in estimates.items()}
        # The factor is not needed if each combination of the others has a single value.
        if len(cases) == len(_distinct(estimates, others)):
            deciding = others
    return deciding


def have_set_intervals(estimates: Mapping[Place, Estimate]) -> bool:
    """Return whether some estimates have intervals over parameter sets. If not, Monte Carlo intervals are shown."""
    if any(estimate.is_withheld for estimate in estimates.values()):
        return False  # a column has one kind of interval
    return any(estimate.p05 < estimate.p95 for estimate in estimates.values())
