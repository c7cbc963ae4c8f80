"""In a browser, one gesture is one decision in the Mesa dashboard, and its parts agree on what they show."""

from __future__ import annotations

import re

import pytest

from ceasefire.game.news import when
from ceasefire.page.dashboard import pictures
from ceasefire.page.dashboard.breach import open_breaches
from ceasefire.page.dashboard.model import DashboardModel, current_hour
from ceasefire.page.mesa import OPENING
from tests.support.browsers import PATIENCE
from tests.support.page_server import running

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
