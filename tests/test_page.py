"""The page in a real browser, served by ``ceasefire app`` and as exported files."""

from __future__ import annotations

import json
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import TYPE_CHECKING
from urllib.parse import quote

import pytest

from page.answers import DATA
from page.export import write_page
from tests.browsers import PATIENCE, open_page
from tests.page_server import Served

if TYPE_CHECKING:
    from playwright.sync_api import Browser, BrowserContext, Page

SIZES = {1280: 900, 390: 844}


@pytest.fixture
def opened(context: BrowserContext, served: Served) -> Page:
    return open_page(context.new_page(), served.address)


def shown(page: Page, arm: str = "plan") -> int:
    return int(page.inner_text(f"[data-arm={arm}] b"))


def test_a_question_is_answered_by_a_click_and_back_returns(opened: Page) -> None:
    before, first = shown(opened), opened.inner_text("#reply")
    assert "likely range" in opened.inner_text("[data-arm=plan]")
    for question in opened.locator("[data-q]").all():
        question.click()
        assert "in 100 hold a year" in opened.inner_text("#reply")
        question.click()
        assert shown(opened) == before and opened.inner_text("#reply") == first
    opened.click("[data-q=us]")
    text = opened.inner_text("#reply")
    opened.reload()
    opened.wait_for_selector("#reply p")
    assert opened.inner_text("#reply") == text
    opened.go_back()
    opened.wait_for_selector("[data-q=us][aria-pressed=false]")
    assert shown(opened) == before and opened.inner_text("#reply") == first


def test_ukraine_acting_alone_stands_between_monitors_and_the_plan(opened: Page) -> None:
    best = json.loads((DATA / "answers.json").read_text("utf-8"))["questions"]["plan"]["best"]
    expected = [str(round(100 * best[arm]["holds"][0])) for arm in ("monitors", "acts", "plan")]
    assert opened.locator("[data-arm] b").all_inner_texts() == expected


def test_a_link_to_the_united_states_opens_the_reading_it_always_had(
    context: BrowserContext, served: Served
) -> None:
    page = open_page(context.new_page(), f"{served.address}#q=us")
    assert "never come, nobody replaces them" in page.inner_text("#reply p")
    page.get_by_role("button", name="European states replace them").click()
    assert page.inner_text("#reply p").startswith("Without the United States") and "q=europe" in page.url


def test_own_settings_are_not_compared_with_a_best_guess(context: BrowserContext, served: Served) -> None:
    page = open_page(context.new_page(), f"{served.address}#q=own")
    page.wait_for_selector("#reply:has-text('Your settings')", timeout=PATIENCE)
    assert "default parameters" in page.inner_text("[data-arm=acts]")
    assert page.locator(".squares .moved, .squares .pale").count() == 0


def test_why_a_cease_fire_ended_takes_two_clicks(opened: Page) -> None:
    opened.click("#collapses")
    opened.get_by_role("button", name="Why does it").click(timeout=PATIENCE)
    opened.wait_for_selector("#saves li", timeout=PATIENCE)
    opened.wait_for_selector("#why:has-text('Why did it')", timeout=PATIENCE)
    opened.locator("#saves li button").first.click()
    opened.wait_for_selector("#which:has-text('The same cease-fire if')", timeout=PATIENCE)
    address, which = opened.url, opened.inner_text("#which")
    other = open_page(opened.context.new_page(), address)
    assert other.inner_text("#which").partition(". ")[2] == which.partition(". ")[2]


def test_a_link_of_the_earlier_page_opens_the_nearest_view(context: BrowserContext, served: Served) -> None:
    a = {"framework": "multi-tier", "scenario": "baseline", "text": "", "settings": {}, "days": 60.0}
    a |= {"seed": "7", "replication": "3"}
    view = {"a": a, "b": {**a, "settings": {"verification.delay_hours": 6}}, "tab": "ask", "hours": 48.0}
    page = open_page(context.new_page(), f"{served.address}#view={quote(json.dumps(view))}")
    compared = page.locator("[data-part=compare]")
    compared.get_by_text("verification.delay_hours=6").wait_for(timeout=PATIENCE)
    page.get_by_role("button", name="Compare monitors alone with B").click()
    compared.get_by_text("the risk of direct war a year").wait_for(timeout=PATIENCE)
    assert "run=7-3" in page.url and "hour=48" in page.url and "view=" not in page.url


def test_exported_files_answer_and_explain_without_a_server(context: BrowserContext, tmp_path: Path) -> None:
    handler = partial(SimpleHTTPRequestHandler, directory=write_page(str(tmp_path / "page")))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        page = open_page(context.new_page(), f"http://127.0.0.1:{server.server_port}/")
        page.click("[data-q=us]")
        assert "in 100 hold a year" in page.inner_text("#reply")
        page.get_by_role("button", name="Why does it").click()
        page.locator("#saves li button").first.click()
        page.wait_for_selector("#which:has-text('The same cease-fire if')")
        page.click("#another")
        page.wait_for_selector("#play:has-text('Pause')")
        page.close()
        server.shutdown()


def test_it_plays_and_moves_by_keys(opened: Page) -> None:
    opened.locator("#play").focus()
    opened.keyboard.press("Enter")
    opened.wait_for_selector("#play:has-text('Pause')")
    opened.keyboard.press("Enter")
    opened.locator("#hour").focus()
    opened.keyboard.press("End")
    assert opened.locator("#after").is_disabled()
    opened.locator("h1").click()
    opened.keyboard.press("ArrowLeft")
    assert opened.locator("#after").is_enabled()


@pytest.mark.parametrize("width", SIZES)
@pytest.mark.parametrize("colours", ["light", "dark"])
def test_it_fits_and_can_be_read_by_everyone(
    browser: Browser, served: Served, width: int, colours: str
) -> None:
    from axe_playwright_python.sync_playwright import Axe

    context = browser.new_context(viewport={"width": width, "height": SIZES[width]}, color_scheme=colours)  # type: ignore[arg-type]
    page = open_page(context.new_page(), served.address)
    page.click("#doubt")
    page.click("[data-q=kept]")
    page.get_by_role("button", name="Why does it").click()
    page.wait_for_selector("#saves li", timeout=PATIENCE)
    page.click("#log summary")
    page.click('a[href="#analysts"]')
    page.wait_for_selector("#fields label", timeout=PATIENCE)
    assert page.evaluate("() => document.documentElement.scrollWidth") <= width
    faults = Axe().run(page).response["violations"]
    assert not faults, [(fault["id"], fault["nodes"][0]["html"][:200]) for fault in faults]
    context.close()
