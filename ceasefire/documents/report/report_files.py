"""Build all files of a report in memory and write them atomically. ``docs/how-to/reports.md`` lists the files.

The PDF and the RO-Crate metadata need the extra ``report``. On one machine with the same library versions, the same
stored runs give byte-identical files.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass, replace
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import pandas as pd

from analysis.formats.rendering import has_typst, html_page, pdf_document
from analysis.formats.table_files import exported, workbook
from analysis.results.changes import ChangeResults
from analysis.results.design_results import DesignResult
from analysis.results.result import Result
from analysis.results.sampled_results import SampledResults
from analysis.storage.atomic_folder import place_whole, refuse_others
from analysis.storage.results_folder import ResultsFolder, open_results
from analysis.wording.named_numbers import NamedEstimate, number_files
from ceasefire.documents.replay import ReplayCommands, replay_commands
from ceasefire.documents.report.content import Content, content
from ceasefire.documents.report.ro_crate import CRATE, check_licence, crate_json
from ceasefire.documents.report.sections import Section, by_name, folder_result, sections_of
from ceasefire.documents.report.table_files import table_files
from environment.errors import BadInput
from experiments.running.progress import MANY, if_long, say
from experiments.storage.finished_copy import announced_state
from experiments.storage.layout import BASELINES, REPORT_DRAFT, RUNS, TEMPORARY
from experiments.storage.lock import FolderLock
from experiments.storage.manifest import MANIFEST, REPORT, manifest_text, read_manifest
from experiments.storage.quarantine import quarantine_contents, rescue_others, unchanged_files
from experiments.storage.report_basis import describes, report_basis
from packaging_support.names import VERSION

HERE = Path(__file__).parent
HTML, PDF = "report.html", "report.pdf"


@dataclass(frozen=True)
class ReportFiles:
    """A written report: its folder, its files by name, its content, its sections and its named numbers."""

    folder: Path
    files: Mapping[str, bytes]
    content: Content
    sections: Sequence[Section]
    numbers: Mapping[str, NamedEstimate]


def write_report(
    folder: Path, out: Path | None = None, partial: bool = False, licence: str = ""
) -> ReportFiles:
    """Write the report of a results folder and return its files.

    Parameters
    ----------
    folder
        The results folder.
    out
        The output folder, by default ``report/`` in the results folder. An earlier report is replaced, as
        `place_report` describes.
    partial
        Whether to allow an unfinished sweep.
    licence
        The SPDX identifier or URL of the licence under which the user publishes the report.

    Raises
    ------
    BadInput
        If `folder` is not a results folder, or `out` contains anything but a report.
    FolderInUse
        If a sweep is writing to the folder.
    CeasefireError
        If the runs are damaged, or incomplete without `partial`.
    """
    if licence:
        check_licence(licence)
    target = out or folder / REPORT
    if out is not None:
        _check_out(target)
    stored = open_results(folder if partial else announced_state(folder), partial)
    if out is None and (target.is_symlink() or read_manifest(target) is None):  # not an earlier report
        _check_out(target)
    result = folder_result(stored)
    sections = [*sections_of(result)]
    commands = _commands(stored, result, licence)
    replay = [commands.sweep] if commands.sweep else []
    numbers = by_name(number for section in sections for number in section.numbers(stored.study, replay))
    text = content(stored, commands, example=next(iter(numbers), ""))
    files = _documents(stored, text, sections, _further_tables(stored, result))
    files |= number_files(numbers, scoped=True)
    if find_spec("rocrate") is not None:
        files[CRATE] = crate_json(stored, commands, sections, files, licence)
    return ReportFiles(target, place_report(stored, files, out, folder), text, sections, numbers)


def _commands(stored: ResultsFolder, result: Result | None, licence: str) -> ReplayCommands:
    """Return the commands that reproduce a folder. A what-if and a design are more than a sweep."""
    commands = replay_commands(stored)
    if licence:
        commands = replace(commands, report=f"{commands.report} --licence {licence}")
    if commands.sweep and isinstance(result, ChangeResults | DesignResult):
        commands = replace(commands, sweep=result.command)
    return commands


def _further_tables(stored: ResultsFolder, result: Result | None) -> dict[str, pd.DataFrame]:
    """Return the tables that no exhibit shows: the analyses of a sample, failed runs, and means without runs."""
    tables = result.tables() if isinstance(result, SampledResults) else {}
    if stored.failed:
        columns = ("arm", "point", "replication", "status", "error", "command")
        places = [RUNS, BASELINES] if stored.failed_baselines else [RUNS]
        runs = pd.concat([stored.load(columns, within=place) for place in places])
        tables["failures"] = runs[runs["status"] == "failed"].drop(columns="status")
    if means := stored.means_of_other_runs():
        tables["other-runs"] = pd.DataFrame(means)
    return tables


def _documents(
    stored: ResultsFolder, text: Content, sections: Sequence[Section], further: Mapping[str, pd.DataFrame]
) -> dict[str, bytes]:
    """Return the page, the PDF, the figures and the tables of a report, by name."""
    files: dict[str, bytes] = {}
    for section in if_long(
        sections, "writing sections", "section", many=1 if len(stored.groups) >= MANY else MANY
    ):
        tables = table_files(section, stored.study.name)
        files |= {f"tables/{section.name}{ending}": table for ending, table in tables.items()}
        if section.chart:
            files |= {f"figures/{name}": figure for name, figure in section.chart.files.items()}
    for name, frame in further.items():
        files |= {f"tables/{name}{ending}": table for ending, table in exported(frame).items()}
    files["tables.xlsx"] = workbook({**{section.name: section.frame for section in sections}, **further})

    charts = {chart.name: chart for section in sections if (chart := section.boxed_chart)}
    shown = vars(text) | {
        "heading": sections[0].exhibit.question if sections else text.title,
        "sections": [*map(_shown, sections)],
        "further": [f"tables/{name}.csv" for name in further],
    }
    files[HTML] = html_page(HERE / "page.html.j2", {}, report=shown, charts=charts).encode()
    if has_typst():
        files[PDF] = pdf_document(HERE / "document.typ", shown, charts.values())
    return files


def _shown(section: Section) -> dict[str, Any]:
    """Return what the templates display of a section."""
    exhibit, chart = section.exhibit, section.chart
    return {
        "name": section.name,
        "question": exhibit.question,
        "above": exhibit.above(),
        "tables": exhibit.tables,
        "below": exhibit.below(),
        "chart": chart.name if chart else "",
        "alt": f"{chart.title.removesuffix('.')}. {chart.alt}" if chart else "",
    }


def place_report(
    stored: ResultsFolder, files: Mapping[str, bytes], out: Path | None = None, home: Path | None = None
) -> dict[str, bytes]:
    """Write a report's files and manifest atomically, to `out` or into the results folder, and return them.

    An earlier report goes to quarantine if it cannot be made again: another release wrote it, or it describes other
    runs. Otherwise only the files that were added to it or changed in it do.
    `home` is the results folder, if `stored` is the copy of its finished state.
    """
    every = {**files, MANIFEST: manifest_text(files, report_basis(stored.folder, stored.entries))}
    folder = home or stored.folder
    target = out or folder / REPORT
    with nullcontext() if out else FolderLock(folder):
        earlier = read_manifest(target)
        if earlier and not (
            earlier.get("release") == VERSION and describes(earlier, stored.folder, stored.entries)
        ):
            kept = quarantine_contents(out or folder, target, REPORT)
            say(f"the earlier report is from another release or other runs; moved to {kept}")
        aside = folder / TEMPORARY if out is None else out.absolute().parent
        rescue_others(out or folder, target, _written_files(target))
        place_whole(target, every, aside, REPORT_DRAFT)
    return every


def _written_files(report: Path) -> set[Path]:
    """Return the unchanged files of an earlier report, if there is one."""
    manifest = read_manifest(report)
    if manifest is None:
        return set()
    return {report / MANIFEST, *unchanged_files(report, manifest["files"])}


def _check_out(out: Path) -> None:
    """Raise `BadInput` unless the output folder is new, is empty, or contains only an earlier report."""
    manifest = read_manifest(out)
    names = None if manifest is None else {MANIFEST, *manifest["files"]}
    refuse_others(out, names, "a new or an empty folder, or one that holds a report")
    if not out.absolute().parent.is_dir():
        raise BadInput("--out", str(out), "a folder whose parent folder exists")
