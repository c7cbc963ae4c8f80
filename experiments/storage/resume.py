"""Check, repair and extend a results folder so that its sweep can be resumed.

The caller must hold the folder's lock. The folder remains resumable if the process is killed at any point.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
import shutil
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from environment.errors import BadInput, CeasefireError
from environment.platforms import flush_folder, move
from experiments.design import Design, Shard
from experiments.identity import SHARD_FORMAT
from experiments.plan import PROVENANCE, STUDY_FILE, SweepPlan
from experiments.running.progress import if_long, say
from experiments.running.shards import Receipt, Task, read_shard
from experiments.storage.copied_files import contents
from experiments.storage.folder import (
    EARLIER,
    FAILURES,
    LEDGER,
    QUARANTINE,
    RUNS,
    SHARD_FOLDERS,
    LedgerEntry,
    Scan,
    describe_damage,
    is_shard,
    ledger_text,
    make_subfolders,
    read_provenance,
    run_file,
    scan_ledger,
    store_file,
    write_atomically,
)
from experiments.storage.store import failure_file
from experiments.study import Study, stored_study

type Difference = tuple[str, Any, Any]
"""A mismatch between a stored and a requested sweep: field name, stored value and requested value."""


def begin(folder: Path, plan: SweepPlan) -> None:
    """Write the study and provenance files of a sweep, unless the folder already has them and their runs."""
    entries = scan_ledger(folder).entries if (folder / LEDGER).is_file() else {}
    bare = not (folder / EARLIER).exists() and not any(is_shard(name) for name in entries)
    for name, data in plan.files().items():
        if bare or name not in entries:  # without runs, existing files may come from other source code
            store_file(folder, name, data)


def check_same_sweep(folder: Path, plan: SweepPlan) -> bool:
    """Check that a folder contains the requested sweep or a smaller version of it, without changing it.

    Returns
    -------
    bool
        Whether the folder has to be extended with `grow`.

    Raises
    ------
    BadInput
        If it contains another sweep. The message gives the first difference.
    CeasefireError
        If it holds runs of an unknown sweep.
    """
    entries = scan_ledger(folder).entries if (folder / LEDGER).is_file() else {}
    has_runs = any(contents(folder / subfolder) for subfolder in (*SHARD_FOLDERS, EARLIER))
    if not (has_runs and read_provenance(folder)) and not any(is_shard(name) for name in entries):
        return False
    # A file whose checksum entry is lost is still trusted if it can be parsed.
    intact = {
        name for name in (STUDY_FILE, PROVENANCE) if not _describe_fault(folder, entries.get(name), name)
    }
    if not intact:
        raise CeasefireError(
            f"{folder} holds runs, but neither {STUDY_FILE} nor {PROVENANCE} is intact, so its sweep is "
            "unknown: use a new folder (--out)"
        )
    differences: list[Difference] = []
    identity = plan.identity()
    if STUDY_FILE in intact:
        differences += _study_differences(stored_study(folder), plan.study)
    if PROVENANCE in intact:
        provenance = read_provenance(folder) or {}
        differences += _identity_differences(provenance, identity)
        differences += _version_differences(provenance, plan)
        if (
            differences
            and plan.study.sample is None
            and _is_part(provenance, identity)
            and all(map(_grows, differences))
        ):
            return True
    if not differences:  # if the provenance is damaged, every shard still has its metadata
        differences += _shard_differences(folder, entries, plan)
    if differences:
        # Report the model version first, because it also changes defaults; then differences that prevent extending.
        differences.sort(key=lambda difference: (difference[0] != "semantics", _grows(difference)))
        field, stored, requested = differences[0]
        others = sorted({name for name, *_ in differences[1:]} - {field})
        more = f" (also different: {', '.join(others)})" if others else ""
        if field == "semantics":
            more = ", which was written by another version of the model: only that one can resume it"
        allowed = f"{stored!r}, as in {folder}{more}; or a new folder (--out)"
        raise BadInput(field, requested, allowed, where="--resume")
    return False


def _is_part(stored: Mapping[str, Any], requested: Mapping[str, Any]) -> bool:
    """Return whether every scenario in a stored sweep is also in the requested one."""
    scenarios = {(group["arm"], group["digest"]) for group in requested["scenarios"]}
    return all((group["arm"], group["digest"]) in scenarios for group in stored.get("scenarios", []))


def _grows(difference: Difference) -> bool:
    """Return whether a difference only extends a sweep (more runs, points, arms or precision) or rewords it."""
    field, stored, requested = difference
    if field == "runs":
        return bool(requested > stored)
    if field == "precision":
        return stored is not None and (requested is None or requested < stored)
    if field == "arms":
        return {*stored} < {*requested}
    return field.startswith(("parameters", "points", "named", "scenario")) or field in (
        "title",
        "question",
        "figure",
    )


def _describe_fault(folder: Path, entry: LedgerEntry | None, name: str) -> str | None:
    """Describe what is wrong with a file, or return None. The study and provenance files are also parsed."""
    fault = describe_damage(folder, entry) if entry else None
    if fault is None and name == PROVENANCE and read_provenance(folder) is None:
        return "does not identify its sweep"
    if fault is None and name == STUDY_FILE:
        try:
            stored_study(folder)
        except (OSError, ValueError, RecursionError, CeasefireError):
            return "is not a study"
    return fault


def _study_differences(stored: Study, requested: Study) -> Iterator[Difference]:
    stored_fields, requested_fields = (study.model_dump(mode="json") for study in (stored, requested))
    for field in stored_fields:
        if field == "files":
            changed = (
                name
                for name in stored_fields[field]
                if stored_fields[field][name] != requested_fields[field].get(name, stored_fields[field][name])
            )
            pairs = [(name, "the file as it was", "a file that has changed") for name in changed]
        elif isinstance(stored_fields[field], Mapping) and field != "figure":
            keys = dict.fromkeys((*stored_fields[field], *requested_fields[field]))
            pairs = [
                (f"{field}.{key}", stored_fields[field].get(key), requested_fields[field].get(key))
                for key in keys
            ]
        else:
            pairs = [(field, stored_fields[field], requested_fields[field])]
        yield from (pair for pair in pairs if pair[1] != pair[2])


def _identity_differences(stored: Mapping[str, Any], requested: Mapping[str, Any]) -> Iterator[Difference]:
    for field in ("semantics", "rules", "seed"):
        if stored.get(field) != requested[field]:
            yield field, stored.get(field), requested[field]
    stored_groups = stored.get("scenarios", [])
    if len(stored_groups) != len(requested["scenarios"]):
        yield "scenarios", len(stored_groups), len(requested["scenarios"])
    for stored_group, group in zip(stored_groups, requested["scenarios"], strict=False):
        if stored_group != group:
            yield (
                f"scenario of group {group['group']} ({group['arm']})",
                stored_group["digest"],
                group["digest"],
            )
            return


def _version_differences(stored: Mapping[str, Any], plan: SweepPlan) -> Iterator[Difference]:
    """Yield the differences in library versions and in the event loop's digest between a folder and a plan."""
    versions = stored.get("versions")
    if isinstance(versions, Mapping):
        for name, version in plan.libraries().items():
            if versions.get(name) != version:
                yield f"version of {name}", versions.get(name), version
    loop = plan.loop()
    if loop and stored.get("loop") and stored["loop"] != loop:
        yield "digest of the compiled loop", stored["loop"], loop


def _shard_differences(
    folder: Path, entries: Mapping[str, LedgerEntry], plan: SweepPlan
) -> Iterator[Difference]:
    """Yield the metadata differences of the first intact shard that does not match the plan."""
    import pyarrow as pa
    import pyarrow.parquet as pq

    for shard, requested in plan.metadata().items():
        name = run_file(shard)
        if name not in entries:
            continue
        try:
            metadata = pq.read_schema(folder / name).metadata or {}
        except (pa.ArrowException, OSError):
            continue  # damaged, so it is simulated again
        stored = {key: metadata.get(key.encode(), b"").decode(errors="replace") for key in requested}
        if stored != requested and describe_damage(folder, entries[name]) is None:
            yield from (
                (f"{key} of {name}", stored[key], requested[key])
                for key in requested
                if stored[key] != requested[key]
            )
            return


def keep_intact_files(folder: Path, shards: Iterable[str]) -> tuple[dict[str, int], list[str]]:
    """Keep intact shards, move damaged files to quarantine, and update the checksum file.

    Parameters
    ----------
    shards
        Names of all shards of the design.

    Returns
    -------
    tuple
        The number of rows in each intact shard, by name, and messages for the user.
    """
    scan = scan_ledger(folder) if (folder / LEDGER).is_file() else Scan()
    found = {Path(name).stem for name in scan.entries}
    found |= {path.stem for subfolder in (*SHARD_FOLDERS, FAILURES) for path in contents(folder / subfolder)}
    shards = [shard for shard in shards if shard in found] if found else []
    ours = {name: shard for shard in shards for name in (run_file(shard), failure_file(shard))}
    faults = {}
    for name, entry in if_long(scan.entries.items(), "checking files", "file"):
        if (is_shard(name) or name.startswith(FAILURES + "/")) and name not in ours:
            faults[name] = "does not belong to this sweep"
        elif fault := _describe_fault(folder, entry, name):
            faults[name] = f"{fault}; restored"
    entries = {name: entry for name, entry in scan.entries.items() if name not in faults}

    def is_intact(shard: str) -> bool:
        run, trace = run_file(shard), failure_file(shard)
        lost = trace in faults or scan.damaged or os.path.lexists(folder / trace)
        return run in entries and (trace in entries or not lost or not has_failed_runs(folder / run))

    intact = {shard: int(entries[run_file(shard)]["rows"]) for shard in shards if is_intact(shard)}
    entries = {name: entry for name, entry in entries.items() if name not in ours or ours[name] in intact}
    notes = [f"{LEDGER}: line {number} is damaged and left out" for number in scan.damaged]
    for name, fault in faults.items():
        moved = _quarantine(folder, name)
        notes.append(f"{name} {fault}" + (f"; moved to {moved}" if moved else ""))
    if scan.torn or scan.damaged or entries != scan.entries:
        write_atomically(folder, LEDGER, ledger_text(entries.values()))
    return intact, notes + _clear_unknown_files(folder, entries, ours)


def has_failed_runs(path: Path) -> bool:
    """Return whether a shard contains a failed run or cannot be read."""
    import pyarrow as pa

    try:
        return "failed" in read_shard(path, ["status"])["status"].unique().to_pylist()
    except (pa.ArrowException, OSError, KeyError):
        return True


def _clear_unknown_files(
    folder: Path, entries: Mapping[str, LedgerEntry], ours: Collection[str]
) -> list[str]:
    """Delete shards without a recorded checksum, quarantine unrelated files, and return messages about both."""
    notes, unfinished = [], 0
    for subfolder in (*SHARD_FOLDERS, FAILURES):
        for path in contents(folder / subfolder):
            name = f"{subfolder}/{path.name}"
            if name in entries:
                continue
            if name in ours and path.is_file() and not path.is_symlink():
                path.unlink()
                unfinished += subfolder in SHARD_FOLDERS
            else:
                notes.append(f"{name} does not belong to this sweep; moved to {_quarantine(folder, name)}")
    if unfinished:
        notes.append(f"{RUNS}/: {unfinished} shards had no recorded checksum; simulated again")
    return notes


def _quarantine(folder: Path, name: str) -> str | None:
    """Move a file to the quarantine folder and return its new path, or None if it does not exist."""
    if not os.path.lexists(folder / name):
        return None
    (folder / QUARANTINE).mkdir(exist_ok=True)
    base = f"{QUARANTINE}/{name.replace('/', '-')}"
    number, target = 1, base
    while os.path.lexists(folder / target):
        number += 1
        target = f"{base}-{number}"
    move(folder / name, folder / target)
    flush_folder(folder / QUARANTINE)
    return target


# -- more runs or points -----------------------------------------------------------------------------


def grow(folder: Path, plan: SweepPlan) -> None:
    """Prepare a folder for a larger sweep, setting its runs aside so that the new shards can reuse them.

    The finished shards are byte-identical to those of a sweep that was run in one go.
    """
    entries = scan_ledger(folder).entries
    for name, entry in entries.items():
        if is_shard(name) and describe_damage(folder, entry) is None:
            set_aside(folder, folder / name, entry)
    remaining = {name: entry for name, entry in entries.items() if name in (STUDY_FILE, PROVENANCE)}
    write_atomically(folder, LEDGER, ledger_text(remaining.values()))
    for name in entries.keys() - remaining.keys():
        (folder / name).unlink(missing_ok=True)  # including the smaller sweep's tables and figures
    files = plan.files()
    for name in (PROVENANCE, STUDY_FILE):  # the study last, so that an interrupted call is repeated on resume
        store_file(folder, name, files[name])


def set_aside(folder: Path, shard: Path, entry: LedgerEntry) -> None:
    """Move a shard to ``earlier/<scenario digest>/``, named by its first replication, size and checksum."""
    import pyarrow.parquet as pq

    scenario = (pq.read_schema(shard).metadata or {}).get(b"scenario", b"").decode()
    subfolder = folder / EARLIER / scenario
    subfolder.mkdir(parents=True, exist_ok=True)
    first = int(shard.stem.rpartition("-")[2])
    move(shard, subfolder / f"{first}-{entry['rows']}-{entry['sha256']}")
    flush_folder(subfolder)


def with_earlier(task: Task) -> Task:
    """Return the task with any set-aside shards attached whose runs it can reuse."""
    shards = []
    for path in contents(Path(task.folder) / EARLIER / task.digest):
        if not (match := re.fullmatch(r"(\d+)-(\d+)-([0-9a-f]{64})", path.name)):
            continue
        first, rows, digest = match.groups()
        if int(first) < task.first + task.count and task.first < int(first) + int(rows):
            data = path.read_bytes()
            if hashlib.sha256(data).hexdigest() == digest:
                shards.append(data)
    return replace(task, earlier=tuple(shards)) if shards else task


def remove_earlier(folder: Path) -> None:
    """Delete the shards that were set aside while a sweep was extended."""
    shutil.rmtree(folder / EARLIER, ignore_errors=True)


# -- Resumes a folder after the model's source has changed, if the model still computes the runs that are stored.
#
# Stored shards are simulated again and must have the checksums in the ledger. New shards then carry the folder's
# digest of the rules, so that they are those of an uninterrupted sweep; the provenance lists every source that made
# runs.

RUNS_COMPARED, FEWEST_SHARDS, MOST_SHARDS = 4000, 6, 100
"""Size of the spot check after a change of source code, chosen to take a few seconds."""
SOURCE = ("created", "engine", "rules", "loop", "git")
"""The provenance keys that identify a version of the source code."""

type Source = dict[str, Any]


@dataclass(frozen=True, eq=False)
class ContinuedPlan(SweepPlan):
    """A plan that keeps a folder's original source digests, and lists all code versions that have added runs."""

    first_loop: str | None = None
    sources: tuple[Source, ...] = ()

    def loop(self) -> str | None:
        """Return the digest of the event loop with which the folder was started."""
        return self.first_loop

    def describe(self) -> dict[str, Any]:
        """Return the provenance, including the list of source code versions."""
        return super().describe() | {"sources": list(self.sources)}


class _Differs(Exception):
    """Raised when simulating a stored shard again gives different bytes."""


def sources_of(provenance: Mapping[str, Any]) -> list[Source]:
    """Return the source code versions that produced a folder's runs, oldest first."""
    listed = provenance.get("sources")
    if isinstance(listed, list) and listed and all(isinstance(each, dict) for each in listed):
        return listed
    return [{key: provenance.get(key) for key in SOURCE}]


def record_sources(folder: Path, sources: Iterable[Source]) -> None:
    """Add source code versions to a folder's provenance, unless they are already listed."""
    provenance = read_provenance(folder) or {}
    known = sources_of(provenance)
    if new := [each for each in sources if not _is_among(each, known)]:
        text = json.dumps(provenance | {"sources": known + new}, indent=2) + "\n"
        store_file(folder, PROVENANCE, text.encode())


def _is_among(source: Source, known: Iterable[Source]) -> bool:
    """Return whether a source code version is in a list. Loop digests are compared only if both are recorded."""
    return any(
        each.get("rules") == source.get("rules") and len({each.get("loop"), source.get("loop")} - {None}) < 2
        for each in known
    )


def continued(
    folder: Path,
    plan: SweepPlan,
    design_of: Callable[[Study], Design],
    run: Callable[..., int],
    every: bool = False,
) -> tuple[SweepPlan, bool]:
    """Verify that a folder can be resumed, and return the plan to use and whether the folder must be extended.

    Parameters
    ----------
    design_of
        Function that builds the design of the stored study, if that differs from the requested one.
    run
        `experiments.running.runner.run_rounds` with the engine and the workers of the sweep.
    every
        Whether to compare all stored runs, even if the source is the same.

    Raises
    ------
    BadInput
        If the folder belongs to another sweep, or the current code does not reproduce its runs.
    """
    provenance = read_provenance(folder) or {}
    entries = scan_ledger(folder).entries if (folder / LEDGER).is_file() else {}
    shard_format = _shard_format(folder, provenance, entries)
    if shard_format and shard_format != plan.shard_format:
        plan = replace(plan, shard_format=shard_format)
    sources = sources_of(provenance)
    known = not provenance or _is_among({"rules": plan.rules, "loop": plan.loop()}, sources)
    same = plan
    if not known or len(sources) > 1:
        rules, loop = provenance["rules"], provenance.get("loop")
        same = ContinuedPlan(
            plan.design,
            plan.seed,
            plan.engine,
            rules,
            plan.memory,
            loop,
            tuple(sources),
            shard_format=plan.shard_format,
        )
    grown = check_same_sweep(folder, same)
    if known and not every:
        return same, grown
    design = design_of(stored_study(folder)) if grown else plan.design
    shards = [shard for shard in design.shards() if run_file(shard.name) in entries]
    if not shards:
        return (same, grown) if known else (plan, check_same_sweep(folder, plan))
    chosen = shards if every else _sample(shards)
    try:
        _compare(replace(plan, design=design, rules=same.rules), chosen, entries, run)
    except _Differs as shard:
        check_same_sweep(folder, plan)  # raises a more specific error if the source code differs
        allowed = f"results identical to those in {folder}; or a new folder (--out)"
        raise BadInput(
            str(shard), "different results when simulated again", allowed, where="--resume"
        ) from None
    compared, stored = (sum(shard.count for shard in each) for each in (chosen, shards))
    why = "" if known else "the model's source has changed; "
    more = " (--recheck compares all)" if compared < stored else ""
    say(f"{folder}: {why}{compared:,} of {stored:,} stored runs were simulated again and are identical{more}")
    return same, grown


def _shard_format(
    folder: Path, provenance: Mapping[str, Any], entries: Mapping[str, LedgerEntry]
) -> int | None:
    """Return the format of a folder's shards, or None if the folder does not tell."""
    import pyarrow as pa
    import pyarrow.parquet as pq

    for name, entry in entries.items():  # an intact shard is proof, whereas the provenance may be damaged
        if is_shard(name) and describe_damage(folder, entry) is None:
            with suppress(pa.ArrowException, OSError):
                return int((pq.read_schema(folder / name).metadata or {}).get(b"shard_format", 1))
    stated = provenance.get("shard_format", 1)
    return stated if provenance and stated in range(1, SHARD_FORMAT + 1) else None


def _sample(shards: list[Shard]) -> list[Shard]:
    """Choose shards for a spot check: one per arm, then one per scenario, until there are enough."""
    mixed = sorted(shards, key=lambda shard: hashlib.sha256(shard.name.encode()).digest())
    of_arms = {shard.group.arm: shard for shard in mixed}
    of_groups = {shard.group.index: shard for shard in mixed}
    chosen = dict.fromkeys(of_arms.values())
    for shard in (*of_groups.values(), *mixed):
        enough = len(chosen) >= FEWEST_SHARDS and sum(each.count for each in chosen) >= RUNS_COMPARED
        if enough or len(chosen) >= MOST_SHARDS:
            break
        chosen[shard] = None
    return list(chosen)


def _compare(
    plan: SweepPlan, shards: list[Shard], entries: Mapping[str, LedgerEntry], run: Callable[..., int]
) -> None:
    with TemporaryDirectory(prefix="ceasefire-") as name:
        aside = Path(name)
        make_subfolders(aside)

        def compare(receipt: Receipt) -> None:
            file = run_file(receipt.name)
            (aside / file).unlink()
            if receipt.sha256 != entries[file]["sha256"]:
                raise _Differs(file)

        tasks = (plan.task(aside, shard) for shard in shards)
        total = sum(shard.count for shard in shards)
        run([tasks], compare, total=total, reached=lambda: "comparing with stored runs")
