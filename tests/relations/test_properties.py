"""Properties that the runs and the expectations of every design must have."""

import numpy as np
import pytest

from agents.reasoning.ladder import ATTACK
from agents.russia import Russia
from agents.ukraine import Ukraine
from environment.engine.compiled_scenario import RUSSIA
from environment.model import CeasefireModel
from environment.parties import Outlook
from environment.rules.draws import DAY
from environment.state import CONFIRMED, VERIFYING
from experiments.compiled import live_run, run_to_array
from experiments.compose import compose
from tests.relations.designs import SWITCHES, design, scenario
from tests.relations.pairs import RESTRAINT
from tests.relations.valuations import temptations

RUNS, SEED = 8, 11


def test_a_year_is_a_prefix_of_two_years(designs):
    for each in designs:
        short, long = (scenario(each.settings | {"scenario.days": days}) for days in (365, 730))
        for replication in range(RUNS):
            first, second = (run_to_array(case, SEED, replication)[0] for case in (short, long))
            assert np.array_equal(first[first["time"] < 365 * DAY], second[second["time"] < 365 * DAY]), (
                each.number
            )


def stuck_cases(settings):
    """Count the days on which a case has neither hostilities nor an inquiry, and yet its quiet hours do not run."""
    case = scenario(settings)
    sectors = case.world.sectors
    count = 0
    for replication in range(RUNS):
        run = live_run(case, SEED, replication, keep_log=False)
        for day in range(1, 365, 3):
            run.go(day * DAY)
            state = run.state
            if state["ending"] >= 0:
                break
            for slot in np.flatnonzero((state["c_serial"] > 0) & (state["c_quiet"] == 0)):
                incidents = slice(slot % (sectors + 1), None, sectors)
                statuses = state["i_status"][incidents]
                is_hostile = (statuses == CONFIRMED) & (state["i_case"][incidents] == slot)
                count += not np.any(
                    (statuses == VERIFYING) | (is_hostile & (state["i_active"][incidents] > 0))
                )
    return count


def test_a_case_closes_after_its_quiet_hours(designs):
    for each in designs:
        two_sided = {"framework": "two-sided", "reliability": each.settings["reliability"]}
        assert stuck_cases(two_sided if each.number % 2 else each.settings) == 0, each.number


def test_the_search_for_stuck_cases_detects_the_earlier_rule():
    assert stuck_cases(design(0).settings | {"verification.updates_cases": 0}) > 0


def test_only_the_present_us_stance_matters_to_russia(designs):
    for each in designs:
        first, second = (
            temptations(each.settings | {"us.initial_stance": start}, "conditional")
            for start in ("disengaged", "committed")
        )
        assert first == pytest.approx(second, abs=1e-9), each.number


def test_the_threshold_of_a_substantial_force_does_not_change_what_russia_first_expects(designs):
    for each in designs:
        settings = each.settings | RESTRAINT.off
        first, second = (
            temptations(settings | {"beliefs.force_that_counts": share}) for share in (0.05, 0.5)
        )
        assert first == pytest.approx(second, abs=1e-9), each.number


def test_measures_against_ukraine_do_not_change_what_russia_expects(designs):
    for each in designs:
        plan = {key: value for key, value in each.settings.items() if not key.startswith("framework.tier")}
        first, second = (temptations(plan | {"framework": name}) for name in ("multi-tier", "two-sided"))
        assert first == pytest.approx(second, abs=1e-9), each.number


def test_ukraine_first_expects_of_its_partners_what_russia_does(designs):
    for each in designs:
        russia, ukraine = compose(scenario(each.settings)).parties.leaderships
        for tier in range(1, russia.world.tiers.size):
            for stance in range(3):
                of_russia = russia.beliefs.expected(tier, 0.0, 1.0, True, stance)
                assert ukraine.partner_beliefs.expected(tier, 0.0, 1.0, True, stance) == of_russia, (
                    each.number
                )
        assert ukraine.partners(0.0, 1.0, True) > 0.0 or russia.belief(1, 0.0) == 0.0, each.number


class ReadingRussia(Russia):
    """A user's Russia that compares what it reads with the built-in plan, and then decides as the built-in one does."""

    readings = 0

    def at_opportunity(self, situation):
        tiers = range(self.world.tiers.size)
        seen = situation.hours, situation.ramp, situation.in_force
        chances = [[self.expects(tier, *seen, level=level) for level in range(ATTACK + 1)] for tier in tiers]
        costs = [[self.cost(tier, level) for level in range(ATTACK + 1)] for tier in tiers]
        beliefs = [self.belief(tier, situation.hours) for tier in tiers]
        choice = super().at_opportunity(situation)
        if not situation.confirmed:  # in an open case, the plan also knows which tiers have come
            plan = self.record["kinds"][self.variant]["plan"]
            planned_costs = plan["cost"][:, None] + plan["extra_cost"]
            assert np.allclose(chances, plan["belief"][tiers, : ATTACK + 1], rtol=1e-9)
            assert np.allclose(beliefs, plan["belief"][tiers, 0], rtol=1e-9)
            assert np.allclose(costs, planned_costs[tiers, : ATTACK + 1], rtol=1e-9)
            self.readings += 1
        return choice

    def at_review(self, situation):
        return super().at_review(situation)

    def gives_up(self, outlook):
        return super().gives_up(outlook)

    def learns(self, tier, delivered, hours):
        super().learns(tier, delivered, hours)


class ReadingUkraine(Ukraine):
    """A user's Ukraine that compares what it reads of its partners with what the built-in decision uses."""

    def replies(self, reply):
        outlook = Outlook(reply.hours, 0.0, 0.0, reply.ramp, reply.in_force, 0.0, reply.stance)
        assert self.partners(reply.hours, reply.ramp, reply.in_force) == self.trusts(outlook)
        return super().replies(reply)


EVENTFUL = {"us.changes_per_year": 6, "scenario.days": 120}
BLUFF = {"doctrine.major": "force", "doctrine.lesser": "force", "conduct.major": "support"}


def test_users_agents_read_what_the_built_in_ones_plan_with_and_give_the_same_runs(designs):
    readings = 0
    for each in designs:
        settings = SWITCHES | each.settings | EVENTFUL | (BLUFF if each.number % 3 == 0 else {})
        for replication in range(2):
            built_in = CeasefireModel(seed=SEED, replication=replication, **settings)
            own = CeasefireModel(
                seed=SEED, replication=replication, russia=ReadingRussia, ukraine=ReadingUkraine, **settings
            )
            assert own.run() == built_in.run() and own.log == built_in.log, each.number
            readings += own.parties.leaderships[RUSSIA].readings
    assert readings > 0
