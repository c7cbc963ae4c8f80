"""The Mesa model around the event loop: stepping, looking in the midst, and parties written by a user."""

from __future__ import annotations

import doctest

import pytest

from environment import model as model_module
from environment.agenda import EventKind
from environment.errors import BadInput, CeasefireError
from environment.log import Event
from environment.model import CeasefireModel
from environment.rules.draws import HOUR
from experiments.compose import compose
from experiments.scenario import resolve
from tests.support.scripted_runs import run_to_end

DAYS = 60


def model(**settings: object) -> CeasefireModel:
    return compose(resolve("multi-tier", settings=dict(settings), days=DAYS), 2, 0)


@pytest.fixture(scope="module")
def whole():
    return run_to_end(model()).rows


# -- going on ----------------------------------------------------------------------------------------


def test_a_run_is_the_same_in_pieces_of_any_length(whole):
    pieces = model()
    for hour in (0.5, 7.25, 24.0, 24.0 + 1 / 3, 500.0, 24.0 * DAYS):
        pieces.run_until(hour)
        assert pieces.log == [row for row in whole if row.time <= hour * HOUR]
    assert pieces.over and not pieces.running


def test_a_step_is_an_hour_with_and_without_the_heartbeat(whole):
    for heartbeat in (False, True):
        run = compose(resolve("multi-tier", days=DAYS), 2, 0, heartbeat=heartbeat)
        for _ in range(100):
            run.step()
        assert run.time == 100.0
        assert run.log == [row for row in whole if row.time <= 100 * HOUR]


def test_an_event_of_mesa_s_own_sees_the_world_of_its_hour(whole):
    run, seen = model(), list[int]()

    def look() -> None:
        seen.append(len(run.log))

    run.schedule_event(look, at=30.5)
    run.schedule_event(look, at=200.0)
    run.run()
    assert seen == [sum(row.time <= hour * HOUR for row in whole) for hour in (30.5, 200.0)]
    assert run.log == whole


def test_what_is_to_come_is_listed_in_order_and_happens_next():
    run = model()
    run.run_until(100.0)
    due = run.agenda.next_time()
    assert due is not None and due > 100 * HOUR
    (day,) = run.agenda.waiting(EventKind.DAY)
    assert day.time == 120 * HOUR
    run.run_until(due / HOUR)
    assert run.now == due


# -- parties written by a user -----------------------------------------------------------------------

PARTY = """
from agents.russia import Russia
from experiments.compose import compose
from experiments.scenario import resolve

not_a_class = 3

class Stranger:
    def at_opportunity(self, situation):
        return 1

def interrupt():
    raise KeyboardInterrupt

class Own(Russia):
    def at_opportunity(self, situation):
        return {order}

    def at_review(self, situation):
        return {review}

class Imagines(Russia):
    def at_opportunity(self, situation):
        assert compose(resolve("none", days=2), 1, 0).run()["days_survived"] > 0
        return super().at_opportunity(situation)
"""


@pytest.fixture
def own(tmp_path):
    """A model whose Russia is a class of that file, with these answers."""

    def made(name="Own", order="1", review="0", **settings):
        (tmp_path / "party.py").write_text(PARTY.format(order=order, review=review))
        return model(**{"rules.russia": f"{tmp_path / 'party.py'}:{name}"}, **settings)

    return made


def test_a_party_in_plain_python_runs_and_decides(own):
    run = run_to_end(own(**{"truce.restraint": 0}))
    chosen = [row.level for row in run.find(Event.OPPORTUNITY, actor=0)]
    assert len(chosen) > 10 and set(chosen) == {1}
    assert {row.x for row in run.find(Event.REVIEW, actor=0)} == {0}


@pytest.mark.parametrize("name", ["Stranger", "Nobody", "not_a_class"])
def test_a_class_that_does_not_keep_the_contract_is_bad_input(own, name):
    with pytest.raises(BadInput) as caught:
        own(name)
    assert caught.value.field == "rules.russia"


@pytest.mark.parametrize(
    "text", [None, "class Broken(:", "raise ValueError('no')", "import sys; sys.exit(3)"]
)
def test_a_file_that_is_not_there_or_cannot_be_imported_is_bad_input(tmp_path, text):
    if text:
        (tmp_path / "broken.py").write_text(text)
    with pytest.raises(BadInput) as caught:
        model(**{"rules.ukraine": f"{tmp_path / 'broken.py'}:Broken"})
    assert caught.value.field == "rules.ukraine"


@pytest.mark.parametrize(
    ("answers", "error", "said"),
    [
        ({"order": "1 // 0"}, CeasefireError, "at_opportunity raised ZeroDivisionError"),
        ({"order": "7"}, BadInput, "whole number from 0 to 5"),
        ({"order": "'shelling'"}, BadInput, "whole number from 0 to 5"),
        ({"review": "None"}, BadInput, "at_review"),
    ],
)
def test_a_party_s_fault_ends_the_run_with_one_line(own, answers, error, said):
    run = own(**answers)
    with pytest.raises(error, match=said) as caught:
        run.run()
    assert "\n" not in str(caught.value)
    with pytest.raises(CeasefireError):  # it is not taken up again as if nothing had been
        run.run_until(24.0 * DAYS + 1.0)


def test_an_interruption_reaches_the_caller_through_the_loop(own):
    with pytest.raises(KeyboardInterrupt):
        own(order="interrupt()").run()


def test_a_party_may_run_a_cease_fire_of_its_own(own, whole):
    run = run_to_end(own("Imagines"))
    assert run.rows == whole and run.find(Event.OPPORTUNITY)


def test_docstring_examples_of_the_model_run():
    result = doctest.testmod(model_module)
    assert result.attempted > 10 and not result.failed
