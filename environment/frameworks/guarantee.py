"""Decide whether a framework relies on Ukraine's partners, and so on its entry into force and its term."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from environment.frameworks.framework import Framework
from environment.parameters import Value


def asks_partners(called: Iterable[str]) -> bool:
    """Return whether the states that a tier asks include any but Ukraine."""
    return not set(called) <= {"ukraine", "UKR"}


def has_guarantee(framework: Framework, values: Mapping[str, Value]) -> bool:
    """Return whether anything in a framework waits for its entry into force and ends with its term (R36).

    With ``entry.partners_only``, that is only what partners do: their tiers, their force on the contact line, and their
    response to Ukraine's own breaches.
    """
    if framework.deployment.on_line.value:
        return True
    if any(asks_partners(tier.called.value) for tier in framework.tiers):
        return True
    return has_guarantee_alone(values, framework.binds_ukraine)


def has_guarantee_alone(values: Mapping[str, Value], binds_ukraine: bool) -> bool:
    """Return `has_guarantee` for a framework that asks only Ukraine, and has no force on the contact line."""
    return binds_ukraine or not values["entry.partners_only"]
