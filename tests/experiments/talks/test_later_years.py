"""Test that the talks value the years after the simulated ones as the model runs them (R43)."""

import math

import numpy as np
import pytest
from scipy import integrate

from agents.talks.preferences import DIRECT_WAR, PEACE, RETURN, Preferences
from environment.talks.packages import CONSISTENT, GIVEN_ISSUES, UKRAINE, code_of, issues
from experiments.talks import engine
from experiments.talks.earlier.added_effects import AddedEffects
from experiments.talks.earlier.additive_outcomes import Extrapolation, Rates, summarise
from experiments.talks.run_cache import simulate_runs
from experiments.talks.setting import resolve_talks
from experiments.talks.terms import ceasefire
from experiments.talks.worth import Times
from tests.support.package_values import ADDED_EFFECTS, precomputed_values
from tests.support.tiers import long_except

ON = ADDED_EFFECTS | {CONSISTENT: 1}
PLAN = {"guarantee": "multi-tier", "term": "15"}
YEARS, TOLERANCE = 25, 0.03
CEASEFIRES = {
    "monitoring only": ("guarantee=observe-only", 0.41),
    "the usual deal": (
        "guarantee=multi-tier term=15 line=zone monitoring=joint sanctions=phased sequence=comprehensive",
        0.41,
    ),
    "troops on the line": ("guarantee=multi-tier term=30 deployment=forward", 0.41),
    "a short, strong guarantee": ("guarantee=collective-defence term=5 deployment=rear army=600", 0.75),
    "first draw": (
        "guarantee=multi-tier term=20 line=withdrawal deployment=rear monitoring=joint army=uncapped",
        0.6,
    ),
    "second draw": (
        "guarantee=multi-tier-europe term=20 line=withdrawal monitoring=us-sensors army=600 reconstruction=assets "
        "sequence=comprehensive",
        0.6,
    ),
}
"""Packages with their reliability. The last two were drawn at random after the formula was fixed."""


def setting_of(words, settings):
    """Return talks in which a package's guarantee is given, and only its options and the first ones are open."""
    given = {key: words[issue] for issue, key in GIVEN_ISSUES.items() if issue in words}
    table = {
        f"table.{issue.name}": f"{issue.options[0].name}|{words.get(issue.name, issue.options[0].name)}"
        for issue in issues()
        if issue.name not in GIVEN_ISSUES
    }
    return resolve_talks(settings=ADDED_EFFECTS | given | table | settings)


def summary_of(lasting, back, war=0.0):
    return lasting, Rates(back, war, 0.0, 0.0, 0.0), np.zeros(8)


def discounted(survival, discount, start=0.0, end=math.inf):
    return integrate.quad(lambda years: discount * math.exp(-discount * years) * survival(years), start, end)[
        0
    ]


@pytest.mark.parametrize("discount", [0.01, 0.08, 0.5])
@pytest.mark.parametrize(("back", "war"), [(0.01, 0.0), (0.1, 0.04), (2.0, 0.01)])
def test_survival_in_later_years_is_that_of_exponential_frailty(discount, back, war):
    times = Times(discount, 2.0, 0.5)
    outcomes = Extrapolation({0: summary_of(1.0, back, war)}, False, 0.0, times, is_frail=True).of(0, 0)
    peace = discounted(lambda years: 1.0 / (1.0 + (back + war) * years), discount)
    assert outcomes[PEACE] == pytest.approx(peace, abs=1e-3)
    assert outcomes[RETURN] == pytest.approx((1.0 - peace) * back / (back + war), abs=1e-3)
    assert outcomes[DIRECT_WAR] == pytest.approx((1.0 - peace) * war / (back + war), abs=1e-3)


@pytest.mark.parametrize("case", range(5))
def test_an_expiry_is_valued_exactly_if_one_fragility_scales_the_rates_with_and_without_partners(case):
    rng = np.random.default_rng(case)
    guarded, alone = np.sort(rng.uniform(0.02, 1.0, 2))
    term, times = rng.uniform(3.0, 20.0), Times(0.08, 2.0, 0.5)

    def summary(rate):
        survivors = 1.0 / (1.0 + rate * times.years)
        return summary_of(survivors * math.exp(-times.discount * times.years), rate * survivors)

    def survival(years):
        return 1.0 / (1.0 + guarded * min(years, term) + alone * max(years - term, 0.0))

    summaries = {0: summary(guarded), 1: summary(alone)}
    outcomes = Extrapolation(summaries, True, term, times, is_frail=True).of(0, 1)
    peace = discounted(survival, 0.08, times.years, term) + discounted(survival, 0.08, term)
    assert outcomes[PEACE] == pytest.approx(peace, abs=1e-3)


@pytest.mark.parametrize("ending_with_partners", [0, 1])
def test_values_are_finite_if_no_cease_fire_lasts_without_partners(ending_with_partners):
    times = Times(0.08, 2.0, 0.5)
    guarded = np.array([[2.0 - ending_with_partners], [ending_with_partners], [0.1], [0.0], [0.0], [0.0]])
    alone = np.array([[0.5], [1.0], [0.1], [0.0], [0.0], [0.0]])
    summaries = {0: summarise(guarded, times), 1: summarise(alone, times)}
    outcomes = Extrapolation(summaries, True, 5.0, times, is_frail=True).of(0, 1)
    assert outcomes[PEACE] + outcomes[RETURN] == pytest.approx(1.0)


def shares_at_peace(name, runs):
    """Return the valued share of the future at peace, and the least and most that 25 simulated years allow."""
    package, reliability = CEASEFIRES[name]
    words = dict(pair.split("=") for pair in package.split())
    setting = setting_of(words, ON | {"reliability": reliability, "worth.runs": runs})
    code, discount = code_of(words), setting.values["weight.ukraine.discount"]
    valued = engine.worth_of(setting).table()[UKRAINE, setting.space.place(code), PEACE]
    scenario = ceasefire(setting, code, {"scenario.days": 365.0 * YEARS})
    lived, ending, *_ = simulate_runs(scenario, setting.values["worth.seed"], range(runs), calibrated=True)
    least = -np.expm1(-discount * lived).mean()
    most = least + (ending == 0).mean() * math.exp(-discount * YEARS)  # if the survivors last for ever
    return valued, least, most


@pytest.mark.slow
@pytest.mark.parametrize("name", long_except(CEASEFIRES, "monitoring only"))
def test_the_share_of_the_future_at_peace_is_that_of_25_simulated_years(name):
    """Constant rates miss the first four cease-fires by 0.037 to 0.088."""
    valued, least, most = shares_at_peace(name, runs=500)
    assert least - TOLERANCE <= valued <= most + TOLERANCE


@pytest.mark.slow
@pytest.mark.parametrize("term", ["15", "50"])
def test_the_term_is_worth_nothing_to_ukraine_if_the_partners_never_act(term):
    """Troops on the line are left out: they fight when they are attacked, whatever the reliability."""
    short, long = (
        precomputed_values(ON | {"reliability": 0.0, "talks.given_term": each}) for each in ("5", term)
    )
    outcomes, gains = [], []
    for worth in (short, long):
        space, table = worth.setting.space, worth.table()
        outcomes.append(table[:, ~space.has({"deployment": ("forward",)}), : PEACE + 1])
        without_stakes = space.has({"deployment": ("none",), "binding": ("one-sided",)})
        gains.append(
            Preferences(space, worth.setting.values, table).gains_of(UKRAINE, 5500.0)[without_stakes]
        )
    assert np.allclose(*outcomes, rtol=0.0, atol=1e-9)
    assert np.allclose(*gains, rtol=0.0, atol=1e-9)


@pytest.mark.slow
@pytest.mark.parametrize("guarantee", ["multi-tier", "collective-defence", "article-5", "ad-hoc"])
def test_a_trust_of_zero_gives_the_runs_of_a_guarantee_that_is_not_in_force(guarantee):
    setting = resolve_talks(settings=ON)
    code = code_of({"guarantee": guarantee})
    distrusted = AddedEffects(setting, None).scenario(code, trust=0.0)
    expired = ceasefire(setting, code, {"scenario.days": 730.0, "entry.term_days": 0.0})
    lived, other_lived = (
        simulate_runs(each, 5, range(16), calibrated=True)[0] for each in (distrusted, expired)
    )
    assert np.array_equal(lived, other_lived)


@pytest.mark.parametrize(("partners_only", "reliabilities"), [(1, {0.0, 0.41}), (0, {0.41})])
def test_ukraines_action_outlasts_the_guarantee_only_if_it_does_in_the_cease_fire(
    partners_only, reliabilities
):
    setting = setting_of(PLAN, ON | {"entry.partners_only": partners_only})
    simulated = set()

    def simulate(scenario):
        simulated.add(scenario.values["reliability.usa"])
        return np.array([[2.0], [0.0], [0.1], [0.0], [0.0], [0.0]])

    AddedEffects(setting, simulate).table()
    assert simulated == reliabilities


@pytest.mark.slow
@pytest.mark.parametrize("settings", [{}, {"reliability": 0.3}], ids=str)
def test_the_precomputed_values_cover_the_years_after_the_expiry(settings):
    worth = precomputed_values(ON | settings)
    assert worth.origin == "precomputed"
    assert not worth.missing_variants(batch=0)
    assert not any(worth.missing_variants(trust) for trust in (0.5, 1.0, 1.5))


def test_a_sweep_prepares_every_cease_fire_that_the_values_need():
    setting = setting_of(PLAN | {"army": "600"}, ON | {"worth.seed": 140})
    digests = []

    def simulate(scenario):
        digests.append(scenario.digest())
        return np.array([[2.0], [0.0], [0.1], [0.0], [0.0], [0.0]])

    AddedEffects(setting, simulate).table()
    needed = sorted(digests)
    digests.clear()
    for job in AddedEffects(setting, simulate).unvalued().values():
        job.simulate()
    assert sorted(digests) == needed
