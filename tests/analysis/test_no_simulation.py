"""Reading results simulates nothing: every number of a table, figure or report comes from the stored runs."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from matplotlib.figure import Figure

from analysis.results.study_figures import FIGURES
from analysis.results.study_results import Results
from tests.support.command_line import printed


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_estimates_figures_and_documents_never_start_a_run(
    stored_sweep: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(*_: object, **__: object) -> None:
        raise AssertionError("the engine was called")

    folder = Path(shutil.copytree(stored_sweep, tmp_path / "results"))
    monkeypatch.setattr("environment.loop.run_task", refuse)  # the only entry into the event loop
    monkeypatch.setattr("ceasefire.documents.report.report_files.has_typst", lambda: False)
    monkeypatch.setattr("ceasefire.documents.report.report_files.crate_json", lambda *_: b"{}")
    results = Results(folder)
    assert len(results.estimates) and results.plot(Figure().subplots()).lines
    for name in FIGURES:
        results.figure(name)
    printed("effects", str(folder), "--all")
    printed("report", str(folder))
    with pytest.raises(AssertionError, match="the engine was called"):
        results.events("ending", runs=2, workers=1)
