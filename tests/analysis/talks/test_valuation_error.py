"""The intervals of talks include the error of the package values, which all talks of a case share."""

import numpy as np
import pytest

import ceasefire
from analysis.estimation.arms import Arm
from analysis.estimation.estimates import proportion
from analysis.estimation.estimators import difference, level
from analysis.estimation.talks_quantities import TALKS_QUANTITIES
from experiments.talks.earlier.added_effects import AddedEffects
from experiments.talks.revaluation import BATCH, REVALUED
from experiments.talks.setting import resolve_talks
from experiments.talks.worth import BATCHES
from tests.support.package_values import ADDED_EFFECTS

AGREED = TALKS_QUANTITIES["agreed"]
RUNS, TRIALS = 200, 400


def invented_talks(stakes, true_share, error, random):
    """Return talks that agree if their stakes are below a share that the valuation misses by a normal error."""
    batches = np.arange(RUNS) % BATCHES
    share = true_share + error * random.normal()
    shifts = error * random.normal(size=BATCHES)
    columns = {"replication": np.arange(RUNS), "days_survived": np.zeros(RUNS), BATCH: batches}
    return Arm(columns | {"agreed": stakes < share, REVALUED + "agreed": stakes < share + shifts[batches]})


def stored_without_repetition(arm):
    return Arm({name: column for name, column in arm.runs.items() if name != BATCH})


def coverage(estimates, truth):
    return np.mean([each.low <= truth <= each.high for each in estimates])


@pytest.mark.slow
@pytest.mark.parametrize("error", [0.0, 0.02, 0.04, 0.07])
def test_intervals_of_levels_and_differences_cover_the_truth_over_valuations(error):
    """400 trials measure a coverage to about 1.5 points. Without the repetitions it falls to about 60%."""
    random = np.random.default_rng(1)
    pairs = [
        [invented_talks(stakes, share, error, random) for share in (0.45, 0.3)]
        for stakes in random.random((TRIALS, RUNS))
    ]
    assert 0.9 < coverage([level(AGREED, first) for first, _ in pairs], 0.45) < 0.99
    assert 0.9 < coverage([difference(AGREED, *pair) for pair in pairs], 0.15) < 0.99
    if error > 0.05:
        assert coverage([level(AGREED, stored_without_repetition(first)) for first, _ in pairs], 0.45) < 0.75


@pytest.mark.slow
def test_the_plausible_errors_are_as_large_as_the_differences_between_valuations():
    setting = resolve_talks(settings=ADDED_EFFECTS | {"talks.on_the_table": "deployment", "worth.runs": 400})

    def valuation(seed):
        random = np.random.default_rng(seed)
        years = np.minimum(random.exponential(4.0, 400), 2.0)
        runs = np.array([years, years < 2.0, *(0.01 * years * random.random((4, 400)))])
        return AddedEffects(setting, lambda scenario: runs)

    valuations = [valuation(seed) for seed in range(30)]
    spread = np.std([each.table()[0, 0] for each in valuations], axis=0, ddof=1)
    errors = [each.plausible_error(batch)[0, 0] for each in valuations[:8] for batch in range(BATCHES)]
    assert np.sqrt(np.mean(np.square(errors), axis=0)) == pytest.approx(spread, rel=0.4)


@pytest.mark.long
def test_a_sweep_of_talks_has_wider_intervals_than_its_runs_alone_give(tmp_path):
    """Without reliable partners, agreement differs by about six points between seeds of the added effects."""
    settings = ADDED_EFFECTS | {
        "talks.on_the_table": "line deployment army reconstruction sanctions sequence",
        "talks.meetings": 1,
    }
    study = ceasefire.Study(
        kind="talks", parameters={"reliability": [0.0]}, settings=settings, runs=200, days=365
    )
    results = ceasefire.sweep(study, out=tmp_path / "talks", workers=1, figures=False, progress=False)
    answered = results.about("agreed").tidy().iloc[0]
    tabulated = results.summary().query("quantity == 'agreed'").iloc[0]
    runs_alone = proportion(200 * answered["estimate"], 200)
    assert answered["high"] - answered["low"] > 1.3 * (runs_alone.high - runs_alone.low)
    assert [tabulated["low"], tabulated["high"]] == pytest.approx([answered["low"], answered["high"]])
    assert "omit the error" not in results.answer().text(everything=True)
