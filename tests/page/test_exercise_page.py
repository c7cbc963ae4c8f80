"""The exercise in a browser, served and exported, and the pages for a class."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

from ceasefire.game.exercise import precomputed
from ceasefire.game.exercise.facts import Play, draft_digits, response_digits
from ceasefire.game.exercise.parts import Exercise
from ceasefire.page.exercise import Parts
from experiments.versioning.identity import SEMANTICS
from tests.support.browsers import open_page
from tests.support.page_server import Served

if TYPE_CHECKING:
    from playwright.sync_api import BrowserContext, Page

SEED = precomputed.stakes()[0]
CEASEFIRE = precomputed.lone_ceasefire(SEED)
CURRENT = f"model={SEMANTICS}&v=2"


@pytest.fixture(scope="module")
def library() -> Exercise:
    assert not precomputed.why_outdated()
    return Exercise(precomputed.stored_facts())


def accepted(library: Exercise, number: int, guarantee: str) -> list[str]:
    """Return the drafts with a guarantee's digit that are accepted in a round, counted from 1."""
    replies = library.part(f"2/talks/flexible/{SEED}")["rounds"][number - 1]["replies"]
    return [draft for draft, reply in replies.items() if reply["agreed"] and draft.endswith(guarantee)]


def check_accessibility(page: Page) -> None:
    from axe_playwright_python.sync_playwright import Axe

    faults = Axe().run(page).response["violations"]
    assert not faults, [(fault["id"], fault["nodes"][0]["html"][:200]) for fault in faults]
    assert page.evaluate("() => document.documentElement.scrollWidth <= innerWidth")


def press(page: Page, words: str) -> None:
    page.locator("button:visible, a:visible", has_text=words).first.press("Enter")
    page.wait_for_selector("html[data-ready]")


def bottom_of(page: Page, selector: str) -> float:
    return page.locator(selector).evaluate("(element) => element.getBoundingClientRect().bottom + scrollY")


def choose(page: Page, digits: str) -> None:
    for group, digit in zip(page.locator(".choice").all(), digits, strict=True):
        group.locator("input").nth(int(digit)).press("Space")


def play(page: Page, draft: str, look: Callable[[Page], None]) -> str:
    """Sign in round 2, promise force and stay out, all by keyboard; `look` at each screen and return the orders."""
    for digits, words in (
        ("", "Begin the talks"), ("", "Write the first draft"), ("00000", "Propose"), ("", "Revise"),
        (draft, "Propose"), ("", "Sign this treaty"),
    ):  # fmt: skip
        choose(page, digits)
        look(page)
        press(page, words)
    orders = ""
    while page.locator(".orders").count():
        look(page)
        press(page, "Stay out")
        orders += "0"
    look(page)
    press(page, "Read the debrief")
    look(page)
    return orders


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize("where", ["served", "one_file"])
def test_a_play_ends_with_the_debrief_of_the_library(
    context: BrowserContext, library: Exercise, request: pytest.FixtureRequest, where: str
) -> None:
    page, address, draft = context.new_page(), request.getfixturevalue(where), accepted(library, 2, "0")[0]
    if where == "served":
        address = f"{address.address}exercise.html"
    else:
        page.set_viewport_size({"width": 390, "height": 800})
        page.emulate_media(color_scheme="dark")
    orders = play(open_page(page, address), draft, check_accessibility)
    debrief = library.part(f"2/debrief/flexible/{SEED}/{CEASEFIRE}/{draft[:4]}/12/{orders}")
    assert (
        f"&ceasefire={CEASEFIRE}&" in page.url
        and page.inner_text("#screen h1") == debrief["sections"][0]["title"]
    )
    assert bottom_of(page, ".again .main") <= 800 and page.locator(".lessons").is_visible()
    for summary in page.locator(".fold > summary").all()[1:]:  # the lessons are open
        summary.press("Enter")
    check_accessibility(page)
    _, first, *further = debrief["sections"][0]["text"]
    assert first in page.inner_text(".replayed") and further[0] not in page.inner_text(".replayed")
    assert " ".join(further) in page.text_content(".replayed")
    assert page.locator(".lessons p").all_inner_texts() == [each["text"] for each in debrief["lessons"]]
    cells = [cell["text"] for each in debrief["sections"] for row in each["rows"] for cell in row["cells"]]
    assert page.locator("#screen td").all_text_contents() == cells
    classmate = open_page(context.new_page(), page.input_value(".handover input"))
    assert classmate.text_content("#screen") == page.text_content("#screen")
    press(page, "firm Russia")
    assert "assumes a firm Russia" in page.inner_text("#screen")
    assert f"seed={precomputed.firm_seed()}&" in page.url and "no deal" not in page.inner_text("#screen")
    page.go_back()
    page.wait_for_selector(".replayed")


@pytest.mark.long
def test_the_orders_of_every_crisis_of_the_default_game_fit_on_a_laptop(
    context: BrowserContext, one_file: str, library: Exercise
) -> None:
    page = open_page(context.new_page(), one_file)
    page.set_viewport_size({"width": 1280, "height": 800})
    for draft, rounds in library.facts.signable(SEED, False).items():
        drafts, doctrine = ".".join([draft_digits(draft)] * rounds[0]), response_digits(draft.regime.doctrine)
        link = f"{one_file}#{CURRENT}&seed={SEED}&drafts={drafts}&doctrine={doctrine}&ceasefire={CEASEFIRE}"
        for each in library.facts.branches(Play(SEED, CEASEFIRE, draft.regime)):
            if "crisis" in library.facts.situation(each):
                open_page(page, f"{link}&orders={response_digits(each.orders)}&at=story")
                assert bottom_of(page, ".orders") <= 800, page.url


@pytest.mark.long
def test_an_export_leads_to_the_exercise_and_back(context: BrowserContext, exported: str) -> None:
    page = open_page(context.new_page(), exported)
    page.click("#exercise a.main")
    page.wait_for_selector("html[data-ready] #begin")
    page.get_by_role("link", name="Main page").click()
    page.wait_for_selector("#hundred")


def test_a_server_plays_any_seed(context: BrowserContext, served: Served) -> None:
    seed = 2**64 - 1
    address = f"{served.address}exercise.html#{CURRENT}&seed={seed}&russia=firm&drafts=00000.00010.00020.00100&at=reply"
    page = open_page(context.new_page(), address)
    press(page, "See what was possible")
    talks = Exercise().part(f"2/talks/firm/{seed}")
    assert all(talks[key]["title"] in page.inner_text("#screen") for key in ("no_deal", "zone"))
    check_accessibility(page)


@pytest.mark.slow
def test_only_new_estimates_wait_in_the_queue(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(precomputed, "stored_facts", lambda model_version: {})
    monkeypatch.setattr("ceasefire.page.exercise.Exercise", partial(Exercise, runs=8))
    steps = []
    parts, request = Parts(lambda step, total: steps.append(step)), {"path": "doctrine/0200"}
    assert parts.quick({"path": "talks/firm/5"}) and parts.quick(request) is None
    assert parts.simulated(request) == parts.quick(request)
    assert len(steps) > 2 and steps == [*range(1, len(steps)), 0]


def test_a_wrong_link_gets_one_message(context: BrowserContext, one_file: str) -> None:
    page = open_page(context.new_page(), one_file)
    for address, words in {
        "seed=x": "needs a seed",
        f"{CURRENT}&seed=987654": "only the seeds",
        f"seed={SEED}&drafts=01": "drafts",
        f"{CURRENT}&seed={SEED}&drafts=00000&doctrine=12&at=story": "not possible",
        f"{CURRENT}&seed={SEED}&drafts=0000&at=reply": "drafts",
        f"seed={SEED}&drafts=0000&at=reply": "needs a server",
        f"{CURRENT}&seed={SEED}&drafts=21000&doctrine=12&ceasefire=2&orders=111&at=story": "more orders",
        f"v=3&seed={SEED}": "a later release",
        "seed=1181&table=1": "another version of the model (15)",
        f"seed={SEED}&model=3": "needs a server",
        f"seed={SEED}&model={SEMANTICS + 1}": "a later release",
    }.items():
        page.goto(f"{one_file}#{address}")
        page.wait_for_selector(f"#screen .error:has-text('{words}')")


@pytest.mark.long
def test_the_links_of_release_0_5_0_show_their_games(context: BrowserContext, served: Served) -> None:
    links = (Path(__file__).parents[1] / "released" / "stored-0.5.0" / "links.txt").read_text("utf-8")
    finished, unfinished = (served.address + line.split()[1] for line in links.splitlines())
    assert "Day 1023" in open_page(context.new_page(), unfinished).text_content("#screen")
    page = open_page(context.new_page(), finished)
    assert "About 93 of 100" in page.inner_text("#screen")
    page = open_page(context.new_page(), f"{served.address}exercise.html#results")
    page.fill("#links", links)
    press(page, "Plot the treaties")
    first, second = (row.locator("td").all_inner_texts() for row in page.locator("#plotted tbody tr").all())
    assert [cell.split()[0] for cell in first[2:5]] == ["93%", "0.9%", "43"]
    assert (first[-1], second[-1]) == ("Lasts", "Still playing") and "Guessed 70%" in first[2]
    page = open_page(context.new_page(), finished.partition("&doctrine")[0] + "&at=reply")
    press(page, "Sign this treaty")
    choose(page, "12")
    for words in ("Announce", "Support"):
        press(page, words)
    assert "Day 1023" in page.text_content("#screen")
    page = open_page(context.new_page(), finished.partition("&guess")[0] + "&at=guess")
    assert "Day 339" in page.text_content("#screen")


def test_a_link_of_an_earlier_model_continues_under_it_on_a_server(
    context: BrowserContext, served: Served
) -> None:
    link = f"{served.address}exercise.html#seed=26&drafts=1101&at=reply"
    page = open_page(context.new_page(), link.replace("#", "#model=10&"))
    assert page.inner_text("#screen h1") == "Both sides accept"
    page = open_page(context.new_page(), link.replace("#", "#model=9&"))
    assert "refuse" in page.inner_text("#screen h1") and "model version 9" in page.inner_text("#screen")
    check_accessibility(page)
    press(page, "Revise")
    press(page, "Propose")
    assert "#model=9&" in page.url and "refuse" in page.inner_text("#screen h1")
    press(page, "End the talks")
    assert "would have signed 3 of the 81" in page.inner_text("#screen")
    earlier = page.url
    press(page, "Try these talks again")
    assert "#model=9&v=1&" in page.url
    page = open_page(context.new_page(), f"{served.address}exercise.html#results")
    page.fill("#links", earlier)
    press(page, "Plot the treaties")
    assert "Seed 26 of model version 9" in page.inner_text("#plotted")


def test_exported_class_results_say_that_an_earlier_link_needs_a_server(
    context: BrowserContext, one_file: str
) -> None:
    page = open_page(context.new_page(), f"{one_file}#results")
    page.fill("#links", f"{one_file}#model=9&seed={SEED}&drafts=0000&at=debrief")
    press(page, "Plot the treaties")
    assert "needs a server: run “ceasefire app”" in page.inner_text("#unread")


@pytest.mark.long
def test_the_guide_the_background_and_each_card_print_on_one_sheet(
    context: BrowserContext, one_file: str, library: Exercise
) -> None:
    def sheets() -> set[int]:
        return {len(re.findall(rb"/Type\s*/Page\b", page.pdf(format=paper))) for paper in ("A4", "Letter")}

    page = open_page(context.new_page(), f"{one_file}#class")
    check_accessibility(page)
    assert sheets() == {1}
    press(page, "Background")
    check_accessibility(page)
    assert sheets() == {1}
    press(page, "For teachers")
    press(page, "Answer key")
    listed = page.locator("#seed-keys section").first.locator("tbody tr")
    assert listed.count() == len(library.facts.signable(SEED, False))
    press(page, "Role cards")
    assert page.locator(".card").count() == 24 and sheets() == {24}
    page.select_option("#tables", "1")
    cards = library.part(f"2/cards/flexible/{SEED}")["cards"]
    ranked = [cell for card in cards for row in card["ranking"] for cell in row[1:]]
    assert page.locator(".card tbody td").all_text_contents() == ranked
    check_accessibility(page)


def test_pasted_links_are_plotted_and_their_text_stays_text(
    context: BrowserContext, one_file: str, library: Exercise
) -> None:
    draft, weak, link = (
        accepted(library, 1, "0")[0],
        accepted(library, 1, "1")[0],
        f"{one_file}#{CURRENT}&seed={SEED}",
    )
    lines = [
        f"<i>Window</i> {link}&drafts={draft}&doctrine=12&at=story",
        f"{link}&table=%3Ci%3EDoor%3C/i%3E&drafts={weak}&doctrine=11&at=story",
        f"{link}&drafts=00000&at=debrief",
        "no link",
    ]
    page = open_page(context.new_page(), f"{one_file}#results")
    page.fill("#links", "\n".join(lines))
    press(page, "Plot the treaties")
    rows, doctrines = (
        page.locator("#plotted tbody tr").all_inner_texts(),
        {"12": library.part(f"2/draft/{draft}"), "11": library.part(f"2/draft/{weak}")},
    )
    assert "<i>Window</i>" in rows[0] and "<i>Door</i>" in rows[1] and not page.locator("#plotted i").count()
    assert doctrines["12"]["survival"]["text"] in rows[0] and doctrines["11"]["cost"]["text"] in rows[1]
    assert "No deal" in rows[2] and page.inner_text("#unread").startswith("Line 4 is left out")
    firm, supporting = (dot.bounding_box() for dot in page.locator(".plot").first.locator("circle").all())
    assert firm["x"] > supporting["x"] and firm["y"] < supporting["y"]
    check_accessibility(page)
    assert open_page(context.new_page(), page.url).text_content("#plotted") == page.text_content("#plotted")


def test_a_reply_shows_its_odds_and_each_table_on_a_seed_has_its_own_cease_fire(
    context: BrowserContext, one_file: str, library: Exercise
) -> None:
    draft = accepted(library, 1, "0")[0]
    link, outlook = f"{one_file}#{CURRENT}&seed={SEED}&drafts={draft}", library.part(f"2/draft/{draft}")
    page = open_page(context.new_page(), f"{link}&at=reply")
    assert page.locator(".outlook circle.f").count() == round(100 * outlook["survival"]["value"])
    assert outlook["war_risk"]["text"] in page.inner_text(".outlook")
    for table, number in {1: 1, 3: 3, 5: 5, 7: 2, 9: 4, 11: 6, "": 1}.items():
        crisis = library.part(f"2/story/{SEED}/{number}/{draft[:4]}/12/-")["crisis"]
        page.goto(f"{link}&table={table}&doctrine=12&at=story")
        page.wait_for_selector(f"#screen .step:text-is('{crisis['step']}')")
    page.goto(f"{link}&doctrine=11&at=story")
    page.wait_for_selector("#screen .error:has-text('not possible')")


def marked(page: Page) -> str:
    page.wait_for_selector("html[data-ready] .choice")
    return "".join(each.get_attribute("value") or "" for each in page.locator(".choice :checked").all())


def test_enter_begins_a_game_and_back_and_reload_keep_the_marked_terms(
    context: BrowserContext, one_file: str
) -> None:
    page = open_page(context.new_page(), one_file)
    page.get_by_text("Choose the hidden stakes").click()
    page.fill("#table", "4")
    page.press("#table", "Enter")
    press(page, "Write the first draft")
    page.locator(".choice").nth(1).locator("input").nth(2).check()
    page.reload()
    assert marked(page) == "2" and "table=4" in page.url
    for draft in ("01201", "00000"):
        choose(page, draft)
        press(page, "Propose")
        assert "chosen" not in page.url
        page.go_back()
        assert marked(page) == draft
        press(page, "Propose")
        press(page, "Revise")
        assert marked(page) == draft


def test_a_mistyped_seed_stays_in_its_field_with_a_message(context: BrowserContext, served: Served) -> None:
    page = open_page(context.new_page(), f"{served.address}exercise.html")
    page.get_by_text("Choose the hidden stakes").click()
    page.fill("#seed", "12a")
    page.press("#seed", "Enter")
    assert page.locator("#seed:invalid:focus").is_visible() and "#" not in page.url
    page.fill("#seed", " 21 ")
    page.press("#seed", "Enter")
    page.wait_for_selector("#screen .goal")
    assert "seed=21" in page.url


def test_a_link_that_stops_short_opens_the_game_where_it_stands(
    context: BrowserContext, one_file: str, library: Exercise
) -> None:
    draft = accepted(library, 1, "0")[0]
    link = f"{one_file}#{CURRENT}&seed={SEED}&drafts={draft}"
    for end, button in {
        "&doctrine=12&at=debrief": "Stay out",
        "&doctrine=12": "Stay out",
        "": "Sign this",
    }.items():
        page = open_page(context.new_page(), link + end)
        press(page, button)
        assert page.url.endswith("at=story") and page.locator(".timeline").is_visible()
