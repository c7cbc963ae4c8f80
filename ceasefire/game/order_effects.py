"""Replay crises with each order, to estimate what orders do on average and to pick the exercise's cease-fires."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple, TypedDict

import numpy as np

from analysis.estimation.estimates import Paired
from analysis.estimation.reported import NORMAL_95
from ceasefire.game.crises import MOST_CRISES, is_real_attack
from ceasefire.game.orders import is_crisis
from ceasefire.game.seated_run import SeatedRun
from ceasefire.game.seats import Question
from ceasefire.game.treaties import RESPONSES, Regime
from environment.errors import BadInput
from environment.events.endings import SURVIVED
from experiments.designs.study import DEFAULT_SEED
from experiments.settings.scenario import Scenario
from experiments.uncertainty.parameter_sets import BLOCK, replication_scenario
from experiments.versioning.identity import SEMANTICS

CEASEFIRES = (1, 2, 3, 4, 5, 6)
DECISIVE_IF_ODD = (1, 4, 5)
"""The cease-fires of an odd seed that are picked for a decisive order. An even seed has the other three."""
SEARCHED = 1100
"""Replications among which each of the `CEASEFIRES` is picked."""
FEWEST_SURVEYED = 60
"""Cease-fires that a survey replays even if fewer are asked for, so that it meets enough crises for a margin."""
ORDERS_PROMISE_FROM = 13
"""The first model version whose replays order the promised response in a crisis, as the exercise does.

Earlier versions leave it to the built-in United States, which declines while it is disengaged.
"""
REAL_ATTACKS_FROM = 15
"""The first model version in which a cease-fire with a false alarm is not picked for a decisive order."""


class Sequel(NamedTuple):
    """What follows an order: whether the cease-fire lasts, and the risk of direct war from then on."""

    survival: bool
    war_risk: float


class Pick(NamedTuple):
    """A cease-fire that reaches a crisis, and whether it was picked because an order decides if it lasts."""

    replication: int
    is_decisive: bool


class Survey(TypedDict):
    """What orders do in unpicked cease-fires. Each estimate is a value and its 95% Monte Carlo margin.

    ``levels`` and ``changes`` (from the promised order) are means over crises, by order and field of `Sequel`.
    ``shares`` are those of the cease-fires that reach a ``crisis``, have a ``decisive`` order, or end ``early``, before
    any crisis.
    """

    ceasefires: int
    crises: int
    levels: dict[str, dict[str, list[float]]]
    changes: dict[str, dict[str, list[float]]]
    shares: dict[str, list[float]]


class Replays:
    """One cease-fire in which every promise is kept, and its replays with one changed order."""

    def __init__(self, scenario: Scenario, seed: int, replication: int) -> None:
        self._run = SeatedRun(replication_scenario(scenario, seed, replication), seed, replication, ["usa"])
        self._start, self._promise = self._run.save(), scenario.values["doctrine.major"]
        has_orders = (scenario.model_version or SEMANTICS) >= ORDERS_PROMISE_FROM
        self._orders = dict.fromkeys(range(MOST_CRISES), str(self._promise)) if has_orders else {}
        self._calls: list[Question] = []
        self.as_promised = self._sequels({})
        self.lasts = bool(self._run.record["ending"] == SURVIVED)

    def has_false_alarm(self) -> bool:
        """Return whether any crisis reports a major attack that is not under way, if every promise is kept."""
        self._sequels({})
        rows, world = self._run.rows, self._run.scenario.world
        return not all(is_real_attack(rows, call, world) for call in self._calls[:MOST_CRISES])

    def _sequels(self, changes: dict[int, str]) -> list[Sequel]:
        """Play with some orders changed, by the index of their crisis, and return what follows each crisis."""
        state, earlier_risks = self._run.record, list[float]()
        orders = self._orders | changes
        self._calls.clear()

        def decide(question: Question) -> str | None:
            if not is_crisis(question):
                return None
            self._calls.append(question)
            earlier_risks.append(float(state["t_war_risk"]))
            return orders.get(len(earlier_risks) - 1)

        self._run.restore(self._start)
        self._run.advance(decide)
        lasts, risk = bool(state["ending"] == SURVIVED), float(state["t_war_risk"])
        return [Sequel(lasts, risk - earlier) for earlier in earlier_risks[:MOST_CRISES]]

    def crises(self) -> Iterator[list[Sequel]]:
        """Yield, for each crisis, what follows each of the `RESPONSES` if every other promise is kept."""
        for index, kept in enumerate(self.as_promised):
            yield [
                kept if order == self._promise else self._sequels({index: order})[index]
                for order in RESPONSES
            ]


def _is_decisive(crisis: list[Sequel]) -> bool:
    return len({sequel.survival for sequel in crisis}) > 1


def seeks_decisive(seed: int, number: int) -> bool:
    """Return whether one of a seed's `CEASEFIRES` is to be picked for a decisive order."""
    return (number in DECISIVE_IF_ODD) == bool(seed % 2)


@lru_cache(maxsize=256)
def pick(regime: Regime, seed: int, number: int, model_version: int) -> Pick:
    """Pick one of the `CEASEFIRES` of a regime and seed: the first with a decisive order, or the first with a crisis.

    The former has only real attacks if every promise is kept. The latter is picked without looking at its ending. It
    also stands in if no decisive order is found.
    """
    scenario, with_crisis = regime.scenario(model_version), []
    for replication in range((number - 1) * SEARCHED, number * SEARCHED):
        replays = Replays(scenario, seed, replication)
        if not replays.as_promised:
            continue
        with_crisis.append(replication)
        if not seeks_decisive(seed, number):
            break
        if model_version >= REAL_ATTACKS_FROM and replays.has_false_alarm():
            continue
        if any(map(_is_decisive, replays.crises())):
            return Pick(replication, True)
    if not with_crisis:
        raise BadInput("seed", seed, f"a seed with a crisis; none of {SEARCHED} cease-fires has one")
    return Pick(with_crisis[0], False)


def survey(regime: Regime, runs: int, model_version: int) -> Survey:
    """Replay every crisis of the cease-fires behind a regime's `game.treaties.measures` with each order."""
    scenario, replications = regime.scenario(model_version), range(max(runs, FEWEST_SURVEYED))
    crises, origins, kinds = list[list[Sequel]](), list[int](), []
    for replication in replications:
        replays = Replays(scenario, DEFAULT_SEED, replication)
        own = list(replays.crises())
        crises += own
        origins += [replication] * len(own)
        kinds.append([bool(own), any(map(_is_decisive, own)), not own and not replays.lasts])
    sequels = dict(zip(RESPONSES, np.array(crises, float).swapaxes(0, 1), strict=True))
    promised = sequels[regime.doctrine.major]
    return {
        "ceasefires": len(replications),
        "crises": len(crises),
        "levels": {order: _means(Sequel._fields, each, origins) for order, each in sequels.items()},
        "changes": {
            order: _means(Sequel._fields, each - promised, origins) for order, each in sequels.items()
        },
        "shares": _means(("crisis", "decisive", "early"), np.array(kinds, float), list(replications)),
    }


def _means(names: tuple[str, ...], rows: np.ndarray, replications: list[int]) -> dict[str, list[float]]:
    """Return each column's mean and 95% margin. Rows that share a parameter set are not independent."""
    blocks = np.unique(np.array(replications) // BLOCK, return_inverse=True)[1]
    means = Paired.mean(rows).by_block(blocks)
    estimates = np.column_stack([means.value, NORMAL_95 * means.error]).round(4)
    return dict(zip(names, estimates.tolist(), strict=True))
