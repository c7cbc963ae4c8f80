"""Precomputed package values for the default settings, so that a first negotiation starts immediately.

``python -m experiments.talks.shipped`` regenerates the file. Its summaries are indexed by `PackageValues.key`, so other
settings reuse those that apply to them. The file is used only if the model version, the code of the rules (ignoring
comments and docstrings) and the results of a few test runs all match the current model.
"""

from __future__ import annotations

import hashlib
import io
import os
import tokenize
import zipfile
import zlib
from collections.abc import Iterator
from dataclasses import astuple, dataclass
from functools import cache
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from environment.platforms import move
from environment.sources import rule_sources, source_text
from experiments.identity import SEMANTICS
from experiments.running.progress import bar
from experiments.running.workers import processors
from experiments.talks.additive_outcomes import Rates, Summary, Times, summarise
from experiments.talks.run_cache import simulate_runs, simulated
from experiments.talks.setting import resolve_talks
from experiments.talks.worth import PackageValues

type Floats = NDArray[np.float64]

FILE = Path(__file__).with_name("worth.npz")
TRUSTS = (0.5, 1.0, 1.5)
"""The precomputed levels of trust in the guarantee. Talks start at 1, and later values are interpolated."""
PROBED, PROBE_RUNS = 8, 6
"""Number of packages that are simulated again to check the file, and number of runs for each."""
TOLERANCE = 1e-9
"""Relative tolerance when the file is checked, because the last digits of ``exp`` differ between processors."""


@dataclass(frozen=True)
class Contents:
    """The precomputed file: the rules digest and test results of the model that wrote it, and summaries by key."""

    rules: str
    probe: Floats
    rows: dict[int, Floats]


def find(key: int) -> Summary | None:
    """Return the precomputed summary for a `PackageValues.key`, or None if it is missing or out of date."""
    contents = _read()
    if contents is None or key not in contents.rows or not _matches():
        return None
    row = contents.rows[key]
    return float(row[0]), Rates(*row[1:6].tolist()), row[6:]


def stale() -> bool:
    """Return whether the precomputed file is incomplete or out of date."""
    worth = _shipped_worth()
    return any(find(worth.key(*entry)) is None for entry in _entries(worth))


def renew(workers: int | None = None) -> None:
    """Regenerate the precomputed file by simulating the packages of the default settings."""
    worth = _shipped_worth(workers or processors())
    entries = list(_entries(worth))
    rows = {}
    with bar(len(entries), "simulating package values", "summary") as shown:
        for entry in entries:
            rows[worth.key(*entry)] = _row(worth.summary(*entry))
            shown.update()
    aside = FILE.with_name(f".{os.getpid()}.{FILE.name}")
    keys = np.array(list(rows), np.uint64)
    np.savez_compressed(aside, rules=rules(), probe=probe(), keys=keys, rows=np.array(list(rows.values())))
    move(aside, FILE)
    _read.cache_clear()
    _matches.cache_clear()


def rules() -> str:
    """Return a SHA-256 digest of the model version and the rules' code, ignoring comments and file names."""
    codes = sorted(code_of_source(source_text(path)) for path in rule_sources())
    return hashlib.sha256("\0".join([str(SEMANTICS), *codes]).encode()).hexdigest()


def code_of_source(source: bytes) -> str:
    """Return Python source code without its comments, docstrings, blank lines and spacing."""
    words = []
    for token in tokenize.generate_tokens(io.StringIO(source.decode()).readline):
        if token.type in (tokenize.INDENT, tokenize.DEDENT):
            words.append(tokenize.tok_name[token.type])
        elif token.type != tokenize.COMMENT and token.string.strip() and not token.string.startswith('"""'):
            words.append(token.string)
    return " ".join(words)


def probe() -> Floats:
    """Simulate a few runs of several packages and return their summaries, to detect changes in the model."""
    worth = _shipped_worth()
    seed, rows = int(worth.setting.values["worth.seed"]), []
    for number in range(PROBED):
        scenario = worth.scenario(worth.codes[number * len(worth.codes) // PROBED])
        runs = simulate_runs(scenario, seed, range(number * PROBE_RUNS, (number + 1) * PROBE_RUNS))
        rows.append(_row(summarise(runs, worth.times[0])))
    return np.array(rows)


def _shipped_worth(threads: int = 1) -> PackageValues:
    setting = resolve_talks()
    seed, runs = int(setting.values["worth.seed"]), int(setting.values["worth.runs"])
    return PackageValues(setting, simulated(seed, runs, threads))


def _entries(worth: PackageValues) -> Iterator[tuple[int, Times, float, int | None]]:
    """Yield the arguments of `PackageValues.summary` for each precomputed entry (jackknife only at trust 1)."""
    for trust in TRUSTS:
        batches = [None, *range(worth.batches)] if trust == 1.0 else [None]
        for code in worth.codes:
            for times in dict.fromkeys(worth.times):
                yield from ((code, times, trust, batch) for batch in batches)


def _row(summary: Summary) -> Floats:
    lasting, rates, brought = summary
    return np.array([lasting, *astuple(rates), *brought])


@cache
def _read() -> Contents | None:
    """Read the precomputed file. Return None if it is missing or damaged; the values are then simulated."""
    try:
        with np.load(io.BytesIO(FILE.read_bytes()), allow_pickle=False) as file:
            rows = dict(zip(file["keys"].tolist(), file["rows"], strict=True))
            return Contents(str(file["rules"]), file["probe"], rows)
    except (OSError, EOFError, KeyError, ValueError, RuntimeError, zipfile.BadZipFile, zlib.error):
        return None


@cache
def _matches() -> bool:
    contents = _read()
    if contents is None or contents.rules != rules():
        return False
    now = probe()
    return now.shape == contents.probe.shape and np.allclose(now, contents.probe, rtol=TOLERANCE, atol=1e-15)


if __name__ == "__main__":
    from experiments.running.warmup import warm

    warm()
    renew()
    print(FILE)
