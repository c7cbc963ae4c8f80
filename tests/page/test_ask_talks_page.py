"""The questions on the talks in Ask and in the plan designer, in a real browser."""

import json

import pytest

from ceasefire.page.ask import talks, talks_answers
from ceasefire.page.document import single_file, stored
from ceasefire.page.tools.setting_list import settings
from tests.support.asked_talks import few_negotiations
from tests.support.browsers import downloaded, open_page, visit
from tests.support.outputs import one_line, web_text

STORED = json.loads(talks_answers.FILE.read_text("utf-8"))["answers"]
PHONE = {"width": 390, "height": 750}


class Pieces:
    """Answer a page's requests on the talks in this process. While `is_held`, only forecasts get a reply."""

    def __init__(self, page):
        self.is_held, self.held, self.answer = False, [], None
        page.route("**/api/*-talks", self.receive)

    def receive(self, route):
        if self.is_held and not route.request.post_data_json.get("forecast"):
            self.held.append(route)
        else:
            self.reply(route)

    def reply(self, route):
        reply = talks.ask_talks(route.request.post_data_json)
        self.answer = reply.get("answer")
        route.fulfill(json=reply)


@pytest.fixture
def pieces(opened):
    with few_negotiations():
        yield Pieces(opened)


def shown(page, root="#talks-answer"):
    return one_line(page.inner_text(f"{root} .exhibit"))


def choose(page, name, value):
    page.check(f"#ask [name={name}][value='{value}']")


def test_a_file_on_a_phone_has_the_precomputed_answers_without_a_network(browser, tmp_path):
    (tmp_path / "index.html").write_text(single_file(stored() | {"settings": settings()}), "utf-8")
    with browser.new_context(viewport=PHONE, offline=True) as context:
        address = f"{(tmp_path / 'index.html').as_uri()}#topic=talks&offered=snapback&pressure=0.4"
        page = open_page(context.new_page(), address)
        assert shown(page) == web_text(STORED["snapback firm 0.4 0.41"]) and page.is_hidden("#ask-screen")
        choose(page, "russia", "flexible")
        page.select_option("[name=offered] select", "all")
        answer = STORED["all flexible 0.4 0.41"]
        assert shown(page) == web_text(answer) and page.url.endswith(
            "#topic=talks&russia=flexible&pressure=0.4"
        )
        assert "was precomputed" in page.inner_text("#talks-answer > p [role=status]")
        assert downloaded(page, "This answer (CSV)").decode() == answer["numbers"]
        assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]

        choose(page, "reliability", "0.9")
        assert "cannot simulate" in page.inner_text("#talks-answer")
        assert not page.locator("#talks-answer :is(button, table):visible").count()
        choose(page, "topic", "")
        assert page.is_visible("#ask-screen") and page.is_hidden("#ask-talks")
        page.go_back()
        page.wait_for_selector("#ask-talks")


def test_the_search_leads_to_the_talks_and_keeps_the_question_on_cease_fires(opened):
    choose(visit(opened, "ask"), "partners", "0.9")
    opened.click("#more summary")
    for search, query in (("Search all quantities", "Peace deal"), ("Search all settings", "signed")):
        opened.get_by_label(search).fill(query)
    links = opened.get_by_role("link", name="Ask about the talks")
    assert links.count() == 2 and "Nothing matches" not in opened.inner_text("#more")
    links.first.click()
    assert shown(opened) == web_text(STORED["all firm 0.1 0.41"])
    assert opened.url.endswith("#topic=talks&partners=0.9")


def test_another_question_says_how_long_it_takes_and_can_be_stopped(opened, pieces):
    choose(visit(opened, "ask"), "topic", "talks")
    opened.select_option("[name=offered] select", "plan")
    choose(opened, "reliability", "0.9")
    status = opened.locator("#talks-answer > p [role=status]")
    status.filter(has_text="It takes about").wait_for()

    pieces.is_held = True
    opened.click("#talks-answer [data-start]")
    for piece in range(2):
        while len(pieces.held) <= piece:
            opened.wait_for_timeout(20)
        if piece:
            assert "2 negotiations to go" in status.inner_text()
            opened.click("#talks-answer [data-stop]")
        pieces.reply(pieces.held[piece])
    opened.wait_for_timeout(100)
    assert status.inner_text().startswith("Stopped") and len(pieces.held) == 2

    pieces.is_held = False
    opened.keyboard.press("Enter")  # the focus has moved to the button that resumes
    assert shown(opened) == web_text(pieces.answer) and "simulated on request" in status.inner_text()


def test_the_designer_takes_its_plan_to_the_talks_after_saying_how_long_that_takes(opened, pieces):
    choose(visit(opened, "ask"), "partners", "0.9")  # its package values are precomputed
    choose(opened, "topic", "talks")
    choose(opened, "russia", "flexible")
    visit(opened, "design").click("#design-negotiate")
    opened.locator("#design-talks", has_text="It takes about").wait_for()
    assert pieces.answer is None
    opened.click("#design-talks [data-start]")
    assert shown(opened, "#design-talks") == web_text(pieces.answer)
    command = opened.inner_text("#design-talks .advice code >> nth=0")
    assert "compare plan my-plan.toml" in command and command.endswith(
        "--set reliability=0.9 --set russia_position=flexible"
    )

    opened.get_by_label("Number of steps").select_option("two steps")
    assert not opened.inner_text("#design-talks").strip()
    opened.click("#design-reset")
    assert shown(opened, "#design-talks") == web_text(pieces.answer)
