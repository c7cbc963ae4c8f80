"""Compare the violator's beliefs about each tier, and their updating, with closed forms."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Any

import pytest

from agents.leadership import Leadership
from agents.reasoning.choice import deliverable, forget
from agents.reasoning.reliability import tier_probabilities
from environment.frameworks.framework import load_measures
from environment.log import Event
from environment.model import CeasefireModel
from experiments.compose import compose
from experiments.settings.scenario import Scenario, resolve
from tests.support.corrections import EARLIER_STRENGTH
from tests.support.scripted_runs import ONE_TIER, own_parties
from tests.theory.theory_worlds import IN_PLACE, NEVER, ONE_CHOICE, STILL, situation, tier

HOUR = 3_600_000


def test_r21_forgetting_matches_a_hand_calculation():
    assert forget(10.0, 4.0, 30.0, 30.0) == pytest.approx(7.0)
    assert forget(10.0, 4.0, 30.0, 60.0) == pytest.approx(5.5)
    assert forget(10.0, 4.0, math.inf, 1e9) == 10.0


@pytest.mark.slow
def test_belief_is_scaled_by_what_is_deployed():
    assert deliverable(0.6, 0.2, 0.8) == pytest.approx(0.15)
    assert deliverable(0.6, 0.9, 0.8) == pytest.approx(0.675), (
        "a United States that commits itself is believed"
    )
    assert deliverable(0.9, 0.9, 0.5) == 1.0
    assert deliverable(0.6, 0.0, 0.0) == 0.0


def scripted(folder: Path, reliability: float, framework: str = ONE_TIER, **changes: Any) -> Scenario:
    """Return a scenario in which Russia attacks regardless of its beliefs and tier 1 has the given reliability."""
    plain = STILL | IN_PLACE | tier(1, "breach", 0, ("sanctions",))
    plain |= {"rules.russia": f"{own_parties(folder, 5, 2)}:Striker", "opportunities.russia_per_day": 0.1}
    return resolve(framework, settings=plain | {"reliability": reliability} | changes, days=365)


def observations(run: CeasefireModel, number: int = 1) -> list[tuple[float, bool]]:
    """Return (hour, delivered in time) for every resolved call of a tier, read from the log."""
    failed: set[int] = set()
    found = []
    for row in run.log:
        if row.tier != number:
            continue
        if row.event == Event.RESPONSE_FAILED:
            failed.add(row.case)
            found.append((row.time / HOUR, False))
        elif row.event == Event.TIER_CALLED_AGAIN:
            failed.remove(row.case)
        elif row.event == Event.TIER_DELIVERED and row.case not in failed:
            found.append((row.time / HOUR, True))
    return found


def russia(run: CeasefireModel) -> Leadership:
    party = run.parties.leaderships[0]
    return getattr(party, "party", party)


def by_closed_form(
    prior: float, strength: float, half_life: float, seen: list[tuple[float, bool]], hour: float
) -> float:
    """Return the Beta posterior mean at an hour, with each observation discounted by its age."""
    a, b = prior * strength, (1 - prior) * strength
    for when, kept in seen:
        weight = 0.5 ** ((hour - when) / 24 / half_life)
        a, b = (a + weight, b) if kept else (a, b + weight)
    return a / (a + b)


@pytest.mark.slow
@pytest.mark.parametrize(("reliability", "half_life"), [(0.3, NEVER), (0.7, NEVER), (0.5, 5.0), (0.5, 60.0)])
def test_simulated_belief_is_the_beta_mean_of_discounted_observations(tmp_path, reliability, half_life):
    given = {"beliefs.strength": 6.0, "beliefs.half_life_days": half_life}
    run = compose(scripted(tmp_path, reliability, **given), 32, 0)
    cases, seen = run.run()["cases"], observations(run)
    calls = cases + sum(row.event == Event.TIER_CALLED_AGAIN for row in run.log)
    assert 100 < calls - 10 <= len(seen) <= calls, "every call but those still awaited teaches something"
    assert {kept for _, kept in seen} == {True, False}
    for hour in (run.now / HOUR + later for later in (0.0, 100.0, 5000.0)):
        expected = by_closed_form(reliability, 6.0, half_life, seen, hour)
        assert russia(run).beliefs.mean(0, hour) == pytest.approx(expected, rel=1e-9)


@pytest.mark.slow
def test_engine_learns_each_tier_from_its_own_deliveries(tmp_path):
    priors, changes = (0.8, 0.5, 0.2), {"beliefs.half_life_days": 40.0, "beliefs.strength": 5.0}
    changes |= tier(2, "persist", 24, ("sanctions",), called=["FRA"], deadline_hours=40)
    changes |= tier(3, "expanded", 40, ("sanctions",), called=["DEU"], deadline_hours=44)
    changes |= {f"reliability.tier_{k}": prior for k, prior in enumerate(priors, 1)}
    run = compose(scripted(tmp_path, 0.5, "multi-tier", **changes), 33, 0)
    run.run()
    for k, prior in enumerate(priors):
        seen, hour = observations(run, k + 1), run.now / HOUR
        assert len(seen) > 30
        assert russia(run).beliefs.mean(k, hour) == pytest.approx(
            by_closed_form(prior, 5.0, 40.0, seen, hour), rel=1e-9
        )


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("credibility", "mean"), [(2.0, 1.0), (0.0, 0.0)])
def test_beliefs_of_zero_or_one_are_never_updated(tmp_path, credibility, mean):
    given = {"beliefs.credibility": credibility, "beliefs.strength": 6.0}
    run = compose(scripted(tmp_path, 0.6, **given), 34, 0)
    run.run()
    assert {kept for _, kept in observations(run)} == {True, False}
    assert russia(run).beliefs.mean(0, run.now / HOUR) == mean


@pytest.mark.slow
@pytest.mark.parametrize("framework", ["multi-tier", "ad-hoc", "article-5", "two-sided"])
@pytest.mark.parametrize("credibility", [0.5, 1.0, 1.4])
def test_the_earlier_rules_prior_mean_is_the_computed_probability_times_credibility(framework, credibility):
    scenario = resolve(framework, settings=EARLIER_STRENGTH | {"beliefs.credibility": credibility})
    run = compose(scenario, 1, 0)
    for side in (0, 1):
        computed = tier_probabilities(scenario.world, side).full
        party = run.parties.leaderships[side]
        for k, odds in enumerate(computed):
            assert party.beliefs.mean(k, 0.0) == pytest.approx(min(1.0, credibility * odds), abs=1e-12)


def test_without_deployment_less_is_believed_deliverable():
    run = compose(resolve("multi-tier"), 1, 0)
    party = russia(run)
    assert party.expects(1, 0.0, 1.0, True) == party.belief(1, 0.0)
    assert party.expects(1, 0.0, 0.0, True) <= party.expects(1, 0.0, 0.5, True) <= party.belief(1, 0.0)
    assert party.expects(1, 0.0, 1.0, False) == 0.0, "nothing is expected before entry into force"


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("a", "b", "critical", "runs"), [(3, 1, 0.5, 3), (6, 2, 0.5, 5), (3, 1, 0.3, 7), (2, 2, 0.25, 5)]
)
def test_consecutive_failures_to_respond_break_deterrence(a, b, critical, runs):
    """T12: a rational violator complies until n = floor(A/p* - A - B) + 1 responses have failed."""
    assert math.floor(a / critical - a - b) + 1 == runs
    cost = load_measures()["sanctions"].punishment.value
    probe = situation(critical * cost / 24 * (1 - 1e-9))  # just worth taking at the critical belief
    given = ONE_CHOICE | {"rules.russia": "rational", "reliability": a / (a + b), "beliefs.strength": a + b}
    for carried, order in ((runs - 1, 0), (runs, 1)):  # failures of an earlier truce count alike
        earlier = given | {"carried.failed.tier_1": carried}
        assert russia(compose(resolve(ONE_TIER, settings=earlier))).at_opportunity(probe) == order
    party = russia(compose(resolve(ONE_TIER, settings=given)))
    for unanswered in range(runs):
        assert party.at_opportunity(probe) == 0, unanswered
        party.learns(0, False, 0.0)
    assert party.at_opportunity(probe) == 1
