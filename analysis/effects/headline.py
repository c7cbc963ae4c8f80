"""The measures that are reported first: the framework beside observe-only, by type of violator.

`analysis.quantities` says what they are. Old results folders give what their columns allow.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.documents.tables import place_cells
from analysis.effects.deterrence import arms_by_point
from analysis.quantities import UNMEANT, YEAR, Arm, describe_ceasefires, headline_estimates
from experiments.design import FULL, OBSERVE_ONLY, typed_arm
from experiments.keys import LOSS, VIOLATORS, violator_at
from experiments.progress import if_long

if TYPE_CHECKING:
    from analysis.quantities import Runs
    from experiments.study import Study

UNANSWERED = ("none", OBSERVE_ONLY)
"""Frameworks that bind nobody to answer."""


def headline_table(
    runs: pd.DataFrame, parameters: Sequence[str], horizon: float | None = None, loss: float | None = None
) -> pd.DataFrame:
    """The measures of every design point and of its observe-only, by type of violator.

    Parameters
    ----------
    runs
        As `experiments.store.load` gives them.
    parameters
        The parameters varied.
    horizon
        Days for which cease-fires were followed, where no run says so (none of a point held).
    loss
        Value of `ladder.expanded_attack.loss` of the study, where it is not varied.

    Returns
    -------
    DataFrame
        One row an arm: ``violator, arm, framework, parameter, value, point, baseline, runs, days``, then each measure
        with ``_low`` and ``_high``. Observe-only stands before the points that it is paired with.
    """
    rows: list[dict[str, Any]] = []
    for violator, control, full in typed_arms(runs, loss):
        shown: set[int] = set()
        points = arms_by_point(runs, (full,), control).items()
        for point, arms in if_long(points, f"estimating outcomes ({violator} motivated)", "point"):
            treated, before = arms[full], arms[OBSERVE_ONLY]
            if not len(Arm(treated)):
                continue
            first = {key: treated[key][0] for key in ("baseline", "framework", *parameters)}
            baseline, framework = int(first["baseline"]), str(first["framework"])
            own = violator_at(float(first[LOSS])) if LOSS in parameters else violator
            own = str(first["violator"]) if "violator" in parameters else own
            days = _horizon([treated, before], horizon)
            place = {"violator": own, "point": point, "baseline": baseline, "days": days}
            if baseline not in shown and len(Arm(before)):
                shown.add(baseline)
                named = {"arm": OBSERVE_ONLY, "framework": OBSERVE_ONLY, "parameter": "", "value": ""}
                rows.append(place | named | _estimates(Arm(before, days, ())))
            named = {
                "arm": FULL,
                "framework": framework,
                **place_cells({key: first[key] for key in parameters}),
            }
            bound = () if framework in UNANSWERED else None
            rows.append(place | named | _estimates(Arm(treated, days, bound)))
    table = pd.DataFrame(rows)
    if table.empty:
        return table
    order = {name: number for number, name in enumerate(VIOLATORS)}
    return table.sort_values("violator", key=lambda names: names.map(order), kind="stable").reset_index(
        drop=True
    )


def study_headline(runs: pd.DataFrame, study: Study) -> pd.DataFrame:
    """The measures of a study of cease-fires from its runs, as `headline_table` gives them."""
    days = study.days or study.settings.get("scenario.days")
    return headline_table(runs, study.varied(), days, study.loss())


def ceasefires_of(study: Study, first: Mapping[str, Any]) -> str:
    """Which cease-fires a study is about, given the values of its first scenario."""
    unmeant = {study.settings_at(row)[1].get(UNMEANT) for row in study.rows()}
    return (
        describe_ceasefires(first) if len(unmeant) == 1 else "cease-fires that Russia means or does not mean"
    )


def read_headline(file: Path) -> pd.DataFrame:
    """The stored table: texts as texts (a framework may be called ``none``), an empty number as nan."""
    texts = ("violator", "arm", "framework", "parameter", "value")
    numbers = [name for name in pd.read_csv(file, nrows=0).columns if name not in texts]
    return pd.read_csv(
        file,
        dtype=dict.fromkeys(texts, str),
        keep_default_na=False,
        na_values={name: [""] for name in numbers},
    )


def own_violator(loss: float | None) -> str:
    """The type of violator of a study; `loss` as `Study.loss` gives it."""
    return violator_at(VIOLATORS["marginally"] if loss is None else loss)


def rows_of_own_violator(table: pd.DataFrame, study: Study) -> pd.DataFrame:
    """The rows of `headline_table` about the study's own violator; all where the study varies the violator itself."""
    if table["violator"].nunique() == 1 or {"violator", LOSS} & {*study.varied()}:
        return table
    return table[table["violator"] == own_violator(study.loss())]


def typed_arms(runs: pd.DataFrame, loss: float | None) -> Iterator[tuple[str, str, str]]:
    """Type of violator, arm of its observe-only and arm of the framework; the study's own type first."""
    own = own_violator(loss)
    yield own, OBSERVE_ONLY, FULL
    names = set(runs["arm"].unique())
    for name in VIOLATORS:
        if typed_arm(FULL, name) in names:
            yield name, typed_arm(OBSERVE_ONLY, name), typed_arm(FULL, name)


def _horizon(arms: Sequence[Runs], default: float | None) -> float:
    """Days that runs were followed: what those that held lasted."""
    held = np.concatenate([part["days_survived"][part["ending"] == "survived"] for part in arms])
    return float(held.max()) if len(held) else default or YEAR


def _estimates(arm: Arm) -> dict[str, float]:
    row: dict[str, float] = {"runs": len(arm)}
    for key, found in headline_estimates(arm).items():
        row |= found.columns(key)
    return row
