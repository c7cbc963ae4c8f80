"""Screen the parameters of a stochastic model by Morris's method of elementary effects.

An elementary effect is the change in output divided by the step in one parameter (Morris 1991). The mean absolute
effect is mu* (Campolongo, Cariboni and Saltelli 2007). Noise inflates both mu* and sigma, by an amount that
replications reveal. Parameters are therefore ranked by ``strength``, the root mean square effect with the noise
variance subtracted.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from analysis.sensitivity.indices import RESAMPLES, interval_columns, ranked_table, ranks

if TYPE_CHECKING:
    from analysis.estimation.estimates import Floats


HALF_NORMAL_MEAN = math.sqrt(2 / math.pi)
"""Mean of the absolute value of a normal variable, in its standard deviations."""


def elementary(y: Floats, moved: Sequence[str], keys: Sequence[str], levels: int) -> Floats:
    """Return elementary effects, scaled to each parameter's range, of shape (trajectories, parameters, runs).

    Parameters
    ----------
    y
        (points, r) in the order of the sample.
    moved
        For each point, the sign and key of the parameter that was stepped.
    levels
        The number of grid levels. A step is levels / (2 (levels - 1)) of the range.
    """
    blocks = np.asarray(y, float).reshape(-1, len(keys) + 1, y.shape[1])
    steps = np.array(moved).reshape(len(blocks), -1)[:, 1:]
    place = {key: k for k, key in enumerate(keys)}
    which = np.array([[place[step[1:]] for step in row] for row in steps])
    signs = np.array([[1.0 if step[0] == "+" else -1.0 for step in row] for row in steps])
    changes = np.diff(blocks, axis=1) * signs[:, :, None] / (levels / (2 * (levels - 1)))
    effects: Floats = np.empty_like(changes)
    np.put_along_axis(effects, which[:, :, None], changes, axis=1)
    return effects


def screening(effects: Floats, keys: Sequence[str]) -> pd.DataFrame:
    """Compute Morris screening measures from elementary effects.

    Parameters
    ----------
    effects
        (trajectories, d, r) of `elementary`; trajectories are independent of each other.

    Returns
    -------
    DataFrame
        One row per parameter, the strongest first. `mu`, `mu_star`: mean effect and mean absolute effect over the whole
        range; `mu_star_noise`: what mu* would be if there were nothing but noise; `sigma`, `sigma_noise`: standard
        deviation of effects, and the part of it that noise alone makes; `strength`: root mean square of the effects,
        noise taken out (0 where noise explains all of it); `rank`: by strength, nan where the quantity never varies;
        `rows`: trajectories. Intervals, in `_low` and `_high`, come from resampling trajectories.
    """
    count, _, r = effects.shape
    means = effects.mean(2)
    noise = effects.var(axis=2, ddof=1) / r if r > 1 else np.zeros_like(means)
    weights = np.random.default_rng(1).multinomial(count, np.full(count, 1 / count), RESAMPLES) / count

    def bounds(name: str, values: Floats) -> dict[str, Floats]:
        return interval_columns(name, values.mean(0, keepdims=True), weights @ values)

    squares = means**2 - noise
    rank = ranks(squares.mean(0, keepdims=True))
    if not effects.any():  # the quantity never varies: no parameter comes first
        rank = np.full_like(rank, math.nan)
    columns = (
        bounds("mu", means)
        | bounds("mu_star", np.abs(means))
        | {"mu_star_noise": HALF_NORMAL_MEAN * np.sqrt(noise).mean(0)}
        | {"sigma": means.std(axis=0, ddof=1) if count > 1 else np.full(len(keys), math.nan)}
        | {"sigma_noise": np.sqrt(noise.mean(0))}
        | {name: np.sqrt(np.maximum(x, 0.0)) for name, x in bounds("strength", squares).items()}
        | interval_columns("rank", rank, ranks(weights @ squares))
        | {"rows": count}
    )
    return ranked_table(columns, keys)
