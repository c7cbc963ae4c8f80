"""Analytical results on the rates of opportunities, unauthorised fire and endings, and on logit choices."""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any

import numpy as np

from environment.data import tables
from tests.theory.theory_measures import frequency, logistic, many, moment, share, solved
from tests.theory.theory_worlds import (
    IN_PLACE,
    STILL,
    Found,
    Oracle,
    World,
    ladder,
    opportunity_rates,
    scripted,
)

SECTORS = tables.sectors()


BASE, FLOOR, RESTED, RECOVERY, YEARS = 0.06, 0.3, 0.2, 400.0, 1500


def recovering(off: float) -> World:
    """Opportunities while readiness recovers day by day."""
    changes = {
        "opportunities.russia_per_day": BASE * (1 + off),
        "opportunities.floor": FLOOR,
        "readiness.initial": RESTED,
        "readiness.recovery_days": RECOVERY,
        "scenario.days": YEARS,
    }
    return World("none", STILL | changes)


def expected_opportunities() -> float:
    readiness = 1 - (1 - RESTED) * 2.0 ** (-np.arange(YEARS) / RECOVERY)
    return float((FLOOR + (1 - FLOOR) * readiness).sum() * opportunity_rates(BASE).sum())


FIRE, HELD, FADING = (9.0, 6.5), 0.8, 30.0


def restrained(off: float) -> World:
    """Background fire of both sides after a truce whose restraint fades."""
    changes = {
        "background.russia_per_day": FIRE[0] * (1 + off),
        "background.ukraine_per_day": FIRE[1] * (1 + off),
        "truce.restraint": HELD,
        "truce.restraint_half_life_days": FADING,
        "framework.breach.materiality": 1.0,
        "scenario.days": 100,
    }
    return World("none", STILL | changes)


def expected_fire() -> float:
    per_day = sum(FIRE) * sum(s.background_share for s in SECTORS)
    return float(per_day * (1 - HELD * 2.0 ** (-np.arange(100) / FADING)).sum())


def events(columns: Mapping[str, Any]) -> Any:
    return columns["unauthorised_russia"] + columns["unauthorised_ukraine"]


def dispersion(size: int, off: float) -> Found:
    """Variance over mean of a day's events, about their known mean."""
    mean = sum(FIRE) * sum(s.background_share for s in SECTORS)
    columns = many(restrained(0.0).but({"truce.restraint": 0, "scenario.days": 1}), size)
    number = np.array(events(columns), float)
    return Found(float(((number - mean) ** 2).mean()) / mean, math.sqrt((2 + 1 / mean) / size))


ARRIVALS = (
    moment(
        "thinning",
        "Opportunities come at base x salience x sqrt(force) x (floor + (1-floor) readiness), day by day.",
        expected_opportunities(),
        recovering,
        lambda c: float(c["opportunities"].mean()),
        lambda size: 1 / math.sqrt(size * expected_opportunities()),
        full=220,
    ),
    moment(
        "background",
        "Unauthorised events add up to base x share x (1 - restraint), the restraint fading by its half-life.",
        expected_fire(),
        restrained,
        lambda c: float(events(c).mean()),
        lambda size: 1 / math.sqrt(size * expected_fire()),
        full=300,
    ),
    Oracle(
        "background-Poisson",
        "A day's unauthorised events have the variance of a Poisson count: their mean.",
        1.0,
        dispersion,
        (restrained(0.0),),
        quick=100_000,
        full=340_000,
        sees=0.05,
        planted=False,
    ),
)


WAR, COLLAPSE_HOURS, HALTING, DENIED, RESISTANCE, TRUCE_DAYS = 0.2, 1.0, 0.7, 0.1, 1.0, 14.0


def hazards(scale: float = 1.0) -> tuple[float, float]:
    """Return the daily hazards of collapse and direct war when attacks meet a tripwire force."""
    attacks = opportunity_rates(0.02 * scale)
    eta = (HALTING * np.array([s.halting_capacity for s in SECTORS]) + DENIED) / RESISTANCE
    return float((attacks * (1 - WAR) * np.exp(-eta * COLLAPSE_HOURS)).sum()), float(attacks.sum() * WAR)


def attacked(base: float, war: float = WAR) -> World:
    """Return a scenario in which every opportunity leads to a major attack on a tripwire force."""
    changes: dict[str, Any] = {
        "rules.russia": "rational",
        "opportunities.russia_per_day": base,
        "reliability": 0,
        "reliability.ukraine": 0,
        "war.per_exchange": war,
        "tripwire.war_weight": 1,
        "tripwire.denial": DENIED,
        "halting.by_ukraine": HALTING,
        "endings.collapse_hours": COLLAPSE_HOURS,
        "scenario.days": 90,
    }
    tough = ladder("resistance", 1, 1, 1, 1, RESISTANCE)
    return World("forward-tripwire", STILL | IN_PLACE | ladder("gain", 0, 0, 0, 0, 1000) | tough | changes)


FOURTEEN = 0.02 / (sum(hazards()) * TRUCE_DAYS)
"""Opportunities a day at which the truce ends at 1/14 a day."""
TOTAL = sum(hazards(FOURTEEN / 0.02))
MEDIAN = TRUCE_DAYS * math.log(2)


def begun(columns: Mapping[str, Any]) -> Any:
    """Return each run's days until the start of the attack that ended the cease-fire, or until the horizon."""
    return columns["days_survived"] - np.where(
        np.array(columns["ending"]) == "collapse", COLLAPSE_HOURS / 24, 0
    )


def rate_of_endings(columns: Mapping[str, Any]) -> float:
    return float((np.array(columns["ending"]) != "survived").sum() / begun(columns).sum())


def first_ending(size: int, off: float) -> Found:
    """Share of direct war among the endings."""
    p = hazards()[1] / sum(hazards())
    war = WAR
    if off:
        collapse = hazards()[0] / (1 - WAR)
        attacks = hazards()[1] / WAR
        war = solved(lambda w: attacks * w / (attacks * w + collapse * (1 - w)), p * (1 + off), 0.01, 0.9)
    ending = np.array(many(attacked(FOURTEEN, war), size)["ending"])
    over = ending != "survived"
    return share(float((ending == "direct_war").sum()), float(over.sum()), p)


ENDINGS = (
    moment(
        "T15-rate",
        "Survival is exponential at the sum of both endings' hazards: endings per day at risk are 1/14.",
        TOTAL,
        lambda off: attacked(FOURTEEN * (1 + off)),
        rate_of_endings,
        lambda size: 1 / math.sqrt(size * -math.expm1(-90 * TOTAL)),
        full=165_000,
        quick=42_000,
        sees=0.04,
    ),
    moment(
        "T15-truce",
        "A truce that ends at 1/14 a day lasts 14 (1 - e^(-90/14)) days in the mean within 90.",
        -math.expm1(-90 * TOTAL) / TOTAL,
        lambda off: attacked(FOURTEEN / (1 + off * 1.011)),  # 1.011: what the horizon takes of the mean
        lambda c: float(begun(c).mean()),
        lambda size: 1 / math.sqrt(size),
        full=165_000,
        quick=42_000,
        sees=0.04,
    ),
    frequency(
        "T15-median",
        "As many truces last 14 ln 2 days as do not: the exponential's median.",
        lambda base: math.exp(-MEDIAN * TOTAL * base / FOURTEEN),
        FOURTEEN,
        (0.2 * FOURTEEN, 3 * FOURTEEN),
        attacked,
        lambda c: begun(c) > MEDIAN,
        full=165_000,
        quick=42_000,
        sees=0.04,
    ),
    Oracle(
        "T15-shares",
        "Competing endings come first in the ratio of their hazards: h_w/(h_w+h_c).",
        hazards()[1] / sum(hazards()),
        first_ending,
        (attacked(FOURTEEN),),
        quick=75_000,
        full=310_000,
        sees=0.04,
    ),
)


LOSSES = (0.05, 0.02, 0.04, 0.03, 0.06)
PRECISION, RELIEF, STANDING, UKRAINE_PRECISION = 0.5, 3.0, 1.0, 0.8


def tempted(precision: float) -> World:
    """Return a scenario in which Russia chooses by logit and every violation has a known loss."""
    changes = {
        "rules.russia": "quantal",
        "choice.precision_russia": precision,
        "opportunities.russia_per_day": 0.1,
        "scenario.days": 30,
    }
    return World("none", STILL | ladder("loss", *LOSSES) | changes)


def gives_in(precision: float) -> float:
    odds = np.exp(-precision * 24 * np.array(LOSSES)).sum()
    return float(odds / (1 + odds))


def logit_choices(size: int, off: float) -> Found:
    p = gives_in(PRECISION)
    precision = solved(gives_in, p * (1 + off), 0.05, 5.0) if off else PRECISION
    columns = many(tempted(precision), size)
    return share(float(columns["violations_ordered"].sum()), float(columns["opportunities"].sum()), p)


def provoked(relief: float) -> World:
    """One incursion, and Ukraine's one reply to it at the first review."""
    changes = {
        "rules.ukraine": "quantal",
        "choice.precision_ukraine": UKRAINE_PRECISION,
        "reply.relief": relief,
        "reply.standing": STANDING,
        "scenario.days": 1.5,
    }
    return World("observe-only", STILL | scripted(4, 1.5) | changes)


GRAVE = 0.6
CHOICES = (
    Oracle(
        "logit",
        "A quantal violator gives in with chance 1 - 1/(1 + sum exp(lambda V_l)) over five levels.",
        gives_in(PRECISION),
        logit_choices,
        (tempted(PRECISION),),
        quick=3_000,
        full=12_000,
        sees=0.02,
    ),
    frequency(
        "T16-reply",
        "Ukraine replies with chance logit(lambda (relief x severity - standing)); replies beget no replies.",
        lambda relief: float(logistic(UKRAINE_PRECISION * (relief * GRAVE - STANDING))),
        RELIEF,
        (0.1, 30),
        provoked,
        lambda c: c["violations_retaliation"] > 0,
        full=90_000,
    ),
)

RATES: tuple[Oracle, ...] = (*ARRIVALS, *ENDINGS, *CHOICES)
