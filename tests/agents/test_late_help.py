"""Forces that are too late to halt an attack still count in an open war, and both sides expect that (R21, R29)."""

import pytest
from scipy import stats

from agents.reasoning.choice import belief_mean
from agents.reasoning.reliability import tier_probabilities
from agents.reasoning.versions_9_to_12.expectations import belief_if_waited
from environment.log import Event
from environment.parties import Outlook
from experiments import compiled
from experiments.compose import compose
from experiments.settings.scenario import resolve, without_partners
from experiments.uncertainty.parameter_sets import over_sets
from tests.support.corrections import EARLIER_STRENGTH
from tests.support.scripted_runs import begins, play

WAIT = "beliefs.waits_in_war_hours"
SIX_DAYS = {"response.preagreed_minimum_hours": 144.0, "response.preagreed_mean_hours": 0.0}
SLOW = {"response.preagreed_minimum_hours": 24.0, "response.preagreed_mean_hours": 150.0}
UNHALTED = {"halting.protected_hours": 0.0, "halting.by_ukraine": 0.0, "measures.denial": 0.0}
RENOUNCES = {
    "abrogation.war_value": 1000.0,
    "abrogation.precision": 5.0,
    "endings.review_days": 1.0,
    "rules.russia": "quantal",
}


def russia(settings):
    return compose(resolve(settings=settings)).parties.leaderships[0]


def feared(leader):
    """Return the cost that Russia expects from the response to a war that it starts at full deployment."""
    leader.weighs_war(Outlook(0.0, 1.0, 0.0, 1.0, True, 0.5))
    return -float(leader.record["options"][1])


def test_r21_a_missed_short_wait_counts_only_as_far_as_a_response_could_have_met_it():
    assert belief_if_waited(0.5, 8.0, 1.0, 1.0, 4.0) == pytest.approx(belief_mean(4.0 + 1.0, 4.0 + 3.0))
    assert belief_if_waited(0.5, 8.0, 0.0, 0.0, 100.0) == 0.5
    assert belief_if_waited(0.5, 8.0, 0.25, 1.0, 8.0) == 0.5  # one in eight is what it expected


@pytest.mark.parametrize(("wait", "strength"), [(0.0, 0.0), (143.0, 0.0), (144.0, 1.0)])
def test_a_force_counts_after_a_renunciation_if_it_arrives_within_the_wait(wait, strength):
    open_at_once = {f"framework.tier_{k}.opens_hours": 0 for k in (2, 3)}
    run = play(**SIX_DAYS | RENOUNCES | open_at_once | {WAIT: wait})
    assert run.outcomes["ending"] == "abrogation"
    assert [row.x for row in run.find(Event.WAR_ANSWERED)] == pytest.approx([strength] * 2)


@pytest.mark.parametrize(("wait", "tiers"), [(0.0, []), (49.0, [2]), (97.0, [2, 3])])
def test_forces_that_are_on_their_way_at_a_collapse_join_the_war(wait, tiers):
    """The tiers are called at 24 and 72 hours, so their forces arrive 48 and 96 hours after the collapse."""
    run = play(begins(0), **SIX_DAYS | UNHALTED | {WAIT: wait})
    assert run.outcomes["ending"] == "collapse"
    assert [(row.tier, row.x) for row in run.find(Event.WAR_ANSWERED)] == [(tier, 1.0) for tier in tiers]
    assert run.outcomes["answers"] == len(tiers)


def test_a_force_that_came_before_the_collapse_is_not_counted_again():
    early, late = (play(begins(0), **UNHALTED | {WAIT: wait}) for wait in (0.0, 720.0))
    assert early.outcomes["ending"] == "collapse" and (early.text, early.outcomes) == (
        late.text,
        late.outcomes,
    )


@pytest.mark.slow
def test_the_response_to_war_comes_as_often_as_russia_expects():
    """2,000 runs detect a difference of five percentage points. With the short wait the tiers would rarely come."""
    constant = {"cohesion.fatigue": 0, "us.returns_per_year": 0, "reliability": 0.6, "cohesion.in_step": 0.5}
    settings = SLOW | RENOUNCES | constant | {WAIT: 400.0, "script.level": 0}
    scenario = resolve(scenario="certain", settings=EARLIER_STRENGTH | settings)
    runs = compiled.simulate_many(scenario, 3, range(2000))
    for tier in (2, 3):
        expected = tier_probabilities(scenario.world).at_war[-1][tier - 1][-1]
        came = int((runs[f"remembered_kept_{tier}"] > 0).sum())
        assert expected > 0.2 and stats.binomtest(came, 2000, expected).pvalue > 1e-5


@pytest.mark.slow
@pytest.mark.parametrize("doctrine", ["none", "force"])
@pytest.mark.parametrize("delays", [SLOW, SIX_DAYS])
def test_with_a_long_wait_russia_fears_slow_partners_as_much_as_prompt_ones(delays, doctrine):
    prompt = {"response.preagreed_minimum_hours": 0.0, "response.preagreed_mean_hours": 0.0}
    same = {"doctrine.major": doctrine}
    short, long = (feared(russia(delays | same | {WAIT: wait})) for wait in (0.0, 8760.0))
    assert short < long == pytest.approx(feared(russia(prompt | same)))


def test_partners_who_cannot_be_in_time_lose_no_credit_for_war_by_being_late():
    def loss(settings):
        leader = russia(settings | {WAIT: 720.0})
        before = feared(leader)
        for tier in (1, 2):
            leader.learns(tier, False, 0.0)
        return before - feared(leader)

    assert loss(SIX_DAYS) == 0.0 < loss(SLOW) < 0.2 * loss({})


@pytest.mark.slow
def test_a_longer_wait_lets_slow_partners_prevent_renunciations():
    def renounced(wait):
        scenario = resolve(settings=SLOW | {"reliability": 1.0, WAIT: wait})
        return list(over_sets(compiled.simulate_many, scenario, 1, range(120))["ending"]).count("abrogation")

    assert renounced(0.0) > renounced(720.0)


def test_the_wait_does_not_change_the_baseline():
    assert without_partners(resolve(settings={WAIT: 720.0})).digest() == without_partners(resolve()).digest()
