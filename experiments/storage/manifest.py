"""Write and check a report's manifest: the checksums of its files and of the runs that it describes."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path, PurePosixPath
from typing import Any

from environment.support.file_limits import limited, read_json
from experiments.storage.checksums import DIGEST, LedgerEntry
from experiments.storage.copied_files import is_ignored, original_bytes
from experiments.storage.layout import is_safe, is_shard
from packaging_support.names import VERSION

REPORT, MANIFEST = "report", "manifest.json"
MARK = "ceasefire report"
UNLISTED = "is not in the report's manifest"


def results_digest(entries: Mapping[str, LedgerEntry]) -> str:
    """Return a SHA-256 digest that identifies a folder's study, provenance and runs."""
    lines = sorted(
        (name, entry["sha256"])
        for name, entry in entries.items()
        if is_shard(entry["name"]) or name in ("study.toml", "provenance.json")
    )
    return hashlib.sha256(json.dumps(lines).encode()).hexdigest()


def manifest_text(files: Mapping[str, bytes], basis: Mapping[str, str]) -> bytes:
    """Return the JSON content of a report's manifest.

    Parameters
    ----------
    files
        Every other file of the report, by name.
    basis
        The digests of the runs that the report describes (`report_basis`).
    """
    digests = {name: hashlib.sha256(files[name]).hexdigest() for name in sorted(files)}
    content = {"what": MARK, "release": VERSION, **basis, "files": digests}
    return (json.dumps(content, indent=1) + "\n").encode()


def read_manifest(folder: Path) -> dict[str, Any] | None:
    """Return the manifest in a report's folder, or None if it is missing or invalid. Its names may be unsafe."""
    try:
        content = read_json(folder / MANIFEST)
        files = content["files"]
        sound = content["what"] == MARK and isinstance(content["results"], str)
        sound = sound and all(map(DIGEST.fullmatch, files.values()))
    except (OSError, ValueError, KeyError, TypeError, AttributeError):
        return None
    return dict(content) if sound else None


def manifest_flaws(
    folder: Path, is_current: Callable[[Mapping[str, Any]], bool]
) -> Iterator[tuple[str, str]]:
    """Compare a report with its manifest, and yield ``(file, problem)`` for each mismatch.

    Parameters
    ----------
    folder
        The report's folder.
    is_current
        Returns whether a manifest describes the runs that are now stored.
    """
    if folder.is_symlink() or not folder.is_dir():
        yield REPORT, "is not a folder"
        return
    manifest = read_manifest(folder)
    if manifest is None:
        yield f"{REPORT}/{MANIFEST}", "is missing or is not a valid report manifest"
        return
    if not is_current(manifest):
        yield f"{REPORT}/{MANIFEST}", "describes different runs from those now stored"
    for name, digest in manifest["files"].items():
        if is_safe(folder, name) and (flaw := _flaw(folder / name, digest)):
            yield f"{REPORT}/{name}", flaw
    for path in sorted(folder.rglob("*")):
        name = PurePosixPath(path.relative_to(folder)).as_posix()
        if any(map(is_ignored, (path, *map(folder.joinpath, PurePosixPath(name).parents[:-1])))):
            continue
        if (path.is_symlink() or not path.is_dir()) and name != MANIFEST and name not in manifest["files"]:
            yield f"{REPORT}/{name}", UNLISTED


def _flaw(path: Path, digest: str) -> str | None:
    try:
        data = limited(path).read_bytes()
    except FileNotFoundError:
        return "is missing"
    except OSError as error:
        return f"cannot be read ({error.strerror})"
    return "differs from the report's manifest" if original_bytes(path.name, data, digest) is None else None
