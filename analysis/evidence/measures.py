"""Summary measures of a cease-fire, computed from observed or simulated counts of violations."""

from __future__ import annotations

import math
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

type Ints = NDArray[np.int64]
type Floats = NDArray[np.float64]

KINDS = ("small arms", "shelling", "drone and air strikes", "ground attacks")
WEEK = 7
FIRST_DAYS = 14
"""Length in days of the initial period of a cease-fire, which is measured separately."""
RELAPSE_SHARE = 0.8
"""Fraction of the pre-truce level at which violence counts as having returned, following OSCE accounts of relapse."""
QUIET = 0.1
"""A day counts as quiet if its violations are at most this fraction of the pre-truce level."""


@dataclass(frozen=True)
class Tally:
    """Counts of violations before and during one cease-fire, by day, kind and place.

    Parameters
    ----------
    day, kind, place, number
        Arrays of equal length: the day (0 is the first day of the cease-fire), the index into `KINDS`, the index of
        the place, and the number of violations. An unknown kind or place is -1.
    before, after
        Number of days covered before the cease-fire, and from its start.
    """

    day: Ints
    kind: Ints
    place: Ints
    number: Ints
    before: int
    after: int

    def daily(self, kind: int | None = None) -> tuple[Floats, Floats]:
        """Return the daily counts of violations before and during the cease-fire, optionally of one kind."""
        rows = slice(None) if kind is None else self.kind == kind
        counts = np.bincount(self.day[rows] + self.before, self.number[rows], self.before + self.after)
        return counts[: self.before], counts[self.before :]

    def former(self) -> Ints:
        """Return the pre-truce number of violations of each kind; the last entry counts those of unknown kind."""
        before = self.day < 0
        counts = np.bincount(self.kind[before] % (len(KINDS) + 1), self.number[before], len(KINDS) + 1)
        return counts.astype(np.int64)

    def thinned(self, share: float | Floats, rng: np.random.Generator) -> Tally:
        """Return a random subsample that keeps each violation with probability `share` (one value, or one per kind)."""
        left = rng.binomial(self.number, share if isinstance(share, float) else share[self.kind])
        seen = left > 0
        return Tally(self.day[seen], self.kind[seen], self.place[seen], left[seen], self.before, self.after)


def measures(tally: Tally) -> dict[str, float]:
    """Return a cease-fire's summary measures by name: NaN if unknown, infinite if the event has not occurred.

    ``a_day`` is the number of violations per day. ``start`` and ``later`` are the levels during and after the first
    two weeks, relative to the pre-truce level. ``back`` is the number of days until a week reaches 80% of that level,
    and ``quiet`` the longest spell at or below 10% of it. ``places`` is the effective number of places with
    violations, relative to before the truce.
    """
    before, after = tally.daily()
    former = _mean(before) or math.nan
    weekly = np.convolve(after, np.ones(WEEK) / WEEK, "valid") if len(after) >= WEEK else np.zeros(0)
    above = np.flatnonzero(weekly >= RELAPSE_SHARE * former - 1e-9)
    back = float(above[0] + WEEK - 1) if len(above) else math.inf
    known = not math.isnan(former)
    return {
        "a_day": _mean(after),
        "start": _mean(after[:FIRST_DAYS]) / former,
        "later": _mean(after[FIRST_DAYS:]) / former if len(after) >= 2 * FIRST_DAYS else math.nan,
        "back": back if known and len(weekly) else math.nan,
        "quiet": longest_quiet(after, QUIET * former) if known else math.nan,
        "places": effective_places(tally, tally.day >= 0) / effective_places(tally, tally.day < 0),
    }


def longest_quiet(daily: Floats, most: float) -> float:
    """Return the longest number of consecutive days with at most `most` violations each."""
    return float(np.diff([-1, *np.flatnonzero(daily > most), len(daily)]).max() - 1)


def by_kind(tally: Tally) -> dict[str, float]:
    """Return the rate of each kind of violation in the first two weeks, relative to its pre-truce rate."""
    every = {name: tally.daily(kind) for kind, name in enumerate(KINDS)}
    return {
        name: _mean(after[:FIRST_DAYS]) / (_mean(before) or math.nan)
        for name, (before, after) in every.items()
    }


def levels(tally: Tally) -> Floats:
    """Return the trailing seven-day mean of violations on each day, relative to the pre-truce level."""
    before, after = tally.daily()
    sums = np.concatenate([np.zeros(WEEK), np.cumsum(after)])
    days = np.minimum(np.arange(1, len(after) + 1), WEEK)
    relative: Floats = (sums[WEEK:] - sums[:-WEEK]) / days / (_mean(before) or math.nan)
    return relative


def _mean(days: Floats) -> float:
    return float(days.mean()) if len(days) else math.nan


def effective_places(tally: Tally, rows: NDArray[np.bool_]) -> float:
    """Return the effective number of places with violations (Laakso and Taagepera 1979), corrected for small counts."""
    rows = rows & (tally.place >= 0)
    counts = np.bincount(tally.place[rows], tally.number[rows])
    alike = (counts * (counts - 1.0)).sum()
    return float(counts.sum() * (counts.sum() - 1.0) / alike) if alike else math.nan
