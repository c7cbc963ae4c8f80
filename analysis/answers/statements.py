"""Choose the sentences of a short answer among statements that each have shorter and fuller forms."""

from __future__ import annotations

from collections.abc import Sequence

from analysis.wording.phrases import capital

MOST_SENTENCES, MOST_WORDS = 4, 37
"""The sentences of an answer, and the words and numbers beyond which a shorter sentence is preferred."""

type Statement = Sequence[Sequence[str]]
"""The ways to say one thing, each as whole sentences, from the fewest sentences to the most."""


def sentence(*clauses: str) -> str:
    """Return a sentence of the clauses that are not empty."""
    return f"{capital(', '.join(filter(None, clauses)))}."


def is_short(text: str, most: int = MOST_WORDS) -> bool:
    """Return whether a text has at most some number of words."""
    return len(text.split()) <= most


def chosen_sentences(
    statements: Sequence[Statement], closing: Sequence[Statement] = (), most: int = MOST_SENTENCES
) -> list[str]:
    """Return as many statements as fit into `most` sentences, and use any further room for their fuller forms.

    The `closing` statements come last, but only the first of the others takes precedence over them.
    """
    first, *others = statements
    room = most - len(first[0])
    middle: list[Statement] = []
    last: list[Statement] = []
    for offered, taken in ((closing, last), (others, middle)):
        for forms in offered:
            if len(forms[0]) > room:
                break  # a statement may refer to the one before it
            taken.append(forms)
            room -= len(forms[0])
    included = [first, *middle, *last]
    chosen = [forms[0] for forms in included]
    for step in range(1, max(map(len, included))):  # each statement grows once before any grows twice
        for number, forms in enumerate(included):
            if step < len(forms) and (added := len(forms[step]) - len(chosen[number])) <= room:
                chosen[number], room = forms[step], room - added
    return [text for form in chosen for text in form]
