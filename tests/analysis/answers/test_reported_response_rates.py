"""Reported response rates match what is simulated."""

from __future__ import annotations

import numpy as np
import pytest

from environment.log import FIRST_STATE, Event
from environment.rules.draws import DAY
from environment.rules.slow import motive
from experiments.compiled import run, simulate_many
from experiments.settings.scenario import resolve


def kept(framework, runs=60, **settings):
    found = simulate_many(resolve(framework, settings=settings), 1, range(runs))
    return found["commitments_kept"].sum() / found["commitments_called"].sum()


def test_commitment_counts_match_the_event_log():
    """Without a lead or a quorum every state that is called is asked, and goes if it says yes."""
    scenario = resolve("multi-tier", settings={"framework.tier_3.decision": "each", "violator": "strongly"})
    rows, outcomes = run(scenario, 1, 0)
    ukraine = FIRST_STATE + scenario.world.ukraine_state
    answers = [row.x for row in rows if row.event == Event.RESPONSE_DECIDED and row.actor != ukraine]
    assert 0 < sum(answers) < len(answers)
    assert (outcomes["commitments_kept"], outcomes["commitments_called"]) == (sum(answers), len(answers))


@pytest.mark.slow
def test_partners_respond_less_often_without_a_prior_commitment():
    assert kept("ad-hoc") < 0.7 * kept("multi-tier")
    assert kept("ad-hoc", **{"response.unpromised": 0.0}) > 0.8 * kept("multi-tier")


@pytest.mark.slow
def test_allies_tire_in_a_crisis_and_not_in_quiet():
    def fatigue(**settings):
        scenario = resolve("multi-tier", settings={"cohesion.fatigue_per_delivery": 0.0, **settings})
        rows = [row for replication in range(30) for row in run(scenario, 1, replication)[0]]
        late = [
            row
            for row in rows
            if row.event == Event.RESPONSE_ARRIVED and row.tier == 2 and row.time > 300 * DAY
        ]
        return np.mean([row.x / scenario.world.weight[row.actor - FIRST_STATE] for row in late])

    seldom = {"opportunities.russia_per_day": 0.004, "response.without_us": 1.0}
    often = seldom | {"opportunities.russia_per_day": 0.06, "violator": "hardly"}
    assert fatigue(**often) < fatigue(**seldom)
    assert fatigue(**seldom, **{"cohesion.fatigue_in_quiet": 1.0}) < fatigue(**seldom)


def test_motives_are_log_normal_and_equal_by_default():
    logs = np.log([motive(0.4, u) for u in (np.arange(2000) + 0.5) / 2000])
    assert (logs.mean(), logs.std()) == pytest.approx((0.0, 0.4), abs=0.002)
    assert motive(resolve().world.p.opportunities_motive_spread, 0.99) == 1.0


@pytest.mark.slow
def test_motives_that_differ_make_the_hazard_fall():
    def later_over_earlier(spread):
        settings = {"opportunities.motive_spread": spread, "violator": "strongly"}
        days = simulate_many(resolve("none", settings=settings), 1, range(400))["days_survived"]
        early, late = (days < 120).sum() / np.minimum(days, 120).sum(), (days[days >= 120] < 365).sum()
        return late / (days[days >= 120] - 120).sum() / early

    assert later_over_earlier(0.8) < 0.5 * later_over_earlier(0.0)
