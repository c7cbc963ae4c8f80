"""Test that sharing tables among the cease-fires of talks changes nothing that the event loop reads."""

import pytest

from environment.talks.packages import code_of, issues
from experiments.compiled import packed
from experiments.talks import shared_tables
from experiments.talks.earlier.additive_outcomes import APART, CORE
from experiments.talks.run_cache import with_own_set
from experiments.talks.setting import resolve_talks
from experiments.talks.terms import ceasefire

pytestmark = pytest.mark.slow

PLAN = {"guarantee": "multi-tier", "deployment": "rear"}


def check_in_turn(cases):
    """Compare the shared and the separate records of cease-fires, each given by its terms and further settings."""
    setting = resolve_talks()
    shared_tables._memo.cache_clear()
    for replication, (terms, extra) in enumerate(cases):
        code = code_of(PLAN | terms)
        shared = shared_tables.with_shared_tables(setting, code, ceasefire(setting, code, extra))
        separate = ceasefire(setting, code, extra)
        assert shared.digest() == separate.digest()
        actual = packed(with_own_set(shared, 1, replication))
        expected = packed(with_own_set(separate, 1, replication))
        assert actual.world.tobytes() == expected.world.tobytes(), (terms, extra)
        for name, records in expected.parties.items():
            assert actual.parties[name].tobytes() == records.tobytes(), (name, terms, extra)


def test_other_terms_the_horizon_and_memory_share_one_set_of_tables():
    others = [issue for issue in issues() if issue.name not in CORE + APART]
    cases = [({}, {"scenario.days": 40, "carried.failed.tier_2": 3, "carried.delay.tier_2": 20})]
    for place in range(max(len(issue.options) for issue in others)):
        cases.append(({issue.name: issue.options[place % len(issue.options)].name for issue in others}, {}))
    check_in_turn(cases)
    assert shared_tables._memo.cache_info().currsize == 1


def test_another_framework_or_stance_has_its_own_tables():
    check_in_turn([({}, {}), ({"deployment": "none"}, {}), ({}, {"us.initial_stance": "disengaged"})])
