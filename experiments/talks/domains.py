"""Describe the values that the parameters of the talks take, for advice on a refused one."""

from __future__ import annotations

from environment.support.readings import Domain
from environment.talks.packages import ALL, issue_of
from environment.talks.parameters import schema
from experiments.settings.keys import spec_domain


def talks_domain(key: str) -> Domain | None:
    """Return the values that a parameter of the talks takes; None if there is no such parameter."""
    if key not in schema():
        return None
    if key.startswith("table."):
        options = {ALL, *(option.name for option in issue_of(key.removeprefix("table.")).options)}
        return Domain(str, accepts=lambda text: options.issuperset(text.split("|")))
    return spec_domain(schema()[key])
