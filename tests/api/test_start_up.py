"""Programs import and simulate only what they print."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest

from packaging_support.deferred import deferred
from tests.support.command_line import python

SMALL = {"runs": 4, "days": 10, "workers": 1, "progress": False, "figures": False}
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
def test_a_single_run_imports_neither_tables_nor_estimators():
    code = "import ceasefire, sys; ceasefire.main(['run', '--days', '2'], standalone_mode=False)"
    imported = python("-c", f"{code}; print(*sys.modules)").stdout.splitlines()[-1].split()
    assert "analysis.one_run.summary" in imported
    assert not {"pandas", "scipy.special"} & {*imported}


@pytest.mark.slow
def test_a_comparison_without_figures_imports_nothing_for_them_or_for_regressions(tmp_path):
    assert slow_libraries_of(f"print(ceasefire.compare(**{SMALL}))", tmp_path) <= {"pandas", "scipy.linalg"}


@pytest.mark.slow
def test_the_web_app_words_its_first_page_without_numpy():
    program = (
        "import sys, ceasefire.page.server.routes, ceasefire.page.document; ceasefire.page.document.served_page(); "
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
