"""Replace the model by a formula, so that every number of an answer can be worked out by hand.

A case has a *strength*: 0 with monitoring only, 1 with Ukraine alone, and more under a framework. Each block of four
runs has a *luck*, and 20 blocks spread evenly from -1 to 1. Every quantity is linear in both (`level`), so its mean is
its value at a luck of 0, and its 90% interval over parameter sets runs from a luck of -0.9 to one of 0.9.
"""

from contextlib import contextmanager
from pathlib import Path

import numpy as np
import pytest

from analysis.estimation.mechanisms import mechanisms
from experiments.engines import Engine
from experiments.running.shards import run_shard
from experiments.settings.plain_names import ARRIVAL, UNDERLYING
from experiments.storage.layout import run_file
from experiments.uncertainty.parameter_sets import over_sets

BLOCK = 4
LUCKS = 20
LINES = {  # the value with monitoring only, and its change for each unit of strength
    "survival": (0.31, 0.067),
    "war_risk": (0.0, 0.0083),
    "major_attacks": (9.3, -0.87),
    "lesser_violations": (171.0, -13.0),
    "shelling": (51.3, -3.9),
    "deep_strikes": (51.3, -3.9),
    "incursions": (68.4, -5.2),
    "fighting_intensity": (0.23, -0.019),
    "cost": (0.0, 210.0),
    "violence": (150.0, -11.0),
    "talks_days": (310.0, -23.0),
    "gain_ukraine": (0.53, 0.071),
    "accepts_russia_with_response": (0.29, -0.031),
    "accepts_ukraine_with_response": (0.43, 0.059),
}
WEIGHTS = {"multi-tier": 5.0, "snapback": 3.0}
"""The strength that fully reliable partners add under each framework."""
LEFT_WITHOUT = {"beliefs.credibility": 0.7, "readiness.wear": 0.2}
"""The share of that strength that is left if a mechanism is switched off."""
ASSUMPTIONS = {"reliability": (0.22, 0.8), "response.preagreed_mean_hours": (6, 60)}
RESIDUALS = ("violence_residual", "days_residual", "attacks_residual")


def strength(reliability=0.41, arrival_hours=36.0, framework="multi-tier", left=1.0):
    return 2 + WEIGHTS[framework] * left * reliability - (arrival_hours - 36) / 90


def level(quantity, case_strength, luck=0.0):
    start, slope = LINES[quantity]
    return start * (1 + 0.1 * luck) + slope * case_strength * (1 + 0.2 * np.sign(slope) * luck)


def agreement(case_strength):
    """Return the share of talks that agree."""
    return 0.15 + 0.1 * case_strength


def terms(case_strength, luck):
    """Return the options that talks with some lucks agree on, by issue. They are empty without an agreement."""
    rank = (luck + 1) / 2
    line = np.select([rank < 0.05 * (case_strength - 1), rank < 0.35], ["withdrawal", "zone"], "current")
    army = np.where((rank < 0.2) & (1 < case_strength < 4), "600", "800")
    agrees = rank < agreement(case_strength)
    return {"agreed_line": np.where(agrees, line, ""), "agreed_army": np.where(agrees, army, "")}


def _luck(replications):
    ranks = 7 * (np.array(replications) // BLOCK) % LUCKS
    return (2 * ranks + 1) / LUCKS - 1


def _strength_of(scenario):
    name = scenario.framework.name
    if name == "draft":  # its clause tells it from another of that name
        hours = scenario.canonical()["framework"]["tier_2.deadline_hours"]
        return strength(scenario.values["reliability.coalition"]) + (hours - 60) / 10
    if name not in WEIGHTS:
        return {"observe-only": 0.0, "ukraine-acts": 1.0}[name]
    values = scenario.values
    left = np.prod([share for key, share in LEFT_WITHOUT.items() if values[key] == 0])
    hours = sum(values[key] for key in UNDERLYING[ARRIVAL])
    return strength(values["reliability.coalition"], hours, name, left)


def _ceasefires(scenario, seed, replications):
    """Return runs of which one in four ends early. Their residuals give survival its `level`."""
    case_strength = _strength_of(scenario)
    levels = {name: level(name, case_strength, _luck(replications)) for name in LINES}
    lasts = np.array(replications) % BLOCK > 0
    years = np.where(lasts, 1.0, 0.6)
    return {
        "ending": np.where(lasts, "survived", "collapse"),
        "abrogated_by": np.full(len(lasts), ""),
        "days_survived": 365 * years,
        "held_residual": lasts - levels["survival"],
        "year_residual": lasts - levels["survival"],
        "war_risk": levels["war_risk"] * years * (case_strength != 1),
        "violence": levels["violence"],
        "violence_before": levels["fighting_intensity"] * 365 * years,
        "responder_cost": levels["cost"] * years,
        "violations_5": levels["major_attacks"] * years,
        **{f"violations_{rung}": rung / 10 * levels["lesser_violations"] * years for rung in (1, 2, 3, 4)},
        **dict.fromkeys(RESIDUALS, 0 * years),
    }


def _talks(setting, seed, replications):
    from experiments.talks.outcomes import OUTCOMES  # loads Mesa

    case_strength = strength(setting.values["talks.pressure"]) if setting.guarantees else 0.0
    if setting.guarantee and setting.guarantee.framework.name == "ukraine-acts":
        case_strength = 1.0
    luck = _luck(replications)
    agrees = (luck + 1) / 2 < agreement(case_strength)
    return {
        **dict.fromkeys([*OUTCOMES, "direct_war"], 0 * luck),
        **{name: level(name, case_strength, luck) for name in LINES if name in OUTCOMES},
        "agreed": agrees,
        "talks_war_risk": level("war_risk", case_strength, luck) * (case_strength != 1),
        **terms(case_strength, luck),
        "agreed_deployment": np.full(len(luck), ""),
        "talks_ending": np.where(agrees, "agreed", "deadline"),
        "ending": np.where(agrees, "survived", "no_truce"),
        "days_survived": 100.0 * agrees,
    }


def _engine(path):
    return Engine(_talks if "talks" in path else _ceasefires, many=True)


def _over_ranges(simulate, scenario, seed, replications):
    """Draw parameter sets only for a user's ranges, since the formula reads no calibrated parameter."""
    if scenario.ranges:
        return over_sets(simulate, scenario, seed, replications)
    return simulate(scenario, seed, replications)


def _run_in_this_process(engine, rounds, deliver, **options):
    for tasks in rounds:
        for task in tasks:
            receipt, content = run_shard(task)
            assert not receipt.failed, receipt.failures
            path = Path(task.folder, run_file(task.name))
            path.parent.mkdir(exist_ok=True)
            path.write_bytes(content)
            deliver(receipt)


@contextmanager
def invented_model():
    """Let the public functions and the commands store invented runs. All that follows the runs is unchanged."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("experiments.sweep.run_rounds", _run_in_this_process)
        patch.setattr("experiments.running.shards.load_engine", _engine)
        patch.setattr("experiments.running.shards.declared_outcomes", lambda path: {})
        patch.setattr("experiments.running.shards.over_sets", _over_ranges)
        patch.setattr(
            "ceasefire.api.why.mechanisms", lambda: {key: mechanisms()[key] for key in ("deterrence", "wear")}
        )
        patch.setattr("ceasefire.api.changes.CANDIDATES", ASSUMPTIONS)
        patch.setattr("experiments.running.workers.load_ahead", lambda path: None)
        patch.setattr("experiments.talks.valuations.value_packages", lambda *arguments, **options: None)
        yield
