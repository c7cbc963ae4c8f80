"""Register the agent classes that take part in every run. To add a party, list its class in `PARTIES`."""

from __future__ import annotations

from environment.engine.registry import CAST, register_parties
from packaging_support.names import load_module

__all__ = ["CAST", "PARTIES"]

PARTIES = (
    "agents.russia:Russia",
    "agents.ukraine:Ukraine",
    "agents.coalition:State",
)

register_parties(
    [getattr(load_module(module), name) for module, name in (each.split(":") for each in PARTIES)]
)
