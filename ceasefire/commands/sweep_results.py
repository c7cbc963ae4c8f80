"""Print what follows the answer of a sweep."""

from __future__ import annotations

from typing import Any

import pandas as pd

from analysis.answers.changes import ChangeResults
from analysis.answers.result import Result
from analysis.answers.words.totals import outcome_note
from analysis.documents.printed_details import detail_tables
from analysis.documents.printed_sweep import effect_table, foot_lines, head_lines, headline_lines
from analysis.documents.stored_answer.answer_files import ranges_answer
from analysis.documents.stored_answer.runs_file import WithRuns
from analysis.effects.deterrence import replications_text
from analysis.effects.reach_text import reach_lines
from analysis.effects.robustness import alternatives_table, describe_findings
from analysis.formats.tables import narrow_head, text_table
from analysis.results import Results
from environment.support.formatting import filled, fixed
from experiments.designs.design import FIRST_ROUND
from experiments.designs.study import Study
from experiments.sweep import design_of

AFTER = (
    "Violence is summed to the horizon. The time after a cease-fire ends counts as open war, which accounts for most "
    "of the violence with monitoring only."
)
MOST_ANSWERS = 12
"""Maximum number of parameter thresholds that a sweep prints. ``ceasefire effects --reach`` prints all."""


def print_details(result: Result, everything: bool) -> None:
    """Print which of the user's ranges matters most and, with `everything`, the further tables of any sweep."""
    if isinstance(result, Results):
        if answer := ranges_answer(result):
            print(answer.text(), end="\n\n")
        _print_grid(result, everything)
    elif isinstance(result, ChangeResults):
        if everything:
            print("The following tables describe the comparison before the change.\n")
        _print_grid(result.results, everything)
    elif everything:
        _print_others(result)


def runs_of(result: Any) -> WithRuns | None:
    """Return the results that have the runs behind an answer; None for talks, which have no table of runs."""
    if isinstance(result, Results | ChangeResults):
        return result
    return None if result.study.kind == "talks" else Results.from_folder(result.source)


def _print_others(results: Any) -> None:
    """Print the further tables of talks or of a sampled study."""
    if results.study.kind == "talks":
        from analysis.talks.agreement import format_talks

        print(results.study.title, format_talks(results.table), sep="\n", end="\n\n")
    else:
        from ceasefire.commands.sweep_sampled import print_sampled

        print_sampled(results)


def _print_grid(results: Results, everything: bool) -> None:
    if everything:
        print_tables(results)
    elif results.study.precision:
        print(precision_sentence(results.study, results.primary))


def print_tables(results: Results) -> None:
    """Print the tables that ``--all`` adds, including the parts of the effect and the closed-form threshold."""
    from analysis.closed_forms import closed_forms

    study, table, failed = results.study, results.all_effects, results.failed
    theory = closed_forms(study, design_of(study).scenarios)
    closed_form = theory.sentence if study.fixed_parameters else ""  # it holds at fixed parameters only
    foot = foot_lines(study.seed or 0, replications_text(study, table), failed, closed_form)
    if study.precision:
        foot += "\n" + precision_sentence(study, table)
    print(
        study.title,
        "",
        headline_lines(results.headline(), study.fixed_parameters, study.sets_violator()),
        "",
        sep="\n",
    )
    wording = results.wording
    if note := outcome_note(wording, table[table["outcome"] == study.outcomes[0]]):
        foot += "\n" + filled(note)
    for text in detail_tables(wording):
        print(text, "", sep="\n")
    answers = results.attacks_halved()
    if 0 < len(answers) <= MOST_ANSWERS:
        drawn = not (study.fixed_parameters or study.sets_violator())
        print("When attacks fall by half", *reach_lines(answers, drawn), "", sep="\n")
    print(
        head_lines(table, "Deterrence effect and its parts", AFTER, not study.fixed_parameters), "", sep="\n"
    )
    compared, outcome = alternatives_table(study, results.core_runs), study.outcomes[0]
    body = effect_table(table, theory.strengths) if compared is None else alternatives_text(compared, outcome)
    print(body, "", foot, sep="\n")


def alternatives_text(compared: pd.DataFrame, outcome: str) -> str:
    """Format the effects by assumption and case as a table, with a sentence per finding."""
    first, second = (str(name) for name in compared.columns[:2])
    wide = compared.pivot(index=first, columns=second, values="effect")
    wide = wide.loc[list(dict.fromkeys(compared[first])), list(dict.fromkeys(compared[second]))]
    rows = [[str(name), *(fixed(effect, 2) for effect in own)] for name, own in wide.astype(float).iterrows()]
    table = text_table([narrow_head(str(head), 12) for head in (first, *wide)], "lr", rows).text()
    return "\n".join([table, "", *describe_findings(compared, outcome)])


def precision_sentence(study: Study, table: pd.DataFrame) -> str:
    """Return a note that explains when a sweep with a target precision stopped adding runs."""
    first = table[table["outcome"] == study.outcomes[0]]
    width = first["high"] - first["low"]
    wide = int((~(width <= (study.precision or 0))).sum())  # includes rows without an interval
    rows = "1 row is" if wide == 1 else f"{wide} rows are"
    limit = f" At the limit of {study.runs} pairs {rows} still wider or without an interval." if wide else ""
    return (
        f"Each row stopped once its interval was at most {study.precision:g} wide, checked after {FIRST_ROUND} pairs "
        f"and whenever their number had grown by a third or a half (widest: {width.max():.3g}).{limit}"
    )
