"""`ceasefire.design` with quantities of the talks."""

import json
from pathlib import Path

import numpy as np
import pytest

import ceasefire
from tests.shown_numbers.invented_runs import agreement, invented_model, level, strength
from tests.support.command_line import printed
from tests.support.outputs import box_texts, boxed_text, read_memo

pytestmark = pytest.mark.slow
QUIET = {"workers": 1, "progress": False, "figures": False}
PRESSURES = {"talks.pressure": [0.1, 0.5, 0.9]}


@pytest.fixture(autouse=True)
def in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def invented(**options):
    asked = {"quantity": "max:agreed", "limit": {"talks_war_risk": "4.5%"}, "runs": 80}
    with invented_model():
        return ceasefire.design(PRESSURES, **asked | QUIET | options)


def test_the_choice_among_talks_has_the_true_numbers_and_says_what_it_assumes():
    result = invented(out="out")
    assert result.settings == {"talks.pressure": 0.5}  # 3.7%, and the next has 5.4%
    true = agreement(strength(0.5)), level("war_risk", strength(0.5))
    assert result.tidy().query("chosen")["estimate"].tolist() == pytest.approx(true)
    text = " ".join(str(result).split())
    assert "holds at the default assumptions" in text and "consent" not in text
    assert str(ceasefire.load("out")) == str(result)
    assert result.runs["framework"].nunique() == 1 and result.without_partners is None


@pytest.mark.parametrize(("quantity", "attempts"), [("max:agreed", 1), ("max:ever_agreed", None)])
def test_the_goal_decides_the_attempts(quantity, attempts):
    assert invented(quantity=quantity, out="out").study.settings.get("talks.meetings") == attempts
    assert invented(quantity=quantity, out="out", resume=True).settings


@pytest.mark.long
def test_a_choice_among_guarantees_has_the_numbers_of_their_comparison():
    measures = ["sanctions", "military_support", "coordinated_strikes"]
    ours = ceasefire.Framework.load("snapback").replace(name="ours", tier_2={"measures": measures})
    ours.save("ours.toml")
    words = (
        "design --vary framework=plan,snapback,ours.toml --quantity lasting_agreement --runs 40 --workers 1"
    )
    text = printed(*words.split(), "--limit", "talks_war_risk=5%", "--set", "worth.runs=2", "--out", "out")
    small = {"runs": 40, "settings": {"worth.runs": 2}, **QUIET}
    compared = ceasefire.compare("plan", "snapback", ours, quantity="lasting_agreement", **small)
    Path("ours.toml").unlink()

    result = ceasefire.load("out")
    assert text.startswith(str(result))
    names = ("lasting_agreement", "talks_war_risk")
    own, theirs = (
        each.tidy(*names).set_index(["framework", "quantity"]).sort_index() for each in (result, compared)
    )
    np.testing.assert_array_equal(own["estimate"], theirs["estimate"])
    assert json.loads(printed("verify", "out", "--format", "json"))["unchecked"] == []
    assert box_texts(read_memo(result.memo("memo.docx"))) == [boxed_text(result.displayed())]
    printed("report", "out")
    assert ceasefire.Framework.load("out/best.toml") == result.proposed
    again = ceasefire.sweep("out/choice.toml", **QUIET).estimate("lasting_agreement")
    assert again.value == own.query("chosen").xs("lasting_agreement", level="quantity")["estimate"].item()
