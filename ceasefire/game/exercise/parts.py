"""The exercise's content by path, which the terminal, the served web app and its export all show.

- ``2/opening``: the introduction, the brief and the issues.
- ``2/talks/RUSSIA/SEED``: the replies to every draft, and the hidden stakes.
- ``2/cards/RUSSIA/SEED`` and ``2/key/RUSSIA/SEED``: the role cards of a class, and its answer key.
- ``2/draft/DRAFT``: a draft's survival, risk and cost.
- ``2/story/SEED/CEASEFIRE/TREATY/DOCTRINE/ORDERS``: the next crisis, or the ending.
- ``2/debrief/RUSSIA/SEED/CEASEFIRE/TREATY/DOCTRINE/ORDERS``: the debrief after an ending.

RUSSIA is ``flexible`` or ``firm``, and CEASEFIRE runs from 1 to 6. The rest have a digit from 0 to 2 for each option;
``-`` stands for no orders. A path is read under the model version of its `Exercise`. One that does not begin with
the `VERSION` belongs to `game.exercise.earlier.parts`.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from dataclasses import replace

from ceasefire.game.crises import MOST_CRISES
from ceasefire.game.exercise import screens
from ceasefire.game.exercise.classroom import answer_key, cards
from ceasefire.game.exercise.debrief import debrief
from ceasefire.game.exercise.earlier import parts as earlier_parts
from ceasefire.game.exercise.earlier.facts import Facts as EarlierFacts
from ceasefire.game.exercise.facts import RUSSIAS, Facts, Known, NotStored, Play, responses_of
from ceasefire.game.exercise.screens import Part
from ceasefire.game.exercise.story import story
from ceasefire.game.guarantees import DRAFTS, Draft
from ceasefire.game.order_effects import CEASEFIRES
from ceasefire.game.treaties import RESPONSES, RUNS, TREATIES
from environment.errors import BadInput
from environment.support.plain_values import whole_number
from experiments.versioning.identity import SEMANTICS

VERSION = 2
"""The version of the exercise's rules, which new paths and links state."""
_STAKES = r"(?P<russia>flexible|firm)/(?P<seed>[0-9]{1,20})"
_PLAY = rf"(?P<ceasefire>[1-6])/(?P<treaty>[012]{{4}})/(?P<doctrine>00|11|12)/(?P<orders>-|[012]{{1,{MOST_CRISES}}})"
PATHS = {
    "opening": "",
    "talks": f"/{_STAKES}",
    "cards": f"/{_STAKES}",
    "key": f"/{_STAKES}",
    "draft": "/(?P<draft>[012]{5})",
    "story": f"/(?P<seed>[0-9]{{1,20}})/{_PLAY}",
    "debrief": f"/{_STAKES}/{_PLAY}",
}
ESTIMATED = ("doctrine", "debrief", *(f"{VERSION}/{kind}" for kind in ("key", "draft", "story", "debrief")))
"""The beginnings of the paths that need many cease-fires."""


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

    def part(self, path: str, before_simulating: Callable[[str], None] | None = None) -> Part:
        """Return the content at a path as plain data for JSON; raise `BadInput` if no play can reach it."""
        facts = replace(self.facts, before_simulating=before_simulating) if before_simulating else self.facts
        return _part(facts, path)

    def is_stored(self, path: str) -> bool:
        """Return whether a path can be answered, or refused, without simulating."""

        def refuse(name: str) -> None:
            raise NotStored(name)

        try:
            self.part(path, refuse)
        except NotStored:
            return False
        except BadInput:
            pass
        return True

    def is_slow(self, path: str) -> bool:
        """Return whether a path needs estimates that have yet to be simulated."""
        return path.startswith(ESTIMATED) and not self.is_stored(path)

    def paths(self, seed: int, russia: str) -> Iterator[str]:
        """Yield every path that depends on a seed and that a play or a class can reach."""
        yield from (f"{VERSION}/{kind}/{russia}/{seed}" for kind in ("talks", "cards"))
        for draft in self.facts.signable(seed, RUSSIAS[russia]):
            for number in CEASEFIRES:
                for play in self.facts.branches(Play(seed, number, draft.regime)):
                    yield f"{VERSION}/story/{play.path}"
                    if "ending" in self.facts.situation(play):
                        yield f"{VERSION}/debrief/{russia}/{play.path}"
        yield f"{VERSION}/key/{russia}/{seed}"


def _part(facts: Facts, path: str) -> Part:
    if not path.startswith(f"{VERSION}/"):
        return earlier_parts.part(EarlierFacts(**vars(facts)), path)
    kind = path.split("/")[1]
    if not (match := kind in PATHS and re.fullmatch(f"{VERSION}/{kind}{PATHS[kind]}", path)):
        raise BadInput("path", path, f"a part of the exercise, such as {VERSION}/talks/flexible/1")
    given = match.groupdict()
    seed, firm = whole_number("seed", int(given.get("seed", 0)), 64), RUSSIAS[given.get("russia", "flexible")]
    if kind == "opening":
        return screens.opening()
    if kind == "draft":
        return screens.outlook(facts, DRAFTS[int(given["draft"], len(RESPONSES))])
    if kind in ("talks", "cards", "key"):
        return {"talks": screens.talks, "cards": cards, "key": answer_key}[kind](facts, seed, firm)
    draft = Draft(TREATIES[int(given["treaty"], len(RESPONSES))], responses_of(given["doctrine"])[-1])
    russias = RUSSIAS.values() if kind == "story" else [firm]
    if not any(draft in facts.signable(seed, each) for each in russias):
        raise BadInput("draft", draft.words, "a draft that Russia, Ukraine and Europe accept")
    play = Play(seed, int(given["ceasefire"]), draft.regime, responses_of(given["orders"]))
    if kind == "story":
        return story(facts, play)
    if "ending" not in facts.situation(play):
        raise BadInput("orders", given["orders"], "an order for every crisis of the cease-fire")
    return debrief(facts, draft, play, firm)
