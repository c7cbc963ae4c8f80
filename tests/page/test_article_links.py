"""In an export, the article, the screens and the findings lead to each other, and say what their numbers say."""

from __future__ import annotations

import re

import pytest

from ceasefire.page.finding_links import SECTIONS, linked_findings
from tests.support.browsers import open_page, visit


@pytest.fixture
def page(context, exported):
    page = context.new_page()
    page.set_viewport_size({"width": 390, "height": 800})
    return open_page(page, exported)


def test_each_section_and_its_finding_link_to_each_other(page):
    for name, (_, address) in linked_findings().items():
        assert page.locator(f"#{SECTIONS[name][0]} a[href='{address}']").count() == 1, name
    page.get_by_role("link", name="Findings", exact=True).click()
    assert page.inner_text("h1") == "Findings"
    for name, (_, address) in linked_findings().items():
        link = page.get_attribute(f"#{address.partition('#')[2]} + p a", "href")
        assert (link.partition("#")[2] or "answer") == SECTIONS[name][0]
    page.get_by_role("link", name="Article", exact=True).click()
    page.get_by_role("link", name="whether the sides would sign one").click()
    page.locator("#signed .finding-link a").click()
    assert "signed and lasts" in page.inner_text(":target")
    page.click(":target + p a")
    page.wait_for_selector("html[data-ready]")
    page.locator("#signed").get_by_role("link", name="Follow one negotiation").click()
    assert page.is_disabled("#guarantee [value=ad-hoc]")
    page.locator("#talks").get_by_label("Guarantee").select_option("snapback")
    page.wait_for_selector("#negotiation:has-text('Guarantee: Snapback')")


def test_two_clicks_lead_from_the_articles_top_to_the_chance_and_price_of_a_lasting_deal(page):
    page.get_by_role("link", name="whether the sides would sign one").click()
    assert page.locator("#signed svg").is_visible() and "Donetsk" in page.inner_text("#signed")
    page.get_by_role("link", name="Ask about the talks").click()
    page.wait_for_selector("#talks-answer .exhibit:has-text('ceded')")


def test_the_endings_add_up_and_a_phone_has_the_labels_in_the_order_of_their_dots(page):
    sentence = re.search(r"Of the \d+ that end.*", page.inner_text("#limits"))[0]
    total, *parts = map(int, re.findall(r"\d+", sentence))
    assert total == sum(parts)
    heights = page.locator(".scatter:visible circle").evaluate_all(
        "(dots) => dots.map((dot) => [dot.cy.baseVal.value, +dot.nextElementSibling.getAttribute('y')])"
    )
    labels = [label for _, label in sorted(heights)]
    assert len(labels) > 5 and labels == sorted(labels)


def test_the_designer_leaves_a_removed_step_alone_until_it_returns(page):
    steps, third = (
        visit(page, "design").get_by_label("Number of steps"),
        page.get_by_label("Step 3: deadline"),
    )
    third.select_option("hour 96")
    steps.select_option("two steps")
    page.get_by_label("Step 2: deadline").select_option("hour 168")
    assert "Step 3" not in page.inner_text("#design-status")
    page.reload()
    page.wait_for_selector("html[data-ready]")
    assert [page.get_by_label("Step 2: deadline").input_value(), third.input_value()] == [
        "hour 168",
        "hour 96",
    ]
    assert not page.inner_text("#notice")
    steps.select_option("three steps")
    assert "Step 3: deadline" in page.inner_text("#design-status") and third.input_value() == "hour 168"
