"""What drives deterrence: shares of variance or screening measures of every quantity, as tables, text and figures."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.estimates import CONFIDENCE
from analysis.labels import describe_key
from analysis.sensitivity.indices import LEAST_ROWS, SobolIndices, sobol_indices
from analysis.sensitivity.morris import elementary, screening
from analysis.sensitivity.outputs import EFFECT, FALL, QUANTITIES, Outputs, grid_text
from analysis.tables import Table
from environment.formatting import estimated
from packaging_support.names import former_names

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from experiments.sampling import Sample

MOST_NAMED = 5
"""Parameters that a description names."""
WIDEST = 0.5
"""Half of the intervals of total orders must be narrower for the relative effect to be shown first: wider ones say
nothing of shares, which lie between 0 and 1."""
MOST_SCREENED = 10
"""Parameters that are listed although they cannot be distinguished from noise."""


@dataclass(frozen=True)
class Sensitivity:
    """What drives one quantity at one grid value.

    Parameters
    ----------
    quantity, at
        One of `QUANTITIES`, and the values of the grid.
    table
        A row a parameter, the strongest first: that of `SobolIndices`, or of `screening`.
    outputs, used
        The runs, and which of their points the table rests on.
    sobol
        The indices; none of a screening.
    """

    quantity: str
    at: Mapping[str, Any]
    table: pd.DataFrame
    outputs: Outputs
    used: NDArray[np.bool_]
    sobol: SobolIndices | None = None

    @property
    def varies(self) -> bool:
        """Whether the quantity differs between the points at all, so that parameters have ranks."""
        return bool(self.table["rank"].notna().any())

    @property
    def strongest(self) -> list[str]:
        """The parameters that a description names, in words."""
        return [describe_key(key) for key in self.table.index[:MOST_NAMED]]


def sensitivities(results: Sequence[Outputs], sample: Sample) -> list[Sensitivity]:
    """Indices, or screening measures, of every quantity at every grid value.

    Rows of the sample in which a quantity is unknown (no violence to fall) are left out.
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
                sobol = sobol_indices(y[used], keys, sample.second_order)
                measured.append(Sensitivity(quantity, outputs.at, sobol.table, outputs, used, sobol))
            else:
                moved = outputs.points["moved"][used].tolist()
                effects = elementary(y[used], moved, keys, sample.levels)
                table = screening(effects, keys)
                measured.append(Sensitivity(quantity, outputs.at, table, outputs, used))
    return measured


def main_quantity(table: pd.DataFrame) -> str:
    """The quantity to show first: the relative effect if its shares are precise, else the fall in the outcome.

    The ratio of two means is much noisier than their difference where violence without the framework is rare.

    Parameters
    ----------
    table
        Rows of sensitivity.csv; those of the first grid value decide.
    """
    effect = table[(table["at"] == table["at"].iloc[0]) & (table["outcome"] == EFFECT)]
    precise = "total_low" in table and (effect["total_high"] - effect["total_low"]).median() < WIDEST
    return EFFECT if precise else FALL


def sensitivity_table(results: Sequence[Sensitivity]) -> pd.DataFrame:
    """sensitivity.csv: a row for each quantity, grid value and parameter, in the order of the ranks."""
    tables = {(each.quantity, grid_text(each.at)): each.table for each in results}
    return pd.concat(tables, names=["outcome", "at"]).reset_index()


def interactions_table(results: Sequence[Sensitivity]) -> pd.DataFrame:
    """interactions.csv: a row for each pair of parameters, where the sample has second orders."""
    tables = {(each.quantity, grid_text(each.at)): each.sobol.pairs for each in results if each.sobol}
    table = pd.concat(tables, names=["outcome", "at"]).reset_index(["outcome", "at"])
    return table.rename(columns={"share_low": "low", "share_high": "high"})


def ranks_text(each: Sensitivity) -> str:
    """One quantity as text: its parameters in order of rank."""
    quantity = QUANTITIES[each.quantity] + (f" at {grid_text(each.at)}" if each.at else "")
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
    columns = {"rank": _intervals(rows, "rank", 0), "parameter": [*map(describe_key, rows.index)]} | columns
    return f"{head}\n\n{Table.of(columns).text()}"


def _sobol_head(sobol: SobolIndices, quantity: str) -> str:
    variance, noise = sobol.table[["variance", "noise"]].iloc[0]
    share = noise / (noise + variance) if variance > 0 else 1.0
    additive = sobol.additive
    return (
        f"What drives the {quantity}: mean {sobol.mean:.3g}, standard deviation over the points "
        f"{max(variance, 0.0) ** 0.5:.3g}; chance makes {share:.0%} of the variance of a single run and is taken out. "
        f"Parameters by themselves make {estimated(additive.value, additive.low, additive.high, 2)} of the rest."
    )


def _intervals(rows: pd.DataFrame, name: str, digits: int = 2) -> list[str]:
    """A column of estimates with their intervals as text."""
    columns = (rows[name], rows[f"{name}_low"], rows[f"{name}_high"])
    return [estimated(*row, digits) for row in zip(*columns, strict=True)]


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)
