"""``--assumptions`` answers for any quantity of a what-if, on runs whose truth is known."""

import pandas as pd
import pytest

import ceasefire
from analysis.answers.patterns import Pattern
from environment.parameters import defaults
from experiments.running.shards import missing_runs
from experiments.storage.integrity import inspect_with_changes
from experiments.storage.layout import CHANGED, SET_FOLDERS
from tests.shown_numbers import invented_runs
from tests.shown_numbers.invented_runs import LINES, invented_model
from tests.support.exhibits import number_in, statements
from tests.support.tiers import long_except

pytestmark = pytest.mark.slow
CAP = {"changes": {"army": "600k"}, "assumptions": True, "runs": 200}
QUIET = {"workers": 1, "figures": False, "progress": False}


@pytest.fixture(autouse=True)
def army_matters():
    """Let the cap cost the partners half a unit of strength, and `army_exponent` (0 to 1) units more."""
    usual_strength = invented_runs._strength_of

    def strength(scenario):
        is_capped = scenario.values["army"] < 800_000 and scenario.framework.name == "multi-tier"
        return usual_strength(scenario) - is_capped * (0.5 + scenario.values["army_exponent"])

    with invented_model(), pytest.MonkeyPatch.context() as patch:
        patch.setattr(invented_runs, "_strength_of", strength)
        yield


@pytest.mark.parametrize(
    ("quantity", "line", "scale", "unit"),
    long_except(
        [
            ("war_risk", "war_risk", 100, "percentage points"),
            ("contribution", "survival", 100, "percentage points"),
            ("major_attacks", "major_attacks", 1, "per year"),
        ],
        ("war_risk", "war_risk", 100, "percentage points"),
    ),
)
def test_the_range_and_the_deciding_assumption_are_those_of_the_quantity(
    quantity, line, scale, unit, tmp_path
):
    result = ceasefire.compare(quantity=quantity, out=tmp_path / "runs", **CAP, **QUIET)
    true_mean = -scale * LINES[line][1]
    [varied] = statements(result.answer().results[1])
    assert varied.pattern is Pattern.ASSUMPTIONS
    assert number_in(varied.gaps["difference"]) == pytest.approx(true_mean, rel=0.1)
    assert [ends.key for ends in result.over_assumptions.deciding] == ["army_exponent"]

    numbers = pd.read_csv(tmp_path / "runs/answer.csv")
    [row] = numbers[numbers["quantity"].str.endswith("over sets of assumptions")].itertuples()
    assert row.unit == unit and row.estimate == pytest.approx(true_mean, rel=0.03)
    assert sorted([row.low_90 / true_mean, row.high_90 / true_mean]) == pytest.approx([0.55, 1.45], abs=0.1)
    assert result.to_dict()["over_assumptions"]["share_of_gains"] == (quantity == "war_risk")
    assert str(ceasefire.load(tmp_path / "runs")) == str(result)
    assert inspect_with_changes(tmp_path / "runs").complete


def test_no_run_is_simulated_twice_if_an_end_is_the_usual_value(tmp_path, monkeypatch):
    simulated, run_shard = [], invented_runs.run_shard

    def noted(task, **options):
        simulated.extend((task.digest, task.seed, run) for run in missing_runs(task))
        return run_shard(task, **options)

    monkeypatch.setattr(invented_runs, "run_shard", noted)
    ranges = {"army_exponent": (defaults()["army_exponent"], 1.0)}
    monkeypatch.setattr("ceasefire.api.assumptions.leading_ranges", lambda *_: ranges)
    assert ceasefire.compare(out=tmp_path, **CAP, **QUIET).over_assumptions.ranges == ranges
    assert simulated and len(set(simulated)) == len(simulated)


@pytest.mark.long
def test_another_quantity_keeps_the_sets(tmp_path):
    ceasefire.compare(out=tmp_path, **CAP, **QUIET)
    risk = ceasefire.compare(out=tmp_path, resume=True, quantity="war_risk", **CAP, **QUIET)
    assert risk.over_assumptions.effect.value == pytest.approx(-LINES["war_risk"][1], rel=0.03)
    assert not (tmp_path / CHANGED / "quarantine" / SET_FOLDERS[0]).exists()
