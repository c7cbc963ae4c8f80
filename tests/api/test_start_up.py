"""Programs import and simulate only what they print, and the rest is the same when it is read."""

from __future__ import annotations

import json
import pickle
import shutil
import sys
from pathlib import Path

import pandas as pd
import pytest

import ceasefire
from packaging_support.deferred import deferred
from tests.support.command_line import printed, python

SMALL = {"runs": 4, "days": 10, "workers": 1, "progress": False}
SLOW_LIBRARIES = {"matplotlib", "mesa", "networkx", "pandas", "scipy.linalg", "scipy.stats", "statsmodels"}


def slow_libraries_of(code: str, folder: Path) -> set[str]:
    """Run a program in a folder, and return which of `SLOW_LIBRARIES` it has imported."""
    program = f"import ceasefire, os, sys; os.chdir({str(folder)!r}); {code}; print(*sys.modules)"
    done = python("-c", program, MPLBACKEND="")  # libraries that other tests import may have set it
    return SLOW_LIBRARIES & {*done.stdout.splitlines()[-1].split()}


@pytest.mark.long
@pytest.mark.parametrize(
    ("words", "needed"),
    [
        ("talks", {"mesa"}),
        ("compare multi-tier --runs 4 --days 10 --workers 1", {"matplotlib", "pandas", "scipy.linalg"}),
    ],
)
def test_a_command_imports_only_the_slow_libraries_that_it_needs(words, needed, tmp_path):
    if words == "talks":  # its first call fills caches, for which it imports more
        slow_libraries_of("ceasefire.main(['talks'], standalone_mode=False)", tmp_path)
    assert slow_libraries_of(f"ceasefire.main({words.split()}, standalone_mode=False)", tmp_path) <= needed


@pytest.mark.slow
def test_printing_a_comparison_imports_nothing_for_figures_or_regressions(tmp_path):
    assert slow_libraries_of(f"print(ceasefire.compare(**{SMALL}))", tmp_path) <= {"pandas", "scipy.linalg"}


@pytest.mark.slow
def test_the_web_app_words_its_first_page_without_numpy():
    program = (
        "import sys, page.server.routes, page.document; page.document.served_page(); "
        "print('numpy' in sys.modules)"
    )
    # Solara sets this variable in an earlier test, and Matplotlib is then imported to check it.
    assert python("-c", program, MPLBACKEND="").stdout.strip() == "False"


def test_a_deferred_module_is_imported_at_its_first_use(tmp_path, monkeypatch):
    (tmp_path / "seldom_used.py").write_text("answer = 42\n", "utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    with deferred("seldom_used"):
        import seldom_used
    assert not hasattr(seldom_used, "__file__") and "seldom_used" not in sys.modules
    assert seldom_used.answer == sys.modules.pop("seldom_used").answer == 42


def stored_runs(folder: Path) -> int:
    return json.loads((folder / "provenance.json").read_text("utf-8"))["runs"]


def contents(folder: Path) -> dict[Path, bytes]:
    """Return the files of a results folder, except those that record an order or a time."""
    files = (path for path in folder.rglob("*") if path.is_file())
    return {
        p.relative_to(folder): p.read_bytes() for p in files if p.name not in ("ledger", "provenance.json")
    }


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_comparison_simulates_the_other_incentives_only_when_they_are_read(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    whole, results = ceasefire.compare(out="whole", **SMALL), ceasefire.compare(**SMALL)
    folder = tmp_path / "results" / "compare-seed1"
    assert (str(results), results._repr_html_()) == (str(whole), whole._repr_html_())
    assert (results.study, results.basis) == (whole.study, whole.basis)
    pd.testing.assert_frame_equal(results.estimates, whole.estimates)
    pd.testing.assert_frame_equal(results.summary(), whole.summary())
    assert results.plot().get_xlabel() and not hasattr(results, "_repr_latex_")
    assert (stored_runs(folder), stored_runs(whole.folder)) == (12, 28)
    assert str(ceasefire.Results(folder)) == str(whole) and printed("verify", str(folder))

    headline, runs, files = whole.headline(), whole.runs, contents(whole.folder)
    monkeypatch.chdir("whole")
    pd.testing.assert_frame_equal(pickle.loads(pickle.dumps(results)).headline(), headline)
    pd.testing.assert_frame_equal(results.runs, runs)
    assert results.folder == folder and contents(folder) == files


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_comparison_leaves_its_folder_alone_if_another_sweep_has_taken_it(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    first = ceasefire.compare(**SMALL)
    shutil.rmtree("results")
    ceasefire.compare(reliability=0.9, **SMALL)
    assert first.folder != Path("results", "compare-seed1") and len(first.runs) == 24
    assert stored_runs(Path("results", "compare-seed1")) == 12


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_comparison_adds_no_runs_to_a_folder_that_has_a_report(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    results, folder = ceasefire.compare(**SMALL), Path("results", "compare-seed1")
    (folder / "report").mkdir()
    assert (stored_runs(results.folder), stored_runs(folder)) == (28, 12)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_deferred_results_have_every_attribute_of_complete_ones(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    results = ceasefire.compare(**SMALL)
    complete = results.complete()
    assert results.complete() is complete and stored_runs(complete.folder) == 28
    assert [name for name in vars(complete) if not hasattr(results, name)] == []
