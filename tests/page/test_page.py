"""The page in a real browser, served by ``ceasefire app`` and as exported files."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import quote

import pytest

from tests.support.browsers import PATIENCE, hosted, open_page
from tests.support.page_server import ROOT, Served

if TYPE_CHECKING:
    from playwright.sync_api import Browser, BrowserContext, Page

SIZES = {1280: 900, 390: 844}


def numbers(page: Page) -> list[int]:
    """With monitors alone, where Ukraine acts, and with the plan."""
    return [int(text) for text in page.locator("#answer-title b").all_inner_texts()]


def counted(page: Page) -> list[int]:
    """The same, as a reader counts them among the squares."""
    anyway, ukraine, partners, worse = (
        page.locator(f"#hundred [data-kind={kind}]").count()
        for kind in ("anyway", "ukraine", "partners", "worse")
    )
    dotted = page.locator("#hundred [data-dotted]").count()
    return [anyway + dotted, anyway + ukraine + worse, anyway + ukraine + partners]


def test_the_squares_are_the_numbers_and_a_link_shows_the_same(opened: Page) -> None:
    usual = numbers(opened)
    opened.route("**/*", lambda route: route.abort())  # stored answers need no server
    assert counted(opened) == usual
    opened.get_by_label("often", exact=True).check()
    opened.get_by_label("without the United States").check()
    tempted = numbers(opened)
    assert counted(opened) == tempted and tempted[2] < usual[2]
    opened.locator("#years").press("End")
    opened.locator("#hundred button").nth(40).click()
    assert counted(opened) == numbers(opened) and numbers(opened)[2] < tempted[2]
    other = open_page(opened.context.new_page(), opened.url)
    assert other.inner_text("#answer") == opened.inner_text("#answer")
    opened.click("#reset")
    assert numbers(opened) == usual and "#" not in opened.url


def test_a_square_can_be_watched_to_the_end_that_it_names(opened: Page) -> None:
    opened.locator("#hundred [data-kind=partners]").last.click()
    day = re.search(r"With Ukraine alone it .* on day (\d+)", opened.inner_text("#square"))
    opened.get_by_label("Watch it: With Ukraine alone").click()
    named = re.search(r"Cease-fire (\d+), (parameter set \d+)", opened.inner_text("#square"))
    assert named
    opened.wait_for_selector(f"#which:has-text('replication {named[1]}, {named[2]})')")
    opened.locator("#hour").press("End")
    assert day and opened.input_value("#day") == day[1]
    opened.wait_for_selector("#why:has-text('Why did it')")


def test_a_class_guesses_before_it_sees_the_answer(context: BrowserContext, served: Served) -> None:
    page = open_page(context.new_page(), f"{served.address}#guess")
    assert page.locator("main section:visible").count() == 1 and not page.is_visible("#answer")
    page.get_by_label("Your guess").fill("70")
    page.keyboard.press("Enter")
    page.wait_for_selector("#answer:has-text('You guessed 70')")
    assert page.is_visible("#hundred") and not page.is_visible("#guess")


def test_a_question_is_answered_by_a_click_and_back_returns(opened: Page) -> None:
    first = opened.inner_text("#reply")
    for question in opened.locator("[data-q]").all():
        question.click()
        assert "in 100 last a year" in opened.inner_text("#reply")
        question.click()
        assert opened.inner_text("#reply") == first
    opened.click("[data-q=us]")
    opened.go_back()
    opened.wait_for_selector("[data-q=us][aria-pressed=false]")
    assert opened.inner_text("#reply") == first


def test_a_link_to_the_united_states_opens_the_reading_it_always_had(
    context: BrowserContext, served: Served
) -> None:
    page = open_page(context.new_page(), f"{served.address}#q=us")
    assert "never takes part, nobody replaces it" in page.inner_text("#reply p")
    page.get_by_role("button", name="European states replace it").click()
    assert page.inner_text("#reply p").startswith("Without the United States") and "q=europe" in page.url


def test_values_of_a_link_are_brought_into_their_range(context: BrowserContext, served: Served) -> None:
    choice = {"framework": "other", "settings": {"reliability.usa": 7, "scenario.days": 20, "nothing": 1}}
    wrong = (
        f"day=9999&partners=5&tempted=x&square=1e9&hour=1e9&run=1--3&cease-fire={quote(json.dumps(choice))}"
    )
    page = open_page(context.new_page(), f"{served.address}#{wrong}")
    assert "five years" in page.inner_text("#answer-title") and page.get_by_label("90%").is_checked()
    assert "with reliability.usa = 1 (" in page.inner_text("#which") and "run=1-0&hour=480" in page.url
    assert all(name in page.inner_text("#notice") for name in ("day", "tempted", "nothing", "framework"))


def test_own_settings_reach_a_friend_as_one_file(opened: Page, tmp_path: Path) -> None:
    opened.get_by_label("60%").check()
    opened.click('a[href="#analysts"]')
    opened.get_by_label("Search settings").fill("violator")
    opened.get_by_label("how strongly an attack tempts").select_option("strongly")
    opened.get_by_role("button", name="How often does it last?").click()
    opened.wait_for_selector("[data-part=settings] [role=status]:has-text(': about')")  # how long it takes
    opened.wait_for_selector("#reply:has-text('simulated just now')")
    opened.get_by_role("button", name="Run this cease-fire").click()
    opened.wait_for_selector("#which:has-text('violator = strongly')")
    opened.locator("[data-share]").first.click()
    assert "this machine only" in opened.inner_text("#sharing")
    with opened.expect_download() as download:
        opened.click("#send")
    download.value.save_as(tmp_path / "index.html")
    with hosted(tmp_path) as address:
        friend = open_page(opened.context.new_page(), address)
    for part in ("#answer-title", "#reply", "#which"):
        assert friend.inner_text(part) == opened.inner_text(part)


def test_a_link_of_the_earlier_page_opens_the_nearest_view(context: BrowserContext, served: Served) -> None:
    a = {"framework": "multi-tier", "scenario": "baseline", "text": "", "settings": {}, "days": 60.0}
    a |= {"seed": "7", "replication": "3"}
    view = {"a": a, "b": {**a, "settings": {"verification.delay_hours": 6}}, "tab": "ask", "hours": 48.0}
    page = open_page(context.new_page(), f"{served.address}#view={quote(json.dumps(view))}")
    compared = page.locator("[data-part=compare]")
    compared.get_by_text("verification.delay_hours=6").wait_for(timeout=PATIENCE)
    page.get_by_role("button", name="Compare monitoring only with B").click()
    compared.get_by_text("the risk of direct war a year").wait_for(timeout=PATIENCE)
    assert "run=7-3" in page.url and "hour=48" in page.url and "view=" not in page.url


def test_an_export_answers_without_javascript_and_has_its_documents(browser: Browser, exported: str) -> None:
    with browser.new_context(java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(exported)
        assert counted(page) == numbers(page) and page.locator("#versions circle").count() == 100
        picture = page.get_attribute('[property="og:image"]', "content")
        assert picture == "https://example.org/course/preview.png"
        links = [each.get_attribute("href") for each in page.locator("#know a:not([target])").all()]
        for name, begins in zip(["preview.png", *links], (b"\x89PNG", b"<!doctype", b"%PDF"), strict=True):
            assert context.request.get(f"{exported}{name}").body().startswith(begins)


@pytest.mark.parametrize("sandbox", ["", 'sandbox="allow-scripts"'])
def test_the_line_of_the_manual_embeds_an_export_in_another_site(
    context: BrowserContext, exported: str, tmp_path: Path, sandbox: str
) -> None:
    line = re.search("<iframe .*</iframe>", (ROOT / "docs" / "console.md").read_text("utf-8"))
    assert line
    frame = re.sub('src="[^"]+"', f'src="{exported}" {sandbox}', line[0])
    (tmp_path / "index.html").write_text(f'<link rel="icon" href="data:,">{frame}')
    with hosted(tmp_path) as address:
        page = context.new_page()
        page.goto(address)
    inner = page.frames[1]
    inner.wait_for_selector("html[data-ready]", timeout=PATIENCE)
    forbidden = inner.evaluate("() => { try { return !localStorage; } catch { return true; } }")
    assert forbidden == bool(sandbox)
    usual = numbers(inner)
    inner.get_by_label("90%").check()
    assert counted(inner) == numbers(inner) != usual
    inner.click("#theme")
    inner.click("#another")
    inner.wait_for_selector("#play:has-text('Pause')")


@pytest.mark.parametrize("width", SIZES)
@pytest.mark.parametrize("colours", ["light", "dark"])
def test_it_fits_and_can_be_read_by_everyone(
    browser: Browser, served: Served, width: int, colours: str
) -> None:
    from axe_playwright_python.sync_playwright import Axe

    context = browser.new_context(viewport={"width": width, "height": SIZES[width]}, color_scheme=colours)  # type: ignore[arg-type]
    page = open_page(context.new_page(), served.address)
    page.click("#sure summary")
    page.locator("#hundred button").last.click()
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
