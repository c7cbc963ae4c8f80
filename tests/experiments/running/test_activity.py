"""Test that only the time without a heartbeat counts against the time limit of a run."""

import time
from dataclasses import replace

import pytest

from experiments.running.activity import Activity, heartbeat, listening, working_on
from experiments.running.shards import RUN_MEMORY, read_shard
from experiments.running.workers import Workers
from tests.experiments.running.test_runner import tasks_of

LIMIT = 1.0
STEPS = 30


def work_beyond_the_limit(scenario, seed, replication):
    """Simulate a toy run that takes 1.5 times the limit. Replication 1 hangs after its first heartbeat."""
    for step in range(STEPS):
        with working_on(Activity("working", step + 1, STEPS)):
            heartbeat()
            time.sleep(600 if replication == 1 else 1.5 * LIMIT / STEPS)
    return {"violence": 0.0}


@pytest.mark.slow
def test_a_run_that_reports_progress_outlasts_the_limit_and_one_that_hangs_is_stopped(tmp_path):
    task = tasks_of(tmp_path, None, work_beyond_the_limit, count=1)[0]
    activities = []
    with Workers(task.engine, LIMIT, RUN_MEMORY, size=1) as pool, listening(activities.append):
        receipt, _ = pool.simulated(task)
        assert receipt.failed == 0 and [activity.number for activity in activities] == [*range(1, STEPS + 1)]
        _, data = pool.simulated(replace(task, first=1))
    assert read_shard(data)["error"].to_pylist() == ["no result within 1 seconds"]
