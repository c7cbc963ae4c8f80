"""On a laptop and a phone, downloads match the screen, a press decides once, and the address loses nothing."""

from __future__ import annotations

import json
import random
import re
import shutil
import signal
from urllib.parse import parse_qs, quote, urlsplit

import pytest

import ceasefire
from ceasefire.game.exercise import precomputed
from ceasefire.game.records import VERSION
from ceasefire.page.answer import answer_tables
from ceasefire.page.request import own_framework
from environment.support.file_limits import MB, REQUEST
from experiments.versioning.identity import SEMANTICS
from tests.support.browsers import downloaded, hosted, open_page, visit
from tests.support.outputs import box_texts, boxed_text, one_line, read_memo
from tests.support.page_server import running, stop, wait_until
from tests.support.stored_sweeps import rendering_nothing
from tests.support.tiers import long_except

OWN = quote('{"settings":{"arrival_hours":50,"bad_faith":0.25,"scenario.days":5}}')
CURVE = f"bad_faith=0.25&q=own&own={OWN}&vary=" + quote('{"setting":"reliability","values":[0.2,0.8]}')
SEED = precomputed.stakes()[0]


@pytest.fixture(params=long_except([1280, 360], 360))
def opener(request, context):
    """A function that opens an address in a new tab of one of the two widths."""

    def opened(address):
        page = context.new_page()
        page.set_viewport_size({"width": request.param, "height": 800})
        return open_page(page, address)

    return opened


def fields(page):
    return {key: value for key, [value] in parse_qs(urlsplit(page.url).fragment).items()}


def reload(page):
    page.reload()
    page.wait_for_selector("html[data-ready]")


@pytest.fixture
def sent(tmp_path):
    """A function that gives the content of a page to somebody else, and returns the address at which they open it."""

    def address_of(name, content):
        (tmp_path / name).write_bytes(content)
        return address + name

    with hosted(tmp_path) as address:
        yield address_of


# A screen and its downloads come from one answer.


@pytest.fixture
def folder(served):
    yield served.folder / "results" / "growing"
    shutil.rmtree(served.folder / "results" / "growing")


def test_a_folder_that_has_changed_is_read_again_before_anything_is_downloaded(opener, served, folder):
    def add_runs(runs):
        with rendering_nothing():
            options = {"runs": runs, "days": 20, "workers": 1, "figures": False, "resume": folder.exists()}
            ceasefire.sweep({"reliability": [0.2, 0.8]}, folder, **options)
        return boxed_text(ceasefire.load(folder).displayed())

    shown = add_runs(8)
    page, downloads = opener(f"{served.address}#folder=growing"), []
    page.on("download", lambda download: downloads.append(download))
    assert one_line(page.inner_text("#folder-answer .exhibit")) == shown
    assert not page.inner_text("#folder-notice")
    for runs, action in {
        12: lambda: page.click("#folders .memo"),
        16: lambda: page.get_by_role("button", name="This answer (CSV)").click(),
        20: lambda: page.get_by_role("button", name="a run", exact=True).click(),
        24: lambda: page.evaluate("() => dispatchEvent(new Event('focus'))"),
    }.items():
        earlier, shown = page.wait_for_selector("#folder-answer .exhibit"), add_runs(runs)
        action()
        earlier.wait_for_element_state("hidden")
        assert one_line(page.inner_text("#folder-answer .exhibit")) == shown
        assert "has changed" in page.inner_text("#folder-notice") and not downloads
    assert box_texts(read_memo(downloaded(page, "Memo (Word)"))) == [shown]
    assert downloaded(page, "This answer (CSV)").decode() == answer_tables(ceasefire.load(folder))["numbers"]


@pytest.mark.long
def test_talks_about_an_own_guarantee_are_shown_as_in_the_terminal(opener, served, folder):
    draft = ceasefire.Framework.load("plan").replace(name="ours", title="Our draft", tier_3=None)
    small = {"talks.on_the_table": "line deployment", "talks.hypotheses": 8, "worth.runs": 4}
    options = {"runs": 8, "workers": 1, "figures": False, "quantity": "lasting_agreement"}
    with rendering_nothing():
        results = ceasefire.compare("snapback", draft, out=folder, **options, **small)
    page = opener(f"{served.address}#folder=growing")
    shown = one_line(page.inner_text("#folder-answer .exhibit"))
    assert shown == boxed_text(results.displayed())
    assert "Our draft" in shown and "Ukraine alone" in shown
    assert page.evaluate("() => document.documentElement.scrollWidth <= innerWidth")
    assert box_texts(read_memo(downloaded(page, "Memo (Word)"))) == [shown]


def test_a_downloaded_plan_names_each_change_and_no_other(opener, served):
    def plan():
        text = downloaded(page, "Download your plan").decode()
        return own_framework(text).summary, re.findall(r"^# (.*)", text, re.MULTILINE)

    page = opener(f"{served.address}#design")
    assert plan() == ("The reported plan, unchanged.", [])
    page.get_by_label("Step 3: who is asked").select_option("Britain and France")
    page.get_by_label("Number of steps").select_option("two steps")
    summary, changes = plan()
    assert changes == ["Number of steps: “two steps” instead of “three steps”."] and changes[0] in summary
    for menu in page.locator("#design select").all():
        menu.select_option(index=menu.locator("option").count() - 1)
    summary, changes = plan()
    assert len(changes) == page.locator("#design .changed").count() and "top of its file" in summary


# One press is one decision.


def double_click(page, selector, shown):
    """Double-click so that the second click comes once the next screen is `shown`, and lands on one of its buttons."""
    page.click(selector)
    page.wait_for_selector(shown)
    address = page.url
    for target in page.locator(":is(#seat-screen, #screen) :is(button, label, summary):visible").all():
        target.hover()
        page.mouse.down(click_count=2)
        page.mouse.up(click_count=2)
    page.evaluate("() => fetch('data/runs.json')")  # a request of the second click would come first
    assert page.url == address and page.is_visible(shown)


def test_a_double_click_or_a_held_key_takes_one_decision_in_a_seat(opener, served):
    page, asked = opener(f"{served.address}#seat=russia&v=7&game=1-29"), []
    page.on("request", lambda request: request.url.endswith("api/seat") and asked.append(request))
    double_click(page, "#seat button[value=comply]", "#seat-step:has-text('Decision 2')")
    assert fields(page)["choices"] == "comply" and len(asked) == 1
    page.focus("#seat-leave")
    page.keyboard.down("Enter")
    page.focus("[data-seat=russia]:visible")
    page.keyboard.down("Enter")
    page.keyboard.up("Enter")
    double_click(page, "[data-seat=usa]", "#seat-step:has-text('United States · Decision 1')")
    assert len(asked) == 1


def test_a_double_click_takes_one_step_of_the_exercise_and_two_of_a_replay(opener, served):
    page = opener(f"{served.address}exercise.html")
    double_click(page, "#begin", "#screen .goal")
    double_click(page, "#screen .main", "#screen .choice")
    assert not page.locator(".choice :checked").count()
    page = opener(f"{served.address}#hour=0")
    page.click("#after")
    page.click("#after")
    second = page.url
    page.fill("#day", "0")
    page.dblclick("#after")
    assert page.url == second


# The address holds the last valid view.


def test_a_typo_or_a_round_trip_in_the_form_leaves_the_question_as_it_was(opener, served):
    page = opener(f"{served.address}#{CURVE}")
    page.wait_for_selector("#more-answer .memo")
    answer, question = page.inner_text("#more-answer .exhibit"), fields(page)
    values = page.locator("#more-varied .fields input")
    values.fill("20, 80, 9o")
    values.press("Enter")
    page.wait_for_selector("#more-refusal .error:has-text('“9o” is not a number')")
    assert fields(page) == question
    reload(page)
    page.wait_for_selector("#more-answer .memo")
    assert values.input_value() == "20, 80" and page.inner_text("#more-answer .exhibit") == answer
    for there, back in (
        ("#is-varied", "#is-varied"),
        ("#has-target", "#has-target"),
        ("#more-varied [value=arrival_hours]", "#more-varied [value=reliability]"),
        ("#more-quantity [value=war_risk]", "#more-quantity [value=survival]"),
    ):
        page.click(there)
        assert not page.is_visible("#more-answer .exhibit")
        page.click(back)
        assert page.inner_text("#more-answer .exhibit") == answer and fields(page) == question


def test_a_shared_curve_returns_after_a_round_trip_of_any_control(opener, served, sent):
    page = opener(f"{served.address}#{CURVE}")
    page.wait_for_selector("#more-answer .memo")
    answer = page.inner_text("#more-answer .exhibit")
    page.click("nav [data-share]")
    friend = opener(sent("shared.html", downloaded(page, "Download this view")))
    for control in friend.locator("#ask-controls fieldset").all():
        start = control.locator(":checked").get_attribute("value")
        for other in control.locator(f"input:not([value='{start}']):not([value=''])").all():
            other.check()
            assert "cannot answer" in friend.inner_text("#more-status")
        control.locator(f"[value='{start}']").check()
        assert friend.inner_text("#more-answer .exhibit") == answer
        assert "cannot answer" not in friend.inner_text("#more-status")
    reload(friend)
    assert friend.inner_text("#more-answer .exhibit") == answer


ROUND_TRIPS = """async (trips) => {
  const { requestOf } = await import("./question.js");
  const { read } = await import("./address.js");
  const { all, keyOf } = await import("./dom.js");
  const asked = async () => keyOf(requestOf((await read(location.hash.slice(1))).view));
  const pick = (query, share) => all(query)[Math.floor(share * all(query).length)];
  const lost = [];
  for (const [preset, first, control, other] of trips) {
    pick("[data-q]", preset).click();
    pick("#ask-controls input:not([value=''])", first).click();
    const start = pick("#ask-controls :checked", control);
    const before = await asked();
    pick(`#ask-controls input[name=${start.name}]:not(:checked, [value=''])`, other).click();
    start.click();
    if (await asked() !== before) lost.push([start.name, before, await asked()]);
  }
  return lost;
}"""


def test_a_round_trip_of_a_control_keeps_a_random_question(context, served):
    page, draw = open_page(context.new_page(), f"{served.address}#ask"), random.Random(1).random
    trips = [[draw() for _ in range(4)] for _ in range(20)]  # a browser allows 200 changes of address at once
    assert page.evaluate(ROUND_TRIPS, trips) == []


def test_a_game_returns_after_a_round_trip_of_a_control(opener, served):
    page = opener(f"{served.address}#seat=russia&v={VERSION}&game=1-0&choices=comply")
    visit(page, "ask").check("[name=partners][value='0.6']")
    page.wait_for_url(lambda url: "choices" not in url)
    page.check("[name=partners][value='0.41']")
    page.wait_for_url(lambda url: "choices=comply" in url)
    assert "Decision 2" in visit(page, "seat").inner_text("#seat-step")


def test_a_class_outlasts_a_reload_on_each_page_for_teachers(opener, served):
    page = opener(f"{served.address}exercise.html#cards")
    page.select_option("#tables", "4")
    seed = page.select_option("#odd", index=3)[0]
    for tab in ("Role cards", "Guide", "Class results"):
        page.locator("#teaching").get_by_text(tab).click()
        reload(page)
        page.locator("#teaching").get_by_text("Role cards").click()
        page.wait_for_selector("html[data-ready]")
        assert page.locator(".card").count() == 16 and f"seed {seed} and table 3" in page.inner_text(
            "#role-cards"
        )


def test_a_class_outlasts_a_game_and_a_reload_and_has_its_own_answer_key(opener, served):
    page = opener(f"{served.address}exercise.html#cards")
    page.select_option("#tables", "4")
    [even] = page.select_option("#even", index=2)
    page.evaluate(f"location.hash = 'model={SEMANTICS}&v=2&seed={SEED}&at=draft'")
    reload(page)
    page.evaluate("location.hash = 'key'")
    page.wait_for_selector("#seed-keys section")
    odd_tables, even_tables, homework = page.locator("#seed-keys section").all_inner_texts()
    assert f"Seed {SEED}, flexible" in odd_tables and "Tables: 1 and 3." in odd_tables
    assert f"Seed {even}, flexible" in even_tables and "Tables: 2 and 4." in even_tables
    assert "firm Russia" in homework and fields(page)["tables"] == "4"


def test_a_link_to_an_unknown_class_says_so_and_typed_fields_outlast_a_reload(opener, served):
    exercise = f"{served.address}exercise.html"
    page = opener(f"{exercise}#cards&model={SEMANTICS}&tables=2&odd=0")
    assert "replaced: odd" in page.inner_text("#status")
    assert fields(page) == {"model": str(SEMANTICS), "tables": "2"}
    for link, field in {"#results": "#links", "#start&table=1": "#table"}.items():
        page = opener(exercise + link)
        page.fill(field, "Window & door")
        reload(page)
        assert page.input_value(field) == "Window & door" and page.is_visible(field)


def debrief_link(seed):
    """Return the fragment of a debrief of talks without a deal."""
    return f"#model={SEMANTICS}&v=2&seed={seed}&table=3&drafts=00000&at=debrief"


@pytest.mark.parametrize("where", long_except(["file", "server"], "file"))
def test_a_debrief_whose_link_opens_nowhere_else_is_sent_as_a_file(opener, served, one_file, sent, where):
    address = one_file + debrief_link(SEED)
    if where == "server":
        address = f"{served.address}exercise.html{debrief_link(99)}"  # which is not precomputed
    page = opener(address)
    assert page.is_visible("#home") == (where == "server")
    debrief = page.inner_text("#screen h1")
    for name in ("teacher.html", "colleague.html"):
        assert "cannot open" in page.inner_text(".handover")
        screen = page.inner_text("#screen .fold")
        page = opener(sent(name, downloaded(page, "Download this game")))
        assert page.inner_text("#screen h1") == debrief and page.inner_text("#screen .fold") == screen
        assert not page.is_visible("#home")


# One word for one fact.


def test_ask_rounds_a_level_in_one_way_and_draws_its_blocks_on_one_baseline(opener, served):
    page = opener(f"{served.address}#q=cautious")
    level = re.search(r"(\d+) of 100", page.inner_text("#ask-finding"))[1]
    assert re.search(rf"\b{level}%", page.inner_text("#ask-change li"))
    page.click("#reset")
    for notch in page.locator("[name=response] input:not([value=''])").all():
        notch.check()
        assert (
            len({round(block.bounding_box()["y"]) for block in page.locator("#ask .blocks svg").all()}) == 1
        )
    visit(page, "answer")
    assert len({round(block.bounding_box()["y"]) for block in page.locator("#hundred svg").all()}) == 1


def test_the_replay_counts_a_major_attack_alone_and_has_the_times_of_the_seat(opener, served):
    page = opener(f"{served.address}#stage")
    hours = re.search(
        r"major attack at \w+ is halted after (\d+) hours. Before that", page.inner_text("#what")
    )
    assert int(hours[1]) < 120
    calls = page.locator("#log li:has-text('Tier 3 is called') span").all_text_contents()
    seed, replication = re.search(r"seed (\d+), replication (\d+)", page.inner_text("#which")).groups()
    seat = opener(f"{served.address}#seat=usa&v={VERSION}&game={seed}-{replication}")
    assert seat.inner_text("#seat-step").endswith(calls[0])


# Waiting, and a server that refuses or stops.


def test_a_comparison_in_the_designer_shows_its_progress_and_stops(opener, served):
    page, held = opener(f"{served.address}#design={quote(json.dumps({'steps': 2}))}"), []
    page.route("**/api/design", lambda route: held.append(route))
    for stopping, message in (
        (lambda: page.get_by_label("Number of steps").select_option("one step"), "Compare again"),
        (lambda: page.click("#design-stop"), "Stopped."),
    ):
        page.click("#design-compare")
        wait_until(lambda: page.evaluate("0") or held)
        held.pop().fulfill(json={"done": 1, "of": 4})
        page.wait_for_selector("#design-status:has-text('25% done')")
        wait_until(lambda: page.evaluate("0") or held)
        stopping()
        held.pop().fulfill(json={"done": 2, "of": 4})
        page.evaluate("() => fetch('data/runs.json')")  # the request for a further piece would come first
        assert (
            message in page.inner_text("#design-status") and not page.is_visible("#design-stop") and not held
        )


def test_too_long_a_text_is_refused_with_the_limit_and_stays_in_its_field(opener, watched, served):
    page, text = opener(f"{served.address}#part=framework"), "#" * REQUEST
    page.fill("#analysts textarea", text)
    page.wait_for_selector(f"#analysts .error:has-text('at most {REQUEST / MB} MB')")
    assert page.input_value("#analysts textarea") == text
    watched.errors.clear()  # the browser logs the refused request


@pytest.mark.long
def test_a_server_that_is_stopped_in_a_simulation_is_quiet_and_the_page_goes_on_after_a_restart(
    opener, watched, tmp_path
):
    with running(tmp_path / "first") as server:
        page = opener(f"{server.address}#design")
        page.click("#design-compare")
        page.wait_for_selector("#design-status:has-text('% done')")
        talks = opener(f"{server.address}#talks")
        with talks.expect_request("**/api/talks"):
            talks.click("#negotiate")
        server.process.send_signal(signal.SIGINT)
        talks.wait_for_selector(".error:visible")
        assert stop(server.process, signal.SIGINT) == 130  # an impatient second Ctrl-C
        assert server.errors.strip().splitlines() == ["ceasefire: interrupted. The web app has stopped"]
    for tab in (page, talks):
        assert "ceasefire app again" in tab.inner_text(".error:visible")
    with running(tmp_path / "second", port=server.port) as server:
        opener(server.printed)
        page.get_by_role("button", name="Try again").click()
        page.wait_for_selector("#design-status:has-text('% done')")
        page.close()
    watched.errors.clear()  # the browser logs the failed requests
