"""Check that every chart that a command stores says that it is not a forecast."""

from __future__ import annotations

import pytest

import ceasefire
from tests.support.command_line import printed
from tests.support.tiers import long_except

KEYS = {"size": 4, "keys": {"reliability": [0.2, 0.9], "arrival_hours": [10, 90]}}
LABELS = {
    "rule": {"usual": {}, "wary": {"rules.russia": "prospect"}},
    "partners": {"weak": {"reliability": 0.2}},
}
STUDIES = {
    "grid": {
        "parameters": {"reliability": [0.2, 0.8], "arrival_hours": [10, 90]},
        "quantity": "major_attacks",
    },
    "alternatives": {"named": LABELS},
    "sobol": {"sample": KEYS | {"method": "sobol"}},
    "morris": {"sample": KEYS | {"method": "morris"}},
    "all assumptions": {"sample": {"method": "assumptions", "size": 4}},
    "talks": {
        "parameters": {"talks.protocol": ["mediated", "alternating"]},
        "settings": {"talks.on_the_table": "deployment", "worth.runs": 8},
    },
}


def charts_without_caveat(folder) -> list[str]:
    charts = [*folder.rglob("*.svg")]
    assert charts
    return [chart.name for chart in charts if "forecast" not in chart.read_text("utf-8")]


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
@pytest.mark.parametrize("kind", long_except(STUDIES, "grid"))
def test_a_sweep_stores_one_chart_which_has_the_caveat(kind, tmp_path):
    results = ceasefire.sweep(STUDIES[kind], runs=4, days=30, workers=1, progress=False, out=tmp_path)
    assert [path.name for path in (tmp_path / "figures").iterdir()] == ["estimates.png"]
    assert {path.name for path in tmp_path.glob("*.csv")} <= {"answer.csv", "runs.csv", "points.csv"}
    [chart] = results.figure_files(["svg"]).values()
    assert b"forecast" in chart


@pytest.mark.long
@pytest.mark.usefixtures("svg_only")
def test_every_chart_of_an_export_and_a_report_has_the_caveat(tmp_path):
    folder = ceasefire.compare(runs=8, days=30, workers=1, progress=False, out=tmp_path / "runs").folder
    printed("effects", str(folder), "--out", str(tmp_path / "export"))
    printed("report", str(folder))
    assert charts_without_caveat(tmp_path) == []
