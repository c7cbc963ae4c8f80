"""Simulate cease-fires and count their violations in the same form as real event data."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np

from analysis.evidence.measures import KINDS, Ints, Tally
from environment.data.tables import sectors
from environment.engine.compiled_scenario import COUNTED_KM
from environment.errors import BadInput
from environment.log import Event, Row
from environment.parameters import level_names
from environment.rules.draws import DAY
from experiments.compiled import live_run, run, simulate_many
from experiments.settings.combining import merged
from experiments.settings.plain_names import expanded
from experiments.settings.scenario import Scenario, read_patch, resolve, without_response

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
BURN_IN_DAYS = 60
"""Burn-in period in days, after which simulated pre-truce violence has reached its steady level."""
BEGINNINGS = {int(Event.VIOLATION_BEGINS), int(Event.VIOLATION_ESCALATES)}
CHANGES = BEGINNINGS | {int(Event.VIOLATION_ENDS), int(Event.HALTED)}


class Written(NamedTuple):
    """Recorded violations, as four arrays of the same length."""

    day: Ints
    kind: Ints
    place: Ints
    number: Ints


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
    chosen = expanded(merged(read_patch(batch.scenario)[1], batch.settings))
    settings = {**batch.settings, **{key: value for key, value in batch.draw.items() if key not in chosen}}
    under = resolve(batch.framework, batch.scenario, settings, YEAR)
    needed = min(YEAR, BURN_IN_DAYS + batch.before * len(batch.replications))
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
        for end in range(BURN_IN_DAYS + batch.before, days + 1, batch.before):
            inside = (day >= end - batch.before) & (day < end)
            kind, place, number = (column[inside] for column in others)
            yield Written(day[inside] - end, kind, place, number)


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
    return Written(day, kind, place, counts[day, kind, place])
