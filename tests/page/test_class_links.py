"""The exercise's file as a class uses it: links as students send them, and a preview that runs no scripts."""

from __future__ import annotations

import textwrap
from typing import TYPE_CHECKING
from urllib.parse import quote

import pytest

from ceasefire.game.exercise import precomputed
from ceasefire.game.exercise.parts import Exercise
from experiments.versioning.identity import SEMANTICS
from tests.support.browsers import open_page

if TYPE_CHECKING:
    from playwright.sync_api import Browser, BrowserContext, Page

PLOT = """async (text) => {
  document.querySelector("#links").value = text;
  document.querySelector("#plot").click();
  while (!("ready" in document.documentElement.dataset)) await new Promise((done) => setTimeout(done));
  const texts = (query) => [...document.querySelectorAll(query)].map((each) => each.textContent);
  return {names: texts("#plotted tbody b"), rows: texts("#plotted tbody tr"), messages: texts("#unread li")};
}"""


@pytest.fixture(scope="module")
def link(one_file: str) -> str:
    """Return the link of table 1 after it has signed a treaty with a guarantee of force."""
    seed = precomputed.stakes()[0]
    replies = Exercise(precomputed.stored_facts()).part(f"2/talks/flexible/{seed}")["rounds"][1]["replies"]
    draft = next(draft for draft, reply in replies.items() if reply["agreed"] and draft.endswith("0"))
    return f"{one_file}#model={SEMANTICS}&v=2&seed={seed}&table=1&drafts=00000.{draft}&doctrine=12&at=story"


@pytest.fixture
def results(context: BrowserContext, one_file: str) -> Page:
    return open_page(context.new_page(), f"{one_file}#results")


def scanned(link: str) -> str:
    """Return a link as a mail program's link scanner rewrites it."""
    return f"http://127.0.0.1/scan?url={quote(link, safe='')}&data=05"


def wrapped(text: str, width: int, indent: str = "") -> str:
    return textwrap.indent("\n".join(textwrap.wrap(text, width, break_on_hyphens=False)), indent)


def test_a_link_gives_one_row_however_it_was_sent(results: Page, link: str) -> None:
    requests: list[str] = []
    results.on("request", lambda request: requests.append(request.url))
    plain = results.evaluate(PLOT, link)
    assert plain["names"] == ["Table 1"] and "Guarantee of force" in plain["rows"][0]
    for text in (
        scanned(link),
        scanned(scanned(link)),
        f"http://127.0.0.1/v3/__{link.replace('#', '*')}__;Iw!!a1$",
        link.replace("&", "&amp;"),
        f"{link}<{link}>",
        f"<{link}|{link}>",
        f"[{link}]({link})",
        f"({link}).",
        f"{link}\n\n{scanned(link)}",
        wrapped(f"{link}<{link}>", 72),
        wrapped(scanned(link).removesuffix("&data=05"), 72),
        *(wrapped(link, width, "> ") for width in range(20, len(link), 7)),
    ):
        assert results.evaluate(PLOT, text) == plain, text
    assert not requests


def test_each_game_has_the_names_that_were_sent_with_it(results: Page, link: str) -> None:
    second = link.replace("table=1", "table=2")
    for text, names in {
        f"Team A: {link}": ["1. Team A"],
        f"Team A,{link},late": ["1. Team A"],
        f"Team A\t{link}": ["1. Team A"],
        f'"Monday";"Team A";"{link}"': ["1. Monday, Team A"],
        f"[Команда А]({link})": ["1. Команда А"],
        f"Team A {link}, Team B {second}": ["1. Team A", "2. Team B"],
        f"Russia {link}\nUkraine {link}\n{link}": ["1. Russia / Ukraine"],
        scanned(link.replace("table=1", "table=A%26B+%231")): ["1. A&B #1"],
    }.items():
        found = results.evaluate(PLOT, text)
        assert (found["names"], found["messages"]) == (names, []), text


def test_a_cut_link_is_named_and_the_next_one_is_still_read(results: Page, link: str) -> None:
    for end in ("&drafts", ".", "&doctrine", "&at", "ory"):
        cut = link[: link.rindex(end)]
        found = results.evaluate(PLOT, f"Hello,\n{cut}\n{link.replace('table=1', 'table=2')}\n\nThanks")
        assert found["names"] == ["Table 2"]
        assert found["messages"][0].startswith("Line 2 is left out. Its link is cut short")
        assert found["messages"][1:] == ["Lines 1 and 5 are left out. They have no link to a game."]


@pytest.mark.long
def test_a_preview_without_scripts_says_that_phones_need_a_web_address(
    browser: Browser, context: BrowserContext, one_file: str, exported: str
) -> None:
    with browser.new_context(java_script_enabled=False) as preview:
        page = preview.new_page()
        for each in (one_file, exported):
            page.goto(each)
            assert "Phones need a web address" in page.inner_text("body")
    page = open_page(context.new_page(), one_file)
    assert "Phones need a web address" not in page.inner_text("body")
    page.get_by_role("link", name="For teachers").click()
    page.wait_for_selector("#guide:visible:has-text('Phones need a web address')")


def test_too_much_text_is_refused_and_deep_escapes_spoil_no_link(results: Page, link: str) -> None:
    refused = results.evaluate(PLOT, f"{link}\n{'x' * 200_000}")
    assert not refused["rows"] and "more than 200,000 characters" in refused["messages"][0]
    nested = results.evaluate(PLOT, f"&{'amp;' * 20_000}\n{'x' * 100_000} {link}")
    assert len(nested["rows"]) == 1


def test_tables_keep_their_numbers_beside_a_link_without_a_table_or_a_second_game(
    results: Page, link: str
) -> None:
    def of(table: str) -> str:
        return link.replace("&table=1", f"&table={table}" if table else "")

    found = results.evaluate(
        PLOT, "\n".join([of("5"), of(""), of("3"), of("Window"), f"{of('3')}&ceasefire=2"])
    )
    assert found["names"] == ["3a. Table 3", "3b. Table 3", "Table 5", "A. No table given", "B. Window"]
    labels = results.locator(".plot").first.locator("text.halo").all_text_contents()
    assert labels == ["3a, 3b, 5, A, B"]
