"""Random configurations that cover the whole scenario schema. Configuration N is the same on every machine.

Four configurations in a row share one scenario (resolving one and computing R_k costs as much as a short run)
and differ in seed and replication. ``python -m tests.support.configurations N`` writes out how to run number N.
"""

from __future__ import annotations

import shlex
import sys
import tempfile
from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import cache, lru_cache
from pathlib import Path
from typing import Any, NamedTuple

import tomli_w

from environment.engine.what_ifs import GROUPS as RELIABILITIES
from environment.frameworks import framework as frameworks
from environment.frameworks.triggers import MAJOR_ATTACK, MILDEST
from environment.log import STANCES
from environment.parameters import LATER_WAR, Spec, schema
from experiments.settings import scenario as scenarios
from experiments.settings.headcounts import is_abridged, round_drawn
from experiments.settings.scenario import OF_REPUTATION, Scenario, resolve
from experiments.versioning.earlier_versions import earlier_version, later_parameters
from tests.support.dice import Dice
from tests.support.drawn_frameworks import Clauses, bounds, changed, generated, patches, shipped_values, text

MEMBERS = 4
"""Configurations that share a scenario."""
GROUPS, SINGLES, POLICIES, WHAT_IFS, LATER_RULES, SETS, OPTIONS, MENDED, FORECASTS, REPUTATIONS, FOURTEEN = (
    1,
    2,
    *range(38, 47),
)
FIFTEEN = 47
"""What an address is for."""
OF_POLICY = ("doctrine.", "conduct.", "scale.")
"""Key prefixes of the settings that only some scenarios get, because a doctrine overrides the states' own rule."""
LATER = tuple(key for key in later_parameters(10) if key in schema())
"""The parameters of rules that came after model version 10. They have dice of their own."""
OF_SETS = tuple(key for key in LATER if key.startswith("sets."))
"""Those of them that concern the parameter sets. Other scenarios get them than get the rest."""
OF_FORECASTS = ("response.by_measure", "verification.updates_cases")
"""The switches of the rules of model version 13. A fourth group of scenarios draws them."""
CARRIED_REPUTATION = ("carried.came", "carried.due")
OF_OWN_DICE = (*OF_FORECASTS, *OF_REPUTATION, *CARRIED_REPUTATION, LATER_WAR)
SWITCHED_OFF = tuple(key for key in later_parameters(11) if key in schema() and key not in OF_OWN_DICE)
"""The others that were added to the frozen model version 11. A third group of scenarios gets them."""
FIRST_WITH_LATER = 230
"""The first scenario that can have later rules. Earlier ones have stored fingerprints or expose planted faults."""
FIRST_WITH_DEFAULT_RULES = 400
"""Before this scenario, `OF_FORECASTS` are off unless they are drawn, so that the rules of version 12 stay covered."""
WITH_DEFAULT_RULES = range(MEMBERS * FIRST_WITH_DEFAULT_RULES, MEMBERS * (FIRST_WITH_DEFAULT_RULES + 100))
"""The first configurations with the default rules of version 13."""
FIRST_WITH_REPUTATION = 1000
"""The first scenario that can have `OF_REPUTATION`. Earlier ones have stored fingerprints or expose planted faults."""
WITH_REPUTATION = [
    number for number in range(MEMBERS * FIRST_WITH_REPUTATION, 4720) if number // MEMBERS % 3 == 1
]
"""The first configurations that can have them."""
FIRST_OF_14 = 1_000_000
"""The first configuration of model version 14. Those before it select version 13, and keep their fingerprints."""
FIRST_OF_15 = 2_000_000
"""The first configuration with the rules of model version 15."""

PROFILES: dict[str, tuple[float, dict[str, tuple[Any, ...]]]] = {
    "busy": (0.5, {
        "opportunities.russia_per_day": (0.12, 0.15, 0.2), "opportunities.ukraine_per_day": (0.03, 0.05, 0.08),
        "opportunities.floor": (0.6, 1.0), "choice.precision_russia": (0.0, 0.03, 0.1),
        "choice.precision_ukraine": (0.0, 0.03, 0.1), "halting.by_ukraine": (0.0, 0.005, 0.02),
        "halting.by_russia": (0.005, 0.02), "us.changes_per_year": (20.0, 50.0),
        "us.returns_per_year": (20.0, 50.0), "reply.restraint": (0.0, 1.0), "response.record": (-2.0, 1.0),
    }),
    "swift": (0.5, {
        "verification.delay_hours": (0.0, 0.0, 1.0, 2.0, 6.0), "verification.success": (0.9, 1.0),
        "verification.quality": (0.9, 1.0), "verification.relook_hours": (1.0, 6.0, 24.0),
        "monitoring.watch_delay_hours": (0.0, 0.5, 2.0), "monitoring.national_means": (0.6, 1.0),
        "reliability.tier_1": (0.9, 1.0), "reliability.tier_2": (0.5, 0.9, 1.0),
        "reliability.tier_3": (0.5, 0.9, 1.0), "reliability.tier_4": (0.5, 0.9, 1.0),
        "response.preagreed_minimum_hours": (0.0, 1.0), "response.preagreed_mean_hours": (0.0, 2.0, 12.0),
        "response.adhoc_minimum_hours": (0.0, 6.0), "response.adhoc_mean_hours": (0.0, 6.0, 24.0),
        "response.local_minimum_hours": (0.0, 1.0), "response.local_mean_hours": (0.0, 3.0),
        "endings.collapse_hours": (120.0, 300.0, 8760.0), "attribution.commission.dispute": (0.0, 0.3),
        "framework.deployment.half_life_days": (0.0, 0.0, 5.0),
        "framework.attribution.posterior_threshold": (0.25, 0.5, 0.7),
        "framework.case.quiet_hours": (1.0, 6.0, 24.0, 48.0),
    }),
    "war": (0.12, {
        "war.per_exchange": (0.02, 0.1, 0.3, 1.0), "framework.deployment.on_line": (True, False),
        "tripwire.war_weight": (1.0, 10.0), "framework.breach.materiality": (0.0, 0.1),
        "framework.deployment.half_life_days": (0.0, 5.0), "opportunities.russia_per_day": (0.12, 0.2),
        "choice.precision_russia": (0.0, 0.03), "halting.by_ukraine": (0.0, 0.005), "tripwire.denial": (0.0,),
    }),
    "scripted": (0.2, {
        "script.level": (1, 2, 3, 4, 5), "script.window_hours": (1.0, 24.0, 100.0),
        "halting.protected_hours": (0.0, 48.0, 96.0, 300.0), "rules.russia": ("persist", "quantal", "types"),
        "rules.ukraine": ("persist", "quantal"), "framework.breach.materiality": (0.0, 0.05, 0.1),
    }),
    "fire": (0.2, {
        "background.russia_per_day": (40.0, 120.0, 200.0), "background.ukraine_per_day": (40.0, 120.0, 200.0),
        "background.flare_up_events": (1, 2, 5, 20), "background.severity_per_event": (0.01, 0.03, 0.1),
        "tension.gain": (5.0, 50.0), "tension.highest": (3.0, 10.0), "truce.recommitments_per_year": (12.0,),
        "truce.relapse_share": (0.1, 0.5, 0.8), "framework.breach.materiality": (0.0, 0.1, 0.3),
    }),
    "grievance": (0.15, {
        "endings.review_days": (1.0, 2.0, 5.0), "abrogation.war_value": (-1.0, 40.0, 100.0),
        "endings.review_phase": (0, 1),
        "abrogation.precision": (0.05, 0.2, 0.6, 5.0), "abrogation.grievance": (40.0, 1000.0),
        "abrogation.peace_russia": (5.0, 25.0), "abrogation.peace_ukraine": (1.0, 5.0, 15.0),
    }),
    "alarms": (0.25, {
        "false_alarm.per_year": (20.0, 50.0), "false_alarm.highest_level": (2, 3, 5),
        "false_alarm.hours": (6.0, 48.0, 200.0), "base_rate.strength": (0.1, 1.0, 20.0),
        "base_rate.nothing": (0.001, 0.05, 0.5), "verification.success": (0.8, 1.0),
        "monitoring.level_error": (0.2, 0.5), "framework.breach.counts": ("any", "repeated"),
    }),
    "learning": (0.2, {
        "beliefs.half_life_days": (0.3, 1.0, 3.0, 10.0), "beliefs.strength": (0.1, 0.5, 2.0),
        "choice.precision_russia": (0.1, 0.3, 1.0), "choice.precision_ukraine": (0.1, 0.3, 1.0),
        "payoff.peace_russia": (0.0, 1.0), "payoff.peace_ukraine": (0.0, 1.0), "payoff.collapse": (0.0, 20.0),
        "reliability.tier_1": (0.3, 0.6, 0.9), "reliability.tier_2": (0.3, 0.6),
        "truce.attention": (0.0, 1.0), "opportunities.value_sigma": (0.0, 0.45, 1.0),
    }),
    "needed": (0.15, {
        "framework.ukraine.action": ("if-needed",), "framework.breach.materiality": (0.0, 0.05),
        "framework.case.quiet_hours": (72.0, 240.0), "monitoring.national_means": (1.0,),
        "background.russia_per_day": (40.0, 100.0), "background.flare_up_events": (1, 3, 6),
        "halting.by_ukraine": (0.02, 0.05, 0.15), "verification.delay_hours": (2.0, 6.0, 12.0),
        "verification.success": (1.0,), "reliability.tier_1": (1.0,), "opportunities.russia_per_day": (0.2,),
        "framework.attribution.posterior_threshold": (0.25, 0.5), "response.local_mean_hours": (0.0, 3.0),
    }),
    "lapse": (0.3, {
        "entry.term_days": (0.0, 0.5, 1.0, 2.0, 3.0, 4.5, 7.0, 10.0),
        "entry.signature_day": (0.0, 1.0, 2.5),
    }),
    "memory": (0.3, {
        f"carried.{side}{kind}.tier_{k}": (0.0, 0.25, 1.0, 5.0, 40.0)
        for side in ("", "against_ukraine.") for kind in ("kept", "failed") for k in range(1, 5)
    }),
}  # fmt: skip
"""Groups of settings that provoke rare events: each has a probability and candidate values by key."""
PROVOKING: dict[str, tuple[Any, ...]] = {
    "script.level": (2, 3, 5, 5),
    "script.window_hours": (1.0,),
    "halting.by_ukraine": (0.0, 0.005),
    "endings.collapse_hours": (48.0, 120.0),
    "endings.review_days": (2.0, 5.0),
    "abrogation.war_value": (-1.0, 1000.0),
    "response.preagreed_mean_hours": (2.0, 100.0, 100.0),
    "beliefs.waits_hours": (6.0, 48.0),
    "beliefs.waits_in_war_hours": (96.0, 720.0),
    "doctrine.broken_penalty": (0.5, 1.0),
}
"""Candidate values by key under which the later rules come into play."""
FOR_SWITCH: dict[str, dict[str, tuple[Any, ...]]] = {
    "response.by_strength": {
        "coalition_members": ("EST", "UK,France", "Germany,Poland,Japan"), "script.level": (2, 5),
        "script.window_hours": (1.0,),
    },
    "entry.partners_only": {
        "framework.entry.condition": ("signature", "quiet-days"), "entry.signature_day": (0.0, 2.0, 4.0),
        "entry.term_days": (0.0, 2.0, 5.0), "script.level": (2, 5), "script.window_hours": (1.0, 100.0),
    },
    "doctrine.caps_force": {
        "doctrine.lesser": ("decline", "support"), "doctrine.major": ("support", "force"),
        "conduct.major": ("decline",), "script.level": (5,), "script.window_hours": (1.0,),
    },
    "tripwire.in_war": {
        "framework.deployment.on_line": (True,), "framework.deployment.half_life_days": (0.0, 5.0),
        "endings.review_days": (1.0, 2.0), "abrogation.war_value": (1000.0,), "tripwire.war_weight": (1.0, 10.0),
    },
}  # fmt: skip
"""By switch, the candidate values by key under which its rule comes into play."""
LATE_FOR_COLLAPSE: dict[str, Any] = {
    "script.level": 5,
    "script.window_hours": 1.0,
    "rules.russia": "persist",
    "halting.by_ukraine": 0.0,
    "measures.denial": 0.0,
    "halting.protected_hours": 0.0,
    "endings.collapse_hours": 80.0,
    "endings.review_days": 30.0,
    "response.preagreed_mean_hours": 100.0,
    "beliefs.waits_hours": 48.0,
    "beliefs.waits_in_war_hours": 720.0,
}
"""Settings under which forces are still on their way when an attack ends the cease-fire."""
FLEETING: dict[str, Any] = {
    "script.level": 5, "script.window_hours": 1.0, "halting.by_ukraine": 0.0, "endings.collapse_hours": 1.0,
    "halting.protected_hours": 0.0, "rules.russia": "persist",
}  # fmt: skip
"""Settings that end the cease-fire in its second hour, which makes a 50-year horizon cheap to test."""

FRAMEWORKS = tuple(name for name in frameworks.shipped() if name not in ("ukraine-acts", "snapback"))
"""The built-in frameworks that are varied at random. Generated frameworks already cover the other two."""


class Configuration(NamedTuple):
    """Everything that identifies one run: a scenario, a seed and a replication."""

    number: int
    framework: str  # a shipped name, or the name of a drawn one
    clauses: Clauses | None  # the values of a drawn framework
    scenario: str
    settings: Mapping[str, Any]
    days: float
    seed: int
    replication: int
    profiles: tuple[str, ...]


class _Group(NamedTuple):
    framework: str
    clauses: Clauses | None
    scenario: str
    settings: Mapping[str, Any]
    days: float
    profiles: tuple[str, ...]


def configuration(number: int) -> Configuration:
    """Return the random configuration with a given number, counted from 0."""
    group = _group(number // MEMBERS)
    dice = Dice(SINGLES, number)
    seed = dice.pick([0, 1, dice.whole(0, 2**32), dice.whole(0, 2**64 - 1), 2**64 - 1])
    replication = dice.pick([0, 1, dice.whole(0, 10_000), dice.whole(0, 2**32 - 1), 2**32 - 1])
    return Configuration(number, *group[:5], seed, replication, group.profiles)


@cache
def _specs_of_13() -> dict[str, Spec]:
    version = earlier_version(13)
    defaults = version.instead_of({key: spec.value for key, spec in schema().items()})
    ranges = {key: {"low": low, "high": high} for key, (low, high) in version.ranges.items()}
    return {key: replace(spec, value=defaults[key], **ranges.get(key, {})) for key, spec in schema().items()}


def _specs(index: int) -> Mapping[str, Spec]:
    """Return the parameters with the defaults and ranges of a scenario's model version, so that its draws stay."""
    return schema() if index >= FIRST_OF_14 // MEMBERS else _specs_of_13()


@lru_cache(maxsize=4)
def _group(index: int) -> _Group:
    dice = Dice(GROUPS, index)
    share = dice.pick([0.02, 0.02, 0.15, 0.15, 0.4, 0.9])
    settings: dict[str, Any] = {}
    profiles = tuple(name for name, (chance, _) in PROFILES.items() if dice.chance(chance))
    for name in profiles:
        settings |= {key: dice.pick(values) for key, values in PROFILES[name][1].items()}
    held = {k for k in settings if dice.chance(0.75)}
    for key, spec in _specs(index).items():
        if (
            key not in held
            and key != "scenario.days"
            and not key.startswith(OF_POLICY)
            and key not in LATER
            and dice.chance(share)
        ):
            settings[key] = _setting(dice, spec)
    days = _days(dice, index)
    if days == schema()["scenario.days"].max and not dice.chance(0.0005):
        settings |= FLEETING
    scenario = dice.pick(["baseline", "baseline", "baseline", "certain", "minsk", "reduced"])
    framework, clauses = _framework(dice, index, settings, share)
    settings |= _policy(index) | _what_ifs(index, days)
    if index >= FIRST_WITH_LATER and index % 4 == 0:
        later = _later_rules(index, shipped_values(framework) if clauses is None else clauses)
        settings |= later | (FLEETING if FLEETING.items() <= settings.items() else {})
    if index >= FIRST_WITH_LATER and index % 4 == 3:
        own = Dice(SETS, index)
        settings |= {key: _later_setting(own, key, index) for key in OF_SETS}
    if index >= FIRST_WITH_LATER and index % 4 == 1:
        own = Dice(OPTIONS, index)
        settings |= {key: _later_setting(own, key, index) for key in SWITCHED_OFF}
        settings |= _provoked_switch(index) | (FLEETING if FLEETING.items() <= settings.items() else {})
    if index >= FIRST_WITH_LATER and index % 4 == 2:
        later = _with_forecasts(index, shipped_values(framework) if clauses is None else clauses)
        settings |= later | (FLEETING if FLEETING.items() <= settings.items() else {})
    has_forecasts = settings.get("response.by_measure", scenario != "reduced")
    if index >= FIRST_WITH_REPUTATION and index % 3 == 1 and has_forecasts:
        settings |= _reputation(index)
    if index >= FIRST_OF_15 // MEMBERS:
        settings |= _of_version_15(
            index, days, settings, shipped_values(framework) if clauses is None else clauses
        )
    elif index >= FIRST_OF_14 // MEMBERS:
        settings |= {"model_version": 14} | _of_version_14(index, days, settings)
    else:
        settings["model_version"] = 13
    if index < FIRST_WITH_DEFAULT_RULES:
        settings = dict.fromkeys(OF_FORECASTS, 0) | settings
    return _Group(framework, clauses, scenario, settings, days, profiles)


def _policy(index: int) -> dict[str, Any]:
    """Return a doctrine, the partners' conduct and a treaty's factors, for every fifth scenario."""
    if index % 5 != 3:
        return {}
    dice = Dice(POLICIES, index)
    specs = (spec for key, spec in _specs(index).items() if key.startswith(OF_POLICY) and key not in LATER)
    return {spec.key: _setting(dice, spec) for spec in specs if dice.chance(0.7)}


def _reputation(index: int) -> dict[str, Any]:
    """Return a believed reliability, a spillover or both, for most scenarios."""
    dice = Dice(REPUTATIONS, index)
    return {key: _later_setting(dice, key, index) for key in OF_REPUTATION if dice.chance(0.8)}


def _of_version_14(index: int, days: float, others: Mapping[str, Any]) -> dict[str, Any]:
    """Return settings for the rules of model version 14: often a late US signature or an earlier reputation."""
    dice = Dice(FOURTEEN, index)
    found: dict[str, Any] = {}
    if dice.chance(0.4):
        found |= {key: _later_setting(dice, key, index) for key in CARRIED_REPUTATION}
    if dice.chance(0.4) and others.get("state.USA.takes_part", 1):
        found["us_signature_day"] = dice.whole(1, 2 * min(int(days), 400))
        found["state.USA.reliability"] = dice.pick([0.3, 0.9, 1.0])
    return found


def _of_version_15(
    index: int, days: float, others: Mapping[str, Any], clauses: Mapping[str, Any]
) -> dict[str, Any]:
    """Return settings that switch on the rules of model version 15 and bring them into play."""
    dice = Dice(FIFTEEN, index)
    found = _of_version_14(index, days, others) | {"response.by_measure": 1}
    found[LATER_WAR] = _later_setting(dice, LATER_WAR, index)
    if dice.chance(0.3):
        found |= {key: dice.pick(values) for key, values in FOR_SWITCH["tripwire.in_war"].items()}
        found |= {
            "troops": dice.pick([1000, 60_000, 300_000]),
            "abrogation.war_value": dice.pick([30.0, 1000.0]),
        }
    for tier in frameworks.TIER_KEYS:
        if f"{tier}.trigger" in clauses and dice.chance(0.4):
            found[f"framework.{tier}.trigger"] = "repeated"
    if dice.chance(0.5):
        found |= {"framework.breach.repeated_count": 2, "framework.breach.repeated_days": 30.0}
    return found


def _later_setting(dice: Dice, key: str, index: int) -> Any:
    """Return any allowed value of a later parameter, whatever its plausible range."""
    value = _setting(dice, replace(_specs(index)[key], low=None))
    return round_drawn(key, value) if is_abridged(key, value) else value


def _provoked_switch(index: int) -> dict[str, Any]:
    """Return settings that bring one switch's rule into play, or the earlier rule, for half of the scenarios."""
    dice = Dice(MENDED, index)
    if dice.chance(0.5):
        return {}
    switch = dice.pick(list(FOR_SWITCH))
    provoking = {key: dice.pick(values) for key, values in FOR_SWITCH[switch].items()}
    is_on_by_default = _specs(index)[switch].value == 1
    return {switch: dice.pick([0, 1]) if is_on_by_default else 1} | provoking


def _with_forecasts(index: int, clauses: Mapping[str, Any]) -> dict[str, Any]:
    """Return settings that mostly switch the forecasts on, half of the time with the later rules that they meet."""
    dice = Dice(FORECASTS, index)
    switches = {key: dice.pick([0, 1, 1, 1]) for key in OF_FORECASTS}
    others = _later_rules(index, clauses) if dice.chance(0.5) else _provoked_switch(index)
    return others | switches


def _later_rules(index: int, clauses: Mapping[str, Any]) -> dict[str, Any]:
    """Return settings of the later rules, lowest levels for some tiers, and often a promise that is broken."""
    dice = Dice(LATER_RULES, index)
    found = {
        key: _later_setting(dice, key, index)
        for key in LATER
        if key not in (*OF_SETS, *SWITCHED_OFF, *OF_OWN_DICE)
    }
    for tier in frameworks.TIER_KEYS:
        if f"{tier}.trigger" in clauses and dice.chance(0.8 if tier == "tier_4" else 0.5):
            found[f"framework.{tier}.lowest_level"] = dice.whole(MILDEST, MAJOR_ATTACK)
    if dice.chance(0.6):
        found |= {key: dice.pick(values) for key, values in PROVOKING.items()}
        for kind in ("lesser", "major"):
            found[f"doctrine.{kind}"] = dice.pick(["support", "force"])
            found[f"conduct.{kind}"] = dice.pick(["each", "decline", "support"])
    return found | (LATE_FOR_COLLAPSE if index % 16 == 0 else {})


def _what_ifs(index: int, days: float) -> dict[str, Any]:
    """Return settings for single states and scheduled changes, for every seventh scenario."""
    if index % 7 != 1:
        return {}
    dice, last = Dice(WHAT_IFS, index), min(int(days), 20)
    states = ("USA", "GBR", "FRA", "DEU", "JPN", "EST")
    found: dict[str, Any] = {
        f"state.{dice.pick(states)}.reliability": dice.pick([0.0, 0.3, 1.0]),
        f"state.{dice.pick(states)}.strength": dice.pick([1, 40, 200]),
        f"state.{dice.pick(states[1:])}.takes_part": dice.pick([0, 1]),
        "schedule.a.day": dice.whole(0, last),
        "schedule.a.public": dice.pick([0, 1]),
        f"schedule.a.{dice.pick([*RELIABILITIES, 'state.FRA.reliability'])}": dice.pick([0.0, 0.2, 0.9, 1.0]),
    }
    if dice.chance(0.15):
        return found | {"state.USA.takes_part": 0}
    day = dice.whole(0, last // 2)
    found |= {"schedule.b.day": day, "schedule.b.us.stance": dice.pick(STANCES)}
    return found | {f"state.{dice.pick(['USA', *states])}.withdrawal_day": day + dice.whole(1, 3)}


def _setting(dice: Dice, spec: Spec) -> Any:
    if spec.choices:
        return dice.pick(spec.choices)
    evidence = None if spec.low is None or spec.high is None else (spec.low, spec.high)
    return dice.number(spec.min, spec.max, spec.value, type(spec.value), evidence)


def _days(dice: Dice, index: int) -> float:
    """Draw a horizon in days: usually days or weeks, and occasionally one or more years."""
    u = dice.share()
    if u < 0.015:
        return dice.pick([1.0, schema()["scenario.days"].max])
    if u < 0.028:
        return dice.pick([365.0, 365.0, 366.0, 200.5])
    if u < 0.03:
        return dice.pick([730.0, 1096.0, 1826.0])
    days = dice.log(1.0, 12.0) if u < 0.55 else dice.log(6.0, 40.0)
    return dice.pick([days, float(max(1, round(days))), round(days * 24.0) / 24.0])


def _framework(dice: Dice, index: int, settings: dict[str, Any], share: float) -> tuple[str, Clauses | None]:
    """Draw a built-in framework with changed values, or a new one, consistent with `settings`."""
    wanted = {k.removeprefix("framework."): settings.pop(k) for k in list(settings) if k in _CLAUSE_KEYS}
    if dice.chance(0.5):
        clauses = generated(dice, max(share, 0.15))
        return f"drawn-{index}", clauses | wanted
    name = dice.pick(FRAMEWORKS)
    clauses = changed(dice, name, share)
    settings |= patches(clauses | wanted, name)
    return name, None


_CLAUSE_KEYS = {f"framework.{key}" for key in frameworks.schema()}


@cache
def _folder() -> tempfile.TemporaryDirectory[str]:
    return tempfile.TemporaryDirectory(prefix="ceasefire-drawn-")


def scenario_of(given: Configuration) -> Scenario:
    """Resolve the scenario of a configuration as ``ceasefire run`` does.

    Raises
    ------
    BadInput
        The configuration is not valid.
    """
    return _resolved(given.number // MEMBERS)


@lru_cache(maxsize=2)
def _resolved(index: int) -> Scenario:
    group = _group(index)
    if group.clauses is None:
        return resolve(group.framework, group.scenario, group.settings, group.days)
    path = Path(_folder().name) / "framework.toml"
    path.write_text(text(group.clauses, group.framework), encoding="utf-8")
    return resolve(str(path), group.scenario, group.settings, group.days)


def chosen_values(given: Configuration) -> dict[str, Any]:
    """Return every value that a configuration sets, by dotted key."""
    clauses = {f"framework.{k}": v for k, v in (given.clauses or {}).items()}
    return clauses | dict(given.settings) | {"scenario.days": given.days}


def wanted_values() -> Iterable[tuple[str, Any]]:
    """Yield the key-value pairs that the configurations must cover: bounds, defaults and all choices."""
    for key, spec in schema().items():
        for value in spec.choices or (spec.min, spec.max, spec.value):
            yield key, value
    for key, leaf in frameworks.schema().items():
        if leaf.kind in (int, float):
            yield from ((f"framework.{key}", value) for value in bounds(key, leaf))
        elif leaf.kind is bool or (leaf.choices and leaf.kind is str):
            yield from ((f"framework.{key}", value) for value in leaf.choices or (False, True))


def replay(number: int, folder: Path) -> str:
    """Write a configuration's files into a folder, and return the command that runs it."""
    given = configuration(number)
    framework = given.framework
    if given.clauses is not None:
        path = folder / f"{framework}.toml"
        path.write_text(text(given.clauses, framework), encoding="utf-8")
        framework = str(path)
    base = scenarios.read_patch(given.scenario)[1]
    path = folder / f"scenario-{number}.toml"
    scenario = {"name": f"drawn-{number}", "set": {**base, **given.settings}}
    path.write_text(tomli_w.dumps(scenario), encoding="utf-8")
    words = ["ceasefire", "run", "--framework", framework, "--scenario", str(path)]
    words += ["--seed", str(given.seed), "--replication", str(given.replication), "--days", repr(given.days)]
    words.append("--fixed-parameters")
    return shlex.join(words)


def main() -> None:
    """Print the commands that run the configurations named on the command line."""
    folder = Path(tempfile.mkdtemp(prefix="ceasefire-replay-"))
    for number in sys.argv[1:]:
        print(replay(int(number), folder))


if __name__ == "__main__":
    main()
