"""Compare two sweeps of talks with another checkout: processor time, peak memory, and any difference between the runs.

Each sweep has one worker and starts with an empty cache of package values, which needs Linux. The time includes the
start, the answer and the figures. Time and memory are sampled every second, over all processes.

With model version 11 on a busy 2 GHz Intel Xeon, 100 runs took 152 s of processor time for the sweep of pressure, and
81 s for that of reliability.
"""

from __future__ import annotations

import argparse
import hashlib
import math
import os
import shutil
import subprocess
import tempfile
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from unittest.mock import patch

import pandas as pd
import psutil

from benchmarks.against import checked_out, megabytes, python, usual_cache
from benchmarks.common import Figures, finish, say_machine
from environment.engine.sources import ROOT

SWEEPS = {
    "pressure": ("--vary", "talks.pressure=0,0.5,1"),
    "reliability": ("--vary", "reliability=0.1,0.9", "--quantity", "agreed"),
}
WARM_UP = ("--vary", "talks.pressure=0,1", "--set", "talks.meetings=1")
"""A sweep that fills the caches of compiled code and fonts."""
RUNS = 100
SAMPLE_SECONDS = 1.0


def processor_seconds(pid: int) -> float:
    """Return the processor time so far of a process and its descendants, including those that have ended."""
    seconds = 0.0
    with suppress(psutil.Error):
        parent = psutil.Process(pid)
        for process in (parent, *parent.children(recursive=True)):
            seconds += sum(process.cpu_times()[:4])
    return seconds


def runs_digest(folder: Path) -> str:
    """Return a digest of a folder's Parquet files without their footers, which have a digest of the source code."""
    digest = hashlib.sha256()
    for file in sorted((folder / "runs").iterdir()):
        data = file.read_bytes()
        footer_size = 8 + int.from_bytes(data[-8:-4], "little")
        digest.update(data[:-footer_size])
    return digest.hexdigest()[:16]


def largest_difference(first: Path, second: Path) -> float:
    """Return the largest difference between the numbers in two folders' runs; infinity if anything else differs.

    Precomputed package values can differ in their last bit from those that another processor calculates.
    """
    before, after = (pd.read_parquet(folder / "runs") for folder in (first, second))
    numbers = before.select_dtypes("float").columns
    has_same_gaps = before.isna().equals(after.isna())
    if not (has_same_gaps and before.drop(columns=numbers).equals(after.drop(columns=numbers))):
        return math.inf
    differences = (before[numbers] - after[numbers]).abs()
    return float(differences.max().max())


def measure(checkout: Path, options: Sequence[str], runs: int, out: Path) -> Figures:
    """Run a checkout's sweep into a new folder, and return its processor time, peak memory and digest of runs."""
    compiled_cache = usual_cache()
    cache = out.parent / "cache"
    shutil.rmtree(cache / "ceasefire", ignore_errors=True)
    words = ["-m", "ceasefire", "sweep", *options, "--runs", str(runs), "--workers", "1", "--out", str(out)]
    seconds = peak = 0.0
    with (
        patch.dict(os.environ, XDG_CACHE_HOME=str(cache)),
        python(words, checkout, compiled_cache) as process,
    ):
        while process.poll() is None:
            seconds = max(seconds, processor_seconds(process.pid))
            peak = max(peak, megabytes(process.pid))
            with suppress(subprocess.TimeoutExpired):
                process.wait(SAMPLE_SECONDS)
    if process.returncode:
        raise SystemExit(f"{' '.join(words)} failed in {checkout}")
    return {"seconds_cpu": seconds, "peak_mb": peak, "digest": runs_digest(out)}


def benchmark(other: str, sweeps: Sequence[str] = tuple(SWEEPS), runs: int = RUNS) -> Figures:
    """Run each sweep once in both checkouts, then print and return the figures."""
    say_machine()
    figures = {}
    with tempfile.TemporaryDirectory() as folder:
        scratch = Path(folder)
        other_checkout = checked_out(other, scratch / "other")
        for number, checkout in enumerate({other_checkout, ROOT}):
            measure(checkout, WARM_UP, 2, scratch / f"warm-up-{number}")
        for name in sweeps:
            other_folder = scratch / f"{name}-other"
            own_folder = scratch / name
            before = measure(other_checkout, SWEEPS[name], runs, other_folder)
            after = measure(ROOT, SWEEPS[name], runs, own_folder)
            figures[name] = {
                "ratio_cpu": after["seconds_cpu"] / before["seconds_cpu"],
                "ratio_memory": after["peak_mb"] / before["peak_mb"],
                "identical": after["digest"] == before["digest"],
                "largest_difference": f"{largest_difference(other_folder, own_folder):.1g}",
                "this": after,
                "other": before,
            }
            print(f"{name}: {after} here, {before} there", flush=True)
    return finish(figures)


def main(arguments: Sequence[str] | None = None) -> None:
    parser = argparse.ArgumentParser(prog="python -m benchmarks.talks", description=__doc__)
    parser.add_argument("other", help="the folder of another checkout, or a commit")
    parser.add_argument("--only", nargs="+", choices=SWEEPS, default=tuple(SWEEPS))
    parser.add_argument("--runs", type=int, default=RUNS)
    options = parser.parse_args(arguments)
    if not psutil.LINUX:
        parser.error("this benchmark needs Linux")
    benchmark(options.other, options.only, options.runs)


if __name__ == "__main__":
    main()
