"""`ceasefire.solve`: its short answer, table, plot and errors."""

from __future__ import annotations

import json

import numpy as np
import pytest
from matplotlib.figure import Figure

import ceasefire
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import DATA
from tests.project.test_structure import imports, parsed
from tests.support.command_line import printed, python

COARSE = {
    "opportunities.value_points": 1, "readiness.wear": 0, "readiness.initial": 1, "cohesion.fatigue_highest": 0,
}  # fmt: skip


@pytest.mark.long
def test_solve_gives_one_number_for_a_name_a_path_an_object_and_the_command(capsys):
    sources = (
        "multi-tier",
        DATA / "frameworks" / "multi-tier.toml",
        frameworks.load("multi-tier"),
    )
    result, *others = (
        ceasefire.solve(each, runs=0, reliability=np.float64(0.9), settings=COARSE) for each in sources
    )
    assert capsys.readouterr().out == ""
    assert all(other.summary().equals(result.summary()) for other in others)
    gain = result.summary()["gain"][0]
    assert gain < ceasefire.solve("multi-tier", runs=0, reliability=0.2, **COARSE).summary()["gain"][0]

    words = ["solve", "--framework", "multi-tier", "--runs", "0"]
    words += [f"--set={key}={value}" for key, value in (COARSE | {"reliability": 0.9}).items()]
    assert printed(*words).startswith(f"{result}\n\nAdd --details")
    assert json.loads(printed(*words, "--format", "json"))["tidy"][0]["estimate"] == pytest.approx(
        gain, abs=1e-10
    )
    assert f"gains {gain:.1f} units" in result._repr_html_()
    axes = Figure().subplots()
    assert result.plot(axes) is axes and axes.lines[-1].get_xdata()[0] == gain


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("function", "arguments", "message"),
    [
        ("solve", {"runs": 1}, "^runs: "),
        ("solve", {"tolerance": 0}, "^tolerance: "),
        ("solve", {"framework": 5}, "^framework: "),
        ("solve", {"framework": []}, "^framework: "),
        ("solve", {"framework": ["article-5", "article-5"]}, "^framework: .*each name once"),
        ("solve", {"framework.tier_2": "none"}, "tier_2: .*a framework file without that tier"),
        ("solve", {"reliabilty": 0.5}, "^reliabilty: .*did you mean 'reliability'"),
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
