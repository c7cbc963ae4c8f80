"""A what-if is stored, and its answer, chart, tidy table, report and memo show the same before and after."""

from __future__ import annotations

import json
import shlex
import shutil
from dataclasses import replace

import numpy as np
import pandas as pd
import pytest
from docx import Document
from matplotlib.figure import Figure

from analysis.estimation.over_assumptions import OverAssumptions
from analysis.results.changes import open_answer
from analysis.results.study_results import Results
from ceasefire import load
from ceasefire.api.sweeps import compare
from environment.errors import CeasefireError
from tests.support.command_line import ceasefire, printed
from tests.support.drawn_differences import assert_draws_table
from tests.support.exhibits import number_in

pytestmark = pytest.mark.slow
CHANGES = {"state.Germany.takes_part": 0, "reliability": 0.1}
SIZE = {"runs": 80, "days": 40, "incentive": "high", "workers": 1, "progress": False}


@pytest.fixture(scope="module")
def what_if(tmp_path_factory):
    return compare("plan", changes=CHANGES, out=tmp_path_factory.mktemp("what-if") / "out", **SIZE)


@pytest.fixture
def folder(what_if, tmp_path):
    return shutil.copytree(what_if.results.folder, tmp_path / "out")


def test_the_answer_names_changes_and_settings_and_can_be_reopened(what_if, folder):
    answer = what_if.answer()
    assert "Germany" in answer.results[0] and "reliability" in answer.results[0]
    assert [line.rpartition(": ")[2] for line in answer.given] == ["40 days", "high", "yes)", "41%)"]
    assert load(folder).answer() == answer
    before, after, difference = what_if.tidy("cost")["estimate"]
    assert before > after and difference == pytest.approx(after - before)
    stored = [Results(each).tidy("cost")["estimate"].item() for each in (folder, folder / "changed")]
    assert stored == [before, after]


def test_the_chart_has_the_intervals_of_the_levels(what_if):
    axes = what_if.plot(Figure().subplots())
    rows = what_if.tidy("survival")[["p05", "p95"]].to_numpy()[:2]
    for bar, (low, high) in zip(axes.collections[:2], rows, strict=True):
        assert bar.get_segments()[0][:, 0] == pytest.approx([low, high])


@pytest.mark.usefixtures("svg_only")
def test_report_trace_and_verify_read_the_changed_runs(what_if, folder, tmp_path):
    report = json.loads(printed("report", "out", "--format", "json", cwd=tmp_path))
    assert report["answer"] == what_if.answer().paragraph
    assert report["figures"][0] == report["tables"][0] == "estimates"
    traced = printed("trace", "compare.survival.multi-tier.after", "--report", "out", cwd=tmp_path)
    assert "changed/runs/" in traced and "the file agrees" in traced and ": equal" in traced
    assert "480 runs" in printed("verify", "out", cwd=tmp_path)
    next((folder / "changed" / "runs").iterdir()).write_bytes(b"damaged")
    done = ceasefire("verify", "out", cwd=tmp_path)
    assert done.exit_code == 1 and "changed/runs/" in done.output
    with pytest.raises(CeasefireError, match="damaged"):
        load(folder)
    shutil.rmtree(folder / "changed")
    assert "describes different runs" in ceasefire("verify", "out", cwd=tmp_path).output


@pytest.mark.long
def test_the_command_in_the_memo_repeats_the_what_if(what_if, folder, tmp_path):
    printed("report", "out", "--memo", "--tidy", cwd=tmp_path)
    pd.testing.assert_frame_equal(pd.read_csv(tmp_path / "tidy.csv"), what_if.tidy())
    texts = [
        each.text.replace("\N{MINUS SIGN}", "-") for each in Document(str(tmp_path / "memo.docx")).paragraphs
    ]
    [command] = [text for text in texts if "ceasefire compare" in text]
    words = shlex.split(command.partition("ceasefire ")[2])
    again = printed(*words, "--out", "out", "--resume", "--workers", "1", cwd=tmp_path)
    assert what_if.finding() in " ".join(again.split()) and not (folder / "quarantine").exists()
    assert "figures/estimates.png" in again and [*folder.rglob("*.png")] == [folder / "figures/estimates.png"]


@pytest.mark.usefixtures("unrendered")
def test_another_what_if_replaces_the_first_and_more_runs_extend_it(folder, tmp_path):
    other = compare(changes={"incentive": "calibrated"}, out=folder, resume=True, **SIZE)
    assert load(folder).answer() == other.answer()
    assert Results(folder / "quarantine" / "changed").study.settings["reliability"] == 0.1
    shutil.copytree(folder / "changed", tmp_path / "fewer runs")
    compare(out=folder, resume=True, **SIZE | {"runs": 84})
    extended = open_answer(folder)
    assert extended.changes == other.changes and extended.changed.study.runs == 84
    shutil.rmtree(folder / "changed")
    shutil.copytree(tmp_path / "fewer runs", folder / "changed")  # as release 1 left an extended folder
    assert type(open_answer(folder)) is Results


def test_the_curves_end_at_survival_before_and_after(what_if):
    curves, _ = what_if.plot_survival(Figure().subplots()).get_legend_handles_labels()
    before, after, _ = what_if.tidy("survival")["estimate"]
    assert [curve.get_ydata()[-1] for curve in curves] == pytest.approx([before, after])
    assert "Germany" in what_if.about("violence").answer().question


def test_a_memo_states_only_the_assumptions_that_are_unchanged(what_if):
    unchanged, changed = (what_if.results.reproduction(change=each).assumed for each in ({}, CHANGES))
    assert "41%" in unchanged and "41%" not in changed and "36 hours" in changed


@pytest.mark.parametrize("seed", range(3))
def test_the_chart_states_the_range_that_the_result_gives(what_if, seed):
    draw = np.random.default_rng(seed)
    set_effects = draw.normal(draw.uniform(-0.1, 0.1), 0.05, (200, 1)) + draw.normal(0, 0.01, (200, 4))
    varied = replace(what_if, over_assumptions=OverAssumptions(9, set_effects, {}, {}))
    figure = varied.plot(Figure((7.4, 3), layout="constrained").subplots()).figure
    assert varied.answer().results[1] in " ".join(figure.get_supxlabel().split())
    assert_draws_table(figure.axes[1], varied.answer())


def test_the_chart_shows_the_printed_difference_with_its_interval(what_if):
    levels = what_if.plot(Figure((7.4, 3), layout="constrained").subplots())
    _, panel = levels.figure.axes
    before, after, _ = what_if.tidy("survival")["estimate"]
    assert_draws_table(panel, what_if.answer())
    assert number_in(what_if.answer().rows[1][2]) == pytest.approx(100 * (after - before), abs=0.5)
