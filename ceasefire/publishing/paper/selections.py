"""Select the estimates that the paper cites from a study's results."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import singledispatch
from pathlib import Path
from typing import Any, NamedTuple

from analysis.estimation.deterrence import PARTS
from analysis.estimation.estimate_table import (
    ATTACKS,
    CHANGES,
    MONITORING_ONLY,
    OWN,
    UKRAINE_ALONE,
    EstimateTable,
)
from analysis.estimation.estimates import Estimate
from analysis.estimation.point_columns import cell
from analysis.estimation.quantities import (
    BY_PREFERENCE,
    CHOICES,
    COMMITMENTS_KEPT,
    COURSES,
    MAJOR_ATTACKS_PREVENTED,
    ONE_YEAR_SURVIVAL,
    QUIET_SURVIVAL,
    SURVIVAL_TO_HORIZON,
    SURVIVAL_WITHOUT_MAJOR_ATTACK,
    VIOLENCE_PREVENTED,
    WAR,
    WAR_RISK_TO_HORIZON,
)
from analysis.estimation.quantities import QUANTITIES as CATALOGUE
from analysis.estimation.quantity_types import Quantity
from analysis.results.study_results import Results
from analysis.storage.results_folder import open_results, run_columns
from analysis.wording.labels import describe_incentive
from environment.errors import BadInput, nearest
from environment.parameters import VIOLATORS


class Selection(NamedTuple):
    """Identifies an estimate at any design point by its quantity, the baseline subtracted from it, and its arm."""

    key: str
    baseline: str = ""
    arm: str = OWN

    @property
    def quantity(self) -> Quantity:
        """The underlying quantity, whether the estimate is a level, a difference or a relative change."""
        return CATALOGUE[CHANGES.get(self.key, self.key)]

    def row(self, table: EstimateTable, point: int) -> Estimate:
        """Return the estimate at a design point."""
        return table.row(self.key, point, self.baseline, self.arm)


LIKELY_ROWS = {
    **{
        key + suffix: (key, "", arm)
        for suffix, arm in (("", OWN), ("-ukraine-acts", UKRAINE_ALONE), ("-alone", MONITORING_ONLY))
        for key in (ONE_YEAR_SURVIVAL, ATTACKS, WAR)
    },
    COMMITMENTS_KEPT: (COMMITMENTS_KEPT, "", OWN),
    "gained": (ONE_YEAR_SURVIVAL, MONITORING_ONLY, OWN),
    "added": (ONE_YEAR_SURVIVAL, UKRAINE_ALONE, OWN),
    "own": (ONE_YEAR_SURVIVAL, MONITORING_ONLY, UKRAINE_ALONE),
    VIOLENCE_PREVENTED: (VIOLENCE_PREVENTED, MONITORING_ONLY, OWN),
    f"{VIOLENCE_PREVENTED}-ukraine-acts": (VIOLENCE_PREVENTED, MONITORING_ONLY, UKRAINE_ALONE),
    MAJOR_ATTACKS_PREVENTED: (MAJOR_ATTACKS_PREVENTED, MONITORING_ONLY, OWN),
}
"""The keys in the names of the paper's posterior means, each with its quantity, baseline and arm."""
EFFECT_COLUMNS = ("effect", *PARTS)
"""The deterrence effect and its components, which are read from `Results.primary`."""
RATES = (ATTACKS, "shelling", "strikes", "incursions", "lesser", "intensity")
"""The measures of violence during the cease-fire."""
SELECTIONS: Mapping[str, Selection] = {
    **{
        key: Selection(key)
        for key in (
            ONE_YEAR_SURVIVAL,
            "war",
            SURVIVAL_TO_HORIZON,
            "kept",
            "missed",
            "late",
            QUIET_SURVIVAL,
            *CHOICES,
            *COURSES,
        )
    },
    **{key: Selection(key) for key in ("shelling", "strikes", "incursions", "lesser", "retaliations")},
    **{key: Selection(key, MONITORING_ONLY) for key in CHANGES},
    **{
        key: Selection(key)
        for key in (
            SURVIVAL_WITHOUT_MAJOR_ATTACK,
            "collapsed",
            "renounced",
            "prefers-war",
            "cost",
            *BY_PREFERENCE,
        )
    },
    "contribution": Selection(ONE_YEAR_SURVIVAL, UKRAINE_ALONE),
    **{
        f"{key}-added": Selection(key, UKRAINE_ALONE)
        for key in (*RATES, SURVIVAL_TO_HORIZON, "collapsed", "renounced")
    },
    **{f"{key}-relative": Selection(f"{key}-change", UKRAINE_ALONE) for key in RATES},
    **{
        f"{key}-ukraine-alone": Selection(key, arm=UKRAINE_ALONE)
        for key in (*RATES, SURVIVAL_TO_HORIZON, "collapsed", "renounced")
    },
    "wrong-findings": Selection("wrong_findings"),
    "held": Selection(SURVIVAL_TO_HORIZON, MONITORING_ONLY),
    "lasts-watched": Selection(SURVIVAL_TO_HORIZON, arm=MONITORING_ONLY),
    "whole-risk": Selection(WAR_RISK_TO_HORIZON),
    "attacks-a-year": Selection(ATTACKS),
    "fire-rise": Selection("shelling-change", MONITORING_ONLY),
}
"""The estimates that ``paper.toml`` can request, keyed by the word used in the names of their numbers."""
INCENTIVES = {name: describe_incentive(name, drawn=True) for name in VIOLATORS}
"""Labels such as "high incentive" for each value of the setting ``violator``."""


def look_up[T](kind: str, name: str, all_known: Mapping[str, T], where: str) -> T:
    """Return ``all_known[name]``, or raise `BadInput` with the closest match."""
    if name not in all_known:
        raise BadInput(kind, name, "; ".join(all_known), where=where, nearest=nearest(name, all_known))
    return all_known[name]


def place(values: Mapping[str, Any]) -> str:
    """Return the values of a design point as text."""
    return ", ".join(f"{key}={cell(value)}" for key, value in values.items())


def point_at(stored: Results, values: Mapping[str, Any], where: str) -> int:
    """Return the number of the design point with these values; raise BadInput if the study has none."""
    points = {place(dict(sorted(row.items()))): point for point, row in enumerate(stored.study.rows())}
    return look_up("design point", place(dict(sorted(values.items()))), points, where)


def table_of(stored: Results, violator: str | None = None) -> EstimateTable:
    """Return a study's estimates for one level of Russia's incentive to attack, by default the main level."""
    return look_up("violator", violator or next(iter(stored.tables)), stored.tables, stored.study.name)


def pairs_of(stored: Results) -> int:
    """Return the largest number of paired replications at a design point."""
    return int(stored.primary["runs"].max())


@singledispatch
def runs_of(stored: Results) -> int:
    """Return the number of runs of a study, including those of Ukraine alone."""
    return len(stored.core_runs) + (0 if stored.without_partners is None else len(stored.without_partners))


def open_study(folder: Path, quantities: Sequence[str]) -> Results:
    """Load a stored study with the outcome columns that the given keys of `SELECTIONS` need.

    Raises
    ------
    BadInput, CeasefireError
        If the folder is not a results folder, or is incomplete or damaged.
    """
    stored = open_results(folder, strict=True)  # the paper also reads the stored tables
    rows = [
        look_up("quantity", each, SELECTIONS, stored.study.name)
        for each in quantities
        if each not in EFFECT_COLUMNS
    ]
    columns = run_columns(
        stored.study, "scenario", *(column for row in rows for column in row.quantity.columns)
    )
    return Results.from_runs(stored.study, stored.load(columns), stored.without_partners(), stored)
