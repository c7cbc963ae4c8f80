"""Record the key with which each step's results folder was simulated, so that outdated runs are never published."""

from __future__ import annotations

import json
from itertools import count
from pathlib import Path
from typing import Any

from ceasefire.publishing.paper.plan import STUDIES, PaperResults
from ceasefire.publishing.paper.step_keys import step_key
from environment.errors import BadInput
from environment.support.file_limits import read_json
from environment.support.platforms import move
from environment.support.user_files import write_files
from experiments.running.progress import say


def _key_file(results: PaperResults, name: str) -> Path:
    return results.home / f".{name}.key"


def key_of_runs(results: PaperResults, name: str) -> Any:
    """Return the key with which a step's folder was simulated, or None if it was made in another way."""
    try:
        return read_json(_key_file(results, name))
    except (OSError, ValueError):
        return None


def record_key(results: PaperResults, name: str) -> None:
    """Record that a step's folder is simulated with the current key."""
    key = step_key(results, name)._asdict()
    if key != key_of_runs(results, name):
        write_files(results.home, {_key_file(results, name).name: json.dumps(key)}, "--results")


def claim_folder(results: PaperResults, name: str, movable: bool = False) -> None:
    """Make sure that a step's folder has no outdated runs, and record the key of a new one.

    Parameters
    ----------
    movable
        Whether to rename an outdated folder, instead of raising `BadInput`.
    """
    folder, stored = results.folder(name), key_of_runs(results, name)
    if folder.exists():
        key = step_key(results, name)
        if not isinstance(stored, dict):
            return
        if name in results.plan.studies:  # its estimates are calculated afresh from the runs
            stored["estimator"] = key.estimator
        if not (reason := key.why_outdated(stored)):
            record_key(results, name)
            return
        if not movable:
            if name in STUDIES and (stored.get("model"), stored.get("probe")) == (key.model, key.probe):
                return  # resuming the sweep extends it, or says why it cannot
            allowed = f"current results ({reason}); move this folder away and repeat the command"
            raise BadInput(name, "outdated results", allowed, where=str(folder))
        names = (folder.with_name(f"{name}-outdated-{number}") for number in count(1))
        aside = next(each for each in names if not each.exists())
        move(folder, aside)
        say(f"{folder} is outdated, because {reason}; it is now {aside}")
    record_key(results, name)
