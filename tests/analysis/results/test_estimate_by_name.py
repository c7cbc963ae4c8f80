"""`Results.estimate` takes a case by its label or its settings, as well as by its number."""

import pytest

import ceasefire
from environment.errors import BadInput
from tests.support.fixed_runs import RELIABILITIES, fixed_sweep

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
