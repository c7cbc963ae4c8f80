"""A scenario as records of numbers: the world's, and what each party knows when a run begins."""

from __future__ import annotations

from typing import Any

import numpy as np

from agents.coalition import known_to_state
from agents.leadership import Promised, known_to_leadership
from agents.party import records
from agents.policy import PLACES, SUFFIX, load, places
from environment.compiled_scenario import MAX_TIERS, RUSSIA, UKRAINE, Packed, World, seen_sums

RULES_OF = ("rules_russia", "rules_ukraine")
WORDS: dict[str, tuple[str, ...]] = {
    "us_initial_stance": ("disengaged", "conditional", "committed"),
    "ladder_arm": ("opportunities", "reviews", "full"),
}
"""Parameters that are words, as their place in these tuples."""
NOT_NUMBERS = ("p", "values", "framework", "tiers", "reliability", "ladder", "level")


def pack(world: World, promised: Promised) -> Packed:
    """The records of a scenario, given R_k of every tier against Russia and against Ukraine."""
    names = [str(getattr(world.p, rules)) for rules in RULES_OF]
    numbers = {name: value for name, value in vars(world.p).items() if name not in RULES_OF}
    numbers |= {name: words.index(numbers[name]) for name, words in WORDS.items()}
    numbers |= {name: value for name, value in vars(world).items() if name not in NOT_NUMBERS}
    numbers |= {f"level_{name}": column for name, column in world.ladder.items()} | _tiers(world)
    missed, sums = zip(*(seen_sums(min(1.0, coverage)) for coverage in world.coverage), strict=True)
    numbers |= {"seen_by_missed": missed, "seen_sums": sums}
    numbers["by_policy"] = [name.endswith(SUFFIX) for name in names]
    solved = places(load(names[RUSSIA]), world) if names[RUSSIA].endswith(SUFFIX) else [0] * PLACES
    return Packed(
        records([{**numbers, "solved": solved}]),
        records([known_to_leadership(world, side, names[side], promised) for side in (RUSSIA, UKRAINE)]),
        records([known_to_state(world, index) for index in range(len(world.weight))]),
    )


def _tiers(world: World) -> dict[str, Any]:
    tiers, states, every = world.tiers, range(len(world.weight)), range(MAX_TIERS)
    found = {
        f"k_{name}": value
        for name, value in vars(tiers).items()
        if name not in ("size", "called", "preagreed")
    }
    called = np.zeros((2, MAX_TIERS, len(states)), np.int64)
    size = np.zeros((2, MAX_TIERS), np.int64)
    for side in (RUSSIA, UKRAINE):
        for k in range(tiers.size):
            who = tiers.called[side][k]
            size[side, k], called[side, k, : len(who)] = len(who), who
    delays = np.array([[world.delay(k, i) for i in states] for k in every])
    found |= {"k_called": called, "k_size": size, "k_reliability": world.reliability, "tiers": tiers.size}
    return found | {"delay_least": delays[:, :, 0], "delay_mean": delays[:, :, 1]}


def rebind(record: Any, world: World) -> None:
    """Find a solved policy again, whose arrays lie elsewhere in another process."""
    name = str(getattr(world.p, RULES_OF[RUSSIA]))
    if name.endswith(SUFFIX):
        record["solved"] = places(load(name), world)
