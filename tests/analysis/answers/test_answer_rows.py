"""The rows of answer.csv depend on the study alone, and each factor has one reference."""

import numpy as np
import pytest

import ceasefire
from analysis.formats.answer_table import COMPARISONS, NUMBERS, RELATIVE, answer_table
from tests.support.toy_designs import with_outcomes

OPTIONS = {"a": {"reliability": 0.2}, "b": {"reliability": 0.5}, "c": {"reliability": 0.9}}
TALKS = {"talks.pressure": [0.2, 0.8]}
DESIGNS = {
    "a scale around the plan": {"parameters": {"reliability": [0, 0.41, 0.7, 1]}},
    "a setting of Ukraine": {"parameters": {"army": [400_000, 800_000]}},
    "one case": {"parameters": {"reliability": [0.41]}},
    "named cases": {"named": {"option": OPTIONS}},
    "frameworks": {"parameters": {"framework": ["multi-tier", "snapback", "article-5"]}},
    "a ranking": {"named": {"option": OPTIONS}, "figure": {"ranking": "gains"}},
    "a grid": {"parameters": {"reliability": [0, 0.41, 1], "arrival_hours": [18, 72]}},
}


def row_names(results):
    table = answer_table(results.answer())
    return table.drop(columns=[*NUMBERS, RELATIVE, COMPARISONS]).to_csv()


def with_random_outcomes(design, seed):
    """Return results in which each outcome of each case is either typical or arbitrary."""
    generator = np.random.default_rng(seed)

    def outcomes(_):
        arbitrary = generator.uniform([0.3, 0.5, 0.01], [0.95, 4, 0.1])
        return np.where(generator.random(3) < 0.5, [0.6, 2, 0.05], arbitrary)

    return with_outcomes(design, outcomes, runs=100, seed=seed)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("design", DESIGNS.values(), ids=DESIGNS)
def test_the_rows_are_the_same_whatever_the_results(design):
    studies = [with_random_outcomes(design, seed) for seed in range(4)]
    assert len({row_names(results) for results in studies}) == 1
    assert len({row_names(results.about("major_attacks")) for results in studies}) == 1
    assert len({row_names(results.about("major_attacks", "Ukraine alone")) for results in studies}) == 1


def test_a_threshold_has_the_same_rows_whether_or_not_it_is_found():
    design = DESIGNS["a scale around the plan"] | {"target": {"survival": 0.7}}
    studies = [
        with_outcomes(design, lambda case, gain=gain: (0.5 + gain * case["reliability"], 2, 0.05), runs=100)
        for gain in (0, 0.45)
    ]
    assert [results.summary()["status"].item() == "reached" for results in studies] == [False, True]
    assert len({row_names(results) for results in studies}) == 1


def test_each_change_is_listed_once_from_the_plan_as_reported_and_once_from_the_reference_row():
    table = answer_table(with_random_outcomes(DESIGNS["a scale around the plan"], seed=0).answer())
    for quantity, start, ends in (
        ("change in one-year survival", "41%", [0, 0.7, 1]),
        ("one-year survival minus the reference", ": 0%", [0.41, 0.7, 1]),
    ):
        changes = table[(table["quantity"] == quantity) & (table["framework"] == "plan")]
        assert changes["reliability"].tolist() == ends
        [reference] = set(changes["compared_with"])
        assert reference.endswith(start)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("grid", "options"),
    [
        ({"war_denial": [0, 0.02]}, {"runs": 40}),
        pytest.param(TALKS, {"runs": 6, "quantity": "agreed_line"}, marks=pytest.mark.long),
    ],
    ids=["cease-fires", "terms of talks"],
)
def test_a_simulated_study_has_the_same_rows_for_any_seed(grid, options, tmp_path):
    names = set()
    for seed in (1, 2, 3, 4):
        folder = tmp_path / str(seed)
        names.add(row_names(ceasefire.sweep(grid, folder, seed=seed, workers=1, figures=False, **options)))
    assert len(names) == 1
