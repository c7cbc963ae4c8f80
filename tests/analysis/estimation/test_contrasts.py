"""Comparisons between design points: interval coverage, test levels and required sample sizes."""

from __future__ import annotations

import doctest
import math
from dataclasses import replace
from itertools import combinations
from typing import Any

import numpy as np
import pandas as pd
import pytest
from scipy import stats
from statsmodels.stats.multitest import multipletests

from analysis.estimation import estimates
from analysis.estimation.arms import Arm
from analysis.estimation.contrasts import (
    LEAST_RESAMPLES,
    PAIRS,
    contrasts,
    p_values,
    simultaneous_intervals,
)
from analysis.estimation.deterrence import effect_part
from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.estimates import Estimate, Paired, corrected_interval
from analysis.estimation.estimators import difference
from analysis.estimation.front import dominates, pareto_front
from analysis.estimation.heterogeneity import effect_slopes, homogeneity_test, interactions, wald_test
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.paired_runs import relative_fall
from analysis.estimation.panel import Panel, build_panel
from analysis.estimation.precision import detectable_difference, precision_table, runs_needed
from tests.support.effect_tables import estimates_of

CASES = {"mild": (0.35, 0.30, 0.15), "skewed": (0.12, 0.45, 0.02)}
"""Probability of an ending with monitoring only, share of zero outcomes, and probability under the framework."""


def cease_fires(size: int, random: np.random.Generator, case: str = "mild") -> tuple[Any, Any, Any, Any]:
    """Return synthetic paired violence and wars: many zeros, lognormal fire, and a few costly endings."""
    ends, quiet, ends_treated = CASES[case]
    noise, luck = random.standard_normal(size), random.random(size)
    zero = random.random(size) < quiet
    fire = np.where(zero, 0.0, np.exp(noise))
    other = np.where(zero, 0.0, np.exp(0.7 * noise + math.sqrt(0.51) * random.standard_normal(size)))
    war, war_before = random.random(size) < 0.04, random.random(size) < 0.01
    return other + 30 * (luck < ends_treated), fire + 30 * (luck < ends), war, war_before


def truth(case: str) -> float:
    ends, quiet, ends_treated = CASES[case]
    mean = (1 - quiet) * math.exp(0.5)
    return 1 - (mean + 30 * ends_treated) / (mean + 30 * ends)


def coverage(size: int, trials: int, seed: int, case: str = "mild") -> dict[str, float]:
    """Return the coverage of the intervals of the effect, the difference and the added risk."""
    random, found = np.random.default_rng(seed), dict.fromkeys(("effect", "difference", "risk"), 0)
    ends, _, ends_treated = CASES[case]
    right = truth(case)
    for _ in range(trials):
        treated, control, war, war_before = cease_fires(size, random, case)
        arms = [
            Arm(
                {
                    "replication": np.arange(size),
                    "days_survived": np.ones(size),
                    "violence": each,
                    "war_risk": wars,
                }
            )
            for each, wars in ((treated, war), (control, war_before))
        ]
        truths = {"effect": right, "difference": 30 * (ends_treated - ends), "risk": 0.03}
        intervals = {
            "effect": relative_fall(treated, control),
            "difference": difference("violence", *arms),
            "risk": difference("war-by", *arms),
        }
        for name, interval in intervals.items():
            found[name] += interval.low <= truths[name] <= interval.high
    return {name: count / trials for name, count in found.items()}


def with_estimates(panel, outcome="violence"):
    return panel, estimates_of(panel, outcome)


def one_point(treated: Any, control: Any) -> Panel:
    return panel_of(treated[:, None], control[:, None])


def panel_of(treated: Any, control: Any, values: pd.DataFrame | None = None, war: Any = None) -> Panel:
    points = treated.shape[1]
    values = pd.DataFrame({"reliability": np.arange(points) / 10}) if values is None else values
    labels = tuple(str(k) for k in range(points))
    wars = np.zeros_like(treated) if war is None else war
    return Panel(tuple(range(points)), labels, values, treated, control, wars)


@pytest.mark.slow
def test_intervals_have_nominal_coverage():
    found = coverage(100, 900, 1)  # 900 trials: two binomial standard errors are 1.5 points
    assert all(0.93 <= share <= 0.985 for share in found.values()), found


@pytest.mark.verification
@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("size", [60, 300, 1000])
def test_intervals_have_nominal_coverage_at_full_size(size, case):
    """93 to 97.5% in 4,000 trials, whose binomial standard error is .34 points."""
    found = coverage(size, 4000, 2, case)
    guess = case == "skewed" and size == 60  # one treated run ends: no interval can know how many might
    known = {"risk"} if guess else set(found)
    most = {"risk": 1.0}  # the rule of three is cautious where wars are few
    most["difference"] = 0.99  # it is widened where a few endings decide it
    assert all(0.93 <= found[name] <= most.get(name, 0.975) for name in known), found


@pytest.mark.slow
def test_uncorrected_intervals_undercover_for_skewed_outcomes():
    """What the correction is for: 100 pairs, of which one treated run in twenty ends."""
    random, plain, corrected, trials = np.random.default_rng(3), 0, 0, 1500
    for _ in range(trials):
        control = np.exp(random.standard_normal(100)) + 30 * (random.random(100) < 0.4)
        treated = np.exp(random.standard_normal(100)) + 30 * (random.random(100) < 0.05)
        right = 1 - (math.exp(0.5) + 1.5) / (math.exp(0.5) + 12)
        found = relative_fall(treated, control)
        reach = stats.t.ppf(0.975, 99) * found.error
        plain += abs(found.value - right) <= reach
        corrected += found.low <= right <= found.high
    assert plain / trials < 0.94 <= corrected / trials <= 0.98, (plain / trials, corrected / trials)


def test_the_skewness_correction_vanishes_for_symmetric_data_and_extends_towards_the_long_tail():
    even = np.array([-1.0, 1.0, -2.0, 2.0])
    low, high = corrected_interval(np.array([5.0]), even[:, None])
    assert [high[0] - 5, 5 - low[0]] == pytest.approx([stats.t.ppf(0.975, 3) * stats.sem(even)] * 2)
    low, high = corrected_interval(np.array([0.0]), np.array([[-1.0], [-1.0], [-1.0], [3.0]]))
    assert high > -low


def test_an_estimate_with_few_effective_pairs_has_no_interval():
    few, many = (Paired.mean(1.0 * (np.arange(400) < events)).to_estimate() for events in (4, 40))
    assert math.isnan(few.low) and few.value == pytest.approx(0.01) and many.low > 0.05


def test_estimates_keep_their_pairing():
    random = np.random.default_rng(5)
    common = random.gamma(2.0, 1.0, 400)
    whole = common + random.gamma(2.0, 0.1, 400)
    one, two = (part * common**1.5 + random.gamma(2.0, 0.1, 400) for part in (0.5, 0.4))
    first, second = Paired.mean(one) / Paired.mean(whole), Paired.mean(two) / Paired.mean(whole)
    gap = (first - second).to_estimate()
    assert gap.value == pytest.approx((one.mean() - two.mean()) / whole.mean())
    assert gap.error < 0.5 * math.hypot(first.to_estimate().error, second.to_estimate().error)
    effect, ours = relative_fall(one, whole), (Paired.mean(whole - one) / Paired.mean(whole)).to_estimate()
    assert (ours.value, ours.low) == pytest.approx((effect.value, effect.low))


@pytest.mark.slow
def test_intervals_of_the_parts_of_the_effect_have_nominal_coverage():
    random, inside, trials = np.random.default_rng(4), 0, 800
    for _ in range(trials):
        common = random.gamma(2.0, 1.0, 80)
        # Their means are 2.5, 1.9, 1.3 and 1.1.
        levels = [share * common + random.gamma(0.5, 1.0, 80) for share in (1.0, 0.7, 0.4, 0.3)]
        part = effect_part(levels[1], levels[2], levels[0])
        inside += part.low <= 0.6 / 2.5 <= part.high
    assert 0.93 <= inside / trials <= 0.97
    assert effect_part(levels[0], levels[0], levels[3]) == Estimate(0, 0, 0, 0)


@pytest.mark.slow
def test_simultaneous_intervals_have_familywise_coverage(monkeypatch):
    """Familywise coverage of ten pairs of five correlated points; each alone would fail one time in three."""
    # As few resamples as in the largest tables.
    monkeypatch.setattr("analysis.estimation.contrasts.MOST_RESAMPLES", LEAST_RESAMPLES)
    random, held_at_once, alone, trials = np.random.default_rng(5), 0, 0, 80
    pairs = list(combinations(range(5), 2))
    for _ in range(trials):
        common = random.gamma(2.0, 1.0, (150, 1))
        treated = 0.5 * common + random.gamma(1.0, 0.5, (150, 5))  # mean 1.5 everywhere
        table = contrasts(*with_estimates(panel_of(treated, np.tile(common + 1.0, 5))), PAIRS)
        assert [(row.point, row.other) for row in table.itertuples()] == pairs
        held_at_once += not ((table["all_low"] > 0) | (table["all_high"] < 0)).any()
        alone += bool(((table["effect_low"] <= 0) & (table["effect_high"] >= 0)).all())
    assert held_at_once / trials >= 0.90 > alone / trials, (held_at_once, alone)


@pytest.mark.slow
def test_corrections_are_those_of_statsmodels():
    random = np.random.default_rng(6)
    noise = random.standard_normal((200, 4))
    each = Paired(np.array([0.0, 0.2, 0.25, 0.5]), noise - noise.mean(axis=0))
    found = p_values(each)
    for name, method in (("p_holm", "holm"), ("p_bh", "fdr_bh")):
        assert found[name] == pytest.approx(multipletests(found["p"], method=method)[1])
    low, high = each.interval()
    assert ((low > 0) | (high < 0)).tolist() == (found["p"] < 0.05).tolist()
    whole = simultaneous_intervals(each)
    assert ((whole.low > 0) | (whole.high < 0)).tolist() == (whole.p < 0.05).tolist()
    assert (whole.high - whole.low >= high - low - 1e-12).all()


def test_identical_arms_do_not_count_as_a_comparison():
    random = np.random.default_rng(7)
    control = random.gamma(2.0, 1.0, (50, 2))
    treated = np.column_stack([control[:, 0], 0.5 * control[:, 1] + 0.1 * random.random(50)])
    table = contrasts(*with_estimates(panel_of(treated, control)))
    same, other = table.iloc[0], table.iloc[1]
    assert (same["effect"], same["ratio"]) == (0, 1) and math.isnan(same["p"])
    assert other["p_holm"] == other["p"]  # one comparison, not two


def test_an_outcome_that_is_zero_in_all_treated_runs_has_no_test():
    random = np.random.default_rng(21)
    control = np.repeat(random.gamma(2.0, 1.0, (300, 1)), 4, axis=1)
    treated = control * np.array([0.0, 0.5, 0.6, 0.7]) * random.uniform(0.8, 1.2, (300, 4))
    values = pd.DataFrame({"reliability": [1.0, 0.5, 0.5, 0.0], "delay": [6.0, 6.0, 24.0, 24.0]})
    table = panel_of(treated, control, values)
    found, alone = contrasts(*with_estimates(table)).iloc[0], relative_fall(treated[:, 0], control[:, 0])
    assert found["effect"] == alone.value == 1
    ends = [found[name] for name in ("all_low", "all_high", "p")]
    assert 0.5 < found["effect_low"] < found["effect_high"] == 1
    assert np.isnan([*ends, alone.low, alone.high, alone.error]).all()
    assert math.isnan(precision_table(*with_estimates(table), 0.1)["needed"][0])
    assert contrasts(*with_estimates(table))["p"].notna().tolist() == [False, True, True, True]
    some = table.effects.combined(np.array([[1.0, 0.0], [-1.0, 1.0], [0.0, -1.0], [0.0, 0.0]]))
    assert np.isnan(some.value).tolist() == np.isnan(some.error).tolist() == [True, False]


def grid(random: np.random.Generator, size: int, shares: Any) -> Panel:
    """Points of a grid of two parameters with a given share of violence left at each."""
    control = random.gamma(2.0, 1.0, size)
    treated = control[:, None] * np.ravel(shares) + 0.3 * random.standard_normal((size, np.size(shares)))
    rows, columns = np.indices(np.shape(shares))
    values = pd.DataFrame({"reliability": np.ravel(rows) / 2, "delay": 6.0 * np.ravel(columns)})
    return panel_of(treated, np.tile(control[:, None], np.size(shares)), values)


@pytest.mark.long
def test_the_homogeneity_test_has_its_nominal_level_and_detects_a_difference():
    random = np.random.default_rng(8)
    level = [homogeneity_test(grid(random, 60, np.full((3, 2), 0.5)), "violence").p for _ in range(300)]
    assert 0.02 <= np.mean(np.array(level) < 0.05) <= 0.09
    seen = [
        homogeneity_test(grid(random, 60, [[0.5, 0.5], [0.5, 0.5], [0.5, 0.62]]), "violence").p
        for _ in range(50)
    ]
    assert np.mean(np.array(seen) < 0.05) > 0.8


def test_the_homogeneity_test_is_undefined_with_fewer_pairs_than_points():
    found = homogeneity_test(
        grid(np.random.default_rng(22), 8, np.linspace(0.1, 0.9, 12).reshape(6, 2)), "violence"
    )
    assert math.isnan(found.p) and found.restrictions == 0  # p was above .1 whatever the effects were


def test_wald_is_hotellings_test():
    data = np.random.default_rng(9).standard_normal((30, 3)) + 0.3
    mean = data.mean(axis=0)
    found = wald_test("", Paired(mean, data - mean))
    statistic = 30 * mean @ np.linalg.solve(np.cov(data, rowvar=False), mean)
    assert found.statistic == pytest.approx(statistic) and found.restrictions == 3
    assert found.p == pytest.approx(stats.f.sf(27 / (3 * 29) * statistic, 3, 27))


def test_known_slopes_and_interactions_are_recovered():
    random = np.random.default_rng(10)
    table = grid(random, 4000, [[0.9, 0.8], [0.7, 0.6], [0.5, 0.4]])  # effect: + .4 per unit of r, + .1 / 6 h
    slopes = effect_slopes(table).set_index("parameter")
    assert slopes.loc["reliability", "low"] <= 0.4 <= slopes.loc["reliability", "high"]
    assert slopes.loc["delay", "slope"] == pytest.approx(0.1 / 6, abs=0.002)
    assert (slopes["p_same"] < 1e-6).all() and slopes.loc["reliability", "p_line"] > 0.01
    assert (interactions(*with_estimates(table))["p_holm"] > 0.01).all()
    bent_one = grid(random, 4000, [[0.9, 0.8], [0.7, 0.6], [0.5, 0.2]])
    found = interactions(*with_estimates(bent_one))
    assert len(found) == 2 and found["p_holm"].tolist()[1] < 1e-6 < found["p_holm"].tolist()[0]
    assert found["low"][1] <= 0.2 <= found["high"][1]


def test_the_estimated_number_of_runs_gives_the_requested_width():
    random, width = np.random.default_rng(12), 0.1
    treated, control, *_ = cease_fires(4000, random)
    needed = runs_needed(one_point(treated, control).effects.influence[:, 0], width)
    assert needed.low < needed.value < needed.high
    widths = []
    for _ in range(40):
        treated, control, *_ = cease_fires(int(needed.value), random)
        found = relative_fall(treated, control)
        widths.append(found.high - found.low)
    assert np.mean(widths) == pytest.approx(width, rel=0.05)


def test_the_interval_of_the_runs_needed_has_nominal_coverage():
    """Normal pairs of deviation 1 need (2 * 1.96 / W)^2."""
    random, right, inside = np.random.default_rng(13), math.ceil((2 * 1.959964 / 0.1) ** 2), 0
    for _ in range(400):
        found = runs_needed(random.standard_normal(60), 0.1)
        inside += found.low <= right <= found.high
    assert 0.92 <= inside / 400 <= 0.98
    assert runs_needed(np.zeros(10), 0.1).value == 2 and math.isnan(runs_needed(np.zeros(3), 0.1).value)


def test_the_detectable_difference_corresponds_to_80_percent_power():
    influence = np.random.default_rng(14).standard_normal(80)
    step = detectable_difference(influence / influence.std(ddof=1))
    assert step == pytest.approx((1.959964 + 0.841621) / math.sqrt(80), rel=0.01)


def test_a_point_beats_those_that_are_no_better_in_effect_or_risk_and_worse_in_one():
    (found,) = dominates(np.array([[2.0, 2.0, 1.0, 2.0, 3.0]]), np.array([[1.0, 1.0, 1.0, 2.0, 3.0]]))
    assert np.argwhere(found).tolist() == [[0, 2], [0, 3], [1, 2], [1, 3]]


@pytest.mark.slow
def test_front_probabilities_are_certain_for_distant_points_and_uncertain_for_similar_ones():
    random = np.random.default_rng(16)
    control = random.gamma(2.0, 1.0, 500)
    luck = random.random(500)
    # Points 1 and 2 are alike, 3 is beaten by all.
    shares, wars = (0.9, 0.5, 0.5, 0.95), (0.0, 0.05, 0.05, 0.3)
    treated = control[:, None] * np.array(shares) + 0.2 * random.standard_normal((500, 4))
    war = np.column_stack(
        [luck < chance if k != 2 else random.random(500) < chance for k, chance in enumerate(wars)]
    )
    table = panel_of(treated, np.tile(control[:, None], 4), war=war.astype(float))
    found = pareto_front(*with_estimates(table))
    assert found["chance"][0] == 1 and found["chance"][3] == 0 and not found["on_front"][3]
    assert 0.05 < found["chance"][1] < 0.999 or 0.05 < found["chance"][2] < 0.999
    assert found["beaten_by"][3] == "0; 1; 2"
    assert found.equals(pareto_front(*with_estimates(table)))


def test_the_front_prefers_more_of_an_outcome_for_which_more_is_better():
    control = np.full((40, 2), 100.0)
    table = panel_of(control * [1.1, 1.3], control)
    found = pareto_front(*with_estimates(table, "days_survived"))
    assert found["effect"].tolist() == pytest.approx([-0.1, -0.3])
    assert found[["on_front", "chance", "beaten_by"]].values.tolist() == [[False, 0, "1"], [True, 1, ""]]


def test_a_point_without_an_effect_is_on_no_front():
    control = np.column_stack([np.zeros(40), np.ones(40)])
    found = pareto_front(*with_estimates(panel_of(0.5 + np.zeros((40, 2)), control, war=np.zeros((40, 2)))))
    assert found["on_front"].tolist() == [False, True] and found["chance"].isna().tolist() == [True, False]


def runs(size: int = 30) -> pd.DataFrame:
    random, rows = np.random.default_rng(17), []
    luck = random.gamma(2.0, 1.0, size)
    for arm, point, share in (("observe-only", math.nan, 1.0), ("full", 0, 0.5), ("full", 1, 0.25)):
        for k in range(size):
            lost = point == 1 and k == 3
            rows.append(
                {
                    "framework": "f", "arm": arm, "point": point, "baseline": 0, "reliability": 0.2 * (1 + point),
                    "replication": k, "status": "failed" if point == 0 and k == 5 else "done",
                    "violence": share * luck[k], "ending": "direct_war" if lost else "survived",
                    "days_survived": 10.0 if lost else 365.0,
                }
            )  # fmt: skip
    return pd.DataFrame(rows).sample(frac=1, random_state=1)


def test_a_panel_has_the_replications_that_are_complete_everywhere():
    table = build_panel(OutcomeEstimates(EstimateTable(runs(), ["reliability"]), "violence"))
    assert table.size == 29 and table.labels == ("0.2", "0.4")
    assert table.treated[:, 0] == pytest.approx(2 * table.treated[:, 1])
    assert table.added_risk.sum(axis=0).tolist() == [0, 1] and table.added_risk[3, 1] == 1
    assert table.effects.value == pytest.approx([0.5, 0.75])


def test_intervals_of_the_share_prevented_never_exceed_one():
    control = np.tile([2.0, 4.0], 20)[:, None]
    treated = 1.0 * (np.arange(40) == 0)[:, None]
    table = with_estimates(panel_of(treated, control))
    assert contrasts(*table)["effect_high"][0] == pareto_front(*table)["high"][0] == 1
    panel = panel_of(np.tile([-1.0, 1.0], 20)[:, None], control)
    signed = with_estimates(replace(panel, most=math.inf), "balance")
    assert contrasts(*signed)["effect_high"][0] > 1


def test_the_table_of_precision_has_every_point_and_every_step():
    found = precision_table(
        *with_estimates(grid(np.random.default_rng(18), 100, [[0.9, 0.5], [0.6, 0.4]])), 0.05
    )
    assert found["needed"].gt(2).all() and found["step"].isna().tolist() == [False, False, False, True]
    assert found["step"][0] == pytest.approx(0.4, abs=0.1)


def test_the_docstring_example_of_paired_runs():
    assert doctest.testmod(estimates) == (0, 3)


def test_a_skewed_difference_without_an_effect_is_clear_in_at_most_five_studies_of_a_hundred():
    """Hall's interval alone is clear in about 8% of them. With 4,000 studies, the error is 0.4 points."""
    first, second = np.random.default_rng(1).lognormal(sigma=1.5, size=(2, 100, 4000))
    difference = Paired.mean(first) - Paired.mean(second)
    low, high = difference.interval()
    hall_low, hall_high = corrected_interval(difference.value, difference.influence)
    is_clear = (low > 0) | (high < 0)
    assert is_clear.mean() <= 0.05 < 0.065 <= ((hall_low > 0) | (hall_high < 0)).mean()
    assert np.array_equal(is_clear, p_values(difference)["p"] < 0.05)
