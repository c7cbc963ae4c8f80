"""Check a results folder against its checksums and its design, without changing it."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path, PurePosixPath
from typing import Any

from environment.errors import BadInput, CeasefireError
from experiments.designs.design import pieces, round_bounds, runs_of_arm
from experiments.designs.study import Study, stored_study
from experiments.designs.study_model import NO_BASELINE
from experiments.running.plan import POINTS_FILE, PROVENANCE, STUDY_FILE
from experiments.running.progress import if_long
from experiments.running.shards import read_shard
from experiments.storage.advice import REPEAT, RESTORE, Advice, advice_for
from experiments.storage.checksums import LedgerEntry, Scan, describe_damage, scan_ledger
from experiments.storage.copied_files import contents
from experiments.storage.folder import has_search, is_design, is_ours, read_provenance
from experiments.storage.layout import (
    ANSWER_FILES,
    CHANGED,
    FAILURES,
    FINISHED_COPY,
    LEDGER,
    NAME,
    RECORDS,
    SEARCH,
    SHARD_FOLDERS,
    SUBFOLDERS,
    VARIED_FOLDERS,
    is_safe,
    is_shard,
    run_file,
    shard_name,
)
from experiments.storage.lock import LEASE, is_locked
from experiments.storage.manifest import REPORT, UNLISTED, manifest_flaws
from experiments.storage.report_basis import describes
from experiments.storage.store import failure_file

FIGURES = "figures"
FILES = {*RECORDS, *ANSWER_FILES}
OWN_ENTRIES = {*SUBFOLDERS, LEDGER, LEASE, REPORT}
MOVE = "move it elsewhere"
UNRECORDED = "has no recorded checksum"
TORN = "its last line is cut short"


@dataclass(frozen=True)
class Fault:
    """A problem in a results folder: the file, what is wrong with it, and how to repair it."""

    file: str
    what: str
    do: str


@dataclass
class Report:
    """The result of checking a folder: counts of intact files, rows and shards, and the problems found.

    A folder is `finished` if its sweep has ended, and `complete` if the runs are also intact.
    `unchecked` names the further files that have no checksum or an unsafe name. They are not faults.
    """

    files: int = 0
    rows: int = 0
    faults: list[Fault] = field(default_factory=list)
    shards: int = 0
    expected: int | None = None
    complete: bool = False
    being_written: bool = False
    finished: bool = False
    unchecked: list[str] = field(default_factory=list)


def folder_advice(folder: Path) -> Advice:
    """Return how a results folder can be repaired or finished."""
    return _advice(folder, scan_ledger(folder).entries if (folder / LEDGER).is_file() else {})


def _advice(folder: Path, entries: Mapping[str, LedgerEntry]) -> Advice:
    def is_unusable(name: str) -> bool:
        return (
            bool(describe_damage(folder, entries[name])) if name in entries else not (folder / name).is_file()
        )

    return advice_for(folder, set(filter(is_unusable, (STUDY_FILE, PROVENANCE))))


def folder_error(folder: Path, allowed: str) -> BadInput:
    """Return the error for a results folder that cannot be opened, which Python calls ``folder`` and commands DIR."""
    error = BadInput("folder", str(folder), allowed)
    error.for_command = BadInput("DIR", str(folder), allowed)
    return error


def inspect_folder(folder: Path, *, further: bool = True) -> Report:
    """Check the files of a results folder, and return a `Report`.

    If `further` is false, files that no reader needs are skipped, and the columns of intact shards are not decoded.

    Raises
    ------
    BadInput
        If the folder is not a results folder.
    """
    if not folder.is_dir() or not is_ours(folder):
        raise folder_error(folder, "a results folder (one written by ceasefire sweep or compare)")
    report = Report(being_written=is_locked(folder) or is_locked(folder / SEARCH))
    scan = scan_ledger(folder) if (folder / LEDGER).is_file() else Scan()
    advice = _advice(folder, scan.entries)
    report.faults += [
        Fault(LEDGER, f"line {number} is damaged", advice.repair(LEDGER)) for number in scan.damaged
    ]
    if scan.torn and not report.being_written:
        report.faults.append(Fault(LEDGER, TORN, advice.repair(LEDGER)))
    names = if_long(sorted(scan.entries), "checking files", "file")
    intact = {
        name for name in names if _check_file(folder, scan.entries[name], report, advice, decodes=further)
    }
    _check_design(folder, scan, intact, report, advice)
    if further:
        _check_report(folder, scan.entries, report, advice)
        _check_further(folder, scan.further, report)
    if further and has_search(folder):
        _check_search(folder, report)
    elif further and is_design(folder):
        lost = "is missing or has lost its checksums, so the design's limit and choice are unknown"
        report.faults.append(Fault(f"{SEARCH}/", lost, f"{RESTORE.format(f'{SEARCH}/')}, or {REPEAT}"))
    return report


def _check_search(folder: Path, report: Report) -> None:
    """Check the files that the search of a design has recorded."""
    scan = scan_ledger(folder / SEARCH)
    report.unchecked.remove(SEARCH)
    report.faults += [Fault(f"{SEARCH}/{LEDGER}", f"line {line} is damaged", REPEAT) for line in scan.damaged]
    for name, entry in scan.further.items():
        if not is_safe(folder / SEARCH, name):
            report.unchecked.append(f"{SEARCH}/{name}")
        elif fault := describe_damage(folder / SEARCH, entry):
            report.faults.append(Fault(f"{SEARCH}/{name}", fault, REPEAT))
        else:
            report.files += 1


def _check_further(folder: Path, entries: Mapping[str, LedgerEntry], report: Report) -> None:
    """Check the listed files that this release does not write. A file with an unsafe name is never opened."""
    listed = {*entries, *(str(parent) for name in entries for parent in PurePosixPath(name).parents)}
    report.unchecked = [name for name in report.unchecked if name not in listed]
    for name, entry in entries.items():
        if not is_safe(folder, name):
            report.unchecked.append(name)
        elif fault := describe_damage(folder, entry):
            do = f"{RESTORE.format(name)} if you need it; this release does not use it"
            report.faults.append(Fault(name, fault, do))
        else:
            report.files += 1


def is_finished(folder: Path) -> bool:
    """Return whether a path is a results folder whose sweep has ended, without checking its files."""
    return (folder / LEDGER).is_file() and _has_mark(scan_ledger(folder))


def _has_mark(scan: Scan) -> bool:
    """Return whether a folder is marked as finished. The mark of release 1 was its table of effects."""
    return scan.is_marked_finished or "effect.csv" in scan.entries


def has_changes(folder: Path) -> bool:
    """Return whether a results folder also holds the runs of a what-if."""
    return is_inner_folder(folder / CHANGED)


def is_inner_folder(place: Path) -> bool:
    """Return whether a path within a results folder is a results folder of its own."""
    return place.is_dir() and not place.is_symlink() and is_ours(place)


def inspect_with_changes(folder: Path) -> Report:
    """Check a results folder together with the runs of its what-if, if it has one; see `inspect_folder`."""
    report = inspect_folder(folder)
    for name in (CHANGED, *(f"{CHANGED}/{step}" for step in VARIED_FOLDERS)):
        if not (has_changes(folder) and is_inner_folder(folder / name)):
            continue
        inner = inspect_folder(folder / name)
        report.files += inner.files
        report.rows += inner.rows
        report.shards += inner.shards
        report.expected = report.expected and report.expected + (inner.expected or inner.shards)
        report.complete &= inner.complete
        report.faults += [replace(fault, file=f"{name}/{fault.file}") for fault in inner.faults]
        report.unchecked += [f"{name}/{file}" for file in inner.unchecked]
        if not inner.finished:
            report.faults.append(Fault(name, "is incomplete", folder_advice(folder / name).finish()))
    return report


def shards_digest(folder: Path) -> str:
    """Return a digest of a folder's runs and those of its what-if, which does not depend on the question asked."""
    checksums: list[str] = []
    for place in (folder, folder / CHANGED):
        if (place / LEDGER).is_file():
            entries = scan_ledger(place).entries
            checksums += [entries[name]["sha256"] for name in sorted(entries) if is_shard(name)]
    return hashlib.sha256(" ".join(checksums).encode()).hexdigest()


def _check_report(folder: Path, entries: Mapping[str, LedgerEntry], report: Report, advice: Advice) -> None:
    """Check the folder's generated report, if there is one, against its manifest and the stored runs."""
    place = folder / REPORT
    if place.is_symlink() or place.is_file() or contents(place):
        again = f"move {place} elsewhere, then {advice.report(partial=not report.finished)}"
        states = {folder: entries}
        if (folder / FINISHED_COPY / LEDGER).is_file():
            states[folder / FINISHED_COPY] = scan_ledger(folder / FINISHED_COPY).entries

        def is_current(manifest: Mapping[str, Any]) -> bool:
            return any(describes(manifest, *state) for state in states.items())

        for name, what in manifest_flaws(place, is_current):
            if what == UNLISTED:
                report.unchecked.append(name)
            else:
                report.faults.append(Fault(name, what, again))


def _check_file(folder: Path, entry: LedgerEntry, report: Report, advice: Advice, decodes: bool) -> bool:
    name = entry["name"]
    fault = describe_damage(folder, entry)
    if fault is None and is_shard(name):
        fault = _unreadable(folder / name, entry["rows"], decodes)
    if fault:
        report.faults.append(Fault(name, fault, advice.repair(name)))
        return False
    report.files += 1
    report.rows += entry["rows"]
    return True


def _unreadable(path: Path, rows: int, decodes: bool) -> str | None:
    """Describe why a shard is not valid Parquet with the expected number of rows; return None if it is."""
    import pyarrow as pa

    try:
        table = read_shard(path.read_bytes(), None if decodes else ())
    except (pa.ArrowException, OSError) as error:
        return f"cannot be read as Parquet ({str(error).splitlines()[0][:100]})"
    return None if table.num_rows == rows else f"has {table.num_rows} rows, but {rows} were recorded"


def _check_design(folder: Path, scan: Scan, intact: set[str], report: Report, advice: Advice) -> None:
    """Compare a folder's files with its design, and add missing or unrelated files to the report."""
    entries = scan.entries
    origin = _read_origin(folder, entries)
    is_searching = has_search(folder) and not entries
    if origin is None and not (report.being_written or is_searching):
        report.faults += [
            Fault(name, "is missing, so the design is unknown", advice.repair(name))
            for name in (STUDY_FILE, PROVENANCE)
            if name not in entries and not (folder / name).exists()
        ]
        if {STUDY_FILE, PROVENANCE} <= intact:
            report.faults.append(
                Fault(PROVENANCE, "does not describe a valid design", advice.repair(PROVENANCE))
            )
    expected = list(_expected(*origin)) if origin else []
    shards: set[str] = set().union(*expected)
    designed = shards | {failure_file(Path(name).stem) for name in shards}
    if origin:
        report.faults += [
            Fault(name, "does not belong to this study's design", advice.repair(LEDGER))
            for name in sorted(entries)
            if (is_shard(name) or name.startswith(FAILURES + "/")) and name not in designed
        ]
    _check_unlisted(folder, entries, designed, report, advice)
    report.shards = sum(is_shard(name) and (not origin or name in shards) for name in intact)
    if origin:
        _check_complete(scan, intact, origin[0], expected, report)


def _check_unlisted(
    folder: Path, entries: Mapping[str, LedgerEntry], designed: set[str], report: Report, advice: Advice
) -> None:
    """Report each file without a recorded checksum, except those that a running sweep is writing."""
    for path in contents(folder):
        name = path.name
        if name in SUBFOLDERS and (path.is_symlink() or not path.is_dir()):
            report.faults.append(Fault(name, "is not a folder", MOVE))
        elif name in FILES and name not in entries and not report.being_written:
            report.faults.append(Fault(name, UNRECORDED, advice.repair(LEDGER)))
        elif (
            name not in {*FILES, *OWN_ENTRIES}
            and name not in entries
            and not (name in (CHANGED, *VARIED_FOLDERS) and is_inner_folder(path))
        ):
            report.unchecked.append(name)
    unknown_design = not designed  # then any shard may be the sweep's own
    for subfolder in (*SHARD_FOLDERS, FAILURES, FIGURES):
        place = folder / subfolder
        for path in () if place.is_symlink() else contents(place):
            name = f"{subfolder}/{path.name}"
            if name in entries or (report.being_written and (name in designed or subfolder == FIGURES)):
                continue
            if subfolder == FIGURES or not NAME.fullmatch(name):
                report.unchecked.append(name)
            else:
                do = advice.repair(LEDGER) if name in designed or unknown_design else MOVE
                report.faults.append(Fault(name, UNRECORDED, do))


def _check_complete(
    scan: Scan, intact: set[str], study: Study, expected: list[set[str]], report: Report
) -> None:
    """Record in the report whether the sweep has ended, and whether its runs are intact."""
    required = set().union(*expected)
    if study.precision is not None:
        required = _up_to_last(expected, intact)
    report.expected = len(required)
    required |= {POINTS_FILE} if study.sample else set()
    has_ended = _has_mark(scan) or study.comparison == NO_BASELINE  # a step of a what-if has only runs
    report.finished = has_ended and required <= scan.entries.keys()
    report.complete = report.finished and required <= intact


def _up_to_last(expected: list[set[str]], intact: set[str]) -> set[str]:
    """Return the shards required by a sweep that stops early: each scenario's, up to its last stored round."""
    files, going = set(expected[0]), set[str]()
    for names in reversed(expected[1:]):
        going |= {_scenario_of(name) for name in names & intact}
        files |= {name for name in names if _scenario_of(name) in going}
    return files


def _scenario_of(name: str) -> str:
    """Return the prefix of a shard's file name that identifies its scenario."""
    return name.rpartition("-")[0]


def _read_origin(folder: Path, entries: Mapping[str, LedgerEntry]) -> tuple[Study, Mapping[str, Any]] | None:
    """Return the study and provenance of a folder, or None unless both are intact."""
    if not {STUDY_FILE, PROVENANCE} <= entries.keys():
        return None
    if any(describe_damage(folder, entries[name]) for name in (STUDY_FILE, PROVENANCE)):
        return None
    try:
        study = stored_study(folder)
    except CeasefireError:
        return None
    provenance = read_provenance(folder)
    return (study, provenance) if provenance else None


def _expected(study: Study, provenance: Mapping[str, Any]) -> Iterator[set[str]]:
    """Yield the set of shard file names for each round of a sweep."""
    for bounds in round_bounds(study):
        yield {
            run_file(shard_name(group["group"], group["arm"], group.get("first", 0) + first))
            for group in provenance["scenarios"]
            for first, _ in pieces(*bounds)
            if first < runs_of_arm(study, group["arm"])
        }
