"""The sequence of games that an environment plays."""

from __future__ import annotations

import secrets
from collections.abc import Mapping, Sequence
from difflib import SequenceMatcher
from typing import Any

import numpy as np

from ceasefire.api.errors import names_arguments
from ceasefire.game.core import Game
from ceasefire.game.setup import make_setup
from environment.errors import BadInput, CeasefireError
from environment.support.plain_values import plain_arguments

RENDER_MODES = ["ansi", "human"]
SEED_BITS = 48
"""Size of a drawn seed, which then fits a vector environment's integers and a number in JavaScript."""


class Episodes:
    """Consecutive replications of one setup, without those in which no seat is asked.

    The arguments are those of `Game`, but without a seed the first episode draws one.
    """

    @names_arguments
    @plain_arguments
    def __init__(
        self,
        seats: str | Sequence[str],
        render_mode: str | None,
        seed: int | None = None,
        replication: int = 0,
        **settings: Any,
    ) -> None:
        if render_mode not in (None, *RENDER_MODES):
            raise BadInput("render_mode", render_mode, "None, 'ansi' or 'human'")
        self.setup = make_setup(seats, **settings)
        self.days = float(self.setup.scenario.values["scenario.days"])
        self._seed, self._first, self._next = seed, replication, replication

    def start(self, seed: int | None, options: Mapping[str, Any] | None) -> Game:
        """Return the next game. A seed restarts the sequence, and ``options["replication"]`` jumps within it."""
        replication = _checked(options).get("replication", self._next if seed is None else self._first)
        if seed is None:
            seed = secrets.randbits(SEED_BITS) if self._seed is None else self._seed
        game = Game.first_with_a_decision(self.setup, seed, replication)
        self._seed, self._next = game.seed, (game.replication + 1) % 2**32
        return game


def identity(game: Game) -> dict[str, Any]:
    """Return the seed and the replication that repeat a game, for an environment's ``info``."""
    seed = (
        game.seed if game.seed < 2**63 else np.uint64(game.seed)
    )  # a vector environment's `int` has 63 bits
    return {"seed": seed, "replication": game.replication}


def started(environment: object) -> Game:
    """Return an environment's current game; raise `CeasefireError` before its first ``reset``."""
    game: Game | None = getattr(environment, "game", None)
    if game is None:
        raise CeasefireError("no cease-fire has begun: call reset() to start one")
    return game


def rendered(game: Game, mode: str | None) -> str | None:
    """Return the pending decision in words in the render mode ``"ansi"``, and print it in the mode ``"human"``."""
    if mode is None:
        return None
    text = str(game.decision or "The cease-fire is over.")
    if mode == "human":
        print(text, end="\n\n")
        return None
    return text


def _checked(options: object) -> Mapping[str, Any]:
    """Return the options of a ``reset``. Unknown ones may be meant for a wrapper, so only misspellings are refused."""
    if options is None:
        return {}
    if not isinstance(options, Mapping):
        raise BadInput("options", options, 'a mapping, such as {"replication": 7}')
    for key in options.keys() - {"replication"}:
        if SequenceMatcher(None, str(key).lower(), "replication").ratio() > 0.8:
            raise BadInput("options", key, "the key 'replication'", nearest="replication")
    return options
