"""Test adding a third party to one model. Recipe 5 in `test_recipes.py` compiles the same class into every run."""

import copy

import pytest

from ceasefire import BadInput, CeasefireError, CeasefireModel
from examples.mediator import Mediator


def with_mediator(kind=Mediator, replication=0, **settings):
    model = CeasefireModel(days=60, replication=replication)
    return model, kind(model, **settings)


def test_an_inactive_third_party_does_not_change_the_run():
    model, mediator = with_mediator(success=0.0)
    alone = CeasefireModel(days=60)
    assert model.run() == alone.run() and model.log == alone.log
    assert mediator in model.agents and mediator.successes == 0


def test_a_third_party_can_change_the_outcomes():
    model, mediator = with_mediator(success=1.0)
    assert model.run()["recorded_per_day"] < CeasefireModel(days=60).run()["recorded_per_day"]
    assert mediator.successes > 0


def test_a_removed_third_party_no_longer_acts():
    model, mediator = with_mediator(success=1.0)
    mediator.remove()
    assert model.run() == CeasefireModel(days=60).run() and mediator.record["successes"] == 0


class Counting(Mediator):
    def each_day(self, world, state):
        self.seen = [*getattr(self, "seen", []), self.luck]


def test_third_party_draws_differ_by_day_and_are_reproduced_in_a_copy():
    model, party = with_mediator(Counting)
    model.run_for(240)
    twin = copy.deepcopy(model)
    other, stranger = with_mediator(Counting, replication=1)
    for each in (model, twin, other):
        each.run_until(480)
    assert len(set(party.seen)) == 21 and all(0 <= u < 1 for u in party.seen)
    assert twin.third_parties[0].seen == party.seen
    assert not set(stranger.seen) & set(party.seen)


@pytest.mark.parametrize(("settings", "said"), [({"success": 2}, "from 0 to 1"), ({"sucess": 1}, "success")])
def test_a_wrong_setting_gets_one_message_and_adds_no_agent(settings, said):
    model = CeasefireModel(days=1)
    with pytest.raises(BadInput, match=said):
        Mediator(model, **settings)
    assert len(model.agents) == 39


def test_an_error_names_the_third_party_and_its_method():
    class Careless(Mediator):
        def each_day(self, world, state):
            state.tenson = 1.0

    with pytest.raises(CeasefireError, match=r"Careless: each_day raised AttributeError.*tenson"):
        with_mediator(Careless)[0].run()
