"""Time the runs of a sweep with users' agents, relative to the compiled engine.

python -m benchmarks.own_agents [--runs N]

All engines simulate the same cease-fires as a worker does, with a new copy of the class for each run. The ratios at
fixed parameters leave out the preparation of parameter sets, which costs every engine the same.
"""

from __future__ import annotations

import argparse
from functools import partial

from agents.coalition import COMMITTED, State
from agents.russia import Russia
from benchmarks.common import Figures, alternate, finish, middle, ratio, say_machine
from environment.parties import Call, Situation
from experiments.engines import ENGINES, load_engine
from experiments.running.shards import engine_function
from experiments.settings.own_classes import reference_to
from experiments.settings.scenario import resolve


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


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=200, help="runs per engine and round")
    benchmark(parser.parse_args().runs)
