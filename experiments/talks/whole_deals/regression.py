"""Estimate the effects of terms on outcomes by least squares.

*Effects* have a column for each outcome. Their first row is a constant, and each further row belongs to a term. Sums
avoid the linear algebra library, whose rounding can depend on its number of threads.
"""

from __future__ import annotations

from typing import NamedTuple

import numpy as np

from experiments.talks.run_cache import Floats
from experiments.talks.whole_deals.deals import Bools

RUNS_A_TERM = 10
"""The number of runs for each term below which only the mean is estimated."""


class Sample(NamedTuple):
    """Which `terms` some runs have, and their `outcomes`. Both have a row for each run."""

    terms: Bools
    outcomes: Floats


def fitted(sample: Sample, by_term: bool = True) -> Floats:
    """Return the effects that fit a sample best. Without `by_term`, only the constant differs from 0."""
    columns = _with_constant(sample.terms & by_term)
    products = columns.T @ columns  # of whole numbers, so it is exact
    sums = np.einsum("rt,ro->to", columns, sample.outcomes)
    return np.asarray(np.einsum("st,to->so", np.linalg.pinv(products, rcond=1e-10, hermitian=True), sums))


def predicted(terms: Bools, effects: Floats) -> Floats:
    """Return the outcomes that some effects give, with a row for each row of `terms`."""
    return np.asarray(np.einsum("rt,to->ro", _with_constant(terms), effects))


def shared_noise(own: Sample, paired: Sample, by_term: bool) -> Floats:
    """Return, for each outcome, how much of the noise of `paired` runs with the same random numbers is in `own`.

    It is the coefficient of a control variate, kept between 0 and 1. It is 0 for an outcome that never varies.
    """
    own_noise, paired_noise = (
        each.outcomes - predicted(each.terms, fitted(each, by_term)) for each in (own, paired)
    )
    variance = np.maximum((paired_noise**2).sum(axis=0), np.finfo(float).eps)
    return np.asarray(np.clip((own_noise * paired_noise).sum(axis=0) / variance, 0.0, 1.0))


def _with_constant(terms: Bools) -> Floats:
    return np.column_stack([np.ones(len(terms)), terms])
