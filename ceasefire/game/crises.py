"""Live with a treaty: follow the doctrine from one crisis to the next, and report what the player may know."""

from __future__ import annotations

import math
from collections.abc import Iterator
from functools import cache
from typing import Any, NamedTuple

import numpy as np

from agents.reasoning.belief_view import expected_answer
from analysis.one_run.history import History, Violation
from ceasefire.game.core import SEARCHED, Game
from ceasefire.game.orders import is_crisis
from ceasefire.game.seated_run import SeatedRun
from ceasefire.game.seats import Question
from ceasefire.game.treaties import Doctrine, Regime, Treaty
from environment.data import tables
from environment.engine.compiled_scenario import RUSSIA, World
from environment.errors import BadInput
from environment.log import Event, Row, record
from environment.narration.responses import FORCE, SUPPORT, Responses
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
    if not run_to_crisis(game):
        return False
    run, call = game.course.run, game.course.asked[-1]
    return is_real_attack(run.rows, call, run.scenario.world)


def is_real_attack(rows: Any, call: Question, world: World) -> bool:
    """Return whether the major attack that a call reports is under way in the event log."""
    return _reported_attack(rows, call, world) is not None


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
        found["aftermath"] = _aftermath(rows, decided[-1], run.scenario.world)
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
        "tiers": list(_earlier_tiers(rows, call, run.scenario.world)),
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


def _events(rows: Any) -> Iterator[dict[str, Any]]:
    return (record(Row._make(row)) for row in rows.tolist())


def _earlier_tiers(rows: Any, call: Question, world: World) -> EarlierTiers:
    """Read the first two tiers of a call's case from the event log up to the call."""
    number = rows["case"][np.isin(rows["event"], (Event.TIER_OPENED, Event.TIER_CALLED_AGAIN))][-1]
    case = rows[rows["case"] == number]
    tiers = Responses(_events(case), world).by_case[number]
    delivered = {tier for tier, response in tiers.items() if response.delivered < math.inf}
    statuses = list(tiers[2].latest.statuses.values()) if 2 in tiers else []
    since_breach = rows[rows["time"] >= call.time - call.seen["clock"] * HOUR]
    here = since_breach[since_breach["sector"] == call.seen["sector"]]
    defends = here["x"][here["event"] == Event.SELF_DEFENCE].any()
    return EarlierTiers(
        ukraine_acts=bool(defends or 1 in delivered),
        asked=len(statuses),
        responding=statuses.count(SUPPORT) + statuses.count(FORCE),
        fighting=statuses.count(FORCE),
        has_arrived=2 in delivered,
        exchanges=int((case["event"] == Event.EXCHANGE).sum()),
    )


def _reported_attack(rows: Any, call: Question, world: World) -> Violation | None:
    """Return the major attack that a call reports, with its end if the log has one; None if none was going on."""
    here = (rows["actor"] == RUSSIA) & (rows["sector"] == call.seen["sector"])
    is_relevant = here & np.isin(rows["event"], STARTS + STOPS)
    history = History(_events(rows[: call.place][is_relevant[: call.place]]), world)
    attack = next((each for each in history.under_way.values() if each.level == ATTACK), None)
    for event in _events(rows[call.place :][is_relevant[call.place :]]):
        history.add(event)
    return attack


def _aftermath(rows: Any, call: Question, world: World) -> list[Any]:
    """Return what became of the attack behind a call, and how many hours after the order."""
    attack = _reported_attack(rows, call, world)
    if attack is None:
        return ["absent", 0]
    if attack.end < math.inf:
        return ["halted" if attack.halted else "stopped", round(attack.end - call.time / HOUR)]
    if rows[-1]["event"] == Event.ENDING:
        return ["ending", round((rows[-1]["time"] - call.time) / HOUR)]
    return ["continues", 0]
