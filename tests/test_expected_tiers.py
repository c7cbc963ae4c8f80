"""R16: each tier comes in simulated cease-fires as often as Russia expects it to.

`agents.reliability` computes what `environment.events` simulates, in other code. Each run has one scripted attack,
which calls every tier once. Russia expects the reference case, so what it is not shown is switched off.
"""

from __future__ import annotations

import numpy as np
import pytest
from scipy import stats

from environment import frameworks
from environment.compiled_scenario import RUSSIA
from experiments.compiled import simulate_many
from experiments.delivery_probability import promised
from experiments.scenario import resolve

RUNS, LEVEL = 4000, 1e-5
"""A tier that comes four in a hundred times more or less often than expected fails."""
RESPONDING = [name for name in frameworks.shipped() if frameworks.load(name).tiers]
NOT_SHOWN = {"response.severity": 0, "cohesion.fatigue": 0, "response.doubt": 0}


def drawn(number, **changes):
    random = np.random.default_rng(number)
    settings = {
        "reliability": random.uniform(0.2, 0.9),
        "reliability.ukraine": random.uniform(0.5, 1.0),
        "cohesion.in_step": random.choice([0.0, 1.0, random.random()]).item(),
        "cohesion.solidarity": random.uniform(0.0, 4.0),
        "us.initial_stance": random.choice(["disengaged", "conditional", "committed"]).item(),
        **{
            f"response.{kind}_mean_hours": random.uniform(2.0, 24.0)
            for kind in ("local", "preagreed", "adhoc")
        },
        "framework.entry.condition": "cease-fire",
        "script.window_hours": 1,
        "halting.protected_hours": 240,
        "endings.collapse_hours": 240,
    }
    return resolve(RESPONDING[number % len(RESPONDING)], "certain", settings | NOT_SHOWN | changes, days=7)


def agreement(simulated, expected):
    """By tier: the p-value of how often it came in time, if it comes as often as is expected in another scenario."""
    runs, found = simulate_many(simulated, 5, range(RUNS)), []
    for tier, chance in enumerate(promised(expected)[RUSSIA].full, 1):
        came, failed = (int((runs[f"remembered_{kind}_{tier}"] > 0).sum()) for kind in ("kept", "failed"))
        assert came + failed == RUNS
        found.append(stats.binomtest(came, RUNS, min(chance, 1.0)).pvalue)
    return found


@pytest.mark.parametrize("number", range(3 * len(RESPONDING)))
def test_each_tier_comes_as_often_as_russia_expects(number):
    scenario = drawn(number)
    if scenario.framework.name == "ad-hoc":  # the next test has the other stances
        scenario = drawn(number, **{"us.initial_stance": "conditional"})
    assert min(agreement(scenario, scenario)) > LEVEL


@pytest.mark.xfail(
    strict=True, reason="US backing moves Ukraine's own answer, and Russia does not expect that"
)
def test_ukraine_acts_ad_hoc_as_often_as_russia_expects_under_any_stance():
    scenario = drawn(RESPONDING.index("ad-hoc"), **{"us.initial_stance": "disengaged"})
    assert min(agreement(scenario, scenario)) > LEVEL


def test_partners_who_come_less_often_than_russia_expects_are_noticed():
    plan = RESPONDING.index("multi-tier")
    assert min(agreement(drawn(plan, reliability=0.4), drawn(plan, reliability=0.5))) < LEVEL
