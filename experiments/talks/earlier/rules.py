"""The earlier rules for the settings of talks and for the terms of a package."""

from __future__ import annotations

from collections.abc import Mapping

from environment.errors import BadInput
from environment.parameters import Value
from environment.talks.parameters import FINAL_SHARE, GOOD_FAITH, WHOLE_DEALS

LONGEST_WORTH = 5.0  # years; the shortest guarantee, so that none expires within a simulated run


def check_added_effects(values: Mapping[str, Value]) -> None:
    """Raise `BadInput` if the parameters of some talks need more than the added effects of single terms can give."""
    if float(values["worth.years"]) > LONGEST_WORTH:
        allowed = f"at most {LONGEST_WORTH:g} (y), unless {WHOLE_DEALS} is 1"
        raise BadInput("worth.years", values["worth.years"], allowed, where="--set")
    for key, only in ((FINAL_SHARE, 1), (GOOD_FAITH, 0)):
        if values[key] != only:
            raise BadInput(key, values[key], f"only {only}, unless {WHOLE_DEALS} is 1", where="--set")
