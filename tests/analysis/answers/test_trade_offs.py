"""Test the leader and its risk, the cross table, survival curves and the drawn values of ranges."""

from __future__ import annotations

import pytest
from matplotlib.figure import Figure
from matplotlib.text import Text

from analysis.storage.range_values import with_range_values
from experiments.sweep import scenario_at
from experiments.uncertainty.parameter_sets import replication_scenario
from tests.support.exhibits import number_in
from tests.support.invented_results import ranking_of, simulated


@pytest.fixture(scope="module")
def two_years():
    frameworks = ["ukraine-acts", "plan", "snapback"]
    settings = {"reliability": 1, "arrival_hours": 18}  # so that 100 runs show the plan's lead
    return simulated(frameworks=frameworks, settings=settings, runs=100, days=730, fixed_parameters=False)


@pytest.mark.slow
def test_the_leader_is_named_with_its_risk_and_that_of_the_runner_up(two_years):
    cases, exhibit = ranking_of(two_years), two_years.answer()
    assert (cases.best, cases.ranked) == (1, [1, 2, 0])
    survival = [100 * two_years.estimate("lasts", point).value for point in (1, 0, 2)]
    assert [number_in(row[1]) for row in exhibit.rows[:3]] == pytest.approx(survival, abs=0.5)
    assert number_in(exhibit.rows[0][-1]) == pytest.approx(
        100 * two_years.estimate("war-by", 1).value, abs=0.05
    )
    assert "within two years" in " ".join(exhibit.heads[-1].split())
    assert any("snapback, the risk of direct war is zero by assumption" in note for note in exhibit.caveats)


@pytest.mark.slow
@pytest.mark.parametrize("bad_faith", [0, 0.3])
def test_charts_say_when_good_faith_is_assumed(bad_faith):
    results = simulated(frameworks=["plan"], settings={"bad_faith": bad_faith}, runs=8, days=30)
    for plot in (results.plot, results.plot_survival):
        texts = plot(Figure().subplots()).figure.findobj(Text)
        words = " ".join(word for text in texts for word in text.get_text().split())
        assert ("good faith" in words) == (bad_faith == 0)


@pytest.mark.slow
def test_a_risk_that_is_zero_by_assumption_has_no_interval():
    varied = {"parameters": {"reliability": [0.2, 0.9]}, "target": {"survival": 0.7}}
    lines = str(simulated(framework="snapback", fixed_parameters=False, **varied)).splitlines()
    assert [line.split()[-1] for line in lines if line.startswith(("20%  ", "90%  "))] == ["0%", "0%"]


@pytest.mark.slow
def test_equal_frameworks_have_no_leader():
    results = simulated(frameworks=["plan", "snapback"], settings={"reliability": 0}, runs=8, days=30)
    assert ranking_of(results).best is None


@pytest.mark.slow
def test_survival_curves_end_at_the_numbers_of_the_table(two_years):
    axes = two_years.plot_survival(Figure().subplots())
    ends = {line.get_label(): line.get_xydata()[-1] for line in axes.lines}
    for label, row in (("the plan", "multi-tier"), ("Ukraine alone", "Ukraine alone")):
        assert ends[label] == pytest.approx([2, two_years.summary()["survival"][row]])


@pytest.mark.slow
def test_two_factors_give_a_table_and_their_main_effects():
    results = simulated(parameters={"arrival_hours": [18, 19], "bad_faith": [0, 0.4, 0.8]}, runs=60, days=60)
    answer = results.answer()
    shares = results.tidy("survival").pivot(index="bad_faith", columns="arrival_hours", values="estimate")
    assert [row[0] for row in answer.rows[:4]] == [
        "18 hours, 0%",
        "18 hours, 40%",
        "18 hours, 80%",
        "19 hours, 0%",
    ]
    assert [number_in(row[1]) for row in answer.rows[:6]] == pytest.approx(
        [*(100 * shares.T).to_numpy().flat], abs=0.5
    )
    assert "bad faith from 0% to 80%" in answer.results[0] and " lowers " in answer.results[0]


@pytest.mark.slow
def test_runs_have_the_values_that_were_simulated():
    results = simulated(
        parameters={"reliability": ["0.1..0.3", "0.6..0.9"]},
        settings={"arrival_hours": "12..72"},
        runs=8,
        days=5,
        fixed_parameters=False,
    )
    runs = with_range_values(results.runs, results.study)
    for run in runs.query("arm == 'full'").iloc[::4].itertuples():
        values = replication_scenario(scenario_at(results.study, int(run.point)), 1, run.replication).values
        assert run.reliability_drawn == values["reliability.usa"]
        assert run.arrival_hours == pytest.approx(6 + values["response.preagreed_mean_hours"])
    baseline = runs.query("arm == 'observe-only'")
    assert baseline["arrival_hours"].nunique() == 2 and baseline["reliability_drawn"].isna().all()
