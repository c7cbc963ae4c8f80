"""Advise on the runs that would decide the leading effect of an answer."""

from __future__ import annotations

import math

from analysis.answers.asking.experiment import Experiment
from analysis.answers.study_facts import StudyFacts
from analysis.estimation.chosen_quantity import chosen_quantity
from analysis.estimation.estimate_table import OWN
from analysis.estimation.reported import Estimate
from analysis.estimation.runs_needed import POSSIBLY, deciding_multiple
from analysis.estimation.verdicts import SmallAmount, Verdict, verdict_of
from analysis.estimation.vocabulary import Measure, Selection, vocabulary
from analysis.wording.notes import ADVICE, SHORT_PERIOD, Note
from experiments.designs.study_commands import command_in_folder, command_with_runs

SIZES = (200, 400, 1000, 2000, 4000, 10_000, 20_000)
"""The numbers of runs that can be advised."""
USUAL_QUANTITY = "survival"


def advice_notes(
    experiment: Experiment, difference: Estimate, small: SmallAmount, measure: Measure
) -> list[Note]:
    """Return a note on how to decide a difference, in a list that is empty if it is decided or has no value.

    It is also empty if the period is too short for the question, which more runs would not mend.
    `measure` is the quantity that the answer is about.
    """
    if not difference.is_known or verdict_of(difference, small) is not Verdict.UNDECIDED:
        return []
    facts = experiment.facts
    if any(Note.of(note).topic == SHORT_PERIOD for note in facts.caveats):
        return []
    if facts.study.sample or facts.is_pooled:
        return [Note("To decide, repeat the study with a larger sample.", topic=ADVICE)]
    runs = min(len(point.arms[OWN]) for point in facts.table.points.values())
    most_runs = facts.most_runs
    multiples = [size / runs for size in SIZES if runs < size <= most_runs]
    multiple = deciding_multiple(difference, small.size, multiples)
    is_forecast = math.isfinite(multiple) and not math.isnan(difference.low)
    if math.isinf(multiple):
        multiple = deciding_multiple(difference, small.size, multiples, chance=POSSIBLY)
    if math.isinf(multiple) and math.isnan(difference.low):  # without an interval, nothing can be ruled out
        return []
    if math.isinf(multiple):
        text = f"No practical number of runs is likely to decide this: it may take over {max(most_runs, runs):,}."
        return [Note(text, topic=ADVICE)]
    advised_runs = round(multiple * runs)
    forecast = f"About {advised_runs:,} runs instead of {runs:,} would probably decide this."
    if not is_forecast:
        forecast = (
            f"It is not clear how many runs would decide this; try {advised_runs:,} instead of {runs:,}."
        )
    if experiment.is_repeatable and not experiment.asked:
        if command := _command(facts, advised_runs, measure):
            return [Note(f"{forecast} Run: {command}", topic=ADVICE, command=command)]
        if command := _folder_command(facts, advised_runs, measure):
            return [Note(f"{forecast} In the results folder, run: {command}", topic=ADVICE, command=command)]
    instruction = f"Repeat the study with --runs {advised_runs}, or runs={advised_runs} in Python."
    return [Note(f"{forecast} {instruction}", topic=ADVICE)]


def _command(facts: StudyFacts, runs: int, measure: Measure) -> str:
    """Return the command that gives the same answer from more runs; an empty text if options cannot describe it."""
    if len(facts.changes) > 1:
        return ""
    return command_with_runs(
        facts.study,
        runs,
        quantity="" if measure.name == USUAL_QUANTITY else measure.name,
        baseline=_chosen_baseline(measure),
        change=facts.changes[0] if facts.changes else None,
    )


def _folder_command(facts: StudyFacts, runs: int, measure: Measure) -> str:
    """Return the command that gives the same answer by extending the stored study; an empty text if none does."""
    study = facts.study
    baseline = _chosen_baseline(measure)
    is_baseline_removed = study.baseline and not measure.selection.baseline  # no option does that
    if facts.changes or is_baseline_removed:
        return ""
    default_quantity = study.target.measured if study.target else USUAL_QUANTITY
    own_quantity = chosen_quantity(study) or default_quantity
    if (measure.name, baseline) == (own_quantity, study.baseline):
        return command_in_folder(study, runs)
    return command_in_folder(study, runs, measure.name, baseline)


def _chosen_baseline(measure: Measure) -> str:
    """Return the baseline of a measure; an empty text if it has none, or if its name implies it."""
    default_selection = vocabulary().get(measure.name, Selection(measure.name))
    baseline = measure.selection.baseline
    return "" if baseline == default_selection.baseline else baseline
