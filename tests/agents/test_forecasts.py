"""With ``response.by_measure``, the sides expect what the measures would deliver now, times their trust (R16, R21).

``tests/relations/`` checks this on random designs. These are the single cases and the formulas.
"""

import numpy as np
import pytest

from agents.reasoning.arrivals import Responders, Roster, arrival_moments, strength_mixture
from agents.reasoning.belief_view import expected_answer
from agents.reasoning.choice import trust_after
from agents.reasoning.ladder import ATTACK
from agents.us_backing import COMMITTED, CONDITIONAL, DISENGAGED
from analysis.answers.without_effect import scenario_notes
from analysis.evidence.closed_forms import StandaloneRussia, advantage_of_persisting
from analysis.wording.limits import scenario_warnings
from ceasefire.solvers.games.ceasefire_parameters import case_parameters
from environment.errors import BadInput
from environment.log import Event
from environment.parties import COMING, Situation
from environment.rules.draws import HOUR
from environment.rules.tiers import deployed_share
from experiments.compose import compose
from experiments.settings.reduced import reduced
from experiments.settings.scenario import resolve
from experiments.talks.memory import Memory
from experiments.talks.worth import promised_mean
from tests.relations.designs import NO_FORESIGHT, SWITCHES, scenario
from tests.relations.valuations import gain_from_war, russia_in
from tests.support.scripted_runs import begins, ceases, play

FEW = {"coalition_members": "UK,France", "state.USA.takes_part": 0}
NO_REPUTATION = {"beliefs.spillover": 0.0}


def plan(settings=None):
    return scenario({"framework": "multi-tier"} | (settings or {}))


def deterrent(settings, day=200, stance=CONDITIONAL):
    """Return by how much the partners lower Russia's gain from a new war, before it has seen any response."""

    def gain(case):
        return gain_from_war(russia_in(case), day, deployed_share(day, case.world.half_life), True, stance)

    war = NO_FORESIGHT | {"abrogation.war_value": 45}
    return gain(plan(war | {"framework": "ukraine-acts"})) - gain(plan(war | settings))


@pytest.mark.parametrize(
    ("lead", "quorum", "us_place"), [(False, 0.0, 0), (True, 0.0, 1), (False, 0.4, 0), (True, 0.0, -1)]
)
def test_r16_the_moments_are_those_of_the_distribution(lead, quorum, us_place):
    random = np.random.default_rng(1)
    chances, arrivals = (tuple(random.random(6).tolist()) for _ in range(2))
    weights = tuple(random.integers(1, 20, 6).tolist())
    roster = Roster(chances, weights, (0.0, 0.0, 0.3, -0.5, 0.1, 0.9), arrivals, 1.5, lead, quorum)
    responders = Responders(roster, us_place, logistics=0.6, in_step=0.3)
    moments = np.zeros(2)
    for probability, us_strength, others in strength_mixture(responders, us_place):
        strengths = us_strength + 0.6 * np.arange(len(others))
        moments += probability * np.array([others @ strengths, others @ strengths**2])
    assert arrival_moments(responders) == pytest.approx(moments)


def test_r21_trust_is_the_responses_that_came_over_those_that_were_due():
    assert trust_after(1.0, 8.0, 0.0, 0.0) == trust_after(1.0, 8.0, 3.0, 3.0) == 1.0
    assert trust_after(1.0, 8.0, 0.0, 2.0) == 0.8
    assert trust_after(0.5, 8.0, 2.0, 0.0) == 0.75
    assert trust_after(0.0, 8.0, 2.0, 2.0) == 0.0


@pytest.mark.slow
def test_silent_states_do_not_hide_the_united_states():
    silent = {"reliability.coalition": 0}
    assert deterrent(silent) == pytest.approx(deterrent(silent | {"coalition_members": "Estonia"}))
    assert deterrent(silent) > 1.0


@pytest.mark.slow
def test_a_tier_is_as_strong_if_it_asks_an_absent_united_states():
    europe = {"framework": "multi-tier-europe", "state.USA.takes_part": 0}
    asked = europe | {"framework.tier_3.called": ["europe", "usa"]}
    assert deterrent(asked, stance=DISENGAGED) == pytest.approx(deterrent(europe, stance=DISENGAGED))


@pytest.mark.slow
def test_adding_forces_to_a_tier_does_not_weaken_its_strikes_and_sanctions():
    measures = ["sanctions", "coordinated_strikes", "reassurance_force_sea", "military_support"]
    more = [*measures, "reassurance_force_land", "reassurance_force_air", "air_defence_deployment"]
    assert deterrent({"framework.tier_3.measures.Russia": more}, day=30) > deterrent({}, day=30)


@pytest.mark.slow
def test_russia_fears_a_committed_united_states_whatever_its_first_stance():
    first, second = (
        deterrent({"us.initial_stance": each}, stance=COMMITTED) for each in ("disengaged", "committed")
    )
    assert first == pytest.approx(second)
    assert first > deterrent({})


def test_users_agents_and_the_dashboard_see_a_small_coalition():
    model = compose(plan(FEW))
    russia, ukraine = model.parties.leaderships
    assert russia.beliefs.promised.full[1] == 0.0  # it is never a substantial force
    assert min(russia.belief(1, 0.0), russia.expects(1, 0.0, 0.0, True), russia.cost(1)) > 0.1
    assert 0.0 < ukraine.partners(0.0, 1.0, True) < compose(plan()).parties.defender.partners(0.0, 1.0, True)
    assert expected_answer(russia.record, 1, True, 0.0)[0] == russia.beliefs.expected(
        1, 0.0, 1.0, True, level=ATTACK
    )
    model.datacollector.collect(model)
    assert model.datacollector.get_model_vars_dataframe()["belief_2"].iloc[0] == russia.beliefs.mean(1, 0.0)


def after_five_breaches(settings):
    """Return Russia's belief in the second tier after five deep strikes that call it."""
    acts = [act for week in range(5) for act in (begins(168 * week, 3), ceases(168 * week + 80))]
    steady = {"cohesion.fatigue": 0, "cohesion.will_spread": 0, "scenario.days": 35}
    run = play(*acts, **SWITCHES | steady | settings)
    assert len(run.find(Event.TIER_OPENED, tier=2)) == 5
    return run.model.parties.leaderships[0].beliefs.mean(1, run.model.now / HOUR)


@pytest.mark.slow
def test_partners_who_always_come_keep_their_trust_and_those_who_never_do_lose_it():
    assert after_five_breaches({}) == pytest.approx(1.0)
    hidden_failure = {"schedule.a.day": 0, "schedule.a.reliability": 0, "schedule.a.public": 0}
    five_for_five = {
        "beliefs.half_life_days": 1e6,
        "beliefs.strength": 5,
    }  # the prior weighs as much as the failures
    trust = after_five_breaches(hidden_failure | five_for_five | NO_REPUTATION)
    assert trust == pytest.approx(0.5, abs=1e-3)
    assert after_five_breaches(hidden_failure | five_for_five) == pytest.approx(trust / (1 + 5), abs=1e-3)


@pytest.mark.slow
def test_the_closed_form_weighs_the_last_tier_as_russias_plan_does():
    russia = StandaloneRussia(plan({"rules.russia": "rational", "coalition_members": "Estonia"}))
    statuses = (1, 1, COMING, COMING)
    situation = Situation(
        0.0, 3, ATTACK, 6.0, 72.0, 72.0, True, statuses, 1.0, True, 1.0, 1.0, 0.5, attack=72.0
    )
    stop, persist, _ = russia.review_values(situation)
    assert advantage_of_persisting(russia, 3, 6.0) == pytest.approx(persist - stop, rel=1e-9)


@pytest.mark.slow
@pytest.mark.parametrize("settings", [{}, FEW, {"model_version": 13}])
def test_the_talks_scale_the_forecast_by_the_trust_that_russia_would_have(settings):
    case = plan(settings)
    memory = Memory()
    memory.learn(
        case, {"stance_at_end": CONDITIONAL, "partners_came": 0.0, "partners_due": 0.0}, code=0, ended=0
    )
    assert memory.believed() == promised_mean(case) > 0.0

    if memory.spillover:
        memory.came, memory.due = 1.0, 4.0
    else:
        memory.counts = {
            "carried.kept.tier_2": 1.0,
            "carried.failed.tier_2": 6.0,
            "carried.failed.tier_3": 2.0,
        }
    assert memory.believed() < promised_mean(case)
    russia = russia_in(plan(settings | memory.settings()))
    forecasts = russia.beliefs.promised.forecasts
    means = [russia.beliefs.mean(tier, 0.0) * forecasts[tier][-1][0].strength for tier in (1, 2)]
    assert memory.believed() == pytest.approx(np.mean(means))


@pytest.mark.parametrize("setting", [{"response.by_strength": 0}, {"beliefs.enough_of_few": 0.8}])
def test_an_answer_says_that_a_setting_of_the_earlier_rule_has_no_effect(setting):
    (note,) = scenario_notes(plan(setting))
    assert "no effect" in note and "model_version=12" in note
    assert scenario_notes(plan(setting | {"response.by_measure": 0})) == []


def test_the_caveats_of_the_earlier_rule_go_with_it():
    few_asked = {"framework": "multi-tier-europe", "framework.tier_2.called": ["EST"]}
    for by_strength in (0, 1):
        settings = few_asked | {"response.by_strength": by_strength}
        assert scenario_warnings(plan(settings | {"response.by_measure": 0})) != []
        assert scenario_warnings(plan(settings)) == []


@pytest.mark.slow
def test_the_solvers_keep_the_earlier_rule():
    assert case_parameters(plan()) == case_parameters(resolve(settings={"response.by_measure": 0}))
    assert not reduced().world.p.response_by_measure
    with pytest.raises(BadInput, match="only 0 with the exact solver"):
        reduced(settings={"response.by_measure": 1})
