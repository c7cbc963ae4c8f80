"""The payoffs of Russia and Ukraine count what the built-in agents weigh, including the time after an ending."""

from __future__ import annotations

import numpy as np
import pytest

from benchmarks.forced_choice import experiment
from ceasefire import Game
from ceasefire.game.seated_run import RATE_RUNS
from ceasefire.game.seats import SIDES
from experiments import compiled
from experiments.direct_runs.payoffs import RATE_SEED, built_in_rates, payoff_without_credit, payoffs
from experiments.settings.scenario import resolve, without_response

DAYS = 73
SETTLED = {
    "framework": "observe-only",
    "days": DAYS,
    "endings.review_days": 5,
    "endings.collapse_hours": 400,
    "payoff.peace_at_start": 1,
    "abrogation.war_value": 0,
    "abrogation.grievance": 0,
}
"""A cease-fire that reaches a strategic review, at which renouncing only forfeits the peace."""


def renounced(seat: str, violates: bool = False, **settings: float) -> Game:
    """Return a game in which a side renounces at its first review, after complying or striking whenever it can."""
    game = Game(seat, **SETTLED | settings)
    while decision := game.decision:
        wanted = {"renounce", "deep_strike" * violates} & {*decision.options}
        game.choose(wanted.pop() if wanted else decision.options[0])
    assert game.choices[-1] == "renounce"
    return game


@pytest.mark.parametrize("seat", SIDES)
def test_renouncing_forfeits_the_peace(seat):
    def omitted(peace):
        game = renounced(seat, **{f"abrogation.peace_{seat}": peace})
        return payoff_without_credit(game.course.run.record)[SIDES[seat]] - game.outcomes[f"utility_{seat}"]

    assert [omitted(20), omitted(50)] == pytest.approx([-20, -50])


def test_a_player_cannot_change_the_credit_after_an_ending():
    games = [renounced("russia", violates) for violates in (False, True)]
    earned = np.array([payoff_without_credit(game.course.run.record)[0] for game in games])
    rate = built_in_rates(games[0].course.run.scenario, RATE_RUNS)[0]
    credit = rate * (DAYS - games[0].outcomes["days_survived"]) / 365
    assert earned[0] != earned[1] and credit > 0
    assert [game.payoff("russia") for game in games] == pytest.approx(earned + credit)


@pytest.mark.parametrize("discount", [0.0, 1.0])
def test_an_ending_at_the_start_is_credited_with_the_built_in_agents_mean_payoff(discount):
    settings = {
        "payoff.discount_per_year": discount,
        "endings.collapse_hours": 24,
        "abrogation.war_value": 60,
    }
    scenario = resolve("observe-only", settings=settings, days=DAYS)
    runs, rates = compiled.results(scenario, RATE_SEED, range(20)), built_in_rates(scenario, 20)
    assert runs["ending"].any()
    assert payoffs(scenario, np.zeros_like(runs)[0], rates) == pytest.approx(
        payoffs(scenario, runs, rates).mean(0)
    )


@pytest.mark.parametrize("seat", SIDES)
def test_games_of_model_version_9_pay_the_utility(seat):
    game = renounced(seat, violates=True, model_version=9)
    assert Game.load(game.record()).payoff(seat) == game.outcomes[f"utility_{seat}"] != 0


@pytest.mark.long
def test_major_attacks_pay_about_what_russia_expects():
    """Detects a missing credit, which lowers the realised gain by about 100."""
    _, gains = experiment(without_response(resolve()), 400)
    surprise, omission = (gains[name] - gains["expected"] for name in ("payoff", "utility"))
    assert abs(surprise.value) < 0.35 * gains["expected"].value < -omission.value
