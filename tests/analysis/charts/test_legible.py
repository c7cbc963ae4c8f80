"""No chart that a folder, an export or the documentation stores has a cut title, or labels that overlap."""

import random
import shutil

import numpy as np
import pytest
from matplotlib.figure import Figure

import ceasefire
from analysis.estimation.over_assumptions import OverAssumptions
from analysis.results.changes import ChangeResults
from ceasefire.documents.briefing import shipped
from ceasefire.documents.briefing.briefing_files import drawings
from ceasefire.documents.report.report_files import write_report
from ceasefire.publishing.findings import study_figures
from ceasefire.publishing.paper.treaty_figures import charts_of
from ceasefire.publishing.paper.working_paper import build_parts
from docs._site.examples import pages_with_output, run_page
from tests.analysis.wording.test_everyday_labels import SETTINGS, values_of
from tests.api.test_exports import MAKERS
from tests.publishing.test_published import PUBLISHED
from tests.shown_numbers.invented_runs import invented_model
from tests.shown_numbers.kinds import KINDS
from tests.support.chart_faults import chart_faults, measuring_charts
from tests.support.command_line import ROOT, printed
from tests.support.tiers import long_except
from tests.support.toy_designs import with_outcomes

PAGES = {
    page.stem: page
    for page in pages_with_output(ROOT / "docs")
    if any(page.parent.glob(f"{page.stem}-1.png"))
}
FAULTS_AS_TITLES = f"""```python
import sys
from matplotlib.figure import Figure
sys.path.append({str(ROOT)!r})
from tests.support.chart_faults import chart_faults
Figure._repr_markdown_ = lambda figure: f"Faults: {{chart_faults(figure)}}"
```
"""
"""A block after which a page reports the faults of each figure in place of its title."""


def assert_are_legible(charts):
    assert charts
    assert not any(charts), "\n".join(fault for faults in charts for fault in faults)


@pytest.mark.parametrize(
    ("place", "text", "fault"),
    [
        ((0.5, 0.6), "second", None),
        ((0.52, 0.51), "second", "'first' overlaps 'second'"),
        ((0.98, 0.6), "second", "'second' leaves the figure"),
        ((0.5, 0.6), "second…", "'second…' is cut short"),
    ],
)
def test_the_measure_finds_each_fault(place, text, fault):
    figure = Figure()
    figure.text(0.5, 0.5, "first")
    figure.text(*place, text)
    assert chart_faults(figure) == ([fault] if fault else [])


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("name", long_except(KINDS, "what-if", "threshold"))
def test_the_charts_of_every_kind_of_folder_are_legible(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with invented_model(), measuring_charts() as charts:
        result = KINDS[name].make(runs=80, out="runs", workers=1, progress=False)
        result.export_files()
    assert_are_legible(charts)


@pytest.mark.long
@pytest.mark.parametrize("name", MAKERS)
def test_the_exports_of_every_result_are_legible(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with measuring_charts(saves=True) as charts:
        MAKERS[name]().export_files()
    assert_are_legible(charts)


@pytest.mark.long
def test_the_charts_of_a_report_a_briefing_and_a_negotiation_are_legible(stored_sweep, tmp_path):
    results = ceasefire.load(shutil.copytree(stored_sweep, tmp_path / "sweep"))
    with measuring_charts(saves=True) as charts:
        write_report(results.folder)
        for name in ("endings", "survival", "hazards", "front"):
            results.figure(name)
        drawings(shipped.load("multi-tier"))
        printed("talks", "--out", str(tmp_path / "talks"))
    assert_are_legible(charts)


@pytest.mark.slow
@pytest.mark.parametrize("seed", long_except(range(24), 0))
def test_the_charts_of_random_questions_are_legible(seed):
    draw = random.Random(seed)
    keys = draw.sample([key for key in SETTINGS if key.startswith(("cohesion.", "framework.tier", "us."))], 2)
    design = {"parameters": {key: values_of(key)[:3] for key in keys[: draw.choice([1, 2])]}}

    def outcomes(_):
        return draw.choice([0.56, 0.58, 0.9]), draw.uniform(0.5, 2), 0.05

    sweep = with_outcomes(design, outcomes, runs=100)
    frameworks = {"frameworks": ["multi-tier", "collective-defence"][: draw.choice([1, 2])]}
    before, after = (with_outcomes(frameworks, outcomes, runs=100) for _ in range(2))
    set_effects = np.random.default_rng(seed).normal(0.03, 0.05, (40, 4))
    varied = (
        OverAssumptions(9, set_effects, {}, {}) if len(before.table.points) == 1 and seed % 3 == 0 else None
    )
    change = {key: values_of(key)[-1] for key in keys}
    what_if = ChangeResults(before, after.table, [change], over_assumptions=varied)
    with measuring_charts() as charts:
        for result in (sweep, what_if):
            result.figure_files(["png"])
    assert_are_legible(charts)


@pytest.mark.long
def test_the_charts_of_the_findings_and_the_paper_are_legible():
    with measuring_charts() as charts:
        paper = build_parts(PUBLISHED, [*PUBLISHED.plan.studies])
        study_figures(paper.studies)
        for chart in charts_of(paper.numbers):
            chart.picture(paper.numbers)
    assert_are_legible(charts)


@pytest.mark.long
@pytest.mark.parametrize("name", PAGES)
def test_the_charts_of_the_examples_are_legible(name):
    outputs = run_page(FAULTS_AS_TITLES + PAGES[name].read_text("utf-8"))
    assert {chart.title for output in outputs for chart in output.figures} == {"Faults: []"}
