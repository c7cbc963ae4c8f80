"""The work of sweeping, opening, printing and exporting grows linearly with the design points."""

from __future__ import annotations

from collections import Counter
from itertools import product
from pathlib import Path

import numpy as np
import pytest

import ceasefire
from analysis.estimation import contrasts, panel, study_tables
from analysis.estimation.factorial import Factor, Factorial, Layout
from analysis.results import study_figures
from analysis.results.sections.effect_sections import build_sections
from ceasefire.commands import effects
from ceasefire.commands.options import SECTIONS
from environment.errors import BadInput
from tests.support.work import counted_steps

SMALL = {"runs": 12, "days": 10, "fixed_parameters": True, "workers": 1, "progress": False, "figures": False}
SHAPES = {
    "line": lambda size: {"parameters": {"arrival_hours": hours(size)}},
    "square": lambda size: {
        "parameters": {"arrival_hours": hours(size**0.5), "reliability": shares(size**0.5)}
    },
    "strip": lambda size: {"parameters": {"reliability": shares(3), "arrival_hours": hours(size / 3)}},
    "own baselines": lambda size: {"parameters": {"monitoring.level_error": shares(size, 0.3)}},
    "ranking": lambda size: {"named": {"case": cases(size)}, "figure": {"ranking": "gains"}},
    "reference": lambda size: {
        "named": {"case": cases(size / 3)},
        "parameters": {"reliability": shares(3)},
        "quantity": "major_attacks",
        "answer": {"reference": "reliability"},
    },
    "sample": lambda size: {
        "sample": {"method": "latin-hypercube", "size": size, "keys": {"reliability": [0.1, 1.0]}}
    },
}


def hours(count):
    return [12 + step for step in range(round(count))]


def shares(count, highest=1.0):
    return [round(highest * (step + 1) / count, 4) for step in range(round(count))]


def cases(count):
    return {f"after {each} hours": {"arrival_hours": each} for each in hours(count)}


def steps_of_study(fields, folder: Path) -> Counter[str]:
    """Count the steps of running a study, and then of opening it and making its answer and its tables."""
    with counted_steps() as steps:
        ceasefire.sweep(ceasefire.Study(**fields, settings={"bad_faith": 0.5}), out=folder, **SMALL)
        results = ceasefire.load(folder)
        str(results)
        results.tidy()
        if isinstance(results, ceasefire.Results):
            build_sections(results, [name for name in SECTIONS if name not in effects.JOINT_SECTIONS])
    return steps


@pytest.mark.long
@pytest.mark.parametrize("shape", SHAPES)
def test_no_function_does_more_work_for_each_point_in_a_larger_study(shape, tmp_path, monkeypatch):
    """With four times the points, a loop over all points for each point takes 16 times the steps, and over 1,200."""
    monkeypatch.setattr(contrasts, "MOST_POINTS", 4)  # up to these limits, all pairs are compared
    monkeypatch.setattr(study_tables, "MOST_COMPARED", 4)
    small, large = (steps_of_study(SHAPES[shape](size), tmp_path / str(size)) for size in (9, 36))
    assert large.total() > 2 * small.total()
    assert not {name: (small[name], steps) for name, steps in large.items() if steps > 8 * small[name] + 400}


@pytest.mark.slow
def test_joint_analyses_refuse_too_many_points_and_an_export_leaves_them_out(tmp_path, monkeypatch, capsys):
    results = ceasefire.sweep({"arrival_hours": hours(3)}, out=tmp_path / "runs", **SMALL)
    for module in (panel, effects, study_figures):
        monkeypatch.setattr(module, "MOST_JOINT", 2)
    monkeypatch.setattr(effects, "FIGURES", ["front"])
    for analysis in (results.homogeneity_test, results.slopes, results.front):
        with pytest.raises(BadInput, match="at most 2"):
            analysis()

    effects.effects_command(str(results.folder), out=str(tmp_path / "export"))
    assert "same, along and front are left out" in capsys.readouterr().err
    exported = {path.stem for path in (tmp_path / "export").iterdir()}
    assert {"contrasts", "pairs", "survival"} <= exported
    assert not exported & {*effects.JOINT_SECTIONS}


@pytest.mark.parametrize(
    "fields",
    [
        {"parameters": {"arrival_hours": hours(2), "reliability": shares(3), "bad_faith": shares(4)}},
        {"points": [{"arrival_hours": each, "reliability": 0.5} for each in hours(3)]},
        {"parameters": {"reliability": shares(2)}, "sample": {"method": "posterior", "size": 3}},
    ],
)
def test_one_row_of_a_study_is_that_of_the_list(fields):
    study = ceasefire.Study(**fields)
    rows = [list(study.row(point).items()) for point in range(study.size())]
    assert rows == [list(row.items()) for row in study.rows()]
    with pytest.raises(IndexError):
        study.row(study.size())


def test_the_levels_with_fewest_defined_points_are_dropped_until_the_others_match():
    random = np.random.default_rng(1)
    factors = [Factor.of_cases(key, list("abcd")) for key in ("first", "second")]
    places = list(product(range(4), repeat=2))
    for _ in range(200):
        factorial = Factorial(Layout(factors, dict.fromkeys(places), heads=[]), measure=None)
        known = vars(factorial)["known"] = {place: 1.0 for place in places if random.random() < 0.6}
        vars(factorial)["periods"] = dict.fromkeys(places)
        others = {level: {second for first, second in known if first == level} for level in range(4)}
        levels = sorted(filter(others.get, others), key=lambda level: len(others[level]))
        while len(levels) > 1 and not (shared := set.intersection(*map(others.get, levels))):
            del levels[0]
        expected = {level: [(level, other) for other in sorted(shared)] for level in levels if levels[1:]}
        assert factorial._comparable(0, {}) == expected
