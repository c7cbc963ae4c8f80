"""Coverage of the 95% Monte Carlo intervals of a study with 400 runs.

One pool of simulated runs stands for the model, and its own estimates are the truth. A study takes 100 consecutive
parameter sets from the start that its seed chooses, and four of the pool's runs of each set, with replacement. The
noise of a small pool adds to the differences between sets and so flatters the coverage: by about 4% of the variance
with 20 runs for each set. ``pytest -m long -s tests/analysis/estimation/test_coverage.py`` prints the coverage.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

import numpy as np
import pytest

from analysis.estimation.arms import BLOCK_COLUMN, Arm, select_runs
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import difference, level
from analysis.estimation.paired_runs import effect_on
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL, QUANTITIES, QUANTITY_COLUMNS
from analysis.estimation.quantity_estimates import estimate, estimate_change
from experiments.compiled import simulate_many
from experiments.settings.scenario import Scenario, resolve, without_partners, without_response
from experiments.uncertainty.parameter_sets import (
    BLOCK,
    COLUMN,
    ordered_draws,
    replication_scenario,
    set_place,
)

RUNS = 400
type Pool = Sequence[Any]
"""The runs of the plan, of Ukraine alone and of monitoring only."""


def arms() -> tuple[Scenario, ...]:
    """Return the plan and its two baselines."""
    plan = resolve("multi-tier")
    return plan, without_partners(plan), without_response(without_partners(plan))


def joined(parts: Sequence[Any]) -> dict[str, Any]:
    """Return consecutive simulations as one table of runs."""
    names = [name for name in QUANTITY_COLUMNS if name in parts[0] and not name.startswith("tier_")]
    return {name: np.concatenate([part[name] for part in parts]) for name in names}


def calibrated_pool(sets: int, each: int) -> Pool:
    """Simulate `each` runs for the first parameter sets of seed 1."""
    return [
        joined([
            simulate_many(replication_scenario(arm, 1, BLOCK * b), 1, range(each * b, each * (b + 1)))
            for b in range(sets)
        ])
        for arm in arms()
    ]  # fmt: skip


def estimates(pool: Pool, rows: Any, calibrated: bool) -> dict[str, Estimate]:
    """Return the main estimates from some rows of the pool, numbered as the replications of a study."""
    labels = {"replication": np.arange(len(rows))}
    if calibrated:  # resampled runs are clustered, but not evenly spread
        labels[BLOCK_COLUMN] = np.arange(len(rows)) // BLOCK
    plan, alone, monitored = (Arm({**select_runs(runs, rows), **labels}) for runs in pool)
    return {
        "survival under the plan": estimate(QUANTITIES[ONE_YEAR_SURVIVAL], plan),
        "survival with Ukraine alone": estimate(QUANTITIES[ONE_YEAR_SURVIVAL], alone),
        "survival with monitoring only": estimate(QUANTITIES[ONE_YEAR_SURVIVAL], monitored),
        "partners' contribution": estimate_change(QUANTITIES[ONE_YEAR_SURVIVAL], plan, alone),
        "attacks": estimate(QUANTITIES["attacks"], plan),
        "risk of direct war": estimate(QUANTITIES["war"], plan),
        "effect on violence": effect_on("violence", plan.runs, monitored.runs),
    }


def coverage(pool: Pool, studies: Iterable[Any], calibrated: bool) -> dict[str, tuple[float, float]]:
    """Return the share of intervals that cover the pool's estimate, and the share of studies that have an interval."""
    truth = estimates(pool, np.arange(len(pool[0]["ending"])), False)
    found = [estimates(pool, rows, calibrated) for rows in studies]
    shares = {}
    for name, whole in truth.items():
        low, high = np.array([(each[name].low, each[name].high) for each in found]).T
        given = np.isfinite(low)
        shares[name] = (
            float(((low <= whole.value) & (whole.value <= high))[given].mean()),
            float(given.mean()),
        )
        print(f"{name}: {shares[name][0]:.1%} cover; {shares[name][1]:.1%} have an interval")
    return shares


@pytest.mark.long
def test_intervals_cover_the_result_over_all_parameter_sets() -> None:
    sets, each, random = len(ordered_draws()), 20, np.random.default_rng(1)
    places = (
        np.array([set_place(seed, k) - set_place(1, 0) for k in range(RUNS)]) % sets
        for seed in range(1, 1501)
    )
    studies = (each * place + random.integers(each, size=RUNS) for place in places)
    for name, (covered, given) in coverage(calibrated_pool(sets, each), studies, True).items():
        assert covered >= 0.93 and given >= 0.99, name


@pytest.mark.long
def test_intervals_cover_the_truth_at_fixed_parameters() -> None:
    size, random = 8000, np.random.default_rng(1)
    pool = [joined([simulate_many(arm, 1, range(size))]) for arm in arms()]
    studies = (random.integers(size, size=RUNS) for _ in range(2000))
    for name, (covered, _) in coverage(pool, studies, False).items():
        assert 0.93 <= covered <= 0.97, name


@pytest.mark.long
def test_the_90_percent_intervals_hold_most_parameter_sets() -> None:
    """The truth of a set is the mean of its 120 runs, whose noise is about a tenth of the variance between sets."""
    sets, each, random = 200, 120, np.random.default_rng(1)
    pool = calibrated_pool(sets, each)
    plan, alone = (QUANTITIES[ONE_YEAR_SURVIVAL].amount(Arm(runs)) for runs in pool[:2])
    truth = np.reshape([plan, plan - alone, pool[0]["war_risk"]], (3, sets, each)).mean(2)
    labels, inside = {"replication": np.arange(RUNS), COLUMN: np.arange(RUNS) // BLOCK}, []
    for _ in range(80):
        rows = each * ((random.integers(sets) + labels[COLUMN]) % sets) + random.integers(each, size=RUNS)
        first, second = (Arm({**select_runs(runs, rows), **labels}) for runs in pool[:2])
        found = (
            level(ONE_YEAR_SURVIVAL, first),
            difference(ONE_YEAR_SURVIVAL, first, second),
            level("war", first),
        )
        inside.append(
            [np.mean((row.p05 <= own) & (own <= row.p95)) for row, own in zip(found, truth, strict=True)]
        )
    survival, contribution, war = np.mean(inside, axis=0)
    print(f"inside: survival {survival:.0%}, contribution {contribution:.0%}, risk of direct war {war:.0%}")
    assert 0.8 <= survival <= 0.95 and 0.78 <= contribution <= 0.95 and 0.62 <= war <= 0.95


@pytest.mark.slow
def test_intervals_from_a_small_pool_cover_only_if_they_are_clustered() -> None:
    """The reduced form resamples whole blocks of a pool as large as half a study."""
    sets, random = 50, np.random.default_rng(1)
    pool = calibrated_pool(sets, BLOCK)
    drawn = random.integers(sets, size=(600, RUNS // BLOCK, 1))
    studies = (BLOCK * drawn + np.arange(BLOCK)).reshape(-1, RUNS)
    for name, (covered, given) in coverage(pool, studies, True).items():
        assert covered >= 0.9 and given >= 0.99, name  # 600 studies measure coverage to about 2 points
    assert coverage(pool, studies[:200], False)["attacks"][0] < 0.85
