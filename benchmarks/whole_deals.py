"""Check the cost and the stated error of valuing whole deals.

``time CHECKOUT`` runs the README's example of talks here and in another checkout.
Both start with the compiled model, but with no cached runs. They take turns, and the times include all workers.

``seeds`` values the packages under several values of ``worth.seed``, none of which has the precomputed correction. The
talks always have the same seed, a firm Russia and no troops. It compares the spread of the plan's gain over Ukraine
alone, in the chance of a lasting deal, with its stated standard error and with the part of that due to the values.
"""

from __future__ import annotations

import argparse
import tempfile
from pathlib import Path
from typing import Any

import numpy as np

from analysis.estimation.arms import Arm
from analysis.estimation.differences import absolute_difference
from analysis.estimation.talks_quantities import TALKS_QUANTITIES
from benchmarks.common import Figures, finish, say_machine
from benchmarks.processes import ROOT, measured
from experiments.talks import engine
from experiments.talks.revaluation import BATCH
from experiments.talks.setting import resolve_talks

FIRST_USE = "import ceasefire; ceasefire.talks(days=30)"
"""Compiles the model and checks the precomputed values, which is done once for each installation."""
EXAMPLE = """
import ceasefire

measures = ["sanctions", "military_support", "coordinated_strikes"]
ours = ceasefire.Framework.load("snapback").replace(name="ours", title="Our draft", tier_2={{"measures": measures}})
results = ceasefire.compare("plan", ours, quantity="lasting_agreement", settings={settings}, runs={runs})
with open("printed.txt", "w", encoding="utf-8") as file:
    print(results, file=file)
"""


def _seconds(checkout: Path, settings: dict[str, Any], runs: int) -> float:
    """Print the example's answer in a checkout, and return its processor seconds."""
    with tempfile.TemporaryDirectory() as folder:
        measured(["-c", FIRST_USE], Path(folder), checkout)
        used = measured(["-c", EXAMPLE.format(settings=settings, runs=runs)], Path(folder), checkout)
        print(Path(folder, "printed.txt").read_text("utf-8"), flush=True)
    return used.seconds


def cost(against: Path, rounds: int = 3, runs: int = 400, settings: dict[str, Any] | None = None) -> Figures:
    """Print and return the example's median processor seconds in both checkouts, and the median of their ratios."""
    say_machine()
    settings = settings or {}
    cases = ((ROOT, settings), (against.resolve(), settings))
    seconds = np.array([[_seconds(*case, runs) for case in cases] for _ in range(rounds)])
    now, before = np.median(seconds, axis=0)
    ratios = seconds[:, 0] / seconds[:, 1]
    return finish({"now": now, "before": before, "ratio": np.median(ratios), "ratios": ratios.tolist()})


def _talks(guarantee: str, settings: dict[str, Any], runs: int) -> dict[str, Any]:
    """Return the outcomes of first attempts at talks, by column."""
    fixed = {"talks.meetings": 1, "table.deployment": "none"}
    setting = resolve_talks(guarantee, settings=fixed | settings)
    engine.prepare(setting)
    rows = [engine.simulate(setting, 1, replication) for replication in range(runs)]
    return {name: np.array([row[name] for row in rows]) for name in rows[0]}


def _gain(plan: dict[str, Any], alone: dict[str, Any]) -> tuple[float, float]:
    estimate = absolute_difference(TALKS_QUANTITIES["lasting_agreement"], [Arm(plan)], [Arm(alone)])
    return estimate.value, estimate.error


def spread(seeds: int = 10, runs: int = 400, worth_runs: int = 500) -> Figures:
    """Print and return the spread of the gain over the seeds, and its ratio to the root mean square errors."""
    say_machine()
    found = []
    for seed in range(1, seeds + 1):
        settings = {"worth.seed": seed, "worth.runs": worth_runs}
        arms = [_talks(guarantee, settings, runs) for guarantee in ("multi-tier", "ukraine-acts")]
        gain, error = _gain(*arms)
        _, of_talks = _gain(*({name: x for name, x in arm.items() if name != BATCH} for arm in arms))
        found.append((gain, error**2, error**2 - of_talks**2))
        print(
            f"worth.seed={seed}: gain {gain:.4f}, error {error:.4f}, of the talks alone {of_talks:.4f}",
            flush=True,
        )
    gains, variances, of_values = np.transpose(found)
    deviation, error, values_error = gains.std(ddof=1), np.sqrt(variances.mean()), np.sqrt(of_values.mean())
    figures = {"gain": gains.mean(), "spread": deviation, "error": error, "error_of_values": values_error}
    return finish(figures | {"ratio": deviation / error, "ratio_of_values": deviation / values_error})


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parts = parser.add_subparsers(dest="part", required=True)
    parts.add_parser("time").add_argument("checkout", type=Path)
    parts.add_parser("seeds").add_argument(
        "--worth-runs", type=int, default=500, help="the setting worth.runs"
    )
    arguments = parser.parse_args()
    if arguments.part == "time":
        cost(arguments.checkout)
    else:
        spread(worth_runs=arguments.worth_runs)
