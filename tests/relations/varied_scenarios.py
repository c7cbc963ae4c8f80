"""Busy random cease-fires under responses by measure, and exact comparisons of their runs."""

from __future__ import annotations

import json
import math
import tempfile
from collections.abc import Iterator, Mapping
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pytest

from environment.data import tables
from environment.frameworks import framework as frameworks
from environment.log import STANCES, Event
from experiments import compiled
from experiments.settings.scenario import Scenario, resolve
from tests.support.dice import Dice
from tests.support.drawn_frameworks import generated, repaired, shipped_values, text

PURPOSE = 144
RUNS = 8
CASES = 40
SWITCHES = {"response.by_measure": 1, "verification.updates_cases": 1}
WITH_TIERS = [name for name in frameworks.shipped() if "tier_1.trigger" in shipped_values(name)]
CLAUSES = {
    "case.scope": ("sector", "sector", "line"),
    "case.quiet_hours": (12.0, 48.0, 168.0),
    "clock.starts": ("breach", "breach", "verification"),
    "breach.counts": ("any", "any", "any", "repeated"),
    "breach.materiality": (0.05, 0.1, 0.1),
    "deployment.half_life_days": (0.0, 20.0, 90.0),
    "deployment.on_line": (False, False, True),
    "ukraine.action": ("as-of-right", "as-of-right", "if-needed"),
}
SETTINGS = {
    "scenario.days": (90.0,),
    "opportunities.russia_per_day": (0.06, 0.12),
    "choice.precision_russia": (0.1, 0.3),
    "truce.attention": (0.0, 2.0),
    "halting.by_ukraine": (0.01, 0.04),
    "rules.russia": ("quantal", "quantal", "prospect", "types"),
    "reliability.coalition": (0.2, 0.41, 0.8),
    "reliability.usa": (0.2, 0.41, 0.8),
    "reliability.ukraine": (0.6, 0.95),
    "us.initial_stance": STANCES,
    "us.changes_per_year": (1.0, 12.0),
    "cohesion.in_step": (0.0, 0.5, 1.0),
    "false_alarm.per_year": (1.5, 1.5, 12.0),
    "war.per_exchange": (0.005, 0.036),
    "response.to_war": (0, 1, 1, 1),
    "tripwire.in_war": (0, 1),
    "entry.term_days": (18262.0, 18262.0, 45.0),
    "abrogation.war_value": (20.0, 70.0),
    "beliefs.force_that_counts": (0.1, 0.3, 0.3),
}
STRUCTURE = ("event", "actor", "sector", "level", "case", "tier", "clause", "evidence")
ANNOUNCEMENTS = (Event.STATE_WITHDRAWS, Event.STANCE_FIXED, Event.RELIABILITY_CHANGES)


def over_cases(test):
    """Run a relation on the first scenario as a slow test, and on the others as long tests."""
    cases = [pytest.param(n, marks=pytest.mark.long if n else pytest.mark.slow) for n in range(CASES)]
    return pytest.mark.parametrize("number", cases)(test)


class Ceasefire(NamedTuple):
    """The clauses of a framework and the settings of a scenario."""

    clauses: Mapping[str, Any]
    settings: Mapping[str, Any]

    def with_settings(self, settings: Mapping[str, Any]) -> Ceasefire:
        return self._replace(settings={**self.settings, **settings})

    def with_clauses(self, clauses: Mapping[str, Any]) -> Ceasefire:
        return self._replace(clauses={**self.clauses, **clauses})

    def without(self, *prefixes: str) -> Ceasefire:
        return self._replace(settings={k: v for k, v in self.settings.items() if not k.startswith(prefixes)})

    @property
    def tiers(self) -> list[str]:
        return [tier for tier in frameworks.TIER_KEYS if f"{tier}.trigger" in self.clauses]

    @property
    def partner_tiers(self) -> list[str]:
        return [tier for tier in self.tiers if self.asked(tier) != ["UKR"]]

    def asked(self, tier: str) -> list[str]:
        return [tables.states()[i].iso3 for i in tables.members(tuple(self.clauses[f"{tier}.called"]))]

    @property
    def scenario(self) -> Scenario:
        return _resolved(json.dumps(self, sort_keys=True))

    def runs(self) -> Iterator[tuple[np.ndarray, dict[str, Any]]]:
        scenario = self.scenario
        return (compiled.run_to_array(scenario, PURPOSE, replication) for replication in range(RUNS))


@lru_cache(maxsize=2 * CASES)
def _resolved(description: str) -> Scenario:
    clauses, settings = json.loads(description)
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "framework.toml"
        path.write_text(text(clauses, "varied"), encoding="utf-8")
        return resolve(str(path), "baseline", settings)


def varied(number: int) -> Ceasefire:
    """Return a random cease-fire. The first has the plan's tiers, and every second one has generated tiers."""
    dice = Dice(PURPOSE, number)
    clauses = dict(shipped_values(dice.pick(WITH_TIERS) if number else "multi-tier"))
    if number % 2:
        clauses = generated(dice, 0.0)
        while clauses.get("tier_1.opens_hours", np.inf) > 72.0:
            clauses = generated(dice, 0.0)
    clauses |= {key: dice.pick(values) for key, values in CLAUSES.items()}
    settings = SWITCHES | {key: dice.pick(values) for key, values in SETTINGS.items()}
    if dice.chance(0.25):
        clauses["entry.condition"] = "signature"
        settings["entry.signature_day"] = 20.0
    if dice.chance(0.25):
        settings["doctrine.lesser"] = dice.pick(["decline", "support", "force"])
        settings["doctrine.major"] = dice.pick(["support", "force"])
        settings["conduct.lesser"] = dice.pick(["promised", "each"])
    if dice.chance(0.3):
        absent = dice.some(["FRA", "DEU", "JPN", "ITA", "CAN", "POL", "TUR"], 4)
        settings |= {f"state.{state}.takes_part": 0 for state in absent}
    if dice.chance(0.25):
        settings[f"state.{dice.pick(['USA', 'GBR'])}.withdrawal_day"] = dice.whole(10, 60)
    return Ceasefire(repaired(dice, clauses), settings)


def without_events(log: np.ndarray, events) -> np.ndarray:
    """Return a log without some types of event."""
    return log[~np.isin(log["event"], events)]


def assert_same_log(one: np.ndarray, other: np.ndarray, numbers: str = "xyz") -> None:
    """Check that two logs agree, to within a millisecond and rounding in the columns `numbers`."""
    shared = min(len(one), len(other))
    differs = np.abs(one["time"][:shared] - other["time"][:shared]) > 1
    for field in STRUCTURE:
        differs |= one[field][:shared] != other[field][:shared]
    for field in numbers:
        differs |= ~np.isclose(one[field][:shared], other[field][:shared], rtol=1e-6, atol=1e-6)
    for row in np.flatnonzero(differs)[:1]:
        pytest.fail(
            f"{Event(one['event'][row]).name} {one[row]} != {Event(other['event'][row]).name} {other[row]}"
        )
    assert len(one) == len(other)


def assert_same_runs(one: Ceasefire, other: Ceasefire, events=(), outcomes=(), numbers="xyz") -> None:
    """Check that two cease-fires have the same runs, but for some events and the outcomes with some prefixes."""
    for (log, totals), (other_log, other_totals) in zip(one.runs(), other.runs(), strict=True):
        assert_same_log(without_events(log, events), without_events(other_log, events), numbers)
        assert other_totals["ending"] == totals["ending"]
        for name, value in totals.items():
            if not (isinstance(value, str) or name.startswith(outcomes) or name.endswith("_residual")):
                assert math.isclose(other_totals[name], value, rel_tol=1e-6, abs_tol=1e-6), name
