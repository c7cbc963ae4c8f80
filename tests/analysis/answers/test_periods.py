"""A level that grows or shrinks with the period is compared only between cases of one period."""

import random
from itertools import pairwise

import pytest

import ceasefire
from analysis.formats.answer_table import answer_table
from analysis.results.sections.effect_sections import build_sections
from tests.support.command_line import ceasefire as command
from tests.support.small_sweep import run_here

pytestmark = pytest.mark.slow
SMALL = {"runs": 12, "workers": 1, "figures": False, "progress": False}


@pytest.fixture(autouse=True)
def in_this_process(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)


@pytest.fixture(scope="module")
def grid(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("experiments.sweep.run_rounds", run_here)
        out = tmp_path_factory.mktemp("grid") / "out"
        return ceasefire.sweep(
            {"days": [120, 400], "reliability": [0.2, 0.9]}, out=out, **SMALL | {"runs": 40}
        )


@pytest.mark.parametrize("seed", range(3))
def test_only_cases_of_one_period_have_a_difference_in_survival(seed):
    rng = random.Random(seed)
    days = dict(zip("abcd", [30, *rng.sample([30, 90, 730], 3)], strict=True))
    cases = {name: {"reliability": rng.uniform(0.1, 0.9), "days": each} for name, each in days.items()}
    results = ceasefire.sweep({"named": {"option": cases}}, **SMALL)
    exhibit = results.answer()
    assert {row[0]: row[2] != "-" for row in exhibit.rows[:4]} == {name: days[name] == 30 for name in days}
    [warning] = [line for line in exhibit.warnings if "different periods" in line]
    assert "30 days for “a”" in warning and "two years for" in warning
    numbers = answer_table(exhibit).dropna(subset=["estimate", "option"])
    changes = numbers[numbers["quantity"].str.contains("change in survival")]
    assert {days[name] for name in changes["option"]} == {30}
    assert "-" not in [row[2] for row in results.about("cost").answer().rows[:4]]


@pytest.mark.parametrize(
    "make",
    [
        lambda: ceasefire.sweep({"days": [30, 730], "reliability": [0.2, 0.9]}, **SMALL),
        lambda: ceasefire.sweep({"days": [30, 730]}, **SMALL),
        lambda: ceasefire.compare(changes={"days": 30}, **SMALL),
        lambda: ceasefire.sweep(
            {"parameters": {"days": [30, 90, 730]}, "figure": {"ranking": "gains"}}, **SMALL
        ),
    ],
    ids=["grid", "sweep", "what-if", "ranking"],
)
def test_changing_the_period_is_not_said_to_change_survival(make):
    result = make()
    exhibit = result.answer()
    assert not any("Changing the simulated period" in line for line in exhibit.results)
    assert any("different periods" in line for line in exhibit.warnings)
    assert len(answer_table(exhibit)) and result.figure_files(["svg"])


@pytest.mark.parametrize("quantity", ["survival", "contribution", "collapse_risk", "gain_from_deterrence"])
def test_no_analysis_compares_cases_of_different_periods(grid, quantity):
    days = [point.days for point in grid.estimate_table.points.values()]
    for table, column in (
        (grid.differences(quantity), "difference"),
        (grid.contrasts("pairs", quantity), "effect"),
    ):
        is_one_period = [days[row.point] == days[row.other] for row in table.itertuples()]
        assert table[column].notna().tolist() == is_one_period
    assert grid.slopes(quantity)["parameter"].tolist() == ["reliability"]
    assert grid.interactions(quantity).empty
    steps = grid.precision(outcome=quantity)[["step", "detectable"]].head(3)
    assert steps[[first != second for first, second in pairwise(days)]].isna().all(axis=None)
    for analysis in (grid.homogeneity_test, grid.front):
        with pytest.raises(ceasefire.BadInput, match="got '120 and 400 days'"):
            analysis(quantity)


def test_an_estimate_across_periods_is_refused_unless_it_is_a_rate(grid):
    long, short = {"days": 400, "reliability": 0.9}, {"days": 120}
    for quantity in ("survival", "one_year_survival", "contribution"):
        with pytest.raises(ceasefire.BadInput, match="different periods"):
            grid.estimate(quantity, long, versus=short)
    assert grid.estimate("major_attacks", long, versus=short).is_known
    assert set(grid.reach(outcome="survival")["parameter"]) == {"reliability"}


def test_survival_over_a_shorter_period_is_not_said_to_last_a_year(grid):
    done = command("effects", str(grid.folder), "--all")
    assert "the section front is left out" in done.output
    [headline] = build_sections(grid, ["headline"])
    assert "shorter" in headline.text()
    assert "a year or the whole of a shorter period" in grid.about("one_year_survival").answer().question


def test_a_what_if_that_changes_the_period_has_no_difference_in_survival():
    table = ceasefire.compare(changes={"days": 30}, **SMALL).tidy("survival", "contribution", "cost")
    differences = table[table["case"] == "difference"].dropna(subset="estimate")
    assert set(differences["quantity"]) == {"cost"}
