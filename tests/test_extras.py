"""What an error says about an optional part that is missing; never a name that the public index may give to others."""

import importlib.util
import tarfile
from pathlib import Path

import pytest

from environment import errors as extras
from tests.command_line import ceasefire

OLD = Path(__file__).with_name("released") / "results" / "semantics-5.tar.xz"


def test_a_checkout_names_its_own_extra() -> None:
    assert extras.how_to_install("cluster") == "python3 -m uv sync --extra cluster"
    assert extras.how_to_install("app", "ceasefire app") == "python3 -m uv run --extra app ceasefire app"


def test_an_installed_package_names_the_missing_libraries(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(extras, "PREFIX", "ceasefire.")
    said = extras.how_to_install("cluster", "ceasefire sweep")
    assert " install " in said and "dask" in said and "distributed" in said
    assert "ceasefire" not in said.rpartition(" install ")[2].replace(extras.sys.executable, "")


@pytest.mark.usefixtures("unrendered")
def test_a_report_has_its_page_and_tables_without_an_extra(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with tarfile.open(OLD) as archive:
        archive.extractall(tmp_path, filter="data")
    real = importlib.util.find_spec
    absent = {"typst", "rocrate"}
    for place in ("importlib.util", "analysis.documents.rendering", "analysis.documents.report.report_files"):
        monkeypatch.setattr(f"{place}.find_spec", lambda name: None if name in absent else real(name))
    monkeypatch.setattr("sys.argv", ["ceasefire", "report", "my results"])
    done = ceasefire("report", str(tmp_path / "semantics-5"))
    assert done.exit_code == 0, done.output
    assert "--extra report ceasefire report 'my results'" in done.stderr
    report = tmp_path / "semantics-5" / "report"
    assert (report / "report.html").is_file() and list((report / "tables").glob("*.csv"))
    assert not (report / "report.pdf").exists() and "report.pdf" not in done.stdout
