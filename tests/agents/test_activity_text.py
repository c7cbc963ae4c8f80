"""What agents say they are doing, compared with what the model does."""

from __future__ import annotations

import copy

import pytest

from agents.coalition import State
from agents.doing import BLOCKED, DECLINES, DELIVERED, IDLE, RENOUNCES, SENDS, VIOLATES, Snapshot
from agents.party import ThirdParty
from environment.choice_words import AGAINST
from environment.errors import BadInput
from environment.log import Event
from environment.model import CeasefireModel
from environment.rules.draws import HOUR
from environment.tables import sectors

ATTACKED = {
    "fixed_parameters": True,
    "script.level": 5,
    "script.window_hours": 1,
    "halting.protected_hours": 110,
    "russia": "persist",
    "days": 8,
}


def course(hours=12, **settings):
    """A scripted attack, at every few hours."""
    model = CeasefireModel(hours_per_step=hours, **{**ATTACKED, **settings})
    while model.running:
        model.step()
        yield model


def answers(**settings):
    """Every activity of a state over such a course."""
    found = set()
    for model in course(**settings):
        snapshot = Snapshot(model)
        found.update(each for state in model.parties.responders for each in snapshot.of(state))
    return found, model


def test_all_agents_say_what_they_do_and_asking_changes_nothing() -> None:
    for model in course(hours=48):
        assert len({agent.doing().who for agent in model.agents}) == 39
    alone = CeasefireModel(**ATTACKED)
    assert alone.run() == model.outcomes() and alone.log == model.log


def test_what_a_state_sends_arrives_when_it_said_with_the_strength_it_reports() -> None:
    found, model = answers(reliability=0.8)
    arrived = {(row.tier, row.time / HOUR): row.x for row in model.log if row.event == Event.RESPONSE_ARRIVED}
    due = [each for each in found if each.what == SENDS and each.until and each.until < model.now / HOUR]
    delivered = [each for each in found if each.what == DELIVERED]
    assert len(due) > 10 and all((each.tier, each.until) in arrived for each in due)
    assert len(delivered) > 10 and all(arrived[each.tier, each.since] == each.strength for each in delivered)


def test_states_are_blocked_by_a_lead_that_declines() -> None:
    found, _ = answers(**{"reliability.usa": 0.0})
    assert {(each.who == "United States", each.what) for each in found if each.tier == 3} == {
        (True, DECLINES),
        (False, BLOCKED),
    }


def test_willing_states_are_blocked_where_the_quorum_fails(tmp_path) -> None:
    (tmp_path / "all.toml").write_text(
        'name = "all"\ntitle = "All"\nsummary = "All or none."\nbinds = ["Russia"]\n[tier_1]\nname = "Support"\n'
        'trigger = "breach"\nopens_hours = 0\ndeadline_hours = 48\nexpected_hours = 36\ncalled = ["coalition"]\n'
        'decision = "quorum"\nquorum = 1.0\npreparation = "pre-agreed"\nrequired_strength = 0.3\n'
        'measures.Russia = ["military_support"]\n'
    )
    found, _ = answers(framework=str(tmp_path / "all.toml"), **{"cohesion.in_step": 0.0})
    assert {each.what for each in found} == {IDLE, DECLINES, BLOCKED}
    assert all("quorum" in each.why for each in found if each.what == BLOCKED)


WITHOUT = {
    AGAINST["will"]: "cohesion_will",
    AGAINST["exposure"]: "cohesion_exposure",
    AGAINST["others"]: "cohesion_solidarity",
    AGAINST["severity"]: "response_severity",
    AGAINST["doubt"]: "response_doubt",
    AGAINST["fatigue"]: "cohesion_fatigue",
    AGAINST["war_risk"]: "response_war_fear",
    AGAINST["us_backing"]: "response_backing",
    "it is disengaged": "us_stance_effect",
}
"""By reason, the weight in a state's record that takes it away."""


def test_each_reason_for_a_refusal_lowered_the_chance_in_the_call_that_the_state_was_shown() -> None:
    named = set()
    cases = [
        {"us.initial_stance": "disengaged", "response.backing": 10.0, "cohesion.in_step": 0.0},
        {
            "cohesion.in_step": 0.0,
            "reliability.usa": 1.0,
            "cohesion.fatigue": 10.0,
            "verification.delay_hours": 2,
        },
        {"script.level": 4, "response.severity_reference": 1.0, "cohesion.in_step": 0.0},
        {"script.level": 4, "response.doubt": 20.0, "cohesion.solidarity": 8.0, "cohesion.in_step": 0.0},
    ]
    for settings in cases:
        twin, seen = CeasefireModel(**{**ATTACKED, **settings}), {}
        for state in twin.parties.responders:

            def honours(call, state=state, seen=seen):
                record = copy.deepcopy(state.record)
                seen[state.name, call.tier + 1, call.hours] = state, record, call
                return State.honours(state, call)

            state.honours = honours
        twin.run()
        found, model = answers(**settings)
        assert twin.log == model.log
        for each in (each for each in found if each.why.startswith("It declines: ")):
            state, record, call = seen[each.who, each.tier, each.since]
            reasons, _, chance = each.why.removeprefix("It declines: ").partition(". ")
            for reason in reasons.split("; "):
                state.model.live.states[state.table][0, state.place] = record
                before = state.probability(call)
                assert chance == f"Its probability of responding was {before:.0%}."
                state.record[WITHOUT[reason]] = 0.0
                assert state.probability(call) > before, (each, reason)
                named.add(reason)
    assert named == set(WITHOUT)


def test_a_leadership_tells_orders_from_fire_that_nobody_ordered() -> None:
    model, said = (
        CeasefireModel(days=40, seed=2, hours_per_step=12, **{"background.flare_up_events": 3}),
        set(),
    )
    words = ("gave the order", "without an order", "chose to retaliate")
    while model.running:
        model.step()
        for party in model.parties.leaderships:
            for each in (each for each in party.activities() if each.what == VIOLATES):
                begins = (row for row in model.log if row.event == Event.VIOLATION_BEGINS)
                source = next(
                    int(r.x)
                    for r in begins
                    if (r.actor, r.time / HOUR, sectors()[r.sector].name)
                    == (party.side, each.since, each.sector)
                )
                assert words[source] in each.why and (model.over or 0 < each.until - model.time <= 24)
                said.add(source)
    assert said == {0, 1, 2}


def test_a_scripted_attack_and_a_renunciation_are_named_as_such() -> None:
    assert next(course()).parties.leaderships[0].doing().why == "The scenario prescribes it."
    model = CeasefireModel(days=40, **{"abrogation.war_value": 1000.0, "readiness.initial": 1.0})
    model.run()
    assert model.parties.leaderships[0].doing().what == RENOUNCES


def test_parties_of_the_user_s_own_get_no_reasons_of_the_shipped_rule() -> None:
    class Envoy(ThirdParty):
        def each_day(self, world, state):
            pass

    model = CeasefireModel(**ATTACKED)
    envoy, state = Envoy(model), model.parties.responders[0]
    state.honours = lambda call: False
    model.run_until(100)
    assert envoy.doing()[:2] == ("Envoy", "takes part")
    assert state.doing()[1:3] == (DECLINES, "It declines. It follows a user-defined decision rule.")


def test_without_a_log_there_is_one_message() -> None:
    with pytest.raises(BadInput, match="keep_log"):
        CeasefireModel(keep_log=False).parties.responders[0].doing()
