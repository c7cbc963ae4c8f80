"""Test that claims choose the right sentence when the plan helps, does harm or has no clear effect."""

import math
import re

import pytest

from analysis.wording.named_numbers import number
from ceasefire.publishing.paper.claims import (
    HOLDS,
    Claim,
    as_markdown,
    is_true,
    judge,
    refuse_unsupported,
    sentence,
)
from ceasefire.publishing.paper.earlier_results import (
    DEPENDS,
    LARGER,
    REVERSED,
    SMALLER,
    STANDS,
    UNCLEAR,
    compare_findings,
    verdict,
)
from environment.errors import BadInput
from tests.support.made_numbers import CLAIMS, KINDS, made_numbers, made_paper


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("kind", KINDS)
def test_every_claim_has_a_sentence_for_any_numbers(kind):
    found = made_paper(kind)
    for name, claim in found.verdicts.items():
        assert claim.verdict == HOLDS, name
        assert [case.when for case in CLAIMS[name].cases].index("") == len(CLAIMS[name].cases) - 1, name
        text = sentence(claim, found.numbers)
        assert text and not re.search(r"[#@\\{}]|None|\bnan\b", text), text
        assert not any('");' in case.say for case in CLAIMS[name].cases), "Typst would swallow the semicolon"
        assert "n/a" not in text, text


HELPS = r"the partners raise|make more cease-fires last|deter some major attacks|reliable ones help more"
HARMS = r"fewer cease-fires last|more frequent under the plan|lower survival|do not (clearly )?raise"


@pytest.mark.parametrize(("kind", "right", "wrong"), [("helps", HELPS, HARMS), ("harms", HARMS, HELPS)])
def test_sentences_follow_the_sign_of_the_results(kind, right, wrong):
    found = made_paper(kind)
    for name in ("quote", "earns-lead", "reliability-lead", "deterrence-lead"):
        text = found.text(name)
        assert re.search(right, text, re.IGNORECASE) and not re.search(wrong, text, re.IGNORECASE), text


@pytest.mark.parametrize("kind", ["unclear", "unknown"])
def test_inconclusive_results_give_inconclusive_sentences(kind):
    found = made_paper(kind)
    about_levels = ("month-lead",)
    leads = (name for name in CLAIMS if name.endswith("-lead") and name not in about_levels)
    for name in leads:
        assert re.search(r"\bno clear\b", found.text(name)), found.text(name)


@pytest.mark.slow
def test_the_quotation_gives_both_levels_and_then_the_average_gain_with_its_range():
    levels = r"In the model’s favourable case, \D* from 65% \D* to 65%\."
    pattern = rf"{levels} \D* averages 20 points \(90% interval 10 to 30\)\."
    assert re.fullmatch(pattern, made_paper("helps").text("quote", "quote-range"))
    assert made_paper("unknown").text("quote-range").endswith("(too few runs for an interval).")


@pytest.mark.parametrize(
    ("value", "text"),
    [(0.204, "20 points, +20 points"), (-0.009, "−1 point, −1 point"), (-0.001, "0 points, 0 points")],
)
def test_a_sentence_rounds_to_whole_points(value, text):
    numbers = {"a.b": number("a.b", value, low=value - 0.01, high=value + 0.01, digits=3)}
    assert as_markdown('#points("a.b"), #signed-points("a.b")', numbers) == text


def test_a_loss_on_average_is_stated_even_if_some_parameter_sets_lack_it():
    numbers = made_numbers("unclear") | {
        "united-states.never": number("united-states.never", -0.07, low=-0.09, high=-0.05)
    }
    assert "Fewer cease-fires last a year on average" in sentence(judge(CLAIMS, numbers)["us-lead"], numbers)


def sentence_with(claim: str, **ends: tuple[float, float]) -> str:
    """Return a claim's sentence when some numbers, named with underscores for dots, have these intervals."""
    numbers = made_numbers("unclear")
    for key, (low, high) in ends.items():
        (name,) = (name for name in numbers if re.sub(r"[.-]", "_", name) == key)
        numbers[name] = number(name, (low + high) / 2, low=low, high=high)
    return sentence(judge(CLAIMS, numbers)[claim], numbers)


def test_a_mean_contribution_is_stated_even_if_some_parameter_sets_have_none():
    ends = {"frameworks_posterior_added_multi_tier": (-0.004, 0.32)}
    text = sentence_with("quote", **ends, frameworks_partners_add_marginally=(0.08, 0.14))
    assert "the partners raise" in text
    assert "the partners add 16 points (0 to 32)" in sentence_with("earns", **ends)


def test_the_first_case_with_a_true_condition_is_printed():
    numbers = {"a.b": number("a.b", 0.5, low=0.4, high=0.6)}
    cases = [{"when": 'low("a.b") > 0.45', "say": "x"}, {"when": 'low("a.b") > 0.3', "say": "y"}]
    claim = Claim.model_validate({"about": "a", "cases": cases})
    verdict = judge({"one": claim}, numbers)["one"]
    assert (verdict.verdict, verdict.say, verdict.case, verdict.looked_at) == (HOLDS, "y", 2, ("a.b",))
    refuse_unsupported({"one": verdict}, numbers)


VALUES = {
    "a.b": number("a.b", 0.5, low=0.4, high=0.6),
    "a.c": number("a.c", -0.1),
    "a.d": number("a.d", math.nan),
}


@pytest.mark.parametrize(
    ("condition", "true"),
    [
        ("", True),
        ('low("a.b") > 0.39', True),
        ('low("a.b") > 0.41', False),
        ('0.4 <= value("a.b") < 0.6', True),
        ('low("a.b") == 0.4 and high("a.b") >= 0.6', True),
        ('low("a.b") > 0.39 and high("a.b") > 1', False),
        ('low("a.b") > 1 or value("a.c") < -0.05', True),
        ('low("a.b") > 1 or value("a.c") < -0.2', False),
        ('value("a.b") > value("a.c")', True),
        ('low("a.c") > -1', False),
        ('low("a.c") <= 1', False),
        ('value("a.d") < 0 or value("a.d") >= 0', False),
        ('width("a.b") > 0.19 and width("a.b") < 0.21', True),
        ('contains("a.b", 0.6)', True),
        ('contains("a.b", 0.61)', False),
        ('contains("a.c", 0)', False),
        ('abs(value("a.c")) * 2 - 0.1 == 0.1', True),
        ('known("a.d") == 0 and known("a.b") == 1', True),
        ('value("a.b") / (value("a.c") - value("a.c")) > 0', False),
    ],
)
def test_conditions_compare_values_and_ends_of_intervals(condition, true):
    assert is_true(condition, VALUES, "test") is true


@pytest.mark.parametrize(
    "condition",
    [
        '__import__("os").system("true")',
        'value("a.b").real > 0',
        "[1 for x in (1, 2)]",
        "(lambda: 1)() > 0",
        'not (low("a.b") > 0)',
        'value("a.b", 1) > 0',
        'value("a.b") ** 99 > 0',
        'getattr("a.b") > 0',
        'valeu("a.b") > 0',
        'low("a.b") >',
        "'a.b' > 0",
        "True",
    ],
)
def test_expressions_outside_the_language_are_refused(condition):
    with pytest.raises(BadInput):
        is_true(condition, VALUES, "test")


def test_an_unknown_number_is_refused_even_after_a_true_alternative():
    with pytest.raises(BadInput, match=r"did you mean 'a\.b'"):
        is_true('value("a.b") > 0 or value("a.bb") > 0', VALUES, "test")


@pytest.mark.parametrize(
    ("ends", "found"),
    [
        ((0.2, 0.3), STANDS),
        ((0.1, 0.15), SMALLER),
        ((0.4, 0.5), LARGER),
        ((-0.1, 0.1), UNCLEAR),
        ((-0.3, -0.2), REVERSED),
    ],
)
def test_an_earlier_finding_is_classified_by_its_new_interval(ends, found):
    then, now = (number("a.b", sum(each) / 2, low=each[0], high=each[1]) for each in ((0.2, 0.3), ends))
    assert verdict(then, now) == found


def test_an_earlier_finding_depends_on_an_assumption_if_its_ends_disagree():
    names = ("margins.proof-attacks-apart", "margins.proof-attacks-together")
    numbers = {
        names[0]: number(names[0], 0.8, low=0.7, high=0.9),
        names[1]: number(names[1], 0.0, low=-0.1, high=0.1),
    }
    (found,) = compare_findings(numbers)
    assert found.verdict == DEPENDS and found.then == "+0.79 [0.70, 0.89]"
    assert found.now == "+0.80 [0.70, 0.90] or 0.00 [−0.10, 0.10]"
    numbers[names[1]] = number(names[1], 0.1, low=0.05, high=0.15)
    assert [each.verdict for each in compare_findings(numbers)] == [STANDS], "the same sign at both ends"


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("arm", ["ukraine-alone", "framework"])
def test_a_failed_search_supports_no_claim_about_a_russia_that_learns(arm):
    numbers, name = made_numbers("helps"), f"learning.gain.best-weight.{arm}"

    def lead() -> str:
        return sentence(judge(CLAIMS, numbers)["learning-lead"], numbers)

    assert "still make more cease-fires last" in lead()
    numbers[name] = number(name, 5.0, low=-1.0, high=11.0)
    assert lead().endswith("a search for its policy failed.")


@pytest.mark.slow
def test_policies_are_called_almost_equally_good_only_if_their_payoffs_are_close():
    def lead(shortfall, least):
        return sentence_with(
            "learning-lead",
            learning_gain_best_weight_ukraine_alone=(5, 9),
            learning_gain_best_weight_framework=(5, 9),
            learning_most_added=(0.15, 0.2),
            learning_most_shortfall=(0.0, shortfall),
            learning_least_added=(least, 0.1),
        )

    assert "still make more" in lead(0.04, 0.02) and "almost equally well" in lead(0.04, 0.02)
    assert "almost equally well" not in lead(0.2, 0.02)
    assert "only some of them" in lead(0.04, -0.02)
