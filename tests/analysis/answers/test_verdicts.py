"""Every answer gives one of three verdicts. The runs are invented, so that each number can be worked out by hand."""

from __future__ import annotations

import math
from dataclasses import replace

import numpy as np
import pandas as pd
import pytest

import ceasefire
from analysis.answers.advice import advice_notes
from analysis.answers.exhibit_notes import TOO_FEW_RUNS
from analysis.estimation.reported import Estimate
from analysis.estimation.runs_needed import chance_of_verdict, deciding_multiple
from analysis.estimation.verdicts import SMALL_SHARE, Verdict, verdict_of
from analysis.estimation.vocabulary import Measure
from analysis.results.exports.answer_files import answer_files
from analysis.results.quantity_results import QuantityResults
from analysis.results.study_results import Results
from analysis.results.talks.experiment import talks_experiment
from analysis.wording.notes import ADVICE, SCALED_RISKS
from experiments.designs.study import parse_study
from experiments.designs.study_commands import command_in_folder, command_with_runs
from tests.support.command_line import printed
from tests.support.invented_results import exact_sweep, invented
from tests.support.stated_numbers import percentages
from tests.support.toy_designs import with_outcomes

SCALE = {"parameters": {"reliability": [0.2, 0.8]}}
UNCHANGED = (0, 0, 0.004)


def advice_of(results):
    return [note for note in results.answer().advice if note.topic == ADVICE]


def with_columns(results, **columns):
    """Return results whose columns have one value at each of two design points, with noise that sums to zero."""
    runs = results.core_runs.copy()
    for name, (first, second) in columns.items():
        noise = 1 + 0.01 * (-1) ** runs["replication"]
        runs[name] = np.where(runs["point"] == 1, second, first) * noise * runs["days_survived"] / 365
    return Results.from_runs(results.study, runs, results.without_partners)


@pytest.mark.parametrize(
    ("low", "high", "verdict"),
    [
        (0.003, 0.008, Verdict.SMALL),
        (-0.009, 0.009, Verdict.SMALL),
        (0.001, 0.011, Verdict.CHANGE),
        (-0.011, -0.001, Verdict.CHANGE),
        (-0.001, 0.011, Verdict.UNDECIDED),
        (-0.011, 0.001, Verdict.UNDECIDED),
        (0.0, 0.02, Verdict.UNDECIDED),
        (math.nan, math.nan, Verdict.UNDECIDED),
    ],
)
def test_the_interval_alone_decides_the_verdict(low, high, verdict):
    assert verdict_of(Estimate(0.5, low, high), SMALL_SHARE) is verdict


@pytest.mark.parametrize(
    ("name", "level", "size"),
    [
        ("survival", 0.7, 0.01),
        ("war_risk", 0.004, 0.001),
        ("major_attacks", 2, 0.1),
        ("fighting_intensity", 0.04, 0.002),
        ("spared", 2, 0.05),
    ],
)
def test_each_quantity_declares_what_is_small(name, level, size):
    assert Measure.named(name).small_amount(level).size == pytest.approx(size)


def test_a_small_but_certain_change_is_called_small_and_stays_clear_in_tables():
    results = invented(SCALE, UNCHANGED, (20, 0, 0.004))  # 20 of 4,000 runs are half a point
    assert "about the same" in results.finding()
    assert results.about("survival").main_effects()["clear"].tolist() == [True]
    assert not advice_of(results)


def test_a_fall_in_every_lasting_pair_is_a_fall():
    results = invented(SCALE, (32, 0, 0.004), (0, 40, 0.004), runs=80)
    assert "lowers" in results.finding() and percentages(results.finding()) == [20, 80, 90, 0]


def test_an_undecided_change_has_both_levels_and_a_command_on_one_line():
    results = invented(SCALE, UNCHANGED, (6, 2, 0.004), runs=40)  # 20 and 24 of 40 runs last
    assert "no clear difference" in results.finding() and percentages(results.finding()) == [20, 80, 50, 60]
    [effect] = results.about("survival").main_effects().itertuples()
    assert results.answer().rows[1][2] == f"+10 ({100 * effect.low:.0f} to {100 * effect.high:+.0f}), unclear"
    [advice] = advice_of(results)
    assert advice.command.startswith("ceasefire sweep --vary reliability=0.2,0.8 --runs ")
    assert f"  {advice.command}" in str(results).splitlines()
    assert f"    {advice.command}" in answer_files(results, "")["answer.md"].decode().splitlines()


def test_a_change_without_an_interval_is_undecided_even_if_no_run_differs():
    results = invented(SCALE, UNCHANGED, UNCHANGED, runs=8)
    assert "makes no clear difference" in results.finding()
    assert TOO_FEW_RUNS in results.answer().warnings


@pytest.mark.slow
def test_no_command_is_offered_if_no_practical_size_would_decide():
    # The error is sqrt(8000) / 10,000 = 0.9 points, so twice the runs still give a margin of over one point.
    [advice] = advice_of(invented(SCALE, UNCHANGED, (4000, 4000, 0.004), runs=10_000))
    assert advice.startswith("No practical number of runs") and not advice.command


def test_a_wide_interval_is_never_called_hopeless():
    """However wide the interval of 12 talks, the largest practical number is more likely than not to decide."""
    experiment = talks_like(invented(SCALE, UNCHANGED, UNCHANGED, runs=12))
    for margin in (0.15, 0.38, 0.6):
        [advice] = advice_notes(
            experiment, Estimate.around(0.0, margin), SMALL_SHARE, Measure.named("survival")
        )
        assert "No practical number" not in advice and "instead of 12" in advice


def talks_like(results):
    """Return an experiment with the smaller limit on runs that talks have."""
    experiment = results._experiment()
    study = results.study.model_copy(update={"kind": "talks"})
    return experiment._replace(facts=replace(experiment.facts, study=study))


def test_runs_without_an_interval_forecast_nothing():
    [advice] = advice_of(invented(SCALE, UNCHANGED, UNCHANGED, runs=8))
    assert advice.startswith("It is not clear how many runs") and advice.command


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("years", "is_advised"), [([5, 50], False), ([1.1, 50], False), ([0.2, 0.5], True)])
def test_more_runs_are_not_advised_for_a_period_that_is_too_short(years, is_advised):
    results = invented({"parameters": {"guarantee_years": years}}, UNCHANGED, (6, 2, 0.004), runs=40)
    assert bool(advice_of(results)) == is_advised


def test_the_chance_of_a_verdict_counts_both_a_change_and_a_small_amount():
    # Four times the runs halve the margin to 1, and the new estimate has the standard deviation sqrt(3/4).
    difference = Estimate(0.0, -2.0, 2.0, 1.0)
    assert chance_of_verdict(difference, small=0, multiple=4) == pytest.approx(0.248, abs=0.001)
    assert chance_of_verdict(difference, small=1.5, multiple=4) == pytest.approx(0.248 + 0.436, abs=0.001)
    assert deciding_multiple(difference, small=2, multiples=[2, 4, 8]) == 4
    assert deciding_multiple(difference, small=0, multiples=[2, 4, 8]) == math.inf


def test_the_advised_command_keeps_every_choice_of_the_study():
    fields = {
        "seed": 3,
        "days": 90,
        "framework": "snapback",
        "settings": {"bad_faith": 0.3},
        "quantity": "cost",
    }
    command = command_with_runs(parse_study(SCALE | fields, "test"), 400, "incursions", "Ukraine alone")
    assert command == (
        "ceasefire sweep --vary reliability=0.2,0.8 --runs 400 --seed 3 --framework snapback --days 90 "
        "--set bad_faith=0.3 --quantity incursions --baseline ukraine-alone"
    )
    assert not command_with_runs(parse_study(SCALE | {"comparison": "shared"}, "test"), 400)


NAMED = {"named": {"case": {"usual": {}, "slower partners": {"arrival_hours": 48}}}}


def test_a_study_that_options_cannot_describe_is_extended_in_its_folder():
    [advice] = advice_of(invented(NAMED, UNCHANGED, (6, 2, 0.004), runs=40))
    assert advice.endswith(f"In the results folder, run: {advice.command}")
    assert advice.command.startswith("ceasefire sweep study.toml --out . --resume --runs ")
    assert "--quantity" not in advice.command
    assert not command_in_folder(parse_study(NAMED | {"precision": 0.5}, "test"), 400)


@pytest.mark.slow
def test_the_command_for_a_results_folder_runs_there_as_printed(tmp_path, monkeypatch, unrendered):
    study = parse_study(NAMED | {"runs": 4, "days": 10}, "test")
    results = ceasefire.sweep(study, tmp_path / "results", workers=1, progress=False)
    command = command_in_folder(results.study, 8, "incursions", "Ukraine alone")
    monkeypatch.chdir(results.folder)
    printed(*command.split()[1:], "--workers", "1")
    extended = ceasefire.load(".").study
    assert (extended.runs, extended.quantity, extended.baseline) == (8, "incursions", "Ukraine alone")
    assert extended.named == study.named


def test_an_undecided_risk_has_both_levels_in_the_table_and_no_line():
    results = invented(SCALE, (0, 0, 0.0), (0, 0, 0.007), runs=8)
    answer = results.answer()
    assert [row[-1] for row in answer.rows[:2]] == ["0.0%", "0.7%"]
    assert "direct war" not in answer.paragraph


def test_a_short_sweep_says_that_its_risks_are_scaled_up_even_if_they_are_zero():
    assert SCALED_RISKS in exact_sweep(0.9, 0.95, runs=40).answer().notes


@pytest.fixture(scope="module")
def lasting_longer():
    return with_outcomes(SCALE, lambda point: (point["reliability"], 1, 0.05))


def test_a_small_rate_has_two_significant_digits(lasting_longer):
    rising = with_columns(lasting_longer, violations_5=(0.057, 0.124))
    assert "from 0.06 to 0.12 a year" in rising.answer().paragraph


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("factor", "is_stated"), [(1.02, False), (1.2, True)])
def test_a_small_change_takes_no_line_and_disagrees_with_nothing_but_keeps_its_rows(
    lasting_longer, factor, is_stated
):
    results = with_columns(lasting_longer, violations_5=(1, factor), violence_before=(20, 20 * factor))
    answer = results.answer()
    assert ("major attacks" in answer.paragraph) == is_stated
    assert bool(answer.to_explain) == is_stated
    changes = [row.relative_change for row in answer.numbers() if row.relative_change]
    assert changes[0] == pytest.approx(factor - 1, abs=0.002)
    assert any(row.is_change and "intensity" in row.quantity for row in answer.numbers())


def gains_in_talks(*cases):
    """Return the answer about Ukraine's gain in 100 talks. Each case lists the gains of its agreements."""
    study = parse_study({"parameters": {"talks.pressure": [0, 1]}, "runs": 100, "seed": 1}, "test")
    frames = []
    for point, gains in enumerate(cases):
        column = np.array([*gains, *[np.nan] * (100 - len(gains))])
        columns = {"framework": "multi-tier", "arm": "full", "point": point, "baseline": 0, "status": "done"}
        columns |= {"talks.pressure": point, "replication": np.arange(100), "days_survived": 0.0}
        columns["ending"] = "collapse"
        frames.append(pd.DataFrame(columns | {"gain_ukraine": column, "agreed": np.isfinite(column)}))
    runs = pd.concat([frames[0].assign(arm="observe-only"), *frames], ignore_index=True)
    return QuantityResults(talks_experiment(study, runs), "gain_ukraine").answer()


def test_an_answer_about_gains_first_compares_the_same_talks_and_then_says_that_more_agree():
    gains = np.linspace(0.2, 0.4, 30)
    answer = gains_in_talks(gains, [*gains, *[0.0] * 30])
    shared, overall = answer.results[:2]
    assert (
        "(talks: the 30 that agree in both cases)" in shared and "lowers" not in shared and "0.30" in shared
    )
    assert "lowers" in overall and "from 0.30 to 0.15" in overall
    assert any("same agreements" in warning and "from 30% to 60%" in warning for warning in answer.warnings)
    assert [row[0].split(", ")[-1] for row in answer.rows[:2]] == ["30 agreements", "60 agreements"]


def test_a_mean_over_one_agreement_has_its_count_and_no_interval():
    answer = gains_in_talks([0.23], [0.23, 0.41])
    assert [(row[0].split(", ")[-1], row[1]) for row in answer.rows[:2]] == [
        ("1 agreement", "0.23"),
        ("2 agreements", "0.32"),
    ]
    assert "(" not in answer.rows[1][2]
    assert "raises" not in answer.paragraph
