"""Choose the number of runs at which the printed survival, or its change, has a given Monte Carlo margin.

In a study of talks, the margin is that of the study's own quantity.
A margin extends an ordinary folder, so no study stores it, and a memo's command repeats the result with ``--runs``.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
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
    from analysis.estimation.arms import Arm
    from analysis.estimation.estimate_table import PointArms
    from analysis.estimation.quantity_types import Quantity

ROUNDING = 100
"""The chosen number of runs is a multiple of this."""
LEAST_GROWTH, MOST_GROWTH = 1.2, 10.0
"""Limits on the factor by which one round multiplies the runs."""


def check_margin(margin: object, study: Study, **conflicts: object) -> None:
    """Raise `BadInput` unless a study can aim at a margin. `conflicts` are the options that rule it out, by name."""
    if isinstance(margin, bool) or not isinstance(margin, int | float) or not 0.1 <= margin <= 50:
        raise BadInput("--margin", margin, "0.1 to 50 percentage points, such as 1")
    if study.sample:
        raise BadInput("--margin", margin, "a study that does not sample its design points")
    if (quantity := _own_quantity(study)) and not quantity.percent:
        allowed = f"--runs, because a margin is in percentage points and {quantity.key} is no percentage"
        raise BadInput("--margin", margin, allowed)
    for name, value in conflicts.items():
        if value:
            raise BadInput("--margin", margin, f"either --margin or --{name}")


def _own_quantity(study: Study) -> Quantity | None:
    """Return the quantity whose margin counts in place of that of survival, if the study's kind has one."""
    kind = study.declaration
    if not kind.default_quantity:
        return None
    name = study.target.measured if study.target else study.quantity or kind.default_quantity
    quantity: Quantity = kind.quantities()[name]
    return quantity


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

    limit = most_runs or study.declaration.most_runs
    runs = min(DEFAULT_RUNS, limit)
    if execution.resume or execution.recheck:
        folder = Path(str(execution.out))
        study = resumed_study(study, folder)
        with suppress(OSError, CeasefireError):  # resuming starts a missing folder, and reports a damaged one
            runs = min(max(runs, stored_study(folder).runs), limit)
    while True:
        estimates = _estimates(override(study, "--margin", runs=runs), execution)
        execution = replace(execution, resume=True, recheck=False)
        if not estimates:  # the answer says why
            return override(study, "--margin", runs=runs), execution
        reached = max(map(_margin_of, estimates))
        if reached <= margin or runs >= limit:
            break
        growth = min(max(1.1 * (reached / margin) ** 2, LEAST_GROWTH), MOST_GROWTH)
        runs = min(ROUNDING * math.ceil(runs * growth / ROUNDING), limit)
    words = quantity.words if (quantity := _own_quantity(study)) else "survival"
    measured = f"the change in {words}" if study.changes or study.figure.ranking else f"{words} in each case"
    if reached > margin:
        missed = (
            f"at the limit of {runs:,} runs, the Monte Carlo margin is ±{reached:.2f} points "
            f"and not ±{margin:g} for {measured}"
        )
        notice(". ".join(filter(None, [missed, study.declaration.fixed_error])))
    elif execution.progress:
        say(f"{runs:,} runs give a 95% Monte Carlo margin of ±{reached:.2f} points for {measured}")
    return override(study, "--margin", runs=runs), execution


def _estimates(study: Study, execution: Execution) -> list[Estimate]:
    """Run a study, and return the known levels of its quantity or, for a what-if or a ranking, their changes."""
    from analysis.estimation.quantities import ONE_YEAR_SURVIVAL, QUANTITIES, SURVIVAL_TO_HORIZON
    from ceasefire.api.changes import WhatIf

    job: Any = WhatIf(study, execution) if study.changes else Sweep(study, execution)
    with job.simulating() as results:
        if failed := failed_runs(results):  # the search ends here, so finish the folder
            job.store(results)
    check_complete(results.folder, failed)
    before = (results.results if study.changes else results).estimate_table
    after = results.after if study.changes else before
    is_long = SURVIVAL_TO_HORIZON in (before.survival, after.survival)
    quantity = _own_quantity(study) or QUANTITIES[SURVIVAL_TO_HORIZON if is_long else ONE_YEAR_SURVIVAL]
    points = before.points
    if study.changes:
        estimates = [_change(quantity, after.points[point], at) for point, at in points.items()]
    elif study.figure.ranking:
        estimates = [_change(quantity, at, points[0], max(len(points) - 1, 1)) for at in points.values()]
    else:
        estimates = [
            before.row(quantity.key, point, arm=arm) for point, at in points.items() for arm in at.arms
        ]
    return [estimate for estimate in estimates if estimate.is_known]


def _change(quantity: Quantity, after: PointArms, before: PointArms, comparisons: int = 1) -> Estimate:
    """Estimate the change in a quantity between two design points, with the interval of the stopping rules."""
    from analysis.estimation.estimate_table import OWN
    from analysis.estimation.estimates import Paired
    from analysis.estimation.quantity_estimates import estimate_change
    from analysis.estimation.valuation_error import with_valuation_error

    def difference(arms: Sequence[Arm]) -> Paired:
        new, old = (Paired.ratio(*quantity.sums(arm)) for arm in arms)
        return new - old

    arms = after.arms[OWN], before.arms[OWN]
    change = estimate_change(quantity, *arms, comparisons)
    if change.is_known:
        change = with_valuation_error(change, difference, arms)
    return replace(change, runs=len(after.arms[OWN]))


def _margin_of(estimate: Estimate) -> float:
    """Return the 95% margin in points. It is at least three runs, because a sample can miss a rare difference."""
    margins = (
        (estimate.high - estimate.low) / 2,
        NORMAL_95 * estimate.error,
        FEWEST_CHANGED_RUNS / estimate.runs,
    )
    return 100 * max(each for each in margins if not math.isnan(each))
