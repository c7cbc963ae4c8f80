"""Split a sweep into the parts of a job array, and merge their results.

Each part has its own results folder and lock, so parts can run at any time and on any machine. Resuming the whole sweep
merges them.
"""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import islice
from pathlib import Path

from environment.support.platforms import move
from experiments.designs.design import Design, Shard
from experiments.running.plan import SweepPlan
from experiments.running.progress import if_long, say
from experiments.running.shards import Receipt
from experiments.storage.changed_source import record_sources, sources_of
from experiments.storage.checksums import describe_damage, scan_ledger
from experiments.storage.copied_files import contents
from experiments.storage.folder import part_folders, read_provenance, remove_if_empty, write_atomically
from experiments.storage.layout import LEDGER, LEFTOVER, PARTS, TEMPORARY, run_file
from experiments.storage.lock import LEASE, FolderLock
from experiments.storage.quarantine import rescue_others, unchanged_files
from experiments.storage.resume import earlier_shards, has_failed_runs, set_aside
from experiments.storage.store import enter_shard

type Checked = dict[Path, tuple[SweepPlan, bool]]
"""Maps each part's folder to the plan that resumes it, and whether the part belongs to a smaller sweep."""


@dataclass(frozen=True)
class Part:
    """One job of a sweep that is split into a job array: part `number` (from 1) of `of`."""

    number: int
    of: int

    def folder(self, whole: Path) -> Path:
        """Return this part's folder inside the results folder of the whole sweep."""
        return whole / PARTS / f"{self.number}-of-{self.of}"

    def shards(self, design: Design) -> Iterator[Shard]:
        """Return the shards of this part. Shards are assigned to parts round-robin."""
        return islice(design.shards(), self.number - 1, None, self.of)


def check_parts(folder: Path, check: Callable[[Path], tuple[SweepPlan, bool]]) -> Checked:
    """Check that no part is still running and that all belong to the sweep, before any is joined."""
    checked = {}
    for part in part_folders(folder):
        with FolderLock(part):
            checked[part] = check(part)
    return checked


def join_parts(folder: Path, plan: SweepPlan, parts: Checked) -> dict[str, int]:
    """Merge the parts' intact shards into the main folder, delete the parts, and return the rows per shard.

    Files that were added to a part, or changed in it, go to the main folder's quarantine.
    """
    rows: dict[str, int] = {}
    for part, (own, grown) in parts.items():
        with FolderLock(part):
            same = own.rules == plan.rules
            rows |= _merge_part(folder, part, as_they_are=same and not grown)
            rescue_others(folder, part, _written_files(part))
        move(part, folder / TEMPORARY / part.name)  # atomic, so a kill cannot leave a half-deleted part
        shutil.rmtree(folder / TEMPORARY / part.name)
    if parts:
        remove_if_empty(folder / PARTS)
        say(f"{folder}: joined {len(parts)} of its parts; any runs that they lack are simulated now")
    return rows


def _written_files(part: Path) -> set[Path]:
    """Return the files that a sweep wrote in a part's folder, and that are unchanged."""
    entries = scan_ledger(part).entries if (part / LEDGER).is_file() else {}
    recorded = unchanged_files(part, {name: entry["sha256"] for name, entry in entries.items()})
    leftovers = [path for path in contents(part / TEMPORARY) if LEFTOVER.fullmatch(path.name)]
    return {part / LEDGER, part / LEASE, *recorded, *leftovers, *earlier_shards(part)}


def _merge_part(folder: Path, part: Path, as_they_are: bool) -> dict[str, int]:
    entries = scan_ledger(part).entries if (part / LEDGER).is_file() else {}
    names = [name for name in entries if name == run_file(Path(name).stem)]
    if names and (provenance := read_provenance(part)):
        record_sources(folder, sources_of(provenance))
    rows = {}
    for name in if_long(names, f"joining part {part.name}", "shard"):
        entry, shard = entries[name], Path(name).stem
        if fault := describe_damage(part, entry):
            say(f"{part}: {name} {fault}; simulated again")
        elif as_they_are and not has_failed_runs(part / name):
            digest = write_atomically(folder, name, (part / name).read_bytes())
            enter_shard(folder, Receipt(shard, entry["rows"], 0, digest))
            rows[shard] = entry["rows"]
        else:  # the sweep builds its own shard from these runs
            set_aside(folder, part / name, entry)
    return rows
