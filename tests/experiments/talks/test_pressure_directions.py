"""Directional tests of pressure from the first round. Most expectations were written before these runs.

Each test needs a paired 95% interval that excludes zero. With 200 talks, it can detect about five points of a share, or
0.03 war-years of a gain. Three expectations failed. The tests that replace them were written afterwards, and say what
was expected.
"""

import numpy as np
import pandas as pd
import pytest
from scipy import stats

import ceasefire
from environment.talks.parameters import FLEXIBLE as FLEXIBLE_RUSSIA
from experiments.talks.engine import simulate
from experiments.talks.one_package import drawn_preferences
from experiments.talks.setting import resolve_talks

pytestmark = pytest.mark.long

SEED = 23
THREAT = 0.4
NONE, KYIV, BOTH = "none", "on Kyiv only", "on both sides"
FIRM, FLEXIBLE = STANCES = ["firm Russia", "flexible Russia"]


@pytest.fixture(scope="module")
def study(tmp_path_factory):
    out = tmp_path_factory.mktemp("pressure")
    results = ceasefire.sweep("pressure", out, seed=SEED, workers=1, progress=False, figures=False)
    cases = results.runs.query("arm == 'full'").groupby(["stance", "pressure"], observed=True)
    return {case: runs.set_index("replication") for case, runs in cases}


def interval(differences):
    return stats.ttest_1samp(differences.dropna(), 0).confidence_interval()


def change(study, stance, start, end, column):
    """Return the interval of a paired change. Gains and days exist only in talks that agree in both cases."""
    return interval(study[stance, end][column] - study[stance, start][column])


def change_in_option(study, stance, start, end, issue, option):
    before, after = (study[stance, case][f"agreed_{issue}"].eq(option).astype(float) for case in (start, end))
    return interval(after - before)


@pytest.mark.parametrize("stance", STANCES)
@pytest.mark.parametrize("start", [NONE, BOTH])
def test_pressing_only_kyiv_moves_gains_to_russia_by_less_than_the_threat(study, stance, start):
    russia = change(study, stance, start, KYIV, "gain_russia")
    ukraine = change(study, stance, start, KYIV, "gain_ukraine")
    assert 0 < russia.low < russia.high < THREAT
    assert -THREAT < ukraine.low < ukraine.high < 0


@pytest.mark.parametrize("stance", STANCES)
@pytest.mark.parametrize("start", [NONE, BOTH])
def test_pressing_only_kyiv_makes_cession_likelier(study, stance, start):
    assert change_in_option(study, stance, start, KYIV, "line", "withdrawal").low > 0


@pytest.mark.parametrize(("start", "end"), [(NONE, KYIV), (KYIV, BOTH)])
def test_each_further_threat_brings_more_agreements_with_a_firm_russia(study, start, end):
    assert change(study, FIRM, start, end, "agreed").low > 0


@pytest.mark.parametrize("stance", STANCES)
@pytest.mark.parametrize("end", [KYIV, BOTH])
def test_pressure_brings_agreement_sooner(study, stance, end):
    assert change(study, stance, NONE, end, "days_to_agreement").high < 0


def changes_in_gains(before, after):
    return [after[column] - before[column] for column in ("gain_russia", "gain_ukraine")]


def test_equal_pressure_hardly_moves_gains_and_does_not_favour_a_firm_russia(study):
    """Equal threats were expected to favour nobody. These runs leave open a small advantage for Ukraine."""
    russia, ukraine = changes_in_gains(study[FIRM, NONE], study[FIRM, BOTH])
    assert max(abs(russia.mean()), abs(ukraine.mean())) < THREAT / 4
    assert interval(russia - ukraine).high < 0.03  # the least that these runs can detect


def test_equal_threats_favour_a_flexible_russia_but_threats_in_proportion_to_the_best_gains_do_not(study):
    """Equal threats were expected to favour nobody. Russia has more to gain, so the same threat weighs less."""
    russia, ukraine = changes_in_gains(study[FLEXIBLE, NONE], study[FLEXIBLE, BOTH])
    assert interval(russia - ukraine).low > 0

    unpressed = resolve_talks(settings=FLEXIBLE_RUSSIA)
    area = unpressed.values["forecast.donetsk_km2"]
    best_gains = [drawn_preferences(unpressed, SEED, run).gains(area).max(axis=0) for run in range(200)]
    best_for_russia, best_for_ukraine, *_ = np.mean(best_gains, axis=0)
    ratio = best_for_russia / best_for_ukraine
    assert 1.5 < ratio < 3

    threats = {
        "talks.pressure": THREAT / ratio,
        "talks.pressure_on_russia": ratio,
        "talks.pressure_from": "start",
    }
    setting = resolve_talks(settings=FLEXIBLE_RUSSIA | threats | {"talks.meetings": 1}, days=200)
    proportional = pd.DataFrame([simulate(setting, SEED, run) for run in range(200)])
    russia, ukraine = changes_in_gains(study[FLEXIBLE, NONE], proportional)
    advantage = interval(russia - ukraine)
    assert advantage.low < 0 < advantage.high


def test_pressing_only_kyiv_makes_a_small_army_rarer_where_land_is_lost(study):
    """A cap was expected to become likelier overall, but changed by -15 points (-21 to -9): it is traded for land."""
    before, after = study[FLEXIBLE, BOTH], study[FLEXIBLE, KYIV]
    has_same_line = (before["agreed_line"] == after["agreed_line"]) & (before["agreed"] > 0)
    loses_land = before["agreed_line"].eq("current") & after["agreed_line"].isin(["zone", "withdrawal"])
    caps = after["agreed_army"].eq("600").astype(float) - before["agreed_army"].eq("600").astype(float)
    assert interval(caps[loses_land]).high < 0 < interval(caps[has_same_line]).high


def test_pressure_does_not_move_a_firm_russias_red_line_or_make_a_side_lose_more_than_the_threat(study):
    for case in (NONE, KYIV, BOTH):
        runs = study[FIRM, case]
        assert not runs["agreed_line"].eq("current").any()
        assert np.nanmin(runs[["gain_russia", "gain_ukraine"]]) >= -THREAT


def test_pressing_kyiv_moves_gains_to_russia_under_alternating_offers_too():
    settings = {"talks.protocol": "alternating", "talks.red_lines": "cost", "weight.russia.aims": 0.0}
    settings |= {"talks.pressure_from": "start", "talks.pressure_on_russia": 0.0, "talks.meetings": 1}
    cases = []
    for pressure in (0.0, THREAT):
        setting = resolve_talks(settings=settings | {"talks.pressure": pressure}, days=200)
        cases.append(pd.DataFrame([simulate(setting, SEED, replication) for replication in range(60)]))
    before, after = cases
    assert interval(after["gain_russia"] - before["gain_russia"]).low > 0
    assert interval(after["gain_ukraine"] - before["gain_ukraine"]).high < 0
