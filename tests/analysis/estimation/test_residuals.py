"""Variance reduction by residuals leaves means unchanged and gives intervals with nominal coverage."""

from __future__ import annotations

from functools import partial
from itertools import product
from typing import Any

import numpy as np
import pandas as pd
import pytest
from scipy import special

from analysis.estimation.arms import Arm as Completed
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import difference
from analysis.estimation.heterogeneity import homogeneity_test
from analysis.estimation.paired_runs import effect_on
from analysis.estimation.panel import Panel
from analysis.estimation.quantities import HEADLINE_COLUMNS as MEASURED
from analysis.estimation.residuals import (
    RESIDUAL_COLUMNS,
    RESIDUALS,
    adjusted_outcome,
    adjusted_survival,
    has_residuals,
    war_risk,
)
from environment.frameworks import framework as frameworks
from environment.rules.incidents import chance_of_value, opportunity_value
from experiments.compiled import simulate_many
from experiments.designs.design import round_bounds
from experiments.designs.study import load_study, override
from experiments.settings.scenario import Scenario, resolve, without_response
from tests.support.effect_tables import estimate_effects, measures
from tests.support.tiers import long_except

pytestmark = pytest.mark.long_fixtures("population")
UNITS = {"violence_residual": 365.0, "days_residual": 365.0, "held_residual": 1.0, "attacks_residual": 1.0}
"""Residuals, and about what one event can add to each."""
TEMPTED = {"violator": "strongly", "reliability": 0.3}
GIVING_UP = {**TEMPTED, "abrogation.war_value": 55.0, "abrogation.precision": 0.05}
"""Settings with a high incentive to attack and frequent renunciation."""
LARGEST = 4.5
"""Standard errors that a sum of mean zero may be off: one test in 150,000 fails by chance."""


def runs_of(framework: str, count: int, settings: dict[str, Any], first: int = 0) -> pd.DataFrame:
    scenario = resolve(framework, settings=settings)
    return frame(scenario, 5, range(first, first + count))


def frame(scenario: Scenario, seed: int, replications: range) -> pd.DataFrame:
    return pd.DataFrame(simulate_many(scenario, seed, replications))


def assert_means_of_zero(runs: pd.DataFrame) -> None:
    """Each sum lies within Bernstein's bound, which counts events that were likely and did not occur."""
    for name, unit in UNITS.items():
        values = runs[name].to_numpy() / unit
        variance = max(float(np.sum(values**2)), float(runs["war_risk"].sum()))
        assert abs(values.sum()) <= LARGEST * np.sqrt(variance) + LARGEST**2 / 3, name


@pytest.mark.slow
def test_residuals_average_to_zero_where_endings_are_frequent():
    runs = runs_of("article-5", 600, TEMPTED)
    assert (runs["ending"] == "direct_war").sum() > 10 and (runs["violations_5"] > 0).sum() > 300
    assert_means_of_zero(runs)


@pytest.mark.slow
@pytest.mark.parametrize("framework", long_except(frameworks.shipped(), "multi-tier", "observe-only"))
def test_residuals_average_to_zero_under_every_framework(framework):
    assert_means_of_zero(runs_of(framework, 1000, TEMPTED))


@pytest.mark.slow
@pytest.mark.parametrize(
    "framework", long_except(["observe-only", "multi-tier", "forward-tripwire", "two-sided"], "two-sided")
)
def test_residuals_average_to_zero_with_protected_hours_and_with_frequent_abrogations(framework):
    """Without tiers, with them, with a force on the line, and with both sides bound."""
    assert_means_of_zero(runs_of(framework, 1000, TEMPTED | {"halting.protected_hours": 72.0}))
    runs = runs_of(framework, 1000, GIVING_UP)
    assert (runs["ending"] == "abrogation").sum() > 20
    assert_means_of_zero(runs)


LATE_ATTACKS = {**TEMPTED, "endings.collapse_hours": 700.0, "war.per_exchange": 0.002}
"""Attacks take a month to succeed, so many that begin in the first year fall due after it."""


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("framework", "settings"),
    [("article-5", TEMPTED), ("forward-tripwire", LATE_ATTACKS), ("two-sided", LATE_ATTACKS), ("none", {})],
)
def test_a_longer_run_has_the_one_year_survival_of_a_one_year_run(framework, settings):
    runs = {days: runs_of(framework, 150, settings | {"scenario.days": days}) for days in (60, 365, 370, 800)}
    year = runs[365]
    if framework == "article-5":
        assert (year["ending"] == "direct_war").any()
    for days, each in runs.items():
        expected = runs[min(days, 365)]["held_residual"]
        assert each["year_residual"].to_numpy().tobytes() == expected.to_numpy().tobytes(), days
    for days in (370, 800):
        assert (runs[days]["held_residual"] != year["held_residual"]).any()
        assert ((runs[days]["days_survived"] >= 365) == (year["ending"] == "survived")).all()


def test_the_chance_of_a_value_is_that_of_drawing_it():
    for z, sigma in product((-2.0, 0.0, 0.7, 3.1), (0.4, 1.3)):
        value = opportunity_value(0.8, 1.2, sigma, z)
        assert chance_of_value(value, 0.8, 1.2, sigma) == pytest.approx(special.ndtr(-z), rel=1e-9)


def test_adjusted_outcomes_subtract_their_residual_columns():
    runs = pd.DataFrame(
        {
            "violence": [300.0, 10.0], "violence_residual": [250.0, -5.0], "war_risk": [0.02, 0.0],
            "days_survived": [200.0, 365.0], "days_residual": [-150.0, 3.0], "held_residual": [-0.98, 0.1],
            "violations_5": [1, 0], "attacks_residual": [0.7, -0.2], "ending": ["direct_war", "survived"],
        }
    )  # fmt: skip
    assert adjusted_outcome(runs, "violence").tolist() == [50.0, 15.0]
    assert adjusted_outcome(runs, "days_survived").tolist() == [350.0, 362.0]
    assert adjusted_outcome(runs, "violations_5").tolist() == pytest.approx([0.3, 0.2])
    assert war_risk(runs).tolist() == [0.02, 0.0]
    assert adjusted_survival(runs).tolist() == pytest.approx([0.98, 0.9])
    earlier = runs.drop(columns=["violence_residual", "war_risk"])
    assert has_residuals(runs) and not has_residuals(earlier)
    assert adjusted_outcome(earlier, "violence").tolist() == [300.0, 10.0]
    assert war_risk(earlier).tolist() == [1.0, 0.0] and adjusted_survival(earlier).tolist() == [
        0.0,
        1.0,
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "violence", "attacks"), [({"opportunities.opening": 0.0}, 10.0, 3.0), ({}, 5.0, 1.5)]
)
def test_residuals_reduce_the_variance_of_violence_and_attacks(settings, violence, attacks):
    """No residual covers the luck by which an incursion grows into an attack, so less is removed where they do.

    Nor does one cover Russia's value of war, which is therefore fixed here.
    """
    runs = runs_of("observe-only", 400, settings | {"abrogation.war_value": 18.0})
    for name, least in (("violence", violence), ("violations_5", attacks)):
        assert runs[name].var() > least * np.var(adjusted_outcome(runs, name), ddof=1), name


POPULATION, TRIALS = 10_000, 1000
LEAST, MOST = 0.93 - 0.014, 0.97 + 0.014
"""Coverage allowed: .93 to .97, and two standard errors of so many trials."""

type Arm = dict[str, np.ndarray]
"""Outcomes of runs by name."""


@pytest.fixture(scope="module")
def population():
    return simulate_pairs(POPULATION)


def simulate_pairs(count: int) -> tuple[Arm, Arm]:
    """Return runs under the plan and under observe-only, from which samples are drawn."""
    scenario = resolve("multi-tier", settings={"reliability": 0.22})
    names = dict.fromkeys((*RESIDUAL_COLUMNS, *RESIDUALS, *MEASURED))
    runs = [simulate_many(each, 9, range(count)) for each in (scenario, without_response(scenario))]
    plan, before = (
        {name: np.asarray(each[name]) for name in names} | {"replication": np.arange(count)} for each in runs
    )
    return plan, before


def sample(population: tuple[Arm, Arm], picked: np.ndarray) -> list[Arm]:
    return [
        {name: column[picked] for name, column in arm.items()} | {"replication": np.arange(len(picked))}
        for arm in population
    ]


def estimates(plan: Arm, before: Arm) -> dict[str, Estimate]:
    """Return the main estimates of a sample. With monitoring only, the risk of direct war is exactly 0."""
    found = {f"{key} under plan": each for key, each in measures(Completed(plan)).items()}
    found |= {f"{key} under observe-only": each for key, each in measures(Completed(before)).items()}
    return found | {
        "effect": effect_on("violence", plan, before),
        "added war": difference("war-by", Completed(plan), Completed(before)),
        "days gained": difference("days_in_force", Completed(plan), Completed(before)),
    }


ESTIMATES = ["effect", "added war", "days gained", "war under plan"]
ESTIMATES += map(" under ".join, product(("holds", "attacks", "intensity"), ("plan", "observe-only")))


@pytest.fixture(scope="module", params=long_except([100, 300, 1000], 300))
def trials(population, request):
    """A size of samples, and the estimates of many samples of that size."""
    size, random = request.param, np.random.default_rng(request.param)
    return size, [estimates(*sample(population, random.integers(0, POPULATION, size))) for _ in range(TRIALS)]


@pytest.mark.slow
@pytest.mark.parametrize("name", ESTIMATES)
def test_intervals_have_nominal_coverage(population, trials, name):
    size, samples = trials
    truth, found = estimates(*population)[name].value, [each[name] for each in samples]
    given = [each for each in found if not np.isnan([each.low, each.high]).any()]
    assert len(given) > 0.8 * TRIALS, "few samples are so small that they have no interval"
    most = 1.0 if name in ("added war", "days gained") else MOST  # differences allow for unseen events
    least = 0.87 if (size, name) == (100, "war under plan") else LEAST  # the shortfall that ODD.md states
    assert least <= np.mean([each.low <= truth <= each.high for each in given]) <= most


@pytest.mark.slow
def test_the_interval_of_the_effect_covers_it_in_a_small_population():
    """The small form of the test above. It detects intervals that are a quarter too narrow."""
    pairs, random = simulate_pairs(600), np.random.default_rng(4)
    truth = effect_on("violence", *pairs).value
    samples = [effect_on("violence", *sample(pairs, random.integers(0, 600, 300))) for _ in range(400)]
    assert 0.9 <= np.mean([each.low <= truth <= each.high for each in samples]) < 0.995


@pytest.mark.long
def test_intervals_allow_for_attacks_so_rare_that_most_samples_have_none():
    runs = runs_of("multi-tier", 4000, {"violator": "hardly", "reliability": 0.745})
    arm = {name: runs[name].to_numpy() for name in dict.fromkeys((*RESIDUAL_COLUMNS, *RESIDUALS, *MEASURED))}
    truth, random = measures(Completed(arm)), np.random.default_rng(3)
    picks = (random.integers(0, len(runs), 200) for _ in range(500))
    samples = [
        measures(Completed({name: column[picked] for name, column in arm.items()})) for picked in picks
    ]
    for key in ("holds", "attacks"):
        assert np.mean([each[key].low <= truth[key].value <= each[key].high for each in samples]) >= 0.9, key


@pytest.mark.slow
@pytest.mark.parametrize("width", [0.12, 0.09])
def test_intervals_keep_their_coverage_when_a_sweep_stops_by_precision(population, width):
    study = override(load_study("reliability"), "test", runs=3200, precision=width)
    estimate, random = partial(effect_on, "violence"), np.random.default_rng(7)
    truth, inside, pairs = estimate(*population).value, 0, []
    for _ in range(TRIALS):
        picked = random.integers(0, POPULATION, study.runs)
        for _, last in round_bounds(study):
            found = estimate(*sample(population, picked[:last]))
            if found.high - found.low <= width:
                break
        inside += found.low <= truth <= found.high
        pairs.append(last)
    assert np.mean(pairs) < 2000 and len({*pairs}) > 1, "the test wants sweeps that stop at different rounds"
    assert LEAST <= inside / TRIALS <= MOST


@pytest.mark.slow
def test_the_joint_test_holds_its_level_with_few_pairs_of_a_skewed_outcome():
    random, found = np.random.default_rng(2), []
    for _ in range(300):
        control = np.tile(random.gamma(2.0, 1.0, (20, 1)), 6)
        treated = control * 0.3 + 200.0 * (random.random((20, 6)) < 0.1)  # rare endings decide
        values = pd.DataFrame({"reliability": np.arange(6.0)})
        table = Panel(tuple(range(6)), tuple("abcdef"), values, treated, control + 50.0, 0 * treated)
        found.append(homogeneity_test(table, "violence").p)
    assert np.mean(np.array(found) < 0.05) <= 0.09


def test_a_row_with_few_effective_pairs_allows_for_three_more_events():
    rows = [
        {
            "framework": "f", "arm": arm, "point": point, "baseline": 0, "reliability": 0.5, "replication": k,
            "status": "done", "violence": 5.0 + 300.0 * (k < lost), "ending": "collapse" if k < lost else "survived",
            "days_survived": 65.0 if k < lost else 365.0,
        }
        for arm, point, lost in (("observe-only", np.nan, 4), ("full", 0, 1))
        for k in range(200)
    ]  # fmt: skip
    row = estimate_effects(pd.DataFrame(rows), ["reliability"], ["violence"]).iloc[0]
    event = 300 / 200  # the days that one ending takes from the mean
    assert row["days_gained"] == 3 * event and row["days_low"] < 0 and row["days_high"] >= 6 * event
