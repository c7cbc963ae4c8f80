"""Estimate how a change from a baseline is spread over the sets of assumptions."""

from __future__ import annotations

from dataclasses import replace

import numpy as np

from analysis.estimation.arms import Arm
from analysis.estimation.estimates import NOTHING, Estimate, rate
from analysis.estimation.estimators import difference, set_draws


def direction_estimates(key: str, arm: Arm, baseline: Arm) -> dict[str, Estimate]:
    """Return a quantity's ``mean`` change, its ``range`` over the sets, and the share of sets that ``agree`` in sign.

    The range is the 90% interval. It and the share are corrected for the noise of each set's runs. Both are unknown if
    that noise is too large, because the share would then only repeat the sign of the mean.
    """
    change = difference(key, arm, baseline)
    estimates = {"mean": change, "range": replace(change, low=change.p05, high=change.p95), "agree": NOTHING}
    if np.isfinite(change.p05):
        draws = set_draws(key, [arm], [baseline])
        draws = draws[:, np.isfinite(draws).all(axis=0)]
        chances = (draws * change.value > 0).mean(axis=0)
        estimates["agree"] = rate(chances, np.ones(len(chances))).within(0.0, 1.0)
    return estimates
