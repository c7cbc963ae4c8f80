"""Time a year in Russia's seat through Gymnasium, and count the decisions that standing orders leave to a person.

python -m benchmarks.game [--games N]
"""

from __future__ import annotations

import argparse

import numpy as np

import ceasefire
from benchmarks.common import Figures, alternate, finish, middle, ratio, say_machine
from experiments import compiled
from experiments.settings.scenario import resolve
from experiments.uncertainty.parameter_sets import over_sets
from game.seats import OPTIONS

SEATS = ("russia", "ukraine", "coalition", "DEU", "usa")


def speed(years: int, rounds: int, days: float) -> Figures:
    """Time the same cease-fires as episodes, as single runs and as runs of a sweep, by processor time."""
    actions: list[list[int]] = []
    for replication in range(years):  # the built-in agent's choices, so that all three do the same work
        game = ceasefire.Game("russia", replication=replication, days=days)
        actions.append([])
        while game.decision:
            actions[-1].append(OPTIONS[game.decision.kind].index(game.delegate()))
    env, scenario = ceasefire.game.SeatEnv("russia", days=days), resolve(days=days)

    def episodes() -> None:
        for replication, taken in enumerate(actions):
            env.reset(seed=1, options={"replication": replication})
            for action in taken:
                env.step(action)
            assert env.game.decision is None

    def single_runs() -> None:
        for replication in range(years):
            ceasefire.run(replication=replication, days=days)

    parts = episodes, single_runs, lambda: over_sets(compiled.simulate_many, scenario, 1, range(years))
    alternate(parts, 1)
    played, single, swept = alternate(parts, rounds)
    return {
        "ratio_run": ratio(played, single, "cpu"),
        "ratio_sweep": ratio(played, swept, "cpu"),
        "decisions_per_second": sum(map(len, actions)) / middle(played, "cpu"),
        "year_ms": 1000 * middle(played, "cpu") / years,
    }


def decisions(seat: str, games: int, days: float) -> Figures:
    """Count a seat's decisions under standing orders, over seeds, if the player chooses as the built-in agent does."""
    counts = []
    for seed in range(1, games + 1):
        game = ceasefire.Game(seat, seed=seed, standing_orders=True, days=days)
        while game.decision:
            game.delegate()
        counts.append(len(game.choices))
    low, median, high = np.percentile(counts, [5, 50, 95], method="nearest").tolist()
    shares = np.histogram(counts, [0, 1, 5, 16, np.inf])[0] / games
    return {"p05": low, "median": median, "p95": high} | dict(
        zip(("none", "1_to_4", "5_to_15", "more"), shares.tolist(), strict=True)
    )


def benchmark(years: int = 16, rounds: int = 5, games: int = 200, days: float = 365.0) -> Figures:
    """Print the figures, and return those of the last line."""
    say_machine()
    figures = speed(years, rounds, days)
    print(f"An episode in Russia's seat takes {figures['ratio_run']:.0f} times as long as ceasefire.run.")
    return finish(figures | {"decisions": {seat: decisions(seat, games, days) for seat in SEATS}})


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--games", type=int, default=200, help="games per seat whose decisions are counted")
    benchmark(games=parser.parse_args().games)
