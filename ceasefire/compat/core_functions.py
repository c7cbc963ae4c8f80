"""Released constants, functions and aliases of the agents' decisions that the model itself does not use."""

from __future__ import annotations

from typing import Any

import numpy as np

from agents.coalition import State
from agents.leadership import Leadership
from agents.russia import Russia
from agents.ukraine import Ukraine
from environment import loop
from environment.engine.compiled_scenario import World
from environment.events.changes import NO_CHANGES
from environment.parties import CALLED, CAME, COMING, WILL_NOT
from environment.state import DELIVERED, WAITING
from experiments import engines

RULES_OF = ("rules_russia", "rules_ukraine")
CUSTOM = ("rules.russia", "rules.ukraine")
SIDES = {"rules.russia": 0, "rules.ukraine": 1}
CONTRACT = Russia.asked, Ukraine.asked

leader_begins, leader_learns = Leadership.begins.compiled, Leadership.learns.compiled
leader_at_opportunity, leader_at_review = Leadership.at_opportunity.compiled, Leadership.at_review.compiled
russia_gives_up, ukraine_gives_up = Russia.gives_up.compiled, Ukraine.gives_up.compiled
ukraine_replies, ukraine_watches = Ukraine.replies.compiled, Ukraine.watches.compiled
state_honours, state_effort = State.honours.compiled, State.effort.compiled
state_tires, state_mood_changes = State.tires.compiled, State.mood_changes.compiled


def work(
    task: int,
    worlds: Any,
    states: Any,
    raw: Any,
    blank: Any,
    heap: Any,
    later: Any,
    days: Any,
    log: Any,
    low: int,
    high: int,
    todo: Any,
    where: Any,
    out: Any,
    until: int,
    order: int,
) -> int:
    """Call `environment.loop.run_task` for a scenario without scheduled changes, and return its status code."""
    steps = NO_CHANGES[np.newaxis]
    return loop.run_task(
        task,
        worlds,
        states,
        raw,
        blank,
        heap,
        later,
        days,
        steps,
        log,
        low,
        high,
        todo,
        where,
        out,
        until,
        order,
    )


def outlook(state: Any, case: int, k: int) -> int:
    """Return a tier's status in an open case. Unlike in `tier_status`, it has come only at its required strength."""
    if state["c_status"][case, k] == DELIVERED:
        return CAME
    if state["c_failed"][case, k]:
        return WILL_NOT
    return COMING if state["c_status"][case, k] == WAITING else CALLED


def custom_parties(world: World) -> dict[str, str]:
    """Return the parties that are written in plain Python, by the field of ``world.p`` that names each."""
    return {key.replace(".", "_"): rule for key, rule in engines.custom_parties(world.values).items()}


def refuse_custom(world: World) -> None:
    """Raise `BadInput` if a scenario has a party that cannot be compiled."""
    engines.refuse_custom(world.values)
