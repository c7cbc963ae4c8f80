"""Choose the seeds whose games are precomputed. The choice looks only at the talks, and never at a cease-fire."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain, count

from ceasefire.game.exercise.facts import Facts
from ceasefire.game.guarantees import DRAFTS, Draft
from ceasefire.game.talks_game import ROUNDS

FEWEST_SIGNABLE, MOST_SIGNABLE = 3, 9
MIDDLE = DRAFTS[len(DRAFTS) // 2]
"""The draft with the middle option on every issue, which is the likeliest first draft."""


def suits_new_player(signable: dict[Draft, list[int]]) -> bool:
    """Return whether a seed's signable drafts, given with their rounds, make a good first game.

    They must be few, and leave a choice of guarantees in every round. Some must have force, some must have Western
    troops, and none may be the `MIDDLE` draft.
    """
    lasting = [draft for draft, rounds in signable.items() if len(rounds) == ROUNDS]
    is_narrow = len(lasting) >= FEWEST_SIGNABLE and len(signable) <= MOST_SIGNABLE
    has_choice = len({draft.guarantee for draft in lasting}) > 1
    has_force = any(draft.guarantee == "force" for draft in signable)
    has_troops = any(draft.treaty.deployment != "none" for draft in signable)
    return is_narrow and has_choice and has_force and has_troops and MIDDLE not in signable


def flexible_seeds(facts: Facts, released: Sequence[int]) -> list[int]:
    """Return the seed of a new player, and then the `released` seeds, which teachers' links and cards name.

    The first is a released seed that `suits_new_player` or, if there is none, the lowest such seed. Seeds under which
    the `MIDDLE` draft can be signed come last, because a player is offered the seeds in this order.
    """
    candidates = chain(released, count(1))
    first = next(seed for seed in candidates if suits_new_player(facts.signable(seed, False)))
    others = [seed for seed in released if seed != first]
    return [first, *sorted(others, key=lambda seed: MIDDLE in facts.signable(seed, False))]
