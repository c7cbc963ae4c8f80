"""Check that the Mesa engine and the compiled engine write byte-identical event logs."""

from __future__ import annotations

import os

import pytest

from environment.log import Event, Row
from environment.outcome_names import without_derived
from experiments.compose import compose
from tests.support import agreement, faults
from tests.support.agreement import (
    WANTED,
    as_bytes,
    checked,
    compare,
    difference,
    numbers_of_compiled,
    numbers_of_mesa,
    run_compiled,
    run_mesa,
)
from tests.support.command_line import printed
from tests.support.configurations import (
    FIRST_OF_14,
    FIRST_OF_15,
    WITH_DEFAULT_RULES,
    WITH_REPUTATION,
    Configuration,
    configuration,
    scenario_of,
)
from tests.support.faults import FAULTS
from tests.support.tiers import long_except

COUNT, FEW = 2000, 120
COVERING = [
    *range(200),
    746,
    854,
    944,
    1041,
    1089,
    1204,
    *WITH_DEFAULT_RULES[:60],
    *WITH_REPUTATION[:12],
    5551,
]
"""Enough configurations to contain every event and ending. A new parameter may require others."""
LONG = int(os.environ.get("CEASEFIRE_CONFIGURATIONS", "10000"))


def _describe(found: list[agreement.Difference]) -> str:
    return "\n".join(str(item) for item in found[:5])


@pytest.mark.parametrize("first", [COUNT, FIRST_OF_14, FIRST_OF_15])
def test_both_engines_agree_on_drawn_configurations(first):
    report = checked(range(first, first + FEW), run_mesa, run_compiled, set())
    assert report.differences == [], _describe(report.differences)
    assert report.crashed == [] and len(report.rejected) < 0.1 * FEW


@pytest.mark.long
@pytest.mark.parametrize("first", [0, FIRST_OF_14, FIRST_OF_15])
def test_both_engines_agree_on_many_configurations(first):
    report = agreement.checked_in_parallel(first, LONG, workers=2)
    assert report.differences == [], _describe(report.differences)
    assert report.crashed == [] and len(report.rejected) < 0.05 * LONG


@pytest.mark.slow
@pytest.mark.parametrize("numbers", long_except([COVERING, range(COUNT)], COVERING), ids=["covering", "full"])
def test_engines_agree_on_configurations_that_cover_every_event(numbers):
    seen: set[str] = set()
    # Compare the numbers, because formatting the logs takes longer than the runs.
    report = checked(numbers, numbers_of_mesa, numbers_of_compiled, seen)
    different = [found.number for found in report.differences]
    assert different == [], _describe(compare(different[:5], run_mesa, run_compiled))
    assert report.crashed == []
    assert len(report.rejected) < 0.05 * len(numbers)
    assert sorted(WANTED - seen) == []


@pytest.mark.long
def test_batched_runs_equal_single_runs():
    from experiments import compiled as engine

    for number in range(0, 400, 4):
        given = configuration(number)
        scenario, first = scenario_of(given), min(given.replication, 2**32 - 2)
        columns = engine.simulate_many(scenario, given.seed, range(first, first + 2))
        for place in (0, 1):
            outcomes = without_derived(compose(scenario, given.seed, first + place, keep_log=False).run())
            assert {name: column[place] for name, column in columns.items()} == outcomes, number


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "framework"), [(1, "multi-tier"), (2, "none")])
def test_the_command_line_writes_the_same_log_with_either_engine(seed, framework, tmp_path):
    words = f"run --framework {framework} --seed {seed} --days 120 --format json".split()
    one, other = (
        printed(*words, "--engine", name, "--log", str(tmp_path / name)) for name in ("mesa", "compiled")
    )
    log = (tmp_path / "mesa").read_bytes()
    assert one == other and log == (tmp_path / "compiled").read_bytes() and log.count(b"\n") > 100


def test_the_comparison_detects_tiny_differences_and_exceptions():
    def broken(given: Configuration) -> bytes:
        raise ZeroDivisionError("by nought")

    one, other = (as_bytes(([Row(0, int(Event.OPPORTUNITY), x=x)], {})) for x in (0.1, 0.1 + 1e-9))
    assert difference(0, one, other) is not None
    assert [found.number for found in compare(range(3), run_mesa, broken)] == [0, 1, 2]
    assert len(checked(range(2), broken, broken, set()).crashed) == 2


REDUCED = (
    "deadline before arrival",
    "late at the deadline itself",
    "success by v",
    "no settling before an escalation",
    "fatigue keeps its date",
    "false alarms keep no case open",
    "no expanded attack is ordered",
)
"""One fault of each kind."""
BY_NAME = {fault.name: fault for fault in FAULTS}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.name)
def test_each_planted_fault_matches_exactly_one_place_in_the_source(fault):
    compile(faults.with_fault(fault), fault.place, "exec")
    assert ".rules." not in fault.place and BY_NAME[fault.name] is fault
    assert BY_NAME.keys() > set(REDUCED)


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("name", long_except(REDUCED, *REDUCED[:2]))
def test_a_planted_fault_of_each_kind_is_noticed_within_60_configurations(name):
    assert faults.search(BY_NAME[name], 60) is not None


@pytest.mark.long
@pytest.mark.parametrize("name", [name for name in BY_NAME if name not in REDUCED])
def test_a_planted_fault_changes_an_event_log(name):
    assert faults.search(BY_NAME[name]) is not None


@pytest.mark.long
def test_a_fault_in_a_function_that_divides_takes_effect_in_plain_python():
    assert faults.search(BY_NAME["partners read the whole posterior"], faults.PLAIN) is not None


@pytest.mark.long
def test_a_fault_in_a_decision_of_an_agent_changes_the_compiled_run(tmp_path):
    """Compile one fault. The other faults run as plain Python first, to avoid recompiling the model."""
    calm = 4  # a configuration without opportunities, in which both models must do the same
    expected = faults.digests([calm, *range(60)])
    assert faults.first_to_differ(BY_NAME["no expanded attack is ordered"], expected, tmp_path) not in (
        None,
        calm,
    )
