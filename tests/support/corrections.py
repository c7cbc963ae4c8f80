"""The switches that give the default rules or those of earlier model versions, and helpers for testing them."""

from __future__ import annotations

import numpy as np

from experiments import compiled
from experiments.settings.scenario import Scenario
from experiments.uncertainty.parameter_sets import over_sets

EARLIER_STRENGTH = {"response.by_measure": 0}
"""The rule of model versions 9 to 12, under which a tier has one strength."""
SWITCHES = ("response.by_strength", "entry.partners_only", "doctrine.caps_force")
CORRECTED = dict.fromkeys(SWITCHES, 1)
UNCORRECTED = dict.fromkeys(SWITCHES, 0) | EARLIER_STRENGTH
BLOCK = 4
"""The number of runs that share a parameter set, which is the independent unit."""


def log_of(scenario: Scenario, replication: int, seed: int = 1) -> bytes:
    return compiled.run_to_array(scenario, seed, replication)[0].tobytes()


def survival_by_block(scenario: Scenario, runs: int, seed: int = 1) -> np.ndarray:
    """Return survival in per cent in each block of runs, adjusted by its control variate."""
    outcomes = over_sets(compiled.simulate_many, scenario, seed, range(runs))
    survival = (np.array(outcomes["ending"]) == "survived") - outcomes["held_residual"]
    return 100 * survival.reshape(-1, BLOCK).mean(axis=1)


def change(after: np.ndarray, before: np.ndarray) -> tuple[float, float]:
    """Return the mean of paired differences and its standard error."""
    differences = after - before
    return differences.mean(), differences.std(ddof=1) / np.sqrt(len(differences))
