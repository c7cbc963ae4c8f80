"""Test that the shortcuts of a negotiation give exactly what the plain computations give, on random cases."""

from __future__ import annotations

import math
from fractions import Fraction

import numpy as np
import pytest

from agents.talks import bargaining, preference_beliefs
from agents.talks.delegations import GainCache, USMediator
from agents.talks.mediation import objection
from agents.talks.negotiators import View, best_gain, most_welcome
from agents.talks.preference_beliefs import BAND_KM2, TINY, AcceptanceModel, Prior
from environment.rules.draws import HOUR
from environment.talks.packages import PARTIES, PRINCIPALS, space
from experiments.talks import course
from experiments.talks.setting import resolve_talks
from tests.relations.test_talks import SWITCHES, random_preferences, random_setting, random_values
from tests.support.talks_tables import Fixed, Sloped, line_space, table_of, talks_keys

SPACE = space("line army sanctions monitoring")


def random_prior(rng, size, doubt):
    """Return opposed gains for both sides, and hypotheses that scatter around them and depend on the area."""
    pie = rng.random(size)
    gains = np.column_stack([pie, 1.0 - pie]) + rng.normal(-0.2, 0.2, (size, 2))
    slope = rng.normal(0.0, 1e-4, (size, 2))
    starts = (gains + rng.normal(0.0, doubt, gains.shape) for _ in range(12))
    return gains + 5000.0 * slope, Prior(Sloped(start, slope) for start in starts)


@pytest.mark.parametrize("seed", range(6))
def test_a_shortlist_keeps_the_best_gains_the_wanted_chances_and_the_highest_chance(seed):
    rng = np.random.default_rng(seed)
    size = int(rng.integers(5, 400))
    _, prior = random_prior(rng, size, rng.choice([0.02, 0.3]))
    lazy, full = (AcceptanceModel(prior.size, exponent=0.5, surprise=0.1) for _ in range(2))
    vetoes = [rng.random(size) < share for share in (1.0, 0.3)]
    for area in (*(5000.0 + rng.uniform(0.0, BAND_KM2, 4)), 5000.0, 0.0):
        open_packages = vetoes[rng.integers(2)].copy()
        for guess, gains in ((lazy, prior.lazy_gains(area)), (full, prior.gains(area))):
            guess.informed(gains[0])
            guess.look(open_packages)
            guess.hears(3, False, 0.5)
        best = prior.gains(area)[0][open_packages].max(axis=0, initial=TINY)
        assert (lazy.insists(0.0) == best).all()
        for progress in (0.0, *rng.random(3), 1.0):
            wanted = rng.random(size) < 0.05
            chances, plain = lazy.chances(progress, wanted), full.chances(progress)
            assert lazy.may_accept(progress)[plain > 0.0].all()
            assert (chances[wanted] == plain[wanted]).all()
            assert chances[open_packages].max(initial=0.0) == plain[open_packages].max(initial=0.0)


def test_the_number_of_cached_shortlists_is_limited(monkeypatch):
    monkeypatch.setattr(preference_beliefs, "SHORTLISTS_KEPT", 2)
    _, prior = random_prior(np.random.default_rng(1), 20, 0.1)

    def shortlist(area):
        return prior.lazy_gains(area)[0].shortlist(np.ones(20, np.bool_))

    first, second = shortlist(0.0), shortlist(BAND_KM2)
    assert shortlist(1.0) is first
    shortlist(2.0 * BAND_KM2)
    assert shortlist(0.0) is first and shortlist(BAND_KM2) is not second


class PlainMediator(USMediator):
    """A mediator who computes the chance and the merit of every package in every round."""

    def informed(self, donetsk_km2):
        super().informed(donetsk_km2)
        for guess, gains in zip(self.guesses, self.prior.gains(donetsk_km2), strict=True):
            guess.informed(gains)

    def tables(self, turn, text, objections, refused):
        for guess in self.guesses:
            guess.look(turn.open)
        chances = np.column_stack([self._chances(turn, side) for side in PRINCIPALS])
        least = (chances / bargaining.yardstick(chances[turn.open])).min(axis=1)
        merit = least + self.model.values["talks.mediator_interest"] * self.own / self.own[turn.open].max()
        is_new = ~np.isin(np.arange(len(merit)), list(refused))
        possible = turn.open
        if turn.ruled_out is not None and not turn.last:
            possible = possible & is_new & (~self._declined | (least > 0.0))

        def best(among):
            return int(np.where(among, merit, -np.inf).argmax()) if among.any() else -1

        if turn.opening or turn.last or text < 0:
            return best(possible)
        differs = self.model.space.choices != self.model.space.choices[text]
        named = [issue for issue in objections.values() if issue >= 0] or slice(None)
        revised = best(possible & is_new & (differs.sum(axis=1) <= 2) & differs[:, named].any(axis=1))
        return best(possible) if revised < 0 and turn.ruled_out is not None else revised


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_the_mediator_proposes_what_one_who_weighs_every_package_proposes(seed):
    rng = np.random.default_rng(seed)
    gains, prior = random_prior(rng, SPACE.size, rng.choice([0.02, 0.1, 0.3]))
    truth = Fixed(gains)
    truth.made[:, 2] = rng.choice([0.5, 1.0, 2.0], SPACE.size)  # with ties
    settings = talks_keys(states_reasons=seed % 2, mediator_interest=rng.choice([0.0, 0.3]))
    vetoed = np.flatnonzero(rng.random(SPACE.size) < rng.choice([0.0, 0.5]))
    logs = []
    for kind in (USMediator, PlainMediator):
        model = table_of(
            gains, settings, lambda talks, kind=kind: kind(talks, truth, prior), SPACE, vetoed=vetoed
        )
        model.run()
        logs.append(model.log)
    assert logs[0] == logs[1]


def test_an_objection_names_the_lowest_issue_among_the_best_single_changes():
    rng, packages = np.random.default_rng(1), line_space(200)
    for text in rng.integers(0, packages.size, 30):
        gains = rng.integers(0, 4, packages.size).astype(float)
        differs = packages.choices != packages.choices[text]
        better = np.flatnonzero((differs.sum(axis=1) == 1) & (gains > gains[text]))
        _, issue = min(((-gains[each], differs[each].argmax()) for each in better), default=(0.0, -1))
        assert objection(gains, int(text), packages) == issue


def test_the_best_gain_and_the_most_welcome_offer_match_a_search_of_all_packages():
    rng = np.random.default_rng(2)
    for _ in range(200):
        own, other = rng.integers(-3, 4, (2, 8)).astype(float)
        view, target = View(own, other, rng.random(8) < 0.5, 0.0, 1, 1.0, 1.0), float(rng.integers(-2, 4))
        assert best_gain(view) == max([0.0, *own[view.open]])
        offers = np.flatnonzero(view.admissible & (own >= target))
        expected = max(offers, key=lambda each: (other[each], own[each], -each), default=-1)
        assert most_welcome(view, other, target) == expected


def test_distances_match_those_from_the_whole_pareto_front_in_exact_fractions():
    rng = np.random.default_rng(3)
    for _ in range(20):
        gains, chosen = rng.normal(0.5, 1.0, (40, 2)), int(rng.integers(40))
        solved, found = bargaining.solve(gains), bargaining.distances(gains, chosen)
        among = solved.front[bargaining.zone(gains[solved.front])]
        shares = gains / gains[among].max(axis=0)
        assert found["pareto"] == np.linalg.norm(shares[among] - shares[chosen], axis=1).min()
        for name in bargaining.RULES:
            first, second = (shares[getattr(solved, name)] - shares[chosen]).tolist()
            assert found[name] == math.sqrt(Fraction(first * first) + Fraction(second) ** 2)


def test_the_talks_do_not_run_ahead_of_the_end_time_or_of_other_mesa_events():
    model, seen = table_of(np.ones((4, 2)), talks_keys(rounds=4, round_hours=8.0)), []

    def observe():
        seen.append((model.time, model.now / HOUR, model.progress.rounds))

    model.schedule_event(observe, at=12.0)
    model.run_until(20.0)
    observe()
    model.run_until(24.0)
    observe()
    assert seen == [(12.0, 8.0, 2), (20.0, 16.0, 3), (24.0, 24.0, 4)]


@pytest.mark.slow
@pytest.mark.parametrize("lines", ["russia", "absolute"])
def test_cached_gains_are_those_of_fresh_preferences_at_every_area(lines):
    rng = np.random.default_rng(4)
    setting = random_setting(rng, {"talks.red_lines": lines})
    table = random_values(rng, setting).table()
    cache = GainCache(random_preferences(rng, setting, table, 0.1))
    for area in (5000.0, 300.0, 0.0, 5000.0):
        for party in range(len(PARTIES)):
            fresh = cache.preferences.supposing(cache.preferences.values)
            assert (cache.gains_of(party, area) == fresh.gains_of(party, area)).all()


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["mediated", "alternating"])
def test_neither_shared_preferences_nor_the_log_change_a_run(protocol, monkeypatch):
    short = talks_keys(protocol=protocol, on_the_table="line army", horizon_days=60.0, deadline_days=50.0)
    setting = resolve_talks(settings=SWITCHES | short | talks_keys(hypotheses=5))
    worth = random_values(np.random.default_rng(5), setting)
    monkeypatch.setattr(worth, "plausible_error", lambda batch: 0.01 * (batch + 1))
    monkeypatch.setattr(course._Run, "_truce", lambda run, code: True)

    def meetings(keep_log):
        for replication, batch in enumerate((None, 0, 1, None, 0)):
            (meeting,) = course.unfold(setting, worth, None, 1, replication, keep_log, None, batch).meetings
            yield meeting.agreed, meeting.rounds, meeting.gains.tobytes(), meeting.final.tobytes()

    shared = list(meetings(keep_log=False))
    monkeypatch.setattr(course, "MOST_SHARED_PACKAGES", 0)
    assert shared == list(meetings(keep_log=True))
