"""List the runs of a results folder in one narrow table, in the words that its answer prints."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from itertools import chain
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
import pandas as pd

from analysis.answers.tidy import factor_entry
from analysis.estimation.chosen_quantity import asked_quantities
from analysis.estimation.distinct_labels import distinct_labels
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.quantities import SURVIVAL_COLUMNS
from analysis.estimation.residuals import RESIDUAL_COLUMNS, adjusted_outcome, adjusted_survival
from analysis.estimation.vocabulary import Measure, vocabulary
from analysis.storage.range_values import with_range_values
from analysis.wording.labels import describe_incentive, incentive_level
from environment.frameworks.names import UKRAINE_ACTS
from environment.outcome_names import DERIVED_NAMES, MAJOR_COLUMN, SOURCE_COLUMNS, derived_columns
from experiments.designs.design import FULL, OBSERVE_ONLY
from experiments.designs.sampling import OVER_SETS
from experiments.settings.plain_names import INCENTIVE
from experiments.storage.layout import BASELINES
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET

if TYPE_CHECKING:
    from analysis.answers.study_facts import StudyFacts
    from analysis.storage.results_folder import ResultsFolder

CASE, REPLICATION, POINT, CHANGE = "case", "replication", "point", "change"
AMOUNTS = {"days": ("days_survived", 4), "war_risk": ("war_risk", 8), "cost": ("responder_cost", 4)}
"""The columns that are stored outcomes, each with its stored name and its number of decimals."""
ADJUSTED = ("lasted_adjusted", "major_attacks_adjusted")
"""The columns from which the printed survival and rate are estimated: an outcome minus its control variate."""
ADJUSTED_DECIMALS = 6
OWN_COLUMNS = (CASE, REPLICATION, PARAMETER_SET, POINT, "ending", *DERIVED_NAMES, *AMOUNTS, *ADJUSTED)
ENDINGS = {"survived": "lasted", "abrogation": "renunciation", "direct_war": "direct war"}
FAILED = "simulation error"
"""The ending of a run that could not be completed. Its outcomes are empty."""
BASELINE_NAMES = {OBSERVE_ONLY: MONITORING_ONLY, UKRAINE_ACTS: UKRAINE_ALONE}
PARTIAL_EFFECTS = {
    "opportunities": "responses only deter starting",
    "reviews": "responses only deter starting and continuing",
}
"""The words for the nested arms of ``--split``."""
ARMS = (*BASELINE_NAMES, *PARTIAL_EFFECTS, FULL)
MAIN_INCENTIVE = "marginally"

type ValueNames = Mapping[str, Mapping[Any, str]]


class _Case(NamedTuple):
    """A case of the table. Cases sort in the order in which the table lists them."""

    violator: str
    """The key of a further incentive to attack; empty for the study's own."""
    arm_number: int
    points: tuple[int, ...]
    """The points of the grid that its runs belong to. A baseline may serve several."""

    @property
    def arm(self) -> str:
        return ARMS[self.arm_number]


def run_table(
    stored: ResultsFolder,
    facts: StudyFacts,
    value_names: ValueNames | None = None,
    quantities: Sequence[str] = (),
) -> pd.DataFrame:
    """Return the table of runs.csv; see `Results.run_table`.

    Parameters
    ----------
    facts
        The facts of the study's grid, which name its cases.
    value_names
        By factor, names that replace its values.
    quantities
        Those that get columns, besides the study's own.
    """
    asked = _asked_columns([*asked_quantities(stored.study), *quantities], _own_outcomes(stored))
    amounts = (name for name, _ in AMOUNTS.values())
    outcomes = ["abrogated_by", *SOURCE_COLUMNS, *RESIDUAL_COLUMNS, *amounts, *_own_outcomes(stored)]
    runs = stored_runs(stored, [PARAMETER_SET, *outcomes, *chain(*asked.values()), *_sampled_keys(stored)])
    parts = [_drawn_factors(runs, stored), _draws(runs, stored), _outcomes(runs), _totals(runs, asked)]
    values = pd.concat([*parts, runs.reindex(columns=_own_outcomes(stored))], axis="columns")
    return in_cases(runs, stored, facts, values, value_names)


def in_cases(
    runs: pd.DataFrame,
    stored: ResultsFolder,
    facts: StudyFacts,
    values: pd.DataFrame,
    value_names: ValueNames | None = None,
) -> pd.DataFrame:
    """Return some `values` of the `stored_runs`, after the columns that name each run's case, and sorted by it."""
    case_of_run, cases = _cases(runs, stored)
    design = _CaseWords(facts, value_names or {}).table(cases).iloc[case_of_run]
    table = pd.concat([design.reset_index(drop=True), values], axis="columns")
    return table.iloc[np.argsort(case_of_run, kind="stable")].reset_index(drop=True)


def before_and_after(before: pd.DataFrame, after: pd.DataFrame) -> pd.DataFrame:
    """Join the tables of a what-if. In a ranking of assumptions, the runs after a change already name it."""
    stages = [_in_stage(before, "before"), after if CHANGE in after else _in_stage(after, "after")]
    table = pd.concat(stages, ignore_index=True)
    factors = dict.fromkeys(name for stage in stages for name in stage.loc[:, :REPLICATION].columns[:-1])
    return table[[*factors, *(name for name in table if name not in factors)]]


def _in_stage(table: pd.DataFrame, stage: str) -> pd.DataFrame:
    staged = table.assign(case=table[CASE] + f", {stage} the change")
    staged.insert(1, CHANGE, stage)
    return staged


def _own_outcomes(stored: ResultsFolder) -> list[str]:
    return list(stored.provenance.get("own_outcomes") or ())


def _asked_columns(names: Sequence[str], own_outcomes: Sequence[str]) -> dict[str, list[str]]:
    """Return the further columns from which some quantities can be recomputed, each with the stored ones that it sums.

    A count has the name of its yearly rate. Other quantities get the stored columns that they need.
    """
    columns: dict[str, list[str]] = {}
    for name in names:
        if name not in vocabulary():
            columns[name] = [name]
            continue
        quantity = Measure.named(name).quantity
        stored = [column for column in quantity.columns if column not in SURVIVAL_COLUMNS]
        if stored and quantity.yearly and not quantity.by_tier:
            columns[quantity.name] = stored
        else:
            columns |= {column: [column] for column in stored}
    return {name: stored for name, stored in columns.items() if name not in (*OWN_COLUMNS, *own_outcomes)}


def _totals(runs: pd.DataFrame, asked: Mapping[str, list[str]]) -> pd.DataFrame:
    """Return the `_asked_columns`, except those that no run has stored."""
    totals = {
        name: runs[stored].astype(float).sum(axis=1, min_count=1).round(4) for name, stored in asked.items()
    }
    return (
        pd.DataFrame(totals, index=runs.index)
        .where(runs["status"] == "done", axis="index")
        .dropna(axis=1, how="all")
    )


def _sampled_keys(stored: ResultsFolder) -> list[str]:
    """Return the sampled settings that get a column. Where there can be hundreds, only points.csv has them."""
    sample = stored.study.sample
    if sample is None or sample.method in (*OVER_SETS, "morris"):
        return []
    return list(sample.keys)


def stored_runs(stored: ResultsFolder, wanted: Sequence[str]) -> pd.DataFrame:
    """Read all runs, including failed ones. Those of Ukraine alone list the design ``points`` that they serve."""
    columns = list(dict.fromkeys(["arm", POINT, "baseline", REPLICATION, "status", *wanted]))
    parts = [stored.load(columns)]
    if any(name.startswith(f"{BASELINES}/") for name in stored.entries):
        alone = stored.load(columns, within=BASELINES)
        served = {
            group[POINT]: " ".join(map(str, group["points"])) for group in stored.groups if "points" in group
        }
        parts.append(alone.assign(points=alone[POINT].map(served)))
    return pd.concat(parts, ignore_index=True).reindex(columns=[*columns, "points"])


def _cases(runs: pd.DataFrame, stored: ResultsFolder) -> tuple[np.ndarray, list[_Case]]:
    """Return the number of each run's case, and the cases. All points of a sample belong to the same cases."""
    grid_size = stored.study.grid_size()
    scenarios = runs.groupby(["arm", POINT, "baseline", "points"], dropna=False, sort=False).indices
    main_runs = runs.loc[runs["arm"] == FULL, ["baseline", POINT]].drop_duplicates()
    points_of_baseline = main_runs.groupby("baseline")[POINT].agg(list)

    def case_of(stored_arm: str, point: float, baseline: float, served: str) -> _Case:
        arm = next(name for name in ARMS if stored_arm.startswith(name))
        if arm == OBSERVE_ONLY:
            points = points_of_baseline[baseline]
        elif arm == UKRAINE_ACTS:
            points = served.split()
        else:
            points = [point]
        violator = stored_arm.removeprefix(arm).removeprefix("-")
        return _Case(violator, ARMS.index(arm), tuple(sorted({int(each) % grid_size for each in points})))

    case_of_scenario = {scenario: case_of(*scenario) for scenario in scenarios}  # type: ignore[misc]
    numbers = {case: number for number, case in enumerate(sorted(set(case_of_scenario.values())))}
    case_of_run = np.empty(len(runs), np.int64)
    for scenario, rows in scenarios.items():
        case_of_run[rows] = numbers[case_of_scenario[scenario]]
    return case_of_run, list(numbers)


class _CaseWords:
    """Names the cases of a study, and gives the values of their factors."""

    def __init__(self, facts: StudyFacts, value_names: ValueNames) -> None:
        self._facts, self._value_names = facts, value_names
        self._columns = facts.study.columns()

    def table(self, cases: list[_Case]) -> pd.DataFrame:
        """Return one row for each case, with its unique name and its factors."""
        first_point = self._entries(0, list(self._columns[0][1]))
        rows = [self._entries(case.points[0], self._keys(case)) for case in cases]
        table = pd.DataFrame(rows, index=range(len(cases)), columns=list(first_point))
        table.insert(0, CASE, distinct_labels(map(self._name, cases)))
        if any(case.violator for case in cases):
            violators = (case.violator or MAIN_INCENTIVE for case in cases)
            levels = [incentive_level(violator, self._facts.calibrated) for violator in violators]
            table = table.rename(columns={INCENTIVE: f"{INCENTIVE}_value"}).assign(**{INCENTIVE: levels})
        return table

    def _keys(self, case: _Case) -> list[str]:
        """Return the factors that describe a case: for a baseline, only those that set it apart from others."""
        keys = list(self._columns[case.points[0]][1])
        if case.arm not in BASELINE_NAMES:
            return keys
        shared_keys = (key for key in keys if self._is_constant(key, case.points))
        return [key for key in shared_keys if key in self._varying_keys]

    def _is_constant(self, key: str, points: tuple[int, ...]) -> bool:
        return len({repr(self._columns[point][1][key]) for point in points}) == 1

    @cached_property
    def _varying_keys(self) -> set[str]:
        all_points = tuple(range(len(self._columns)))
        return {key for key in self._columns[0][1] if not self._is_constant(key, all_points)}

    def _entries(self, point: int, keys: list[str]) -> dict[str, Any]:
        entries = {}
        for key in keys:
            if key == "framework" or key in self._value_names:
                entries[key] = self._value_name(point, key)
            else:
                column, entry = factor_entry(
                    self._facts.study, key, self._columns[point][1][key], OWN_COLUMNS
                )
                entries[column] = entry
        return entries

    def _name(self, case: _Case) -> str:
        point = case.points[0]
        swept_keys = self._columns[point][0]
        names = [self._value_name(point, key) for key in self._keys(case) if key in swept_keys]
        if case.arm in BASELINE_NAMES:
            if not names and len(case.points) < len(self._columns):  # no single factor sets it apart
                first_case = ", ".join(self._value_name(point, key) for key in swept_keys)
                others = f" and {len(case.points) - 1} more" if len(case.points) > 1 else ""
                names = [f"for “{first_case}”{others}"]
            names.insert(0, BASELINE_NAMES[case.arm])
        elif not names:
            names.append(self._value_name(point, "framework"))
        if case.arm in PARTIAL_EFFECTS:
            names.append(PARTIAL_EFFECTS[case.arm])
        if case.violator:
            names.append(describe_incentive(case.violator, self._facts.calibrated))
        return ", ".join(names)

    def _value_name(self, point: int, key: str) -> str:
        """Return a point's value of a factor as the answer's table names it."""
        facts = self._facts
        completed = facts.table.points.get(point)
        if key == "framework":
            return facts.framework_title(point) if completed else facts.subject(point)
        value = self._columns[point][1][key]
        if key in self._value_names:
            return self._value_names[key][value]
        if not facts.table.points:  # the words depend on the period, which only a completed run tells
            return str(value)
        return facts.name_of_value(key, completed.values[key] if completed else value)


def _drawn_factors(runs: pd.DataFrame, stored: ResultsFolder) -> pd.DataFrame:
    """Return the settings that were drawn, from a sample or from the user's ranges."""
    study = stored.study
    if study.sample:
        return runs[[*_sampled_keys(stored), POINT]]
    design = runs[[POINT, "baseline", REPLICATION]].assign(**dict.fromkeys(study.varied(), 0))
    return with_range_values(design, study).drop(columns=design.columns)


def _draws(runs: pd.DataFrame, stored: ResultsFolder) -> pd.DataFrame:
    """Return the columns that identify the random numbers and the parameter set of each run."""
    draws, study = runs[[REPLICATION, PARAMETER_SET]], stored.study
    if study.sample and study.sample.method in OVER_SETS:
        return draws.assign(**{PARAMETER_SET: runs[REPLICATION] // study.runs})
    return draws


def _outcomes(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the outcomes under their printed names. They are NaN for a failed run, or if they were not stored."""
    is_done = runs["status"] == "done"
    derived = pd.DataFrame(derived_columns({name: runs[name] for name in SOURCE_COLUMNS}), dtype=float)
    amounts = {name: runs[column].astype(float).round(digits) for name, (column, digits) in AMOUNTS.items()}
    table = derived.assign(**amounts, **_adjusted(runs)).where(is_done, axis="index")
    table = table.astype({name: int for name in DERIVED_NAMES if table[name].notna().all()})
    table.insert(1, "days", table.pop("days"))
    table.insert(2, "ending", _endings(runs).where(is_done, FAILED))
    return table


def _adjusted(runs: pd.DataFrame) -> dict[str, np.ndarray]:
    """Return the `ADJUSTED` columns. Runs of early model versions have no control variates, and are not adjusted."""
    filled = runs.fillna(dict.fromkeys(RESIDUAL_COLUMNS, 0.0))
    columns = adjusted_survival(filled), adjusted_outcome(filled, MAJOR_COLUMN)
    return {name: column.round(ADJUSTED_DECIMALS) for name, column in zip(ADJUSTED, columns, strict=True)}


def _endings(runs: pd.DataFrame) -> pd.Series:
    endings = runs["ending"].fillna("").astype(str).replace(ENDINGS)
    sides = runs["abrogated_by"].astype(object).fillna("").astype(str)
    return endings.where(sides == "", endings + " by " + sides)
