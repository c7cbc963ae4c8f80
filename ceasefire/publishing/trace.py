"""Trace a number in a report or paper to its stored runs, verify their checksums and recalculate it."""

from __future__ import annotations

import csv
import math
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path, PurePosixPath
from typing import Any

import numpy as np

from analysis.storage.results_folder import ResultsFolder, open_unchecked
from analysis.wording.named_numbers import (
    ENDINGS,
    JSON,
    NamedEstimate,
    Selector,
    macros,
    read_numbers,
    registry,
)
from ceasefire.documents.replay import K, replay_commands
from ceasefire.documents.report.earlier_names import SAME_VALUE, successor
from ceasefire.documents.report.number_names import LINE, TABLES
from ceasefire.documents.report.sections import folder_result, sections_of
from ceasefire.publishing.paper.archive import files_of_paper
from ceasefire.publishing.paper.earlier_results import EARLIER, count_verdicts
from ceasefire.publishing.paper.measured_numbers import FROM_RUNS
from ceasefire.publishing.paper.paper_numbers import closed_forms, study_numbers
from ceasefire.publishing.paper.plan import PaperResults, load_plan
from ceasefire.publishing.paper.questions import answers_file
from ceasefire.publishing.paper.table_numbers import other_numbers
from ceasefire.publishing.paper.working_paper import read_studies, theory_beside
from environment.errors import BadInput, nearest
from environment.support.file_limits import limited
from environment.support.formatting import BRACKETS, exact, fixed
from experiments.storage.checksums import LedgerEntry, describe_damage, read_ledger
from experiments.storage.finished_copy import finished_state
from experiments.storage.folder import read_provenance
from experiments.storage.integrity import is_inner_folder
from experiments.storage.layout import (
    CHANGED,
    EXPLANATION,
    LEDGER,
    QUARANTINE,
    RUNS,
    VARIED_FOLDERS,
    is_shard,
)
from experiments.storage.manifest import REPORT
from experiments.storage.old_formats import origin_of
from experiments.versioning.identity import SEMANTICS

CALCULATIONS = {
    "report": "the estimators of analysis.estimation, as for the answer that the results print",
    "brief": "analysis.estimation.quantity_estimates: a ratio of means over runs, or a paired difference of two",
    "paper": "publishing.paper.paper_numbers.study_numbers: a mean or a paired difference over the stored runs",
    EARLIER: "publishing.paper.earlier_results: a count of the earlier model version's findings",
}
"""How a number is calculated, by its document."""
READ = "read from the stored file that another command wrote"
MOST_LISTED = 20
PAPER = "paper"
"""The name of the subfolder in which the working paper is built, next to its results."""
BRIEFING_TABLE = f"{TABLES}brief.csv"
ROUNDED = re.compile(r"\+?(-?\d+(?:\.(\d{1,9}))?)(%?)")
"""Matches a number as an exhibit prints it, with its decimals and any per cent sign."""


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
    shards
        The run files behind the number.
    sweep
        The command that repeats all runs, or empty for runs of another model version.
    origin
        A sentence that names the model version that made the runs.
    reproducible
        Whether the installed model version reproduces the runs.
    recalculated
        The number computed from the stored runs, or None if that was impossible.
    is_earlier
        Whether the number is from a report of an earlier release. It is then `recalculated` under its new name.
    """

    number: NamedEstimate
    macro: str
    function: str
    cell: str | None
    shards: tuple[TracedShard, ...]
    sweep: str
    origin: str
    reproducible: bool
    recalculated: NamedEstimate | None
    is_earlier: bool = False

    @property
    def equal(self) -> bool:
        """Whether the recalculated value and interval equal the reported ones in every stored digit.

        Only the value counts for an earlier release's report or model, whose intervals may be of another kind.
        """
        again = self.recalculated
        if again is None:
            return False
        if self.is_earlier:
            return math.isclose(self.number.value, again.value, rel_tol=SAME_VALUE)
        if not self.reproducible:
            return np.array_equal(self.number.value, again.value, equal_nan=True)
        one, other = ((each.value, each.low, each.high) for each in (self.number, again))
        return np.array_equal(one, other, equal_nan=True)

    @property
    def in_file(self) -> bool:
        """Whether the number's source CSV file contains the reported value."""
        number = self.number.shown if f": {LINE}=" in self.number.source else self.number
        try:
            return self.cell is not None and math.isclose(float(self.cell), number.value, rel_tol=SAME_VALUE)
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
    return [
        number for number in numbers.values() if text in _printed_forms(number) or _rounds_to(number, text)
    ]


def _rounds_to(number: NamedEstimate, text: str) -> bool:
    """Return whether a number gives `text` if it has as many decimals. Exhibits choose these by their context."""
    typed = ROUNDED.fullmatch(text.replace("\N{MINUS SIGN}", "-"))
    if not typed or (typed[3] and not number.in_percent):
        return False
    return fixed(number.shown.value, len(typed[2] or "")) == typed[1]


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
    if folder.name == QUARANTINE:  # a report that a later one has replaced
        folder = folder.parent
    if not (folder / "ledger").is_file():
        allowed = f"a report inside its results folder (the parent of {report} contains no runs)"
        raise BadInput("--report", str(report), allowed)
    stored, selector = open_unchecked(finished_state(folder)), Selector.parse(number.source)
    shards = tuple(_runs_behind(stored))
    is_briefing = selector.file == BRIEFING_TABLE
    is_earlier = not (is_briefing or LINE in dict(selector.row))
    is_intact = not any(shard.fault for shard in shards)
    origin = origin_of(stored.provenance)
    return Traced(
        number=number,
        macro=macros(read_numbers(report / JSON))[number.name],
        function=CALCULATIONS["brief" if is_briefing else "report"],
        cell=_cell(report, selector),
        shards=shards,
        sweep=replay_commands(stored).sweep if is_briefing or is_earlier else next(iter(number.replay), ""),
        origin=origin.made_by,
        reproducible=origin.is_repeatable,
        recalculated=_recalculate(stored, number, selector, is_earlier) if is_intact else None,
        is_earlier=is_earlier,
    )


def _shards(
    folder: Path, entries: Mapping[str, LedgerEntry], names: Iterable[str]
) -> tuple[TracedShard, ...]:
    """Check the named run files against their recorded checksums, and return the result for each."""
    shards = (entries[name] for name in names)
    return tuple(
        TracedShard(e["name"], e["sha256"], e["rows"], describe_damage(folder, e) or "") for e in shards
    )


def _runs_behind(stored: ResultsFolder) -> Iterator[TracedShard]:
    """Yield the checked run files of a folder, and those of its what-if."""
    names = sorted(name for name in stored.entries if is_shard(name) or name == EXPLANATION)
    yield from _shards(stored.folder, stored.entries, names)
    for inner in (CHANGED, *(f"{CHANGED}/{step}" for step in VARIED_FOLDERS)):
        if is_inner_folder(stored.folder / inner):
            entries = read_ledger(stored.folder / inner)
            for shard in _shards(stored.folder / inner, entries, sorted(filter(is_shard, entries))):
                yield replace(shard, name=f"{inner}/{shard.name}")


def _recalculate(
    stored: ResultsFolder, number: NamedEstimate, selector: Selector, is_earlier: bool
) -> NamedEstimate | None:
    """Recompute a reported number from the stored runs, or return None if they give no such number."""
    if selector.file == BRIEFING_TABLE:
        from ceasefire.documents.briefing.measurements import recalculated

        return recalculated(stored, number)
    sections = sections_of(folder_result(stored))
    if is_earlier:
        return successor(number, (each for section in sections for each in section.numbers(stored.study)))
    for section in sections:
        if section.name == PurePosixPath(selector.file).stem:
            return next((each for each in section.numbers(stored.study) if each.name == number.name), None)
    return None


def _cell(report: Path, selector: Selector) -> str:
    """Return the text of the CSV cell that a selector identifies, or an empty string if it cannot be read."""
    inside = selector.file.startswith(REPORT + "/")
    path = report / selector.file.removeprefix(REPORT + "/") if inside else report.parent / selector.file
    try:
        with limited(path).open(newline="", encoding="utf-8-sig") as file:
            return selector.find({**row, LINE: str(line)} for line, row in enumerate(csv.DictReader(file), 2))
    except (OSError, ValueError, BadInput):
        return ""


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
        "new_name": recalculated.name if recalculated and traced.is_earlier else None,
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
    lines = [
        f"{number.name} = {number.text} {number.interval}".rstrip(),
        f"  {number.what}",
        f"  all digits      {full(number)}",
        f"  macro           \\{traced.macro}",
        f"  made from       {number.source}"
        if traced.cell is None
        else f"  stored in       {number.source} ({in_file})",
        f"  calculated by   {traced.function}",
        f"  based on        {number.runs} replications, study {number.study}, seed {number.seed}",
    ]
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
    if traced.recalculated is None and any(shard.fault for shard in traced.shards):
        return [*lines, "  recalculation is not possible, because an input file is damaged"]
    if traced.is_earlier:
        return [*lines, *_renaming(traced.recalculated)]
    if traced.recalculated is None:
        return [*lines, "  recalculation is not possible, because this release calculates no such number"]
    read, verdict = traced.function == READ, "equal" if traced.equal else "NOT EQUAL"
    if traced.equal and full(traced.recalculated) != full(traced.number):
        verdict = "equal, apart from the interval, whose method has been corrected since"
    again = "read again from the stored file" if read else "calculated again from the stored runs"
    return [*lines, f"  {again}: {full(traced.recalculated)}: {verdict}"]


def _renaming(now: NamedEstimate | None) -> list[str]:
    """Return the lines on what has become of a number in a report of an earlier release."""
    lines = ["  this report is from an earlier release, which named numbers differently; its runs are intact"]
    if now is None:
        return [*lines, "  not calculated again, because a new report names no such number"]
    return [
        *lines,
        f"  new name        {now.name}",
        f"  calculated again from the stored runs: {full(now)}: equal",
    ]


def _trace_paper(folder: Path, number: NamedEstimate) -> Traced:
    """Trace a number of the working paper to the results folders next to the paper's folder."""
    known, study = read_numbers(folder / JSON), number.study
    macro, command = macros(known)[number.name], number.replay[0] if number.replay else ""
    if study == EARLIER:  # these numbers have no results folder
        again = registry(count_verdicts(known)).get(number.name)
        made = f"Calculated by model version {SEMANTICS}."
        return Traced(number, macro, CALCULATIONS[EARLIER], None, (), command, made, True, again)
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
        CALCULATIONS["paper"] if swept and not number.source.startswith(answers_file(study)) else READ,
        _paper_cell(stored, number.source),
        shards,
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
    return None if selector.file == FROM_RUNS else _cell(folder / REPORT, selector)
