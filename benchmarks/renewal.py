"""Estimate the processor time of ``ceasefire findings --all`` in this checkout and in another.

The command is too slow to repeat, so `benchmarks/renewal_steps.py` counts each step's runs and times a sample.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import tempfile
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from unittest.mock import patch

from benchmarks.against import checked_out, python, usual_cache
from benchmarks.common import Figures, finish, say_machine
from environment.engine.sources import ROOT

RESULTS = ("commands", "studies", "validation", "signs", "commitment", "drivers")
PACKAGE = ("draws", "briefings", "page", "packages")
"""Steps that only a changed model needs. Only checkouts up to model version 7 have ``draws``."""
SIDES = ("this", "other")


def ask(process: subprocess.Popen[str], step: str) -> list[float]:
    """Request the seconds and simulated years of one step from a checkout's process."""
    assert process.stdin and process.stdout
    print(step, file=process.stdin, flush=True)
    if not (line := process.stdout.readline()):
        raise SystemExit(f"the step {step} could not be measured")
    return [*map(float, json.loads(line))]


def benchmark(other: str, steps: Sequence[str] = (*RESULTS, *PACKAGE), signs: Path | None = None) -> Figures:
    """Estimate the cost of the chosen steps, then print and return the figures."""
    say_machine()
    found: Figures = {}
    cache, script = usual_cache(), ["-P", str(Path(__file__).with_name("renewal_steps.py"))]
    with (
        tempfile.TemporaryDirectory() as scratch,
        tempfile.TemporaryDirectory() as empty,
        ExitStack() as ending,
    ):
        ending.enter_context(patch.dict(os.environ, XDG_CACHE_HOME=empty))  # no worth of packages is known
        here = [*script, *([str(signs.resolve())] if signs else [])]
        both = [
            ending.enter_context(python(words, folder, cache, stdin=subprocess.PIPE))
            for words, folder in ((here, ROOT), (script, checked_out(other, Path(scratch))))
        ]
        for step in steps:
            (this, years), (there, other_years) = (ask(process, step) for process in both)
            found[step] = {"this": this, "other": there, "years": years, "other_years": other_years}
            line = f"{this:6.0f} s here, {there:6.0f} s there; {years:9,.0f} and {other_years:9,.0f} years"
            print(f"{step:12}{line}", flush=True)
    for name, parts in (("results", RESULTS), ("everything", (*RESULTS, *PACKAGE))):
        if {*parts} <= {*steps}:
            this, there = (sum(found[step][side] for step in parts) for side in SIDES)
            found[name] = {"ratio": this / there, "this": this, "other": there}
            print(f"{name:12}{this:6.0f} s here, {there:6.0f} s there: {this / there:.2f}")
    return finish(found)


def main(arguments: Sequence[str] | None = None) -> None:
    parser = argparse.ArgumentParser(prog="python -m benchmarks.renewal", description=__doc__)
    parser.add_argument("other", help="the folder of another checkout, or a commit")
    parser.add_argument("--only", nargs="+", choices=(*RESULTS, *PACKAGE), default=(*RESULTS, *PACKAGE))
    parser.add_argument(
        "--signs", type=Path, help="signs.csv of a renewal here: it says where each test stopped"
    )
    given = parser.parse_args(arguments)
    if given.signs and not given.signs.is_file():
        parser.error(f"--signs: there is no file {given.signs}")
    benchmark(given.other, given.only, given.signs)


if __name__ == "__main__":
    main()
