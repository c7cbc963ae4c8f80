"""Deterministic decision thresholds for salami tactics, learning and imperfect attribution."""

from __future__ import annotations

import math

import numpy as np

from environment.data import tables
from environment.log import Event
from tests.support.scripted_runs import ONE_TIER
from tests.theory.theory_measures import bracket, logs, threshold
from tests.theory.theory_thresholds import (
    ALONE,
    BREACH_24,
    CALCULATING,
    COST_1B,
    DAY_HOURS,
    HOUR,
    SANCTIONS,
    M,
    kept,
)
from tests.theory.theory_worlds import BUSY, Found, Oracle, World, ladder, tier


def two_levels(odds: float) -> World:
    """Return a scenario in which Russia is indifferent between incursion and major attack at reliability `odds`.

    Russia plans two days ahead, and the tier is due after the first.
    """
    more = (1 + odds * COST_1B / (2 * DAY_HOURS)) / M
    gains = ladder("gain", 0, 0, 0, 1 / M, more) | {"planning.tail_hours": 24}
    return World(ONE_TIER, CALCULATING | tier(1, "expanded", 24, SANCTIONS) | gains)


def below_materiality(severity: float) -> World:
    """Return a scenario in which shelling is deterred only if its severity makes it a breach."""
    more = {"reliability.tier_1": 1, "ladder.sustained_shelling.severity": severity}
    return kept(0.5 * COST_1B, **more)


T9 = (
    threshold(
        "T9-bunching",
        "Russia stops at an incursion, below the tier's trigger, iff b C > m (g5-g4) T; otherwise it attacks at once.",
        0.6,
        "reliability.tier_1",
        two_levels,
        lambda level: {4: False, 5: True}[level],
    ),
    threshold(
        "T9-materiality",
        "A violation that a certain response deters is ordered once it is below the threshold of a breach.",
        0.2,
        "framework.breach.materiality",
        below_materiality,
        low=0.01,  # at 0 a day without any fire would be a breach
    ),
)


A, B = 3.0, 1.0


def remembering(failures: float) -> World:
    """Return a scenario in which a Beta(3,1) belief stops deterring after exactly `failures` failed responses."""
    critical = A / (A + B + failures)
    more = {"reliability.tier_1": A / (A + B), "beliefs.strength": A + B}
    return kept(COST_1B * critical, **more)


LEARNING = {
    "reliability.tier_1": 0.6,
    "beliefs.strength": 6.0,
    "beliefs.half_life_days": 40.0,
    "opportunities.value_sigma": 0.5,
    "scenario.days": 1000,
}


def learner(off: float) -> World:
    """Return a scenario in which Russia learns from responses and forgets, with gains scaled by ``1 + off``."""
    return kept(COST_1B * 0.6 * M * (1 + off), **LEARNING)


def worth_against_belief(size: int, off: float) -> Found:
    """Measure the ratio of gain to expected punishment at which Russia violates, with beliefs from the log."""
    gain = COST_1B * 0.6
    ratios, ordered = [], []
    for rows in logs(learner(off), size):
        seen: list[tuple[float, bool]] = []
        is_open: set[int] = set()
        for row in rows:
            hour = row.time / HOUR
            if row.event in (Event.TIER_DELIVERED, Event.RESPONSE_FAILED):
                seen.append((hour, row.event == Event.TIER_DELIVERED))
            elif row.event == Event.CASE_OPENED:
                is_open.add(row.sector)
            elif row.event == Event.CASE_CLOSED:
                is_open.discard(row.sector)
            elif row.event == Event.OPPORTUNITY and row.sector not in is_open:
                ratios.append(row.x * gain / (faded_mean(seen, hour) * COST_1B))
                ordered.append(row.level > 0)
    assert len(ratios) > 500 * size
    found = bracket(np.array(ratios), np.array(ordered))
    return Found(1 / found.value, found.error)


def faded_mean(seen: list[tuple[float, bool]], hour: float) -> float:
    """Return the Beta posterior mean (A + k)/(A + B + n), with each observation discounted by its age."""
    prior, strength = 0.6, LEARNING["beliefs.strength"]
    a, b = prior * strength, (1 - prior) * strength
    for when, was_kept in seen:
        weight = 0.5 ** ((hour - when) / 24.0 / LEARNING["beliefs.half_life_days"])
        a, b = (a + weight, b) if was_kept else (a, b + weight)
    return a / (a + b)


T12 = (
    threshold(
        "T12-run",
        "A Beta(3,1) belief ceases to deter at p*=.5 after more than A/p*-A-B = 2 failures: at the third.",
        A / 0.5 - A - B,
        "carried.failed.tier_1",
        remembering,
        high=10.0,
    ),
    Oracle(
        "T12-mean",
        "After k of n responses Russia expects one with probability (A+k)/(A+B+n), with forgetting: m g T/(b C) = 1.",
        1.0,
        worth_against_belief,
        (learner(0.0),),
        quick=1,
        full=3,
    ),
)


BRIEF = 0.2
"""Hourly halting rate, high enough that a violation ends before it can escalate."""
SPENT = -math.expm1(-BRIEF * DAY_HOURS) / BRIEF
"""Expected duration of a violation, in hours, within Russia's one-day planning horizon."""


def seen_unalike(first: float, second: float) -> World:
    """Return a scenario with a certain response and given gains, relative to its cost, from fire and shelling."""
    rate = COST_1B / M / SPENT
    halting = BRIEF / tables.sectors()[BUSY].halting_capacity
    worth = ladder("gain", first * rate, second * rate, 0, 0, 0) | {"halting.by_ukraine": halting}
    alike = ladder("resistance", 1, 1, 1, 1, 1) | {"reliability.tier_1": 1}
    return World(ONE_TIER, CALCULATING | ALONE | BREACH_24 | worth | alike)


def two_deniable(detection: float) -> World:
    """Return a scenario in which Russia is indifferent between fire and shelling at this daily detection rate."""
    return seen_unalike(0.5 + detection, 1.5)


BALIGA = threshold(
    "Baliga-detection",
    "Better detection of minor fire makes Russia choose a more severe level if V1 - d r C < V2 - r C.",
    0.5,
    "ladder.harassing_fire.detectability",
    two_deniable,
    lambda level: {1: False, 2: True}[level],
)

LOOPHOLES: tuple[Oracle, ...] = (*T9, *T12, BALIGA)
