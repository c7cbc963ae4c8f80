"""Relations that the parties' values and the talks satisfy if whole deals are valued. Gains are in war-years.

The built-in guarantees have their precomputed values. Other settings have few runs, and all of them in a long case.
"""

import math
from functools import cache

import numpy as np
import pytest

import ceasefire
from agents.talks.preference_beliefs import Prior
from agents.talks.preferences import DIRECT_WAR, GUARDED, PEACE, RETURN, SHIFTED, Preferences, if_kept
from analysis.estimation.arms import Arm
from analysis.estimation.talks_quantities import TALKS_QUANTITIES
from environment.talks.packages import RUSSIA, UKRAINE, US, Space
from environment.talks.parameters import FINAL_SHARE, GOOD_FAITH
from experiments.talks import engine
from experiments.talks.setting import resolve_talks
from tests.support.whole_deals import (
    ALONE,
    FLEXIBLE,
    GUARANTEES,
    NO_TROOPS,
    PLAIN,
    PLAN,
    USUAL,
    each_draw,
    first_meeting,
    likeliest,
    place,
    table_of,
    talks,
)

pytestmark = pytest.mark.slow

AREA, NEGOTIATIONS = 4700.0, 30
FEW = {"worth.runs": 4} | NO_TROOPS
SIZES = [FEW, pytest.param(NO_TROOPS, marks=pytest.mark.long)]
EMPTY = {"reliability": 0.0}


def gains(framework=PLAN, settings=None):
    return likeliest(framework, settings).gains(AREA)[:, :2]


def usual_gains_of_ukraine(settings=None, changes=None):
    usual = place(talks(PLAN, settings), USUAL)
    return np.array([each.gains_of(UKRAINE, AREA)[usual] for each in each_draw(PLAN, settings, changes)])


def signable(framework, changes=None):
    """Return the share of 100 drawn stakes under which some package suits both sides."""
    draws = each_draw(framework, None, changes, count=100)
    return np.mean([np.minimum(each.gains_of(0, AREA), each.gains_of(1, AREA)).max() >= 0 for each in draws])


def without_partners_terms(settings=None):
    return talks(PLAN, settings).space.has({"deployment": ("none",), "binding": ("one-sided",)})


def gains_if(setting, values, package, outcomes):
    """Return both sides' gains from one package if its cease-fire had these outcomes."""
    table = np.tile([outcomes, table_of(ALONE)[0, -1]], (4, 1, 1))
    return Preferences(Space(setting.space.choices[[package]]), values, table).gains(AREA)[0, :2]


@cache
def meetings(pressure=None):
    setting = talks(PLAN, {"talks.pressure": pressure} if pressure else {})
    return [first_meeting(setting, replication) for replication in range(NEGOTIATIONS)]


def deals():
    signed = [(values, meeting) for values, meeting in meetings() if meeting.agreed >= 0]
    assert len(signed) >= 8
    return signed


def test_article_5_and_collective_defence_give_the_same_gains():
    assert np.array_equal(gains("article-5"), gains("collective-defence"))


def test_a_renamed_copy_of_the_plan_gives_the_same_gains():
    setting = talks(ceasefire.Framework.load(PLAN).replace(name="ours", title="Ours"))
    own = Preferences(setting.space, setting.values, engine.worth_of(setting).table())
    assert np.array_equal(own.gains(AREA)[:, :2], gains())


@pytest.mark.parametrize("size", SIZES)
def test_an_empty_promise_has_the_outcomes_of_ukraine_alone(size):
    """They are not quite equal, since binding Ukraine slightly changes one or two runs in a thousand."""
    empty = table_of(PLAN, EMPTY | size)[0, :-1][without_partners_terms(size)]
    assert empty[:, :GUARDED] == pytest.approx(table_of(ALONE, size)[0, :-1, :GUARDED], rel=1e-3)


@pytest.mark.parametrize("size", SIZES)
def test_an_empty_promise_leaves_the_room_for_a_deal_of_ukraine_alone(size):
    rooms = []
    for guarantee, settings in ((PLAN, EMPTY | size), (ALONE, size)):
        table = table_of(guarantee, settings).copy()
        table[:, -1] = table_of()[:, -1]  # a few unsigned runs would decide which package is best
        rooms.append(likeliest(guarantee, settings, table).gains(AREA)[:, :2].min(axis=1).max())
    assert rooms[0] == pytest.approx(rooms[1], abs=0.01)


@pytest.mark.parametrize("size", SIZES)
def test_an_empty_promise_equals_none_apart_from_the_direct_stakes_in_it(size):
    free, same = {"stakes.guarantee.multi-tier.russia": 0.0}, without_partners_terms(size)
    for empty, alone in zip(each_draw(PLAN, EMPTY | size, free), each_draw(ALONE, size), strict=True):
        assert empty.gains(AREA)[same, :2] == pytest.approx(alone.gains(AREA)[:, :2], abs=1e-5)


@pytest.mark.parametrize("guarantee", GUARANTEES)
def test_outcomes_are_possible(guarantee):
    table = table_of(guarantee)[0]
    assert table.min() >= 0
    assert table[:, [RETURN, DIRECT_WAR, PEACE]].sum(axis=1) == pytest.approx(1.0)
    assert (table[:, SHIFTED] <= table[:, RETURN]).all()
    longest = 1.0 if guarantee == ALONE else -math.expm1(-0.08 * 15)
    assert (table[:-1, GUARDED] <= np.minimum(table[:-1, PEACE], longest)).all()


def test_only_a_guarantee_with_force_risks_direct_war():
    risks = [table_of(guarantee)[..., DIRECT_WAR].max() > 0 for guarantee in GUARANTEES]
    assert risks == [False, False, True, True]


def test_a_cease_fire_without_terms_that_ends_at_once_gains_nothing():
    setting = talks(PLAN, FLEXIBLE)
    found = gains_if(setting, setting.values, place(setting, PLAIN), [0, 0, 1, 0, 0, 0, 0, 0])
    assert found == pytest.approx(0.0, abs=1e-9)


def test_a_perfect_peace_without_terms_gains_the_cost_of_all_wars_without_a_deal():
    setting = talks(ALONE, FLEXIBLE)
    found = gains_if(setting, setting.values, place(setting, PLAIN), [0, 0, 0, 0, 0, 0, 1, 1])
    assert found == pytest.approx(
        [-likeliest(ALONE, FLEXIBLE)._no_agreement(side) for side in (RUSSIA, UKRAINE)]
    )


def test_on_the_same_terms_ukraine_never_prefers_being_alone_to_the_plan():
    assert (gains(PLAN)[without_partners_terms(), UKRAINE] >= gains(ALONE)[:, UKRAINE]).all()


@pytest.mark.parametrize(
    ("size", "reliabilities"),
    [(FEW, (0.0, 1.0)), pytest.param(NO_TROOPS, (0.0, 0.2, 0.6, 1.0), marks=pytest.mark.long)],
)
def test_more_reliable_partners_raise_the_gain_of_ukraine_under_all_stakes(size, reliabilities):
    cases = [{"reliability": each} | size for each in reliabilities]
    at_likeliest = [gains(PLAN, case)[place(talks(PLAN, case), USUAL), UKRAINE] for case in cases]
    assert (np.diff(at_likeliest) > 0).all()
    assert (np.diff([usual_gains_of_ukraine(case) for case in cases], axis=0) >= 0).all()


def test_no_side_signs_what_is_worse_than_war_by_more_than_the_pressure_on_it():
    least = np.min([meeting.final[meeting.agreed, :2] for _, meeting in deals()], axis=0)
    assert least[RUSSIA] >= -0.025 and least[UKRAINE] >= -0.1


def test_every_deal_that_lasts_or_moves_land_had_a_cease_fire():
    setting = talks(PLAN, FLEXIBLE | {"forecast.years": 0.6, "weight.russia.ground": 0.1})
    worth = engine.worth_of(setting)
    courses = (
        engine.course(setting, 1, replication, "compiled", False) for replication in range(NEGOTIATIONS)
    )
    rows = [engine.course_outcomes(setting, worth, course) for course in courses]
    arm = Arm({key: np.array([row[key] for row in rows]) for key in rows[0]})
    is_void = (arm.column("agreed") > 0) & (arm.column("truces") == 0)
    assert is_void.any()
    for quantity in ("lasting_agreement", "leaves_donetsk", "cedes_donetsk"):
        assert not TALKS_QUANTITIES[quantity].amount(arm)[is_void].any(), quantity


def test_pressure_on_the_final_proposal_loses_no_deal():
    for (_, usual), (_, pressed) in zip(meetings(), meetings(0.4), strict=True):
        assert pressed.agreed >= 0 or usual.agreed < 0


@pytest.mark.parametrize("guarantee", [ALONE, PLAN])
def test_a_larger_shift_of_power_leaves_a_signable_package_less_often(guarantee):
    assert (np.diff([signable(guarantee, {"forecast.shift": shift}) for shift in (0.0, 0.25, 0.6)]) < 0).all()


def test_the_plan_leaves_a_signable_package_at_least_as_often_as_ukraine_alone():
    assert signable(PLAN) >= signable(ALONE) > 0


@pytest.mark.parametrize("shift", [0.0, 0.15, 0.7])
def test_r41_a_deal_like_an_unsigned_end_is_worth_the_war_that_it_spares(shift):
    plain, table = place(talks(ALONE, FLEXIBLE), PLAIN), table_of(ALONE, FLEXIBLE).copy()
    # The regression and the unsigned runs estimate the same cease-fire, each with an error of about 0.012.
    assert table[0, plain, PEACE] == pytest.approx(table[0, -1, PEACE], abs=0.04)
    table[:, plain] = table[:, -1]
    for each in each_draw(ALONE, FLEXIBLE, {"weight.us.deal": 0.0}, table=table, shift=shift):
        for party in range(4):
            gain = each.gains_of(party, AREA)[plain]
            peace = gain + each._no_agreement(party)  # which now comes at once, and not after the war
            sooner = (1.0 - each._reaches_unsigned(party)) * peace
            assert gain == pytest.approx(sooner - each._war_value(party, shift), abs=1e-9)


def test_r41_the_value_of_no_deal_is_that_of_simulating_war_and_unsigned_peace_in_turn():
    """With 100,000 paths, this detects an error of 1.5%."""
    hazard, violence, discount, final_share, paths = 0.3, 0.03, 0.08, 0.2, 100_000
    fading, years = math.log(2.0) * 365.0 / 180.0, 1.0 / (discount + hazard)
    shifted = hazard * (years - 1.0 / (discount + hazard + fading))
    setting, table = talks(ALONE), table_of(ALONE).copy()
    table[:, -1] = [violence * years, 0, hazard * years, 0, 0, shifted, discount * years, 0]
    closed_form = Preferences(setting.space, {**setting.values, FINAL_SHARE: final_share}, table, 0.1)
    cost = 1.0 + setting.values["weight.ukraine.ground"] * closed_form._tempo(UKRAINE, 0.0) * 0.365

    rng, total, weight, shift = np.random.default_rng(1), np.zeros(paths), np.ones(paths), np.full(paths, 0.1)
    for _ in range(25):
        war, pause = rng.exponential(2.0, paths), rng.exponential(1.0 / hazard, paths)
        total += weight * (1.0 + shift) * cost * np.expm1(-discount * war) / discount
        weight *= np.exp(-discount * war) * (rng.random(paths) >= final_share)
        total += weight * violence * np.expm1(-discount * pause) / discount
        weight *= np.exp(-discount * pause)
        shift += (0.25 - shift) * -np.expm1(-fading * pause)
    error = total.std() / math.sqrt(paths)
    assert closed_form._no_agreement(UKRAINE) == pytest.approx(total.mean(), abs=3 * error)


def test_without_the_two_rules_the_same_outcomes_give_the_gains_of_model_version_15():
    earlier = resolve_talks(settings={"model_version": 15})
    outcomes = engine.worth_of(earlier).table()
    setting = talks(PLAN, {FINAL_SHARE: 1.0, GOOD_FAITH: 0})
    found = Preferences(setting.space, setting.values, outcomes).gains(AREA)
    assert found[place(setting, USUAL), :2] == pytest.approx([0.117, -0.013], abs=5e-4)
    assert np.array_equal(found, Preferences(earlier.space, earlier.values, outcomes).gains(AREA))


def test_nobody_signs_what_it_would_refuse_if_the_peace_were_kept():
    setting = talks()
    for values, meeting in deals():
        expected = table_of()[0, meeting.agreed]
        as_kept, as_expected = (
            gains_if(setting, values, meeting.agreed, x) for x in (if_kept(expected), expected)
        )
        assert (as_kept >= as_expected - 1e-9).all()


def test_a_longer_expected_war_never_lowers_the_gain_of_ukraine():
    found = [usual_gains_of_ukraine(changes={"forecast.years": years}) for years in (0.75, 2.0, 5.0)]
    assert (np.diff(found, axis=0) >= 0).all()


def test_a_larger_final_share_lowers_the_gain_of_ukraine():
    found = [usual_gains_of_ukraine(changes={FINAL_SHARE: share}) for share in (0.0, 0.25, 0.5, 1.0)]
    assert (np.diff(found, axis=0) < 0).all()


def test_only_russia_needs_the_cap_because_no_other_party_gains_from_a_breakdown():
    kept = table_of(PLAN, FLEXIBLE).copy()
    kept[:, :-1] = if_kept(kept[:, :-1])
    for usual, other in zip(each_draw(PLAN, FLEXIBLE), each_draw(PLAN, FLEXIBLE, table=kept), strict=True):
        assert (other.gains(AREA)[:, UKRAINE:] >= usual.gains(AREA)[:, UKRAINE:]).all()


@pytest.mark.parametrize("size", SIZES)
def test_bad_faith_lowers_the_gain_of_ukraine_and_changes_neither_that_of_russia_nor_no_deal(size):
    narrow = FLEXIBLE | size | {"talks.on_the_table": "line"}
    sincere, doubted = likeliest(PLAN, narrow), likeliest(PLAN, narrow | {"bad_faith": 0.35})
    change = doubted.gains(AREA) - sincere.gains(AREA)
    assert all(sincere._no_agreement(party) == doubted._no_agreement(party) for party in range(4))
    assert not change[:, RUSSIA].any()
    assert (change[:, [UKRAINE, US]] < 0).all()


def test_each_hypothesis_of_the_mediator_has_the_gains_of_a_side_with_those_preferences():
    hypotheses = list(each_draw(PLAN, FLEXIBLE, count=5))
    believed = Prior(hypotheses).gains(AREA)
    for side in (RUSSIA, UKRAINE):
        assert np.abs(believed[side].T - [each.gains_of(side, AREA) for each in hypotheses]).max() < 1e-4
