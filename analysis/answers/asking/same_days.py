"""Shorten the compared runs of each replication to the days on which all of them are in force.

A rate per year in force also depends on which cease-fires last. A case that keeps violent ones alive has a higher rate
even if nobody behaves differently. On the same days, all cases count the same cease-fires.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import numpy as np

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.replayed import Arms, without_outcomes
from analysis.estimation.arms import Arm, common_replications
from analysis.estimation.estimate_table import Case, EstimateTable
from environment.errors import BadInput
from environment.support.formatting import format_percent

type Compared = dict[tuple[EstimateTable, Case], Arm]
"""Arms that count on the same days."""


def on_same_days(experiment: Experiment, arms: Arms, pair: Sequence[str]) -> tuple[Experiment, Arms]:
    """Return an experiment that says which days count, and its arms with only those days.

    With a `pair` of an arm and its baseline, each design point has its own days. Otherwise all arms share theirs.
    """
    shortened: Arms = {table: {} for table in arms}
    shares_kept = []
    for group in _compared_groups(experiment, arms, pair):
        paired_runs = common_replications([without_outcomes(arm).runs for arm in group.values()])
        shared_days = np.min([runs["days_survived"] for runs in paired_runs], axis=0)
        for ((table, case), arm), runs in zip(group.items(), paired_runs, strict=True):
            over_sets = arm.set_intervals and not pair  # a set has too few events for a stable comparison
            shortened[table][case] = replace(
                arm, runs={**runs, "days_survived": shared_days}, set_intervals=over_sets
            )
            shares_kept.append(shared_days.sum() / arm.column("days_survived").sum())
    if not any(shares_kept):
        raise BadInput("same_days", True, "False, because no replication was run in all compared cases")
    where = f"both in a case and with {pair[1]}" if pair else "in every case and baseline"
    note = (
        f"Same days: a cease-fire counts only while it is in force {where}, "
        f"which leaves out up to {format_percent(1 - min(shares_kept))} of a case's days."
    )
    cells = {}
    for place, cell in experiment.layout.cells.items():
        cells[place] = cell._replace(columns={**cell.columns, "same_days": True})
    layout = experiment.layout._replace(cells=cells)
    experiment = experiment._replace(layout=layout, same_days=True, notes=[note, *experiment.notes])
    return experiment, shortened


def _compared_groups(experiment: Experiment, arms: Arms, pair: Sequence[str]) -> list[Compared]:
    """Return a pair of arms for each design point that has both or, without a pair, all arms together."""
    if not pair:
        all_arms: Compared = {}
        for table, cases in arms.items():
            for case, arm in cases.items():
                all_arms[table, case] = arm
        return [all_arms]
    groups: list[Compared] = []
    for cell in experiment.layout.cells.values():
        if all((cell.point, name) in cell.table.first_cases for name in pair):
            point_arms = cell.table.points[cell.point].arms
            groups.append({(cell.table, (cell.point, name)): point_arms[name] for name in pair})
    return groups
