"""How the mediator reasoned in earlier model versions."""

from __future__ import annotations

from agents.talks.delegations import Floats, USMediator
from environment.talks.parties import Mask, Turn


class EarlierMediator(USMediator):
    """The mediator of versions up to 12, which expects a side's present target and ignores its own threat."""

    def _chances(self, turn: Turn, side: int, wanted: Mask | None = None) -> Floats:
        return self.guesses[side].chances(self._stage(turn), wanted)

    def _stage(self, turn: Turn) -> float:
        return turn.progress
