"""The numbers behind the exercise's screens. Each is simulated once and kept as plain data under a name."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping, MutableMapping
from dataclasses import dataclass
from functools import cache, lru_cache, partial
from typing import Any, NamedTuple

import numpy as np

from agents.talks.preferences import Floats
from analysis.estimation.reported import NORMAL_95, Estimate
from analysis.wording.limits import CAPS_FORCE
from ceasefire.game import crises, order_effects
from ceasefire.game.core import Game
from ceasefire.game.guarantees import DRAFT_ISSUES, DRAFTS, Draft, europe_objections
from ceasefire.game.talks_game import guarantee_rounds
from ceasefire.game.treaties import RESPONSES, RUNS, Regime, Treaty, failures, measures
from environment.errors import BadInput
from environment.parameters import Value
from environment.talks.packages import PRINCIPALS
from experiments.settings.plain_names import ARRIVAL, UNDERLYING
from experiments.settings.scenario import SPILLOVER, resolve
from experiments.versioning.identity import SEMANTICS

type Known = MutableMapping[str, Any]

DECIMALS = 4
RUSSIAS = {"flexible": False, "firm": True}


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
    def before(self) -> Play:
        """The play in the crisis of its last order."""
        return self._replace(orders=self.orders[:-1])

    @property
    def crises(self) -> list[tuple[Play, str]]:
        """The play in each of its past crises, with the order that was given."""
        return [
            (self._replace(orders=self.orders[:number]), order) for number, order in enumerate(self.orders)
        ]

    @property
    def path(self) -> str:
        """The play as the end of a part's path."""
        orders = response_digits(self.orders) or "-"
        return f"{self.seed}/{self.ceasefire}/{_name(self.regime)}/{orders}"


@cache
def draft_digits(draft: Treaty | Draft) -> str:
    """Return the position of each option, such as "0121" for a treaty and "01210" for a draft with a guarantee."""
    terms = draft.terms if isinstance(draft, Draft) else draft._asdict()
    return "".join(
        str([term.name for term in DRAFT_ISSUES[key].options].index(name)) for key, name in terms.items()
    )


@cache
def response_digits(responses: tuple[str, ...]) -> str:
    """Return the position of each response of a doctrine or of some orders, such as "12"."""
    return "".join(str(RESPONSES.index(response)) for response in responses)


def responses_of(digits: str) -> tuple[str, ...]:
    """Return the responses that `response_digits` stand for; none for "-"."""
    return tuple(RESPONSES[int(digit)] for digit in digits.strip("-"))


def _figures(estimates: dict[str, Estimate]) -> dict[str, list[float]]:
    return {
        name: [round(each.value, DECIMALS), round(NORMAL_95 * each.error, DECIMALS)]
        for name, each in estimates.items()
    }


def _name(regime: Regime) -> str:
    name = f"{draft_digits(regime.treaty)}/{response_digits(regime.doctrine)}"
    return f"{name}/{regime.conduct}" if regime.conduct else name


@cache
def _defaults(model_version: int) -> Mapping[str, Value]:
    return resolve(settings={"model_version": model_version}).values


class NotStored(Exception):
    """A number would have to be simulated."""


@dataclass(eq=False)  # a cache can tell them apart by identity
class CeasefireFacts(ABC):
    """The numbers about cease-fires, which both versions of the exercise use.

    Parameters
    ----------
    known
        Numbers that were simulated before. New ones are added.
    runs
        Cease-fires behind each estimate. `known` must have been made with the same number.
    model_version
        The version of the model. `known` must have been made with the same version.
    before_simulating
        Called with the name of each unknown number. It may report progress, or raise `NotStored`.
    """

    known: Known
    runs: int = RUNS
    model_version: int = SEMANTICS
    before_simulating: Callable[[str], None] | None = None

    @property
    def caps_force(self) -> bool:
        """Whether, in this model version, a broken promise never raises the force that Russia expects."""
        return bool(_defaults(self.model_version)[CAPS_FORCE])

    @property
    def learns_reputation(self) -> bool:
        """Whether, in this model version, Russia keeps one reputation of the partners, which does not fade."""
        return bool(_defaults(self.model_version)[SPILLOVER])

    @property
    def small_forces_clash(self) -> bool:
        """Whether, in this model version, even a force that is too small to be substantial exchanges fire."""
        return bool(_defaults(self.model_version)["response.by_measure"])

    @property
    def arrival_hours(self) -> float:
        """The mean time from a partner's decision to its arrival in this model version."""
        return sum(float(_defaults(self.model_version)[key]) for key in UNDERLYING[ARRIVAL])

    @property
    def collapse_days(self) -> int:
        """The days for which a major attack must go on to end the cease-fire in this model version."""
        return round(float(_defaults(self.model_version)["endings.collapse_hours"]) / 24)

    def _cached(self, name: str, simulate: Callable[[], Any]) -> Any:
        if name not in self.known:
            if self.before_simulating:
                self.before_simulating(name)
            self.known[name] = simulate()
        return self.known[name]

    def measures(self, regime: Regime, baseline: Regime | None = None) -> dict[str, Figure]:
        """Return the `game.treaties.MEASURES` of a regime, or its paired differences from a baseline."""

        def simulate() -> dict[str, list[float]]:
            return _figures(measures(regime, self.runs, self.model_version, baseline))

        name = f"measures {_name(regime)}" + (f" - {_name(baseline)}" if baseline else "")
        return {measure: Figure(*pair) for measure, pair in self._cached(name, simulate).items()}

    def change(self, before: Regime, after: Regime, measure: str = "survival") -> Estimate:
        """Return the paired difference in one measure between two regimes, for judging whether it is clear."""
        value, margin = self.measures(after, before)[measure]
        return Estimate.around(value, margin, self.runs if measure == "survival" else 0)

    @abstractmethod
    def replication(self, play: Play) -> int:
        """Return the replication of a play's cease-fire."""

    def situation(self, play: Play) -> dict[str, Any]:
        """Return the `game.crises.situation` after a play's orders; raise `BadInput` if it has too many."""
        replication = self.replication(play)

        def simulate() -> dict[str, Any]:
            game = _first_game(play.regime, play.seed, replication, self.model_version).copy()
            for number, order in enumerate(play.orders):
                if not crises.run_to_crisis(game):
                    raise BadInput(
                        "orders", response_digits(play.orders), f"at most {number} in this cease-fire"
                    )
                game.choose(order)
            crises.run_to_crisis(game)
            return crises.situation(game)

        name = f"story {play.seed}/{replication}/{_name(play.regime)}/{response_digits(play.orders)}"
        found: dict[str, Any] = self._cached(name, simulate)
        return found

    def is_false_alarm(self, play: Play) -> bool:
        """Return whether no major attack is under way in the crisis that a play has reached."""
        return bool(self.situation(play.then(play.regime.doctrine.major))["aftermath"][0] == "absent")

    def finished(self, play: Play) -> Play:
        """Return a play that is continued to its ending with every further promise kept."""
        while "crisis" in self.situation(play):
            play = play.then(play.regime.doctrine.major)
        return play


class Facts(CeasefireFacts):
    """The numbers of talks in which the guarantee is a term, and of their cease-fires."""

    def rounds(self, seed: int, firm: bool) -> list[tuple[int, Floats]]:
        """Return each round's km2 lost so far, and the four parties' gains from the `DRAFTS`."""

        def simulate() -> list[Any]:
            rounds = guarantee_rounds(seed, firm, self.model_version)
            return [[round(lost), gains.tolist()] for lost, gains in rounds]

        name = f"gains {seed} {'firm' if firm else 'flexible'}"
        return [(lost, np.array(gains)) for lost, gains in self._cached(name, simulate)]

    def signable(self, seed: int, firm: bool) -> dict[Draft, list[int]]:
        """Return the drafts to which nobody objects in some round, with those rounds (from 1)."""

        def places() -> list[Any]:
            rounds: dict[int, list[int]] = {}
            for number, (_, gains) in enumerate(self.rounds(seed, firm), 1):
                for place in np.flatnonzero((gains[:, PRINCIPALS] >= 0.0).all(axis=1)).tolist():
                    if not europe_objections(DRAFTS[place], gains):
                        rounds.setdefault(place, []).append(number)
            return sorted(rounds.items())

        name = f"zone {seed} {'firm' if firm else 'flexible'}"
        return {DRAFTS[place]: rounds for place, rounds in self._cached(name, places)}

    def failures(self, regime: Regime) -> dict[str, Figure]:
        """Return the shares of a regime's cease-fires that end in each of the `game.treaties.FAILURES`."""
        found = self._cached(
            f"failures {_name(regime)}", lambda: _figures(failures(regime, self.runs, self.model_version))
        )
        return {name: Figure(*pair) for name, pair in found.items()}

    def survey(self, regime: Regime) -> order_effects.Survey:
        """Return what each order does in a regime's unpicked crises."""
        simulate = partial(order_effects.survey, regime, self.runs, self.model_version)
        found: order_effects.Survey = self._cached(f"survey {_name(regime)}", simulate)
        return found

    def pick(self, play: Play) -> order_effects.Pick:
        """Return which cease-fire a play has, and why."""
        search = partial(order_effects.pick, play.regime, play.seed, play.ceasefire, self.model_version)
        return order_effects.Pick(
            *self._cached(f"pick {play.seed}/{play.ceasefire}/{_name(play.regime)}", search)
        )

    def replication(self, play: Play) -> int:
        """Return the replication of a play's cease-fire."""
        return self.pick(play).replication

    def branches(self, play: Play) -> Iterator[Play]:
        """Yield a play, and every play to which further orders lead."""
        yield play
        if "crisis" in self.situation(play):
            for order in RESPONSES:
                yield from self.branches(play.then(order))


_first_game: Callable[[Regime, int, int, int], Game] = lru_cache(maxsize=2)(crises.start)
