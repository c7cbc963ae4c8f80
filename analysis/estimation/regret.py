"""Compare options under several views by their worst regret (Savage 1951).

An option's regret under a view is its shortfall from the best option under that view, whether or not that one keeps
the limits.
"""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from analysis.estimation.choice import Stage
from analysis.estimation.estimates import Paired


def worst_regret(by_view: Sequence[Stage]) -> Stage:
    """Return one stage whose gain is minus the worst regret, and which has the risks of every view.

    The stages have the same options and random numbers. An option without a value under some view has no regret.
    """
    options = by_view[0].options
    places = np.arange(len(options))
    leads = [stage.gain.difference(places, np.full(len(places), _leader(stage))) for stage in by_view]
    values = np.array([lead.value for lead in leads])
    worst = values.argmin(axis=0)  # which finds a NaN first
    influence = np.array([lead.influence for lead in leads])[worst, :, places].T
    gain = Paired(values[worst, places], influence, clustered=by_view[0].gain.clustered)
    return Stage(options, gain, [risk for stage in by_view for risk in stage.risks])


def leaders(by_view: Sequence[Stage]) -> list[int]:
    """Return the options that are best under some view. Regrets are too small in any stage that lacks them."""
    return [*dict.fromkeys(stage.ranked()[0] for stage in by_view)]


def _leader(stage: Stage) -> int:
    return list(stage.options).index(stage.ranked()[0])
