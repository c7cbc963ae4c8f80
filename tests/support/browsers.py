"""Find and start the browser for the web app's tests."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import TYPE_CHECKING, Any
from unittest.mock import patch

from tests.support.page_server import RUNNING

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

PATIENCE = 400_000  # ms; some pages simulate for over a processor minute, beside other tests
NAMES = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
"""In order of preference. The shell builds no browser window, which takes a processor second for each profile."""
WORDS = (
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
)
MISSING = (
    f"the tests of the page need a browser, and none of {', '.join(NAMES)} is on the path: "
    "install one (on Debian and Ubuntu: sudo apt-get install chromium)"
)


class NoBrowser(Exception):
    """No browser is installed."""


@contextmanager
def launched() -> Iterator[Browser]:
    """Start a headless browser. Its pages `goto` a running server as if they had opened its printed address before.

    Raises
    ------
    NoBrowser
        If there is none, saying what to install.
    """
    path = next(filter(None, map(shutil.which, NAMES)), None)
    if path is None:
        raise NoBrowser(MISSING)
    from playwright.sync_api import Page, sync_playwright

    usual = Page.goto

    def goto(page: Page, url: str, **options: Any) -> Any:
        for server in RUNNING:
            if url.startswith(server.address) and "token=" not in url:
                name, _, value = server.cookie.partition("=")
                page.context.add_cookies(
                    [{"name": name, "value": value, "url": server.address, "httpOnly": True}]
                )
        return usual(page, url, **options)

    with sync_playwright() as driver, patch.object(Page, "goto", goto):
        found = driver.chromium.launch(executable_path=path, args=list(WORDS))
        try:
            yield found
        finally:
            found.close()


@contextmanager
def hosted(folder: Path) -> Iterator[str]:
    """Serve a folder as static files on a free port, and yield its URL."""
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=folder)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()


def open_page(page: Page, address: str) -> Page:
    """Go to the page, and wait until all of it can be used."""
    page.set_default_timeout(PATIENCE)  # other tests may keep the processors busy
    page.goto(address)
    page.wait_for_selector("html[data-ready]")
    return page


def visit(page: Page, section: str) -> Page:
    """Follow the web app's links to one of its sections or views."""
    link = page.locator(f"a[href='#{section}']:visible")
    if not link.count():
        page.click("nav a[href='#exercise']")
    link.first.click()
    return page


def assume(page: Page, **values: str) -> None:
    """Set some controls of Ask, and return to the main page."""
    visit(page, "ask")
    for name, value in values.items():
        page.check(f"#ask-controls [name={name}][value='{value}']")
    visit(page, "answer")


def downloaded(page: Page, name: str) -> bytes:
    """Click the button with this accessible name and return the file that it downloads."""
    with page.expect_download() as download:
        page.get_by_role("button", name=name).click()
    return Path(download.value.path()).read_bytes()
