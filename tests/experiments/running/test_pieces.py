"""Workers share the shards of a small study, and the joined pieces equal an undivided shard."""

from __future__ import annotations

import pickle
import sys
from dataclasses import replace
from itertools import chain

import pytest

from experiments.engines import ENGINES, engine_path
from experiments.running.pieces import SMALL_ROUND, simulate_in_pieces, with_pieces
from experiments.running.shards import RUN_MEMORY, Task, run_shard
from experiments.running.workers import Workers
from experiments.settings.scenario import resolve_with_ranges
from experiments.uncertainty.parameter_sets import range_draw
from tests.support import toy_engines

FAILING = pickle.dumps(toy_engines.resolve("plan", "baseline", {"ladder.arm": "reviews"}, None))


def task_of(count, engine=toy_engines.simulate_at_once, first=0):
    return Task("", "shard", engine_path(engine), 1, first, count, FAILING, "digest", None, (), "replay")


def in_process(task, show):
    return run_shard(task, report=lambda news: news[0] == "on" and show(news[1][0] - task.first))


@pytest.mark.parametrize(
    ("counts", "workers", "pieces"),
    [
        ([2000], 3, [3]),
        ([2000, 2000, 2000, 400], 2, [2, 2, 2, 0]),
        ([400], 64, [4]),
        ([199], 2, [0]),
        ([400] * 8, 2, [0] * 8),
        ([2000] * (SMALL_ROUND + 2), 1000, [0] * (SMALL_ROUND + 2)),
        ([], 2, []),
    ],
)
def test_a_shard_is_divided_only_if_workers_would_otherwise_wait(counts, workers, pieces):
    assert [len(task.pieces) for task in with_pieces(map(task_of, counts), workers)] == pieces


def test_a_partly_copied_shard_with_failures_has_the_same_bytes_and_repeats_no_run(monkeypatch):
    task, shown, simulated = task_of(400, first=2000), [], []
    expected, (copied, earlier) = run_shard(task), run_shard(replace(task, count=90))
    generator = toy_engines.random.Random
    monkeypatch.setattr(toy_engines.random, "Random", lambda name: simulated.append(name) or generator(name))
    (divided,) = with_pieces([replace(task, earlier=(earlier,))], 3)
    assert len(divided.pieces) == 3 and expected[0].failed > copied.failed
    assert simulate_in_pieces(in_process, divided, shown.append) == expected
    assert len(simulated) == len(set(simulated)) == max(shown) == 310 + copied.failed


@pytest.mark.slow
def test_each_draw_of_a_range_is_prepared_by_one_worker():
    scenario = pickle.dumps(resolve_with_ranges(settings={"reliability": "0.2..0.6"}, days=10))
    task = replace(task_of(2000, ENGINES["compiled"]), scenario=scenario, calibrated=True)
    (divided,) = with_pieces([task], 2)
    assert sorted(chain(*divided.pieces)) == list(range(2000))
    assert [len(set(map(range_draw, piece))) for piece in divided.pieces] == [50, 50]
    small = replace(task, count=6)
    interleaved = replace(small, pieces=((0, 1, 5), (2, 3, 4)))
    assert simulate_in_pieces(in_process, interleaved, lambda runs: None) == run_shard(small)


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="needs SIGKILL")
def test_a_run_that_kills_its_worker_fails_alone_in_a_divided_shard():
    task = task_of(200, toy_engines.poison)
    (divided,) = with_pieces([task], 2)
    with Workers(task.engine, 60, RUN_MEMORY, 2) as pool:
        receipt, data = simulate_in_pieces(pool.simulated, divided, lambda runs: None)
        assert divided.pieces and receipt.failed == 1 and (receipt, data) == pool.simulated(task)
