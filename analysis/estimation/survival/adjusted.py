"""Survival and cumulative incidence of one arm, adjusted to agree with the table of estimates.

The estimates subtract residuals from the drawn endings, which a curve of drawn endings would contradict. The curves
here keep the drawn timing of each ending and scale its incidence, separately within and after the first year:

- Survival passes through its estimates at one year and at the horizon.
- Direct war reaches its estimated risk at the horizon. Abrogation has no residual and stays as drawn. Collapse is
  the remainder, so the three endings and survival add up to 1 on every day.
- An ending that has a share but was never drawn rises in a straight line.

Curves are monotone. In the rare sample whose estimates do not allow that, one-year survival takes precedence, then
survival to the horizon, then direct war. Errors come from a jackknife over blocks, or over runs at fixed parameters.
"""

from __future__ import annotations

import math
from dataclasses import dataclass

import numpy as np

from analysis.estimation.arms import YEAR, Arm
from analysis.estimation.deterrence import DIRECT_WAR
from analysis.estimation.estimates import (
    Floats,
    Paired,
    block_sums,
    t_quantile,
    too_few_blocks,
    wilson_interval,
)
from analysis.estimation.even_spread import error_factor
from analysis.estimation.quantities import (
    ONE_YEAR_SURVIVAL,
    QUANTITIES,
    SURVIVAL_TO_HORIZON,
    WAR_RISK_TO_HORIZON,
)
from analysis.estimation.quantity_estimates import estimate
from analysis.estimation.reported import is_same
from analysis.estimation.residuals import YEAR_RESIDUAL

CAUSES = ("collapse", "abrogation", DIRECT_WAR)
"""The endings of a cease-fire, in the order in which they are shown."""
ALIVE = "survived"
MOST_GROUPS = 250
"""Maximum number of jackknife groups. If there are more units, neighbouring ones are merged."""

type Band = tuple[Floats, Floats, Floats]
"""A share on each day, with the low and high end of its interval."""


@dataclass(frozen=True)
class _Means:
    """Means over the runs of an arm, one row for each sample of the jackknife.

    Parameters
    ----------
    ended
        (samples, periods): the estimated share that has ended by the end of each period.
    war
        (samples,): the estimated risk of direct war to the horizon.
    drawn
        The raw share of runs with each ending by each day, of shape (samples, periods, causes, days).
    """

    ended: Floats
    war: Floats
    drawn: Floats


def adjusted_curves(arm: Arm, days: Floats) -> dict[str, Band]:
    """Return the share that survives (`ALIVE`) and the share that has ended by each of `CAUSES`.

    Parameters
    ----------
    arm
        At least one run. Runs that lack `YEAR_RESIDUAL` keep their drawn shares.
    days
        (m,): ascending from 0 to the horizon. If the horizon is beyond one year, they include that day.
    """
    blocks = arm.blocks
    units = np.arange(len(arm)) if blocks is None else np.unique(blocks, return_inverse=True)[1]
    count = int(units.max()) + 1
    groups = units * min(count, MOST_GROUPS) // count
    ends = np.array([YEAR, days[-1]] if days[-1] > YEAR else [days[-1]])
    by_cause = _scaled(_jackknife_means(arm, groups, days, len(ends)), days, ends)
    shares = {ALIVE: np.clip(1 - by_cause.sum(axis=1), 0.0, 1.0)}
    shares |= {cause: by_cause[:, k] for k, cause in enumerate(CAUSES)}
    bands = {name: _band(samples, count) for name, samples in shares.items()}
    if YEAR_RESIDUAL in arm.runs:
        bands[ALIVE] = _with_even_spread(bands[ALIVE], arm, days, ends)
        anchors = [
            (ALIVE, ONE_YEAR_SURVIVAL, ends[0]),
            (ALIVE, SURVIVAL_TO_HORIZON, ends[-1]),
            (DIRECT_WAR, WAR_RISK_TO_HORIZON, ends[-1]),
        ]
        for name, key, day in anchors:
            found, place = estimate(QUANTITIES[key], arm), np.searchsorted(days, day)
            share, low, high = bands[name]
            if math.isclose(share[place], found.value, abs_tol=1e-9) and not is_same(found.low, found.high):
                low[place], high[place] = found.low, found.high
    if too_few_blocks(blocks):
        return {name: (share, share * math.nan, share * math.nan) for name, (share, _, _) in bands.items()}
    return {name: _narrowed_at_start(*band) for name, band in bands.items()}


def _with_even_spread(band: Band, arm: Arm, days: Floats, ends: Floats) -> Band:
    """Narrow the band of survival as the even spread of the runs narrows the estimates at `ends`, and in between."""
    factors = [
        error_factor(Paired.ratio(*QUANTITIES[key].sums(arm)).influence, arm.even_sets)
        for key in (ONE_YEAR_SURVIVAL, SURVIVAL_TO_HORIZON)[-len(ends) :]
    ]
    narrowing = 1 - np.interp(days, [0.0, *ends], [1.0, *factors])
    share, low, high = band
    return share, low + narrowing * (share - low), high + narrowing * (share - high)


def _narrowed_at_start(share: Floats, low: Floats, high: Floats) -> Band:
    """Narrow the band before a curve's first step to the narrowest later one, which also bounds a monotone curve."""
    flat = share == share[0]
    if share[0] > 0.5:
        return share, np.where(flat, np.fmax.reduce(low), low), high
    return share, low, np.where(flat, np.fmin.reduce(high), high)


def _jackknife_means(arm: Arm, groups: np.ndarray, days: Floats, periods: int) -> _Means:
    """Return the means over all runs in the first row, and those without each group in the following rows."""
    sizes = np.bincount(groups).astype(float)

    def means(sums: Floats) -> Floats:
        total = sums.sum(axis=0, keepdims=True)
        left = np.maximum(len(arm) - sizes, 1.0).reshape(-1, *[1] * (sums.ndim - 1))
        return np.concatenate([total / len(arm), (total - sums) / left])

    period = (arm.lasted_a_year > 0).astype(int) * (periods - 1)
    place = np.minimum(np.searchsorted(days, arm.column("days_survived")), len(days) - 1)
    place = np.where(period > 0, np.maximum(place, np.searchsorted(days, YEAR, side="right")), place)
    counts = np.zeros((len(sizes), periods, len(CAUSES), len(days)))
    for k, cause in enumerate(CAUSES):
        ended = arm.ended(cause) > 0
        np.add.at(counts[:, :, k], (groups[ended], period[ended], place[ended]), 1.0)
    if YEAR_RESIDUAL in arm.runs:
        first_year, horizon, war = (
            QUANTITIES[key].amount(arm)
            for key in (ONE_YEAR_SURVIVAL, SURVIVAL_TO_HORIZON, WAR_RISK_TO_HORIZON)
        )
    else:
        first_year, horizon, war = arm.lasted_a_year, arm.ended(ALIVE), arm.ended(DIRECT_WAR)
    alive = np.column_stack([first_year, horizon][-periods:])
    return _Means(
        1 - means(block_sums(alive, groups)), means(block_sums(war, groups)), means(counts.cumsum(axis=-1))
    )


def _scaled(means: _Means, days: Floats, ends: Floats) -> Floats:
    """Return the adjusted cumulative incidence as (samples, causes, days)."""
    ended = np.maximum.accumulate(np.clip(means.ended, 0.0, 1.0), axis=1)
    total, drawn = np.diff(ended, axis=1, prepend=0.0), means.drawn[..., -1]
    wars = drawn[..., CAUSES.index(DIRECT_WAR)]
    when = _shares(wars, otherwise=_shares(total, otherwise=np.zeros_like(total)))
    war = np.minimum(means.war[:, None] * when, total)
    room = total - war  # takes the risk that did not fit into its own period
    war += np.minimum((means.war - war.sum(axis=1))[:, None] * _shares(room, np.zeros_like(room)), room)
    abrogation = np.clip(drawn[..., CAUSES.index("abrogation")], 0.0, total - war)
    amounts = np.maximum(np.stack([total - war - abrogation, abrogation, war], axis=-1), 0.0)
    starts = np.concatenate(([0.0], ends[:-1]))
    line = np.array([np.interp(days, period, (0.0, 1.0)) for period in zip(starts, ends, strict=True)])
    with np.errstate(divide="ignore", invalid="ignore"):
        timing = np.where(drawn[..., None] > 0, means.drawn / drawn[..., None], line[:, None])
    scaled: Floats = (amounts[..., None] * timing).sum(axis=1)
    return scaled


def _shares(amounts: Floats, otherwise: Floats) -> Floats:
    """Return each row divided by its sum, and the row of `otherwise` where that sum is 0."""
    sums = amounts.sum(axis=1, keepdims=True)
    with np.errstate(divide="ignore", invalid="ignore"):
        return np.where(sums > 0, amounts / sums, otherwise)


def _band(samples: Floats, units: int) -> Band:
    """Return Wilson's interval at the sample size that gives the jackknife error, or at `units` if that error is 0."""
    share, left_out = samples[0], samples[1:]
    variance = (len(left_out) - 1) * left_out.var(axis=0)
    widening = (t_quantile(len(left_out)) / t_quantile(10**9)) ** 2
    varies = (variance > 1e-20) & (share > 1e-12) & (share < 1 - 1e-12)
    with np.errstate(divide="ignore", invalid="ignore"):
        size = np.where(varies, share * (1 - share) / (variance * widening), units)
    _, low, high = wilson_interval(share * size, size)
    return share, low, high
