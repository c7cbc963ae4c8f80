"""Find the files that a study refers to, and embed their contents so that the study is self-contained."""

from __future__ import annotations

import os
from collections.abc import Iterator
from itertools import chain
from pathlib import Path
from typing import Any

from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.support.file_limits import DOCUMENT
from environment.support.toml_files import is_toml, read_toml
from environment.support.user_files import user_path
from experiments.designs.study_model import Study
from experiments.settings.keys import rule_file


def with_files(study: Study, base: Path) -> Study:
    """Return the study with the contents of its framework and scenario files embedded.

    Missing files are skipped, because a resumed folder may have copies of them (see `with_stored_files`).

    Parameters
    ----------
    base
        The study's folder, which is searched before the current folder.

    Raises
    ------
    BadInput
        If a file is invalid.
    """
    from experiments.settings.scenario import read_patch

    files = dict(study.files)
    changes: dict[str, Any] = {}
    for framework in _framework_names(study):
        path = _find_file(framework, base, "framework")
        if framework not in files and is_toml(framework) and path is not None:
            files[framework] = frameworks.to_mapping(frameworks.load(path))
    path = _find_file(study.scenario, base, "scenario")
    if study.scenario not in files and is_toml(study.scenario) and path is not None:
        name, values, _ = read_patch(str(path))
        files[study.scenario] = {"name": name, "set": values}
    changes["settings"] = {key: _resolve_rule_path(value, base) for key, value in study.settings.items()}
    if study.changes:
        changes["changes"] = {key: _resolve_rule_path(value, base) for key, value in study.changes.items()}
    changes["parameters"] = {
        key: tuple(_resolve_rule_path(value, base) for value in values)
        for key, values in study.parameters.items()
    }
    return study.model_copy(update={**changes, "files": files})


def with_stored_files(study: Study, folder: Path) -> Study:
    """Return the study with any missing framework or scenario files taken from a results folder's copy."""
    try:
        stored = read_toml(folder / "study.toml", most=DOCUMENT).get("files", {})
    except BadInput:
        return study
    named = {*_framework_names(study), study.scenario} - set(study.files)
    files = {name: stored[name] for name in named if isinstance(stored, dict) and name in stored}
    return study.model_copy(update={"files": {**study.files, **files}}) if files else study


def files_of(study: Study) -> list[Path]:
    """Return the framework, scenario and agent files that a study names."""
    values = chain(study.settings.values(), (study.changes or {}).values(), *study.parameters.values())
    rules = [file for file in map(rule_file, values) if file]
    return [user_path(name) for name in (*study.files, study.scenario, *rules) if Path(name).suffix]


def _framework_names(study: Study) -> Iterator[str]:
    """Yield the name or path of every framework that a study uses."""
    yield study.framework
    for lists in (study.parameters, *study.together.values()):
        yield from map(str, lists.get("framework", ()))
    for values in study.points:
        yield str(values.get("framework", study.framework))
    for names in study.named.values():
        for values in names.values():
            yield str(values.get("framework", study.framework))


def _find_file(name: str, base: Path, argument: str) -> Path | None:
    """Find a file in the study's folder or the current folder; return None if it is in neither."""
    path = user_path(name, argument)
    return next((place for place in (base / path, path) if place.is_file()), None)


def _resolve_rule_path(value: Any, base: Path) -> Any:
    """Resolve the path in a user-defined decision rule against the study's folder; leave other values unchanged."""
    file = rule_file(value)
    if file is None:
        return value
    path, name = user_path(file, "rules"), value.removeprefix(file)
    if path.is_file() or not (base / path).is_file():
        return value
    try:
        return os.path.relpath(base / path) + name
    except ValueError:  # on another Windows drive
        return f"{(base / path).absolute()}{name}"
