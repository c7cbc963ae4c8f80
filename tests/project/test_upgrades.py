"""Test the advice for a session in which a library was upgraded after it had been loaded."""

import runpy

import numpy as np
import pytest

import ceasefire
from packaging_support.upgrades import check_loaded_libraries


@pytest.mark.slow
def test_importing_after_an_upgrade_says_to_restart_the_session(monkeypatch):
    monkeypatch.setattr(np, "__version__", "2.0.2")
    with pytest.raises(ImportError, match=r"still uses numpy 2\.0\.2\. Restart the session"):
        runpy.run_path(ceasefire.__file__)


@pytest.mark.slow
def test_a_record_left_by_an_untidy_upgrade_is_harmless(tmp_path, monkeypatch):
    def record(version):
        (folder := tmp_path / f"numpy-{version}.dist-info").mkdir()
        (folder / "METADATA").write_text(f"Name: numpy\nVersion: {version}\n", "utf-8")
        monkeypatch.syspath_prepend(tmp_path)

    record("9.0.0")
    with pytest.raises(ImportError, match=r"numpy 9\.0\.0 is installed"):
        check_loaded_libraries()
    record(np.__version__)
    check_loaded_libraries()
