"""Summary measures of a cease-fire, computed from observed or simulated counts of violations."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy import optimize, stats

from environment.compiled_scenario import COUNTED_KM
from environment.errors import BadInput
from environment.log import Event, Row
from environment.parameters import expanded, level_names
from environment.rules.draws import DAY
from environment.tables import sectors
from experiments.compiled import live_run, run, simulate_many
from experiments.scenario import Scenario, read_patch, resolve, without_response

type Ints = NDArray[np.int64]
type Floats = NDArray[np.float64]

KINDS = ("small arms", "shelling", "drone and air strikes", "ground attacks")
WEEK = 7
FIRST_DAYS = 14
"""Length in days of the initial period of a cease-fire, which is measured separately."""
BACK = 0.8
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
    above = np.flatnonzero(weekly >= BACK * former - 1e-9)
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


HORIZONS = {90: "90 days", 365: "a year"}
LEAST = 20
"""Minimum number of similar simulated cease-fires needed to report a survival probability."""
NEAR = 0.1
"""Largest difference between square roots of violence levels that counts as similar; roots stabilise the variance."""


@dataclass(frozen=True)
class Held:
    """The estimated probability that a cease-fire lasts at least `days` days.

    Parameters
    ----------
    chance
        The probability among the simulated cease-fires that resemble the observed one.
    low, high
        Its 5th and 95th percentiles over posterior draws.
    anyhow
        The probability among all simulated cease-fires still in force on the last observed day.
    """

    days: int
    chance: float
    low: float
    high: float
    anyhow: float


@dataclass(frozen=True)
class Standing:
    """The survival outlook of an observed cease-fire, estimated from similar simulated ones.

    Parameters
    ----------
    day
        Number of days observed.
    alike, of
        Number of similar simulated cease-fires, and of all those still in force on that day.
    held
        Survival probabilities for future horizons; empty if fewer than `LEAST` cease-fires are similar.
    """

    day: int
    alike: int
    of: int
    held: Sequence[Held]


def standing(observed: Floats, simulated: Floats, lasted: Floats, draws: Ints) -> Standing:
    """Estimate a cease-fire's survival from the simulated cease-fires with similar violence so far.

    Parameters
    ----------
    observed, simulated
        (days,) and (n, days): levels of violence by day (`measures.levels`).
    lasted, draws
        (n,): the duration in days and the posterior draw of each simulated cease-fire.
    """
    day = len(observed)
    if day < WEEK or not len(simulated):
        return Standing(day, 0, len(lasted), [])
    alike = (np.abs(_halves(simulated) - _halves(observed)) <= NEAR).all(axis=-1)
    count, held = int(alike.sum()), []
    for days in HORIZONS:
        if days > day and count >= LEAST:
            lasting = lasted >= days
            chance = (float(lasting[alike].sum()) + 0.5) / (count + 1.0)
            held.append(Held(days, chance, *_range(chance, lasting, draws), float(lasting.mean())))
    return Standing(day, count, len(lasted), held)


def _halves(levels: Floats) -> Floats:
    """Return the square roots of the mean violence level in the first and second halves of the period."""
    middle = levels.shape[-1] // 2
    halves = levels[..., :middle].mean(axis=-1), levels[..., middle:].mean(axis=-1)
    return np.sqrt(np.stack(halves, axis=-1))


def _range(chance: float, lasting: NDArray[np.bool_], draws: Ints) -> tuple[float, float]:
    """Return the 5th and 95th percentiles of a survival probability over posterior draws.

    Each draw has too few runs for an estimate of its own, so the spread comes from a beta-binomial fit to all draws.
    """
    _, draw = np.unique(draws, return_inverse=True)
    size, successes = np.bincount(draw), np.bincount(draw, lasting)
    mean = (successes.sum() + 0.5) / (len(lasting) + 1.0)

    def misfit(strength: float) -> float:
        a, b = mean * np.exp(strength), (1.0 - mean) * np.exp(strength)
        return -float(stats.betabinom.logpmf(successes, size, a, b).sum())

    strength = np.exp(optimize.minimize_scalar(misfit, bounds=(-2.0, 8.0), method="bounded").x)
    low, high = stats.beta.ppf([0.05, 0.95], chance * strength, (1.0 - chance) * strength)
    return float(low), float(high)


YEAR = 365
KIND_OF_LEVEL = (0, 0, 1, 2, 3, 3)
"""Index into `KINDS` for each level of violation; 0 is unauthorised fire."""
NO_TRUCE = {
    "truce.restraint": 0.0,
    "truce.recommitments_per_year": 0.0,
    "truce.attention": 0.0,
    "endings.collapse_hours": 8760.0,
    "endings.review_days": 3650.0,
}
"""Settings that simulate the pre-truce period: no restraint, and no way for the run to end early."""
SETTLED = 60
"""Burn-in period in days, after which simulated pre-truce violence has reached its steady level."""
BEGINNINGS = {int(Event.VIOLATION_BEGINS), int(Event.VIOLATION_ESCALATES)}
CHANGES = BEGINNINGS | {int(Event.VIOLATION_ENDS), int(Event.HALTED)}

type Written = tuple[Ints, Ints, Ints, Ints]
"""Recorded violations as four arrays: day, kind, place and count."""


class Batch(NamedTuple):
    """A batch of runs at one posterior draw, with the days to count before and after the start of the cease-fire."""

    number: int
    draw: Mapping[str, float]
    framework: str | Mapping[str, Any]
    scenario: str
    settings: Mapping[str, Any]
    seed: int
    replications: range
    before: int
    after: int


class SimulatedCeasefire(NamedTuple):
    """A simulated cease-fire's counts of violations and its duration in days (infinite if it lasts the year)."""

    tally: Tally
    lasted: float
    batch: int


def scenarios(batch: Batch) -> tuple[Scenario, Scenario]:
    """Return a batch's cease-fire and pre-truce scenarios; the user's settings override the posterior draw."""
    chosen = expanded(read_patch(batch.scenario)[1]) | expanded(batch.settings)
    settings = {**batch.settings, **{key: value for key, value in batch.draw.items() if key not in chosen}}
    under = resolve(batch.framework, batch.scenario, settings, YEAR)
    needed = min(YEAR, SETTLED + batch.before * len(batch.replications))
    return under, without_response(resolve(batch.framework, batch.scenario, settings | NO_TRUCE, needed))


def simulate(batch: Batch) -> list[SimulatedCeasefire]:
    """Simulate a batch and return the cease-fires that are still in force at the end of the observed period.

    Raises
    ------
    BadInput
        If the framework has no monitors, so that no violations are recorded.
    """
    under, without = scenarios(batch)
    rng = np.random.default_rng([batch.seed, batch.number])
    outcomes = simulate_many(under, batch.seed, batch.replications)
    former, ceasefires = _pre_truce_periods(without, batch, rng), []
    for ending, held, replication in zip(
        outcomes["ending"], outcomes["days_survived"], batch.replications, strict=True
    ):
        lasted = math.inf if ending == "survived" else float(held)
        if lasted > batch.after:
            one = live_run(under, batch.seed, replication)
            one.go(batch.after * DAY + 1)
            parts = zip(next(former), written(one.log, under, batch.after, rng), strict=True)
            day, kind, place, number = map(np.concatenate, parts)
            tally = Tally(day, kind, place, number, batch.before, batch.after)
            ceasefires.append(SimulatedCeasefire(tally, lasted, batch.number))
    return ceasefires


def _pre_truce_periods(without: Scenario, batch: Batch, rng: np.random.Generator) -> Iterator[Written]:
    """Yield the recorded violations of simulated pre-truce periods, with the last day of each numbered -1."""
    for replication in batch.replications:
        days = without.world.horizon // DAY
        day, *others = written(run(without, batch.seed, replication)[0], without, days, rng)
        if not len(day):
            allowed = "one with monitors, such as observe-only, because only recorded violations are compared"
            raise BadInput("framework", without.framework.name, allowed)
        for end in range(SETTLED + batch.before, days + 1, batch.before):
            inside = (day >= end - batch.before) & (day < end)
            kind, place, number = (column[inside] for column in others)
            yield day[inside] - end, kind, place, number


def written(rows: Sequence[Row], scenario: Scenario, days: int, rng: np.random.Generator) -> Written:
    """Return the violations that monitors recorded in the first `days` days of a run, by day, kind and sector.

    The event log has only daily totals. Each total is allocated at random to the violations under way on that day, in
    proportion to their expected counts. The remainder counts as unauthorised fire.
    """
    values, line = scenario.values, sectors()
    each = float(values["background.records_per_event"]) * float(values["line.length_km"]) / COUNTED_KM
    rates = [0.0, *(float(values[f"ladder.{name}.counts"]) for name in level_names())]
    total, midnights = np.zeros(days, np.int64), np.arange(days + 1) * DAY
    weights = np.zeros((days, len(KINDS), len(line)))
    going: dict[tuple[int, int], tuple[int, int]] = {}

    def book(sector: int, since: int, level: int, until: int) -> None:
        first, last = since // DAY, min(days, until // DAY + 1)
        share = np.diff(midnights[first : last + 1].clip(since, until)) / DAY
        weights[first:last, KIND_OF_LEVEL[level], sector] += rates[level] * line[sector].coverage * share

    for row in rows:
        if row.event == Event.BACKGROUND and row.time // DAY <= days:
            total[row.time // DAY - 1] = round(row.x / each)
        elif row.event in CHANGES:
            slot = row.actor, row.sector
            if slot in going:
                book(row.sector, *going.pop(slot), row.time)
            if row.event in BEGINNINGS:
                going[slot] = row.time, row.level
    for (_, sector), since in going.items():
        book(sector, *since, days * DAY)
    shares = np.array([each.background_share * each.coverage for each in line])
    rest = np.maximum(total - weights.sum(axis=(1, 2)), 1e-9)
    weights[:, 0] += rest[:, None] * shares / shares.sum()
    cells = weights.reshape(days, -1)
    counts = rng.multinomial(total, cells / cells.sum(axis=1, keepdims=True)).reshape(weights.shape)
    day, kind, place = np.nonzero(counts)
    return day, kind, place, counts[day, kind, place]
