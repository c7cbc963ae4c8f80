"""Measure how often the verdict on a difference is right, in studies of 20 to 400 runs.

python -m benchmarks.verdicts [--resamples N]

A large sample of each case is simulated once. Studies draw whole blocks from it with replacement, so its difference is
their exact truth. For a true difference of zero, the two arms of a case are swapped at random in each block.
Resampled runs are not evenly spread, so their errors are not narrowed by `analysis.estimation.even_spread`.

In the cases of rare events, a claim is *wrong* if there is a verdict and its interval misses the truth. It is *flagged*
if it says that it rests on few runs.

With 2,000 studies per cell, the worst cells for survival, major attacks, direct war, agreement and Ukraine's gain were:

    studies that                                aim          calibrated    fixed         talks
    find 50 points or more, from 40 runs        >= 99%       100%          100%          no such case
    claim a change where there is none (mean)   <= 10% (6%)  5.3% (2.1%)   6.0% (1.5%)   6.9% (4.9%)
    cover the truth, from 80 runs               >= 89%       94%           94%           94%
    wrongly say "less than"                     <= 5%        0%            0%            0%
"""

from __future__ import annotations

import argparse
import math
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import product
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from analysis.estimation.arms import BLOCK_COLUMN, YEAR, Arm, select_runs
from analysis.estimation.differences import absolute_difference, relative_difference
from analysis.estimation.estimate_table import CHANGES, measured_quantity
from analysis.estimation.estimates import FEWEST_BLOCKS, Estimate
from analysis.estimation.quantity_types import Quantity
from analysis.estimation.residuals import RESIDUAL_COLUMNS, YEAR_RESIDUAL
from analysis.estimation.talks_quantities import TALKS_QUANTITIES
from analysis.estimation.verdicts import SMALL_RELATIVE, SmallAmount, Verdict, verdict_of
from benchmarks.common import Figures, finish, say_machine
from ceasefire.api.sweeps import comparison, sweep
from experiments.designs.design import FULL
from experiments.designs.study import override
from experiments.running.in_memory import simulate_groups
from experiments.sweep import design_of
from experiments.uncertainty.parameter_sets import BLOCK

SEED = 11
SIZES = (20, 40, 80, 400)
NO_CHANGE, SWAPPED = "none", "moderate"
"""The case without a true difference, and the case whose arms are swapped to make it."""


@dataclass(frozen=True)
class StudyKind:
    """A kind of study, with the `runs` of its large samples and the settings of the `cases` that change the plan."""

    name: str
    runs: int
    block: int
    quantities: Sequence[str]
    cases: Mapping[str, Mapping[str, Any]]


CALIBRATED = StudyKind(
    name="calibrated",
    runs=2000,
    block=BLOCK,
    quantities=("holds", "attacks-change", "war"),
    cases={
        "moderate": {"state.USA.withdrawal_day": 240},
        "large": {"bad_faith": 0.7},
    },
)
FIXED = replace(CALIBRATED, name="fixed", block=1)
TALKS = StudyKind(
    name="talks",
    runs=120,
    block=1,
    quantities=("agreed", "gain_ukraine"),
    cases={
        "moderate": {"talks.pressure": 0.5},
        "large": {"talks.red_lines": "cost", "weight.russia.aims": 0, "talks.breakdown_per_year": 0},
    },
)


@dataclass(frozen=True)
class RareCase:
    """A change in the plan's settings, and `quantities` to which few of the runs of `days` contribute."""

    name: str
    quantities: Sequence[str]
    before: Mapping[str, Any]
    after: Mapping[str, Any]
    days: float


RARE_CASES = (
    RareCase("bad faith", ("incursions",), before={}, after={"bad_faith": 1}, days=YEAR),
    RareCase(
        "incentive",
        ("attacks", "attacks-change"),
        before={"incentive": "low"},
        after={"incentive": "high"},
        days=90,
    ),
    RareCase("slower Ukraine", ("incursions",), before={}, after={"response.local_mean_hours": 23}, days=30),
    RareCase("reliability", ("attacks",), before={}, after={"reliability": 0.9}, days=30),
)
RARE = replace(CALIBRATED, name="rare", runs=4000)
RARE_SIZES = (40, 80, 200)


def simulate(kind: StudyKind, settings: Mapping[str, Any], days: float = YEAR) -> pd.DataFrame:
    """Return the large sample of the plan under some settings."""
    if kind.name == TALKS.name:
        return simulate_talks(kind.runs, settings)
    study = override(
        comparison(("multi-tier",), settings),
        "the benchmark",
        runs=kind.runs,
        seed=SEED,
        days=days,
        violators=(),
        fixed_parameters=kind.name == FIXED.name,
    )
    design = design_of(study)
    return simulate_groups(design, [group for group in design.groups if group.arm == FULL])


def simulate_talks(runs: int, settings: Mapping[str, Any]) -> pd.DataFrame:
    """Return one row for each of some negotiations, which do not resume after a cease-fire."""
    with tempfile.TemporaryDirectory() as folder:
        results = sweep(
            {"talks.truces": [1]},
            Path(folder) / "talks",
            settings=settings,
            runs=runs,
            seed=SEED,
            days=YEAR,
            workers=1,
            figures=False,
            progress=False,
        )
        return results.runs[results.runs["arm"] == FULL]


def level_of(quantity: Quantity, arm: Arm) -> float:
    """Return a quantity in an arm; NaN if no run counts."""
    amount, over = quantity.sums(arm)
    return float(amount.sum() / over.sum()) if over.any() else math.nan


@dataclass(frozen=True)
class Population:
    """The paired runs from which studies draw their blocks, and the quantity that they estimate."""

    quantity: Quantity
    is_relative: bool
    after: Arm
    before: Arm
    block: int

    @classmethod
    def of(cls, key: str, after: pd.DataFrame, before: pd.DataFrame, block: int) -> Population:
        """Keep only those columns of two large samples that a quantity needs."""
        quantity = measured_quantity(key, [*TALKS_QUANTITIES])
        names = {"days_survived", YEAR_RESIDUAL, *RESIDUAL_COLUMNS, *quantity.columns} & {*after}
        arms = [Arm({name: np.array(runs[name].tolist()) for name in names}) for runs in (after, before)]
        return cls(quantity, is_relative=key in CHANGES, after=arms[0], before=arms[1], block=block)

    def truth(self) -> float:
        """Return the difference over all runs."""
        before = level_of(self.quantity, self.before)
        change = level_of(self.quantity, self.after) - before
        return round(change / before if self.is_relative else change, 12)

    def study(self, runs: int, random: np.random.Generator) -> tuple[Estimate, SmallAmount]:
        """Draw a study, and return its difference and the amount that its answer would call small."""
        blocks = random.integers(len(self.after) // self.block, size=runs // self.block)
        places = (self.block * blocks[:, None] + np.arange(self.block)).ravel()
        design = {BLOCK_COLUMN: np.arange(runs) // self.block} if self.block > 1 else {}
        after = Arm(dict(select_runs(self.after.runs, places), **design))
        before = Arm(dict(select_runs(self.before.runs, places), **design))
        if self.is_relative:
            return relative_difference(self.quantity, after, before), SMALL_RELATIVE
        small = self.quantity.small_amount(level_of(self.quantity, before))
        return absolute_difference(self.quantity, [after], [before]), small

    def measure(self, runs: int, resamples: int) -> dict[str, float]:
        """Return the truth, and the share of studies with each result. Coverage counts only those with an interval."""
        random = np.random.default_rng([SEED, runs])
        truth = self.truth()
        rows = []
        for _ in range(resamples):
            estimate, small = self.study(runs, random)
            verdict = verdict_of(estimate, small)
            has_interval = not math.isnan(estimate.low)
            is_wrong = verdict is not Verdict.UNDECIDED and not estimate.low <= truth <= estimate.high
            rows.append(
                {
                    "has_interval": has_interval,
                    "coverage": estimate.low <= truth <= estimate.high if has_interval else math.nan,
                    "claimed": verdict is Verdict.CHANGE,
                    "found": verdict is Verdict.CHANGE and estimate.value * truth > 0,
                    "wrongly_small": verdict is Verdict.SMALL and abs(truth) > small.size,
                    "wrong": is_wrong,
                    "wrong_unflagged": is_wrong and not estimate.few_runs,
                }
            )
        shares = pd.DataFrame(rows, dtype=float).mean()
        return {"truth": truth} | {str(name): share for name, share in shares.items()}


def cells_of(kind: StudyKind, sizes: Sequence[int], resamples: int) -> Iterator[dict[str, Any]]:
    """Yield the measurements for each case, quantity and size of a kind of study."""
    plan = simulate(kind, {})
    pairs = {case: (simulate(kind, settings), plan) for case, settings in kind.cases.items()}
    pairs[NO_CHANGE] = (pd.concat(pairs[SWAPPED]), pd.concat(pairs[SWAPPED][::-1]))
    for (case, (after, before)), key in product(pairs.items(), kind.quantities):
        population = Population.of(key, after, before, kind.block)
        names = {"kind": kind.name, "case": case, "quantity": key, "is_share": population.quantity.share}
        for runs in sizes:
            if runs >= FEWEST_BLOCKS * kind.block:  # smaller studies never have an interval
                yield names | {"runs": runs} | population.measure(runs, resamples)


def rare_cells(cases: Sequence[RareCase], sizes: Sequence[int], resamples: int) -> Iterator[dict[str, Any]]:
    """Yield the measurements for each case of rare events, quantity and size."""
    for case in cases:
        after = simulate(RARE, case.after, case.days)
        before = simulate(RARE, case.before, case.days)
        for key, runs in product(case.quantities, sizes):
            population = Population.of(key, after, before, RARE.block)
            yield {"case": case.name, "quantity": key, "runs": runs} | population.measure(runs, resamples)


def summary(cells: pd.DataFrame) -> dict[str, float]:
    """Return the worst cell for each aim, and the mean of false claims over the cells that ever have an interval."""
    large = cells[cells["is_share"] & (cells["truth"].abs() >= 0.5) & (cells["runs"] >= 40)]
    unchanged = cells[(cells["case"] == NO_CHANGE) & (cells["has_interval"] > 0)]
    return {
        "least_found": large["found"].min(),
        "mean_false_claims": unchanged["claimed"].mean(),
        "most_false_claims": unchanged["claimed"].max(),
        "least_coverage": cells.loc[cells["runs"] >= 80, "coverage"].min(),
        "most_wrongly_small": cells["wrongly_small"].max(),
    }


def benchmark(
    kinds: Sequence[StudyKind] = (CALIBRATED, FIXED, TALKS),
    sizes: Sequence[int] = SIZES,
    resamples: int = 2000,
    rare_cases: Sequence[RareCase] = RARE_CASES,
) -> Figures:
    """Print every cell, and return the figures of the last line: each kind's `summary`, and the worst rare cell."""
    say_machine()
    figures = {}
    for kind in kinds:
        cells = pd.DataFrame(cells_of(kind, sizes, resamples))
        print(cells.round(4).to_string(index=False), flush=True)
        figures[kind.name] = summary(cells)
    if rare_cases:
        cells = pd.DataFrame(rare_cells(rare_cases, RARE_SIZES, resamples))
        print(cells.round(4).to_string(index=False), flush=True)
        figures[RARE.name] = {f"most_{name}": cells[name].max() for name in ("wrong", "wrong_unflagged")}
    return finish(figures)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--resamples", type=int, default=2000, help="studies in each cell")
    benchmark(resamples=parser.parse_args().resamples)
