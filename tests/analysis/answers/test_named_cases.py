"""A user's named cases appear under their own labels."""

import pytest

import ceasefire
from tests.support.invented_results import invented, simulated
from tests.support.toy_designs import toy_results

OPTIONS = {"our draft": {}, "eFP at $5bn": {"reliability": 0.9}}


def test_a_result_quotes_labels():
    results = toy_results({"named": {"option": OPTIONS}}, lambda values: len(values["option"]) * 2)
    assert "Changing “option” from “our draft” to “eFP at $5bn” raises" in results.about("cost").finding()
    assert results.about("cost", where={"option": "our draft"}).answer().given == ["option: our draft"]


def test_labels_of_several_factors_say_which_factor_they_belong_to():
    sizes = {"small": {}, "large": {"reliability": 0.9}}
    named = {"force": sizes, "budget": {"small": {}, "large": {"bad_faith": 0.1}}}
    results = toy_results({"named": named}, lambda values: 30 if values["budget"] == "large" else 20)
    title = results.about("cost").finding()
    assert title.startswith("Changing “budget” from “small” to “large” (force: averaged) raises")


def test_equal_figures_name_both_cases_if_neither_is_the_plan():
    results = invented(
        {"parameters": {"rules.russia": ["prospect", "hawkish"]}}, (0, 0, 0.004), (0, 0, 0.004), runs=80
    )
    assert "prospect" in results.finding() and "hawkish" in results.finding()


@pytest.mark.slow
def test_seven_cases_print_each_baseline_once_but_export_all():
    cases = {f"option {number}": {"reliability": number / 10} for number in range(1, 7)}
    cases["bad faith"] = {"bad_faith": 0.9}
    survival = simulated(named={"case": cases}, runs=20).about("survival")
    baselines = ["Ukraine alone (option 1)", "monitoring only (option 1)"]
    assert [row[0] for row in survival.answer().rows] == [*cases, *baselines]
    assert any(
        note.startswith("With Ukraine alone:") and "(bad faith)" in note for note in survival.answer().also
    )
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
    assert [row[0] for row in answer.rows[:2]] == [name, f"{name}, no. 2"]
    assert f"{name}, no. 2" in answer.results[0] and answer.results[0].count(name) == 2
