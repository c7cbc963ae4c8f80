"""Measure the processor time until a command prints its answer, against the whole command in another checkout.

Both checkouts run in this Python environment, in turn. Child processes are included, all of them only on Linux.
"""

from __future__ import annotations

import argparse
import tempfile
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from benchmarks.against import TURNS, Checkout, checked_out, in_turn, print_ratio, usual_cache
from benchmarks.common import Figures, finish, say_machine
from benchmarks.library import command
from environment.engine.sources import ROOT

ROUNDS = 3
RUN = "run"
"""Name of the measurement of one simulated year, which `benchmarks.against` makes."""


@dataclass(frozen=True)
class Question:
    """A command, with its runs per arm in this checkout and in the other one."""

    words: tuple[str, ...]
    runs_here: int
    runs_there: int


QUESTIONS = {
    "what-if": Question(("compare", "plan", "--change", "response.preagreed_mean_hours=36"), 1300, 1300),
    "compare": Question(("compare", "plan"), 2000, 400),
    "sweep": Question(("sweep", "reliability"), 2000, 400),
}


def seconds(name: str, here: Checkout, checkout: Checkout) -> Figures:
    """Return a command's processor time: until its answer in the checkout `here`, and until its end in any other."""
    question = QUESTIONS[name]
    runs = checkout.runs or (question.runs_here if checkout is here else question.runs_there)
    with tempfile.TemporaryDirectory() as scratch:
        whole, seen = command(question.words, replace(checkout, runs=runs), Path(scratch, "results"))
    return {f"{name.replace('-', '_')}_seconds": (seen.first_cpu or whole) if checkout is here else whole}


def benchmark(
    other: str, parts: Sequence[str] = (), rounds: int = ROUNDS, runs: int | None = None
) -> Figures:
    """Measure some of `QUESTIONS` and `RUN`, or all; print the figures and return them."""
    say_machine()
    parts, found = parts or [*QUESTIONS, RUN], {}
    with tempfile.TemporaryDirectory() as scratch, ExitStack() as ending:
        both = [
            Checkout(each, usual_cache(), runs, ending) for each in (ROOT, checked_out(other, Path(scratch)))
        ]
        if set(parts) != {RUN}:
            for each in both:  # compiles the model, and writes bytecode and the cache of fonts
                seconds("compare", both[0], replace(each, runs=4))
        for part in parts:
            if part == RUN:
                figures = in_turn(Checkout.run, both, rounds * TURNS)
            else:
                figures = in_turn(partial(seconds, part, both[0]), both, rounds)
            for name, figure in figures.items():
                print_ratio(name, figure)
            found |= figures
    return finish(found)


def main(arguments: Sequence[str] | None = None) -> None:
    """Parse the command line and run the benchmark."""
    parser = argparse.ArgumentParser(prog="python -m benchmarks.answers", description=__doc__)
    parser.add_argument("other", help="the folder of another checkout, or a commit")
    parser.add_argument("--only", nargs="+", choices=[*QUESTIONS, RUN], default=())
    parser.add_argument("--rounds", type=int, default=ROUNDS)
    parser.add_argument("--runs", type=int, help="runs per arm in both checkouts, for a quick trial")
    given = parser.parse_args(arguments)
    if given.rounds < 1 or (given.runs is not None and given.runs < 1):
        parser.error("--rounds and --runs must be 1 or more")
    benchmark(given.other, given.only, given.rounds, given.runs)


if __name__ == "__main__":
    main()
