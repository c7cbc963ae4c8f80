"""Read and append to a results folder's checksum file, which is named ``ledger``.

Each line has a file's name, row count and SHA-256 digest, and a checksum of the line itself. A line is appended only
after its file is completely on disk, so a file without a line counts as never stored. One line names no file: it marks
the folder as finished (`experiments.storage.finishing`).

A later release may add files. `scan_ledger` keeps their entries apart, so only ``verify`` opens them, and only if their
names are safe. Resuming keeps their lines, unread.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from environment.errors import BadInput, CeasefireError
from environment.support.file_limits import limited
from experiments.storage.copied_files import original_bytes
from experiments.storage.layout import LEDGER, NAME, is_derived, is_shard

DIGEST = re.compile("[0-9a-f]{64}")
FINISHED = "(finished)"
"""The name in the line that marks a finished folder. Its digest is that of the runs."""

type LedgerEntry = dict[str, Any]


@dataclass
class Scan:
    """A parsed checksum file: the latest entry per file, damaged line numbers, and whether the end is truncated.

    The entries of files that this release does not write are kept apart in `further`. Their names may be unsafe.
    """

    entries: dict[str, LedgerEntry] = field(default_factory=dict)
    damaged: list[int] = field(default_factory=list)
    torn: bool = False
    further: dict[str, LedgerEntry] = field(default_factory=dict)
    finished_runs: str = ""

    @property
    def is_marked_finished(self) -> bool:
        """Whether the folder was marked as finished when it had its present runs."""
        return self.finished_runs == runs_digest(self.entries)


def runs_digest(entries: Mapping[str, LedgerEntry]) -> str:
    """Return one SHA-256 digest for all runs among the entries. It does not depend on their order."""
    lines = [f"{name} {entries[name]['sha256']}\n" for name in sorted(entries) if is_shard(name)]
    return hashlib.sha256("".join(lines).encode()).hexdigest()


def ledger_line(name: str, rows: int, sha256: str) -> bytes:
    """Encode one line of the checksum file, including a checksum of the line itself."""
    return ledger_text([{"name": name, "rows": rows, "sha256": sha256}])


def append_entry(folder: Path, name: str, rows: int, sha256: str) -> None:
    """Record a completely written file in the folder's checksum file, and flush the record to disk."""
    with (folder / LEDGER).open("ab") as file:
        file.write(ledger_line(name, rows, sha256))
        file.flush()
        os.fsync(file.fileno())


def ledger_text(entries: Iterable[LedgerEntry]) -> bytes:
    """Encode entries as the content of a checksum file."""
    return "".join(json.dumps({**entry, "check": _check(entry)}) + "\n" for entry in entries).encode()


def scan_ledger(folder: Path) -> Scan:
    """Parse a folder's checksum file, and return its valid entries and damaged lines.

    A last line without a newline comes from an interrupted write. It is reported as truncated, not as damaged.

    Raises
    ------
    BadInput
        If the folder has no checksum file.
    """
    path = folder / LEDGER
    if not path.is_file():
        raise BadInput("folder", str(folder), "a results folder (this one has no checksum file 'ledger')")
    lines = limited(path).read_bytes().split(b"\n")
    scan = Scan(torn=lines[-1] != b"")
    for number, line in enumerate(lines[:-1], start=1):
        try:
            entry = json.loads(line)
            check = entry.pop("check")
            if check != _check(entry) or not _is_entry(entry):
                raise ValueError
            if entry["name"] == FINISHED:
                scan.finished_runs = entry["sha256"]
                continue
            entries = scan.entries if NAME.fullmatch(entry["name"]) else scan.further
            entries[entry["name"]] = entry
        except (ValueError, KeyError, AttributeError, TypeError, RecursionError):
            scan.damaged.append(number)
    return scan


def read_ledger(folder: Path) -> dict[str, LedgerEntry]:
    """Return the latest entry for each file in a folder's checksum file.

    Raises
    ------
    BadInput
        If the folder has no checksum file.
    CeasefireError
        If a line is damaged. A truncated last line is ignored.
    """
    scan = scan_ledger(folder)
    if scan.damaged:
        raise CeasefireError(f"{folder / LEDGER}: line {scan.damaged[0]} is damaged")
    return scan.entries


def describe_damage(folder: Path, entry: Mapping[str, Any]) -> str | None:
    """Compare a file with its checksum entry and describe the problem; return None if it is intact."""
    try:
        data = limited(folder / entry["name"]).read_bytes()
    except FileNotFoundError:
        return "is missing"
    except OSError as error:
        return f"cannot be read ({error.strerror})"
    if original_bytes(entry["name"], data, entry["sha256"]) is not None:
        return None
    if is_derived(entry["name"]):
        return "has changed since it was written"
    return f"is damaged: its {len(data)} bytes do not match the recorded checksum"


def _is_entry(entry: LedgerEntry) -> bool:
    """Return whether a parsed line has a file name, a row count and a SHA-256 digest."""
    name, rows, digest = entry["name"], entry["rows"], entry["sha256"]
    return (
        isinstance(name, str)
        and (isinstance(rows, int) and not isinstance(rows, bool) and rows >= 0)
        and (isinstance(digest, str) and DIGEST.fullmatch(digest) is not None)
    )


def _check(entry: Mapping[str, Any]) -> str:
    return hashlib.sha256(json.dumps(entry, sort_keys=True).encode()).hexdigest()[:16]
