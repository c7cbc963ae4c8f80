"""Choose the seeds whose games are precomputed. The choice looks only at the talks, and never at a cease-fire."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import cache
from itertools import chain, count
from statistics import fmean

import numpy as np

from ceasefire.game.exercise.facts import Facts, draft_digits
from ceasefire.game.guarantees import DRAFT_ISSUES, DRAFTS, Draft
from ceasefire.game.replies import Reply, reply_with_guarantee
from ceasefire.game.talks_game import ROUNDS

FEWEST_SIGNABLE, MOST_SIGNABLE = 3, 9
LOWEST_DEAL_CHANCE = 0.6
MIDDLE = DRAFTS[len(DRAFTS) // 2]
"""The draft with the middle option on every issue, which is the likeliest first draft."""
POSITIONS = np.array([[*map(int, draft_digits(draft))] for draft in DRAFTS])
CONCESSIONS = (1, -1, 1)
"""The direction along an issue's options that meets an objection by Russia, by Ukraine and by Europe."""


def hinted_drafts(reply: Reply, tried: Collection[object]) -> list[Draft]:
    """Return the untried drafts that come closest to conceding one step on each objection of a reply."""
    wanted = POSITIONS[DRAFTS.index(reply.draft)].copy()
    for step, verdict in zip(CONCESSIONS, reply.all_verdicts, strict=True):
        if verdict.objection:
            wanted[[*DRAFT_ISSUES].index(verdict.objection)] += step
    distances = np.abs(POSITIONS - wanted).sum(axis=1)
    distances[[draft in tried for draft in DRAFTS]] = POSITIONS.size
    return [DRAFTS[place] for place in np.flatnonzero(distances == distances.min())]


def deal_chance(facts: Facts, seed: int, openings: Sequence[Draft] = DRAFTS) -> float:
    """Return the probability of a deal with the flexible Russia for a player who follows the hints.

    The player picks at random among the `openings`, and then among the `hinted_drafts`.
    """
    gains = [table for _, table in facts.rounds(seed, False)]

    @cache
    def reply_in(number: int, draft: Draft) -> Reply:
        return reply_with_guarantee(draft, gains[number])

    def chance_after(drafts: tuple[Draft, ...]) -> float:
        reply = reply_in(len(drafts) - 1, drafts[-1])
        if reply.agreed or len(drafts) == ROUNDS:
            return float(reply.agreed)
        return fmean(chance_after((*drafts, draft)) for draft in hinted_drafts(reply, drafts))

    return fmean(chance_after((opening,)) for opening in openings)


def allows_force(signable: Collection[Draft]) -> bool:
    """Return whether any of the signable drafts has a guarantee of force."""
    return any(draft.guarantee == "force" for draft in signable)


def has_good_drafts(signable: dict[Draft, list[int]]) -> bool:
    """Return whether a seed's signable drafts, given with their rounds, make a good first game.

    They must be few, and leave a choice of guarantees in every round. Some must have force, some must have Western
    troops, and none may be the `MIDDLE` draft.
    """
    lasting = [draft for draft, rounds in signable.items() if len(rounds) == ROUNDS]
    is_narrow = len(lasting) >= FEWEST_SIGNABLE and len(signable) <= MOST_SIGNABLE
    has_choice = len({draft.guarantee for draft in lasting}) > 1
    has_troops = any(draft.treaty.deployment != "none" for draft in signable)
    return is_narrow and has_choice and allows_force(signable) and has_troops and MIDDLE not in signable


def suits_new_player(facts: Facts, seed: int) -> bool:
    """Return whether a seed `has_good_drafts`, and its hints usually lead to a deal, also from the `MIDDLE` draft."""
    if not has_good_drafts(facts.signable(seed, False)):
        return False
    return all(deal_chance(facts, seed, openings) >= LOWEST_DEAL_CHANCE for openings in ([MIDDLE], DRAFTS))


def flexible_seeds(facts: Facts, released: Sequence[int]) -> list[int]:
    """Return the seed of a new player, and then the `released` seeds, which teachers' links and cards name.

    The first is a released seed that `suits_new_player` or, if there is none, the lowest such seed. Seeds under which
    the `MIDDLE` draft can be signed come last, because a player is offered the seeds in this order.
    """
    candidates = chain(released, count(1))
    first = next(seed for seed in candidates if suits_new_player(facts, seed))
    others = [seed for seed in released if seed != first]
    return [first, *sorted(others, key=lambda seed: MIDDLE in facts.signable(seed, False))]


def firm_seed(facts: Facts, released: int) -> int:
    """Return the `released` seed if a firm Russia can sign under it, or else the lowest seed under which it can."""
    return next(seed for seed in chain([released], count(1)) if facts.signable(seed, True))
