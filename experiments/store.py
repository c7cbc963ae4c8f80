"""The results folder: what is in it can be trusted, or it is not read.

    study.toml        the study, fully resolved
    provenance.json   versions, commit, digest of the rules, seed, machine
    ledger            one checked line a file: name, rows, SHA-256
    runs/*.parquet    one row a run, one file a shard
    failures/         tracebacks of failed runs
    effect.csv, figures/
    likely.json, ukraine-acts.parquet   draws of the posterior, and the same cease-fires without partners
    lease             while a sweep writes: its process
    quarantine/       damaged files that `--resume` has replaced

A shard is written under a temporary name, flushed and renamed into place, and only then entered
in the ledger by the one coordinator; a reader goes by the ledger. Rows hold nothing that could differ
between two runs of the same study.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterator, Sequence
from itertools import batched
from pathlib import Path
from typing import TYPE_CHECKING

from environment.errors import BadInput, CeasefireError
from experiments.folder import FAILURES, RUNS, write_atomically
from experiments.ledger import append_entry, read_ledger
from experiments.many import Receipt
from experiments.progress import if_long
from experiments.shard_file import read_shard

if TYPE_CHECKING:
    import pandas as pd
    import pyarrow as pa

JOINED = 32  # shards that become one table as they are read


def enter_shard(folder: Path, receipt: Receipt) -> None:
    """Enter a shard that is stored in the ledger, and its tracebacks before it."""
    if receipt.failures:
        name = failure_file(receipt.name)
        (folder / name).parent.mkdir(exist_ok=True)
        append_entry(folder, name, 0, write_atomically(folder, name, receipt.failures.encode()))
    append_entry(folder, run_file(receipt.name), receipt.rows, receipt.sha256)


def run_file(shard: str) -> str:
    """The file of a shard, as the ledger names it."""
    return f"{RUNS}/{shard}.parquet"


def failure_file(shard: str) -> str:
    """The file with the tracebacks of a shard, as the ledger names it."""
    return f"{FAILURES}/{shard}.txt"


def load(
    folder: str | Path,
    columns: Sequence[str] | None = None,
    shards: Collection[str] | None = None,
    categories: bool = False,
) -> pd.DataFrame:
    """All runs of a results folder, one row a run, in the order of the design.

    Parameters
    ----------
    columns
        Columns to read; all by default. Others take no memory.
    shards
        Names of the shards to read; all by default.
    categories
        Whether texts come as categories, which take a fraction of the memory.

    Errors
    ------
    BadInput
        If the folder is not a results folder, or no shard has a requested column.
    CeasefireError
        If a file that the ledger names is missing or is not what was written.
    """
    import pyarrow as pa

    tables = [  # a small shard by itself takes many times the memory of its rows
        pa.concat_tables(some, promote_options="permissive").combine_chunks()
        for some in batched(_tables(Path(folder), columns, shards), JOINED)
    ]
    if not tables:
        raise BadInput("folder", str(folder), "a results folder with at least one whole shard")
    table = pa.concat_tables(tables, promote_options="permissive")
    del tables  # what is turned into a frame is let go of, column by column
    frame: pd.DataFrame = table.to_pandas(
        split_blocks=True, self_destruct=True, strings_to_categorical=categories
    )
    return frame


def _tables(
    folder: Path, columns: Sequence[str] | None, shards: Collection[str] | None
) -> Iterator[pa.Table]:
    names = None if shards is None else {run_file(shard) for shard in shards}
    entries = read_ledger(folder)
    for name in if_long(sorted(entries), "reading runs", "file"):
        if not name.startswith(RUNS + "/") or (names is not None and name not in names):
            continue
        try:
            data = (folder / name).read_bytes()
        except OSError as error:
            raise CeasefireError(
                f"{folder / name}: in the ledger, but cannot be read ({error.strerror})"
            ) from None
        if hashlib.sha256(data).hexdigest() != entries[name]["sha256"]:
            raise CeasefireError(f"{folder / name}: its bytes are not those in the ledger")
        yield read_shard(data, columns).replace_schema_metadata(None)
