"""Live with a treaty: follow the doctrine from one crisis to the next, and report what the player may know."""

from __future__ import annotations

from functools import cache
from typing import Any, NamedTuple

import numpy as np

from agents.reasoning.belief_view import expected_answer
from ceasefire.game.core import SEARCHED, Game
from ceasefire.game.orders import is_crisis
from ceasefire.game.seated_run import SeatedRun
from ceasefire.game.seats import Question
from ceasefire.game.treaties import Doctrine, Regime, Treaty
from environment.data import tables
from environment.engine.compiled_scenario import RUSSIA
from environment.errors import BadInput
from environment.log import Event
from environment.parties import DECLINE, FORCE
from environment.rules.draws import DAY, HOUR
from environment.state import ATTACK
from experiments.uncertainty.parameter_sets import BLOCK

MOST_CRISES = 3
"""Crises after which the player is no longer interrupted."""
TRIED = (
    Regime(Treaty("zone", "rear", "uncapped", "phased"), Doctrine("support", "force")),
    Regime(Treaty("current", "none", "800", "phased"), Doctrine("decline", "decline")),
    Regime(Treaty("current", "none", "800", "phased"), Doctrine("support", "force")),
    Regime(Treaty("zone", "rear", "600", "lifted"), Doctrine("support", "support")),
)
"""The regimes under all of which a cease-fire must reach a crisis to be picked."""
STARTS, STOPS = (Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES), (Event.HALTED, Event.VIOLATION_ENDS)
LEARNING_DAYS = 7
"""Days after an order at which Russia's belief is read. By then it has seen what arrived."""


class EarlierTiers(NamedTuple):
    """What Ukraine, and then the coalition's states, have done about an attack when the player is asked."""

    ukraine_acts: bool
    asked: int
    responding: int
    fighting: int
    has_arrived: bool
    exchanges: int


class Belief(NamedTuple):
    """Russia's probability that the player's tier responds to a major attack, and the share expected to fight."""

    responds: float
    fights: float


def start(regime: Regime, seed: int, replication: int, model_version: int) -> Game:
    """Return a regime's cease-fire as a game in the seat of the United States."""
    scenario = regime.scenario(model_version)
    name = scenario.framework.name
    return Game("usa", seed=seed, replication=replication, framework=name, settings=scenario.settings)


@cache
def picked_replication(seed: int, number: int, model_version: int) -> int:
    """Return the replication of a seed's first, second, ... cease-fire that reaches a crisis under the `TRIED` regimes.

    Nothing after the first crisis is looked at, so the ending plays no part. Each has a parameter set of its own.
    """
    first = 0 if number == 1 else (picked_replication(seed, number - 1, model_version) // BLOCK + 1) * BLOCK
    for replication in range(first, first + SEARCHED):
        if all(_meets_an_attack(start(regime, seed, replication, model_version)) for regime in TRIED):
            return replication
    raise BadInput("seed", seed, f"a seed with a crisis; none of {SEARCHED} cease-fires has one")


def _meets_an_attack(game: Game) -> bool:
    """Return whether a game reaches a crisis, and the first one is no false alarm."""
    return run_to_crisis(game) and _is_under_way(game.course.run.rows, game.course.asked[-1])


def crises_decided(game: Game) -> list[Question]:
    """Return the crises in which the player has given an order."""
    return [each for each in game.course.asked if each.choice and is_crisis(each)][:MOST_CRISES]


def run_to_crisis(game: Game) -> bool:
    """Follow the doctrine until a crisis awaits the player's order; return False if the cease-fire is over first."""
    while game.decision:
        if is_crisis(game.course.asked[-1]) and len(crises_decided(game)) < MOST_CRISES:
            return True
        game.delegate()
    return False


def situation(game: Game) -> dict[str, Any]:
    """Describe a game after `run_to_crisis` as plain data: the attacks so far, and the crisis or the ending."""
    run, asked, outcomes = game.course.run, game.course.asked, game.outcomes
    rows = run.rows if outcomes else run.rows[: asked[-1].place]
    attacks = np.isin(rows["event"], STARTS) & (rows["level"] == ATTACK) & (rows["actor"] == RUSSIA)
    found: dict[str, Any] = {"attacks": (rows["time"][attacks] // DAY).tolist()}
    if decided := crises_decided(game):
        found["aftermath"] = _aftermath(rows, decided[-1])
        found["learned"] = list(_belief_after(game, decided[-1]))
    if outcomes:
        ending = [outcomes["ending"], outcomes["abrogated_by"] or "", bool(outcomes["war_after"])]
        return found | {"day": int(outcomes["days_survived"]), "ending": ending}
    call = asked[-1]
    responds, fights = _expected_of_attack(run, call, call.time)
    hours_left = None if call.hours_left is None else round(call.hours_left)
    odds = [round(float(chance), 3) for chance in (call.seen["risk"], responds, responds * fights)]
    return found | {
        "day": call.time // DAY,
        "crisis": [tables.sectors()[call.seen["sector"]].name, hours_left, *odds],
        "belief": [round(responds, 2), round(fights, 2)],
        "tiers": list(_earlier_tiers(rows, call)),
    }


def _belief_after(game: Game, call: Question) -> Belief:
    """Return Russia's belief `LEARNING_DAYS` after an order, or at the next crisis or the ending if that is sooner."""
    course = game.course
    latest = course.asked[-1].time if game.decision else int(course.run.record["now"])
    time = min(call.time + LEARNING_DAYS * DAY, latest)
    run = SeatedRun(course.run.scenario, game.seed, game.replication, game.seats)
    run.advance(lambda question: course.tape.get(question.place), until=time + 1)
    responds, fights = _expected_of_attack(run, call, time)
    return Belief(round(responds, 2), round(fights, 2))


def _expected_of_attack(run: SeatedRun, call: Question, time: int) -> tuple[float, float]:
    """Return Russia's probability that a call's tier answers a major attack, and the share that it expects to fight."""
    *_, stance = run.look()
    return expected_answer(run.leaders[RUSSIA], call.seen["tier"], True, time / HOUR, stance)


def _earlier_tiers(rows: Any, call: Question) -> EarlierTiers:
    """Read the first two tiers of a call's case from the event log up to the call."""
    opened = rows[np.isin(rows["event"], (Event.TIER_OPENED, Event.TIER_CALLED_AGAIN))][-1]
    case = rows[rows["case"] == opened["case"]]

    def logged(event: Event, tier: int) -> Any:
        return case[(case["event"] == event) & (case["tier"] == tier)]

    since_breach = rows[rows["time"] >= call.time - call.seen["clock"] * HOUR]
    here = since_breach[since_breach["sector"] == call.seen["sector"]]
    defends = here["x"][here["event"] == Event.SELF_DEFENCE].any()
    choices = dict(logged(Event.OPTION_CHOSEN, 2)[["actor", "x"]].tolist()).values()
    return EarlierTiers(
        ukraine_acts=bool(defends or len(logged(Event.TIER_DELIVERED, 1))),
        asked=len(choices),
        responding=sum(choice != DECLINE for choice in choices),
        fighting=sum(choice == FORCE for choice in choices),
        has_arrived=bool(len(logged(Event.TIER_DELIVERED, 2))),
        exchanges=int((case["event"] == Event.EXCHANGE).sum()),
    )


def _is_under_way(rows: Any, call: Question) -> bool:
    """Return whether the major attack that a call reports is in fact going on."""
    here = (rows["actor"] == RUSSIA) & (rows["sector"] == call.seen["sector"])
    earlier = rows[: call.place][(here & np.isin(rows["event"], STARTS + STOPS))[: call.place]]
    return bool(len(earlier) and earlier[-1]["event"] in STARTS and earlier[-1]["level"] == ATTACK)


def _aftermath(rows: Any, call: Question) -> list[Any]:
    """Return what became of the attack behind a call, and how many hours after the order."""
    if not _is_under_way(rows, call):
        return ["absent", 0]
    here = (rows["actor"] == RUSSIA) & (rows["sector"] == call.seen["sector"])
    later = rows[call.place :][
        ((here & np.isin(rows["event"], STOPS)) | (rows["event"] == Event.ENDING))[call.place :]
    ]
    if not len(later):
        return ["continues", 0]
    fates: dict[int, str] = {Event.HALTED: "halted", Event.VIOLATION_ENDS: "stopped"}
    return [fates.get(later[0]["event"], "ending"), round((later[0]["time"] - call.time) / HOUR)]
