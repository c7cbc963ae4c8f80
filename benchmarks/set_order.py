"""Measure the Monte Carlo error of a default study under the balanced order of parameter sets and the ascending one.

python -m benchmarks.set_order [--seeds N] [--runs N]

Each seed simulates the plan and Ukraine alone under both orders, with the same rules and random numbers. The rules are
the current ones, with the settings of the latest order's pilot. Seeds 1, 11, ..., 491 start at every tenth place of
the order, and take about five minutes of processor time.

An error is an estimate minus the mean of all these runs, in which every set counts equally. The pilot's runs take no
part. The intervals of root-mean-square errors and of their ratio are paired bootstrap intervals over the seeds, and
those of coverage are Wilson's. All are 95% intervals.
"""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
from scipy import stats

from analysis.estimation.arms import Arm
from analysis.estimation.estimates import Floats
from analysis.estimation.estimators import difference, level
from analysis.estimation.quantities import ATTACKS, ONE_YEAR_SURVIVAL, QUANTITIES
from benchmarks.common import Figures, finish, say_machine
from experiments.compiled import simulate_many
from experiments.settings.scenario import Scenario, resolve, without_partners
from experiments.uncertainty.parameter_sets import COLUMN, blocks, set_place, with_set
from experiments.uncertainty.set_orders import stored_orders

LEVELS = {"incursions": "incursions", "survival": ONE_YEAR_SURVIVAL, "major attacks": ATTACKS}
NAMES = (*LEVELS, "contribution")
RESAMPLES = 10_000


class Study(NamedTuple):
    """What the runs of one seed give under one order.

    Parameters
    ----------
    estimates
        (names, 3): the value and the ends of the 95% interval for each of `NAMES`.
    totals
        (names, 2, sets): each set's sums of the numerator and the denominator.
    counts
        (sets,): each set's number of runs.
    """

    estimates: Floats
    totals: Floats
    counts: Floats


def arm_in_order(scenario: Scenario, order: Sequence[int], seed: int, runs: int) -> Arm:
    """Return the runs that a study would make if the parameter sets had this order."""
    parts = []
    for block in blocks(range(runs)):
        index = order[set_place(seed, block.start)]
        labels = {"replication": np.array(block), COLUMN: np.full(len(block), index)}
        parts.append(simulate_many(with_set(scenario, index), seed, block) | labels)
    columns = {name: np.concatenate([part[name] for part in parts]) for name in parts[0]}
    return Arm(columns, set_intervals=False)


def study(scenario: Scenario, order: Sequence[int], seed: int, runs: int) -> Study:
    """Simulate the plan and Ukraine alone, and estimate as a sweep does."""
    plan = arm_in_order(scenario, order, seed, runs)
    alone = arm_in_order(without_partners(scenario), order, seed, runs)
    estimates = [*(level(key, plan) for key in LEVELS.values()), difference(ONE_YEAR_SURVIVAL, plan, alone)]
    gains = QUANTITIES[ONE_YEAR_SURVIVAL].amount(plan) - QUANTITIES[ONE_YEAR_SURVIVAL].amount(alone)
    sums = [*(QUANTITIES[key].sums(plan) for key in LEVELS.values()), (gains, plan.each)]
    sets = plan.runs[COLUMN]
    return Study(
        np.array([(each.value, each.low, each.high) for each in estimates]),
        np.array([[np.bincount(sets, column, len(order)) for column in pair] for pair in sums]),
        np.bincount(sets, plan.each, len(order)),
    )


def pooled_values(studies: Sequence[Study]) -> Floats:
    """Return the value of each of `NAMES` over all studies, with the same weight for every set that was used."""
    totals = np.sum([each.totals for each in studies], axis=0)
    counts = np.sum([each.counts for each in studies], axis=0)
    numerators, denominators = (totals / np.maximum(counts, 1)).sum(axis=2).T
    values: Floats = numerators / denominators
    return values


def comparison(ascending: Floats, balanced: Floats, truth: float) -> Figures:
    """Compare the estimates of a quantity, given as (seeds, 3) arrays. Each list has a figure and its interval."""
    seeds = len(ascending)
    resamples = np.random.default_rng(1).integers(seeds, size=(RESAMPLES, seeds))
    samples = np.vstack([np.arange(seeds), resamples])
    figures: Figures = {"value": truth}
    errors = {}
    for name, estimates in (("ascending", ascending), ("balanced", balanced)):
        values, lows, highs = estimates.T
        errors[name] = np.sqrt(np.mean((values[samples] - truth) ** 2, axis=1))
        covered = int(np.sum((lows <= truth) & (truth <= highs)))
        figures[f"error_{name}"] = _with_interval(errors[name])
        figures[f"coverage_{name}"] = [
            covered / seeds,
            *stats.binomtest(covered, seeds).proportion_ci(method="wilson"),
        ]
        figures[f"margin_{name}"] = np.mean(highs - lows) / 2
    figures["error_ratio"] = _with_interval(errors["balanced"] / errors["ascending"])
    return figures


def _with_interval(samples: Floats) -> list[float]:
    """Return the first value, which is that of the seeds themselves, and the percentile interval of the others."""
    return [samples[0], *np.quantile(samples[1:], [0.025, 0.975])]


def benchmark(seeds: int = 50, runs: int = 400, days: float = 365.0) -> Figures:
    """Print the figures, and return those of the last line."""
    say_machine()
    stored = stored_orders()[max(stored_orders())]
    scenario = resolve(settings=stored.pilot["settings"], days=days)
    ascending, balanced = [], []
    for number in range(seeds):
        seed = 1 + number * len(stored.order) // seeds
        ascending.append(study(scenario, sorted(stored.order), seed, runs))
        balanced.append(study(scenario, stored.order, seed, runs))
    truths = pooled_values([*ascending, *balanced])
    figures: Figures = {"seeds": seeds, "runs": runs}
    for place, name in enumerate(NAMES):
        before = np.array([each.estimates[place] for each in ascending])
        after = np.array([each.estimates[place] for each in balanced])
        figures[name] = comparison(before, after, truths[place])
        print(name)
        for key, numbers in figures[name].items():
            print(f"  {key:20}", *(f"{number:8.4f}" for number in np.atleast_1d(numbers)))
    return finish(figures)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--seeds", type=int, default=50, help="number of seeds, best a divisor of 100")
    parser.add_argument("--runs", type=int, default=400, help="runs of each arm")
    benchmark(**vars(parser.parse_args()))
