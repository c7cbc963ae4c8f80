"""Check the agents' descriptions of their activities against the event log."""

from __future__ import annotations

import copy

import pytest

from agents.coalition import State
from agents.doing import BLOCKED, DECLINES, DELIVERED, IDLE, RENOUNCES, SENDS, VIOLATES, Snapshot
from agents.party import ThirdParty
from environment.data.tables import sectors
from environment.errors import BadInput
from environment.log import Event
from environment.model import CeasefireModel
from environment.narration.choice_words import AGAINST
from environment.rules.draws import HOUR

ATTACKED = {
    "fixed_parameters": True,
    "script.level": 5,
    "script.window_hours": 1,
    "halting.protected_hours": 110,
    "russia": "persist",
    "days": 8,
}
RENOUNCED = {"script.level": 0, "russia": "quantal", "abrogation.war_value": 1000.0, "endings.review_days": 1}


def attack_steps(hours=12, **settings):
    """Yield the model after each step of a scripted attack."""
    model = CeasefireModel(hours_per_step=hours, **{**ATTACKED, **settings})
    while model.running:
        model.step()
        yield model


def state_activities(**settings):
    """Return every activity of the responding states during a scripted attack, and the finished model."""
    found = set()
    for model in attack_steps(**settings):
        snapshot = Snapshot(model)
        found.update(each for state in model.parties.responders for each in snapshot.of(state))
    return found, model


@pytest.mark.slow
def test_every_agent_reports_an_activity_without_affecting_the_run() -> None:
    for model in attack_steps(hours=48):
        assert len({agent.doing().who for agent in model.agents}) == 39
    alone = CeasefireModel(**ATTACKED)
    assert alone.run() == model.outcomes() and alone.log == model.log


@pytest.mark.slow
def test_before_the_signature_only_the_partners_wait_for_the_guarantee() -> None:
    late = {"framework.entry.condition": "signature", "entry.signature_day": 30}
    found, _ = state_activities(**late)
    waiting = {each.who for each in found if each.why == "The guarantee is not in force."}
    assert len(waiting) == 36 and sum(each.what == DELIVERED for each in found) == 1


@pytest.mark.slow
def test_reported_arrival_times_and_strengths_match_the_log() -> None:
    found, model = state_activities(reliability=0.8)
    arrived = {(row.tier, row.time / HOUR): row.x for row in model.log if row.event == Event.RESPONSE_ARRIVED}
    [closed] = [
        row.time / HOUR for row in model.log if row.event == Event.CASE_CLOSED
    ]  # nothing arrives later
    due = [each for each in found if each.what == SENDS and each.until and each.until < closed]
    delivered = [each for each in found if each.what == DELIVERED]
    assert len(due) > 10 and all((each.tier, each.until) in arrived for each in due)
    assert len(delivered) > 10 and all(
        round(arrived[each.tier, each.since], 6) == each.strength for each in delivered
    )


def test_states_are_blocked_by_a_lead_that_declines() -> None:
    found, _ = state_activities(**{"reliability.usa": 0.0})
    assert {(each.who == "United States", each.what) for each in found if each.tier == 3} == {
        (True, DECLINES),
        (False, BLOCKED),
    }


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("occasion", [{}, RENOUNCED], ids=["breach", "open war"])
def test_willing_states_are_blocked_where_the_quorum_fails(tmp_path, occasion) -> None:
    (tmp_path / "all.toml").write_text(
        'name = "all"\ntitle = "All"\nsummary = "All or none."\nbinds = ["Russia"]\n[tier_1]\nname = "Support"\n'
        'trigger = "breach"\nopens_hours = 0\ndeadline_hours = 48\nexpected_hours = 36\ncalled = ["coalition"]\n'
        'decision = "quorum"\nquorum = 1.0\npreparation = "pre-agreed"\nrequired_strength = 0.3\n'
        'measures.Russia = ["military_support"]\n',
        "utf-8",
    )
    found, _ = state_activities(framework=str(tmp_path / "all.toml"), **occasion, **{"cohesion.in_step": 0.0})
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
"""For each reason to decline, the field of a state's record that removes the reason when set to zero."""


@pytest.mark.slow
def test_each_stated_reason_to_decline_lowered_the_probability_of_responding() -> None:
    named = set()
    cases = [
        {
            "us.initial_stance": "disengaged",
            "us.leads_disengaged": 1,
            "response.backing": 10.0,
            "cohesion.in_step": 0.0,
        },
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
        found, model = state_activities(**settings)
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


@pytest.mark.slow
def test_activities_distinguish_ordered_unauthorised_and_retaliatory_fire() -> None:
    model, said = (
        CeasefireModel(
            days=40, seed=2, hours_per_step=12, **{"background.flare_up_events": 3, "reply.relief": 50}
        ),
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


@pytest.mark.slow
def test_a_scripted_attack_and_a_renunciation_are_named_as_such() -> None:
    assert next(attack_steps(hours=3)).parties.leaderships[0].doing().why == "The scenario prescribes it."
    model = CeasefireModel(days=61, **{"abrogation.war_value": 1000.0, "readiness.initial": 1.0})
    model.run()
    assert model.parties.leaderships[0].doing().what == RENOUNCES


def test_custom_agents_are_not_given_the_reasons_of_the_built_in_rule() -> None:
    class Envoy(ThirdParty):
        def each_day(self, world, state):
            pass

    model = CeasefireModel(**ATTACKED)
    envoy, state = Envoy(model), model.parties.responders[0]
    state.honours = lambda call: False
    model.run_until(100)
    assert envoy.doing()[:2] == ("Envoy", "takes part")
    assert state.doing()[1:3] == (DECLINES, "It declines. It follows a user-defined decision rule.")


def test_doing_raises_if_no_log_is_kept() -> None:
    with pytest.raises(BadInput, match="keep_log"):
        CeasefireModel(keep_log=False).parties.responders[0].doing()
