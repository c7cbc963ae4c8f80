"""Reading and checking a results folder: what is in it can be trusted, or it is not read.

    study.toml        the study, fully resolved
    provenance.json   versions, commit, digest of the rules, seed, machine
    ledger            one checked line a file: name, rows, SHA-256
    runs/*.parquet    one row a run, one file a shard
    failures/         tracebacks of failed runs
    effect.csv, figures/
    likely.json, ukraine-acts.parquet   draws of the posterior, and the same cease-fires without partners
    lease             while a sweep writes: its process
    quarantine/       damaged files that `--resume` has replaced

A shard is written under a temporary name, flushed and renamed into place, and only then entered
in the ledger by the one coordinator; a reader goes by the ledger. Rows hold nothing that could differ
between two runs of the same study. Changed line ends and system files are not damage (`experiments.storage.copied_files`).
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


JOINED = 32  # shards that become one table as they are read


def enter_shard(folder: Path, receipt: Receipt) -> None:
    """Enter a shard that is stored in the ledger, and its tracebacks before it."""
    if receipt.failures:
        name = failure_file(receipt.name)
        (folder / name).parent.mkdir(exist_ok=True)
        append_entry(folder, name, 0, write_atomically(folder, name, receipt.failures.encode()))
    append_entry(folder, run_file(receipt.name), receipt.rows, receipt.sha256)


def failure_file(shard: str) -> str:
    """The file with the tracebacks of a shard, as the ledger names it."""
    return f"{FAILURES}/{shard}.txt"


def load(
    folder: str | Path,
    columns: Sequence[str] | None = None,
    shards: Collection[str] | None = None,
    categories: bool = False,
    within: str = RUNS,
) -> pd.DataFrame:
    """All runs of a results folder, one row a run, in the order of the design.

    Parameters
    ----------
    columns
        Columns to read; all by default. Others take no memory.
    shards
        Names of the shards to read; all by default.
    categories
        Whether texts come as categories, which take a fraction of the memory.
    within
        The subfolder to read: ``runs``, or ``baselines`` for the runs of Ukraine alone.

    Raises
    ------
    BadInput
        If the folder is not a results folder, or no shard has a requested column.
    CeasefireError
        If a file that the ledger names is missing or is not what was written.
    """
    import pyarrow as pa

    tables = [  # a small shard by itself takes many times the memory of its rows
        pa.concat_tables(some, promote_options="permissive").combine_chunks()
        for some in batched(_tables(Path(folder), columns, shards, within), JOINED)
    ]
    if not tables:
        raise BadInput("folder", str(folder), "a results folder with at least one whole shard")
    table = pa.concat_tables(tables, promote_options="permissive")
    if "seed" in table.column_names:  # one type for every seed and shard format
        table = table.set_column(table.column_names.index("seed"), "seed", table["seed"].cast(pa.uint64()))
    del tables  # what is turned into a frame is let go of, column by column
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
                f"{folder / name}: in the ledger, but cannot be read ({error.strerror})"
            ) from None
        if hashlib.sha256(data).hexdigest() != entries[name]["sha256"]:
            raise CeasefireError(f"{folder / name}: its bytes are not those in the ledger")
        yield read_shard(data, columns, drop_unused=True).replace_schema_metadata(None)


# -- The manifest of a report inside a results folder: SHA-256 of each of its files, and of the runs it was made from.

REPORT, MANIFEST = "report", "manifest.json"
MARK = "ceasefire report"
NAME = re.compile(r"(?:(?:figures|tables)/)?\w[\w.-]*")
"""Names of the files of a report: relative, and none leads out of it."""


def results_digest(entries: Mapping[str, LedgerEntry]) -> str:
    """SHA-256 over the ledger's entries for the study and its runs, which identifies these runs."""
    lines = sorted(
        (name, entry["sha256"])
        for name, entry in entries.items()
        if is_shard(name) or name in ("study.toml", "provenance.json")
    )
    return hashlib.sha256(json.dumps(lines).encode()).hexdigest()


def manifest_text(files: Mapping[str, bytes], results: str) -> bytes:
    """The text of a manifest.

    Parameters
    ----------
    files
        Every other file of the report, by name.
    results
        As `results_digest` gives it.
    """
    digests = {name: hashlib.sha256(files[name]).hexdigest() for name in sorted(files)}
    content = {"what": MARK, "results": results, "files": digests}
    return (json.dumps(content, indent=1) + "\n").encode()


def read_manifest(folder: Path) -> dict[str, Any] | None:
    """A manifest, if the folder has one that `ceasefire report` wrote; else None."""
    try:
        content = json.loads((folder / MANIFEST).read_bytes())
        files = content["files"]
        sound = content["what"] == MARK and isinstance(content["results"], str)
        sound = sound and all(NAME.fullmatch(name) and DIGEST.fullmatch(files[name]) for name in files)
    except (OSError, ValueError, KeyError, TypeError, AttributeError, RecursionError):
        return None
    return dict(content) if sound else None


def manifest_flaws(folder: Path, results: str) -> Iterator[tuple[str, str]]:
    """What is wrong with a report, as (file, what); nothing where it is whole.

    Parameters
    ----------
    folder
        Of the report.
    results
        As `results_digest` gives it for the results folder now.
    """
    if folder.is_symlink() or not folder.is_dir():
        yield REPORT, "is not a folder"
        return
    manifest = read_manifest(folder)
    if manifest is None:
        yield f"{REPORT}/{MANIFEST}", "is missing, or is not one of a report"
        return
    if manifest["results"] != results:
        yield f"{REPORT}/{MANIFEST}", "was made from other runs than are stored now"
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
    """One thing that is wrong: the file, what is wrong, what to do."""

    file: str
    what: str
    do: str


@dataclass
class Report:
    """What was found: files and rows that are whole, faults, shards there and shards in the design.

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
    """Check every file of a results folder.

    Raises
    ------
    BadInput
        If the folder is not ours.
    """
    if not folder.is_dir() or not is_ours(folder):
        raise BadInput("DIR", str(folder), "a results folder (one with a ledger of ours)")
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
    """Hold the report, where one was made, against its own manifest and against the runs that are stored now."""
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
    """What is wrong inside a shard whose bytes are those that were written: pages, and number of rows."""
    import pyarrow as pa

    try:
        table = read_shard(path.read_bytes())
    except (pa.ArrowException, OSError) as error:
        return f"cannot be read as Parquet ({str(error).splitlines()[0][:100]})"
    return None if table.num_rows == rows else f"has {table.num_rows} rows, the ledger says {rows}"


def _check_design(
    folder: Path, entries: Mapping[str, LedgerEntry], intact: set[str], report: Report, advice: Advice
) -> None:
    """Compare the files with the design: which are missing, which do not belong."""
    origin = _read_origin(folder, entries)
    if origin is None and not report.being_written:
        report.faults += [
            Fault(name, "is missing, so the design is unknown", advice.repair(name))
            for name in (STUDY_FILE, PROVENANCE)
            if name not in entries and not (folder / name).exists()
        ]
        if {STUDY_FILE, PROVENANCE} <= intact:
            report.faults.append(Fault(PROVENANCE, "does not say the design", advice.repair(PROVENANCE)))
    expected = list(_expected(*origin)) if origin else []
    shards: set[str] = set().union(*expected)
    designed = shards | {failure_file(Path(name).stem) for name in shards}
    if origin:
        report.faults += [
            Fault(name, "is not of this design", advice.repair(LEDGER))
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
    """Files that are not in the ledger; while a sweep is writing, its own may not be in it yet."""
    for path in contents(folder):
        name = path.name
        if name in SUBFOLDERS and (path.is_symlink() or not path.is_dir()):
            yield Fault(name, "is not a folder", MOVE)
        elif name in FILES and name not in entries and not being_written:
            yield Fault(name, "is not in the ledger", advice.repair(LEDGER))
        elif name not in FILES and name not in KNOWN:
            yield Fault(name, "is not of a sweep", MOVE)
    unknown_design = not designed  # then any shard may be the sweep's own
    for room in (*SHARD_FOLDERS, FAILURES, FIGURES):
        place = folder / room
        for path in () if place.is_symlink() else contents(place):
            name = f"{room}/{path.name}"
            if name in entries or (being_written and (name in designed or room == FIGURES)):
                continue
            yield Fault(
                name,
                "is not in the ledger",
                advice.repair(LEDGER) if name in designed or (unknown_design and room != FIGURES) else MOVE,
            )


def _check_complete(
    written: set[str], intact: set[str], study: Study, expected: list[set[str]], report: Report
) -> None:
    """Check that shards and effects are complete; if precision decides, up to the last round of each scenario."""
    required = set().union(*expected)
    if study.precision is not None:
        required = _up_to_last(expected, intact)
    report.expected = len(required)
    required |= {EFFECT, TALKS} if study.kind == "talks" else {EFFECT}
    required |= {POINTS_FILE} if study.sample else set()
    report.finished, report.complete = required <= written, required <= intact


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
