"""Precomputed runs that value whole deals under the built-in guarantees, so that their talks start immediately.

``python -m experiments.talks.whole_deals.precomputed`` updates the file. It holds the runs themselves, so it serves any
discount rate and any smaller ``worth.runs``. It is used only if its key is current (`experiments.versioning.outdated`).
"""

from __future__ import annotations

import json
import zipfile
import zlib
from functools import cache
from pathlib import Path
from typing import Any

import numpy as np

from environment.frameworks.names import PLAN
from environment.support.user_files import replacing
from environment.talks.parameters import WHOLE_DEALS, schema
from experiments.running.progress import bar
from experiments.running.workers import processors
from experiments.settings.scenario import listed_frameworks
from experiments.talks.setting import resolve_talks
from experiments.talks.whole_deals import deals
from experiments.talks.whole_deals.run_lists import RunList, StoredRuns
from experiments.talks.whole_deals.values import WholeDeals
from experiments.talks.worth import VALUING
from experiments.versioning.outdated import REASONS, Key, current_key
from experiments.versioning.probe import announce_probe

FILE = Path(__file__).with_name("runs.npz")
CONTROLS = (PLAN, "snapback", "collective-defence", "ukraine-acts")
"""The guarantees whose main runs are precomputed as long lists. A guarantee that is much like one gains most."""
CONTROL_RUNS = 16_000
NOT_IN_KEY = ("estimator",)
"""The file holds runs, which no estimator has touched."""


def stored_runs(model_version: int | None = None) -> StoredRuns:
    """Return the precomputed runs by `RunList.key`; none if they are outdated or an earlier version is selected."""
    return StoredRuns() if model_version or _why_unusable() else _read()[1]


def why_outdated() -> str:
    """Return why the precomputed file is outdated; an empty string if it is current."""
    is_complete = all(each.is_precomputed for each in _run_lists())
    return _why_unusable() or ("" if is_complete else REASONS["scenarios"])


def renew(workers: int | None = None) -> None:
    """Rewrite the precomputed file. Current runs are kept, and the others are simulated."""
    threads, run_lists = workers or processors(), _run_lists()
    jobs = {name: job for each in run_lists for name, job in each.jobs(threads).items()}
    with bar(sum(job.runs for job in jobs.values()), VALUING, "run") as shown:
        for job in jobs.values():
            job.simulate()
            shown.update(job.runs)
    longest = {each.key: each for each in sorted(run_lists, key=lambda each: each.count)}
    arrays: dict[str, Any] = {key: each.runs(threads).astype(np.float32) for key, each in longest.items()}
    arrays["key"] = json.dumps(_key()._asdict())
    with replacing(FILE) as file:
        np.savez_compressed(file, **arrays)
    _read.cache_clear()
    _why_unusable.cache_clear()


def _run_lists() -> list[RunList]:
    """Return the controls, and the lists that the first talks under each built-in guarantee need."""
    values = {
        name: WholeDeals(resolve_talks(name, settings={WHOLE_DEALS: 1}), stored_runs())
        for name in listed_frameworks()
    }
    controls = [values[name].run_list(values[name].variants()[0], CONTROL_RUNS) for name in CONTROLS]
    return [*controls, *(run_list for each in values.values() for run_list in each.run_lists())]


def _key(probe: str | None = None) -> Key:
    """Return the file's current key. It names no scenario, because each list has the digest of its own."""
    return current_key(deals.described(), CONTROL_RUNS, int(schema()["worth.seed"].value), probe)


@cache
def _read() -> tuple[Any, StoredRuns]:
    """Return the file's key and its runs. They are None and empty if it is missing or damaged."""
    try:
        with FILE.open("rb") as opened, np.load(opened, allow_pickle=False) as file:
            arrays = dict(file)
        key = json.loads(str(arrays.pop("key")))
        return key, StoredRuns(arrays, [runs for runs in arrays.values() if runs.shape[1] == CONTROL_RUNS])
    except (OSError, EOFError, KeyError, ValueError, RuntimeError, zipfile.BadZipFile, zlib.error):
        return None, StoredRuns()


@cache
def _why_unusable() -> str:
    if reason := _key(probe="").why_outdated(_read()[0], ignored=(*NOT_IN_KEY, "probe")):
        return reason  # without the time that simulating the probe takes
    announce_probe()
    return _key().why_outdated(_read()[0], ignored=NOT_IN_KEY)


if __name__ == "__main__":
    from experiments.running.warmup import warm

    warm()
    renew()
    print(FILE)
