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

from environment import tables
from environment.errors import BadInput, RunFailed
from game.core import Game
from game.seats import SIDES, canonical_seat, members
from page.request import PLAN, CeasefireRequest
from page.seat_screens import decision_screen, ending_screen, introduction, option_estimates

RUNS = 200
"""Continuations simulated for each option while a visitor waits."""
STORED_DECISIONS = 3
"""Maximum number of decisions on any branch of the precomputed crisis."""
SEARCHED_CRISES = 200
MOST_CHOICES = 200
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

    def start(self) -> Game:
        """Return a new game. Partners start at a crisis, and Russia and Ukraine on the first day."""
        return Game(
            self.seat,
            seed=self.seed,
            replication=self.replication,
            standing_orders=True,
            crisis=self.seat not in SIDES,
            framework=self.framework,
            settings=json.loads(self.settings),
        )


def _parse(data: Mapping[str, Any]) -> tuple[Exercise, tuple[str, ...]]:
    """Validate a request, and return its exercise and its choices."""
    keys = ("framework", "settings", "seed", "replication")
    request = CeasefireRequest.parse({key: data[key] for key in keys if key in data})
    _ = request.undrawn  # checks the horizon
    choices = data.get("choices", [])
    if not isinstance(choices, list) or len(choices) > MOST_CHOICES:
        raise BadInput("choices", choices, f"a list of at most {MOST_CHOICES} options")
    seat, settings = canonical_seat(data.get("seat")), json.dumps(request.settings)
    return Exercise(seat, request.seed, request.replication, request.framework, settings), tuple(
        map(str, choices)
    )


@lru_cache(maxsize=1024)
def _lock(*key: object) -> threading.Lock:
    """Return the lock that makes identical requests wait for one simulation."""
    return threading.Lock()


@lru_cache(maxsize=512)
def screen(exercise: Exercise, choices: tuple[str, ...]) -> dict[str, Any]:
    """Return what a player sees after some choices: the next ``decision``, or the ``ending`` of the cease-fire."""
    game = exercise.start()
    decisions = []
    for choice in choices:
        decisions += [game.decision] if game.decision else []
        game.choose(choice)
    if game.decision:
        return introduction(game) | {"decision": decision_screen(game.decision, decisions)}
    return introduction(game) | {"ending": ending_screen(game, _finish(exercise.start()), decisions)}


def _finish(game: Game, choices: Sequence[str] = ()) -> Game:
    """Make some choices, leave all later decisions to the built-in agent, and return the finished game."""
    for choice in choices:
        game.choose(choice)
    while game.decision:
        game.delegate()
    return game


@lru_cache(maxsize=512)
def estimates(exercise: Exercise, earlier: tuple[str, ...], runs: int) -> dict[str, Any]:
    """Estimate survival and the risk of direct war for each option of the decision that follows the `earlier` choices.

    Differences are taken from the first option, so the result is the same whatever the player went on to choose.
    """
    game = exercise.start()
    for choice in earlier:
        game.choose(choice)
    if game.decision is None:
        raise BadInput("choices", list(earlier), "choices after which a decision is still pending")
    with _DEBRIEFS:
        return option_estimates(_finish(game, game.decision.options[:1]).debrief(runs, [len(earlier) + 1]))


def play(data: Mapping[str, Any]) -> dict[str, Any]:
    """Return the screen after a request's choices. With ``finish``, the built-in agent makes all remaining ones."""
    exercise, choices = _parse(data)
    if data.get("finish"):
        choices = _finish(exercise.start(), choices).choices
    with _lock("screen", exercise, choices):
        return screen(exercise, choices)


def debrief(data: Mapping[str, Any]) -> dict[str, Any]:
    """Return the estimates for each option of the decision that follows a request's choices."""
    exercise, choices = _parse(data)
    with _lock("estimates", exercise, choices):
        return estimates(exercise, choices, RUNS)


def stored_crisis(runs: int) -> dict[str, Any]:
    """Precompute every branch of one crisis in the United States' seat, for pages without a server.

    The crisis is the first of seed 1 that has at most `STORED_DECISIONS` decisions, and in which the cease-fire lasts
    on some branches and collapses on the others. Direct war is too rare to serve as the only example. The page says
    that the crisis was picked.

    Returns
    -------
    dict
        ``screens`` and ``estimates``, each keyed by the choices so far, joined by full stops, and the code and
        name of the coalition ``states``.
    """
    exercise, branches = _find_crisis()
    states = (tables.states()[index] for index in members("coalition"))
    return {
        "states": [(state.iso3, state.name) for state in sorted(states, key=lambda state: state.name)],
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
        replication = Exercise("usa", replication=replication + 1).start().replication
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
