"""Fixtures of the browser tests."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

from ceasefire.game.exercise import precomputed
from ceasefire.page.export import write_page
from tests.support.browsers import hosted, open_page
from tests.support.page_server import Served
from tests.support.stored_sweeps import build_once

if TYPE_CHECKING:
    from playwright.sync_api import BrowserContext, Page


def shrink_export(patch: pytest.MonkeyPatch) -> None:
    """Limit an export to four replays, two guarantees, and the exercise's first seed and that of a firm Russia."""
    paths = precomputed._paths
    patch.setattr("ceasefire.page.export.STORIES", 4)
    patch.setattr("ceasefire.page.export.GUARANTEES", ("multi-tier", "snapback"))
    patch.setattr(precomputed, "_paths", lambda exercise, seeds, firm: paths(exercise, seeds[:1], firm))


@pytest.fixture
def opened(context: BrowserContext, served: Served) -> Page:
    return open_page(context.new_page(), served.address)


@pytest.fixture(scope="session")
def export_folder(tmp_path_factory: pytest.TempPathFactory, pytestconfig: pytest.Config) -> Path:
    """A folder whose subfolder ``course`` is an export of the web app. It is complete only in the tier `long`."""

    def export(root: Path) -> None:
        root.mkdir()
        with pytest.MonkeyPatch.context() as patch:
            if pytestconfig.option.markexpr != "long":
                shrink_export(patch)
            write_page(str(root / "course"), "https://example.org/course")

    return build_once(tmp_path_factory, "web-app", export)


@pytest.fixture(scope="session")
def exported(export_folder: Path) -> Iterator[str]:
    """Serve the exported web app under a sub-path, and yield its address."""
    with hosted(export_folder) as address:
        yield f"{address}course/"


@pytest.fixture(scope="session")
def one_file(export_folder: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Host the exercise's file without the rest of an export, and yield its address."""
    folder, content = (
        tmp_path_factory.mktemp("exercise"),
        (export_folder / "course/exercise.html").read_bytes(),
    )
    assert (folder / "exercise.html").write_bytes(content) < 3e6
    with hosted(folder) as address:
        yield f"{address}exercise.html"
