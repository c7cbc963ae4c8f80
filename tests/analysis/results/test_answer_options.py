"""A study's table ``[answer]``, and estimates of one design point against another."""

import tomllib

import pytest

import ceasefire
from environment.engine.sources import ROOT
from environment.errors import BadInput
from experiments.designs.study import load_study, parse_study
from tests.support.exhibits import number_in

GRID = {"parameters": {"reliability": [0.9, 0.1, 0.5]}, "quantity": "cost"}
ANSWER = {"reference": "reliability", "also": ["wrong_findings", "cost"], "note": "A caveat of my own."}
SIZE = {"runs": 8, "days": 60, "workers": 1}


@pytest.fixture(scope="module")
def results(tmp_path_factory):
    return ceasefire.sweep(GRID | {"answer": ANSWER}, out=tmp_path_factory.mktemp("answer") / "out", **SIZE)


@pytest.mark.slow
def test_a_stored_study_keeps_its_reference_its_further_quantities_and_its_note(results):
    opened = ceasefire.Results(results.folder)
    answer, wrong = opened.answer(), [opened.estimate("wrong_findings", point).value for point in range(3)]
    rows = answer.rows[max(position for position, row in enumerate(answer.rows) if row[0]) :]
    assert [row[1] for row in rows] == ["90%", "10%", "50%", "Ukraine alone", "monitoring only"]
    assert [number_in(row[2]) for row in rows[:3]] == pytest.approx(wrong, abs=0.51)
    assert opened.tidy().query("quantity == 'wrong_findings'")["estimate"].tolist() == pytest.approx(wrong)
    assert opened.about("cost").main_effects()["start"].tolist() == [0.9]
    assert ANSWER["note"] in answer.notes and ANSWER["note"] in opened.caption()


@pytest.mark.slow
def test_a_point_is_compared_with_another_by_difference_or_by_relative_change(results):
    before, after = (results.estimate("intensity", point).value for point in (0, 1))
    assert before != after
    assert results.estimate("intensity", 1, versus=0).value == pytest.approx(after - before)
    assert results.estimate("intensity-change", 1, versus=0).value == pytest.approx(after / before - 1)
    for quantity, other in (("intensity", 3), ("prevented", 0)):
        with pytest.raises(BadInput, match=r"^versus"):
            results.estimate(quantity, 1, versus=other)


@pytest.mark.slow
def test_an_unknown_further_quantity_is_refused_before_any_run(tmp_path):
    with pytest.raises(BadInput, match="survivl"):
        ceasefire.sweep(GRID | {"answer": {"also": ["survivl"]}}, out=tmp_path / "out", **SIZE)
    assert not (tmp_path / "out").exists()


@pytest.mark.parametrize(
    ("fields", "named"),
    [
        ({"answer": {"reference": "bad_faith"}}, "answer.reference"),
        ({"answer": {"notes": "A caveat."}}, "answer.notes"),
        ({"answer": ANSWER, "quantity": None}, "answer"),
        ({"answer": ANSWER, "target": {"survival": 0.7}}, "answer"),
    ],
)
def test_options_that_the_answer_could_not_follow_are_refused(fields, named):
    with pytest.raises(BadInput) as refusal:
        parse_study(GRID | fields, "study")
    assert refusal.value.field == named


def test_a_reference_may_have_its_plain_name():
    fields = {"parameters": {"bad_faith": [0.0, 0.5]}, "answer": {"reference": "bad_faith"}}
    study = parse_study(GRID | fields, "study")
    assert study.answer and study.answer.reference in study.varied()


def test_the_monitoring_study_has_the_settings_of_the_scenario_without_wear():
    scenario = tomllib.loads((ROOT / "experiments/scenarios/no-wear-or-growth.toml").read_text("utf-8"))
    assert load_study("monitoring").named["assumptions"]["no wear or growth"] == scenario["set"]
