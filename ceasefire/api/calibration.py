"""Fit the uncertain parameters to the evidence. This module needs the extra ``calibration``."""

from __future__ import annotations

from functools import partial

from threadpoolctl import threadpool_limits

from ceasefire.publishing.calibration.fit import Fit, Sizes, calibrate
from ceasefire.publishing.calibration.space import summaries
from experiments.running.pool import Workers, worker_map
from experiments.running.progress import stage
from experiments.running.warmup import warm

SETS_AT_ONCE = 2


def fit_parameters(sets: int, unseen: int, draws: int, seed: int, workers: Workers = None) -> Fit:
    """Fit a surrogate to `sets` parameter sets, check it on `unseen` others, and return `draws` posterior draws."""
    # One thread, because sums in another order would differ in their last digits.
    with worker_map(workers, SETS_AT_ONCE) as mapped, threadpool_limits(1):
        warm()
        return calibrate(Sizes(sets, unseen, draws), seed, partial(mapped, summaries), stage)
