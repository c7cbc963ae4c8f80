"""Read the numbers in a sentence, whatever its wording."""

import re


def percentages(text: str) -> list[float]:
    """Return the percentages that a text states, in their order: [50, 60.5] for "from 50% to 60.5%"."""
    return [float(number) for number in re.findall(r"(-?\d+(?:\.\d+)?)%", text)]


def counts(text: str) -> list[int]:
    """Return the whole numbers that stand alone in a text, in their order: [20, 22] for "in 20 of 22 tests"."""
    return [int(word) for word in (word.strip("().,;:") for word in text.split()) if word.isdigit()]
