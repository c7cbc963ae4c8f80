"""Time the runs of a sweep with users' agents, relative to the compiled engine.

python -m benchmarks.own_agents [--runs N] [--against CHECKOUT]

All engines simulate the same cease-fires as a worker does, with a new copy of the class for each run. The ratios at
fixed parameters leave out the preparation of parameter sets, which costs every engine the same.

With model version 11 on a busy 2 GHz Intel Xeon, ``--runs 80`` gave these ratios of processor time for one year:

    agents on the Mesa engine                     over the parameter sets   at fixed parameters
    built-in                                      2.2                       2.3
    a Russia whose at_opportunity calls super()   4.8                       5.0
    a partner with its own rule                   7.5                       10.5
"""

from __future__ import annotations

import argparse
import statistics
import subprocess
import sys
from functools import partial
from pathlib import Path

from agents.coalition import COMMITTED, State
from agents.russia import Russia
from benchmarks.common import Figures, alternate, finish, middle, ratio, say_machine
from environment.engine.sources import ROOT
from environment.parties import Call, Situation
from experiments.engines import ENGINES, load_engine
from experiments.running.shards import engine_function
from experiments.settings.own_classes import reference_to
from experiments.settings.scenario import resolve

TIMER = """
import sys, time
from benchmarks.own_agents import *
from ceasefire import CeasefireModel
russia, partner = {"rules.russia": reference_to(CallsSuper)}, {"rules.coalition": reference_to(FollowsWashington)}
resolved = {}
def shard(name, settings, runs):  # without preparing the scenario, which a long shard does only once
    engine = load_engine(ENGINES[name])
    if str(settings) not in resolved:
        resolved[str(settings)] = resolve(settings=settings)
    for first in range(0, runs, engine.chunk):
        engine.run(resolved[str(settings)], 1, range(first, min(runs, first + engine.chunk)))
cases = {
    "compiled": lambda: shard("compiled", {}, 100),
    "russia": lambda: shard("mesa", russia, 16),
    "partner": lambda: shard("mesa", partner, 8),
    "single": lambda: [CeasefireModel(russia=CallsSuper, replication=k).run() for k in range(8)],
    "stepped": lambda: CeasefireModel(russia=CallsSuper, days=20).run_model(),
}
for name in sys.stdin:
    start = time.process_time()
    cases[name.strip()]()
    print(time.process_time() - start, flush=True)
"""


class CallsSuper(Russia):
    """A Russia that passes every opportunity on to the built-in rule."""

    def at_opportunity(self, situation: Situation) -> int:
        """Return the built-in decision."""
        return super().at_opportunity(situation)


class FollowsWashington(State):
    """A partner that overrides one decision, as in the tutorial."""

    def honours(self, call: Call) -> bool:
        """Return whether the state responds."""
        if self.iso3 == "DEU" and call.stance != COMMITTED:
            return False
        return super().honours(call)


def simulate(name: str, settings: dict[str, str], runs: int, days: float, calibrated: bool) -> None:
    """Simulate one shard with an engine."""
    engine, scenario = load_engine(ENGINES[name]), resolve(settings=settings, days=days)
    run = engine_function(engine, calibrated)
    for first in range(0, runs, engine.chunk):
        run(scenario, 1, range(first, min(runs, first + engine.chunk)))


def benchmark(runs: int = 200, rounds: int = 3, days: float = 365.0) -> Figures:
    """Print the figures, and return those of the last line."""
    say_machine()
    cases = {
        "compiled": ("compiled", {}),
        "built_in": ("mesa", {}),
        "russia": ("mesa", {"rules.russia": reference_to(CallsSuper)}),
        "partner": ("mesa", {"rules.coalition": reference_to(FollowsWashington)}),
    }
    figures = {}
    for suffix, calibrated in (("", True), ("_fixed", False)):
        for case in cases.values():
            simulate(*case, min(runs, 8), days, calibrated)  # loads the compiled decisions
        parts = [partial(simulate, *case, runs, days, calibrated) for case in cases.values()]
        times = dict(zip(cases, alternate(parts, rounds), strict=True))
        compiled = times.pop("compiled")
        figures[f"compiled_ms{suffix}"] = 1000 * middle(compiled, "cpu") / runs
        figures |= {f"ratio_{name}{suffix}": ratio(took, compiled, "cpu") for name, took in times.items()}
    return finish(figures)


def against(other: Path, turns: int = 15) -> Figures:
    """Print the median ratios of this checkout's processor times to another's, in alternating turns."""
    say_machine()
    start = partial(
        subprocess.Popen,
        [sys.executable, "-c", TIMER],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        encoding="utf-8",
    )
    figures = {}
    with start(cwd=ROOT) as ours, start(cwd=other) as theirs:
        for case in ("compiled", "russia", "partner", "single", "stepped"):
            _warm_up, *ratios = (_seconds(ours, case) / _seconds(theirs, case) for _ in range(turns + 1))
            low, figures[f"ratio_{case}"], high = statistics.quantiles(ratios)
            print(f"{case}: quartiles {low:.2f} to {high:.2f}")
    return finish(figures)


def _seconds(timer: subprocess.Popen[str], case: str) -> float:
    assert timer.stdout
    print(case, file=timer.stdin, flush=True)
    return float(timer.stdout.readline())


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=200, help="runs per engine and round")
    parser.add_argument("--against", type=Path, help="another checkout to compare with")
    options = parser.parse_args()
    if options.against:
        against(options.against)
    else:
        benchmark(options.runs)
