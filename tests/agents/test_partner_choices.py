"""Partners decline, support without combat or send combat forces, within their pledges (R13, R17, R18)."""

from collections import Counter

import pytest

from agents.coalition import State
from environment import parameters
from environment.data import tables
from environment.log import Event, record
from environment.narration.sentences import main_events
from environment.parties import Call
from experiments import compiled
from experiments.settings.scenario import resolve
from tests.support.scripted_runs import DENIAL, begins, build_model, ceases, intervene, play, sees

NO_TROOPS = {state.name for state in tables.states() if state.rules_out_troops}
NEUTRAL = {state.name for state in tables.states() if state.neutral}


def chosen(run, tier):
    return {e["actor"]: e for e in map(record, run.find(Event.OPTION_CHOSEN, tier=tier))}


def reference_call(**changes):
    return Call(0.0, 1, False, 1.0, 0.4, 0.0, 0.0, 0.0, 0.5, 1, 0.0, 0.0, force=True)._replace(**changes)


def state_named(name, **settings):
    model = build_model(settings={"cohesion.will": 0.0, "cohesion.exposure": 0.0, **settings})
    return next(state for state in model.parties.responders if state.name == name)


@pytest.mark.parametrize(("name", "fights"), [("France", 0.8), ("United States", 0.6), ("Poland", 0.0)])
def test_in_the_reference_case_the_options_have_the_stated_probabilities(name, fights):
    state, call = state_named(name), reference_call()
    assert state.probability(call) == pytest.approx(0.41) and state.force_probability(call) == pytest.approx(
        fights
    )
    uniforms = [(k + 0.5) / 100 for k in range(100)]
    assert sum(state.fights(call._replace(u=u)) for u in uniforms) == round(100 * fights)


def test_the_united_states_and_the_coalition_share_one_default_reliability():
    assert parameters.schema()["reliability.usa"].value == parameters.schema()["reliability.coalition"].value
    assert resolve(settings={"reliability": 0.41}).digest() == resolve().digest()


def test_force_is_likelier_against_a_severe_breach_and_less_likely_when_it_risks_war():
    state = state_named("France")
    risky, usual, severe = (
        state.force_probability(reference_call(**each)) for each in ({"risk": 0.2}, {}, {"severity": 1.0})
    )
    assert risky < usual < severe
    assert state.force_probability(reference_call(risk=0.2, automatic=True)) == pytest.approx(usual)


def test_a_state_that_cannot_fight_does_not_decline_for_fear_of_war():
    poland, france, risky = state_named("Poland"), state_named("France"), reference_call(risk=0.2)
    assert france.probability(risky) < poland.probability(risky) == pytest.approx(0.41)


def test_states_that_rule_out_troops_support_and_say_why():
    options = chosen(play(begins(0), ceases(60), response__fights_no_troops=0.0), 2)
    assert len(NO_TROOPS) == 11 and len(options) == 35
    for name, event in options.items():
        assert event["option"] == ("support" if name in NO_TROOPS | NEUTRAL else "force")
        assert (event["reasons"] == ["pledge"]) == (name in NO_TROOPS)


def test_nobody_uses_force_at_tier_3_unless_the_united_states_does():
    runs = [play(begins(0), ceases(130), response__fights_usa=each) for each in (0.0, 1.0)]
    held_back, escalated = (chosen(run, 3) for run in runs)
    assert {e["option"] for e in held_back.values()} == {"support"} and held_back["France"]["reasons"] == [
        "lead"
    ]
    assert {e["option"] for e in escalated.values()} == {"force"}
    assert [bool(run.find(Event.EXCHANGE, tier=3)) for run in runs] == [False, True]
    assert [(run.outcomes["us_support"], run.outcomes["us_force"]) for run in runs] == [(1, 0), (0, 1)]


def test_support_brings_only_the_measures_without_combat():
    found = []
    for fights in (0.0, 1.0):
        look = sees(30, lambda model: found.append(intervene(model, DENIAL)))
        run = play(begins(0), look, ceases(40), response__fights=fights, response__fights_no_troops=fights)
        found.append(run.outcomes["utility_russia"])
    denial, utility = found[2] - found[0], found[1] - found[3]
    values = resolve().values
    for difference, field in ((denial, "denial"), (utility, "punishment")):
        combat = sum(values[f"measures.reassurance_force_{where}.{field}"] for where in ("air", "land"))
        assert difference == pytest.approx(combat)


def test_outcomes_count_the_logged_choices():
    rows, outcomes = compiled.run(resolve(settings={"violator": "strongly", "reliability": 0.7}), 1, 2)
    events = [record(row) for row in rows if row.event == Event.OPTION_CHOSEN and row.case >= 0]
    counts = Counter(event["option"] for event in events)
    assert len(counts) == 3 and counts == {option: outcomes[f"choices_{option}"] for option in counts}
    assert counts["support"] + counts["force"] == outcomes["commitments_kept"]


def test_the_story_names_who_uses_force_and_why_others_decline():
    settings = {"reliability": 0.5, "us__initial_stance": "disengaged", "us__returns_per_year": 0.0}
    run = play(begins(0), ceases(60), cohesion__in_step=0.0, **settings)
    line = next(
        line for _, line in main_events(run.rows, run.model.world) if "partners respond at tier 2" in line
    )
    assert "sending combat forces: " in line and "the United States gives little backing" in line


@pytest.mark.slow
def test_the_story_counts_as_responding_only_those_whom_no_quorum_blocks():
    scenario = resolve("collective-defence", settings={"violator": "strongly"})
    kinds = Counter()
    for replication in range(40):
        rows, _ = compiled.run(scenario, 1, replication)
        events = [record(row) for row in rows if row.event == Event.RESPONSE_ARRIVED]
        arrived = {event["case"] for event in events if event["tier"] == 2}
        repeated = {row.case for row in rows if row.event == Event.TIER_CALLED_AGAIN}
        for event, line in main_events(rows, scenario.world):
            if "partners respond" in line and event["case"] and event["case"] not in repeated:
                is_blocked = "too few for the quorum" in line
                assert not is_blocked or "] 0 of " in line
                kinds[is_blocked, event["case"] in arrived] += 1
    assert kinds[True, True] == 0 and kinds[True, False] > 5
    assert kinds[False, True] > kinds[False, False]  # a case or the cease-fire can end before any arrival


@pytest.mark.slow
def test_a_subclass_can_choose_support_and_one_that_delegates_writes_the_same_log():
    def log(fights):
        model = build_model(settings={"violator": "strongly", "scenario.days": 120}, replication=1)
        if fights:
            for state in model.parties.responders:
                state.fights = lambda call, state=state: fights(state, call)
        outcomes = model.run()
        return model.log, outcomes["choices_force"]

    built_in = log(None)
    assert log(State.fights) == built_in and built_in[1] > 0
    assert log(lambda state, call: False)[1] == 0
