"""A value that means "not set" is a case of its own, and never a point on a scale."""

import pytest

import ceasefire
from analysis.formats.answer_table import answer_table
from experiments.settings.table import all_settings
from tests.shown_numbers.invented_runs import invented_model
from tests.support.tiers import long_except

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unrendered")]

UNSET = {row.key: row.spec.unset for row in all_settings() if row.spec.unset is not None}
STUDIES = {key: {"parameters": {key: [0.2, unset, 0.6, 0.9]}} for key, unset in UNSET.items()}
STUDIES["a group"] = {
    "together": {"trust": {"believed_reliability": [0.2, -1, 0.6], "arrival_hours": [12, 18, 24]}},
    "parameters": {"trust": [0.2, -1, 0.6]},
}


def swept(fields, folder):
    with invented_model():
        return ceasefire.sweep(fields, runs=40, out=folder / "runs", workers=1, figures=False, progress=False)


@pytest.mark.parametrize(
    "name", long_except(STUDIES, "believed_reliability", "abrogation.war_value", "a group")
)
def test_a_setting_that_is_swept_with_its_unset_value_has_no_slope_and_no_axis(name, tmp_path):
    parameters = STUDIES[name]["parameters"] | {"verification.success": [0.5, 0.9]}
    results = swept(STUDIES[name] | {"parameters": parameters}, tmp_path)
    assert {*results.slopes()["parameter"]} == {*results.reach(0.1)["parameter"]} == {"verification.success"}
    factors = results.about("cost").factorial.layout.factors
    assert [factor.key for factor in factors if factor.axis] == ["verification.success"]
    assert not (answer_table(results.displayed()).iloc[:, :2] == -100).any(axis=None)
    assert "-100%" not in results.displayed().text(everything=True)


def test_a_threshold_is_sought_only_among_the_values_that_are_set(tmp_path):
    results = swept(STUDIES["believed_reliability"] | {"target": {"survival": 0.5}}, tmp_path)
    assert [*results.facts.tested.values()] == [0.2, 0.6, 0.9]
    assert "-100%" not in results.displayed().text(everything=True)
    assert results.plot().get_xlim()[0] > -0.5 * results.plot().get_xlim()[1]
