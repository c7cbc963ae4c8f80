"""No sentence claims a rise, a fall or a difference between two numbers that read the same."""

from __future__ import annotations

from types import SimpleNamespace

import pandas as pd
import pytest

from analysis.answers.changes import ChangeResults
from analysis.documents.effect_summary import _effect_sentence
from analysis.one_run.shortfall import share_below
from analysis.results import Results
from page import texts
from solvers.design.wording import gains
from tests.support.invented_results import exact_sweep


@pytest.mark.parametrize(
    ("chances", "words"),
    [
        ((0.96, 0.98), "rises from 96% to 98% as"),
        ((0.996, 0.998), "changes by only +0.2 percentage points (from 99.6% to 99.8%) as"),
        ((0.9712, 0.9708), "changes by only -0.04 percentage points (from 97.12% to 97.08%) as"),
        (
            (0.997, 0.999, 0.996),
            "is >99%, and the difference between the settings is only +0.3 percentage points",
        ),
        ((0.999991, 0.999999), "is >99%, and the settings are level"),
    ],
)
def test_a_sweep_shows_the_decimals_in_which_survival_differs(chances, words):
    assert f"30-day survival {words}" in exact_sweep(*chances).answer().sentences[0]


def test_an_effect_that_rounds_to_zero_is_neither_a_rise_nor_a_fall():
    table = pd.DataFrame({"effect": [0.002], "low": [0.001], "high": [0.003]})
    assert "changes by only -0.2%" in _effect_sentence(exact_sweep(0.9, 0.95), table, "violence")
    assert "falls by 20%" in _effect_sentence(exact_sweep(0.9, 0.95), 100 * table, "violence")


@pytest.mark.parametrize(
    ("violence", "words"),
    [
        (0.4, "falls by 60% at 100% reliability, the best setting."),
        (0.495, "between this effect and the effect at 0% reliability is only +0.5 percentage points."),
        (0.5, "this effect and the effect at 100% reliability are level"),
    ],
)
def test_an_effect_is_the_best_only_with_a_lead_of_one_point(violence, words):
    results = exact_sweep(0.9, 0.9)
    runs = results.runs.assign(
        violence=results.runs["reliability"].map({0.0: 0.5, 1.0: violence}).fillna(1.0)
    )
    table = pd.DataFrame({name: [0.5, 1 - violence] for name in ("effect", "low", "high")})
    sentence = _effect_sentence(Results.from_runs(results.study, runs), table, "violence")
    assert words in sentence.replace(" [60, 60]", "")


def test_a_shortfall_reads_as_less_than_what_is_required():
    assert [share_below(share, 0.5) for share in (0.42, 0.497, 0.4996)] == ["42%", "49.7%", "49.96%"]


def test_an_objective_is_said_to_change_only_if_its_printed_value_does():
    before, same, lower = (SimpleNamespace(exploitability=value) for value in (20.0, 19.99999, 10.0))
    assert "from" not in gains(["exploitability"], before, same, {"exploitability": "gain"})
    assert "(-50%)" in gains(["exploitability"], before, lower, {"exploitability": "gain"})


def test_the_web_app_claims_no_invisible_difference():
    assert [texts.more([value, None, None]) for value in (-0.0002, -0.002)] == ["0.0 more", "0.2 fewer"]
    answer, usual = ({"plan": {"holds": [share], "more": [1e-6, 1e-7, 2e-6]}} for share in (0.900001, 0.9))
    assert "level" in texts.moved("plan", answer, usual, runs=400)


@pytest.mark.slow
def test_a_change_without_any_effect_leaves_survival_as_it_is():
    from api.sweeps import compare

    changed = compare(changes={"state.USA.withdrawal_day": 300}, runs=8, days=30, workers=1, progress=False)
    assert isinstance(changed, ChangeResults)
    first, _, second = changed.answer().sentences
    assert (
        "30-day survival under the plan shows no clear difference in so few runs (>99% either way)" in first
    )
    assert "stays at about" in second
