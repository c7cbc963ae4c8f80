"""Recover the shards of a sweep from its folder after it was extended with more runs or design points.

Extending rewrites shards: they gain rows, and their design points are numbered again. A result that was
opened earlier therefore rebuilds its shards, which must then match the checksums from when it was opened.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from experiments.designs.design import SHARD_RUNS
from experiments.running.shards import Fixed, constant_arrays, read_shard, shard_bytes
from experiments.storage.folder import read_provenance
from experiments.storage.layout import run_file, shard_name
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET

if TYPE_CHECKING:
    import pyarrow as pa


def find_runs(
    folder: Path, group: Mapping[str, Any], replications: range, own_outcomes: Collection[str]
) -> pa.Table | None:
    """Return some replications of a scenario from a folder, unverified; None if it does not have the scenario.

    `group` and `own_outcomes` come from the provenance of the smaller sweep.
    """
    import pyarrow as pa

    provenance = read_provenance(folder) or {"scenarios": []}
    for other in provenance["scenarios"]:
        if all(other.get(key) == group.get(key) for key in ("arm", "digest", "first")):
            prefix = run_file(shard_name(other["group"], other["arm"], 0)).rpartition("-")[0]
            files = {_first(path): path for path in folder.glob(f"{prefix}-{'[0-9]' * 8}.parquet")}
            needed = range(replications.start - SHARD_RUNS + 1, replications.stop)
            runs = pa.concat_tables(read_shard(files[first]) for first in sorted(files) if first in needed)
            runs = runs.filter([number in replications for number in runs["replication"].to_pylist()])
            return runs.drop_columns([*{*provenance.get("own_outcomes", ())}.difference(own_outcomes)])
    return None


def replications_of(name: str, rows: int) -> range:
    """Return the replications in a shard, given its file's name and number of rows."""
    return range(_first(Path(name)), _first(Path(name)) + rows)


def relabelled(runs: pa.Table, place: Fixed) -> bytes:
    """Return the bytes of a shard with the same runs at another place in a design."""
    import pyarrow as pa

    names = runs.column_names
    start = names.index(PARAMETER_SET if PARAMETER_SET in names else "replication")
    columns = constant_arrays(place, len(runs)) | {
        name: runs[name].combine_chunks() for name in names[start:]
    }
    return shard_bytes(pa.table(columns, metadata=runs.schema.metadata))


def as_written_by(shard: bytes, version: str) -> bytes:
    """Return a new shard with another version of pyarrow in its footer, which is often all that would differ."""
    import pyarrow as pa

    runs, writer, footer = shard.rpartition(b"parquet-cpp-arrow version ")
    return runs + writer + footer.replace(pa.__version__.encode(), version.encode(), 1)


def _first(shard: Path) -> int:
    return int(shard.stem.rpartition("-")[2])
