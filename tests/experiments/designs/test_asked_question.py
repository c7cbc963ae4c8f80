"""Check that a study's file has the question that was asked, and that no other quantity inherits it."""

from __future__ import annotations

import tomllib

import pytest

import ceasefire
from experiments.designs.study import load_study, override, parse_study, shipped_studies
from experiments.designs.toml_text import study_toml
from experiments.sweep import compare_study

GRID = {"parameters": {"reliability": [0.2, 0.8]}}
STUDIES = {
    "grid": lambda: parse_study(GRID, "test"),
    "points": lambda: parse_study({"points": [{"reliability": 0.2}, {"reliability": 0.8}]}, "test"),
    "named": lambda: parse_study({"named": {"mood": {"low": {"reliability": 0.2}}}}, "test"),
    "sample": lambda: parse_study(
        {"sample": {"method": "sobol", "size": 4, "keys": {"reliability": [0, 1]}}}, "test"
    ),
    "compare": lambda: compare_study(["multi-tier"]),
    "built-in": lambda: load_study("reliability"),
    "built-in with a quantity": lambda: load_study("deterrence"),
}


def stored(study) -> dict:
    return tomllib.loads(study_toml(study))


@pytest.mark.parametrize("kind", STUDIES)
def test_the_file_names_the_quantity_and_reads_back_unchanged(kind):
    study = override(STUDIES[kind](), "test", quantity="lesser_violations")
    assert " on lesser violations" in stored(study)["question"]
    reopened = parse_study(stored(study), "test")
    assert reopened == study
    assert " on cost" in stored(override(reopened, "test", quantity="cost"))["question"]


@pytest.mark.slow_cases(12)
@pytest.mark.slow
@pytest.mark.parametrize("name", shipped_studies())
def test_a_built_in_study_keeps_its_question(name):
    assert stored(load_study(name))["question"] == load_study(name).question


def test_a_users_own_question_stays():
    study = parse_study(GRID | {"question": "Is it cheap?", "quantity": "cost"}, "test")
    assert stored(study)["question"] == "Is it cheap?"


@pytest.mark.slow
def test_another_quantity_asked_of_a_folder_gets_its_own_question(tmp_path):
    options = {"runs": 8, "days": 30, "workers": 1, "progress": False, "figures": False, "out": tmp_path}
    first = ceasefire.sweep(GRID, quantity="major_attacks", **options)
    assert "major attacks" in tomllib.loads((tmp_path / "study.toml").read_text("utf-8"))["question"]
    assert ceasefire.load(tmp_path).answer().question == first.answer().question
    assert "survival" in ceasefire.load(tmp_path).about("survival").answer().question
    question = (
        ceasefire.sweep(tmp_path / "study.toml", quantity="cost", resume=True, **options).answer().question
    )
    assert "cost" in question and "attacks" not in question
