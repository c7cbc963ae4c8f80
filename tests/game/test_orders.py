"""A game does what the player said, and tells the player what was done in their name."""

from __future__ import annotations

import re

import pytest

from ceasefire import BadInput, Game
from tests.game.test_game import ATTACK, BUSY, delegated, events, played

SHORT = {"days": 60, "standing_orders": True}


def own(game, name, side="Russia"):
    return [event for event in events(game, name) if event["actor"] == side]


def kept(game):
    """Keep the cease-fire at every decision."""
    while game.decision:
        game.choose(game.decision.options[0])
    return game


def pursued(game, first):
    """Choose `first` once, continue at every review, and otherwise keep the cease-fire."""
    while decision := game.decision:
        wanted = "persist" if first in game.choices else first
        game.choose(wanted if wanted in decision.options else decision.options[0])
    return game


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(1, 7))
def test_the_player_takes_every_review_of_their_major_attack(seed):
    game = pursued(Game("russia", seed=seed, **SHORT), "expanded_attack")
    reviews = [event["t"] for event in own(game, "review") if event["level"] == 5]
    asked = [each.situation for each in game.earlier_decisions if each.kind == "review"]
    assert game.outcomes["violations_5"] == 1 and game.outcomes["attacks_called_off"] == 0
    assert [seen["hours"] for seen in asked if seen["level"] == 5] == pytest.approx(reviews, abs=0.01)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("seat", "option"), [("russia", "deep_strike"), ("russia", "local_incursion"), ("ukraine", "retaliate")]
)
def test_a_lesser_violation_goes_on_as_ordered_and_is_reviewed_at_growing_intervals(seat, option):
    settings = BUSY | {"halting.protected_hours": 240, "standing_orders": True, "days": 60}
    game = pursued(Game(seat, **settings), option)
    order = game.earlier_decisions[game.choices.index(option)].situation
    began = next(e for e in own(game, "violation_begins", seat.title()) if e["t"] >= order["hours"] - 0.01)
    steps = [e for name in ("violation_ends", "violation_escalates") for e in own(game, name, seat.title())]
    assert not [e for e in steps if e["sector"] == began["sector"] and 0 < e["t"] - began["t"] < 240]
    asked = [each.situation for each in game.earlier_decisions if each.kind == "review"]
    ages = [
        s["age"] for s in asked if s["hours"] - s["age"] == pytest.approx(order["hours"]) and s["age"] < 240
    ]
    assert 3 <= len(ages) <= 8


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("protected", [0, 200])
def test_the_debrief_values_a_major_attack_as_ordered(protected):
    """An attack that cannot be halted in time ends every continuation, unless it is called off."""
    never_halted = {
        "halting.protected_hours": protected,
        "halting.by_ukraine": 0,
        "framework": "observe-only",
    }
    game = kept(Game("russia", days=20, **never_halted))
    assert game.earlier_decisions[0].kind == "opportunity"
    debrief = game.debrief(20, [1])
    comply, *_, attack = debrief.decisions[0]["options"]
    assert attack["survival"] == 0 and comply["survival"] > 0.5
    assert "goes on until it is halted" in " ".join(str(debrief).split())


@pytest.mark.slow
@pytest.mark.parametrize("seat", ["russia", "ukraine"])
def test_a_side_that_always_complies_orders_no_violation(seat):
    def ordered(order):
        game = kept(Game(seat, days=120, standing_orders=order))
        for each in game.earlier_decisions:
            assert each.delegated in ("", *each.news)
        begun = [e for e in own(game, "violation_begins", seat.title()) if e["source"] != "unauthorised"]
        return len(begun), game.debrief(2, []).played["delegated"][seat]

    count, told = ordered(True)
    times = re.findall(r"(once|twice|\d+) ?(?:times)?", told.split(".")[0])
    assert count == sum({"once": 1, "twice": 2}.get(word) or int(word) for word in times) > 0
    count, told = ordered("comply")
    assert count == 0 and "your forces began no violation." in told


@pytest.mark.slow
@pytest.mark.parametrize("order", ["comply", False])
def test_the_debrief_says_that_the_model_ordered_the_attacks_that_it_chose(order):
    tempting = {"ladder.expanded_attack.gain": 6.0, "opportunities.russia_per_day": 0.05}
    game = Game("russia", days=60, standing_orders=order, settings=tempting)
    while game.decision:
        game.delegate()
    attacks = [each for each in own(game, "violation_begins", "Russia") if each["level"] == 5]
    by_model, _, by_orders = game.debrief(2, []).played["delegated"]["russia"].partition("Under your")
    assert attacks and by_model.startswith("In the decisions that you left to the model, your forces began")
    assert "major attack" in by_model and "major attack" not in by_orders


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("order", "options"),
    [("decline", {"decline"}), ("support", {"support"}), ("force", {"support", "force"})],
)
def test_partners_answer_routine_calls_as_ordered(order, options):
    for seed in range(20):  # until a cease-fire has routine calls
        game = played(Game("coalition", days=200, seed=seed, standing_orders=order), order)
        chosen = [
            e for e in events(game, "option_chosen") if e["tier"] == 2 and "weak_evidence" not in str(e)
        ]
        calls = {(event["t"], event["sector"]) for event in chosen}
        if len(calls) > len(game.choices) + 2:
            break
    assert {event["option"] for event in chosen} == options and len(calls) > len(game.choices) + 2
    assert "calls were answered for you" in " ".join(str(game.debrief(2, [])).split())


@pytest.mark.slow
@pytest.mark.parametrize(("seat", "order"), [("russia", "comply"), ("coalition", "decline")])
def test_continuations_follow_the_standing_order(seat, order):
    def first_option(standing):
        game = Game(seat, days=40, standing_orders=True, **{"choice.precision_russia": 0.01})
        game.set_standing_order(standing)
        return delegated(game).debrief(30, [1]).decisions[0]["options"][0]

    assert first_option(order)["war"] < first_option("model")["war"]


def test_a_changed_order_applies_after_the_pending_decision_and_is_saved():
    game = Game("russia", days=120, standing_orders=True)
    for _ in range(3):
        game.choose(game.decision.options[0])
    changed = game.decision.situation["hours"]
    game.set_standing_order("comply")
    games = [kept(each) for each in (game, game.copy(), Game.load(game.record()))]
    ordered = [e["t"] for e in own(game, "violation_begins") if e["source"] == "ordered"]
    assert ordered and max(ordered) < changed and games[1].rows == games[2].rows == game.rows
    assert "Standing order of russia: comply." in Game.describe(game.record())


def test_an_order_that_a_seat_cannot_give_is_refused():
    for given, message in (
        ("force", "model or comply"),
        ({"usa": "force"}, "for russia"),
        (1, "True or False"),
    ):
        with pytest.raises(BadInput, match=message):
            Game("russia", standing_orders=given)
    with pytest.raises(BadInput, match="you take every decision"):
        Game("russia", days=20).set_standing_order("comply")
    both = Game(["russia", "usa"], days=20, standing_orders="comply")
    assert both.standing_orders == {"russia": "comply", "usa": "model"}


def test_the_first_screen_tells_an_earlier_call_as_past_and_not_the_players():
    game = Game("coalition", crisis=True, standing_orders=True, replication=8, model_version=9)
    news = " ".join(game.decision.news)
    assert (
        "An earlier call of tier 2 was decided without you. Its result: none of 35 states responds." in news
    )
    assert (
        "At tier 2, " not in news
        and "27 calls were answered for you: 7 declined and 20 met with combat forces" in news
    )


def test_states_that_were_never_asked_are_not_said_to_decline():
    game = Game("russia", **ATTACK | {"response.posterior_to_act": 1, "script.level": 4, "days": 5})
    told = [event["text"] for each in delegated(game).earlier_decisions for event in each.events]
    assert any("evidence is too weak" in text for text in told) and not any(
        "states respond" in t for t in told
    )


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("protected", [119.9, 150])
@pytest.mark.parametrize("seat", ["usa", "coalition", "russia"])
def test_every_decision_in_a_major_attack_says_when_the_cease_fire_collapses(seat, protected):
    settings = ATTACK | {"halting.protected_hours": protected, "reliability": 0, "halting.by_ukraine": 0}
    game = delegated(Game(seat, **settings))
    during = [
        e for e in game.earlier_decisions if e.situation.get("level") == 5 and not e.situation.get("at_war")
    ]
    assert during and game.outcomes["ending"] == "collapse"
    for each in during:
        left = 24 * game.outcomes["days_survived"] - each.situation["hours"]
        period = (
            f"for {round(left)} more hours" if left > 1.5 else "for another hour" if left > 1e-3 else "now"
        )
        assert f"If the attack goes on {period}, the cease-fire collapses." in each.facts["The danger"]
