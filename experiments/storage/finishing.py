"""Store the answer of a locked results folder, and mark the folder as finished.

The mark is a line of the checksum file with a digest of the runs. It is written last, and rewriting that file drops it,
so a folder whose runs or answer are being changed never counts as finished.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from pathlib import Path

from experiments.storage.checksums import FINISHED, append_entry, describe_damage, runs_digest, scan_ledger
from experiments.storage.finished_copy import remove_finished_copy
from experiments.storage.folder import discard_file, rewrite_ledger, store_files
from experiments.storage.layout import PRESENTED


def mark_finished(folder: Path) -> None:
    """Record that a sweep has stored all of its runs and any answer."""
    scan = scan_ledger(folder)
    if not scan.is_marked_finished:
        append_entry(folder, FINISHED, 0, runs_digest(scan.entries))
    remove_finished_copy(folder)


def replace_answer(folder: Path, files: Mapping[str, bytes]) -> None:
    """Store the files that present an answer, remove any others of the previous answer, and finish the folder."""
    scan = scan_ledger(folder)
    previous = {name: entry for name, entry in scan.entries.items() if name in PRESENTED}
    intact = {name: entry["sha256"] for name, entry in previous.items() if not describe_damage(folder, entry)}
    is_unchanged = intact == {name: hashlib.sha256(data).hexdigest() for name, data in files.items()}
    if scan.is_marked_finished and not is_unchanged:
        rewrite_ledger(folder, scan.entries.values())
    for name in sorted(previous.keys() - files.keys()):
        discard_file(folder, name)
    store_files(folder, files)
    mark_finished(folder)
