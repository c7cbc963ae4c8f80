"""Say how many runs an unfinished sweep has stored. The runs of a shard that was still in progress are lost."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from environment.errors import BadInput
from experiments.running.plan import REUSE_KEY
from experiments.storage.checksums import scan_ledger
from experiments.storage.folder import read_provenance
from experiments.storage.layout import EARLIER, LEDGER, SEARCH, is_shard
from experiments.storage.resume import earlier_shards


def count_kept_runs(folder: Path) -> int:
    """Return the number of runs that are recorded in a folder and in its subfolders, such as that of a what-if."""
    count = 0
    for ledger in folder.rglob(LEDGER):
        if EARLIER in ledger.relative_to(folder).parts:  # a copy of runs that have been set aside
            continue
        with suppress(BadInput, OSError):  # a user's file or folder of that name
            scan = scan_ledger(ledger.parent)
            count += sum(entry["rows"] for name, entry in scan.entries.items() if is_shard(name))
            if ledger.parent.name == SEARCH:
                count += sum(entry["rows"] for entry in scan.further.values())
    return count


def describe_kept_runs(folder: Path) -> str:
    """Return a sentence, without a full stop, on how many runs a folder has."""
    count = count_kept_runs(folder)
    runs = "1 run is" if count == 1 else f"{count:,} runs are"
    if not earlier_shards(folder):
        return f"{runs} kept in {folder}"
    if count:
        return f"{runs} kept in {folder}, as are all runs from before the sweep was extended"
    return f"Only the runs from before the sweep was extended are kept in {folder}"


@contextmanager
def noting_kept_runs(folder: Path) -> Iterator[None]:
    """Add a note on a folder's stored runs, if it has any, to a KeyboardInterrupt."""
    try:
        yield
    except KeyboardInterrupt as interruption:
        if count_kept_runs(folder):
            note = describe_kept_runs(folder)
            if (read_provenance(folder) or {}).get(REUSE_KEY):
                note += "; asking again reuses them"
            interruption.add_note(note)
        raise
