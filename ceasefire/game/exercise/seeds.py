"""Choose the seeds whose games are precomputed. The choice looks only at the talks, and never at a cease-fire."""

from __future__ import annotations

from collections import Counter
from itertools import count

from ceasefire.game.exercise.facts import Facts
from ceasefire.game.guarantees import Draft
from ceasefire.game.talks_game import ROUNDS

ALLOWS_FORCE = (True, False, True, False, True, True)
"""For each precomputed seed, whether a draft that promises force can be signed."""
FEWEST_SIGNABLE, MOST_SIGNABLE = 3, 9
MOST_IF_FIRM = 5
MOST_SHARED = 2
"""The largest number of the precomputed seeds under which any one draft may be signable."""


def _choice(seed: int, firm: bool) -> list[Draft]:
    """Return a seed's signable drafts if they are few, are enough in every round, and differ in their guarantee."""
    signable = Facts({}).signable(seed, firm)
    lasting = [draft for draft, rounds in signable.items() if len(rounds) == ROUNDS]
    is_narrow = len(lasting) >= FEWEST_SIGNABLE and len(signable) <= (MOST_IF_FIRM if firm else MOST_SIGNABLE)
    return list(signable) if is_narrow and len({draft.guarantee for draft in lasting}) > 1 else []


def flexible_seeds(number: int) -> list[int]:
    """Return the lowest seeds that offer a choice, follow `ALLOWS_FORCE` and share few drafts.

    The first, which a new player gets, must also allow Western troops in some draft.
    """
    seeds, uses = list[int](), Counter[Draft]()
    for allows_force in ALLOWS_FORCE[:number]:
        for seed in count(1):
            drafts = _choice(seed, False)
            if not drafts or seed in seeds or any(uses[draft] == MOST_SHARED for draft in drafts):
                continue
            has_force = any(draft.guarantee == "force" for draft in drafts)
            has_troops = any(draft.treaty.deployment != "none" for draft in drafts)
            if has_force == allows_force and (has_troops or seeds):
                seeds.append(seed)
                uses.update(drafts)
                break
    return seeds


def firm_seed() -> int:
    """Return the lowest seed that offers a choice with the firm Russia."""
    return next(seed for seed in count(1) if _choice(seed, True))
