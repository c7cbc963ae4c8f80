"""Print the further tables and the JSON of a sweep over a grid."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.answers.caveats import study_caveats
from analysis.answers.range_results import ranges_table
from analysis.answers.words.totals import outcome_note
from analysis.conclusions.grid import ALTERNATIVES
from analysis.documents.printed_details import detail_tables
from analysis.documents.printed_sweep import effect_table, foot_lines, head_lines, headline_lines
from analysis.documents.stored_answer.answer_files import ranges_answer
from analysis.effects.deterrence import COLUMNS, replications, replications_text
from analysis.effects.reach_text import reach_lines
from analysis.effects.robustness import describe_findings
from analysis.formats.named_numbers import finite
from analysis.formats.point_columns import joined
from analysis.formats.table_files import read_table
from analysis.formats.tables import json_rows, narrow_head, text_table
from analysis.results import Results
from analysis.storage.results_folder import open_unchecked
from environment.support.formatting import filled, fixed
from experiments.designs.design import FIRST_ROUND
from experiments.designs.study import Study

if TYPE_CHECKING:
    from analysis.answers.changes import ChangeResults
    from analysis.closed_forms import ClosedForms

AFTER = (
    "Violence is summed to the horizon. The time after a cease-fire ends counts as open war, which accounts for most "
    "of the violence with monitoring only."
)
MOST_ANSWERS = 12
"""Maximum number of parameter thresholds that a sweep prints. ``ceasefire effects --reach`` prints all."""


def halving_values(study: Study, folder: Path) -> pd.DataFrame:
    """Return the value of each swept numeric parameter at which major attacks fall by half."""
    return Results.from_folder(open_unchecked(folder)).attacks_halved()


def print_tables(study: Study, table: pd.DataFrame, failed: int, theory: ClosedForms, folder: Path) -> None:
    """Print the tables that ``--all`` adds, including the parts of the effect and the closed-form threshold."""
    closed_form = theory.sentence if study.fixed_parameters else ""  # it holds at fixed parameters only
    foot = foot_lines(study.seed or 0, replications_text(study, table), failed, closed_form)
    if study.precision:
        foot += "\n" + precision_sentence(study, table)
    results = Results.from_folder(open_unchecked(folder))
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
    answers = halving_values(study, folder)
    if 0 < len(answers) <= MOST_ANSWERS:
        drawn = not (study.fixed_parameters or study.sets_violator())
        print("When attacks fall by half", *reach_lines(answers, drawn), "", sep="\n")
    print(
        head_lines(table, "Deterrence effect and its parts", AFTER, not study.fixed_parameters), "", sep="\n"
    )
    named = (folder / ALTERNATIVES).is_file()
    body = alternatives_text(folder, study.outcomes[0]) if named else effect_table(table, theory.strengths)
    print(body, "", foot, sep="\n")


def sweep_json(
    study: Study,
    table: pd.DataFrame,
    failed: int,
    theory: ClosedForms,
    folder: Path,
) -> dict[str, Any]:
    """Return what ``--format json`` prints."""
    results = Results.from_folder(open_unchecked(folder))
    more = results.partner_effects(table)
    rows = [
        {name: finite(row[name]) for name in (*COLUMNS, "error", "war", "days", "days_before")}
        | {"strengths": list(theory.strengths.get(int(row["point"]), ()))}
        for row in joined(table).to_dict("records")
    ]
    target = {"target": json_rows(results.summary().reset_index())[0]} if study.target else {}
    return {
        "study": study.name,
        "folder": str(folder),
        "seed": study.seed,
        "runs": replications(study, table),
        "failed": failed,
        "outcome": study.outcomes[0],
        "threshold": theory.threshold,
        "basis": results.basis,
        "caveats": study_caveats(study),
        "estimates": json_rows(results.estimates),
        "headline": json_rows(results.headline()),
        "reach": json_rows(results.attacks_halved()),
        "rows": [own | new for own, new in zip(rows, json_rows(more), strict=True)],
        "likely": likely_json(results),
        "differences": json_rows(results.differences()),
        **target,
    } | ({"ranges": json_rows(ranges_table(results.wording))} if results.wording.ranges else {})


def print_ranges(results: Results) -> None:
    """Print which of a study's ranges matters most, if it has any."""
    if answer := ranges_answer(results, has_chart=True):
        print(answer.text(), end="\n\n")


def likely_json(results: Results) -> list[dict[str, Any]]:
    """Return the posterior means and their 90% intervals, as the JSON key ``likely`` lists them."""
    return json_rows(results.likely()[["point", "quantity", "best", "likely_low", "likely_high", "draws"]])


def changes_json(changes: ChangeResults | None) -> dict[str, Any]:
    """Return what ``--change`` or ``--assumptions`` adds to the JSON output."""
    if changes is None:
        return {}
    rows = [
        {key: finite(x) if isinstance(x, float) else x for key, x in row.items()} for row in changes.rows()
    ]
    if changes.over_assumptions:
        return {"changes": rows, "over_assumptions": changes.over_assumptions.to_dict()}
    return {"changes": rows}


def alternatives_text(folder: Path, outcome: str) -> str:
    """Format alternatives.csv as a table of effects by assumption and case, with a sentence per finding."""
    compared = read_table(folder / ALTERNATIVES, text_columns=(0, 1))  # the assumption and the case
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
