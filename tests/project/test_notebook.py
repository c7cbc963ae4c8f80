"""The worked notebook runs on the Python of the tests."""

from __future__ import annotations

import os
import sys

import nbformat
from jupyter_client.kernelspec import KernelSpec, KernelSpecManager
from nbclient import NotebookClient

from environment.compiler.kernel import ROOT

NOTEBOOK = ROOT / "docs" / "notebook.ipynb"


class ThisPython(KernelSpecManager):
    """Every notebook runs on the Python of the tests, whatever kernels are registered on the machine."""

    def get_kernel_spec(self, kernel_name: str) -> KernelSpec:
        """The kernel of the running interpreter."""
        words = [sys.executable, "-m", "ipykernel_launcher", "-f", "{connection_file}"]
        return KernelSpec(argv=words, display_name=kernel_name, language="python")


def test_the_worked_notebook_runs(stored_grid, monkeypatch):
    monkeypatch.setenv("CEASEFIRE_RESULTS", str(stored_grid))
    book = nbformat.read(NOTEBOOK, as_version=4)
    client = NotebookClient(book, timeout=240, resources={"metadata": {"path": str(NOTEBOOK.parent)}})
    client.create_kernel_manager().kernel_spec_manager = ThisPython()
    client.execute(env=dict(os.environ))
    shown = [out for cell in book.cells for out in cell.get("outputs", [])]
    assert not [out for out in shown if out["output_type"] == "error"]
    assert sum("image/png" in out.get("data", {}) for out in shown) == 2
    assert sum("text/html" in out.get("data", {}) for out in shown) >= 8


def test_the_worked_notebook_is_stored_without_outputs_and_shows_three_lines():
    book = nbformat.read(NOTEBOOK, as_version=4)
    assert all(not cell.get("outputs") and not cell.get("execution_count") for cell in book.cells)
    lines = [line for line in book.cells[3]["source"].splitlines() if line]
    assert len(lines) == 3 and "Results(" in lines[1]
