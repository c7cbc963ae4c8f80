"""Test users' classes for the coalition states and the United States."""

from __future__ import annotations

import pytest

import ceasefire
from agents.coalition import OwnForces, State
from agents.russia import Russia
from agents.united_states import UnitedStates
from ceasefire import BadInput, CeasefireError, CeasefireModel
from ceasefire.page.request import CeasefireRequest
from environment.log import FIRST_STATE, Event
from experiments.settings.scenario import resolve, without_partners
from tests.support.absent_partners import is_left_to_ukraine

CERTAIN = {"scenario": "certain", "days": 30, "fixed_parameters": True}
"""A run in which all three tiers are called."""


class Refuses(State):
    def honours(self, call):
        return False


class Delegates(State):
    def honours(self, call):
        return super().honours(call)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("coalition", [type("Same", (State,), {}), Delegates])
def test_a_subclass_that_changes_nothing_gives_the_built_in_log(coalition):
    usa = type("SameUSA", (UnitedStates,), {})
    model = ceasefire.build(coalition=coalition, usa=usa, days=90, seed=24)
    assert [len(model.agents_by_type[kind]) for kind in (coalition, usa, OwnForces)] == [35, 1, 1]
    model.run()
    assert model.log == ceasefire.run(days=90, seed=24).rows
    assert any(row.event == Event.OPTION_CHOSEN for row in model.log)


@pytest.mark.slow
def test_a_class_decides_for_its_group_and_may_come_from_a_file():
    one = ceasefire.run(coalition=Refuses, **CERTAIN)
    responded = {row.actor - FIRST_STATE for row in one.rows if row.event == Event.RESPONSE_DECIDED and row.x}
    assert responded == {one.scenario.world.usa, one.scenario.world.ukraine_state}
    assert ceasefire.run(coalition=f"{__file__}:Refuses", **CERTAIN).rows == one.rows
    with pytest.raises(BadInput, match=r"rules\.usa.*mesa"):
        ceasefire.run(usa=f"{__file__}:Refuses", engine="compiled")


def test_a_class_is_stored_only_when_given_and_stays_out_of_the_baselines():
    own = resolve(settings={"rules.usa": f"{__file__}:Refuses", "reliability": 0})
    assert own.values.keys() - resolve().values.keys() == {"rules.usa"} and not is_left_to_ukraine(own)
    assert without_partners(own).digest() == without_partners(resolve()).digest()
    for baseline in ("observe-only", "ukraine-acts"):
        assert Refuses not in CeasefireModel(baseline, usa=Refuses).agent_types


def test_a_partner_of_a_users_class_can_be_changed_and_removed():
    model = CeasefireModel(coalition=Delegates, days=2)
    first, second = model.parties.responders[:2]
    first.reliability = 0.25
    second.remove()
    model.run()
    assert first.record["reliability"][1] == 0.25 and not second.takes_part


@pytest.mark.slow
def test_a_constructor_can_set_the_reliability_or_withdraw():
    class Divided(State):
        def __init__(self, model, index):
            super().__init__(model, index)
            self.reliability = 0.25
            if index == 1:
                self.remove()

    model = CeasefireModel(coalition=Divided, days=2)
    model.run()
    first, second = model.parties.responders[:2]
    assert first.record["reliability"][1] == 0.25 and not second.takes_part


@pytest.mark.parametrize("key", ["rules.coalition", "rules.usa"])
def test_a_request_to_the_web_app_cannot_name_a_file(key):
    with pytest.raises(BadInput, match="allowed: built-in"):
        CeasefireRequest.parse({"settings": {key: f"{__file__}:Refuses"}})


def test_a_class_attribute_that_no_decision_reads_is_refused():
    with pytest.raises(BadInput, match=r"Set self\.reliability in __init__"):
        CeasefireModel(usa=type("Flaky", (UnitedStates,), {"reliability": 0.1}))


@pytest.mark.parametrize(
    ("method", "body", "said"),
    [
        ("honours", None, "it lacks honours"),
        ("honours", lambda *_: None, "honours of Bad to return a whole number"),
        ("fights", lambda *_: "yes", "fights of Bad to return a whole number"),
        ("effort", lambda *_: 2.0, "effort of Bad to return a number from 0 to 1"),
        ("tires", lambda *_: 1 / 0, "tires raised ZeroDivisionError"),
        ("__init__", lambda self: None, "its constructor raised TypeError"),
    ],
)
def test_a_bad_class_or_answer_gets_one_message(method, body, said):
    with pytest.raises(CeasefireError, match=f"coalition: .*{said}"):
        CeasefireModel(coalition=type("Bad", (State,), {method: body}), **CERTAIN).run()


@pytest.mark.slow
def test_a_probability_that_no_decision_calls_gives_a_warning(recwarn):
    class Unwilling(State):
        def probability(self, call):
            return 0.0

    class Deciding(Unwilling):
        def honours(self, call):
            return call.u < self.probability(call)

    CeasefireModel(coalition=Deciding)
    assert not recwarn
    with pytest.warns(UserWarning, match="Override honours"):
        CeasefireModel(coalition=Unwilling)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("habit", "advice"),
    [
        (lambda model, state: model.agents.remove(state), "call its agent's remove"),
        (lambda model, state: State.create_agents(model, 2, state.index), "coalition=YourClass"),
        (lambda model, state: Russia(model), "russia=YourClass"),
    ],
)
def test_a_habit_from_mesa_that_changes_nothing_names_the_route_that_does(habit, advice):
    model = CeasefireModel(days=2, **{"state.GBR.strength": 40})
    britain = model.parties.responders[0]
    with pytest.warns(UserWarning, match=advice):
        habit(model, britain)
        model.run()
    assert (britain.strength, britain.will) == (40, 0.85)


def test_assigning_a_field_that_the_loop_ignores_is_refused():
    britain = CeasefireModel(days=2).parties.responders[0]
    with pytest.raises(BadInput, match="override the agent's decisions"):
        britain.will = 1
    assert britain.will == 0.85


@pytest.mark.parametrize("index", [(), (37,)])
def test_a_state_that_is_not_listed_is_refused(index):
    with pytest.raises(BadInput, match="list of states is fixed"):
        State(CeasefireModel(), *index)
