"""Simulate the event logs from which `analysis.survival.restraint` estimates restraint."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from experiments.compiled import run
from experiments.uncertainty.parameter_sets import BLOCK, replication_scenario

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from environment.log import Row
    from experiments.settings.scenario import Scenario


class RestraintLogs(NamedTuple):
    """Event logs of the same replications with and without restraint, simulated as they are read.

    Parameters
    ----------
    logs, without
        One log for each replication.
    blocks
        The block of each replication; None at fixed parameters.
    """

    logs: Iterator[list[Row]]
    without: Iterator[list[Row]]
    blocks: NDArray[np.int64] | None


def restraint_logs(scenario: Scenario, seed: int, runs: int, *, fixed_parameters: bool) -> RestraintLogs:
    """Replay the first replications of a scenario, and the same ones with a truce that suppresses no fire.

    Each replication uses its own calibrated parameter set unless `fixed_parameters` is true. Restraint is removed after
    the set is drawn, so the two logs of a replication differ in no other parameter.
    """

    def logs(changes: dict[str, float]) -> Iterator[list[Row]]:
        drawn, changed = None, scenario
        for replication in range(runs):
            own = scenario if fixed_parameters else replication_scenario(scenario, seed, replication)
            if own is not drawn:
                drawn, changed = own, replace(own, values={**own.values, **changes}) if changes else own
            yield run(changed, seed, replication)[0]

    blocks = None if fixed_parameters else np.arange(runs) // BLOCK
    return RestraintLogs(logs({}), logs({"truce.restraint": 0.0}), blocks)
