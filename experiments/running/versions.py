"""Compare the code and library versions of the machines in a sweep, which must match to give identical shards."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from importlib import metadata

from environment.engine.compiler.kernel import ROOT, files_digest
from experiments.engines import ENGINES, engine_rules_digest
from experiments.versioning.identity import LIBRARIES, SEMANTICS, SHORT

FOLDERS = ("packaging_support", "environment", "agents", "experiments")
KINDS = (".py", ".toml", ".csv")

type Versions = dict[str, str]
"""Version numbers and digests, by the name of the component."""


def code_digest() -> str:
    """Return the SHA-256 digest of all source and data files that affect runs, as they are on disk now."""
    paths = (path for folder in FOLDERS for path in sorted((ROOT / folder).rglob("*")))
    return files_digest(path for path in paths if path.suffix in KINDS)


CODE = code_digest()
"""Digest of the code at import time. The files on disk may change while the process runs."""


def versions(engine: str) -> Versions:
    """Return the versions and digests that must match for two machines to write identical shards.

    Parameters
    ----------
    engine
        ``module:function``.
    """
    entries = {"semantics version": str(SEMANTICS), "rules digest": str(engine_rules_digest(engine))}
    if engine == ENGINES["compiled"]:
        from environment.engine.compiler.kernel import loop_digest

        entries["loop digest"] = loop_digest()
    entries["code digest"] = CODE
    entries["Python"] = f"{sys.version_info.major}.{sys.version_info.minor}"
    return entries | {name: metadata.version(name) for name in LIBRARIES}


def difference(ours: Mapping[str, str], theirs: Mapping[str, str]) -> str:
    """Describe how a worker's versions differ from the local ones; return an empty string if they match."""
    return ", ".join(
        f"{name} {_short(theirs.get(name, 'unknown'))} there and {_short(value)} here"
        for name, value in ours.items()
        if theirs.get(name) != value
    )


def _short(value: str) -> str:
    return value[:SHORT]
