"""A link that names an earlier model version keeps it on a server, and gets one message in an export."""

from __future__ import annotations

import json
from itertools import product
from pathlib import Path
from urllib.parse import quote

import pytest

from ceasefire.game.exercise import precomputed
from ceasefire.game.exercise.parts import Exercise
from ceasefire.page.document import single_file, stored
from ceasefire.page.tools.setting_list import settings
from environment.frameworks.framework import load
from experiments.versioning.identity import SEMANTICS
from tests.support.browsers import hosted, open_page, visit

RELEASED = Path(__file__).parents[1] / "released"
ANSWERS = json.loads((RELEASED / "stored-1.2.0" / "links.json").read_text("utf-8"))
EUROPE = quote('{"framework":"multi-tier-europe"}')
SHORT = quote('{"settings":{"scenario.days":10}}')
VARY = quote('{"setting":"reliability","values":[0.2,0.8]}')
WATCHED = "run=1-5&model=11"
"""Release 1.2.0 added this to any link once the visitor had moved the replay."""


@pytest.mark.long
def test_a_replay_keeps_its_version_and_a_new_one_names_the_current_version(context, served):
    replication, days = next((k, run[1]) for k, run in enumerate(ANSWERS["replays"]) if run[0] != "survived")
    page = open_page(context.new_page(), f"{served.address}#run=1-{replication}&model=11&cease-fire={EUROPE}")
    for shown in (page, open_page(context.new_page(), page.url)):
        assert shown.inner_text("#stage-title").endswith(f"on day {int(days)}")
        assert "model version 11" in shown.inner_text("#which") and not shown.inner_text("#notice")
    page.get_by_role("button", name="Use my assumptions").click()
    page.wait_for_selector("#which:has-text('With the plan')")
    assert f"model={SEMANTICS}" in page.url and "model_version" not in page.url


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("question", ["q=europe", f"q=own&own={SHORT}&vary={VARY}"], ids=["preset", "varied"])
def test_a_question_is_simulated_under_its_version_instead_of_being_looked_up(context, served, question):
    page = context.new_page()
    with page.expect_request("**/api/ask") as asked:
        open_page(page, f"{served.address}#{question}&{WATCHED}&at=ask")
    assert asked.value.post_data_json["settings"]["model_version"] == 11
    assert not page.locator("#ask-finding").is_visible() and "model_version%22%3A11" in page.url
    page.wait_for_selector("#more-answer:has-text('model version 11')")


@pytest.mark.slow
def test_a_negotiation_and_a_designed_plan_keep_their_version(context, served):
    page = open_page(context.new_page(), f"{served.address}#talks=3&{WATCHED}&at=talks")
    page.wait_for_selector("#negotiation code:has-text('--replication 3 --set model_version=11')")
    assert "use model version 11" in page.inner_text("#negotiation") and "tool_model=11" in page.url
    design = quote('{"steps":2}')
    page = open_page(context.new_page(), f"{served.address}#design={design}&{WATCHED}&at=design")
    page = open_page(context.new_page(), page.url)
    assert page.text_content("#design-command").endswith("--set model_version=11")


def test_a_link_keeps_the_arrival_time_of_its_version(context, served):
    """Up to version 13 the default was 18 hours, which links left out. A reopened address must mean the same."""
    context.route("**/api/{ask,design}", lambda route: route.abort("aborted"))
    links = {"ask": "run=1-5&model=13&at=ask", "design": "run=1-5&model=13&at=design"}
    for (tool, link), hours in product(links.items(), (None, 36, 72)):
        address = f"{served.address}#partners=0.6&{link}" + (f"&arrival_hours={hours}" if hours else "")
        expected = {"reliability": 0.6, "model_version": 13} | ({"arrival_hours": hours} if hours else {})
        for _ in range(2):
            page = context.new_page()
            with page.expect_request(f"**/api/{tool}") as asked:
                open_page(page, address)
                if tool == "design":
                    page.click("#design-compare")
            assert asked.value.post_data_json["settings"] == expected
            assert page.locator("[name=arrival_hours]:checked").input_value() == str(hours or 18)
            address = page.url
            page.close()


@pytest.mark.parametrize(
    ("link", "settings"),
    [
        ("v=6&game=1-0", {}),
        ("game=1-0", {}),
        ("v=6&game=1-0&arrival_hours=36", {"arrival_hours": 36}),
        ("v=7&game=1-0", {}),
        ("v=7&game=1-0&arrival_hours=18", {"arrival_hours": 18}),
    ],
)
def test_a_game_keeps_the_arrival_time_of_its_version(context, served, link, settings):
    address = f"{served.address}#seat=russia&{link}"
    for _ in range(2):
        page = context.new_page()
        with page.expect_request("**/api/seat") as asked:
            open_page(page, address)
        assert asked.value.post_data_json["settings"] == settings
        address = page.url


def test_a_replay_of_article_5_has_the_framework_of_its_version(context, served):
    choice = quote('{"framework":"article-5","settings":{"scenario.days":10}}')
    for model, title in {13: "One collective tier", SEMANTICS: load("collective-defence").title}.items():
        page = open_page(context.new_page(), f"{served.address}#run=1-5&model={model}&cease-fire={choice}")
        assert page.inner_text("#which").startswith(title) and not page.inner_text("#notice")


def test_the_article_says_that_it_has_the_current_version(context, served):
    page = open_page(context.new_page(), f"{served.address}#{WATCHED}&at=survival")
    assert f"those of version {SEMANTICS}" in page.inner_text("#notice")
    assert visit(page, "ask").locator("#ask-finding").is_visible()


def test_the_exercise_links_of_release_0_6_0_show_their_games(context, served):
    lines = (RELEASED / "stored-0.6.0" / "links.txt").read_text("utf-8").splitlines()[:2]
    finished, unfinished = (served.address + line.split()[1] for line in lines)
    shown = open_page(context.new_page(), unfinished).text_content("#screen")
    assert "Day 1031" in shown and "model version 11" in shown and "are precomputed" in shown
    assert "expects more force than before" in open_page(context.new_page(), finished).text_content("#screen")
    page = open_page(context.new_page(), f"{served.address}exercise.html#results={quote(finished, safe='')}")
    cells = page.locator("#plotted tbody td").all_inner_texts()
    assert (cells[2].split()[0], cells[4].split()[0], cells[-1]) == ("70%", "39", "Lasts")
    assert "Seed 8 of model version 11" in page.inner_text("#plotted")


def test_the_role_cards_of_release_3_0_0_open_their_game(context, served):
    """A card has a link without a model version, or names the seed and the table to enter."""
    exercise = f"{served.address}exercise.html"
    linked = open_page(context.new_page(), f"{exercise}#seed=1181&table=1")
    entered = open_page(context.new_page(), f"{exercise}#start&seed=1181&table=1")
    entered.click("#begin")
    for page in (linked, entered):
        page.get_by_role("button", name="Write the first draft").press("Enter")
        page.wait_for_selector("html[data-ready] .choice")
        assert page.url.endswith("#model=15&v=2&seed=1181&table=1&at=draft")
        assert "model version 15" in page.inner_text("#screen")
    alone = open_page(context.new_page(), f"{exercise}#start&seed=1181")
    alone.click("#begin")
    assert f"#model={SEMANTICS}&v=2&seed=1181&" in alone.url


def test_a_firm_seed_is_precomputed_only_under_its_own_model(context, served):
    link = "model=15&v=2&seed=29&russia=firm&drafts=22011&doctrine=11&ceasefire=1&at=story"
    page = open_page(context.new_page(), f"{served.address}exercise.html#{link}")
    assert "The estimates are precomputed." in page.inner_text("#screen")


def test_a_class_of_release_3_0_0_keeps_its_cards_and_its_key(context, served):
    page = open_page(context.new_page(), f"{served.address}exercise.html#cards&tables=2&odd=64")
    odd, even = page.locator("#table-links a").all_inner_texts()
    assert odd.endswith("#model=15&v=2&seed=64&table=1") and even.endswith("#model=15&v=2&seed=139&table=2")
    released = Exercise(precomputed.stored_facts(model_version=15), model_version=15)
    cards = [card for seed in (64, 139) for card in released.part(f"2/cards/flexible/{seed}")["cards"]]
    ranked = [cell for card in cards for row in card["ranking"] for cell in row[1:]]
    assert page.locator(".card tbody td").all_text_contents() == ranked
    page.locator("#teaching").get_by_text("Answer key").click()
    page.wait_for_selector("#seed-keys h2:has-text('Seed 64 of model version 15')")
    page.get_by_text("Choose another class").click()
    page.select_option("#model", str(SEMANTICS))
    page.wait_for_selector(
        f"#table-links a:has-text('model={SEMANTICS}&v=2&seed={precomputed.stakes()[0]}&')"
    )
    assert page.url.endswith(f"#cards&model={SEMANTICS}&tables=2")


def test_an_export_gives_one_message_and_keeps_the_link(context, tmp_path):
    (tmp_path / "index.html").write_text(single_file(stored() | {"settings": settings()}), "utf-8")
    rewritten = quote('{"settings":{"model_version":11}}')
    links = [WATCHED, f"q=europe&{WATCHED}&at=ask", "talks=3&tool_model=11", f"q=own&own={rewritten}"]
    with hosted(tmp_path) as address:
        for link in links:
            page = open_page(context.new_page(), f"{address}#{link}")
            notice = page.inner_text("#notice")
            assert notice.startswith("This link was made with model version 11") and "ceasefire app" in notice
            assert page.url.endswith(link) and page.locator("#answer").is_visible()
        page = open_page(context.new_page(), f"{address}#seat=usa&v=3&game=1-0")
        assert "another version of the model" in page.inner_text("#seat-status")


@pytest.mark.slow
def test_the_links_of_release_1_3_0_keep_their_versions(context, served):
    lines = (RELEASED / "stored-1.3.0" / "links.txt").read_text("utf-8").splitlines()
    talks, replay, question = (f"{served.address}#{line.partition('#')[2]}" for line in lines)
    page = open_page(context.new_page(), talks)
    page.wait_for_selector("#negotiation code:has-text('--set model_version=11')")
    page = open_page(context.new_page(), replay)
    assert "model version 12" in page.inner_text("#which") and not page.inner_text("#notice")
    page = context.new_page()
    with page.expect_request("**/api/ask") as asked:
        open_page(page, question)
    expected = {"troops": 60000, "army": 600000, "scenario.days": 10, "model_version": 12}
    assert asked.value.post_data_json["settings"] == expected
