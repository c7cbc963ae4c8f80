"""Version 1 of the exercise, which old saves and links use: its paths and its lessons."""

from __future__ import annotations

from collections import Counter

import pytest

from ceasefire import BadInput
from ceasefire.game.exercise.earlier.debrief import debrief, dominant
from ceasefire.game.exercise.earlier.facts import Facts
from ceasefire.game.exercise.facts import Figure, Play
from ceasefire.game.exercise.parts import Exercise
from ceasefire.game.treaties import RESPONSES, TREATIES, Doctrine, Regime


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
        if not play.orders:
            return {"day": 5, "crisis": []}
        return {"day": 9, "aftermath": ["ending", 96], "ending": ["collapse", "", False]}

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
            "cannot tell",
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
            "These runs cannot tell whether breaking this promise",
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
