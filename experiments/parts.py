"""A sweep as a job array: each part has a results folder of its own, and resuming the whole joins them.

Parts share no file and no lock, so they may run at any time and on any machine.
"""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from itertools import islice
from pathlib import Path

from experiments.changed_source import record_sources, sources_of
from experiments.design import Design, Shard
from experiments.folder import PARTS, TEMPORARY, move, part_folders, read_provenance, write_atomically
from experiments.folder_lock import Lease
from experiments.ledger import LEDGER, describe_damage, scan_ledger
from experiments.many import Receipt
from experiments.plan import SweepPlan
from experiments.progress import if_long, say
from experiments.resume import has_failed_runs, set_aside
from experiments.store import enter_shard, run_file

type Checked = dict[Path, tuple[SweepPlan, bool]]
"""By folder of a part: what `experiments.changed_source.continued` says of it."""


@dataclass(frozen=True)
class Part:
    """One of several parts, counted from 1."""

    number: int
    of: int

    def folder(self, whole: Path) -> Path:
        """Where it is stored inside the folder of the whole sweep."""
        return whole / PARTS / f"{self.number}-of-{self.of}"

    def shards(self, design: Design) -> Iterator[Shard]:
        """Its shards, which are dealt out in turn."""
        return islice(design.shards(), self.number - 1, None, self.of)


def check_parts(folder: Path, check: Callable[[Path], tuple[SweepPlan, bool]]) -> Checked:
    """Check that no part is still running and that all belong to the sweep, before any is joined."""
    checked = {}
    for part in part_folders(folder):
        with Lease(part):
            checked[part] = check(part)
    return checked


def join_parts(folder: Path, plan: SweepPlan, parts: Checked) -> dict[str, int]:
    """Take over the intact shards of parts, and remove the parts; returns the rows by name of each shard entered."""
    rows: dict[str, int] = {}
    for part, (own, grown) in parts.items():
        with Lease(part):
            rows |= _take_over(folder, part, as_they_are=not grown and own.rules == plan.rules)
        move(part, folder / TEMPORARY / part.name)  # a kill leaves all of it or nothing
        shutil.rmtree(folder / TEMPORARY / part.name)
    if parts:
        with suppress(OSError):  # another part may have begun
            (folder / PARTS).rmdir()
        say(f"{folder}: joined {len(parts)} of its parts; any runs that they lack are simulated now")
    return rows


def _take_over(folder: Path, part: Path, as_they_are: bool) -> dict[str, int]:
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
