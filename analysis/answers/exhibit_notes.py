"""Complete an exhibit with what its runs and settings imply: "Warning", "Rests on", "Given", "Note" and "Source"."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any

from analysis.answers.asking.experiment import Experiment
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_table import Bracket, ExhibitTable, StackedTable
from analysis.answers.other_outcomes import has_other_outcomes
from analysis.answers.stated_effects import MOST_LINES
from analysis.answers.study_facts import ASSUMPTION_SETS
from analysis.answers.study_notes import StudyNotes
from analysis.answers.without_effect import as_simulated
from analysis.estimation.arms import YEAR
from analysis.estimation.factorial import Factorial
from analysis.estimation.quantities import WAR
from analysis.estimation.reported import FEWEST_RUNS_WITH_EVENTS, Estimate
from analysis.estimation.verdicts import is_change
from analysis.estimation.vocabulary import describe_horizon
from analysis.wording.notes import ADVICE, WAR_YEAR, Note, Rank, quantity_notes, ranked, unit_notes
from analysis.wording.phrases import capital, few_runs
from analysis.wording.setting_words import (
    exact_value_note,
    place_words,
    setting_label,
    setup_lines,
    value_name,
)
from environment.support.formatting import counted, listed
from experiments.designs.study import Study
from experiments.designs.study_model import HEADLINE_RUNS
from experiments.settings.keys import DAYS, TALKS_DAYS
from experiments.settings.table import key_of

SURVIVORS = Note("Rates count only while a cease-fire lasts, and the cases differ in survival.", Rank.WARNING)
SAME_DAYS = Note(
    "For rates on the same days, use same_days=True or `ceasefire effects --same-days`.", topic=ADVICE
)
POORLY_KNOWN = Note(
    f"Fewer than {FEWEST_RUNS_WITH_EVENTS} runs of a baseline had an event, so a percentage of it would be unreliable.",
    Rank.WARNING,
)
UNEQUAL_RUNS = Note(
    "The cases differ in their number of runs; a difference uses the runs that they share.", Rank.WARNING
)
TOO_FEW_RUNS = Note("There are too few runs to judge every difference.", Rank.WARNING)
WIDENED = Note(
    "Intervals of simulation noise are widened for the number of comparisons (Bonferroni).",
    Rank.METHOD,
    brief="Intervals are widened for several comparisons.",
)
VERDICTS = Note(
    "A difference is unclear if its 95% interval of simulation noise includes zero, and about the same if all of that "
    "interval is too small to matter. answer.csv has both kinds of interval.",
    Rank.METHOD,
)


def exhibit_of(
    experiment: Experiment,
    *factorials: Factorial,
    question: str,
    results: Sequence[str],
    table: ExhibitTable | StackedTable,
    also: Sequence[str] = (),
    shows_terms: bool = False,
) -> Exhibit:
    """Return an exhibit about some quantities, with every note that they and the experiment need.

    The result ends with what all deals give up, unless the exhibit already `shows_terms`.
    """
    facts = experiment.facts
    closing_sentence = "" if shows_terms else facts.closing_sentence(experiment.layout)
    is_of_baseline = all(factorial.measure.selection.arm for factorial in factorials) and factorials
    varies_all = facts.sets == ASSUMPTION_SETS
    size = facts.size if facts.calibrated else facts.size_and_basis
    exhibit = Exhibit(
        question=question,
        results=_with_last_sentence(results, closing_sentence),
        heads=table.heads,
        rows=table.rows,
        also=also,
        given=given_lines(experiment),
        source=table.source("" if is_of_baseline else facts.only_subject, size, varies_all),
    )
    notes = [*answer_notes(experiment, *factorials), *table_notes(experiment, table)]
    if has_other_outcomes(experiment):  # some of them are yearly
        notes += [note.with_rank(Rank.CAVEAT) for note in facts.risk_notes]
    return exhibit.with_notes([*notes, *method_notes(experiment, *factorials)])


def _with_last_sentence(results: Sequence[str], sentence: str) -> Sequence[str]:
    """Return the lines of a result with one more sentence, which shares the last line if there is no room."""
    if not (results and sentence):
        return results
    if len(results) < MOST_LINES:
        return [*results, sentence]
    return [*results[:-1], f"{results[-1]} {sentence}"]


def given_lines(experiment: Experiment) -> list[str]:
    """Return any period other than a year, the scenario and the user's settings, each as "label: value"."""
    horizons = {cell.table.points[cell.point].days for cell in experiment.layout.cells.values()}
    period = [f"period: {describe_horizon(horizons)}"] if len(horizons) == 1 and horizons != {YEAR} else []
    return [*period, *setting_lines(experiment.facts), *experiment.given]


def setting_lines(facts: StudyNotes) -> list[str]:
    """Return the scenario and the settings that all cases of a study share, each as "label: value"."""
    study = as_simulated(facts.study)
    lines = setup_lines({}, study.scenario)
    changed_keys = map(key_of, facts.changes[0]) if len(facts.changes) == 1 else ()
    stated_elsewhere = {DAYS, TALKS_DAYS, "framework", *changed_keys}
    for key, value in {**study.settings, **_unvaried_parameters(facts)}.items():
        if key_of(key) not in stated_elsewhere:
            line = f"{facts.with_actors(setting_label(key))}: {value_name(key, value)}"
            place = place_words(key, value) if facts.compared({key: value}) and value else ""
            lines.append(f"{line} ({place})" if place else line)
    return [*lines, *_sampled_lines(facts.sampled)]


def _sampled_lines(study: Study | None) -> list[str]:
    """Return a line on the range or the choices of each setting that a study samples."""
    lines = []
    for key, span in study.sample.keys.items() if study and study.sample else ():
        values = [place_words(key, value) or value_name(key, value) for value in span]
        is_range = not any(isinstance(value, str | bool) for value in span)
        sampled = f"from {values[0]} to {values[-1]}" if is_range else f"among {listed(values)}"
        lines.append(f"{setting_label(key)}: sampled {sampled}")
    return lines


def _unvaried_parameters(facts: StudyNotes) -> dict[str, Any]:
    """Return the swept settings that have only one value."""
    parameters = facts.study.parameters.items()
    return {key: values[0] for key, values in parameters if len(values) == 1 and not facts.is_label(key)}


def answer_notes(experiment: Experiment, *factorials: Factorial) -> list[str]:
    """Return the warnings, assumptions and caveats on some quantities, which every output repeats."""
    facts = experiment.facts
    notes: list[str] = [Note(factor.why_unused, Rank.WARNING) for factor in experiment.layout.factors]
    for factorial in factorials:
        notes += _missing_data_notes(experiment, factorial)
        notes += rate_notes(experiment, factorial)
        notes.append(_periods_note(factorial))
    on_settings = facts.notes_about(*(factorial.measure.quantity.key for factorial in factorials))
    notes += ranked([*on_settings, *facts.notes_on_runs(experiment.layout)])
    notes += experiment.notes
    notes += [exact_value_note(key, values) for key, values in facts.placed_values.items()]
    notes += [note.with_rank(Rank.CAVEAT) for note in facts.unit_definitions if note == WAR_YEAR]
    for factorial in factorials:
        quantity = factorial.measure.quantity
        caveats = unit_notes([quantity.unit])
        if quantity.yearly or quantity.key == WAR:
            caveats += facts.yearly_risk_notes if quantity.key == WAR else facts.risk_notes
        notes += [quantity.note, *(note.with_rank(Rank.CAVEAT) for note in caveats)]
    return [note for note in notes if note]


def boxed_notes(experiment: Experiment, *factorials: Factorial) -> list[str]:
    """Return the `answer_notes` without any advice, for a chart or a caption."""
    return [note for note in answer_notes(experiment, *factorials) if Note.of(note).topic != ADVICE]


def _periods_note(factorial: Factorial) -> str:
    """Return a warning that gives the period of each case, if the quantity covers several; otherwise nothing."""
    periods = {place: days for place, days in factorial.periods.items() if days}
    if len({*periods.values()}) < 2:
        return ""
    cases: dict[float, list[str]] = {days: [] for days in sorted(periods.values())}
    for index, factor in enumerate(factorial.layout.factors):
        pairs = dict.fromkeys((place[index], days) for place, days in periods.items())
        if factor.has_own_labels and len(pairs) == len(dict(pairs.keys())):  # its labels hide the periods
            for level, days in pairs:
                cases[days].append(factor.quoted_name(level))
    words = [
        f"{describe_horizon([days])} for {listed(names)}" if names else describe_horizon([days])
        for days, names in cases.items()
    ]
    text = f"The cases have different periods ({'; '.join(words)}), and levels over different periods are not compared."
    return Note(text, Rank.WARNING)


def _missing_data_notes(experiment: Experiment, factorial: Factorial) -> list[str]:
    """Return the notes on cases with fewer runs, no runs or no value."""
    facts, estimates = experiment.facts, factorial.estimates
    notes: list[str] = []
    if len({estimate.runs for estimate in estimates.values() if estimate.is_known}) > 1:
        notes.append(UNEQUAL_RUNS)
    if factorial.in_own_units is not factorial:
        notes.append(POORLY_KNOWN)
    failed_points = facts.study.size() - len(facts.table.points) if facts.failed else 0
    if failed_points:
        notes.append(Note(f"No run was completed at {counted(failed_points, 'design point')}.", Rank.WARNING))
    if undefined_count := len(estimates) - len(factorial.known):
        cases = f"{undefined_count:,} of {len(estimates):,} cases"
        notes.append(f"{capital(factorial.measure.noun)} has no value in {cases}: {factorial.why_undefined}.")
    return notes


def rate_notes(experiment: Experiment, factorial: Factorial) -> list[Note]:
    """Return the warning against reading a rate as behaviour, if the quantity is one and survival differs."""
    measure = factorial.measure
    if not measure.is_rate or measure.quantity.survival_role == "measure":
        return []
    if experiment.same_days or factorial.layout.wanted:
        return []
    survival = experiment.factorial("survival").selecting(arm=measure.selection.arm)
    changes: list[Estimate] = []
    if survival.known:
        changes += [survival.gain, *(effect.change for effect in survival.listed)]
    if measure.selection.baseline:
        gains = survival.selecting(baseline=measure.selection.baseline).estimates.values()
        changes += [gain.corrected(len(gains)) for gain in gains]
    if not any(map(is_change, changes)):
        return []
    return [SURVIVORS, SAME_DAYS] if measure.name in experiment.same_days_for else [SURVIVORS]


def table_notes(experiment: Experiment, table: ExhibitTable | StackedTable) -> list[Note]:
    """Return the warnings on differences that rest on too few runs, and what the brackets mean."""
    facts = experiment.facts
    changes = [row.difference.estimate for row in table.cases if row.difference]
    changes = [change for change in changes if change.is_known]
    notes = []
    if any(math.isnan(change.low) for change in changes):
        notes.append(TOO_FEW_RUNS)
    if flag := few_runs(changes):
        notes.append(Note(f"The events are rare: {flag}.", Rank.WARNING))
    if table.bracket is Bracket.RANGE:
        if isinstance(table, ExhibitTable):
            notes.append(Note(table.noise_note))
        sources = f"the {facts.sets} and the given ranges" if facts.has_ranges else f"the {facts.sets}"
        notes.append(
            Note(f"The 90% ranges are over {sources}.", Rank.CAVEAT if facts.has_ranges else Rank.METHOD)
        )
        if any(0 < change.runs < HEADLINE_RUNS for change in changes):
            notes.append(Note(f"The ends of the ranges are rough below {HEADLINE_RUNS:,} runs."))
    elif facts.has_ranges and table.has_ranges and table.bracket is Bracket.NOISE:
        notes.append(
            Note("The intervals leave out the given ranges, whose effect these runs cannot tell from noise.")
        )
    if changes:
        notes.append(VERDICTS)
    if any(change.comparisons > 1 for change in changes):
        notes.append(WIDENED)
    return notes


def definition_notes(experiment: Experiment, *factorials: Factorial) -> list[Note]:
    """Return what some quantities, the units of the settings and the frameworks mean."""
    facts = experiment.facts
    notes = [note for factorial in factorials for note in quantity_notes(factorial.measure)]
    return [*notes, *facts.unit_definitions, *facts.framework_definitions]


def method_notes(experiment: Experiment, *factorials: Factorial) -> list[Note]:
    """Return all definitions, and how survival and risks are estimated."""
    facts = experiment.facts
    notes = [*definition_notes(experiment, *factorials), *facts.factor_definitions]
    notes += [*facts.survival_notes, *facts.risk_notes]
    return [note.with_rank(Rank.METHOD) for note in notes]
