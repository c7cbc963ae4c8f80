"""`Results.estimate` takes a case by its label or its settings, as well as by its number."""

import numpy as np
import pytest

import ceasefire
from environment.errors import BadInput
from tests.support.fixed_runs import RELIABILITIES, fixed_sweep
from tests.support.small_sweep import run_here

SIZE = {"runs": 8, "days": 60, "workers": 1, "figures": False, "progress": False}
GRID = {
    "parameters": {"reliability": [0.2, 0.9]},
    "named": {"speed": {"fast": {"arrival_hours": 12}, "slow": {"arrival_hours": 144}}},
}


@pytest.fixture(scope="module")
def grid(tmp_path_factory):
    return ceasefire.sweep(GRID, out=tmp_path_factory.mktemp("grid") / "out", **SIZE)


def test_a_label_settings_and_a_number_name_the_same_case():
    results = fixed_sweep(40)
    by_number = [results.estimate("cost", point) for point in range(len(RELIABILITIES))]
    assert len(set(by_number)) == len(RELIABILITIES)
    assert [results.estimate("cost", f"{value:.0%}") for value in RELIABILITIES] == by_number
    assert [results.estimate("cost", {"reliability": value}) for value in RELIABILITIES] == by_number


@pytest.mark.slow
def test_every_case_of_the_run_table_can_be_named_by_its_label_and_by_its_factors(grid):
    cases = grid.run_table().dropna(subset=["reliability", "speed"]).drop_duplicates("case")
    by_number = {grid.estimate("cost", point) for point in range(4)}
    assert len(cases) == len(by_number) == 4
    for _, case in cases.iterrows():
        assert grid.estimate("cost", case["case"]) == grid.estimate("cost", case[["reliability", "speed"]])
    assert {grid.estimate("cost", label) for label in cases["case"]} == by_number


@pytest.mark.slow
def test_the_other_case_needs_only_the_factors_that_differ(grid):
    for speed in ("fast", "slow"):
        high, low = ({"reliability": value, "speed": speed} for value in (0.9, 0.2))
        difference = grid.estimate("cost", high, versus={"reliability": 0.2})
        assert difference == grid.estimate("cost", high, versus=low)
        assert difference.value == pytest.approx(
            grid.estimate("cost", high).value - grid.estimate("cost", low).value
        )


@pytest.mark.slow
def test_a_framework_can_be_named_as_it_was_typed_or_printed(tmp_path):
    results = ceasefire.compare("snapback", "plan", out=tmp_path / "out", **SIZE)
    names = (1, "plan", "multi-tier", "the plan", {"framework": "plan"})
    assert {results.estimate("cost", name) for name in names} != {results.estimate("cost", "snapback")}
    assert len({results.estimate("cost", name) for name in names}) == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("case", "message"),
    [
        ({"reliability": 0.2}, "also give speed"),
        ({"reliability": 0.3, "speed": "fast"}, "0.2 or 0.9"),
        ({"sped": "fast"}, "did you mean 'speed'"),
        ("fast", "20%"),
        (0.2, "its settings as a dictionary"),
        (4, "from 0 to 3"),
    ],
)
def test_a_name_that_fits_no_single_case_is_refused_with_the_names_that_would(grid, case, message):
    with pytest.raises(BadInput, match=f"^point.*{message}"):
        grid.estimate("cost", case)


@pytest.mark.parametrize("value", [0.0, 1.0, np.float64(1), True])
def test_the_value_of_a_setting_is_never_read_as_a_position(value):
    results = fixed_sweep(40)
    with pytest.raises(BadInput, match="its settings as a dictionary"):
        results.estimate("survival", value)
    with pytest.raises(BadInput, match=r"^versus"):
        results.estimate("survival", 2, versus=value)
    with pytest.raises(BadInput, match=r"^point"):
        results.typical(point=value)


@pytest.mark.slow
@pytest.mark.parametrize(
    "make",
    [
        lambda: ceasefire.sweep({"reliability": [0.41, 0.8]}, **SIZE),
        lambda: ceasefire.sweep({"bad_faith": [0, 0.5], "framework": ["plan", "snapback"]}, **SIZE),
        lambda: ceasefire.sweep({"named": GRID["named"], "figure": {"ranking": "losses"}}, **SIZE),
        lambda: ceasefire.compare(**SIZE),
        lambda: ceasefire.threshold("reliability", matches="snapback", **SIZE),
    ],
    ids=["assumed", "moving baselines", "ranking", "comparison", "threshold"],
)
def test_every_printed_label_names_the_case_of_its_row(make, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    results = make()
    rows = [row for row in results.answer().rows if "(threshold)" not in row[0]]
    assert len(rows) > 1
    for label, printed, *_ in rows:
        level = results.estimate("survival", label).value
        assert 100 * level == pytest.approx(float(printed.split("%")[0].lstrip("<>")), abs=1), label
        difference = results.estimate("survival", rows[0][0], versus=label).value
        assert difference == pytest.approx(results.estimate("survival", rows[0][0]).value - level, abs=0.05)


def test_a_baseline_as_the_other_case_gives_the_difference_from_that_baseline():
    results = fixed_sweep(40)
    for arm in ("Ukraine alone", "monitoring only"):
        assert results.estimate("survival", 1, versus=arm) == results.estimate("survival", 1, baseline=arm)
    with pytest.raises(BadInput, match="names its own baseline"):
        results.estimate("contribution", "Ukraine alone")
