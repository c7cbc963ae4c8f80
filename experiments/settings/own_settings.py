"""Check the settings of a user's classes as far as that is possible without them: opening a folder loads no class."""

from __future__ import annotations

import inspect
import math
import re
from collections.abc import Iterable, Mapping
from typing import Any

from environment.errors import BadInput, nearest
from environment.support.spellings import OWN_KEY

RANGE = re.compile(r"[-+\s\d.eE]*\d\s*\.\.\s*[-+.]*\d[-+\s\d.eE]*")
NEW_PARTY = "To add a new kind of party, let your own agent create it in __init__, as in Mediator(self.model)"
NO_CLASS = (
    "a built-in value. Your own classes are supported only as russia, ukraine, coalition or usa in run, compare, "
    f"sweep, threshold and CeasefireModel, and as talks.russia or talks.ukraine in talks and sweep. {NEW_PARTY}"
)


def own_values(changes: Mapping[str, Any], where: str | None) -> dict[str, Any]:
    """Return the changes that set attributes of a user's classes. Raise `BadInput` unless each is a single value."""
    own = {key: value for key, value in changes.items() if OWN_KEY.fullmatch(key)}
    for key, value in own.items():
        if isinstance(value, str) and RANGE.fullmatch(value):
            refuse_own_range(key, where)
        if not isinstance(value, int | float | str) or (isinstance(value, float) and math.isnan(value)):
            raise BadInput(key, value, "one number, switch or text", where=where)
    return own


def refuse_own_range(key: str, where: str | None) -> None:
    """Raise `BadInput` if a setting that is given a range is a parameter of a user's class, which has no bounds."""
    if OWN_KEY.fullmatch(key):
        allowed = "a sweep over listed values; ranges, samples and thresholds do not support a class's own parameters"
        raise BadInput(key, "a range", allowed, where=where)


def refuse_classes(settings: Mapping[str, Any], roles: Iterable[str] = ()) -> None:
    """Raise `BadInput` if a setting is a class. A caller that supports classes has taken out those for its `roles`."""
    for key, value in settings.items():
        if inspect.isclass(value):
            raise BadInput(key, value.__name__, NO_CLASS, nearest=nearest(key, roles))
