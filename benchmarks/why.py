"""Time an explanation, relative to simulating the runs of its study alone.

python -m benchmarks.why [--runs N]

The explanation starts from a stored what-if, runs and stores its study in a new folder, and is printed. The simulation
is that of a worker, without storage, and leaves out the baseline that the study also runs. Both times include those of
child processes.

With model version 11 on a busy 2 GHz Intel Xeon, ``--rounds 1`` gave a ratio of processor time of 1.03, with 400 runs
of each case.
"""

from __future__ import annotations

import argparse
import contextlib
import statistics
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

import ceasefire
from benchmarks.common import Figures, finish, say_machine
from benchmarks.store import spent
from experiments.compiled import simulate_over_sets
from experiments.designs.study import Study, stored_study
from experiments.sweep import design_of


def processor_seconds(part: Callable[[], object]) -> float:
    """Return the processor time of a call, with that of its workers."""
    before = spent()
    part()
    return spent() - before


def explain(folder: Path, runs: int, studies: list[Study]) -> None:
    """Explain a what-if from an empty folder, so that no run is copied, and note the study that this takes."""
    with tempfile.TemporaryDirectory() as place, contextlib.chdir(place):
        why = ceasefire.load(folder).why("major_attacks", runs=runs, workers=1, progress=False)
        assert why.folder and repr(why)
        studies.append(stored_study(why.folder))


def simulate(study: Study) -> None:
    """Simulate every case of a study."""
    for scenario in design_of(study).scenarios:
        simulate_over_sets(scenario, 1, range(study.runs))


def benchmark(runs: int = 400, rounds: int = 3, days: float = 365.0) -> Figures:
    """Print the figures, and return those of the last line."""
    say_machine()
    with tempfile.TemporaryDirectory() as place:
        folder, studies, ratios = Path(place) / "what-if", list[Study](), []
        options = {
            "runs": 400,
            "days": days,
            "out": folder,
            "workers": 1,
            "figures": False,
            "progress": False,
        }
        ceasefire.compare(changes={"verification.delay_hours": 72}, **options)
        ceasefire.run(days=1)  # loads the engine
        for _ in range(rounds):
            explaining = processor_seconds(partial(explain, folder, runs, studies))
            ratios.append(explaining / processor_seconds(partial(simulate, studies[-1])))
    return finish({"ratio_cpu": statistics.median(ratios), "ratios_cpu": ratios})


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=400, help="runs of each case")
    parser.add_argument("--rounds", type=int, default=3, help="repetitions of each timing")
    benchmark(**vars(parser.parse_args()))
