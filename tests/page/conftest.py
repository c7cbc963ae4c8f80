"""Fixtures of the browser tests."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

from ceasefire.page.document import exercise_page
from ceasefire.page.export import write_page
from tests.support.browsers import hosted, open_page
from tests.support.page_server import Served
from tests.support.stored_sweeps import build_once

if TYPE_CHECKING:
    from playwright.sync_api import BrowserContext, Page


@pytest.fixture
def opened(context: BrowserContext, served: Served) -> Page:
    return open_page(context.new_page(), served.address)


@pytest.fixture(scope="session")
def exported(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Export the web app, serve it under a sub-path, and yield its address."""

    def export(root: Path) -> None:
        root.mkdir()
        write_page(str(root / "course"), "https://example.org/course")

    with hosted(build_once(tmp_path_factory, "web-app", export)) as address:
        yield f"{address}course/"


@pytest.fixture(scope="session")
def one_file(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Host the exercise's file without the rest of an export, and yield its address."""

    def export(folder: Path) -> None:
        folder.mkdir()
        assert (folder / "exercise.html").write_bytes(exercise_page(files=True).encode()) < 3e6

    with hosted(build_once(tmp_path_factory, "exercise-file", export)) as address:
        yield f"{address}exercise.html"
