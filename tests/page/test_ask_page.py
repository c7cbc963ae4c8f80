"""The screen Ask, the web app's views, and the addresses of release 0.5.0, in a real browser."""

import csv
import io
import json

import pytest
from docx import Document

from page.ask.screen import ESTIMATES
from page.document import single_file, stored
from page.tools.setting_list import settings
from tests.support.browsers import assume, downloaded, open_page, visit

STORED = json.loads(ESTIMATES.read_text("utf-8"))["estimates"]
NO_SERVER = "cannot simulate"
RELEASED = {  # address: the section that it opens, and words there on a server and in an export
    "seat=usa": ("seat", "Decision 1", "Decision 1"),
    "seat=usa&v=3&game=1-0": ("seat", "Decision 1", NO_SERVER),
    "seat=usa&v=3&game=1-0&choices=force": ("seat", "You are the United States", NO_SERVER),
    "seat=russia&v=3&orders=0-comply": ("seat", "You are Russia", NO_SERVER),
    "guess": ("guess", "Your guess", "Your guess"),
    "tempted=strongly&partners=0.6&us=without&day=1825": ("answer", "partners: 60%", "last five years"),
    "options": ("options", "tempting", "tempting"),
    "arrival": ("arrival", "Partners arrive in", "Partners arrive in"),
    "survival": ("survival", "After five years", "After five years"),
    "frameworks": ("frameworks", "direct war", "direct war"),
    'design={"steps":2}': ("design", "Step 2: hours", "Step 2: hours"),
    "talks=3": ("talks", "--replication 3", "--replication 3"),
    "q=minsk": ("ask", "As in Donbas", "As in Donbas"),
    "run=1-5&model=10&hour=720": ("stage", "model version 10 (seed 1, replication 5,", "replication 5,"),
    'run=1-357&model=10&cease-fire={"fixed_parameters":true}': ("stage", "357, fixed parameters", NO_SERVER),
    "part=results": ("folders", "results folder", NO_SERVER),
    "q=kept&at=questions": ("ask", "reliability of 90%", "reliability of 90%"),
}


def squares(page):
    return [block.locator(".lasts").count() for block in page.locator("#ask-picture svg").all()]


def expected_squares(key):
    return [round(100 * STORED[key][arm][0]) for arm in ("monitors", "acts", "plan")]


@pytest.fixture
def more(context, served):
    """The form under "More", with a horizon that keeps simulations short."""
    page = open_page(context.new_page(), f"{served.address}#ask")
    page.click("#open-more")
    page.get_by_label("Simulated period, in years").fill("0,04")
    return page


@pytest.mark.parametrize("where", ["served", "exported"])
def test_the_addresses_of_release_0_5_still_work(context, request, where):
    home = request.getfixturevalue(where)
    page = context.new_page()
    for address, (section, on_server, in_export) in RELEASED.items():
        page.goto("about:blank")
        open_page(page, f"{getattr(home, 'address', home)}#{address}")
        page.locator(f"#{section}", has_text=on_server if where == "served" else in_export).wait_for()
        assert page.locator(f"#{section}").bounding_box()["y"] < page.viewport_size["height"], address
        assert bool(page.inner_text("#notice")) == (where == "exported" and "model=10" in address), address
        assert page.locator("#design-steps h3:visible").count() == (2 if section == "design" else 0)


def test_a_file_on_a_disk_answers_by_keyboard_on_a_phone(browser, tmp_path):
    (tmp_path / "index.html").write_text(single_file(stored() | {"settings": settings()}), "utf-8")
    with browser.new_context(viewport={"width": 390, "height": 750}, offline=True) as context:
        page = open_page(context.new_page(), (tmp_path / "index.html").as_uri())
        page.locator("nav a[href='#ask']").press("Enter")
        for key in ("Tab", "Tab", "Tab", "ArrowRight", "ArrowRight", "Tab", "Tab", "Tab", "ArrowRight"):
            page.keyboard.press(key)
        chosen = "plan 0.41 72 agreed open 0.25"
        assert squares(page) == expected_squares(chosen)
        picture, control = (page.locator(each).bounding_box() for each in ("#ask-picture", "input:focus"))
        assert 0 <= picture["y"] < picture["y"] + picture["height"] <= control["y"] < 750
        assert "Survival falls" in page.inner_text("#ask-change") and "Precomputed" in page.inner_text("#ask")
        *_, war = csv.DictReader(
            downloaded(page, "Data (CSV) of the chart: your question").decode().splitlines()
        )
        assert [float(war[name]) for name in ("estimate", "p05", "p95")] == STORED[chosen]["war"]
        assert open_page(context.new_page(), page.url).inner_text("#ask") == page.inner_text("#ask")
        page.click("#open-more")
        assert "need a server" in page.inner_text("#more") and not page.is_visible("#simulate")


def test_each_preset_has_its_squares_and_back_returns(opened):
    visit(opened, "ask")
    for preset in opened.locator("[data-q]").all():
        preset.click()
        assert squares(opened) == expected_squares(preset.get_attribute("data-q"))
        assert "last a year" in opened.inner_text("#reply")
    opened.go_back()
    opened.wait_for_selector("#ask-finding:has-text('if Ukraine is more cautious')")
    opened.check("[name=partners][value='0.6']")
    assert squares(opened) == expected_squares("plan 0.6 18 agreed open 0") and not opened.is_visible(
        "#reply"
    )


def test_the_main_page_is_short_and_its_charts_say_what_they_lack(opened):
    assert opened.viewport_size["width"] == 1280
    assert opened.evaluate("() => document.documentElement.scrollHeight") <= 6500
    assume(opened, response="snapback", partners="0.75", us="without")
    for name in ("answer", "options", "survival"):
        text = opened.inner_text(f"#{name}")
        assert "the plan instead of snapback" in text and "60% instead of 75%" in text
    assert b"partners: 60%" in downloaded(opened, "Data (CSV) of the chart: survival")
    visit(opened, "stage")
    opened.wait_for_selector("#which:has-text('United States: stays out')")
    visit(opened, "seat")
    opened.click("[data-seat=coalition]")
    opened.wait_for_selector("#seat-step:has-text('Decision 1')")


def test_a_what_if_is_provisional_at_first_and_ends_with_a_memo(more):
    more.select_option("#more-absent", label="Germany")
    more.get_by_label("Partners' reliability, in").fill("70 to 20")
    more.click("#simulate")
    assert "smaller number first" in more.inner_text("#more-status")
    more.get_by_label("Partners' reliability, in").fill("20–70 %")
    more.check("[name=arrival_hours][value='36']")
    more.click("#simulate")
    more.wait_for_selector("#more-answer:has-text('Provisional. This rests on only 100 runs')")
    more.wait_for_selector("#more-status:has-text('2,000 runs')")
    lead = more.inner_text("#more-lead")
    assert all(words in lead for words in ("Germany stays out", "between 20% and 70%", "36 hours"))
    memo = Document(io.BytesIO(downloaded(more, "Memo (Word)")))
    assert memo.paragraphs[0].text == more.inner_text("#more-answer h4")
    assert any("Before the change, partners' reliability is 41%" in each.text for each in memo.paragraphs)
    assert b"'reliability': '0.2..0.7'" in downloaded(more, "Python code")
    colleague = open_page(more.context.new_page(), more.url)
    colleague.wait_for_selector("#more-answer img")
    assert colleague.inner_text("#more-lead") == lead


def test_a_target_is_sent_in_the_librarys_units_and_can_be_stopped(more):
    more.check("[name=kind][value=target]")
    more.get_by_label("Percentage points added").fill("12")
    with more.expect_request("**/api/ask") as sent:
        more.keyboard.press("Enter")
    assert sent.value.post_data_json["target"] == {"setting": "arrival_hours", "contribution": 0.12}
    more.wait_for_selector("#more-answer:has-text('12 percentage points')")
    more.click("#stop")
    assert "Stopped" in more.inner_text("#more-status") and "Provisional" in more.inner_text("#more-answer")


def test_eight_questions_within_a_second_end_with_the_last_answer(more):
    responses = []
    more.on("response", lambda response: responses.append(response.status))
    more.get_by_label("mean arrival time, in hours").focus()
    more.evaluate("""async () => {
      const field = document.activeElement;
      for (let hours = 41; hours <= 48; hours++) {
        field.value = hours;
        field.dispatchEvent(new Event("change"));
        field.form.requestSubmit();
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
    }""")
    more.wait_for_selector("#more-answer img")
    assert "48 hours" in more.inner_text("#more-lead") and set(responses) == {200}


def test_the_search_finds_settings_by_everyday_words(more):
    for word, found in {
        "speed": "mean arrival time",
        "pause": "signs in bad faith",
        "France": "state.FRA.strength",
        "withdraw": "withdrawal_day",
        "drone": "deep_strike",
        "energy": "deep_strike",
    }.items():
        more.get_by_label("Search all settings").fill(word)
        assert found in more.inner_text("#more-settings"), word
