"""Draw the parties' hidden stakes, and simulate the cease-fires of a single package."""

from __future__ import annotations

from functools import partial
from typing import Any

import numpy as np

from agents.talks.preferences import Draw, Floats, Preferences, drawn
from environment.rules.draws import uniforms
from experiments.compiled import simulate_over_sets
from experiments.settings.scenario import Scenario
from experiments.talks.engine import worth_of
from experiments.talks.setting import Setting
from experiments.uncertainty.parameter_sets import COLUMN, set_index


def draws_of(seed: int, replication: int = 0) -> Draw:
    """Return the random numbers of a negotiation, as a function of stream, actor and index."""
    return partial(uniforms, seed & 0xFFFFFFFF, seed >> 32, replication)


def drawn_preferences(
    setting: Setting, seed: int, replication: int = 0, table: Floats | None = None
) -> Preferences:
    """Return the parties' preferences at the start of the negotiation with this seed and replication.

    A `table` of package values takes the place of the setting's own.
    """
    values = drawn(setting.values, setting.fixed, draws_of(seed, replication))
    return setting.preferences(worth_of(setting).table() if table is None else table).supposing(values)


def calibrated_runs(scenario: Scenario, seed: int, runs: int) -> dict[str, Any]:
    """Return the outcomes of the runs that a comparison makes of a scenario, as arrays by column."""
    columns: dict[str, Any] = simulate_over_sets(scenario, seed, range(runs))
    columns |= {
        "replication": range(runs),
        COLUMN: [set_index(seed, number, scenario.model_version) for number in range(runs)],
    }
    return {name: np.asarray(column) for name, column in columns.items()}
