"""Find the model version that made a results folder, even if the folder is unfinished or damaged."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from environment.support.file_limits import read_json
from experiments.storage.layout import PARTS, RUNS
from experiments.versioning.identity import SELECTABLE


def stated_version(folder: Path) -> int | None:
    """Return the model version in a folder's provenance, in that of a job array's part, or in a shard; else None."""
    for place in (folder, *sorted(folder.glob(f"{PARTS}/*"))):
        with suppress(OSError, ValueError, KeyError, TypeError, OverflowError):
            return int(read_json(place / "provenance.json")["semantics"])
    for path in folder.glob(f"{RUNS}/*.parquet"):
        if version := _version_of_shard(path):
            return version
    return None


def earlier_version_of(folder: Path) -> int | None:
    """Return the model version of a results folder if it is an earlier one that this release can run; else None."""
    version = stated_version(folder)
    return version if version in SELECTABLE else None


def _version_of_shard(path: Path) -> int | None:
    import pyarrow as pa
    import pyarrow.parquet as pq

    with suppress(pa.ArrowException, OSError, KeyError, ValueError):
        return int((pq.read_schema(path).metadata or {})[b"semantics"])
    return None
