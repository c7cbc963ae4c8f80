"""Estimates with their intervals, the one place for them: of what runs decide together, of means, of shares.

The runs of one replication share their random numbers across all settings of a study. A `Paired` estimate therefore
keeps what each replication adds to its error, and so do its differences and ratios: what two design points have in
common cancels (delta method; Cochran, Sampling Techniques, 3rd ed., 6.3-6.4). An `Estimate` is the end of it: a number
with its interval.

Most are Student's t intervals of means of skewed numbers, corrected for skewness.

What a cease-fire costs is skewed: most runs are quiet and a few end in war. The plain t interval then holds the
truth too seldom (.87 rather than .95 with 100 pairs of which one in twenty ends), because estimate and error
are small together. Hall's transformation of the t statistic takes that out to second order and is still a
formula: Hall (1992), On the removal of skewness by transformation, Journal of the Royal Statistical Society B
54: 221-228. Without skewness it is the t interval. No formula helps where hardly any run ends: with fewer than
five endings in an arm an interval is a guess.

Calibrated runs share a parameter set within a block of replications, so the block is their independent unit. Functions
that take ``blocks`` (`analysis.quantities.blocks_of`) then sum over each block first, which gives the cluster-robust
standard error (Liang and Zeger 1986, Biometrika 73: 13-22). With ``blocks=None`` every run is a unit.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

import numpy as np
from scipy import optimize, special

from packaging_support.names import former_names

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    import pandas as pd
    from numpy.typing import NDArray

    type Places = NDArray[np.int64]

type Floats = NDArray[np.float64]
type Blocks = NDArray[np.int64] | None
"""The block of every run, or None where runs are independent."""

CONFIDENCE = 0.95
SYMMETRIC = 1e-6
"""Skewness below which there is nothing to correct, and the formula would lose its digits."""


FEW = 10
"""Fewest deciding pairs with which intervals, of one comparison or of many at once, hold as often as they say."""
FEWEST_BLOCKS = 10
"""Fewest blocks from which calibrated runs get an interval or a test."""
FEW_DECIDING_BLOCKS = 2
"""Fewest deciding blocks for an interval. Measured coverage does not fall with fewer than `FEW` of them, and that limit
would remove half of the intervals of a change in the risk of direct war from 100 blocks."""
SEEN = 5
"""Fewest rare events of which the largest stands for what the next one could add."""
NO_INTERVAL = f"Numbers without an interval rest on fewer than {FEW} deciding pairs."
"""What a reader must know where `blank_unreliable` left something out."""
NO_CLUSTERED_INTERVAL = (
    f"Too few runs for some intervals: an interval needs at least {FEWEST_BLOCKS} parameter sets, "
    "and no single set may dominate its error."
)
"""The same note for calibrated runs."""


@dataclass(frozen=True)
class Estimate:
    """A number with its interval and its standard error (nan where it cannot be had)."""

    value: float
    low: float
    high: float
    error: float

    def within(self, least: float, most: float) -> Estimate:
        """The same where nothing can lie outside two ends; what is not known stays so."""
        value, low, high = (float(end) for end in np.clip((self.value, self.low, self.high), least, most))
        return Estimate(value, low, high, self.error)

    def times(self, factor: float) -> Estimate:
        """The same in another unit, or with the other sign."""
        low, high = (self.low, self.high) if factor >= 0 else (self.high, self.low)
        return Estimate(factor * self.value, factor * low, factor * high, abs(factor) * self.error)

    def columns(self, name: str) -> dict[str, float]:
        """Value and interval as columns of a table: ``name``, ``name_low`` and ``name_high``."""
        return {name: self.value, f"{name}_low": self.low, f"{name}_high": self.high}


NOTHING = Estimate(math.nan, math.nan, math.nan, math.nan)


@dataclass(frozen=True)
class Paired:
    """A number calculated from means over n replications, or k such numbers; what is calculated from them is one again.

    Parameters
    ----------
    value
        A number, or (k,).
    influence
        (n,) or (n, k), of mean 0: the error of `value` is that of the mean of these, to first order.
    most
        What the values cannot exceed, one or (k,): no interval goes beyond. Arithmetic forgets it.
    clustered
        Whether the rows of `influence` are blocks of replications (`by_block`).

    Examples
    --------
    >>> alone, full = Paired.mean(np.array([4.0, 8.0, 12.0])), Paired.mean(np.array([1.0, 2.0, 3.0]))
    >>> fall = (alone - full) / alone
    >>> float(fall.value), float(fall.error)  # every pair falls by the same share
    (0.75, 0.0)
    """

    value: Any
    influence: Floats
    most: Floats | float = math.inf
    clustered: bool = False

    @classmethod
    def mean(cls, values: Floats) -> Paired:
        """The mean over replications of (n,) or (n, k) values; nan of none."""
        value = _mean(values)
        return cls(value, values - value)

    @classmethod
    def ratio(cls, amount: Floats, over: Floats) -> Paired:
        """Mean amount over the mean of what it is counted over; nan where there is nothing to count it over."""
        base = _positive(_mean(over))
        value = _mean(amount) / base
        return cls(value, (amount - value * over) / base)

    def by_block(self, blocks: Blocks) -> Paired:
        """Return the same estimate with one influence per block, so that its error is the cluster-robust one.

        Blocks may differ in size. With ``None`` the estimate is returned unchanged.
        """
        if blocks is None:
            return self
        sums = block_sums(self.influence, blocks)
        return replace(self, influence=sums * (len(sums) / max(len(blocks), 1)), clustered=True)

    def _derived(self, value: Any, influence: Floats) -> Paired:
        return Paired(value, influence, clustered=self.clustered)

    def __sub__(self, other: Paired) -> Paired:
        return self._derived(self.value - other.value, self.influence - other.influence)

    def __rsub__(self, number: float) -> Paired:
        return self._derived(number - self.value, -self.influence)

    def __rmul__(self, factor: float) -> Paired:
        return self._derived(factor * self.value, factor * self.influence)

    def __truediv__(self, other: Paired) -> Paired:
        """Not known where the divisor is not above 0."""
        base = _positive(other.value)
        value = self.value / base
        return self._derived(value, (self.influence - value * other.influence) / base)

    def __getitem__(self, places: Any) -> Paired:
        """One or some of k numbers."""
        most = self.most[places] if isinstance(self.most, np.ndarray) else self.most
        return Paired(self.value[places], self.influence[:, places], most, self.clustered)

    def difference(self, first: Sequence[int] | Places, second: Sequence[int] | Places) -> Paired:
        """The values at some places less those at others."""
        return self[np.asarray(first, int)] - self[np.asarray(second, int)]

    def combined(self, weights: Floats) -> Paired:
        """Linear combinations: `weights` is (k, m); one that rests on what is not known is nan."""
        known = np.isfinite(self.value) & np.isfinite(self.influence).all(axis=0)
        lost = (weights[~known] != 0).any(axis=0)
        value, influence = (np.where(known, each, 0.0) @ weights for each in (self.value, self.influence))
        return self._derived(np.where(lost, math.nan, value), np.where(lost, math.nan, influence))

    @property
    def error(self) -> Any:
        """The standard error; nan from fewer than two pairs."""
        return standard_error(self.influence)

    @property
    def covariance(self) -> Floats:
        """(k, k): of the estimates."""
        return np.atleast_2d(np.cov(self.influence, rowvar=False)) / len(self.influence)

    @property
    def deciding(self) -> Any:
        """How many pairs decide about it (`effective_units`)."""
        return effective_units(self.influence)

    @property
    def too_few_blocks(self) -> bool:
        """Whether the units are blocks, and too few for any interval or test."""
        return self.clustered and len(self.influence) < FEWEST_BLOCKS

    def unreliable(self, few: int = FEW) -> Any:
        """Return where too few units decide for an interval: fewer than `few` pairs, or too few blocks."""
        least = min(few, FEW_DECIDING_BLOCKS) if self.clustered else few
        return (self.deciding < least) | self.too_few_blocks

    @property
    def statistic(self) -> Any:
        """The t statistic of the null that it is 0, without its skewness; tests with it agree with the intervals."""
        with np.errstate(divide="ignore", invalid="ignore"):
            return hall_transform(self.value / self.error, skewness(self.influence), len(self.influence))

    def interval(self, confidence: float = CONFIDENCE, few: int = 0) -> tuple[Any, Any]:
        """Low and high; nan where fewer than `few` pairs decide."""
        low, high = corrected_interval(self.value, self.influence, confidence=confidence)
        low, high, guessed = np.minimum(low, self.most), np.minimum(high, self.most), self.unreliable(few)
        return np.where(guessed, math.nan, low), np.where(guessed, math.nan, high)

    def columns(self, name: str) -> dict[str, Floats]:
        """Values and intervals as columns of a table: ``name``, ``name_low`` and ``name_high``."""
        low, high = self.interval()
        return {name: self.value, f"{name}_low": low, f"{name}_high": high}

    def to_estimate(self, confidence: float = CONFIDENCE, few: int = FEW) -> Estimate:
        """A single number with its interval; without one where fewer than `few` pairs decide."""
        ends = (np.minimum(self.value, self.most), *self.interval(confidence, few), self.error)
        return Estimate(*map(float, ends))


def block_sums(values: Floats, blocks: Blocks) -> Floats:
    """Return the sums of (n,) or (n, k) values over each block, in the order of the blocks' numbers."""
    if blocks is None or not len(blocks):
        return values
    order = np.argsort(blocks, kind="stable")
    sums: Floats = np.add.reduceat(values[order], np.unique(blocks[order], return_index=True)[1], axis=0)
    return sums


def too_few_blocks(blocks: Blocks) -> bool:
    """Return whether runs come in blocks, and in too few for an interval or a test."""
    return blocks is not None and len(np.unique(blocks)) < FEWEST_BLOCKS


def clustered_estimate(estimate: Estimate, paired: Paired) -> Estimate:
    """Give an estimate the cluster-robust error of `paired`, and remove its interval if blocks are too few."""
    if not paired.clustered:
        return estimate
    low, high = (math.nan, math.nan) if paired.too_few_blocks else (estimate.low, estimate.high)
    return Estimate(estimate.value, low, high, float(paired.error))


def _mean(values: Floats) -> Any:
    return values.mean(axis=0) if len(values) else np.full(values.shape[1:], math.nan)[()]


def _positive(value: Any) -> Any:
    return np.where(value > 0, value, math.nan)[()]


def t_estimate(value: float, error: float, freedom: float, confidence: float = CONFIDENCE) -> Estimate:
    """An estimate whose error is known to some degrees of freedom, with its t interval."""
    reach = float(special.stdtrit(freedom, 0.5 + confidence / 2)) * error if freedom > 0 else math.nan
    return Estimate(value, value - reach, value + reach, error)


def mean_estimate(values: Floats, confidence: float = CONFIDENCE) -> Estimate:
    """The mean of independent values, as far as they are known, with its t interval."""
    known = values[~np.isnan(values)]
    if len(known) < 2:
        return Estimate(float(known[0]) if len(known) else math.nan, math.nan, math.nan, math.nan)
    return t_estimate(
        float(known.mean()), float(known.std(ddof=1)) / math.sqrt(len(known)), len(known) - 1, confidence
    )


def wilson_interval(
    counts: Floats | NDArray[np.int64], size: Floats | int, confidence: float = CONFIDENCE
) -> tuple[Floats, Floats, Floats]:
    """Shares of so many runs with low and high, by the score interval (Wilson 1927); nan where there are no runs."""
    z2 = float(special.ndtri(0.5 + confidence / 2)) ** 2
    with np.errstate(divide="ignore", invalid="ignore"):
        runs = np.asarray(size, float)
        share: Floats = counts / runs
        middle = (share + z2 / (2 * runs)) / (1 + z2 / runs)
        reach = np.sqrt(z2 * (share * (1 - share) / runs + z2 / (4 * runs * runs))) / (1 + z2 / runs)
    low, high = np.maximum(middle - reach, 0.0), np.minimum(middle + reach, 1.0)
    return share, np.where(share == 0, 0.0, low), np.where(share == 1, 1.0, high)


def proportion(count: float, size: int, confidence: float = CONFIDENCE) -> Estimate:
    """How many of so many, as a share with Wilson's interval."""
    share, low, high = (float(each[0]) for each in wilson_interval(np.array([count]), size, confidence))
    return Estimate(share, low, high, math.sqrt(share * (1 - share) / size) if size else math.nan)


def effective_runs(variance: Floats, independent: Floats, runs: int, blocks: int) -> Floats:
    """Return the number of independent runs that would give intervals as wide as clustered runs give.

    It is the number of runs over the design effect, reduced for the blocks' degrees of freedom, and at most the number
    of runs (Korn and Graubard 1998, Survey Methodology 24: 193-201). Where nothing varies, the runs say nothing about
    the design effect, and each block counts as one run.

    Parameters
    ----------
    variance, independent
        The cluster-robust variance of an estimate, and its variance if the runs were independent.
    """
    with np.errstate(divide="ignore", invalid="ignore"):
        size = runs * np.minimum(independent / variance, 1.0) * (t_quantile(runs) / t_quantile(blocks)) ** 2
    return np.where(independent > 0, size, float(blocks))


def share_estimate(
    hits: NDArray[np.bool_], blocks: Blocks = None, confidence: float = CONFIDENCE
) -> Estimate:
    """Return the share of runs in which something happened, with Wilson's interval at the effective sample size.

    Parameters
    ----------
    hits
        (n,): whether it happened in each run.
    blocks
        (n,): the block of each run. With ``None`` the result is that of `proportion`.
    """
    if blocks is None or not len(hits):
        return proportion(int(np.count_nonzero(hits)), len(hits), confidence)
    runs = Paired.mean(np.asarray(hits, np.float64))
    share = runs.by_block(blocks)
    size = effective_runs(share.error**2, runs.error**2, len(hits), len(share.influence))
    _, low, high = wilson_interval(share.value * size, size, confidence)
    return clustered_estimate(Estimate(float(share.value), float(low), float(high), math.nan), share)


def t_quantile(size: int, confidence: float = CONFIDENCE) -> float:
    """Two-sided quantile of Student's t for the mean of so many numbers; nan from fewer than two."""
    return float(special.stdtrit(size - 1, 0.5 + confidence / 2)) if size > 1 else math.nan


def skewness(values: Floats) -> Floats:
    """(k,): skewness of each column of (n, k) numbers of mean 0; 0 where nothing varies."""
    second, third = np.mean(values**2, axis=0), np.mean(values**3, axis=0)
    with np.errstate(divide="ignore", invalid="ignore"):
        ratios: Floats = np.where(second > 0, third / second**1.5, 0.0)
    return np.where(np.isfinite(ratios), ratios, 0.0)


def effective_units(influence: Floats) -> Floats:
    """(k,): how many pairs decide about each mean, (sum e^2)^2 / sum e^4; nan where nothing varies.

    It is n for pairs that all deviate as much, and m where m of them are all that matters (the inverse of the
    kurtosis, times n). Below `FEW` an interval, whatever its formula, is a guess.
    """
    second, fourth = np.sum(influence**2, axis=0), np.sum(influence**4, axis=0)
    with np.errstate(divide="ignore", invalid="ignore"):
        pairs: Floats = np.where(second > 0, second**2 / fourth, math.nan)
    return pairs


def rare_event_interval(values: Floats, most: float, confidence: float = CONFIDENCE) -> tuple[float, float]:
    """Low and high of a sum of numbers that are rarely above 0: weighted Poisson events.

    With fewer than `SEEN` events they hold more often than they say.

    Parameters
    ----------
    values
        (n,), never negative.
    most
        What the next event could add, where fewer than `SEEN` say so themselves.
    """
    largest = float(values.max())
    if np.count_nonzero(values) < SEEN:
        largest = max(most, largest)
    return _mid_p_gamma_interval(float(values.sum()), float(np.sum(values**2)), largest, confidence)


def _mid_p_gamma_interval(
    total: float, square: float, largest: float, confidence: float
) -> tuple[float, float]:
    """Low and high of a sum whose variance is `square`, by mid-p gamma intervals: one event more could have been seen.

    Fay and Kim (2017), Confidence intervals for directly standardized rates using mid-p gamma intervals, Biometrical
    Journal 59: 377-387.
    """
    total_then, square_then = total + largest, square + largest**2

    def below(x: float) -> float:
        """Mean of the distribution functions of the sum as it is and with one event more."""
        now = float(special.gammainc(total**2 / square, x * total / square)) if total > 0 else 1.0
        then = float(special.gammainc(total_then**2 / square_then, x * total_then / square_then))
        return (now + then) / 2

    tail = (1 - confidence) / 2
    beyond = square_then / (2 * total_then) * float(special.chdtri(2 * total_then**2 / square_then, tail / 2))
    low, high = (
        0.0
        if below(0.0) >= share
        else float(optimize.brentq(lambda x, p: below(x) - p, 0.0, beyond, (share,)))
        for share in (tail, 1 - tail)
    )
    return low, high


def compensated_rate(amount: Floats, over: Floats, blocks: Blocks = None) -> Estimate:
    """Events per unit of something else, less the luck whose chance is known.

    What is left varies little, but for events that came against all expectation, each of which counts whole. Where
    fewer than `FEW` runs have one, a t interval would depend on whether the sample happens to hold any; this one allows
    for one event more.
    """
    ratio = Paired.ratio(amount, over)
    value = float(ratio.value)
    if math.isnan(value):
        return NOTHING
    parts, total = block_sums(ratio.influence * over.mean(), blocks), float(over.sum())
    ratio = ratio.by_block(blocks)
    if np.count_nonzero(np.abs(parts) > 0.5) >= FEW:
        return ratio.to_estimate(few=0)
    square = max(float(np.sum(parts**2)), SYMMETRIC)
    low, high = _mid_p_gamma_interval(max(value * total, 0.0), square, 1.0, CONFIDENCE)
    return clustered_estimate(Estimate(value, low / total, high / total, float(ratio.error)), ratio)


def survival_share(alive: NDArray[np.bool_], blocks: Blocks = None) -> Estimate:
    """The share of cease-fires that held, with Wilson's interval; with that of rare events where few of many ended."""
    size, ended = len(alive), int(np.count_nonzero(~alive))
    estimate = share_estimate(alive, blocks)
    if ended < SEEN <= size / 20 and not too_few_blocks(blocks):
        least, most = rare_event_interval(block_sums((~alive).astype(float), blocks), 1.0)
        return replace(estimate, low=max(0.0, 1 - most / size), high=1 - least / size)
    return estimate


def rate(amount: Floats, time: Floats, most: float = 1.0, blocks: Blocks = None) -> Estimate:
    """An amount per unit of time over all runs, with the interval of a ratio of means.

    The ratio is linearised, and its t interval corrected for skewness. Where most amounts are 0 and fewer
    than `FEW` runs decide, it is that of rare events, each worth `most` while few were seen.
    """
    rarely = 2 * np.count_nonzero(amount) < len(amount)
    ratio = Paired.ratio(amount, time).by_block(blocks)
    estimate = ratio.to_estimate(few=0)
    if math.isnan(estimate.value):
        return NOTHING
    if (
        math.isnan(estimate.low) and (amount < 0).any()
    ):  # amounts less their residuals are no counts of events
        return estimate.within(0.0, math.inf)
    if not amount.any() or math.isnan(estimate.low) or (rarely and ratio.deciding < FEW):
        ends = rare_event_interval(block_sums(amount, blocks), most)
        least, greatest = (end / float(time.sum()) for end in ends)
        error = estimate.error if amount.any() else math.nan
        return clustered_estimate(Estimate(estimate.value, least, greatest, error), ratio)
    return estimate.within(0.0, math.inf)  # no mean is negative


def shrunk_quantiles(means: Floats, errors: Floats, at: Sequence[float]) -> Floats:
    """(q, b): quantiles over b sets of draws without their sampling error, from (b, draws) estimates and variances.

    Estimates are drawn towards their mean until they are as far apart as the true values (Louis 1984, JASA 79:
    393-398).
    """
    total = means.var(axis=1, ddof=1)
    truth = np.maximum(0.0, total - errors.mean(1))
    share = np.divide(truth, total, out=np.zeros_like(total), where=total > 0)
    middle = means.mean(1, keepdims=True)
    quantiles: Floats = np.quantile(middle + np.sqrt(share)[:, None] * (means - middle), at, axis=1)
    return quantiles


def blank_unreliable(
    table: pd.DataFrame, deciding: Floats, columns: Iterable[str], blocks: Blocks = None
) -> pd.DataFrame:
    """Return a table without the intervals and p-values of rows that too few pairs, or blocks, decide."""
    few = np.asarray(deciding, float) < (FEW if blocks is None else FEW_DECIDING_BLOCKS)
    return table.assign(**{name: table[name].where(~few) for name in table.columns if name in {*columns}})


def hall_transform(t: Floats, skew: Floats, size: int) -> Floats:
    """Hall's transformation of a t statistic: what it would be without skewness, to second order."""
    root = math.sqrt(size)
    done: Floats = t + skew * t**2 / (3 * root) + skew**2 * t**3 / (27 * size) + skew / (6 * root)
    return done


def inverse_hall_transform(x: Floats | float, skew: Floats, size: int) -> Floats:
    """The t statistic of which `hall_transform` makes x."""
    root = math.sqrt(size)
    with np.errstate(divide="ignore", invalid="ignore"):
        curved = 3 * root / skew * (np.cbrt(1 + skew * (x - skew / (6 * root)) / root) - 1)
    done: Floats = np.where(np.abs(skew) < SYMMETRIC, x, curved)
    return done


def standard_error(influence: Floats) -> Floats:
    """Standard errors of the means of (n,) or (n, k) numbers; exactly 0 where all are 0, nan from one row."""
    size = len(influence)
    if size < 2:
        return np.full(influence.shape[1:], math.nan)
    spread = np.std(influence, axis=0, ddof=1) / math.sqrt(size)
    done: Floats = np.where(np.all(influence == 0, axis=0), 0.0, spread)
    return done


def corrected_interval(
    value: Floats, influence: Floats, quantile: float | Floats | None = None, confidence: float = CONFIDENCE
) -> tuple[Floats, Floats]:
    """Low and high of estimates whose errors are those of the means of their influences.

    Parameters
    ----------
    value
        (k,).
    influence
        (n, k), of mean 0.
    quantile
        Of the straightened statistic, one or (k,); that of t by default.
    """
    size = len(influence)
    if size < 2:
        nothing = np.full(np.shape(value), math.nan)
        return nothing, nothing
    reach = t_quantile(size, confidence) if quantile is None else quantile
    error, skew = standard_error(influence), skewness(influence)
    return value - inverse_hall_transform(reach, skew, size) * error, value - inverse_hall_transform(
        -reach, skew, size
    ) * error


__getattr__ = former_names(__name__)
