"""A level that grows or shrinks with the period is compared only between cases of one period."""

import random

import pytest

import ceasefire
from analysis.formats.answer_table import answer_table
from tests.support.small_sweep import run_here

pytestmark = pytest.mark.slow
SMALL = {"runs": 12, "workers": 1, "figures": False, "progress": False}


@pytest.fixture(autouse=True)
def in_this_process(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)


@pytest.mark.parametrize("seed", range(3))
def test_only_cases_of_one_period_have_a_difference_in_survival(seed):
    rng = random.Random(seed)
    days = dict(zip("abcd", [30, *rng.sample([30, 90, 730], 3)], strict=True))
    cases = {name: {"reliability": rng.uniform(0.1, 0.9), "days": each} for name, each in days.items()}
    results = ceasefire.sweep({"named": {"option": cases}}, **SMALL)
    exhibit = results.answer()
    assert {row[0]: row[2] != "-" for row in exhibit.rows[:4]} == {name: days[name] == 30 for name in days}
    [warning] = [line for line in exhibit.warnings if "different periods" in line]
    assert "30 days for “a”" in warning and "two years for" in warning
    numbers = answer_table(exhibit).dropna(subset=["estimate", "option"])
    changes = numbers[numbers["quantity"].str.contains("change in survival")]
    assert {days[name] for name in changes["option"]} == {30}
    assert "-" not in [row[2] for row in results.about("cost").answer().rows[:4]]


@pytest.mark.parametrize(
    "make",
    [
        lambda: ceasefire.sweep({"days": [30, 730], "reliability": [0.2, 0.9]}, **SMALL),
        lambda: ceasefire.sweep({"days": [30, 730]}, **SMALL),
        lambda: ceasefire.compare(changes={"days": 30}, **SMALL),
        lambda: ceasefire.sweep(
            {"parameters": {"days": [30, 90, 730]}, "figure": {"ranking": "gains"}}, **SMALL
        ),
    ],
    ids=["grid", "sweep", "what-if", "ranking"],
)
def test_changing_the_period_is_not_said_to_change_survival(make):
    result = make()
    exhibit = result.answer()
    assert not any("Changing the simulated period" in line for line in exhibit.results)
    assert any("different periods" in line for line in exhibit.warnings)
    assert len(answer_table(exhibit)) and result.figure_files(["svg"])
