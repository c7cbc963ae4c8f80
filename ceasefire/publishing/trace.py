"""Trace a number in a report or paper to its stored runs, verify their checksums and recalculate it."""

from __future__ import annotations

import csv
import math
import tomllib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from analysis.documents.report.main_table import ESTIMATES_FILE, recalculate
from analysis.documents.report.measured_numbers import DECLARED, OWN
from analysis.documents.report.replay import K, replay_commands
from analysis.documents.report.report_data import ReportContext, baseline_shards, point_of, report_context
from analysis.documents.report.report_tables import (
    GAIN,
    POSTERIOR_TABLE,
    design_table,
    gain_tables,
    likely_tables,
    measured_tables,
)
from analysis.documents.report.what_if import CHANGE_FILE, change_table
from analysis.estimation.deterrence import PARTS
from analysis.formats.tables import Table
from analysis.results.changes import stored_changes
from analysis.storage.results_folder import ResultsFolder, group_of, open_unchecked
from analysis.wording.named_numbers import (
    ENDINGS,
    JSON,
    NamedEstimate,
    Selector,
    macros,
    read_numbers,
    registry,
)
from ceasefire.publishing.paper.archive import files_of_paper
from ceasefire.publishing.paper.earlier_results import EARLIER, count_verdicts
from ceasefire.publishing.paper.paper_numbers import closed_forms, study_numbers
from ceasefire.publishing.paper.plan import PaperResults, load_plan
from ceasefire.publishing.paper.questions import answers_file
from ceasefire.publishing.paper.table_numbers import other_numbers
from ceasefire.publishing.paper.working_paper import read_studies, theory_beside
from environment.errors import BadInput, CeasefireError, nearest
from environment.support.file_limits import limited
from environment.support.formatting import BRACKETS, exact
from experiments.storage.checksums import LedgerEntry, describe_damage, read_ledger
from experiments.storage.folder import read_provenance
from experiments.storage.layout import CHANGED, LEDGER, RUNS, is_shard
from experiments.storage.manifest import REPORT
from experiments.storage.old_formats import origin_of
from experiments.versioning.identity import SEMANTICS

CALCULATIONS: Mapping[str, Mapping[str, str]] = tomllib.loads(
    Path(__file__).with_name("calculations.toml").read_text("utf-8")
)
"""How a number is calculated, by its file and column."""
READ = "read from the stored file that another command wrote"
MOST_LISTED = 20
PAPER = "paper"
"""The name of the subfolder in which the working paper is built, next to its results."""
FILES_BY_POINT = ("effect.csv", "talks.csv")
"""The CSV files with one row per design point that the reports of release 1 cite."""
SURVIVAL_FILES = (f"{OWN}{POSTERIOR_TABLE}.csv", f"{OWN}{GAIN}.csv")
WITH_UKRAINE_ALONE = (ESTIMATES_FILE, CHANGE_FILE, *SURVIVAL_FILES, f"{OWN}design.csv", f"{OWN}brief.csv")
"""The report tables that also need the runs of the baseline "Ukraine alone"."""


@dataclass(frozen=True)
class TracedShard:
    """A file of runs with its recorded checksum and row count. `fault` describes any damage."""

    name: str
    sha256: str
    rows: int
    fault: str


@dataclass(frozen=True)
class Traced:
    """A reported number with its provenance and the result of recalculating it.

    Attributes
    ----------
    number, macro
        The number as reported, and the name of its LaTeX macro.
    function
        A description of the calculation.
    cell
        The number's text in its source CSV file. It is empty if unreadable, and None if there is no such file.
    shards, scenarios
        The run files behind the number, and the checksum of each arm's scenario.
    sweep
        The command that repeats all runs, or empty for runs of another model version.
    origin
        A sentence that names the model version that made the runs.
    reproducible
        Whether the installed model version reproduces the runs.
    recalculated
        The number computed from the stored runs, or None if that was impossible.
    """

    number: NamedEstimate
    macro: str
    function: str
    cell: str | None
    shards: tuple[TracedShard, ...]
    scenarios: Mapping[str, str]
    sweep: str
    origin: str
    reproducible: bool
    recalculated: NamedEstimate | None

    @property
    def equal(self) -> bool:
        """Whether the recalculated value and interval equal the reported ones in every stored digit.

        Only the value counts for runs of an earlier release's model, whose intervals came from other estimators.
        """
        again = self.recalculated
        if again is None:
            return False
        if not self.reproducible:
            return np.array_equal(self.number.value, again.value, equal_nan=True)
        one, other = ((each.value, each.low, each.high) for each in (self.number, again))
        return np.array_equal(one, other, equal_nan=True)

    @property
    def outdated(self) -> bool:
        """Whether the number is a closed-form result of another model version, and so cannot be recalculated."""
        return not self.reproducible and "name=threshold" in self.number.source

    @property
    def in_file(self) -> bool:
        """Whether the number's source CSV file contains the reported value."""
        try:
            return self.cell is not None and float(self.cell) == float(self.number.value)
        except ValueError:
            return False


def reports_under(places: Iterable[Path]) -> list[Path]:
    """Return the report and paper folders that are among the given folders or directly inside them."""
    names = ("", REPORT, PAPER)
    folders = [place / name for place in places for name in names if (place / name / JSON).is_file()]
    return list(dict.fromkeys(folders))


def candidates(numbers: Mapping[str, NamedEstimate], text: str) -> list[NamedEstimate]:
    """Return the numbers that match `text`, trying their names, then their LaTeX macros, then their printed values."""
    if text in numbers:
        return [numbers[text]]
    plain = text.removeprefix("\\")
    named = {macro: name for name, macro in macros(numbers).items()}
    for word in (plain, *map(plain.removesuffix, ENDINGS)):
        if word in named:
            return [numbers[named[word]]]
    return [number for number in numbers.values() if text in _printed_forms(number)]


def _printed_forms(number: NamedEstimate) -> tuple[str, ...]:
    shown = number.shown
    with_symbol = f"{shown.text}%" if number.in_percent else shown.text
    return number.text, number.interval, shown.text, shown.interval, with_symbol


def unknown_number(numbers: Iterable[str], text: str) -> BadInput:
    """Return the error to raise when no report contains the requested number."""
    names = list(numbers)
    allowed = f"the name, macro or printed value of one of {len(names)} numbers (numbers.json lists them)"
    return BadInput("NUMBER", text, allowed, nearest=nearest(text, names))


def trace(report: Path, number: NamedEstimate) -> Traced:
    """Verify the runs behind a number of a report or paper, recalculate the number, and return the findings.

    Parameters
    ----------
    report
        The report's folder inside its results folder, or the paper's folder next to its results.

    Raises
    ------
    BadInput
        If the results are not found there.
    CeasefireError
        If the results cannot be read.
    """
    if files_of_paper(report):
        return _trace_paper(report, number)
    folder = report.absolute().parent
    if not (folder / "ledger").is_file():
        allowed = f"a report inside its results folder (the parent of {report} contains no runs)"
        raise BadInput("--report", str(report), allowed)
    stored, selector = open_unchecked(folder), Selector.parse(number.source)
    point, baselines = _point(stored, selector), selector.file in WITH_UKRAINE_ALONE
    other_runs = _is_of_other_runs(stored, selector)
    shards, scenarios = ((), {}) if other_runs else _runs_behind(stored, point, baselines)
    if other_runs and stored.means_file:
        shards += _shards(folder, stored.entries, [stored.means_file])
    if selector.file == CHANGE_FILE:
        changed, _ = _runs_behind(open_unchecked(folder / CHANGED), None, baselines=True)
        shards += tuple(replace(shard, name=f"{CHANGED}/{shard.name}") for shard in changed)
    inputs = None
    if not any(shard.fault for shard in shards):
        inputs = (
            ReportContext(stored, pd.DataFrame(), replay_commands(stored))
            if other_runs
            else report_context(stored, point, baselines=baselines)
        )
    sweep = inputs.commands.sweep if inputs else ""
    if selector.file == CHANGE_FILE:
        sweep = number.replay[0]
    return Traced(
        number,
        macros(read_numbers(report / JSON))[number.name],
        _function(stored, selector),
        _cell(report, selector),
        shards,
        scenarios,
        sweep,
        origin_of(stored.provenance).made_by,
        origin_of(stored.provenance).is_repeatable,
        _recalculate(inputs, number) if inputs else None,
    )


def _point(stored: ResultsFolder, selector: Selector) -> int | None:
    """Return the design point that a number describes, or None if it depends on all runs."""
    row = dict(selector.row)
    if selector.file == CHANGE_FILE or stored.sampled:
        return None
    if selector.file == ESTIMATES_FILE:
        return None if stored.study.figure.ranking else int(row["point"])
    return point_of(stored, row) if selector.file in FILES_BY_POINT or REPORT in selector.file else None


def _is_of_other_runs(stored: ResultsFolder, selector: Selector) -> bool:
    """Return whether a number is a posterior mean that the folder stores without its runs."""
    return selector.file == f"{OWN}{POSTERIOR_TABLE}.csv" and stored.study.fixed_parameters


def _shards(
    folder: Path, entries: Mapping[str, LedgerEntry], names: Iterable[str]
) -> tuple[TracedShard, ...]:
    """Check the named run files against their recorded checksums, and return the result for each."""
    shards = (entries[name] for name in names)
    return tuple(
        TracedShard(e["name"], e["sha256"], e["rows"], describe_damage(folder, e) or "") for e in shards
    )


def _runs_behind(
    stored: ResultsFolder, point: int | None, baselines: bool
) -> tuple[tuple[TracedShard, ...], dict[str, str]]:
    """Return a design point's checked run files and scenario checksums. If `point` is None, check all run files."""
    try:
        names = stored.shards_of(point)
    except (CeasefireError, StopIteration):  # the file that identifies the point's baseline is damaged
        names = stored.shards_of(None)
    names += baseline_shards(stored, point) if baselines else []
    shards = _shards(stored.folder, stored.entries, names)
    groups = {group_of(name) for name in names}
    digests = {group["arm"]: group["digest"] for group in stored.groups if group["group"] in groups}
    return shards, digests if point is not None else {}


def _recalculate(inputs: ReportContext, number: NamedEstimate) -> NamedEstimate | None:
    """Recompute a reported number from the stored runs, or return None if they give no number of that name."""
    if number.source.startswith(f"{OWN}brief.csv"):
        from analysis.documents.briefing.measurements import recalculated  # it builds on the report's modules

        return recalculated(inputs.stored, number)
    if number.source.startswith(ESTIMATES_FILE):
        return recalculate(inputs.results, number)
    makers: dict[str, Callable[[ReportContext], list[Table]]] = {
        f"{OWN}design.csv": lambda data: [design_table(data)],
        CHANGE_FILE: lambda data: [
            change_table(data, each) for each in [stored_changes(data.results)] if each
        ],
        f"{OWN}{POSTERIOR_TABLE}.csv": likely_tables,
        f"{OWN}{GAIN}.csv": gain_tables,
    }
    selector = Selector.parse(number.source)
    tables = makers.get(selector.file, measured_tables)(inputs)
    again = _counterpart(number, [each for table in tables for each in table.numbers])
    if (
        again and selector.column in PARTS and math.isnan(number.low)
    ):  # earlier reports gave parts no interval
        return replace(again, low=math.nan, high=math.nan)
    return again


def _counterpart(number: NamedEstimate, numbers: Sequence[NamedEstimate]) -> NamedEstimate | None:
    """Return the number of the same name or, since a stored report may use other names, of the same cell.

    A baseline that all rows share is the only number in its column.
    """
    if named := registry(numbers).get(number.name):
        return named
    cell = Selector.parse(number.source)
    by_cell = {Selector.parse(each.source): each for each in numbers}
    in_column = [each for own, each in by_cell.items() if (own.file, own.column) == (cell.file, cell.column)]
    return in_column[0] if len(in_column) == 1 else by_cell.get(cell)


def _cell(report: Path, selector: Selector) -> str:
    """Return the text of the CSV cell that a selector identifies, or an empty string if it cannot be read."""
    inside = selector.file.startswith(REPORT + "/")
    path = report / selector.file.removeprefix(REPORT + "/") if inside else report.parent / selector.file
    try:
        with limited(path).open(newline="", encoding="utf-8") as file:
            return selector.find(csv.DictReader(file))
    except (OSError, ValueError, BadInput):
        return ""


def _function(stored: ResultsFolder, selector: Selector) -> str:
    file = Path(selector.file).name
    if selector.file in SURVIVAL_FILES:
        table = "likely-other-runs" if _is_of_other_runs(stored, selector) else Path(file).stem
        return str(DECLARED["tables"][table]["calculation"])
    if stored.sampled and file != "design.csv":
        return CALCULATIONS["sample"]["other"]
    file = next((f"{one}.csv" for one in ("effect", "headline", "talks") if file.startswith(f"{one}-")), file)
    by_column = CALCULATIONS.get(file, {})
    return by_column.get(selector.column) or by_column.get("other", READ)


def full(number: NamedEstimate) -> str:
    """Format a number with all its stored digits, its interval and its unit."""
    interval = "" if math.isnan(number.low) else BRACKETS.format(exact(number.low), exact(number.high))
    value = number.text if isinstance(number.value, int) else exact(number.value)
    return " ".join(filter(None, (value, interval, number.unit)))


def as_json(traced: Traced) -> dict[str, Any]:
    """Return a trace as a dictionary for ``ceasefire trace --format json``."""
    recalculated = traced.recalculated
    return {
        **traced.number.as_json(),
        "macro": traced.macro,
        "function": traced.function,
        "cell": traced.cell,
        "cell_equal": traced.in_file,
        "shards": [vars(shard) | {"matches": not shard.fault} for shard in traced.shards],
        "scenarios": dict(traced.scenarios),
        "sweep": traced.sweep,
        "made_by": traced.origin,
        "reproducible": traced.reproducible,
        "recomputed": recalculated.as_json()["value"] if recalculated else None,
        "equal": traced.equal,
    }


def as_text(traced: Traced) -> list[str]:
    """Return the lines that ``ceasefire trace`` prints for one number."""
    number = traced.number
    in_file = "the file agrees" if traced.in_file else f"the file has {traced.cell or 'no readable value'}"
    other_runs = number.source.startswith(SURVIVAL_FILES) and not any(shard.rows for shard in traced.shards)
    unit, stored = ("parameter sets", "means") if other_runs else ("replications", "runs")
    lines = [
        f"{number.name} = {number.text} {number.interval}".rstrip(),
        f"  {number.what}",
        f"  all digits      {full(number)}",
        f"  macro           \\{traced.macro}",
        f"  made from       {number.source}"
        if traced.cell is None
        else f"  stored in       {number.source} ({in_file})",
        f"  calculated by   {traced.function}",
        f"  based on        {number.runs} {unit}, study {number.study}, seed {number.seed}",
    ]
    lines += [f"  scenario        {digest}  {arm}" for arm, digest in traced.scenarios.items()]
    lines += [
        f"  {f'{shard.rows:>6} runs' if shard.rows else 'file':<16}{shard.name}  SHA-256 {shard.sha256}, "
        f"{shard.fault or 'checksum matches'}"
        for shard in traced.shards[:MOST_LISTED]
    ]
    if len(traced.shards) > MOST_LISTED:
        bad = sum(bool(shard.fault) for shard in traced.shards)
        lines.append(
            f"                  and {len(traced.shards) - MOST_LISTED} more files; {bad} damaged in total"
        )
    lines += [f"  origin          {traced.origin}"]
    if traced.reproducible:  # another model version's commands would give different runs
        lines += [f"  all runs again  {traced.sweep}"] if traced.sweep else []
        single = [command for command in number.replay if command.endswith(f"--replication {K}")]
        lines += [f"  one run again   {command}" for command in single]
    if traced.outdated:
        return [
            *lines,
            "  cannot be recalculated: this closed-form result needs the model version that made it",
        ]
    if traced.recalculated is None and any(shard.fault for shard in traced.shards):
        return [*lines, "  recalculation is not possible, because an input file is damaged"]
    if traced.recalculated is None:
        return [*lines, "  recalculation is not possible, because this release calculates no such number"]
    read, verdict = traced.function == READ, "equal" if traced.equal else "NOT EQUAL"
    if traced.equal and full(traced.recalculated) != full(traced.number):
        verdict = "equal, apart from the interval, whose method has been corrected since"
    again = "read again from the stored file" if read else f"calculated again from the stored {stored}"
    return [*lines, f"  {again}: {full(traced.recalculated)}: {verdict}"]


def _trace_paper(folder: Path, number: NamedEstimate) -> Traced:
    """Trace a number of the working paper to the results folders next to the paper's folder."""
    known, study = read_numbers(folder / JSON), number.study
    macro, command = macros(known)[number.name], number.replay[0] if number.replay else ""
    if study == EARLIER:  # these numbers have no results folder
        again = registry(count_verdicts(known)).get(number.name)
        made = f"Calculated by model version {SEMANTICS}."
        return Traced(number, macro, CALCULATIONS["paper"][study], None, (), {}, command, made, True, again)
    results = PaperResults(load_plan(), folder.absolute().parent, number.runs or None)
    stored = results.folder(study)
    if not stored.is_dir():
        raise BadInput("--report", str(folder), f"a paper next to its results folders ({stored} is missing)")
    provenance, swept = read_provenance(stored) or {}, study in results.plan.studies
    # An archive may leave runs out.
    entries = read_ledger(stored) if (stored / LEDGER).is_file() and (stored / RUNS).is_dir() else {}
    shards = _shards(stored, entries, sorted(name for name in entries if is_shard(name)))
    again = None
    if not any(shard.fault for shard in shards):
        again = registry(_study_numbers(results, study) if swept else other_numbers(results)).get(number.name)
    return Traced(
        number,
        macro,
        CALCULATIONS["paper"]["other"]
        if swept and not number.source.startswith(answers_file(study))
        else READ,
        _paper_cell(stored, number.source),
        shards,
        {},
        command,
        origin_of(provenance).made_by,
        origin_of(provenance).is_repeatable if provenance else True,
        again,
    )


def _study_numbers(results: PaperResults, name: str) -> Iterator[NamedEstimate]:
    """Recompute and yield all numbers that the paper takes from one study."""
    stored = read_studies(results, [name])[name]
    yield from study_numbers(stored, results)
    if name == "reliability":
        yield from closed_forms(stored, theory_beside(stored))


def _paper_cell(folder: Path, source: str) -> str | None:
    """Return the text of the CSV cell that a paper's number comes from, or None if there is no such cell."""
    try:
        selector = Selector.parse(source)
    except BadInput:
        return None
    unreported = selector.file.startswith(OWN) and not (folder / selector.file).is_file()
    return None if unreported else _cell(folder / REPORT, selector)
