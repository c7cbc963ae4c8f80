"""The replay section in a real browser, served and exported."""

from __future__ import annotations

from typing import TYPE_CHECKING
from urllib.parse import quote

import pytest

from experiments.parameter_sets import set_index
from tests.support.browsers import PATIENCE, open_page
from tests.support.page_server import Served

if TYPE_CHECKING:
    from playwright.sync_api import BrowserContext, Page


def test_why_a_cease_fire_ended_takes_two_clicks(opened: Page) -> None:
    opened.click("#collapses")
    opened.get_by_role("button", name="Why does it").click(timeout=PATIENCE)
    opened.wait_for_selector("#saves li", timeout=PATIENCE)
    opened.wait_for_selector("#why:has-text('Why did it')", timeout=PATIENCE)
    opened.locator("#saves li button").first.click()
    opened.wait_for_selector("#which:has-text('The same cease-fire if')", timeout=PATIENCE)
    address, which = opened.url, opened.inner_text("#which")
    other = open_page(opened.context.new_page(), address)
    assert other.inner_text("#which") == which


@pytest.mark.parametrize(
    ("address", "words", "flag"),
    [
        ("run=1-357", f"replication 357, parameter set {set_index(1, 357)})", False),
        ("run=1-1600&cease-fire=" + quote('{"version":200}'), "replication 1600, parameter set 200)", True),
        ("run=1-357&cease-fire=" + quote('{"fixed_parameters":true}'), "357, fixed parameters)", True),
    ],
    ids=["calibrated", "version", "fixed"],
)
def test_a_link_to_a_run_names_its_parameters(
    context: BrowserContext, served: Served, address: str, words: str, flag: bool
) -> None:
    page = open_page(context.new_page(), f"{served.address}#{address}&part=settings")
    assert words in page.inner_text("#which") and not page.inner_text("#notice")
    page.wait_for_selector("#command:has-text('ceasefire run')")
    assert ("--fixed-parameters" in page.inner_text("#command")) == flag


def test_a_link_to_a_rerun_opens_from_an_export(context: BrowserContext, exported: str) -> None:
    page = open_page(context.new_page(), exported)
    page.get_by_role("button", name="Why does it").click()
    page.locator("#saves li button").first.click()
    page.wait_for_selector("#which:has-text('The same cease-fire if')")
    other = open_page(context.new_page(), page.url)
    assert other.inner_text("#which") == page.inner_text("#which")
    unstored = open_page(context.new_page(), f"{exported}#run=9-9")
    assert "ceasefire app" in unstored.inner_text("#which") and unstored.inner_text("#what")


def test_it_plays_and_goes_from_event_to_event_by_keys(opened: Page) -> None:
    opened.locator("#play").press("Enter")
    opened.wait_for_selector("#play:has-text('Pause')")
    opened.keyboard.press("Enter")
    opened.locator("#hour").press("Home")
    events, seen = opened.locator("#log li").all_text_contents(), []
    while opened.locator("#after").is_enabled():
        opened.keyboard.press("ArrowRight")
        seen.append(opened.inner_text("#what"))
        assert any(event.endswith(seen[-1]) for event in events) and len(seen) < len(events)
    assert "collapses" in seen[-1]
    opened.fill("#day", "3")
    assert opened.inner_text("#when").startswith("Day 3")
