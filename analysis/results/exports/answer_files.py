"""Write a printed answer as answer.md and answer.csv, with its chart and the table of its runs."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path

import pandas as pd

from analysis.answers.exhibit import Exhibit
from analysis.formats.answer_markdown import answer_markdown
from analysis.formats.answer_table import answer_table
from analysis.formats.table_files import signed_csv
from analysis.results.exports.file_key import file_key, main_files
from analysis.results.exports.runs_file import (
    TOO_MANY_RUNS,
    WithRuns,
    has_too_many_runs,
    runs_behind,
    runs_file,
)
from analysis.results.range_results import ranged_points
from analysis.results.result import Result
from analysis.results.study_results import Results
from environment.errors import notice
from environment.support.formatting import listed
from experiments.storage.checksums import read_ledger
from experiments.storage.finishing import replace_answer
from experiments.storage.folder import has_search
from experiments.storage.integrity import has_changes
from experiments.storage.layout import (
    ANSWER_FILES,
    ANSWER_NUMBERS,
    ANSWER_WORDS,
    CHANGED,
    CHART,
    PRESENTED,
    RUNS_TABLE,
    SEARCH,
)


def answer_files(
    result: Result,
    chart: str,
    runs: WithRuns | None = None,
    folder_files: Collection[str] = (),
    numbers: pd.DataFrame | None = None,
) -> dict[str, bytes]:
    """Return the contents of answer.md and answer.csv and, given the `runs`, of runs.csv.

    Parameters
    ----------
    chart
        A path beside them, or empty if there is none.
    folder_files
        The runs and records of their results folder, to which answer.md then ends with a key.
    numbers
        The `answer_table`, if the caller has it already.
    """
    answer = result.displayed()
    table = runs_file(runs, result)
    answers = [answer]
    if isinstance(result, Results) and (ranges := ranges_answer(result)):
        answers.append(ranges)
    parts = answer_markdown(answers, chart)
    if has_too_many_runs(runs):
        parts.append(TOO_MANY_RUNS)
    if folder_files:
        parts += ["## Files", file_key(folder_files, [*table], chart)]
    else:
        parts.append(f"See also {listed(main_files(table))}.")
    csv = signed_csv(answer_table(answer) if numbers is None else numbers)
    return {**table, ANSWER_WORDS: ("\n\n".join(parts) + "\n").encode(), ANSWER_NUMBERS: csv}


def store_answer(folder: Path, result: Result, figures: bool = True) -> None:
    """Store an answer in a locked results folder, with its chart if `figures` is true, and finish the folder.

    A user's own or edited file of the same name goes to quarantine.
    """
    folder_files = {*read_ledger(folder)} - {*PRESENTED}
    if has_changes(folder):
        folder_files.add(f"{CHANGED}/")
    if has_search(folder):
        folder_files.add(f"{SEARCH}/")
    chart = {}
    if figures and not (isinstance(result, Results) and not result.estimate_table.points):
        try:
            [chart[CHART]] = result.figure_files(["png"]).values()
        except Exception as error:  # noqa: BLE001 - whatever stops a chart must not lose the answer
            notice(f"the chart could not be drawn, so the answer is stored without it ({error!r})")
    files = answer_files(result, CHART if chart else "", runs_behind(folder, result), folder_files)
    replace_answer(folder, chart | files)


def stored_chart(folder: Path) -> str:
    """Return the path of the chart within a results folder; empty if none was drawn."""
    return CHART if CHART in read_ledger(folder) else ""


def describe_place(folder: Path, *further: str, runs: WithRuns | None = None) -> str:
    """Return the line that points to the files of an answer and of any `runs`, and to any `further` ones."""
    is_left_out = has_too_many_runs(runs)
    table = RUNS_TABLE if runs is not None and not is_left_out else ""
    place = f"Saved in {folder}: {listed([*ANSWER_FILES, *filter(None, (table, *further))])}"
    return f"{TOO_MANY_RUNS}\n{place}" if is_left_out else place


def ranges_answer(results: Results) -> Exhibit | None:
    """Return the ranking of the user's ranges that follows an answer about survival; None if there is none."""
    if results.quantity_answer or not ranged_points(results.facts):
        return None
    ranking = results.what_matters()
    return ranking.answer() if ranking.effects else None
