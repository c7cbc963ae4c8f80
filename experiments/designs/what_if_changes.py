"""Recover the changes of a what-if from the studies before and after them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from environment.parameters import ATTACK_LOSS
from experiments.designs.study_model import (
    CHANGE,
    Study,
)
from experiments.settings.combining import changes_between
from experiments.settings.plain_names import (
    CALIBRATED,
    INCENTIVE,
    expanded,
    without_calibrated,
)


def changes_of(study: Study, changed_study: Study) -> list[Mapping[str, Any]]:
    """Return the settings of each change of a what-if, recovered from the studies before and after it."""
    named_settings = changed_study.named.get(CHANGE)
    if named_settings:
        return [changes_between(study.settings, settings) for settings in named_settings.values()]
    change = changes_between(study.settings, changed_study.settings)
    dropped_keys = expanded(study.settings).keys() - expanded(changed_study.settings).keys()
    if ATTACK_LOSS in dropped_keys:  # the change restored the calibrated incentive
        change = without_calibrated(change) | {INCENTIVE: CALIBRATED}
    return [change]
