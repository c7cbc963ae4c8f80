"""The released function that both simulated and estimated restraint."""

from __future__ import annotations

from typing import TYPE_CHECKING

from analysis.survival.restraint import Restraint, restraint_from_logs
from experiments.direct_runs.restraint_runs import restraint_logs

if TYPE_CHECKING:
    from experiments.settings.scenario import Scenario


def simulate_restraint(scenario: Scenario, seed: int, runs: int) -> Restraint:
    """Estimate restraint at the fixed parameters of a scenario, from runs with and without it."""
    return restraint_from_logs(*restraint_logs(scenario, seed, runs, fixed_parameters=True))
