"""Check and convert the arguments that several public functions share."""

from __future__ import annotations

import os
from collections.abc import Mapping
from numbers import Integral
from typing import Any

import numpy as np

from environment.errors import BadInput
from environment.frameworks import Framework

type FrameworkLike = str | os.PathLike[str] | Framework
"""The name of a built-in framework, the path of a TOML file, or a `Framework`."""

KEYWORDS = {"days": "scenario.days", "russia": "rules.russia", "ukraine": "rules.ukraine"}
"""Keywords that stand for a dotted key, as in `CeasefireModel`."""


def whole_number(name: str, value: object, low: int, high: int) -> int:
    """Return `value` as an int, or raise `BadInput` unless it is a whole number from `low` to `high`."""
    if isinstance(value, bool) or not isinstance(value, Integral) or not low <= int(value) <= high:
        raise BadInput(name, value, f"a whole number from {low:,} to {high:,}")
    return int(value)


def checked_seed(seed: object) -> int:
    """Return a valid seed as an int."""
    return whole_number("seed", seed, 0, 2**64 - 1)


def merged_settings(settings: Mapping[str, Any] | None, keywords: Mapping[str, Any]) -> dict[str, Any]:
    """Return a mapping of settings updated with keyword settings, by dotted key."""
    if settings is not None and not isinstance(settings, Mapping):
        raise BadInput("settings", settings, 'a mapping such as {"reliability": 0.9}')
    merged = {**(settings or {}), **{KEYWORDS.get(key, key): value for key, value in keywords.items()}}
    return {key: value.item() if isinstance(value, np.generic) else value for key, value in merged.items()}


def name_or_path(name: str, value: object) -> str:
    """Return a built-in name or the path of a file as a string."""
    if not isinstance(value, str | os.PathLike):
        raise BadInput(name, value, "a built-in name or the path of a TOML file")
    return os.fspath(value)


def framework_source(framework: object) -> str | Framework:
    """Return a framework argument in a form that `experiments.scenario.resolve` accepts."""
    if isinstance(framework, Framework):
        return framework
    if not isinstance(framework, str | os.PathLike):
        raise BadInput("framework", framework, "a built-in name, the path of a TOML file or a Framework")
    return os.fspath(framework)
