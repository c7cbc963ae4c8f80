"""Rank the parameters of a Sobol' or Morris study by their influence on any quantity."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cache
from typing import Literal

import numpy as np
import pandas as pd

from analysis.estimation.arms import Arm
from analysis.estimation.chosen_quantity import undeclared_outcomes
from analysis.estimation.estimate_table import SHARES, SPLIT, EstimateTable
from analysis.estimation.estimates import Estimate, Floats
from analysis.estimation.estimators import linearised
from analysis.estimation.reported import ENDS
from analysis.estimation.vocabulary import Measure
from analysis.sensitivity.indices import LEAST_ROWS, reportable, sobol_indices
from analysis.sensitivity.morris import elementary, screening
from analysis.storage.results_folder import ResultsFolder, run_columns, tiers_of_partners
from environment.errors import BadInput
from experiments.designs.design import has_ukraine_alone
from experiments.designs.sampling import Sample

type Status = Literal["clear", "tied", "too few runs", "constant", "undefined"]

FEWEST_ROWS = {"sobol": 16, "morris": 8}
"""The size of a sample below which its bootstrap intervals are too narrow to name a leading parameter."""
LEAST_COMPLETE = 0.5
"""The share of a sample's rows that must have the quantity. Fewer would not represent the sampled ranges."""


@dataclass(frozen=True)
class ParameterRanking:
    """The sensitivity of a quantity at one value of a study's grid.

    Parameters
    ----------
    status
        Whether one parameter leads ("clear"), several may ("tied"), or why none can be named.
    table
        The table of `sobol_indices` or `screening`; empty if the quantity is "undefined".
    rows
        The number of rows of the sample in which every point has the quantity.
    pairs
        The second-order Sobol' indices, if the design has them.
    """

    status: Status
    table: pd.DataFrame
    rows: int
    pairs: pd.DataFrame = field(default_factory=pd.DataFrame)

    def estimate(self, key: str, index: str) -> Estimate:
        """Return one index of a parameter with its interval."""
        if self.table.empty:
            return Estimate()
        return Estimate(*(float(self.table[index + end][key]) for end in ENDS)).from_sample()


def stored_rankings(
    stored: ResultsFolder, name: str, baseline: str = ""
) -> tuple[Measure, list[ParameterRanking]]:
    """Look up a quantity, and return it with its ranking at each value of the grid of a results folder.

    Raises
    ------
    BadInput
        If the quantity is unknown or unrecorded, or needs runs of Ukraine alone that the folder lacks.
    """
    study, table = stored.study, _read(stored, name, baseline)
    assert study.sample is not None
    measure, cases = Measure.of(table, name, baseline), study.grid_size()
    values = np.full((study.size(), study.runs), np.nan)
    for point in table.points:
        arms = measure.arms(table, point)
        if measure.selection.applies(table, point) and {*map(len, arms)} == {study.runs}:
            values[point] = replicates(measure, arms)
    moved = stored.points()["moved"].tolist()
    return measure, [rank_parameters(values[case::cases], study.sample, moved) for case in range(cases)]


def _read(stored: ResultsFolder, name: str, baseline: str) -> EstimateTable:
    """Read the runs that a quantity needs, without the columns of the sampled parameters, which can be hundreds."""
    study = stored.study
    own_outcomes = (*stored.provenance.get("own_outcomes", ()), *undeclared_outcomes(study))
    measure = Measure.named(name, baseline, own_outcomes=own_outcomes)
    if measure.needs_ukraine_alone and not has_ukraine_alone(study):
        allowed = (
            "a quantity that needs no runs of Ukraine alone. To add those runs, repeat the sweep with "
            'quantity="contribution" and resume=True (--quantity contribution --resume)'
        )
        raise BadInput("quantity", name, allowed)
    varied, columns = {*study.varied()} - {"framework"}, measure.quantity.columns
    horizons = [*varied & {"scenario.days"}]
    read = [column for column in run_columns(study, *columns) if column not in varied] + horizons
    tiers_at = cache(lambda point: tiers_of_partners(study, stored.provenance, point))
    cycle = study.size() if any(key.endswith(".called") for key in varied) else study.grid_size()
    return EstimateTable(
        stored.load(read, categories=True),
        horizons,
        stored.without_partners(*columns) if measure.needs_ukraine_alone else None,
        study.days or stored.provenance["first_scenario"].get("parameters", {}).get("scenario.days"),
        partner_tiers=lambda point: tiers_at(point % cycle),
        own_outcomes=own_outcomes,
    )


def replicates(measure: Measure, arms: Sequence[Arm]) -> Floats:
    """Return one value for each replication, whose mean estimates a quantity and whose spread gives its noise.

    They are jackknife pseudo-values, which for a mean per run are the runs' own values. The parts of the gain are no
    ratios of sums, and are linearised instead. Values are not finite where a denominator is zero.
    """
    key, count = measure.selection.key, len(arms[0])
    if key in SPLIT:
        part = linearised(key, *arms)
        return np.asarray(part.value + part.influence)
    with np.errstate(divide="ignore", invalid="ignore"):
        found, *baseline = (np.divide(*map(_sums_without_each, measure.quantity.sums(arm))) for arm in arms)
        if measure.is_relative:
            ratio = found / np.where(baseline[0] > 0, baseline[0], np.nan)
            found = 1 - ratio if key in SHARES else ratio - 1
        elif baseline:
            found = found - baseline[0]
        return np.asarray(count * found[0] - (count - 1) * found[1:] if count > 1 else found[:1])


def _sums_without_each(values: Floats) -> Floats:
    """Return the sum of all values, followed by the sums that leave out one each."""
    return np.asarray(values.sum() - np.concatenate([[0.0], values]))


def rank_parameters(values: Floats, sample: Sample, moved: Sequence[str]) -> ParameterRanking:
    """Rank the parameters from (points, replications) values, leaving out each row in which one is not finite."""
    keys, runs = [*sample.keys], values.shape[1]
    by_row = values.reshape(-1, sample.row_length(), runs)
    complete = np.isfinite(by_row).all(axis=(1, 2))
    rows, used = int(complete.sum()), np.repeat(complete, sample.row_length())
    if rows < max(LEAST_ROWS, LEAST_COMPLETE * len(by_row)):
        return ParameterRanking("undefined", pd.DataFrame(), rows)
    if sample.method == "sobol":
        sobol = reportable(sobol_indices(values[used], keys, sample.second_order))
        table, pairs = sobol.table, sobol.pairs
        has_signal = table["total_low"].iloc[0] > 0
    else:
        table = screening(elementary(values[used], np.array(moved)[used].tolist(), keys, sample.levels), keys)
        pairs = pd.DataFrame()
        strongest = Estimate(*(table["strength" + end].iloc[0] ** 2 for end in ENDS))
        rivals = 1 if table["rank_high"].iloc[0] == 1 else len(keys)  # the largest of many can be noise
        has_signal = strongest.corrected(rivals).low > 0
    if not np.ptp(by_row[complete], axis=1).any():
        return ParameterRanking("constant", table, rows, pairs)
    if not has_signal or runs < 2 or rows < FEWEST_ROWS[sample.method]:
        return ParameterRanking("too few runs", table, rows, pairs)
    return ParameterRanking("clear" if table["rank_high"].iloc[0] == 1 else "tied", table, rows, pairs)
