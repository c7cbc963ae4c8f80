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
    SUPPORTING = 4
    SPARE = 5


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


def chosen_sentences(offers: Sequence[Offer], most: int = MOST_SENTENCES) -> list[str]:
    """Return, in the given order, the statements that fit into `most` sentences by their priority.

    Any further room goes to their fuller forms.
    """
    chosen: dict[int, Sequence[str]] = {}
    room = most
    for priority in Priority:
        for number, (own, forms) in enumerate(offers):
            if own != priority:
                continue
            if len(forms[0]) > room and priority != Priority.LEADING:
                break  # a statement may refer to the one before it
            chosen[number], room = forms[0], room - len(forms[0])
    included = {number: offers[number][1] for number in sorted(chosen)}
    for step in range(
        1, max(map(len, included.values()))
    ):  # each statement grows once before any grows twice
        for number, forms in included.items():
            if step < len(forms) and (added := len(forms[step]) - len(chosen[number])) <= room:
                chosen[number], room = forms[step], room - added
    return [text for number in included for text in chosen[number]]
