"""In a browser, one gesture is one decision in the Mesa dashboard, and its parts agree on what they show."""

from __future__ import annotations

import re
from base64 import b64decode

import pytest

from ceasefire.game.news import when
from ceasefire.page.dashboard import pictures
from ceasefire.page.dashboard.breach import open_breaches
from ceasefire.page.dashboard.model import DashboardModel, current_hour
from ceasefire.page.mesa import OPENING
from ceasefire.page.tools.negotiation import OPEN_DEAL
from tests.support.browsers import PATIENCE, open_page
from tests.support.page_server import running
from tests.support.shown_talks import replication_with, second_attempt_agrees

PANEL = "from mesa.visualization import make_plot_component\nattacks = make_plot_component('major_attacks')\n"
LAPTOP, PHONE = 1280, 390


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    folder = tmp_path_factory.mktemp("gestures")
    (folder / "own.py").write_text(PANEL, "utf-8")
    with running(folder, "--panel", "own.py:attacks") as found:
        yield found
        assert "Traceback" not in found.errors


@pytest.fixture(params=[PHONE, pytest.param(LAPTOP, marks=pytest.mark.long)])
def page(context, request):
    page = context.new_page()
    page.set_default_timeout(PATIENCE)
    page.set_viewport_size({"width": request.param, "height": 800})
    return page


def visit(page, address):
    page.goto(address)
    page.wait_for_function("() => window.pressGuard?.then(() => true)")


def button(page, name):
    return page.get_by_role("button", name=name, exact=True)


def wait_for_clock(page, model):
    page.get_by_role("heading", name=when(current_hour(model)).capitalize(), exact=True).wait_for()


def test_a_double_click_jumps_once_and_the_tiles_show_the_block_of_the_cards(page, server):
    model = DashboardModel(**OPENING)
    visit(page, server.address)
    plot = page.locator(".panel-attacks img").get_attribute("src")
    for name, jump in (
        ("Next event", model.run_to_next_event),
        ("Next major attack", model.run_to_next_attack),
    ):
        button(page, name).dblclick()
        jump()
        wait_for_clock(page, model)
    page.locator(f'.panel-attacks img:not([src="{plot}"])').wait_for()
    button(page, "Next event").click()  # a second jump would have come before this one
    model.run_to_next_event()
    wait_for_clock(page, model)

    page.get_by_role("slider", name="Partners’ reliability").press("Home")
    page.get_by_text("then 0% from day").wait_for()
    button(page, "US stays disengaged").click()
    button(page, "Skip to the end").click()
    page.locator(".ending").wait_for()
    page.locator(".tier", has_text="35 are blocked").first.wait_for()
    assert "blocked at tier 3: 35" in page.inner_text(".partners .key")
    assert page.locator(".tile", has_text="blocked at tier 3").count() == 35
    assert "so far" not in page.inner_text(".tiers").lower()


@pytest.mark.long
def test_the_cards_do_not_deny_a_violation_that_is_on_the_map(page, server):
    model = DashboardModel(**OPENING)
    visit(page, server.address)
    while open_breaches(model) or "<circle class=" not in pictures.everybody(model).partition("map-marks")[2]:
        assert not model.over
        button(page, "Next event").evaluate("(button) => button.click()")
        model.run_to_next_event()
        wait_for_clock(page, model)
    page.locator(".map-marks circle").first.wait_for()
    page.get_by_text("No verified breach is open.").wait_for()


def test_only_the_end_of_a_drag_or_of_a_held_key_is_a_change(page, server):
    visit(page, server.address)
    next_event, clock = button(page, "Next event"), page.locator(".when h2")

    def advance():
        """Let time pass in the middle of a gesture, as Play does."""
        before = clock.inner_text()
        next_event.evaluate("(button) => button.click()")
        clock.filter(has_not_text=before).wait_for()

    def changes():
        return re.findall(r"then (\d+)%", page.locator(".timeline .outcome").last.inner_text())

    advance()
    thumb = page.locator(".settings .v-slider__thumb")
    thumb.hover()
    box, track = thumb.bounding_box(), page.locator(".settings .v-slider").bounding_box()
    page.mouse.down()
    for share in (0.6, 0.8, 1.1):
        before = page.inner_text(".percent")
        page.mouse.move(track["x"] + share * track["width"], box["y"])
        page.locator(".percent").filter(has_not_text=before).wait_for()
        advance()
    page.mouse.up()
    page.get_by_text("then 100% from").wait_for()
    assert changes() == ["100"]

    advance()
    page.get_by_role("slider", name="Partners’ reliability").focus()
    for percent in (99, 98, 97):
        page.keyboard.down("ArrowLeft")
        page.locator(".percent", has_text=f"{percent}%").wait_for()
        advance()
    page.keyboard.up("ArrowLeft")
    page.get_by_text("then 97% from").wait_for()
    assert changes() == ["100", "97"]


def test_a_double_click_starts_the_talks_once_and_their_replies_are_text(page, server):
    visit(page, f"{server.address}?view=talks")
    button(page, "Start from round 1").hover()
    page.mouse.down()
    page.mouse.up()
    page.locator(".replies", has_text="In round 1, Russia refuses").wait_for()
    button(page, "Skip to the end").hover()  # it has taken the place of the first button
    page.mouse.down(click_count=2)
    page.mouse.up(click_count=2)
    if page.viewport_size["width"] == PHONE:
        page.locator(".v-app-bar__nav-icon").click()
    button(page, "Step").dblclick()  # here every click counts
    page.locator(".replies", has_text=re.compile("In round 3, Russia .*Ukraine's demand")).wait_for()


def choose_framework(page, title):
    page.locator(".v-select", has_text="Framework").click()
    page.get_by_role("option", name=title).click()


def followed(page, name):
    """Follow a link that opens a new tab, and return that tab."""
    with page.context.expect_page() as opened:
        page.get_by_role("link", name=name).click()
    opened.value.set_default_timeout(PATIENCE)
    return opened.value


def test_a_kept_stance_survives_reset_and_the_chosen_framework_has_its_words_and_its_talks(page, server):
    visit(page, server.address)
    for name in ("US stays committed", "Next event", "US stays conditional"):
        button(page, name).click()
    page.get_by_role("link", name="Get them in Ask").wait_for()
    assert not page.locator(".odds").count()
    if page.viewport_size["width"] == PHONE:
        page.locator(".v-app-bar__nav-icon").click()
    choose_framework(page, "Collective defence")
    button(page, "Reset").click()
    page.locator(".tier", has_text="this tier is called at once").wait_for()
    assert page.inner_text(".settings [aria-pressed=true]") == "US stays conditional"
    assert "US stays conditional, Collective" in page.locator(".timeline .outcome").last.inner_text()
    assert "Guarantee: Collective defence" in followed(page, "Watch the talks").inner_text(".subject")


def test_both_views_show_the_second_attempt_and_its_deal_opens_the_cease_fire(page, server):
    run = replication_with("snapback", second_attempt_agrees)
    open_page(page, f"{server.address}page/#talks={run}")
    page.locator("#talks").get_by_label("Guarantee").select_option("snapback")
    page.wait_for_selector("#negotiation code:has-text('--framework snapback')")
    assert page.url.endswith(f"#talks={run}&guarantee=snapback")
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    subject, outcome, *_ = page.locator("#negotiation .beside > div > p").all_inner_texts()
    assert "Snapback" in subject and "attempt 2" in subject
    deal = followed(page, OPEN_DEAL)
    assert "Snapback" in deal.inner_text(".terms") and "attempt 2" in deal.inner_text(".terms")
    deal.close()

    visit(page, f"{server.address}?view=talks&guarantee=snapback&replication={run}")
    assert [page.inner_text(".subject"), page.inner_text(".status p")] == [subject, outcome]
    chart = b64decode(page.get_attribute(".negotiation img", "src").partition(",")[2]).decode()
    assert "concedes most" in page.inner_text(".replies") and "concedes most" not in chart


def test_a_pointer_that_the_page_has_scrolled_under_opens_no_tooltip(context, server):
    page = context.new_page()
    page.set_default_timeout(PATIENCE)
    page.set_viewport_size({"width": LAPTOP, "height": 800})
    visit(page, server.address)
    watch = page.get_by_role("button", name="Watch a major attack")
    watch.hover()
    box = watch.bounding_box()
    x, y = box["x"] + box["width"] / 2, box["y"] + box["height"] / 2
    watch.click()
    page.get_by_text("A major attack at").wait_for()
    page.locator(".states").evaluate(  # where the tiles come to lie depends on the fonts
        "(tiles, [x, y]) => { tiles.style = `position: fixed; width: 400px; left: ${x - 50}px; top: ${y - 15}px`; }",
        [x, y],
    )
    page.mouse.move(x + 1, y)
    page.locator(".states .party:hover").wait_for()
    assert not page.locator(".tip:visible").count()
    page.mouse.move(x + 30, y)
    page.locator(".tip:visible").wait_for()
