"""A user's named cases appear under their own labels, and their equal baselines are printed once."""

import re

import pytest

import ceasefire
from analysis.answers.words.baseline_rows import ArmRow, merged
from tests.support.invented_results import invented, simulated
from tests.support.toy_designs import toy_results

OPTIONS = {"our draft": {}, "eFP at $5bn": {"reliability": 0.9}}


def test_a_sentence_quotes_labels_without_the_name_of_their_factor():
    results = toy_results({"named": {"option": OPTIONS}}, lambda values: len(values["option"]) * 2)
    assert re.search(
        r"rises .* for “eFP at \$5bn”: .*, against \d+ for “our draft”$", results.about("cost").finding()
    )
    chosen = results.about("cost", where={"option": "our draft"}).answer()
    assert "for “our draft”" in chosen.question and "“option”" not in chosen.paragraph


def test_labels_of_several_factors_say_which_factor_they_belong_to():
    sizes = {"small": {}, "large": {"reliability": 0.9}}
    named = {"force": sizes, "budget": {"small": {}, "large": {"bad_faith": 0.1}}}
    results = toy_results({"named": named}, lambda values: 30 if values["budget"] == "large" else 20)
    title = results.about("cost").finding()
    assert re.match("with force “small”, .* with budget “large”: .*, against 20 with budget “small”$", title)


def test_equal_figures_name_both_cases_if_neither_is_the_plan():
    results = invented(
        {"parameters": {"rules.russia": ["prospect", "hawkish"]}}, (0, 0, 0.004), (0, 0, 0.004), runs=80
    )
    for text in (results.answer().sentences[0], results.finding()):
        assert "prospect" in text and "hawkish" in text, text


def test_rows_merge_only_within_a_baseline_and_where_all_their_numbers_are_equal():
    rows = [
        ArmRow("alone", ["low", "a"], ["1", "2"]),
        ArmRow("alone", ["low", "b"], ["1", "2"]),
        ArmRow("alone", ["high", "a"], ["1", "2"]),
        ArmRow("alone", ["high", "b"], ["1", "3"]),
        ArmRow("", ["low", "a"], ["1", "2"]),
        ArmRow("", ["low", "b"], ["1", "2"]),
    ]
    assert [row.cells for row in merged(rows)] == [
        ["alone (baseline for low; high)", "a", "1", "2"],
        ["alone (baseline for low)", "b", "1", "2"],
        ["alone (baseline for high)", "b", "1", "3"],
        ["low", "a", "1", "2"],
        ["low", "b", "1", "2"],
    ]


@pytest.mark.slow
def test_seven_cases_print_each_baseline_once_but_export_all():
    cases = {f"option {number}": {"reliability": number / 10} for number in range(1, 7)}
    cases["bad faith"] = {"bad_faith": 0.9}
    survival = simulated(named={"case": cases}, runs=20).about("survival")
    assert [row[0] for row in survival.answer().rows] == [
        "monitoring only (baseline for bad faith)",
        "monitoring only (baseline for all other cases)",
        "Ukraine alone (baseline for bad faith)",
        "Ukraine alone (baseline for all other cases)",
        *cases,
    ]
    assert len(survival.paper_table().body) == 14 + 7


def patient(days):
    class Patient(ceasefire.Russia):
        def at_opportunity(self, situation):
            return 0 if situation.hours < 24 * days else super().at_opportunity(situation)

    return Patient


def firm(share):
    class Firm(ceasefire.Negotiator):
        def insists(self, view):
            return share * view.own[view.admissible].max(initial=0)

    return Firm


TALKS = {"talks.protocol": "alternating", "talks.red_lines": "cost", "talks.meetings": 1, "talks.truces": 1}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "classes", "settings"),
    [
        ("russia", [patient(0), patient(30)], {}),
        pytest.param("talks.ukraine", [firm(0.1), firm(0.99)], TALKS, marks=pytest.mark.long),
    ],
)
def test_two_classes_of_one_name_get_different_labels(key, classes, settings, tmp_path):
    options = {"runs": 4, "days": 30, "workers": 1, "progress": False, "figures": False, "out": tmp_path}
    answer = ceasefire.sweep({key: classes}, settings=settings, **options).answer()
    name = classes[0].__name__
    assert [row[0] for row in answer.rows[-2:]] == [name, f"{name}, no. 2"]
    assert f"{name}, no. 2" in answer.sentences[0] and answer.sentences[0].count(name) == 2


def test_a_baseline_for_a_bare_number_names_its_setting():
    rows = [ArmRow("alone", [label], ["1"], head="exponent") for label in ("0.5", "20%")]
    assert [row.cells[0] for row in rows] == [
        "alone (baseline for exponent = 0.5)",
        "alone (baseline for 20%)",
    ]
