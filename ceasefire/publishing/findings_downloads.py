"""Export the CSV files behind the findings page, and write the section that links to them."""

from __future__ import annotations

from codecs import BOM_UTF8
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from analysis.estimation.deterrence import PARTS
from analysis.estimation.reported import ENDS
from analysis.formats.table_files import csv_text
from analysis.results.study_results import Results
from ceasefire.publishing.findings import TEXTS, cited_numbers, study_figures
from ceasefire.publishing.paper.committed import CommittedEstimates, with_provenance
from ceasefire.publishing.paper.committed_study import CommittedStudy
from ceasefire.publishing.paper.figures import draw_figures
from ceasefire.publishing.paper.paper_numbers import POSTERIOR, study_numbers
from ceasefire.publishing.paper.plan import PaperResults
from ceasefire.publishing.paper.questions import answers_csv, answers_file
from ceasefire.publishing.paper.step_keys import cited_digest
from ceasefire.publishing.paper.working_paper import Paper, read_studies, refuse_other_model, theory_beside
from experiments.sweep import design_of

DECIMALS = 5
"""Decimals in the files that no document is written from, which is well beyond the precision of any estimate."""
SUPPLEMENT = "supplement"
"""The folder, beside the paper, that has its tables."""


def step_files(results: PaperResults, name: str, key: Mapping[str, Any] | None) -> dict[str, bytes]:
    """Reduce a step's results folder to its committed tables and provenance, and return these by relative path.

    Parameters
    ----------
    key
        The key with which the results were simulated; None if it is unknown.

    Raises
    ------
    BadInput, CeasefireError
        If the folder is damaged, or comes from another model version or from other parameter values.
    """
    if name in results.plan.studies:
        study = _cited_estimates(results, name)
        tables, description = {f"{name}.csv": study.table_csv()}, study.description()
    else:
        refuse_other_model(results, name)
        tables, description = _copied_tables(results, name), {}
    if results.plan.questions_of(name):
        tables[answers_file(name)] = answers_csv(results, name)
    provenance = {
        "key": key,
        "cited": cited_digest(results, name),
        "results": results.checksum(name),
        "rules": results.provenance(name).get("rules", ""),
    }
    return with_provenance(name, tables, provenance | description)


def _cited_estimates(results: PaperResults, name: str) -> CommittedStudy:
    """Open a sweep, and read every estimate that the documents print or plot, so that its table has them all."""
    stored = read_studies(results, [name])[name]
    refuse_other_model(results, name, design_of(stored.study))
    study = CommittedStudy.from_results(stored, theory_beside(stored) if name == "reliability" else None)
    list(study_numbers(study, results))
    draw_figures({name: study})
    study_figures({name: study})
    return study


def _copied_tables(results: PaperResults, name: str) -> dict[str, bytes]:
    files = {
        f"{copy}.csv": about["file"] for copy, about in TEXTS["downloads"].items() if about["study"] == name
    }
    return {copy: results.table(name, f"{file}.csv").read() for copy, file in files.items()}


def downloads(paper: Paper, estimates: CommittedEstimates) -> dict[str, bytes]:
    """Return the committed files of the steps that are stored, and two summaries of them, by relative path."""
    summaries = {
        "numbers.csv": _cited_table(paper, estimates),
        "violence-prevented.csv": _violence_prevented(paper.studies["reliability"]),
    }
    steps = filter(estimates.is_stored, estimates.plan.steps)
    files = {path: content for name in steps for path, content in estimates.files(name).items()}
    return files | {name: csv_text(table.round(DECIMALS)).encode() for name, table in summaries.items()}


def supplement(paper: Paper) -> dict[str, bytes]:
    """Return a built paper's tables as CSV files that Excel reads, by relative path."""
    tables = (Path(name) for name in paper.files if name.startswith("tables/") and name.endswith(".csv"))
    return {f"{SUPPLEMENT}/{table.name}": BOM_UTF8 + paper.files[table.as_posix()] for table in tables}


def downloads_section(links: Mapping[str, str]) -> str:
    """Return the Markdown section that links to the CSV files. `links` gives each file's URL, by name."""
    tables = {name: f"[{name}]({link})" for name, link in sorted(links.items()) if name.endswith(".csv")}
    numbers = tables.pop("numbers.csv")
    text = TEXTS["tables"].format(numbers=numbers, others=", ".join(tables.values()))
    return f"## Tables\n\n{text}"


def _violence_prevented(stored: Results) -> pd.DataFrame:
    """Return the deterrence effect and its three parts at each design point, with Monte Carlo intervals."""
    columns = ["effect", "low", "high", *(part + end for part in PARTS for end in ENDS), "runs"]
    return pd.DataFrame(stored.study.rows()).join(stored.primary.set_index("point")[columns])


def _cited_table(paper: Paper, results: PaperResults) -> pd.DataFrame:
    """Return every number that the page cites, with its interval and the command that simulates it."""
    rows = []
    for name in sorted({*cited_numbers(paper)}):
        number, (study, kind, *_) = paper.numbers[name], name.split(".")
        interval = "90% over parameter sets" if kind in (POSTERIOR, "range") else "95% Monte Carlo"
        rows.append(
            {
                "name": name,
                "description": number.what,
                "estimate": number.value,
                "low": number.low,
                "high": number.high,
                "interval": interval if number.interval else "",
                "seed": paper.studies[study].study.seed if study in paper.studies else None,
                "command": results.at_default().command(study),
            }
        )
    return pd.DataFrame(rows)
