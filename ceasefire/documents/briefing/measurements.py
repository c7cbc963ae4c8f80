"""Select the numbers of a briefing from the results of its study.

Each case is a design point, and each incentive to attack has its own table in `Results.tables`. Levels and differences
from the baselines are rows of these tables. The reliability that halves attacks, simultaneous intervals of changes and
Shapley values are computed from the same arms, with errors clustered by block.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, Self

import pandas as pd

from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import (
    COMPARED,
    MONITORING_ONLY,
    OWN,
    UKRAINE_ALONE,
    WAR,
    EstimateTable,
)
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import level, simultaneous_difference
from analysis.estimation.quantities import (
    ATTACKS,
    COMMITMENTS_KEPT,
    MAJOR_ATTACKS_PREVENTED,
    ONE_YEAR_SURVIVAL,
    QUANTITIES,
    QUANTITY_COLUMNS,
    TERM,
    VIOLENCE_PREVENTED,
    YEARLY,
)
from analysis.estimation.reach import REACHED, find_target_value, response_curve
from analysis.estimation.residuals import adjusted_outcome, war_risk
from analysis.estimation.study_tables import own_violator
from analysis.formats.table_files import csv_text
from analysis.results.study_results import Results
from analysis.wording.labels import describe_incentive
from analysis.wording.named_numbers import NamedEstimate, Selector, name_of, number, registry
from analysis.wording.phrases import capital
from analysis.wording.rounding import gain_digits
from ceasefire.documents.briefing.cases import AGREED, CASE, RELIABILITIES, RELIABLE, changes_of, measures_of
from ceasefire.documents.briefing.shapley_values import COALITION, coalitions, shapley
from ceasefire.documents.replay import K, replay_commands
from environment.frameworks.framework import Framework
from environment.parameters import VIOLATORS
from experiments.designs.design import OBSERVE_ONLY
from experiments.designs.study import DEFAULT_SEED, Study
from experiments.settings.combining import merged
from experiments.settings.scenario import UKRAINE_ACTS, Scenario, partner_tiers, resolve
from experiments.settings.violators import LOSS
from experiments.uncertainty.parameter_sets import fixed_keys

if TYPE_CHECKING:
    from analysis.storage.results_folder import ResultsFolder


FILE = "tables/brief.csv"
"""The table of numbers in the report folder of a briefing."""
CHANGE, REACH, SHARE = "change", "reach", "share"
GAIN_KEY, CONTRIBUTION_KEY = "gained", "added"
"""What the names of a briefing's numbers call the gains in survival over monitoring only and over Ukraine alone."""
REACH_KEPT = f"{REACH}-kept"
POSTERIOR = "posterior-"
"""Prefix of the numbers whose interval is the 90% interval over parameter sets. Others have the Monte Carlo one."""
HALF, HALF_WORDS = 0.5, "half"
BASELINES = {OBSERVE_ONLY: MONITORING_ONLY, UKRAINE_ACTS: UKRAINE_ALONE}
"""Maps the name that each baseline has in a briefing's numbers to its label in the table of estimates."""
OF_BASELINES = {
    OBSERVE_ONLY: (ONE_YEAR_SURVIVAL, ATTACKS, WAR, "confirmed"),
    UKRAINE_ACTS: (ONE_YEAR_SURVIVAL, ATTACKS, WAR),
}
GAINS = {
    (GAIN_KEY, AGREED): (ONE_YEAR_SURVIVAL, MONITORING_ONLY, OWN),
    (CONTRIBUTION_KEY, AGREED): (ONE_YEAR_SURVIVAL, UKRAINE_ALONE, OWN),
    (GAIN_KEY, UKRAINE_ACTS): (ONE_YEAR_SURVIVAL, MONITORING_ONLY, UKRAINE_ALONE),
    (VIOLENCE_PREVENTED, AGREED): (VIOLENCE_PREVENTED, MONITORING_ONLY, OWN),
    (VIOLENCE_PREVENTED, UKRAINE_ACTS): (VIOLENCE_PREVENTED, MONITORING_ONLY, UKRAINE_ALONE),
    (MAJOR_ATTACKS_PREVENTED, AGREED): (MAJOR_ATTACKS_PREVENTED, MONITORING_ONLY, OWN),
}
"""Maps each gain that a briefing cites to its (quantity, baseline, arm) in the table of estimates."""
KEYS = ("quantity", "violator", "case", "setting")
"""The columns of brief.csv that identify a number. ``setting`` names the change whose effect is estimated."""
MEANINGS = {
    REACH: "Reliability at which major attacks per year fall by half, in per cent",
    REACH_KEPT: "Share of their commitments that partners keep at that reliability, in per cent",
    MAJOR_ATTACKS_PREVENTED: "Share of major attacks that are prevented, compared with monitoring only, {case}",
    VIOLENCE_PREVENTED: "Share of violence that is prevented, compared with monitoring only, {case}",
    GAIN_KEY: "Gain in one-year survival over monitoring only, {case}",
    CONTRIBUTION_KEY: "Partners' contribution: gain in one-year survival over Ukraine alone",
    f"{SHARE}-violence": "Shapley value of {case} in the fall in violence, share of that without any measure",
    f"{SHARE}-war": "Shapley value of {case} in the risk of direct war",
}
"""Descriptions of the quantities that `analysis.estimation.quantities` does not list."""

type Key = tuple[str, str, str]
"""Identifies a briefing's estimate by its quantity, Russia's incentive to attack and the simulated case."""
type Selected = Iterator[tuple[str, str, Estimate]]
"""A stream of (quantity, case, estimate) triples."""


@dataclass(frozen=True)
class Selection:
    """The rows of a study's estimates that a briefing or an annex cites.

    Parameters
    ----------
    study : Study
        The study of the cases. Its name begins the name of every number.
    rows : mapping
        The estimates, by quantity, Russia's incentive and case.
    replays : mapping, optional
        The command that replays one run, by incentive and case. Empty if the runs are not stored.
    precomputed : bool, default False
        Whether the rows were read from the package.
    """

    study: Study
    rows: Mapping[Key, Estimate]
    replays: Mapping[tuple[str, str], str] = field(default_factory=dict)
    precomputed: bool = False

    @classmethod
    def from_results(cls, results: Results) -> Self:
        """Return the estimates that a briefing cites, from results whose runs include `QUANTITY_COLUMNS`."""
        study, framework = results.study, scenario_of(results.study).framework
        rows = {
            (quantity, violator, case): row
            for violator in VIOLATORS
            if violator in results.tables
            for quantity, case, row in _select(study, framework, results.tables[violator])
        }
        return cls(study, rows)

    @property
    def violators(self) -> list[str]:
        """The simulated levels of Russia's incentive to attack, from low to high."""
        return list(dict.fromkeys(violator for _, violator, _ in self.rows))

    @property
    def seed(self) -> int:
        """The seed of the runs."""
        return DEFAULT_SEED if self.study.seed is None else self.study.seed

    def row(self, quantity: str, violator: str, case: str = AGREED) -> Estimate:
        """Return the estimate of a quantity for one incentive and case. All its fields are NaN if it is unavailable.

        A 90% interval that ends at the estimate was stretched to reach it, because a few noisy sets dominate the mean.
        It is left out, except where ``ceasefire compare`` gives it.
        """
        row = self.rows.get((quantity, violator, case), Estimate())
        stretched = (
            quantity not in (*COMPARED, COMMITMENTS_KEPT)
            and row.p05 < row.p95
            and row.value in (row.p05, row.p95)
        )
        return replace(row, p05=math.nan, p95=math.nan) if stretched and quantity in QUANTITIES else row

    def get(self, quantity: str, violator: str, case: str = AGREED) -> Estimate:
        """Return an estimate with its Monte Carlo interval."""
        return self.row(quantity, violator, case).bare

    def runs_of(self, violator: str) -> int:
        """Return the number of runs per case at one of Russia's incentives to attack."""
        return self.study.further_runs() if violator in self.study.further_violators() else self.study.runs

    def change(self, quantity: str, violator: str, case: str) -> Estimate:
        """Return the effect of a case on a quantity, with an interval that holds for all cases at once."""
        runs = (
            self.runs_of(violator) if quantity == ONE_YEAR_SURVIVAL else 0
        )  # only survival is a share of the runs
        return replace(self.get(f"{CHANGE}-{quantity}", violator, case), runs=runs)

    def incentive(self, violator: str) -> str:
        """Return a label such as "high incentive" for a value of the setting ``violator``."""
        drawn = self._draws_incentive and violator == own_violator(self.study.loss())
        return "calibrated incentive" if drawn else describe_incentive(violator, drawn=False)

    @cached_property
    def _draws_incentive(self) -> bool:
        return not self.study.fixed_parameters and LOSS not in fixed_keys(scenario_of(self.study))

    def mark(self, quantity: str, violator: str, case: str = AGREED, form: str = "") -> str:
        """Return the placeholder of a number in a text. It has the 90% interval if the row has one.

        Parameters
        ----------
        form
            ``=`` in a table, ``+`` in a table of changes, or ``-`` in a sentence whose verb does not give the sign.
            ``s`` is like ``-``, but also prints a plus sign.
            ``v`` gives the value alone, and ``i`` the interval alone, with its name.
        """
        prefix = "" if math.isnan(self.row(quantity, violator, case).p05) else POSTERIOR
        name = name_of(self.study.name, prefix + quantity, violator, case)
        return f"[[{name} {form}]]" if form else f"[[{name}]]"

    @cached_property
    def numbers(self) -> dict[str, NamedEstimate]:
        """Every available estimate as a named, traceable `NamedEstimate`."""
        known = [(key, row) for key in self.rows if (row := self.row(*key)).is_known]
        return registry(
            [self._number(*key, row) for key, row in known]
            + [self._number(*key, row, POSTERIOR) for key, row in known if not math.isnan(row.p05)]
        )

    def _number(
        self, quantity: str, violator: str, case: str, row: Estimate, prefix: str = ""
    ) -> NamedEstimate:
        measured = QUANTITIES.get(quantity.removeprefix(f"{CHANGE}-"))
        percent = measured is None or measured.percent
        ends = (row.value, row.p05, row.p95) if prefix else (row.value, row.low, row.high)
        value, low, high = (end * (100 if percent else 1) for end in ends)
        unit = "percentage points" if quantity.startswith((CHANGE, GAIN_KEY, CONTRIBUTION_KEY)) else "%"
        column = "setting" if quantity.startswith((CHANGE, REACH, SHARE)) else "case"
        place = (("quantity", prefix + quantity), ("violator", violator), (column, case))
        what = f"{_meaning(quantity, case)}, {self.incentive(violator)}, "
        what += "at fixed parameters" if self.study.fixed_parameters else "over calibrated parameter sets"
        if prefix:
            what += ", with the 90% interval over the sets"
        replay = self.replays.get((violator, case))
        return number(
            name_of(self.study.name, prefix + quantity, violator, case),
            value,
            low=low,
            high=high,
            digits=_digits(quantity, row),
            unit=unit if percent else "",
            seed=self.seed,
            runs=self.runs_of(violator),
            what=what,
            source=str(Selector(f"report/{FILE}", place, "value")),
            replay=(replay,) if replay else (),
        )


def _digits(quantity: str, row: Estimate) -> int:
    """Return how many decimals to print for an estimate, matching ``ceasefire compare`` for the main results."""
    if quantity in (GAIN_KEY, CONTRIBUTION_KEY):
        return gain_digits(row)
    if quantity == WAR:
        return 1
    measured = QUANTITIES.get(quantity.removeprefix(f"{CHANGE}-").removeprefix(f"{SHARE}-"))
    return max(measured.digits if measured else 0, int(quantity.startswith((CHANGE, SHARE))))


def _meaning(quantity: str, case: str) -> str:
    case, kind = BASELINES.get(case, case), quantity.removeprefix(f"{CHANGE}-")
    if quantity in MEANINGS:
        return MEANINGS[quantity].format(case=case)
    words = QUANTITIES[kind].words.format(year="a year")
    if kind != quantity:
        return f"Change in {words}, {case} minus as agreed"
    return f"{capital(words)}, {case}"


def scenario_of(study: Study, more: Mapping[str, Any] | None = None) -> Scenario:
    """Return the scenario of a briefing's unchanged framework, with the settings in `more` applied."""
    framework, settings = study.settings_at({CASE: AGREED})
    source, patch = (study.files.get(name, name) for name in (framework, study.scenario))
    return resolve(framework=source, scenario=patch, settings=merged(settings, more or {}), days=study.days)


def _select(study: Study, framework: Framework, table: EstimateTable) -> Selected:
    points = {str(point.values[CASE]): number for number, point in table.points.items()}
    cases = study.named[CASE]
    if any(COALITION.fullmatch(case) for case in cases):
        arms = {case: table.points[point].arms[OWN] for case, point in points.items()}
        yield from _shares(arms, measures_of(framework))
    elif len({settings.get("scenario.days") for settings in cases.values()}) > 1:
        yield from ((name, case, table.get(name, point)) for case, point in points.items() for name in TERM)
    else:
        called = partner_tiers(framework)
        arms = {case: replace(table.points[k].arms[OWN], partners=called) for case, k in points.items()}
        if AGREED in points:
            yield from _as_agreed(table, points[AGREED], arms[AGREED])
            tried = [case for case in changes_of(framework) if case in cases]
            yield from _changes(arms, tried or [case for case in cases if case != AGREED])
        yield from _over_reliability(table, {case: points[case] for case in RELIABLE if case in points})


def _as_agreed(table: EstimateTable, point: int, arm: Arm) -> Selected:
    """Yield the levels under the framework and its baselines, and the gains over the baselines."""
    for name in YEARLY:
        needs_tiers = QUANTITIES[name].by_tier or (QUANTITIES[name].of_partners and not arm.partners)
        yield name, AGREED, level(name, arm) if needs_tiers else table.get(name, point)
    for case, baseline in BASELINES.items():
        yield from ((name, case, table.get(name, point, arm=baseline)) for name in OF_BASELINES[case])
    for (name, case), (quantity, baseline, own) in GAINS.items():
        yield name, case, table.get(quantity, point, baseline, own)


def _changes(arms: Mapping[str, Arm], changes: Sequence[str]) -> Selected:
    """Yield the effect of each change, with Monte Carlo intervals that hold simultaneously (Bonferroni)."""
    for case in (case for case in changes if case in arms):
        for name in YEARLY:
            change = simultaneous_difference(name, arms[case], arms[AGREED], len(changes))
            yield f"{CHANGE}-{name}", case, change


def _over_reliability(table: EstimateTable, points: Mapping[str, int]) -> Selected:
    """Yield the share of attacks prevented at each reliability, and the reliability at which it reaches half."""
    arms = {case: table.points[point].arms for case, point in points.items()}
    arms = {case: own for case, own in arms.items() if len(own[MONITORING_ONLY])}
    for case in arms:  # the curve and its crossing are shown with the same kind of interval
        yield (
            MAJOR_ATTACKS_PREVENTED,
            case,
            table.get(MAJOR_ATTACKS_PREVENTED, points[case], MONITORING_ONLY).bare,
        )
    if len(arms) < 2:
        return
    tested = [(RELIABLE[case], own[OWN], own[MONITORING_ONLY]) for case, own in arms.items()]
    curve = response_curve(tested, QUANTITIES[ATTACKS])
    reached = find_target_value(curve, HALF)
    if reached.status == REACHED:  # open ends of its interval become the ends of the range
        ends = reached.value, max(reached.low, RELIABILITIES[0]), min(reached.high, 1.0)
        yield REACH, HALF_WORDS, Estimate(ends[0], low=ends[1], high=ends[2])
        kept, low, high = map(curve.kept_at, ends)
        yield REACH_KEPT, HALF_WORDS, Estimate(kept, low=low, high=high)


def _shares(arms: Mapping[str, Arm], measures: Sequence[str]) -> Selected:
    """Yield each measure's Shapley value for violence and direct war, if all required subsets were simulated."""
    if len(arms) < len(coalitions(measures, ())):
        return
    violence = {case: adjusted_outcome(arm.runs, "violence") for case, arm in arms.items()}
    war = {case: war_risk(arm.runs) for case, arm in arms.items()}
    for name, outcomes in (("violence", violence), (WAR, war)):
        shares = shapley(outcomes, len(measures), name == "violence", arms[AGREED].blocks)
        for measure, share in zip(measures, shares, strict=True):
            yield f"{SHARE}-{name}", measure, share


def stored_results(stored: ResultsFolder, point: int | None = None) -> Results:
    """Return the results of a briefing's folder, or of one design point, with the columns that a briefing needs."""
    names = {Path(name).stem for name in stored.shards_of(point)}
    runs = stored.load((*QUANTITY_COLUMNS, CASE), names, categories=True)
    return Results.from_runs(stored.study, runs, stored.without_partners(), stored)


def measured(stored: ResultsFolder, point: int | None = None) -> Selection:
    """Return a briefing's estimates from its results folder, optionally for only one design point."""
    return Selection.from_results(stored_results(stored, point))


def brief_csv(numbers: Mapping[str, NamedEstimate]) -> str:
    """Return the text of brief.csv, with each number's name, case, value, interval and sample size."""
    rows = []
    for each in numbers.values():
        place = dict(Selector.parse(each.source).row)
        keys = (place.get(key, "") for key in KEYS)
        rows.append((each.name, *keys, each.value, each.low, each.high, each.unit, each.runs))
    return csv_text(pd.DataFrame(rows, columns=["name", *KEYS, "value", "low", "high", "unit", "runs"]))


def replays_of(stored: ResultsFolder) -> dict[tuple[str, str], str]:
    """Return the command that replays one run of a briefing, by Russia's incentive and case."""
    commands, cases = replay_commands(stored).runs, [str(row[CASE]) for row in stored.study.rows()]
    own = own_violator(stored.study.loss())
    return {
        (
            group["arm"].partition("-")[2] or own,
            cases[group["point"]],
        ): f"{commands[group['group']]} --replication {K}"
        for group in stored.groups
        if group["arm"].startswith("full") and group["group"] in commands
    }


def recalculated(stored: ResultsFolder, number: NamedEstimate) -> NamedEstimate | None:
    """Compute a number of a briefing again from the stored runs behind it."""
    case = dict(Selector.parse(number.source).row).get("case")
    case = AGREED if case in BASELINES else case
    cases = [str(row[CASE]) for row in stored.study.rows()]
    return measured(stored, cases.index(case) if case in cases else None).numbers.get(number.name)
