"""Read the numbers in a sentence, whatever its wording."""

import re


def percentages(text: str) -> list[float]:
    """Return the percentages that a text states, in their order: [50, 60.5] for "from 50% to 60.5%"."""
    return [float(number) for number in re.findall(r"(-?\d+(?:\.\d+)?)%", text)]
