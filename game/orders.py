"""Standing orders: which decisions a player is asked, and which are left to the built-in agent.

The rules read only what the seat sees and, for Russia and Ukraine, what the seat's own built-in agent would do.
"""

from __future__ import annotations

import math
from collections.abc import Sequence

from environment.parties import CALLED, CAME
from environment.rules.draws import DAY, HOUR
from environment.state import ATTACK
from game.seats import OPTIONS, Question

INCURSION, STRIKES = 4, 3
MOST, MOST_LESSER = 15, 10
"""Decisions after which a seat is no longer asked about major attacks under way, and about lesser matters."""
PACE = {"opportunity": 10, "review": 10, "reply": 12, "call": 50}
"""A lesser matter is asked only if the seat's last decision is at least the horizon over this number ago."""
VALUABLE = {"russia": 2.0, "ukraine": 1.0}
"""Value from which an opportunity is not routine."""


def is_asked(question: Question, earlier: Sequence[Question], horizon: int) -> bool:
    """Return whether a question goes to the player, given the seat's earlier decisions and the horizon in ms."""
    if _is_never_delegated(question):
        return True
    since = question.time - earlier[-1].time if earlier else math.inf
    if question.seen.get("level") == ATTACK:
        return len(earlier) < MOST and (question.kind == "call" or since >= 2 * DAY)
    if len(earlier) >= MOST_LESSER:
        return False
    if earlier and _follows_up(question, earlier[-1]):
        return True
    return _is_notable(question) and since >= horizon / PACE[question.kind]


def is_crisis(question: Question) -> bool:
    """Return whether a game that starts at a crisis can start with this question."""
    seen = question.seen
    match question.kind:
        case "call":
            return bool(seen["level"] == ATTACK and not seen["at_war"])
        case "review":
            return bool(seen["level"] == ATTACK)
        case "reply":  # against a major attack Ukraine has no such choice
            return bool(seen["assessed_level"] >= INCURSION)
    return False


def _is_never_delegated(question: Question) -> bool:
    """Return whether the built-in agent would launch a major attack or renounce the cease-fire in the player's name."""
    escalates = question.default == "escalate" and question.seen["level"] == ATTACK - 1
    return escalates or question.default in (OPTIONS["opportunity"][ATTACK], "renounce")


def _follows_up(question: Question, last: Question) -> bool:
    """Return whether this is the first review of a violation that the player has just ordered."""
    if (
        question.kind != "review"
        or last.kind != "opportunity"
        or question.seen["sector"] != last.seen["sector"]
    ):
        return False
    return bool(question.time - round(question.seen["age"] * HOUR) == last.time)


def _is_notable(question: Question) -> bool:
    seen = question.seen
    match question.kind:
        case "opportunity":
            return bool(seen["value"] >= VALUABLE[question.seat])
        case "review":
            return seen["level"] >= STRIKES and any(tier in (CALLED, CAME) for tier in seen["tiers"][1:])
        case "reply":
            return bool(seen["assessed_level"] > 1)
    return question.kind == "call"
