"""Check that records which reuse work from another parameter set equal records built from scratch."""

from __future__ import annotations

from typing import Any

import numpy as np
import pytest

from agents.reasoning import decision_tables
from environment.engine import compiled_scenario
from environment.engine.compiled_scenario import Packed, World
from environment.engine.layout import blank_state, pack, records
from environment.engine.reuse import reused
from environment.frameworks import framework as frameworks
from environment.parameters import schema
from experiments.compiled import delivery_probabilities, packed, results_of, simulate_many, simulate_over_sets
from experiments.settings.scenario import Scenario, resolve, resolve_with_ranges
from experiments.uncertainty.parameter_sets import BLOCK, over_sets, replication_scenario
from tests.support.configurations import MEMBERS, configuration, scenario_of


def contents(found: Packed) -> list[tuple[Any, bytes]]:
    return [(table.dtype, table.tobytes()) for table in (found.world, *found.parties.values())]


def assert_reuse_changes_no_record(scenario: Scenario, sets: int) -> None:
    drawn = [replication_scenario(scenario, 3, BLOCK * block) for block in range(sets)]
    fast = [packed(each) for each in drawn]  # all made first: a later set must not write into an earlier one
    assert len({found.world.tobytes() for found in fast}) == sets
    for each, found in zip(drawn, fast, strict=True):
        assert contents(found) == contents(
            pack(World(each.framework, each.values), delivery_probabilities(scenario))
        )


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("framework", frameworks.shipped())
def test_reuse_changes_no_record(framework):
    assert_reuse_changes_no_record(resolve(framework), 4)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "settings", [{"rules.russia": "types"}, {"rules.ukraine": "persist"}, {"violator": "strongly"}]
)
def test_reuse_changes_no_record_with_custom_settings(settings):
    assert_reuse_changes_no_record(resolve("forward-tripwire", settings=settings), 4)


@pytest.mark.long
def test_a_change_in_any_numeric_parameter_reaches_the_records():
    """Reuse must stay correct if other parameters are calibrated one day."""
    scenario, memo = resolve("forward-tripwire"), {}
    odds, values = delivery_probabilities(scenario), dict(scenario.values)
    pack(World(scenario.framework, values, memo), odds)
    for key in schema():
        if isinstance(values[key], float) and values[key] > 0.0:
            values = values | {key: values[key] * 0.99}
            fast, plain = (pack(World(scenario.framework, values, each), odds) for each in (memo, None))
            assert contents(fast) == contents(plain), key


@pytest.mark.slow
def test_reuse_changes_no_outcome():
    scenario = resolve(days=60)
    for first in (0, BLOCK, 2 * BLOCK):
        drawn, block = replication_scenario(scenario, 1, first), range(first, first + BLOCK)
        plain = Scenario(drawn.name, drawn.framework, drawn.settings, drawn.values)
        np.testing.assert_equal(simulate_many(drawn, 1, block), simulate_many(plain, 1, block))


def test_tables_independent_of_calibrated_parameters_are_computed_once(monkeypatch):
    scenario, calls = resolve(), []
    delivery_probabilities(scenario)
    for module, name in ((compiled_scenario, "TierTable"), (decision_tables, "_risks")):
        function = getattr(module, name)
        monkeypatch.setattr(module, name, lambda *args, f=function, n=name: calls.append(n) or f(*args))
    for block in range(3):
        packed(replication_scenario(scenario, 1, BLOCK * block))
    assert calls == ["TierTable", "_risks"]


def test_a_reused_function_runs_again_when_a_nested_call_reads_a_changed_value():
    inner = reused(lambda world: world.p.reply_harm)
    outer = reused(lambda world: [inner(world)])
    scenario, memo = resolve(), {}
    changes = ({}, {"war.intensity": 0.5}, {"reply.harm": 0.125})
    first, same, changed = (
        outer(World(scenario.framework, {**scenario.values, **each}, memo)) for each in changes
    )
    assert same is first and changed == [0.125] != first


@pytest.mark.parametrize(
    "rows",
    [
        [{"a": 2.5, "b": [1.0, 2.0]}],
        [{"a": True, "b": [-0.0, 2.0]}],
        [{"a": 1, "b": [1, 2]}],
        [{"a": 1, "b": [1.0, 2.0, 3.0]}],
        [{"b": [1.0, 2.0], "a": 1}],
        [{"a": 1, "b": [1.0, 2.0]}] * 2,
    ],
)
def test_records_take_the_layout_of_their_own_values(rows):
    memo = {}
    records([{"a": 1, "b": [0.0, 2.0]}], memo)
    found, plain = records(rows, memo), records(rows)
    assert (found.dtype, found.tobytes()) == (plain.dtype, plain.tobytes())


def test_blank_states_are_independent_and_hold_the_parties():
    found = packed(resolve())
    blank_state(found)["tension"] = 7.0
    states = blank_state(found, 2)
    assert states["tension"].tolist() == [1.0, 1.0] and states["ending"].tolist() == [-1, -1]
    for table, known in found.parties.items():
        assert states[1][table].tobytes() == known.tobytes()


def test_a_blank_state_takes_only_its_uncleared_log_from_used_memory(monkeypatch):
    found = packed(resolve())
    clean = blank_state(found, 2)
    monkeypatch.setattr(np, "empty", lambda shape, kind: np.full(shape, 0xAB, kind))
    assert blank_state(found, 2).tobytes() == clean.tobytes()
    used = blank_state(found, 2, clear_log=False)
    assert [name for name in clean.dtype.names if used[name].tobytes() != clean[name].tobytes()] == ["rows"]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("ranges", [{}, {"endings.abrogation_intensity": "0.2..0.8"}], ids=["sets", "ranges"])
def test_blocks_that_share_their_columns_give_the_outcomes_of_separate_blocks(seed, ranges):
    random = np.random.default_rng(seed)
    first = int(random.integers(1000))
    replications = range(first, first + int(random.integers(6, 12)))
    early_war = {"abrogation.war_value": 1000, "endings.review_days": 1}
    scenario = resolve_with_ranges(settings=early_war | ranges, days=5)
    expected = over_sets(simulate_many, scenario, seed, replications)
    found = simulate_over_sets(scenario, seed, replications)
    assert list(found) == list(expected)
    assert np.count_nonzero(expected["violence_after"])
    for name, column in expected.items():
        np.testing.assert_array_equal(found[name], column, err_msg=name, strict=True)


@pytest.mark.slow
def test_runs_without_residuals_differ_in_no_other_total():
    changed = set()
    for given in map(configuration, range(0, 30 * MEMBERS, MEMBERS)):
        found = packed(scenario_of(given))
        full, bare = (results_of(found, given.seed, range(3), with_residuals=each) for each in (True, False))
        changed |= {name for name in full.dtype.names if full[name].tobytes() != bare[name].tobytes()}
    assert changed and all(name.endswith("_residual") for name in changed)
