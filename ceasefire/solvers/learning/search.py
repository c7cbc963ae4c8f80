"""Optimise Russia's policy against one scenario with CMA-ES (Hansen and Ostermeier 2001)."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np

from ceasefire.solvers.learning.objective import Objective
from ceasefire.solvers.learning.policy import Policy, policy_at, with_policy
from environment.engine.compiled_scenario import Packed
from experiments.compiled import packed, results_of
from experiments.settings.scenario import Scenario
from experiments.uncertainty.parameter_sets import BLOCK, replication_scenario, set_index

POPULATION, SETS, RUNS_PER_SET = 16, 6, 8
"""Policies in a generation, calibrated parameter sets on which each is simulated, and runs in each set."""
RUNS_PER_GENERATION = POPULATION * SETS * RUNS_PER_SET
BOUND = 4.0
"""Largest distance from the built-in agent along each axis, in units of `policy.STEPS`."""


class Search(NamedTuple):
    """The inputs of one optimisation of Russia's policy.

    Attributes
    ----------
    scenario : Scenario
        What Russia plays against, before its calibrated parameters are drawn.
    objective : Objective
        What Russia maximises.
    generations : int
        Generations of the optimiser.
    seed : int
        Seed of the evaluation. The search uses `training_seed` of it.
    """

    scenario: Scenario
    objective: Objective
    generations: int
    seed: int


def training_seed(seed: int) -> int:
    """Return the seed of the search, whose runs share no random numbers with those of the evaluation."""
    return seed ^ (1 << 63)


def training_replications(generations: int) -> int:
    """Return the number of replications of the training seed whose parameter sets a search uses."""
    return generations * SETS * BLOCK


def optimise(search: Search) -> Policy:
    """Return the policy that a search finds, starting from the built-in agent.

    The policies of a generation are compared on common random numbers. Each generation has new random numbers and
    parameter sets, so that no policy is fitted to particular runs. The result is the average of the optimiser's means
    over the last third of the generations, because the best single candidate is mostly the luckiest.
    """
    import cma

    seed = training_seed(search.seed)
    normal = np.random.default_rng(seed).standard_normal
    options = {"popsize": POPULATION, "bounds": [-BOUND, BOUND], "verbose": -9}
    options |= {
        "seed": np.nan,
        "randn": lambda *shape: normal(shape),
    }  # leaves NumPy's global generator alone
    means = [np.zeros(len(Policy._fields))]
    optimiser = cma.CMAEvolutionStrategy(means[0], 1.0, options)
    for generation in range(search.generations):
        sets = {
            block: packed(replication_scenario(search.scenario, seed, block * BLOCK))
            for block in range(generation * SETS, (generation + 1) * SETS)
        }
        points = optimiser.ask()
        optimiser.tell(points, [-_mean_value(search, policy_at(point), sets) for point in points])
        means.append(optimiser.result.xfavorite)
    return policy_at(np.mean(means[-max(1, search.generations // 3) :], axis=0).tolist())


def _mean_value(search: Search, policy: Policy, sets: dict[int, Packed]) -> float:
    total, seed = 0.0, training_seed(search.seed)
    for block, records in sets.items():
        replications = range(block * RUNS_PER_SET, (block + 1) * RUNS_PER_SET)
        runs = results_of(with_policy(records, policy), seed, replications)
        index = set_index(seed, block * BLOCK, search.scenario.model_version)
        total += search.objective.values(search.scenario, runs, [index] * len(runs)).mean()
    return total / len(sets)
