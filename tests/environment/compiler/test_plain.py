"""The model as ordinary Python (CEASEFIRE_PLAIN=1): the same event logs, without Numba."""

from __future__ import annotations

import json

import numpy as np
import pytest

from environment.compiler.plain import Whole, divide, seen
from tests.support import faults
from tests.support.command_line import python

TRANSCRIPTS = """
import sys
from tests.environment import test_golden
for name in {frameworks}:
    golden = test_golden.path_of(name).read_text(encoding="utf-8").splitlines()
    assert test_golden.difference(golden, test_golden.transcript(name)) == "", name
assert "numba" not in sys.modules
"""


@pytest.mark.parametrize(
    "frameworks", ["['observe-only']", pytest.param("test_golden.shipped()", marks=pytest.mark.slow)]
)
def test_plain_python_gives_the_event_logs_of_the_compiled_model(frameworks):
    run_plainly("-c", TRANSCRIPTS.format(frameworks=frameworks))


ELSEWHERE = (
    "agents.coalition.State.fatigue_at",  # what lies behind a decision, which the browser page asks
    "agents.coalition.State.probability",
    "agents.coalition.State.force_probability",
    "agents.leadership.Leadership.begins",  # tests/environment/test_mesa.py
    "agents.leadership.Leadership.weighs_",
    "agents.ukraine.Ukraine.trusts",
    "environment.loop.read_status",
    "environment.events.changes.undo_changes",  # between the runs of a batch: tests/experiments/test_what_ifs.py
    "agents.weighing.breach_response_cost",  # where nobody answers a war: tests/environment/test_protocol.py, P106
    "agents.adjustment.",  # the learning Russia: tests/analysis/solvers/test_learning.py
    "agents.weighing.choose_adjusted",
    "agents.policy.",  # the optimal violator: tests/analysis/solvers/test_exact.py
    "environment.rules.draws.tail",  # beyond 6.6 standard deviations: tests/environment/test_draws.py
    "environment.rules.talks.",
)
"""What no drawn configuration calls."""
CALLED_AGAIN = 854
"""A configuration whose log has a ``tier_called_again`` event, which the first 160 lack."""


def run_plainly(*words: str) -> str:
    """The last line that Python prints."""
    return python(*words, CEASEFIRE_PLAIN="1", PYTEST_ADDOPTS="").stdout.rstrip().rpartition("\n")[2]


def as_compiled(first: int, end: int, *more: str) -> dict[str, list[str]]:
    """What is seen of some drawn configurations in plain Python, whose accounts must be the compiled ones."""
    found = json.loads(run_plainly("-m", "tests.support.watched_runs", str(first), str(end), *more))
    both = zip(found["digests"], faults.digests(end, first), strict=True)
    assert [number for number, (plain, compiled) in enumerate(both, first) if plain != compiled] == []
    return found


def test_plain_runs_are_byte_identical_to_compiled_ones_and_stay_within_their_arrays():
    """Plain Python raises at an index out of bounds, which compiled code would read or overwrite."""
    as_compiled(0, 8)


@pytest.mark.slow
def test_every_function_runs_plainly_as_it_does_compiled_and_no_index_counts_from_the_end():
    watched, others = as_compiled(0, 40, "indices"), as_compiled(40, 160)
    assert (watched["from the end"], watched["planted"]) == ([], ["at_once"])
    again = as_compiled(CALLED_AGAIN, CALLED_AGAIN + 1, "indices")
    assert again["from the end"] == []
    unreached = set(watched["unreached"]) & set(others["unreached"]) & set(again["unreached"])
    assert [name for name in unreached if not name.startswith(ELSEWHERE)] == []


EXPECTED = (
    "tests/environment/test_protocol.py",
    "tests/environment/test_term.py",
    "tests/agents/test_memory.py",
    "tests/experiments/test_what_ifs.py::test_r39_a_scheduled_stance_is_logged_on_its_day_in_every_run",
)
"""Tests whose expectations are written by hand: each event of a case, the end of a term, the stance at the end."""


@pytest.mark.slow
def test_every_handler_runs_in_a_test_that_says_what_must_happen():
    """Engines that agree may both be wrong."""
    chosen = "test_protocol or lapse or stance"
    words = ("-q", "-n", "0", "-p", "no:cacheprovider", *EXPECTED, "-k", chosen)
    unreached = json.loads(run_plainly("-m", "tests.support.functions_reached", *words))
    apart = ("environment.rules.", "environment.loop.read_status")
    loop = [name for name in unreached if name.startswith("environment.") and not name.startswith(apart)]
    assert loop == []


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
