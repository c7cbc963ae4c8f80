"""With ``tripwire.in_war``, a renunciation hits a force on the contact line as a major attack does (R18, R29)."""

from __future__ import annotations

import pytest

from environment.log import Event
from environment.narration.sentences import every_event
from environment.parties import Outlook
from experiments.compose import compose
from experiments.settings.scenario import resolve
from tests.support.corrections import change, survival_by_block
from tests.support.scripted_runs import NO_BACKGROUND, begins, play, simulate

SPARED = {"tripwire.in_war": 0}
RISK = {"war.per_exchange": 0.04, "tripwire.war_weight": 2.0, "tripwire.cost": 3.0}
RENOUNCED_ON_DAY_30 = RISK | NO_BACKGROUND | {
    "abrogation.war_value": 1000, "endings.review_phase": 0, "endings.review_days": 30, "reliability": 0,
    "opportunities.russia_per_day": 0, "opportunities.ukraine_per_day": 0, "payoff.discount_per_year": 0,
    "framework.deployment.half_life_days": 30,
}  # fmt: skip
"""Half of the force is deployed when Russia renounces, and no tier responds."""


def test_a_renunciation_hits_the_deployed_part_of_the_force():
    spared, hit = (simulate("forward-tripwire", RENOUNCED_ON_DAY_30 | each) for each in (SPARED, {}))
    (row,) = hit.find(Event.TRIPWIRE_HIT)
    assert (row.x, row.y, row.z) == pytest.approx((0.0, 0.04 * 2.0 * 0.5, 0.5))
    assert hit.outcomes["utility_russia"] == pytest.approx(spared.outcomes["utility_russia"] - 3.0 * 0.5)
    assert hit.outcomes["war_risk"] == pytest.approx(0.04) and spared.outcomes["war_risk"] == 0
    assert not spared.find(Event.TRIPWIRE_HIT)
    [(_, line)] = every_event([row])
    assert "50% deployed, exchanges fire with Russian forces (risk of direct war 4.0%)" in line


def test_the_exchange_can_become_a_direct_war():
    run = simulate("forward-tripwire", RENOUNCED_ON_DAY_30 | {"war.per_exchange": 1.0})
    assert run.outcomes["war_after"] and run.outcomes["ending"] == "abrogation"
    [(_, line)] = every_event(run.find(Event.TRIPWIRE_HIT))
    assert "and it becomes direct war" in line


def test_a_force_behind_the_line_is_not_hit():
    assert (
        simulate("multi-tier", RENOUNCED_ON_DAY_30 | SPARED).rows
        == simulate("multi-tier", RENOUNCED_ON_DAY_30).rows
    )


def test_a_major_attack_that_ends_the_cease_fire_hits_the_force_only_once():
    run = play(
        begins(0), framework="forward-tripwire", tripwire__in_war=1, halting__protected_hours=0,
        halting__by_ukraine=0, measures__denial=0, tripwire__denial=0, endings__collapse_hours=48,
    )  # fmt: skip
    assert run.outcomes["ending"] == "collapse"
    assert len(run.find(Event.EXCHANGE, tier=-1)) == 1 and not run.find(Event.TRIPWIRE_HIT)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("to_war", [1, 0])
def test_russia_expects_the_cost_and_the_risk_of_hitting_the_force(to_war):
    """If nobody responds to a war, the force is not hit either."""

    def advantage(option):
        settings = (
            RISK | option | {"payoff.peace_ends": 0, "payoff.direct_war": -400, "response.to_war": to_war}
        )
        russia = compose(resolve("forward-tripwire", settings=settings)).parties.leaderships[0]
        russia.weighs_war(Outlook(720.0, 1.0, 0.0, 0.5, True, 0.5))
        return russia.record["options"][1]

    assert advantage(SPARED) - advantage({}) == pytest.approx(to_war * 0.5 * (3.0 + 0.04 * 2.0 * 400))


def effect_on_survival(half_life, runs):
    settings = {"framework.deployment.half_life_days": half_life}
    without, with_option = (resolve("forward-tripwire", settings=settings | each) for each in (SPARED, {}))
    return change(survival_by_block(with_option, runs, 2), survival_by_block(without, runs, 2))


@pytest.mark.slow
def test_a_force_that_is_there_at_once_raises_survival():
    gain, error = effect_on_survival(0, 200)
    assert gain > 3 * error


@pytest.mark.long
def test_a_force_that_deploys_slowly_lowers_survival():
    gain, error = effect_on_survival(180, 1600)
    assert gain < -3 * error
