"""Evaluating one package of terms, from Python and with ``ceasefire talks --package``."""

from __future__ import annotations

import json
from dataclasses import replace

import pytest

from agents.talks.verdicts import Verdict
from analysis.estimation.estimates import proportion
from analysis.estimation.reported import Estimate
from analysis.results.talks.package import PackageResults
from ceasefire import BadInput, evaluate_package
from ceasefire.api.in_memory import results_in_memory
from environment.talks.packages import code_of, package_words
from experiments.designs.study import parse_study
from experiments.talks import terms
from experiments.talks.setting import resolve_talks
from tests.support.command_line import ceasefire, printed


@pytest.mark.slow
def test_a_firm_russia_names_every_red_line_that_a_package_crosses():
    result = evaluate_package({"deployment": "rear", "army": 600}, runs=8)
    text = " ".join(str(result).split())
    assert {*result.refusals["Russia"]} == {"deployment", "line", "sequence"}
    assert result.acceptance["Russia"].value == 0 and not result.refusals["Russia, if flexible"]
    assert "red lines on Western troops" in text


@pytest.mark.slow
def test_concessions_to_one_side_move_the_chances_of_signing_in_opposite_directions():
    flexible = {"talks.red_lines": "cost", "weight.russia.aims": 0}
    for_russia, for_ukraine = (
        evaluate_package(package, settings=flexible, runs=20)
        for package in ("line=withdrawal army=600 sanctions=lifted", "deployment = rear; army=uncapped")
    )
    assert for_russia.acceptance["Russia"].value > for_ukraine.acceptance["Russia"].value + 0.5
    assert for_ukraine.acceptance["Ukraine"].value > for_russia.acceptance["Ukraine"].value + 0.5
    assert [*for_russia.verdicts] == ["Russia", "Ukraine"] and "red lines" in for_russia.changed


@pytest.mark.slow
def test_survival_and_risk_equal_those_of_a_study_of_the_same_terms():
    result = evaluate_package("army=600,sanctions=phased", runs=80)
    settings = terms.ceasefire(resolve_talks(), code_of(result.package)).settings
    fields = {"settings": dict(settings), "parameters": {"framework": ["multi-tier"]}, "violators": []}
    study = parse_study({"name": "terms", "runs": 80} | fields, "test")
    rows = results_in_memory(study).tidy().query("framework == 'multi-tier'").set_index("quantity")
    for key, found in (("survival", result.survival), ("war_risk", result.war_risk)):
        assert [*rows.loc[key, ["estimate", "p05", "p95"]]] == pytest.approx(
            [found.value, found.p05, found.p95]
        )


@pytest.mark.parametrize(
    ("package", "message"),
    [
        ("lin=zone", "did you mean 'line'"),
        ("line=zon", "did you mean 'zone'"),
        ("line", "current, zone or withdrawal"),
        ("army=600,army=800", "one option"),
        ("guarantee=observe-only,deployment=rear", "fit together"),
        (3, "options by issue"),
    ],
)
def test_a_bad_package_gets_one_message(package, message):
    with pytest.raises(BadInput, match=message):
        evaluate_package(package)


@pytest.mark.slow
def test_the_command_prints_the_result_of_the_library_and_writes_its_figure(tmp_path, svg_only):
    result, words = evaluate_package("line=zone", runs=8), ("talks", "--package", "line=zone", "--runs", "8")
    assert str(result) in printed(*words, "--out", str(tmp_path))
    assert "sign this package" in (tmp_path / "package.svg").read_text("utf-8")
    assert json.loads(printed(*words, "--format", "json")) == result.to_dict()
    assert [point.get_xdata()[0] for point in result.plot().lines] == [*result.summary()["estimate"]]
    assert ceasefire(*words, "--rounds").exit_code == ceasefire("talks", "--runs", "8").exit_code == 2


@pytest.mark.parametrize(
    ("survival", "named"),
    [
        (Estimate(0.8, 0.7, 0.9, p05=0.6, p95=0.95, runs=400), "(90% range) lasts a year 80% (60 to 95)"),
        (Estimate(0.8, 0.7, 0.9, runs=60), "(95% interval) lasts a year 80% (70 to 90)"),
        (Estimate(0.8, runs=12), "12 runs are too few for an interval"),
    ],
)
def test_an_answer_names_only_the_intervals_that_it_has_and_none_of_zero_width(survival, named):
    sides = ("Russia", "Ukraine")
    result = PackageResults(
        package=package_words(0),
        verdicts={side: Verdict(side, True, None, False, ()) for side in sides},
        acceptance=dict.fromkeys(sides, replace(proportion(12, 12), runs=12)),
        refusals=dict.fromkeys(sides, ()),
        vetoes=[],
        survival=survival,
        war_risk=Estimate(0.004),
        changed="",
    )
    text = " ".join(str(result).split())
    assert named in text and ("90% range" in text) == ("90% range" in named)
    assert "100% (76 to 100)" in text  # Wilson's interval for 12 of 12 begins at 12 / (12 + 1.96²)
