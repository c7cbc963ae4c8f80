"""What an error says about an optional part that is missing; never a name that the public index may give to others."""

import pytest

from environment import errors as extras


def test_a_checkout_names_its_own_extra() -> None:
    assert extras.how_to_install("cluster") == "python3 -m uv sync --extra cluster"
    assert extras.how_to_install("app", "ceasefire app") == "python3 -m uv run --extra app ceasefire app"


def test_an_installed_package_names_the_missing_libraries(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(extras, "PREFIX", "ceasefire.")
    said = extras.how_to_install("cluster", "ceasefire sweep")
    assert " install " in said and "dask" in said and "distributed" in said
    assert "ceasefire" not in said.rpartition(" install ")[2].replace(extras.sys.executable, "")
