"""Outcomes of a run in progress, and a Mesa data collector that records them over time."""

from __future__ import annotations

from dataclasses import fields
from typing import Any

import numpy as np
import pandas as pd
from mesa import DataCollector
from numpy.typing import NDArray

from environment.engine.compiled_scenario import RUSSIA, World
from environment.engine.layout import result_dtype
from environment.outcome_names import derived_columns
from environment.outcomes import Column, Totals, outcome_columns
from environment.rules.draws import HOUR
from environment.state import ATTACK

ONGOING = "ongoing"
"""Value of the ``ending`` outcome while a run is in progress."""


def result_so_far(model: Any) -> NDArray[Any]:
    """Return a model's ``result`` with the major attacks that are under way, which the run counts when they end."""
    result: NDArray[Any] = model.result
    state = model.live.state
    if state["ending"] < 0 and ATTACK in state["v_level"].tolist():
        violations = result.view(result_dtype())["t_violations"][0]
        for slot in np.flatnonzero(state["v_level"] == ATTACK):
            violations[slot // model.world.sectors, state["v_source"][slot], ATTACK] += 1
    return result


def outcomes_so_far(world: World, states: NDArray[Any], hours: NDArray[np.float64]) -> dict[str, Column]:
    """Return outcome columns for snapshots of a run. Snapshots taken before its end have the ending `ONGOING`.

    Parameters
    ----------
    world
        The compiled scenario.
    states
        (n,): the first fields of the state (`layout.result_dtype`).
    hours
        (n,): time at which each was read.
    """
    ongoing = states["ending"] < 0
    ended = np.where(
        ongoing, np.minimum(np.floor(hours * HOUR).astype(np.int64), world.horizon), states["now"]
    )
    totals = {field.name: states[f"t_{field.name}"] for field in fields(Totals)}
    columns = outcome_columns(world, totals, np.where(ongoing, 0, states["ending"]), ended)
    columns["ending"] = [
        ONGOING if on else str(name) for on, name in zip(ongoing, columns["ending"], strict=True)
    ]
    return columns


class OutcomeSeries(DataCollector):  # type: ignore[misc]  # Mesa ships no types
    """Mesa's data collector with every outcome of a run as a model variable.

    It also reports ``hours`` and, if Russia's agent has beliefs, ``belief_1`` and so on: Russia's probability that
    each tier responds at full deployment (R21). Outcomes are computed only when they are read.

    Parameters
    ----------
    world
        The compiled scenario.
    parameter_set
        Index of the calibrated parameter set, reported in a column of that name. Runs at fixed parameters lack it.
    """

    def __init__(self, world: World, parameter_set: int | None = None) -> None:
        self._world, self._parameter_set = world, parameter_set
        self._snapshots: list[NDArray[Any]] = []
        self._columns: dict[str, list[Any]] = {}
        self._of_agents: dict[str, list[float]] = {}
        super().__init__()

    def collect(self, model: Any) -> None:
        """Store the model's current totals, unless they were already stored at this time."""
        if not self._collection_steps or self._collection_steps[-1] != model.time:
            result = result_so_far(model)
            self._collection_steps.append(model.time)
            beliefs: Any = getattr(model.parties.leaderships[RUSSIA], "beliefs", None)
            if hasattr(beliefs, "promised"):  # a user's class may have unrelated beliefs
                for k in range(self._world.tiers.size):
                    self._of_agents.setdefault(f"belief_{k + 1}", []).append(beliefs.mean(k, model.time))
            for name, value in model.own_agents.outcomes(is_final=False).items():
                self._of_agents.setdefault(name, []).append(value)
            self._snapshots.append(result)  # last, because a dashboard may be reading in another thread

    def lists(self) -> list[list[Any]]:
        """Return the lists that grow with the run. Their items never change, so copies can share them."""
        return [self._snapshots, self._collection_steps, *self._of_agents.values(), *self._columns.values()]

    @property
    def model_vars(self) -> dict[str, list[Any]]:
        """Outcomes by name, one entry for each time of collection."""
        new = slice(len(self._columns.get("ending", ())), len(self._snapshots))
        if hours := self._collection_steps[new]:
            totals = np.concatenate(self._snapshots[new]).view(result_dtype())
            stored = outcomes_so_far(self._world, totals, np.array(hours, float))
            columns: dict[str, Any] = {**derived_columns(stored), **stored}
            columns |= {"hours": hours} | {name: values[new] for name, values in self._of_agents.items()}
            if self._parameter_set is not None:
                columns["parameter_set"] = [self._parameter_set] * len(hours)
            for name, column in columns.items():
                self._columns.setdefault(name, []).extend(
                    column if isinstance(column, list) else column.tolist()
                )
        return self._columns

    @model_vars.setter
    def model_vars(self, _: object) -> None:
        """Ignore the empty dictionary that Mesa's constructor assigns."""

    def get_model_vars_dataframe(self) -> pd.DataFrame:
        """Return a data frame with one column for each outcome, indexed by the hour of collection."""
        columns = self.model_vars
        return pd.DataFrame(columns, index=columns.get("hours", []))  # Mesa's plots need it unnamed
