"""The page of a report in a real browser: it stands alone, fits a telephone, and a screen reader can say it all."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest

from tests.conftest import Watched

if TYPE_CHECKING:
    from playwright.sync_api import Browser

WIDTHS = (360, 768, 1280)


@pytest.fixture(scope="module")
def address(reported: Path) -> str:
    """Where the page is, as a file of this machine."""
    return (reported / "report" / "report.html").as_uri()


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_the_page_asks_nobody_and_can_be_read_by_everybody(
    browser: Browser, address: str, scheme: Any
) -> None:
    from axe_playwright_python.sync_playwright import Axe

    watched, context = Watched(), browser.new_context(color_scheme=scheme)
    watched.watch(context)
    page = context.new_page()
    page.goto(address)
    asked = [url for url in watched.requests if not url.startswith("data:")]
    assert asked == [address] and watched.errors == []
    seen = page.evaluate("[...document.images].map(image => image.complete && image.naturalWidth > 300)")
    assert seen == [True] * 4
    paper = page.evaluate("getComputedStyle(document.documentElement).backgroundColor")
    assert paper == ("rgb(255, 255, 255)" if scheme == "light" else "rgb(18, 24, 30)")
    context.close()
    # The page forbids every script, axe's too: with the same content and without that rule it is looked at.
    context = browser.new_context(color_scheme=scheme, bypass_csp=True)
    page = context.new_page()
    page.goto(address)
    found = Axe().run(page)
    assert found.violations_count == 0, found.generate_report()
    for width in WIDTHS:
        page.set_viewport_size({"width": width, "height": 800})
        assert page.evaluate("document.documentElement.scrollWidth") <= width
    assert page.locator("table caption").count() == page.locator("table").count() > 5
    context.close()


def test_the_skip_link_and_the_sections_lead_somewhere(browser: Browser, address: str) -> None:
    context = browser.new_context(bypass_csp=True)
    page = context.new_page()
    page.goto(address)
    targets = page.evaluate(
        "[...document.querySelectorAll('a[href^=\"#\"]')].map(a => !!document.querySelector(a.getAttribute('href')))"
    )
    assert len(targets) > 5 and all(targets)
    context.close()
