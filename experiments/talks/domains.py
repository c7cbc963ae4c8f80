"""Describe the values that the parameters of the talks take, for advice on a refused one."""

from __future__ import annotations

from environment.support.readings import Domain
from environment.talks.parameters import schema
from experiments.settings.keys import spec_domain


def talks_domain(key: str) -> Domain | None:
    """Return the values that a parameter of the talks takes; None if there is no such parameter."""
    return spec_domain(schema()[key]) if key in schema() else None
