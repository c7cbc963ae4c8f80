"""The exercise's content by path, which the terminal, the served web app and its export all show.

- ``opening``: the introduction, the brief and the issues.
- ``talks/RUSSIA/SEED``: the replies to every draft, and the hidden stakes.
- ``cards/RUSSIA/SEED``: the role cards of a class.
- ``doctrine/DRAFT``: the doctrines under a treaty, with their estimates.
- ``story/SEED/CEASEFIRE/DRAFT/DOCTRINE/ORDERS``: the next crisis, or the ending.
- ``debrief/RUSSIA/SEED/CEASEFIRE/DRAFT/DOCTRINE/ORDERS``: the debrief after an ending.

RUSSIA is ``flexible`` or ``firm``, and CEASEFIRE is 1 or 2. A draft, a doctrine and the orders have a digit from 0 to 2
for each option; ``-`` stands for no orders. A path is read under the model version of its `Exercise`.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any

from environment.errors import BadInput
from environment.plain_values import whole_number
from experiments.versioning.identity import SEMANTICS
from game.crises import MOST_CRISES
from game.exercise import screens
from game.exercise.cards import cards
from game.exercise.debrief import debrief
from game.exercise.facts import Facts, Known, Play, draft_digits
from game.exercise.screens import Part
from game.treaties import RESPONSES, RUNS, TREATIES, Regime, checked_doctrine

RUSSIAS = {"flexible": False, "firm": True}
CEASEFIRES = (1, 2)
_STAKES = r"(?P<russia>flexible|firm)/(?P<seed>[0-9]{1,20})"
_PLAY = rf"(?P<ceasefire>[12])/(?P<draft>[012]{{4}})/(?P<doctrine>[012]{{2}})/(?P<orders>-|[012]{{1,{MOST_CRISES}}})"
PATHS = {
    "opening": "",
    "talks": f"/{_STAKES}",
    "cards": f"/{_STAKES}",
    "doctrine": "/(?P<draft>[012]{4})",
    "story": f"/(?P<seed>[0-9]{{1,20}})/{_PLAY}",
    "debrief": f"/{_STAKES}/{_PLAY}",
}


class _Unknown(Exception):
    """A number would have to be simulated."""


class _StoredFacts(Facts):
    """Facts that are never simulated."""

    def _cached(self, name: str, simulate: Callable[[], Any]) -> Any:
        if name not in self.known:
            raise _Unknown(name)
        return self.known[name]


class Exercise:
    """The content of the exercise.

    Parameters
    ----------
    known
        Numbers that need not be simulated, such as `game.exercise.precomputed.stored_facts`. New ones are added.
    runs
        Cease-fires behind each estimate.
    model_version
        The version of the model, which a saved game or a link states.
    """

    def __init__(self, known: Known | None = None, runs: int = RUNS, model_version: int = SEMANTICS) -> None:
        self.facts = Facts({} if known is None else known, runs, model_version)

    def part(self, path: str) -> Part:
        """Return the content at a path as plain data for JSON; raise `BadInput` if no play can reach it."""
        return _part(self.facts, path)

    def is_stored(self, path: str) -> bool:
        """Return whether a path can be answered, or refused, without simulating."""
        try:
            _part(_StoredFacts(self.facts.known, self.facts.runs, self.facts.model_version), path)
        except _Unknown:
            return False
        except BadInput:
            pass
        return True

    def is_slow(self, path: str) -> bool:
        """Return whether a path needs estimates that have yet to be simulated."""
        return path.startswith(("doctrine", "debrief")) and not self.is_stored(path)

    def paths(self, seed: int) -> Iterator[str]:
        """Yield every path that a play with a seed can reach, apart from ``opening``. Some are repeated."""
        for russia, firm in RUSSIAS.items():
            yield from (f"talks/{russia}/{seed}", f"cards/{russia}/{seed}")
            for treaty in self.facts.signable(seed, firm):
                yield f"doctrine/{draft_digits(treaty)}"
                for doctrine in treaty.doctrines:
                    for number in CEASEFIRES:
                        yield from self._branches(Play(seed, number, Regime(treaty, doctrine)), russia)

    def _branches(self, play: Play, russia: str) -> Iterator[str]:
        yield f"story/{play.path}"
        if "ending" in self.facts.situation(play):
            yield f"debrief/{russia}/{play.path}"
        else:
            for order in RESPONSES:
                yield from self._branches(play.then(order), russia)


def _part(facts: Facts, path: str) -> Part:
    kind = path.partition("/")[0]
    if not (match := kind in PATHS and re.fullmatch(kind + PATHS[kind], path)):
        raise BadInput("path", path, "a part of the exercise, such as talks/flexible/1")
    given = match.groupdict()
    seed, firm = whole_number("seed", int(given.get("seed", 0)), 64), RUSSIAS[given.get("russia", "flexible")]
    if kind == "opening":
        return screens.opening()
    if kind in ("talks", "cards"):
        return (screens.talks if kind == "talks" else cards)(facts, seed, firm)
    treaty = TREATIES[int(given["draft"], len(RESPONSES))]
    if kind == "doctrine":
        return screens.doctrine(facts, treaty)
    if treaty not in facts.signable(seed, firm) and (
        kind == "debrief" or treaty not in facts.signable(seed, True)
    ):
        raise BadInput("draft", treaty.words, "a draft that both sides accept")
    doctrine = checked_doctrine(treaty, *_responses(given["doctrine"]))
    play = Play(seed, int(given["ceasefire"]), Regime(treaty, doctrine), _responses(given["orders"]))
    if kind == "story":
        return screens.story(facts, play)
    if "ending" not in facts.situation(play):
        raise BadInput("orders", given["orders"], "an order for every crisis of the cease-fire")
    return debrief(facts, play, firm)


def _responses(digits: str) -> tuple[str, ...]:
    return tuple(RESPONSES[int(digit)] for digit in digits.strip("-"))
