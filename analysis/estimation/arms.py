"""The runs of one experimental arm, and their pairing with the runs of other arms."""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from typing import TYPE_CHECKING, Any

import numpy as np

from analysis.estimation.reported import CONFIDENCE
from experiments.uncertainty.parameter_sets import BLOCK
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET
from experiments.versioning.identity import SHORT

if TYPE_CHECKING:
    import pandas as pd
    from numpy.typing import NDArray

    from analysis.estimation.estimates import Blocks, Estimate, Paired

    type Floats = NDArray[np.float64]
    type Runs = Mapping[str, Any] | pd.DataFrame  # columns by name

YEAR = 365.0
TIERS = range(1, 5)
"""The numbers that the tiers of a framework can have."""
BLOCK_COLUMN = "block"
"""Optional column that names the block of each run, for designs with blocks of their own."""


@dataclass(frozen=True)
class Arm:
    """The completed runs of one experimental arm (a framework or a baseline), ordered by replication.

    Parameters
    ----------
    runs
        Columns by name: a frame, or arrays.
    days
        The horizon of the runs in days.
    partners
        The numbers of the tiers that ask states other than Ukraine to respond; empty if there are none. None if
        unknown, which matters only for quantities about requests to partners.
    set_intervals
        Whether estimates from calibrated runs get a 90% interval over parameter sets.
    is_faith_uncertain
        Whether each run draws if Russia signs in bad faith. Survival then has no such interval.
    """

    runs: Runs
    days: float = YEAR
    partners: Sequence[int] | None = None
    set_intervals: bool = True
    is_faith_uncertain: bool = False

    def __len__(self) -> int:
        return len(self.runs["days_survived"])

    @property
    def frame(self) -> pd.DataFrame:
        """The runs as a data frame."""
        import pandas as pd

        return self.runs if isinstance(self.runs, pd.DataFrame) else pd.DataFrame(self.runs)

    @property
    def scenario(self) -> Hashable:
        """A key that arms share if they simulate the same scenario, even in different folders."""
        if "scenario" not in self.runs or not len(self):
            return id(self.runs)
        return str(next(iter(self.runs["scenario"])))[:SHORT]

    @property
    def blocks(self) -> Blocks:
        """The block of each run, within which runs share a parameter set; None at fixed parameters."""
        return blocks_of(self.runs)

    @property
    def even_sets(self) -> NDArray[np.int64] | None:
        """Each run's parameter set if the runs are evenly spread (calibrated, and without gaps); otherwise None."""
        if PARAMETER_SET not in self.runs or "replication" not in self.runs:
            return None
        positions = np.arange(len(self))
        has_no_gaps = np.array_equal(self.runs["replication"], positions)
        has_usual_blocks = np.all(self.blocks == positions // BLOCK)
        if not (has_no_gaps and has_usual_blocks):
            return None
        return np.asarray(self.runs[PARAMETER_SET], np.int64)

    def to_estimate(self, paired: Paired, confidence: float = CONFIDENCE) -> Estimate:
        """Return a function of means over this arm's replications, with the error that their design gives it."""
        from analysis.estimation.even_spread import error_factor

        clustered_estimate = paired.by_block(self.blocks).to_estimate(confidence)
        factor = error_factor(paired.influence, self.even_sets)
        return clustered_estimate.with_error_times(factor)

    def column(self, name: str) -> Floats:
        """Return an outcome of each run as floats, with 0 for missing values or a missing column."""
        if name not in self.runs:
            return np.zeros(len(self))
        values: Floats = np.nan_to_num(np.asarray(self.runs[name], np.float64))
        return values

    def called(self, what: str) -> Floats:
        """Count in each run how often the partners' tiers were "called" or "delivered", as `what` selects."""
        counts = np.zeros(len(self))
        for tier in self.partners or ():
            counts += self.column(f"tier_{tier}_{what}")
        return counts

    @property
    def years(self) -> Floats:
        """The number of years for which each run's cease-fire was in force."""
        years: Floats = self.column("days_survived") / YEAR
        return years

    @property
    def each(self) -> Floats:
        """An array with a 1 for every run: the denominator of a mean per run."""
        return np.ones(len(self))

    def ended(self, *endings: str) -> Floats:
        """Return 1 for each run that had one of the given endings, and 0 for the others."""
        run_endings = np.asarray(self.runs["ending"])
        matches = [run_endings == ending for ending in endings]
        return np.asarray(np.logical_or.reduce(matches), np.float64)

    @property
    def lasted_a_year(self) -> Floats:
        """A 0/1 indicator per run of surviving one year, or to the horizon if that is shorter."""
        period = min(YEAR, self.days)
        has_lasted_period = self.column("days_survived") >= period
        has_reached_horizon = self.ended("survived") > 0
        return np.asarray(has_lasted_period | has_reached_horizon, np.float64)


def blocks_of(runs: Runs) -> Blocks:
    """Return the block of every run, or None for runs at fixed parameters, which are independent.

    The runs of a block share a parameter set, so the block is the independent unit of every error and test.
    """
    if BLOCK_COLUMN in runs:
        return np.asarray(runs[BLOCK_COLUMN], np.int64)
    if PARAMETER_SET in runs:
        return np.asarray(runs["replication"], np.int64) // BLOCK
    return None


def tier_columns(tiers: Iterable[int]) -> tuple[str, ...]:
    """Return the columns that count how often some tiers were called and delivered."""
    return tuple(f"tier_{tier}_{event}" for tier in tiers for event in ("called", "delivered"))


def common_replications(arms: Sequence[Runs]) -> list[Runs]:
    """Restrict the runs of several arms to the replications that all of them have, so that they are paired."""
    replications_by_arm = [np.asarray(runs["replication"]) for runs in arms]
    shared_replications = reduce(np.intersect1d, replications_by_arm, replications_by_arm[0])
    return [_restricted(runs, shared_replications) for runs in arms]


def common_arms(arms: Collection[Arm]) -> list[Arm]:
    """Return the arms reduced to their common replications."""
    common = common_replications([arm.runs for arm in arms])
    return [replace(arm, runs=runs) for arm, runs in zip(arms, common, strict=True)]


def _restricted(runs: Runs, replications: NDArray[np.int64]) -> Runs:
    """Return the runs of some replications. If these are all, it is the same object, by which shared arms are known."""
    own_replications = np.asarray(runs["replication"])
    if np.array_equal(own_replications, replications):
        return runs
    _, positions, _ = np.intersect1d(own_replications, replications, return_indices=True)
    return select_runs(runs, positions)


def select_runs(runs: Runs, places: Any) -> Runs:
    """Return the runs selected by indices, a mask or a slice, as arrays by column."""
    return {str(name): np.asarray(column)[places] for name, column in runs.items()}
