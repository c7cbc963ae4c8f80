"""Standing orders: which decisions a player is asked, and how all others are answered.

The rules read only what the seat sees and, for Russia and Ukraine, what the seat's own built-in agent would do.
Saved games replay through them, so a change needs a new version in `game.records.MODELS`.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from ceasefire.game.seats import OPTIONS, SIDES, Question, canonical_seat
from environment.errors import BadInput, nearest
from environment.parties import CALLED, CAME
from environment.rules.draws import DAY
from environment.state import ATTACK
from environment.support.formatting import listed

INCURSION, STRIKES = 4, 3
MOST, MOST_LESSER = 15, 10
"""Decisions after which a partner is no longer asked about major attacks, and any seat about lesser matters."""
PACE = {"opportunity": 10, "review": 10, "reply": 12, "call": 50}
"""A lesser matter is asked only if the seat's last decision is at least the horizon over this number ago."""
VALUABLE = {"russia": 2.0, "ukraine": 1.0}
"""Value from which an opportunity is not routine."""
MODEL = "model"
"""The standing order that leaves routine decisions to the built-in agent."""
SIDE_ORDERS, PARTNER_ORDERS = (MODEL, "comply"), (MODEL, "decline", "support", "force")
ASK = "ask"
"""What `answer` returns for a question that goes to the player."""


class Order(NamedTuple):
    """A seat's standing order, which applies after the game's decision `after`; 0 is the start."""

    after: int
    seat: str
    order: str


def offered(seat: str) -> tuple[str, ...]:
    """Return the standing orders that a seat can give."""
    return SIDE_ORDERS if seat in SIDES else PARTNER_ORDERS


def checked_orders(given: object, seats: Sequence[str], after: int, field: str) -> tuple[Order, ...]:
    """Return the orders in a mapping from seats to orders, or one order for each of the seats that can give it."""
    if not isinstance(given, Mapping):
        able = [seat for seat in seats if given in offered(seat)]
        if not able:
            raise _unknown(field, given, seats)
        return tuple(Order(after, seat, str(given)) for seat in able)
    found = tuple(Order(after, canonical_seat(seat), order) for seat, order in given.items())
    for _, seat, order in found:
        if seat not in seats:
            raise BadInput(field, seat, f"an order for {listed(seats, 'or')}")
        if order not in offered(seat):
            raise _unknown(field, order, [seat])
    return found


def _unknown(field: str, order: object, seats: Sequence[str]) -> BadInput:
    known = list(dict.fromkeys(each for seat in seats for each in offered(seat)))
    return BadInput(field, order, listed(known, "or"), nearest=nearest(str(order), known))


def in_force(orders: Iterable[Order], seat: str, decisions: int) -> str:
    """Return a seat's standing order after a number of decisions."""
    return [MODEL, *(each.order for each in orders if each.seat == seat and each.after <= decisions)][-1]


def routine(question: Question, order: str) -> str | None:
    """Return the option that a standing order chooses, or None if it leaves the choice to the built-in agent."""
    if order == MODEL:
        return None
    if order == "comply":
        return question.options[0]
    return order if order in question.options else "support"


def answer(
    question: Question, earlier: Sequence[Question], order: str, horizon: int, version: int
) -> str | None:
    """Return `ASK` if a question goes to the player, and otherwise its answer as `routine` gives it.

    Parameters
    ----------
    earlier : sequence of Question
        The seat's earlier decisions.
    horizon : int
        In milliseconds.
    version : int
        The version of the game. In version 1 the built-in agent could stop or escalate what the player had ordered.
    """
    if version > 1 and question.kind == "review":
        if _is_own_attack(question):
            return ASK
        if last := _last_on_violation(question, earlier):
            return ASK if _needs_review(question, last) else "persist"
    if order == MODEL and _is_never_delegated(question):
        return ASK
    counted = sum(version == 1 or not _is_own_attack(each) for each in earlier)
    since = question.time - earlier[-1].time if earlier else math.inf
    if question.seen.get("level") == ATTACK:
        is_asked = counted < MOST and (question.kind == "call" or since >= 2 * DAY)
    elif earlier and _follows_up(question, earlier[-1]):
        is_asked = counted < MOST_LESSER
    else:
        is_asked = counted < MOST_LESSER and _is_notable(question) and since >= horizon / PACE[question.kind]
    return ASK if is_asked else routine(question, order)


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


def _is_own_attack(question: Question) -> bool:
    return question.kind == "review" and bool(question.seen["level"] == ATTACK)


def _follows_up(question: Question, last: Question) -> bool:
    """Return whether this is the first review of a violation that the player has just ordered."""
    return (
        (question.kind, last.kind) == ("review", "opportunity")
        and question.seen["sector"] == last.seen["sector"]
        and question.began == last.time
    )


def _last_on_violation(review: Question, earlier: Sequence[Question]) -> Question | None:
    """Return the player's latest decision to begin or go on with the violation under review, if there is one."""
    for each in reversed(earlier):
        if each.time < review.began:
            break
        began = each.began if each.kind == "review" else each.time
        if (began, each.seen.get("sector")) == (review.began, review.seen["sector"]):
            return None if each.choice == each.options[0] else each
    return None


def _needs_review(review: Question, last: Question) -> bool:
    """Return whether the player is asked again about a lesser violation of their own, which otherwise goes on.

    They are asked at its first review, when its age has doubled, and when partners arrive. They are also asked when the
    built-in agent would stop or escalate, unless they overruled it the last time.
    """
    if last.kind != "review" or review.seen["age"] >= 2 * last.seen["age"]:
        return True
    if review.seen["tiers"][1:].count(CAME) > last.seen["tiers"][1:].count(CAME):
        return True
    return review.default != "persist" and last.choice == last.default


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
