"""Identify the runs that a report describes, including those of a what-if.

The checksums of the files settle this quickly. A shard that was simulated again under another version of pyarrow has
the same runs in other bytes, so a report also records a digest of the runs' values.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from environment.errors import CeasefireError
from experiments.running.plan import STUDY_FILE
from experiments.running.shards import read_shard
from experiments.storage.checksums import LedgerEntry, scan_ledger
from experiments.storage.extended import as_written_by
from experiments.storage.folder import read_provenance
from experiments.storage.layout import CHANGED, LEDGER, is_shard
from experiments.storage.manifest import results_digest
from experiments.storage.store import OpenedFiles

type Entries = Mapping[str, LedgerEntry]


def report_basis(folder: Path, entries: Entries) -> dict[str, str]:
    """Return the digests of a folder's files and of its runs' values, by their keys in a report's manifest."""
    parts = _parts(folder, entries)
    return {"results": _files_digest([part.entries for part in parts]), "values": _values_digest(folder)}


def describes(manifest: Mapping[str, Any], folder: Path, entries: Entries) -> bool:
    """Return whether a report's manifest describes the runs of a folder."""
    import pyarrow as pa

    parts = _parts(folder, entries)
    if manifest["results"] == _files_digest([part.entries for part in parts]):
        return True
    try:
        if "values" in manifest:
            return bool(manifest["values"] == _values_digest(folder))
        return bool(manifest["results"] == _files_digest([*map(_as_first_written, parts)]))
    except (CeasefireError, LookupError, OSError, pa.ArrowException):  # damage is reported on its own
        return False


def _parts(folder: Path, entries: Entries) -> list[OpenedFiles]:
    """Return the files of a folder, and then those of any what-if."""
    changed = folder / CHANGED
    parts = [OpenedFiles(folder, entries)]
    if (changed / LEDGER).is_file() and not changed.is_symlink():
        parts.append(OpenedFiles(changed, scan_ledger(changed).entries))
    return parts


def _files_digest(parts: list[Entries]) -> str:
    digests = "".join(map(results_digest, parts))
    return hashlib.sha256(digests.encode()).hexdigest() if parts[1:] else digests


def _values_digest(folder: Path) -> str:
    """Return a digest of a folder's study and runs that does not depend on how Parquet encodes them."""
    digest = hashlib.sha256()
    for part in _parts(folder, scan_ledger(folder).entries):
        digest.update(part.entries.get(STUDY_FILE, {}).get("sha256", "").encode())
        for name in sorted(filter(is_shard, part.entries)):
            for values in _columns(part.read(name)):
                digest.update(values)
    return digest.hexdigest()


def _columns(shard: bytes) -> Iterator[bytes]:
    """Yield the name and the values of each column of a shard."""
    table = read_shard(shard)
    for name, column in zip(table.column_names, table.columns, strict=True):
        values = column.to_numpy()
        yield name.encode()
        yield repr(values.tolist()).encode() if values.dtype == object else values.tobytes()


def _as_first_written(part: OpenedFiles) -> Entries:
    """Return the checksums that the shards would have if they named the pyarrow that began their folder.

    A report of release 3 or earlier has no digest of values, but that name is often all that differs.
    """
    version = (read_provenance(part.folder) or {})["versions"]["pyarrow"]
    entries = dict(part.entries)
    for name in filter(is_shard, part.entries):
        checksum = hashlib.sha256(as_written_by(part.read(name), version)).hexdigest()
        entries[name] = entries[name] | {"sha256": checksum}
    return entries
