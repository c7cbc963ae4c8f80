"""Check that the model writes the same event logs as plain Python (CEASEFIRE_PLAIN=1), without Numba."""

from __future__ import annotations

import json
from collections.abc import Sequence

import numpy as np
import pytest

from environment.engine.compiler.plain import Whole, divide, seen
from tests.support import faults
from tests.support.command_line import python
from tests.support.configurations import FIRST_OF_14, FIRST_OF_15

TRANSCRIPTS = """
import sys
from tests.environment import test_golden
for name in {frameworks}:
    golden = test_golden.path_of(name).read_text(encoding="utf-8").splitlines()
    assert test_golden.difference(golden, test_golden.transcript(name)) == "", name
assert "numba" not in sys.modules
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    "frameworks", ["['observe-only']", pytest.param("test_golden.shipped()", marks=pytest.mark.long)]
)
def test_plain_python_gives_the_event_logs_of_the_compiled_model(frameworks):
    run_plainly("-c", TRANSCRIPTS.format(frameworks=frameworks))


ELSEWHERE = (
    "environment.engine.questions._side_decides",  # only for games and custom agents: test_complying_side.py
    "environment.engine.questions._overridden",
    "agents.coalition.State.fatigue_at",  # explanations of a decision, for the web app
    "agents.coalition.State.probability",
    "agents.coalition.State.force_probability",
    "agents.leadership.Leadership.begins",  # tests/environment/test_mesa.py
    "agents.leadership.Leadership.weighs_",
    "agents.russia.Russia.weighs_war",  # for debriefs: tests/game/test_game_debrief.py
    "agents.ukraine.Ukraine.trusts",
    "agents.reasoning.belief_view.",  # for users' agents: tests/relations/test_properties.py
    "environment.loop.read_status",
    "environment.events.changes.undo_changes",  # between a batch's runs: tests/experiments/settings/test_what_ifs.py
    "agents.reasoning.adjustment.",  # the learning Russia: tests/solvers/learning/test_learning.py
    "agents.reasoning.weighing.choose_adjusted",
    "agents.reasoning.policy.",  # the optimal violator: tests/solvers/exact/test_exact.py
    "environment.rules.draws.tail",  # beyond 6.6 standard deviations: tests/environment/test_draws.py
    "environment.rules.talks.",
)
"""Prefixes of the functions that the random configurations do not call."""
COVERING = (
    0,
    4,
    8,
    12,
    13,
    16,
    27,
    28,
    37,
    38,
    40,
    44,
    53,
    746,
    854,
    920,
    936,
    944,
    952,
    1041,
    1089,
    1204,
    1368,
    3640,
    5551,  # a reputation that an announcement revises
    FIRST_OF_14 + 212,  # Ukraine acts beside its partners at one tier
    FIRST_OF_14 + 292,  # a foreseen US signature, and doubt about a breach
    FIRST_OF_14 + 556,
    FIRST_OF_15 + 44,  # with the next: a later war, a force on the line and repeated breaches
    FIRST_OF_15 + 164,
)
"""Configurations that together call every other compiled function. Add one if a new function is not reached."""


def run_plainly(*words: str) -> str:
    """Run Python with the model uncompiled and return the last line of its output."""
    return python(*words, CEASEFIRE_PLAIN="1", PYTEST_ADDOPTS="").stdout.rstrip().rpartition("\n")[2]


def compare_with_compiled(numbers: Sequence[int], *options: str) -> dict[str, list[str]]:
    """Assert that configurations give identical plain and compiled runs; return the report of `watched_runs`."""
    found = json.loads(run_plainly("-m", "tests.support.watched_runs", ",".join(map(str, numbers)), *options))
    plain = dict(zip(numbers, found["digests"], strict=True))
    assert plain == faults.digests(numbers)
    return found


@pytest.mark.slow
@pytest.mark.parametrize("count", [2, pytest.param(8, marks=pytest.mark.long)])
def test_plain_runs_are_byte_identical_to_compiled_ones_and_stay_within_their_arrays(count):
    """Plain Python raises an error at an out-of-bounds index, which compiled code would silently use."""
    compare_with_compiled(range(count))


@pytest.mark.parametrize(
    "numbers",
    [
        pytest.param(COVERING, marks=pytest.mark.long, id="covering"),
        pytest.param(sorted({*range(160), *COVERING}), marks=pytest.mark.long, id="full"),
    ],
)
def test_every_function_matches_its_compiled_version_and_uses_no_negative_index(numbers):
    report = compare_with_compiled(numbers, "indices")
    assert (report["from the end"], report["planted"]) == ([], ["at_once"])
    assert [name for name in report["unreached"] if not name.startswith(ELSEWHERE)] == []


EXPECTED = (
    "tests/environment/test_protocol.py",
    "tests/environment/test_term.py",
    "tests/environment/test_complying_side.py",
    "tests/environment/test_force_on_line.py::test_a_renunciation_hits_the_deployed_part_of_the_force",
    "tests/agents/test_memory.py",
    "tests/agents/test_doctrine.py::test_russia_learns_from_a_bluff_and_from_a_promise_kept",
    "tests/agents/test_late_help.py::test_forces_that_are_on_their_way_at_a_collapse_join_the_war",
    "tests/experiments/settings/test_what_ifs.py::test_r39_a_scheduled_stance_is_logged_on_its_day_in_every_run",
)
"""Tests with hand-written expectations for the events of a case, the end of a term and the US stance."""
PROTOCOL_CASES = (
    12,
    18,
    23,
    26,
    28,
    29,
    32,
    45,
    49,
    52,
    55,
    62,
    68,
    71,
    73,
    76,
    88,
    92,
    104,
    105,
    109,
    114,
    119,
    121,
)
"""Protocol tests that together reach the same event handlers as the whole file."""


@pytest.mark.slow_cases(0)
@pytest.mark.parametrize(
    "protocol",
    [
        pytest.param(
            " or ".join(f"test_p{n:02}_" for n in PROTOCOL_CASES), marks=pytest.mark.slow, id="covering"
        ),
        pytest.param("test_protocol", marks=pytest.mark.long, id="full"),
    ],
)
def test_every_event_handler_runs_in_a_test_with_hand_written_expectations(protocol):
    """Agreement between the engines is not enough, because both could be wrong."""
    words = (
        "-q",
        "-n",
        "0",
        "-p",
        "no:cacheprovider",
        "-m",
        "not long",  # some of them are slow, which the default leaves out
        *EXPECTED,
        "-k",
        f"{protocol} or lapse or stance or complying or bluff or on_their_way or deployed_part",
    )
    unreached = json.loads(run_plainly("-m", "tests.support.functions_reached", *words))
    exempt = ("environment.rules.", "environment.loop.read_status")
    assert [
        name for name in unreached if name.startswith("environment.") and not name.startswith(exempt)
    ] == []


def test_plain_records_share_the_memory_of_their_arrays():
    inner = np.dtype([("a", "i8"), ("b", "f8", (2, 3))])
    array = np.zeros(
        2, np.dtype([("n", "i8"), ("yes", "?"), ("x", "f8"), ("inner", inner, (2,))], align=True)
    )
    records = seen(array)
    records[1].n, records[1].x, records[1].yes = 5.9, 2, 1
    records[1].inner[0].b[1, 2] = 0.5
    records[1].inner[1] = records[1].inner[0]
    assert array[1]["n"] == 5 and array[1]["x"] == 2.0 and array[1]["yes"]
    assert array[1]["inner"][1]["b"][1, 2] == 0.5
    array[0]["x"] = 7.0
    assert records[0].x == 7.0 and records[1].inner[1].b[1][2] == 0.5
    with pytest.raises(IndexError):
        records[2]


def test_plain_arithmetic_is_that_of_compiled_code():
    assert divide(1.0, 0.0) == np.inf and divide(-1.0, 0.0) == -np.inf and np.isnan(divide(0.0, 0.0))
    key = np.int64(2**62 + 12345)
    with np.errstate(over="ignore"):
        assert Whole(key) * Whole(1_000_003) + Whole(7) == key * np.int64(1_000_003) + np.int64(7)
