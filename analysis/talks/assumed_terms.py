"""Name the terms of a treaty that move survival by assumption in a model version."""

from __future__ import annotations

from collections.abc import Iterable

from environment.talks.packages import Option
from environment.talks.sentences import assumed_effects

FIRST_WITH_ARMY = 14
"""The first model version in which the size of Ukraine's army changes the value of a new war."""


def assumed_effects_in(model_version: int | None, options: Iterable[Option]) -> list[str]:
    """Return `assumed_effects` for those options that have theirs in a model version. None is the current version."""
    if model_version and model_version < FIRST_WITH_ARMY:
        options = (option for option in options if not option.army)
    return assumed_effects(options)
