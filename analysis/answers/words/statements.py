"""Choose the sentences of a short answer among statements that each have shorter and fuller forms."""

from __future__ import annotations

from collections.abc import Sequence
from enum import IntEnum

from analysis.wording.phrases import capital

MOST_SENTENCES, MOST_WORDS = 4, 37
"""The sentences of an answer, and the words and numbers beyond which a shorter sentence is preferred."""

type Statement = Sequence[Sequence[str]]
"""The ways to say one thing, each as whole sentences, from the fewest sentences to the most."""


class Priority(IntEnum):
    """The order in which statements get the room of an answer."""

    LEADING = 0
    CONTRARY = 1
    ASKED = 2
    RISK = 3
    VIOLATIONS = 4
    BASELINE = 5
    SPARE = 6


type Offer = tuple[Priority, Statement]
"""A statement that an answer makes if it has room."""


def sentence(*clauses: str) -> str:
    """Return a sentence of the clauses that are not empty."""
    return f"{capital(', '.join(filter(None, clauses)))}."


def offer(priority: Priority, text: str) -> list[Offer]:
    """Return a single sentence as an offer, in a list that is empty if the text is."""
    return [(priority, [[text]])] if text else []


def is_short(text: str, most: int = MOST_WORDS) -> bool:
    """Return whether a text has at most some number of words."""
    return len(text.split()) <= most


def fitting(offers: Sequence[Offer], most: int = MOST_SENTENCES) -> list[Offer]:
    """Return, in the given order, the offers whose shortest forms fit into `most` sentences by their priority."""
    taken, room = [], most
    for priority in Priority:
        for number, (own, forms) in enumerate(offers):
            if own != priority:
                continue
            if len(forms[0]) > room and priority != Priority.LEADING:
                break  # a statement may refer to the one before it
            taken.append(number)
            room -= len(forms[0])
    return [offers[number] for number in sorted(taken)]


def chosen_sentences(offers: Sequence[Offer], most: int = MOST_SENTENCES) -> list[str]:
    """Return the sentences of the `fitting` offers, and use any further room for their fuller forms."""
    included = [forms for _, forms in fitting(offers, most)]
    chosen = [forms[0] for forms in included]
    room = most - sum(map(len, chosen))
    for step in range(1, max(map(len, included))):  # each statement grows once before any grows twice
        for number, forms in enumerate(included):
            if step < len(forms) and (added := len(forms[step]) - len(chosen[number])) <= room:
                chosen[number], room = forms[step], room - added
    return [text for form in chosen for text in form]
