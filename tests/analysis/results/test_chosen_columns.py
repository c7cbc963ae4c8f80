"""A summary gains the quantity that its study names, and keeps its usual numbers."""

import pickle

import pytest

import ceasefire
from analysis.results.study_results import Results
from tests.support.invented_results import ranked, simulated

SMALL = {"runs": 4, "days": 30, "workers": 1, "figures": False, "progress": False, "quantity": "cost"}


def asking(results, quantity):
    study = results.study.model_copy(update={"quantity": quantity})
    return Results.from_runs(study, results.runs, results.without_partners)


@pytest.mark.slow
def test_a_sweep_has_the_quantity_in_every_case_and_baseline():
    usual = simulated(runs=8, parameters={"reliability": [0.9, 0.1]})
    table = asking(usual, "cost").summary()
    assert table[usual.summary().columns].equals(usual.summary())
    expected = [
        *map(usual.estimate, ["cost_monitoring_only", "cost_ukraine_alone", "cost", "cost"], [0, 0, 0, 1])
    ]
    assert table["cost"].tolist() == [each.value for each in expected]
    assert table["cost_high"].iloc[-1] == expected[-1].high
    gains = asking(usual, "survival_gain").summary()["survival_gain"]
    assert gains.isna().tolist() == [True, True, False, False]


def test_a_ranking_has_the_quantity_in_its_own_order():
    results = ranked("gains", {"small": (10, 0, 30.0), "large": (80, 0, 30.0)})
    table = asking(results, "collapse_risk").summary()
    assert table["collapse_risk"].to_dict() == pytest.approx({"as agreed": 0.5, "large": 0.3, "small": 0.475})


@pytest.mark.slow
def test_a_what_if_has_the_quantity_and_the_runs_before_and_after(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    results = ceasefire.compare("plan", "ad-hoc", changes={"reliability": 1}, fixed_parameters=True, **SMALL)
    [row] = results.summary().to_dict("records")
    for each in results.tidy("cost").itertuples():
        assert row[f"{each.framework}_cost_{each.case}"] == pytest.approx(each.estimate)
    assert {*results.runs["case"]} == {"before", "after"}
    assert str(ceasefire.load(results.folder)) == str(pickle.loads(pickle.dumps(results)))


@pytest.mark.long
def test_a_study_of_all_assumptions_gains_a_row(tmp_path):
    results = ceasefire.sweep({"sample": {"method": "assumptions", "size": 4}}, tmp_path / "all", **SMALL)
    assert results.summary().loc["cost", "mean"] == pytest.approx(results.tidy("cost")["estimate"].item())
    assert ceasefire.load(results.folder).summary().equals(results.summary())
