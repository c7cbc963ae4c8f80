"""Why a cease-fire ended early: what the response lacked, and what would have saved it.

The same cease-fire is run again on the same random numbers with one thing changed at a time. The runs diverge at the
first event that differs, so a rerun may be saved by luck: `negligible_change` shows how often that happens.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any, NamedTuple

from analysis.one_run.history import CaseHistory, CeasefireHistory, Engine, Violation, simulate_history
from analysis.quantities import partner_tiers
from experiments.compiled import run
from experiments.scenario import Scenario, resolve

RELIABLE = 0.9
"""Reliability of reliable partners."""


class Counterfactual(NamedTuple):
    """One thing that could have been different: how it reads after "if", and the settings that make it so."""

    key: str
    words: str
    settings: Mapping[str, Any]


class Rerun(NamedTuple):
    """What became of the cease-fire with one thing changed, and of the violation that ended it."""

    change: Counterfactual
    ending: str
    days: float
    fate: str


class Explanation(NamedTuple):
    """What the response lacked, as a sentence, and the reruns."""

    reason: str
    reruns: tuple[Rerun, ...]


def counterfactuals(scenario: Scenario) -> list[Counterfactual]:
    """What is changed, one thing at a time; nothing that a scenario has already."""
    delay = float(scenario.values["verification.delay_hours"])
    proof = {"verification.success": 1.0, "attribution.commission.dispute": 0.0}
    changes = [
        Counterfactual(
            "coalition",
            f"the reliability of each coalition state had been {RELIABLE:.0%}",
            {"reliability.coalition": RELIABLE},
        ),
        Counterfactual(
            "us", "the United States had been committed from day 0", {"us.initial_stance": "committed"}
        ),
        Counterfactual(
            "forces",
            "coalition forces had been deployed from day 0",
            {"framework.deployment.half_life_days": 0},
        ),
        Counterfactual("proof", "every inquiry had been conclusive and undisputed", proof),
        Counterfactual(
            "speed",
            f"an undisputed inquiry had taken {delay / 2:g} hours on average, not {delay:g}",
            {"verification.delay_hours": delay / 2},
        ),
        Counterfactual("ukraine", "Ukraine had followed its cautious rules", {"rules.ukraine": "cautious"}),
    ]
    return [
        change for change in changes if with_settings(scenario, change.settings).digest() != scenario.digest()
    ]


def negligible_change(scenario: Scenario) -> Mapping[str, Any]:
    """A change too small to matter: whatever it saves was saved by luck."""
    return {"reliability.coalition": round(float(scenario.values["reliability.coalition"]) * 0.99, 6)}


def with_settings(scenario: Scenario, settings: Mapping[str, Any]) -> Scenario:
    """A scenario with some settings changed."""
    return resolve(scenario.framework, {"name": scenario.name, "set": dict(scenario.values)}, dict(settings))


def explain_ending(ceasefire: CeasefireHistory, engine: Engine = run) -> Explanation | None:
    """Why a cease-fire ended early; None if it held.

    Parameters
    ----------
    engine
        Simulates the reruns.

    Errors
    ------
    BadInput
        For a party written in plain Python.
    """
    if ceasefire.ending == "survived":
        return None
    scenario, fatal = ceasefire.scenario, ceasefire.fatal
    reruns = []
    for change in counterfactuals(scenario):
        rerun = simulate_history(
            with_settings(scenario, change.settings), ceasefire.seed, ceasefire.replication, engine
        )
        fate = _fate(fatal, rerun) if fatal else ""
        reruns.append(Rerun(change, rerun.ending, rerun.days, fate))
    return Explanation(reason(ceasefire), tuple(reruns))


def _fate(fatal: Violation, rerun: CeasefireHistory) -> str:
    """What became of the fatal violation in another run."""
    last, level = fatal.steps[-1]
    found = next(
        (
            (violation, hour)
            for violation in rerun.violations
            for hour, reached in violation.steps
            if (violation.side, violation.sector) == (fatal.side, fatal.sector)
            and reached >= level
            and abs(hour - last) < 1
        ),
        None,
    )
    if found is None:
        return f"{fatal.side} does not begin this attack."
    violation, hour = found
    if violation.end == math.inf:
        return "The attack is still under way at the end."
    return f"The attack is {'halted' if violation.halted else 'over'} after {violation.end - hour:.0f} hours."


def reason(ceasefire: CeasefireHistory) -> str:
    """What the response lacked against the violation that ended the cease-fire."""
    fatal = ceasefire.fatal
    if ceasefire.ending == "abrogation":
        return f"{ceasefire.outcomes['abrogated_by']} renounced the cease-fire."
    if ceasefire.ending == "direct_war":
        exchanges = (event for event in reversed(ceasefire.events) if event["event"] == "exchange")
        return (
            "Responding forces and Russian forces exchanged fire. "
            f"This exchange had a chance of {next(exchanges)['chance']:.1%} of becoming direct war."
        )
    if fatal is None:
        return "No violation was under way."
    if not ceasefire.scenario.framework.tiers:
        return f"Nobody was bound to respond to the attack by {fatal.side}."
    last, _ = fatal.steps[-1]
    cases = [
        case
        for case in ceasefire.cases
        if (case.accused, case.sector) == (fatal.side, fatal.sector) and case.closed >= last
    ]
    if not cases:
        return f"{_finding(ceasefire, fatal)}, so no response was called."
    return _shortfall(cases[-1], ceasefire.scenario)


def _finding(ceasefire: CeasefireHistory, fatal: Violation) -> str:
    """What the inquiry found on a violation for which no case was opened."""
    last, _ = fatal.steps[-1]
    later = [event for event in ceasefire.events if event["t"] >= last and event["sector"] == fatal.sector]
    incident = next((event["evidence"] for event in later if event["event"] == "verification_begins"), None)
    findings = {event["event"]: event for event in later if incident and event["evidence"] == incident}
    if "dismissed" in findings:
        return "An inquiry dismissed the report of the attack"
    if "verified" in findings and findings["verified"]["actor"] != fatal.side:
        return f"An inquiry attributed the attack to {findings['verified']['actor']}"
    return f"The attack was not attributed to {fatal.side} in time"


def _shortfall(case: CaseHistory, scenario: Scenario) -> str:
    """What the partners' response to a case lacked."""
    theirs = partner_tiers(scenario.framework)
    if not theirs:
        return "Nobody but Ukraine was bound to respond."
    if case.delivered(theirs):
        return "Partners responded in the required strength and did not halt the attack in time."
    due = scenario.framework.tiers[theirs[0] - 1].deadline_hours.value
    answers: dict[str, bool] = {}
    for number in theirs:
        if number in case.tiers:
            answers |= case.tiers[number].answers
    honoured = f"{sum(answers.values()) or 'None'} of {len(answers)} partners kept their commitment."
    if case.opened - case.breach >= due:
        late = (
            f"It took {case.opened - case.breach:.0f} hours to prove who attacked. "
            f"Partners were due within {due:g}."
        )
        return f"{late} When they were called, {honoured[0].lower()}{honoured[1:]}" if answers else late
    if not answers:
        return "Partners were not called before the cease-fire ended."
    return f"{honoured} Their forces did not arrive in the required strength in time."
