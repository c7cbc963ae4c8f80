"""Relations of the talks over random cases.

Most cases value packages by a closed form: cease-fires whose fragility is a unit exponential, as the sides assume.
"""

from __future__ import annotations

import math
import zlib
from dataclasses import replace

import numpy as np
import pytest

from agents.talks.delegations import USMediator
from agents.talks.preference_beliefs import Prior
from agents.talks.preferences import (
    DIRECT_WAR,
    FEATURES,
    GROUND,
    GUARDED,
    PEACE,
    REFUSED,
    RETURN,
    Preferences,
    drawn,
    pressure,
)
from environment.rules.draws import DAY
from environment.talks.front import WEEK, Front
from environment.talks.model import AGREED, DEADLINE
from environment.talks.packages import PRINCIPALS, Space, code_of, issue_of, package_words
from experiments.settings.scenario import resolve
from experiments.talks.course import first_talks, unfold
from experiments.talks.earlier.added_effects import AddedEffects
from experiments.talks.earlier.additive_outcomes import Extrapolation, Rates, summarise
from experiments.talks.engine import TRUCES
from experiments.talks.guarantee import RESPONDING
from experiments.talks.memory import Memory
from experiments.talks.one_package import draws_of
from experiments.talks.outcomes import admitted, course_outcomes
from experiments.talks.run_cache import simulate_runs, with_own_set
from experiments.talks.setting import Setting, resolve_talks
from experiments.talks.terms import ceasefire
from experiments.talks.worth import Times
from tests.support.talks_tables import ONE_WAR

SWITCHES = {"talks.consistent_expectations": 1, "response.by_measure": 1, "verification.updates_cases": 1}
SWITCHES |= ONE_WAR | {"worth.years": 2.0}  # for `ClosedForm`; test_whole_deal_talks.py has the other rules
GUARANTEES = ("multi-tier", "multi-tier-europe", "collective-defence", "ad-hoc")
TERMS = ("5", "15", "20", "30", "50")
SIDE_ISSUES = ("deployment", "monitoring", "army", "reconstruction", "sanctions", "binding")
CONCEDING = ("boulware", "linear", "conceder")
REACTING = ("tit-for-tat", "bayesian", "best-response")
INFORMED = {
    "talks.uncertainty": "none",
    "talks.protocol": "mediated",
    "talks.russia": "boulware",
    "talks.ukraine": "boulware",
    "talks.breakdown_per_year": 0.0,
}
"""Settings under which the mediator knows both sides' gains and strategies."""
BUSY = {"opportunities.russia_per_day": 0.02, "ladder.expanded_attack.gain": 2.5, "us.changes_per_year": 6.0}
"""Settings under which cease-fires call their tiers and often fail."""
NODES, WEIGHTS = np.polynomial.legendre.leggauss(40)


def cases(small, full):
    """Parametrize a relation over random cases: the first `small` in CI, and the rest of `full` as a long test."""
    forms = [
        pytest.param(range(small), id="small", marks=pytest.mark.slow),
        pytest.param(range(small, full), id="full", marks=pytest.mark.long),
    ]

    def decorate(relation):
        @pytest.mark.parametrize("seeds", forms)
        def test(seeds):
            failures = {}
            for seed in seeds:
                try:
                    relation(np.random.default_rng(seed))
                except AssertionError as error:
                    failures[seed] = " ".join(str(error).split())[:300]
            assert not failures, f"{len(failures)} of {len(seeds)} cases fail: {list(failures.items())[:4]}"

        return test

    return decorate


def pick(rng, options):
    return options[rng.integers(len(options))]


def random_setting(rng, changes=None):
    """Return talks about the line, the sequence and two other issues, with a random procedure."""
    is_mediated = rng.random() < 0.6
    strategies = CONCEDING if is_mediated else CONCEDING + REACTING
    settings = {
        "talks.given_framework": pick(rng, GUARANTEES),
        "talks.given_term": pick(rng, TERMS),
        "talks.on_the_table": " ".join(["line", "sequence", *rng.choice(SIDE_ISSUES, 2, replace=False)]),
        "talks.protocol": "mediated" if is_mediated else "alternating",
        "talks.russia": pick(rng, strategies),
        "talks.ukraine": pick(rng, strategies),
        "talks.red_lines": pick(rng, ("russia", "cost", "cost")),
        "talks.pressure": rng.uniform(0.0, 0.5),
        "talks.pressure_on_russia": rng.uniform(0.0, 1.0),
        "talks.pressure_from": pick(rng, ("final", "start")),
        "talks.deadline_days": rng.uniform(20.0, 120.0),
        "talks.rounds": int(rng.integers(1, 5)),
        "talks.boulware": rng.uniform(0.1, 1.0),
        "talks.hypotheses": 5,
        "weight.russia.aims": rng.uniform(0.0, 0.7),
        "forecast.donetsk_km2": pick(rng, (rng.uniform(0.0, 1000.0), rng.uniform(1000.0, 6600.0))),
    }
    return resolve_talks(settings=SWITCHES | settings | (changes or {}))


def changed(setting, changes):
    return replace(setting, values={**setting.values, **changes}, fixed=setting.fixed | set(changes))


def random_package(rng):
    words = {issue: pick(rng, issue_of(issue).options).name for issue in ("line", "sequence", *SIDE_ISSUES)}
    return words | {"guarantee": pick(rng, GUARANTEES), "term": pick(rng, TERMS)}


def frail_summary(rate, times, war_share=0.1):
    """Return the exact summary of cease-fires of which a share 1 / (1 + rate x t) lasts t years."""
    years, weights = (NODES + 1.0) * times.years / 2.0, WEIGHTS * times.years / 2.0
    lasting = np.exp(-times.discount * years) / (1.0 + rate * years)
    endings = lasting * rate / (1.0 + rate * years)
    at_peace, ended = weights @ lasting, weights @ endings
    shifted = weights @ (endings * (1.0 - 0.5 ** (years / times.half_life)))
    survival = 1.0 / (1.0 + rate * times.years)
    back, war = 1.0 - war_share, war_share
    rates = Rates(back * rate * survival, war * rate * survival, violence=0.05, ground=0.1, effort=20.0)
    peace = times.discount * at_peace
    outcomes = [0.05 * at_peace, 0.1 * at_peace, back * ended, war * ended, 20.0 * at_peace, back * shifted]
    return survival * math.exp(-times.discount * times.years), rates, np.array([*outcomes, peace, peace])


class ClosedForm(AddedEffects):
    """Package values in which each option multiplies the rate of ending, and trusted partners lower it."""

    def __init__(self, setting, rate=0.2, protection=1.0):
        super().__init__(setting, simulate=None)
        self.rate, self.protection = rate, protection

    def simulate_missing(self, *_):
        pass

    def summary(self, code, times, trust=1.0, batch=None):
        words = package_words(code)
        partners = self.protection * trust * (words.pop("guarantee") in RESPONDING)
        effects = {issue: zlib.crc32(f"{issue} {words[issue]}".encode()) / 2**32 for issue in words}
        of_partners = 1.0 + 0.3 * (effects.pop("deployment") + effects.pop("binding"))
        of_others = 0.2 * (sum(effects.values()) - len(effects) / 2.0)
        return frail_summary(self.rate * math.exp(of_others - partners * of_partners), times)


def random_values(rng, setting):
    return ClosedForm(setting, rate=rng.uniform(0.02, 0.6), protection=rng.uniform(0.0, 1.0))


def random_preferences(rng, setting, table, shift=0.0):
    values = drawn(setting.values, setting.fixed, draws_of(int(rng.integers(2**32))))
    return Preferences(setting.space, values, table, shift)


def played(worth, seed):
    talks = first_talks(worth.setting, worth, None, seed, 0)
    talks.model.run()
    return talks


def runs_of(scenario, seed, runs=4):
    return simulate_runs(scenario, seed, range(runs), calibrated=True)


# The value of a package


@cases(2, 40)
def test_peace_renewed_war_and_direct_war_share_the_whole_future(rng):
    setting = random_setting(rng, {"weight.ukraine.discount": rng.uniform(0.01, 0.5)})
    table = random_values(rng, setting).table(rng.uniform(0.0, 2.0))
    np.testing.assert_allclose(table[..., [PEACE, RETURN, DIRECT_WAR]].sum(axis=-1), 1.0, atol=1e-9)
    assert (table >= 0.0).all()
    assert (table[..., GUARDED] <= table[..., PEACE]).all()


@cases(1, 40)
def test_the_outcomes_of_a_package_do_not_depend_on_what_else_is_on_the_table(rng):
    narrow = random_values(rng, random_setting(rng))
    given = narrow.setting.values["talks.given_framework"]
    setting = resolve_talks(settings=SWITCHES | {"table.guarantee": f"none|{given}|{pick(rng, GUARANTEES)}"})
    wide = ClosedForm(setting, narrow.rate, narrow.protection)
    places = [setting.space.place(code) for code in narrow.setting.space.codes]
    np.testing.assert_allclose(wide.table()[:, places], narrow.table(), atol=1e-12)


@cases(20, 300)
def test_later_years_are_those_of_the_fragile_cease_fires_that_the_sides_assume(rng):
    times = Times(rng.uniform(0.02, 0.3), rng.uniform(1.5, 5.0), 0.5)
    guarded, alone = rng.uniform(0.01, 1.0, 2)
    term = float(pick(rng, TERMS))
    later = Extrapolation({0: frail_summary(guarded, times)}, True, term, times, is_frail=True)
    expected = later.followed_by(0, frail_summary(alone, times))
    years = np.arange(0.005, 600.0, 0.01)
    hazard = guarded * np.minimum(years, term) + alone * np.maximum(0.0, years - term)
    peace = 0.01 * times.discount * np.exp(-times.discount * years) / (1.0 + hazard)
    assert expected[PEACE] == pytest.approx(peace.sum(), abs=1e-3)
    assert expected[GUARDED] == pytest.approx(peace[years < term].sum(), abs=1e-3)


@cases(2, 100)
def test_the_number_of_simulated_years_changes_the_share_at_peace_only_through_the_last_years_rate(rng):
    """R43 continues with the mean rate of the last year, which exceeds the rate at its end."""
    rate, discount = rng.uniform(0.02, 1.0), rng.uniform(0.04, 0.2)
    quantiles = (np.arange(50_000) + 0.5) / 50_000
    lives = quantiles / (1.0 - quantiles) / rate

    def peace(years, has_final_rate):
        times = Times(discount, years, 0.5)
        runs = np.zeros((6, len(lives)))
        runs[0], runs[1] = np.minimum(lives, years), lives < years
        lasting, rates, simulated = summarise(runs, times)
        if has_final_rate:
            rates = replace(rates, back=rate / (1.0 + rate * years))
        return Extrapolation({0: (lasting, rates, simulated)}, False, 0.0, times, True).of(0, 0)[PEACE]

    assert peace(2.0, has_final_rate=True) == pytest.approx(peace(5.0, has_final_rate=True), abs=0.001)
    assert peace(2.0, has_final_rate=False) == pytest.approx(peace(5.0, has_final_rate=False), abs=0.01)


@cases(1, 40)
def test_a_longer_term_adds_peace_if_partners_help_and_nothing_if_they_do_not(rng):
    setting = random_setting(rng)
    settings = [changed(setting, {"talks.given_term": term}) for term in TERMS]
    rate, protection = rng.uniform(0.02, 0.6), rng.uniform(0.05, 1.0)
    helped = np.array([ClosedForm(each, rate, protection).table() for each in settings])
    unhelped = np.array([ClosedForm(each, rate, 0.0).table() for each in settings])
    assert (np.diff(helped[..., PEACE], axis=0) > 0.0).all()
    np.testing.assert_allclose(np.diff(unhelped[..., :GUARDED], axis=0), 0.0, atol=1e-9)


@cases(1, 40)
def test_the_cease_fire_that_is_expected_after_the_expiry_is_one_without_a_guarantee_in_force(rng):
    stance = pick(rng, ("disengaged", "conditional", "committed"))
    changes = {"reliability": rng.uniform(0.1, 1.0), "us.initial_stance": stance}
    worth = AddedEffects(resolve_talks(settings=SWITCHES | changes | pick(rng, ({}, BUSY))), None)
    words, seed = random_package(rng), int(rng.integers(1, 1000))
    expected = worth.scenario(code_of(words | {"deployment": "none", "binding": "one-sided"}), trust=0.0)
    expired = ceasefire(worth.setting, code_of(words), {"scenario.days": 730.0, "entry.term_days": 0.0})
    np.testing.assert_allclose(runs_of(expected, seed), runs_of(expired, seed), err_msg=str(words))


@cases(1, 40)
def test_trust_is_worth_as_much_as_the_same_change_of_reliability(rng):
    reliability, trust = rng.uniform(0.1, 1.0), pick(rng, (0.0, 0.5, 1.0 - 1e-12, 1.5, 2.0))
    code, seed = code_of(random_package(rng)), int(rng.integers(1, 1000))
    promised, believed = (
        AddedEffects(resolve_talks(settings=SWITCHES | BUSY | {"reliability": each}), None)
        for each in (reliability, min(1.0, reliability * round(trust, 9)))
    )
    trusted = runs_of(promised.scenario(code, trust), seed)
    np.testing.assert_allclose(trusted, runs_of(believed.scenario(code), seed), rtol=1e-6)


# Gains


@cases(2, 40)
def test_the_unit_of_area_changes_no_gain(rng):
    setting, unit = random_setting(rng), rng.uniform(0.1, 10.0)
    table = random_values(rng, setting).table()
    usual = random_preferences(rng, setting, table, shift=rng.uniform(0.0, 0.4))
    factors = {"forecast.tempo": unit, "weight.russia.ground": 1 / unit, "weight.ukraine.ground": 1 / unit}
    values = {**usual.values, **{key: usual.values[key] * factor for key, factor in factors.items()}}
    other_table = table.copy()
    other_table[..., GROUND] *= unit
    other = Preferences(setting.space, values, other_table, usual.shift)
    area = values["forecast.donetsk_km2"]
    np.testing.assert_allclose(other.gains(area * unit), usual.gains(area), atol=1e-9)


@cases(2, 40)
def test_a_cease_fire_that_cedes_nothing_and_collapses_at_once_is_worth_the_same_as_war(rng):
    setting = random_setting(rng, {"talks.red_lines": "cost", "weight.russia.aims": 0.0})
    table = np.zeros((4, setting.space.size, len(FEATURES)))
    table[..., RETURN] = 1.0
    gains = random_preferences(rng, setting, table, shift=rng.uniform(0.0, 0.4)).gains(5500.0)
    plain = setting.space.has({"line": ("current",), "sequence": ("cease-fire",), "deployment": ("none",)})
    np.testing.assert_allclose(gains[plain][:, PRINCIPALS], 0.0, atol=1e-12)


@cases(3, 40)
def test_a_delayed_agreement_values_the_land_that_is_left_on_average_when_it_takes_effect(rng):
    """The tolerance is four standard errors of the mean of 400 fronts, or about 5% of the land lost."""
    setting = random_setting(rng, {"talks.red_lines": "cost", "forecast.optimism": 0.0})
    preferences = random_preferences(rng, setting, random_values(rng, setting).table(), rng.uniform(0.0, 0.4))
    area, delay = pick(rng, (rng.uniform(0.0, 50.0), *rng.uniform(3000.0, 6600.0, 3))), 90 * DAY
    fronts = [Front(0.0, area, preferences.shift) for _ in range(400)]
    seed = int(rng.integers(2**32))
    for replication, front in enumerate(fronts):
        for start in range(0, delay, WEEK):
            front.advance(preferences.values, start, min(delay, start + WEEK), draws_of(seed, replication))
    left = np.array([front.donetsk for front in fronts])
    at_once, delayed = (
        setting.space.has({"line": ("withdrawal",), "sequence": (sequence,)}).argmax()
        for sequence in ("cease-fire", "comprehensive")
    )
    for side in PRINCIPALS:
        of_land = preferences.gains_of(side, area) - preferences.gains_of(side, 0.0)
        expected = area * of_land[delayed] / of_land[at_once] / preferences.waiting(side, 90 / 365)
        assert expected == pytest.approx(left.mean(), abs=4.0 * left.std() / 20.0 + 1e-6)


@cases(2, 40)
def test_each_hypothesis_of_the_mediator_has_the_gains_of_a_side_with_those_preferences(rng):
    setting = random_setting(rng, {"talks.red_lines": pick(rng, ("russia", "cost", "absolute"))})
    table, shift = random_values(rng, setting).table(), rng.uniform(0.0, 0.4)
    hypotheses = [random_preferences(rng, setting, table, shift) for _ in range(3)]
    prior = Prior(hypotheses)
    for area in (6000.0, rng.uniform(600.0, 2000.0), rng.uniform(20.0, 600.0), 0.0):
        for side, believed in zip(PRINCIPALS, prior.gains(area), strict=True):
            true = np.column_stack([each.gains_of(side, area) for each in hypotheses])
            is_refused = true == REFUSED
            assert (believed[is_refused] < -1000.0).all()
            np.testing.assert_allclose(believed[~is_refused], true[~is_refused], atol=1e-5)


# Bargaining


@cases(4, 200)
def test_nobody_signs_what_is_vetoed_or_worse_than_its_alternative(rng):
    setting = random_setting(rng)
    meeting = played(random_values(rng, setting), int(rng.integers(2**32))).meeting()
    if meeting.outcome == AGREED:
        is_last_text = setting.values["talks.protocol"] == "mediated" and meeting.replies[-1][0].is_final
        is_pressed = is_last_text or setting.values["talks.pressure_from"] == "start"
        assert admitted(setting, meeting.final)[meeting.agreed]
        for side in PRINCIPALS:
            alternative = -pressure(setting.values, side) if is_pressed else 0.0
            assert meeting.final[meeting.agreed, side] >= alternative


@cases(4, 60)
def test_a_mediator_who_knows_both_sides_foresees_every_reply(rng):
    setting = random_setting(rng, INFORMED)
    talks = first_talks(setting, random_values(rng, setting), None, int(rng.integers(2**32)), 0)
    (mediator,) = talks.model.agents_by_type[USMediator]
    tables = mediator.tables

    def checked_tables(turn, *arguments):
        text = tables(turn, *arguments)
        for side, principal in enumerate(talks.model.table.principals):
            for package in np.flatnonzero(turn.open & (mediator._chances(turn, side) < 0.5)):
                assert not principal.answers(turn, package), f"an unforeseen yes with {turn.left} turns left"
            for package in np.flatnonzero(turn.open & (mediator._chances(turn, side) > 0.5)):
                assert principal.answers(turn, package), f"an unforeseen no with {turn.left} turns left"
        return text

    mediator.tables = checked_tables
    talks.model.run()


@cases(4, 150)
def test_a_neutral_mediator_who_knows_both_sides_misses_no_agreement_at_the_deadline(rng):
    strategies = {side: pick(rng, CONCEDING) for side in ("talks.russia", "talks.ukraine")}
    setting = random_setting(rng, INFORMED | strategies | {"talks.mediator_interest": 0.0})
    meeting = played(random_values(rng, setting), int(rng.integers(2**32))).meeting()
    if meeting.outcome == DEADLINE:
        alternatives = [-pressure(setting.values, side) for side in PRINCIPALS]
        assert meeting.replies[-1][0].is_final
        assert not (meeting.left & (meeting.final[:, PRINCIPALS] >= alternatives).all(axis=1)).any()


@cases(1, 40)
def test_the_order_of_the_packages_changes_no_agreement(rng):
    setting, seed = random_setting(rng), int(rng.integers(2**32))
    worth = random_values(rng, setting)
    order = rng.permutation(setting.space.size)

    class Shuffled(Setting):
        space = Space(setting.space.choices[order])

    shuffled = Shuffled(setting.scenario, setting.settings, setting.values, setting.fixed)
    usual = played(worth, seed).meeting()
    other = played(ClosedForm(shuffled, worth.rate, worth.protection), seed).meeting()
    assert (other.outcome, other.ended) == (usual.outcome, usual.ended)
    assert usual.agreed == (order[other.agreed] if other.outcome == AGREED else -1)


@cases(2, 40)
def test_the_time_at_which_no_pressure_acts_changes_nothing(rng):
    setting, seed = random_setting(rng, {"talks.pressure": 0.0}), int(rng.integers(2**32))
    settings = [changed(setting, {"talks.pressure_from": time}) for time in ("final", "start")]
    final, start = (played(ClosedForm(each), seed).model.log for each in settings)
    assert final == start


@cases(4, 100)
def test_pressure_on_the_final_proposal_loses_no_agreement(rng):
    setting, seed = random_setting(rng, {"talks.pressure_from": "final"}), int(rng.integers(2**32))
    settings = [changed(setting, {"talks.pressure": threat}) for threat in (0.0, rng.uniform(0.05, 0.5))]
    free, pressed = (played(ClosedForm(each), seed).model for each in settings)
    assert pressed.outcome == AGREED or free.outcome != AGREED


# From one cease-fire to the next


@cases(1, 40)
def test_a_cease_fire_in_which_no_tier_is_due_leaves_trust_unchanged(rng):
    changes = {
        "reliability": pick(rng, (rng.uniform(0.02, 1.0), rng.uniform(0.8, 1.0))),
        "beliefs.credibility": pick(rng, (1.0, rng.uniform(0.3, 1.0))),
    }
    setting, words = resolve_talks(settings=SWITCHES | changes), random_package(rng)
    stance = pick(rng, ("disengaged", "conditional", "committed"))
    scenario = ceasefire(setting, code_of(words), {"scenario.days": 1.0, "us.initial_stance": stance})
    scenario = with_own_set(scenario, int(rng.integers(1, 1000)), 0)
    memory = Memory()
    memory.learn(scenario, TRUCES["compiled"](scenario, 1, 0, False)[1], code_of(words), DAY)
    memory.counts.clear()
    trust = AddedEffects(setting, None).trust_of(memory.code, memory.believed(), memory.began)
    assert trust == pytest.approx(1.0), (words["guarantee"], stance, changes)


@cases(1, 12)
def test_each_cease_fire_of_a_run_can_be_replayed_alone_and_the_days_add_up(rng):
    fragile = BUSY | {"talks.red_lines": "cost", "weight.russia.aims": 0.0, "forecast.years": 5.0}
    setting = random_setting(rng, fragile | {"talks.pause_days": 10.0})
    worth, seed = random_values(rng, setting), int(rng.integers(1, 1000))
    for replication in range(3):
        course = unfold(setting, worth, TRUCES["compiled"], seed, replication, keep_log=False)
        for truce in course.truces:
            alone = resolve(truce.scenario.framework.name, setting.scenario, truce.scenario.settings)
            replayed = TRUCES["compiled"](
                with_own_set(alone, seed, replication), truce.seed, replication, False
            )
            np.testing.assert_equal(replayed[1], truce.outcomes)
        outcomes = course_outcomes(setting, worth, course)
        if not (outcomes["war_ended"] or outcomes["direct_war"]):
            assert outcomes["days_at_war"] + outcomes["days_survived"] == pytest.approx(1095.0)
