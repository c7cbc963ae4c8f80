"""The analytical reliability threshold r*, checked against a direct calculation for the last tier."""

import math

import numpy as np
import pytest

from agents.reasoning.reliability import tier_probabilities
from analysis.evidence.closed_forms import (
    advantage_of_persisting,
    critical_values,
    reliability_threshold,
    share_deterred,
    tempting_rate,
    threshold_sentence,
)
from environment.engine.compiled_scenario import RUSSIA
from experiments.compose import compose
from experiments.settings.reduced import ALL_FIGHT
from experiments.settings.scenario import resolve

PLAIN = {
    **ALL_FIGHT,
    "beliefs.delay_discount": 0.1,
    "rules.russia": "rational",
    "ladder.arm": "full",
    "halting.by_ukraine": 0.0,
    "payoff.collapse": 0.0,
    "reply.harm": 0.0,
    "planning.tail_hours": 48.0,
    "ladder.expanded_attack.loss": 2.0,
}


@pytest.mark.slow
@pytest.mark.parametrize("per_exchange", [0.0, 0.036])
def test_the_advantage_of_persisting_matches_a_direct_calculation(per_exchange):
    """After the last tier is called (72 h) come reviews at 96 and 120 h and the tail: 24 + 24 + 48 h of m - 2 each."""
    earlier_rule = {"response.by_measure": 0}  # test_forecasts.py checks the default against Russia's plan
    settings = PLAIN | earlier_rule | {"reliability": 0.5, "war.per_exchange": per_exchange}
    scenario = resolve("multi-tier", settings=settings)
    russia = compose(scenario, keep_log=False).parties.leaderships[RUSSIA]
    odds = tier_probabilities(scenario.world)
    p, strength = odds.full[2] * 0.9**2, odds.strength  # its deadline is two days after its call
    cost = scenario.world.tiers.punishment[RUSSIA, 2] * strength[2]
    weight = scenario.world.tiers.war_weight[RUSSIA, :, 5]
    forces, strikes = (per_exchange * weight[k] * strength[k] for k in (1, 2))
    war = scenario.world.p.payoff_direct_war
    for m in (2.5, 3.0, 5.0):
        tiers = scenario.world.tiers
        denial = (tiers.denial[RUSSIA] - np.array(tiers.not_in_attack[RUSSIA]))[:3] * strength
        eta = denial.sum() / scenario.world.level["resistance"][5]
        slowed = (denial[0] + denial[1]) / scenario.world.level["resistance"][5]
        after, without = (
            (m - 2.0 + risk * war / 24.0) * -math.expm1(-h * 96.0) / h
            for h, risk in ((eta, forces + strikes), (slowed, forces))
        )
        struck = (1 - strikes) * max(0.0, after) + strikes * war - cost
        assert advantage_of_persisting(russia, 0, m) == pytest.approx(
            p * struck + (1 - p) * without, rel=1e-9
        )


@pytest.mark.slow
def test_the_share_deterred_rises_from_zero_and_is_half_at_the_threshold():
    scenario = resolve("multi-tier")
    assert share_deterred(scenario, 0.0) == 0.0
    shares = [share_deterred(scenario, r / 10) for r in range(11)]
    assert shares == sorted(shares) and shares[-1] > 0.5
    threshold = reliability_threshold(scenario)
    assert threshold is not None
    assert share_deterred(scenario, threshold) == pytest.approx(0.5, abs=1e-3)
    assert f"{threshold:.3f}" in threshold_sentence(scenario, threshold)


def test_the_critical_value_is_where_carrying_on_turns_positive():
    scenario = resolve("multi-tier", settings={"reliability": 0.6, "rules.russia": "rational"})
    russia = compose(scenario, keep_log=False).parties.leaderships[RUSSIA]
    for sector, critical in enumerate(critical_values(scenario)):
        below, above = (advantage_of_persisting(russia, sector, critical * factor) for factor in (0.98, 1.02))
        assert below < 0.0 < above


def test_the_rate_of_tempting_opportunities_is_the_log_normal_tail():
    world = resolve(settings={"opportunities.value_sigma": 0.0}).world
    scale = [s * f for s, f in zip(world.salience, world.force[RUSSIA], strict=True)]
    everything = tempting_rate(world, [0.0] * world.sectors)
    assert tempting_rate(world, [s * 0.99 for s in scale]) == pytest.approx(everything)
    assert tempting_rate(world, [s * 1.01 for s in scale]) == 0.0
    assert tempting_rate(world, [math.inf] * world.sectors) == 0.0


def test_where_there_is_no_tier_there_is_no_threshold():
    scenario = resolve("observe-only")
    assert reliability_threshold(scenario) is None
    assert "no tier" in threshold_sentence(scenario, None)
