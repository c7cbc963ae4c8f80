"""The talks in the Mesa dashboard: the model behind the page, and the page in a real browser."""

import html
import re

import ipyvuetify
import pytest

import ceasefire
from ceasefire.page.dashboard.talks import RELIABILITIES, WatchedTalks
from ceasefire.page.tools.negotiation import talks
from experiments.talks.engine import worth_of
from experiments.talks.setting import resolve_talks
from tests.support.browsers import PATIENCE
from tests.support.dashboard import visited
from tests.support.page_server import ROOT, free_port, running, solara_run


def test_each_step_is_one_round_of_the_negotiation_that_the_command_gives():
    model = WatchedTalks(0.8, 0.4, 1.0, "the first round", "flexible", replication=2)
    assert len(model.talks.meeting().replies) == model.time == 1
    while model.running:
        model.step()
        assert not model.running or model.talks.model.progress.rounds == model.time
    settings = {"talks.pressure": 0.4, "talks.pressure_on_russia": 1.0, "talks.pressure_from": "start"}
    settings |= {"reliability": 0.8, "talks.red_lines": "cost", "weight.russia.aims": 0.0}
    whole = ceasefire.talks(settings=settings, days=200, replication=2, progress=False)
    assert model.talks.meeting().replies == whole.course.meetings[0].replies != []


@pytest.mark.long
def test_no_reliability_of_the_page_needs_packages_to_be_valued():
    assert not any(
        worth_of(resolve_talks(settings={"reliability": each})).unvalued() for each in RELIABILITIES
    )


def test_skipping_gives_the_agreement_in_the_web_apps_words():
    model, shown = WatchedTalks(), talks({}, lambda *_: None)
    model.run_to_ending()
    rounds = model.talks.meeting().rounds
    model.step()  # as the button does, to disable Play
    assert model.talks.meeting().rounds == rounds and shown["agreed"]
    outcome, concessions, _, assumed_effects, on_land = shown["answer"]
    paragraphs = [*map(html.unescape, re.findall("<p>(.*?)</p>", model.agreement))]
    assert paragraphs == [outcome, concessions, assumed_effects, on_land]
    cells = [cell for row in shown["terms"] for cell in row]
    assert [*map(html.unescape, re.findall("<td>(.*?)</td>", model.agreement))] == cells


@pytest.mark.parametrize(
    ("address", "button", "link"),
    [("/", "Another cease-fire", "?view=talks"), ("/?view=talks", "Start from round 1", "./")],
)
def test_the_address_selects_the_page_and_no_link_replaces_it(address, button, link):
    with visited(address) as visit:
        links = {each.href: each.target for each in visit.page.find(ipyvuetify.Btn).widgets if each.href}
        assert links == {link: "_blank", "page/": "_blank"} and visit.button(button)


@pytest.mark.slow
def test_a_step_starts_the_opening_talks_again_and_play_is_disabled_after_a_skip():
    with visited("/?view=talks") as visit:
        assert not visit.model.running
        visit.press("Step")
        assert visit.model.talks.meeting().rounds == 1 and not visit.button("▶").disabled
        visit.press("Skip to the end")
        assert not visit.model.running and visit.button("▶").disabled


def open_talks(context, address):
    """Open the dashboard, set its reliability and press Play, and return it with the talks' tab at round 1."""
    page = context.new_page()
    context.set_default_timeout(PATIENCE)
    page.goto(address)
    page.get_by_role("slider", name="Partners’ reliability").press("End")
    page.get_by_text("At 100%").wait_for()
    page.get_by_role("button", name="▶").click()
    with context.expect_page() as opened:
        page.get_by_role("link", name="Watch the talks").click()
    opened.value.get_by_text("Russia and Ukraine agree after").wait_for()
    opened.value.get_by_role("button", name="Start from round 1").click()
    opened.value.get_by_text("In round 1, the United States proposes: ").wait_for()
    return page, opened.value


@pytest.mark.long
def test_the_talks_open_in_a_tab_of_their_own_and_the_cease_fire_keeps_its_settings(context, tmp_path):
    words = [*solara_run(ROOT / "app.py"), "--no-open"]
    with running(tmp_path, command=words, port=free_port()) as server:
        page, tab = open_talks(context, server.address)
        page.get_by_role("button", name="❚❚").click()
        assert tab.url.endswith("/?view=talks") and page.inner_text(".percent") == "100%"
        assert "In round 1," in tab.inner_text(".negotiation")  # Play has not touched this page
        tab.get_by_role("button", name="Skip to the end").click()
        tab.get_by_text("Russia and Ukraine agree after").wait_for()
        assert server.ask("/?view=talks", host="other.example").status == 400
        assert server.ask("/?view=talks", "Sec-Fetch-Site: cross-site").status == 403
        page.close()
        tab.close()


@pytest.mark.long
def test_a_browser_plays_both_pages_to_their_ends_and_starts_another_negotiation(context, tmp_path):
    model = WatchedTalks()
    model.run_to_ending()
    rounds = model.talks.meeting().rounds
    with running(tmp_path, "--dashboard") as server:
        page, tab = open_talks(context, server.address)
        page.get_by_role("slider", name="Render Interval").press("End")
        page.locator(".ending").wait_for()
        tab.get_by_role("button", name="Step", exact=True).click()
        tab.get_by_alt_text("In round 2, Russia refuses").wait_for()
        tab.get_by_role("button", name="▶").click()
        for number in range(10, rounds, 10):  # each wait has its own time limit
            tab.wait_for_function(
                f"+/round (\\d+)/.exec(document.querySelector('.negotiation img').alt)[1] >= {number}"
            )
        tab.get_by_alt_text(f"in round {rounds} Russia and Ukraine accept").wait_for()
        assert f"agree after {rounds} rounds" in tab.inner_text(".negotiation")

        tab.get_by_role("slider", name="Pressure on Ukraine").press("End")
        tab.get_by_role("button", name="Reset").click()
        tab.get_by_text("In round 1, the United States proposes: ").wait_for()
        page.close()
        tab.close()
        assert "Traceback" not in server.errors
