"""Compute the tables that the paper reads from a results folder of talks or of a sampled study."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path

from analysis.estimation.point_columns import with_parameters
from analysis.formats.table_files import csv_text
from analysis.results.sampled_results import SampledResults
from analysis.storage.results_folder import open_results
from analysis.storage.stored_tables import stored_talks
from analysis.talks.agreement import talks_table
from experiments.storage.checksums import read_ledger
from experiments.storage.manifest import results_digest


def computed_tables(folder: Path) -> dict[str, bytes]:
    """Return a folder's tables as CSV files, by name. They are computed once for the same study and runs."""
    return _tables(folder.absolute(), results_digest(read_ledger(folder)))


@lru_cache(maxsize=64)
def _tables(folder: Path, digest: str) -> dict[str, bytes]:
    stored = open_results(folder)
    if stored.sampled:
        frames = SampledResults.from_folder(stored).tables()
    else:
        runs, _ = stored_talks(stored)
        frames = {"talks": with_parameters(talks_table(runs, stored.study.varied()), stored.study)}
    return {f"{name}.csv": csv_text(frame).encode() for name, frame in frames.items()}
