"""Write the table of runs as runs.csv, unless it is too long for a spreadsheet."""

from __future__ import annotations

from pathlib import Path

from analysis.estimation.quantity_names import name_of
from analysis.formats.table_files import signed_csv
from analysis.results.changes import ChangeResults
from analysis.results.quantity_results import QuantityResults
from analysis.results.result import Result
from analysis.results.study_results import Results
from analysis.storage.results_folder import open_unchecked
from experiments.storage.explanation import is_explanation
from experiments.storage.layout import RUNS_TABLE, is_shard

MOST_RUNS = 2**20 - 1
"""The number of rows that Excel opens below a heading."""
TOO_MANY_RUNS = (
    f"There are more runs than Excel opens, so {RUNS_TABLE} is left out. "
    "For that table, open the results folder in Python: `ceasefire.load(FOLDER).run_table()`."
)

type WithRuns = Results | ChangeResults


def runs_behind(folder: Path, result: Result) -> WithRuns | None:
    """Return the runs of a result's folder; None for the steps of an explanation."""
    stored = open_unchecked(folder)
    if is_explanation(stored.study):
        return None
    return result if isinstance(result, Results | ChangeResults) else Results.from_folder(stored)


def has_too_many_runs(results: WithRuns | None) -> bool:
    """Return whether the table of runs is too long for Excel, without reading any run."""
    if results is None:
        return False
    stages = results.stages if isinstance(results, ChangeResults) else (results,)
    entries = (entry for stage in stages for entry in stage.source.entries.values())
    run_count: int = sum(entry["rows"] for entry in entries if is_shard(entry["name"]))
    return run_count > MOST_RUNS


def runs_file(results: WithRuns | None, answer: Result) -> dict[str, bytes]:
    """Return the content of runs.csv for an answer, by its name; empty if there is no table, or it is too long."""
    if results is None or has_too_many_runs(results):
        return {}
    if isinstance(results, Results) and results.source.sampled:
        results = Results.from_sample(results.source)
    if isinstance(answer, QuantityResults) and isinstance(results, Results | ChangeResults):
        table = results.run_table(*(name_of(each.key) for each in answer.selection.values()))
    else:
        table = results.run_table()
    return {RUNS_TABLE: signed_csv(table)}
