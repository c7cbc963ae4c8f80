"""Simulate cease-fires up to a day, and follow those that are still in force into their future.

This is rejection sampling. It bypasses the runner, because stored runs have no dated counts and most histories can be
dropped early.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from environment.engine.compiled_scenario import RUSSIA
from environment.engine.live import LiveRun
from environment.log import ENDINGS
from environment.rules.draws import DAY
from environment.state import ATTACK
from experiments.compiled import live_run
from experiments.settings.scenario import Scenario
from experiments.uncertainty.parameter_sets import COLUMN, range_draw, replication_scenario, set_index

TOTALS = ("held_residual", "days_residual", "violence_residual", "attacks_residual", "war_risk")
"""The running totals of which a future keeps only the increase."""
BATCHES = 20


class Batch(NamedTuple):
    """Replications to simulate up to `day`. If `major_attacks` is given, only histories with so many continue."""

    scenario: Scenario
    seed: int
    replications: list[int]
    day: int
    major_attacks: int | None


def batches(
    scenario: Scenario, seed: int, replications: range, day: int, major_attacks: int | None = None
) -> list[Batch]:
    """Split replications into tasks, so that each parameter set and each draw of the ranges is prepared once."""
    version = scenario.model_version
    groups: dict[int, list[int]] = {}
    for replication in sorted(replications, key=lambda each: set_index(seed, each, version)):
        groups.setdefault(range_draw(replication, version) % BATCHES, []).append(replication)
    return [Batch(scenario, seed, group, day, major_attacks) for group in groups.values()]


def futures(batch: Batch) -> list[dict[str, Any]]:
    """Return the outcomes from the batch's day on of each history that is then in force and not under major attack.

    A history continues with its own random numbers and hidden state, so it is a draw from the posterior given the news.
    The increase in a control variate has mean zero only if no major attack is under way at the start.
    """
    rows = []
    for scenario, run in _in_force(batch):
        attacks = int(run.state["t_violations"][RUSSIA, :, ATTACK].sum())
        if batch.major_attacks in (None, attacks):
            before = {name: float(run.state[f"t_{name}"]) for name in TOTALS}
            run.go(scenario.world.horizon + 1)
            rows.append(
                {"replication": run.replication, COLUMN: scenario.parameter_set, "major_attacks": attacks}
                | {
                    "ending": ENDINGS[run.state["ending"]],
                    "days_survived": run.state["now"] / DAY - batch.day,
                }
                | {name: float(run.state[f"t_{name}"]) - before[name] for name in TOTALS}
            )
    return rows


def _in_force(batch: Batch) -> Iterator[tuple[Scenario, LiveRun]]:
    for replication in batch.replications:
        scenario = replication_scenario(batch.scenario, batch.seed, replication)
        run = live_run(scenario, batch.seed, replication, keep_log=False)
        if batch.day:
            run.go(batch.day * DAY + 1)  # includes a strategic review at the very end of the day
        if run.state["ending"] < 0 and not (run.state["v_level"] == ATTACK).any():
            yield scenario, run
