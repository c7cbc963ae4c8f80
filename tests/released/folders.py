"""Helpers for comparing results folders with those that a release wrote."""

import hashlib
from pathlib import Path

SMALL = {"workers": 1, "figures": False, "progress": False}


def checksums(name):
    shards = (path for path in Path(name).rglob("*.parquet") if path.parent.name in ("runs", "baselines"))
    return {
        path.relative_to(name).as_posix(): hashlib.sha256(path.read_bytes()).hexdigest() for path in shards
    }


def short_digest(text):
    return hashlib.sha256(text.encode()).hexdigest()[:16]
