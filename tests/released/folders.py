"""Helpers for comparing results folders with those that a release wrote."""

import hashlib
import tarfile
from pathlib import Path

from tests.support.small_sweep import run_here

SMALL = {"workers": 1, "figures": False, "progress": False}


def checksums(name):
    shards = (path for path in Path(name).rglob("*.parquet") if path.parent.name in ("runs", "baselines"))
    return {
        path.relative_to(name).as_posix(): hashlib.sha256(path.read_bytes()).hexdigest() for path in shards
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
