"""Entry into force and the term concern only the partners (R36)."""

from __future__ import annotations

from random import Random

import pytest

import ceasefire
from analysis.estimation.estimate_table import ukraine_alone_by_point
from environment.log import Event
from environment.parties import Situation
from experiments import compiled
from experiments.compose import compose
from experiments.settings.scenario import UKRAINE_ACTS, resolve, settings_without_partners, without_partners
from tests.support.corrections import UNCORRECTED, log_of
from tests.support.scripted_runs import DENIAL, begins, hours, intervene, play, sees

EVENTFUL = {"scenario.days": 90, "opportunities.russia_per_day": 0.08}
LATE = {"framework.entry.condition": "signature", "entry.signature_day": 10}
EXPIRED = {"entry.term_days": 1}
OUT_OF_FORCE = pytest.mark.parametrize("clause", [LATE, EXPIRED], ids=["before entry", "after the term"])


def scripted(settings, *acts):
    return play(*acts, **{key.replace(".", "__"): value for key, value in settings.items()})


@pytest.mark.quick_cases(1)
@OUT_OF_FORCE
def test_ukraines_tier_opens_without_the_guarantee_and_the_partners_tiers_do_not(clause):
    def openings(switches):
        run = scripted(switches | clause | {"scenario.days": 9}, begins(48, level=2))
        return [(row.tier, row.time // 3_600_000) for row in run.find(Event.TIER_OPENED)]

    assert openings({}) == [(1, 48)]
    assert openings(UNCORRECTED) == []


@pytest.mark.quick_cases(1)
@OUT_OF_FORCE
def test_ukraine_defends_itself_as_under_the_guarantee(clause):
    def denial(settings):
        rates = []
        run = scripted(settings, begins(48), sees(60, lambda model: rates.append(intervene(model, DENIAL))))
        return rates, run.times(Event.SELF_DEFENCE)

    rates, defences = denial(clause)
    assert (rates, defences) == denial({}) and rates[0] > 0 and defences == hours(48)
    assert denial(UNCORRECTED | clause) == ([0.0], [])


def test_the_term_cancels_only_the_partners_deadlines():
    slow = {"response.local_minimum_hours": 20, "response.preagreed_minimum_hours": 40}
    early = {"framework.tier_2.opens_hours": 0, "entry.term_days": 2}
    run = scripted(slow | early, begins(40, level=2))
    assert [row.tier for row in run.find(Event.DEADLINE_CANCELLED)] == [2]
    assert run.outcomes["deadlines_met"] == 1


def test_a_tier_against_ukraine_needs_the_guarantee():
    def openings(clause):
        settings = {key.replace(".", "__"): value for key, value in clause.items()}
        return play(begins(48, level=2, side=1), framework="two-sided", **settings).find(Event.TIER_OPENED)

    assert openings({}) and not openings(EXPIRED)


@pytest.mark.slow
def test_without_the_guarantee_russia_plans_as_against_ukraine_alone():
    seen = Situation(24.0, 3, 0, 4.0, 0.0, 0.0, False, (0, 0, 0, 0), 0.0, False, 1.0, 1.0, 0.5)

    def russia(framework, settings):
        return compose(resolve(framework, settings=settings)).parties.leaderships[0]

    alone = russia(UKRAINE_ACTS, {})
    expired, old = (russia("multi-tier", switches | EXPIRED) for switches in ({}, UNCORRECTED))
    assert expired.prospects(seen) == pytest.approx(alone.prospects(seen._replace(in_force=True)))
    assert old.prospects(seen)[5] > expired.prospects(seen)[5]
    # Users' agents read the same expectations.
    assert expired.expects(0, 24.0, 0.0, False) == alone.expects(0, 24.0, 0.0, True) > 0.9
    assert expired.expects(1, 24.0, 1.0, False) == old.expects(0, 24.0, 0.0, False) == 0.0


def random_entry(random):
    return {
        "framework.entry.condition": random.choice(["signature", "peace-deal", "quiet-days"]),
        "framework.entry.days": random.randint(1, 20),
        "entry.signature_day": random.randint(0, 60),
        "entry.term_days": random.choice([0, 5, 30, 200]),
    }


def random_partners(random):
    return {
        "framework.tier_2.called": random.choice([["EST"], ["GBR", "FRA"], ["europe"]]),
        "framework.tier_2.opens_hours": random.choice([0, 12, 24]),
        "framework.deployment.on_line": random.choice([True, False]),
        "framework.deployment.half_life_days": random.choice([0, 30, 180]),
        "coalition_members": random.choice(["Poland", "UK,France,Estonia", "europe"]),
        "reliability": random.random(),
    }


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("number", range(12))
def test_no_clause_on_entry_term_or_partners_changes_a_run_of_ukraine_alone(number):
    random = Random(number)
    entry = random_entry(random)
    settings = EVENTFUL | entry | random_partners(random)
    plan = resolve(random.choice(["multi-tier", "ad-hoc", "delegated-command"]), settings=settings)
    routes = [
        without_partners(plan),
        resolve(UKRAINE_ACTS, settings=settings_without_partners(plan, settings)),
    ]
    usual = without_partners(resolve(plan.framework.name, settings=EVENTFUL))
    assert routes[0].digest() == routes[1].digest() == usual.digest()
    # The framework of Ukraine alone, run on its own with the same entry and term.
    limited, unlimited = (resolve(UKRAINE_ACTS, settings=EVENTFUL | clauses) for clauses in (entry, {}))
    for replication in range(5):
        assert log_of(limited, replication, number) == log_of(unlimited, replication, number)


@pytest.mark.slow
def test_a_guarantee_that_nobody_honours_changes_nothing_by_beginning_and_ending():
    unreliable = {"reliability": 0, "scenario.days": 210}
    brief = {"framework.entry.condition": "signature", "entry.signature_day": 100, "entry.term_days": 100}
    usual, limited = (
        compiled.simulate_many(resolve(settings=unreliable | clause), 1, range(150)) for clause in ({}, brief)
    )
    assert list(usual["violence"]) == list(limited["violence"])


@pytest.mark.parametrize(("framework", "switches"), [("two-sided", {}), ("multi-tier", UNCORRECTED)])
def test_the_baseline_keeps_entry_and_term_if_it_binds_ukraine_or_has_the_old_rule(framework, switches):
    baseline = without_partners(resolve(framework, settings=switches | LATE | EXPIRED))
    assert (baseline.world.entry_day, baseline.world.p.entry_term_days) == (10, 1)


@pytest.mark.usefixtures("unrendered")
@pytest.mark.slow
def test_a_sweep_over_the_term_has_one_baseline(tmp_path):
    results = ceasefire.sweep(
        {"entry.term_days": [5, 20, 400]},
        settings=LATE,
        runs=8,
        days=40,
        workers=1,
        out=tmp_path / "term",
    )
    by_point = [tuple(runs["violence"]) for _, runs in ukraine_alone_by_point(results.without_partners)]
    assert len(by_point) == 3 and len(set(by_point)) == 1
