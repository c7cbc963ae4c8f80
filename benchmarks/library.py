"""Measure the cost of starting up and of runs over the calibrated parameter sets, against another checkout.

Both checkouts run in this Python environment, in turn. Times are processor times, child processes included.
Their programs import modules by the former names, which both checkouts know.
"""

from __future__ import annotations

import argparse
import json
import os
import tempfile
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

from benchmarks.against import Checkout, Watched, checked_out, in_turn, print_ratio, usual_cache, watch
from benchmarks.common import Figures, finish, say_machine
from environment.engine.sources import ROOT

ROUNDS, SETS = 3, 100
OWN_SETTINGS = ("compare", "multi-tier", "--set", "verification.delay_hours=22.5")
IN_PYTHON = """
import os, sys
import ceasefire
os.chdir(sys.argv[1])
print(ceasefire.compare("multi-tier", runs=int(sys.argv[2]) or None, **{"verification.delay_hours": 22.5}))
"""
"""The same comparison in Python, where its results are only printed."""
SET_UP = """
import sys, time
from dataclasses import replace
from environment import loop
from experiments import compiled
from experiments.engines import ENGINES, load_engine
from experiments.sampling import draws
from experiments.scenario import resolve

try:
    from experiments.parameter_sets import replication_scenario
except ImportError:  # model version 7 and earlier
    def replication_scenario(scenario, seed, replication, sets=draws()):
        drawn = replace(scenario, values={**scenario.values, **sets[replication // 4 % len(sets)]})
        compiled.packed(drawn, compiled.promised(scenario))
        return drawn

ENTRY = "run_task" if hasattr(loop, "run_task") else "work"  # its name up to release 0.3.0
def timed_work(*args, work=getattr(loop, ENTRY)):
    start = time.process_time()
    work(*args)
    in_loop.append(time.process_time() - start)

scenario, engine, runs, in_loop = resolve(), load_engine(ENGINES["compiled"]), 4 * int(sys.argv[1]), []
engine.run(replication_scenario(scenario, 1, runs), 1, range(1))
setattr(loop, ENTRY, timed_work)
start = time.process_time()
for first in range(0, runs, 4):
    engine.run(replication_scenario(scenario, 1, first), 1, range(first, first + 4))
print(4 * ((time.process_time() - start) / sum(in_loop) - 1))
"""
"""Prints the time that a block of four runs spends outside the event loop, in units of one run."""
TALKS = """
import pathlib, runpy, sys
import mesa
from experiments.talks import worth
worth.folder = lambda empty=pathlib.Path(sys.argv[1]): empty
sys.argv = ["ceasefire.py", "talks", "--seed", "2"]
runpy.run_path("ceasefire.py", run_name="__main__")
"""
"""Runs the talks with an empty cache of simulated package values, and leaves the user's cache alone."""
LAUNCHER = """
import contextlib, ctypes, os, subprocess, sys
if sys.platform == "linux":
    ctypes.CDLL(None).prctl(36, 1, 0, 0, 0)  # PR_SET_CHILD_SUBREAPER
code = subprocess.call([sys.executable, *sys.argv[1:]])
with contextlib.suppress(ChildProcessError):
    while sys.platform == "linux":
        os.wait()
sys.exit(code)
"""
"""Adopts the processes that outlive a command. The time of a fork server and its workers would be lost otherwise."""


def timed(words: Sequence[str], checkout: Checkout) -> tuple[float, Watched]:
    """Run Python in a checkout; return the processor seconds of all its processes, and what `watch` saw."""
    before = os.times()
    seen = watch(["-c", LAUNCHER, *words], checkout.folder, checkout.cache)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system, seen


def command(words: Sequence[str], checkout: Checkout, out: Path) -> tuple[float, Watched]:
    """Time a command that writes a results folder."""
    runs = ["--runs", str(checkout.runs)] if checkout.runs else []
    return timed(["ceasefire.py", *words, *runs, "--out", str(out)], checkout)


def set_up(checkout: Checkout) -> Figures:
    """Return the time to set up a parameter set, in units of one run."""
    _, seen = timed(["-c", SET_UP, str(checkout.runs or SETS)], checkout)
    return {"set_up_runs": float(seen.line)}


def compare(checkout: Checkout) -> Figures:
    """Return the processor time of a comparison with the user's own settings."""
    with tempfile.TemporaryDirectory() as scratch:
        return {"compare_seconds": command(OWN_SETTINGS, checkout, Path(scratch, "results"))[0]}


def in_python(checkout: Checkout) -> Figures:
    """Return the processor time of a program that prints that comparison."""
    with tempfile.TemporaryDirectory() as scratch:
        return {"python_seconds": timed(["-c", IN_PYTHON, scratch, str(checkout.runs or 0)], checkout)[0]}


def default_talks(checkout: Checkout) -> Figures:
    """Return the processor time of ``ceasefire talks``, whose package values are precomputed."""
    return {"default_talks_seconds": timed(["ceasefire.py", "talks"], checkout)[0]}


def talks(checkout: Checkout) -> Figures:
    """Return the processor time of ``talks --seed 2``."""
    with tempfile.TemporaryDirectory() as empty:
        return {"talks_seconds": timed(["-c", TALKS, empty], checkout)[0]}


def sweep(checkout: Checkout) -> Figures:
    """Return the processor time per stored run and the peak memory of ``sweep reliability``."""
    with tempfile.TemporaryDirectory() as scratch:
        out = Path(scratch, "results")
        seconds, seen = command(("sweep", "reliability"), checkout, out)
        stored = json.loads((out / "provenance.json").read_text(encoding="utf-8"))["runs"]
    return {"stored_run_ms": 1000 * seconds / stored, "peak_mb": seen.peak_mb}


def contribution_error(checkout: Checkout) -> float:
    """Return the Monte Carlo error of the partners' contribution in that comparison, in percentage points."""
    from analysis.results import Results

    with tempfile.TemporaryDirectory() as scratch:
        out = Path(scratch, "results")
        command(OWN_SETTINGS, checkout, out)
        rows = Results(out).estimates.query("quantity == 'holds' and baseline == 'Ukraine alone'")
    return 100 * float(rows["mc_error"].max())


PARTS: dict[str, Callable[[Checkout], Figures]] = {
    "set-up": set_up,
    "compare": compare,
    "python": in_python,
    "default-talks": default_talks,
    "talks": talks,
    "sweep": sweep,
}


def benchmark(
    other: str, parts: Sequence[str] = (), rounds: int = ROUNDS, runs: int | None = None
) -> Figures:
    """Measure some of `PARTS`, or all; print the figures and return them."""
    say_machine()
    parts, found = parts or list(PARTS), {}
    with tempfile.TemporaryDirectory() as scratch, ExitStack() as ending:
        folders = ROOT, checked_out(other, Path(scratch))
        both = [Checkout(folder, usual_cache(), runs, ending) for folder in folders]
        if set(parts) != {"set-up"}:  # compile first; the set-up part does so before it starts its clock
            for each in both:
                timed(["-c", "from experiments.warmup import warm; warm()"], each)
                if {"compare", "python"} & set(parts):  # writes bytecode and the cache of fonts
                    compare(replace(each, runs=4))
                if "default-talks" in parts:
                    default_talks(each)
        for part in parts:
            for name, figure in in_turn(PARTS[part], both, rounds).items():
                found[name] = figure
                print_ratio(name, figure)
        if "compare" in parts:
            found["contribution_error"] = error = contribution_error(both[0])
            print(f"{'contribution_error':24} {error:.2f} percentage points here")
    return finish(found)


def main(arguments: Sequence[str] | None = None) -> None:
    """Parse the command line and run the benchmark."""
    parser = argparse.ArgumentParser(prog="python -m benchmarks.library", description=__doc__)
    parser.add_argument("other", help="the folder of another checkout, or a commit")
    parser.add_argument("--only", nargs="+", choices=PARTS, default=())
    parser.add_argument("--rounds", type=int, default=ROUNDS)
    parser.add_argument("--runs", type=int, help="runs per arm, and parameter sets, for a quick trial")
    given = parser.parse_args(arguments)
    if given.rounds < 1 or (given.runs is not None and given.runs < 1):
        parser.error("--rounds and --runs must be 1 or more")
    benchmark(given.other, given.only, given.rounds, given.runs)


if __name__ == "__main__":
    main()
