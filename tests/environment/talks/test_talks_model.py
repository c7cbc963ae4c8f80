"""Test the negotiation model: its timetable, endings, two protocols, learning mediator and event log."""

from __future__ import annotations

from typing import Any

import numpy as np
import pytest

from agents.talks.delegations import USMediator
from agents.talks.negotiators import STRATEGIES
from agents.talks.preference_beliefs import AcceptanceModel, Prior
from environment.log import Event, record, usa
from environment.narration.sentences import every_event
from environment.rules import draws
from environment.rules.draws import DAY, HOUR, exponential
from environment.talks.front import WEEK, Front
from environment.talks.model import AGREED, BREAKDOWN, DEADLINE, EXHAUSTION, HORIZON, WALKOUT
from environment.talks.packages import issues, package_words
from environment.talks.packages import space as space_of
from tests.support.talks_tables import Asked, Fixed, Sloped, table_of, talks_keys

SIZE = 40
X = np.arange(SIZE) / (SIZE - 1)
PIE = np.column_stack([X, 1.0 - X])
"""A pie: what one gets, the other does not."""


SMALL = space_of("line army sanctions")


def played(*arguments, **options):
    model = table_of(*arguments, **options)
    model.run()
    return model


def rows_of(model, event):
    return [row for row in model.log if row.event == event]


CLOCKS = {
    "two weeks apart": (14.0, 4, 8.0, 180.0),
    "the last session is cut short": (10.0, 5, 12.0, 31.0),
    "the second is": (14.0, 4, 8.0, 14.4),
    "the deadline is a session's start": (30.0, 1, 2.0, 90.0),
    "sessions overlap": (1.0, 6, 8.0, 5.0),
}


@pytest.mark.parametrize(("apart", "rounds", "hours", "days"), CLOCKS.values(), ids=CLOCKS)
@pytest.mark.parametrize("start", [0, 100 * DAY + 5 * HOUR])
def test_rounds_follow_the_timetable_and_count_down_to_the_deadline(apart, rounds, hours, days, start):
    settings = talks_keys(session_days=apart, rounds=rounds, round_hours=hours, deadline_days=days)
    model, opens = played(PIE, settings, start=start), np.arange(0.0, days, apart) * 24.0
    due = sorted(at + k * hours for at in opens for k in range(rounds) if at + k * hours < days * 24.0)
    asked, sessions = model.table.mediator, rows_of(model, Event.SESSION_OPENS)
    assert [(at - start) / HOUR for at in asked.when] == pytest.approx(due)
    assert [(row.time - start) / HOUR for row in sessions] == pytest.approx(opens)
    assert [row.x for row in sessions] == list(range(1, len(opens) + 1))
    (end,) = rows_of(model, Event.TALKS_END)
    assert (model.outcome, model.agreed, end.time) == (DEADLINE, -1, start + round(days * DAY))
    assert end.y == len(due) == model.progress.rounds
    assert not rows_of(model, Event.ANSWER) and not rows_of(model, Event.TEXT_TABLED)  # there was no text
    assert [(turn.left, turn.last) for turn in asked.turns] == [(k, k == 1) for k in range(len(due), 0, -1)]
    progress = [turn.progress for turn in asked.turns]
    assert progress == sorted(progress) and progress[0] == 0.0 and progress[-1] < 1.0
    if rounds * hours <= 24.0 * apart:
        assert [turn.opening for turn in asked.turns] == [at in opens for at in due]


def test_talks_break_down_at_the_instant_that_is_drawn():
    ended, settings = set(), talks_keys(breakdown_per_year=2.0)
    for replication in range(12):
        model = played(PIE, settings, replication=replication, number=2, start=3 * DAY)
        at = 3 * DAY + exponential(model.draw(draws.BREAKDOWN, 2, 0)[0]) / 2.0 * 365.0 * DAY
        expected = (
            (BREAKDOWN, pytest.approx(at, abs=1)) if at < model.deadline else (DEADLINE, model.deadline)
        )
        assert (model.outcome, model.now) == expected
        ended.add(model.outcome)
    assert ended == {BREAKDOWN, DEADLINE}


@pytest.mark.parametrize(
    ("deadline", "horizon", "exhaustion", "outcome"),
    [
        (230, 80, 900, HORIZON),
        (80, 80, 900, DEADLINE),
        (80, 900, 90, DEADLINE),
        (230, 90, 80, EXHAUSTION),
        (230, 80, 80, EXHAUSTION),
        (80, 90, 80, EXHAUSTION),
    ],
)
def test_talks_end_at_the_earliest_limit_and_exhaustion_wins_ties(deadline, horizon, exhaustion, outcome):
    settings = talks_keys(deadline_days=deadline - 50.0)
    model = played(PIE, settings, start=50 * DAY, horizon=horizon * DAY, exhaustion=exhaustion * DAY)
    assert model.outcome == outcome and model.booked == model.now == 80 * DAY
    (end,), ((_, said),) = rows_of(model, Event.TALKS_END), every_event(rows_of(model, Event.TALKS_END))
    assert (
        (record(end)["outcome"] == "exhaustion") == ("ended in exhaustion" in said) == (outcome == EXHAUSTION)
    )


@pytest.mark.parametrize("side", [0, 1])
def test_a_side_walks_out_if_it_prefers_war_to_every_package(side):
    gains = PIE.copy()
    gains[:, side] = -0.01
    model = played(gains)
    (end,) = rows_of(model, Event.TALKS_END)
    assert model.outcome == WALKOUT and end.actor == side and model.now == 0 and end.y == 0


def test_a_side_walks_out_if_all_its_acceptable_packages_are_vetoed():
    gains = np.column_stack([np.where(X > 0.5, X, -1.0), np.full(SIZE, 0.1)])
    model = played(gains, vetoed=np.flatnonzero(X > 0.5))
    assert model.outcome == WALKOUT and rows_of(model, Event.TALKS_END)[0].actor == 0
    assert played(gains, vetoed=np.flatnonzero(X <= 0.5)).outcome == DEADLINE


def test_territory_lost_during_talks_is_counted_once():
    front, alone = Front(0.0, 5500.0), Front(0.0, 5500.0)
    model = played(PIE, talks_keys(deadline_days=40.0, session_days=9.0), front=front, start=2 * DAY)
    moves = rows_of(model, Event.FRONT_MOVES)
    assert sum(row.x for row in moves) == pytest.approx(front.taken) and front.taken > 0.0
    for week in range(6):
        alone.advance(model.values, max(2 * DAY, week * WEEK), (week + 1) * WEEK, model.draw)
    assert front.taken == pytest.approx(alone.taken) and moves[-1].y == pytest.approx(alone.donetsk)
    assert {7 * DAY, 14 * DAY, 21 * DAY} <= {row.time for row in moves}


def alternating(strategy, **settings):
    return talks_keys(protocol="alternating", russia=strategy, ukraine=strategy, **settings)


def test_the_log_records_the_talks_in_order():
    model = played(PIE, alternating("boulware", boulware=0.01, deadline_days=40.0), vetoed=[3])
    assert model.outcome == AGREED  # in the last turn, when nothing is left to wait for
    assert [row.time for row in model.log] == sorted(row.time for row in model.log)
    told = [record(row) for row in model.log]
    assert told[0] == told[0] | {"event": "talks_begin", "talks": 1, "t": 0}
    assert [e["event"] for e in told[1:4]] == ["session_opens", "consulted", "consulted"]
    consulted = [(e["actor"], e["vetoes"], e["of"]) for e in told if e["event"] == "consulted"]
    assert consulted == [("United States", 0, SIZE), ("Europe", 1, SIZE)]  # said again only if it changes
    assert [e["event"] for e in told[-2:]] == ["agreement", "talks_end"]
    assert told[-1]["outcome"] == "agreement" and told[-1]["rounds"] == model.progress.rounds
    assert told[-2]["package"] == package_words(int(model.space.codes[model.agreed]))
    for row in rows_of(model, Event.ANSWER):
        named = record(row)["objects_to"] is not None
        assert named == (record(row)["accepts"] == "no" and model.states_reasons)
    venues = [e["venue"] for e in told if e["event"] == "session_opens"]
    assert venues == ["Abu Dhabi", "Geneva", "Istanbul"]


def test_disabling_the_log_does_not_change_the_result():
    kept, bare = (table_of(PIE, {"talks.protocol": "alternating"}, keep_log=keep) for keep in (True, False))
    assert kept.run() == bare.run() and kept.now == bare.now and not bare.log and kept.log


@pytest.mark.parametrize("strategy", ["boulware", "linear", "conceder", "tit-for-tat", "best-response"])
def test_offers_alternate_and_are_never_vetoed_or_worse_than_war(strategy):
    rng = np.random.default_rng(4)
    gains = rng.normal(0.0, 1.0, (SIZE, 2))
    gains[0] = 0.05
    vetoed = [1, 5, 9]
    settings = alternating(strategy, deadline_days=60.0)
    model = table_of(gains, settings, vetoed=vetoed, guess=gains + rng.normal(0, 0.3, gains.shape))
    first = model.progress.speaker
    model.run()
    place = {float(code): k for k, code in enumerate(model.space.codes.tolist())}
    offers, answers = rows_of(model, Event.OFFER), rows_of(model, Event.ANSWER)
    assert [row.actor for row in offers] == [(first + k) % 2 for k in range(len(offers))] and offers
    assert [row.y for row in offers] == list(range(1, len(offers) + 1))
    for offer, answer in zip(offers, answers, strict=True):
        package = place[offer.x]
        assert gains[package, offer.actor] >= 0.0 and package not in vetoed
        assert answer.actor == 1 - offer.actor and answer.x == offer.x and answer.time == offer.time
        assert not answer.y or gains[package, answer.actor] >= 0.0
    assert [row.y for row in answers[:-1]] == [0.0] * (len(answers) - 1)
    assert (answers[-1].y == 1.0) == (model.outcome == AGREED)


def test_a_boulware_concedes_later_than_a_conceder_in_days():
    slow, even, quick = (
        played(PIE, alternating(s, boulware=0.2)) for s in ("boulware", "linear", "conceder")
    )
    assert slow.outcome == even.outcome == quick.outcome == AGREED
    assert slow.now > even.now + 14 * DAY > quick.now + 28 * DAY


def test_both_sides_reply_to_a_proposal_and_name_their_objections():
    """Three issues with options worth something; the mediator's texts are given, so all that follows is by hand."""
    space = space_of("army reconstruction sanctions")
    worth = np.array([[0.0, 3.0, -1.0], [0.0, 1.0, 2.0], [0.0, 0.5, 4.0]])  # to Russia, in that order
    places = [[issue.name for issue in issues()].index(n) for n in ("army", "reconstruction", "sanctions")]
    russia = sum(worth[k][space.choices[:, p]] for k, p in enumerate(places)) - 5.0
    texts = [0, 0, int(np.argmax(russia)), int(np.argmax(russia))]
    settings = talks_keys(russia="boulware", ukraine="conceder", session_days=10.0)
    model = played(np.column_stack([russia, 5.0 - russia]), settings, lambda m: Asked(m, texts), space)
    asked, tabled, answers = (
        model.table.mediator,
        rows_of(model, Event.TEXT_TABLED),
        rows_of(model, Event.ANSWER),
    )
    assert (answers[0].x, answers[0].y, answers[1].y) == (space.codes[0], False, True)
    assert answers[0].z == places[2]  # sanctions lifted would raise Russia's gain most, by 4
    assert asked.told[:2] == [(-1, {}, frozenset()), (0, {0: places[2]}, {0})]
    assert asked.heard[:2] == [(0, 0, False), (1, 0, True)]
    assert asked.told[4][2] == frozenset()  # a new session: what was refused may be tabled again
    assert [(row.actor, row.y) for row in tabled] == [(usa(), k + 1) for k in range(len(tabled))]
    assert [(row.actor, row.x) for row in answers] == [(side, row.x) for row in tabled for side in (0, 1)]


def test_a_text_that_both_accept_is_agreed():
    gains = np.full((SIZE, 2), 0.2)
    gains[7] = 1.0
    model = table_of(gains, mediator=lambda m: Asked(m, [7]))
    assert model.run() == 7 and model.progress.rounds == 1 and model.outcome == AGREED


@pytest.mark.parametrize(("days", "rounds"), [(30.0, 12), (28.5, 10)], ids=["three sessions", "cut short"])
@pytest.mark.parametrize(
    ("side", "pressure", "agreed"), [(1, 0.09, False), (1, 0.11, True), (0, 0.39, False), (0, 0.41, True)]
)
def test_rejecting_the_final_proposal_costs_russia_less_than_ukraine(side, pressure, agreed, days, rounds):
    gains = np.full((SIZE, 2), 1.0)
    gains[7, side] = -0.1
    model = played(gains, talks_keys(pressure=pressure, deadline_days=days), lambda m: Asked(m, [7]))
    assert (model.agreed == 7) == agreed and model.progress.rounds == rounds


@pytest.mark.parametrize("accepted", [True, False])
def test_the_posterior_after_one_reply_follows_bayes_rule(accepted):
    guess = AcceptanceModel(2, exponent=1.0, surprise=0.2)
    guess.informed(np.array([[0.9, 0.1], [1.0, 1.0]], np.float32))
    guess.hears(0, accepted, 0.5)  # both insist on .5 of 1
    yes = 1.0 / (1.0 + np.exp(-(np.array([0.9, 0.1]) - 0.5) / 0.2))
    likely = yes if accepted else 1.0 - yes
    assert guess.posterior == pytest.approx(likely / likely.sum(), rel=1e-5)


def test_the_mediator_finds_out_what_a_party_wants_and_accepts():
    tables = np.random.default_rng(5).normal(0.0, 1.0, (60, SIZE, 2))
    true = tables[3][:, 0]
    guess = AcceptanceModel(60, exponent=0.5, surprise=0.05)
    guess.informed(Prior([Fixed(t) for t in tables]).gains(0.0)[0])
    progress = 0.8
    accepts = true >= true.max() * (1.0 - progress**2)
    before = guess.chances(progress)
    for text in range(0, SIZE, 2):
        guess.hears(text, bool(accepts[text]), progress)
    after = guess.chances(progress)
    assert guess.posterior[3] > 0.5
    untold = np.arange(SIZE) % 2 == 1  # also where it never asked
    assert after[accepts & untold].mean() > before[accepts & untold].mean() + 0.2
    assert after[~accepts & untold].mean() < before[~accepts & untold].mean() - 0.2
    assert ((before >= 0) & (before <= 1 + 1e-6)).all() and ((after >= 0) & (after <= 1 + 1e-6)).all()


@pytest.mark.slow
def test_pruning_packages_does_not_change_acceptance_probabilities():
    rng, size = np.random.default_rng(3), 2500
    start, slope = rng.normal(-1.0, 1.0, (size, 2)), rng.normal(0.0, 2e-4, (size, 2))
    offsets = [-50.0, *np.zeros(11)]  # under the first hypothesis no package is worth having
    prior = Prior(Sloped(start + offset + rng.normal(0.0, 0.3, start.shape), slope) for offset in offsets)
    lazy, full = (AcceptanceModel(prior.size, exponent=0.5, surprise=0.1) for _ in range(2))
    for area, share_open in ((3000.0, 1.0), (6000.0, 0.5), (1234.5, 0.01), (0.0, 0.0)):
        open_packages = rng.random(size) < share_open
        for guess, gains in ((lazy, prior.lazy_gains(area)), (full, prior.gains(area))):
            guess.informed(gains[1])
            guess.look(open_packages)
            guess.hears(7, False, 0.5)
        for progress in (0.0, 0.6, 0.95, 1.0):
            chances = lazy.chances(progress)
            accepts = prior.gains(area)[1] >= full.insists(progress).astype(np.float32)
            assert chances.any() and chances == pytest.approx(accepts @ full.posterior, abs=1e-6)
            assert chances.tobytes() == full.chances(progress).tobytes()


def broker(gains, rng, count, doubt):
    """Return a factory for a mediator whose hypotheses are noisy versions of the true gains."""
    prior = Prior([Fixed(gains + rng.normal(0.0, doubt, gains.shape)) for _ in range(count)])
    return lambda model: USMediator(model, Fixed(gains), prior)


@pytest.mark.slow
def test_a_mediator_that_learns_comes_to_an_agreement():
    rng, rounds = np.random.default_rng(12), []
    for case in range(10):
        gains = rng.normal(0.0, 1.0, (SIZE, 2))
        gains[case] = (0.9, 0.9)
        model = played(
            gains, talks_keys(mediator_interest=0.0), broker(gains, rng, 40, 0.5), replication=case
        )
        if model.outcome == AGREED:
            rounds.append(model.progress.rounds)
            assert (gains[model.agreed] >= -0.1).all()  # the last text is taken under pressure
    assert len(rounds) >= 8 and np.mean(rounds) > 1


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["mediated", "alternating"])
@pytest.mark.parametrize("strategy", sorted(STRATEGIES))
def test_every_pair_of_strategies_terminates_reproducibly(protocol, strategy):
    """Any agreement must be acceptable to both sides."""
    rng = np.random.default_rng(7)
    for seed, other in enumerate(sorted(STRATEGIES), 1):
        gains = rng.normal(0.1, 0.5, (SMALL.size, 2))
        settings = talks_keys(
            protocol=protocol, russia=strategy, ukraine=other, deadline_days=60.0, hypotheses=20
        )
        mediator, options = (
            broker(gains, rng, 20, 0.3),
            {"guess": gains + 0.1, "seed": seed, "rates": (0.1, 0.3)},
        )
        model, again = (played(gains, settings, mediator, SMALL, **options) for _ in range(2))
        assert model.agreed == again.agreed and model.log == again.log and model.over
        assert (model.agreed >= 0) == (model.outcome == AGREED)
        if model.agreed >= 0:
            assert (gains[model.agreed] >= (-0.1 if protocol == "mediated" else 0.0)).all()


def learnt(drawn: dict[str, Any], likeliest: dict[str, Any]) -> list[float]:
    """Return the issue weights that two Bayesian negotiators infer, with fixed gains and varied parameters."""
    gains = np.random.default_rng(3).normal(0.1, 0.5, (SMALL.size, 2))
    settings = alternating("bayesian", hypotheses=20, surprise=0.05)
    model = played(gains, settings | drawn, space=SMALL, guess=gains * 0.5, likeliest=settings | likeliest)
    return [float(factor) for mind in model.table.principals for factor in mind.negotiator.factors]


def test_bayesian_negotiators_use_public_and_not_private_stakes():
    secret = {f"stakes.{issue}.russia": v for issue, v in (("army.600", 2.0), ("sanctions.lifted", -3.0))}
    secret |= {f"stakes.{issue}.ukraine": v for issue, v in (("army.600", -3.0), ("sanctions.phased", 2.0))}
    assert learnt(secret, {}) == learnt({}, {}) != learnt({}, secret)
