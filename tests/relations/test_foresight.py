"""Russia expects the mean effect that the simulation delivers.

The simulated effects are added up measure by measure from the tables of the data, without the model's own formulas.
A test fails if a difference exceeds its tolerance plus three standard errors. With the runs of one design, that detects
an error of about 20% in the second tier and of 30% to 60% in the last; the pooled check over many designs detects 4%.
"""

import math
from typing import NamedTuple

import numpy as np
import pytest

from agents.reasoning.ladder import ATTACK, STRIKE
from environment.data import tables
from environment.frameworks.framework import load_measures
from environment.log import FIRST_STATE, STANCES, Event
from environment.parameters import schema
from experiments.compiled import run_to_array, simulate_many
from tests.relations.designs import FIXED_STANCE, NO_FORESIGHT, TIRELESS, scenario
from tests.relations.valuations import gain_from_war, opportunity, russia_in

SEED = 11
TOLERANCES = {"punishment": 0.10, "denial": 0.10, "fighting force": 0.15}
POOLED_TOLERANCE = 0.02
WEIGHTS = {
    group: sum(s.weight for s in tables.states() if s.group == group) for group in ("coalition", "usa")
}
UKRAINE = next(index for index, state in enumerate(tables.states()) if state.group == "ukraine")
USUAL_RESPONSES = {  # what the scenario `certain` would make certain
    key: spec.value
    for key, spec in schema().items()
    if key.startswith(
        ("response.fights", "response.preagreed_", "response.adhoc_", "response.local_", "war.per")
    )
}
ONE_VIOLATION = {
    **USUAL_RESPONSES,
    **TIRELESS,
    **FIXED_STANCE,
    "ladder.arm": "reviews",  # no exchange of fire ends a run early
    "ladder.deep_strike.attributability": 1.0,
    "monitoring.night": 1.0,
    "script.window_hours": 1,
    "halting.protected_hours": 240,
    "endings.collapse_hours": 240,
    "scenario.days": 6,
    "beliefs.delay_discount": 0,
    "framework.deployment.on_line": False,
}
ONLY_A_WAR = {
    **dict.fromkeys(
        ("opportunities.russia_per_day", "opportunities.ukraine_per_day", "false_alarm.per_year"), 0
    ),
    **dict.fromkeys(("background.russia_per_day", "background.ukraine_per_day", "cohesion.will_spread"), 0),
    **FIXED_STANCE,
    **NO_FORESIGHT,
    "endings.review_days": 1,
    "scenario.days": 3,
    "abrogation.war_value": 1000,
    "payoff.direct_war": 0,
}


class Comparison(NamedTuple):
    design: int
    effect: str
    expected: float
    simulated: float
    error: float

    def is_within(self, tolerance):
        return abs(self.expected - self.simulated) <= tolerance * self.expected + 3.0 * self.error + 1e-4


def compared(design, effect, expected, values):
    error = float(np.std(values)) / math.sqrt(len(values))
    return Comparison(design.number, effect, float(expected), float(np.mean(values)), error)


def assert_agreement(comparisons):
    """Assert that each expectation is near its simulated mean, and that their sum for each effect is nearer still."""
    assert [each for each in comparisons if not each.is_within(TOLERANCES[each.effect])] == []
    for effect in {each.effect for each in comparisons}:
        _, _, expected, simulated, errors = zip(
            *(each for each in comparisons if each.effect == effect), strict=True
        )
        pooled = Comparison(-1, effect, sum(expected), sum(simulated), math.hypot(*errors))
        assert pooled.is_within(POOLED_TOLERANCE), pooled


def with_ramp(ramp):
    return {"framework.deployment.half_life_days": 0 if ramp else 3650}


def delivered(case, tier, arrivals, level, ramp):
    """Return the effects of the arrivals at a tier."""
    is_ukraine = arrivals["actor"] == FIRST_STATE + UKRAINE
    partners = arrivals[~is_ukraine]
    fighters = partners[partners["z"] == 1]
    lead = case.world.tiers.lead[tier]
    is_led = lead < 0 or FIRST_STATE + lead in fighters["actor"]  # otherwise the others hold their fire
    strength = partners["x"].sum()
    force = fighters["x"].sum() if is_led else 0.0
    effects = dict.fromkeys(TOLERANCES, 0.0)
    for name in case.framework.tiers[tier].measures.Russia.value:
        measure = load_measures()[name]
        full_weight = WEIGHTS["coalition"] + WEIGHTS["usa"] * measure.sized_with_us.value
        share = (force if measure.kinetic.value else strength) / full_weight
        if name == "local_action":
            share = float(is_ukraine.any())
        if measure.deployed.value:
            share *= ramp
        effects["punishment"] += share * measure.punishment.value
        effects["denial"] += share * measure.denial.value
        if measure.engages.value <= level:
            effects["fighting force"] = max(effects["fighting force"], share * measure.war_weight.value)
    return effects


def against_violation(design, level=ATTACK, ramp=1, changes=None, first_stance=None, runs=400):
    """Compare the effects of each partners' tier on a violation that lasts, counting all that arrives in time."""
    settings = design.settings | ONE_VIOLATION | with_ramp(ramp) | {"script.level": level} | (changes or {})
    case = scenario(settings, "certain")
    tiers, stance = case.world.tiers, case.world.p.us_initial_stance
    mind = settings | {"rules.russia": "rational", "us.initial_stance": first_stance or stance}
    russia = russia_in(scenario(mind, "certain"))
    russia.prospects(opportunity(0, 1.0, float(ramp), True, STANCES.index(stance)))
    plan = russia.record["kinds"][0]["plan"]
    seed = SEED + design.number  # so that the errors of different designs are independent
    logs = [run_to_array(case, seed, replication)[0] for replication in range(runs)]

    comparisons = []
    for tier in np.flatnonzero(tiers.partners):
        effects = []
        for log in logs:
            rows = log[log["tier"] == tier + 1]
            for call_time in rows["time"][rows["event"] == Event.TIER_OPENED][:1]:
                is_in_time = rows["time"] <= call_time + tiers.allowed[tier]
                arrivals = rows[(rows["event"] == Event.RESPONSE_ARRIVED) & is_in_time]
                effects.append(delivered(case, tier, arrivals, level, ramp))
        if not effects:  # the violation does not trigger the tier
            continue
        risk_per_weight = case.world.p.war_per_exchange * case.world.level["severity"][level]
        if_it_comes = {
            "punishment": plan["cost"][tier] + plan["extra_cost"][tier, level],
            "denial": plan["denial"][tier] - (plan["local"][tier] if level == ATTACK else 0.0),
            "fighting force": plan["risk"][tier, level] / risk_per_weight,
        }
        for effect, size in if_it_comes.items():
            expected = plan["belief"][tier, level] * size
            comparisons.append(compared(design, effect, expected, [each[effect] for each in effects]))
    return comparisons


def in_open_war(design, ramp, runs=2000):
    """Compare the punishment for renouncing, and the risk of direct war, with what the simulation charges."""
    settings = design.settings | ONLY_A_WAR | with_ramp(ramp) | {"tripwire.in_war": 1}
    stance = STANCES.index(settings["us.initial_stance"])

    def gain(changes):
        return gain_from_war(russia_in(scenario(settings | changes)), 1.5, float(ramp), True, stance)

    ramp = ramp or 3e-4  # after a day and a half
    gain_without_risk = gain({})
    punishment = gain({"guarantee_years": 0, "reliability": 0, "troops": 0}) - gain_without_risk
    risk = gain_without_risk - gain({"payoff.direct_war": -1})
    outcomes = simulate_many(scenario(settings), SEED + design.number, range(runs))
    return [
        compared(design, "punishment", punishment, -outcomes["utility_russia"]),
        compared(design, "fighting force", risk, -np.expm1(-outcomes["war_risk"])),
    ]


def another_stance(design):
    return STANCES[STANCES.index(design.settings["us.initial_stance"]) - 1]


def with_ukraine(design):
    """Return the changes that add Ukraine and its local action to the second tier."""
    tier = "framework.tier_2."
    return {
        tier + "called": [*design.settings[tier + "called"], "UKR"],
        tier + "measures.Russia": [*design.measures(tier), "local_action"],
        "reliability.ukraine": 0.8,
    }


KEPT_PROMISE = {"doctrine.major": "force", "doctrine.credibility": 0.99}
SITUATIONS = {
    "deployed": against_violation,
    "before deployment": lambda design: against_violation(design, ramp=0),
    "after a change of stance": lambda design: against_violation(design, first_stance=another_stance(design)),
    "a deep strike": lambda design: against_violation(design, level=STRIKE),
    "with Ukraine in a tier": lambda design: against_violation(design, STRIKE, changes=with_ukraine(design)),
    "under a doctrine": lambda design: against_violation(design, changes=KEPT_PROMISE),
    "an open war": lambda design: in_open_war(design, ramp=1),
    "an open war before deployment": lambda design: in_open_war(design, ramp=0),
}


@pytest.mark.parametrize("situation", SITUATIONS)
def test_russia_foresees_the_mean_effect(situation, designs):
    comparisons = [comparison for design in designs for comparison in SITUATIONS[situation](design)]
    assert any(each.simulated > 0.0 for each in comparisons)
    assert_agreement(comparisons)
