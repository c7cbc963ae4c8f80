"""The answer about a quantity by period, or by a field of its events."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from analysis.answers.asking.experiment import Experiment
from analysis.answers.breakdown_exhibit import BreakdownExhibit
from analysis.answers.exhibit import Exhibit
from analysis.charts.case_rows import Differences
from analysis.charts.factor_chart import FactorChart
from analysis.estimation.factorial import DesignCell, Factor, Layout, Place
from analysis.estimation.reported import NOTHING, Estimate
from analysis.formats.tables import Table, text_table
from analysis.results.quantity_results import QuantityResults

MOST_COLUMNS = 4
"""The cases for which ``answer.csv`` has the differences between parts."""


class Breakdown(QuantityResults):
    """A quantity whose last factor divides it into parts, such as months or actors; see `BreakdownExhibit`."""

    def __init__(self, experiment: Experiment, quantity: str, baseline: str) -> None:
        layout = experiment.layout
        places_with_values = experiment.factorial(quantity, baseline).known
        self._by = layout.factors[-1]
        shown_cases = _leading_cases(experiment, _distinct_cases(places_with_values))
        # Only the effect of the last factor is wanted, once within each case that is shown.
        last_factor = len(layout.factors) - 1
        wanted_effects = [(last_factor, dict(enumerate(case))) for case in shown_cases]
        layout = layout._replace(wanted=wanted_effects)
        super().__init__(experiment._replace(layout=layout), quantity, baseline)
        self._exhibit = BreakdownExhibit(self._experiment, self.factorial, shown_cases)
        self._parts = self._exhibit.parts
        self._cases = self._exhibit.cases

    def answer(self) -> Exhibit:
        """Return how the parts differ, with a row for each part and a column for each of a few cases."""
        return replace(self._exhibit.exhibit(), numbers=self.numbers)

    def finding(self) -> str:
        """Return the first line of the result, which is also the title of the chart."""
        return self._exhibit.finding

    def paper_table(self) -> Table:
        """Return the levels with their intervals: a column for each of a few cases, or else a row for each."""
        exhibit, layout, estimates = self._exhibit, self._experiment.layout, self.factorial.estimates
        if len(self._cases) < len(_distinct_cases(layout.cells)):
            rows = [
                [*cell.labels, exhibit.numbers.with_interval(estimates[place])]
                for place, cell in layout.cells.items()
            ]
            return text_table([*layout.heads, self._measure.axis], "l" * len(layout.heads) + "r", rows)
        rows = []
        for part in self._parts:
            levels = [estimates[*case, part] for case in self._cases]
            levels += [baseline[part] for baseline in exhibit.baselines.values()]
            rows.append([self._by.labels[part], *map(exhibit.numbers.with_interval, levels)])
        return text_table(
            [self._by.head, *map(exhibit.case_name, self._cases), *exhibit.baselines], "lr", rows
        )

    def _chart(self, paired: bool) -> FactorChart:
        """Return the chart of the printed table or, if `paired`, of each part's difference from the first."""
        measure = self._measure.for_chart
        estimates = self.factorial.estimates
        unit = "%" if measure.unit == "%" and not paired else ""
        label = measure.label if unit else measure.axis
        if paired:
            first_part = self._parts[0]
            last_factor = len(self._factors) - 1
            estimates = self.factorial.changes(last_factor, first_part)
            _preposition, name = self._by.phrases[first_part].split(maxsplit=1)
            label = f"{label}: change from {name}"
        factors = self._chart_factors()
        chart_estimates: dict[Place, Estimate] = {}
        baselines: dict[str, dict[Place, Estimate]] = {arm: {} for arm in self._exhibit.baselines}
        for row, part in enumerate(self._parts):
            for column, case in enumerate(self._cases):
                chart_place: Place = (row, column) if len(factors) > 1 else (row,)
                chart_estimates[chart_place] = estimates.get((*case, part), NOTHING)
                for arm, baseline in self._exhibit.baselines.items():
                    baselines[arm][chart_place] = baseline[part]
        return FactorChart(
            factors=factors,
            order=range(len(factors)),
            estimates=chart_estimates,
            label=label,
            unit=unit if measure.scale > 1 else None,
            over_sets=False,
            is_difference=paired or bool(measure.selection.baseline),
            baselines={} if paired else baselines,
            name=self._subject.tables.name,
            starts_at_zero=measure.starts_at_zero and not paired,
            differences=Differences() if paired else self._differences,
            describe=lambda value: self._exhibit.numbers.number(value) + unit,
        )

    @property
    def _differences(self) -> Differences:
        """The differences between the parts, which the table has for its main case."""
        differences = self._exhibit.table.plotted.leading()
        if len(self._cases) == 1:
            return differences
        return differences._replace(case_head=f"{self._by.head}, {self._exhibit.main_name}")

    def _chart_factors(self) -> list[Factor]:
        """Return a factor for the parts and, if anything else varies, one for the cases that are shown."""
        part_factor = self._by
        if not self._by.axis:
            part_labels = [self._by.labels[part] for part in self._parts]
            if self._by.key == "tier":
                actors = self._facts.tier_actors
                part_labels = [f"{tier} ({actors[tier]})" if tier in actors else tier for tier in part_labels]
            part_factor = Factor.of_cases(self._by.head, part_labels)
        if len(self._factors) == 1:
            return [part_factor]
        layout = self._experiment.layout
        case_head = ", ".join(layout.heads[:-1])  # the last heading and the last label are those of the part
        case_cells = [_case_cell(layout, case) for case in self._cases]
        case_labels = [", ".join(cell.labels[:-1]) for cell in case_cells]
        return [part_factor, Factor.of_cases(case_head, case_labels)]


def _distinct_cases(places: Iterable[Place]) -> list[Place]:
    """Return the cases to which some places belong, in order and without repeats."""
    return list(dict.fromkeys(place[:-1] for place in places))


def _case_cell(layout: Layout, case: Place) -> DesignCell:
    """Return the cell of a case's first part, which stands for the whole case."""
    return layout.cells[*case, 0]


def _leading_cases(experiment: Experiment, cases: list[Place]) -> list[Place]:
    """Return the cases to show, the main one first. Along a single scale, that is the one nearest its default."""
    facts = experiment.facts
    default_cases: list[Place] = []
    if facts.axis:
        default_cases = [
            case for case in cases if _case_cell(experiment.layout, case).point == facts.described_point
        ]
    candidates = default_cases[:1]
    if len(cases) <= MOST_COLUMNS:
        return list(dict.fromkeys(candidates + cases))
    middle_case = cases[len(cases) // 2]
    candidates += [cases[0], cases[-1], middle_case]
    distinct_candidates = list(dict.fromkeys(candidates))
    return distinct_candidates[: MOST_COLUMNS - 1]  # one column is left for a baseline
