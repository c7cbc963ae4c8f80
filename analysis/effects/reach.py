"""Find the value of a swept parameter at which an outcome improves by a target share, or meets a study's target.

`find_threshold` does the latter from the table of estimates, and `find_target_value` does the former from the runs.
There, the effect at each tested value is a paired ratio of means, adjusted for variance reduction
(`analysis.estimation.residuals`), and is interpolated linearly between values. The interval is a percentile bootstrap
over whole replications, or over blocks for calibrated runs. A threshold outside the tested range is reported as such.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
import pandas as pd

from analysis.effects.study_tables import typed_arms
from analysis.estimation.estimates import CONFIDENCE, Blocks, Floats, Paired, block_sums
from analysis.estimation.paired_runs import arms_by_point
from analysis.estimation.quantities import (
    COMMITMENTS_KEPT,
    ENDS,
    QUANTITIES,
    Arm,
    blocks_of,
    common_replications,
)
from analysis.estimation.reported import NORMAL_95, NOTHING, Estimate
from analysis.estimation.residuals import adjusted_outcome
from analysis.formats.table_files import cell
from analysis.wording.labels import improvement_sign
from environment.parameters import VIOLATORS
from experiments.designs.design import FULL, OBSERVE_ONLY
from experiments.settings.violators import LOSS

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from analysis.estimation.quantities import Runs

ATTACKS = "attacks"
"""Key of major attacks per year in force, which can be analysed like an outcome."""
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
        (p,): share of their commitments that partners keep, where the runs say so.
    blocks
        (n,): the block of each replication; None at fixed parameters.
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
        left = Paired.ratio(self.amount, self.time) / Paired.ratio(self.amount_before, self.time_before)
        return Paired(
            self.improvement()[0], np.nan_to_num(-self.sign * left.influence, posinf=0.0, neginf=0.0)
        ).by_block(self.blocks)

    def influence(self) -> Floats:
        """Return the influence of each replication, or block, on the improvement at each parameter value."""
        return self.paired().influence

    def grouped(self) -> ResponseCurve:
        """Return the curve with its rows summed by block and, if there are many, into `GROUPS` groups."""
        parts = (self.amount, self.time, self.amount_before, self.time_before)
        if self.blocks is not None:
            above, time, before, time_before = (block_sums(part, self.blocks) for part in parts)
            return ResponseCurve(self.values, above, time, before, time_before, self.sign).grouped()
        size = len(self) // GROUPS
        if size < 2:
            return self
        rows = size * GROUPS
        above, time, before, time_before = (
            part[:rows].reshape(GROUPS, size, -1).sum(axis=1) for part in parts
        )
        return ResponseCurve(self.values, above, time, before, time_before, self.sign)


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
    below = ~(improvement >= target)
    last = np.where(below.any(axis=1), len(values) - 1 - np.argmax(below[:, ::-1], axis=1), -1)
    inside = (last >= 0) & (last < len(values) - 1)
    rows, left = np.flatnonzero(inside), last[inside]
    start, end = improvement[rows, left], improvement[rows, left + 1]
    share = np.where(np.isfinite(start), (target - start) / (end - start), 1.0)
    crossings = np.where(last < 0, -math.inf, math.inf)
    crossings[rows] = values[left] + share * (values[left + 1] - values[left])
    return crossings


class Threshold(NamedTuple):
    """Where a target is met. Only with the status `REACHED` is there a value, above which it is met if `rising`.

    A limit of the interval is infinite if the tested values do not bound it. A target that is `ALWAYS` or `NEVER`
    met has such a one-sided interval if one end of the range is within Monte Carlo error of it.
    """

    status: str
    estimate: Estimate = NOTHING
    rising: bool = True


def find_threshold(values: Sequence[float], surpluses: Sequence[Estimate]) -> Threshold:
    """Find the value at which a target is just met, given by how much it is exceeded at some ascending values.

    The surpluses and their confidence limits are interpolated linearly. The interval spans the values at which this
    band includes zero (inverse estimation), so it allows for the pairing and the even spread of the runs as they do.

    >>> found = find_threshold([0, 10], [Estimate(-4, -5, -3), Estimate(6, 5, 7)]).estimate
    >>> found.value, found.low, found.high
    (4.0, 3.0, 5.0)
    """
    curves = np.array([(each.value, each.low, each.high) for each in surpluses]).T
    if np.isnan(curves).any():
        return Threshold(TOO_FEW)
    tested, met = np.asarray(values, float), curves[0] >= 0
    if met.all() or not met.any():
        status = ALWAYS if met[0] else NEVER
        if surpluses[0].is_clear == surpluses[-1].is_clear:
            return Threshold(status)
        rising = bool(met[0]) == surpluses[-1].is_clear
        bounds = _zero_of(tested, curves if rising else -curves)
        return Threshold(status, Estimate(low=bounds.low, high=bounds.high), rising)
    clearly_met = [each.value > 0 for each in surpluses if each.corrected(len(values)).is_clear]
    if np.count_nonzero(np.diff(clearly_met)) > 1:
        return Threshold(TWICE)
    rising = bool(met[-1])
    if met[0] == met[-1] or not clearly_met or clearly_met != sorted(clearly_met, reverse=not rising):
        return Threshold(UNCLEAR)
    return Threshold(REACHED, _zero_of(tested, curves if rising else -curves), rising)


def _zero_of(values: Floats, curves: Floats) -> Estimate:
    """Return where a rising curve is zero. `curves` has three rows: the estimate and its two confidence limits."""
    last = crossing(values, curves, 0.0)
    first = -crossing(-values[::-1], -curves[:, ::-1], 0.0)
    value = np.clip([first[0], last[0]], values[0], values[-1]).mean()  # they differ only if the curve wavers
    low, high = float(first.min()), float(last.max())
    return Estimate(float(value), low, high, (high - low) / (2 * NORMAL_95))


def find_target_value(curve: ResponseCurve, target: float) -> TargetValue:
    """Find the parameter value at which an outcome improves by the target share, with a bootstrap interval.

    Parameters
    ----------
    target
        The improvement over monitoring only; 0.5 means a fall by half.
    """
    found = curve.paired()
    improvement = found.value
    known = np.isfinite(improvement)
    if len(curve) > 1 and not known.any() and curve.amount.any():
        return TargetValue(NO_BASELINE)
    if len(curve) < 2 or not known.any():
        return TargetValue(TOO_FEW)
    rising = bool(improvement[known][-1] >= improvement[known][0])
    low, high = found.interval()
    end = int(np.flatnonzero(known)[-1 if rising else 0])
    known_end = TargetValue(
        TOO_FEW,
        rising=rising,
        best=float(improvement[end]),
        best_low=float(low[end]),
        best_high=float(high[end]),
    )
    order = slice(None) if rising else slice(None, None, -1)
    values = (curve.values if rising else -curve.values)[order]
    value = float(crossing(values, improvement[None, order], target)[0])
    if not math.isfinite(value):
        place = 0 if value < 0 else len(values) - 1
        decided = _is_reliable(found[order][[place]])
        return replace(known_end, status=(EVERYWHERE if value < 0 else NOWHERE) if decided else TOO_FEW)
    left = int(np.searchsorted(values, value, side="right")) - 1
    if not _is_reliable(found[order][[left, min(left + 1, len(values) - 1)]]):
        return known_end
    answers = np.concatenate(
        [crossing(values, part[:, order], target) for part in _resampled(curve.grouped())]
    )
    tail = (1 - CONFIDENCE) / 2
    span = np.quantile(
        answers, [tail, 1 - tail], method="inverted_cdf"
    )  # no interpolation, since values may be infinite
    least, most = (float(each) for each in (span if rising else -span[::-1]))
    return replace(known_end, status=REACHED, value=value if rising else -value, low=least, high=most)


def _is_reliable(some: Paired) -> bool:
    """Return whether all estimates rest on enough effective replications, and at least one of them varies."""
    return not some.unreliable().any() and bool(some.influence.any())


def _resampled(curve: ResponseCurve) -> Iterator[Floats]:
    """Yield the improvements of `RESAMPLES` bootstrap resamples, in chunks of shape (resamples, values)."""
    for counts in _counts(len(curve)):
        yield curve.improvement(counts.astype(float))


@lru_cache(maxsize=1)  # all curves of a sweep have the same number of rows
def _counts(size: int) -> tuple[NDArray[np.int16], ...]:
    """Return chunks of bootstrap counts: how often each replication occurs in each resample."""
    random, step, counts = np.random.default_rng(SEED), max(1, CHUNK // size), []
    for first in range(0, RESAMPLES, step):
        number = min(step, RESAMPLES - first)
        drawn = random.integers(0, size, (number, size)) + size * np.arange(number)[:, None]
        counts.append(np.bincount(drawn.ravel(), minlength=number * size).reshape(number, size))
    return tuple(each.astype(np.int16) for each in counts)


def response_curves(
    runs: pd.DataFrame, parameters: Sequence[str], outcomes: Sequence[str], loss: float | None = None
) -> Iterator[tuple[dict[str, str], ResponseCurve]]:
    """Yield each response curve of a sweep, labelled by outcome, incentive, parameter and other settings.

    Parameters
    ----------
    runs
        The runs, as `experiments.storage.store.load` returns them.
    parameters
        The parameters varied; only those that take at least two numbers have curves.
    outcomes
        Columns of the runs, or `ATTACKS`.
    loss
        As for `analysis.effects.study_tables.headline_rows`.
    """
    typed = sorted(typed_arms(runs, loss), key=lambda arms: TYPES.index(arms[0]))
    arms = {names: arms_by_point(runs, (names[2],), names[1]) for names in typed}
    design = runs[runs["arm"] == FULL].drop_duplicates("point").sort_values("point")
    for name in parameters:
        numbers = pd.to_numeric(design[name].astype(object), errors="coerce")
        if name == LOSS or numbers.isna().any() or numbers.nunique() < 2:
            continue
        others = [key for key in parameters if key != name]
        texts = design[others].map(cell).agg(", ".join, axis=1) if others else pd.Series("", design.index)
        for at, rows in design.groupby(texts, sort=False):
            points = rows.assign(number=numbers[rows.index]).sort_values("number")
            if len(points) < 2:
                continue
            for (violator, _, full), by_point in arms.items():
                tested = [
                    (float(value), by_point[int(point)][full], by_point[int(point)][OBSERVE_ONLY])
                    for value, point in zip(points["number"], points["point"], strict=True)
                ]
                for outcome in outcomes:
                    place = {"outcome": outcome, "violator": violator, "parameter": name, "at": str(at)}
                    yield place, response_curve(tested, outcome)


def response_curve(arms: Sequence[tuple[float, Runs, Runs]], outcome: str) -> ResponseCurve:
    """Build a response curve from the replications that are complete at every parameter value.

    Parameters
    ----------
    arms
        Value of the parameter, ascending, and completed runs under the framework and with monitoring only.
    outcome
        A column of the runs, or `ATTACKS`.
    """
    complete = common_replications([rows for _, *pair in arms for rows in pair])
    above, below = ([_counted(rows, outcome) for rows in complete[side::2]] for side in (0, 1))
    sign = 1 if outcome == ATTACKS else improvement_sign(outcome)
    amount, over, before, over_before = (
        np.column_stack([each[place] for each in side]) for side in (above, below) for place in (0, 1)
    )
    sums = np.array(
        [[part.sum() for part in QUANTITIES[COMMITMENTS_KEPT].sums(Arm(rows))] for rows in complete[::2]]
    )
    kept = sums[:, 0] / sums[:, 1] if sums[:, 1].all() else None
    values = np.array([value for value, *_ in arms])
    return ResponseCurve(values, amount, over, before, over_before, sign, kept, blocks_of(complete[0]))


def _counted(rows: Runs, outcome: str) -> tuple[Floats, Floats]:
    """Return each run's numerator and denominator of an outcome: years in force for attacks, otherwise 1."""
    if outcome == ATTACKS:
        return QUANTITIES[ATTACKS].sums(Arm(rows))
    return adjusted_outcome(rows, outcome), Arm(rows).each


def reach_table(curves: Iterator[tuple[Mapping[str, str], ResponseCurve]], target: float) -> pd.DataFrame:
    """Return one row per response curve, with the parameter value at which it reaches the target (`TargetValue`).

    ``kept``, ``kept_low`` and ``kept_high`` are the shares of commitments that partners keep at that value and at the
    limits of its interval.
    """
    rows: list[dict[str, Any]] = []
    for place, curve in curves:
        found = find_target_value(curve, target)
        tested = {"first": curve.values[0], "last": curve.values[-1], "runs": len(curve)}
        kept = {
            COMMITMENTS_KEPT + end: curve.kept_at(at)
            for end, at in zip(ENDS, (found.value, found.low, found.high), strict=True)
        }
        rows.append({**place, "target": target, **vars(found), **tested, **kept})
    return pd.DataFrame(rows)
