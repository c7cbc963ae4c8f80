"""Choose the number of runs at which the printed survival, or its change, has a given Monte Carlo margin.

A margin extends an ordinary folder, so no study stores it, and a memo's command repeats the result with ``--runs``.
"""

from __future__ import annotations

import math
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from analysis.estimation.reported import FEWEST_CHANGED_RUNS, NORMAL_95, Estimate
from ceasefire.api.running import Execution, Sweep, check_complete, failed_runs
from environment.errors import BadInput, CeasefireError, notice
from experiments.designs.study import Study, override, stored_study
from experiments.designs.study_model import DEFAULT_RUNS
from experiments.running.progress import say

if TYPE_CHECKING:
    from analysis.estimation.estimate_table import PointArms

MOST_RUNS = 100_000
"""Runs per design point at which the search gives up, unless the caller sets another limit."""
ROUNDING = 100
"""The chosen number of runs is a multiple of this."""
LEAST_GROWTH, MOST_GROWTH = 1.2, 10.0
"""Limits on the factor by which one round multiplies the runs."""


def check_margin(margin: object, study: Study, **conflicts: object) -> None:
    """Raise `BadInput` unless a study can aim at a margin. `conflicts` are the options that rule it out, by name."""
    if isinstance(margin, bool) or not isinstance(margin, int | float) or not 0.1 <= margin <= 50:
        raise BadInput("--margin", margin, "0.1 to 50 percentage points, such as 1")
    if study.kind == "talks" or study.sample:
        raise BadInput("--margin", margin, "a study of cease-fires that does not sample its design points")
    for name, value in conflicts.items():
        if value:
            raise BadInput("--margin", margin, f"either --margin or --{name}")


def run_to_margin(
    study: Study, execution: Execution, margin: float, most_runs: int | None = None
) -> tuple[Study, Execution]:
    """Add runs to the folder ``execution.out`` until every printed survival, or change in it, is precise enough.

    Parameters
    ----------
    margin
        The largest half-width of a 95% Monte Carlo interval, in percentage points.
    most_runs
        The number of runs at which to give up, with a notice.

    Returns
    -------
    tuple
        The study with the number of runs that was reached, and the options that complete its folder. The results are
        then those of asking for that number at the start.
    """
    from experiments.storage.resume import resumed_study

    limit = most_runs or MOST_RUNS
    runs = min(DEFAULT_RUNS, limit)
    if execution.resume or execution.recheck:
        folder = Path(str(execution.out))
        study = resumed_study(study, folder)
        with suppress(OSError, CeasefireError):  # resuming starts a missing folder, and reports a damaged one
            runs = min(max(runs, stored_study(folder).runs), limit)
    while True:
        reached = max(map(_margin_of, _estimates(override(study, "--margin", runs=runs), execution)))
        execution = replace(execution, resume=True, recheck=False)
        if reached <= margin or runs >= limit:
            break
        growth = min(max(1.1 * (reached / margin) ** 2, LEAST_GROWTH), MOST_GROWTH)
        runs = min(ROUNDING * math.ceil(runs * growth / ROUNDING), limit)
    measured = "the change in survival" if study.changes or study.figure.ranking else "survival in each case"
    if reached > margin:
        notice(
            f"at the limit of {runs:,} runs, the Monte Carlo margin is ±{reached:.2f} points "
            f"and not ±{margin:g} for {measured}"
        )
    elif execution.progress:
        say(f"{runs:,} runs give a 95% Monte Carlo margin of ±{reached:.2f} points for {measured}")
    return override(study, "--margin", runs=runs), execution


def _estimates(study: Study, execution: Execution) -> list[Estimate]:
    """Run a study, and return its levels of survival or, for a what-if or a ranking, their changes."""
    from analysis.estimation.quantities import ONE_YEAR_SURVIVAL, SURVIVAL_TO_HORIZON
    from ceasefire.api.changes import WhatIf

    job: Any = WhatIf(study, execution) if study.changes else Sweep(study, execution)
    with job.simulating() as results:
        if failed := failed_runs(results):  # the search ends here, so finish the folder
            job.store(results)
    check_complete(results.folder, failed)
    if study.changes:
        before, after = results.results.table, results.after
        survival = (
            SURVIVAL_TO_HORIZON
            if SURVIVAL_TO_HORIZON in (before.survival, after.survival)
            else ONE_YEAR_SURVIVAL
        )
        return [_change(survival, after.points[point], at) for point, at in before.points.items()]
    table = results.table
    if study.figure.ranking:
        comparisons = max(len(table.points) - 1, 1)
        return [_change(table.survival, at, table.points[0], comparisons) for at in table.points.values()]
    return [
        table.row(table.survival, point, arm=arm) for point, at in table.points.items() for arm in at.arms
    ]


def _change(survival: str, after: PointArms, before: PointArms, comparisons: int = 1) -> Estimate:
    """Estimate the change in survival between two design points, with the interval of the stopping rules."""
    from analysis.estimation.estimate_table import OWN
    from analysis.estimation.quantities import QUANTITIES
    from analysis.estimation.quantity_estimates import estimate_change

    change = estimate_change(QUANTITIES[survival], after.arms[OWN], before.arms[OWN], comparisons)
    return replace(change, runs=len(after.arms[OWN]))


def _margin_of(estimate: Estimate) -> float:
    """Return the 95% margin in points. It is at least three runs, because a sample can miss a rare difference."""
    margins = (
        (estimate.high - estimate.low) / 2,
        NORMAL_95 * estimate.error,
        FEWEST_CHANGED_RUNS / estimate.runs,
    )
    return 100 * max(each for each in margins if not math.isnan(each))
