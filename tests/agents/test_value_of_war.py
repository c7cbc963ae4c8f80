"""Russia's value of a new war as a hidden trait, and the timing of strategic reviews."""

import numpy as np
import pytest
from scipy import stats

from environment.engine.compiled_scenario import RUSSIA
from environment.log import Event
from environment.rules.draws import DAY, WAR_VALUE, evenly_spread
from experiments.compiled import live_run, run, simulate_many
from experiments.settings.scenario import resolve

DRAWN = {"abrogation.war_value": -1.0, "endings.review_phase": 1}


def war_value(scenario, seed, replication):
    live = live_run(scenario, seed, replication, keep_log=False)
    live.go(1)
    return float(live.state["leaders"][RUSSIA]["war_value"])


def test_r01_evenly_spread_numbers_cover_the_interval_better_than_independent_ones():
    means = [np.mean([evenly_spread(seed, 0, k, WAR_VALUE) for k in range(400)]) for seed in range(20)]
    assert np.sqrt(np.mean((np.array(means) - 0.5) ** 2)) < 0.25 * np.sqrt(1 / 12 / 400)


def test_r01_evenly_spread_numbers_are_uniform_over_seeds_and_uncorrelated_within_a_block():
    assert (
        stats.kstest([evenly_spread(seed, 0, 5, WAR_VALUE) for seed in range(500)], "uniform").pvalue > 0.001
    )
    blocks = np.array([evenly_spread(1, 0, k, WAR_VALUE) for k in range(4000)]).reshape(-1, 4)
    assert np.abs(np.corrcoef(blocks.T) - np.eye(4)).max() < 0.05


def test_r01_new_shifts_keep_a_parameter_set_from_meeting_the_same_values_in_each_pass():
    def spread_of_set_means(runs_per_pass):
        shares = [
            evenly_spread(seed, 0, k, WAR_VALUE, runs_per_pass) for seed in range(5) for k in range(8000)
        ]
        return np.reshape(shares, (5, 4, 500, 4)).mean(axis=(1, 3)).var(axis=1).mean()

    independent = 1 / 12 / 16
    assert spread_of_set_means(2000) < 1.5 * independent and spread_of_set_means(0) > 2 * independent


def test_new_shifts_change_only_the_runs_after_the_first_pass():
    off, on = (resolve(settings=DRAWN | {"sets.runs_per_pass": runs}) for runs in (0, 2000))
    same = [war_value(off, 1, k) == war_value(on, 1, k) for k in (0, 1999, 2000, 2**32 - 1)]
    assert same == [True, True, False, False]


def test_every_run_draws_the_value_of_war_from_its_range_and_frameworks_share_it():
    plan, watched = (resolve(name, settings=DRAWN) for name in ("multi-tier", "observe-only"))
    values = [war_value(plan, 1, k) for k in range(40)]
    assert 5.0 <= min(values) < 10.0 and 55.0 < max(values) <= 60.0
    assert values == [war_value(watched, 1, k) for k in range(40)]


def test_a_value_of_war_that_the_user_sets_is_not_drawn():
    scenario = resolve(settings=DRAWN | {"abrogation.war_value": 23.0})
    assert {war_value(scenario, 1, k) for k in range(5)} == {23.0}


def test_russia_renounces_mostly_where_it_prefers_war():
    settings = DRAWN | {"abrogation.peace_russia": 45.0, "payoff.peace_at_start": 0.5}
    runs = simulate_many(resolve("observe-only", settings=settings, days=120), 1, range(200))
    renounced, prefers = np.array(runs["abrogated_by"]) == "Russia", runs["prefers_war"] == 1
    assert 0.2 < prefers.mean() < 0.8
    assert renounced[prefers].mean() > renounced[~prefers].mean() + 0.3


@pytest.mark.parametrize("phase", [0, 1])
def test_reviews_are_a_month_apart_and_the_first_is_spread_over_the_second_month(phase):
    settings = {"abrogation.war_value": 0.0, "endings.review_phase": phase, "rules.russia": "persist"}
    scenario, first = resolve("observe-only", settings=settings, days=125), []
    for replication in range(20):
        log, _ = run(scenario, 1, replication)
        days = [row.time / DAY for row in log if row.event == Event.STRATEGIC_REVIEW and row.actor == RUSSIA]
        assert np.diff(days) == pytest.approx(30.0)
        first.append(days[0])
    if phase:
        assert 30.0 <= min(first) < 37.0 and 53.0 < max(first) <= 60.0
    else:
        assert set(first) == {30.0}
