"""Time questions in the treaty's terms, each relative to the same command for ``reliability``.

python -m benchmarks.terms [--runs N] [--rounds N]

Each command runs in a process and an empty folder of its own, with one worker, after the model has been compiled.

On a busy 2 GHz Intel Xeon, two trials of ``--rounds 1`` with 400 runs gave ratios of 1.16 and 1.18 for ``troops``, 1.03
and 0.78 for ``army``, and 1.00 and 0.86 for ``signature_day``.
"""

from __future__ import annotations

import argparse
import subprocess
import sys
import tempfile
from functools import partial

from benchmarks.common import Figures, Took, finish, ratio, say_machine
from benchmarks.store import taken

SWEEP, WHAT_IF = "sweep --vary reliability=0.2,0.5,0.8", "compare plan --change reliability=0.6"
QUESTIONS = {
    "troops": ("sweep --vary troops=10000,25000,60000", SWEEP),
    "army": ("compare plan --change army=600000", WHAT_IF),
    "signature_day": ("compare plan --change signature_day=180", WHAT_IF),
}
"""The command for each setting, and the one with which it is compared."""


def run_command(command: str) -> None:
    """Run a command of Ceasefire in an empty folder, so that no stored run is copied."""
    with tempfile.TemporaryDirectory() as folder:
        words = [sys.executable, "-m", "ceasefire", *command.split()]
        subprocess.run(words, cwd=folder, check=True, capture_output=True)


def benchmark(runs: int = 400, rounds: int = 3) -> Figures:
    """Print the figures, and return those of the last line."""
    say_machine()
    run_command("compare plan --runs 4 --days 10 --workers 1")  # compiles the model
    times: dict[str, list[Took]] = {command: [] for pair in QUESTIONS.values() for command in pair}
    for number in range(rounds):
        for command in reversed(times) if number % 2 else times:
            times[command].append(taken(partial(run_command, f"{command} --runs {runs} --workers 1")))
    ratios = {
        f"ratio_{setting}_cpu": ratio(times[question], times[reference], "cpu")
        for setting, (question, reference) in QUESTIONS.items()
    }
    return finish(ratios)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=400, help="runs of each case")
    parser.add_argument("--rounds", type=int, default=3, help="repetitions of each timing")
    benchmark(**vars(parser.parse_args()))
