"""The block of replications is the independent unit of calibrated runs."""

from __future__ import annotations

import math
from dataclasses import astuple, replace

import numpy as np
import pandas as pd
import pytest
import statsmodels.api as sm

from analysis.charts.survival import draw_incidence, draw_survival
from analysis.estimation.arms import Arm, blocks_of
from analysis.estimation.contrasts import KINDS, contrasts
from analysis.estimation.deterrence import effect_rows
from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.estimates import FEWEST_BLOCKS, Paired, proportion, share_estimate
from analysis.estimation.front import pareto_front
from analysis.estimation.heterogeneity import effect_slopes, homogeneity_test, interactions
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.paired_runs import effect_on
from analysis.estimation.panel import build_panel
from analysis.estimation.precision import precision_table
from analysis.estimation.quantities import QUANTITIES
from analysis.estimation.quantity_estimates import estimate, estimate_change
from analysis.estimation.reach import REACHED, TOO_FEW, reach_table, response_curves
from analysis.estimation.survival.curves import (
    CAUSES,
    incidence_by_arm,
    named_arms,
    survival_by_arm,
    survival_table,
)
from analysis.estimation.survival.hazards import hazard_ratio
from analysis.estimation.survival.weibull import weibull_shape
from experiments.designs.design import FULL, OBSERVE_ONLY
from experiments.uncertainty.parameter_sets import BLOCK

LEVELS = ("holds", "lasts", "held", "attacks", "war", "intensity", "violence")


def independent_runs(size: int, arm: str = FULL, point: int = 0, hazard: float = 0.4) -> pd.DataFrame:
    """Return made-up one-year runs at fixed parameters."""
    random = np.random.default_rng([point, int(100 * hazard)])
    days = np.minimum(random.exponential(365 / hazard, size), 365.0)
    luck = 0.1 * random.normal(size=size)
    return pd.DataFrame(
        {
            "framework": "multi-tier", "arm": arm, "point": point, "baseline": 0, "status": "done",
            "reliability": point / 4, "replication": np.arange(size), "days_survived": days,
            "ending": np.where(days < 365, random.choice(["collapse", "abrogation"], size), "survived"),
            "violence": random.gamma(4, 10 * hazard, size), "violence_before": random.gamma(4, 1, size),
            "violations_5": random.poisson(2, size), "war_risk": 0.01 * random.random(size) * (arm == FULL),
            "held_residual": luck, "year_residual": luck, "violence_residual": luck, "attacks_residual": luck,
            "days_residual": luck,
        }
    )  # fmt: skip


def repeated(runs: pd.DataFrame) -> pd.DataFrame:
    """Return calibrated runs in which each block repeats one run, so that they hold no more information."""
    copies = runs.loc[runs.index.repeat(BLOCK)].reset_index(drop=True)
    numbers = BLOCK * copies["replication"] + np.arange(len(copies)) % BLOCK
    return copies.assign(parameter_set=copies["replication"], replication=numbers)


def study_runs(size: int) -> pd.DataFrame:
    """Return made-up runs of four design points and their baseline."""
    arms = [independent_runs(size, FULL, point, hazard) for point, hazard in enumerate((0.6, 0.58, 0.4, 0.3))]
    return pd.concat([*arms, independent_runs(size, OBSERVE_ONLY, 9, 0.9)], ignore_index=True)


def test_blocks_come_from_the_block_column_or_the_replications_of_calibrated_runs() -> None:
    runs = {"replication": np.array([0, 3, 4, 9])}
    assert blocks_of(runs) is None
    assert np.array_equal(blocks_of(runs | {"parameter_set": np.zeros(4)}), [0, 0, 1, 2])
    assert np.array_equal(blocks_of(runs | {"parameter_set": np.zeros(4), "block": np.arange(4)}), range(4))


def test_the_error_over_unequal_blocks_is_the_cluster_robust_error_of_statsmodels() -> None:
    random = np.random.default_rng(1)
    blocks = random.integers(0, 30, 100)
    values = random.normal(size=30)[blocks] + random.normal(size=100)
    fitted = sm.OLS(values, np.ones(100)).fit(cov_type="cluster", cov_kwds={"groups": blocks})
    mean = Paired.mean(values)
    assert mean.by_block(blocks).error == pytest.approx(fitted.bse[0])
    assert mean.by_block(None) is mean


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("key", LEVELS)
def test_repeating_runs_within_blocks_does_not_narrow_a_level_or_a_change(key: str) -> None:
    quantity, runs, others = QUANTITIES[key], independent_runs(100), independent_runs(100, hazard=0.9)
    for each in (runs, others):  # with gaps, the runs are not evenly spread, and only their blocks count
        each["replication"] *= 2
    once, copies = estimate(quantity, Arm(runs)), estimate(quantity, Arm(repeated(runs)))
    assert astuple(copies)[:4] == pytest.approx(astuple(once)[:4], rel=0.01)
    once = estimate_change(quantity, Arm(runs), Arm(others))
    copies = estimate_change(quantity, Arm(repeated(runs)), Arm(repeated(others)))
    assert astuple(copies)[:4] == pytest.approx(astuple(once)[:4])


def test_repeating_runs_within_blocks_does_not_narrow_effects() -> None:
    runs = study_runs(60)
    once, copies = (effect_rows(each, ["reliability"], ["violence"]) for each in (runs, repeated(runs)))
    assert copies["runs"].tolist() == [240] * 4 and copies["low"].notna().all()
    counted_in_runs = [
        "runs",
        "direct_war_low",
        "direct_war_high",
        "days_low",
        "days_high",
    ]  # the rule of three
    pd.testing.assert_frame_equal(once.drop(columns=counted_in_runs), copies.drop(columns=counted_in_runs))


@pytest.mark.parametrize("key", LEVELS)
def test_too_few_blocks_give_an_error_but_no_interval(key: str) -> None:
    few, others = (repeated(independent_runs(FEWEST_BLOCKS - 1, hazard=each)) for each in (0.9, 2.0))
    level, change = (
        estimate(QUANTITIES[key], Arm(few)),
        estimate_change(QUANTITIES[key], Arm(few), Arm(others)),
    )
    for found in (level, change, effect_on("violence", few, others)):
        assert math.isnan(found.low) and math.isnan(found.high) and found.error > 0


def test_a_share_that_no_run_shows_counts_each_block_once() -> None:
    found = share_estimate(np.zeros(80, bool), np.arange(80) // BLOCK)
    assert astuple(found)[:4] == pytest.approx(astuple(proportion(0, 20))[:4])


def test_a_longer_run_gives_the_one_year_estimate_of_a_one_year_run() -> None:
    year = repeated(independent_runs(50))
    later = (year["ending"] == "survived") & (year["replication"] % 3 == 0)
    longer = year.assign(
        days_survived=np.where(
            year["ending"] == "survived", np.where(later, 500, 730), year["days_survived"]
        ),
        ending=np.where(later, "collapse", year["ending"]),
        held_residual=year["held_residual"] - 0.3 * later,
    )
    holds, lasts = QUANTITIES["holds"], QUANTITIES["lasts"]
    assert estimate(holds, Arm(longer, 730)) == estimate(holds, Arm(year)) == estimate(lasts, Arm(year))
    assert estimate(lasts, Arm(longer, 730)).value < estimate(holds, Arm(year)).value - 0.1


LABELS = {point: str(point) for point in range(4)}


def violence_in(runs):
    return OutcomeEstimates(EstimateTable(runs, ["reliability"]), "violence")


def comparisons(runs: pd.DataFrame) -> dict[str, pd.DataFrame]:
    """Return every table that compares design points."""
    estimates = violence_in(runs)
    panel = build_panel(estimates)
    grid = replace(panel, values=pd.DataFrame({"a": [0, 0, 1, 1], "b": [0, 1, 0, 1]}))
    days = build_panel(OutcomeEstimates(estimates.table, "days_survived"))
    return {
        **{kind: contrasts(panel, estimates, kind).drop(columns="pairs") for kind in KINDS},
        "same": pd.DataFrame([vars(homogeneity_test(days, "days_survived"))]),
        "slopes": effect_slopes(panel),
        "interactions": interactions(grid, estimates),
        "front": pareto_front(panel, estimates),
        "reach": reach_table(response_curves({"marginally": [estimates]}, ["reliability"]), 0.5).drop(
            columns="runs"
        ),
    }


@pytest.mark.slow
def test_repeating_runs_within_blocks_changes_no_comparison(monkeypatch) -> None:
    monkeypatch.setattr(Arm, "even_sets", None)  # copies are not evenly spread
    runs = study_runs(60)
    once, copies = comparisons(runs), comparisons(repeated(runs))
    assert once["reach"]["status"].tolist() == [REACHED] and once["interactions"]["p"].notna().all()
    for name, table in once.items():
        counted_in_runs = table.filter(regex="^(difference|ratio|risk)_").columns  # the rule of three
        pd.testing.assert_frame_equal(
            table.drop(columns=counted_in_runs), copies[name].drop(columns=counted_in_runs), obj=name
        )


def test_too_few_blocks_give_no_test() -> None:
    tables = comparisons(repeated(study_runs(FEWEST_BLOCKS - 1)))
    assert tables.pop("reach")["status"].tolist() == [TOO_FEW]
    for name, table in tables.items():
        assert table.filter(regex="low$|high$|^p$|^p_|^chance$").isna().all(axis=None), name


def test_the_runs_needed_are_counted_in_runs() -> None:
    runs = study_runs(60)
    once, copies = (
        precision_table(build_panel(violence_in(each)), violence_in(each), 0.05)
        for each in (runs, repeated(runs))
    )
    counts = ["pairs", "needed", "needed_low", "needed_high", "step_needed"]
    pd.testing.assert_frame_equal(BLOCK * once[counts], copies[counts])
    pd.testing.assert_frame_equal(once.drop(columns=counts), copies.drop(columns=counts))


def two_year_runs(size: int, hazard: float) -> pd.DataFrame:
    """Return made-up calibrated runs of one arm that are followed for two years."""
    runs, random = independent_runs(size, hazard=hazard), np.random.default_rng(2)
    later = np.minimum(365 + np.floor(random.exponential(365 / hazard, size)), 730)
    later[0] = 365
    days = np.where(runs["ending"] == "survived", later, runs["days_survived"])
    endings = np.where(days < 730, random.choice(CAUSES, size, p=(0.8, 0.17, 0.03)), "survived")
    first = (days >= 365) - 1 + hazard * random.random(size)
    return runs.assign(
        days_survived=days, ending=endings, parameter_set=np.arange(size) // BLOCK, year_residual=first / 2,
        held_residual=first / 2 + 0.15 * random.random(size),
    )  # fmt: skip


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("size", "hazard"), [(400, 0.4), (40, 0.01), (2000, 0.9)])
def test_survival_curves_pass_through_the_estimates(size: int, hazard: float) -> None:
    runs = two_year_runs(size, hazard)
    arms = named_arms(runs, LABELS)
    alive, ended = survival_by_arm(arms)["0"], incidence_by_arm(arms, 730)["0"]
    holds, lasts, war = (estimate(QUANTITIES[key], Arm(runs, 730)) for key in ("holds", "lasts", "war-by"))
    assert abs(lasts.value - (runs["ending"] == "survived").mean()) > 0.001
    for found, wanted in (
        (alive.at(365), holds),
        (alive.at(730), lasts),
        (ended["direct_war"].at(730), war),
    ):
        assert astuple(found)[:3] == pytest.approx(astuple(wanted)[:3])
    assert alive.share[0] == 1 and alive.share + sum(
        curve.share for curve in ended.values()
    ) == pytest.approx(1)
    for curve in ended.values():
        assert (np.diff(curve.share) >= -1e-12).all() and curve.high[0] == curve.high.min()
        assert (curve.low <= curve.share + 1e-12).all() and (curve.share <= curve.high + 1e-12).all()


def test_a_curve_stays_monotone_where_the_estimates_are_not() -> None:
    runs = two_year_runs(80, 0.4)
    runs["held_residual"] -= 0.5
    alive = survival_by_arm(named_arms(runs, LABELS))["0"]
    holds, lasts = (estimate(QUANTITIES[key], Arm(runs, 730)).value for key in ("holds", "lasts"))
    assert lasts > holds == pytest.approx(alive.at(365).value)
    assert (np.diff(alive.share) <= 1e-12).all()


def test_repeating_runs_within_blocks_does_not_narrow_survival() -> None:
    runs = independent_runs(200, hazard=1.5).drop(columns="year_residual")
    once, copies = (survival_table(named_arms(each, LABELS), 365).iloc[0] for each in (runs, repeated(runs)))
    for name in ("half", "shape"):
        assert copies[name] == pytest.approx(once[name], rel=0.01)
        widths = [row[f"{name}_high"] - row[f"{name}_low"] for row in (once, copies)]
        assert widths[1] == pytest.approx(widths[0], rel=0.15), name


@pytest.mark.slow
def test_the_sandwich_error_of_the_weibull_shape_is_its_spread_over_samples() -> None:
    random, found = np.random.default_rng(3), []
    for _ in range(40):
        days = np.repeat(random.lognormal(5, 1.5, 50), BLOCK) * random.uniform(0.5, 1.5, 50 * BLOCK)
        endings = np.where(days < 365, "collapse", "survived")
        found.append(weibull_shape(endings, np.minimum(days, 365), np.arange(len(days)) // BLOCK))
    spread = np.std([each.value for each in found], ddof=1)
    assert np.mean([each.error for each in found]) == pytest.approx(spread, rel=0.25)


@pytest.mark.slow
def test_hazard_ratios_and_their_test_of_proportionality_are_clustered_by_block() -> None:
    runs = pd.concat(
        [independent_runs(150, OBSERVE_ONLY, hazard=0.9), independent_runs(150)], ignore_index=True
    )
    late = runs.assign(
        days_survived=np.where(
            runs["arm"] == FULL, 365 * (runs["days_survived"] / 365) ** 0.2, runs["days_survived"]
        )
    )
    once, copies, drifting = (
        pd.Series(hazard_ratio(each, [OBSERVE_ONLY, FULL])) for each in (runs, repeated(runs), repeated(late))
    )
    ends = ["ratio", "low", "high"]
    assert copies[ends].tolist() == pytest.approx(once[ends].tolist(), rel=0.01)
    assert copies["p_proportional"] == pytest.approx(once["p_proportional"], abs=0.05)
    assert drifting["p_proportional"] < 0.001
    few_runs = repeated(runs[runs["replication"] < FEWEST_BLOCKS - 1])
    few = pd.Series(hazard_ratio(few_runs, [OBSERVE_ONLY, FULL]))
    assert few["ratio"] > 0 and few[["low", "high", "p", "p_proportional"]].isna().all()


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_curves_of_too_few_blocks_are_drawn_without_bands() -> None:
    arms = named_arms(two_year_runs(8, 0.9), LABELS)
    assert np.isnan(survival_by_arm(arms)["0"].low).all()
    assert draw_survival(survival_by_arm(arms), "") and draw_incidence(incidence_by_arm(arms, 730), "")
