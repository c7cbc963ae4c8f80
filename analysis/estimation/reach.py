"""Find the value of a swept parameter at which an outcome improves by a target share, or meets a study's target.

`find_threshold` finds where a study's target is met, from the table of estimates.

`find_target_value` finds where an outcome improves by a target share, from the runs.
Its effect at each tested value is a paired ratio of means, adjusted for variance reduction
(`analysis.estimation.residuals`), and is interpolated linearly between values. The interval is a percentile bootstrap
over whole replications, or over blocks for calibrated runs. A threshold outside the tested range is reported as such.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
import pandas as pd

from analysis.estimation.arms import Arm, common_arms
from analysis.estimation.estimates import CONFIDENCE, Blocks, Floats, Paired, block_sums
from analysis.estimation.outcome_estimates import OutcomeEstimates, improvement_sign
from analysis.estimation.panel import design_values, numeric_values
from analysis.estimation.point_columns import cell
from analysis.estimation.quantities import COMMITMENTS_KEPT, QUANTITIES
from analysis.estimation.quantity_types import Quantity
from analysis.estimation.reported import ENDS, NORMAL_95, NOTHING, Estimate
from environment.parameters import VIOLATORS
from experiments.settings.violators import LOSS

if TYPE_CHECKING:
    from numpy.typing import NDArray

REACHED, EVERYWHERE, NOWHERE, TOO_FEW = "reached", "everywhere", "nowhere", "too few runs"
"""Search results: the target is met beyond a threshold, at all values, not even at the last, or runs are too few."""
NO_BASELINE = "zero baseline"
"""The search result for an outcome that occurs only under the framework, and so has no relative effect."""
ALWAYS, NEVER, TWICE, UNCLEAR = "always met", "never met", "crossed twice", "unclear"
"""The results of `find_threshold` besides `REACHED` and `TOO_FEW`."""
TYPES = tuple(VIOLATORS)
RESAMPLES = 2000
GROUPS = 2000
"""Number of equal groups into which replications are merged before resampling, if there are many."""
CHUNK = 2_000_000
"""Maximum number of bootstrap draws made at once."""
SEED = 1


@dataclass(frozen=True)
class ResponseCurve:
    """An outcome at p values of a parameter in n replications, as (n, p) numerators and denominators.

    Parameters
    ----------
    values
        The parameter values, ascending.
    amount, time
        The numerator and denominator under the framework.
    amount_before, time_before
        The numerator and denominator with monitoring only.
    sign
        -1 where a rise is the improvement.
    kept
        The share of their commitments that partners keep at each value, if the runs record it.
    blocks
        The block of each replication; None at fixed parameters.
    """

    values: Floats
    amount: Floats
    time: Floats
    amount_before: Floats
    time_before: Floats
    sign: int = 1
    kept: Floats | None = None
    blocks: Blocks = None

    def kept_at(self, value: float) -> float:
        """Interpolate the share of commitments that partners keep at a parameter value; NaN if unknown."""
        if self.kept is None or not math.isfinite(value):
            return math.nan
        return float(np.interp(value, self.values, self.kept))

    def __len__(self) -> int:
        return len(self.amount)

    def improvement(self, weights: Floats | None = None) -> Floats:
        """Return the (k, p) improvements over monitoring only for (k, n) replication weights, equal by default."""
        shares = np.ones((1, len(self))) if weights is None else weights
        with np.errstate(divide="ignore", invalid="ignore"):
            treated = (shares @ self.amount) / (shares @ self.time)
            before = (shares @ self.amount_before) / (shares @ self.time_before)
            falls: Floats = self.sign * (1 - treated / before)
        return np.where(np.isfinite(falls), falls, math.nan)

    def paired(self) -> Paired:
        """Return the improvement at each parameter value as a paired estimate."""
        ratio = Paired.ratio(self.amount, self.time) / Paired.ratio(self.amount_before, self.time_before)
        influence = np.nan_to_num(-self.sign * ratio.influence, posinf=0.0, neginf=0.0)
        return Paired(self.improvement()[0], influence).by_block(self.blocks)

    def grouped(self) -> ResponseCurve:
        """Return the curve with its rows summed by block and, if there are many, into `GROUPS` groups."""
        if self.blocks is not None:
            by_block = self._summed(lambda rows: block_sums(rows, self.blocks))
            return by_block.grouped()
        group_size = len(self) // GROUPS
        if group_size < 2:
            return self

        def group_sums(rows: Floats) -> Floats:
            groups = rows[: group_size * GROUPS].reshape(GROUPS, group_size, -1)
            sums: Floats = groups.sum(axis=1)
            return sums

        return self._summed(group_sums)

    def _summed(self, sum_rows: Callable[[Floats], Floats]) -> ResponseCurve:
        """Return a curve without blocks, with `sum_rows` applied to the numerators and denominators."""
        return ResponseCurve(
            values=self.values,
            amount=sum_rows(self.amount),
            time=sum_rows(self.time),
            amount_before=sum_rows(self.amount_before),
            time_before=sum_rows(self.time_before),
            sign=self.sign,
        )


@dataclass(frozen=True)
class TargetValue:
    """The parameter value at which an outcome improves by a target share.

    Parameters
    ----------
    status
        One of `REACHED`, `EVERYWHERE`, `NOWHERE`, `NO_BASELINE` and `TOO_FEW`.
    value, low, high
        The parameter, with its interval; an end outside the values tested is infinite. nan unless reached.
    rising
        Whether the improvement grows with the parameter: the target then holds from `value` on, else up to it.
    best, best_low, best_high
        The improvement at the end of the range where it is greatest, with its interval.
    """

    status: str
    value: float = math.nan
    low: float = math.nan
    high: float = math.nan
    rising: bool = True
    best: float = math.nan
    best_low: float = math.nan
    best_high: float = math.nan


def crossing(values: Floats, improvement: Floats, target: float) -> Floats:
    """Return, for each of k curves, the parameter value beyond which the improvement stays at or above the target.

    Curves are interpolated linearly. The result is -inf if the target is met everywhere, and inf if it is not met at
    the last value.
    """
    misses = ~(improvement >= target)  # NaN also misses the target
    last_index = len(values) - 1
    steps_from_end = np.argmax(misses[:, ::-1], axis=1)
    last_miss = np.where(misses.any(axis=1), last_index - steps_from_end, -1)
    crosses = (last_miss >= 0) & (last_miss < last_index)
    rows = np.flatnonzero(crosses)
    left = last_miss[crosses]
    start, end = improvement[rows, left], improvement[rows, left + 1]
    share = np.where(np.isfinite(start), (target - start) / (end - start), 1.0)
    crossings = np.where(last_miss < 0, -math.inf, math.inf)
    crossings[rows] = values[left] + share * (values[left + 1] - values[left])
    return crossings


class Threshold(NamedTuple):
    """The value of a parameter at which a target is just met.

    There is a value only if the status is `REACHED`. The target is met above it if `rising`, and otherwise below it.

    A limit of the interval is infinite if the tested values do not bound it. A target that is `ALWAYS` or `NEVER`
    met has such a one-sided interval if one end of the range is within Monte Carlo error of it.
    """

    status: str
    estimate: Estimate = NOTHING
    rising: bool = True


def find_threshold(values: Sequence[float], surpluses: Sequence[Estimate]) -> Threshold:
    """Find the value at which a target is just met, from the surplus over the target at some ascending values.

    The surpluses and their confidence limits are interpolated linearly. The interval spans the values at which this
    band includes zero (inverse estimation). Like those limits, it allows for the pairing and even spread of the runs.

    >>> found = find_threshold([0, 10], [Estimate(-4, -5, -3), Estimate(6, 5, 7)]).estimate
    >>> found.value, found.low, found.high
    (4.0, 3.0, 5.0)
    """
    curves = np.array([(surplus.value, surplus.low, surplus.high) for surplus in surpluses]).T
    if np.isnan(curves).any():
        return Threshold(TOO_FEW)
    tested = np.asarray(values, float)
    met = curves[0] >= 0
    if met.all() or not met.any():
        status = ALWAYS if met[0] else NEVER
        if surpluses[0].is_clear == surpluses[-1].is_clear:
            return Threshold(status)
        # The threshold may lie near the unclear end. The surplus rises if the last value clearly meets the target,
        # or the first clearly misses it.
        rising = bool(met[0]) == surpluses[-1].is_clear
        bounds = _zero_of(tested, curves if rising else -curves)
        return Threshold(status, Estimate(low=bounds.low, high=bounds.high), rising)
    clearly_met = [surplus.value > 0 for surplus in surpluses if surplus.corrected(len(values)).is_clear]
    sign_changes = np.count_nonzero(np.diff(clearly_met))
    if sign_changes > 1:
        return Threshold(TWICE)
    rising = bool(met[-1])
    is_monotonic = clearly_met == sorted(clearly_met, reverse=not rising)
    if met[0] == met[-1] or not clearly_met or not is_monotonic:
        return Threshold(UNCLEAR)
    return Threshold(REACHED, _zero_of(tested, curves if rising else -curves), rising)


def _zero_of(values: Floats, curves: Floats) -> Estimate:
    """Return where a rising curve is zero. `curves` has three rows: the estimate and its two confidence limits."""
    last_crossings = crossing(values, curves, 0.0)
    # A curve's first crossing is the last crossing of its mirror image. The two differ only if the curve wavers.
    first_crossings = -crossing(-values[::-1], -curves[:, ::-1], 0.0)
    value = np.clip([first_crossings[0], last_crossings[0]], values[0], values[-1]).mean()
    low, high = float(first_crossings.min()), float(last_crossings.max())
    return Estimate(float(value), low, high, (high - low) / (2 * NORMAL_95))


def find_target_value(curve: ResponseCurve, target: float) -> TargetValue:
    """Find the parameter value at which an outcome improves by the target share, with a bootstrap interval.

    Parameters
    ----------
    target
        The improvement over monitoring only; 0.5 means a fall by half.
    """
    estimates = curve.paired()
    improvement = estimates.value
    is_defined = np.isfinite(improvement)
    if len(curve) > 1 and not is_defined.any() and curve.amount.any():
        return TargetValue(NO_BASELINE)
    if len(curve) < 2 or not is_defined.any():
        return TargetValue(TOO_FEW)
    rising = bool(improvement[is_defined][-1] >= improvement[is_defined][0])
    defined_indices = np.flatnonzero(is_defined)
    best_index = int(defined_indices[-1] if rising else defined_indices[0])
    best = estimates[best_index].to_estimate(few=0).from_sample()
    undecided = TargetValue(TOO_FEW, rising=rising, best=best.value, best_low=best.low, best_high=best.high)
    # `crossing` needs a rising curve, so a falling one is mirrored, and the result is mirrored back.
    direction = 1 if rising else -1
    values = direction * curve.values[::direction]
    estimates = estimates[::direction]
    value = float(crossing(values, improvement[None, ::direction], target)[0])
    last_index = len(values) - 1
    if not math.isfinite(value):
        is_met_everywhere = value < 0
        deciding_index = 0 if is_met_everywhere else last_index
        if not _is_reliable(estimates[[deciding_index]]):
            return undecided
        return replace(undecided, status=EVERYWHERE if is_met_everywhere else NOWHERE)
    left = int(np.searchsorted(values, value, side="right")) - 1
    right = min(left + 1, last_index)
    if not _is_reliable(estimates[[left, right]]):
        return undecided
    crossings = [crossing(values, chunk[:, ::direction], target) for chunk in _resampled(curve.grouped())]
    tail = (1 - CONFIDENCE) / 2
    # The quantiles are not interpolated, since crossings may be infinite.
    limits = np.quantile(np.concatenate(crossings), [tail, 1 - tail], method="inverted_cdf")
    least, most = direction * limits[::direction]
    found = Estimate(direction * value, float(least), float(most)).from_sample()
    return replace(undecided, status=REACHED, value=found.value, low=found.low, high=found.high)


def _is_reliable(estimates: Paired) -> bool:
    """Return whether all estimates rest on enough effective replications, and at least one of them varies."""
    return not estimates.unreliable().any() and bool(estimates.influence.any())


def _resampled(curve: ResponseCurve) -> Iterator[Floats]:
    """Yield the improvements of `RESAMPLES` bootstrap resamples, in chunks of shape (resamples, values)."""
    for counts in _counts(len(curve)):
        yield curve.improvement(counts.astype(float))


@lru_cache(maxsize=1)  # all curves of a sweep have the same number of rows
def _counts(size: int) -> tuple[NDArray[np.int16], ...]:
    """Return chunks of bootstrap counts: how often each replication occurs in each resample."""
    random = np.random.default_rng(SEED)
    chunk_size = max(1, CHUNK // size)
    chunks = []
    for first in range(0, RESAMPLES, chunk_size):
        resamples = min(chunk_size, RESAMPLES - first)
        draws = random.integers(0, size, (resamples, size))
        offsets = size * np.arange(resamples)[:, None]  # gives each resample its own bins
        counts = np.bincount((draws + offsets).ravel(), minlength=resamples * size)
        chunks.append(counts.reshape(resamples, size).astype(np.int16))
    return tuple(chunks)


def response_curves(
    by_incentive: Mapping[str, Sequence[OutcomeEstimates]], parameters: Sequence[str]
) -> Iterator[tuple[dict[str, str], ResponseCurve]]:
    """Yield each response curve of a sweep, labelled by outcome, incentive, parameter and other settings.

    Parameters
    ----------
    by_incentive
        The estimates of some outcomes, for each incentive to attack.
    parameters
        Those of the swept parameters that get curves, if they take at least two numbers.
    """
    table = next(iter(by_incentive.values()))[0].table
    design = design_values(table).set_axis([*table.points])
    for name in parameters:
        numbers = numeric_values(design[name])
        if name == LOSS or numbers.isna().any():
            continue
        other_settings = [", ".join(map(cell, row)) for row in design.drop(columns=name).to_numpy()]
        for setting, values in numbers.groupby(np.array(other_settings), sort=False):
            for incentive in sorted(by_incentive, key=TYPES.index):
                for each in by_incentive[incentive]:
                    cases = ((values[point], each.arms(point)) for point in values.sort_values().index)
                    tested = [(float(value), *arms) for value, arms in cases if arms]
                    labels = {"outcome": each.outcome, "violator": incentive, "parameter": name}
                    periods = each.quantity.periods(arm for point in values.index for arm in each.arms(point))
                    if len(tested) > 1 and len({*periods}) < 2:
                        curve = response_curve(tested, each.quantity, improvement_sign(each.outcome))
                        yield labels | {"at": str(setting)}, curve


def response_curve(cases: Sequence[tuple[Any, ...]], quantity: Quantity, sign: int = 1) -> ResponseCurve:
    """Build a response curve from the replications that are complete at every parameter value.

    Each case has a value of the parameter, in ascending order, with its `Arm` and that of monitoring only.
    """
    paired = common_arms([arm for _, *arms in cases for arm in arms])
    treated, control = paired[0::2], paired[1::2]
    amount, time = np.transpose([quantity.sums(arm) for arm in treated], (1, 2, 0))
    amount_before, time_before = np.transpose([quantity.sums(arm) for arm in control], (1, 2, 0))
    return ResponseCurve(
        values=np.array([value for value, *_ in cases]),
        amount=amount,
        time=time,
        amount_before=amount_before,
        time_before=time_before,
        sign=sign,
        kept=_shares_kept(treated),
        blocks=treated[0].blocks,
    )


def _shares_kept(arms: Sequence[Arm]) -> Floats | None:
    """Return the share of commitments that partners keep in each arm; None if some arm has no commitments."""
    kept, due = np.sum([QUANTITIES[COMMITMENTS_KEPT].sums(arm) for arm in arms], axis=2).T
    return kept / due if due.all() else None


def reach_table(curves: Iterator[tuple[Mapping[str, str], ResponseCurve]], target: float) -> pd.DataFrame:
    """Return one row per response curve, with the parameter value at which it reaches the target (`TargetValue`).

    ``kept``, ``kept_low`` and ``kept_high`` are the shares of commitments that partners keep at that value and at the
    limits of its interval.
    """
    rows: list[dict[str, Any]] = []
    for labels, curve in curves:
        result = find_target_value(curve, target)
        tested = {"first": curve.values[0], "last": curve.values[-1], "runs": len(curve)}
        kept = {
            COMMITMENTS_KEPT + suffix: curve.kept_at(value)
            for suffix, value in zip(ENDS, (result.value, result.low, result.high), strict=True)
        }
        rows.append({**labels, "target": target, **vars(result), **tested, **kept})
    return pd.DataFrame(rows)
