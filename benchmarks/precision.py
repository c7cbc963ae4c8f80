"""Measure the processor time needed for an interval of a given width, with and without control variates.

Both estimators use the same paired runs of the plan and of monitoring only. The control variates are described in
`analysis.estimation.residuals`.

``time_ratio_effect`` and ``time_ratio_war`` divide the time without control variates by the time with them. In
``..._split``, the former includes the nested arms.
``share_of_bound`` is the share of a run's time that its random draws and queue operations alone would take.
"""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from functools import partial

import numpy as np
import pandas as pd

from analysis.estimation.effects.precision import runs_needed
from analysis.estimation.estimates import effective_units as deciding_pairs
from analysis.estimation.residuals import adjusted_outcome as compensated
from analysis.estimation.residuals import war_risk
from benchmarks import units
from benchmarks.common import Figures, alternate, finish, middle, say_machine
from experiments import compiled as engine
from experiments.designs.study import NESTED
from experiments.settings.scenario import Scenario, resolve, without_response

PAIRS, TIMED, COUNT, ROUNDS = 4000, 500, 200_000, 5
SEED, RELIABILITY = 1, 0.41
WIDTHS = {"effect": 0.1, "war": 0.005}
"""Target widths of the intervals for the effect on violence and for the added risk of direct war."""
HEAP = 64


def influences(plan: pd.DataFrame, before: pd.DataFrame) -> dict[str, dict[str, np.ndarray]]:
    """Return each pair's influence values by outcome, with control variates (`ours`) and without (`plain`)."""
    drawn = [runs.drop(columns="violence_residual") for runs in (plan, before)]
    found: dict[str, dict[str, np.ndarray]] = {name: {} for name in WIDTHS}
    for name, (treated, control) in {"ours": (plan, before), "plain": drawn}.items():
        above, below = compensated(treated, "violence"), compensated(control, "violence")
        found["effect"][name] = (above.mean() / below.mean() * below - above) / below.mean()
        gap = war_risk(treated) - war_risk(control)
        found["war"][name] = gap - gap.mean()
    return found


def processor_time(scenarios: Sequence[Scenario], runs: int, rounds: int) -> list[float]:
    """Return the processor seconds per run of each scenario."""
    parts = [partial(engine.results, scenario, SEED, range(runs)) for scenario in scenarios]
    for part in parts:
        part()  # compile before timing
    return [middle(times, "cpu") / runs for times in alternate(parts, rounds)]


def bound(scenario: Scenario, runs: int, count: int, rounds: int) -> float:
    """Return a lower bound on the seconds per run: one queue operation and two uniform draws per event."""
    events = float(engine.results(scenario, SEED, range(runs))["events"].mean())
    heap = units.agenda(HEAP)
    parts = [partial(units.pairs_of_uniforms, count), partial(units.turns_of_agenda, heap, HEAP, count)]
    for part in parts:
        part()
    return events * sum(middle(times, "cpu") / count for times in alternate(parts, rounds))


def benchmark(
    pairs: int = PAIRS,
    timed: int = TIMED,
    count: int = COUNT,
    rounds: int = ROUNDS,
    days: float | None = None,
) -> Figures:
    """Estimate the time that each estimator needs, then print and return the figures.

    Parameters
    ----------
    pairs
        From which the pairs needed are estimated.
    timed, count, rounds
        Runs that are timed at once; turns of the loops of the bound; repetitions.
    days
        Horizon; a year by default.
    """
    say_machine()
    arms = [resolve(settings={"reliability": RELIABILITY, "ladder.arm": arm}, days=days) for arm in NESTED]
    plan = resolve(settings={"reliability": RELIABILITY}, days=days)
    before = without_response(plan)
    runs = [pd.DataFrame(engine.simulate_many(each, SEED, range(pairs))) for each in (plan, before)]
    seconds = processor_time([plan, before, *arms[:-1]], timed, rounds)
    pair, split = sum(seconds[:2]), sum(seconds)
    found: Figures = {"runs_per_second_core": 2 / pair, "seconds_pair": pair}
    for name, by_estimator in influences(*runs).items():
        needed = {which: runs_needed(each, WIDTHS[name]) for which, each in by_estimator.items()}
        resting = {which: float(deciding_pairs(each[:, None])[0]) for which, each in by_estimator.items()}
        ratio = needed["plain"].value / needed["ours"].value
        found |= {
            f"seconds_{name}": needed["ours"].value * pair,
            f"seconds_{name}_plain": needed["plain"].value * pair,
            f"pairs_{name}": needed["ours"].value,
            f"pairs_{name}_plain": needed["plain"].value,
            f"time_ratio_{name}": ratio,
            f"time_ratio_{name}_split": ratio * split / pair,
        }
        print(
            f"{name}, interval {WIDTHS[name]:g} wide: {needed['ours'].value:,.0f} pairs "
            f"[{needed['ours'].low:,.0f}, {needed['ours'].high:,.0f}], plain {needed['plain'].value:,.0f} "
            f"[{needed['plain'].low:,.0f}, {needed['plain'].high:,.0f}]; {ratio:.1f} times less processor time, "
            f"{ratio * split / pair:.1f} against runs with the nested arms; {resting['plain']:.0f} pairs decide about "
            "the plain estimate"
        )
    least = bound(plan, timed, count, rounds)
    found["share_of_bound"] = least / seconds[0]
    print(f"a run takes {seconds[0] * 1e3:.2f} ms, its draws and agenda alone {least * 1e3:.2f} ms")
    return finish(found)


def main(arguments: Sequence[str] | None = None) -> None:
    parser = argparse.ArgumentParser(prog="python -m benchmarks.precision", description=__doc__)
    parser.add_argument("--pairs", type=int, default=PAIRS)
    parser.add_argument("--rounds", type=int, default=ROUNDS)
    given = parser.parse_args(arguments)
    benchmark(given.pairs, rounds=given.rounds)


if __name__ == "__main__":
    main()
