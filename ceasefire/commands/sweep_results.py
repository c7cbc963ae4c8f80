"""Print what follows the answer of a sweep."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

import pandas as pd

from analysis.estimation.estimate_table import FIXED
from analysis.formats.tables import narrow_head, text_table
from analysis.results.changes import ChangeResults
from analysis.results.exports.answer_files import ranges_answer
from analysis.results.exports.runs_file import WithRuns
from analysis.results.study_results import Results
from analysis.sensitivity.robustness import alternatives_table, describe_findings
from analysis.storage.results_folder import same_design
from analysis.wording.labels import RELIABILITY
from environment.support.formatting import fixed
from experiments.designs.design import FIRST_ROUND
from experiments.designs.study import Study

SWEEP_SECTIONS = ("headline", "reach", "parts")
"""The sections of ``ceasefire effects`` that a sweep prints with ``--all``."""


def print_details(result: Any, everything: bool, sections: Sequence[str] = SWEEP_SECTIONS) -> None:
    """Print which of the user's ranges matters most and, with `everything`, the further tables of any sweep."""
    if everything and isinstance(result, Results | ChangeResults):
        for text in result.further_answers():
            print(text, end="\n\n")
    if isinstance(result, Results):
        if answer := ranges_answer(result):
            print(answer.text(), end="\n\n")
        _print_grid(result, everything, sections)
    elif isinstance(result, ChangeResults):
        if everything:
            print("The following tables describe the comparison before the change.\n")
        _print_grid(result.results, everything, sections)
    elif everything:
        from ceasefire.commands.sweep_sampled import print_sampled

        print_sampled(result)


def runs_of(result: Any) -> WithRuns:
    """Return the results that have the runs behind an answer."""
    runs: WithRuns = (
        result if isinstance(result, Results | ChangeResults) else Results.from_folder(result.source)
    )
    return runs


def _print_grid(results: Results, everything: bool, sections: Sequence[str]) -> None:
    if everything:
        for text in _further_tables(results, sections):
            print(text, end="\n\n")
    if results.study.precision:
        print(precision_sentence(results.study, results.primary))


def _further_tables(results: Results, sections: Sequence[str]) -> Iterator[str]:
    """Yield the tables that ``--all`` adds and, at fixed parameters, the closed-form threshold."""
    from analysis.evidence.closed_forms import closed_forms
    from analysis.results.sections.effect_sections import build_sections

    study = results.study
    if details := results.further_tables():
        yield details
    if not study.declaration.allows("effects"):
        return
    yield from (section.text() for section in build_sections(results, sections))
    if (compared := alternatives_table(study, results.table)) is not None:
        yield alternatives_text(compared, study.outcomes[0])
    design = same_design(results.source) if results.basis == FIXED and RELIABILITY in study.varied() else None
    if design and (sentence := closed_forms(study, design.scenarios).sentence):
        yield sentence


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
