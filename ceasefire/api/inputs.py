"""Convert the settings, framework and scenario arguments of public functions."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from environment.errors import BadInput
from environment.frameworks.framework import Framework
from environment.support.plain_values import plain
from experiments.settings.combining import call_settings, refuse_two_names
from experiments.settings.plain_names import DAYS, stored_framework, stored_settings, stored_value

type FrameworkLike = str | os.PathLike[str] | Framework
"""The name of a built-in framework, the path of a TOML file, or a `Framework`."""


def merged_settings(
    settings: Mapping[str, Any] | None,
    keywords: Mapping[str, Any],
    scenario: object = None,
    horizon: str = DAYS,
) -> dict[str, Any]:
    """Return the settings and the keywords of a call as one source, under their stored names."""
    given = call_settings(settings, plain(keywords))
    refuse_two_names(given, horizon=horizon)
    return stored_settings(given, None, scenario, horizon)


def name_or_path(name: str, value: object) -> str:
    """Return a built-in name or the path of a file as a string."""
    if not isinstance(value, str | os.PathLike):
        raise BadInput(name, value, "a built-in name or the path of a TOML file")
    return str(stored_value(name, os.fspath(value)))


def framework_source(framework: object) -> str | Framework:
    """Return a framework argument in a form that `experiments.settings.scenario.resolve` accepts."""
    if isinstance(framework, Framework):
        return framework
    if not isinstance(framework, str | os.PathLike):
        raise BadInput("framework", framework, "a built-in name, the path of a TOML file or a Framework")
    return str(stored_framework(os.fspath(framework)))
