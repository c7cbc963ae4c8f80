"""Time negotiations in this checkout and in one of an earlier commit, and check that their outcomes are the same.

    python -m benchmarks.negotiations CHECKOUT [--runs N] [--rounds N]

For a firm and a flexible Russia and both protocols, it times the first negotiation alone, with its log, and a whole run
of a sweep with one attempt at talks: the negotiation, its cease-fire, its outcomes, and the repetition with shifted
package values. Each checkout has one process, which first plays other runs to load the package values. The two then
take turns, with new runs in every round. A speed-up is the other checkout's total processor time divided by this one's.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import product
from pathlib import Path

from benchmarks.common import Figures, finish, say_machine
from benchmarks.processes import ROOT

POSITIONS = ("firm", "flexible")
PROTOCOLS = ("mediated", "alternating")
PARTS = ("negotiation", "whole")

WORKER = """
import json, sys, time
from experiments.talks import course, engine
from experiments.talks.setting import resolve_talks

def negotiation(setting, run):
    model = course.first_talks(setting, engine.worth_of(setting), None, 1, run).model
    model.run()
    return model.log

def whole(setting, run):
    return engine.simulate(setting, 1, run)

for line in sys.stdin:
    part, settings, first, end = json.loads(line)
    setting = resolve_talks(settings=settings)
    setting.digest()
    began = time.process_time()
    results = [globals()[part](setting, run) for run in range(first, end)]
    print(json.dumps([time.process_time() - began, repr(results)]), flush=True)
"""
"""A program that plays the runs that each line of its input asks for, and prints their time and results."""


@contextmanager
def worker(checkout: Path) -> Iterator[subprocess.Popen[str]]:
    """Start the `WORKER` on the code of a checkout. It ends when its input is closed."""
    with subprocess.Popen(
        [sys.executable, "-c", WORKER],
        cwd=checkout,
        env=os.environ | {"PYTHONPATH": str(checkout.resolve()), "OPENBLAS_NUM_THREADS": "1"},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        encoding="utf-8",
    ) as process:
        yield process


def play(process: subprocess.Popen[str], part: str, settings: Figures, runs: range) -> tuple[float, str]:
    """Have a worker play some runs, and return their processor seconds and their results as text."""
    assert process.stdin and process.stdout
    print(json.dumps([part, settings, runs.start, runs.stop]), file=process.stdin, flush=True)
    answer = process.stdout.readline()
    if not answer:
        raise SystemExit("a checkout could not play the talks")
    seconds, results = json.loads(answer)
    return seconds, results


def compare(
    workers: list[subprocess.Popen[str]], part: str, settings: Figures, runs: int, rounds: int
) -> Figures:
    """Return the milliseconds per run in both checkouts, the speed-up, and whether all results are the same."""
    seconds, is_same = [0.0, 0.0], True
    for process in workers:
        play(process, part, settings, range(runs * rounds, runs * rounds + runs))
    for number in range(rounds):
        results = set()
        for place in (number % 2, 1 - number % 2):
            took, result = play(workers[place], part, settings, range(number * runs, (number + 1) * runs))
            seconds[place] += took
            results.add(result)
        is_same &= len(results) == 1
    ours, theirs = (1000.0 * total / (runs * rounds) for total in seconds)
    return {"ms_cpu": ours, "other_ms_cpu": theirs, "speed_up": theirs / ours, "same": is_same}


def benchmark(checkout: Path, runs: int = 8, rounds: int = 12) -> Figures:
    """Print the figures, and return those of the last line."""
    say_machine()
    found = {}
    with worker(ROOT) as ours, worker(checkout) as theirs:
        for position, protocol, part in product(POSITIONS, PROTOCOLS, PARTS):
            settings = {"russia_position": position, "talks.protocol": protocol, "talks.meetings": 1}
            figures = compare([ours, theirs], part, settings, runs, rounds)
            found[f"{position}_{protocol}_{part}"] = figures
            numbers = ", ".join(f"{key} {value:.3g}" for key, value in figures.items() if key != "same")
            verdict = "same results" if figures["same"] else "DIFFERENT RESULTS"
            print(f"{position:8} {protocol:11} {part:11} {numbers}, {verdict}", flush=True)
    return finish(found)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkout", type=Path, help="the folder of another checkout")
    parser.add_argument("--runs", type=int, default=8, help="runs per round")
    parser.add_argument("--rounds", type=int, default=12)
    given = parser.parse_args()
    if min(given.runs, given.rounds) < 1:
        parser.error("--runs and --rounds must be 1 or more")
    if not (given.checkout / "experiments" / "talks" / "engine.py").is_file():
        parser.error(f"{given.checkout} is not a checkout")
    benchmark(given.checkout, given.runs, given.rounds)
