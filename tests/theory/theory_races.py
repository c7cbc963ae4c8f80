"""Closed forms of races: the fait accompli against the answer to it, and an attack in slices."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from typing import Any

import numpy as np

from environment import tables
from environment.frameworks import load_measures
from environment.log import Event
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
    """Whether a run ended so, by run."""
    return lambda columns: np.array(columns["ending"]) == ending


# -- T17, T9: the race between what is done and what is answered ------------------------------------

COURSE, ANSWER = 48.0, 24.0


def denial(*measures: str) -> float:
    """Hazard of halting that measures add, per hour at resistance 1."""
    return sum(load_measures()[m].denial.value for m in measures)


def race(tau: float) -> Callable[[float], World]:
    """An attack that takes its course at 1/48 h; a kinetic answer at tau + Exp(24 h) is war if it finds it on."""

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
    """T17: the attack has taken its course before the answer comes."""

    def p(mean: float) -> float:
        mu, lam = 1 / mean, 1 / ANSWER
        return 1 - math.exp(-mu * tau) * lam / (lam + mu)

    return p


HELD, FORCE = 72.0, 1.0


def fixed(mean: float) -> World:
    """Ground is held after 72 hours; forces called at 24 h come after Exp(mean) and halt at 1 an hour."""
    changes = {
        "reliability.tier_1": 1,
        "response.preagreed_mean_hours": mean,
        "endings.collapse_hours": HELD,
        "ladder.expanded_attack.resistance": denial(*STRIKES) / FORCE,
    }
    rung = tier(1, "persist", 24, STRIKES, deadline_hours=72)
    return World("article-5", PROMPT | scripted(5, 6) | rung | changes)


def too_late(mean: float) -> float:
    """No answer within the window, or one that did not halt the attack in what was left of it."""
    lam, window = 1 / mean, HELD - 24
    late = math.exp(-lam * window)
    return late + lam / (FORCE - lam) * (late - math.exp(-FORCE * window))


KAPPA, SPAN = 0.01, 72.0


def slice_of(parts: int) -> Callable[[float], World]:
    """An attack of one part of 72 hours, against a force that halts at a constant hazard from the first hour."""

    def at(kappa: float) -> World:
        changes = {
            "reliability.tier_1": 1,
            "endings.collapse_hours": SPAN / parts,
            "ladder.expanded_attack.resistance": denial(*STRIKES) / kappa,
        }
        return World("article-5", PROMPT | scripted(5, 6) | tier(1, "breach", 0, STRIKES) | changes)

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
        "The fait accompli is complete before an answer at 24 h + Exp(24 h) with chance .5956.",
        in_vain(24),
        COURSE,
        (5, 500),
        race(24),
        lambda c: np.array(c["ending"]) != "direct_war",
        full=110_000,
    ),
    frequency(
        "T17-72h",
        "The fait accompli is complete before an answer at 72 h + Exp(24 h) with chance .8512.",
        in_vain(72),
        COURSE,
        (5, 500),
        race(72),
        lambda c: np.array(c["ending"]) != "direct_war",
        full=60_000,
    ),
    frequency(
        "T17-fixed",
        "Ground held at hour 72 is held against an answer at 24 h + Exp by the stated convolution of two hazards.",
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
# -- slices ----------------------------------------------------------------------------------------

HAZARD, SLICES = 0.004, 3


def slicing(hazard: float) -> World:
    """He shells for a day wherever he can and stops; ordinary return fire halts what it can."""
    changes: dict[str, Any] = {
        "rules.russia": "rational",
        "opportunities.russia_per_day": 0.2,
        "halting.by_ukraine": hazard,
        "ladder.sustained_shelling.resistance": 1,
        "scenario.days": 3650,
    }
    return World("none", STILL | ladder("gain", 0, 1, 0, 0, 0) | changes)


def survive(hazard: float, counts: Floats) -> float:
    """Expected number of threes, of so many by sector, that go unhalted from end to end."""
    capacity = np.array([s.halting_capacity for s in SECTORS])
    return float(counts @ np.exp(-hazard * capacity * 24 * SLICES))


def threes(size: int, hazard: float) -> tuple[Floats, int]:
    """How many threes of successive slices there were by sector, and how many were never halted."""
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
    """Threes that survived over those that one attack as long as all three would."""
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
