"""The sequence of games that an environment plays."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from api.errors import names_arguments
from environment.errors import BadInput
from environment.plain_values import plain_arguments
from game.core import Game
from game.setup import make_setup

RENDER_MODES = ["ansi"]


class Episodes:
    """Consecutive replications of one setup, without those in which no seat is asked. Arguments as for `Game`."""

    @names_arguments
    @plain_arguments
    def __init__(
        self,
        seats: str | Sequence[str],
        render_mode: str | None,
        seed: int = 1,
        replication: int = 0,
        **settings: Any,
    ) -> None:
        if render_mode not in (None, *RENDER_MODES):
            raise BadInput("render_mode", render_mode, "None or 'ansi'")
        self.setup = make_setup(seats, **settings)
        self._seed, self._first, self._next = seed, replication, replication

    def start(self, seed: int | None, options: Mapping[str, Any] | None) -> Game:
        """Return the next game. A seed restarts the sequence, and ``options["replication"]`` jumps within it."""
        replication = (options or {}).get("replication", self._next if seed is None else self._first)
        game = Game.first_with_a_decision(self.setup, self._seed if seed is None else seed, replication)
        self._seed, self._next = game.seed, (game.replication + 1) % 2**32
        return game
