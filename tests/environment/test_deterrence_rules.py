"""Test qualitative properties of deterrence: exposure, reliability, fear of direct war and the value of peace."""

from __future__ import annotations

import math
from typing import Any

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agents.reasoning.decision_rules import decision_rules
from agents.reasoning.decision_tables import tabulate
from agents.reasoning.reliability import tier_probabilities
from environment.data import tables
from environment.engine.compiled_scenario import RUSSIA, World
from environment.errors import BadInput
from environment.parameters import NO_TIER, check, patched, schema
from environment.rules.incidents import credence, exposure
from environment.rules.slow import consolidated, readiness_after_day, wearing
from environment.rules.tiers import war_probability
from experiments.compiled import simulate_many
from experiments.settings.scenario import Scenario, resolve

STATES = tables.states()
UK = next(i for i, s in enumerate(STATES) if s.iso3 == "GBR")
USA = next(i for i, s in enumerate(STATES) if s.group == "usa")
UKRAINE = next(i for i, s in enumerate(STATES) if s.group == "ukraine")


def world(framework: str = "multi-tier", **changes: Any) -> World:
    return scenario(framework, **changes).world


def scenario(framework: str = "multi-tier", **changes: Any) -> Scenario:
    return resolve(framework, settings={key.replace("__", "."): value for key, value in changes.items()})


@pytest.mark.slow
@settings(max_examples=30, deadline=None)
@given(st.lists(st.floats(0, 100), min_size=5, max_size=5), st.floats(1, 20), st.floats(0, 2))
def test_exposure_cost_never_falls_with_severity(costs, attention, coverage):
    levels = ("harassing_fire", "sustained_shelling", "deep_strike", "local_incursion", "expanded_attack")
    changes = {f"ladder.{level}.exposure": cost for level, cost in zip(levels, costs, strict=True)}
    known = resolve("none", settings=changes).world.known
    paid = [exposure(cost, credence(0.5, coverage), attention) for cost in known]
    assert paid == sorted(paid) and paid[0] == 0.0


def test_credence_is_one_half_without_monitors_and_rises_with_coverage():
    assert set(world("none").credence) == {0.5}
    assert credence(0.5, 1.0) == credence(0.5, 1.7) == 1.0
    assert credence(0.2, 0.5) == pytest.approx(0.6)
    watched, more = (
        world("observe-only", framework__monitoring__coverage_multiplier=x).credence for x in (0.5, 1.5)
    )
    assert all(0.5 < a < b for a, b in zip(watched, more, strict=True))


def test_only_ground_operations_reduce_readiness():
    severity = world().level["severity"]
    worn = [readiness_after_day(0.6, 90.0, 0.05, wearing(level, severity[level])) for level in range(6)]
    assert worn[0] == worn[1] == worn[2] == worn[3] > worn[4] > worn[5]


def test_peace_is_worth_more_the_longer_it_lasts():
    assert consolidated(0.3, 90.0, 0.0) == pytest.approx(0.3)
    assert consolidated(0.3, 90.0, 90.0) == pytest.approx(0.65)
    assert consolidated(0.3, 90.0, 1e5) == pytest.approx(1.0)
    assert consolidated(1.0, 90.0, 10.0) == 1.0


@pytest.mark.slow
def test_russia_attacks_less_if_peace_has_its_full_value_from_the_start():
    motivated = {"ladder__expanded_attack__loss": 2.0, "scenario__days": 60.0}
    young, old = (
        np.sum(many("none", 400, payoff__peace_at_start=x, **motivated)["violations_5"]) for x in (0.0, 1.0)
    )
    assert young > 1.1 * old > 0


def test_reliability_belongs_to_the_responder_whatever_the_tier():
    for framework in ("multi-tier", "article-5", "two-sided"):
        known = world(framework)
        for tier in known.reliability[: known.tiers.size]:
            assert (tier[UKRAINE], tier[UK], tier[USA]) == (0.95, 0.41, 0.41)


def test_a_specific_reliability_setting_overrides_the_general_one():
    for asked in ({"reliability": 0.3, "reliability.usa": 0.9}, {"reliability.usa": 0.9, "reliability": 0.3}):
        tier = resolve(settings=asked).world.reliability[2]
        assert (tier[UKRAINE], tier[UK], tier[USA]) == (0.95, 0.3, 0.9)
    both = resolve(settings={"reliability.tier_2": 0.7, "reliability.coalition": 0.2}).world.reliability
    assert set(both[1]) == {0.7} and both[2][UK] == 0.2 and both[2][USA] == 0.41
    later = patched(resolve(settings={"reliability.tier_2": 0.7}).values, {"reliability": 0.4})
    assert later["reliability.tier_2"] == NO_TIER


def test_tier_reliability_is_a_probability_or_unset():
    assert check("reliability.tier_2", "-1") == NO_TIER
    with pytest.raises(BadInput, match=r"from 0 to 1 .*, or -1: not set"):
        check("reliability.tier_2", -0.5)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("framework", ["multi-tier", "article-5"])
def test_the_initial_us_stance_changes_the_delivery_probability(framework):
    odds = [
        tier_probabilities(world(framework, us__initial_stance=stance)).full[-1]
        for stance in ("disengaged", "conditional", "committed")
    ]
    assert odds[0] < 0.5 * odds[1] < odds[1] < 0.9 * odds[2]


def test_without_the_united_states_partners_are_less_willing():
    alone = {"framework__tier_2__called": ["GBR"], "response__without_us": 1.0, "cohesion__will": 0.0,
             "cohesion__exposure": 0.0, "response__preagreed_mean_hours": 0.0,
             "beliefs__force_that_counts": 0.05}  # fmt: skip
    backed, left = (
        tier_probabilities(world(framework__us__participates=x, **alone)).full[1] for x in (True, False)
    )
    p = world().p
    shift = p.response_backing * p.us_conditional_backing
    assert backed == pytest.approx(0.41)
    assert left == pytest.approx(1 / (1 + math.exp(shift) * 0.59 / 0.41))


def test_reassurance_forces_engage_only_major_attacks_but_strikes_engage_every_level():
    weight = world().tiers.war_weight[RUSSIA]
    assert not weight[1, :5].any() and weight[1, 5] > 0.0  # reassurance forces
    assert weight[2, 1:].min() == weight[2, 5] == 1.0  # coordinated strikes
    closer = world(measures__reassurance_force_land__engages=3).tiers.war_weight[RUSSIA]
    assert closer[1].tolist() == [0.0, 0.0, 0.0, 0.2, 0.2, 0.2]


@pytest.mark.parametrize("field", ["denial", "punishment", "war_weight"])
def test_one_factor_multiplies_all_measures_and_a_key_sets_one(field):
    plain, more = (getattr(world(**{f"measures__{field}": x}).tiers, field) for x in (1.0, 3.0))
    assert plain.any() and np.allclose(more, 3.0 * plain)
    key = f"measures.coordinated_strikes.{field}"
    before = float(schema()[key].value)  # type: ignore[arg-type]
    one = getattr(resolve(settings={key: before + 0.5}).world.tiers, field)
    changed = np.argwhere(~np.isclose(one, plain))
    assert len(changed) and set(changed[:, 1]) == {2} and np.allclose((one - plain)[one != plain], 0.5)


ALL_FIGHT = {"response__fights": 1.0, "response__fights_no_troops": 1.0, "response__fights_usa": 1.0}
"""Every state that responds sends combat forces, so a greater risk of war cannot turn them into support."""


def risks(**settings: Any) -> Any:
    found = world(**settings)
    table = tabulate(found, RUSSIA, decision_rules()["rational"], tier_probabilities(found))
    return table, found


def test_the_violator_expects_the_simulated_risk_of_war():
    """This is the table of the earlier rule. ``tests/relations/test_foresight.py`` checks the forecasts."""
    table, found = risks(**ALL_FIGHT, response__by_measure=0)
    strength = tier_probabilities(found).strength[2]
    assert 0.4 < strength < 1.0
    drawn = war_probability(found.p.war_per_exchange, 1.0, strength, 1.0)
    assert table.risk[2, 5] == pytest.approx(drawn)
    assert table.plan["war"][0] == found.p.payoff_direct_war == -400.0


def test_the_violator_fears_war_only_from_the_part_of_a_force_that_fights():
    sure = ALL_FIGHT | {"response__war_fear": 0.0, "response__severity": 0.0}
    everyone, half, nobody = (
        risks(**sure | {"response__fights_usa": x})[0].risk[2, 5] for x in (1.0, 0.5, 0.0)
    )
    assert half == pytest.approx(everyone / 2) and everyone > nobody == 0.0


MOTIVATED = {"ladder__expanded_attack__loss": 1.2, "choice__precision_russia": 1.0, "reliability": 0.8,
             "framework__deployment__half_life_days": 0.0}  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "less", "more"),
    [
        ("war__per_exchange", 0.0, 0.15),
        ("payoff__direct_war", 0.0, -1500.0),
        ("measures__war_weight", 0.0, 3.0),
    ],
)
def test_a_likelier_or_costlier_direct_war_deters_attacks(key, less, more):
    calm = {"war__per_exchange": 0.05} if key != "war__per_exchange" else {}
    attacks = [
        np.sum(many("multi-tier", 150, **MOTIVATED | ALL_FIGHT | calm, **{key: x})["violations_5"])
        for x in (less, more)
    ]
    assert attacks[0] > 1.2 * attacks[1]


def many(framework: str, runs: int, **settings: Any) -> dict[str, Any]:
    return {
        k: np.asarray(v) for k, v in simulate_many(scenario(framework, **settings), 3, range(runs)).items()
    }


def test_line_length_scales_recorded_fire_but_not_violence():
    short, long = (many("observe-only", 10, line__length_km=x, scenario__days=60.0) for x in (420.0, 1400.0))
    assert long["recorded_per_day"] == pytest.approx(short["recorded_per_day"] * 1400 / 420, rel=0.001)
    assert (long["violence"] == short["violence"]).all() and (
        long["violations_1"] == short["violations_1"]
    ).all()


def test_opportunities_scale_with_line_length_by_the_configured_exponent():
    rates = [
        world(line__length_km=700.0, line__openings=x).p.opportunities_russia_per_day for x in (0.0, 0.5, 1.0)
    ]
    assert rates == pytest.approx([rates[0], rates[0] * math.sqrt(0.5), rates[0] * 0.5])


def test_truce_restraint_also_reduces_ordered_low_level_fire():
    terms = {
        "truce__restraint_half_life_days": 1e5,
        "truce__recommitments_per_year": 0.0,
        "scenario__days": 90.0,
    }
    free, held, bound = (many("none", 30, truce__restraint=x, **terms) for x in (0.0, 0.5, 1.0))
    small = [
        float(np.sum(r["violations_1"] + r["violations_2"] - r["violations_unauthorised"]))
        for r in (free, held)
    ]
    assert 0.3 < small[1] / small[0] < 0.7
    assert bound["violations_2"].sum() == 0


@pytest.mark.slow
def test_a_tier_that_could_be_called_only_after_the_collapse_does_not_deter_an_attack():
    nothing_else = {f"ladder__{level}__loss": 100.0 for level in
                    ("harassing_fire", "sustained_shelling", "deep_strike", "local_incursion")}  # fmt: skip
    calm = {"choice__precision_russia": 3.0, "background__russia_per_day": 0.0, "false_alarm__per_year": 0.0,
            "background__ukraine_per_day": 0.0, "opportunities__ukraine_per_day": 0.0, "scenario__days": 29.0,
            "ladder__expanded_attack__loss": 0.5, "endings__collapse_hours": 120.0,
            "framework__tier_3__deadline_hours": 192.0, "reply__harm": 0.0,
            "reply__relief": 0.0, "reply__standing": 99.0,
            "framework__case__quiet_hours": 1.0, "payoff__peace_ends": 0.0}  # fmt: skip

    def attacks(opens: float, reliability: float) -> list[float]:
        hours = {"framework__tier_3__opens_hours": opens, "framework__tier_3__expected_hours": opens + 24.0}
        found = many("multi-tier", 400, reliability__tier_3=reliability, **nothing_else, **calm, **hours)
        return found["violations_5"].tolist()  # type: ignore[no-any-return]

    assert attacks(144.0, 1.0) == attacks(144.0, 0.0) and sum(attacks(144.0, 0.0)) > 20
    assert sum(attacks(72.0, 1.0)) < sum(attacks(72.0, 0.0))
