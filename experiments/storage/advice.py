"""Tell the user how to repair or finish a particular results folder.

Resuming restores almost any file, but needs the model version and the libraries that wrote the folder. The advice
names ``--resume`` only where it will be accepted.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from environment.support.platforms import shell_join
from experiments.engines import DEFAULT_ENGINE, ENGINES
from experiments.running.plan import PROVENANCE, STUDY_FILE, library_versions
from experiments.storage.folder import is_design, part_folders, read_provenance
from experiments.storage.layout import RUNS, VARIED_FOLDERS, is_derived
from experiments.storage.old_formats import origin_of
from experiments.storage.stated_version import stated_version
from experiments.versioning.identity import SEMANTICS

RESTORE = "restore {} from a backup or another copy of the folder"
REPEAT = "repeat the command that started the sweep, with --resume"


@dataclass(frozen=True)
class Advice:
    """Instructions for repairing or finishing one results folder.

    Parameters
    ----------
    resume
        An instruction that resumes the folder.
    obstacle
        Why this installation cannot resume it; empty if it can.
    """

    folder: Path
    resume: str
    obstacle: str

    def repair(self, name: str) -> str:
        """Return the instruction that repairs a damaged or missing file."""
        if not self.obstacle:
            return f"{self.resume}, or {RESTORE.format(name)}"
        if is_derived(name):
            return f"{RESTORE.format(name)} if you need it; the runs can be read without it"
        return f"{RESTORE.format(name)} ({self.obstacle})"

    def finish(self) -> str:
        """Return the instruction that completes an unfinished sweep."""
        return f"run the study again in a new folder ({self.obstacle})" if self.obstacle else self.resume

    def report(self, partial: bool = False) -> str:
        """Return the instruction that writes the folder's report."""
        return _run("report", str(self.folder), *(["--partial"] if partial else []))


def advice_for(folder: Path, damaged: set[str]) -> Advice:
    """Return the advice for a results folder, given which of its study and provenance files are unusable."""
    sources = [folder, *part_folders(folder)]
    provenance = next(filter(None, map(read_provenance, sources)), {})
    obstacle = _version_obstacle(provenance or {"semantics": stated_version(folder) or SEMANTICS})
    if not obstacle and {STUDY_FILE, PROVENANCE} <= damaged and any((folder / RUNS).glob("*.parquet")):
        obstacle = f"it cannot be resumed without {STUDY_FILE} or {PROVENANCE}"
    engine = next((name for name, path in ENGINES.items() if path == provenance.get("engine")), None)
    if engine is None or STUDY_FILE in damaged or folder.name in VARIED_FOLDERS or is_design(folder):
        return Advice(folder, REPEAT, obstacle)
    options = [] if engine == DEFAULT_ENGINE else ["--engine", engine]
    return Advice(
        folder, _run("sweep", str(folder / STUDY_FILE), "--out", str(folder), *options, "--resume"), obstacle
    )


def _run(*words: str) -> str:
    return f"run `{shell_join(['ceasefire', *words])}`"


def _version_obstacle(provenance: Mapping[str, Any]) -> str:
    """Return why the installed versions cannot resume a folder; empty if they can."""
    if not origin_of(provenance).is_repeatable:
        version = provenance["semantics"]
        return f"only model version {version} can resume this folder, and this is version {SEMANTICS}"
    stored = provenance.get("versions")
    if not isinstance(stored, Mapping):
        return ""
    needed = [
        f"{name} {stored.get(name)}" for name, own in library_versions().items() if stored.get(name) != own
    ]
    return f"this folder can only be resumed with {' and '.join(needed)}" if needed else ""
