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
from contextlib import suppress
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
    """The survival data of several arms, prepared for Cox regression.

    Parameters
    ----------
    days, ended, arm, replication
        For each run: the days observed, whether it had the ending of interest, its arm's number and its replication.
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
    """Prepare the runs of some arms for a Cox regression on one cause of ending.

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


def hazard_ratios(
    runs: Runs,
    arms: Sequence[str],
    *,
    cause: str = ANY,
    kind: str = "cause-specific",
    horizon: float = math.inf,
) -> list[dict[str, Any]]:
    """Estimate the hazard ratio of each arm against the first arm.

    Parameters
    ----------
    runs, arms, cause, kind, horizon
        As for `survival_records`.

    Returns
    -------
    list of dict
        For each, ``arm, reference, cause, kind, ratio, low, high, p, ended, ended_reference, runs``, and
        ``p_proportional``, which tests proportional hazards. An arm without such an ending has a ratio of 0 and an
        exact Poisson upper limit. One whose runs equal the reference's has a ratio of 1 and no interval. The ratio is
        NaN if the reference has no such ending, or if the fit has no maximum or does not converge. A fitted ratio has
        no interval if an arm has fewer than `SEEN` endings.
    """
    data = survival_records(runs, arms, cause, kind, horizon)
    counts = np.bincount(data.arm[data.ended], minlength=len(arms))
    sizes = np.bincount(data.arm, minlength=len(arms))
    estimable = [k for k in range(1, len(arms)) if _has_maximum(data, k) and not _same(data, k)]
    fitted = _fit(data, estimable) if estimable else {}
    rows = []
    for k in range(1, len(arms)):
        row: dict[str, Any] = {"arm": arms[k], "reference": arms[0], "cause": cause, "kind": kind}
        nothing = dict.fromkeys(("ratio", "low", "high", "p", "p_proportional"), math.nan)
        if _same(data, k):
            nothing |= {"ratio": 1.0}
        elif k in fitted:
            nothing = fitted[k]
        elif not counts[k] and _ends_beside(data, 0, k):
            nothing |= {"ratio": 0.0, "low": 0.0, "high": _upper_limit(data, k)}
        has_few_endings = k in fitted and min(counts[0], counts[k]) < SEEN
        if has_few_endings or too_few_blocks(data.blocks):
            nothing |= dict.fromkeys(("low", "high", "p", "p_proportional"), math.nan)
        rows.append(
            row
            | nothing
            | {"ended": int(counts[k]), "ended_reference": int(counts[0]), "runs": int(sizes[k])}
        )
    return rows


def _same(data: SurvivalRecords, k: int) -> bool:
    """Return whether arm k is identical to the reference arm, run for run, and has at least one ending."""
    one, other = (data.some(data.arm == each) for each in (0, k))
    equal = all(
        np.array_equal(getattr(one, name), getattr(other, name)) for name in ("days", "ended", "replication")
    )
    return equal and bool(one.ended.any())


def _ends_beside(data: SurvivalRecords, arm: int, other: int) -> bool:
    """Return whether a run of one arm has the ending while a run of another arm is still at risk."""
    first_ending = data.days[data.ended & (data.arm == arm)].min(initial=math.inf)
    last_at_risk = data.days[data.arm == other].max(initial=-math.inf)
    return bool(first_ending <= last_at_risk)


def _has_maximum(data: SurvivalRecords, k: int) -> bool:
    """Return whether Cox's likelihood has a maximum at a finite ratio of arm k to the reference."""
    return _ends_beside(data, 0, k) and _ends_beside(data, k, 0)


class CoxFit(NamedTuple):
    """The k log hazard ratios of a Cox model, and the (k, k) inverse of its information."""

    params: Floats
    inverse: Floats


class RiskSets:
    """Who is at risk at the end of each run, given its days and its row of a 0-1 design with one column per arm.

    All arrays are in the order of the days. Tied runs are at risk together, as in Breslow's method.
    """

    def __init__(self, data: SurvivalRecords, design: Floats) -> None:
        self.order = np.argsort(data.days, kind="stable")
        self.days, self.ended, self.design = data.days[self.order], data.ended[self.order], design[self.order]
        self._first = np.searchsorted(self.days, self.days, side="left")

    def at(self, params: Floats) -> tuple[Floats, Floats, Floats]:
        """Return each run's relative hazard, the sum of those at risk, and each arm's (n, k) share of that sum."""
        weight = np.exp(self.design @ params)
        at_risk = np.cumsum(weight[::-1])[::-1][self._first]
        by_arm = np.cumsum((weight[:, None] * self.design)[::-1], axis=0)[::-1][self._first]
        return weight, at_risk, by_arm / at_risk[:, None]

    def residuals(self, params: Floats) -> Floats:
        """Return the Schoenfeld residuals, with one row per ending. Their sum is the score."""
        *_, shares = self.at(params)
        return (self.design - shares)[self.ended]

    def fit(self) -> CoxFit | None:
        """Maximise the partial likelihood by Newton's method; None if that does not converge.

        Check `_has_maximum` first, because rounding can stop a diverging fit of three arms. `PHReg` in statsmodels
        takes the same steps, but loops over the endings in Python, which takes 200 times as long for 2,000 runs.
        """
        params = np.zeros(self.design.shape[1])
        step = np.full_like(params, math.inf)
        with np.errstate(all="ignore"), suppress(np.linalg.LinAlgError):
            for _ in range(MOST_STEPS):
                residuals = self.residuals(params)
                shares = self.design[self.ended] - residuals
                inverse = np.linalg.inv(np.diag(shares.sum(axis=0)) - shares.T @ shares)
                if np.all(np.abs(step) <= LEAST_STEP):
                    return CoxFit(params, inverse)
                step = inverse @ residuals.sum(axis=0)
                params = params + step
        return None


def _fit(data: SurvivalRecords, arms: Sequence[int]) -> dict[int, dict[str, float]]:
    """Fit a Cox model, and return each arm's hazard ratio against arm 0 with its interval and p-values.

    The result is empty if the fit fails.
    """
    records = data.some(np.isin(data.arm, [0, *arms]))
    design = (records.arm[:, None] == np.array(arms)).astype(float)
    fit = RiskSets(records, design).fit()
    if fit is None:
        return {}
    errors = clustered_errors(records, design, *fit)
    errors = np.where(errors > LEAST_ERROR, errors, math.nan)
    quantile, probability = special.ndtri, special.ndtr
    if records.blocks is None:
        drift = _proportional(records, design, fit.params)
    elif too_few_blocks(records.blocks):
        errors, drift = errors * math.nan, [math.nan] * len(arms)
    else:
        degrees = len(np.unique(records.blocks)) - 1
        quantile, probability = partial(special.stdtrit, degrees), partial(special.stdtr, degrees)
        drift = _clustered_proportional(records, design, fit.params)
    z = float(quantile(0.5 + CONFIDENCE / 2))
    rows = {}
    for number, (k, log, error) in enumerate(zip(arms, fit.params, errors, strict=True)):
        rows[k] = {
            "ratio": math.exp(log),
            "low": math.exp(log - z * error),
            "high": math.exp(log + z * error),
            "p": float(2 * probability(-abs(log / error))),
            "p_proportional": drift[number],
        }
    return rows


def clustered_errors(data: SurvivalRecords, design: Floats, params: Floats, inverse: Floats) -> Floats:
    """Return standard errors of Cox coefficients, clustered by replication or by block.

    Score residuals are summed by cluster (Lin and Wei 1989, Journal of the American Statistical Association 84:
    1074-1078). The result agrees with that of statsmodels, which takes far longer.

    Parameters
    ----------
    design, params
        The (n, k) design matrix and the k fitted coefficients.
    inverse
        (k, k): the inverse of its information.

    Returns
    -------
    ndarray
        One standard error per coefficient.
    """
    sums = _cluster_scores(data, design, params, np.ones(len(data.days)))
    size = len(sums)
    return np.sqrt(np.diag(inverse @ (sums.T @ sums) @ inverse) * size / max(1, size - 1))


def _cluster_scores(data: SurvivalRecords, design: Floats, params: Floats, emphasis: Floats) -> Floats:
    """Return each cluster's influence on the score, with the ending of each run weighted by (n,) `emphasis`."""
    sets = RiskSets(data, design)
    order, x = sets.order, sets.design
    ended = (data.ended * emphasis)[order]
    weight, at_risk, mean = sets.at(params)
    last = np.searchsorted(sets.days, sets.days, side="right") - 1
    step = ended / at_risk
    hazard = np.cumsum(step)[last]
    drawn = np.cumsum(step[:, None] * mean, axis=0)[last]
    score = ended[:, None] * (x - mean) - weight[:, None] * (x * hazard[:, None] - drawn)
    _, cluster = np.unique(
        (data.replication if data.blocks is None else data.blocks)[order], return_inverse=True
    )
    sums = np.zeros((int(cluster.max()) + 1, x.shape[1]))
    np.add.at(sums, cluster, score)
    return sums


def _clustered_proportional(data: SurvivalRecords, design: Floats, params: Floats) -> list[float]:
    """Return p-values of the robust score test that each ratio does not change with the rank of time.

    It is the test of `_proportional` with the variance taken over blocks. Ranks are centred, which removes the error
    of the fitted ratio as far as the arms' shares of the runs at risk are constant.
    """
    from scipy import stats

    if np.count_nonzero(data.ended) < 3:
        return [math.nan] * design.shape[1]
    rank = np.zeros(len(data.days))
    rank[data.ended] = stats.rankdata(data.days[data.ended]) - (np.count_nonzero(data.ended) + 1) / 2
    scores = _cluster_scores(data, design, params, rank)
    return [float(stats.ttest_1samp(each, 0.0).pvalue) if np.ptp(each) > 0 else math.nan for each in scores.T]


def _proportional(data: SurvivalRecords, design: Floats, params: Floats) -> list[float]:
    """Test proportional hazards by correlating Schoenfeld residuals with ranked time (Grambsch and Therneau 1994).

    The returned p-values are approximate, because arms share random numbers. A small one means that the hazard ratio is
    an average over time.
    """
    from scipy import stats

    sets = RiskSets(data, design)
    residuals = sets.residuals(params)
    if len(residuals) < 3:
        return [math.nan] * residuals.shape[1]
    rank = stats.rankdata(sets.days[sets.ended])
    return [
        float(stats.pearsonr(rank, each).pvalue) if np.ptp(each) > 0 else math.nan for each in residuals.T
    ]


def _upper_limit(data: SurvivalRecords, k: int) -> float:
    """Return the exact Poisson upper limit of the hazard ratio of an arm in which the ending never occurred.

    Runs without an ending say nothing about the correlation within blocks, so each block counts as one run.
    """
    zero = data.some(data.arm == 0)
    times = np.sort(zero.days[zero.ended])
    risk = len(zero.days) - np.searchsorted(np.sort(zero.days), times)
    hazard = np.concatenate(([0.0], np.cumsum(1 / risk)))  # Nelson-Aalen
    expected = float(np.sum(hazard[np.searchsorted(times, data.days[data.arm == k], side="right")]))
    if zero.blocks is not None:
        expected *= len(np.unique(zero.blocks)) / len(zero.blocks)
    return -math.log((1 - CONFIDENCE) / 2) / expected


def hazard_table(table: pd.DataFrame, horizon: float) -> pd.DataFrame:
    """Estimate hazard ratios of every design point against monitoring only, for each ending and for any ending.

    Returns
    -------
    DataFrame
        Rows of `analysis.estimation.survival.hazards.hazard_ratios`: for all endings together and for each of them the
        cause-specific ratio, and for each of them that of the subdistribution.
    """
    fits = [(ANY, KINDS[0]), *((cause, kind) for kind in KINDS for cause in CAUSES)]
    pairs = table.loc[table["arm"] != table["reference"], ["reference", "arm"]].drop_duplicates()
    columns = {str(name): table[name].to_numpy() for name in table}
    places = table.groupby("arm").indices
    rows = []
    for (cause, kind), pair in product(fits, pairs.to_numpy(str).tolist()):
        runs = select_runs(columns, np.sort(np.concatenate([places[arm] for arm in pair])))
        rows += hazard_ratios(runs, pair, cause=cause, kind=kind, horizon=horizon)
    return pd.DataFrame(rows)
