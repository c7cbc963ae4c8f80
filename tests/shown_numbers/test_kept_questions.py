"""A folder keeps the question and the cases that it was made for."""

import shlex

import pandas as pd
import pytest

import ceasefire
from analysis.formats.answer_table import case_table
from tests.shown_numbers import reading
from tests.shown_numbers.invented_runs import invented_model
from tests.support.command_line import printed

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unrendered")]

TWO = {"reliability": [0.2, 0.9]}
QUIET = {"workers": 1, "progress": False, "figures": False}


@pytest.fixture(autouse=True)
def _invented_in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with invented_model():
        yield


def answer_files(folder):
    return [(folder / name).read_bytes() for name in ("answer.md", "answer.csv")]


def test_a_why_folder_keeps_its_question_and_its_explanation():
    results = ceasefire.sweep(TWO, runs=80, out="mine", fixed_parameters=True, **QUIET)
    why = results.why("major_attacks", "Ukraine alone", where=TWO, runs=80, progress=False)
    explanation = answer_files(why.folder)
    opened = ceasefire.load(why.folder)
    assert opened.displayed().question == why.displayed().question
    assert opened.quantity_answer.tidy()["estimate"][0] == pytest.approx(9.3 - 3 * 0.87)
    assert printed("effects", str(why.folder)).strip() == str(opened)
    command = opened.answer().advice[0].partition("run `ceasefire ")[2].removesuffix("`.")
    assert printed(*shlex.split(command)).startswith(str(why))
    for runs in (80, 84):
        ceasefire.sweep(why.folder / "study.toml", out=why.folder, resume=True, runs=runs, **QUIET)
        assert answer_files(why.folder) == explanation
    printed("verify", str(why.folder))


def test_a_sweep_of_several_quantities_has_the_exhibit_and_panels_of_effects():
    study = {"parameters": TWO, "quantity": "major_attacks", "answer": {"also": ["cost"]}}
    results = ceasefire.sweep(study, baseline="Ukraine alone", runs=80, out="mine", **QUIET)
    options = "--quantity major_attacks --quantity cost --baseline ukraine-alone"
    assert printed("effects", "mine", *options.split()).startswith(str(results))
    points = [number.value for number in reading.in_chart(results.plot().figure)]
    assert points == pytest.approx([-2 * 0.87, -5.5 * 0.87, 2 * 210, 5.5 * 210])
    tidy = results.tidy().query("reliability == 0.2").set_index("quantity")["estimate"]
    assert tidy[["cost", "cost_vs_ukraine_alone"]].tolist() == pytest.approx([630, 420])
    assert "change in the cost of all responses" in {*pd.read_csv("mine/answer.csv")["quantity"]}


def test_a_further_quantity_that_the_runs_or_the_baseline_do_not_allow_spoils_no_answer():
    study = {
        "parameters": TWO,
        "quantity": "cost",
        "answer": {"also": ["wrong_findings", "survival_ukraine_alone"]},
    }
    results = ceasefire.sweep(study, baseline="Ukraine alone", runs=80, **QUIET)
    assert results.quantity_answer.tidy()["estimate"].tolist() == pytest.approx([420, 1155, 0.377, 0.377])
    assert any("no estimate" in note and "wrong side" in note for note in results.answer().notes)


def test_two_frameworks_of_one_name_keep_their_own_numbers(tmp_path):
    plan = ceasefire.Framework.load("plan")
    drafts = {hours: plan.replace(name="draft", tier_2={"deadline_hours": hours}) for hours in (50, 60)}
    files = [draft.save(tmp_path / f"{hours}.toml") for hours, draft in drafts.items()]
    options = {"quantity": "cost", "runs": 80, "fixed_parameters": True, "out": "mine"}
    what_if = ceasefire.compare(*files, changes={"reliability": 0.8}, **options, **QUIET)
    sheet = case_table(what_if.answer()).query("framework == 'draft' and case == 'after'")
    assert sheet["cost of all responses (deliveries a year)"].tolist() == pytest.approx([1050, 1260])
    after = what_if.tidy("cost").query("case == 'after'").set_index("framework_number")["estimate"]
    assert after.to_dict() == pytest.approx({1: 1050, 2: 1260})
    assert what_if.summary().filter(regex="cost_after$").iloc[0].tolist() == pytest.approx([1050, 1260])
    assert what_if.results.survival()["arm"].nunique() == 3
