"""Play one or more seats of a simulated cease-fire from outside the model (docs/how-to/take-a-seat.md).

`Game` stops at each decision of its seats. `env` and `SeatEnv` adapt it to PettingZoo and Gymnasium, and need the
extra ``game``.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ceasefire.api.extras import check_installed
from packaging_support.names import load_module, submodule

if TYPE_CHECKING:
    from ceasefire.game.aec import env
    from ceasefire.game.core import Game
    from ceasefire.game.debrief import Debrief
    from ceasefire.game.decision import Decision
    from ceasefire.game.seat_env import SeatEnv

__all__ = ["Debrief", "Decision", "Game", "SeatEnv", "env"]

_PLACES = {
    "Debrief": ("game.debrief",),
    "Decision": ("game.decision",),
    "Game": ("game.core",),
    "SeatEnv": ("game.seat_env", "gymnasium"),
    "env": ("game.aec", "pettingzoo", "gymnasium"),
}
"""The module of each public name, followed by the optional libraries that it needs."""


def __getattr__(name: str) -> Any:
    """Load a public name at its first use."""
    if name not in _PLACES:
        return submodule(__name__, name)
    module, *libraries = _PLACES[name]
    check_installed(f"ceasefire.game.{name} needs the extra 'game'", "game", *libraries)
    return getattr(load_module(module), name)
