"""Time our runner beside Mesa's ``batch_run`` and EMA Workbench, which the dependency group ``oracle`` installs.

    ./run --isolated --group oracle python -m benchmarks.peers [ROUTE ...] [--rounds N]

Each route runs in new processes at two sizes. The difference in processor time gives the cost of one more run, and the
rest is the fixed cost. Three routes run a model that does nothing, which leaves the runner's own cost; ours and EMA
Workbench also store the runs. The others simulate the plan for a year at two reliabilities, with fixed parameters.
Ratios are to our runner on the same model, in the same round.
"""

from __future__ import annotations

import argparse
import statistics
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from benchmarks.common import Figures, finish, say_machine
from benchmarks.processes import measured

EMPTY_MODEL = """
def simulate(scenario, seed, replication):
    return {"violence": 1.0, "days_survived": float(replication)}
"""
SWEEP = """
import ceasefire, pathlib
from experiments.designs.study import parse_study
from experiments.sweep import run_sweep
fields = {"parameters": {"reliability": [0.3, 0.6]}, "fixed_parameters": True, "ukraine_alone": False}
study = parse_study(fields | {"runs": RUNS // 2, "comparison": "none"}, "peers")
run_sweep(study, pathlib.Path("out"), workers=1, progress=False, simulate=ENGINE)
"""
EMPTY_BATCH = """
import mesa
class Empty(mesa.Model):
    def __init__(self, x, rng=None):
        super().__init__(rng=rng)
        self.x, self.datacollector = x, mesa.DataCollector({"violence": "x", "days_survived": "x"})
    def step(self):
        self.datacollector.collect(self)
        self.running = False
mesa.batch_run(Empty, {"x": [0.3, 0.6]}, rng=range(RUNS // 2), display_progress=False)
"""
EMPTY_WORKBENCH = """
from ema_workbench import Model, RealParameter, ScalarOutcome, perform_experiments, save_results
model = Model("empty", function=lambda x: {"violence": x, "days_survived": 1.0})
model.uncertainties = [RealParameter("x", 0, 1)]
model.outcomes = [ScalarOutcome("violence"), ScalarOutcome("days_survived")]
save_results(perform_experiments(model, RUNS), "out.tar.gz")
"""
PLAN_BATCH = """
import ceasefire, mesa
grid = {"reliability": [0.3, 0.6], "fixed_parameters": True}
mesa.batch_run(ceasefire.CeasefireModel, grid, rng=range(RUNS // 2), max_steps=9000, display_progress=False)
"""


class Route(NamedTuple):
    """A program that makes ``RUNS`` runs, its larger number of runs, and our route with the same model."""

    program: str
    runs: int
    ours: str


ROUTES = {
    "empty-sweep": Route(SWEEP.replace("ENGINE", "'empty_model:simulate'"), 60_000, "empty-sweep"),
    "empty-batch_run": Route(EMPTY_BATCH, 10_000, "empty-sweep"),
    "empty-ema": Route(EMPTY_WORKBENCH, 20_000, "empty-sweep"),
    "plan-sweep": Route(SWEEP.replace("ENGINE", "'compiled'"), 4000, "plan-sweep"),
    "plan-batch_run": Route(PLAN_BATCH, 200, "plan-sweep"),
}
FEWEST_RUNS = 2


def seconds(program: str, runs: int) -> float:
    """Return the processor time of a program for a number of runs."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "empty_model.py").write_text(EMPTY_MODEL, "utf-8")
        return measured(["-c", f"RUNS = {runs}\n{program}"], Path(folder)).seconds


def costs(route: Route) -> dict[str, float]:
    """Return the milliseconds of one more run, and the fixed seconds."""
    small, large = (seconds(route.program, runs) for runs in (FEWEST_RUNS, route.runs))
    per_run = (large - small) / (route.runs - FEWEST_RUNS)
    return {"run_ms_cpu": 1000 * per_run, "fixed_seconds_cpu": small - FEWEST_RUNS * per_run}


def benchmark(names: Sequence[str] = tuple(ROUTES), rounds: int = 3) -> Figures:
    """Print and return the median costs of some routes, and their ratios to ours."""
    say_machine()
    names = list(dict.fromkeys(each for name in names for each in (ROUTES[name].ours, name)))
    trials = []
    for number in range(rounds):
        trials.append({name: costs(ROUTES[name]) for name in (names[::-1] if number % 2 else names)})

    def median(name: str, key: str) -> float:
        return statistics.median(trial[name][key] for trial in trials)

    found: Figures = {name: {} for name in names}
    for name, figures in found.items():
        for key in trials[0][name]:
            figures[key] = median(name, key)
            figures[f"ratio_{key}"] = figures[key] / median(ROUTES[name].ours, key)
        print(f"{name:16}", ", ".join(f"{key} {value:.3g}" for key, value in figures.items()))
    return finish(found)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("routes", nargs="*", choices=ROUTES)
    parser.add_argument("--rounds", type=int, default=3)
    given = parser.parse_args()
    benchmark(given.routes or tuple(ROUTES), given.rounds)
