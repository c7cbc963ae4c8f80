"""Repeat the failed runs of a results folder, since their cause may have passed.

A shard stays in place until its new version is complete, so the folder still opens if the repetition is interrupted.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from environment.support.file_limits import limited
from environment.support.formatting import counted
from experiments.designs.design import Shard
from experiments.running.plan import SweepPlan
from experiments.running.progress import say
from experiments.running.shards import successful_runs
from experiments.storage.checksums import read_ledger
from experiments.storage.folder import rewrite_ledger, write_atomically
from experiments.storage.layout import FAILURES, TEMPORARY, run_file
from experiments.storage.resume import has_failed_runs, set_aside
from experiments.storage.store import failure_file


@contextmanager
def repeating_failures(folder: Path, plan: SweepPlan) -> Iterator[list[Shard]]:
    """Yield the shards with failed runs, for the caller to store again. Copies of their other runs are set aside."""
    entries = read_ledger(folder)
    if not any(name.startswith(f"{FAILURES}/") for name in entries):
        yield []
        return
    shards = [shard for shard in plan.design.shards() if failure_file(shard.name) in entries]
    failed = 0
    for shard in shards:
        name = run_file(shard.name)
        data = limited(folder / name).read_bytes()
        copy = f"{TEMPORARY}/{Path(name).name}"
        write_atomically(folder, copy, data)
        set_aside(folder, folder / copy, entries[name])
        failed += shard.count - len(successful_runs(data))
    say(f"{folder}: repeating {counted(failed, 'failed run')}")
    yield shards
    _remove_outdated_logs(folder, shards)


def _remove_outdated_logs(folder: Path, shards: list[Shard]) -> None:
    """Remove the failure logs of the shards that are now complete, and the checksums of earlier versions."""
    logs = {
        failure_file(shard.name) for shard in shards if not has_failed_runs(folder / run_file(shard.name))
    }
    kept = [entry for name, entry in read_ledger(folder).items() if name not in logs]
    rewrite_ledger(folder, kept)
    for name in logs:
        (folder / name).unlink()
