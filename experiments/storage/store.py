"""Record finished shards in a results folder, and load its runs after verifying their checksums.

A results folder contains::

    study.toml        the study, fully resolved
    provenance.json   versions, commit, digest of the rules, seed, machine
    ledger            the checksum file, with one line per file: name, rows, SHA-256
    runs/*.parquet    one row per run, one file per shard
    failures/         tracebacks of failed runs
    answer.md, answer.csv, runs.csv, figures/estimates.png
    lease             the lock file, while a sweep is writing
    quarantine/       damaged files and users' files that would otherwise have been replaced

A shard's checksum is recorded only after its file is complete, and readers ignore files without a checksum. Rows
contain nothing that could differ between two executions of a study. Changed line ends and system files do not count as
damage (see `experiments.storage.copied_files`).
"""

from __future__ import annotations

import os
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import batched
from pathlib import Path
from typing import TYPE_CHECKING

from environment.errors import BadInput, CeasefireError
from environment.support.file_limits import limited
from environment.support.user_files import user_path
from experiments.running.progress import if_long
from experiments.running.shards import Receipt, read_shard
from experiments.storage.checksums import LedgerEntry, append_entry, read_ledger
from experiments.storage.copied_files import original_bytes
from experiments.storage.folder import write_atomically
from experiments.storage.layout import (
    FAILURES,
    RUNS,
    run_file,
)

if TYPE_CHECKING:
    import pandas as pd
    import pyarrow as pa


SHARDS_AT_ONCE = 32  # shards that are concatenated at a time while reading


def enter_shard(folder: Path, receipt: Receipt) -> None:
    """Store the failure log of a written shard, if it has one, and then record the shard's checksum."""
    if receipt.failures:
        name = failure_file(receipt.name)
        (folder / name).parent.mkdir(exist_ok=True)
        append_entry(folder, name, 0, write_atomically(folder, name, receipt.failures.encode()))
    append_entry(folder, run_file(receipt.name), receipt.rows, receipt.sha256)


def failure_file(shard: str) -> str:
    """Return the path of a shard's failure log, relative to the results folder."""
    return f"{FAILURES}/{shard}.txt"


def load(
    folder: str | Path,
    columns: Sequence[str] | None = None,
    shards: Collection[str] | None = None,
    categories: bool = False,
    within: str = RUNS,
) -> pd.DataFrame:
    """Load the runs of a results folder as a DataFrame with one row per run, in design order.

    Parameters
    ----------
    columns
        Columns to read; all by default. Others take no memory.
    shards
        Names of the shards to read; all by default.
    categories
        Whether to load strings as categoricals, which use much less memory.
    within
        The subfolder to read: ``runs``, or ``baselines`` for the runs of Ukraine alone.

    Raises
    ------
    BadInput
        If the folder is not a results folder, or no shard has a requested column.
    CeasefireError
        If a recorded shard is missing or does not match its checksum.
    """
    place = user_path(folder, "folder")
    return OpenedFiles(place, read_ledger(place)).load(columns, shards, categories, within)


class OpenedFiles:
    """The files that a results folder had when it was opened, given their checksum `entries` by name."""

    def __init__(self, folder: Path, entries: Mapping[str, LedgerEntry]) -> None:
        self._typed, self._location, self.entries = folder, Path(os.path.realpath(folder)), entries

    @property
    def folder(self) -> Path:
        """The path as it was typed or, if that now leads elsewhere, the absolute path of the opened folder."""
        with suppress(OSError):  # the working directory may have been removed
            if Path(os.path.realpath(self._typed)) == self._location:
                return self._typed
        return self._location

    def read(self, name: str) -> bytes:
        """Return a file as it was when the folder was opened, or raise `CeasefireError`."""
        for data in self._candidates(name):
            if (original := original_bytes(name, data, self.entries[name]["sha256"])) is not None:
                return original
        raise CeasefireError(
            f"the results in {self.folder} have changed: {name} is missing, unreadable or no longer matches its "
            "checksum. If the folder was moved or run again, open it again with ceasefire.load"
        )

    def _candidates(self, name: str) -> Iterator[bytes]:
        """Yield what may be a file's content. The typed path finds a folder that moved with the working directory."""
        for folder in (self._location, self._typed):
            with suppress(OSError):
                yield limited(folder / name).read_bytes()

    def load(
        self,
        columns: Sequence[str] | None = None,
        shards: Collection[str] | None = None,
        categories: bool = False,
        within: str = RUNS,
    ) -> pd.DataFrame:
        """Return the opened runs, with the arguments and errors of `experiments.storage.store.load`."""
        import pyarrow as pa

        tables = [  # a small shard by itself takes many times the memory of its rows
            pa.concat_tables(some, promote_options="permissive").combine_chunks()
            for some in batched(self._tables(columns, shards, within), SHARDS_AT_ONCE)
        ]
        if not tables:
            raise BadInput(
                "folder", str(self.folder), "a results folder with at least one complete file of runs"
            )
        table = pa.concat_tables(tables, promote_options="permissive")
        if "seed" in table.column_names:  # one type for every seed and shard format
            table = table.set_column(
                table.column_names.index("seed"), "seed", table["seed"].cast(pa.uint64())
            )
        del tables  # lets Arrow free each column as it is converted
        frame: pd.DataFrame = table.to_pandas(
            split_blocks=True, self_destruct=True, strings_to_categorical=categories
        )
        return frame

    def _tables(
        self, columns: Sequence[str] | None, shards: Collection[str] | None, within: str
    ) -> Iterator[pa.Table]:
        names = None if shards is None else {run_file(shard) for shard in shards}
        for name in if_long(sorted(self.entries), "reading runs", "file"):
            if name.startswith(within + "/") and (names is None or name in names):
                yield self._table(name, columns).replace_schema_metadata(None)

    def _table(self, name: str, columns: Sequence[str] | None) -> pa.Table:
        import pyarrow as pa

        try:
            return read_shard(self.read(name), columns, drop_unused=True)
        except (pa.ArrowException, OSError):
            message = f"{self.folder}: {name} cannot be read as Parquet; `ceasefire verify` says what to do"
            raise CeasefireError(message) from None
