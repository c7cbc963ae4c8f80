"""A lookup table for sampling how many background fire events the monitors observe."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

MANY = 8
"""Largest daily number of background fire events, per side and sector, that the lookup table covers."""


def seen_sums(seen: float) -> tuple[bool, NDArray[np.float64]]:
    """Tabulate the cumulative binomial probabilities of the number of background events that monitors observe.

    The arithmetic repeats that of `rules.incidents.seen_of`, so both give exactly the same counts.

    Parameters
    ----------
    seen
        Probability that an event is seen, 0 to 1.

    Returns
    -------
    tuple
        Whether the table counts missed events instead of observed ones, and the table itself, which has shape
        (MANY + 1, MANY) and one row for each number of events.
    """
    sums = np.full((MANY + 1, MANY), np.inf)
    if seen <= 0.0 or seen >= 1.0:
        for events in range(MANY + 1):
            sums[events, : events if seen > 0.0 else 0] = -np.inf
        return False, sums
    rare = min(seen, 1.0 - seen)
    start = 1.0
    for events in range(MANY + 1):
        term = total = start
        for count in range(1, events + 1):
            sums[events, count - 1] = total
            term = term * (rare / (1.0 - rare)) * (events - count + 1) / count
            total = total + term
        start = start * (1.0 - rare)
    return seen != rare, sums
