"""Test that answers name the terms that move survival by assumption, and that the declared effects are true."""

import json
from dataclasses import replace
from functools import cache
from pathlib import Path

import numpy as np
import pytest

import ceasefire
from analysis.estimation.arms import Arm
from analysis.estimation.quantities import HOLDS, QUANTITIES
from analysis.estimation.quantity_estimates import estimate_change
from analysis.estimation.talks_quantities import SURVIVAL, TALKS_QUANTITIES
from analysis.talks.answer import answer_sentences
from analysis.talks.assumed_terms import assumed_effects_in
from environment.talks.packages import GIVEN_ISSUES, code_of, issues, options_of, space
from environment.talks.sentences import assumed_effects
from experiments.talks.course import Course
from experiments.talks.one_package import calibrated_runs
from experiments.talks.setting import resolve_talks
from experiments.talks.terms import ceasefire as scenario_of
from experiments.versioning.outdated import without_prose
from tests.analysis.talks.test_talks_answer import DEAL, TABLE, meeting

ROOT = Path(__file__).parents[3]
PLAN = {"guarantee": "multi-tier", "term": "15"}
OPTIONS = {
    f"{issue.name}={option.name}": option
    for issue in issues()
    for option in issue.options[1:]
    if issue.name not in GIVEN_ISSUES
}
SETTLEMENT, RELIEF = OPTIONS["sequence=comprehensive"], OPTIONS["sanctions=phased"]
CAP = OPTIONS["army=600"]


def test_one_sentence_names_exactly_the_declared_terms_of_any_package():
    for code in np.random.default_rng(1).choice(space().codes, 50).tolist():
        options = options_of(code)
        sentences = assumed_effects(options)
        named = [
            each for each in OPTIONS.values() if each.assumption and each.assumption in "".join(sentences)
        ]
        assert named == [each for each in options if each.assumption]
        assert "".join(sentences).count(".") == len(sentences) == bool(named)


def test_the_largest_effect_comes_first_and_a_loss_has_its_sign():
    gain = replace(RELIEF, assumption="relief rewards peace", assumed_points=5)
    loss = replace(RELIEF, assumption="a cap weakens the defence", assumed_points=-8)
    assert assumed_effects([gain, loss]) == [
        "By assumption, a cap weakens the defence (alone, about -8 points of one-year survival in precomputed "
        "default runs) and relief rewards peace (+5)."
    ]


@pytest.mark.slow
def test_a_package_that_cedes_land_credits_its_survival_to_the_assumed_settlement():
    result = ceasefire.evaluate_package("line=withdrawal, sequence=comprehensive", runs=8)
    [sentence] = assumed_effects([SETTLEMENT])
    assert " ".join(str(result).split()).count(sentence) == 1
    assert result.to_dict()["answer"].endswith(sentence)
    cession = replace(result, package={**result.package, "sequence": "cease-fire"})
    assert "By assumption" not in json.dumps(cession.to_dict())


def test_the_answer_about_a_deal_ends_with_its_assumed_effects():
    course = Course(meetings=[meeting(DEAL | {"sanctions": "phased"})])
    assert answer_sentences(TABLE, course)[3:] == assumed_effects([RELIEF])


@pytest.mark.parametrize(("model_version", "is_named"), [(None, True), (14, True), (13, False), (9, False)])
def test_a_cap_on_the_army_is_named_from_model_version_14(model_version, is_named):
    [sentence] = assumed_effects_in(model_version, [CAP, RELIEF])
    assert RELIEF.assumption in sentence and (CAP.assumption in sentence) == is_named


@pytest.mark.slow
def test_a_package_of_model_version_13_does_not_name_the_cap():
    earlier = ceasefire.evaluate_package("army=600", runs=4, model_version=13)
    assert CAP.assumption not in " ".join(str(earlier).split())
    assert CAP.assumption in " ".join(str(replace(earlier, model_version=None)).split())


def test_the_findings_and_the_survival_of_deals_name_every_assumed_effect():
    [sentence] = assumed_effects()
    assert sentence in (ROOT / "docs/findings-further.md").read_text("utf-8")
    assert sentence in TALKS_QUANTITIES[SURVIVAL].note


def test_a_declaration_outdates_no_published_result():
    declared = {"delay_days": 90, "assumption": SETTLEMENT.assumption, "assumed_points": 11}
    assert without_prose(declared) == without_prose({"delay_days": 90})


@cache
def runs_with(**words):
    scenario = scenario_of(resolve_talks(), code_of(PLAN | words), {"scenario.days": 365.0})
    return Arm(calibrated_runs(scenario, seed=1, runs=2000))


@pytest.mark.long
@pytest.mark.parametrize("name", OPTIONS)
def test_an_option_declares_its_effect_if_it_moves_survival_by_more_than_about_three_points(name):
    """The paired changes have 95% margins of up to 1.5 points. After a change of the model, correct issues.toml."""
    issue, option_name = name.split("=")
    estimate = estimate_change(QUANTITIES[HOLDS], runs_with(**{issue: option_name}), runs_with())
    change = 100.0 * estimate.value
    option = OPTIONS[name]
    if option.assumption:
        assert change == pytest.approx(option.assumed_points, abs=1.5)
    else:
        assert abs(change) < 3.5 and not option.assumed_points
