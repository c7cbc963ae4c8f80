"""The talks in the Mesa dashboard: the model behind the page, and the page in a real browser."""

import html
import re
from dataclasses import replace
from urllib.parse import parse_qsl

import ipyvuetify
import pytest

import ceasefire
from ceasefire.page.dashboard.talks import WatchedTalks
from ceasefire.page.dashboard.talks_choice import GUARANTEES, RELIABILITIES, TalksChoice
from ceasefire.page.tools.negotiation import DEAL_VIEW, OPEN_DEAL, proposals, talks
from environment.errors import BadInput
from experiments.talks.engine import TRUCES, course, worth_of
from experiments.talks.setting import resolve_talks
from tests.support.browsers import PATIENCE
from tests.support.dashboard import visited
from tests.support.page_server import ROOT, free_port, running, solara_run
from tests.support.shown_talks import replication_with, second_attempt_agrees

GUARANTEE = "snapback"
ENDED = re.compile("Russia and Ukraine (do not )?agree (after|in)")


def paragraphs(markup, tag="p"):
    return [*map(html.unescape, re.findall(f"<{tag}>(.*?)</{tag}>", markup))]


def links(visit):
    return {each.children[0]: each.href for each in visit.page.find(ipyvuetify.Btn).widgets if each.href}


def test_each_step_is_one_round_of_the_negotiation_that_the_command_gives():
    choice = {"reliability": 0.8, "pressure": 0.4, "pressure_on_russia": 1.0, "red_lines": "flexible"}
    model = WatchedTalks(**choice, pressure_from="the first round", replication=2)
    assert len(model.talks.meeting().replies) == model.time == 1
    while model.running:
        model.step()
        assert not model.running or model.talks.model.progress.rounds == model.time
    settings = {"talks.pressure": 0.4, "talks.pressure_on_russia": 1.0, "talks.pressure_from": "start"}
    settings |= {"reliability": 0.8, "talks.red_lines": "cost", "weight.russia.aims": 0.0}
    whole = ceasefire.talks(settings=settings, replication=2, progress=False)
    assert model.talks.meeting().replies == whole.course.meetings[model.shown.attempt - 1].replies != []


@pytest.mark.long
def test_no_reliability_of_the_page_needs_packages_to_be_valued():
    assert not any(
        worth_of(resolve_talks(settings={"reliability": each})).unvalued() for each in RELIABILITIES
    )


@pytest.mark.long
def test_no_guarantee_of_the_page_needs_packages_to_be_valued():
    assert not any(worth_of(resolve_talks(name)).unvalued() for name in GUARANTEES)


def never_agrees(shown):
    return not shown.demands.is_agreed


@pytest.mark.parametrize(
    ("condition", "attempt"), [(second_attempt_agrees, "attempt 2"), (never_agrees, "first")]
)
def test_both_views_show_the_same_attempt_in_the_same_words(condition, attempt):
    replication = replication_with(GUARANTEE, condition)
    model = WatchedTalks(guarantee=GUARANTEE, replication=replication)
    shown = talks({"framework": GUARANTEE, "replication": replication}, lambda *_: None)
    model.run_to_ending()
    model.step()  # as the button does, to disable Play
    played = replace(model.shown.demands, meeting=model.talks.meeting())
    assert proposals(played) == shown["proposals"] and played.finding() == shown["finding"]
    assert model.shown.subject() == shown["subject"]
    assert "Snapback" in shown["subject"] and attempt in shown["subject"]
    answer, notes = model.ending
    assert (paragraphs(answer), paragraphs(notes)) == (shown["answer"], shown["notes"])
    assert paragraphs(answer, "td") == [cell for row in shown["terms"] for cell in row]
    assert bool(shown["sequel"]) == shown["agreed"] == (condition is second_attempt_agrees)


def test_one_press_opens_the_cease_fire_that_the_talks_simulated():
    replication = replication_with(GUARANTEE, second_attempt_agrees)
    [truce, *_] = course(resolve_talks(GUARANTEE), 1, replication, "compiled").truces
    log, outcomes = TRUCES["compiled"](truce.scenario, truce.seed, replication, True)
    assert outcomes["days_survived"] == truce.days and log
    with visited(f"/?view=talks&guarantee={GUARANTEE}&replication={replication}") as visit:
        address = links(visit)[OPEN_DEAL]
    of_web_app = talks({"framework": GUARANTEE, "replication": replication}, lambda *_: None)["sequel"][
        "query"
    ]
    choices = [TalksChoice.of_query(dict(parse_qsl(query))) for query in (address[1:], of_web_app)]
    assert choices == [TalksChoice(GUARANTEE, replication=replication)] * 2
    with visited(f"/{address}") as visit:
        visit.press("Step")
        visit.press("Reset")
        visit.model.run()
        assert [*map(repr, visit.model.log)] == [*map(repr, log)]


@pytest.mark.parametrize(
    ("query", "field"),
    [
        ("guarantee=plan.toml", "guarantee"),
        ("scenario=own.toml", "scenario"),
        ("replication=x", "replication"),
        ("pressure=-1", "talks.pressure"),
        ("reliability=0.33", "reliability"),
        ("guarantee=snapback&reliability=0.8", "reliability"),
    ],
)
def test_an_address_is_refused_if_it_is_invalid_or_would_take_minutes(query, field):
    with pytest.raises(BadInput) as refusal:
        TalksChoice.of_query(dict(parse_qsl(query))).simulated()
    assert refusal.value.field == field


def test_the_menu_refuses_a_reliability_that_would_take_minutes_and_keeps_the_talks():
    with visited(f"/?view=talks&guarantee={GUARANTEE}") as visit:
        before = visit.model
        visit.enter("Partners' reliability", 0.8)
        visit.press("Reset")
        assert visit.with_class("refusal") and visit.model is before


def test_talks_without_a_deal_have_no_cease_fire_to_open():
    choice = TalksChoice(GUARANTEE, replication=replication_with(GUARANTEE, never_agrees))
    with visited(f"/{choice.address('talks')}") as visit:
        assert OPEN_DEAL not in links(visit)
    with pytest.raises(BadInput, match="lead to a cease-fire"), visited(f"/{choice.address(DEAL_VIEW)}"):
        pass


@pytest.mark.parametrize(
    ("address", "button", "link"),
    [("/", "Another cease-fire", "?view=talks"), ("/?view=talks", "Start from round 1", "./")],
)
def test_the_address_selects_the_page_and_no_link_replaces_it(address, button, link):
    with visited(address) as visit:
        targets = {each.href: each.target for each in visit.page.find(ipyvuetify.Btn).widgets if each.href}
        assert targets.keys() - {f"?view={DEAL_VIEW}"} == {link, "page/"} and visit.button(button)
        assert {*targets.values()} == {"_blank"}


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
    opened.value.get_by_text(ENDED).wait_for()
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
        tab.get_by_text(ENDED).wait_for()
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
                f"+/(\\d+)/.exec(document.querySelector('.negotiation img').alt)[1] >= {number}"
            )
        tab.get_by_alt_text(model.shown.demands.finding()).wait_for()
        assert model.shown.answer()[0][0] in tab.inner_text(".negotiation")

        tab.get_by_role("slider", name="Pressure on Ukraine").press("End")
        tab.get_by_role("button", name="Reset").click()
        tab.get_by_text("In round 1, the United States proposes: ").wait_for()
        page.close()
        tab.close()
        assert "Traceback" not in server.errors
