"""Test stepping the Mesa model, inspecting it in mid-run, and loading custom agents from files."""

from __future__ import annotations

import doctest

import pytest

from environment import model as model_module
from environment.engine.agenda import EventKind
from environment.errors import BadInput, CeasefireError
from environment.log import Event
from environment.model import CeasefireModel
from environment.rules.draws import HOUR
from experiments.compose import compose
from experiments.settings.scenario import resolve
from tests.support.scripted_runs import run_to_end

DAYS = 60


def model(**settings: object) -> CeasefireModel:
    return compose(resolve("multi-tier", settings=dict(settings), days=DAYS), 2, 0)


@pytest.fixture(scope="module")
def whole():
    return run_to_end(model()).rows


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


def test_a_scheduled_mesa_event_sees_the_state_at_its_time(whole):
    run, seen = model(), list[int]()

    def look() -> None:
        seen.append(len(run.log))

    run.schedule_event(look, at=30.5)
    run.schedule_event(look, at=200.0)
    run.run()
    assert seen == [sum(row.time <= hour * HOUR for row in whole) for hour in (30.5, 200.0)]
    assert run.log == whole


def test_the_agenda_reports_the_next_events():
    run = model()
    run.run_until(100.0)
    due = run.agenda.next_time()
    assert due is not None and due > 100 * HOUR
    (day,) = run.agenda.waiting(EventKind.DAY)
    assert day.time == 120 * HOUR
    run.run_until(due / HOUR)
    assert run.now == due


PARTY = """
from agents.russia import Russia
from experiments.compose import compose
from experiments.settings.scenario import resolve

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
    """Return a factory of models whose Russia is a class from `PARTY` that makes the given decisions."""

    def made(name="Own", order="1", review="0", **settings):
        (tmp_path / "party.py").write_text(PARTY.format(order=order, review=review), "utf-8")
        return model(**{"rules.russia": f"{tmp_path / 'party.py'}:{name}"}, **settings)

    return made


def test_a_party_in_plain_python_runs_and_decides(own):
    run = run_to_end(own(**{"truce.restraint": 0}))
    chosen = [row.level for row in run.find(Event.OPPORTUNITY, actor=0)]
    assert len(chosen) > 10 and set(chosen) == {1}
    assert {row.x for row in run.find(Event.REVIEW, actor=0)} == {0}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("name", ["Stranger", "Nobody", "not_a_class"])
def test_a_class_that_lacks_the_agent_protocol_is_rejected(own, name):
    with pytest.raises(BadInput) as caught:
        own(name)
    assert caught.value.field == "rules.russia"


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "text", [None, "class Broken(:", "raise ValueError('no')", "import sys; sys.exit(3)"]
)
def test_a_file_that_is_not_there_or_cannot_be_imported_is_bad_input(tmp_path, text):
    if text:
        (tmp_path / "broken.py").write_text(text, "utf-8")
    with pytest.raises(BadInput) as caught:
        model(**{"rules.ukraine": f"{tmp_path / 'broken.py'}:Broken"})
    assert caught.value.field == "rules.ukraine"


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("answers", "error", "said"),
    [
        ({"order": "1 // 0"}, CeasefireError, "at_opportunity raised ZeroDivisionError"),
        ({"order": "7"}, BadInput, "whole number from 0 to 5"),
        ({"order": "'shelling'"}, BadInput, "whole number from 0 to 5"),
        ({"review": "None"}, BadInput, "at_review"),
    ],
)
def test_an_error_in_a_custom_agent_ends_the_run_with_a_one_line_message(own, answers, error, said):
    run = own(**answers)
    with pytest.raises(error, match=said) as caught:
        run.run()
    assert "\n" not in str(caught.value)
    with pytest.raises(CeasefireError):  # a failed run cannot be continued
        run.run_until(24.0 * DAYS + 1.0)


def test_an_interruption_reaches_the_caller_through_the_loop(own):
    with pytest.raises(KeyboardInterrupt):
        own(order="interrupt()").run()


@pytest.mark.slow
def test_a_custom_agent_can_run_a_nested_simulation(own, whole):
    run = run_to_end(own("Imagines"))
    assert run.rows == whole and run.find(Event.OPPORTUNITY)


@pytest.mark.slow
def test_docstring_examples_of_the_model_run():
    result = doctest.testmod(model_module)
    assert result.attempted > 10 and not result.failed
