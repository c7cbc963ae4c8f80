"""Estimate hazard ratios between arms by Cox regression with clustered standard errors.

The estimate is the population-averaged ratio. Runs of one replication share random numbers, so errors are clustered by
replication (Lin and Wei 1989), or by block for calibrated runs. Stratifying by replication would estimate the ratio
within a replication instead. That ratio diverges, because with common random numbers the same arm almost always ends
first (`tests/analysis/estimation/survival/test_survival.py` shows both).

A *cause-specific* hazard ratio describes the rate of one ending among cease-fires still in force. A *subdistribution*
hazard ratio (Fine and Gray 1999) describes the share with that ending, because runs with other endings stay in the risk
set. A framework may lower the rate of collapse and still raise the share that ends in war, so both are reported.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from itertools import product
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
import pandas as pd
from scipy import special

from analysis.estimation.arms import blocks_of, select_runs
from analysis.estimation.estimates import CONFIDENCE, SEEN, Blocks, Floats, too_few_blocks
from analysis.estimation.survival.curves import CAUSES
from environment.errors import BadInput

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from analysis.estimation.arms import Runs

ANY = "any"
"""The cause that stands for any ending."""
KINDS = ("cause-specific", "subdistribution")
MOST_ROWS = 12_000
"""Maximum number of runs in one Cox fit, taken from each arm's first replications."""
MOST_STEPS, LEAST_STEP = 100, 1e-8
"""The limit on the steps of a fit, and the change in a log ratio at which it has converged."""
LEAST_ERROR = 1e-7
"""The standard error of a log ratio below which it only shows that all clusters are alike."""


@dataclass(frozen=True)
class SurvivalRecords:
    """The survival data of two arms, prepared for Cox regression.

    Parameters
    ----------
    days, ended, arm, replication
        For each run: the days observed, whether it had the ending of interest, its arm (0 or 1) and its replication.
    blocks
        (n,): the block of each run; None at fixed parameters.
    """

    days: Floats
    ended: NDArray[np.bool_]
    arm: NDArray[np.int64]
    replication: NDArray[np.int64]
    blocks: Blocks = None

    def some(self, mask: NDArray[np.bool_]) -> SurvivalRecords:
        """Return the records selected by a Boolean mask."""
        blocks = None if self.blocks is None else self.blocks[mask]
        return SurvivalRecords(
            self.days[mask], self.ended[mask], self.arm[mask], self.replication[mask], blocks
        )


def survival_records(
    runs: Runs, arms: Sequence[str], cause: str, kind: str, horizon: float
) -> SurvivalRecords:
    """Prepare the runs of two arms for a Cox regression on one cause of ending.

    Parameters
    ----------
    runs
        ``arm, replication, ending, days_survived``, complete runs only.
    arms
        The reference first.
    cause
        One of `CAUSES` or `ANY`.
    kind
        One of `KINDS`. For a subdistribution, runs that ended otherwise are followed to the horizon: as every run
        would have been censored there, that is Fine and Gray's estimator without weights.
    """
    if cause not in (*CAUSES, ANY):
        raise BadInput("cause", cause, ", ".join((*CAUSES, ANY)))
    if kind not in KINDS:
        raise BadInput("kind", kind, " or ".join(KINDS))
    place = {name: number for number, name in enumerate(arms)}
    arm = np.array([place.get(name, -1) for name in np.asarray(runs["arm"])], np.int64)
    ending = np.asarray(runs["ending"], object)
    ended = np.isin(ending, CAUSES) if cause == ANY else ending == cause
    days = np.array(runs["days_survived"], float)
    if kind == "subdistribution":
        days[np.isin(ending, CAUSES) & ~ended] = horizon
    data = SurvivalRecords(days, ended, arm, np.asarray(runs["replication"], np.int64), blocks_of(runs))
    data = data.some(arm >= 0)
    return data.some(np.isin(data.replication, np.unique(data.replication)[: MOST_ROWS // len(arms)]))


def hazard_ratio(
    runs: Runs,
    arms: Sequence[str],
    *,
    cause: str = ANY,
    kind: str = "cause-specific",
    horizon: float = math.inf,
) -> dict[str, Any]:
    """Estimate the hazard ratio of the second of two arms against the first.

    Parameters
    ----------
    runs, arms, cause, kind, horizon
        As for `survival_records`.

    Returns
    -------
    dict
        The keys ``arm, reference, cause, kind, ratio, low, high, p, ended, ended_reference, runs``, and
        ``p_proportional``, which tests proportional hazards. An arm without such an ending has a ratio of 0 and an
        exact Poisson upper limit. One whose runs equal the reference's has a ratio of 1 and no interval. The ratio is
        NaN if the reference has no such ending, or if the fit has no maximum or does not converge. A fitted ratio has
        no interval if an arm has fewer than `SEEN` endings.
    """
    data = survival_records(runs, arms, cause, kind, horizon)
    reference, arm = arms
    ended_reference, ended = np.bincount(data.arm[data.ended], minlength=2).tolist()
    row: dict[str, Any] = {"arm": arm, "reference": reference, "cause": cause, "kind": kind}
    row |= dict.fromkeys(("ratio", "low", "high", "p", "p_proportional"), math.nan)
    has_enough_blocks = not too_few_blocks(data.blocks)
    if _same(data):
        row["ratio"] = 1.0
    elif not ended and _ends_beside(data, 0, 1):
        row["ratio"] = 0.0
        if has_enough_blocks:
            row |= {"low": 0.0, "high": _upper_limit(data)}
    elif _has_maximum(data) and (fit := RiskSets(data).fit()):
        row["ratio"] = math.exp(fit.log_ratio)
        if has_enough_blocks and min(ended_reference, ended) >= SEEN:
            row |= _interval_and_tests(data, fit)
    return row | {"ended": ended, "ended_reference": ended_reference, "runs": int(data.arm.sum())}


def _same(data: SurvivalRecords) -> bool:
    """Return whether the arms are identical, run for run, and have at least one ending."""
    one, other = (data.some(data.arm == each) for each in (0, 1))
    equal = all(
        np.array_equal(getattr(one, name), getattr(other, name)) for name in ("days", "ended", "replication")
    )
    return equal and bool(one.ended.any())


def _ends_beside(data: SurvivalRecords, arm: int, other: int) -> bool:
    """Return whether a run of one arm has the ending while a run of another arm is still at risk."""
    first_ending = data.days[data.ended & (data.arm == arm)].min(initial=math.inf)
    last_at_risk = data.days[data.arm == other].max(initial=-math.inf)
    return bool(first_ending <= last_at_risk)


def _has_maximum(data: SurvivalRecords) -> bool:
    """Return whether Cox's likelihood has a maximum at a finite ratio."""
    return _ends_beside(data, 0, 1) and _ends_beside(data, 1, 0)


class CoxFit(NamedTuple):
    """The log hazard ratio of a Cox model, and its information."""

    log_ratio: float
    information: float


class RiskSets:
    """Who is at risk at the end of each run.

    All arrays are in the order of the days. Tied runs are at risk together, as in Breslow's method.
    """

    def __init__(self, data: SurvivalRecords) -> None:
        self.order = np.argsort(data.days, kind="stable")
        self.days, self.ended, self.arm = data.days[self.order], data.ended[self.order], data.arm[self.order]
        self._first = np.searchsorted(self.days, self.days, side="left")

    def at(self, log_ratio: float) -> tuple[Floats, Floats, Floats]:
        """Return each run's relative hazard, the sum of those at risk, and the second arm's share of that sum."""
        weight = np.exp(self.arm * log_ratio)
        at_risk = np.cumsum(weight[::-1])[::-1][self._first]
        in_second_arm = np.cumsum((weight * self.arm)[::-1])[::-1][self._first]
        return weight, at_risk, in_second_arm / at_risk

    def residuals(self, log_ratio: float) -> Floats:
        """Return the Schoenfeld residual of each ending. Their sum is the score."""
        *_, shares = self.at(log_ratio)
        return (self.arm - shares)[self.ended]

    def fit(self) -> CoxFit | None:
        """Maximise the partial likelihood by Newton's method; None if that does not converge.

        `PHReg` in statsmodels takes the same steps in Python loops, which is 200 times slower for 2,000 runs.
        """
        log_ratio, step = 0.0, math.inf
        with np.errstate(all="ignore"):
            for _ in range(MOST_STEPS):
                residuals = self.residuals(log_ratio)
                shares = self.arm[self.ended] - residuals
                information = shares.sum() - np.dot(shares, shares)
                if abs(step) <= LEAST_STEP:
                    return CoxFit(log_ratio, information)
                step = residuals.sum() / information
                log_ratio += step
        return None


def _interval_and_tests(data: SurvivalRecords, fit: CoxFit) -> dict[str, float]:
    """Return the interval of a fitted ratio, and the p-values of the tests that it is 1 and that it is constant."""
    error = clustered_error(data, fit)
    if not error > LEAST_ERROR:
        error = math.nan
    quantile, probability = special.ndtri, special.ndtr
    if data.blocks is None:
        p_proportional = _proportional(data, fit.log_ratio)
    else:
        degrees = len(np.unique(data.blocks)) - 1
        quantile, probability = partial(special.stdtrit, degrees), partial(special.stdtr, degrees)
        p_proportional = _clustered_proportional(data, fit.log_ratio)
    margin = float(quantile(0.5 + CONFIDENCE / 2)) * error
    return {
        "low": math.exp(fit.log_ratio - margin),
        "high": math.exp(fit.log_ratio + margin),
        "p": float(2 * probability(-abs(fit.log_ratio / error))),
        "p_proportional": p_proportional,
    }


def clustered_error(data: SurvivalRecords, fit: CoxFit) -> float:
    """Return the standard error of a log hazard ratio, clustered by replication or by block.

    Score residuals are summed by cluster (Lin and Wei 1989, Journal of the American Statistical Association 84:
    1074-1078). The result agrees with that of statsmodels, which takes far longer.
    """
    sums = _cluster_scores(data, fit.log_ratio, np.ones(len(data.days)))
    size = len(sums)
    return math.sqrt(sums @ sums * size / max(1, size - 1)) / fit.information


def _cluster_scores(data: SurvivalRecords, log_ratio: float, emphasis: Floats) -> Floats:
    """Return each cluster's influence on the score, with the ending of each run weighted by (n,) `emphasis`."""
    sets = RiskSets(data)
    ended = (data.ended * emphasis)[sets.order]
    weight, at_risk, share = sets.at(log_ratio)
    last = np.searchsorted(sets.days, sets.days, side="right") - 1
    step = ended / at_risk
    hazard = np.cumsum(step)[last]
    drawn = np.cumsum(step * share)[last]
    score = ended * (sets.arm - share) - weight * (sets.arm * hazard - drawn)
    clusters = data.replication if data.blocks is None else data.blocks
    _, cluster = np.unique(clusters[sets.order], return_inverse=True)
    return np.asarray(np.bincount(cluster, score), float)


def _clustered_proportional(data: SurvivalRecords, log_ratio: float) -> float:
    """Return the p-value of the robust score test that the ratio does not change with the rank of time.

    It is the test of `_proportional` with the variance taken over blocks. Ranks are centred, which removes the error
    of the fitted ratio as far as the arms' shares of the runs at risk are constant.
    """
    from scipy import stats

    rank = np.zeros(len(data.days))
    rank[data.ended] = stats.rankdata(data.days[data.ended]) - (np.count_nonzero(data.ended) + 1) / 2
    scores = _cluster_scores(data, log_ratio, rank)
    return float(stats.ttest_1samp(scores, 0.0).pvalue) if np.ptp(scores) > 0 else math.nan


def _proportional(data: SurvivalRecords, log_ratio: float) -> float:
    """Test proportional hazards by correlating Schoenfeld residuals with ranked time (Grambsch and Therneau 1994).

    The returned p-value is approximate, because arms share random numbers. A small one means that the hazard ratio is
    an average over time.
    """
    from scipy import stats

    sets = RiskSets(data)
    residuals = sets.residuals(log_ratio)
    rank = stats.rankdata(sets.days[sets.ended])
    return float(stats.pearsonr(rank, residuals).pvalue) if np.ptp(residuals) > 0 else math.nan


def _upper_limit(data: SurvivalRecords) -> float:
    """Return the exact Poisson upper limit of the hazard ratio of an arm in which the ending never occurred.

    Runs without an ending say nothing about the correlation within blocks, so each block counts as one run.
    """
    zero = data.some(data.arm == 0)
    times = np.sort(zero.days[zero.ended])
    risk = len(zero.days) - np.searchsorted(np.sort(zero.days), times)
    hazard = np.concatenate(([0.0], np.cumsum(1 / risk)))  # Nelson-Aalen
    expected = float(np.sum(hazard[np.searchsorted(times, data.days[data.arm == 1], side="right")]))
    if zero.blocks is not None:
        expected *= len(np.unique(zero.blocks)) / len(zero.blocks)
    return -math.log((1 - CONFIDENCE) / 2) / expected


def hazard_table(table: pd.DataFrame, horizon: float) -> pd.DataFrame:
    """Estimate hazard ratios of every design point against monitoring only, for each ending and for any ending.

    Returns
    -------
    DataFrame
        Rows of `analysis.estimation.survival.hazards.hazard_ratio`: for all endings together and for each of them the
        cause-specific ratio, and for each of them that of the subdistribution.
    """
    fits = [(ANY, KINDS[0]), *((cause, kind) for kind in KINDS for cause in CAUSES)]
    pairs = table.loc[table["arm"] != table["reference"], ["reference", "arm"]].drop_duplicates()
    columns = {str(name): table[name].to_numpy() for name in table}
    places = table.groupby("arm").indices
    rows = []
    for (cause, kind), pair in product(fits, pairs.to_numpy(str).tolist()):
        runs = select_runs(columns, np.sort(np.concatenate([places[arm] for arm in pair])))
        rows.append(hazard_ratio(runs, pair, cause=cause, kind=kind, horizon=horizon))
    return pd.DataFrame(rows)
