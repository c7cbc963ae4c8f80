"""Deterministic thresholds at which punishment and the escalation ladder deter a rational violator."""

from __future__ import annotations

from typing import Any

from environment.frameworks.framework import load_measures
from tests.support.scripted_runs import ONE_TIER
from tests.theory.theory_measures import threshold
from tests.theory.theory_worlds import BUSY, IN_PLACE, STILL, Oracle, World, ladder, tier, worth_of

HOUR, DAY_HOURS = 3_600_000, 24.0
M = worth_of(BUSY)
"""Value of the opportunity whose decision is looked at."""
CALCULATING: dict[str, Any] = (
    STILL | IN_PLACE | {"rules.russia": "rational", "opportunities.russia_per_day": 0.2, "scenario.days": 90}
)
"""A rational violator who plans a day and meets opportunities of one known value in each sector."""


def punishment(*measures: str) -> float:
    """Cost to the violator of some measures."""
    return float(sum(load_measures()[name].punishment.value for name in measures))


STRIKES, SANCTIONS = ("coordinated_strikes",), ("sanctions",)
PERSIST_24 = tier(1, "persist", 24, STRIKES)
BREACH_24 = tier(1, "breach", 24, SANCTIONS)
ONLY_THE_TOP = ladder("loss", 1, 1, 1, 1, 0) | ladder("resistance", 0.05, 0.05, 0.05, 0.05, 0.05)
"""Settings under which only a major attack pays, and a military response is certain to halt it."""
ALONE = {"opportunities.first_sector": BUSY + 1, "opportunities.sectors": 1}
"""Settings that allow opportunities in only one sector, so that no other attack ends the run first."""


def denied(gain: float, peace: float = 0.0) -> World:
    """Return a scenario in which Russia receives `gain` only if no response arrives, and forgoes `peace`."""
    more = {"planning.tail_hours": 24, "endings.collapse_hours": 48, "payoff.collapse": gain / M}
    worth = ladder("forgone", 0, 0, 0, 0, 1) | {"payoff.peace_russia": peace}
    return World(ONE_TIER, CALCULATING | ALONE | PERSIST_24 | ONLY_THE_TOP | worth | more)


def kept(gain: float, **others: Any) -> World:
    """Return a scenario in which a day of shelling yields `gain` whether or not a response follows."""
    return World(
        ONE_TIER, CALCULATING | BREACH_24 | ladder("gain", 0, gain / M / DAY_HOURS, 0, 0, 0) | others
    )


COST_1A, COST_1B = punishment(*STRIKES), punishment(*SANCTIONS)
D, V = 0.9, 0.8
CONFIRMED = 1 - (1 - D) ** V
"""Russia's believed probability of confirmation within a day; the simulated one is D x V (T1d-realised)."""

T1 = (
    threshold(
        "T1a",
        "Where a response denies the gain, Russia violates iff p < g/(g+c): .4 at g:c = 2:3.",
        0.4,
        "reliability.tier_1",
        lambda p: denied(COST_1A * p / (1 - p)),
    ),
    threshold(
        "T1b",
        "Where the gain is kept, Russia violates iff p < g/c: .667 at g:c = 2:3.",
        2 / 3,
        "reliability.tier_1",
        lambda p: kept(COST_1B * p),
    ),
    threshold(
        "T1c",
        "Where compliance is worth s, Russia violates iff p < (g-s)/(g+c): .3 at g:c:s = 2:3:.5.",
        0.3,
        "reliability.tier_1",
        lambda p: denied(COST_1A * 2 / 3, peace=COST_1A * 2 / 3 - p * COST_1A * 5 / 3),
    ),
    threshold(
        "T1d-believed",
        "With detection d a day and verification v Russia violates iff m g T > (1-(1-d)^v) r C.",
        0.7,
        "reliability.tier_1",
        lambda r: kept(
            COST_1B * CONFIRMED * r,
            **{"ladder.sustained_shelling.detectability": D, "verification.success": V},
        ),
    ),
)


Q, C, W = (0.1, 0.2, 0.3), (1.0, 2.0, 4.0), 5.0
RUNGS = (
    ("military_support",),
    ("reassurance_force_land",),
    ("reassurance_force_land", "military_support", "reassurance_force_air"),
)
UNIT = punishment(*RUNGS[0]) / C[0]
"""The model's utility that corresponds to one unit in the textbook example."""
RUNG_HOURS = 48


def climbing(worth: float, first: int = 1) -> World:
    """Return a scenario with three successive tiers, of which those before `first` never respond."""
    assert [punishment(*rung) for rung in RUNGS] == [UNIT * c for c in C]
    rungs: dict[str, Any] = {}
    for k, q in enumerate(Q, 1):
        hour = k * RUNG_HOURS
        rungs |= tier(k, "persist", hour, RUNGS[k - 1], deadline_hours=hour)
        rungs |= {f"reliability.tier_{k}": q if k >= first else 0.0}
    more: dict[str, Any] = {"planning.tail_hours": RUNG_HOURS, "planning.last_review_hours": 3 * RUNG_HOURS}
    more |= ladder("forgone", 0, 0, 0, 0, 1) | {"payoff.collapse": worth * UNIT / M}
    more |= {"endings.collapse_hours": 4 * RUNG_HOURS}
    return World("multi-tier", CALCULATING | ALONE | rungs | ONLY_THE_TOP | more)


def value_at(rung: int, worth: float) -> float:
    """Return the theoretical value V_k of escalating from a rung (1 to 3) onwards."""
    value = worth
    for q, c in list(zip(Q, C, strict=True))[::-1][: 4 - rung]:
        value = max(0.0, -q * c + (1 - q) * value)
    return value


def worth_for(rung: int, value: float) -> float:
    """Return the final prize at which escalating from a rung onwards has the given value."""
    for q, c in list(zip(Q, C, strict=True))[rung - 1 :]:
        value = (value + q * c) / (1 - q)
    return value


def rung(k: int) -> Oracle:
    """Return a check of V_k, measured as the value of peace at which Russia just complies."""
    value = value_at(k, W)
    return threshold(
        f"T2-V{k}",
        f"Climbing from rung {k} on is worth {value:.4g} at q=(.1,.2,.3), c=(1,2,4), W=5.",
        UNIT * value,
        "payoff.peace_russia",
        lambda found: climbing(worth_for(k, found / UNIT), first=k),
        high=10.0,
    )


def first_rung(odds: float) -> World:
    """A world in which this probability at the first rung just deters."""
    worth = worth_for(2, odds * C[0] / (1 - odds))
    return climbing(worth)


V2 = value_at(2, W)
T2 = (
    rung(3),
    rung(2),
    rung(1),
    threshold(
        "T2-q1",
        "The first rung by itself deters from q1* = V2/(c1+V2) = .590 on.",
        V2 / (C[0] + V2),
        "reliability.tier_1",
        first_rung,
    ),
)

THRESHOLDS: tuple[Oracle, ...] = (*T1, *T2)
