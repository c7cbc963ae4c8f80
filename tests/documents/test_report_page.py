"""Test in a browser that a report's page is self-contained, fits a phone and is accessible."""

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
    """Return the file URL of a report's HTML page."""
    return (reported / "report" / "report.html").as_uri()


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_the_page_makes_no_requests_and_is_accessible(browser: Browser, address: str, scheme: Any) -> None:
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
    # The page's security policy blocks all scripts, so bypass it to run axe.
    context = browser.new_context(color_scheme=scheme, bypass_csp=True)
    page = context.new_page()
    page.goto(address)
    found = Axe().run(page)
    assert found.violations_count == 0, found.generate_report()
    for width in WIDTHS:
        page.set_viewport_size({"width": width, "height": 800})
        assert page.evaluate("document.documentElement.scrollWidth") <= width
    assert page.locator("section table").count() == 4
    context.close()


def test_every_internal_link_has_a_target(browser: Browser, address: str) -> None:
    context = browser.new_context(bypass_csp=True)
    page = context.new_page()
    page.goto(address)
    targets = page.evaluate(
        "[...document.querySelectorAll('a[href^=\"#\"]')].map(a => !!document.querySelector(a.getAttribute('href')))"
    )
    assert len(targets) > 5 and all(targets)
    context.close()
