"""Record finished shards in a results folder, and load its runs after verifying their checksums.

A results folder contains::

    study.toml        the study, fully resolved
    provenance.json   versions, commit, digest of the rules, seed, machine
    ledger            the checksum file, with one line per file: name, rows, SHA-256
    runs/*.parquet    one row per run, one file per shard
    failures/         tracebacks of failed runs
    effect.csv, figures/
    likely.json, ukraine-acts.parquet   posterior estimates, and the Ukraine-alone runs
    lease             the lock file, while a sweep is writing
    quarantine/       damaged files that `--resume` has replaced

A shard's checksum is recorded only after its file is complete, and readers ignore files without a checksum. Rows
contain nothing that could differ between two executions of a study. Changed line ends and system files do not count as
damage (see `experiments.storage.copied_files`).
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import batched
from pathlib import Path, PurePosixPath
from typing import TYPE_CHECKING, Any

from environment.errors import BadInput, CeasefireError
from experiments.design import pieces, round_bounds, shard_name
from experiments.plan import POINTS_FILE, PROVENANCE, STUDY_FILE
from experiments.running.progress import if_long
from experiments.running.shards import Receipt, read_shard
from experiments.storage.advice import Advice, advice_for
from experiments.storage.copied_files import contents, is_ignored, original_bytes
from experiments.storage.folder import (
    BESIDE,
    DIGEST,
    FAILURES,
    LEASE,
    LEDGER,
    RUNS,
    SHARD_FOLDERS,
    SUBFOLDERS,
    TABLES,
    LedgerEntry,
    Scan,
    append_entry,
    describe_damage,
    is_locked,
    is_ours,
    is_shard,
    read_ledger,
    read_provenance,
    run_file,
    scan_ledger,
    write_atomically,
)
from experiments.study import Study, stored_study

if TYPE_CHECKING:
    import pandas as pd
    import pyarrow as pa


JOINED = 32  # shards that are concatenated at a time while reading


def enter_shard(folder: Path, receipt: Receipt) -> None:
    """Store the failure log of a written shard, if it has one, and then record the shard's checksum."""
    if receipt.failures:
        name = failure_file(receipt.name)
        (folder / name).parent.mkdir(exist_ok=True)
        append_entry(folder, name, 0, write_atomically(folder, name, receipt.failures.encode()))
    append_entry(folder, run_file(receipt.name), receipt.rows, receipt.sha256)


def failure_file(shard: str) -> str:
    """Return the path of a shard's failure log, relative to the results folder."""
    return f"{FAILURES}/{shard}.txt"


def load(
    folder: str | Path,
    columns: Sequence[str] | None = None,
    shards: Collection[str] | None = None,
    categories: bool = False,
    within: str = RUNS,
) -> pd.DataFrame:
    """Load the runs of a results folder as a DataFrame with one row per run, in design order.

    Parameters
    ----------
    columns
        Columns to read; all by default. Others take no memory.
    shards
        Names of the shards to read; all by default.
    categories
        Whether to load strings as categoricals, which use much less memory.
    within
        The subfolder to read: ``runs``, or ``baselines`` for the runs of Ukraine alone.

    Raises
    ------
    BadInput
        If the folder is not a results folder, or no shard has a requested column.
    CeasefireError
        If a recorded shard is missing or does not match its checksum.
    """
    import pyarrow as pa

    tables = [  # a small shard by itself takes many times the memory of its rows
        pa.concat_tables(some, promote_options="permissive").combine_chunks()
        for some in batched(_tables(Path(folder), columns, shards, within), JOINED)
    ]
    if not tables:
        raise BadInput("folder", str(folder), "a results folder with at least one complete file of runs")
    table = pa.concat_tables(tables, promote_options="permissive")
    if "seed" in table.column_names:  # one type for every seed and shard format
        table = table.set_column(table.column_names.index("seed"), "seed", table["seed"].cast(pa.uint64()))
    del tables  # lets Arrow free each column as it is converted
    frame: pd.DataFrame = table.to_pandas(
        split_blocks=True, self_destruct=True, strings_to_categorical=categories
    )
    return frame


def _tables(
    folder: Path, columns: Sequence[str] | None, shards: Collection[str] | None, within: str
) -> Iterator[pa.Table]:
    names = None if shards is None else {run_file(shard) for shard in shards}
    entries = read_ledger(folder)
    for name in if_long(sorted(entries), "reading runs", "file"):
        if not name.startswith(within + "/") or (names is not None and name not in names):
            continue
        try:
            data = (folder / name).read_bytes()
        except OSError as error:
            raise CeasefireError(
                f"{folder / name}: this file of runs cannot be read ({error.strerror})"
            ) from None
        if hashlib.sha256(data).hexdigest() != entries[name]["sha256"]:
            raise CeasefireError(f"{folder / name}: its bytes do not match the recorded checksum")
        yield read_shard(data, columns, drop_unused=True).replace_schema_metadata(None)


# -- The manifest of a report inside a results folder: SHA-256 of each of its files, and of the runs it was made from.

REPORT, MANIFEST = "report", "manifest.json"
MARK = "ceasefire report"
NAME = re.compile(r"(?:(?:figures|tables)/)?\w[\w.-]*")
"""Matches the relative paths of a report's files. None of them can point outside the report."""


def results_digest(entries: Mapping[str, LedgerEntry]) -> str:
    """Return a SHA-256 digest that identifies a folder's study, provenance and runs."""
    lines = sorted(
        (name, entry["sha256"])
        for name, entry in entries.items()
        if is_shard(name) or name in ("study.toml", "provenance.json")
    )
    return hashlib.sha256(json.dumps(lines).encode()).hexdigest()


def manifest_text(files: Mapping[str, bytes], results: str) -> bytes:
    """Return the JSON content of a report's manifest.

    Parameters
    ----------
    files
        Every other file of the report, by name.
    results
        The `results_digest` of the runs that the report describes.
    """
    digests = {name: hashlib.sha256(files[name]).hexdigest() for name in sorted(files)}
    content = {"what": MARK, "results": results, "files": digests}
    return (json.dumps(content, indent=1) + "\n").encode()


def read_manifest(folder: Path) -> dict[str, Any] | None:
    """Return the manifest in a report's folder, or None if it is missing or invalid."""
    try:
        content = json.loads((folder / MANIFEST).read_bytes())
        files = content["files"]
        sound = content["what"] == MARK and isinstance(content["results"], str)
        sound = sound and all(NAME.fullmatch(name) and DIGEST.fullmatch(files[name]) for name in files)
    except (OSError, ValueError, KeyError, TypeError, AttributeError, RecursionError):
        return None
    return dict(content) if sound else None


def manifest_flaws(folder: Path, results: str) -> Iterator[tuple[str, str]]:
    """Compare a report with its manifest, and yield ``(file, problem)`` for each mismatch.

    Parameters
    ----------
    folder
        The report's folder.
    results
        The current `results_digest` of the results folder.
    """
    if folder.is_symlink() or not folder.is_dir():
        yield REPORT, "is not a folder"
        return
    manifest = read_manifest(folder)
    if manifest is None:
        yield f"{REPORT}/{MANIFEST}", "is missing or is not a valid report manifest"
        return
    if manifest["results"] != results:
        yield f"{REPORT}/{MANIFEST}", "describes different runs from those now stored"
    for name, digest in manifest["files"].items():
        flaw = _flaw(folder / name, digest)
        if flaw:
            yield f"{REPORT}/{name}", flaw
    for path in sorted(folder.rglob("*")):
        name = PurePosixPath(path.relative_to(folder)).as_posix()
        if any(map(is_ignored, (path, *map(folder.joinpath, PurePosixPath(name).parents[:-1])))):
            continue
        if (path.is_symlink() or not path.is_dir()) and name != MANIFEST and name not in manifest["files"]:
            yield f"{REPORT}/{name}", "is not in the report's manifest"


def _flaw(path: Path, digest: str) -> str | None:
    try:
        data = path.read_bytes()
    except FileNotFoundError:
        return "is missing"
    except OSError as error:
        return f"cannot be read ({error.strerror})"
    return "differs from the report's manifest" if original_bytes(path.name, data, digest) is None else None


# -- Checks a results folder against its checksums and its design; changes nothing -------------

EFFECT, TALKS, FIGURES = "effect.csv", "talks.csv", "figures"
FILES = {STUDY_FILE, PROVENANCE, *BESIDE, *(f"{name}.csv" for name in TABLES)}
KNOWN = {*SUBFOLDERS, LEDGER, LEASE, REPORT}
MOVE = "move it elsewhere"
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

    A folder is `finished` if its sweep has written every file, and `complete` if the required ones are also intact.
    """

    files: int = 0
    rows: int = 0
    faults: list[Fault] = field(default_factory=list)
    shards: int = 0
    expected: int | None = None
    complete: bool = False
    being_written: bool = False
    finished: bool = False


def folder_advice(folder: Path) -> Advice:
    """Return how a results folder can be repaired or finished."""
    return _advice(folder, scan_ledger(folder).entries if (folder / LEDGER).is_file() else {})


def _advice(folder: Path, entries: Mapping[str, LedgerEntry]) -> Advice:
    def is_unusable(name: str) -> bool:
        return (
            bool(describe_damage(folder, entries[name])) if name in entries else not (folder / name).is_file()
        )

    return advice_for(folder, set(filter(is_unusable, (STUDY_FILE, PROVENANCE))))


def inspect_folder(folder: Path) -> Report:
    """Check every file of a results folder and return a `Report`.

    Raises
    ------
    BadInput
        If the folder is not a results folder.
    """
    if not folder.is_dir() or not is_ours(folder):
        raise BadInput("DIR", str(folder), "a results folder (one written by ceasefire sweep or compare)")
    report = Report(being_written=is_locked(folder))
    scan = scan_ledger(folder) if (folder / LEDGER).is_file() else Scan()
    advice = _advice(folder, scan.entries)
    report.faults += [
        Fault(LEDGER, f"line {number} is damaged", advice.repair(LEDGER)) for number in scan.damaged
    ]
    if scan.torn and not report.being_written:
        report.faults.append(Fault(LEDGER, TORN, advice.repair(LEDGER)))
    names = if_long(sorted(scan.entries), "checking files", "file")
    intact = {name for name in names if _check_file(folder, scan.entries[name], report, advice)}
    _check_design(folder, scan.entries, intact, report, advice)
    _check_report(folder, scan.entries, report, advice)
    return report


def _check_report(folder: Path, entries: Mapping[str, LedgerEntry], report: Report, advice: Advice) -> None:
    """Check the folder's generated report, if there is one, against its manifest and the stored runs."""
    place = folder / REPORT
    if place.is_symlink() or place.is_file() or contents(place):
        again = f"move {place} elsewhere, then {advice.report(partial=not report.finished)}"
        report.faults += [
            Fault(name, what, again) for name, what in manifest_flaws(place, results_digest(entries))
        ]


def _check_file(folder: Path, entry: LedgerEntry, report: Report, advice: Advice) -> bool:
    name = entry["name"]
    fault = describe_damage(folder, entry)
    if fault is None and is_shard(name):
        fault = _unreadable(folder / name, entry["rows"])
    if fault:
        report.faults.append(Fault(name, fault, advice.repair(name)))
        return False
    report.files += 1
    report.rows += entry["rows"]
    return True


def _unreadable(path: Path, rows: int) -> str | None:
    """Describe why a shard is not valid Parquet with the expected number of rows; return None if it is."""
    import pyarrow as pa

    try:
        table = read_shard(path.read_bytes())
    except (pa.ArrowException, OSError) as error:
        return f"cannot be read as Parquet ({str(error).splitlines()[0][:100]})"
    return None if table.num_rows == rows else f"has {table.num_rows} rows, but {rows} were recorded"


def _check_design(
    folder: Path, entries: Mapping[str, LedgerEntry], intact: set[str], report: Report, advice: Advice
) -> None:
    """Compare a folder's files with its design, and add missing or unrelated files to the report."""
    origin = _read_origin(folder, entries)
    if origin is None and not report.being_written:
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
    report.faults += _unknown(folder, entries, designed, report.being_written, advice)
    report.shards = sum(is_shard(name) and (not origin or name in shards) for name in intact)
    if origin:
        _check_complete(set(entries), intact, origin[0], expected, report)


def _unknown(
    folder: Path, entries: Mapping[str, LedgerEntry], designed: set[str], being_written: bool, advice: Advice
) -> Iterator[Fault]:
    """Yield a problem for each file without a recorded checksum, except those that a running sweep is writing."""
    for path in contents(folder):
        name = path.name
        if name in SUBFOLDERS and (path.is_symlink() or not path.is_dir()):
            yield Fault(name, "is not a folder", MOVE)
        elif name in FILES and name not in entries and not being_written:
            yield Fault(name, "has no recorded checksum", advice.repair(LEDGER))
        elif name not in FILES and name not in KNOWN:
            yield Fault(name, "was not written by a sweep", MOVE)
    unknown_design = not designed  # then any shard may be the sweep's own
    for subfolder in (*SHARD_FOLDERS, FAILURES, FIGURES):
        place = folder / subfolder
        for path in () if place.is_symlink() else contents(place):
            name = f"{subfolder}/{path.name}"
            if name in entries or (being_written and (name in designed or subfolder == FIGURES)):
                continue
            yield Fault(
                name,
                "has no recorded checksum",
                advice.repair(LEDGER)
                if name in designed or (unknown_design and subfolder != FIGURES)
                else MOVE,
            )


def _check_complete(
    written: set[str], intact: set[str], study: Study, expected: list[set[str]], report: Report
) -> None:
    """Record in the report whether all required shards and tables have been written and are intact."""
    required = set().union(*expected)
    if study.precision is not None:
        required = _up_to_last(expected, intact)
    report.expected = len(required)
    required |= {EFFECT, TALKS} if study.kind == "talks" else {EFFECT}
    required |= {POINTS_FILE} if study.sample else set()
    report.finished, report.complete = required <= written, required <= intact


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
        }
