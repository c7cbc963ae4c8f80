"""Analytical results on races between an attack and the response, and on attacks divided into slices."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from typing import Any

import numpy as np

from environment.data import tables
from environment.frameworks.framework import load_measures
from environment.log import Event
from tests.support.scripted_runs import ONE_TIER
from tests.theory.theory_measures import frequency, logs, solved
from tests.theory.theory_worlds import (
    IN_PLACE,
    STILL,
    Floats,
    Found,
    Oracle,
    World,
    ladder,
    opportunity_rates,
    scripted,
    tier,
)

SANCTIONS, STRIKES = ("sanctions",), ("coordinated_strikes",)
PROMPT: dict[str, Any] = STILL | IN_PLACE
SECTORS = tables.sectors()


def ended(ending: str) -> Callable[[Mapping[str, Any]], Any]:
    """Return a function that marks the runs with the given ending."""
    return lambda columns: np.array(columns["ending"]) == ending


COURSE, ANSWER = 48.0, 24.0


def denial(*measures: str) -> float:
    """Hazard of halting that measures add, per hour at resistance 1."""
    return sum(load_measures()[m].denial.value for m in measures)


def race(tau: float) -> Callable[[float], World]:
    """Return scenarios, by mean attack duration, in which a response at tau + Exp(24 h) causes war if in time."""

    def at(mean: float) -> World:
        sharing = ("intelligence_sharing",)
        resistance = denial(*sharing) * mean
        changes: dict[str, Any] = {
            "reliability.tier_2": 1,
            "reliability.tier_1": 1,
            "reliability.tier_3": 0,
            "framework.tier_1.decision": "automatic",
            "response.local_minimum_hours": 0,
            "response.local_mean_hours": 0,
            "response.preagreed_mean_hours": ANSWER,
            "war.per_exchange": 1,
            "ladder.expanded_attack.resistance": resistance,
        }
        rungs = tier(1, "breach", 0, sharing, called=["ukraine"]) | tier(
            2, "persist", tau, STRIKES, deadline_hours=600
        )
        rungs |= tier(3, "expanded", 600, SANCTIONS, deadline_hours=601)
        return World("multi-tier", PROMPT | scripted(5, 24) | rungs | changes)

    return at


def in_vain(tau: float) -> Callable[[float], float]:
    """Return the formula for the probability that the attack ends before the response arrives (T17)."""

    def p(mean: float) -> float:
        mu, lam = 1 / mean, 1 / ANSWER
        return 1 - math.exp(-mu * tau) * lam / (lam + mu)

    return p


HELD, FORCE = 72.0, 1.0


def fixed(mean: float) -> World:
    """Return a scenario in which an attack succeeds after 72 hours and forces arrive at 24 h + Exp(mean)."""
    changes = {
        "reliability.tier_1": 1,
        "response.preagreed_mean_hours": mean,
        "endings.collapse_hours": HELD,
        "ladder.expanded_attack.resistance": denial(*STRIKES) / FORCE,
    }
    rung = tier(1, "persist", 24, STRIKES, deadline_hours=72)
    return World(ONE_TIER, PROMPT | scripted(5, 6) | rung | changes)


def too_late(mean: float) -> float:
    """Return the probability that the response arrives too late or fails to halt the attack in time."""
    lam, window = 1 / mean, HELD - 24
    late = math.exp(-lam * window)
    return late + lam / (FORCE - lam) * (late - math.exp(-FORCE * window))


KAPPA, SPAN = 0.01, 72.0


def slice_of(parts: int) -> Callable[[float], World]:
    """Return scenarios in which an attack must survive a constant halting rate for ``72 / parts`` hours."""

    def at(kappa: float) -> World:
        changes = {
            "reliability.tier_1": 1,
            "endings.collapse_hours": SPAN / parts,
            "ladder.expanded_attack.resistance": denial(*STRIKES) / kappa,
        }
        return World(ONE_TIER, PROMPT | scripted(5, 6) | tier(1, "breach", 0, STRIKES) | changes)

    return at


def sliced(parts: int, size: int) -> Oracle:
    return frequency(
        f"T9-slices-{parts}",
        f"1/{parts} of 72 hours survives a constant hazard with chance e^(-72 kappa/{parts}): slicing is neutral.",
        lambda kappa: math.exp(-kappa * SPAN / parts),
        KAPPA,
        (1e-4, 0.2),
        slice_of(parts),
        ended("collapse"),
        full=size,
    )


AGAINST_TIME = (
    frequency(
        "T17-24h",
        "The fait accompli is complete before a response at 24 h + Exp(24 h) with chance .5956.",
        in_vain(24),
        COURSE,
        (5, 500),
        race(24),
        lambda c: np.array(c["ending"]) != "direct_war",
        full=110_000,
    ),
    frequency(
        "T17-72h",
        "The fait accompli is complete before a response at 72 h + Exp(24 h) with chance .8512.",
        in_vain(72),
        COURSE,
        (5, 500),
        race(72),
        lambda c: np.array(c["ending"]) != "direct_war",
        full=60_000,
    ),
    frequency(
        "T17-fixed",
        "Ground held at hour 72 is held against a response at 24 h + Exp by the stated convolution of two hazards.",
        too_late,
        ANSWER,
        (5, 500),
        fixed,
        ended("collapse"),
        full=980_000,
        quick=160_000,
        sees=0.05,
    ),
    sliced(1, 170_000),
    sliced(3, 45_000),
)

HAZARD, SLICES = 0.004, 3


def slicing(hazard: float) -> World:
    """Return a scenario in which Russia shells for one day at every opportunity, unless return fire halts it."""
    changes: dict[str, Any] = {
        "rules.russia": "rational",
        "opportunities.russia_per_day": 0.2,
        "halting.by_ukraine": hazard,
        "ladder.sustained_shelling.resistance": 1,
        "scenario.days": 3650,
    }
    return World("none", STILL | ladder("gain", 0, 1, 0, 0, 0) | changes)


def survive(hazard: float, counts: Floats) -> float:
    """Return the expected number of triples of one-day violations in which none is halted."""
    capacity = np.array([s.halting_capacity for s in SECTORS])
    return float(counts @ np.exp(-hazard * capacity * 24 * SLICES))


def threes(size: int, hazard: float) -> tuple[Floats, int]:
    """Count the triples of successive violations in each sector, and those in which none was halted."""
    counts, unhalted = np.zeros(len(SECTORS)), 0
    for rows in logs(slicing(hazard), size):
        for sector in range(len(SECTORS)):
            ends = [r for r in rows if r.sector == sector and r.event in (Event.VIOLATION_ENDS, Event.HALTED)]
            assert all(r.x == 24.0 for r in ends if r.event == Event.VIOLATION_ENDS)
            whole = np.array([r.event == Event.VIOLATION_ENDS for r in ends])
            number = len(whole) // SLICES
            counts[sector] += number
            unhalted += int(whole[: number * SLICES].reshape(number, SLICES).all(axis=1).sum())
    return counts, unhalted


def salami(size: int, off: float) -> Found:
    """Measure the survival of three one-day violations relative to that of one three-day violation."""
    hazard = HAZARD
    if off:
        equal = np.array([min(0.2, rate) for rate in opportunity_rates(0.2)])
        hazard = solved(lambda h: survive(h, equal) / survive(HAZARD, equal), 1 + off, 1e-4, 0.02)
    counts, unhalted = threes(size, hazard)
    expected = survive(HAZARD, counts)
    return Found(unhalted / expected, math.sqrt((1 - expected / counts.sum()) / expected))


SALAMI = Oracle(
    "T9-three-slices",
    "Three slices of a day survive a constant hazard as often as one attack of three days: exp(-3 x 24 h x eta).",
    1.0,
    salami,
    (slicing(HAZARD),),
    quick=2,
    full=30,
    sees=0.08,
)

RACES: tuple[Oracle, ...] = (*AGAINST_TIME, SALAMI)
