"""Check the effects of ranges against direct runs at their ends, and the outlook against fresh runs.

This takes about ten minutes of processor time. The results below are of model version 15.

The plan is run with three ranges at the default size, for five seeds. The direct runs fix one setting at each end
(4,000 runs, another seed). The mean fitted survival is within 1.2 points of them at all six ends.

The default outlook is compared with plain frequencies in the event logs of 8,000 runs with another seed. The comparison
covers survival and direct war under the plan and collective defence, on days 30 and 90, with no major attack or one.
The largest of the 16 differences is 1.8 standard errors.
"""

from __future__ import annotations

import argparse
import math
from collections.abc import Iterator, Sequence
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory

import numpy as np
import pandas as pd

from analysis.estimation.estimates import Paired
from analysis.estimation.residuals import adjusted_survival
from benchmarks.common import Figures, finish, say_machine
from ceasefire.api.outlook import outlook
from ceasefire.api.running import Execution, Sweep, configured
from ceasefire.api.sweeps import comparison
from environment.engine.compiled_scenario import RUSSIA
from environment.log import Event
from environment.rules.draws import DAY
from environment.state import ATTACK
from experiments.compiled import run_to_array, simulate_over_sets
from experiments.settings.scenario import resolve, resolve_with_ranges
from experiments.uncertainty.parameter_sets import BLOCK, replication_scenario

RANGES = {
    "reliability": "0.15..0.6",
    "response.preagreed_mean_hours": "24..164",
    "endings.collapse_hours": "96..240",
}
FRAMEWORKS, DAYS, ATTACKS = ("multi-tier", "collective-defence"), (30, 90), (0, 1)
FRESH_SEED, FITTED_SEEDS = 2, (1, 3, 4, 5, 6)


def fitted_effects(seed: int) -> pd.DataFrame:
    """Return the effects of the ranges on survival in a comparison of the default size."""
    study = configured(comparison((), RANGES), seed=seed)
    with TemporaryDirectory() as folder:
        execution = Execution(Path(folder, "runs"), workers=1, progress=False)
        with Sweep(study, execution).simulating() as results:
            return results.what_matters().summary()


def check_ranges(runs: int) -> Iterator[Figures]:
    """Yield each range's mean fitted effect on survival, beside direct runs in which only the other ranges vary."""
    for key, fits in pd.concat(map(fitted_effects, FITTED_SEEDS)).groupby("setting"):
        row, error = fits.mean(), math.hypot(*fits["mc_error"]) / len(fits)
        scenarios = (
            resolve_with_ranges(settings={**RANGES, str(key): row[end]}) for end in ("low_end", "high_end")
        )
        low, high = (
            adjusted_survival(simulate_over_sets(each, FRESH_SEED, range(runs))) for each in scenarios
        )
        change = Paired.mean(high - low).by_block(np.arange(runs) // BLOCK)
        levels = {"fitted_ends": [row["at_low"], row["at_high"]], "direct_ends": [low.mean(), high.mean()]}
        yield {
            "setting": key,
            "by_seed": [*fits["change"]],
            **levels,
            **_compared(row["change"], error, change),
        }


def logged_futures(framework: str, day: int, days: int, seed: int, runs: int) -> pd.DataFrame:
    """Return the major attacks up to `day` and the later fate of uninterrupted runs, read from their event logs."""
    scenario, rows = resolve(framework, days=day + days), []
    for replication in range(runs):
        log, outcomes = run_to_array(replication_scenario(scenario, seed, replication), seed, replication)
        attacks = log[(log["time"] <= day * DAY) & (log["level"] == ATTACK)]
        begun = np.isin(attacks["event"], [Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES])
        ended = np.isin(attacks["event"], [Event.VIOLATION_ENDS, Event.HALTED])
        if float(outcomes["days_survived"]) > day and begun.sum() == ended.sum():
            war = outcomes["ending"] == "direct_war" or bool(outcomes["war_after"])
            count = int((ended & (attacks["actor"] == RUSSIA)).sum())
            rows.append((replication, count, outcomes["ending"] == "survived", war))
    return pd.DataFrame(rows, columns=["replication", "major_attacks", "survival", "war_risk"])


def check_outlook(runs: int, frameworks: Sequence[str] = FRAMEWORKS) -> Iterator[Figures]:
    """Yield the default outlook for each framework, day and number of attacks, beside the frequency in fresh runs."""
    for framework, day in product(frameworks, DAYS):
        fresh = logged_futures(framework, day, 365, FRESH_SEED, runs)
        for attacks in ATTACKS:
            stated = (
                outlook(framework, day=day, major_attacks=attacks, workers=1)
                .tidy()
                .query("case == 'matching'")
            )
            alike = fresh[fresh["major_attacks"] == attacks]
            for row in stated.to_dict("records"):
                hits = alike[row["quantity"]].to_numpy(float)
                share = Paired.mean(hits).by_block(alike["replication"].to_numpy() // BLOCK)
                binomial = math.sqrt(row["estimate"] * (1 - row["estimate"]) / len(hits))
                case = {
                    "framework": framework,
                    "day": day,
                    "major_attacks": attacks,
                    "quantity": row["quantity"],
                }
                yield (
                    case
                    | {"matches": len(hits)}
                    | _compared(row["estimate"], row["mc_error"], share, binomial)
                )


def _compared(value: float, error: float, direct: Paired, least_error: float = 0.0) -> Figures:
    """Return an estimate, its check, and their difference in standard errors. Rare events need `least_error`."""
    both = math.hypot(error, max(direct.error, least_error))
    return {
        "estimate": value,
        "direct": direct.value,
        "error": both,
        "z": (value - direct.value) / (both or 1.0),
    }


def main(arguments: Sequence[str] | None = None) -> None:
    parser = argparse.ArgumentParser(prog="python -m benchmarks.beliefs", description=__doc__)
    parser.add_argument("--only", choices=("ranges", "outlook"))
    parser.add_argument(
        "--runs", type=int, default=4000, help="direct runs per end; the outlook gets twice as many"
    )
    given = parser.parse_args(arguments)
    say_machine()
    checks = {"ranges": check_ranges(given.runs), "outlook": check_outlook(2 * given.runs)}
    found = {name: [*rows] for name, rows in checks.items() if given.only in (None, name)}
    for rows in found.values():
        print(pd.DataFrame(rows).round(4).to_string(index=False))
    finish({**found, "largest_z": max(abs(row["z"]) for rows in found.values() for row in rows)})


if __name__ == "__main__":
    main()
