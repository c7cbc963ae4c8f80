"""Present a results folder of any release in the current format, in memory. The folder itself is never changed.

Missing columns need no migration: the table of estimates offers only the quantities that the runs recorded.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from environment.frameworks.names import UKRAINE_ACTS
from experiments.designs.design import shard_name
from experiments.running.shards import read_shard
from experiments.storage.checksums import LedgerEntry
from experiments.storage.layout import BASELINES, UKRAINE_ACTS_RUNS, run_file
from experiments.storage.store import OpenedFiles


class Migrated(NamedTuple):
    """A folder's provenance and checksum entries, and the contents of the shards that exist only in memory.

    The entry of such a shard has the name and checksum of the file that it was made from.
    """

    provenance: Mapping[str, Any]
    entries: Mapping[str, LedgerEntry]
    shards: Mapping[str, bytes]


def migrate(files: OpenedFiles, provenance: Mapping[str, Any]) -> Migrated:
    """Return a folder in the current format. Model version 7 kept the completed runs of Ukraine alone in one file."""
    entries, shards = dict(files.entries), dict[str, bytes]()
    if UKRAINE_ACTS_RUNS not in entries or any(name.startswith(f"{BASELINES}/") for name in entries):
        return Migrated(provenance, entries, shards)
    groups = [*provenance["scenarios"]]
    table = read_shard(files.read(UKRAINE_ACTS_RUNS)).to_pandas(use_threads=False)
    for (digest, listed), runs in table.groupby(["scenario", "points"], sort=False):
        number, points = len(groups), [*map(int, listed.split())]
        groups.append(
            {"group": number, "arm": UKRAINE_ACTS, "point": points[0], "digest": digest, "points": points}
        )
        name = run_file(shard_name(number, UKRAINE_ACTS, 0))
        labels = {"framework": UKRAINE_ACTS, "arm": UKRAINE_ACTS, "point": points[0], "status": "done"}
        shards[name] = runs.drop(columns="points").assign(**labels).to_parquet(index=False)
        entries[name] = entries[UKRAINE_ACTS_RUNS] | {"rows": len(runs)}
    return Migrated({**provenance, "scenarios": groups}, entries, shards)
