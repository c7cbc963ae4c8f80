"""Test whether a Russia that learns the partners' reputation comes to believe their true reliability.

python -m benchmarks.reputation [--runs N] [--seed N] [--spillover W]

The true reliability takes 20 quantiles of Russia's own prior: 41% times a Gamma factor whose variance is the spillover,
up to 100%. Russia's belief is 41% times the factor by which its expectation of the last tier has changed, after a year
or at an earlier ending. If beliefs were calibrated, their mean error would be 0. Parameters are fixed.

The second error compares the belief with the rate at which the coalition's tier delivers a substantial force, scaled to
41% at that reliability. It was chosen after the first test had failed. ODD.md has the results.
"""

from __future__ import annotations

import argparse
from typing import Any

import numpy as np
from scipy.stats import gamma, sem

from agents.reasoning.belief_view import expected_answer
from agents.reasoning.reliability import full_probabilities
from benchmarks.common import Figures, finish, say_machine
from environment.engine.live import LiveRun
from environment.rules.draws import DAY, HOUR
from experiments.compiled import live_run
from experiments.settings.scenario import resolve

BELIEVED = 0.41
QUANTILES = (np.arange(20) + 0.5) / 20
COALITION_TIER, LAST_TIER = 1, 2


def expectation(live: LiveRun) -> float:
    """Return Russia's present chance that the last tier responds to a major attack."""
    russia: Any = live.state["leaders"][0]
    chance, _ = expected_answer(russia, LAST_TIER, True, live.state["now"] / HOUR)
    return chance


def final_belief(live: LiveRun) -> float:
    """Simulate a year, and return the reliability that Russia then believes in."""
    first_expectation = expectation(live)
    live.go(365 * DAY)
    return BELIEVED * expectation(live) / first_expectation


def benchmark(runs: int = 20, seed: int = 3, spillover: float = 1.0) -> Figures:
    """Print the mean errors of the belief in points, with their 95% margins, and return them."""
    say_machine()
    factors = gamma.ppf(QUANTILES, 1.0 / spillover, scale=spillover)
    usual_rate = full_probabilities(resolve(settings={"reliability": BELIEVED}).world)[COALITION_TIER]
    errors: dict[str, list[float]] = {"reliability": [], "delivery": []}
    for place, factor in enumerate(factors):
        truth = min(1.0, BELIEVED * float(factor))
        settings = {"reliability": truth, "believed_reliability": BELIEVED, "beliefs.spillover": spillover}
        scenario = resolve(settings=settings)
        delivery = BELIEVED * full_probabilities(scenario.world)[COALITION_TIER] / usual_rate
        for replication in range(place * runs, (place + 1) * runs):
            belief = final_belief(live_run(scenario, seed, replication, keep_log=False))
            errors["reliability"].append(100.0 * (belief - truth))
            errors["delivery"].append(100.0 * (belief - delivery))

    figures = {}
    for name, points in errors.items():
        figures[f"error_against_{name}"] = float(np.mean(points))
        figures[f"margin_against_{name}"] = 1.96 * float(sem(points))
    return finish(figures)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=20, help="runs at each quantile")
    parser.add_argument("--seed", type=int, default=3)
    parser.add_argument("--spillover", type=float, default=1.0)
    benchmark(**vars(parser.parse_args()))
