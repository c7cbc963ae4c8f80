"""Export the long tables behind the findings page as CSV files, and write the section that links to them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

import pandas as pd

from analysis.documents.findings import TEXTS, cited_numbers
from analysis.documents.paper.claims import studies_of
from analysis.documents.paper.paper_numbers import POSTERIOR
from analysis.documents.paper.plan import VALIDATION, PaperResults
from analysis.documents.paper.selections import INCENTIVES
from analysis.documents.paper.table_numbers import validation_rows
from analysis.documents.paper.working_paper import Paper
from analysis.effects.deterrence import PARTS
from analysis.estimate_table import ATTACKS, MONITORING_ONLY, OWN, UKRAINE_ALONE, WAR
from analysis.quantities import ENDS
from analysis.results import Results
from analysis.table_files import csv_text
from analysis.tables import text_table

DECIMALS = 5
"""Decimals in the CSV files, which is well beyond the precision of any estimate."""


def downloads(paper: Paper, results: PaperResults) -> dict[str, bytes]:
    """Return the contents of the findings page's CSV files by name, for the studies that `paper` includes."""
    tables = {
        "numbers": _cited_table(paper, results),
        **{name: pd.DataFrame(_estimates(stored)) for name, stored in paper.studies.items()},
        "violence-prevented": _violence_prevented(paper.studies["reliability"]),
    }
    for name, about in TEXTS["downloads"].items():
        if about.get("study") in studies_of(paper.numbers):
            folder, file = results.folder(about["study"]), about["file"]
            is_validation = about["study"] == VALIDATION
            tables[name] = (
                validation_rows(folder, file) if is_validation else pd.read_csv(folder / f"{file}.csv")
            )
    return {f"{name}.csv": csv_text(table.round(DECIMALS)).encode() for name, table in tables.items()}


def downloads_section(paper: Paper, results: PaperResults, links: Mapping[str, str]) -> str:
    """Return the Markdown section that describes the CSV files. `links` gives each file's URL, by name."""

    def link(name: str) -> str:
        return f"[{name}.csv]({links[f'{name}.csv']})"

    studies = (
        (link(name), stored.study.title, f"`{results.plan.studies[name].source}`")
        for name, stored in paper.studies.items()
    )

    def listed(check: str | None) -> str:
        return "\n".join(
            f"- {link(name)}: {about['about']}."
            for name, about in TEXTS["downloads"].items()
            if f"{name}.csv" in links
            and check == (about["study"] if about.get("study") in TEXTS["checks"] else None)
        )

    parts = [
        "## Tables",
        TEXTS["studies"],
        text_table(("File", "Study", "Argument of `ceasefire sweep`"), "l", studies).text("github"),
        TEXTS["other_tables"],
        listed(None),
    ]
    for name, check in TEXTS["checks"].items():
        if summary := paper.text(*check["claims"]):
            parts += [f"### {check['title']}", f"{summary} See [validation](validation.md).", listed(name)]
    return "\n\n".join(parts)


def _estimates(stored: Results) -> Iterator[dict[str, object]]:
    """Yield a study's main estimates, one row per incentive, design point and quantity."""
    for violator, table in stored.tables.items():
        selected = {
            "survival": (table.survival, "", OWN),
            "survival with monitoring only": (table.survival, "", MONITORING_ONLY),
            "partners' contribution": (table.survival, UKRAINE_ALONE, OWN),
            "major attacks per year": (ATTACKS, "", OWN),
            "direct war per year": (WAR, "", OWN),
            "violence while in force": ("intensity", "", OWN),
        }
        for point, at in table.points.items():
            place = {
                "incentive": INCENTIVES[violator].removesuffix(" incentive"),
                **at.values,
                "days": at.days,
            }
            for label, (quantity, baseline, arm) in selected.items():
                if (row := table.row(quantity, point, baseline, arm)).is_known:
                    yield {**place, "quantity": label, **row.as_row()}


def _violence_prevented(stored: Results) -> pd.DataFrame:
    """Return the deterrence effect and its three parts at each design point, with Monte Carlo intervals."""
    columns = ["effect", "low", "high", *(part + end for part in PARTS for end in ENDS), "runs"]
    return pd.DataFrame(stored.study.rows()).join(stored.primary.set_index("point")[columns])


def _cited_table(paper: Paper, results: PaperResults) -> pd.DataFrame:
    """Return every number on the findings page with its interval and the command that simulates its runs."""
    rows = []
    for name in sorted(cited_numbers(paper)):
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
