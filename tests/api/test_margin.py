"""``margin`` chooses the number of runs from the precision of the printed survival or change."""

import pytest
from click.testing import CliRunner

from analysis.estimation.reported import Estimate
from ceasefire import BadInput, Results, compare, load, main, sweep
from ceasefire.api.margin import _margin_of
from tests.support.command_line import printed

pytestmark = pytest.mark.usefixtures("unrendered")
SMALL = {"days": 60, "workers": 1, "progress": False}
GRID = {"reliability": [0.2, 0.8]}


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def margin_of(estimate):
    return 100 * (estimate.high - estimate.low) / 2


@pytest.mark.long
def test_a_sweep_reaches_the_margin_equals_one_of_that_size_and_resumes():
    results = sweep(GRID, "grown", margin=1.8, **SMALL)
    runs, arms = results.study.runs, results.table.points[0].arms
    assert runs > 400
    assert 1.2 < max(margin_of(results.table.row("holds", 0, arm=arm)) for arm in arms) <= 1.8
    assert sweep(GRID, runs=runs, **SMALL).runs.equals(results.runs)
    assert sweep(GRID, "grown", margin=5, resume=True, **SMALL).study.runs == runs


@pytest.mark.long
def test_in_a_what_if_the_margin_is_that_of_the_change():
    what_if = compare(changes={"reliability": 0.5}, margin=0.9, **SMALL)
    before, _, change = (row.estimate for row in what_if.selected("survival"))
    assert margin_of(change) <= 0.9 < margin_of(before)
    assert change.runs > 400 and f"--runs {change.runs} " in what_if.command
    words = "compare plan --change reliability=0.5 --margin 0.9 --days 60 --workers 1 --out typed"
    assert str(what_if) in printed(*words.split())
    assert str(load("typed")) == str(what_if)


@pytest.mark.slow
def test_the_limit_of_runs_is_kept_and_reported():
    words = "compare plan --margin 0.5 --runs 40 --days 60 --workers 1 --out limited"
    assert "at the limit of 40 runs" in CliRunner().invoke(main, words.split()).stderr
    assert Results("limited").study.runs == 40


@pytest.mark.parametrize(
    "call",
    [
        lambda: compare(margin=0.01),
        lambda: compare(margin=0),
        lambda: compare(margin="wide"),
        lambda: compare(margin=float("nan")),
        lambda: compare(margin=1, precision=0.1),
        lambda: compare(margin=1, assumptions=True),
        lambda: sweep("commitment", margin=1, quantity="days_at_war"),
        lambda: sweep(GRID, margin=1, posterior=4),
    ],
)
def test_a_margin_that_cannot_be_used_is_refused_before_anything_is_written(call, tmp_path):
    with pytest.raises(BadInput, match=r"^margin"):
        call()
    assert not [*tmp_path.iterdir()]


@pytest.mark.parametrize(
    ("estimate", "points"),
    [
        (Estimate(0.5, 0.42, 0.58, error=0.01, runs=400), 8.0),
        (Estimate(0.5, 0.49, 0.51, error=0.05, runs=400), 9.8),
        (Estimate(0.0, 0.0, 0.0, error=0.0, runs=100), 3.0),
    ],
    ids=["interval", "error", "three runs"],
)
def test_the_margin_is_the_widest_of_its_three_measures(estimate, points):
    assert _margin_of(estimate) == pytest.approx(points, abs=0.01)
