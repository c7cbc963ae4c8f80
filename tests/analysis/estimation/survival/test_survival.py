"""Survival with competing endings, checked against closed forms, other libraries and known parameters."""

from __future__ import annotations

import math
from itertools import product
from typing import Any

import numpy as np
import pandas as pd
import pytest
from scipy import stats
from statsmodels.duration.hazard_regression import PHReg

from analysis.estimation.survival.curves import (
    CAUSES,
    COMPARISON_ARM,
    censored_incidence,
    half_alive,
    incidence,
    named_arms,
    survival,
)
from analysis.estimation.survival.hazards import (
    RiskSets,
    clustered_error,
    hazard_ratio,
    hazard_table,
    survival_records,
)
from analysis.estimation.survival.weibull import fit_weibull, weibull_shape
from environment.errors import BadInput
from environment.log import Event, Row
from environment.rules.draws import DAY
from tests.support.tiers import long_except

HORIZON = 365.0
RATES = {"collapse": 1 / 300, "abrogation": 1 / 900, "direct_war": 1 / 600}
ALL = sum(RATES.values())


def competing(size: int, random: np.random.Generator, censored: float = 0.0) -> tuple[Any, Any]:
    """Return endings and times under constant hazards, with random censoring at the rate `censored`."""
    days = random.exponential(1 / ALL, size)
    how = random.choice(CAUSES, size, p=[RATES[cause] / ALL for cause in CAUSES]).astype(object)
    lost = random.exponential(1 / censored, size) if censored else np.full(size, HORIZON)
    seen = np.minimum(lost, HORIZON)
    how[days > seen] = "survived"
    return how, np.minimum(days, seen)


def share(cause: str, day: float) -> float:
    """Closed form under constant hazards: rate / all (1 - exp(-all t))."""
    return RATES[cause] / ALL * -math.expm1(-ALL * day)


@pytest.mark.parametrize("last", [HORIZON, HORIZON - 1e-9])
def test_the_censored_estimator_agrees_with_counts_if_censoring_is_negligible(last):
    """One run censored a moment before the horizon selects the statsmodels estimator, which must agree."""
    how, days = competing(200, np.random.default_rng(2))
    days[np.flatnonzero(how == "survived")[0]] = last
    both = censored_incidence(how, days, HORIZON), incidence(how, days, HORIZON)
    for cause, name in product(CAUSES, ("share", "low", "high")):
        ours, theirs = (
            np.interp(range(0, 400, 50), each[cause].days, getattr(each[cause], name)) for each in both
        )
        assert ours == pytest.approx(theirs, abs=1e-9)


def test_incidence_with_censoring_agrees_with_a_calculation_by_hand():
    """Of five, one collapses and one is censored; the other three share what is left, 4/5."""
    how = np.array(["collapse", "survived", "direct_war", "collapse", "survived"])
    found = censored_incidence(how, np.array([1.0, 2.0, 3.0, 4.0, HORIZON]), HORIZON)
    shares = {cause: each.share[-1] for cause, each in found.items()}
    assert shares == pytest.approx({"collapse": 1 / 5 + 4 / 15, "abrogation": 0, "direct_war": 4 / 15})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("size", "trials", "seed", "within"),
    [(120, 300, 4, 0.035), pytest.param(300, 3000, 5, 0.015, marks=pytest.mark.verification)],
)
def test_incidence_and_survival_intervals_have_nominal_coverage(size, trials, seed, within):
    """Of 300 trials two binomial standard errors are 2.5 points."""
    random, held = np.random.default_rng(seed), dict.fromkeys((*CAUSES, "alive"), 0)
    for _ in range(trials):
        how, days = competing(size, random, 1 / 500)
        for cause, each in censored_incidence(how, days, HORIZON).items():
            place = int(np.searchsorted(each.days, 200.0, side="right")) - 1
            held[cause] += each.low[place] <= share(cause, 200.0) <= each.high[place]
        alive = survival(how, days).at(200.0)
        held["alive"] += alive.low <= math.exp(-ALL * 200) <= alive.high
    assert all(abs(count / trials - 0.95) <= within for count in held.values()), held


def test_shares_of_many_runs_are_the_closed_form():
    how, days = competing(40_000, np.random.default_rng(6), 1 / 500)
    found = {cause: each.share[-1] for cause, each in censored_incidence(how, days, HORIZON).items()}
    assert found == pytest.approx({cause: share(cause, HORIZON) for cause in CAUSES}, rel=0.03)
    assert sum(found.values()) + survival(how, days).share[-1] == pytest.approx(1, abs=1e-3)


@pytest.mark.slow
def test_the_interval_of_median_survival_has_nominal_coverage():
    random, inside = np.random.default_rng(7), 0
    for _ in range(200):
        how, days = competing(150, random, 1 / 800)
        found = half_alive(how, days)
        inside += found.low <= math.log(2) / ALL <= found.high
    assert 0.91 <= inside / 200 <= 0.99
    assert half_alive(np.array(["survived"] * 3), np.full(3, HORIZON)).value == math.inf
    assert half_alive(np.array(["collapse", "survived", "survived"]), np.array([3.0, 9, 9])).value == math.inf


def test_arms_without_an_ending_are_alive():
    how, days = np.array(["survived"] * 5), np.array([10.0, 365, 365, 365, 365])
    found = censored_incidence(how, days, HORIZON)
    assert all((each.share == 0).all() and each.high[-1] > 0 for each in found.values())
    alive = survival(how, days)
    assert (alive.share == 1).all() and (alive.high == 1).all()
    assert alive.low == pytest.approx(1 - found["collapse"].high)  # five runs do not show that none ever ends
    gone = survival(np.array(["collapse"] * 5), np.arange(1.0, 6.0)).at(5.0)
    assert (gone.value, gone.low) == (0, 0) and gone.high == pytest.approx(found["collapse"].high[-1])
    with pytest.raises(ValueError, match="no runs"):
        survival(how[:0], days[:0])


def followed(arm: str, days: Any, how: Any = "collapse") -> pd.DataFrame:
    """Runs that end on these days, seen up to the horizon."""
    seen = {"ending": np.where(days < HORIZON, how, "survived"), "days_survived": np.minimum(days, HORIZON)}
    return pd.DataFrame({"arm": arm, "replication": range(len(days)), **seen})


def arms(size: int, ratio: float, random: np.random.Generator, shared: float = 0.0) -> pd.DataFrame:
    """Two arms of constant hazard whose log-times have a Gaussian copula of correlation `shared`."""
    common, *own = random.standard_normal((3, size))
    a, b = -np.log(stats.norm.cdf(math.sqrt(shared) * common + math.sqrt(1 - shared) * np.array(own))) / 0.004
    return pd.concat([followed("a", a), followed("b", b / ratio)], ignore_index=True)


def held_ratios(size: int, shared: float, trials: int, seed: int) -> float:
    random = np.random.default_rng(seed)
    found = pd.DataFrame(hazard_ratio(arms(size, 0.5, random, shared), ["a", "b"]) for _ in range(trials))
    return ((found["low"] <= 0.5) & (found["high"] >= 0.5)).mean()


@pytest.mark.long
@pytest.mark.parametrize("shared", long_except([0.0, 0.9], 0.9))
def test_hazard_ratio_intervals_have_nominal_coverage_with_and_without_pairing(shared):
    assert 0.89 <= held_ratios(80, shared, 80, 8) <= 0.995  # two binomial standard errors are 5 points


@pytest.mark.verification
@pytest.mark.parametrize("shared", [0.0, 0.5, 0.9])
def test_hazard_ratio_intervals_have_nominal_coverage_at_full_size(shared):
    assert 0.93 <= held_ratios(200, shared, 1200, 9) <= 0.97


def test_clustered_errors_match_statsmodels():
    table = arms(90, 0.5, np.random.default_rng(20), 0.7)
    table["days_survived"] = np.ceil(table["days_survived"] / 5) * 5  # with ties
    data = survival_records(table, ["a", "b"], "any", "cause-specific", HORIZON)
    model = PHReg(data.days, data.arm[:, None], status=data.ended.astype(int), ties="breslow")
    [theirs] = model.fit(groups=data.replication).bse
    ours = clustered_error(data, RiskSets(data).fit())
    assert ours * math.sqrt(89 / 90) == pytest.approx(theirs, rel=1e-6)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(12))
def test_the_cox_fit_matches_statsmodels(seed):
    random = np.random.default_rng(seed)
    size, tie_days = random.integers(15, 80), random.choice([1e-6, 5, 60])
    table = arms(size, random.uniform(0.3, 3), random, 0.7)
    table["days_survived"] = np.ceil(table["days_survived"] / tie_days) * tie_days
    data = survival_records(table, ["a", "b"], "any", "cause-specific", HORIZON)
    theirs = PHReg(data.days, data.arm[:, None], status=data.ended.astype(int), ties="breslow").fit()

    sets = RiskSets(data)
    log_ratio, information = sets.fit()
    assert log_ratio == pytest.approx(theirs.params.item(), abs=1e-12)
    assert 1 / information == pytest.approx(theirs.cov_params().item(), abs=1e-12)
    residuals = theirs.schoenfeld_residuals[sets.order, 0][sets.ended]
    assert sets.residuals(log_ratio) == pytest.approx(residuals, abs=1e-12)


@pytest.mark.slow
def test_pairing_narrows_the_interval_and_stratifying_would_change_the_estimand():
    random = np.random.default_rng(10)
    apart, together = (hazard_ratio(arms(600, 0.5, random, s), ["a", "b"]) for s in (0.0, 0.98))
    width = [math.log(each["high"] / each["low"]) for each in (apart, together)]
    assert width[1] < 0.6 * width[0]
    assert together["ratio"] == pytest.approx(0.5, rel=0.08)
    # within a replication the arm of lower hazard nearly always ends later: the conditional odds run off
    pairs = arms(600, 0.5, random, 0.98).pivot(index="replication", columns="arm", values="days_survived")
    first = np.count_nonzero(pairs["b"] < pairs["a"]) / max(1, np.count_nonzero(pairs["a"] < pairs["b"]))
    assert first < 0.1  # the estimate of a stratified model, far from one half


@pytest.mark.slow
def test_cause_specific_and_subdistribution_ratios_differ_under_competing_risks():
    """War has the same rate in both arms, collapse three times less in b: the share of wars rises."""
    random, size, parts = np.random.default_rng(21), 2000, []
    for name, collapse in (("a", 0.006), ("b", 0.002)):
        war, end = random.exponential(1 / 0.002, size), random.exponential(1 / collapse, size)
        parts.append(followed(name, np.minimum(war, end), np.where(war < end, "direct_war", "collapse")))
    runs = pd.concat(parts)
    specific = hazard_ratio(runs, ["a", "b"], cause="direct_war")
    shares = hazard_ratio(runs, ["a", "b"], cause="direct_war", kind="subdistribution", horizon=HORIZON)
    assert specific["low"] <= 1 <= specific["high"] and shares["low"] > 1.1
    collapse = hazard_ratio(runs, ["a", "b"], cause="collapse")
    assert collapse["ratio"] == pytest.approx(1 / 3, rel=0.12)


@pytest.mark.slow
def test_non_proportional_hazards_are_detected():
    random, size = np.random.default_rng(12), 800
    table = arms(size, 1.0, random)
    late = random.exponential(1 / 0.004, size) / 4
    first = table["arm"].eq("b").to_numpy()
    days = table.loc[first, "days_survived"].to_numpy()
    table.loc[first, "days_survived"] = np.where(days < 100, days, np.minimum(100 + late, HORIZON))
    table["ending"] = np.where(table["days_survived"] < HORIZON, "collapse", "survived")
    assert hazard_ratio(table, ["a", "b"])["p_proportional"] < 1e-4
    level = [hazard_ratio(arms(150, 0.5, random), ["a", "b"])["p_proportional"] < 0.05 for _ in range(40)]
    assert np.mean(level) <= 0.15


def test_an_arm_without_endings_gets_an_upper_limit():
    table = arms(100, 0.5, np.random.default_rng(13))
    none = pd.concat([table[table["arm"] == "a"], followed("b", np.full(100, HORIZON))])
    found = hazard_ratio(none, ["a", "b"])
    hazard = -math.log(1 - none[none["arm"] == "a"]["ending"].eq("collapse").mean())
    assert found["ratio"] == 0 == found["low"]
    assert found["high"] == pytest.approx(-math.log(0.025) / (100 * hazard), rel=0.02)
    assert math.isnan(hazard_ratio(none, ["b", "a"])["ratio"])
    same = pd.concat([table[table["arm"] == "a"], table[table["arm"] == "a"].assign(arm="c")])
    equal = pd.Series(hazard_ratio(same, ["a", "c"]))
    assert equal["ratio"] == 1 and equal[["low", "high", "p"]].isna().all()
    with pytest.raises(BadInput, match="cause"):
        hazard_ratio(table, ["a", "b"], cause="peace")


def test_every_point_is_compared_with_its_own_baseline():
    random, parts = np.random.default_rng(17), []
    for point, hazard in enumerate((0.002, 0.008)):  # the parameter moves both arms, the response neither
        for arm in ("observe-only", "full"):
            runs = followed(arm, random.exponential(1 / hazard, 400))
            parts.append(runs.assign(baseline=point, point=point if arm == "full" else None, status="done"))
    table = named_arms(pd.concat(parts, ignore_index=True), {0: "low", 1: "high"})
    found = hazard_table(table, HORIZON)
    every = found[found["cause"] == "any"].set_index("arm")
    assert every["reference"].to_dict() == {"low": f"{COMPARISON_ARM} 0", "high": f"{COMPARISON_ARM} 1"}
    assert every["ratio"].to_numpy() == pytest.approx([1.0, 1.0], abs=0.25)


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("shape", [0.5, 1.0, 1.7])
def test_the_interval_of_the_weibull_shape_has_nominal_coverage(shape):
    random, inside, trials = np.random.default_rng(14), 0, 60
    for _ in range(trials):
        days = 300 * random.weibull(shape, 200)
        how = np.where(days < HORIZON, "collapse", "survived")
        found = weibull_shape(how, np.minimum(days, HORIZON))
        inside += found.low <= shape <= found.high
    assert 0.90 <= inside / trials <= 0.995
    assert found.error == pytest.approx(found.value * 0.075, rel=0.4)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("shape", "size"), [(0.3, 12), (1.0, 60), (1.7, 200), (8.0, 5)])
@pytest.mark.parametrize("horizon", [HORIZON, math.inf])
def test_the_weibull_fit_equals_scipy_exactly(shape, size, horizon):
    days = 300 * np.random.default_rng(16).weibull(shape, size)
    ended, alive = days[days < horizon], np.full(np.count_nonzero(days >= horizon), horizon)
    data = stats.CensoredData(uncensored=ended, right=alive)
    found = stats.weibull_min.fit(data, floc=0.0)
    assert fit_weibull(ended, alive) == (found[0], found[2])


@pytest.mark.slow
def test_a_long_sample_gives_the_shape_to_two_per_cent():
    days = 300 * np.random.default_rng(15).weibull(0.5, 20_000)
    found = weibull_shape(np.where(days < HORIZON, "collapse", "survived"), np.minimum(days, HORIZON))
    assert found.value == pytest.approx(0.5, rel=0.02)
    alive = np.full(np.count_nonzero(days >= HORIZON), float(HORIZON))
    assert fit_weibull(days[days < HORIZON], alive)[1] == pytest.approx(300, rel=0.04)
    assert math.isnan(weibull_shape(np.array(["collapse", "survived"]), np.array([3.0, 9.0])).value)


def row(event: Event, day: float, x: float = 0.0) -> Row:
    blank = dict.fromkeys(Row._fields, 0)
    return Row(**(blank | {"event": event, "time": int(day * DAY), "x": x}))
