"""Build the tables that a results folder publishes, as views of its estimates (`analysis.estimation.estimate_table`).

Older results folders give only the quantities that their columns allow.
"""

from __future__ import annotations

import io
import math
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import combinations, pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.effects.deterrence import as_improvements
from analysis.estimation.estimate_table import (
    CALIBRATED,
    MONITORING_ONLY,
    OWN,
    UKRAINE_ALONE,
    EstimateTable,
    ukraine_alone_by_point,
)
from analysis.estimation.estimates import NOTHING, Estimate
from analysis.estimation.estimators import difference, has_quantity
from analysis.estimation.paired_runs import arms_by_point, effect_on
from analysis.estimation.quantities import (
    COMMITMENTS_KEPT,
    HEADLINE,
    HOLDS,
    QUANTITIES,
    UNMEANT,
    common_replications,
    describe_ceasefires,
)
from analysis.formats.point_columns import place_cells
from analysis.formats.released_keys import CONTRIBUTION_COLUMN, LEVELS, UKRAINE_ALONE_COLUMN
from analysis.formats.released_keys import LIKELY_ROWS as LIKELY_ROWS
from analysis.formats.table_files import cell
from analysis.wording.labels import improvement_sign
from environment.parameters import VIOLATORS
from experiments.designs.design import FULL, OBSERVE_ONLY, typed_arm
from experiments.running.progress import if_long
from experiments.running.shards import read_shard
from experiments.settings.plain_names import PLAIN_LEVELS, expanded
from experiments.settings.violators import LOSS, violator_at
from experiments.storage.layout import UKRAINE_ACTS_RUNS
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET

if TYPE_CHECKING:
    from analysis.estimation.quantities import Runs
    from experiments.designs.study import Study


def headline_rows(
    runs: pd.DataFrame, parameters: Sequence[str], horizon: float | None = None, loss: float | None = None
) -> pd.DataFrame:
    """Estimate the main quantities at every design point and with monitoring only, by Russia's incentive to attack.

    Parameters
    ----------
    runs
        The runs, as `experiments.storage.store.load` returns them.
    parameters
        The parameters varied.
    horizon
        The days simulated, needed only if no cease-fire of a design point reached the horizon.
    loss
        Value of `ladder.expanded_attack.loss` of the study, where it is not varied.

    Returns
    -------
    DataFrame
        One row per arm: ``violator, point, baseline, days, arm, framework``, each parameter, ``runs``, and each
        quantity with ``_low`` and ``_high``. A baseline precedes the design points that are paired with it.
    """
    own, *further = (violator for violator, *_ in typed_arms(runs, loss))
    tables = {name: EstimateTable(runs, parameters, None, horizon, name) for name in further}
    return headline_view({own: EstimateTable(runs, parameters, None, horizon), **tables})


def headline_view(tables: Mapping[str, EstimateTable]) -> pd.DataFrame:
    """Return the rows of `headline_rows`, given a table of estimates for each incentive to attack."""
    rows: list[dict[str, Any]] = []
    for violator, estimates in tables.items():
        shown: set[int] = set()
        nowhere = place_cells(dict.fromkeys(estimates.parameters, ""))
        for point, at in if_long(
            estimates.points.items(), f"estimating outcomes ({PLAIN_LEVELS[violator]} incentive)", "point"
        ):
            own = violator_at(float(at.values[LOSS])) if LOSS in at.values else violator
            own = str(at.values.get("violator", own))
            place = {"violator": own, "point": point, "baseline": at.baseline, "days": at.days}
            if at.baseline not in shown and len(at.arms[MONITORING_ONLY]):
                shown.add(at.baseline)
                named = {"arm": OBSERVE_ONLY, "framework": OBSERVE_ONLY, **nowhere}
                rows.append(place | named | _levels(estimates, point, MONITORING_ONLY))
            named = {"arm": FULL, "framework": at.framework, **place_cells(at.values)}
            rows.append(place | named | _levels(estimates, point, OWN))
    table = pd.DataFrame(rows)
    if table.empty:
        return table
    order = {name: number for number, name in enumerate(VIOLATORS)}
    return table.sort_values("violator", key=lambda names: names.map(order), kind="stable").reset_index(
        drop=True
    )


def ceasefires_of(study: Study, first: Mapping[str, Any]) -> str:
    """Return a phrase that says whether a study's cease-fires are signed in bad faith."""
    unmeant = {expanded(study.settings_at(row)[1]).get(UNMEANT) for row in study.rows()}
    return describe_ceasefires(first) if len(unmeant) == 1 else "cease-fires signed in good or bad faith"


def read_headline(file: Path) -> pd.DataFrame:
    """Read headline.csv, keeping names such as ``none`` as text and empty numbers as NaN."""
    texts = ("violator", "arm", "framework", "parameter", "value")
    numbers = [name for name in pd.read_csv(file, nrows=0).columns if name not in texts]
    return pd.read_csv(
        file,
        dtype=dict.fromkeys(texts, str),
        keep_default_na=False,
        na_values={name: [""] for name in numbers},
    )


def own_violator(loss: float | None) -> str:
    """Return the key of a study's main incentive to attack, given the value of `Study.loss`."""
    return violator_at(VIOLATORS["marginally"] if loss is None else loss)


def rows_of_own_violator(table: pd.DataFrame, study: Study) -> pd.DataFrame:
    """Select the rows for the study's main incentive to attack, or all rows if the study sweeps the incentive."""
    if table["violator"].nunique() == 1 or {"violator", LOSS} & {*study.varied()}:
        return table
    return table[table["violator"] == own_violator(study.loss())]


def typed_arms(runs: pd.DataFrame, loss: float | None) -> Iterator[tuple[str, str, str]]:
    """Yield each simulated incentive to attack, the main one first, with its baseline and framework arm names."""
    own = own_violator(loss)
    yield own, OBSERVE_ONLY, FULL
    names = set(runs["arm"].unique())
    for name in VIOLATORS:
        if typed_arm(FULL, name) in names:
            yield name, typed_arm(OBSERVE_ONLY, name), typed_arm(FULL, name)


def _levels(table: EstimateTable, point: int, arm: str) -> dict[str, float]:
    runs = table.points[point].arms[arm]
    row: dict[str, float] = {"runs": len(runs)}
    for key in (*(quantity.key for quantity in HEADLINE), COMMITMENTS_KEPT):
        if has_quantity(key, runs):
            row |= table.get(key, point, arm=arm).columns(key)
    return row


PAIRS = "runs_ukraine_acts"
"""Name of the column with the number of runs that are paired with Ukraine alone."""
COMPARED_QUANTITIES = (HOLDS, "attacks")


def as_parquet(acts: pd.DataFrame) -> bytes:
    """Return the runs of Ukraine alone as the contents of a Parquet file."""
    import pyarrow as pa
    import pyarrow.parquet as pq

    file = io.BytesIO()
    table = pa.Table.from_pandas(acts, preserve_index=False, nthreads=1).replace_schema_metadata(None)
    pq.write_table(table, file, compression="zstd", write_page_checksum=True)
    return file.getvalue()


def stored_without_partners(folder: Path) -> pd.DataFrame | None:
    """Read the runs of Ukraine alone from a verified results folder; None if it has none."""
    file = folder / UKRAINE_ACTS_RUNS
    return read_shard(file).to_pandas(use_threads=False) if file.is_file() else None


def _paired(runs: pd.DataFrame, acts: pd.DataFrame | None) -> Iterator[tuple[int, list[Runs]]]:
    """Yield each design point with its paired runs under the framework, with Ukraine alone and monitoring only."""
    arms = {} if acts is None else arms_by_point(runs)
    for point, own in ukraine_alone_by_point(acts):
        if point in arms:
            yield point, common_replications([arms[point][FULL], own, arms[point][OBSERVE_ONLY]])


def effect_columns(
    effects: pd.DataFrame, runs: pd.DataFrame, acts: pd.DataFrame | None, neutral: tuple[str, ...] = ()
) -> pd.DataFrame:
    """Return columns that divide each effect between Ukraine and its partners. Positive values are improvements.

    ``improvement`` compares the framework with monitoring only, ``partners`` compares it with Ukraine alone, and
    ``ukraine_acts`` compares Ukraine alone with monitoring only. Each has ``_low`` and ``_high``.
    The `neutral` outcomes have no better direction: they get no ``improvement``, and the other two are reductions.
    """
    paired, rows = dict(_paired(runs, acts)), []
    for point, outcome in zip(effects["point"], effects["outcome"], strict=True):
        found = dict.fromkeys(("partners", "ukraine_acts"), NOTHING)
        if point in paired and all(outcome in arm for arm in paired[point]):
            full, ukraine_alone, monitoring_only = paired[point]
            found = {
                "partners": effect_on(outcome, full, ukraine_alone),
                "ukraine_acts": effect_on(outcome, ukraine_alone, monitoring_only),
            }
        sign = improvement_sign(outcome)
        rows.append(
            {
                column: x
                for name, each in found.items()
                for column, x in each.times(sign).columns(name).items()
            }
        )
    names = {"effect": "improvement", "low": "improvement_low", "high": "improvement_high"}
    better = as_improvements(effects)[[*names]].rename(columns=names)
    better.loc[effects["outcome"].isin(neutral)] = float("nan")
    return better.join(pd.DataFrame(rows, index=effects.index)) + 0.0  # no negative zero


def headline_columns(
    headline: pd.DataFrame, study: Study, runs: pd.DataFrame, acts: pd.DataFrame | None
) -> pd.DataFrame:
    """Return extra columns for `headline_rows`: survival and attacks with Ukraine alone, and the partners' effect."""
    return partner_columns(headline, study, EstimateTable(runs, study.varied(), acts, study.days))


def partner_columns(headline: pd.DataFrame, study: Study, table: EstimateTable) -> pd.DataFrame:
    """Return the columns for Ukraine alone and the partners' contribution from an existing table of estimates."""
    names = [
        column
        for key in COMPARED_QUANTITIES
        for end in (UKRAINE_ALONE_COLUMN, CONTRIBUTION_COLUMN)
        for column in NOTHING.columns(key + end)
    ]
    names.append(PAIRS)
    rows: dict[Any, dict[str, float]] = {}
    own = headline if headline.empty else rows_of_own_violator(headline, study)
    for place, row in own.to_dict("index").items():
        point = row["point"]
        if row["arm"] == FULL and point in table.points and UKRAINE_ALONE in table.points[point].arms:
            rows[place] = {}
            for key in COMPARED_QUANTITIES:
                rows[place] |= table.get(key, point, arm=UKRAINE_ALONE).columns(key + UKRAINE_ALONE_COLUMN)
                rows[place] |= table.get(key, point, UKRAINE_ALONE).columns(key + CONTRIBUTION_COLUMN)
            rows[place][PAIRS] = table.get(HOLDS, point, UKRAINE_ALONE).runs
    empty = dict.fromkeys(names, math.nan)
    return pd.DataFrame([rows.get(place, empty) for place in headline.index], headline.index, names)


def append_columns(table: pd.DataFrame, more: pd.DataFrame) -> pd.DataFrame:
    """Return `table` with those columns of `more` appended whose names it does not already have."""
    return pd.concat(
        [table, more[more.columns.difference(table.columns, sort=False)].set_axis(table.index)], axis=1
    )


MOST_COMPARED = 12
"""Maximum number of design points for which all pairs are compared. Above it, only consecutive points are."""
COLUMNS = (
    "first", "second", "point", "other", "quantity", "difference", "difference_low", "difference_high",
    "best", "best_low", "best_high", "likely_low", "likely_high",
)  # fmt: skip


def differences_view(
    table: EstimateTable, study: Study, stored: Callable[[str, int, int], Estimate]
) -> pd.DataFrame:
    """Return one row for each pair of design points and each quantity: the first point minus the second.

    ``difference`` is the estimate from the runs, with its Monte Carlo interval. ``best`` is the posterior mean, and
    ``likely_low`` and ``likely_high`` are its 90% interval. For calibrated runs ``best`` equals ``difference``. For
    runs at fixed parameters it comes from `stored`, given the quantity and the two points.
    """
    labels = [", ".join(map(cell, row.values())) for row in study.rows()]
    points, rows = table.points, []
    for point, other in pairwise(points) if len(points) > MOST_COMPARED else combinations(points, 2):
        for key in LEVELS:
            between = difference(key, points[point].arms[OWN], points[other].arms[OWN])
            found = between.bare
            if between.is_known and not any(
                QUANTITIES[key].amount(points[k].arms[OWN]).any() for k in (point, other)
            ):
                found = replace(
                    NOTHING, value=found.value
                )  # runs without any event cannot tell how rare it is
            row: dict[str, Any] = {
                "first": labels[point],
                "second": labels[other],
                "point": point,
                "other": other,
            }
            row |= {"quantity": key, **found.columns("difference")}
            best = replace(found, p05=between.p05, p95=between.p95)
            best = best if table.basis == CALIBRATED else stored(key, point, other)
            row |= best.columns("best") | {"likely_low": best.p05, "likely_high": best.p95}
            rows.append(row)
    return pd.DataFrame(rows, columns=COLUMNS)


def likely_view(table: EstimateTable) -> pd.DataFrame:
    """Return `likely_table` for a table of estimates over the calibrated parameter sets."""
    return likely_table(
        (point, name, table.get(key, point, baseline, arm), len({*at.arms[OWN].runs[PARAMETER_SET]}))
        for point, at in table.points.items()
        for name, (key, baseline, arm) in LIKELY_ROWS.items()
    )


def likely_table(means: Iterable[tuple[int, str, Estimate, int]]) -> pd.DataFrame:
    """Return a table of posterior means, given each one's design point, key, estimate and number of parameter sets."""
    rows = [(point, key, each.value, each.p05, each.p95, sets) for point, key, each, sets in means]
    return pd.DataFrame(rows, columns=["point", "quantity", "best", "likely_low", "likely_high", "draws"])
