"""Fixtures of the browser tests."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

import pytest

from page.export import write_page
from tests.support.browsers import hosted, open_page
from tests.support.page_server import Served

if TYPE_CHECKING:
    from playwright.sync_api import BrowserContext, Page


@pytest.fixture
def opened(context: BrowserContext, served: Served) -> Page:
    return open_page(context.new_page(), served.address)


@pytest.fixture(scope="session")
def exported(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Export the web app, serve it under a sub-path, and yield its address."""
    root = tmp_path_factory.mktemp("host")
    write_page(str(root / "course"), "https://example.org/course")
    with hosted(root) as address:
        yield f"{address}course/"
