"""Keep cases apart whose labels are equal."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable


def distinct_labels(labels: Iterable[str]) -> list[str]:
    """Return the labels of different cases, with a number after each one that repeats an earlier label.

    >>> distinct_labels(["draft", "plan", "draft"])
    ['draft', 'plan', 'draft, no. 2']
    """
    distinct: dict[str, None] = {}
    repeats: Counter[str] = Counter()
    for label in labels:
        candidate = label
        while candidate in distinct:
            repeats[label] += 1
            candidate = f"{label}, no. {repeats[label] + 1}"
        distinct[candidate] = None
    return [*distinct]
