"""The exercise: its stored numbers equal the library's, and its lessons follow from the numbers."""

from __future__ import annotations

import json
import random
from collections import Counter

import pytest

from ceasefire import BadInput, TalksGame
from experiments.versioning.identity import SEMANTICS
from game import crises
from game.exercise import precomputed
from game.exercise.debrief import debrief, dominant
from game.exercise.facts import Facts, Figure, Play, draft_digits
from game.exercise.parts import CEASEFIRES, Exercise
from game.treaties import RESPONSES, TREATIES, Doctrine, Regime, measures

STALE = "stale: run `python -m game.exercise.precomputed`"


@pytest.fixture(scope="module")
def stored():
    assert not precomputed.why_outdated(), STALE
    return Exercise(precomputed.stored_facts())


def signed(facts, seed, treaty, doctrine, ceasefire):
    """Negotiate until a signable treaty is accepted, and return its game."""
    talks = TalksGame(seed)
    while not talks.propose(*treaty).agreed:
        pass
    return talks.sign(*doctrine, replication=crises.picked_replication(seed, ceasefire, SEMANTICS))


def test_six_stored_stakes_allow_a_deal_and_no_draft_suits_more_than_three(stored):
    zones = [Facts({}).signable(seed, False) for seed in precomputed.stakes()]
    assert zones == [stored.facts.signable(seed, False) for seed in precomputed.stakes()]
    assert len(zones) == 6 and all(zones)
    assert max(Counter(treaty for zone in zones for treaty in zone).values()) <= 3


def test_stored_branches_equal_those_of_a_game(stored):
    chance, decided = random.Random(1), 0
    for seed in precomputed.stakes():
        for ceasefire in CEASEFIRES * 2:
            treaty = chance.choice(stored.facts.signable(seed, False))
            play = Play(seed, ceasefire, Regime(treaty, chance.choice(treaty.doctrines)))
            game = signed(stored.facts, seed, treaty, play.regime.doctrine, ceasefire)
            while crises.run_to_crisis(game):
                assert stored.is_stored(f"story/{play.path}")
                story = stored.part(f"story/{play.path}")
                assert story["crisis"] and story["day"] == game.decision.situation["hours"] // 24
                play = play.then(chance.choice(RESPONSES))
                game.choose(play.orders[-1])
            story, decided = stored.part(f"story/{play.path}"), decided + len(play.orders)
            assert len(play.orders) <= 3 and stored.is_stored(f"debrief/flexible/{play.path}")
            assert (story["ending"]["kind"], story["day"]) == (
                game.outcomes["ending"],
                int(game.outcomes["days_survived"]),
            )
            assert len(story["attacks"]) == game.outcomes["violations_5"]
    assert decided >= 20


@pytest.mark.slow
def test_the_numbers_of_a_stored_debrief_equal_those_of_the_library(stored):
    seed = precomputed.stakes()[0]
    regime = Regime(stored.facts.signable(seed, False)[0], Doctrine("support", "force"))
    play = stored.facts.finished(Play(seed, 1, regime))
    found = measures(regime, stored.facts.runs, SEMANTICS)
    for section in stored.part(f"debrief/flexible/{play.path}")["sections"][:2]:
        [row] = [row for row in section["rows"] if row["mine"]]
        for cell, name in zip(row["cells"], ("survival", "war_risk", "cost"), strict=True):
            assert (cell["value"], cell["margin"]) == pytest.approx(
                (found[name].value, 1.96 * found[name].error), abs=1e-4
            )


@pytest.mark.slow
def test_the_export_is_complete_without_simulating_and_below_three_megabytes(stored, monkeypatch):
    for name in ("measures", "rounds_of", "_first_game"):
        monkeypatch.setattr(f"game.exercise.facts.{name}", None)
    export = precomputed.exported()

    def unpacked(place):
        value = export["values"][place]
        if isinstance(value, dict):
            return {key: unpacked(item) for key, item in value.items()}
        return [*map(unpacked, value)] if isinstance(value, list) else value

    for path in random.Random(1).sample([*export["parts"]], 40):
        assert unpacked(export["parts"][path]) == stored.part(path)
    assert len(json.dumps(export, ensure_ascii=False, separators=(",", ":")).encode()) < 3e6


def test_a_card_shows_a_gain_of_zero_or_more_exactly_where_its_side_accepts():
    exercise = Exercise()
    replies = exercise.part("talks/firm/2")["rounds"][0]["replies"]
    for side, card in enumerate(exercise.part("cards/firm/2")["cards"][:2]):
        cells = {
            f"{row[0]}, {head}": text
            for row in card["rows"]
            for head, text in zip(card["heads"], row, strict=True)
        }
        shown = [cells[treaty.words][0] in "+0" for treaty in TREATIES]
        assert shown == [replies[draft_digits(treaty)]["sides"][side]["accepts"] for treaty in TREATIES]


@pytest.mark.parametrize(
    "path",
    [
        "",
        "talks",
        "talks/soft/1",
        "talks/firm/" + "9" * 20,
        "doctrine/0123",
        "story/1/1/0000/11/-",
        "opening/",
    ],
)
def test_a_path_that_no_play_reaches_is_refused(path):
    with pytest.raises(BadInput):
        Exercise().part(path)


class Invented(Facts):
    """Facts in which survival is a given function of the regime, with a margin of 2 points."""

    def __init__(self, survival):
        super().__init__({})
        self.survival = survival

    def signable(self, seed, firm):
        return list(TREATIES[-2:])

    def situation(self, play):
        return {"day": 9, "ending": ["collapse", "", False]} if play.orders else {"day": 5, "crisis": []}

    def measures(self, regime, baseline=None):
        def values(each):
            firmness = RESPONSES.index(each.conduct or each.doctrine.major)
            return {
                "survival": self.survival(each),
                "war_risk": 0.05 * (firmness == 2),
                "cost": 10.0 * firmness,
            }

        before = values(baseline) if baseline else Counter()
        return {name: Figure(value - before[name], 0.02) for name, value in values(regime).items()}


@pytest.mark.parametrize(
    ("survival", "order", "title", "words"),
    [
        (
            lambda r: 0.4 + 0.01 * (r.doctrine.major == "force"),
            "force",
            "A firmer promise is not clearly",
            "no clear",
        ),
        (
            lambda r: 0.4 + 0.1 * (r.doctrine.major == "force"),
            "force",
            "Deterrence has a price",
            "40% to 50%",
        ),
        (
            lambda r: 0.4 + 0.2 * (r.treaty == TREATIES[-2]),
            "force",
            "A more durable treaty",
            "60% instead of 40%",
        ),
        (lambda r: 0.9, "force", "One outcome proves little", "90 of 100"),
        (
            lambda r: 0.5 - 0.2 * bool(r.conduct),
            "support",
            "A broken promise protects less",
            "would serve better",
        ),
        (
            lambda r: 0.4 + 0.1 * (r.doctrine.major == "force"),
            "support",
            "Breaking this promise",
            "bluff still gains 10",
        ),
    ],
)
def test_the_numbers_select_the_first_lesson(survival, order, title, words):
    play = Play(1, 1, Regime(TREATIES[-1], Doctrine("support", "force")), (order,))
    first = debrief(Invented(survival), play, False)["lessons"][0]
    assert first["title"].startswith(title) and words in first["text"]


def test_a_row_dominates_only_if_it_is_best_on_every_measure():
    def row(*values):
        return {name: Figure(x, 0) for name, x in zip(("survival", "war_risk", "cost"), values, strict=True)}

    assert dominant({"a": row(0.5, 0.1, 3), "b": row(0.6, 0.1, 2)}) == "b"
    assert dominant({"a": row(0.5, 0.1, 3), "b": row(0.6, 0.2, 2)}) is None
    assert dominant({"a": row(0.5, 0.1, 2.1), "b": row(0.6, 0.1, 2.2)}) == "b"  # both costs are printed as 2
