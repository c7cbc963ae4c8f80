"""Analytical results on whether partners respond: independent steps, quorums, correlated resolve and fatigue."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from typing import Any

import numpy as np
from scipy import stats

from environment.data import tables
from environment.rules.draws import COMMITMENT, OPPORTUNITY, address, uniforms
from tests.support.scripted_runs import ONE_TIER
from tests.theory.theory_measures import bracket, frequency, logistic, many, solved
from tests.theory.theory_worlds import (
    IN_PLACE,
    NEVER,
    SEED,
    STILL,
    Floats,
    Found,
    Oracle,
    World,
    ladder,
    scripted,
    tier,
)

SANCTIONS = ("sanctions",)
PROMPT: dict[str, Any] = STILL | IN_PLACE
DAYS_IN_MONTH = 30.4375


def delivered(columns: Mapping[str, Any]) -> Any:
    """Whether the tier was delivered, by run."""
    return columns["tier_1_delivered"] > 0


D, V = 0.9, 0.8
SINGLES = tuple(s.iso3 for s in tables.states() if s.group == "coalition" and s.weight == 1)
"""States of equal weight, so that a quorum is a binomial tail."""


def links(r: float) -> World:
    changes = {"verification.success": V, "reliability.tier_1": r} | ladder("detectability", D, D, D, D, D)
    return World(ONE_TIER, PROMPT | scripted(2, 1) | tier(1, "breach", 0, SANCTIONS) | changes)


def quorum(r: float) -> World:
    """A third of a dozen equal states must commit."""
    how = {"called": list(SINGLES), "decision": "quorum", "quorum": 1 / 3, "required_strength": 1 / 3}
    changes = tier(1, "breach", 0, SANCTIONS, **how) | {"reliability.tier_1": r}
    return World(ONE_TIER, PROMPT | scripted(5, 1) | changes)


def quorum_of(k: int) -> Callable[[float], float]:
    return lambda r: float(stats.binom.sf(k - 1, len(SINGLES), r))


COALITION = [s for s in tables.states() if s.group == "coalition"]
WEIGHTS = np.array([s.weight for s in COALITION])
LEAST, MEAN, DUE, NEEDED, WILL, WARINESS = 2.0, 10.0, 18.0, 0.25, 2.5, 0.5


def coalition(r: float) -> World:
    """Return a scenario in which all 35 states decide independently and arrive after random delays."""
    how = {"called": ["coalition"], "required_strength": NEEDED, "deadline_hours": DUE}
    changes: dict[str, Any] = {
        "reliability.tier_1": r,
        "cohesion.will": WILL,
        "cohesion.exposure": WARINESS,
        "response.preagreed_minimum_hours": LEAST,
        "response.preagreed_mean_hours": MEAN,
    }
    return World(ONE_TIER, PROMPT | scripted(5, 1) | tier(1, "breach", 0, SANCTIONS, **how) | changes)


def chances(r: float) -> Floats:
    """Return each state's probability of responding in the reference case."""
    will = np.array([s.will for s in COALITION])
    wary = np.array([s.exposure for s in COALITION])
    about = [x - WEIGHTS @ x / WEIGHTS.sum() for x in (will, wary)]
    found: Floats = logistic(math.log(r / (1 - r)) + WILL * about[0] - WARINESS * about[1])
    return found


def convolved(r: float) -> float:
    """Chance that a quarter of the called weight is there by the deadline, by convolution."""
    in_time = 1 - math.exp(-(DUE - LEAST) / MEAN)
    weight = np.array([1.0])
    for w, p in zip(WEIGHTS, chances(r) * in_time, strict=True):
        step = np.zeros(w + 1)
        step[0], step[w] = 1 - p, p
        weight = np.convolve(weight, step)
    return float(weight[np.arange(len(weight)) >= NEEDED * WEIGHTS.sum() - 1e-9].sum())


OPEN = (1e-3, 1 - 1e-3)
T13 = (
    frequency(
        "T1d-realised",
        "Detection in a day, one verification and one promise are independent links: d v r = .9 x .8 x .7 = .504.",
        lambda r: D * V * r,
        0.7,
        OPEN,
        links,
        delivered,
        full=160_000,
    ),
    *(
        frequency(
            f"T13-quorum-{r:.2f}",
            f"Four of twelve equal states commit with the binomial tail at r = {r:.3g}.",
            quorum_of(4),
            r,
            OPEN,
            quorum,
            delivered,
            full=size,
            quick=size // 4,
            sees=0.04,
        )
        for r, size in ((0.22, 480_000), (1 / 3, 110_000), (0.5, 20_000))
    ),
    frequency(
        "T13-R_k",
        "A quarter of the 35's weight arrives in time as often as the convolution of their chances says.",
        convolved,
        0.41,
        OPEN,
        coalition,
        lambda c: c["deadlines_met"] > 0,
        full=160_000,
        quick=40_000,
        sees=0.04,
    ),
)


COMMON, SPREAD, SWAY, RELIABLE = 0.4, 0.5, 2.5, 0.5
NODES, NODE_WEIGHTS = np.polynomial.hermite_e.hermegauss(40)
NODE_WEIGHTS = NODE_WEIGHTS / NODE_WEIGHTS.sum()


def swayed(spread: float) -> World:
    """Return a scenario in which twelve equal states decide after partly correlated shocks to their resolve."""
    how = {"called": list(SINGLES), "required_strength": 1 / len(SINGLES)}
    changes: dict[str, Any] = {
        "reliability.tier_1": RELIABLE,
        "cohesion.will": SWAY,
        "cohesion.will_spread": spread,
        "cohesion.will_common": COMMON,
        "cohesion.will_persistence": 0,
        "framework.entry.condition": "signature",
        "framework.entry.days": 7,
    }
    return World(ONE_TIER, PROMPT | scripted(5, 8) | tier(1, "breach", 0, SANCTIONS, **how) | changes)


def spread_of_commitments(spread: float) -> float:
    """Return the variance of the number of responding states, including the covariance from the common shock."""
    table = {s.iso3: s.will for s in COALITION}
    centre = sum(s.weight * s.will for s in COALITION) / WEIGHTS.sum()
    base = math.log(RELIABLE / (1 - RELIABLE)) + SWAY * (np.array([table[i] for i in SINGLES]) - centre)
    own = math.sqrt(1 - COMMON) * spread * NODES
    shared = math.sqrt(COMMON) * spread * NODES
    given = logistic(base[:, None, None] + SWAY * (shared[None, :, None] + own[None, None, :])) @ NODE_WEIGHTS
    p = given @ NODE_WEIGHTS
    together = (given * NODE_WEIGHTS) @ given.T - np.outer(p, p)
    return float((p * (1 - p)).sum() + together.sum() - np.trace(together))


def commitments_vary(size: int, off: float) -> Found:
    theory = spread_of_commitments(SPREAD)
    spread = solved(spread_of_commitments, theory * (1 + off), 0.01, 2.0) if off else SPREAD
    columns = many(swayed(spread), size)
    number = columns["response_strength"] * len(SINGLES)
    variance = float(number.var())
    kurtosis = float(((number - number.mean()) ** 4).mean()) / variance**2
    return Found(variance, math.sqrt((kurtosis - 1) / size))


TIRING, CEILING, HEAVY, FRESH, CROSSED = 0.1, 10.0, 5.0, 0.9, 0.5


def tired(per_month: float) -> World:
    """Return a scenario in which one state is asked at a random hour of the year and fatigue grows with time."""
    changes: dict[str, Any] = {
        "reliability.tier_1": FRESH,
        "cohesion.fatigue": HEAVY,
        "cohesion.fatigue_per_month": per_month,
        "cohesion.fatigue_ceiling": CEILING,
        "cohesion.fatigue_in_quiet": 1.0,
    }
    world = PROMPT | scripted(5, 366) | {"script.window_hours": 8760}
    return World(ONE_TIER, world | tier(1, "breach", 0, SANCTIONS) | changes)


def crossing_hour(p: Any) -> Any:
    """Return the hour at which fatigue has reduced the probability of responding to `p`."""
    drop = math.log(FRESH / (1 - FRESH)) - np.log(p / (1 - p))
    months = -CEILING / TIRING * np.log1p(-drop / HEAVY / CEILING)
    return months * DAYS_IN_MONTH * 24


def crosses(size: int, off: float) -> Found:
    """Measure when the probability of responding falls to one half, from each run's random number and decision."""
    columns = many(tired(TIRING / (1 + off)), size)
    ratios = np.zeros(size)
    for n in range(size):
        when, where = uniforms(SEED, 0, n, OPPORTUNITY, 128, 0)
        sector = min(int(where * len(tables.sectors())), len(tables.sectors()) - 1)
        u, _ = uniforms(SEED, 0, n, COMMITMENT, 0, address(3, sector * 8))
        ratios[n] = int(when * 8760) / crossing_hour(u)
    assert (columns["tier_1_called"] > 0).all()
    sound = ratios > 0  # a draw above what it was when fresh is refused at any hour
    found = bracket(ratios[sound], (columns["tier_1_delivered"] > 0)[sound])
    return Found(found.value * float(crossing_hour(CROSSED)), found.error)


SATURATED, WEARY = 0.8, 0.3


def simultaneous(r: float) -> World:
    """Return a scenario with repeated breaches in ten sectors, in which each response adds fatigue."""
    changes: dict[str, Any] = {
        "rules.russia": "rational",
        "opportunities.russia_per_day": 0.2,
        "scenario.days": 10,
        "reliability.tier_1": r,
        "cohesion.fatigue": 1.0,
        "cohesion.fatigue_per_delivery": WEARY,
        "cohesion.fatigue_half_life_days": NEVER,
    }
    gains = ladder("gain", 0, 1000, 0, 0, 0)
    return World(ONE_TIER, PROMPT | tier(1, "breach", 0, SANCTIONS) | gains | changes)


def answered_of(calls: int, r: float) -> Floats:
    """Return the expected number of responses to 0, 1, ... requests, if each lowers the log-odds by `WEARY`."""
    p = logistic(math.log(r / (1 - r)) - WEARY * np.arange(calls + 1))
    state = np.zeros(calls + 1)
    state[0] = 1
    found = [0.0]
    for _ in range(calls):
        state = state * (1 - p) + np.concatenate(([0.0], (state * p)[:-1]))
        found.append(float(state @ np.arange(calls + 1)))
    return np.array(found)


def exhausts(size: int, off: float) -> Found:
    """Measure the ratio of simulated to expected responses, given the number of requests."""
    plain = many(simultaneous(SATURATED), size)
    calls = plain["tier_1_called"]
    expected = float(answered_of(int(calls.max()), SATURATED)[calls].sum())

    def told(r: float) -> float:
        return float(answered_of(int(calls.max()), r)[calls].sum()) / expected

    columns = many(simultaneous(solved(told, 1 + off, 0.3, 0.99)), size) if off else plain
    answers = columns["tier_1_delivered"]
    return Found(
        float(answers.sum()) / expected, float(plain["tier_1_delivered"].std()) * math.sqrt(size) / expected
    )


TOGETHER = (
    Oracle(
        "T13-common-will",
        "Will that moves together adds the covariance of the states' chances to the variance of commitments.",
        spread_of_commitments(SPREAD),
        commitments_vary,
        (swayed(SPREAD),),
        quick=100_000,
        full=330_000,
        sees=0.05,
    ),
    Oracle(
        "T13-fatigue",
        "Fatigue of time brings the chance of honouring from .9 to .5 at the hour at which its log-odds is spent.",
        float(crossing_hour(CROSSED)),
        crosses,
        (tired(TIRING),),
        quick=3_000,
        full=12_000,
    ),
    Oracle(
        "Kleiman-Kilmer",
        "Many cases exhaust a responder: each answer lowers the log-odds of the next by the stated fatigue.",
        1.0,
        exhausts,
        (simultaneous(SATURATED),),
        quick=16_000,
        full=16_000,
    ),
)

COHESION: tuple[Oracle, ...] = (*T13, *TOGETHER)
