"""Test how observed responses are carried from one cease-fire into the next, and how they decay (R21, R25)."""

from __future__ import annotations

import pytest

from environment.log import STANCES, Event
from experiments import compiled as engine
from experiments.compose import compose
from experiments.settings.scenario import resolve
from tests.agents.test_beliefs import HOUR, observations, russia, scripted
from tests.environment.test_golden import SETTINGS
from tests.support.corrections import EARLIER_STRENGTH

AGAINST_RUSSIA = {"carried.kept.tier_2": 5.0, "carried.failed.tier_2": 2.0, "carried.failed.tier_3": 0.5}
AGAINST_UKRAINE = {"carried.against_ukraine.kept.tier_1": 3.0, "carried.against_ukraine.failed.tier_2": 7.0}


def test_initial_beliefs_combine_the_prior_with_carried_counts():
    settings = AGAINST_RUSSIA | AGAINST_UKRAINE | {"reliability": 0.6, "reliability.ukraine": 0.6}
    run = compose(resolve("two-sided", settings=EARLIER_STRENGTH | settings), 1, 0)
    ukraine = run.parties.leaderships[1]
    against_russia = [(0.0, 0.0), (5.0, 2.0), (0.0, 0.5)]
    against_ukraine = [(3.0, 0.0), (0.0, 7.0), (0.0, 0.0)]
    for beliefs, memory in (
        (russia(run).beliefs, against_russia),
        (ukraine.partner_beliefs, against_russia),
        (ukraine.beliefs, against_ukraine),
    ):
        for tier, (kept, failed) in enumerate(memory):
            a, b = beliefs.prior[tier]
            assert 0.0 < a < a + b
            assert beliefs.mean(tier, 0.0) == pytest.approx((a + kept) / (a + b + kept + failed), rel=1e-12)


def test_carried_counts_decay_to_the_prior():
    run = compose(
        resolve(settings=EARLIER_STRENGTH | AGAINST_RUSSIA | {"beliefs.half_life_days": 30.0}), 1, 0
    )
    beliefs = russia(run).beliefs
    a, b = beliefs.prior[1]
    for days, left in ((30.0, 0.5), (90.0, 0.125)):
        expected = (a + 5.0 * left) / (a + b + 7.0 * left)
        assert beliefs.mean(1, 24.0 * days) == pytest.approx(expected, rel=1e-12)


@pytest.mark.parametrize("reliability", [0.0, 1.0])
def test_a_prior_of_zero_or_one_ignores_carried_counts(reliability):
    carried = {f"carried.{kind}.tier_{k}": 9.0 for kind in ("kept", "failed") for k in range(1, 5)}
    settings = carried | {"reliability": reliability, "reliability.ukraine": reliability}
    settings |= {f"response.{kind}_mean_hours": 0.0 for kind in ("preagreed", "local", "adhoc")}
    run = compose(resolve("multi-tier", settings=EARLIER_STRENGTH | settings), 1, 0)
    for tier in range(3):
        assert russia(run).beliefs.prior[tier][0 if reliability == 0.0 else 1] == 0.0
        assert russia(run).beliefs.mean(tier, 0.0) == reliability


@pytest.mark.slow
def test_carried_counts_change_the_run_identically_in_both_engines():
    doubts = {f"carried.failed.tier_{k}": 500.0 for k in (1, 2, 3)}
    logs = []
    for memory in ({}, doubts):
        scenario = resolve("multi-tier", settings=SETTINGS | memory)
        model = compose(scenario, 7, 0)
        outcomes = model.run()
        rows, found = engine.run(scenario, 7, 0)
        assert rows == model.log and found == outcomes
        logs.append(rows)
    assert logs[0] != logs[1]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("half_life", [5.0, 60.0])
def test_remembered_counts_match_their_closed_form(tmp_path, half_life):
    memory = {"carried.kept.tier_1": 4.0, "carried.failed.tier_1": 11.0}
    given = {"beliefs.strength": 6.0, "beliefs.half_life_days": half_life} | memory
    run = compose(scripted(tmp_path, 0.5, **given), 32, 0)
    outcomes = run.run()
    hour, seen = run.now / HOUR, observations(run)
    assert {kept for _, kept in seen} == {True, False} and len(seen) > 100
    for name, carried, wanted in (("kept", 4.0, True), ("failed", 11.0, False)):
        past = [(0.0, carried), *((when, 1.0) for when, kept in seen if kept == wanted)]
        expected = sum(count * 0.5 ** ((hour - when) / 24 / half_life) for when, count in past)
        assert outcomes[f"remembered_{name}_1"] == pytest.approx(expected, rel=1e-9)
    a, b = (outcomes[f"remembered_{name}_1"] for name in ("kept", "failed"))
    believed = russia(run).beliefs.mean(0, hour)
    assert believed == pytest.approx((3.0 + a) / (6.0 + a + b), rel=1e-9)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("framework", ["multi-tier", "two-sided", "article-5"])
def test_remembered_counts_equal_the_belief_counts_minus_the_prior(framework):
    settings = SETTINGS | AGAINST_RUSSIA | AGAINST_UKRAINE | {"beliefs.half_life_days": 20.0}
    compared = learned = 0
    for replication in range(4):
        scenario = resolve(framework, settings=settings)
        run = compose(scenario, 7, replication)
        outcomes = run.run()
        assert engine.run(scenario, 7, replication)[1] == outcomes, "both engines, to the last bit"
        for side, suffix in ((0, ""), (1, "_ukraine")):
            columns = {
                n for n in outcomes if n.startswith("remembered_") and n.endswith("_ukraine") == (side == 1)
            }
            assert len(columns) == 3 * scenario.world.tiers.size * scenario.world.binds[side]
            beliefs = run.parties.leaderships[side].beliefs
            for tier in range(scenario.world.tiers.size * scenario.world.binds[side]):
                a0, b0 = beliefs.prior[tier]
                if a0 <= 0.0 or b0 <= 0.0:
                    continue
                a, b = beliefs.at(tier, run.now / HOUR)
                kept, failed = (outcomes[f"remembered_{n}_{tier + 1}{suffix}"] for n in ("kept", "failed"))
                assert (kept, failed) == pytest.approx((a - a0, b - b0), abs=1e-9)
                compared += 1
                learned += kept != 0.0 or failed != 0.0
    assert compared >= 4 and learned >= 3


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "rule", [{"us.changes_per_year": 0, "model_version": 13}, EARLIER_STRENGTH], ids=["trust", "Beta"]
)
def test_carrying_the_final_counts_into_a_new_run_preserves_beliefs(rule):
    """Trust takes the carried calls as due under the initial US stance, so it needs that stance to be constant.

    From model version 14, talks carry the partners' reputation instead of their counts.
    """
    first = compose(resolve("multi-tier", settings=SETTINGS | rule), 7, 0)
    outcomes = first.run()
    carried = {
        f"carried.{kind}.tier_{k}": outcomes[f"remembered_{kind}_{k}"]
        for kind in ("kept", "failed", "delay") for k in (1, 2, 3)
    }  # fmt: skip
    assert all(any(carried[f"carried.{kind}.tier_{k}"] for k in (1, 2, 3)) for kind in ("kept", "delay"))
    second = compose(resolve("multi-tier", settings=SETTINGS | rule | carried), 7, 1)
    for tier in range(3):
        before = russia(first).belief(tier, first.now / HOUR)
        assert russia(second).belief(tier, 0.0) == pytest.approx(before, rel=1e-12)


def test_deliveries_are_remembered_even_if_beliefs_are_certain(tmp_path):
    run = compose(scripted(tmp_path, 1.0, **{"beliefs.half_life_days": 1e6}), 34, 0)
    outcomes = run.run()
    assert outcomes["remembered_kept_1"] == pytest.approx(len(observations(run)), rel=1e-3)
    assert outcomes["remembered_failed_1"] == 0.0


@pytest.mark.slow
def test_the_stance_at_the_end_is_the_last_one_of_the_log():
    seen = set()
    for initial in STANCES:
        for replication in range(4):
            settings = {"us.initial_stance": initial, "us.changes_per_year": 12, "us.returns_per_year": 12}
            scenario = resolve("multi-tier", settings=settings, days=60)
            run = compose(scenario, 3, replication)
            outcomes = run.run()
            changes = [int(row.x) for row in run.log if row.event == Event.STANCE_CHANGES]
            assert outcomes["stance_at_end"] == [STANCES.index(initial), *changes][-1]
            seen.add(outcomes["stance_at_end"])
    assert seen == {0, 1, 2}
