"""The study that varies all assumptions: its sample, and its analysis on synthetic runs whose truth is known."""

from __future__ import annotations

import json
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

from analysis.results.sampled_results import SampledResults
from analysis.results.sections.printed_details import harm_tables
from analysis.results.study_results import Results
from analysis.results.uncertainty import Uncertainty
from environment.errors import BadInput
from experiments.designs import sampling
from experiments.designs.study import load_study, override, parse_study
from experiments.storage.integrity import inspect_folder
from experiments.uncertainty import priors
from experiments.uncertainty.posterior import draws
from experiments.versioning.identity import SEMANTICS
from tests.support.command_line import printed
from tests.support.exhibits import statements
from tests.support.stated_numbers import counts

SMALL = {"sample": {"method": "assumptions", "size": 20}, "runs": 4, "seed": 1}


@pytest.mark.slow
def test_every_parameter_with_a_range_varies_and_the_calibrated_ones_follow_the_posterior() -> None:
    assert {*load_study("all-assumptions").sample.keys} == {*sampling.uncertain()} - {*priors.keys()}
    points = pd.DataFrame(parse_study(SMALL, "test").rows())
    assert {*points} == {*sampling.uncertain()} and (points.nunique() > 1).all()
    posterior = draws()
    assert all(point in posterior for point in points[[*priors.keys()]].to_dict("records"))


@pytest.mark.slow
def test_a_parameter_that_is_set_does_not_vary_and_a_grid_is_refused() -> None:
    study = override(
        parse_study(SMALL, "test"), "--set", settings={"reliability": 0.9, "violator": "strongly"}
    )
    assert not {"reliability.coalition", "ladder.expanded_attack.loss"} & {*study.varied()}
    assert "reliability.ukraine" in study.varied()
    with pytest.raises(BadInput, match="one framework and setting"):
        parse_study(SMALL | {"parameters": {"reliability": [0.1, 0.9]}}, "test")


def synthetic(harmful: float, sets: int = 300, each: int = 40) -> tuple[Uncertainty, np.ndarray]:
    """Return a study and its sets' true contributions. Where `fear` is highest, Russia renounces on day 30."""
    random, number = np.random.default_rng(1), np.repeat(np.arange(sets), each)
    parameters = (
        pd.DataFrame(random.random((sets, 30))).add_prefix("idle").assign(fear=np.linspace(0, 1, sets))
    )
    harmed, gain = parameters["fear"].to_numpy() > 1 - harmful, random.uniform(0.1, 0.4, sets)
    luck = random.random(sets * each)
    early = harmed[number] & (luck < 0.3)

    def arm(name: str, chance: np.ndarray | float, renounced: np.ndarray) -> pd.DataFrame:
        ending = np.select([renounced, luck < chance], ["abrogation", "survived"], "collapse")
        return pd.DataFrame({
            "framework": "multi-tier", "arm": name, "point": np.nan if name == "observe-only" else 0, "baseline": 0,
            "replication": np.arange(sets * each), "status": "done", "parameter_set": number, "block": number,
            "ending": ending, "abrogated_by": np.where(renounced, "Russia", ""), "war_risk": 0.01 * (name == "full"),
            "days_survived": np.select([renounced, ending == "survived"], [30.0, 365.0], 200.0),
        })  # fmt: skip

    never, plan = np.zeros(sets * each, bool), (0.5 + gain * ~harmed)[number]
    runs = pd.concat([arm("observe-only", 0.4, never), arm("full", plan, early)], ignore_index=True)
    study = parse_study(SMALL, "test").model_copy(update={"sample": None})
    results = Results.from_runs(study, runs, arm("ukraine-acts", 0.5, never).assign(points="0"))
    return Uncertainty(results.facts, parameters, 90.0), np.where(harmed, -0.3, gain)


@pytest.mark.slow
def test_the_spread_the_harm_and_its_cause_are_recovered() -> None:
    found, truth = synthetic(0.1)
    rows = found.summary()
    expected = [truth.mean(), *np.quantile(truth, (0.5, 0.95))]
    assert [*rows.loc["contribution", ["mean", "median", "p95"]]] == pytest.approx(expected, abs=0.04)
    assert (
        -0.32 < rows.loc["contribution", "p05"] < -0.22
    )  # outlying sets, at -0.3, are shrunk towards the rest
    assert rows.loc["gain", "mean"] == pytest.approx(truth.mean() + 0.1, abs=0.02)
    assert rows.loc["harm", "mean"] == pytest.approx(0.1, abs=0.01)
    assert rows.loc["harm", "low"] < 0.1 < rows.loc["harm", "high"]
    renounced = found.endings.set_index("ending").loc["renounced_by_russia"]
    assert renounced["low"] < 0.3 < renounced["high"] and renounced["ukraine_alone"] == 0
    assert [*found.markers.query("clear")["parameter"]] == ["fear"]
    exhibit = found.answer()
    *_, cause, markers = exhibit.caveats
    assert 30 in counts(cause)
    assert "fear" in markers and len([*harm_tables(found)]) == 2
    change, spread, shares = (gaps for line in exhibit.results for _, gaps in statements(line))
    plan, alone = exhibit.rows[:2]
    assert (change["before"], change["after"]) == (alone[1], plan[1])
    assert plan[2] == f"{spread['difference'].removesuffix(' points')} ({spread['span']})"
    assert shares["harmed"] == "10%"


@pytest.mark.slow
def test_no_harm_is_reported_where_there_is_none() -> None:
    found, _ = synthetic(0.0)
    assert found.summary().loc["harm", "mean"] < 0.005 and found.endings.empty
    assert not any("marked" in note or "do harm" in note for note in found.answer().caveats)


@pytest.mark.slow
def test_the_chart_counts_failed_runs(monkeypatch) -> None:
    monkeypatch.setattr(Results, "failed", 2)
    found, _ = synthetic(0.1, 30, 4)
    assert b"leave out 2 failed runs" in found.figure_files(["svg"]).popitem()[1]


@pytest.mark.slow
@pytest.mark.parametrize(("sets", "each"), [(5, 4), (30, 1)])
def test_too_few_runs_give_means_and_say_what_is_needed(sets: int, each: int) -> None:
    found, _ = synthetic(0.1, sets, each)
    assert "too few for a spread" in found.answer().paragraph and found.summary()["median"].isna().all()
    assert len(found.tables()) == 3


@pytest.mark.long
@pytest.mark.usefixtures("svg_only")
def test_the_command_stores_what_it_prints_and_results_opens_the_folder(tmp_path: Path, monkeypatch) -> None:
    study, folder = tmp_path / "small.toml", tmp_path / "out"
    study.write_text('runs = 4\ndays = 60\n[sample]\nmethod = "assumptions"\nsize = 20\n', encoding="utf-8")
    said = json.loads(
        printed("sweep", str(study), "--workers", "1", "--out", str(folder), "--format", "json")
    )
    results = Results(folder)
    stored = results.uncertainty.table
    assert not inspect_folder(folder).faults and (folder / "figures" / "estimates.png").is_file()
    assert said == SampledResults(folder).to_dict() | {"folder": str(folder)} and len(stored)
    assert "over 20 sets" in " ".join(results.answer().caveats) and "80 runs" in results.answer().source
    assert {*results.estimates["basis"]} == {"all assumptions"}
    assert results.estimate("strikes", baseline="Ukraine alone").runs == 80
    monkeypatch.setattr("experiments.versioning.identity.SEMANTICS", SEMANTICS + 1)
    for older in (Results(folder), Results(folder).uncertainty):
        assert f"Made by model version {SEMANTICS}" in repr(older)
        assert f"Made by model version {SEMANTICS}" in older._repr_html_()
