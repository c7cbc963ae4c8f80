"""Compare two sweeps of talks with another checkout: processor time, peak memory, and whether the runs are identical.

Each sweep has one worker and starts with an empty cache of package values, which needs Linux. The time includes the
start, the answer and the figures. Time and memory are sampled every second, over all processes.
"""

from __future__ import annotations

import argparse
import hashlib
import os
import shutil
import subprocess
import tempfile
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from unittest.mock import patch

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


def measure(checkout: Path, options: Sequence[str], runs: int, scratch: Path) -> Figures:
    """Run a sweep in a checkout, and return its processor time, its peak memory and the digest of its runs."""
    compiled_cache = usual_cache()
    shutil.rmtree(scratch / "cache" / "ceasefire", ignore_errors=True)
    out = Path(tempfile.mkdtemp(dir=scratch)) / "results"
    words = ["-m", "ceasefire", "sweep", *options, "--runs", str(runs), "--workers", "1", "--out", str(out)]
    seconds = peak = 0.0
    with (
        patch.dict(os.environ, XDG_CACHE_HOME=str(scratch / "cache")),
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
        for checkout in {other_checkout, ROOT}:
            measure(checkout, WARM_UP, 2, scratch)
        for name in sweeps:
            before = measure(other_checkout, SWEEPS[name], runs, scratch)
            after = measure(ROOT, SWEEPS[name], runs, scratch)
            figures[name] = {
                "ratio_cpu": after["seconds_cpu"] / before["seconds_cpu"],
                "ratio_memory": after["peak_mb"] / before["peak_mb"],
                "identical": after["digest"] == before["digest"],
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
