"""Estimate survival curves and the cumulative incidence of collapse, abrogation and direct war.

Where every run is followed to its ending or to the horizon, nothing is censored before, and the Aalen-Johansen
estimator is the share of runs that have had that ending by then. Otherwise the estimators are those of statsmodels:
Aalen-Johansen for the share that has ended in each way, Kaplan-Meier for the share still alive. See Putter, Fiocco and
Geskus (2007), Statistics in Medicine 26: 2389-2430.

These estimators assume independent runs and count endings as drawn. The functions that take stored runs use
``adjusted.py`` instead where the runs come in blocks or have ``year_residual``. Their curves then pass
through the ``holds`` estimate at one year and the ``lasts`` estimate at the horizon, and their errors are clustered.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd
from scipy import special

from analysis.estimation.arms import BLOCK_COLUMN, YEAR, Arm, blocks_of
from analysis.estimation.deterrence import DIRECT_WAR
from analysis.estimation.estimates import (
    CONFIDENCE,
    Estimate,
    Floats,
    wilson_interval,
)
from analysis.estimation.residuals import RESIDUAL_COLUMNS, YEAR_RESIDUAL
from analysis.estimation.survival.adjusted import ALIVE, adjusted_curves
from analysis.estimation.survival.adjusted import CAUSES as CAUSES
from analysis.estimation.survival.weibull import weibull_shape
from experiments.designs.design import OBSERVE_ONLY
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET

if TYPE_CHECKING:
    from numpy.typing import NDArray
    from statsmodels.duration.survfunc import SurvfuncRight

    from analysis.estimation.arms import Runs

TITLES = {"collapse": "collapse", "abrogation": "renunciation", DIRECT_WAR: "direct war"}
MOST_STEPS = 400
"""Maximum number of time points in a curve, which is more than a figure can resolve."""
FEWEST_STEPS = 101
"""Minimum number of evenly spaced time points in an adjusted curve, which can change between observed endings."""


@dataclass(frozen=True)
class Curve:
    """A share over time with its pointwise interval.

    Parameters
    ----------
    days, share, low, high
        (m,): days ascending from 0.
    """

    days: Floats
    share: Floats
    low: Floats
    high: Floats

    def at(self, day: float) -> Estimate:
        """Return the share on a day, with its interval and the standard error that this interval implies."""
        place = int(np.searchsorted(self.days, day, side="right")) - 1
        low, high = float(self.low[place]), float(self.high[place])
        error = (high - low) / (2 * float(special.ndtri(0.5 + CONFIDENCE / 2)))
        return Estimate(float(self.share[place]), low, high, error)


def incidence(ending: Sequence[str] | NDArray[np.str_], days: Floats, horizon: float) -> dict[str, Curve]:
    """Estimate the cumulative incidence of the three endings from uncensored runs, with Wilson's intervals.

    Parameters
    ----------
    ending
        How each run ended. Any value not in `CAUSES` means that it lasted to the horizon.
    days
        (n,): when, in days from 0 to `horizon`.
    horizon
        Days that runs are followed for, above 0.

    Returns
    -------
    dict
        A curve for each cause. All share the same days, on which they add up to the share of runs that have ended.
    """
    how, when = np.asarray(ending, dtype=object), np.asarray(days, float)
    at = _grid(when[np.isin(how, CAUSES)], horizon)
    curves = {}
    for cause in CAUSES:
        counts = np.searchsorted(np.sort(when[how == cause]), at, side="right")
        curves[cause] = Curve(at, *wilson_interval(counts, len(how)))
    return curves


def _grid(ended: Floats, horizon: float) -> Floats:
    """Return the time points of a curve: those of all endings, or an even grid if there are too many."""
    times = np.unique(np.concatenate(([0.0, horizon], ended)))
    return times if len(times) <= MOST_STEPS else np.linspace(0.0, horizon, MOST_STEPS)


def incidence_table(arms: Mapping[str, Mapping[str, Curve]]) -> pd.DataFrame:
    """Convert incidence curves to a long table with the columns ``arm, ending, days, share, low, high``.

    Parameters
    ----------
    arms
        Curves by cause, by the name of the arm.
    """
    parts = [
        pd.DataFrame({"arm": arm, "ending": cause, **vars(curve)})
        for arm, curves in arms.items()
        for cause, curve in curves.items()
    ]
    return pd.concat(parts, ignore_index=True)


def censored_incidence(
    ending: Sequence[str] | NDArray[np.str_], days: Floats, horizon: float
) -> dict[str, Curve]:
    """Estimate the cumulative incidence of each ending from censored runs (Aalen-Johansen).

    Parameters
    ----------
    ending
        How each run ended. Any value not in `CAUSES` means that it was censored.
    days
        (n,): when it ended or was last seen, 0 to `horizon`.
    horizon
        Days for which runs are followed at most; a run alive then is censored then.

    Returns
    -------
    dict
        By cause, all on the same days. The interval is Wilson's with the number of runs that would give the
        standard error without censoring: where none is censored before the horizon it is Wilson's itself.
    """
    how, when = np.asarray(ending, dtype=object), np.asarray(days, float)
    alive = ~np.isin(how, CAUSES)
    if not len(how) or bool(np.all(when[alive] >= horizon)):
        return incidence(ending, days, horizon)
    from statsmodels.duration.survfunc import CumIncidenceRight  # takes seconds to import

    status = np.zeros(len(how), int)
    for number, cause in enumerate(CAUSES, 1):
        status[how == cause] = number
    present = [number for number in range(1, len(CAUSES) + 1) if (status == number).any()]
    dense = np.searchsorted([0, *present], status)  # the library wants codes without gaps
    fitted = CumIncidenceRight(when, dense) if present else None
    at = _grid(fitted.times if fitted else np.empty(0), horizon)
    curves = {}
    for number, cause in enumerate(CAUSES, 1):
        share, error = np.zeros(len(at)), np.zeros(len(at))
        if fitted and number in present:
            k = present.index(number)
            share = _step_values(fitted.times, fitted.cinc[k], at)
            error = _step_values(fitted.times, fitted.cinc_se[k], at)
        curves[cause] = Curve(at, share, *_wilson(share, error, len(how)))
    return curves


def survival(ending: Sequence[str] | NDArray[np.str_], days: Floats) -> Curve:
    """Estimate the Kaplan-Meier survival curve, with log-log intervals from Greenwood's formula.

    Where survival is 0 or 1, Greenwood's variance is 0, so Wilson's interval is used.

    Parameters
    ----------
    ending, days
        As for `censored_incidence`.

    Raises
    ------
    ValueError
        Without any run.
    """
    return _thinned(_every_step(ending, days))


def _every_step(ending: Sequence[str] | NDArray[np.str_], days: Floats) -> Curve:
    """Return the curve of `survival` with a point at every ending."""
    how, when = np.asarray(ending, dtype=object), np.asarray(days, float)
    if not len(how):
        raise ValueError("cannot estimate survival from no runs")
    last = float(np.max(when))
    fitted = _kaplan_meier(how, when)
    at = np.unique(np.concatenate(([0.0, last], fitted.surv_times if fitted else ())))
    share, error = np.ones(len(at)), np.zeros(len(at))
    if fitted:
        share = _step_values(fitted.surv_times, fitted.surv_prob, at, 1.0)
        error = _step_values(fitted.surv_times, fitted.surv_prob_se, at)
    z, some = float(special.ndtri(0.5 + CONFIDENCE / 2)), (share > 0) & (share < 1)
    with np.errstate(divide="ignore", invalid="ignore"):
        reach = np.where(some, z * error / np.abs(share * np.log(share)), 0.0)
    low, high = _wilson(share, np.zeros(len(at)), len(how))
    low, high = np.where(some, share ** np.exp(reach), low), np.where(some, share ** np.exp(-reach), high)
    return Curve(at, share, low, high)


def half_alive(ending: Sequence[str] | NDArray[np.str_], days: Floats) -> Estimate:
    """Estimate median survival in days, with the log-log interval of Brookmeyer and Crowley (1982)."""
    return _median(_every_step(ending, days))


def _kaplan_meier(how: NDArray[np.object_], when: Floats) -> SurvfuncRight | None:
    from statsmodels.duration.survfunc import SurvfuncRight

    ended = np.isin(how, CAUSES)
    return SurvfuncRight(when, ended.astype(int)) if ended.any() else None


def _step_values(times: Floats, values: Floats, at: Floats, before: float = 0.0) -> Floats:
    """Evaluate a step function at the times `at`. Its value before the first step is `before`."""
    place = np.searchsorted(times, at, side="right")
    steps: Floats = np.concatenate(([before], np.asarray(values, float)))[place]
    return steps


def _thinned(curve: Curve) -> Curve:
    if len(curve.days) <= MOST_STEPS:
        return curve
    at = np.linspace(0.0, float(curve.days[-1]), MOST_STEPS)
    place = np.searchsorted(curve.days, at, side="right") - 1
    return Curve(at, curve.share[place], curve.low[place], curve.high[place])


def _wilson(share: Floats, error: Floats, size: int) -> tuple[Floats, Floats]:
    """Return Wilson's limits at the sample size that a standard error implies, or at `size` if the error is 0."""
    with np.errstate(divide="ignore", invalid="ignore"):
        runs = np.where(error > 0, share * (1 - share) / error**2, size)
    return wilson_interval(share * runs, runs)[1:]


COMPARISON_ARM = "comparison: observe-only"
"""Label of the baseline arm, distinct from that of a design point whose framework is ``observe-only``."""


def named_arms(runs: pd.DataFrame, labels: Mapping[int, str]) -> pd.DataFrame:
    """Return the completed runs of the design points and their baselines, with a label for each arm.

    Parameters
    ----------
    runs
        The runs, as `experiments.storage.store.load` returns them.
    labels
        Words for each design point.

    Returns
    -------
    DataFrame
        ``arm, reference, replication, ending, days_survived``, observe-only first. Where points are compared with
        several comparison arms, each of these has its number in its name; `reference` is that of the arm. Calibrated
        runs also have ``block``, and runs with ``year_residual`` keep their residuals.
    """
    done = runs[(runs["status"] == "done") & runs["arm"].isin([OBSERVE_ONLY, "full"])]
    control = done["arm"] == OBSERVE_ONLY
    several = done.loc[control, "baseline"].nunique() > 1
    references = [f"{COMPARISON_ARM} {int(base)}" if several else COMPARISON_ARM for base in done["baseline"]]
    named = [
        reference if plain else labels[int(point)]
        for plain, reference, point in zip(control, references, done["point"].fillna(-1), strict=True)
    ]
    kept = ["replication", "ending", "days_survived"]
    if YEAR_RESIDUAL in done:
        kept += [YEAR_RESIDUAL, *RESIDUAL_COLUMNS]
    if (blocks := blocks_of(done)) is not None:
        done, kept = done.assign(**{BLOCK_COLUMN: blocks}), [*kept, BLOCK_COLUMN]
    if PARAMETER_SET in done:
        kept.append(PARAMETER_SET)
    rows = done[kept].assign(
        arm=named, reference=references, ending=done["ending"].astype(str), last=~control
    )
    order = {
        name: number
        for number, name in enumerate(dict.fromkeys(rows.sort_values("last", kind="stable")["arm"]))
    }
    rows["order"] = rows["arm"].map(order)
    ordered = rows.sort_values(["order", "replication"], kind="stable", ignore_index=True)
    return ordered[["arm", "reference", *kept]]


def _adjusted(runs: Runs, horizon: float) -> dict[str, Curve] | None:
    """Return the curves of ``adjusted.py``, or None for runs to which the plain estimators apply."""
    days, alive = np.asarray(runs["days_survived"], float), np.asarray(runs["ending"]) == ALIVE
    if not len(days) or (YEAR_RESIDUAL not in runs and blocks_of(runs) is None):
        return None
    if alive.any():  # a study may follow some arms for a shorter time
        horizon = float(days[alive].max())
    at = np.union1d(
        _grid(np.union1d(days, np.linspace(0, horizon, FEWEST_STEPS)), horizon), min(YEAR, horizon)
    )
    bands = adjusted_curves(Arm(runs, horizon), at)
    return {name: Curve(at, *band) for name, band in bands.items()}


def ending_curves(runs: Runs, horizon: float) -> dict[str, Curve]:
    """Return the cumulative incidence of each ending in the completed, stored runs of one arm.

    Runs that have ``year_residual`` are adjusted to agree with their estimates (``adjusted.py``).
    """
    if curves := _adjusted(runs, horizon):
        return {cause: curves[cause] for cause in CAUSES}
    return censored_incidence(
        np.asarray(runs["ending"], str), np.asarray(runs["days_survived"], float), horizon
    )


def incidence_by_arm(table: pd.DataFrame, horizon: float) -> dict[str, dict[str, Curve]]:
    """Return the cumulative incidence curves by arm and cause of ending."""
    return {str(arm): ending_curves(rows, horizon) for arm, rows in table.groupby("arm", sort=False)}


def survival_by_arm(table: pd.DataFrame) -> dict[str, Curve]:
    """Return the survival curve of each arm, adjusted as in `ending_curves`."""
    horizon = float(table["days_survived"].max())
    return {str(arm): _survival_curve(rows, horizon) for arm, rows in table.groupby("arm", sort=False)}


def _survival_curve(rows: pd.DataFrame, horizon: float) -> Curve:
    if curves := _adjusted(rows, horizon):
        return curves[ALIVE]
    return survival(rows["ending"].to_numpy(str), rows["days_survived"].to_numpy(float))


def _median(curve: Curve) -> Estimate:
    """Return the first days on which a survival curve and the ends of its band are below one half.

    The median and its upper limit are infinite if they lie beyond the last day. The lower limit is at most that day.
    """

    def first(shares: Floats, otherwise: float) -> float:
        below = curve.days[shares < 0.5]
        return math.nan if np.isnan(shares).all() else float(below.min(initial=otherwise))

    low = first(curve.low, otherwise=float(curve.days[-1]))
    high = first(curve.high, otherwise=math.inf)
    return Estimate(first(curve.share, otherwise=math.inf), low, high).from_sample()


def survival_table(table: pd.DataFrame, horizon: float) -> pd.DataFrame:
    """Summarise the distribution of each arm's durations.

    Returns
    -------
    DataFrame
        One row per arm: ``arm, runs``; ``half``, the median days of the curve of `survival_by_arm`, which is infinite
        where more than half are alive at the horizon; and the ``shape`` of a Weibull distribution. Both have ``_low``
        and ``_high``.
    """
    rows = []
    for arm, inside in table.groupby("arm", sort=False):
        how, days = inside["ending"].to_numpy(str), inside["days_survived"].to_numpy(float)
        adjusted = _adjusted(inside, horizon)
        median = _median(adjusted[ALIVE]) if adjusted else half_alive(how, days)
        shape = weibull_shape(how, days, blocks_of(inside))
        rows.append({"arm": arm, "runs": len(inside), **median.columns("half"), **shape.columns("shape")})
    return pd.DataFrame(rows)
