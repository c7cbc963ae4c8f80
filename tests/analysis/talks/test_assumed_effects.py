"""Test that answers name the terms that move survival by assumption, and that the declared effects are true."""

import json
import re
from dataclasses import replace
from functools import cache
from itertools import product
from pathlib import Path
from types import SimpleNamespace

import numpy as np
import pytest

import ceasefire
from analysis.estimation.arms import Arm
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL, QUANTITIES
from analysis.estimation.quantity_estimates import estimate_change
from analysis.estimation.talks_quantities import SURVIVAL
from analysis.talks.answer import answer_sentences
from analysis.talks.concessions import land_assumptions
from environment.support.formatting import typeset
from environment.talks.packages import GIVEN_ISSUES, code_of, issue_of, issues, options_of, space
from environment.talks.sentences import assumed_effects
from experiments.talks.course import Course
from experiments.talks.one_package import calibrated_runs
from experiments.talks.setting import resolve_talks
from experiments.talks.terms import ceasefire as scenario_of
from experiments.versioning.identity import SELECTABLE, SEMANTICS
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
EARLIER = [version for version in SELECTABLE if version >= 10]
"""The earlier model versions in which terms scale the calibrated values. Version 9 replaces them."""


def test_one_sentence_names_exactly_the_declared_terms_of_any_package():
    for code in np.random.default_rng(1).choice(space().codes, 50).tolist():
        options = options_of(code)
        sentences = assumed_effects(SEMANTICS, options)
        named = [
            each for each in OPTIONS.values() if each.assumption and each.assumption in "".join(sentences)
        ]
        assert named == [each for each in options if each.assumption]
        assert "".join(sentences).count(".") == len(sentences) == bool(named)


def test_the_largest_effect_comes_first_and_a_loss_has_its_sign():
    gain = replace(RELIEF, assumption="relief rewards peace", assumed_points={"13": 9, "14": 5})
    loss = replace(RELIEF, assumption="a cap weakens the defence", assumed_points={"13": -4, "14": -8})
    assert assumed_effects(14, [gain, loss]) == [
        "By assumption, a cap weakens the defence (alone, about -8 points of one-year survival in precomputed "
        "default runs) and relief rewards peace (+5)."
    ]
    assert assumed_effects(13, [loss, gain], typeset) == [
        "By assumption, relief rewards peace (alone, about +9 points of one-year survival in precomputed "
        "default runs) and a cap weakens the defence (−4)."
    ]


@pytest.mark.slow
def test_a_package_that_cedes_land_credits_its_survival_to_the_assumed_settlement():
    result = ceasefire.evaluate_package("line=withdrawal, sequence=comprehensive", runs=8)
    [sentence] = assumed_effects(SEMANTICS, [SETTLEMENT])
    assert " ".join(str(result).split()).count(sentence) == 1
    assert sentence in result.to_dict()["answer"]
    cession = ceasefire.evaluate_package({**result.package, "sequence": "cease-fire"}, runs=8)
    assert "By assumption" not in json.dumps(cession.to_dict())


@pytest.mark.slow
@pytest.mark.parametrize(("line", "slowing"), [("withdrawal", ["15%"]), ("zone", ["5%"]), ("current", [])])
def test_a_package_names_the_assumed_effect_of_the_land_that_it_gives_up(line, slowing):
    rests_on = ceasefire.evaluate_package({"line": line}, runs=4).answer().rests_on
    assert re.findall(r"fortified, .* (\d+%) more slowly", " ".join(rests_on)) == slowing


def test_the_answer_about_a_deal_ends_with_its_assumed_effects():
    course = Course(meetings=[meeting(DEAL | {"sanctions": "phased"})])
    setting = SimpleNamespace(space=TABLE, values={"talks.assumed_effects": 1}, model_version=None)
    on_land = land_assumptions([issue_of("line").option(DEAL["line"])])
    assert answer_sentences(setting, course)[3:] == [*assumed_effects(SEMANTICS, [RELIEF]), *on_land]


@pytest.mark.parametrize("model_version", [*EARLIER, SEMANTICS])
def test_a_cap_on_the_army_is_named_from_model_version_14(model_version):
    [sentence] = assumed_effects(model_version, [CAP, RELIEF])
    assert RELIEF.assumption in sentence and (CAP.assumption in sentence) == (model_version >= 14)


def test_terms_that_replace_the_calibrated_values_declare_no_effect():
    for version in (*SELECTABLE, SEMANTICS):
        terms = resolve_talks(settings={"model_version": version}).values["talks.terms"]
        assert bool(assumed_effects(version)) == (terms == "scale")


@pytest.mark.slow
def test_a_package_of_model_version_13_does_not_name_the_cap():
    earlier = ceasefire.evaluate_package("army=600", runs=4, model_version=13)
    assert CAP.assumption not in " ".join(str(earlier).split())
    assert CAP.assumption in " ".join(str(ceasefire.evaluate_package("army=600", runs=4)).split())


def test_the_findings_name_the_assumed_effects_that_they_switch_off_and_no_other():
    findings = (ROOT / "docs/findings/index.md").read_text("utf-8")
    switched = [option for issue in issues() for option in issue.options if option.is_assumed_to_last]
    [sentence] = assumed_effects(SEMANTICS, switched, style=typeset)
    assert len(switched) == 3 and sentence in findings and CAP.assumption not in findings


@pytest.mark.slow
@pytest.mark.parametrize("model_version", [pytest.param(13, marks=pytest.mark.long), SEMANTICS])
def test_the_survival_of_deals_names_the_assumed_effects_of_its_model_version(model_version, tmp_path):
    settings, quiet = {"model_version": model_version}, {"workers": 1, "progress": False, "figures": False}
    results = ceasefire.sweep(
        {"talks.pressure": [0, 1]}, tmp_path / "deals", settings, runs=2, quantity=SURVIVAL, **quiet
    )
    [sentence] = assumed_effects(model_version)
    notes = results.about(SURVIVAL).answer().notes
    assert [note for note in notes if "By assumption" in note] == [sentence]
    assert sentence not in results.about("agreed").answer().notes


def test_a_declaration_outdates_no_published_result():
    declared = {"delay_days": 90, "assumption": SETTLEMENT.assumption, "assumed_points": {"14": 11}}
    assert without_prose(declared) == without_prose({"delay_days": 90})


@cache
def runs_with(model_version, **words):
    setting = resolve_talks(settings={"model_version": model_version})
    scenario = scenario_of(setting, code_of(PLAN | words), {"scenario.days": 365.0})
    return Arm(calibrated_runs(scenario, seed=1, runs=2000))


def declarations():
    """Return every option in the current model version, and those with an assumption in the earlier ones too."""
    assumed = [name for name, option in OPTIONS.items() if option.assumption]
    return [*product([SEMANTICS], OPTIONS), *product(EARLIER, assumed)]


@pytest.mark.long
@pytest.mark.parametrize(("version", "name"), declarations())
def test_an_option_declares_its_effect_if_it_moves_survival_by_more_than_about_three_points(version, name):
    """The paired changes have 95% margins of up to 1.5 points. After a change of the model, correct issues.toml."""
    issue, option_name = name.split("=")
    estimate = estimate_change(
        QUANTITIES[ONE_YEAR_SURVIVAL], runs_with(version, **{issue: option_name}), runs_with(version)
    )
    change = 100.0 * estimate.value
    option = OPTIONS[name]
    assert bool(option.assumption) == bool(option.assumed_points)
    if points := option.assumed_points.get(str(version)):
        assert change == pytest.approx(points, abs=1.5)
    else:
        assert abs(change) < 3.5
