"""The numbers behind the exercise's screens. Each is simulated once and kept as plain data under a name."""

from __future__ import annotations

from collections.abc import Callable, MutableMapping
from functools import lru_cache, partial
from typing import Any, NamedTuple

import numpy as np

from agents.talks.preferences import Floats
from analysis.estimation.reported import NORMAL_95, Estimate
from environment.errors import BadInput
from environment.talks.packages import PRINCIPALS
from experiments.versioning.identity import SEMANTICS
from game import crises
from game.core import Game
from game.talks_game import rounds_of
from game.treaties import ISSUES, RESPONSES, RUNS, TREATIES, Doctrine, Regime, Treaty, measures

type Known = MutableMapping[str, Any]

DECIMALS = 4
MOST_COMPARED = 8
"""The largest number of treaties that a debrief simulates and compares."""


class Figure(NamedTuple):
    """An estimate with its 95% Monte Carlo margin."""

    value: float
    margin: float


class Play(NamedTuple):
    """A cease-fire so far: which of the seed's cease-fires it is (from 1), its regime, and the orders in its crises."""

    seed: int
    ceasefire: int
    regime: Regime
    orders: tuple[str, ...] = ()

    def then(self, order: str) -> Play:
        """Return the play after one more order."""
        return self._replace(orders=(*self.orders, order))

    @property
    def path(self) -> str:
        """The play as the end of a part's path."""
        orders = response_digits(self.orders) or "-"
        return f"{self.seed}/{self.ceasefire}/{_name(self.regime)}/{orders}"


def draft_digits(treaty: Treaty) -> str:
    """Return the position of each of a treaty's options, such as "0121"."""
    pairs = zip(ISSUES.values(), treaty, strict=True)
    return "".join(str([term.name for term in issue.options].index(name)) for issue, name in pairs)


def response_digits(responses: tuple[str, ...]) -> str:
    """Return the position of each response of a doctrine or of some orders, such as "12"."""
    return "".join(str(RESPONSES.index(response)) for response in responses)


def _name(regime: Regime) -> str:
    name = f"{draft_digits(regime.treaty)}/{response_digits(regime.doctrine)}"
    return f"{name}/{regime.conduct}" if regime.conduct else name


class Facts:
    """The exercise's numbers.

    Parameters
    ----------
    known
        Numbers that were simulated before. New ones are added.
    runs
        Cease-fires behind each estimate. `known` must have been made with the same number.
    model_version
        The version of the model. `known` must have been made with the same version.
    """

    def __init__(self, known: Known, runs: int = RUNS, model_version: int = SEMANTICS) -> None:
        self.known, self.runs, self.model_version = known, runs, model_version

    def _cached(self, name: str, simulate: Callable[[], Any]) -> Any:
        if name not in self.known:
            self.known[name] = simulate()
        return self.known[name]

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

    def measures(self, regime: Regime, baseline: Regime | None = None) -> dict[str, Figure]:
        """Return the `game.treaties.MEASURES` of a regime, or its paired differences from a baseline."""

        def simulate() -> dict[str, list[float]]:
            found = measures(regime, self.runs, self.model_version, baseline).items()
            return {
                name: [round(each.value, DECIMALS), round(NORMAL_95 * each.error, DECIMALS)]
                for name, each in found
            }

        name = f"measures {_name(regime)}" + (f" - {_name(baseline)}" if baseline else "")
        return {measure: Figure(*pair) for measure, pair in self._cached(name, simulate).items()}

    def change(self, before: Regime, after: Regime, measure: str = "survival") -> Estimate:
        """Return the paired difference in one measure between two regimes, for judging whether it is clear."""
        value, margin = self.measures(after, before)[measure]
        return Estimate.around(value, margin, self.runs if measure == "survival" else 0)

    def replication(self, seed: int, ceasefire: int) -> int:
        """Return the replication of one of a seed's cease-fires."""
        pick = partial(crises.picked_replication, seed, ceasefire, self.model_version)
        return int(self._cached(f"replication {seed} {ceasefire}", pick))

    def situation(self, play: Play) -> dict[str, Any]:
        """Return the `game.crises.situation` after a play's orders; raise `BadInput` if it has too many."""

        def simulate() -> dict[str, Any]:
            replication = self.replication(play.seed, play.ceasefire)
            game = _first_game(play.regime, play.seed, replication, self.model_version).copy()
            for number, order in enumerate(play.orders):
                if not crises.run_to_crisis(game):
                    raise BadInput(
                        "orders", response_digits(play.orders), f"at most {number} in this cease-fire"
                    )
                game.choose(order)
            crises.run_to_crisis(game)
            return crises.situation(game)

        found: dict[str, Any] = self._cached(f"story {play.path}", simulate)
        return found

    def finished(self, play: Play) -> Play:
        """Return a play that is continued to its ending with every further promise kept."""
        while "crisis" in self.situation(play):
            play = play.then(play.regime.doctrine.major)
        return play


_first_game: Callable[[Regime, int, int, int], Game] = lru_cache(maxsize=2)(crises.start)


def with_doctrine(treaty: Treaty, doctrine: Doctrine) -> Regime:
    """Return a treaty under a doctrine. Without troops, support replaces force against lesser violations."""
    return Regime(treaty, doctrine if doctrine in treaty.doctrines else doctrine._replace(lesser="support"))
