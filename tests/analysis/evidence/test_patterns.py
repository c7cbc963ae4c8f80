"""Pattern estimators, tested on synthetic data with known answers and on a small simulation."""

import csv
import json
import math
from dataclasses import replace

import numpy as np
import pandas as pd
import pytest

from analysis.estimation.paired_runs import relative_fall
from analysis.evidence.pattern_estimators import (
    MEASURES,
    early_strikes,
    ending_rate,
    estimate_patterns,
    median_lifetime,
    median_truce,
    relative_change,
    share_alive,
    weibull_shape,
)
from analysis.evidence.pattern_runs import LOOSE, at_draw, tasks
from analysis.evidence.patterns import (
    OUTCOMES,
    effects_at,
    patterns_table,
    reads_log,
    record_set,
    targets,
    verdict,
)
from environment.log import Event
from experiments.compiled import run
from experiments.settings.scenario import resolve
from experiments.uncertainty.parameter_sets import replication_scenario
from experiments.uncertainty.posterior import draws
from tests.support.command_line import ceasefire

USES = {"fitted", "held out", "implied", "by construction", "not a test"}


def test_a_censored_median_is_that_of_the_exponential():
    rng = np.random.default_rng(3)
    waits, ends = rng.exponential(14.0, 20_000), rng.exponential(30.0, 20_000)
    truces = [(float(min(w, e)), bool(w < e)) for w, e in zip(waits, ends, strict=True)]
    assert median_truce([{"truces": truces[:7000]}, {"truces": truces[7000:]}]) == pytest.approx(
        14.0 * math.log(2), rel=0.03
    )


def test_the_weibull_shape_is_found_under_censoring():
    days = 400.0 * np.random.default_rng(4).weibull(0.5, 5_000)
    rows = [
        {"ending": "survived" if d > 365 else "collapse", "days_survived": float(min(d, 365.0))} for d in days
    ]
    assert weibull_shape(rows) == pytest.approx(0.5, rel=0.05)
    assert share_alive(rows, 182.0) == pytest.approx(math.exp(-math.sqrt(182 / 400)), rel=0.05)
    assert median_lifetime(rows) == pytest.approx(np.median([d for d in days if d <= 365]))


def test_rates_are_computed_per_day_at_risk():
    terms = [{"recorded": np.full(10, 20.0)}, {"recorded": np.full(4, 20.0)}]
    none = [{"recorded": np.full(10, 100.0)}]
    assert relative_change(terms, none, 0, 10) == pytest.approx(-0.8)
    ended = {"ending": "collapse", "days_survived": 50.0}
    assert ending_rate([ended, {"ending": "survived", "days_survived": 150.0}]) == pytest.approx(1 / 200)


def test_early_strikes_are_counted_against_the_later_rate():
    early = [{"strikes": [1.0, 4.0]}, {"strikes": []}]
    late = [{"strikes": [2.0, 200.0, 300.0], "days_survived": 365.0}]
    assert early_strikes(early, late) == pytest.approx((1 / 6) / (2 / 185))
    assert math.isnan(early_strikes(early, [{"strikes": [], "days_survived": 365.0}]))


def test_every_target_has_a_use_and_a_fitted_one_an_error():
    assert set(targets()) == set(MEASURES)
    for name, row in targets().items():
        assert row["use"] in USES and row["low"] < row["high"] and row["source"], name
        if row["use"] == "fitted":
            assert row["error"] > 0.0 and row["discrepancy"] > 0.0, name
            assert row["low"] <= row["value"] <= row["high"], name


def test_no_fitted_pattern_involves_an_agreed_response():
    for name, row in targets().items():
        if row["use"] == "fitted":
            assert not {"prior multi-tier", "prior observe-only", "ground"} & set(MEASURES[name][1]), name


@pytest.mark.slow
def test_batched_runs_match_individual_runs():
    first, second = (at_draw(draw, 3, 2, 1) for draw in draws(2))
    record_set(("prior multi-tier", first["prior multi-tier"]))  # leaves its odds to the second draw
    second["ground"] = tasks(1, 1)["ground"][2:9:3] + tasks(1, 1)["ground"][10:13]
    for name, group in second.items():
        for (scenario, *place), record in zip(group, record_set((name, group)), strict=True):
            log, outcomes = run(replace(scenario), *place)
            assert all(record[key] == outcomes[key] for key in OUTCOMES)
            if reads_log(name):
                assert record["recorded"].tolist() == [row.x for row in log if row.event == Event.BACKGROUND]
                assert len(record["truces"]) == sum(row.event == Event.RECOMMITMENT for row in log)
    assert reads_log("loose") and not reads_log("ground")


@pytest.mark.long
def test_every_target_is_measured_and_given_an_interval():
    results = {name: record_set((name, group[:6])) for name, group in tasks(6, 1).items()}
    drawn = [estimate_patterns(results), {"recorded": 1.0}]
    found = patterns_table(results, drawn, 1).set_index("name")
    assert set(found.index) == set(targets())
    recorded = found.loc["recorded"]
    assert recorded["low"] <= recorded["ours"] <= recorded["high"]
    assert recorded["median"] == pytest.approx((recorded["ours"] + 1.0) / 2)
    at = effects_at(results)
    assert at["reliability"].tolist() == [0.22, 0.41, 0.5, 0.745]
    assert (at["low"] <= at["effect"]).all() and (at["effect"] <= at["high"]).all()
    plain, answered = (np.array([r["violence"] for r in results[name]]) for name in ("observed", "r 0.41"))
    right = relative_fall(answered, plain)  # the interval of every effect, corrected for skewness
    assert at.iloc[1].tolist() == [0.41, right.value, right.low, right.high]


def _responses(scenario, runs):
    return record_set(("responses", [(scenario, 1, i) for i in range(runs)]))


@pytest.mark.slow
def test_the_speed_and_force_of_partners_are_read_from_a_scripted_attack():
    def measured(**settings):
        return estimate_patterns(
            {"responses": _responses(resolve("multi-tier", "certain", settings, days=20), 3)}
        )

    prompt = measured()
    assert prompt["prompt_response"] == prompt["force_major"] == 1.0 and math.isnan(prompt["force_lesser"])
    assert measured(**{"response.preagreed_minimum_hours": 60.0})["prompt_response"] == 0.0
    assert prompt["fire_major"] == 1.0 and math.isnan(prompt["fire_lesser"])
    supported = measured(**{"conduct.major": "support"})
    assert supported["force_major"] == supported["fire_major"] == 0.0


def test_ukraine_is_not_counted_among_the_partners():
    (record,) = _responses(resolve("ukraine-acts", "certain", days=20), 1)
    assert record["responses"] == [(True, False, False, [])]


def test_the_verdict_depends_on_the_estimate_and_its_interval():
    assert verdict(1.5, 0.0, 3.0, 1.0, 2.0) == "inside"
    assert verdict(2.5, 1.9, 3.0, 1.0, 2.0) == "touches"
    assert verdict(2.5, 2.1, 3.0, 1.0, 2.0) == "outside"
    assert verdict(math.nan, math.nan, math.nan, 1.0, 2.0) == "unknown"


def test_calibrated_parameters_come_from_the_draw_and_others_have_their_defaults():
    draw = draws(1)[0]
    sets = at_draw(draw, 1, 2, 1)
    for key, value in draw.items():
        assert sets["observed"][0][0].values[key] == value
        assert sets["prior none"][1][0].values[key] == value
        if key not in LOOSE:
            assert sets["loose"][0][0].values[key] == value
    free = "readiness.recovery_days"
    assert free not in draw
    assert (
        sets["prior none"][1][0].values[free] == sets["observed"][0][0].values[free] == resolve().values[free]
    )


def test_survival_is_validated_on_the_runs_that_a_comparison_makes():
    groups = tasks(1, 3)
    for framework in ("none", "observe-only", "multi-tier"):
        for scenario, seed, replication in groups[f"prior {framework}"]:
            assert scenario.digest() == replication_scenario(resolve(framework), 3, replication).digest()
            assert seed == 3


@pytest.mark.long
def test_validate_writes_its_tables(tmp_path):
    found = ceasefire("validate", "--runs", "4", "--draws", "1", "--out", str(tmp_path), "--format", "json")
    assert found.exit_code == 0, found.output
    said = json.loads(found.stdout)
    with (tmp_path / "patterns.csv").open(encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    assert [row["name"] for row in rows] == list(targets())
    assert [row["name"] for row in rows if row["verdict"] == "not compared"] == [
        "force_lesser",
        "force_major",
    ]
    rows = [row for row in rows if row["use"] != "not a test"]
    assert {row["verdict"] for row in rows if row["ours"]} <= {"inside", "touches", "outside"}
    assert {row["verdict"] for row in rows if not row["ours"]} <= {"unknown"}  # four runs may say nothing
    assert (
        float(rows[0]["ours"]) == pytest.approx(said["tidy"][0]["estimate"], rel=1e-5)
        and rows[0]["post_high"]
    )
    assert json.loads((tmp_path / "provenance.json").read_text("utf-8"))["seed"] == 1
    for name in ("patterns", "other-ceasefires", "enforcers"):
        table = pd.read_csv(tmp_path / f"{name}.csv")
        assert len(pd.read_stata(tmp_path / f"{name}.dta")) == len(table) > 0
        assert (tmp_path / f"{name}.xlsx").stat().st_size > 5000
