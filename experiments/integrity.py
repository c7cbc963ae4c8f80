"""Checks a results folder against its checksums and its design; changes nothing."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from environment.errors import BadInput, CeasefireError
from experiments.design import pieces, round_bounds, shard_name
from experiments.folder import FAILURES, RUNS, SUBFOLDERS, is_ours, read_provenance
from experiments.folder_lock import LEASE, is_locked
from experiments.ledger import BESIDE, LEDGER, TABLES, LedgerEntry, Scan, describe_damage, scan_ledger
from experiments.manifest import REPORT, manifest_flaws, results_digest
from experiments.plan import POINTS_FILE, PROVENANCE, STUDY_FILE
from experiments.progress import if_long
from experiments.shard_file import read_shard
from experiments.store import failure_file, run_file
from experiments.study import Study, stored_study

EFFECT, TALKS, FIGURES = "effect.csv", "talks.csv", "figures"
FILES = {STUDY_FILE, PROVENANCE, *BESIDE, *(f"{name}.csv" for name in TABLES)}
KNOWN = {*SUBFOLDERS, LEDGER, LEASE, REPORT}
UNKNOWN = {
    RUNS: "continue with --resume, which restores it or sets it aside",
    FAILURES: "continue with --resume, which restores it or sets it aside",
    FIGURES: "continue with --resume; if it is still unknown then, move it elsewhere",
}
AGAIN = "make it again with `ceasefire report`, and move elsewhere what is not of it"
RESUME = "continue with --resume, which restores it"


@dataclass(frozen=True)
class Fault:
    """One thing that is wrong: the file, what is wrong, what to do."""

    file: str
    what: str
    do: str


@dataclass
class Report:
    """What was found: files and rows that are whole, faults, shards there and shards in the design."""

    files: int = 0
    rows: int = 0
    faults: list[Fault] = field(default_factory=list)
    shards: int = 0
    expected: int | None = None
    complete: bool = False
    being_written: bool = False


def inspect_folder(folder: Path) -> Report:
    """Check every file of a results folder.

    Errors
    ------
    BadInput
        If the folder is not ours.
    """
    if not folder.is_dir() or not is_ours(folder):
        raise BadInput("DIR", str(folder), "a results folder (one with a ledger of ours)")
    report = Report(being_written=is_locked(folder))
    scan = scan_ledger(folder) if (folder / LEDGER).is_file() else Scan()
    report.faults += [
        Fault(
            LEDGER,
            f"line {number} is damaged",
            "continue with --resume, which restores the file that it named",
        )
        for number in scan.damaged
    ]
    if scan.torn and not report.being_written:
        report.faults.append(
            Fault(LEDGER, "its last line is cut short", "continue with --resume, which removes it")
        )
    names = if_long(sorted(scan.entries), "checking files", "file")
    intact = {name for name in names if _check_file(folder, scan.entries[name], report)}
    _check_design(folder, scan.entries, intact, report)
    _check_report(folder, scan.entries, report)
    return report


def _check_report(folder: Path, entries: Mapping[str, LedgerEntry], report: Report) -> None:
    """Hold the report, where one was made, against its own manifest and against the runs that are stored now."""
    if (folder / REPORT).exists() or (folder / REPORT).is_symlink():
        flaws = manifest_flaws(folder / REPORT, results_digest(entries))
        report.faults += [Fault(name, what, AGAIN) for name, what in flaws]


def _check_file(folder: Path, entry: LedgerEntry, report: Report) -> bool:
    name = entry["name"]
    fault = describe_damage(folder, entry)
    if fault is None and name.startswith(RUNS + "/"):
        fault = _unreadable(folder / name, entry["rows"])
    if fault:
        report.faults.append(Fault(name, fault, RESUME))
        return False
    report.files += 1
    report.rows += entry["rows"]
    return True


def _unreadable(path: Path, rows: int) -> str | None:
    """What is wrong inside a shard whose bytes are those that were written: pages, and number of rows."""
    import pyarrow as pa

    try:
        table = read_shard(path.read_bytes())
    except (pa.ArrowException, OSError) as error:
        return f"cannot be read as Parquet ({str(error).splitlines()[0][:100]})"
    return None if table.num_rows == rows else f"has {table.num_rows} rows, the ledger says {rows}"


def _check_design(folder: Path, entries: Mapping[str, LedgerEntry], intact: set[str], report: Report) -> None:
    """Compare the files with the design: which are missing, which do not belong."""
    origin = _read_origin(folder, entries)
    if origin is None and not report.being_written:
        report.faults += [
            Fault(name, "is missing, so the design is unknown", RESUME)
            for name in (STUDY_FILE, PROVENANCE)
            if name not in entries and not (folder / name).exists()
        ]
        if {STUDY_FILE, PROVENANCE} <= intact:
            report.faults.append(Fault(PROVENANCE, "does not say the design", RESUME))
    expected = list(_expected(*origin)) if origin else []
    shards: set[str] = set().union(*expected)
    designed = shards | {failure_file(Path(name).stem) for name in shards}
    if origin:
        report.faults += [
            Fault(name, "is not of this design", "continue with --resume, which sets it aside")
            for name in sorted(entries)
            if name.startswith((RUNS + "/", FAILURES + "/")) and name not in designed
        ]
    report.faults += _unknown(folder, entries, designed, report.being_written)
    report.shards = sum(name.startswith(RUNS + "/") and (not origin or name in shards) for name in intact)
    if origin:
        _check_complete(intact, origin[0], expected, report)


def _unknown(
    folder: Path, entries: Mapping[str, LedgerEntry], designed: set[str], being_written: bool
) -> Iterator[Fault]:
    """Files that are not in the ledger; while a sweep is writing, its own may not be in it yet."""
    for path in sorted(folder.iterdir()):
        name = path.name
        if name in SUBFOLDERS and (path.is_symlink() or not path.is_dir()):
            yield Fault(name, "is not a folder", "move it elsewhere")
        elif name in FILES and name not in entries and not being_written:
            yield Fault(name, "is not in the ledger", RESUME)
        elif name not in FILES and name not in KNOWN:
            yield Fault(name, "is not of a sweep", "move it elsewhere")
    for room in (RUNS, FAILURES, FIGURES):
        place = folder / room
        for path in sorted(place.iterdir()) if place.is_dir() and not place.is_symlink() else ():
            name = f"{room}/{path.name}"
            if name in entries or (being_written and (name in designed or room == FIGURES)):
                continue
            yield Fault(name, "is not in the ledger", RESUME if name in designed else UNKNOWN[room])


def _check_complete(intact: set[str], study: Study, expected: list[set[str]], report: Report) -> None:
    """Check that shards and effects are complete; if precision decides, up to the last round of each scenario."""
    required = set().union(*expected)
    if study.precision is not None:
        required = _up_to_last(expected, intact)
    report.expected = len(required)
    required |= {EFFECT, TALKS} if study.kind == "talks" else {EFFECT}
    required |= {POINTS_FILE} if study.sample else set()
    report.complete = required <= intact


def _up_to_last(expected: list[set[str]], intact: set[str]) -> set[str]:
    """The shards of every scenario up to the last round that it has, the first one at least."""
    files, going = set(expected[0]), set[str]()
    for names in reversed(expected[1:]):
        going |= {_scenario_of(name) for name in names & intact}
        files |= {name for name in names if _scenario_of(name) in going}
    return files


def _scenario_of(name: str) -> str:
    """What the names of a scenario's shards begin with."""
    return name.rpartition("-")[0]


def _read_origin(folder: Path, entries: Mapping[str, LedgerEntry]) -> tuple[Study, Mapping[str, Any]] | None:
    """Study and provenance of a folder, if both are whole."""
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
    """Names of the files of every round."""
    for bounds in round_bounds(study):
        yield {
            run_file(shard_name(group["group"], group["arm"], group.get("first", 0) + first))
            for group in provenance["scenarios"]
            for first, _ in pieces(*bounds)
        }
