"""One quantity and comparison has one estimate and one interval: in the answer, the sections, the report and Python."""

import io
import json
import random
from itertools import product

import numpy as np
import pandas as pd
import pytest

from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.talks_quantities import TALKS_QUANTITIES
from analysis.estimation.vocabulary import Measure
from analysis.results.sections.effect_sections import build_sections
from analysis.results.study_results import Results
from analysis.results.talks.experiment import talks_experiment
from analysis.talks.agreement import MEANS as MEANS_OF_TALKS
from analysis.talks.agreement import talks_table
from ceasefire.commands.options import SECTIONS
from ceasefire.documents.report.sections import by_name, sections_of
from ceasefire.page.tools.folders import stored_answer
from tests.support.command_line import printed
from tests.support.fixed_runs import fixed_study, fixed_sweep, fixed_talks

pytestmark = pytest.mark.slow
ENDINGS = {"collapse": "collapsed", "abrogation": "renounced", "direct_war": "war-by"}
MEANS = {"violence": "violence", "days_survived": "days_in_force"}


def ends(estimate):
    return pytest.approx([estimate.value, estimate.low, estimate.high], rel=1e-8, abs=1e-12, nan_ok=True)


def cells(row, name, low="", high=""):
    return [row[name], row[low or f"{name}_low"], row[high or f"{name}_high"]]


def random_results(seed):
    """Return invented runs of any size and horizon, calibrated or not, of which some may have failed."""
    rng = random.Random(seed)
    is_fixed, failure_rate = rng.random() < 0.5, rng.choice([0, 0, 0.05])

    def edit(runs, deterrence):
        has_failed = np.random.default_rng([seed, round(100 * deterrence)]).random(len(runs)) < failure_rate
        runs = runs.assign(status=np.where(has_failed & (deterrence > 0.1), "failed", "done"))
        return runs.drop(columns="parameter_set") if is_fixed else runs

    return fixed_sweep(rng.choice([12, 48, 240]), rng.choice([365.0, 730.0]), edit)


@pytest.mark.slow_cases(4)
@pytest.mark.parametrize("seed", range(16))
def test_every_section_has_the_numbers_of_the_table(seed):
    results = random_results(seed)
    names = [name for name in SECTIONS if name not in ("reach", "hazards")]
    sections = {each.name: each.frame.to_dict("records") for each in build_sections(results, names)}
    estimate = results.estimate
    for point in range(3):
        prevented = estimate("prevented", point)
        for name in ("parts", "front"):
            assert cells(sections[name][point], "effect", "low", "high") == ends(prevented), name
        assert cells(sections["contrasts"][point], "effect") == ends(prevented)
        width = sections["precision"][point]["width"]
        assert width == pytest.approx(prevented.high - prevented.low, nan_ok=True)
        assert cells(sections["parts"][point], "partners") == ends(
            estimate("prevented", point, UKRAINE_ALONE)
        )
        added_risk = ends(estimate("war-by", point, MONITORING_ONLY))
        assert cells(sections["front"][point], "risk") == added_risk
        assert (
            cells(sections["parts"][point], "direct_war_risk", "direct_war_low", "direct_war_high")
            == added_risk
        )
        days_gained = cells(sections["parts"][point], "days_gained", "days_low", "days_high")
        assert days_gained == ends(estimate("days_in_force", point, MONITORING_ONLY))
        for key in ("holds", "attacks", "war", "intensity"):
            assert cells(sections["headline"][1 + point], key) == ends(estimate(key, point)), key
        for column, key in {"alive": "survival", "days": "days_in_force", **ENDINGS}.items():
            assert cells(sections["survival"][1 + point], column) == ends(estimate(key, point)), key
            assert cells(sections["survival"][0], column) == ends(
                estimate(f"{key}_monitoring_only", point)
            ), key
    for row in sections["differences"]:
        difference = estimate(row["quantity"], row["point"], versus=row["other"])
        assert cells(row, "difference") == ends(difference)
        assert [row["likely_low"], row["likely_high"]] == pytest.approx(difference.bounds(True), nan_ok=True)
    for row in sections["pairs"]:
        added, subtracted = ([(results.table, row[name])] for name in ("point", "other"))
        prevented = Measure.of(results.table, "prevented")
        assert cells(row, "effect") == ends(prevented.contrast(added, subtracted))


@pytest.mark.slow_cases(4)
@pytest.mark.parametrize(("seed", "outcome"), [*product(range(12), MEANS)])
def test_contrasts_have_the_differences_of_the_table_and_tests_that_agree_with_their_intervals(seed, outcome):
    results = random_results(seed)
    for kind in ("observe-only", "pairs"):
        for row in results.contrasts(kind, outcome).to_dict("records"):
            other = row["other"] if kind == "pairs" else None
            difference = results.estimate(MEANS[outcome], row["point"], MONITORING_ONLY, versus=other)
            assert cells(row, "difference") == ends(difference)
            if not np.isnan(row["p"]):
                assert (row["p"] < 0.05) == (row["effect_low"] > 0 or row["effect_high"] < 0)
                assert row["all_low"] <= row["effect_low"] <= row["effect_high"] <= row["all_high"]
            assert not row["ratio_low"] > row["ratio"] and not row["ratio_high"] < row["ratio"]


@pytest.mark.parametrize("size", [12, 100])
def test_the_table_of_talks_has_the_numbers_of_their_answers(size):
    runs = fixed_talks(size, MEANS_OF_TALKS)
    study = fixed_study("talks.pressure", [0.0, 0.2, 0.4], runs=size)
    table = talks_experiment(study, runs).facts.table
    for point, row in enumerate(talks_table(runs, study.varied()).to_dict("records")):
        names = TALKS_QUANTITIES.keys() & row.keys()
        assert len(names) >= 5
        for name in names:
            assert cells(row, name) == ends(table.row(name, point)), name
        assert cells(row, "agreed_more") == ends(table.row("agreed", point, MONITORING_ONLY))


def test_the_report_has_the_numbers_of_the_table(stored_sweep):
    results = Results(stored_sweep)
    numbers = by_name(number for section in sections_of(results) for number in section.numbers(results.study))
    levels = {
        name: number for name, number in numbers.items() if name.endswith(".0.41") and ".vs." not in name
    }
    assert len(levels) > 10
    for name, number in levels.items():
        quantity, _, baseline = name.split(".")[1].partition("_vs_")
        estimate = results.estimate(quantity, 1, baseline.replace("_", " "))
        assert number.value == pytest.approx(estimate.value, rel=1e-8, abs=1e-12), name
        over_sets = "90% interval" in number.what
        assert [number.low, number.high] == pytest.approx(estimate.exported.bounds(over_sets), nan_ok=True), (
            name
        )


@pytest.mark.usefixtures("unrendered")
def test_the_answer_and_the_page_have_the_numbers_of_the_table(stored_sweep):
    results = Results(stored_sweep)
    survival = [results.estimate("survival", point) for point in range(3)]
    stored = pd.read_csv(stored_sweep / "answer.csv").dropna(subset="reliability")
    levels = stored[stored["quantity"].str.contains("survival$") & stored["compared_with"].isna()]
    columns = ["estimate", "monte_carlo_low_95", "monte_carlo_high_95"]
    expected = [[each.value, each.low, each.high] for each in survival]
    np.testing.assert_allclose(levels[columns].tail(3) / 100, expected, rtol=1e-4)
    shown = stored_answer(stored_sweep.parent, {"folder": stored_sweep.name})
    assert shown["tables"][0][1:] == results.answer().rows
    downloaded = pd.read_csv(io.StringIO(shown["csv"])).query("quantity == 'survival'")
    assert downloaded["estimate"].tolist() == pytest.approx([each.value for each in survival], abs=1e-5)


SAMPLE = 'sample = {{ method = "{}", size = 4, keys = {{ reliability = [0.2, 0.9], "war.intensity" = "evidence" }} }}'
GRID = "parameters.reliability = [0.2, 0.9]"
TALKS = 'parameters."talks.pressure" = [0.0, 0.4]\nsettings = { "talks.on_the_table" = "deployment", "worth.runs" = 8 }'
FOLDERS = {
    "grid": (GRID, "sweep study.toml"),
    "what-if": ("", "compare plan --change reliability=0.9"),
    "sample": (SAMPLE.format("latin-hypercube"), "sweep study.toml"),
    "comparison": ("", "compare plan snapback"),
    "fixed parameters": (GRID, "sweep study.toml --fixed-parameters"),
    "ranges": ("", "compare plan --set reliability=0.2..0.8"),
    "quantities": (GRID, "sweep study.toml --quantity cost --quantity war_risk"),
    "precision": (GRID, "sweep study.toml --precision 0.5"),
    "threshold": (f"{GRID}\ntarget.survival = 0.8", "sweep study.toml"),
    "ranking": (f'{GRID}\nfigure.ranking = "gains"', "sweep study.toml"),
    "sensitivity": (SAMPLE.format("sobol"), "sweep study.toml --quantity cost"),
    "posterior": ('sample = { method = "posterior", size = 4 }', "sweep study.toml"),
    "talks": (TALKS, "sweep study.toml"),
}


@pytest.mark.slow_cases(3)
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("kind", FOLDERS)
def test_effects_prints_what_the_sweep_printed(kind, tmp_path):
    study, command = FOLDERS[kind]
    (tmp_path / "study.toml").write_text(study, "utf-8")
    words = [*command.split(), *["--runs", "4", "--days", "40", "--workers", "1", "--out", "out"]]
    answer, separator, _ = printed(*words, cwd=tmp_path).partition("Add --all")
    assert separator and printed("effects", "out", cwd=tmp_path).partition("For more, add")[0] == answer
    as_json = printed(*words, "--resume", "--format", "json", cwd=tmp_path)
    assert json.loads(printed("effects", "out", "--format", "json", cwd=tmp_path)) == json.loads(as_json)
