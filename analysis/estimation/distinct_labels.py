"""Keep cases apart whose labels are equal."""

from __future__ import annotations

from collections.abc import Iterable


def distinct_labels(labels: Iterable[str]) -> list[str]:
    """Return the labels of different cases, with a number after each one that repeats an earlier label.

    >>> distinct_labels(["draft", "plan", "draft"])
    ['draft', 'plan', 'draft, no. 2']
    """
    distinct: dict[str, None] = {}
    for label in labels:
        candidate = label
        number = 1
        while candidate in distinct:
            number += 1
            candidate = f"{label}, no. {number}"
        distinct[candidate] = None
    return [*distinct]
