"""Neutral states do not fight, a major attack is evident, and a disengaged United States does not lead."""

import pytest

from agents.reasoning.delivery import OPEN_WAR
from agents.reasoning.ladder import ATTACK
from agents.reasoning.reliability import full_probabilities, tier_probabilities
from agents.reasoning.versions_9_to_12.probabilities import fighting_shares
from environment.engine.compiled_scenario import RUSSIA
from environment.log import Event
from environment.narration.choice_words import reason_phrases
from tests.support.plausibility import NEUTRAL, find
from tests.support.scripted_runs import begins, build_model, ceases, escalates, hours, play, scenario_of

SLOW_INQUIRY = {
    "verification__delay_hours": 40.0,
    "verification__success": 0.2,
    "attribution__commission__dispute": 1.0,
    "verification__attack_hours": 6.0,
}
DISENGAGED, CONDITIONAL = 0, 1


def test_r13_neutral_states_support_without_combat_and_say_why():
    def choices(switch):
        run = play(begins(0), ceases(60), response__fights_no_troops=0.0, response__neutrals_fight=switch)
        return {e["actor"]: e for e in find(run.log, "option_chosen", tier=2)}

    before, after = choices(1), choices(0)
    assert {"Austria", "Cyprus", "Ireland", "Malta"} == NEUTRAL
    assert {name for name in after if after[name]["option"] != before[name]["option"]} == NEUTRAL
    for name in NEUTRAL:
        assert (after[name]["option"], reason_phrases(after[name])) == ("support", ["it is neutral"])


def test_russia_expects_less_combat_if_neutral_states_stay_out_of_it():
    fighting, neutral = (scenario_of(settings={"response.neutrals_fight": on}).world for on in (1, 0))
    assert fighting_shares(neutral, RUSSIA)[1] < fighting_shares(fighting, RUSSIA)[1]


@pytest.mark.parametrize(
    ("acts", "hour"),
    [((begins(0),), 6), ((begins(0, level=4), escalates(10)), 16), ((begins(0), ceases(2)), 6)],
    ids=["ordered", "grown from an incursion", "already halted"],
)
def test_r08_a_major_attack_is_attributed_hours_after_it_begins(acts, hour):
    run = play(*acts, verification__attack_evident=1, **SLOW_INQUIRY)
    assert run.times(Event.VERIFIED, actor=RUSSIA) == hours(hour)
    assert not run.find(Event.INCONCLUSIVE)
    slow = play(*acts, verification__attack_evident=0, **SLOW_INQUIRY)
    assert min(slow.times(Event.VERIFIED)) >= hours(28)[0]


def test_r08_an_incursion_still_needs_the_full_inquiry():
    runs = [play(begins(0, level=4), verification__attack_evident=on, **SLOW_INQUIRY) for on in (0, 1)]
    assert runs[0].find(Event.VERIFIED) and runs[0].text == runs[1].text


def test_russia_foresees_that_only_a_major_attack_is_confirmed_at_once():
    settings = {"verification.delay_hours": 60.0, "reliability": 0.9}
    slow, evident = (scenario_of(settings={**settings, "verification.attack_evident": on}) for on in (0, 1))
    assert evident.world.confirmed_in_day[0, ATTACK] == 1.0 > slow.world.confirmed_in_day[0, ATTACK]
    assert (evident.world.confirm_rate[:, :ATTACK] == slow.world.confirm_rate[:, :ATTACK]).all()
    mean_attempt = 60.0 + evident.world.dispute * evident.world.dispute_hours
    assert mean_attempt - evident.world.attack_sooner == pytest.approx(6.0)


@pytest.mark.parametrize(
    ("stance", "switch", "responding"), [("disengaged", 0, 0), ("disengaged", 1, 36), ("conditional", 0, 36)]
)
def test_r27_a_disengaged_united_states_does_not_lead(stance, switch, responding):
    run = play(begins(0), us__initial_stance=stance, us__leads_disengaged=switch)
    chosen = find(run.log, "option_chosen", tier=3)
    assert sum(e["option"] != "decline" for e in chosen) == responding
    if not responding:
        assert [(e["actor"], reason_phrases(e)) for e in chosen] == [("United States", ["it is disengaged"])]
        assert run.find(Event.TIER_DELIVERED, tier=2)  # the coalition's own tier needs no lead


def test_r16_russia_expects_nothing_of_the_last_tier_only_while_the_united_states_is_disengaged():
    def model(switch):
        return build_model(settings={"us.initial_stance": "disengaged", "us.leads_disengaged": switch})

    leading, absent = model(1), model(0)
    promised = tier_probabilities(absent.world)
    assert promised.full == full_probabilities(absent.world)
    assert promised.full[2] == 0.0 < full_probabilities(leading.world)[2]
    in_war = [by_level[OPEN_WAR].chance for by_level in promised.forecasts[2]]
    assert in_war[DISENGAGED] == 0.0 < in_war[CONDITIONAL]

    def expected(run, stance):
        return run.parties.leaderships[RUSSIA].expects(2, 0.0, 1.0, True, stance)

    assert expected(absent, DISENGAGED) == 0.0 < expected(leading, DISENGAGED)
    assert expected(absent, CONDITIONAL) == expected(leading, CONDITIONAL) > 0.0
