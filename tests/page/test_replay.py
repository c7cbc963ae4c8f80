"""The replay section in a real browser, served and exported."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING
from urllib.parse import quote
from xml.etree import ElementTree

import pytest

from experiments.uncertainty.parameter_sets import set_index
from experiments.versioning.identity import SEMANTICS
from tests.support.browsers import PATIENCE, downloaded, open_page, visit
from tests.support.page_server import Served
from tests.support.tiers import long_except

if TYPE_CHECKING:
    from playwright.sync_api import BrowserContext, Page


def test_one_click_explains_a_collapse_and_a_rerun_can_be_shared(opened: Page) -> None:
    visit(opened, "stage").get_by_role("button", name="Why does it").click()
    opened.wait_for_selector("#why:has-text('Why did it')")
    opened.locator("#saves li button").first.click()
    opened.wait_for_selector("#which:has-text('The same cease-fire if')", timeout=PATIENCE)
    opened.locator("#hour").press("ArrowRight")  # pauses, so that the browser stops drawing frames
    address, which = opened.url, opened.inner_text("#which")
    other = open_page(opened.context.new_page(), address)
    assert other.inner_text("#which") == which


@pytest.mark.parametrize("where", long_except(["served", "exported"], "exported"))
def test_each_rerun_is_described_in_sentences_that_its_replay_bears_out(
    context: BrowserContext, request: pytest.FixtureRequest, where: str
) -> None:
    address = request.getfixturevalue(where)
    page = open_page(context.new_page(), getattr(address, "address", address))
    visit(page, "stage").get_by_role("button", name="Why does it").click()
    page.wait_for_selector("#why:has-text('The cease-fire collapsed on day')")
    pair, *rows = page.locator("#saves li").all_inner_texts()
    assert re.fullmatch(r"If .+ and .+, this cease-fire would have lasted\. .+\. Watch this rerun", pair)
    form = (
        r"If .+, this cease-fire would (have lasted|.+ (on day \d+))\. (.+\. )?Watch this rerun\n"
        r"Of all \d+ simulated cease-fires that ended early, the same change would have saved (\d+|none)\."
    )
    found = [re.fullmatch(form, row) for row in rows]
    assert rows and all(found), rows
    assert not any("would have lasted" in row for row in rows)
    assert "None of these changes was enough alone, but two together were." in page.inner_text("#saves")
    page.locator("#saves li button").last.click()
    page.wait_for_selector("#which:has-text('The same cease-fire if')")
    assert found[-1] and page.inner_text("#stage-title").endswith(found[-1][2])


@pytest.mark.slow_cases(1)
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
    page = open_page(context.new_page(), f"{served.address}#{address}&model={SEMANTICS}&part=settings")
    assert words in page.inner_text("#which") and not page.inner_text("#notice")
    page.wait_for_selector("#command:has-text('ceasefire run')")
    assert ("--fixed-parameters" in page.inner_text("#command")) == flag


def test_a_link_without_a_model_version_shows_the_cease_fire_of_version_9(
    context: BrowserContext, served: Served
) -> None:
    page = open_page(context.new_page(), f"{served.address}#run=1-274&hour=24&part=settings")
    assert page.inner_text("#stage-title").endswith(
        "collapses on day 14"
    )  # the opening replay of release 0.4.0
    assert "model version 9" in page.inner_text("#which") and not page.inner_text("#notice")
    page.wait_for_selector("#command:has-text('model_version=9')")
    assert open_page(context.new_page(), page.url).inner_text("#which") == page.inner_text("#which")


def test_a_link_to_a_rerun_opens_from_an_export(context: BrowserContext, exported: str) -> None:
    page = open_page(context.new_page(), exported)
    visit(page, "stage").get_by_role("button", name="Why does it").click()
    page.locator("#saves li button").first.click()
    page.wait_for_selector("#which:has-text('The same cease-fire if')")
    page.locator("#hour").press("ArrowRight")
    other = open_page(context.new_page(), page.url)
    assert other.inner_text("#which") == page.inner_text("#which")
    unstored = open_page(context.new_page(), f"{exported}#run=9-9&model={SEMANTICS}")
    assert unstored.inner_text("#which code") == "ceasefire app" and "run=9-9" in unstored.url
    assert not unstored.is_visible("#play") and "Try again" not in unstored.inner_text("#which")
    unstored.get_by_role("button", name="Watch a precomputed cease-fire").click()
    unstored.wait_for_selector("#what:not(:empty)")


def test_a_downloaded_replay_says_how_far_it_is_drawn_and_claims_no_tiers_that_it_lacks(
    context: BrowserContext, served: Served
) -> None:
    page = open_page(context.new_page(), f"{served.address}#response=snapback&at=stage")
    page.locator("#hour").press("Home")
    text = " ".join(ElementTree.fromstring(downloaded(page, "SVG of the chart: replay")).itertext())
    assert "drawn up to day 0, 00:00." in text and "snapback" in text and "the plan’s three" not in text


def test_the_keyboard_plays_and_steps_through_events(opened: Page) -> None:
    visit(opened, "stage").locator("#play").press("Enter")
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
    assert opened.get_attribute("#hour", "aria-valuetext") == "Day 3, 00:00"


def test_a_caption_keeps_the_time_of_its_event(context: BrowserContext, served: Served) -> None:
    page = open_page(context.new_page(), f"{served.address}#run=1-357&hour=252")
    shown = page.evaluate("""() => Array.from({ length: 200 }, (_, k) => {
        const slider = document.querySelector("#hour");
        slider.value = 7 * k;
        slider.dispatchEvent(new Event("input"));
        return ["#when", "#what"].map((id) => document.querySelector(id).textContent);
    })""")
    events = {when[:-1] + what for when, what in shown if not what.endswith((" on.", "is quiet."))}
    assert events and events <= set(page.locator("#log li").all_text_contents())


def test_the_replay_follows_the_assumptions_and_finds_an_early_end(
    context: BrowserContext, served: Served
) -> None:
    page = open_page(context.new_page(), f"{served.address}#tempted=strongly")
    assert "under your assumptions" in page.inner_text("#which")
    visit(page, "stage").click("#collapses")
    page.get_by_role("button", name="Pause").last.click()
    assert "violator" in page.url
    assert "picked" not in page.inner_text("#which") and "Why d" in page.inner_text("#why")


def test_the_replay_follows_a_preset_and_claims_no_settings_that_it_lacks(opened: Page) -> None:
    with opened.expect_request("**/api/run") as request:
        visit(opened, "ask").click("[data-q=us]")
    assert request.value.post_data_json["settings"] == {
        "us.initial_stance": "disengaged",
        "us.returns_per_year": 0,
    }
    assert opened.url.endswith("#q=us")
    visit(opened, "stage").wait_for_selector("#which:has-text('the US leaves and nobody replaces it')")
    assert opened.inner_text("#stage-assumptions") == "This replay uses your assumptions."
    visit(opened, "ask").check("[name=partners][value='0.9']")
    visit(opened, "stage").wait_for_selector("#stage-assumptions:has-text('leaves out the rest')")
    assert "your assumptions" not in opened.inner_text("#stage")
