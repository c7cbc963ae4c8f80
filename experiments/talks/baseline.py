"""Derive the talks of Ukraine alone, in which Ukraine defends the cease-fire itself and no partner is bound."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from environment.talks.packages import GIVEN_ISSUES, READING
from experiments.settings.scenario import has_same_baselines, settings_without_partners
from experiments.talks.setting import Setting

OF_GUARANTEE = (
    READING,
    *GIVEN_ISSUES.values(),
    *(f"table.{issue}" for issue in (*GIVEN_ISSUES, "deployment", "binding")),
    "talks.conditionality",
)
"""The settings of the talks that have no effect without partners, so that their cases share this baseline."""


def share_ukraine_alone(settings: Sequence[Setting]) -> bool:
    """Return whether the guarantees of some talks have the same monitoring and action by Ukraine."""
    return has_same_baselines([setting.guaranteed for setting in settings])


def talks_without_partners(setting: Setting, given: Mapping[str, Any], own_clauses: bool) -> dict[str, Any]:
    """Return the settings with which the framework ``ukraine-acts`` gives the baseline of some talks.

    The arguments are those of `experiments.settings.scenario.settings_without_partners`.
    """
    kept = {key: value for key, value in given.items() if key not in OF_GUARANTEE}
    return settings_without_partners(setting.guaranteed, kept, own_clauses)
