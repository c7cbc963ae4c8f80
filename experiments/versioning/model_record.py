"""Read the record of a model version, and describe a scenario by how it departs from the recorded defaults.

``model_versions/N.json`` holds the default of every parameter, the outcomes that the probe reads, and its digests
(`experiments.versioning.probe`). ``python -m tests.support.regolden`` writes it.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from experiments.settings.scenario import Scenario, resolve
from experiments.talks.setting import Setting, resolve_talks
from experiments.versioning import identity
from experiments.versioning.earlier_versions import FOLDER, KEY


class ModelRecord(NamedTuple):
    """What one model version does. All fields are empty if the version has not been recorded.

    `probe` is the digest of all probe runs, and `ceasefires` that of those without talks.
    """

    probe: str = ""
    outcomes: tuple[str, ...] = ()
    defaults: Mapping[str, Any] = {}
    ceasefires: str = ""


def record_file(model_version: int | None = None) -> Path:
    """Return the path of a model version's record, by default the current one's."""
    return FOLDER / f"{model_version or identity.SEMANTICS}.json"


def recorded(model_version: int | None = None) -> ModelRecord:
    """Return the record of a model version, by default the current one."""
    return _read(record_file(model_version))


@cache
def _read(file: Path) -> ModelRecord:
    if not file.is_file():
        return ModelRecord()
    stored = json.loads(file.read_text("utf-8"))
    return ModelRecord(
        stored["probe"], tuple(stored["outcomes"]), stored["defaults"], stored.get("ceasefires", "")
    )


def values_of(scenario: Scenario | Setting) -> dict[str, Any]:
    """Return every parameter and clause of a cease-fire's scenario, or of talks, by dotted key."""
    if isinstance(scenario, Setting):
        return values_of(scenario.base) | dict(scenario.values)
    form = scenario.canonical()
    clauses = {
        f"framework.{key}": list(value) if isinstance(value, tuple) else value
        for key, value in form["framework"].items()
        if key != "name"
    }
    return clauses | dict(form["parameters"])


@cache
def current_defaults(talks: bool = True, model_version: int | None = None) -> Mapping[str, Any]:
    """Return the default of every parameter and the plan's clauses, with or without the parameters of the talks."""
    settings = {KEY: model_version} if model_version else {}
    return values_of(resolve_talks(settings=settings) if talks else resolve(settings=settings))


def departures(scenario: Scenario | Setting, model_version: int | None = None) -> dict[str, Any]:
    """Return the values in which a scenario differs from the recorded defaults, with None for what it lacks.

    A parameter that has been added since the record is compared with its current default. Adding one therefore changes
    no description, whereas changing a recorded default changes the description of every scenario that uses it.
    The record is that of an earlier `model_version`, or else of the version that last changed this kind of run.
    """
    is_talks = isinstance(scenario, Setting)
    latest = identity.SEMANTICS if is_talks else identity.CEASEFIRE_SEMANTICS
    values, then = values_of(scenario), recorded(model_version or latest).defaults
    current = current_defaults(is_talks, model_version)
    usual = {key: then.get(key, now) for key, now in current.items()}
    differing = {key: value for key, value in values.items() if value != usual.get(key)}
    parts = {_part(key) for key in values}
    lacking = {key if _part(key) in parts else _part(key) for key in usual.keys() - values.keys()}
    return differing | dict.fromkeys(lacking)


def _part(key: str) -> str:
    """Return the part of a framework, such as a tier, to which a clause belongs."""
    return ".".join(key.split(".")[:2])


def digest_of(content: Any) -> str:
    """Return a short SHA-256 digest of JSON-compatible content. It is the same on every machine."""
    text = json.dumps(content, sort_keys=True, separators=(",", ":"))
    return hashlib.sha256(text.encode()).hexdigest()[: identity.SHORT]
