"""Discount what happens in each simulated cease-fire, and keep estimates of those outcomes possible."""

from __future__ import annotations

import math

import numpy as np

from agents.talks.preferences import DIRECT_WAR, GUARDED, PEACE, RETURN, SHIFTED
from environment.rules.talks import later_weight
from experiments.talks.run_cache import ABROGATION, COLLAPSE, SURVIVED, Floats
from experiments.talks.worth import Times

LATE = 2.0 / 3.0
"""The share of the simulated years after which the rate of renewed war is taken to stay the same for ever."""


def discounted(runs: Floats, times: Times, term: float) -> Floats:
    """Return each run's outcomes (`agents.talks.preferences.FEATURES`), with shape (runs, 8).

    Flows are taken to be even over a run, and the risk of direct war over its years under the guarantee. A cease-fire
    that outlasts the simulation continues at its own rates, until the war returns at the late rate of all runs (R43).

    Parameters
    ----------
    runs
        The `experiments.talks.run_cache.COLUMNS` of the runs.
    term
        The years that the guarantee lasts, which are infinite if nothing expires.
    """
    lived, ending, violence, ground, effort, risk = runs
    discount, broke = times.discount, np.isin(ending, (COLLAPSE, ABROGATION))
    late_years = np.maximum(lived - LATE * times.years, 0.0)
    late_rate = np.count_nonzero(broke * late_years) / late_years.sum() if late_years.any() else 0.0
    at_end = np.exp(-discount * lived)

    def years_at_peace(until: float) -> tuple[Floats, Floats]:
        """Return each run's discounted years of peace up to some year: those simulated, and the later ones."""
        later = later_weight(discount, late_rate, 0.0, max(until - times.years, 0.0))
        return -np.expm1(-discount * np.minimum(lived, until)) / discount, (
            ending == SURVIVED
        ) * at_end * later

    simulated, later = years_at_peace(math.inf)
    peace, guarded = simulated + later, np.add(*years_at_peace(term))
    ended, ends_later = broke * at_end, later * late_rate
    fading = math.log(2.0) / times.half_life  # of the part of the shift of power that is still to come (R47)
    unshifted_later = ends_later * (discount + late_rate) / (discount + late_rate + fading)
    unshifted = (ended + unshifted_later) * np.exp(-fading * lived)
    return np.column_stack(
        [
            violence / lived * peace,
            ground / lived * peace,
            ended + ends_later,
            risk / np.minimum(lived, term) * guarded,
            effort / lived * peace,
            ended + ends_later - unshifted,
            discount * peace,
            discount * guarded,
        ]
    )


def possible(estimates: Floats, times: Times, term: float) -> Floats:
    """Return estimated outcomes with shape (packages, 8), after mending what noise has made impossible.

    None is then negative, and peace, renewed war and direct war add up to 1. An outcome of 0 stays 0.
    """
    outcomes = np.maximum(estimates, 0.0)
    war = np.minimum(outcomes[:, DIRECT_WAR], 1.0)
    otherwise = np.maximum(outcomes[:, PEACE] + outcomes[:, RETURN], np.finfo(float).eps)
    outcomes = outcomes / otherwise[:, None] * (1.0 - war)[:, None]
    outcomes[:, DIRECT_WAR] = war
    outcomes[:, SHIFTED] = np.minimum(outcomes[:, SHIFTED], outcomes[:, RETURN])
    most_guarded = np.minimum(outcomes[:, PEACE], -math.expm1(-times.discount * term))
    outcomes[:, GUARDED] = np.minimum(outcomes[:, GUARDED], most_guarded)
    return np.asarray(outcomes)
