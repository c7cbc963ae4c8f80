"""The parameter value at which a target is reached: known curves, thresholds out of range, and coverage."""

from __future__ import annotations

import math

import numpy as np
import pandas as pd
import pytest

from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.quantities import ATTACKS
from analysis.estimation.reach import (
    EVERYWHERE,
    NOWHERE,
    REACHED,
    TOO_FEW,
    ResponseCurve,
    crossing,
    find_target_value,
    reach_table,
    response_curves,
)
from analysis.results.sections.reach_text import reach_sentence

VALUES = np.array([0.0, 0.2, 0.4, 0.6, 0.8, 1.0])


def population(size: int, seed: int, falls: np.ndarray = VALUES) -> ResponseCurve:
    """Skewed outcomes that a shared draw ties together; under the framework their mean falls by `falls`."""
    random = np.random.default_rng(seed)
    quiet, size_of = random.random(size) < 0.6, random.uniform(0.5, 1.5, size)
    before = np.where(quiet, 0.0, size_of)
    spared = random.random(size)[:, None] < falls  # the same runs are spared at every higher value
    amount = np.where(spared, 0.0, before[:, None]) + 0.02 * random.exponential(1.0, (size, len(falls)))
    ones = np.ones((size, len(falls)))
    return ResponseCurve(VALUES, amount, ones, np.repeat((before + 0.02)[:, None], len(falls), axis=1), ones)


def truth(target: float) -> float:
    """Return the exact parameter value at which `population` reaches a target."""
    before, noise = 0.4 + 0.02, 0.02
    return (target * before + noise - 0.02) / 0.4


def test_the_threshold_is_the_last_interpolated_crossing():
    dips = np.array([[0.0, 0.6, 0.3, 0.7, 0.8, 0.9]])
    assert crossing(VALUES, dips, 0.5)[0] == pytest.approx(0.5)
    assert crossing(VALUES, np.array([[0.6] * 6]), 0.5)[0] == -math.inf
    assert crossing(VALUES, np.array([[0.6] * 5 + [0.4]]), 0.5)[0] == math.inf


@pytest.mark.slow
def test_a_large_population_gives_the_known_answer():
    found = find_target_value(population(100_000, 1), 0.5)
    assert found.status == REACHED and found.rising
    assert found.value == pytest.approx(truth(0.5), abs=0.01)
    assert found.low < found.value < found.high and found.high - found.low < 0.03


def test_a_falling_curve_is_reached_up_to_a_value():
    rising = population(20_000, 2)
    falling = ResponseCurve(
        VALUES, rising.amount[:, ::-1], rising.time, rising.amount_before, rising.time_before
    )
    found = find_target_value(falling, 0.5)
    assert not found.rising and found.value == pytest.approx(1 - truth(0.5), abs=0.03)
    assert found.low <= found.value <= found.high


def test_thresholds_outside_the_range_are_reported_by_status():
    weak, strong = (population(2000, 3, falls) for falls in (0.3 * VALUES, 0.7 + 0.2 * VALUES))
    never, always = find_target_value(weak, 0.5), find_target_value(strong, 0.5)
    assert (never.status, always.status) == (NOWHERE, EVERYWHERE)
    assert math.isnan(never.value) and math.isnan(always.value)
    assert never.best_low < 0.3 < never.best_high


def test_few_runs_give_no_number():
    assert find_target_value(population(6, 4), 0.5).status == TOO_FEW


def test_an_interval_that_leaves_the_range_is_open():
    found = find_target_value(population(150, 5, 0.55 * VALUES), 0.5)
    assert math.isinf(found.high) or found.status == NOWHERE


@pytest.mark.slow
@pytest.mark.parametrize(("size", "trials"), [(200, 100), pytest.param(300, 1500, marks=pytest.mark.long)])
def test_intervals_have_nominal_coverage(size, trials):
    """With true coverage of .95, the share among 100 is below .87 in fewer than one case in a thousand."""
    answers = [find_target_value(population(size, 100 + trial), 0.5) for trial in range(trials)]
    assert all(each.status == REACHED for each in answers)
    held = sum(each.low <= truth(0.5) <= each.high for each in answers) / trials
    assert (0.87 if trials < 1000 else 0.93) <= held <= (1.0 if trials < 1000 else 0.97)


def test_a_sweep_has_an_answer_for_each_outcome():
    """Attacks fall in proportion to reliability."""
    random = np.random.default_rng(7)
    attacks, spared = random.poisson(2.0, 400), random.random(400)
    alone = pd.DataFrame({"replication": range(400), "arm": "observe-only", "violations_5": attacks})
    points = [
        alone.assign(arm="full", point=point, reliability=value, violations_5=attacks * (spared >= value))
        for point, value in enumerate(VALUES)
    ]
    runs = pd.concat([alone, *points], ignore_index=True).assign(
        framework="multi-tier", baseline=0, status="done"
    )
    runs = runs.assign(ending="survived", days_survived=365.0, violence=1.0 * runs["violations_5"])
    outcomes = [
        OutcomeEstimates(EstimateTable(runs, ["reliability"]), name) for name in (ATTACKS, "violence")
    ]
    table = reach_table(response_curves({"marginally": outcomes}, ["reliability"]), 0.5)
    assert list(table["outcome"]) == [ATTACKS, "violence"]
    for row in table.itertuples():
        assert row.status == REACHED and row.low <= 0.5 <= row.high and row.high - row.low < 0.2


ROW = {
    "outcome": ATTACKS, "parameter": "reliability", "at": "", "target": 0.5, "status": REACHED, "value": 0.27,
    "low": 0.21, "high": 0.36, "rising": True, "best": 0.3, "best_low": 0.2, "best_high": 0.4,
    "first": 0.1, "last": 1.0,
}  # fmt: skip
SUBJECTS = {ATTACKS: "the rate of attacks", "days_survived": "the time in force", "violence": "violence"}
DELAY = {"parameter": "verification.delay_hours", "value": 12.0, "low": 9.0, "high": 15.0, "rising": False}


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        (
            {"kept": 0.33, "kept_low": 0.29, "kept_high": 0.4},
            "33 of 100 commitments [29, 40], at a reliability of 27%",
        ),
        ({}, "The rate of attacks falls by half once the partners' reliability is at least 27% [21%, 36%]."),
        ({"parameter": "reliability.usa", "kept": 0.5}, "reliability of the United States is at least 27%"),
        ({"target": 0.3}, "falls by 30% once"),
        ({"high": math.inf}, "[21%, above 100%]"),
        ({"low": -math.inf}, "[below 10%, 36%]"),
        ({"status": NOWHERE}, "does not fall by half within the range tested"),
        (
            {"status": EVERYWHERE},
            "falls by half or more at every tested value of the partners' reliability, 10% to 100%",
        ),
        ({"status": TOO_FEW}, "These runs are too few to say"),
        ({"outcome": "days_survived"}, "The time in force rises by half"),
        (DELAY, "once the mean time to verify an incident is at most 12 [9, 15] hours."),
    ],
)
def test_the_sentence_follows_what_was_found(changes, words):
    assert words in reach_sentence(SUBJECTS, ROW | changes)


@pytest.mark.parametrize(("outcome", "high"), [("days_survived", 120), ("violence", 100)])
def test_only_the_interval_of_a_fall_ends_at_100_per_cent(outcome, high):
    row = {"outcome": outcome, "parameter": "reliability", "target": 0.9, "at": "", "status": NOWHERE}
    row |= {"first": 0, "last": 1, "rising": True, "best": 0.8, "best_low": 0.4, "best_high": 1.2}
    assert f"[40, {high}]" in reach_sentence(SUBJECTS, row)
