"""A quantity's name means the same in `about` and in every further analysis of a sweep."""

import numpy as np
import pytest

import ceasefire
from analysis.estimation.estimate_table import MONITORING_ONLY, NotRecorded
from analysis.estimation.panel import build_panel
from analysis.estimation.quantity_names import NAMES
from analysis.estimation.vocabulary import Measure
from analysis.results.sections.effect_sections import build_sections
from ceasefire.commands.options import SECTIONS
from tests.support.fixed_runs import fixed_sweep
from tests.support.tiers import long_except

pytestmark = pytest.mark.slow
KINDS = ["survival", "incursions", "war_risk", "contribution", "major_attacks_change", "requests_met_share"]
CALM = ceasefire.quantity(
    "the share of calm runs", lambda runs: runs["violations_4"] < 2, per="run", percent=True
)


@pytest.fixture(scope="module")
def results():
    return fixed_sweep(60, nested=True)


def same(values):
    return pytest.approx([*values], rel=1e-6, abs=1e-9, nan_ok=True)


def estimates(results, quantity, baseline=""):
    return results.about(quantity, baseline).tidy()["estimate"].to_numpy()


@pytest.mark.parametrize("name", long_except([*NAMES.values()], *KINDS))
def test_every_analysis_has_the_estimates_of_about(results, name):
    try:
        Measure.of(results.table, name)
    except NotRecorded:
        with pytest.raises(ceasefire.BadInput, match="no column"):
            results.slopes(name)
        return
    outcome = results.outcome_estimates(name)
    own = np.array([outcome.measure.estimate(results.table, point).value for point in range(3)])
    if not np.isnan(own).all():
        assert [*own] == same(estimates(results, name))
    effects = own
    if not outcome.is_comparison:
        before = results.table.get(outcome.quantity.key, 0, arm=MONITORING_ONLY).value
        effects = 1 - own / (before if before > 0 else np.nan)
        assert [*results.contrasts(outcome=name)["difference"]] == same(own - before)
    for table in (
        results.effects(name),
        results.contrasts(outcome=name),
        results.front(name),
        results.precision(0.1, name),
    ):
        assert [*table["effect"]] == same(effects)
    assert [*results.differences(name)["difference"]] == same(own[[0, 0, 1]] - own[[1, 2, 2]])
    assert [*results.contrasts("pairs", name)["effect"]] == same(effects[[0, 0, 1]] - effects[[1, 2, 2]])
    if not np.isnan(effects).any():
        assert [*build_panel(outcome).effects.value] == same(effects)
        slope, _ = np.polyfit(results.study.parameters["reliability"], effects, 1)
        assert results.slopes(name)["slope"].item() == pytest.approx(slope, abs=1e-9)
    names = [each for each in SECTIONS if each not in ("survival", "hazards", "headline")]
    assert all(section.text() for section in build_sections(results, names, name))


def test_the_interval_of_an_effect_is_that_of_the_relative_change(results):
    change = results.about("incursions_change").tidy()
    effects = results.effects("incursions")
    assert [*effects["low"], *effects["high"]] == same([*-change["high"], *-change["low"]])


@pytest.mark.parametrize("name", ["survival", "incursions"])
def test_the_parts_of_an_effect_add_up_to_it(results, name):
    effects = results.effects(name)
    assert [*effects[["general", "immediate", "denial"]].sum(axis=1)] == same(effects["effect"])


@pytest.mark.parametrize(
    ("name", "sign"), [("survival", -1), ("incursions", 1), ("contribution", 1), ("major_attacks_change", -1)]
)
def test_an_improvement_is_positive_whichever_direction_is_better(results, name, sign):
    effects = results.effects(name)
    assert [*effects["improvement"]] == same(sign * effects["effect"]) and effects["improvement"].iloc[-1] > 0


def test_a_threshold_of_survival_lies_where_it_has_risen_by_the_target(results):
    rises = results.effects("survival")["improvement"]
    found = results.reach(rises[1:].mean(), "survival").iloc[0]
    assert found["value"] == pytest.approx(np.mean(results.study.parameters["reliability"][1:]))
    with pytest.raises(ceasefire.BadInput, match=r"ceasefire\.threshold"):
        results.reach(0.1, "contribution")


def test_a_users_own_quantity_is_analysed_too(results):
    assert [*results.contrasts(outcome=CALM)["difference"]] == same(estimates(results, CALM, MONITORING_ONLY))
    assert results.effects(CALM)["improvement"].isna().all()


def test_a_studys_outcome_stays_a_total_under_the_name_that_means_one(results):
    study = results.study.model_copy(update={"outcomes": ("war_risk", "violence")})
    totals = ceasefire.Results.from_runs(study, results.runs, results.without_partners)
    assert [*totals.contrasts()["difference"]] == same(
        estimates(results, "war_risk_to_horizon", MONITORING_ONLY)
    )
    assert (
        totals.effects()["outcome"][0] == "war_risk_to_horizon" and totals.primary["outcome"][0] == "war_risk"
    )
