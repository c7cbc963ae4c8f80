"""Find runs of talks by what happens in them, which differs between model versions."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache

from ceasefire.page.request import CeasefireRequest
from ceasefire.page.tools.shown_talks import ShownTalks

MOST_TRIES = 100


def second_attempt_agrees(shown: ShownTalks) -> bool:
    """Return whether the first attempt fails, and the second leads to a cease-fire."""
    return shown.attempt == 2 and bool(shown.course.truces)


@cache
def replication_with(guarantee: str, condition: Callable[[ShownTalks], bool]) -> int:
    """Return the first replication whose talks under a guarantee meet a condition."""
    requests = (CeasefireRequest.parse({"framework": guarantee, "replication": k}) for k in range(MOST_TRIES))
    return next(request.replication for request in requests if condition(ShownTalks(request)))
