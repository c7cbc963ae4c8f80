"""The web app's forms in a real browser: typed numbers, and tools that use the form as it stands."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest

from tests.support.browsers import open_page, visit
from tests.support.page_server import Served

if TYPE_CHECKING:
    from playwright.sync_api import BrowserContext, Locator, Page


def type_into(field: Locator, text: str) -> str:
    """Type a text key by key, leave the field, and return the reason why it is refused, if any."""
    field.clear()
    field.press_sequentially(text)
    field.blur()
    return str(field.evaluate("(input) => input.validationMessage"))


def setting(page: Page, key: str) -> Locator:
    return page.locator(f"#fields label:has-text('{key} ·') input")


@pytest.mark.long
def test_a_setting_is_read_as_typed_or_refused(opened: Page) -> None:
    opened.click('a[href="#analysts"]')
    field = setting(opened, "reliability.usa")
    for text, number in {"0,7": "0.7", " .25 ": "0.25", "1e-1": "0.1"}.items():
        assert not type_into(field, text)
        assert f"reliability.usa={number} " in opened.inner_text("#command")
    for text, reason in {
        "0.2..0.7": "is a range",
        "0.2-0.7": "is a range",
        "0.2 0.7": "not a number",
        "0.2.7": "not a number",
        "1/2": "not a number",
        "1%": "not a number",
        "1,000": "Type 1000 or 1.000",
        "−0.5": "below the minimum of 0",
        "41": "above the maximum of 1",
    }.items():
        assert reason in type_into(field, text), text
        assert field.input_value() == text and "reliability.usa=0.1 " in opened.inner_text("#command")
    for name in ("Run this cease-fire", "How often does it last?"):
        opened.get_by_role("button", name=name).click()
        opened.wait_for_selector("[data-part=settings] .error:has-text('“41” is above')")
    assert "reliability" not in opened.url
    assert "whole number" in type_into(opened.get_by_label("Seed", exact=True), "1..5")


def test_the_day_and_the_guess_refuse_a_range(context: BrowserContext, served: Served) -> None:
    page = open_page(context.new_page(), f"{served.address}#guess")
    type_into(page.get_by_label("Your guess"), "60..70")
    page.click("#reveal")
    assert not page.is_visible("#answer")
    type_into(page.get_by_label("Your guess"), "62,5")
    page.click("#reveal")
    assert page.inner_text("#guessed") == "You guessed 62.5."
    assert "is a range" in type_into(visit(page, "stage").locator("#day"), "2..5")
    assert page.input_value("#hour") == "48"


def test_the_question_and_the_editor_use_the_form_as_it_stands(opened: Page) -> None:
    opened.click('a[href="#analysts"]')
    type_into(setting(opened, "scenario.days"), "20")
    opened.click("[data-part=framework] summary")
    opened.wait_for_selector("[data-part=framework] textarea")
    opened.locator("#form select").first.select_option("ad-hoc")
    opened.wait_for_function("() => document.querySelector('textarea').value.includes('my-ad-hoc')")
    with opened.expect_request("**/api/ask") as sent:
        opened.get_by_role("button", name="How often does it last?").click()
    asked = sent.value.post_data_json
    assert (asked["framework"], asked["settings"]) == ("ad-hoc", {"scenario.days": 20})
