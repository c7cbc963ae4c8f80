"""Choose the seeds whose games are precomputed. The choice looks only at the talks, and never at a cease-fire."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import cache
from itertools import count, islice
from statistics import fmean

import numpy as np

from ceasefire.game.exercise.facts import Facts, draft_digits
from ceasefire.game.guarantees import DRAFT_ISSUES, DRAFTS, Draft
from ceasefire.game.replies import Reply, reply_with_guarantee
from ceasefire.game.talks_game import ROUNDS

FLEXIBLE_SEEDS = 6
FEWEST_SIGNABLE, MOST_SIGNABLE = 3, 9
LOWEST_DEAL_CHANCE = 0.6
MIDDLE = DRAFTS[len(DRAFTS) // 2]
"""The draft with the middle option on every issue, which is the likeliest first draft."""
POSITIONS = np.array([[*map(int, draft_digits(draft))] for draft in DRAFTS])
EUROPE_DIRECTION = 1
"""The direction along an issue's options that meets Europe's objection: fewer troops, or a weaker guarantee."""


def hinted_drafts(reply: Reply, tried: Collection[object]) -> list[Draft]:
    """Return the untried drafts that come closest to taking the step that each objection of a reply asks for."""
    wanted = POSITIONS[DRAFTS.index(reply.draft)].copy()
    for step, verdict in zip((*reply.directions, EUROPE_DIRECTION), reply.all_verdicts, strict=True):
        if verdict.objection:
            wanted[[*DRAFT_ISSUES].index(verdict.objection)] += step
    distances = np.abs(POSITIONS - wanted).sum(axis=1)
    distances[[draft in tried for draft in DRAFTS]] = POSITIONS.size
    return [DRAFTS[place] for place in np.flatnonzero(distances == distances.min())]


def deal_chance(facts: Facts, seed: int, firm: bool, openings: Sequence[Draft] = DRAFTS) -> float:
    """Return the probability of a deal for a player who follows the hints.

    The player picks at random among the `openings`, and then among the `hinted_drafts`.
    """
    gains = [table for _, table in facts.rounds(seed, firm)]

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
    """Return whether a seed's signable drafts, given with their rounds, make a good game.

    They must be few, and leave a choice of guarantees in every round. Some must have force, and none may be the
    `MIDDLE` draft.
    """
    lasting = [draft for draft, rounds in signable.items() if len(rounds) == ROUNDS]
    is_narrow = len(lasting) >= FEWEST_SIGNABLE and len(signable) <= MOST_SIGNABLE
    has_choice = len({draft.guarantee for draft in lasting}) > 1
    return is_narrow and has_choice and allows_force(signable) and MIDDLE not in signable


def hints_lead_to_deal(facts: Facts, seed: int, firm: bool) -> bool:
    """Return whether following the hints always ends in a deal from the `MIDDLE` draft, and usually from any draft."""
    if deal_chance(facts, seed, firm, [MIDDLE]) < 1.0:
        return False
    return deal_chance(facts, seed, firm) >= LOWEST_DEAL_CHANCE


def is_worth_offering(facts: Facts, seed: int, firm: bool) -> bool:
    """Return whether a seed `has_good_drafts`, and its `hints_lead_to_deal`."""
    return has_good_drafts(facts.signable(seed, firm)) and hints_lead_to_deal(facts, seed, firm)


def flexible_seeds(facts: Facts) -> list[int]:
    """Return the lowest seeds that are worth offering with a flexible Russia."""
    worthy = (seed for seed in count(1) if is_worth_offering(facts, seed, False))
    return list(islice(worthy, FLEXIBLE_SEEDS))


def firm_seed(facts: Facts) -> int:
    """Return the lowest seed that is worth offering with a firm Russia."""
    return next(seed for seed in count(1) if is_worth_offering(facts, seed, True))
