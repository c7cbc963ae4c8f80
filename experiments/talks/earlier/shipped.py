"""Precomputed package values for the built-in guarantees and common reliabilities, so that talks start immediately.

``python -m experiments.talks.earlier.shipped`` updates the file. Its summaries are indexed by `AddedEffects.key`,
so other settings reuse those that apply to them. The file is used only if its key is current
(`experiments.versioning.outdated`). An earlier model version may keep its file as ``model_versions/N-worth.npz``.
"""

from __future__ import annotations

import io
import json
import zipfile
import zlib
from collections.abc import Iterable, Iterator
from dataclasses import astuple
from functools import cache, partial
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from environment.frameworks.names import PLAN
from environment.support.user_files import replacing
from experiments.designs.kinds import TALKS
from experiments.running.progress import bar
from experiments.running.workers import processors
from experiments.settings.scenario import listed_frameworks
from experiments.talks.earlier.added_effects import AddedEffects, Stored, simulator
from experiments.talks.earlier.additive_outcomes import Rates, Summary
from experiments.talks.setting import Setting, resolve_talks
from experiments.talks.worth import MOST_TRUST, Times
from experiments.versioning.earlier_versions import FOLDER
from experiments.versioning.model_record import digest_of, recorded
from experiments.versioning.outdated import REASONS, Key, current_key
from experiments.versioning.probe import announce_probe, probe_digest

type Floats = NDArray[np.float64]

FILE = Path(__file__).with_name("worth.npz")
TRUSTS = (0.5, 1.0, 1.5)
"""The precomputed levels of trust in the guarantee. Talks start at 1, and later values are interpolated."""
RELIABILITIES = (0.0, 0.1, 0.2, 0.22, 0.25, 0.3, 0.4, 0.5, 0.6, 0.7, 0.745, 0.75, 0.8, 0.87, 0.9, 1.0)
"""The precomputed reliabilities besides the default: round ones, and those of the built-in studies."""
NOT_IN_KEY = ("estimator",)
"""Package values use no estimator of ``analysis``. The probe covers their own arithmetic."""


class _File(NamedTuple):
    """The file's key, its summaries by `AddedEffects.key`, and the `_coverage` with which it was written."""

    key: Any
    rows: dict[int, Floats]
    coverage: str


class Valuation(NamedTuple):
    """The package values of some talks, and the levels of trust at which the file has them."""

    worth: AddedEffects
    trusts: tuple[float, ...]


def lookup(model_version: int | None) -> Stored:
    """Return the function that finds the precomputed summaries of an earlier model version, or of the current one."""
    return partial(_find_earlier, FOLDER / f"{model_version}-worth.npz") if model_version else find


def find(key: int) -> Summary | None:
    """Return the precomputed summary for a `AddedEffects.key`, or None if it is missing or outdated."""
    row = _read().rows.get(key)
    if row is None or _why_unusable():
        return None
    return _summary(row)


def _find_earlier(path: Path, key: int) -> Summary | None:
    """Return a summary from an earlier version's file, unless it is missing or the user has changed the model."""
    row = _read(path).rows.get(key)
    if row is None or not _is_model_unchanged():
        return None
    return _summary(row)


def why_outdated() -> str:
    """Return why the precomputed file is outdated; an empty string if it is current."""
    is_complete = _read().coverage == _coverage(_read().rows)
    return _why_unusable() or ("" if is_complete else REASONS["scenarios"])


def stale() -> bool:
    """Return whether the precomputed file is outdated."""
    return bool(why_outdated())


def renew(workers: int | None = None) -> None:
    """Rewrite the precomputed file. Current entries keep their numbers, and the others are simulated."""
    valuations = _valuations(workers or processors())
    entries = [(each.worth, entry) for each in valuations for entry in _entries(each, each.worth.codes)]
    rows = {}
    with bar(len(entries), "simulating package values", "summary") as shown:
        for worth, entry in entries:
            rows[worth.key(*entry)] = _row(worth.summary(*entry))
            shown.update()
    key = json.dumps({name: value for name, value in _key()._asdict().items() if name not in NOT_IN_KEY})
    with replacing(FILE) as file:
        np.savez_compressed(
            file,
            key=key,
            keys=np.array(list(rows), np.uint64),
            rows=np.array(list(rows.values())),
            coverage=_coverage(rows),
        )
    _read.cache_clear()
    _why_unusable.cache_clear()


def _key() -> Key:
    """Return the file's current key. It names no scenario, because each summary has the hash of its own."""
    values = resolve_talks().values
    return current_key(TALKS, None, int(values["worth.runs"]), int(values["worth.seed"]))


def _coverage(stored_keys: Iterable[int]) -> str:
    """Return a digest of the entries that a file has and of those that it should have.

    Deriving every key would take twenty seconds. The default's packages are therefore described in full, and each other
    valuation by one package with its guarantee.
    """
    default, *others = _valuations()
    required_keys = [default.worth.key(*entry) for entry in _entries(default, default.worth.codes)]
    for each in others:
        required_keys += [each.worth.key(*entry) for entry in _entries(each, each.worth.codes[:1])]
    return digest_of([sorted(stored_keys), sorted(required_keys)])


def _valuations(threads: int = 1) -> list[Valuation]:
    """Return the valuation of the default settings, followed by those of the `RELIABILITIES` and other guarantees.

    The file has every built-in guarantee, at every level of trust that runs reach.
    """
    default = resolve_talks()
    simulate = simulator(default, threads)
    settings = [(default, _reached_trusts(default))]
    settings += [(resolve_talks(settings={"reliability": each}), TRUSTS) for each in RELIABILITIES]
    for name in listed_frameworks():
        if name != PLAN:
            setting = resolve_talks(name)
            settings.append((setting, _reached_trusts(setting)))
    return [Valuation(AddedEffects(setting, simulate, find), trusts) for setting, trusts in settings]


def _reached_trusts(setting: Setting) -> tuple[float, ...]:
    """Return the levels of trust between which later talks interpolate. Without partners, it stays at 1."""
    if not (setting.guarantee and setting.guarantee.has_partners):
        return (1.0,)
    step = float(setting.values["worth.trust_step"])
    return tuple(step * number for number in range(round(MOST_TRUST / step) + 1))


def _entries(valuation: Valuation, codes: list[int]) -> Iterator[tuple[int, Times, float, int | None]]:
    """Yield the arguments of `AddedEffects.summary` for each precomputed entry of some packages.

    The jackknife needs those at a trust of 1, and those at 0, which value the years after a guarantee expires.
    """
    worth, trusts = valuation
    expired = [code for code in worth.codes_without_partners if code in codes]
    for trust, valued_codes in ({0.0: expired} | dict.fromkeys(trusts, codes)).items():
        batches = [None, *range(worth.batches)] if trust in (0.0, 1.0) else [None]
        for code in valued_codes:
            for times in dict.fromkeys(worth.times):
                yield from ((code, times, trust, batch) for batch in batches)


def _summary(row: Floats) -> Summary:
    return float(row[0]), Rates(*row[1:6].tolist()), row[6:]


def _row(summary: Summary) -> Floats:
    lasting, rates, brought = summary
    return np.array([lasting, *astuple(rates), *brought])


@cache
def _read(path: Path | None = None) -> _File:
    """Return the contents of a file, by default the current one. They are empty if it is missing or damaged."""
    try:
        with np.load(io.BytesIO((path or FILE).read_bytes()), allow_pickle=False) as file:
            return _File(
                key=json.loads(str(file["key"])),
                rows=dict(zip(file["keys"].tolist(), file["rows"], strict=True)),
                coverage=str(file.get("coverage", "")),
            )
    except (OSError, EOFError, KeyError, ValueError, RuntimeError, zipfile.BadZipFile, zlib.error):
        return _File(key=None, rows={}, coverage="")


@cache
def _why_unusable() -> str:
    announce_probe(recorded().probe)
    return _key().why_outdated(_read().key, ignored=NOT_IN_KEY)


@cache
def _is_model_unchanged() -> bool:
    announce_probe(recorded().probe)
    return probe_digest() == recorded().probe


if __name__ == "__main__":
    from experiments.running.warmup import warm

    warm()
    renew()
    print(FILE)
