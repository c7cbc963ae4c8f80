"""Relations of the partners' reputation: what enters it, and what it can and cannot change (R21)."""

import numpy as np
import pytest

from agents.reasoning.beliefs import OWN, PARTNERS
from agents.reasoning.ladder import ATTACK
from environment.engine.compiled_scenario import RUSSIA, UKRAINE
from environment.log import STANCES, Event
from environment.rules.draws import DAY
from experiments.compiled import live_run, run_to_array, simulate_many
from tests.relations.designs import TIRELESS, scenario
from tests.relations.pairs import CHANGING_WILL, SECOND_CALLS, SOLIDARITY
from tests.relations.test_belief_and_conduct import dice_of, partner_tiers
from tests.relations.test_mended_rules import LATE_US, SEED, gain_on_day_45
from tests.relations.test_never_weaker import TOLERANCE, partners_in_the_first_tier
from tests.relations.valuations import opportunity, russia_in, temptations

RUNS = 4
RUINED = {"carried.due": 1_000_000}
STEADY = TIRELESS | {"response.record": 0} | SECOND_CALLS.off | CHANGING_WILL.off
UNANNOUNCED = (
    {"state.GBR.withdrawal_day": 40},
    {"us_signature_day": 40, "believed_reliability": 0.5},
    {"schedule.a.day": 40, "schedule.a.us.stance": "committed"},
    {"schedule.a.day": 40, "schedule.a.public": 0, "schedule.a.reliability": 0.1},
    {"doctrine.major": "force", "doctrine.broken_penalty": 0.5},
    {"doctrine.lesser": "decline", "doctrine.major": "force"},
)


def test_without_an_announcement_the_reputation_at_every_tier_counts_all_that_came_and_was_due(designs):
    for each in designs:
        dice = dice_of(each)
        spillover, carried = dice.pick([0.3, 1.5]), {"came": dice.whole(0, 3), "due": dice.whole(1, 3)}
        memory = {"beliefs.spillover": spillover} | {f"carried.{name}": n for name, n in carried.items()}
        case = scenario(each.settings | memory | dice.pick(UNANNOUNCED))
        for replication in range(RUNS):
            live = live_run(case, SEED, replication, keep_log=False)
            live.go(365 * DAY)
            for name, earlier in carried.items():
                counted = spillover * (earlier + live.state[f"t_partners_{name}"])
                for side, about in ((RUSSIA, OWN), (UKRAINE, PARTNERS)):
                    held = live.state["leaders"][side][f"reputation_{name}"][about, partner_tiers(case)]
                    assert held == pytest.approx(counted), each.number


def test_partners_who_decline_as_promised_keep_their_reputation(designs):
    for each in designs:
        case = scenario(each.settings | {"doctrine.lesser": "decline", "doctrine.major": "decline"})
        for replication in range(RUNS):
            live = live_run(case, SEED, replication, keep_log=False)
            live.go(365 * DAY)
            assert not live.state["leaders"]["reputation_due"].any(), each.number


def test_learning_changes_nothing_until_partners_are_first_called(designs):
    for each in designs:
        cases = [scenario(each.settings | {"beliefs.spillover": spillover}) for spillover in (0, 1.5)]
        tiers = np.add(partner_tiers(cases[0]), 1)
        for replication in range(RUNS):
            without, learning = (run_to_array(case, SEED, replication)[0] for case in cases)
            is_call = (without["event"] == Event.TIER_OPENED) & np.isin(without["tier"], tiers)
            is_over = without["event"] == Event.ENDING
            end = np.flatnonzero(is_call | is_over)[0] + 1
            assert without[:end].tolist() == learning[:end].tolist(), each.number


def test_a_better_reputation_never_tempts_russia_more(designs):
    for each in designs:
        steps = [temptations(each.settings | {"carried.due": 4, "carried.came": came}) for came in (0, 4, 12)]
        assert np.diff(steps, axis=0).max() <= TOLERANCE, each.number
        without_partners = temptations(each.settings | {"reliability": 0})
        partners_deter = (
            temptations(each.settings).sum() < without_partners.sum()
        )  # not under a disengaged lead
        assert (steps[-1].sum() < steps[0].sum()) == partners_deter, each.number


def test_a_ruined_reputation_leaves_nothing_to_fear_of_a_war_or_of_a_us_signature(designs):
    for each in designs:
        ruined = gain_on_day_45(each.settings | LATE_US | RUINED)
        assert ruined == pytest.approx(gain_on_day_45(each.settings | {"reliability": 0}), abs=1e-3), (
            each.number
        )


def cost_of_first_tier(settings):
    """Return the punishment that Russia expects of the first tier for a major attack."""
    russia = russia_in(scenario(settings))
    russia.prospects(opportunity(45, 4.0, 0.5, True, STANCES.index(settings["us.initial_stance"])))
    plan = russia.record["kinds"][0]["plan"]
    return float(plan["belief"][0, ATTACK] * plan["cost"][0])


def test_ruined_and_slow_partners_in_ukraines_tier_take_nothing_from_its_own_action(designs):
    for each in designs:
        partners = RUINED | SOLIDARITY.off | {"response.preagreed_mean_hours": 100}
        own, joined = (
            cost_of_first_tier(settings | partners) for settings in partners_in_the_first_tier(each)
        )
        assert joined == pytest.approx(own, rel=1e-3) and own > 0.0, each.number


def test_steady_partners_deliver_what_is_due(designs):
    """The counts are pooled over the designs, and may differ by 5% plus three standard errors."""
    came, due = [], []
    for each in designs:
        runs = range(max(40, 400 // len(designs)))
        outcomes = simulate_many(scenario(each.settings | STEADY), SEED + each.number, runs)
        came.extend(outcomes["partners_came"])
        due.extend(outcomes["partners_due"])
    surplus = np.subtract(came, due)
    assert abs(surplus.sum()) <= 0.05 * sum(due) + 3.0 * np.sqrt(np.square(surplus).sum())
    assert sum(due) > 0.0
