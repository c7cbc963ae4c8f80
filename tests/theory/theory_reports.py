"""Analytical results on attribution: the posterior after one signal, and the long-run accuracy of findings."""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any

from environment.data import tables
from environment.log import Event
from tests.support.scripted_runs import ONE_TIER
from tests.theory.theory_measures import logs, many, share, solved
from tests.theory.theory_worlds import IN_PLACE, STILL, Found, Oracle, World, ladder, opportunity_rates, tier

SECTORS = tables.sectors()
SANCTIONS = ("sanctions",)


PRIOR, HIT, MISS = 0.3, 0.8, 0.05
PPV = PRIOR * HIT / (PRIOR * HIT + (1 - PRIOR) * MISS)


def signalled(posterior: float) -> World:
    """Return a scenario with one attack whose signal (likelihood ratio 16) leads to the given posterior."""
    accuracy = HIT / (HIT + 3 * MISS)
    odds = posterior / (1 - posterior) * MISS / HIT
    ordered = odds / (1 + odds)
    changes = {
        "base_rate.nothing": 1 - ordered - 0.002,
        "base_rate.russia_ordered": ordered,
        "base_rate.russia_unauthorised": 0.001,
        "base_rate.ukraine": 0.001,
        "verification.quality": (accuracy - 0.25) / 0.75,
        "framework.attribution.posterior_threshold": 0.7,
        "script.level": 5,
        "script.window_hours": 1,
        "scenario.days": 1,
    }
    return World(ONE_TIER, STILL | IN_PLACE | tier(1, "breach", 0, SANCTIONS) | changes)


def first_finding(size: int, off: float) -> Found:
    """Measure the monitors' posterior probability that Russia's leadership ordered the attack."""
    scenario_logs = logs(signalled(PPV * (1 + off)), 30)
    found = [r.y for rows in scenario_logs for r in rows if r.event == Event.VERIFIED and r.y > r.x / 2]
    assert len(found) > 15
    assert max(found) == min(found)
    return Found(found[0], 1e-6)


POSTERIOR = Oracle(
    "T14-posterior",
    "A signal of hit rate .8 and false alarm .05 at base rate .3 leaves a posterior of .8727.",
    PPV,
    first_finding,
    (signalled(PPV),),
)


ACCURACY = 1 - 3 * MISS / 2 / (HIT + MISS)
SUCCESS = HIT + MISS
"""Verification success rate s, chosen with the error rate e so that s (1 - 2e) = 0.8 and 2 s e = 0.05."""
LEDGER: dict[str, Any] = STILL | {
    "base_rate.strength": 10_000,
    "base_rate.nothing": 0.333,
    "base_rate.russia_ordered": 0.333,
    "base_rate.russia_unauthorised": 0.333,
    "base_rate.ukraine": 0.001,
    "false_alarm.hours": 0.1,
    "false_alarm.accusation": 0,
    "scenario.days": 3650,
}


def reported(success: float, accuracy: float, alarms: float, base: float) -> World:
    """Return a scenario with brief violations (`base` per sector-day) and false alarms (`alarms` per sector-year)."""
    changes = {
        "verification.success": success,
        "verification.quality": (accuracy - 0.25) / 0.75,
        "false_alarm.per_year": alarms,
        "rules.russia": "rational",
        "opportunities.russia_per_day": base,
        "halting.by_ukraine": 10,
    }
    clauses = IN_PLACE | tier(1, "breach", 0, SANCTIONS) | {"framework.attribution.posterior_threshold": 0.7}
    return World(
        ONE_TIER,
        LEDGER
        | clauses
        | ladder("gain", 0, 1000, 0, 0, 0)
        | {"reliability": 0, "reliability.ukraine": 0}
        | changes,
    )


ALARMS = 50.0
TRUE = ALARMS / 365 * PRIOR / (1 - PRIOR) * len(SECTORS) / float(opportunity_rates(1.0).sum())
"""Opportunities a day at which 3 in 10 incidents are violations."""


def mixture(off: float) -> World:
    """Return a scenario in which 30% of incidents are real, adjusted to scale false findings by ``1 + off``."""
    wrong = (1 - PPV) * (1 + off)
    pi = solved(lambda x: (1 - x) * MISS / (x * HIT + (1 - x) * MISS) - wrong, 0.0, 0.01, 0.9)
    return reported(SUCCESS, ACCURACY, ALARMS, TRUE * pi / (1 - pi) * (1 - PRIOR) / PRIOR)


def wrong_findings(size: int, off: float) -> Found:
    """Measure the share of confirmed breaches that are false, adjusted for the realised mix of incidents."""
    planned, columns = many(mixture(0.0), size), many(mixture(off), size)
    came = violations_among(planned)
    expected = (1 - came) * MISS / (came * HIT + (1 - came) * MISS)
    found = float(columns["verified"].sum())
    ratio = float(columns["wrong_attributions"].sum()) / found / expected
    return Found(ratio * (1 - PPV), math.sqrt(PPV / (1 - PPV) / found))


def violations_among(columns: Mapping[str, Any]) -> float:
    """Share of violations among the incidents that were looked into."""
    return float(columns["violations_ordered"].sum()) / float(
        (columns["verified"] + columns["dismissed"]).sum()
    )


VAGUE = 0.4


def false_accusations(success: float) -> float:
    """Chance that a false report ends in a finding against Russia."""
    return success * 2 * (1 - VAGUE) / 3


def accused(size: int, off: float) -> Found:
    """Share of false reports that end in a finding against Russia."""
    p = false_accusations(SUCCESS)
    columns = many(reported(SUCCESS * (1 + off), VAGUE, ALARMS, 0.0), size)
    trials = float((columns["verified"] + columns["dismissed"]).sum())
    return share(float(columns["wrong_attributions"].sum()), trials, p)


REPORTS: tuple[Oracle, ...] = (
    POSTERIOR,
    Oracle(
        "T14-PPV",
        "At base rate .3, hit rate .8 and false alarm .05 a share of .1273 of confirmed breaches were none.",
        1 - PPV,
        wrong_findings,
        (mixture(0.0),),
        quick=150,
        full=600,
        sees=0.04,
    ),
    Oracle(
        "T14-false-alarms",
        "A false report ends in an accusation of Russia with chance s x 2e: success times two wrong names.",
        false_accusations(SUCCESS),
        accused,
        (reported(SUCCESS, VAGUE, ALARMS, 0.0),),
        quick=66,
        full=66,
    ),
)
