"""The content of version 1 of the exercise, by the paths that were released with it.

- ``opening``: the introduction, the brief and the issues.
- ``talks/RUSSIA/SEED``: the replies to every draft, and the hidden stakes.
- ``doctrine/DRAFT``: the doctrines under a treaty, with their estimates.
- ``story/SEED/CEASEFIRE/DRAFT/DOCTRINE/ORDERS``: the next crisis, or the ending.
- ``debrief/RUSSIA/SEED/CEASEFIRE/DRAFT/DOCTRINE/ORDERS``: the debrief after an ending.

RUSSIA is ``flexible`` or ``firm``, and CEASEFIRE is 1 or 2. A draft, a doctrine and the orders have a digit from 0 to 2
for each option; ``-`` stands for no orders. A path is read under the model version of its `Exercise`.
"""

from __future__ import annotations

import re

from ceasefire.game.crises import MOST_CRISES
from ceasefire.game.exercise.earlier import screens
from ceasefire.game.exercise.earlier.debrief import debrief
from ceasefire.game.exercise.earlier.facts import Facts
from ceasefire.game.exercise.facts import RUSSIAS, Play, responses_of
from ceasefire.game.exercise.screens import Part
from ceasefire.game.treaties import RESPONSES, TREATIES, Regime, checked_doctrine
from environment.errors import BadInput
from environment.support.plain_values import whole_number

_STAKES = r"(?P<russia>flexible|firm)/(?P<seed>[0-9]{1,20})"
_PLAY = rf"(?P<ceasefire>[12])/(?P<draft>[012]{{4}})/(?P<doctrine>[012]{{2}})/(?P<orders>-|[012]{{1,{MOST_CRISES}}})"
PATHS = {
    "opening": "",
    "talks": f"/{_STAKES}",
    "doctrine": "/(?P<draft>[012]{4})",
    "story": f"/(?P<seed>[0-9]{{1,20}})/{_PLAY}",
    "debrief": f"/{_STAKES}/{_PLAY}",
}


def part(facts: Facts, path: str) -> Part:
    """Return the content at a path; raise `BadInput` if no play can reach it."""
    kind = path.partition("/")[0]
    if not (match := kind in PATHS and re.fullmatch(kind + PATHS[kind], path)):
        raise BadInput("path", path, "a part of the exercise, such as talks/flexible/1")
    given = match.groupdict()
    seed, firm = whole_number("seed", int(given.get("seed", 0)), 64), RUSSIAS[given.get("russia", "flexible")]
    if kind == "opening":
        return screens.opening()
    if kind == "talks":
        return screens.talks(facts, seed, firm)
    treaty = TREATIES[int(given["draft"], len(RESPONSES))]
    if kind == "doctrine":
        return screens.doctrine(facts, treaty)
    if treaty not in facts.signable(seed, firm) and (
        kind == "debrief" or treaty not in facts.signable(seed, True)
    ):
        raise BadInput("draft", treaty.words, "a draft that both sides accept")
    doctrine = checked_doctrine(treaty, *responses_of(given["doctrine"]))
    play = Play(seed, int(given["ceasefire"]), Regime(treaty, doctrine), responses_of(given["orders"]))
    if kind == "story":
        return screens.story(facts, play)
    if "ending" not in facts.situation(play):
        raise BadInput("orders", given["orders"], "an order for every crisis of the cease-fire")
    return debrief(facts, play, firm)
