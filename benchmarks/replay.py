"""Time answers that replay a study, relative to simulating the same runs, and measure their memory.

python -m benchmarks.replay [--runs N]

The simulation is that of a worker, without storage. Each answer opens the folder afresh, and is printed.

With model version 11 on a busy 2 GHz Intel Xeon, ``--runs 600 --rounds 1`` gave ratios of processor time of 1.6 for
violations by month, and 1.8 for combat forces sent by each state. Four times as many events raised a breakdown's peak
allocation from 52 to 58 MB. Over ten years, a breakdown of four cases by week took 3.9 times as long as over one year
(20 runs).
"""

from __future__ import annotations

import argparse
import tempfile
import tracemalloc
from functools import partial
from pathlib import Path

import ceasefire
from analysis.estimation.event_counts import Count
from benchmarks.common import Figures, alternate, finish, ratio, say_machine
from experiments.compiled import simulate_over_sets
from experiments.running.progress import showing_progress
from experiments.settings.scenario import resolve, without_partners, without_response

QUESTIONS = {
    "month": ceasefire.count("violation", actor="Russia"),
    "actor": ceasefire.count("option_chosen", option="force"),
}
"""The count that is broken down by each field. Neither is stored, so every run is replayed."""
CASES = {"reliability": [0.2, 0.4, 0.6, 0.8]}


def simulate(runs: int, days: float) -> None:
    """Simulate the plan and both baselines."""
    plan = resolve(days=days)
    for scenario in (plan, without_partners(plan), without_response(plan)):
        simulate_over_sets(scenario, 1, range(runs))


def answer(folder: Path, events: Count, by: str, runs: int | None = None) -> str:
    """Return the text of a breakdown."""
    return repr(ceasefire.Results(folder).about(events, by=by, runs=runs, workers=1))


def peak_megabytes(folder: Path, runs: int) -> float:
    """Return the most memory that a breakdown of the partners' choices in some runs takes at once."""
    tracemalloc.start()
    answer(folder, QUESTIONS["actor"], "tier", runs)
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    return peak / 1e6


def growth_with_weeks(place: Path, runs: int, days: float, rounds: int) -> float:
    """Return how many times as long a breakdown by week takes over a period that is ten times as long."""
    answers = []
    for times in (1, 10):
        folder = place / f"times-{times}"
        ceasefire.sweep(CASES, runs=runs, days=times * days, out=folder, workers=1, figures=False)
        answers.append(partial(answer, folder, QUESTIONS["month"], "week"))
    short, long = alternate(answers, rounds)
    return ratio(long, short, "cpu")


def benchmark(runs: int = 1000, rounds: int = 3, days: float = 365.0) -> Figures:
    """Print the figures, and return those of the last line."""
    say_machine()
    with tempfile.TemporaryDirectory() as place, showing_progress(False):
        folder = Path(place) / "results"
        ceasefire.compare(runs=runs, days=days, out=folder, workers=1, figures=False)
        simulate(1, days)  # loads the engine
        answers = [partial(answer, folder, events, by) for by, events in QUESTIONS.items()]
        simulating, *answering = alternate([partial(simulate, runs, days), *answers], rounds)
        figures = {
            f"ratio_{by}_cpu": ratio(took, simulating, "cpu")
            for by, took in zip(QUESTIONS, answering, strict=True)
        }
        figures["peak_mb_quarter_of_runs"] = peak_megabytes(folder, runs // 4)
        figures["peak_mb"] = peak_megabytes(folder, runs)
        figures["ratio_tenfold_weeks_cpu"] = growth_with_weeks(Path(place), max(runs // 30, 4), days, rounds)
    return finish(figures)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=1000, help="runs of each case")
    parser.add_argument("--rounds", type=int, default=3, help="repetitions of each timing")
    benchmark(**vars(parser.parse_args()))
