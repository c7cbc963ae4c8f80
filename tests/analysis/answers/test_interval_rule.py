"""Comparisons and what-ifs show the interval that the rule names, beside numbers that agree."""

import random
import re

import pytest

from analysis.answers.asking.old_values import old_values
from analysis.answers.exhibit_notes import WIDENED
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.reported import Estimate
from analysis.results.changes import ChangeResults
from analysis.wording.rounding import change_digits
from ceasefire.api.changes import changed_study
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.running import configured
from ceasefire.api.sweeps import comparison


def study_of(*frameworks, **settings):
    return configured(comparison(frameworks or ("plan",), settings), runs=200, days=180)


def test_a_clear_interval_excludes_zero():
    draw = random.Random(1).uniform
    for _ in range(2000):
        change = Estimate.around(draw(-0.2, 0.2), draw(0.002, 0.05))
        low, high = (round(100 * end, change_digits(change, 1)) for end in (change.low, change.high))
        assert (low > 0 or high < 0) == change.is_clear


@pytest.mark.parametrize(
    ("settings", "key", "new", "old"),
    [
        ({}, "reliability", 0.9, 0.41),
        ({}, "reliability", 0.41, None),
        ({}, "arrival_hours", 72, 36),
        ({}, "violator", "strongly", "calibrated"),
        ({}, "framework.tier_3.opens_hours", 48, 72),
        ({"incentive": "low"}, "violator", "strongly", "hardly"),
        ({"reliability": 0.2}, "state.Poland.reliability", 0.9, 0.2),
        ({"reliability.usa": 0.2}, "reliability", 0.9, None),
        ({"reliability": "0.2..0.6"}, "reliability.usa", 0.9, None),
    ],
)
def test_the_old_value_is_that_of_the_comparison(settings, key, new, old):
    assert old_values(study_of(**settings), {key: new}).get(key) == old


@pytest.mark.slow
def test_a_lead_and_a_change_have_their_monte_carlo_intervals_in_the_numbers():
    study, change = study_of("plan", "ad-hoc"), {"reliability": 0.9}
    results = results_in_memory(study)
    after = results_in_memory(changed_study(study, change, assumptions=False)[0])
    what_if = ChangeResults(results, after.table, [change])
    *_, moved = (row.estimate for row in what_if.selected("survival"))
    lines = what_if.answer().results[:2]
    assert all("reliability from 41% to 90% (framework: " in line for line in lines)
    assert any("ad hoc responses" in line for line in lines)
    assert WIDENED in what_if.answer().notes
    for answer, expected in (
        (results.answer(), results.table.between("holds", 0, 1)),
        (what_if.answer(), moved.corrected(3)),  # one change for each framework, and their difference
    ):
        ends = [(abs(row.estimate.low), abs(row.estimate.high)) for row in answer.numbers() if row.is_change]
        assert pytest.approx(sorted([abs(expected.low), abs(expected.high)])) in [*map(sorted, ends)]
        assert len(re.findall("only simulation noise|hold most assumptions fixed", answer.source)) == 1


@pytest.mark.slow
def test_a_withheld_gain_shows_its_monte_carlo_interval(monkeypatch):
    monkeypatch.setattr("analysis.estimation.withheld.NOISY_DIFFERENCES", {"holds"})
    results = results_in_memory(study_of())
    gain, answer = results.table.row("holds", 0, UKRAINE_ALONE), results.answer()
    low, high = round(100 * gain.low), round(100 * gain.high)
    assert "95% interval" in answer.heads[2] and "only simulation noise" in answer.source
    assert f"({low} to {high})" in answer.rows[0][2]
