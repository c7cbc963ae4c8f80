"""The numbers that only version 1 of the exercise needs."""

from __future__ import annotations

import numpy as np

from agents.talks.preferences import Floats
from ceasefire.game import crises
from ceasefire.game.exercise.facts import CeasefireFacts, Play
from ceasefire.game.exercise.figures import with_rounds
from ceasefire.game.talks_game import rounds_of
from ceasefire.game.treaties import TREATIES, Doctrine, Regime, Treaty
from environment.talks.packages import PRINCIPALS

MOST_COMPARED = 8
"""The largest number of treaties that a debrief simulates and compares."""


class Facts(CeasefireFacts):
    """The numbers of talks without a guarantee, and of their cease-fires."""

    def rounds(self, seed: int, firm: bool) -> list[tuple[int, Floats]]:
        """Return each round's km2 lost so far, and the four parties' gains from the treaties."""
        rounds = self._cached(
            f"talks {seed} {'firm' if firm else 'flexible'}",
            lambda: [
                [round(lost), gains.tolist()] for lost, gains in rounds_of(seed, firm, self.model_version)
            ],
        )
        return [(lost, np.array(gains)) for lost, gains in rounds]

    def signable(self, seed: int, firm: bool) -> list[Treaty]:
        """Return the treaties that both sides would accept in some round, from the best for Ukraine to the worst."""

        def places() -> list[int]:
            gains = np.array([each[:, PRINCIPALS] for _, each in self.rounds(seed, firm)])
            found = np.flatnonzero((gains >= 0.0).all(axis=2).any(axis=0)).tolist()
            return sorted(found, key=lambda place: -gains[0, place, 1])

        return [
            TREATIES[place]
            for place in self._cached(f"signable {seed} {'firm' if firm else 'flexible'}", places)
        ]

    def words(self, treaty: Treaty, seed: int, firm: bool) -> str:
        """Return the terms of a signable treaty, with the rounds in which both sides accept it."""
        gains = [each[TREATIES.index(treaty), PRINCIPALS] for _, each in self.rounds(seed, firm)]
        return with_rounds(treaty.words, [k for k, both in enumerate(gains, 1) if both.min() >= 0.0])

    def compared(self, seed: int, firm: bool, own: Treaty) -> list[Treaty]:
        """Return the signable treaties or, if they are too many, the player's and others spread over the range."""
        found = self.signable(seed, firm)
        if len(found) <= MOST_COMPARED:
            return found
        others = [treaty for treaty in found if treaty != own]
        return [
            own,
            *(others[place] for place in np.linspace(0, len(others) - 1, MOST_COMPARED - 1, dtype=int)),
        ]

    def replication(self, play: Play) -> int:
        """Return the replication of a play's cease-fire, which is the same under every regime."""
        name = f"replication {play.seed} {play.ceasefire}"
        return int(
            self._cached(
                name, lambda: crises.picked_replication(play.seed, play.ceasefire, self.model_version)
            )
        )


def with_doctrine(treaty: Treaty, doctrine: Doctrine) -> Regime:
    """Return a treaty under a doctrine. Without troops, support replaces force against lesser violations."""
    return Regime(treaty, doctrine if doctrine in treaty.doctrines else doctrine._replace(lesser="support"))
