"""Hazard ratios between arms: Cox regression, with errors that know that arms share their random numbers.

The ratio estimated is that of the two populations of cease-fires. Runs of one replication are correlated, so
errors are clustered by replication (Lin and Wei 1989): the estimate is that of independent runs, and the
interval is as narrow as the pairing makes it. *Strata* of replications would ask for something else, the
ratio within a replication; on common random numbers the same replication ends first in the same arm nearly
every time, and that ratio runs off to infinity (`tests/analysis/survival/test_survival.py` shows both). Calibrated
runs are clustered by block instead, which contains the replications that share a parameter set.

A *cause-specific* hazard ratio says how a framework changes the rate of one ending among cease-fires still
alive; a *subdistribution* hazard ratio (Fine and Gray 1999) says how it changes the share that ends so,
because whoever ended otherwise stays in the denominator. A framework may lower the rate of collapse and
still raise the share that ends in war: both are reported.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from scipy import stats
from statsmodels.duration.hazard_regression import PHReg

from analysis.estimates import CONFIDENCE, Blocks, Floats, too_few_blocks
from analysis.quantities import blocks_of
from analysis.survival.curves import CAUSES
from environment.errors import BadInput

if TYPE_CHECKING:
    from numpy.typing import NDArray

ANY = "any"
"""All endings together."""
KINDS = ("cause-specific", "subdistribution")
MOST_ROWS = 12_000
"""Runs that are fitted at once, the first replications of every arm: the library takes a minute for more."""


@dataclass(frozen=True)
class SurvivalRecords:
    """Runs of several arms, ready for a regression.

    Parameters
    ----------
    days, ended, arm, replication
        (n,): last day, whether the ending studied came then, number of the arm, replication.
    blocks
        (n,): the block of each run; None at fixed parameters.
    """

    days: Floats
    ended: NDArray[np.bool_]
    arm: NDArray[np.int64]
    replication: NDArray[np.int64]
    blocks: Blocks = None

    def some(self, mask: NDArray[np.bool_]) -> SurvivalRecords:
        """Those of a mask."""
        blocks = None if self.blocks is None else self.blocks[mask]
        return SurvivalRecords(
            self.days[mask], self.ended[mask], self.arm[mask], self.replication[mask], blocks
        )


def survival_records(
    runs: pd.DataFrame, arms: Sequence[str], cause: str, kind: str, horizon: float
) -> SurvivalRecords:
    """Runs of some arms as a regression for one cause wants them.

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
    rows = runs[runs["arm"].isin(list(arms))]
    limit = MOST_ROWS // len(arms)
    numbers = np.sort(rows["replication"].unique())[:limit]
    rows = rows[rows["replication"].isin(numbers)]
    ending = rows["ending"].to_numpy(object)
    ended = np.isin(ending, CAUSES) if cause == ANY else ending == cause
    days = rows["days_survived"].to_numpy(float).copy()
    if kind == "subdistribution":
        days[np.isin(ending, CAUSES) & ~ended] = horizon
    place = {name: number for number, name in enumerate(arms)}
    arm = np.array([place[str(name)] for name in rows["arm"]], np.int64)
    return SurvivalRecords(days, ended, arm, rows["replication"].to_numpy(np.int64), blocks_of(rows))


def hazard_ratios(
    runs: pd.DataFrame,
    arms: Sequence[str],
    *,
    cause: str = ANY,
    kind: str = "cause-specific",
    horizon: float = math.inf,
) -> pd.DataFrame:
    """Hazard ratio of each arm against the first one.

    Parameters
    ----------
    runs, arms, cause, kind, horizon
        As for `survival_records`.

    Returns
    -------
    DataFrame
        ``arm, reference, cause, kind, ratio, low, high, p, ended, ended_reference, runs``, and ``p_proportional``
        (null: the ratio does not change over time). An arm in which nothing ended so has a ratio of 0 and an
        upper end from the exact Poisson bound on what the reference's hazard makes expect; where nothing ended so
        under the reference, ratios are nan.
    """
    data = survival_records(runs, arms, cause, kind, horizon)
    counts = np.bincount(data.arm[data.ended], minlength=len(arms))
    sizes = np.bincount(data.arm, minlength=len(arms))
    estimable = [k for k in range(1, len(arms)) if counts[k] and counts[0] and not _same(data, k)]
    fitted = _fit(data, estimable) if estimable else {}
    rows = []
    for k in range(1, len(arms)):
        row: dict[str, Any] = {"arm": arms[k], "reference": arms[0], "cause": cause, "kind": kind}
        nothing = dict.fromkeys(("ratio", "low", "high", "p", "p_proportional"), math.nan)
        if _same(data, k):
            nothing |= {"ratio": 1.0, "low": 1.0, "high": 1.0}
        elif k in fitted:
            nothing = fitted[k]
        elif counts[0]:
            nothing |= {"ratio": 0.0, "low": 0.0, "high": _most(data, k)}
        if too_few_blocks(data.blocks) and not _same(data, k):
            nothing |= dict.fromkeys(("low", "high", "p", "p_proportional"), math.nan)
        rows.append(
            row
            | nothing
            | {"ended": int(counts[k]), "ended_reference": int(counts[0]), "runs": int(sizes[k])}
        )
    return pd.DataFrame(rows)


def _same(data: SurvivalRecords, k: int) -> bool:
    """Whether an arm is the reference once more, run for run, with at least one ending."""
    one, other = (data.some(data.arm == each) for each in (0, k))
    equal = all(
        np.array_equal(getattr(one, name), getattr(other, name)) for name in ("days", "ended", "replication")
    )
    return equal and bool(one.ended.any())


def _fit(data: SurvivalRecords, arms: Sequence[int]) -> dict[int, dict[str, float]]:
    """Ratios of some arms against arm 0, by the number of the arm."""
    records = data.some(np.isin(data.arm, [0, *arms]))
    design = (records.arm[:, None] == np.array(arms)).astype(float)
    model = PHReg(records.days, design, status=records.ended.astype(int), ties="breslow")
    with np.errstate(all="ignore"):
        result = model.fit()
    errors = clustered_errors(records, design, np.asarray(result.params), np.asarray(result.cov_params()))
    law: Any = stats.norm
    if records.blocks is None:
        drift = _proportional(result, records)
    elif too_few_blocks(records.blocks):
        errors, drift = errors * math.nan, [math.nan] * len(arms)
    else:
        law = stats.t(len(np.unique(records.blocks)) - 1)
        drift = _clustered_proportional(records, design, np.asarray(result.params))
    z = float(law.ppf(0.5 + CONFIDENCE / 2))
    rows = {}
    for number, (k, log, error) in enumerate(zip(arms, result.params, errors, strict=True)):
        rows[k] = {
            "ratio": math.exp(log), "low": math.exp(log - z * error), "high": math.exp(log + z * error),
            "p": float(2 * law.sf(abs(log / error))), "p_proportional": drift[number],
        }  # fmt: skip
    return rows


def clustered_errors(data: SurvivalRecords, design: Floats, params: Floats, inverse: Floats) -> Floats:
    """Standard errors that let the runs of a replication, or of a block, be correlated.

    Every run's influence on the score (Lin and Wei 1989, Journal of the American Statistical Association 84:
    1074-1078) is added up by cluster; the library's own clustered errors agree, and take a minute for what
    takes a moment here.

    Parameters
    ----------
    design, params
        (n, k) and (k,): of the fitted regression.
    inverse
        (k, k): the inverse of its information.

    Returns
    -------
    ndarray
        (k,).
    """
    sums = _cluster_scores(data, design, params, np.ones(len(data.days)))
    size = len(sums)
    return np.sqrt(np.diag(inverse @ (sums.T @ sums) @ inverse) * size / max(1, size - 1))


def _cluster_scores(data: SurvivalRecords, design: Floats, params: Floats, emphasis: Floats) -> Floats:
    """Return each cluster's influence on the score, with the ending of each run weighted by (n,) `emphasis`."""
    order = np.argsort(data.days, kind="stable")
    days, ended, x = data.days[order], (data.ended * emphasis)[order], design[order]
    weight = np.exp(x @ params)
    first = np.searchsorted(days, days, side="left")  # ties are at risk together
    last = np.searchsorted(days, days, side="right") - 1
    at_risk = np.cumsum(weight[::-1])[::-1][first]
    mean = np.cumsum((weight[:, None] * x)[::-1], axis=0)[::-1][first] / at_risk[:, None]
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
    if np.count_nonzero(data.ended) < 3:
        return [math.nan] * design.shape[1]
    rank = np.zeros(len(data.days))
    rank[data.ended] = stats.rankdata(data.days[data.ended]) - (np.count_nonzero(data.ended) + 1) / 2
    scores = _cluster_scores(data, design, params, rank)
    return [float(stats.ttest_1samp(each, 0.0).pvalue) if np.ptp(each) > 0 else math.nan for each in scores.T]


def _proportional(result: Any, data: SurvivalRecords) -> list[float]:
    """p-values that Schoenfeld residuals do not change with the rank of time (Grambsch and Therneau 1994).

    Arms of shared luck make them approximate: a small one says that the ratio is an average over time.
    """
    residuals = np.asarray(result.schoenfeld_residuals, float)
    complete = np.isfinite(residuals).all(axis=1) & data.ended
    if np.count_nonzero(complete) < 3:
        return [math.nan] * residuals.shape[1]
    rank = stats.rankdata(data.days[complete])
    return [
        float(stats.pearsonr(rank, column).pvalue) if np.ptp(column) > 0 else math.nan
        for column in residuals[complete].T
    ]


def _most(data: SurvivalRecords, k: int) -> float:
    """Upper end of a ratio where an arm has no such ending: by the reference's hazard, how many were due.

    Runs without an ending say nothing about the correlation within blocks, so each block counts as one run.
    """
    zero = data.some(data.arm == 0)
    times = np.sort(zero.days[zero.ended])
    risk = len(zero.days) - np.searchsorted(np.sort(zero.days), times)
    hazard = np.concatenate(([0.0], np.cumsum(1 / risk)))  # Nelson-Aalen
    due = float(np.sum(hazard[np.searchsorted(times, data.days[data.arm == k], side="right")]))
    if zero.blocks is not None:
        due *= len(np.unique(zero.blocks)) / len(zero.blocks)
    return -math.log((1 - CONFIDENCE) / 2) / due if due > 0 else math.inf


def hazard_table(table: pd.DataFrame, horizon: float) -> pd.DataFrame:
    """Hazard ratios of every design point against its own observe-only, for every ending and for all together.

    Returns
    -------
    DataFrame
        Rows of `analysis.survival.hazards.hazard_ratios`: for all endings together and for each of them the
        cause-specific ratio, and for each of them that of the subdistribution.
    """
    fits = [(ANY, KINDS[0]), *((cause, kind) for kind in KINDS for cause in CAUSES)]
    pairs = table.loc[table["arm"] != table["reference"], ["reference", "arm"]].drop_duplicates()
    rows = [
        hazard_ratios(table, pair, cause=cause, kind=kind, horizon=horizon)
        for cause, kind in fits
        for pair in pairs.to_numpy(str).tolist()
    ]
    return pd.concat(rows, ignore_index=True)
