"""Balance the order of the parameter sets on the outcomes of a pilot, and store it.

python -m ceasefire.publishing.calibration.set_order [--model-version N] [--set KEY=VALUE ...]

The pilot simulates every set under the plan and both baselines, which takes a few minutes. Sets then swap places
until the means of consecutive sets are close to those of all sets (balanced sampling: Deville and Tillé 2004,
Biometrika 91: 893-912). Only sets with nearly the same incentive to attack swap, so every window stays evenly spread
over the incentive, and jointly over Russia's value of war. `benchmarks.set_order` checks the result on other seeds.
"""

from __future__ import annotations

import argparse
import textwrap
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

import numpy as np
from scipy import linalg, stats

from analysis.estimation.arms import Arm
from analysis.estimation.estimates import Floats, Paired
from analysis.estimation.quantities import ATTACKS, ONE_YEAR_SURVIVAL, QUANTITIES, WAR
from environment.errors import BadInput
from environment.support.user_files import write_file
from experiments.compiled import simulate_many
from experiments.settings.scenario import Scenario, resolve, without_partners, without_response
from experiments.settings.violators import LOSS
from experiments.uncertainty.parameter_sets import draws_digest, ordered_draws, set_place, with_set
from experiments.uncertainty.set_orders import FOLDER
from experiments.versioning.identity import SEMANTICS

if TYPE_CHECKING:
    from numpy.typing import NDArray

    type Indices = NDArray[np.int64]

PILOT_SEED = 130_500_032
"""The seed of the pilot. No study, test or benchmark may use it, because the order is fitted to its random numbers."""
PILOT_RUNS = 32
"""Number of runs of each set in each arm."""
OUTCOMES = (ONE_YEAR_SURVIVAL, ATTACKS, "incursions", "strikes", "shelling", WAR)
WINDOW = 100
"""Number of sets in a study of the default size."""
STRATUM = 10
"""Number of sets with neighbouring incentives that may swap places."""
PARAMETER_WEIGHT = 0.25
"""Weight of a calibrated parameter, relative to an outcome. Balanced parameters serve scenarios outside the pilot."""
SMALLEST_GAIN = 1e-9
"""Reduction of the imbalance below which a swap is taken for a rounding error."""


def pilot_arm(scenario: Scenario, runs: int = PILOT_RUNS) -> Arm:
    """Simulate the sets by ascending index, whatever their stored order. Each has its own random numbers."""
    parts = []
    for index in range(len(ordered_draws())):
        replications = range(index * runs, (index + 1) * runs)
        parts.append(simulate_many(with_set(scenario, index), PILOT_SEED, replications))
    return Arm({name: np.concatenate([part[name] for part in parts]) for name in parts[0]})


def set_features(plan: Arm, ukraine_alone: Arm, monitoring_only: Arm) -> Floats:
    """Return the columns to balance, with a row for each set: its influence on each estimate, and its parameters."""
    parameters = np.array([[*draw.values()] for draw in ordered_draws()])
    influences = [_influence(key, arm) for arm in (plan, ukraine_alone, monitoring_only) for key in OUTCOMES]
    contribution = _influence(ONE_YEAR_SURVIVAL, plan) - _influence(ONE_YEAR_SURVIVAL, ukraine_alone)
    by_run = np.column_stack([*influences, contribution])
    outcomes = by_run.reshape(len(parameters), -1, by_run.shape[1]).mean(axis=1)
    ranks = stats.rankdata(parameters, axis=0)
    return np.hstack([_standardised(outcomes), PARAMETER_WEIGHT * _standardised(ranks)])


def _influence(key: str, arm: Arm) -> Floats:
    return Paired.ratio(*QUANTITIES[key].sums(arm)).influence


def _standardised(columns: Floats) -> Floats:
    """Return the z-scores of the columns that vary. The baselines have no risk of direct war, for example."""
    scores: Floats = stats.zscore(columns[:, np.ptp(columns, axis=0) > 0])
    return scores


def incentive_strata() -> Indices:
    """Return the stratum of each set. The median set is alone in its stratum, so that seed 1 starts with it."""
    ranks = stats.rankdata([draw[LOSS] for draw in ordered_draws()], method="ordinal") - 1
    strata: Indices = ranks.astype(np.int64) // STRATUM
    strata[set_place(1, 0)] = -1
    return strata


def balanced_order(features: Floats, strata: Indices, window: int = WINDOW) -> Indices:
    """Return the rows of `features` in an order that no swap within a stratum makes more balanced.

    The imbalance is the sum of the squared totals of the centred features over consecutive rows, which wrap around.
    Windows of length `window` count as much as those of all lengths on average.
    """
    kernel = _shared_windows(len(features), window)
    order = np.arange(len(features))
    rows = features - features.mean(axis=0)
    gradient = kernel @ rows
    is_settled = False
    while not is_settled:
        is_settled = True
        for place, stratum in enumerate(strata):
            others = np.flatnonzero(strata == stratum)
            steps = rows[others] - rows[place]
            linear = np.sum(steps * (gradient[place] - gradient[others]), axis=1)
            quadratic = np.sum(steps**2, axis=1) * (kernel[place, place] - kernel[place, others])
            changes = linear + quadratic
            best = np.argmin(changes)
            if changes[best] < -SMALLEST_GAIN:
                other = others[best]
                gradient += np.outer(kernel[place] - kernel[other], steps[best])
                rows[[place, other]] = rows[[other, place]]
                order[[place, other]] = order[[other, place]]
                is_settled = False
    return order


def _shared_windows(places: int, window: int) -> Floats:
    """Return the weighted number of windows that contain each pair of places on a circle."""
    lengths = np.arange(1, places + 1)[:, None]
    distances = np.arange(places)
    shared = np.maximum(lengths - distances, 0) + np.maximum(lengths - (places - distances), 0)
    kernel: Floats = linalg.circulant(shared[window - 1] + shared.mean(axis=0))
    return kernel


def order_text(order: Sequence[int], settings: Mapping[str, str]) -> str:
    """Return the TOML file of an order of the current parameter sets."""
    indices = textwrap.indent(textwrap.fill(", ".join(map(str, order)), 100), "  ")
    lines = [
        "# Written by `python -m ceasefire.publishing.calibration.set_order`. Never change a released order.",
        f'draws_digest = "{draws_digest()}"',
        f"order = [\n{indices},\n]",
        "",
        "[pilot]",
        f"seed = {PILOT_SEED}",
        f"runs_per_set = {PILOT_RUNS}",
        f"model_version = {SEMANTICS}",
        "",
        "[pilot.settings]",
        *(f'"{key}" = "{value}"' for key, value in settings.items()),
    ]
    return "\n".join(lines) + "\n"


def main(arguments: Sequence[str] | None = None) -> None:
    """Simulate the pilot and write the order for a model version, unless that version already has one."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--model-version", type=int, default=SEMANTICS, help="first version to use the order")
    parser.add_argument(
        "--set", action="append", default=[], metavar="KEY=VALUE", help="setting of the pilot"
    )
    options = parser.parse_args(arguments)
    file = FOLDER / f"{options.model_version}.toml"
    if file.exists():
        parser.error(f"{file} exists, and runs depend on it. Raise the model version for a new order.")
    settings = dict(setting.partition("=")[::2] for setting in options.set)
    try:
        plan = resolve(settings=settings)
    except BadInput as error:
        parser.error(str(error))
    arms = [pilot_arm(scenario) for scenario in (plan, without_partners(plan), without_response(plan))]
    order = balanced_order(set_features(*arms), incentive_strata())
    write_file(file, order_text(order.tolist(), settings))
    print(f"Wrote {file}")


if __name__ == "__main__":
    main()
