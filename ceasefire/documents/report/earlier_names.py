"""Find the present name of a number in a report of release 1 or 2."""

from __future__ import annotations

import math
import re
from collections.abc import Iterable
from difflib import SequenceMatcher

from analysis.estimation.quantity_names import name_of
from analysis.wording.named_numbers import VERSUS, NamedEstimate

SAME_VALUE = 1e-8
"""The relative difference up to which two stored values are one."""
QUANTITY = re.compile(
    r"(?:estimate-|likely-|gain-|change-)?(?P<key>.+?)(?:_(?P<arm>monitoring_only|before|ukraine_alone|ukraine_acts))?"
)
"""Matches the second part of an earlier name: its table, its quantity and any baseline."""
SURVIVAL = ("survival", "one_year_survival")
CONTRIBUTION = ("contribution", "one_year_survival_vs_ukraine_alone")
RENAMED = {
    **dict.fromkeys(("holds", "lasts", "survived"), SURVIVAL),
    **dict.fromkeys(("holds_added", "holds_over", "lasts_over"), CONTRIBUTION),
    "gained": ("survival_gain",),
    "effect": ("violence_prevented_share",),
    "collapse": ("collapse_risk",),
    "abrogation": ("renunciation_risk",),
    "direct_war": ("war_risk_to_horizon",),
    "direct_war_risk": ("war_risk_to_horizon",),
}
"""The present names of the earlier keys that `name_of` does not translate."""
ARMS = {
    **dict.fromkeys(("monitoring_only", "before"), "monitoring-only"),
    **dict.fromkeys(("ukraine_alone", "ukraine_acts"), "ukraine-alone"),
}


def successor(earlier: NamedEstimate, numbers: Iterable[NamedEstimate]) -> NamedEstimate | None:
    """Return the number that has the quantity and the value of an `earlier` one, in the case with the nearest name."""
    _, quantity, *case = earlier.name.split(".")
    parts = QUANTITY.fullmatch(quantity)
    if not parts:
        return None
    key = parts["key"]
    keys = RENAMED.get(key, (name_of(key),))
    arm = "" if keys is CONTRIBUTION else ARMS.get(parts["arm"], "")
    is_difference = "difference" in case
    wanted = ".".join(filter(None, [arm, *case])).replace("observe-only", ARMS["monitoring_only"])

    def is_same(number: NamedEstimate) -> bool:
        _, own_key, *own_case = number.name.split(".")
        is_alike = own_key in keys and (VERSUS in own_case) == is_difference
        return is_alike and math.isclose(number.value, earlier.value, rel_tol=SAME_VALUE)

    def likeness(number: NamedEstimate) -> float:
        return SequenceMatcher(None, wanted, ".".join(number.name.split(".")[2:])).ratio()

    return max(filter(is_same, numbers), key=likeness, default=None)
