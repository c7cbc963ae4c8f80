"""Single numbers that readers see, each against a value that is worked out by hand."""

import io
from zipfile import ZipFile

import numpy as np
import pandas as pd
import pytest

from analysis.answers.exhibit import Exhibit
from analysis.answers.number_rows import NumberRow
from analysis.estimation.arms import Arm
from analysis.estimation.estimates import Estimate
from analysis.estimation.mechanisms import attribute
from analysis.estimation.vocabulary import Measure
from analysis.formats.answer_table import answer_table, case_table
from analysis.formats.table_files import workbook
from tests.support.toy_designs import toy_results, with_outcomes


def constant_case(value):
    return [Arm({"replication": np.arange(400), "own": np.full(400, value), "days_survived": np.ones(400)})]


def test_a_fall_from_five_to_four_is_twenty_per_cent():
    """If a switch leaves a fall to 4.5, it removes half of the effect."""
    switched = {
        "none": [constant_case(5.0), constant_case(4.0)],
        "deterrence": [constant_case(5.0), constant_case(4.5)],
    }
    changes = attribute(Measure.named("own", own_outcomes=["own"]), switched, is_relative=True).changes
    assert changes["none"].effect.value == pytest.approx(-0.2)
    assert changes["deterrence"].share.value == pytest.approx(0.5)


def test_a_workbook_has_the_interval_that_its_heading_names():
    row = NumberRow({}, "survival", "%", Estimate(0.74, 0.72, 0.76, p05=0.5, p95=0.9))
    table = case_table(Exhibit(question="", results=[], numbers=lambda: [row]))
    assert table.filter(like="90%").iloc[0].tolist() == [50, 90]


def test_an_accompanying_outcome_allows_for_the_three_pairs_of_three_cases():
    """Bonferroni's margin is then 2.39 standard errors, instead of 1.96."""
    outcomes = {"a": (0.5, 30, 0.05), "b": (0.6, 20, 0.05), "c": (0.9, 10, 0.05)}
    design = {"named": {"option": {name: {"reliability": values[0]} for name, values in outcomes.items()}}}
    rows = with_outcomes(design, lambda case: outcomes[case["option"]]).about("survival").numbers()
    change = next(row.estimate for row in rows if row.is_change and "major attacks" in row.quantity)
    assert (change.high - change.low) / 2 / change.error == pytest.approx(2.39, abs=0.03)


def test_cases_whose_labels_are_equal_keep_their_own_numbers():
    attacks = {0.2: 10, 0.50000001: 20, 0.50000002: 40}
    design = {"parameters": {"reliability": [*attacks]}, "figure": {"ranking": "gains"}}
    results = toy_results(design, lambda case: attacks[case["reliability"]], noise=0)
    for chosen in ([*attacks], [0.2, 0.50000002]):
        table = results.about("major_attacks", where={"reliability": chosen}).tidy()
        assert table["reliability"].tolist() == chosen
        assert table["estimate"].tolist() == pytest.approx([attacks[value] for value in chosen], abs=1)


def test_a_threshold_keeps_its_cases_beside_its_rival():
    attacks = {0.2: 40, 0.9: 30, "default": 10}
    design = {
        "framework": "snapback",
        "parameters": {"reliability": [0.2, 0.9]},
        "target": {"matches": "plan"},
    }
    asked = toy_results(design, lambda case: attacks[case["reliability"]], noise=0).about("major_attacks")
    table = answer_table(asked.answer()).head(3)
    assert table["framework"].tolist() == ["snapback", "snapback", "plan"]
    assert table["estimate"].tolist() == pytest.approx([40, 30, 10], abs=1)


def test_a_label_in_braces_is_no_formula():
    frame = pd.DataFrame({"{=1+1}": ["{=3+3}"]})
    with ZipFile(io.BytesIO(workbook({"a": frame, "b": frame}, ["title", "{=4+4}"], ["{=5+5}"]))) as book:
        assert book.read("xl/sharedStrings.xml").count(b"{=") == 4
        assert not any(b"<f " in book.read(f"xl/worksheets/sheet{number}.xml") for number in (1, 2))
