"""The web app's precomputed answers are up to date, and its sentences match their numbers."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest

from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.results.study_results import Results
from ceasefire.page.article.answers import DATA, fingerprint, questions, renew_texts, with_texts
from ceasefire.page.article.first_section import USUAL as USUAL_POSITION
from ceasefire.page.article.first_section import headline
from ceasefire.page.article.texts import ARMS, MEANING, in_hundred, risk
from ceasefire.page.ask.controls import FURTHER_QUESTIONS
from ceasefire.page.document import served_page
from ceasefire.page.estimates import ARMS as TABLE_ARMS


def test_a_share_is_not_rounded_to_0_or_100() -> None:
    assert [in_hundred(share) for share in (0, 0.001, 0.5, 0.998, 1)] == ["0", "0.1", "50", "99.8", "100"]


@pytest.mark.slow
def test_every_question_of_the_page_has_an_answer() -> None:
    asked = set(re.findall(r'data-q="(\w+)"', served_page()))
    assert asked and asked <= {*questions(), *FURTHER_QUESTIONS}


@pytest.fixture(scope="module")
def stored() -> dict[str, Any]:
    return json.loads((DATA / "answers.json").read_text("utf-8"))


def test_a_risk_shows_no_unknown_range() -> None:
    assert [risk([0.007, 0.005, 0.02]), risk([0.0002, None, None])] == ["0.7% (0.5 to 2.0)", "<0.1%"]


def test_stored_sentences_follow_from_the_stored_numbers(stored: dict[str, Any]) -> None:
    assert json.loads(json.dumps(with_texts(stored))) == stored


def test_stored_sentences_are_rewritten_without_changing_a_number(tmp_path: Path) -> None:
    original, copy = (DATA / "answers.json").read_bytes(), tmp_path / "answers.json"
    assert b"end within a month" in original
    copy.write_bytes(original.replace(b"end within a month", b"other words"))
    renew_texts(tmp_path)
    assert copy.read_bytes() == original


@pytest.mark.slow
def test_the_headline_is_what_compare_prints(stored: dict[str, Any], default_comparison: Results) -> None:
    results = default_comparison
    answer, said = stored["questions"]["plan"], headline(stored["grid"]["positions"][USUAL_POSITION])
    for name, arm in TABLE_ARMS.items():
        row = results.table.row("holds", 0, arm=arm)
        assert answer[name]["holds"] == answer["best"][name]["holds"]
        assert answer[name]["holds"] == pytest.approx([row.value, row.low, row.high], abs=1e-6)
    added = results.table.row("holds", 0, UKRAINE_ALONE)
    assert answer["best"]["added"] == pytest.approx([added.value, added.p05, added.p95], abs=1e-6)
    plan, acts, monitors = results.answer().rows
    assert [row[1] for row in (monitors, acts, plan)] == [
        f"{said[arm]}%" for arm in ("monitors", "acts", "plan")
    ]
    for name, arm in TABLE_ARMS.items():  # the exhibit gives no interval of a level
        row = results.table.row("holds", 0, arm=arm)
        assert answer["likely"][name] == f"{100 * row.p05:.0f} to {100 * row.p95:.0f}"
    assert plan[2].endswith(f"({answer['likely']['added']})") and answer["likely"]["added"] in said["added"]
    assert said["war"].startswith(f"{plan[-1]} (")


def test_questions_and_positions_with_the_same_settings_agree(stored: dict[str, Any]) -> None:
    answers, positions = stored["questions"], stored["grid"]["positions"]
    year = stored["grid"]["days"].index(365)
    for best, name in (
        (answers["europe"]["best"], "open 0.41 without"),
        (answers["kept"]["best"], "open 0.9 agreed"),
        (stored["tempted"]["strongly"], "strongly 0.41 agreed"),
    ):
        assert [best[arm]["holds"][0] for arm in ARMS] == pytest.approx(
            [positions[name]["shares"][arm][year] for arm in ARMS], abs=2e-6
        )


def test_only_the_european_framework_is_called_without_the_united_states(stored: dict[str, Any]) -> None:
    assert [key for key, text in MEANING.items() if "without the united states" in text.lower()] == ["europe"]
    assert stored["questions"]["europe"]["asked"] == {"framework": "multi-tier-europe"}
    assert "European states take over" in MEANING["europe"] and "nobody replaces it" in MEANING["us"]


def test_precomputed_answers_are_up_to_date(stored: dict[str, Any]) -> None:
    assert stored["model"] == fingerprint(), "stale: run `python -m ceasefire.page.article.answers`"
