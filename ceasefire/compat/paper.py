"""Adapters for the paper's former catalogue of quantities and its former holder of a study's runs."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from matplotlib.figure import Figure

from analysis.estimation.arms import Arm, common_replications
from analysis.estimation.estimate_table import CHANGES, UKRAINE_ALONE
from analysis.estimation.estimates import Estimate, Paired
from analysis.estimation.quantity_types import Quantity
from analysis.estimation.residuals import adjusted_outcome
from analysis.figures.colours import Colour
from analysis.figures.frame import headline, house_style, rendered
from ceasefire.compat.study_tables import StudyTables
from ceasefire.publishing.paper import selections

if TYPE_CHECKING:
    from analysis.estimation.arms import Runs
    from experiments.designs.study import Study


def total(runs: Runs, *outcomes: str) -> Paired:
    """Return the mean of the sum of some outcomes."""
    return Paired.mean(np.sum([adjusted_outcome(runs, name) for name in outcomes], axis=0))


def level(quantity: Quantity, runs: Runs) -> Paired:
    """Return the mean of a quantity of the catalogue; use `analysis.estimation.estimators.level` instead."""
    return Paired.ratio(*quantity.sums(Arm(runs)))


@dataclass(frozen=True)
class PaperQuantity:
    """The description of a quantity; use `analysis.estimation.quantity_types.Quantity` instead."""

    what: str
    unit: str = "share of violence"
    digits: int = 2
    measure: Callable[[Runs, Runs], Paired] | None = None
    outcomes: tuple[str, ...] = ()
    least: float = -math.inf
    catalogued: Quantity | None = None
    arm: int = 0


class StudyRuns(StudyTables):
    """A study with its stored runs; use `analysis.results.Results` instead."""

    def __init__(
        self, name: str, study: Study, runs: pd.DataFrame, without_partners: pd.DataFrame | None = None
    ) -> None:
        super().__init__(study.model_copy(update={"name": name}), runs, without_partners)
        self.name = name

    @property
    def table(self) -> pd.DataFrame:
        """The effects on the primary outcome, one row per design point."""
        return self.results.primary

    @property
    def pairs(self) -> int:
        """The largest number of paired replications at a design point."""
        return selections.pairs_of(self.results)

    def rows(self) -> list[dict[str, Any]]:
        """Return the values of each design point."""
        return self.results.study.rows()

    def point_at(self, values: Mapping[str, Any], where: str) -> int:
        """Return the number of the design point with these values."""
        return selections.point_at(self.results, values, where)

    def paired(self, name: str, point: int, violator: str | None = None, beside: int | None = None) -> Paired:
        """Return a quantity at a design point, from the replications that the point `beside` also has."""
        offered = {key: row for key, row in selections.SELECTIONS.items() if UKRAINE_ALONE not in row}
        row = selections.look_up("quantity", name, offered, self.name)
        own = selections.look_up("violator", violator or next(iter(self.arms)), self.arms, self.name)
        arms = common_replications([*own[point], *own[point if beside is None else beside]])[:2]
        full, alone = (level(row.quantity, runs).by_block(Arm(runs).blocks) for runs in arms)
        if row.key in CHANGES:
            return (full - alone) / alone
        return full - alone if row.baseline else alone if row.arm else full

    def estimate(self, name: str, point: int, violator: str | None = None) -> Estimate:
        """Return a quantity at a design point with its Monte Carlo interval."""
        if name in selections.EFFECT_COLUMNS and not violator:
            row = self.table.set_index("point").loc[point].to_dict()
            start = "" if name == "effect" else f"{name}_"
            return Estimate(row[name], row[f"{start}low"], row[f"{start}high"], math.nan)
        selected = selections.look_up("quantity", name, selections.SELECTIONS, self.name)
        return selected.row(selections.table_of(self.results, violator), point).bare


def read_study(name: str, folder: Path, quantities: Sequence[str]) -> StudyRuns:
    """Open the stored results of a study; use `publishing.paper.selections.open_study` instead."""
    results = selections.open_study(folder, quantities)
    return StudyRuns(name, results.study, results.core_runs, results.without_partners)


def versions_figure(versions: Sequence[Mapping[str, float]]) -> bytes:
    """Return a PNG of one-year survival in each parameter set, given as ``monitors``, ``acts`` and ``plan``."""
    rows = pd.DataFrame(versions).sort_values(["monitors", "plan"], ignore_index=True)
    alone, acts, full = (100 * rows[arm] for arm in ("monitors", "acts", "plan"))
    with house_style():
        figure = Figure(figsize=(9.0, 2.9), layout="constrained")
        axes = figure.subplots()
        axes.plot(rows.index, alone, "o", color="black", ms=2.2, label="monitoring only", zorder=3)
        axes.vlines(rows.index, alone, acts, color=Colour.UKRAINE, lw=0.9, label="Ukraine alone")
        axes.vlines(
            rows.index,
            acts,
            full,
            colors=[*np.where(full < acts, Colour.HARM, Colour.PLAN)],
            lw=3,
            label="the plan",
        )
        axes.set(ylim=(0, 102), xticks=[], ylabel="one-year survival, %")
        axes.legend(loc="lower right", frameon=False)
        title = f"One-year survival in {len(rows)} parameter sets"
        seen = f"monitoring only: {alone.min():.0f} to {alone.max():.0f}; "
        seen += f"the plan: {full.min():.0f} to {full.max():.0f}"
        return rendered(figure, "versions", headline(figure, title), seen, ["png"])["versions.png"]
