"""Metamorphic relations of package values: each says how two packages must compare, so it needs no known answer."""

from functools import cache

import numpy as np
import pytest

from agents.talks.preferences import DIRECT_WAR, PEACE, RETURN, VIOLENCE, Preferences
from environment.talks.packages import CONSISTENT, UKRAINE, code_of
from experiments.settings.scenario import resolve
from experiments.talks.earlier.additive_outcomes import summarise
from experiments.talks.run_cache import simulate_runs
from experiments.talks.setting import resolve_talks
from experiments.talks.terms import ceasefire
from tests.support.package_values import precomputed_values

pytestmark = pytest.mark.slow

SEED = 23
PLAN = {"guarantee": "multi-tier", "term": "15"}
NOISE = 0.03
"""War-years by which the values of two packages may differ through Monte Carlo error."""


@cache
def values_with(**settings):
    return precomputed_values({CONSISTENT: 1} | settings)


def value_to_ukraine(worth, table=None):
    """Return what each package's cease-fire is worth to Ukraine, without its stakes in the terms."""
    table = worth.table() if table is None else table
    preferences = Preferences(worth.setting.space, worth.setting.values, table)
    war = preferences._no_agreement(UKRAINE)
    return preferences._cease_fire(UKRAINE, table[UKRAINE], war, preferences.further_shift())


def changes(amounts, issue, before, after):
    """Return how an amount changes with one option, for every combination of the other options."""
    space = values_with().setting.space
    return amounts[space.has({issue: (after,)})] - amounts[space.has({issue: (before,)})]


def test_the_future_is_spent_at_peace_at_war_or_in_direct_war():
    table = values_with().table()
    assert table.min() >= 0.0
    assert table[..., [PEACE, RETURN, DIRECT_WAR]].sum(axis=-1) == pytest.approx(1.0, abs=0.02)


@pytest.mark.parametrize(
    ("issue", "weaker", "stronger"),
    [
        ("army", "600", "800"),
        ("army", "800", "uncapped"),
        ("line", "withdrawal", "zone"),
        ("deployment", "none", "rear"),
        ("monitoring", "observers", "us-sensors"),
    ],
)
def test_a_stronger_defence_never_harms_ukraine(issue, weaker, stronger):
    """The test detects a loss of two standard errors, which is at most 0.08 war-years."""
    worth = values_with()
    gains = changes(value_to_ukraine(worth), issue, weaker, stronger)
    left_out = [changes(value_to_ukraine(worth, each), issue, weaker, stronger) for each in worth.jackknife()]
    errors = np.sqrt((worth.batches - 1) * np.var(left_out, axis=0))
    assert (gains + np.clip(2 * errors, NOISE, 0.08)).min() >= 0


def test_troops_on_the_line_trade_renewed_war_for_direct_war():
    outcomes = values_with().table()[UKRAINE]
    assert changes(outcomes[:, RETURN], "deployment", "rear", "forward").max() < 0.0
    assert changes(outcomes[:, DIRECT_WAR], "deployment", "rear", "forward").min() > 0.0


def test_faster_attribution_lowers_the_violence_per_year_of_peace():
    """It can still harm Ukraine, because slow verification raises survival."""
    outcomes = values_with().table()[UKRAINE]
    intensity = outcomes[:, VIOLENCE] / outcomes[:, PEACE]
    assert changes(intensity, "monitoring", "joint", "observers").max() < 0.0


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(
    ("key", "levels"),
    [("talks.given_term", ("5", "15", "20", "30", "50")), ("reliability", (0.0, 0.22, 0.6, 1.0))],
)
def test_a_longer_or_more_reliable_guarantee_never_harms_ukraine(key, levels):
    """Troops on the line are left out, because they risk direct war. The test detects a loss of two standard errors."""
    kept = resolve_talks().space.has({"deployment": ("none", "rear")})
    valuations = [values_with(**{key: level}) for level in levels]
    gains = np.diff([value_to_ukraine(worth) for worth in valuations], axis=0)
    left_out = [[value_to_ukraine(worth, table) for table in worth.jackknife()] for worth in valuations]
    batches = valuations[0].batches
    errors = np.sqrt((batches - 1) * np.diff(left_out, axis=0).var(axis=1))
    assert (gains + np.maximum(NOISE, 2 * errors))[:, kept].min() >= 0
    assert gains.sum(axis=0)[kept].min() > 0


@pytest.mark.long
def test_added_effects_agree_with_simulating_the_whole_package():
    worth = values_with()
    times, plan = worth.times[UKRAINE], {"guarantee": "multi-tier"}
    terms = {"line": "zone", "army": "uncapped", "sanctions": "phased", "sequence": "comprehensive"}

    def peace(words):
        return worth.summary(code_of(plan | words), times)[2][PEACE]

    added = peace({}) + sum(peace({issue: option}) - peace({}) for issue, option in terms.items())
    seed, count = (worth.setting.values[key] for key in ("worth.seed", "worth.runs"))
    runs = simulate_runs(worth.scenario(code_of(plan | terms)), seed, range(count), calibrated=True)
    assert added == pytest.approx(summarise(runs, times)[2][PEACE], rel=0.05)


def as_term_and_as_setting(words, settings):
    years = {"scenario.days": 6 * 365.0}
    as_term = ceasefire(resolve_talks(), code_of(PLAN | words), years)
    as_setting = resolve("multi-tier", "baseline", {"guarantee_years": 15} | settings | years)
    return [simulate_runs(each, SEED, range(16), calibrated=True) for each in (as_term, as_setting)]


@pytest.mark.parametrize(
    ("words", "settings"),
    [
        ({"army": "600"}, {"army": "600k"}),
        ({"army": "uncapped"}, {"army": "880k"}),
        ({"term": "5"}, {"guarantee_years": 5}),
    ],
    ids=str,
)
def test_a_term_gives_the_runs_of_its_setting(words, settings):
    assert np.allclose(*as_term_and_as_setting({"deployment": "rear"} | words, settings))


def test_no_western_forces_is_more_than_no_troops():
    """The setting ``troops`` sizes only the land force, whereas the term also removes those in the air and at sea."""
    assert not np.allclose(*as_term_and_as_setting({"deployment": "none"}, {"troops": 0}))
