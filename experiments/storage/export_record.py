"""Read and write the hidden file that lists what Ceasefire has exported to a folder.

It has the format of ``sha256sum``. A comment such as ``# export: effects`` gives the kind of export that wrote the
files below it, and ``; runs: DIGEST`` after it identifies the stored runs that they describe. While an export is under
way, a file has two lines: for its old and for its new content.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable, Mapping
from itertools import groupby
from operator import attrgetter
from pathlib import Path
from typing import NamedTuple

from environment.support.file_limits import limited
from experiments.storage.copied_files import original_bytes

RECORD = ".ceasefire-exported"
HEADING = "# SHA-256 checksums of exported files. Ceasefire replaces only files that still match."
KIND_LINE = re.compile(r"# export: (.*?\S)(?:; runs: ([0-9a-f]+))?")
"""Release 1.3.0 appends spaces to a comment when it sorts the lines, which then rightly no longer matches."""
FILE_LINE = re.compile(r"([0-9a-f]{64})  (.+)")
NO_KIND = ""


class Entry(NamedTuple):
    """An exported file: the kind of export that wrote it, its relative path, its SHA-256 checksum and its runs."""

    kind: str
    name: str
    checksum: str
    runs: str = ""


def entries_of(files: Mapping[str, bytes], kind: str = NO_KIND, runs: str = "") -> set[Entry]:
    """Return the entries for some files, which are given by relative path."""
    return {Entry(kind, name, hashlib.sha256(content).hexdigest(), runs) for name, content in files.items()}


def record_text(entries: Iterable[Entry]) -> bytes:
    """Return the content of a `RECORD`."""
    lines = [HEADING]
    origin = attrgetter("kind", "runs")
    for (kind, runs), group in groupby(sorted(sorted(entries), key=origin), key=origin):
        if runs:
            lines.append(f"# export: {kind}; runs: {runs}")
        elif kind != NO_KIND:
            lines.append(f"# export: {kind}")
        lines += [f"{entry.checksum}  {entry.name}" for entry in group]
    return "\n".join([*lines, ""]).encode()


def read_record(folder: Path) -> set[Entry]:
    """Return the entries of a folder's `RECORD`; none if it is missing, a link, or no such record."""
    path = folder / RECORD
    try:
        lines = [] if path.is_symlink() else limited(path).read_text("utf-8").splitlines()
    except (OSError, UnicodeDecodeError):
        return set()
    if lines[:1] != [HEADING]:
        return set()
    entries = set()
    kind, runs = NO_KIND, ""
    for line in lines[1:]:
        if file_line := FILE_LINE.fullmatch(line):
            entries.add(Entry(kind, name=file_line[2], checksum=file_line[1], runs=runs))
        elif line.startswith("#"):
            kind_line = KIND_LINE.fullmatch(line)
            kind, runs = kind_line.groups("") if kind_line else (NO_KIND, "")
    return entries


def is_unchanged(folder: Path, name: str, entries: Iterable[Entry]) -> bool:
    """Return whether a file is as one of the entries describes it. A link never is, since no export makes one."""
    path = folder / name
    checksums = [entry.checksum for entry in entries if entry.name == name]
    if not checksums or path.is_symlink():
        return False
    try:
        content = limited(path).read_bytes()
    except OSError:
        return False
    return any(original_bytes(name, content, checksum) is not None for checksum in checksums)
