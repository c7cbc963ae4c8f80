"""Answer the requests of the web app's "Take a seat" section.

The server keeps no game for a visitor. Each request names the cease-fire and all choices so far, and the game is
replayed from them. Answers are cached, so a class that shares a link shares the simulations.
"""

from __future__ import annotations

import json
import os
import threading
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache
from typing import Any, NamedTuple

import numpy as np

from ceasefire.game import orders, records
from ceasefire.game.core import Game
from ceasefire.game.debrief import Samples, examined, sample
from ceasefire.game.seats import SIDES, canonical_seat, members
from ceasefire.game.setup import versioned_setup
from ceasefire.page.request import CeasefireRequest
from ceasefire.page.tools.seat_screens import (
    DELEGATE,
    Summary,
    decision_screen,
    ending_screen,
    introduction,
    link_choices,
    option_estimates,
    summary,
)
from environment.data import tables
from environment.errors import BadInput, RunFailed
from environment.frameworks.names import PLAN

type Orders = tuple[orders.Order, ...]

RUNS, PREVIEW_RUNS = 200, 50
"""Continuations simulated for each option, and how many of them are shown while the visitor waits for the rest."""
STORED_DECISIONS = 3
"""Maximum number of decisions on any branch of the precomputed crisis."""
SEARCHED_CRISES = 200
MOST_CHOICES = 1000
"""Maximum number of choices in a request."""
_DEBRIEFS = threading.Semaphore(os.cpu_count() or 1)
"""Limit on simultaneous debriefs, so that they do not crowd out the visitors who are still deciding."""


class Exercise(NamedTuple):
    """A seat in one cease-fire. The settings are JSON text, so that an exercise can be a cache key."""

    seat: str
    seed: int = 1
    replication: int = 0
    framework: str = PLAN
    settings: str = "{}"
    version: int = records.VERSION

    def start(self, choices: Sequence[str] = (), given: Orders = ()) -> Game:
        """Return a new game after some choices, each an option or `DELEGATE`, under the standing orders `given`."""
        first = choices.index(DELEGATE) if DELEGATE in choices else len(choices)
        game = _first_game(self).replayed(choices[:first], given)
        for choice in choices[first:]:
            if choice == DELEGATE:
                game.delegate()
            else:
                game.choose(choice)
        return game


def _first_game(exercise: Exercise) -> Game:
    """Return an exercise's game at its first decision, which others must not change.

    Partners start at a crisis, and Russia and Ukraine on the first day. Later requests name the replication in which
    the crisis was found, so the game is kept under that name too.
    """
    with _lock("start", exercise):
        if not (kept := _kept(exercise)):
            seat, seed, replication, framework, settings, version = exercise
            setup = versioned_setup(
                version,
                json.loads(settings),
                seats=seat,
                framework=framework,
                standing_orders=True,
                crisis=seat not in SIDES,
            )
            kept.append(game := Game.start(setup, seed, replication))
            _kept(exercise._replace(replication=game.replication))[:] = [game]
        return kept[0]


@lru_cache(maxsize=64)
def _kept(exercise: Exercise) -> list[Game]:
    """Return the list that holds an exercise's first game once it has been found."""
    return []


def _parse(data: Mapping[str, Any]) -> tuple[Exercise, tuple[str, ...], Orders]:
    """Validate a request, and return its exercise, its choices and its standing orders."""
    keys = ("framework", "settings", "seed", "replication")
    request = CeasefireRequest.parse({key: data[key] for key in keys if key in data})
    _ = request.undrawn  # checks the horizon
    choices = data.get("choices", [])
    if not isinstance(choices, list) or len(choices) > MOST_CHOICES:
        raise BadInput("choices", choices, f"a list of at most {MOST_CHOICES} options")
    seat, settings = canonical_seat(data.get("seat")), json.dumps(request.settings)
    version = records.check_version(data.get("game_version", 1))
    exercise = Exercise(seat, request.seed, request.replication, request.framework, settings, version)
    return exercise, tuple(map(str, choices)), _parse_orders(data.get("orders", {}), seat, len(choices) + 1)


def _parse_orders(given: object, seat: str, last: int) -> Orders:
    """Return the standing orders of a request, which are keyed by the number of the decision after which they apply."""
    numbers = {str(number): number for number in range(last + 1)}
    if not isinstance(given, dict) or not given.keys() <= numbers.keys():
        raise BadInput("orders", given, f"an object that maps decisions from 0 to {last} to standing orders")
    found = (
        orders.checked_orders({seat: order}, [seat], numbers[key], "orders") for key, order in given.items()
    )
    return tuple(sorted(order for [order] in found))


@lru_cache(maxsize=1024)
def _lock(*key: object) -> threading.Lock:
    """Return the lock that makes identical requests wait for one simulation."""
    return threading.Lock()


@lru_cache(maxsize=512)
def screen(exercise: Exercise, choices: tuple[str, ...], given: Orders = ()) -> dict[str, Any]:
    """Return what a player sees after some choices: the next ``decision``, or the ``ending`` of the cease-fire."""
    game = exercise.start(choices, given)
    if game.decision:
        return introduction(game) | {"decision": decision_screen(game.decision, game.earlier_decisions)}
    return introduction(game) | {"ending": ending_screen(game, _built_in(exercise))}


@lru_cache(maxsize=64)
def _built_in(exercise: Exercise) -> Summary:
    """Return how an exercise goes if the built-in agent takes every decision."""
    return summary(_finish(exercise.start()))


def _finish(game: Game) -> Game:
    """Leave all remaining decisions to the built-in agent, and return the finished game."""
    while game.decision:
        game.delegate()
    return game


@lru_cache(maxsize=512)
def estimates(
    exercise: Exercise, earlier: tuple[str, ...], runs: int, given: Orders = (), preview: bool = False
) -> dict[str, Any]:
    """Estimate survival and the risk of direct war for each option of the decision that follows the `earlier` choices.

    Differences are taken from the first option, so the result is the same whatever the player went on to choose.
    A preview uses the first of the continuations, which the full estimates then do not simulate again.
    """
    game = exercise.start(earlier, given)
    if game.decision is None:
        raise BadInput("choices", list(earlier), "choices after which a decision is still pending")
    number, options, parts = (
        game.decision.number,
        game.decision.options,
        _simulated(exercise, earlier, runs, given),
    )
    wanted = min(runs, PREVIEW_RUNS) if preview else runs
    done = sum(len(part.by_option[options[0]]) for part in parts)
    if done < wanted:
        with _DEBRIEFS:
            parts += sample(game.course, [number], runs, range(done, wanted))
    joined = {key: np.concatenate([part.by_option[key] for part in parts])[:wanted] for key in options}
    decision = examined(game.course, number, Samples(parts[0].built_in, joined), options[0])
    return option_estimates(decision, wanted, game.course.setup.scenario.values["scenario.days"])


@lru_cache(maxsize=512)
def _simulated(*key: object) -> list[Samples]:
    """Return the list that holds the continuations of a decision that have been simulated so far."""
    return []


def play(data: Mapping[str, Any]) -> dict[str, Any]:
    """Return the screen after a request's choices. With ``finish``, the built-in agent makes all remaining ones."""
    exercise, choices, given = _parse(data)
    if data.get("finish"):
        choices = link_choices(_finish(exercise.start(choices, given)))
    with _lock("screen", exercise, choices, given):
        return screen(exercise, choices, given)


def debrief(data: Mapping[str, Any]) -> dict[str, Any]:
    """Return the estimates for each option of the decision that follows a request's choices, or their ``preview``."""
    exercise, choices, given = _parse(data)
    with _lock("estimates", exercise, choices, given):
        return estimates(exercise, choices, RUNS, given, bool(data.get("preview")))


def stored_crisis(runs: int) -> dict[str, Any]:
    """Precompute every branch of one crisis in the United States' seat, for pages without a server.

    The crisis is the first of seed 1 that has at most `STORED_DECISIONS` decisions, and in which the cease-fire lasts
    on some branches and collapses on the others. Direct war is too rare to serve as the only example. The page says
    that the crisis was picked.

    Returns
    -------
    dict
        ``screens`` and ``estimates``, each keyed by the choices so far, joined by full stops, and the code and
        name of the coalition ``states``. ``models`` has the model version of each version of the game.
    """
    exercise, branches = _find_crisis()
    states = (tables.states()[index] for index in members("coalition"))
    return {
        "states": [(state.iso3, state.name) for state in sorted(states, key=lambda state: state.name)],
        "models": records.MODELS,
        "screens": {".".join(choices): screen(exercise, choices) for choices in branches},
        "estimates": {
            ".".join(choices): estimates(exercise, choices, runs)
            for choices in branches
            if "decision" in screen(exercise, choices)
        },
    }


def _find_crisis() -> tuple[Exercise, list[tuple[str, ...]]]:
    """Return the first exercise that meets the conditions of `stored_crisis`, with its branches."""
    replication = -1
    for _ in range(SEARCHED_CRISES):
        replication = _first_game(Exercise("usa", replication=replication + 1)).replication
        exercise = Exercise("usa", replication=replication)
        branches = _branches(exercise)
        endings = filter(None, (screen(exercise, choices).get("ending") for choices in branches))
        if {ending["kind"] for ending in endings} == {"survived", "collapse"}:
            return exercise, branches
    raise RunFailed(
        f"none of the first {SEARCHED_CRISES} crises is suitable for the web app's precomputed seat"
    )


def _branches(exercise: Exercise) -> list[tuple[str, ...]]:
    """Return every possible sequence of choices, or an empty list if one exceeds `STORED_DECISIONS`."""
    found, pending = [], [tuple[str, ...]()]
    while pending:
        found.append(choices := pending.pop())
        if decision := screen(exercise, choices).get("decision"):
            if len(choices) == STORED_DECISIONS:
                return []
            pending += [(*choices, option["key"]) for option in decision["options"]]
    return found


ENDPOINTS: dict[str, Callable[[Mapping[str, Any]], Any]] = {"seat": play, "debrief": debrief}
"""The section's request handlers, by their name under ``/api/``."""
