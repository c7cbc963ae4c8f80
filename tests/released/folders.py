"""Helpers for comparing results folders with those that a release wrote."""

import hashlib
import tarfile
from pathlib import Path

import pyarrow as pa

from tests.support.small_sweep import run_here

SMALL = {"workers": 1, "figures": False, "progress": False}
OURS, THEIRS = (f"parquet-cpp-arrow version {version}".encode() for version in (pa.cpp_version, "26.0.1"))


def checksums(name):
    """Return the checksums that the shards would have if they named the releases' pyarrow as their writer."""
    shards = (path for path in Path(name).rglob("*.parquet") if path.parent.name in ("runs", "baselines"))
    return {
        path.relative_to(name).as_posix(): hashlib.sha256(path.read_bytes().replace(OURS, THEIRS)).hexdigest()
        for path in shards
    }


def short_digest(text):
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def unpack_here(archives, folder, monkeypatch):
    """Unpack a release's folders, make their parent the working directory, and run sweeps in this process."""
    for path in archives:
        with tarfile.open(path) as archive:
            archive.extractall(folder, filter="data")
    monkeypatch.chdir(folder)
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)


def words_of(results):
    return " ".join(repr(results).split())
