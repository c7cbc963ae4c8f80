"""The block of replications is the independent unit of calibrated runs."""

from __future__ import annotations

import math
from dataclasses import astuple

import numpy as np
import pandas as pd
import pytest
import statsmodels.api as sm

from analysis.effects.deterrence import effect_on, effect_rows
from analysis.estimates import FEWEST_BLOCKS, Paired, proportion, share_estimate
from analysis.quantities import QUANTITIES, Arm, blocks_of, estimate, estimate_change
from experiments.design import FULL, OBSERVE_ONLY
from experiments.parameter_sets import BLOCK

LEVELS = ("holds", "lasts", "held", "attacks", "war", "intensity", "violence")


def independent_runs(size: int, arm: str = FULL, point: int = 0, hazard: float = 0.4) -> pd.DataFrame:
    """Return made-up one-year runs at fixed parameters."""
    random = np.random.default_rng([point, int(100 * hazard)])
    days = np.minimum(random.exponential(365 / hazard, size), 365.0)
    luck = 0.1 * random.normal(size=size)
    return pd.DataFrame(
        {
            "framework": "multi-tier", "arm": arm, "point": point, "baseline": 0, "status": "done",
            "reliability": point / 4, "replication": np.arange(size), "days_survived": days,
            "ending": np.where(days < 365, random.choice(["collapse", "abrogation"], size), "survived"),
            "violence": random.gamma(4, 10 * hazard, size), "violence_before": random.gamma(4, 1, size),
            "violations_5": random.poisson(2, size), "war_risk": 0.01 * random.random(size) * (arm == FULL),
            "held_residual": luck, "year_residual": luck, "violence_residual": luck, "attacks_residual": luck,
            "days_residual": luck,
        }
    )  # fmt: skip


def repeated(runs: pd.DataFrame) -> pd.DataFrame:
    """Return calibrated runs in which each block repeats one run, so that they hold no more information."""
    copies = runs.loc[runs.index.repeat(BLOCK)].reset_index(drop=True)
    numbers = BLOCK * copies["replication"] + np.arange(len(copies)) % BLOCK
    return copies.assign(parameter_set=copies["replication"], replication=numbers)


def study_runs(size: int) -> pd.DataFrame:
    """Return made-up runs of three design points and their baseline."""
    arms = [independent_runs(size, FULL, point, hazard) for point, hazard in enumerate((0.6, 0.55, 0.3))]
    return pd.concat([*arms, independent_runs(size, OBSERVE_ONLY, 9, 0.9)], ignore_index=True)


def test_blocks_come_from_the_block_column_or_the_replications_of_calibrated_runs() -> None:
    runs = {"replication": np.array([0, 3, 4, 9])}
    assert blocks_of(runs) is None
    assert np.array_equal(blocks_of(runs | {"parameter_set": np.zeros(4)}), [0, 0, 1, 2])
    assert np.array_equal(blocks_of(runs | {"parameter_set": np.zeros(4), "block": np.arange(4)}), range(4))


def test_the_error_over_unequal_blocks_is_the_cluster_robust_error_of_statsmodels() -> None:
    random = np.random.default_rng(1)
    blocks = random.integers(0, 30, 100)
    values = random.normal(size=30)[blocks] + random.normal(size=100)
    fitted = sm.OLS(values, np.ones(100)).fit(cov_type="cluster", cov_kwds={"groups": blocks})
    mean = Paired.mean(values)
    assert mean.by_block(blocks).error == pytest.approx(fitted.bse[0])
    assert mean.by_block(None) is mean


@pytest.mark.parametrize("key", LEVELS)
def test_repeating_runs_within_blocks_does_not_narrow_a_level_or_a_change(key: str) -> None:
    quantity, runs, others = QUANTITIES[key], independent_runs(100), independent_runs(100, hazard=0.9)
    once, copies = estimate(quantity, Arm(runs)), estimate(quantity, Arm(repeated(runs)))
    assert astuple(copies) == pytest.approx(astuple(once), rel=0.01)
    once = estimate_change(quantity, Arm(runs), Arm(others))
    copies = estimate_change(quantity, Arm(repeated(runs)), Arm(repeated(others)))
    assert astuple(copies) == pytest.approx(astuple(once))


def test_repeating_runs_within_blocks_does_not_narrow_effects() -> None:
    runs = study_runs(60)
    once, copies = (effect_rows(each, ["reliability"], ["violence"]) for each in (runs, repeated(runs)))
    assert copies["runs"].tolist() == [240] * 3 and copies["low"].notna().all()
    pd.testing.assert_frame_equal(once.drop(columns="runs"), copies.drop(columns="runs"))


@pytest.mark.parametrize("key", LEVELS)
def test_too_few_blocks_give_an_error_but_no_interval(key: str) -> None:
    few, others = (repeated(independent_runs(FEWEST_BLOCKS - 1, hazard=each)) for each in (0.9, 2.0))
    level, change = (
        estimate(QUANTITIES[key], Arm(few)),
        estimate_change(QUANTITIES[key], Arm(few), Arm(others)),
    )
    for found in (level, change, effect_on("violence", few, others)):
        assert math.isnan(found.low) and math.isnan(found.high) and found.error > 0


def test_a_share_that_no_run_shows_counts_each_block_once() -> None:
    found = share_estimate(np.zeros(80, bool), np.arange(80) // BLOCK)
    assert astuple(found) == pytest.approx(astuple(proportion(0, 20)))


def test_a_longer_run_gives_the_one_year_estimate_of_a_one_year_run() -> None:
    year = repeated(independent_runs(50))
    later = (year["ending"] == "survived") & (year["replication"] % 3 == 0)
    longer = year.assign(
        days_survived=np.where(
            year["ending"] == "survived", np.where(later, 500, 730), year["days_survived"]
        ),
        ending=np.where(later, "collapse", year["ending"]),
        held_residual=year["held_residual"] - 0.3 * later,
    )
    holds, lasts = QUANTITIES["holds"], QUANTITIES["lasts"]
    assert estimate(holds, Arm(longer, 730)) == estimate(holds, Arm(year)) == estimate(lasts, Arm(year))
    assert estimate(lasts, Arm(longer, 730)).value < estimate(holds, Arm(year)).value - 0.1
