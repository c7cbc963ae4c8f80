"""Who takes part in every cease-fire. A new party is its own file and a line here."""

from __future__ import annotations

from environment.questions import CAST, enter
from packaging_support.names import load_module

__all__ = ["CAST", "PARTIES"]

PARTIES = (
    "agents.russia:Russia",
    "agents.ukraine:Ukraine",
    "agents.coalition:State",
)

enter([getattr(load_module(module), name) for module, name in (each.split(":") for each in PARTIES)])
