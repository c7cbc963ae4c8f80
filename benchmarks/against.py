"""Compare the speed of this checkout with another. Each ratio is this checkout's figure divided by the other's.

Both run in this Python environment. Caches are filled before anything is timed.

Most figures are wall time, so this needs idle cores, as well as the extra ``cluster``.
"""

from __future__ import annotations

import argparse
import io
import os
import statistics
import subprocess
import sys
import tarfile
import tempfile
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import IO, Any

import platformdirs
import psutil

from benchmarks.common import Figures, finish, say_machine
from environment.engine.sources import ROOT

ROUNDS, RUNS = 3, 100
TURNS = 10
"""Turns per round in which each checkout simulates `RUNS` runs. Short turns even out the load of a shared machine."""
SAMPLED = 0.25
"""Seconds between two samples of memory use."""
SIMULATE = """
import sys, time
from experiments.compiled import results
from experiments.settings.scenario import resolve
scenario = resolve()
results(scenario, 1, range(1))
for runs in map(int, sys.stdin):
    start = time.process_time()
    results(scenario, 1, range(runs))
    print(1000 * (time.process_time() - start) / runs)
"""
REPEAT = """
import contextlib, statistics, sys, tempfile, time
import ceasefire

def what_if(number):
    changes = {"response.preagreed_mean_hours": 36 + number}
    str(ceasefire.compare("plan", changes=changes, runs=int(sys.argv[1]) or None, progress=False))

def model(number):
    ceasefire.CeasefireModel(seed=number)

def seconds(call, number):
    start = time.perf_counter()
    call(number)
    return time.perf_counter() - start

with tempfile.TemporaryDirectory() as empty, contextlib.chdir(empty):
    what_if(0)
    model(0)
    for turn, _ in enumerate(sys.stdin, 1):
        print(seconds(what_if, turn), statistics.median(seconds(model, 20 * turn + k) for k in range(20)))
"""
"""After a first what-if and a first model, prints the elapsed time of further ones, with new values and seeds."""
EXAMPLE = """
import contextlib, inspect, sys, tempfile
import psutil
import ceasefire

options = {"figures": False} if "figures" in inspect.signature(ceasefire.sweep).parameters else {}
with tempfile.TemporaryDirectory() as empty, contextlib.chdir(empty):
    grid = {"reliability": [0.2, 0.5, 0.8], "arrival_hours": [18, 72]}
    attacks = ceasefire.sweep(grid, runs=int(sys.argv[1]) or None, **options).about("major_attacks")
    str(attacks)
    attacks.plot().figure.savefig("attacks.png")
own = psutil.Process()
print(sum(sum(each.cpu_times()[:4]) for each in (own, *own.children(recursive=True))))
"""
"""Prints the processor time of the README's Python example, without stored figures if the checkout can skip them."""
PARTS = {
    "example": ("example_seconds_cpu",),
    "run": ("run_ms",),
    "first-line": ("first_line_seconds",),
    "command": ("command_seconds", "peak_mb"),
    "cold": ("cold_first_line_seconds",),
    "talks": ("talks_seconds",),
    "second": ("second_what_if_seconds", "second_model_ms"),
}
"""The available measurements and the figures that each produces."""


@dataclass(frozen=True)
class Watched:
    """A process's first line of output, the seconds until that line and until it ended, and its peak memory."""

    line: str
    first: float
    whole: float
    peak_mb: float


def python(words: Sequence[str], folder: Path, cache: Path, **options: Any) -> subprocess.Popen[str]:
    """Start Python in a checkout, with its output piped and compiled code cached in `cache`."""
    variables = {**os.environ, "CEASEFIRE_CACHE": str(cache), "CEASEFIRE_PLAIN": "0", "PYTHONUNBUFFERED": "1"}
    variables |= {"PYTHONPATH": str(folder), "PYTHONDONTWRITEBYTECODE": ""}
    return subprocess.Popen(
        [sys.executable, *words], cwd=folder, env=variables, stdout=subprocess.PIPE, text=True, **options
    )


def usual_cache() -> Path:
    """Return this machine's cache folder for compiled code."""
    return Path(os.environ.get("CEASEFIRE_CACHE") or platformdirs.user_cache_dir("ceasefire"))


def watch(words: Sequence[str], folder: Path, cache: Path) -> Watched:
    """Run Python in a checkout until it ends, and return its timings and peak memory."""
    start, peak = time.perf_counter(), 0.0

    def listen(output: IO[str] | None) -> tuple[str, float]:
        assert output is not None
        first = output.readline(), time.perf_counter() - start
        output.read()
        return first

    with (
        tempfile.TemporaryFile("w+") as errors,
        python(words, folder, cache, stderr=errors) as process,
        ThreadPoolExecutor(1) as pool,
    ):
        heard = pool.submit(listen, process.stdout)
        while process.poll() is None:
            peak = max(peak, megabytes(process.pid))
            with suppress(subprocess.TimeoutExpired):
                process.wait(SAMPLED)
        whole = time.perf_counter() - start
        if process.returncode:
            errors.seek(0)
            raise SystemExit(f"{' '.join(words)} failed in {folder}:\n{errors.read()}")
        return Watched(*heard.result(), whole, peak)


def megabytes(pid: int) -> float:
    """Return the memory of a process and its children in MB, counting shared pages once where possible."""
    total = 0.0
    with suppress(psutil.Error):
        parent = psutil.Process(pid)
        for each in (parent, *parent.children(recursive=True)):
            total += each.memory_full_info().pss if psutil.LINUX else each.memory_info().rss
    return total / 1e6


@dataclass(frozen=True)
class Checkout:
    """A checkout to benchmark. `runs` reduces the size of a trial, and `ending` closes its process."""

    folder: Path
    cache: Path
    runs: int | None
    ending: ExitStack

    @cached_property
    def _engine(self) -> subprocess.Popen[str]:
        return self.ending.enter_context(
            python(["-c", SIMULATE], self.folder, self.cache, stdin=subprocess.PIPE)
        )

    def run(self) -> Figures:
        """Measure the processor time of one simulated year under the plan."""
        assert self._engine.stdin and self._engine.stdout
        print(self.runs or RUNS, file=self._engine.stdin, flush=True)
        return {"run_ms": float(self._engine.stdout.readline())}

    @cached_property
    def _session(self) -> subprocess.Popen[str]:
        words = ["-c", REPEAT, str(self.runs or 0)]
        return self.ending.enter_context(python(words, self.folder, self.cache, stdin=subprocess.PIPE))

    def second(self) -> Figures:
        """Time a what-if about the partners and the construction of a model, in a process that has done both before."""
        assert self._session.stdin and self._session.stdout
        print(file=self._session.stdin, flush=True)
        what_if, model = map(float, self._session.stdout.readline().split())
        return {"second_what_if_seconds": what_if, "second_model_ms": 1000 * model}

    def example(self, runs: int | None = None) -> Figures:
        """Measure the processor time of the README's Python example, including its workers."""
        words = ["-c", EXAMPLE, str(runs or self.runs or 0)]
        return {"example_seconds_cpu": float(watch(words, self.folder, self.cache).line)}

    def sweep(self) -> Figures:
        """Time ``sweep reliability`` with the model already compiled."""
        took = self.reliability(self.cache, self.runs)
        return {"first_line_seconds": took.first, "command_seconds": took.whole, "peak_mb": took.peak_mb}

    def cold(self) -> Figures:
        """Time ``sweep reliability`` until its first line, starting with an empty cache."""
        with tempfile.TemporaryDirectory() as empty:
            return {"cold_first_line_seconds": self.reliability(Path(empty), self.runs).first}

    def talks(self) -> Figures:
        """Time ``ceasefire talks``."""
        return {"talks_seconds": watch(["-m", "ceasefire", "talks"], self.folder, self.cache).whole}

    def reliability(self, cache: Path, runs: int | None) -> Watched:
        """Run ``sweep reliability`` into a temporary folder."""
        with tempfile.TemporaryDirectory() as out:
            words = ["-m", "ceasefire", "sweep", "reliability", "--out", f"{out}/results"]
            return watch([*words, *(["--runs", str(runs)] if runs else [])], self.folder, cache)


MEASURES: dict[str, Callable[[Checkout], Figures]] = {
    "example": Checkout.example,
    "run": Checkout.run,
    "first-line": Checkout.sweep,
    "command": Checkout.sweep,
    "cold": Checkout.cold,
    "talks": Checkout.talks,
    "second": Checkout.second,
}


def checked_out(other: str, scratch: Path) -> Path:
    """Return the folder of the other checkout, unpacking it into `scratch` if it is a commit."""
    if any(Path(other, name).is_file() for name in ("ceasefire/__init__.py", "ceasefire.py")):
        return Path(other).resolve()
    done = subprocess.run(["git", "archive", other], cwd=ROOT, capture_output=True, check=False)
    if done.returncode:
        raise SystemExit(f"{other!r} is neither a folder with a checkout nor a commit of this repository")
    with tarfile.open(fileobj=io.BytesIO(done.stdout)) as archive:
        archive.extractall(scratch, filter="data")
    return scratch


def in_turn(measure: Callable[[Checkout], Figures], both: Sequence[Checkout], rounds: int) -> Figures:
    """Measure both checkouts in alternating order; return each figure's medians and the range of its ratio."""
    pairs = []
    for number in range(rounds):
        order = -1 if number % 2 else 1
        pairs.append([measure(each) for each in both[::order]][::order])
    found = {}
    for name in pairs[0][0]:
        ratios = [this[name] / other[name] for this, other in pairs]
        this, other = (statistics.median(pair[side][name] for pair in pairs) for side in (0, 1))
        ratio = statistics.median(ratios)
        found[name] = {
            "ratio": ratio,
            "least": min(ratios),
            "most": max(ratios),
            "this": this,
            "other": other,
        }
    return found


def print_ratio(name: str, figure: Figures) -> None:
    """Print one of the figures that `in_turn` returns."""
    line = "{ratio:.2f} ({least:.2f} to {most:.2f}): {this:.4g} here, {other:.4g} there"
    print(f"{name:24}", line.format(**figure), flush=True)


def benchmark(
    other: str, parts: Sequence[str] = (), rounds: int = ROUNDS, runs: int | None = None
) -> Figures:
    """Run the chosen measurements (all by default), then print and return the figures."""
    say_machine()
    parts, found = parts or list(PARTS), {}
    wanted = [name for part in parts for name in PARTS[part]]
    cache = usual_cache()
    with tempfile.TemporaryDirectory() as scratch, ExitStack() as ending:
        both = [Checkout(folder, cache, runs, ending) for folder in (ROOT, checked_out(other, Path(scratch)))]
        for each in both:
            if {"first-line", "command", "cold"} & set(parts):
                each.reliability(cache, 4)
            if "example" in parts:
                each.example(4)
            if "talks" in parts:
                each.talks()
        for measure in dict.fromkeys(MEASURES[part] for part in parts):
            turns = rounds * TURNS if measure is Checkout.run else rounds
            for name, figure in in_turn(measure, both, turns).items():
                if name in wanted:
                    found[name] = figure
                    print_ratio(name, figure)
    return finish(found)


def main(arguments: Sequence[str] | None = None) -> None:
    parser = argparse.ArgumentParser(prog="python -m benchmarks.against", description=__doc__)
    parser.add_argument("other", help="the folder of another checkout, or a commit")
    parser.add_argument("--only", nargs="+", choices=PARTS, default=())
    parser.add_argument("--rounds", type=int, default=ROUNDS)
    parser.add_argument("--runs", type=int, help="runs for each point of the sweep, for a quick trial")
    given = parser.parse_args(arguments)
    if given.rounds < 1:
        parser.error("--rounds must be 1 or more")
    benchmark(given.other, given.only, given.rounds, given.runs)


if __name__ == "__main__":
    main()
