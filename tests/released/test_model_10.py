"""The setting ``model_version=10`` reproduces release 0.5.0, so that its results and games still match."""

import pytest

from ceasefire import compare
from ceasefire.game.treaties import package_values, setting_of
from environment.parameters import LATER_WAR, defaults, schema
from experiments.settings.scenario import resolve
from experiments.talks.engine import worth_of
from experiments.versioning import model_record
from experiments.versioning.earlier_versions import earlier_version, later_parameters
from tests.support.model_version import unlisted_parameters

TEN = {"model_version": 10}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("key", [key for key in later_parameters(10) if key in schema().keys() - {LATER_WAR}])
def test_a_later_parameter_counts_in_the_digest_only_when_it_is_switched_on(key):
    off, spec = later_parameters(10)[key], schema()[key]
    on = next(value for value in spec.choices or (spec.max, spec.min) if value != off)
    base = TEN | ({"response.by_measure": 1} if key == "beliefs.spillover" else {})  # which it needs
    unset, switched_off, switched_on = (resolve(settings=base | own) for own in ({}, {key: off}, {key: on}))
    assert unset.values[key] == off
    assert unset.digest() == switched_off.digest() != switched_on.digest()


def test_every_later_parameter_has_a_value_for_version_10():
    ten = earlier_version(10)
    current = {*model_record.current_defaults(), *defaults()}  # the former omits options that are off
    assert current - ten.defaults.keys() == ten.later.keys(), unlisted_parameters()


@pytest.mark.long
def test_a_comparison_gives_the_published_headline(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    results = compare(runs=400, workers=1, **TEN)
    levels = results.estimates.query("quantity == 'holds' and baseline == ''")
    ranges = {
        row.framework: f"{row.estimate:.0%} ({100 * row.p05:.0f} to {100 * row.p95:.0f})"
        for row in levels.itertuples()
    }
    assert ranges == {
        "monitoring only": "49% (29 to 68)",
        "Ukraine alone": "60% (31 to 82)",
        "multi-tier": "74% (35 to 95)",
    }
    rows = results.answer().rows
    assert [row[1] for row in rows] == ["74%", "60%", "49%"]
    assert rows[0][2] == "+14 (8 to 22)"


@pytest.mark.long
def test_the_stored_package_values_are_those_that_the_version_simulates():
    assert worth_of(setting_of(True, 10)).table() == pytest.approx(package_values(10), rel=1e-9)
