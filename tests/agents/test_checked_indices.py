"""Every public method of an agent refuses an index outside its table, which compiled code would read or write."""

import inspect
import math

import numpy as np
import pytest

from agents.reasoning.belief_view import expected_answer
from ceasefire import BadInput, CeasefireModel
from environment.engine.compiler.kernel import decision
from environment.parties import Call, Outlook, Reply, Situation

OBSERVATIONS = {
    "Situation": Situation(10.0, 0, 1, 1.0, 0.0, 0.0, True, (0, 0, 0, 0), 1.0, True, 1.0, 1.0, 0.5),
    "Reply": Reply(10.0, 0, 1, 0.5, 0, 1.0, 1.0, True, 0.5),
    "Outlook": Outlook(10.0, 1.0, 0.0, 1.0, True, 0.5),
    "Call": Call(10.0, 1, False, 1.0, 0.5, 0.0, 0.0, 0.0, 1.0, 1, 0.0, 0.5),
}
USUAL = {"int": 1, "int | None": 1, "float": 1.0, "bool": True, **OBSERVATIONS}
"""A valid argument for each annotation."""
NO_INDICES = {"own_level"}


def public_methods(model):
    """Yield each method of the agents and their beliefs that takes only usual arguments, with those arguments."""
    russia, ukraine = model.parties.leaderships
    for owner in (russia, ukraine, model.parties.responders[0], russia.beliefs, ukraine.partner_beliefs):
        for name, member in inspect.getmembers_static(type(owner)):
            if name.startswith("_") or not (inspect.isfunction(member) or isinstance(member, decision)):
                continue
            _, *parameters = inspect.signature(member).parameters.values()
            if parameters and all(each.annotation in USUAL for each in parameters):
                yield getattr(owner, name), {each.name: USUAL[each.annotation] for each in parameters}


def is_index(name, value):
    return name == "ramp" or (type(value) is int and name not in NO_INDICES)


def with_one_index(arguments, value):
    """Yield the name of each index among some arguments, and the arguments with another value for it."""
    for name, argument in arguments.items():
        if is_index(name, argument):
            yield name, arguments | {name: value}
        for field in getattr(argument, "_fields", ()):
            if is_index(field, getattr(argument, field)):
                yield field, arguments | {name: argument._replace(**{field: value})}


@pytest.mark.slow
@pytest.mark.parametrize("settings", [{}, {"framework": "observe-only"}, {"model_version": 12}])
def test_every_index_outside_its_table_is_refused_by_name(settings):
    model, refused = CeasefireModel(days=5, **settings), set()
    for method, arguments in public_methods(model):
        for value in (-1, 1000, 10**18, 1.5, math.nan, "1"):
            for name, wrong in with_one_index(arguments, value):
                with pytest.raises(BadInput, match=f"^{name}: "):
                    method(*wrong.values())
                with pytest.raises(BadInput, match=f"^{name}: "):
                    method(**wrong)
                refused.add(method.__name__)
    assert refused >= {"expects", "cost", "learns", "watches", "prospects", "honours", "replies", "partners"}


@pytest.mark.parametrize(("name", "last"), [("tier", 3), ("level", 5), ("stance", 3)])
def test_the_last_index_is_allowed_and_the_next_is_not(name, last):
    russia, _ = CeasefireModel(days=5).parties.leaderships
    usual = {"tier": 2, "hours": 10.0, "ramp": 1.0, "in_force": True}
    assert 0 <= russia.expects(**usual | {name: np.int64(last)}) <= 1
    with pytest.raises(BadInput, match=f"^{name}: .* from 0 to {last}"):
        russia.expects(**usual | {name: last + 1})


def test_the_forecast_from_a_record_checks_its_indices():
    russia, _ = CeasefireModel(days=5).parties.leaderships
    with pytest.raises(BadInput, match=r"^stance: "):
        expected_answer(russia.record, 2, True, 0.0, stance=4)


def test_a_decision_refuses_further_arguments():
    russia, _ = CeasefireModel(days=5).parties.leaderships
    with pytest.raises(TypeError):
        russia.learns(0, True, 1.0, 2.0)
