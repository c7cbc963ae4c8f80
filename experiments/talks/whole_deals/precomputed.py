"""Precomputed runs that value whole deals under the built-in guarantees, so that their talks start immediately.

``python -m experiments.talks.whole_deals.precomputed`` updates the file. It holds the runs themselves, so it serves any
discount rate and any smaller ``worth.runs``. It is used only if its key is current (`experiments.versioning.outdated`).
"""

from __future__ import annotations

import json
import zipfile
import zlib
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np

from environment.frameworks.names import PLAN
from environment.parameters import Value
from environment.support.user_files import replacing
from environment.talks.packages import READING
from environment.talks.parameters import schema
from experiments.designs.kinds import CEASEFIRES
from experiments.running.progress import bar
from experiments.running.workers import processors
from experiments.settings.scenario import listed_frameworks
from experiments.talks.setting import resolve_talks
from experiments.talks.whole_deals import deals
from experiments.talks.whole_deals.run_lists import RunList, StoredRuns
from experiments.talks.whole_deals.values import OTHER_TRUST, WholeDeals
from experiments.talks.worth import VALUING
from experiments.versioning.model_record import digest_of
from experiments.versioning.outdated import REASONS, Key, current_key
from experiments.versioning.probe import are_ceasefires_unchanged

FILE = Path(__file__).with_name("runs.npz")
CONTROLS = (PLAN, "snapback", "collective-defence", "ukraine-acts")
"""The guarantees whose main runs are precomputed as long lists. A guarantee that is much like one gains most."""
CONTROL_RUNS = 16_000
RELIABILITIES = (0.0, 0.1, 0.2, 0.22, 0.25, 0.3, 0.4, 0.5, 0.6, 0.7, 0.745, 0.75, 0.8, 0.87, 0.9, 1.0)
"""The precomputed reliabilities of the plan besides the default: round ones, and those of the built-in studies."""
NOT_IN_KEY = ("estimator",)
"""The file holds runs, which no estimator has touched."""


class _File(NamedTuple):
    """The file's key, its runs, and the `_coverage` with which it was written."""

    key: Any = None
    runs: StoredRuns = StoredRuns()
    coverage: str = ""


class _Valuation(NamedTuple):
    """The package values of some talks, and the levels of trust at which the file has them."""

    values: WholeDeals
    trusts: Sequence[float] = (1.0,)


def stored_runs(model_version: int | None = None) -> StoredRuns:
    """Return the precomputed runs by `RunList.key`; none if they are outdated or an earlier version is selected."""
    return StoredRuns() if model_version or _why_unusable() else _read().runs


def why_outdated() -> str:
    """Return why the precomputed file is outdated; an empty string if it is current."""
    is_complete = _read().coverage == _coverage(_read().runs.by_key)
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
    with replacing(FILE) as file:
        np.savez_compressed(file, key=json.dumps(_key()._asdict()), coverage=_coverage(longest), **arrays)
    _read.cache_clear()
    _why_unusable.cache_clear()


def _valuations() -> list[_Valuation]:
    """Return the talks that start immediately. Under a built-in guarantee, so do all their later attempts."""
    given = [_values(name) for name in listed_frameworks()]
    others = [_values(PLAN, {"reliability": each}) for each in RELIABILITIES]
    others.append(_values(PLAN, {READING: "negotiated"}))
    return [*(_Valuation(values, values.trusts) for values in given), *map(_Valuation, others)]


def _run_lists() -> list[RunList]:
    """Return the controls, and the lists of all `_valuations`."""
    run_lists = [values.run_list(values.variants()[0], CONTROL_RUNS) for values in map(_values, CONTROLS)]
    for values, trusts in _valuations():
        for trust in trusts:
            run_lists += values.run_lists(trust)
    return run_lists


def _coverage(stored_keys: Iterable[str]) -> str:
    """Return a digest of the lists that a file has and of those that it should have.

    Deriving every key would take twenty seconds. The default's lists are therefore described in full, and each other
    valuation by its first list.
    """
    required: list[Any] = [[each.key, each.count] for each in _values(PLAN).run_lists()]
    for values, trusts in _valuations():
        required.append([next(values.run_lists()).key, values.variants(), trusts])
    return digest_of([sorted(stored_keys), CONTROLS, OTHER_TRUST, required])


def _values(framework: str, settings: Mapping[str, Value] = {}) -> WholeDeals:
    return WholeDeals(resolve_talks(framework, settings=settings), stored_runs())


def _key(probes: bool = True) -> Key:
    """Return the file's current key. It is that of cease-fires, and each list has the digest of its scenarios."""
    seed = int(schema()["worth.seed"].value)
    return current_key(CEASEFIRES, deals.described(), CONTROL_RUNS, seed, probes)


@cache
def _read() -> _File:
    """Return the contents of the file. They are empty if it is missing or damaged."""
    try:
        with FILE.open("rb") as opened, np.load(opened, allow_pickle=False) as file:
            arrays = dict(file)
        key, coverage = json.loads(str(arrays.pop("key"))), str(arrays.pop("coverage", ""))
    except (OSError, EOFError, KeyError, ValueError, RuntimeError, zipfile.BadZipFile, zlib.error):
        return _File()
    controls = [runs for runs in arrays.values() if runs.shape[1] == CONTROL_RUNS]
    return _File(key, StoredRuns(arrays, controls), coverage)


@cache
def _why_unusable() -> str:
    if reason := _key(probes=False).why_outdated(_read().key, ignored=NOT_IN_KEY):
        return reason  # without the time that simulating the probe takes
    return "" if are_ceasefires_unchanged() else REASONS["probe"]


if __name__ == "__main__":
    from experiments.running.warmup import warm

    warm()
    renew()
    print(FILE)
