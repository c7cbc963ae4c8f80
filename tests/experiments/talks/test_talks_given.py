"""Talks under a given guarantee: what is on the table, the value of no agreement, and directional tests."""

from __future__ import annotations

import math

import numpy as np
import pytest
from scipy import integrate

import ceasefire
from agents.talks.preferences import FEATURES, GUARDED, RETURN, Preferences
from analysis.talks.answer import assumption_notes, without_given_guarantee
from environment.frameworks.framework import caveats
from environment.talks.packages import (
    EUROPE,
    RUSSIA,
    TROOPS,
    UKRAINE,
    US,
    code_of,
    is_given,
    issue_of,
    package_words,
)
from experiments.designs.study import load_study, override
from experiments.settings.scenario import resolve
from experiments.talks.earlier.added_effects import AddedEffects
from experiments.talks.engine import course, worth_of
from experiments.talks.outcomes import admitted
from experiments.talks.setting import resolve_talks
from experiments.talks.study_cases import guarantees_of
from experiments.talks.terms import ceasefire as ceasefire_of
from tests.support.talks_tables import GIVES_WAY, ONE_WAR

KM2 = 5500.0
SMALL = {
    "talks.on_the_table": "line deployment sequence",
    "worth.runs": 4,
    "talks.hypotheses": 8,
    "talks.truces": 1,
}


def options(setting, issue):
    return {each.name for each in issue_of(issue).options if setting.space.has({issue: (each.name,)}).any()}


def gains(setting, **features):
    """Return gains when every package's cease-fire brings the same, by default a peace that never ends."""
    table = np.zeros((4, setting.space.size, len(FEATURES)))
    for name, value in features.items():
        table[..., FEATURES.index(name)] = value
    return Preferences(setting.space, setting.values, table).gains(KM2)


def test_by_default_the_plan_is_given_and_troops_are_negotiated():
    setting = resolve_talks()
    assert options(setting, "guarantee") == {"multi-tier"} and options(setting, "term") == {"15"}
    assert options(setting, "deployment") == {"none", "rear", "forward"}
    assert setting.space.size == 3**6 * 2**2


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("framework", ["multi-tier", "multi-tier-europe", "collective-defence", "article-5"])
def test_with_troops_the_cease_fire_is_the_given_framework_and_without_them_it_is_not(framework):
    setting = resolve_talks(settings={"talks.given_framework": framework, "talks.given_term": 50})
    words = {"guarantee": framework, "term": "50"}
    rear, none = (code_of(words | {"deployment": where}) for where in ("rear", "none"))
    assert {rear, none} <= set(setting.space.codes.tolist()) and options(setting, "guarantee") == {framework}
    whole = resolve(framework, settings={"entry.term_days": 18262.0})
    assert ceasefire_of(setting, rear).digest() == whole.digest()
    assert any(whole.world.tiers.needs_deployment)
    assert not any(ceasefire_of(setting, none).world.tiers.needs_deployment)


@pytest.mark.parametrize(
    "settings",
    [
        {"talks.guarantee": "negotiated"},
        {"table.guarantee": "observe-only|multi-tier"},
        {"table.term": "15|50"},
        {"talks.on_the_table": "line guarantee"},
        {"talks.conditionality": "donbas"},
    ],
    ids=str,
)
def test_released_settings_about_the_guarantee_still_put_it_on_the_table(settings):
    setting = resolve_talks(settings=settings)
    assert not is_given(setting.values) and {"observe-only", "multi-tier"} <= options(setting, "guarantee")


def test_the_control_has_no_guarantee_and_no_troops():
    control = resolve_talks(
        "observe-only", settings=ONE_WAR | {"talks.given_framework": "collective-defence"}
    )
    assert options(control, "guarantee") == {"observe-only"} and options(control, "deployment") == {"none"}
    staked = resolve_talks("observe-only", settings=ONE_WAR | {"stakes.guarantee.multi-tier.russia": -5.0})
    assert np.array_equal(gains(control), gains(staked))


def test_the_comparison_with_monitoring_only_needs_no_further_simulation():
    worth = AddedEffects(resolve_talks(), lambda scenario: np.empty(0))
    assert len(worth.codes) == 39 and set(worth.without_guarantees.codes) <= set(worth.codes)


def test_partners_can_withhold_troops_and_sensors_but_not_a_given_guarantee():
    setting = resolve_talks()
    space, losses = setting.space, -np.ones((setting.space.size, 4))
    expected = ~space.has(TROOPS) & ~space.has({"monitoring": ("us-sensors",)})
    assert np.array_equal(admitted(setting, losses), expected)
    negotiated = resolve_talks(settings={"table.guarantee": "multi-tier"})
    assert not admitted(negotiated, -np.ones((negotiated.space.size, 4))).any()


@pytest.mark.parametrize(("party", "name"), [(RUSSIA, "russia"), (US, "us"), (EUROPE, "europe")])
@pytest.mark.parametrize(("guarded", "returns"), [(0.0, 0.0), (0.5, 0.0), (0.3, 0.4)])
def test_refusing_an_agreement_only_postpones_a_given_guarantee(party, name, guarded, returns):
    """A stake counts under the agreement, after a war that returns, and after the war that goes on (by quadrature)."""
    rho, years, term, stake = 0.08, 3.0, 15.0, -0.8

    def with_stake(value):
        settings = {f"stakes.guarantee.multi-tier.{name}": value, "forecast.years": years}
        setting = resolve_talks(settings=GIVES_WAY | ONE_WAR | settings | {"talks.on_the_table": "line"})
        return gains(setting, **{FEATURES[GUARDED]: guarded, FEATURES[RETURN]: returns})[:, party]

    def ending_at(t):
        return math.exp(-t / years) / years * (math.exp(-rho * t) - math.exp(-rho * (t + term)))

    postponed = integrate.quad(ending_at, 0.0, math.inf)[0]
    expected = stake * (guarded + returns * postponed - postponed)
    assert with_stake(stake) - with_stake(0.0) == pytest.approx(expected)


def test_russia_gains_more_from_the_same_package_if_it_cannot_prevent_the_guarantee():
    table = GIVES_WAY | ONE_WAR | {"talks.on_the_table": "line"}
    given = resolve_talks(settings=table)
    negotiated = resolve_talks(settings=table | {"table.guarantee": "multi-tier", "table.term": "15"})
    assert np.array_equal(given.space.codes, negotiated.space.codes)
    more = gains(given, guarded=0.5) - gains(negotiated, guarded=0.5)
    assert (more[:, RUSSIA] > 0.0).all()
    # Ceding land no longer pays for the guarantee, which was a red line of Ukraine's.
    assert more[:, UKRAINE] == pytest.approx([0.0, 0.15, 0.15])


def years_survived(reliability):
    """Return each run's years of cease-fire without and with troops, if Russia's incentive to attack is high."""
    settings = GIVES_WAY | {
        "talks.on_the_table": "deployment",
        "table.deployment": "none|rear",
        "worth.runs": 960,
        "violator": "strongly",
        "reliability": reliability,
    }
    setting = resolve_talks(settings=settings)
    worth = worth_of(setting)
    runs = [worth.simulate(worth.scenario(code)) for code in setting.space.codes.tolist()]
    return [each[0] for each in runs]


@pytest.mark.long
def test_troops_and_reliable_partners_each_lengthen_the_agreed_cease_fire():
    """Paired differences in years survived exceed two standard errors."""
    (none, rear), (_, unreliable) = years_survived(0.9), years_survived(0.0)
    for difference in (rear - none, rear - unreliable):
        assert difference.mean() > 2.0 * difference.std(ddof=1) / math.sqrt(len(difference))


@pytest.mark.slow
def test_russia_accepts_troops_only_if_its_red_lines_are_costs():
    cheap = {"red_line.no-western-forces": 0.0, "stakes.deployment.rear.ukraine": 3.0}
    cheap |= {"weight.europe.direct_war": 0.0, "weight.europe.effort": 0.0, "talks.breakdown_per_year": 0.0}
    cheap["talks.parameter_sets"] = 0  # the stakes above are chosen for fixed parameters

    def agreements(settings):
        setting = resolve_talks(settings=SMALL | cheap | settings)
        first = [course(setting, 1, k, "compiled", keep_log=False).meetings[0] for k in range(16)]
        return [package_words(int(setting.space.codes[each.agreed])) for each in first if each.agreed >= 0]

    firm, flexible = (
        agreements({"weight.russia.aims": 0.0, "stakes.line.zone.ukraine": 3.0}),
        agreements(GIVES_WAY),
    )
    assert firm and all(each["deployment"] == "none" for each in firm)
    assert any(each["deployment"] == "rear" for each in flexible)


@pytest.mark.slow
def test_the_answer_names_the_given_guarantee_and_compares_it_with_the_control():
    result = ceasefire.talks(settings=SMALL, days=200, progress=False)
    control = ceasefire.talks(settings=SMALL, days=200, progress=False, without_guarantees=True)
    own = without_given_guarantee(result.setting, result.worth, result.course)
    assert np.array_equal(own.gains, control.course.meetings[0].gains)
    said = result.to_dict()
    assert "already agreed the plan for 15 years" in said["answer"]
    assert said["acceptance_on_same_terms"]["monitors_only"] == control.summary().loc["all"].to_dict()
    assert said["acceptance_by_troops"]["troops"]["Russia"] == 0.0
    assert "rule out 89% of the packages by assumption" in result.rounds()


def test_notes_mark_assumed_refusals_and_what_article_5_lacks():
    assert assumption_notes(resolve_talks(settings=GIVES_WAY)) == []
    assert assumption_notes(resolve_talks(settings=GIVES_WAY | {"talks.guarantee": "negotiated"})) == []
    (note,) = assumption_notes(resolve_talks())
    assert f"{1 - 1 / 3 * 1 / 2 * 2 / 3:.0%} of the packages by assumption" in note
    for settings in ({"talks.given_framework": "article-5"}, {"table.guarantee": "none|article-5"}):
        assert assumption_notes(resolve_talks(settings=GIVES_WAY | settings)) == []
        of_13 = resolve_talks(settings=GIVES_WAY | settings | {"model_version": 13})
        assert assumption_notes(of_13) == caveats(["article-5"])
        study = override(load_study("commitment"), "test", settings=settings)
        assert "article-5" in guarantees_of(study)
    assert guarantees_of(load_study("commitment")) == ["multi-tier"]
