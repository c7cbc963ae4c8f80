"""Write the paper's output folder with its manifest, and the replication archive of its results."""

from __future__ import annotations

import json
import re
import zipfile
from collections.abc import Iterator, Mapping
from hashlib import sha256
from pathlib import Path
from typing import Any

from analysis.storage.atomic_folder import place_whole, refuse_others
from ceasefire.publishing.paper.plan import (
    CONTRIBUTION_DRIVERS,
    PLAN_FILE,
    VARIED_ASSUMPTIONS,
    PaperResults,
)
from ceasefire.publishing.paper.step_tables import computed_tables
from environment.errors import BadInput
from environment.support.file_limits import limited, read_json
from environment.support.user_files import replacing
from experiments.storage.checksums import DIGEST, read_ledger
from experiments.storage.copied_files import contents
from experiments.storage.folder import read_provenance
from experiments.storage.layout import FAILURES, LEDGER, SHARD_FOLDERS
from experiments.storage.old_formats import origin_of
from experiments.storage.quarantine import rescue_others, unchanged_files

MANIFEST, MARK = "manifest.json", "ceasefire paper"
NAME = re.compile(r"(?:\w[\w.-]*/)*\w[\w.-]*")
"""Matches a relative file name that cannot point outside the paper's folder."""

type Files = dict[str, bytes]
README = """Stored results behind a paper made by `ceasefire paper`.

{title}
{model}

Another version of the model refuses these results, so install that one first. Then, in an empty folder:

  python3 -m zipfile -e ARCHIVE.zip {folder}
  ceasefire paper{size}                                   # builds the paper, byte for byte as published
  ceasefire trace reliability.effect.0.41                 # recalculates a number of the paper from its runs

Each study has a folder. In it, study.toml describes the design, runs/ and baselines/ have one row per simulated
cease-fire (Parquet), and the file `ledger` lists the SHA-256 checksum of every file.
"""
EPOCH = (1980, 1, 1, 0, 0, 0)
"""A fixed timestamp for zip entries, which makes the archive reproducible."""


def write_paper(files: Mapping[str, bytes], out: Path) -> None:
    """Write the paper's files atomically, replacing an earlier paper. Raise `BadInput` if `out` has other files.

    Edited files of the earlier paper go to its quarantine.
    """
    check_paper_folder(out)
    if files_of_paper(out):
        checksums = read_json(out / MANIFEST)["files"]
        rescue_others(out, out, {out / MANIFEST, *unchanged_files(out, checksums)})
    place_whole(out.resolve(), files, out.resolve().parent, ".paper-")


def check_paper_folder(out: Path) -> None:
    """Raise `BadInput` unless `out` is new, is empty, or contains only the files of an earlier paper."""
    allowed = f"a new or empty folder, or one that contains only an earlier paper and its {MANIFEST}"
    refuse_others(out, files_of_paper(out), allowed)


def files_of_paper(out: Path) -> set[str] | None:
    """Return the file names in a folder's manifest, or None if the folder does not contain a paper."""
    try:
        content = read_json(out / MANIFEST)
        named = content["files"].items()
        sound = all(NAME.fullmatch(name) and DIGEST.fullmatch(digest) for name, digest in named)
        return {MANIFEST, *content["files"]} if sound and content["what"] == MARK else None
    except (OSError, ValueError, KeyError, TypeError, AttributeError):
        return None


def manifest(files: Files, results: PaperResults) -> dict[str, Any]:
    """Return the paper's manifest: the checksums of its output files and of the results behind them."""
    inputs = {name: results.checksum(name) for name in filter(results.is_stored, results.plan.steps)}
    digests = {name: sha256(data).hexdigest() for name, data in sorted(files.items())}
    return {"what": MARK, "plan": PLAN_FILE, "results": inputs, "files": digests}


def json_bytes(value: Any) -> bytes:
    """Encode a value as reproducible UTF-8 JSON."""
    return (json.dumps(value, indent=1, ensure_ascii=False, allow_nan=False) + "\n").encode()


def write_archive(results: PaperResults, file: Path) -> int:
    """Write a zip file of the results needed to rebuild the paper, and return its size in bytes."""
    check_archive(file)
    file.parent.mkdir(parents=True, exist_ok=True)
    home = results.at_default().home.as_posix()
    provenance = read_provenance(results.folder(next(iter(results.plan.studies)))) or {}
    model, size = origin_of(provenance).made_by, f" --runs {results.runs}" if results.runs else ""
    readme = README.format(title=results.plan.title, model=model, folder=home, size=size)
    with replacing(file) as packed, zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, data in [("README.txt", readme.encode()), *_archived(results)]:
            entry = zipfile.ZipInfo(name, EPOCH)
            entry.external_attr = 0o644 << 16
            archive.writestr(entry, data, zipfile.ZIP_DEFLATED)
    return file.stat().st_size


def check_archive(file: Path) -> None:
    """Raise `BadInput` if `file` exists and is not an earlier replication archive."""
    try:
        with zipfile.ZipFile(limited(file)) as archive, archive.open("README.txt") as readme:
            ours = readme.read(50) == README[:50].encode()
    except FileNotFoundError:
        ours = True
    except (OSError, zipfile.BadZipFile, KeyError):
        ours = False
    if file.is_symlink() or not ours:
        raise BadInput("--archive", str(file), "a new file, or an earlier archive of a paper")


def _archived(results: PaperResults) -> Iterator[tuple[str, bytes]]:
    """Yield the name and contents of each file for the replication archive. A sampled study has tables instead."""
    for name in results.stored():
        folder = results.folder(name)
        is_sampled = name in (CONTRIBUTION_DRIVERS, *VARIED_ASSUMPTIONS)
        if (folder / LEDGER).is_file() and not is_sampled:
            runs = tuple(f"{each}/" for each in (*SHARD_FOLDERS, FAILURES))
            kept = [LEDGER, *(e for e in sorted(read_ledger(folder)) if "/" not in e or e.startswith(runs))]
        else:
            kept = [path.name for path in contents(folder) if path.suffix in (".csv", ".json", ".toml")]
        files = {entry: (folder / entry).read_bytes() for entry in kept}
        if is_sampled and not results.file(name).is_file():
            files |= computed_tables(folder)
        yield from ((f"{name}/{entry}", files[entry]) for entry in sorted(files))
