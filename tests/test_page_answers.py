"""The answers of the page: stored ones are those of this model, and every sentence follows its numbers."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest

from environment import frameworks
from page.answers import DATA, fingerprint, questions
from page.server import SITE
from page.texts import ARMS, VARIANTS, in_hundred, moved, reply


def answer(now: float, more: tuple[float, float | None, float | None]) -> dict[str, Any]:
    arms = {
        name: {"holds": [now, now, now], "more": more, "small": 60.0, "kept": 0.4, "attacks": 0.5}
        for name in ARMS
    }
    return {**arms, "likely": {"gained": "2 to 45"}}


USUAL = answer(0.9, (0.0, 0.0, 0.0))


@pytest.mark.parametrize(
    ("now", "more", "words"),
    [
        (0.8, (-0.1, -0.12, -0.08), "80 in 100 hold a year instead of 90"),
        (0.95, (0.05, 0.03, 0.07), "95 in 100 hold a year instead of 90"),
        (0.902, (0.002, 0.001, 0.003), "90.2 in 100 hold a year instead of 90.0"),
        (0.91, (0.01, -0.01, 0.03), "no clear difference from the usual 90"),
        (0.91, (0.01, None, None), "no clear difference from the usual 90"),
        (0.9, (0.0, 0.0, 0.0), "as many as usual"),
    ],
)
def test_a_sentence_follows_the_sign_and_size_of_an_effect(now: float, more: Any, words: str) -> None:
    assert words in moved("plan", answer(now, more), USUAL)


def test_a_share_near_an_end_is_not_rounded_to_it() -> None:
    assert [in_hundred(share) for share in (0, 0.001, 0.5, 0.998, 1)] == ["0", "0.1", "50", "99.8", "100"]


def test_every_question_of_the_page_has_an_answer() -> None:
    asked = set(re.findall(r'data-q="(\w+)"', (SITE / "index.html").read_text("utf-8")))
    variants = {key for both in VARIANTS.values() for key, _ in both}
    assert {"plan"} | asked | variants == set(questions())
    for key in questions():
        assert reply(key, answer(0.8, (-0.1, -0.12, -0.08)), USUAL)


def test_the_head_of_the_page_describes_the_plan() -> None:
    lead = re.search(r'class="lead">(.*?)<button', (SITE / "index.html").read_text("utf-8"), re.DOTALL)
    tiers = frameworks.load("multi-tier").tiers
    assert lead and re.findall(r"(\d+) hours", lead[1]) == [
        f"{tiers[0].deadline_hours.value:g}",
        f"{tiers[2].opens_hours.value:g}",
    ]


def test_stored_answers_are_those_of_this_model() -> None:
    stored = json.loads((DATA / "answers.json").read_text("utf-8"))
    assert stored["model"] == fingerprint(), "stale: run `python -m page.answers`"
