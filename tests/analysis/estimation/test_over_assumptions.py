"""The effect of a change over the assumptions, on invented runs whose truth is known.

As in the model, most pairs of runs are equal, and a few differ by a whole cease-fire.
"""

import numpy as np
import pandas as pd
import pytest

from analysis.estimation.over_assumptions import OverAssumptions, by_influence
from experiments.designs.assumption_studies import MOST_TRIED, PAIRS_PER_SET, end_runs, set_count
from experiments.uncertainty.parameter_sets import BLOCK

KEYS = [f"assumption_{number}" for number in range(225)]
FLIPS = 0.01
"""The share of pairs that differ by chance. It gives a pair the error of 10 points that an army cap has."""


def noisy(random, truth):
    rises = random.random(truth.shape) < FLIPS / 2 + np.maximum(truth, 0)
    falls = random.random(truth.shape) < FLIPS / 2 + np.maximum(-truth, 0)
    return 1.0 * rises - falls


def trial(effect, seed, runs=2000):
    """Take both steps for an `effect`, which is a function of assumptions from 0 to 1 with defaults of one half."""
    random = np.random.default_rng(seed)
    points = pd.DataFrame(random.random((set_count(runs), len(KEYS))), columns=KEYS)
    set_effects = noisy(random, np.outer(effect(points), np.ones(PAIRS_PER_SET)))
    end_effects = {}
    for key in by_influence(points, set_effects)[:MOST_TRIED]:
        ends = pd.DataFrame(0.5, index=[0, 1], columns=KEYS).assign(**{key: [0.0, 1.0]})
        pairs = noisy(random, np.outer(effect(ends), np.ones(end_runs(runs))))
        end_effects[key] = pairs.reshape(2, -1, BLOCK).mean(axis=2)
    return OverAssumptions(len(KEYS), set_effects, end_effects, dict.fromkeys(end_effects, (0.0, 1.0)))


def constant(size):
    return lambda points: size + 0 * points[KEYS[0]]


def sloping(low, high):
    return lambda points: low + (high - low) * points[KEYS[7]]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(5))
def test_a_planted_assumption_is_named_first_with_the_change_at_its_ends(seed):
    first, *_ = trial(sloping(-0.02, -0.1), seed).deciding
    assert first.key == KEYS[7]
    assert (first.at_low.value, first.at_high.value) == pytest.approx((-0.02, -0.1), abs=0.03)


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("size", [0.0, 0.03])
def test_a_change_that_depends_on_nothing_names_an_assumption_in_at_most_one_trial_in_ten(size):
    """The leader of the sets would be named every time, and one of four unadjusted tests in about one trial in five."""
    trials = [trial(constant(size), seed, runs=1000) for seed in range(60)]
    assert sum(bool(varied.deciding) for varied in trials) <= 6


@pytest.mark.slow
def test_the_range_and_the_share_are_those_of_the_true_effects_and_not_of_the_noisy_means():
    """The truth is -8 to +28 points, and 75% gains. The estimate leans towards the commoner sign, as the docs say."""
    varied = trial(sloping(-0.1, 0.3), seed=1)
    assert (varied.effect.p05, varied.effect.p95) == pytest.approx((-0.08, 0.28), abs=0.05)
    assert np.quantile(varied.set_effects.mean(axis=1), 0.05) < -0.09
    assert 0.7 < varied.share(1).low < varied.share(1).value < 0.9


def test_a_change_without_any_effect_tries_no_assumption():
    set_effects = np.zeros((40, PAIRS_PER_SET))
    assert by_influence(pd.DataFrame({"any": range(40)}), set_effects) == []
    assert OverAssumptions(1, set_effects, {}, {}).effect.value == 0


def test_a_clear_but_minor_dependence_does_not_stand_out():
    set_effects = trial(sloping(-0.2, 0.2), seed=3).set_effects
    noise = np.resize([0.001, -0.001], 100)
    ends = {
        "minor": np.array([0.02 + noise, 0.04 - noise]),
        "reversing": np.array([noise - 0.02, 0.02 - noise]),
    }
    varied = OverAssumptions(2, set_effects, ends, dict.fromkeys(ends, (0.0, 1.0)))
    assert [ends.key for ends in varied.deciding] == ["reversing"]
