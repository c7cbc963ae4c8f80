"""Rank parameters by their influence on deterrence, and present the ranking as tables and text."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.estimation.estimates import CONFIDENCE
from analysis.estimation.reported import ROUNDING_ERROR, is_same
from analysis.formats.tables import Table
from analysis.sensitivity.indices import LEAST_ROWS, SobolIndices, reportable, sobol_indices
from analysis.sensitivity.morris import elementary, screening
from analysis.sensitivity.outputs import EFFECT, FALL, QUANTITIES, Outputs, grid_text
from analysis.wording.setting_words import setting_label
from environment.support.formatting import estimated

if TYPE_CHECKING:
    from experiments.designs.sampling import Sample

WIDEST_INTERVAL = 0.5
"""Median width of the total-order intervals below which the relative effect is the main quantity shown.

Wider intervals say little about indices that lie between 0 and 1.
"""
SCREENING_MEASURES = ["mu", "mu_star", "strength"]
MOST_SCREENED = 10
"""Number of top-ranked parameters that are listed even if their effect cannot be distinguished from noise."""


@dataclass(frozen=True)
class Sensitivity:
    """The sensitivity of one quantity to every sampled parameter, at one grid value.

    Parameters
    ----------
    quantity, at
        One of `QUANTITIES`, and the values of the grid.
    table
        One row per parameter, strongest first, from `sobol_indices` or `screening`.
    sobol
        The Sobol' indices; None for a Morris design.
    """

    quantity: str
    at: Mapping[str, Any]
    table: pd.DataFrame
    sobol: SobolIndices | None = None

    @property
    def varies(self) -> bool:
        """Whether the quantity differs between the points at all, so that parameters have ranks."""
        return bool(self.table["rank"].notna().any())


def sensitivities(results: Sequence[Outputs], sample: Sample) -> list[Sensitivity]:
    """Compute Sobol' indices or Morris measures for every quantity at every grid value.

    Rows of the sample are skipped where a quantity is undefined because the baseline has no violence.
    """
    keys, length = list(sample.keys), sample.row_length()
    measured = []
    for outputs in results:
        for quantity in QUANTITIES:
            y = outputs.quantity(quantity)
            complete = np.isfinite(y).all(1).reshape(-1, length).all(1)
            if complete.sum() < LEAST_ROWS:
                continue
            used = np.repeat(complete, length)
            if sample.method == "sobol":
                sobol = reportable(sobol_indices(y[used], keys, sample.second_order))
                measured.append(Sensitivity(quantity, outputs.at, sobol.table, sobol))
            else:
                moved = outputs.points["moved"][used].tolist()
                effects = elementary(y[used], moved, keys, sample.levels)
                table = screening(effects, keys)
                measured.append(Sensitivity(quantity, outputs.at, table))
    return measured


def main_quantity(table: pd.DataFrame) -> str:
    """Choose the quantity to show first: the relative effect if its indices are precise, else the absolute fall.

    The ratio of two means is much noisier than their difference where violence without the framework is rare.

    Parameters
    ----------
    table
        Rows of the table ``sensitivity``; those of the first grid value decide.
    """
    effect = table[(table["at"] == table["at"].iloc[0]) & (table["outcome"] == EFFECT)]
    if "total" not in table or effect["total"].isna().any():
        return FALL
    widths = (effect["total_high"] - effect["total_low"]).fillna(
        0.0
    )  # a parameter without any effect has none
    return EFFECT if widths.median() < WIDEST_INTERVAL else FALL


def sensitivity_table(results: Sequence[Sensitivity]) -> pd.DataFrame:
    """Return the rows of the table ``sensitivity``: one per quantity, grid value and parameter, ordered by rank."""
    tables = {(each.quantity, grid_text(each.at)): each.table for each in results}
    table = pd.concat(tables, names=["outcome", "at"]).reset_index()
    for name in table.columns.intersection(SCREENING_MEASURES):  # `reportable` does this for Sobol' indices
        limits = [f"{name}_low", f"{name}_high"]
        are_same = [is_same(low, high, ROUNDING_ERROR) for low, high in table[limits].to_numpy()]
        table.loc[np.array(are_same), limits] = np.nan
    return table


def interactions_table(results: Sequence[Sensitivity]) -> pd.DataFrame:
    """Return the rows of the table ``interactions``: the second-order Sobol' index of each pair of parameters."""
    tables = {(each.quantity, grid_text(each.at)): each.sobol.pairs for each in results if each.sobol}
    table = pd.concat(tables, names=["outcome", "at"]).reset_index(["outcome", "at"])
    return table.rename(columns={"share_low": "low", "share_high": "high"})


def ranks_text(each: Sensitivity) -> str:
    """Format the parameter ranking of one quantity as a heading and a text table."""
    quantity = QUANTITIES[each.quantity] + (f" at {grid_text(each.at)}" if each.at else "")
    if is_lost_in_noise(each.table):
        return f"These runs are too few to show what drives the {quantity}."
    if not each.varies:
        return f"The {quantity} never varies, so no parameter drives it."
    interval = f"[{CONFIDENCE:.0%} interval]"
    if each.sobol:
        head, rows = _sobol_head(each.sobol, quantity), each.table
        columns = {
            f"total order\n{interval}": _intervals(rows, "total"),
            "first order": _intervals(rows, "first"),
            "by interaction\nonly": _intervals(rows, "interaction"),
        }
    else:
        matter, trajectories = each.table["strength_low"] > 0, each.table["rows"].iloc[0]
        rows = each.table[matter | (each.table["rank"] <= MOST_SCREENED)]
        head = (
            f"Screening of the {QUANTITIES[each.quantity]}: elementary effects over the whole range of each parameter, "
            f"{trajectories} trajectories; {matter.sum()} of {len(matter)} can be distinguished from noise "
            "(unadjusted for the number of parameters)."
        )
        columns = {
            f"strength\n{interval}": _intervals(rows, "strength"),
            "mean\neffect mu": [f"{value:+.3g}" for value in rows["mu"]],
            "mu*": [f"{value:.3g}" for value in rows["mu_star"]],
            "mu* by\nnoise alone": [f"{value:.3g}" for value in rows["mu_star_noise"]],
        }
    columns = {"rank": _intervals(rows, "rank", 0), "parameter": [*map(setting_label, rows.index)]} | columns
    return f"{head}\n\n{Table.of(columns).text()}"


def is_lost_in_noise(table: pd.DataFrame) -> bool:
    """Return whether a table has no Sobol' indices because noise accounts for all the variance between points."""
    return bool("noise" in table and table["rank"].isna().all() and table["noise"].iloc[0] > 0)


def _sobol_head(sobol: SobolIndices, quantity: str) -> str:
    variance, noise = sobol.table[["variance", "noise"]].iloc[0]
    share = noise / (noise + variance) if variance > 0 else 1.0
    additive = sobol.additive
    return (
        f"What drives the {quantity}: mean {sobol.mean:.3g}, standard deviation over the points "
        f"{max(variance, 0.0) ** 0.5:.3g}. Monte Carlo noise, {share:.0%} of a single run's variance, is removed. "
        f"First-order effects explain {estimated(additive.value, additive.low, additive.high, 2)} of the rest."
    )


def _intervals(rows: pd.DataFrame, name: str, digits: int = 2) -> list[str]:
    """Format each estimate in a column together with its interval."""
    columns = (rows[name], rows[f"{name}_low"], rows[f"{name}_high"])
    return [estimated(*row, digits) for row in zip(*columns, strict=True)]
