"""Recognise the scenarios in which no partner responds."""

from __future__ import annotations

from collections.abc import Mapping

from environment.engine.what_ifs import BELIEVED, GROUPS
from environment.parameters import Value
from experiments.settings.scenario import CHANCES, Scenario, ukraine_acts_first
from experiments.settings.what_if_keys import field_of
from experiments.settings.what_ifs import BUILT_IN, PARTNER_RULES, is_what_if


def is_left_to_ukraine(scenario: Scenario) -> bool:
    """Return whether a scenario is equivalent to Ukraine alone, because no partner responds or is expected to."""
    clauses = scenario.framework
    if (
        not ukraine_acts_first(clauses)
        or clauses.binds_ukraine  # in the baseline, a partner answers its breaches with the usual reliability
        or clauses.deployment.on_line.value
        or scenario.values["ladder.arm"] != "full"
    ):
        return False
    later = {state for tier in clauses.tiers[1:] for state in tier.called.value}
    chances = [float(scenario.values[key]) for key in (*CHANCES, BELIEVED)]
    absent = max(chances) <= 0 and not later & {"ukraine", "UKR"}
    return not later or (absent and not sets_reliability(scenario.values))


def sets_reliability(values: Mapping[str, Value]) -> bool:
    """Return whether a what-if gives any partner a reliability above 0, or a class that may ignore it."""
    rules = [values.get(key, BUILT_IN) for key in PARTNER_RULES.values()]
    if any(rule != BUILT_IN for rule in rules):
        return True
    reliabilities = (value for key, value in values.items() if _is_reliability(key))
    return any(float(reliability) > 0 for reliability in reliabilities)


def _is_reliability(key: str) -> bool:
    """Return whether a key is a what-if for the reliability of one state or of a group."""
    if not is_what_if(key):
        return False
    return key.endswith(".reliability") or field_of(key) in GROUPS
