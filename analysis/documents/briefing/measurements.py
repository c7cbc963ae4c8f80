"""The numbers of a briefing: those of its runs, its best guesses, and the loopholes that are left."""

from __future__ import annotations

import json
import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.documents.briefing.cases import (
    AGREED,
    CASE,
    COALITION,
    RELIABILITIES,
    RELIABLE,
    changes_of,
    coalitions,
    measures_of,
    shapley,
)
from analysis.documents.numbers import Number, Selector, name_of, number, registry
from analysis.documents.report.report_data import K, replay_commands
from analysis.documents.shown import Shown, shown_draws
from analysis.documents.tables import csv_text
from analysis.effects.reach import ATTACKS, REACHED, ResponseCurve, find_target_value, response_curve
from analysis.effects.study_tables import own_violator, typed_arms
from analysis.estimates import FEW, NOTHING, Estimate
from analysis.likely import ADDED, DRAWS, PosteriorDraws, Simulator, stored_gain
from analysis.quantities import (
    HOLDS,
    QUANTITIES,
    QUANTITY_COLUMNS,
    TERM,
    YEAR,
    YEARLY,
    Arm,
    compensated,
    estimate,
    estimate_change,
    war_risk,
)
from environment.errors import BadInput
from experiments.design import OBSERVE_ONLY
from experiments.engines import custom_parties
from experiments.keys import VIOLATORS
from experiments.scenario import Scenario, partner_tiers, resolve
from experiments.store import load
from experiments.study import DEFAULT_SEED, Study

if TYPE_CHECKING:
    from analysis.results_folder import ResultsFolder


FILE = "tables/brief.csv"
"""Where the numbers stand in the folder of a briefing."""
CHANGE, GAINED, SPARED, REACH, SHARE = "change", "gained", "spared", "reach", "share"
"""Quantities beside those of `analysis.quantities`, or what their names begin with."""
REACH_KEPT = f"{REACH}-kept"
HALF, HALF_WORDS = 0.5, "half"
WITHOUT_RESPONSE = ("holds", "attacks", "confirmed")
"""Quantities that mean something where nobody is bound to respond."""
KEYS = ("quantity", "violator", "case", "setting")
"""Columns of brief.csv that say what a number is: `setting` names what it is the effect of."""
MEANINGS = {
    REACH: "Reliability from which on expanded attacks a year fall by half, in per cent",
    REACH_KEPT: "Share of their commitments that partners keep at that reliability, in per cent",
    SPARED: "Expanded attacks a year that the framework prevents, {case}",
    GAINED: "Chance that the cease-fire holds, framework less observe-only",
    f"{SHARE}-violence": "Shapley value of {case} in the fall in violence, share of that without any measure",
    f"{SHARE}-war": "Shapley value of {case} in the risk of direct war",
}
"""What a number is, for readers who see it without the briefing; other quantities have words of their own."""

type Estimates = dict[tuple[str, str, str], Estimate]
"""By quantity, type of violator and case."""


@dataclass(frozen=True)
class Measurements:
    """The estimates that the text of a briefing or an annex rests on.

    Parameters
    ----------
    study
        Whose cases were simulated; its name begins those of the numbers.
    estimates
        By quantity, type of violator and case.
    replays
        By type of violator and case: the command that replays one run; empty where runs are not stored.
    """

    study: Study
    estimates: Estimates
    replays: Mapping[tuple[str, str], str] = field(default_factory=dict)

    @property
    def violators(self) -> list[str]:
        """The types of violator, in order."""
        return list(dict.fromkeys(violator for _, violator, _ in self.estimates))

    @property
    def seed(self) -> int:
        """The seed of the runs."""
        return DEFAULT_SEED if self.study.seed is None else self.study.seed

    def get(self, quantity: str, violator: str, case: str = AGREED) -> Estimate:
        """An estimate; nan where there is none."""
        return self.estimates.get((quantity, violator, case), NOTHING)

    def mark(self, quantity: str, violator: str, case: str = AGREED, form: str = "") -> str:
        """A number as it stands in a text until the text is printed.

        Parameters
        ----------
        form
            ``=`` in a table, ``+`` in a table of changes, which show their sign.
        """
        name = name_of(self.study.name, quantity, violator, case)
        return f"[[{name} {form}]]" if form else f"[[{name}]]"

    @cached_property
    def numbers(self) -> dict[str, Number]:
        """The known estimates as numbers by name."""
        known = ((key, each) for key, each in self.estimates.items() if not math.isnan(each.value))
        return registry(self._number(*key, each) for key, each in known)

    def _number(self, quantity: str, violator: str, case: str, each: Estimate) -> Number:
        kind = quantity.removeprefix(f"{CHANGE}-")
        measured = QUANTITIES.get(HOLDS if kind == GAINED else kind)
        percent = measured is None or measured.percent
        digits = 0 if measured is None else measured.digits
        digits = 2 if quantity == f"{SHARE}-war" else digits
        digits = max(1, digits) if quantity.startswith((CHANGE, SHARE)) else digits
        value, low, high = (end * (100 if percent else 1) for end in (each.value, each.low, each.high))
        unit = "percentage points" if quantity.startswith((CHANGE, GAINED)) else "%"
        column = "setting" if quantity.startswith((CHANGE, REACH, SHARE)) else "case"
        row = (("quantity", quantity), ("violator", violator), (column, case))
        replay = self.replays.get((violator, case))
        return number(
            name_of(self.study.name, quantity, violator, case), value, low=low, high=high, digits=digits,
            unit=unit if percent else "", what=_meaning(quantity, violator, case), seed=self.seed, runs=self.study.runs,
            source=str(Selector(f"report/{FILE}", row, "value")), replay=(replay,) if replay else (),
        )  # fmt: skip


def _meaning(quantity: str, violator: str, case: str) -> str:
    kind = quantity.removeprefix(f"{CHANGE}-")
    if quantity in MEANINGS:
        text = MEANINGS[quantity].format(case=case)
    else:
        words = QUANTITIES[kind].words.format(year="a year")
        changed = kind != quantity
        text = (
            f"Change in {words}, {case} less as agreed"
            if changed
            else f"{words[0].upper()}{words[1:]}, {case}"
        )
    return f"{text}, {violator} motivated violator"


def scenario_of(study: Study, more: Mapping[str, Any] | None = None) -> Scenario:
    """What a briefing is about: the framework with the settings that all its cases share, and some more."""
    framework, settings = study.settings_at({CASE: AGREED})
    law, patch = (study.files.get(name, name) for name in (framework, study.scenario))
    return resolve(framework=law, scenario=patch, settings={**settings, **(more or {})}, days=study.days)


def measured(stored: ResultsFolder, point: int | None = None) -> Measurements:
    """The measurements of a stored study, or those that the runs behind one design point give."""
    names = {Path(name).stem for name in stored.shards_of(point)}
    runs = load(stored.folder, (*QUANTITY_COLUMNS, CASE), names, categories=True)
    return Measurements(stored.study, estimates_of(stored.study, runs[runs["status"] == "done"]))


def estimates_of(study: Study, runs: pd.DataFrame) -> Estimates:
    """The estimates that completed runs of a briefing's study give.

    Parameters
    ----------
    runs
        A row a run: `CASE`, and `QUANTITY_COLUMNS` as far as the runs have them.
    """
    framework = scenario_of(study).framework
    settings = {case: study.settings_at({CASE: case})[1] for case in study.named[CASE]}
    days = {case: float(own.get("scenario.days", study.days or YEAR)) for case, own in settings.items()}
    changes = [case for case in changes_of(framework) if case in days] or [
        case for case in days if case != AGREED
    ]
    order = [*VIOLATORS]
    estimates: Estimates = {}
    for violator, control, full in sorted(
        typed_arms(runs, study.loss()), key=lambda arms: order.index(arms[0])
    ):
        treated, alone = _arms(runs, control, full, days, partner_tiers(framework))
        if any(COALITION.fullmatch(case) for case in days):
            rows = _shares(treated, measures_of(framework))
        elif len(set(days.values())) > 1:
            rows = (
                (name, case, estimate(QUANTITIES[name], arm))
                for case, arm in treated.items()
                for name in TERM
            )
        else:
            rows = _in_a_year(treated, alone, changes)
        estimates |= {(quantity, violator, case): each for quantity, case, each in rows}
    return estimates


def _arms(
    runs: pd.DataFrame, control: str, full: str, days: Mapping[str, float], called: Sequence[int]
) -> tuple[dict[str, Arm], dict[str, Arm]]:
    """By case: the arm under the framework and its observe-only."""
    controls = dict(iter(runs[runs["arm"] == control].sort_values("replication").groupby("baseline")))
    treated, alone = {}, {}
    for case, rows in runs[runs["arm"] == full].sort_values("replication").groupby(CASE, observed=True):
        treated[str(case)] = Arm(rows, days[str(case)], called)
        if (baseline := rows["baseline"].iloc[0]) in controls:
            alone[str(case)] = Arm(controls[baseline], days[str(case)], called)
    return treated, alone


def _shares(treated: Mapping[str, Arm], measures: Sequence[str]) -> Iterator[tuple[str, str, Estimate]]:
    """What each measure adds to the fall in violence and to the risk of direct war; needs every coalition."""
    if len(treated) < len(coalitions(measures, ())):
        return
    violence = {case: compensated(arm.frame, "violence") for case, arm in treated.items()}
    war = {case: war_risk(arm.frame).values for case, arm in treated.items()}
    for name, outcomes in (("violence", violence), ("war", war)):
        shares = shapley(outcomes, len(measures), relative=name == "violence")
        yield from (
            (f"{SHARE}-{name}", measure, share) for measure, share in zip(measures, shares, strict=True)
        )


def _in_a_year(
    treated: Mapping[str, Arm], alone: Mapping[str, Arm], changes: Sequence[str]
) -> Iterator[tuple[str, str, Estimate]]:
    """Levels as agreed and with monitors alone, what each change moves, and attacks prevented by reliability."""
    if AGREED in treated:
        agreed = treated[AGREED]
        yield from ((name, AGREED, estimate(QUANTITIES[name], agreed)) for name in YEARLY)
        if AGREED in alone:
            control = alone[AGREED]
            yield from (
                (name, OBSERVE_ONLY, estimate(QUANTITIES[name], control)) for name in WITHOUT_RESPONSE
            )
            yield GAINED, AGREED, estimate_change(QUANTITIES[HOLDS], agreed, control)
        for case in (case for case in changes if case in treated):
            for name in YEARLY:
                yield (
                    f"{CHANGE}-{name}",
                    case,
                    estimate_change(QUANTITIES[name], treated[case], agreed, len(changes)),
                )
    cases = [case for case in RELIABLE if case in treated and case in alone]
    if cases:
        curve = response_curve(
            [(RELIABLE[case], treated[case].frame, alone[case].frame) for case in cases], ATTACKS
        )
        yield from ((SPARED, case, each) for case, each in zip(cases, _improvements(curve), strict=True))
        reached = find_target_value(curve, HALF)
        if len(cases) > 1 and reached.status == REACHED:  # open ends of its interval are those of the range
            low, high = max(reached.low, RELIABILITIES[0]), min(reached.high, 1.0)
            yield REACH, HALF_WORDS, Estimate(reached.value, low, high, math.nan)
            kept, least, most = map(curve.kept_at, (reached.value, low, high))
            yield REACH_KEPT, HALF_WORDS, Estimate(kept, least, most, math.nan)


def _improvements(curve: ResponseCurve) -> Iterator[Estimate]:
    """The improvement at every value; without an interval where few replications decide or no attack is left."""
    found = replace(curve.paired(), most=1.0)
    few = ~(found.deciding >= FEW) | ~curve.amount.any(axis=0)
    for value, low, high in zip(found.value, *np.where(few, math.nan, found.interval()), strict=True):
        yield Estimate(float(value), float(low), float(high), math.nan)


def brief_csv(numbers: Mapping[str, Number]) -> str:
    """The text of brief.csv: what each number is, its value, interval and runs."""
    rows = []
    for each in numbers.values():
        place = dict(Selector.parse(each.source).row)
        keys = (place.get(key, "") for key in KEYS)
        rows.append((each.name, *keys, each.value, each.low, each.high, each.unit, each.runs))
    return csv_text(pd.DataFrame(rows, columns=["name", *KEYS, "value", "low", "high", "unit", "runs"]))


def replays_of(stored: ResultsFolder) -> dict[tuple[str, str], str]:
    """By type of violator and case, the command that replays one run."""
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


def recalculated(stored: ResultsFolder, number: Number) -> Number | None:
    """A number of a briefing calculated from the stored runs behind it."""
    case = dict(Selector.parse(number.source).row).get("case")
    cases = [str(row[CASE]) for row in stored.study.rows()]
    return measured(stored, cases.index(case) if case in cases else None).numbers.get(number.name)


# -- Best guesses and loopholes ----------------------------------------------------------------------

MARK = "Loophole: "


@dataclass(frozen=True)
class Assessment:
    """How sure a briefing is, and what an optimal violator would make of the framework.

    Parameters
    ----------
    draws
        Of the posterior; None where they were not simulated.
    loopholes
        In sentences; None where the framework was not solved.
    """

    draws: PosteriorDraws | None = None
    loopholes: Sequence[str] | None = None

    @property
    def guesses(self) -> dict[str, Shown]:
        """By the keys of `analysis.likely.Gain.guesses`; none from earlier versions, which stored ranges alone."""
        draws = self.draws
        if draws is None or ADDED not in draws.values:
            return {}
        return shown_draws(draws)

    def as_json(self) -> dict[str, Any]:
        """As plain values, from which `read` makes the same again."""
        return {"draws": self.draws and self.draws.as_json(), "loopholes": self.loopholes}

    @classmethod
    def read(cls, text: str) -> Assessment:
        """From the text of its file."""
        values: Mapping[str, Any] = json.loads(text)
        return cls(values["draws"] and PosteriorDraws.read(values["draws"]), values["loopholes"])


def _own_clauses(scenario: Scenario) -> bool:
    """As in ``ceasefire compare``, a framework without tiers stands beside the plan's monitors, if unchanged."""
    return bool(scenario.framework.tiers) or any(key.startswith("framework.") for key in scenario.settings)


def known_draws(scenario: Scenario) -> PosteriorDraws | None:
    """The draws of a scenario that are part of the package."""
    gain = stored_gain(scenario, _own_clauses(scenario))
    return gain.draws() if gain else None


def posterior_draws(scenario: Scenario, size: int = DRAWS) -> PosteriorDraws | None:
    """All stored draws of a scenario, or `size` simulated ones; None for a party in plain Python."""
    if custom_parties(scenario.values):
        return None
    return known_draws(scenario) or Simulator(size).gain(scenario, _own_clauses(scenario)).draws()


def loopholes(scenario: Scenario) -> list[str] | None:
    """How an optimal violator gets round a framework, in sentences; None where it cannot be solved exactly."""
    from analysis.solvers.exact.iteration import NotSolved
    from analysis.solvers.exact.solution import solve
    from analysis.solvers.exact.solution_text import policy_sentences
    from experiments.compose import compose
    from experiments.reduced import reduced

    try:
        small = reduced(scenario.framework, _own(scenario))
        solution = solve(small.world, compose(small, keep_log=False).parties.responders, coarse=True)
        texts = policy_sentences(solution)
    except (BadInput, NotSolved):
        return None
    ways = [text.removeprefix(MARK) for text in texts if text.startswith(MARK)]
    return [way[0].upper() + way[1:] for way in ways]


def _own(scenario: Scenario) -> dict[str, Any]:
    """What a scenario sets besides its framework."""
    return {key: value for key, value in scenario.settings.items() if not key.startswith("framework.")}
