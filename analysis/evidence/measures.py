"""What is measured of a cease-fire from counts of its violations, whether they were observed or simulated."""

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
"""Days since the beginning that are compared first."""
BACK = 0.8
"""Share of the former level at which violence is back: where the OSCE saw a truce relapse."""
QUIET = 0.1
"""A quiet day has at most this share of the former level."""


@dataclass(frozen=True)
class Tally:
    """What a counter wrote down of one cease-fire, a row for each violation or for several alike.

    Parameters
    ----------
    day, kind, place, number
        (n,): day, 0 being that on which the cease-fire began; index into `KINDS` and number of the place, -1 where
        unknown; how many violations the row stands for.
    before, after
        Days that were counted before the cease-fire began, and since.
    """

    day: Ints
    kind: Ints
    place: Ints
    number: Ints
    before: int
    after: int

    def daily(self, kind: int | None = None) -> tuple[Floats, Floats]:
        """Violations by day before the cease-fire began, and since."""
        rows = slice(None) if kind is None else self.kind == kind
        counts = np.bincount(self.day[rows] + self.before, self.number[rows], self.before + self.after)
        return counts[: self.before], counts[self.before :]

    def former(self) -> Ints:
        """Violations before the cease-fire by kind, the last for those of no known kind."""
        before = self.day < 0
        counts = np.bincount(self.kind[before] % (len(KINDS) + 1), self.number[before], len(KINDS) + 1)
        return counts.astype(np.int64)

    def thinned(self, share: float | Floats, rng: np.random.Generator) -> Tally:
        """The same as a counter sees it who notes a share of the violations: a number, or one for each kind."""
        left = rng.binomial(self.number, share if isinstance(share, float) else share[self.kind])
        seen = left > 0
        return Tally(self.day[seen], self.kind[seen], self.place[seen], left[seen], self.before, self.after)


def measures(tally: Tally) -> dict[str, float]:
    """Every measure by name but those of kinds; nan where the tally does not say, infinite for what has not come about.

    ``a_day``: violations a day; ``start``, ``later``: level in the first two weeks and since, relative to the former
    one; ``back``: days until a week has 80% of it; ``quiet``: most days in a row with at most a tenth of it;
    ``places``: over how many places violence spreads, relative to before.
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
    """Most days in a row with at most so many violations."""
    return float(np.diff([-1, *np.flatnonzero(daily > most), len(daily)]).max() - 1)


def by_kind(tally: Tally) -> dict[str, float]:
    """Level of each kind in the first two weeks, relative to its former level."""
    every = {name: tally.daily(kind) for kind, name in enumerate(KINDS)}
    return {
        name: _mean(after[:FIRST_DAYS]) / (_mean(before) or math.nan)
        for name, (before, after) in every.items()
    }


def levels(tally: Tally) -> Floats:
    """Violations a day since the cease-fire began, each the mean of up to a week, relative to the former level."""
    before, after = tally.daily()
    sums = np.concatenate([np.zeros(WEEK), np.cumsum(after)])
    days = np.minimum(np.arange(1, len(after) + 1), WEEK)
    relative: Floats = (sums[WEEK:] - sums[:-WEEK]) / days / (_mean(before) or math.nan)
    return relative


def _mean(days: Floats) -> float:
    return float(days.mean()) if len(days) else math.nan


def effective_places(tally: Tally, rows: NDArray[np.bool_]) -> float:
    """The effective number of places (Laakso and Taagepera 1979), corrected for few violations."""
    rows = rows & (tally.place >= 0)
    counts = np.bincount(tally.place[rows], tally.number[rows])
    alike = (counts * (counts - 1.0)).sum()
    return float(counts.sum() * (counts.sum() - 1.0) / alike) if alike else math.nan


# -- Where a cease-fire stands: how long simulated ones held that had looked alike so far ----------

HORIZONS = {90: "90 days", 365: "a year"}
LEAST = 20
"""Simulated cease-fires that must have looked alike before a chance is reported."""
NEAR = 0.1
"""How far levels may be apart, as differences of their roots, which chance moves alike at every level."""


@dataclass(frozen=True)
class Held:
    """The chance to hold for some days.

    Parameters
    ----------
    chance
        Among the cease-fires that looked alike.
    low, high
        5th and 95th percentile over what is not known of the parties.
    anyhow
        The chance among all that were in force on that day, whatever they looked like.
    """

    days: int
    chance: float
    low: float
    high: float
    anyhow: float


@dataclass(frozen=True)
class Standing:
    """What simulated cease-fires say of one after some days.

    Parameters
    ----------
    day
        Days since it began.
    alike, of
        Simulated cease-fires that looked alike, and all that were in force on that day.
    held
        Chances for horizons that are still to come; empty where fewer than `LEAST` looked alike.
    """

    day: int
    alike: int
    of: int
    held: Sequence[Held]


def standing(observed: Floats, simulated: Floats, lasted: Floats, draws: Ints) -> Standing:
    """Select the simulated cease-fires that look alike, and count how long they held.

    Parameters
    ----------
    observed, simulated
        (days,) and (n, days): levels of violence by day (`measures.levels`).
    lasted, draws
        (n,): days that each held, and the draw of the posterior that it belongs to.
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
    """What is compared: roots of the mean levels in the first and in the second half of the days so far."""
    middle = levels.shape[-1] // 2
    halves = levels[..., :middle].mean(axis=-1), levels[..., middle:].mean(axis=-1)
    return np.sqrt(np.stack(halves, axis=-1))


def _range(chance: float, lasting: NDArray[np.bool_], draws: Ints) -> tuple[float, float]:
    """5th and 95th percentile of the chance over draws of the posterior.

    The few cease-fires of a draw do not give its chance, but those of all draws how much chances differ: they follow a
    beta distribution.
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


# -- Simulated cease-fires as a counter of events would have written them down ---------------------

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
"""The line before the cease-fire: nothing holds anybody back, and there is nothing that could end."""
SETTLED = 60
"""Days after which violence without a truce is at its usual level."""
BEGINNINGS = {int(Event.VIOLATION_BEGINS), int(Event.VIOLATION_ESCALATES)}
CHANGES = BEGINNINGS | {int(Event.VIOLATION_ENDS), int(Event.HALTED)}

type Written = tuple[Ints, Ints, Ints, Ints]
"""Day, kind, place and number of violations."""


class Batch(NamedTuple):
    """Cease-fires to be simulated at one draw of the posterior, and the days that are counted before and since."""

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
    """A cease-fire that was in force on the last day counted: the days that it held, infinite for a year or more."""

    tally: Tally
    lasted: float
    batch: int


def scenarios(batch: Batch) -> tuple[Scenario, Scenario]:
    """The cease-fire, and the same line before it; the draw leaves alone what the user's scenario and settings set."""
    chosen = expanded(read_patch(batch.scenario)[1]) | expanded(batch.settings)
    settings = {**batch.settings, **{key: value for key, value in batch.draw.items() if key not in chosen}}
    under = resolve(batch.framework, batch.scenario, settings, YEAR)
    needed = min(YEAR, SETTLED + batch.before * len(batch.replications))
    return under, without_response(resolve(batch.framework, batch.scenario, settings | NO_TRUCE, needed))


def simulate(batch: Batch) -> list[SimulatedCeasefire]:
    """Simulate a batch, and keep the cease-fires that outlast the days counted.

    Raises
    ------
    BadInput
        For a framework without monitors, under which nothing is recorded.
    """
    under, without = scenarios(batch)
    rng = np.random.default_rng([batch.seed, batch.number])
    outcomes = simulate_many(under, batch.seed, batch.replications)
    former, ceasefires = _former(without, batch, rng), []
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


def _former(without: Scenario, batch: Batch, rng: np.random.Generator) -> Iterator[Written]:
    """Stretches of the line before the cease-fire, their days counted back from -1."""
    for replication in batch.replications:
        days = without.world.horizon // DAY
        day, *others = written(run(without, batch.seed, replication)[0], without, days, rng)
        if not len(day):
            allowed = (
                "one with monitors, since the model counts what they record (observe-only: monitors alone)"
            )
            raise BadInput("framework", without.framework.name, allowed)
        for end in range(SETTLED + batch.before, days + 1, batch.before):
            inside = (day >= end - batch.before) & (day < end)
            kind, place, number = (column[inside] for column in others)
            yield day[inside] - end, kind, place, number


def written(rows: Sequence[Row], scenario: Scenario, days: int, rng: np.random.Generator) -> Written:
    """What monitors recorded in the first days of a run.

    The log has the number of a day and what went on in each sector. Each recorded violation is given to something that
    went on, in proportion to what that adds to the count; what is left is unauthorised fire.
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
