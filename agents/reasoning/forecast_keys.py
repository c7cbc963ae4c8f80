"""Identify all that a tier's forecast can depend on, so that frameworks which share a tier compute it once.

A key has every parameter and every clause, so a new one belongs to it by itself. It leaves out only the other tiers,
the `UNREAD` clauses, the number of troops and the tier's place. What a forecast takes from the last two is added.
``tests/agents/test_shared_forecasts.py`` checks that the rest does not matter.
"""

from __future__ import annotations

import hashlib
from collections.abc import Hashable
from functools import lru_cache

from environment.engine.compiled_scenario import World
from environment.forces import TROOPS
from environment.frameworks.framework import TIER_KEYS, Framework, leaves

UNREAD = ("deployment", "breach")
"""The clauses that no forecast reads: it assumes a full deployment, and a breach that counts."""
UNREAD_OF_TIER = ("deadline_hours", "expected_hours")
"""The same for a tier's own clauses: the sides wait for a force as long as they will, whatever was promised."""


def forecast_keys(world: World, side: int, credibility: float) -> list[Hashable]:
    """Return a key for the forecast of each tier against a side, if a doctrine has some credibility."""
    circumstances = _parameters_digest(world), side, credibility
    return [
        (circumstances, clauses, world.reliability[place], world.tiers.war_weight[side, place].tobytes())
        for place, clauses in enumerate(_clause_digests(world.framework))
    ]


@lru_cache(maxsize=1)
def _parameters_digest(world: World) -> bytes:
    """Return a digest of the parameters, and of the US stance that `World.under` may have replaced."""
    return _digest(({**world.values, TROOPS: None}, world.p.us_initial_stance))


@lru_cache(maxsize=8)
def _clause_digests(framework: Framework) -> list[bytes]:
    """Return, for each tier, a digest of its own clauses and of those that all tiers share."""
    groups: dict[str, dict[str, object]] = {}
    for key, leaf in leaves(framework).items():
        group, _, name = key.partition(".")
        if not (group in TIER_KEYS and name in UNREAD_OF_TIER):
            groups.setdefault(group, {})[name] = leaf.value
    shared = {group: clauses for group, clauses in groups.items() if group not in (*TIER_KEYS, *UNREAD)}
    return [_digest((shared, groups[tier])) for tier in TIER_KEYS if tier in groups]


def _digest(data: object) -> bytes:
    return hashlib.sha256(repr(data).encode()).digest()
