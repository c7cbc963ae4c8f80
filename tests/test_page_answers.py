"""The answers of the page: stored ones are those of this model, and every sentence follows its numbers."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest

from analysis.documents.printed_answer import Summary
from analysis.documents.shown import WITHOUT_US
from analysis.likely import ACTS, ALONE, EUROPE, stored_draws, stored_gain
from experiments.sweep import compare_study, scenario_at
from page.answers import DATA, fingerprint, questions, quick_answer, with_texts
from page.document import served_page
from page.request import CeasefireRequest
from page.texts import ARMS, VARIANTS, in_hundred, more, moved, reply


def answer(now: float, more: tuple[float, float | None, float | None]) -> dict[str, Any]:
    arms = {
        name: {"holds": [now, now, now], "more": more, "small": 60.0, "kept": 0.4, "attacks": 0.5}
        for name in ARMS
    }
    return {**arms, "best": {**arms, "added": [0.08, 0.01, 0.2]}}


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
    asked = set(re.findall(r'data-q="(\w+)"', served_page()))
    variants = {key for both in VARIANTS.values() for key, _ in both}
    assert {"plan"} | asked | variants == set(questions())
    for key in set(questions()) - {"plan"}:
        assert reply(key, answer(0.8, (-0.1, -0.12, -0.08)), USUAL)


@pytest.fixture(scope="module")
def stored() -> dict[str, Any]:
    return json.loads((DATA / "answers.json").read_text("utf-8"))


def test_a_difference_shows_its_direction_and_no_unknown_range() -> None:
    assert more([-0.05, -0.1, -0.02]) == "5 fewer (2 to 10)"
    assert more([0.09, None, None]) == "9 more"


def test_stored_sentences_follow_from_the_stored_numbers(stored: dict[str, Any]) -> None:
    assert json.loads(json.dumps(with_texts(stored))) == stored


@pytest.mark.parametrize("key", ["plan", "us", "europe"])
def test_the_numbers_on_top_are_the_best_guesses(stored: dict[str, Any], key: str) -> None:
    draws, best = (
        stored_draws(CeasefireRequest.parse(questions()[key]).resolved),
        stored["questions"][key]["best"],
    )
    assert draws is not None
    for name, end in (("plan", ""), ("acts", ACTS), ("monitors", ALONE)):
        assert best[name]["holds"][0] == pytest.approx(draws.best("holds" + end), abs=1e-6)


def test_the_first_sentence_is_that_of_compare(stored: dict[str, Any]) -> None:
    study = compare_study(["multi-tier"])
    gain = stored_gain(scenario_at(study, 0))
    assert gain is not None
    first, _, price = Summary(study, gains={0: gain}).answer()
    text = stored["questions"]["plan"]["text"]
    assert text.lower().startswith(first.lower().removeprefix("in the model, ").removesuffix("."))
    assert text.endswith(price)


def test_without_the_united_states_is_said_of_the_european_framework_alone(stored: dict[str, Any]) -> None:
    answers = stored["questions"]
    assert [key for key in answers if "without the united states" in answers[key]["text"].lower()] == [
        "europe"
    ]
    assert answers["europe"]["asked"] == {"framework": EUROPE} and WITHOUT_US in answers["europe"]["text"]
    assert "nobody replaces them" in answers["us"]["text"]


def test_own_settings_are_compared_at_the_default_parameters(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("page.answers.QUICK", 8)
    found = quick_answer({"settings": {"reliability": 0}})
    assert "best" not in found and "at the default parameters" in found["text"]
    assert found["plan"]["holds"] == found["acts"]["holds"] == found["usual"]["acts"]["holds"]


def test_stored_answers_are_those_of_this_model(stored: dict[str, Any]) -> None:
    assert stored["model"] == fingerprint(), "stale: run `python -m page.answers`"
