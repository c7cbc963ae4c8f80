"""Advise on the runs that would decide the leading effect of an answer."""

from __future__ import annotations

import math

from analysis.answers.asking.experiment import Experiment
from analysis.estimation.estimate_table import OWN
from analysis.estimation.reported import Estimate
from analysis.estimation.runs_needed import deciding_multiple
from analysis.estimation.verdicts import SmallAmount, Verdict, verdict_of
from analysis.estimation.vocabulary import Measure, Selection, vocabulary
from analysis.wording.notes import Note
from experiments.designs.study_commands import command_with_runs

SIZES = (200, 400, 1000, 2000, 4000, 10_000, 20_000)
"""The numbers of runs that can be advised."""
MOST_RUNS = {"ceasefire": 20_000, "talks": 2000}
"""The largest practical number of runs of each case, by kind of study. Either takes minutes."""
USUAL_QUANTITY = "survival"
ADVICE = "advice"
"""The topic of the note."""


def advice_notes(
    experiment: Experiment, difference: Estimate, small: SmallAmount, measure: Measure | None = None
) -> list[Note]:
    """Return a note on how to decide a difference, in a list that is empty if it is decided or has no value.

    `measure` is the quantity that the answer is about. The default is survival.
    """
    if not difference.is_known or verdict_of(difference, small) is not Verdict.UNDECIDED:
        return []
    facts = experiment.facts
    if facts.study.sample:
        return [Note("To decide, repeat the study with a larger sample.", topic=ADVICE)]
    runs = min(len(point.arms[OWN]) for point in facts.table.points.values())
    most_runs = MOST_RUNS[facts.study.kind]
    multiples = [size / runs for size in SIZES if runs < size <= most_runs]
    multiple = deciding_multiple(difference, small.size, multiples)
    if math.isinf(multiple):
        text = f"No practical number of runs is likely to decide this: it may take over {max(most_runs, runs):,}."
        return [Note(text, topic=ADVICE)]
    advised_runs = round(multiple * runs)
    forecast = f"About {advised_runs:,} runs instead of {runs:,} would probably decide this."
    command = _command(experiment, advised_runs, measure or Measure.named(USUAL_QUANTITY))
    if not command:
        instruction = f"Repeat the study with --runs {advised_runs}, or runs={advised_runs} in Python."
        return [Note(f"{forecast} {instruction}", topic=ADVICE)]
    return [Note(f"{forecast} Run: {command}", topic=ADVICE, command=command)]


def _command(experiment: Experiment, runs: int, measure: Measure) -> str:
    """Return the command that gives the same answer from more runs; an empty text if no command can."""
    facts = experiment.facts
    if experiment.asked or experiment.origin or len(facts.changes) > 1:
        return ""
    default_selection = vocabulary().get(measure.name, Selection(measure.name))
    baseline = measure.selection.baseline
    return command_with_runs(
        facts.study,
        runs,
        quantity="" if measure.name == USUAL_QUANTITY else measure.name,
        baseline="" if baseline == default_selection.baseline else baseline,
        change=facts.changes[0] if facts.changes else None,
    )
