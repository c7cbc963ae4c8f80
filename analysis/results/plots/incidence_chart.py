"""Chart how cease-fires end over time, in the first and the last case of a study and in their baselines."""

from __future__ import annotations

from analysis.answers.asking.experiment import Experiment
from analysis.answers.case_table import CaseTable
from analysis.answers.exhibit import Exhibit
from analysis.charts.survival import draw_incidence
from analysis.estimation.distinct_labels import distinct_labels
from analysis.estimation.estimate_table import OWN
from analysis.estimation.survival.curves import ending_curves
from analysis.wording.figure_notes import own_notes


def incidence_files(experiment: Experiment, exhibit: Exhibit) -> dict[str, bytes]:
    """Return the files of the chart by name. Its notes are those of the `exhibit` about the endings."""
    table = CaseTable(experiment, experiment.factorial("survival"))
    known = [case for case in table.points if case.place in table.factorial.known]
    baselines = [case for case in table.baselines if case.place == table.start]
    cases = [*dict.fromkeys([known[0], known[-1], *baselines])]
    heading = ", ".join(factor.heading for factor in experiment.layout.factors)
    labels = [
        f"{heading}: {table.label(case)}" if heading and not case.arm else table.label(case) for case in cases
    ]
    curves = {}
    for case, label in zip(cases, distinct_labels(labels), strict=True):
        cell = experiment.layout.cells[case.place]
        point = cell.table.points[cell.point]
        curves[label] = ending_curves(point.arms[case.arm or OWN].runs, point.days)
    notes = ["Cumulative incidence of each ending, with pointwise 95% intervals of simulation noise."]
    if known[2:]:
        notes.append("Of the cases, only the first and the last are drawn.")
    size = f"Simulation ({experiment.facts.size}), not a forecast."
    return draw_incidence(curves, " ".join([*notes, *own_notes(exhibit.figure_notes), size]))
