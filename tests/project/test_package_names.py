"""Test importing modules with and without the prefix ``ceasefire.`` in a checkout; `test_package.py` tests a wheel."""

import ast
import hashlib
import importlib
import importlib.util
import subprocess
import sys
from pathlib import Path

import pytest

import ceasefire
from environment.engine.compiler.kernel import ROOT
from environment.engine.sources import files_digest
from packaging_support.names import (
    FOLDERS,
    INNER,
    OtherNames,
    as_in_checkout,
    as_installed,
    checkout_name,
    folder_path,
    load_module,
)
from tests.support.command_line import python
from tests.support.markdown import program_using_the_api

SOURCES = sorted(path for folder in FOLDERS for path in folder_path(folder).rglob("*.py"))


def imported(source: bytes) -> list[str]:
    found = ast.walk(ast.parse(source))
    return [node.module or "" for node in found if isinstance(node, ast.ImportFrom)]


@pytest.mark.slow
def test_a_wheel_imports_our_modules_from_the_package_alone() -> None:
    count = 0
    for path in SOURCES:
        plain = path.read_bytes()
        for before, after in zip(imported(plain), imported(as_installed(plain)), strict=True):
            ours = before.partition(".")[0] in FOLDERS
            assert after == (f"ceasefire.{before}" if ours else before), path
            count += ours
    assert count > 1000


@pytest.mark.slow
def test_sources_have_the_same_digest_in_a_wheel() -> None:
    for path in SOURCES:
        assert as_in_checkout(as_installed(path.read_bytes())) == as_in_checkout(path.read_bytes()), path


def test_prose_that_looks_like_an_import_is_left_alone() -> None:
    text = b'"""What comes\nfrom agents that import goods,\nfrom agents.\n"""\n'
    assert as_installed(text) == text


@pytest.mark.parametrize(
    "name",
    [
        "agents.russia",
        "environment.rules.tiers",
        "experiments.talks.engine",
    ],
)
def test_a_module_is_the_same_under_both_names(name: str) -> None:
    assert importlib.import_module(f"ceasefire.{name}") is importlib.import_module(name)
    prefix = "ceasefire." if name.startswith(INNER) else ""
    assert importlib.import_module(name).__spec__.name == prefix + name


def test_unknown_module_names_are_not_found() -> None:
    for name in (
        "ceasefire.nothing",
        "ceasefire.agents.nothing",
        "ceasefire.json",
        "agents.nothing",
    ):
        assert importlib.util.find_spec(name) is None, name
    with pytest.raises(ModuleNotFoundError, match=r"ceasefire\.agents\.nothing"):
        importlib.import_module("ceasefire.agents.nothing.more")


@pytest.mark.slow
def test_the_names_in_the_api_reference_work_as_typed() -> None:
    for library in ("solara", "pettingzoo"):
        pytest.importorskip(library)
    done = python("-c", program_using_the_api())
    assert done.returncode == 0, done.stderr


def test_a_package_has_no_attribute_for_an_unknown_module() -> None:
    for package in (ceasefire, ceasefire.game, ceasefire.agents, ceasefire.page):
        assert not any(hasattr(package, name) for name in ("nothing", "__wrapped__", "json", ""))


def test_load_module_resolves_names_in_a_checkout() -> None:
    assert load_module("experiments.single") is importlib.import_module("experiments.single")
    assert load_module("json.decoder").__name__ == "json.decoder"
    assert checkout_name("experiments.single") == "experiments.single"


def test_importing_twice_adds_one_finder() -> None:
    importlib.reload(ceasefire)
    assert sum(isinstance(finder, OtherNames) for finder in sys.meta_path) == 1


def test_a_conflicting_package_imported_first_is_named_in_the_error(tmp_path: Path) -> None:
    (tmp_path / "agents").mkdir()
    (tmp_path / "agents" / "__init__.py").touch()
    script = f"import sys; sys.path[:0] = [{str(tmp_path)!r}, {str(ROOT)!r}]; import agents; import ceasefire"
    done = subprocess.run(
        [sys.executable, "-c", script],
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
        encoding="utf-8",
    )
    assert done.returncode == 1
    last = done.stderr.splitlines()[-1]
    assert last.startswith("ImportError: the package 'agents' resolves to") and str(tmp_path) in last


@pytest.mark.slow
@pytest.mark.parametrize("package", ["solvers", "publishing"])
def test_a_missing_backend_is_ignored_whichever_package_is_imported_first(package: str) -> None:
    assert (
        python("-c", f"import ceasefire.{package}, matplotlib", MPLBACKEND="no-such-backend").returncode == 0
    )


def test_a_digest_names_a_file_of_the_package_as_a_wheel_does() -> None:
    path = folder_path("api") / "__init__.py"
    assert files_digest([path]) == hashlib.sha256(b"api/__init__.py\0%b\0" % path.read_bytes()).hexdigest()
