"""`ceasefire.solve` and `ceasefire.design`: their short answers, tables, plots and errors."""

from __future__ import annotations

import json

import numpy as np
import pytest
from matplotlib.figure import Figure

import ceasefire
from ceasefire.solvers.design import improve
from ceasefire.solvers.design.evaluation import SimulatedEvaluation
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import DATA
from experiments.settings.scenario import listed_frameworks
from tests.project.test_structure import imports, parsed
from tests.support.command_line import printed, python

COARSE = {
    "opportunities.value_points": 1, "readiness.wear": 0, "readiness.initial": 1, "cohesion.fatigue_highest": 0,
}  # fmt: skip
SEARCH = {"budget": 2, "simulated": True, "runs": 2, "days": 30, "workers": 1}
needs_pymoo = pytest.mark.slow  # the quick tests run without the extra "design"


@pytest.fixture
def few_changes(monkeypatch):
    """Try only three alternatives for each clause of the plan."""
    every = improve.alternatives
    monkeypatch.setattr(improve, "alternatives", lambda *given: every(*given)[:3])


@pytest.mark.long
def test_solve_gives_one_number_for_a_name_a_path_an_object_and_the_command(capsys):
    sources = (
        "collective-defence",
        DATA / "frameworks" / "collective-defence.toml",
        frameworks.load("collective-defence"),
    )
    result, *others = (
        ceasefire.solve(each, runs=0, reliability=np.float64(0.9), settings=COARSE) for each in sources
    )
    assert capsys.readouterr().out == ""
    assert all(other.summary().equals(result.summary()) for other in others)
    gain = result.summary()["gain"][0]
    assert (
        gain < ceasefire.solve("collective-defence", runs=0, reliability=0.2, **COARSE).summary()["gain"][0]
    )

    words = ["solve", "--framework", "collective-defence", "--runs", "0"]
    words += [f"--set={key}={value}" for key, value in (COARSE | {"reliability": 0.9}).items()]
    assert printed(*words).startswith(f"{result}\n\nAdd --details")
    assert json.loads(printed(*words, "--format", "json"))["tidy"][0]["estimate"] == gain
    assert f"gains {gain:.1f} units" in result._repr_html_()
    axes = Figure().subplots()
    assert result.plot(axes) is axes and axes.lines[-1].get_xdata()[0] == gain


@pytest.mark.slow
@pytest.mark.usefixtures("few_changes")
def test_design_shows_the_numbers_of_its_json_and_the_command_prints_the_same(capsys, tmp_path):
    result = ceasefire.design(tiers=[1, 2], objectives=["cost", "violence"], draws=2, **SEARCH)
    assert capsys.readouterr().out == ""
    result.save(tmp_path)
    table = result.summary().set_index("objective")
    stored = json.loads((tmp_path / "design.json").read_text("utf-8"))
    assert list(table.index) == ["violence", "cost"] and set(table["sets"]) == {2}
    for column, key in (("plan", "plan"), ("proposed", "best")):
        assert table[column].to_dict().items() <= stored[key]["objectives"].items()
    marked = {text.get_text(): text.xy for text in result.plot(Figure().subplots()).texts}
    assert marked["the plan"] == (table["plan"]["cost"], table["plan"]["violence"])
    words = (
        "design --simulated --budget 2 --runs 2 --draws 2 --workers 1 --tiers 1-2 --objectives violence,cost"
    )
    assert printed(*words.split(), "--set", "scenario.days=30").startswith(f"{result}\n\nAdd --all")


@needs_pymoo
def test_an_interrupted_search_raises_with_its_results_so_far(monkeypatch):
    evaluate, left = SimulatedEvaluation.__call__, iter(range(len(listed_frameworks()) + 1))

    def interrupted(*arguments):
        if next(left, None) is None:
            raise KeyboardInterrupt
        return evaluate(*arguments)

    monkeypatch.setattr(SimulatedEvaluation, "__call__", interrupted)
    with pytest.raises(KeyboardInterrupt) as stopped:
        ceasefire.design(**SEARCH)
    assert "These results are incomplete" in str(stopped.value.result)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("function", "arguments", "message"),
    [
        ("solve", {"runs": 1}, "^runs: "),
        ("solve", {"tolerance": 0}, "^tolerance: "),
        ("solve", {"framework": 5}, "^framework: "),
        ("solve", {"framework": []}, "^framework: "),
        ("solve", {"framework": ["article-5", "article-5"]}, "^framework: .*each name once"),
        ("solve", {"reliabilty": 0.5}, "^reliabilty: .*did you mean 'reliability'"),
        pytest.param("design", {"tiers": 7}, "^tiers: ", marks=needs_pymoo),
        pytest.param("design", {"budget": 1}, "^budget: ", marks=needs_pymoo),
        pytest.param("design", {"objectives": ["war"]}, "^objectives: ", marks=needs_pymoo),
        pytest.param("design", {"without": ["nothing"]}, "^without: ", marks=needs_pymoo),
        pytest.param("design", {"scenario": "minsk", "workers": 1}, "^scenario: ", marks=needs_pymoo),
        pytest.param("design", {"framework.us.participates": False}, "^settings: ", marks=needs_pymoo),
    ],
)
def test_errors_name_the_argument(function, arguments, message):
    with pytest.raises(ceasefire.BadInput, match=message) as raised:
        getattr(ceasefire, function)(**arguments)
    assert "--" not in str(raised.value)


@pytest.mark.parametrize("command", ["solve", "design", "validate", "predict", "calibrate", "resuming"])
def test_the_command_imports_no_engine_and_no_estimator(command):
    barred = (
        "experiments.compiled",
        "experiments.compose",
        "experiments.single",
        "analysis.estimation.estimates",
        "numpy",
        "scipy",
    )
    assert [
        name for name in imports(parsed(f"ceasefire/commands/{command}.py")) if name.startswith(barred)
    ] == []


@pytest.mark.slow
def test_all_public_names_can_be_imported_without_the_compiler():
    assert (
        python("-c", "from ceasefire import *; print(solve.__name__)", CEASEFIRE_PLAIN="1").stdout
        == "solve\n"
    )
