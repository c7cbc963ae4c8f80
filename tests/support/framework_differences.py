"""Compare two frameworks value by value."""

from environment.frameworks.framework import TIER_KEYS, Framework, leaves, schema
from environment.frameworks.text import _format_leaf


def differences(first: Framework, second: Framework) -> list[str]:
    """Return one sentence for each value that differs between two frameworks, and for each unmatched tier."""
    one, two = (first.name, second.name) if first.name != second.name else ("the first", "the second")
    ours, other = leaves(first), leaves(second)
    sentences = []
    for key in TIER_KEYS:
        if (getattr(first, key) is None) != (getattr(second, key) is None):
            sentences.append(f"{key} is only in {one if getattr(first, key) else two}.")
    alone = tuple(sentence.split()[0] + "." for sentence in sentences)
    for key in schema():
        left, right = ours.get(key), other.get(key)
        if not key.startswith(alone) and (left and left.value) != (right and right.value):
            sentences.append(f"{key} is {_format_leaf(left)} in {one} and {_format_leaf(right)} in {two}.")
    return sentences
