"""The screen Ask, the web app's views, and the addresses of earlier releases, in a real browser."""

import csv
import json
from urllib.parse import parse_qs, urlsplit

import pytest

from ceasefire.api.sweeps import sweep
from ceasefire.page.ask import more as ask_more
from ceasefire.page.ask.controls import CONTROLS, PRESETS
from ceasefire.page.ask.estimates import all_questions
from ceasefire.page.ask.screen import ESTIMATES, wording
from ceasefire.page.document import single_file, stored
from ceasefire.page.tools.setting_list import settings
from tests.support.browsers import assume, downloaded, open_page, visit
from tests.support.outputs import box_texts, boxed_text, one_line, read_memo
from tests.support.tiers import long_except

STORED = json.loads(ESTIMATES.read_text("utf-8"))["estimates"]
NO_SERVER = "cannot simulate"
RELEASED = {  # address: the section that it opens, and words there on a server and in an export (None: refused)
    "seat=usa": ("seat", "Decision 1", "Decision 1"),
    "seat=usa&v=3&game=1-0": ("seat", "Decision 1", NO_SERVER),
    "seat=usa&v=3&game=1-0&choices=force": ("seat", "You are the United States", NO_SERVER),
    "seat=russia&v=3&orders=0-comply": ("seat", "You are Russia", NO_SERVER),
    "guess": ("guess", "Your guess", "Your guess"),
    "tempted=strongly&partners=0.6&us=without&day=1825": ("ask", "Survival falls", "Survival falls"),
    "day=1825": ("answer", "last five years", "last five years"),
    "partners=0.9&at=survival": ("ask", "Survival rises from", "Survival rises from"),
    "partners=0.9&at=stage": ("stage", "partners: 90%", "precomputed"),
    "response=snapback&arrival_hours=72&bad_faith=0.25&at=ask": ("ask", "With snapback", "With snapback"),
    'target={"setting":"bad_faith","war_risk":0.005}': (
        "ask",
        "at which the yearly risk",
        "so it needs a server",
    ),
    "q=hawkish&partners=0.9": ("ask", "more combative", "more combative"),
    "options": ("options", "Precomputed", "Precomputed"),
    "arrival": ("arrival", "Partners arrive in", "Partners arrive in"),
    "survival": ("survival", "After five years", "After five years"),
    "frameworks": ("frameworks", "direct war", "direct war"),
    'design={"steps":2}': ("design", "Step 2: hours", "Step 2: hours"),
    "talks=3": ("talks", "--replication 3", "--replication 3"),
    "q=minsk": ("ask", "As in Donbas", "As in Donbas"),
    "run=1-5&model=10&hour=720": ("stage", "model version 10 is used (seed 1, replication 5,", None),
    'run=1-357&model=10&cease-fire={"fixed_parameters":true}': ("stage", "357, fixed parameters", None),
    "part=results": ("folders", "no results folder", NO_SERVER),
    "q=kept&at=questions": ("ask", "reliability of 90%", "reliability of 90%"),
}
PARTLY_SHOWN = ("tempted=strongly&partners=0.6&us=without&day=1825", "q=hawkish&partners=0.9")
ONE_FOR_EACH_SECTION = [*{section: address for address, (section, *_) in RELEASED.items()}.values()]


def notches(page):
    """Return the values of the six controls, with "other" for one whose options do not describe the question."""
    return " ".join(each.input_value() or "other" for each in page.locator("#ask-controls :checked").all())


def setting(page, words):
    """Search the settings under "More", and return the first field that is found."""
    page.get_by_label("Search all settings").fill(words)
    return page.locator("#more-settings .fields :is(input, select)").first


def squares(page):
    return [block.locator(".lasts").count() for block in page.locator("#ask-picture svg").all()]


def expected_squares(key):
    return [round(100 * STORED[key][arm][0]) for arm in ("monitors", "acts", "plan")]


def in_address(address, name):
    return json.loads(parse_qs(urlsplit(address).fragment)[name][0])


def in_full(question):
    return {"framework": "multi-tier", "scenario": "baseline", "settings": {}, **question}


@pytest.fixture
def more(context, served):
    """The form under "More", with a horizon that keeps simulations short."""
    page = open_page(context.new_page(), f"{served.address}#ask")
    page.click("#more summary")
    page.get_by_label("Simulated period, in years").fill("0,04")
    return page


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(
    ("where", "addresses"),
    [("served", [*ONE_FOR_EACH_SECTION, PARTLY_SHOWN[0]]), ("served", RELEASED), ("exported", RELEASED)],
)
def test_the_addresses_of_releases_0_5_and_0_6_still_work(context, request, where, addresses):
    home = request.getfixturevalue(where)
    page = context.new_page()
    for address in addresses:
        section, on_server, in_export = RELEASED[address]
        page.goto("about:blank")
        open_page(page, f"{getattr(home, 'address', home)}#{address}")
        if where == "exported" and in_export is None:
            assert NO_SERVER in page.inner_text("#notice"), address
            continue
        page.locator(f"#{section}", has_text=on_server if where == "served" else in_export).wait_for()
        assert page.locator(f"#{section}").bounding_box()["y"] < page.viewport_size["height"], address
        assert bool(page.inner_text("#notice")) == (address in PARTLY_SHOWN), address
        assert page.locator("#design-steps h3:visible").count() == (2 if section == "design" else 0)
    assert not page.locator("nav a[href='#folders']").count()  # the menu offers only folders that exist


@pytest.mark.long
def test_a_file_on_a_disk_answers_by_keyboard_on_a_phone(browser, tmp_path):
    (tmp_path / "index.html").write_text(single_file(stored() | {"settings": settings()}), "utf-8")
    with browser.new_context(viewport={"width": 390, "height": 750}, offline=True) as context:
        page = open_page(context.new_page(), (tmp_path / "index.html").as_uri())
        page.locator("nav a[href='#ask']").press("Enter")
        for _ in page.locator("#ask-topic, [data-q]").all():
            page.keyboard.press("Tab")
        for key in ("Tab", "Tab", "Tab", "ArrowRight", "Tab", "Tab", "Tab", "ArrowRight"):
            page.keyboard.press(key)
        chosen = "plan 0.41 72 agreed open 0.25"
        assert squares(page) == expected_squares(chosen)
        picture, control = (page.locator(each).bounding_box() for each in ("#ask-picture", "input:focus"))
        assert 0 <= picture["y"] < picture["y"] + picture["height"] <= control["y"] < 750
        assert "Survival falls" in page.inner_text("#ask-change") and "Precomputed" in page.inner_text("#ask")
        assert "(" not in page.inner_text("#ask .blocks") and page.is_visible("#ask-withheld")
        rows = csv.DictReader(
            downloaded(page, "Data (CSV) of the chart: your question").decode().splitlines()
        )
        data = {row["quantity"]: row for row in rows if row["case"] == "the plan"}
        for quantity, column in {
            "war_risk": "war",
            "major_attacks": "attacks_plan",
            "lesser": "lesser_plan",
        }.items():
            assert [float(data[quantity][name]) for name in ("estimate", "p05", "p95")] == STORED[chosen][
                column
            ]
        assert not data["survival"]["p05"]
        assert open_page(context.new_page(), page.url).inner_text("#ask") == page.inner_text("#ask")
        page.click("#more summary")
        assert "need a server" in page.inner_text("#more") and not page.is_visible("#simulate")


@pytest.mark.long
def test_each_preset_has_its_squares_and_back_returns(opened):
    visit(opened, "ask")
    for preset in opened.locator("[data-q]").all():
        preset.click()
        key = preset.get_attribute("data-q")
        assert squares(opened) == expected_squares(key)
        *_, own, default = (
            float(cell.split()[0]) for cell in opened.locator("#ask tr:first-child td").all_inner_texts()
        )
        assert [own, default] == pytest.approx(
            [STORED[each]["attacks_plan"][0] for each in (key, "plan")], abs=0.05
        )
        assert opened.is_visible("#reply") and opened.is_visible("#ask .blocks path")
    opened.go_back()
    opened.wait_for_selector("#ask-finding:has-text('nobody replaces it')")
    assert notches(opened) == "plan 0.41 36 other open 0"


CLICK_THROUGH = """(moves) => moves.map(([name, value]) => {
  document.querySelector(`input[name=${name}][value='${value}']`).click();
  const shown = [...document.querySelectorAll("#ask [data-ask], #ask [data-lines]")]
    .filter((each) => each.offsetParent)
    .map((each) => [each.dataset.ask ?? each.dataset.lines, each.textContent]);
  return [location.href, Object.fromEntries(shown)];
})"""


@pytest.mark.parametrize("preset", long_except(PRESETS, "us"))
def test_from_a_preset_every_control_changes_only_its_own_assumption(context, exported, preset):
    page, precomputed = open_page(context.new_page(), f"{exported}#q={preset}"), all_questions()
    chosen = {name: control.usual for name, control in CONTROLS.items()} | (PRESETS[preset].controls or {})
    extra = in_full(precomputed[preset] if PRESETS[preset].controls is None else {})
    values = {name: [option.value for option in control.options] for name, control in CONTROLS.items()}
    others = [name for name in CONTROLS if name != "us"]  # it ends one preset, and so comes late
    moves = [(name, value) for name in others for value in (*values[name], chosen[name])]
    moves += [(name, value) for name in (*others, "us", "response") for value in values[name]]
    for (name, value), (address, shown) in zip(moves, page.evaluate(CLICK_THROUGH, moves), strict=True):
        chosen[name] = value
        if name == preset == "us":
            extra = in_full({})
        asked = precomputed[" ".join(chosen.values())]
        expected = extra | asked | {"settings": extra["settings"] | asked["settings"]}
        if key := next((key for key, each in precomputed.items() if in_full(each) == expected), None):
            texts = wording(STORED[key], STORED["plan"])
            assert shown["plan"] == texts["plan"] and shown["effect"] == texts["effect"].replace("\n", "")
        else:
            assert not shown and in_full(in_address(address, "own")) == expected


def test_an_export_says_that_it_cannot_answer_and_names_the_nearest_case(context, exported):
    page = open_page(context.new_page(), f"{exported}#q=us")
    page.check("[name=partners][value='0.9']")
    assert "cannot answer" in page.inner_text("#more-status") and not page.is_visible("#simulate")
    page.locator("#nearest").get_by_role("button", name=PRESETS["us"].words).click()
    assert squares(page) == expected_squares("us") and notches(page) == "plan 0.41 36 other open 0"


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(("width", "height"), [(1280, 800), (390, 664)])
def test_pressing_more_shows_the_search_for_settings(context, served, width, height):
    page = context.new_page()
    page.set_viewport_size({"width": width, "height": height})
    open_page(page, f"{served.address}#ask").click("#more summary")
    page.get_by_label("Search all settings").wait_for()
    page.wait_for_function(
        """() => {
          const search = document.querySelector("#more-settings [type=search]"), box = search.getBoundingClientRect();
          return [box.top + 1, box.bottom - 1].every((y) => document.elementFromPoint(box.left + 20, y) === search);
        }""",
        timeout=30_000,
    )


def test_the_values_to_vary_are_two_ends_or_a_list(more):
    more.click("#vary")
    field = more.get_by_label("Values, in %")
    for text, expected in {
        "0 to 100": {"within": "0..1"},
        "20–70 %": {"within": "0.2..0.7"},
        "90,20,50": {"values": [0.2, 0.5, 0.9]},
        "030,090": {"values": [0.3, 0.9]},
        "0.2%, 0.8%": {"values": [0.002, 0.008]},
        "0,5; 10": {"values": [0.005, 0.1]},
    }.items():
        field.fill(text)
        field.blur()
        assert in_address(more.url, "vary") == {"setting": "reliability", **expected}
    assert more.locator("#ask-actions").evaluate("(row) => getComputedStyle(row).position") == "sticky"
    address, requests = more.url, []
    more.on("request", lambda request: requests.append(request.url))
    for text, reason in {
        "50": "two ends",
        "1 2 3 4 5 6 7 8": "2 to 7",
        "5, 120": "maximum of 100%.",
        "20, 5o, 80": "not a number",
        "0.2, 0.8": "Did you mean 20%, 80%? If so, type that. Otherwise, type 0.2%, 0.8%.",
        "0 to 1": "Did you mean 0% to 100%?",
        "50,1,000": "Type 1000,",
        "100,1,825": "Type 1825,",
    }.items():
        field.fill(text)
        field.press("Enter")
        assert reason in more.inner_text("#more-refusal") and more.url == address
        box = field.bounding_box()
        assert box["y"] + box["height"] < more.locator("#more-refusal").bounding_box()["y"]
    assert not [url for url in requests if "/api/ask" in url]


def test_a_limit_is_round_and_only_a_setting_that_is_usually_small_takes_a_fraction(more):
    def refusal(field, text):
        field.fill(text)
        field.blur()
        return field.evaluate("(input) => input.validationMessage")

    period = more.get_by_label("Simulated period, in years")
    assert refusal(period, "20") == "“20” is above the maximum of 10 years."
    assert not refusal(period, "10")
    for key, is_queried in {"reliability.usa": True, "war.per_exchange": False}.items():
        more.get_by_label("Search all settings").fill(key)
        assert (
            "mean 50%?" in refusal(more.locator("#more-settings .fields input").first, "0.5")
        ) == is_queried


@pytest.mark.long
def test_a_varied_setting_gives_the_librarys_answer_and_a_link(more, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    more.click("#vary")
    more.check("#more [value=major_attacks]")
    more.get_by_label("the US step").check()
    more.get_by_label("Values, in hours").fill("72, 168")
    more.click("#simulate")
    more.wait_for_selector("#more-answer .row")
    grid = {"framework.tier_3.opens_hours": [72, 168]}
    results = sweep(grid, quantity="major_attacks", days=14.6, runs=ask_more.RUNS, workers=1, figures=False)
    colleague = open_page(more.context.new_page(), more.url)
    colleague.wait_for_selector("#more-answer .row")
    for page in (colleague, more):
        assert one_line(page.inner_text("#more-answer .exhibit")) == boxed_text(results.displayed())


@pytest.mark.long
def test_the_controls_follow_what_is_set_under_more(opened):
    visit(opened, "ask").click("#more summary")
    reliability = setting(opened, "partners' reliability")
    for typed, notch in {"60": "0.6", "55": "other"}.items():
        reliability.fill(typed)
        reliability.press("Tab")
        assert notches(opened) == f"plan {notch} 36 agreed open 0"
        assert opened.is_visible("#ask-finding") == (notch != "other")
    opened.check("[name=partners][value='0.2']")
    assert squares(opened) == expected_squares("broken") and "own=" not in opened.url
    for words, value, shown, control in (
        ("framework", "ad-hoc", "other 0.2 36 other open 0", "[name=response][value=snapback]"),
        ("state.USA.takes_part", "0", "snapback 0.2 36 other open 0", "[name=us][value=without]"),
    ):
        setting(opened, words).select_option(value)
        assert notches(opened) == shown and not opened.is_visible("#ask-finding")
        opened.check(control)
        assert opened.is_visible("#ask-finding") and squares(opened) == expected_squares(notches(opened))
    opened.check("[name=response][value=plan]")
    assert notches(opened) == "plan 0.2 36 without open 0" and opened.is_visible("#ask-finding")
    setting(opened, "scenario").select_option("certain")
    assert notches(opened) == "plan 0.2 other without open 0"
    setting(opened, "earliest step 2").fill("30")
    for control in ("[name=arrival_hours][value='36']", "[name=us][value=agreed]"):
        opened.check(control)
    kept = {"reliability": 0.2, "arrival_hours": 36, "framework.tier_2.opens_hours": 30}
    assert in_address(opened.url, "own") == {"scenario": "certain", "settings": kept}


@pytest.mark.long
def test_the_article_is_short_and_keeps_the_defaults_while_the_tools_follow_ask(opened):
    assert opened.viewport_size["width"] == 1280
    assert opened.evaluate("() => document.documentElement.scrollHeight") <= 7700
    article = opened.locator("main > section:visible").all_inner_texts()
    assume(opened, response="snapback", partners="0.75", us="without")
    opened.reload()
    opened.wait_for_selector("html[data-ready]")
    assert opened.locator("main > section:visible").all_inner_texts() == article
    visit(opened, "stage")
    opened.wait_for_selector("#which:has-text('United States: leaves it to Europe')")
    visit(opened, "seat")
    opened.click("[data-seat=coalition]")
    opened.wait_for_selector("#seat-step:has-text('Decision 1')")


@pytest.mark.long
def test_a_what_if_is_provisional_at_first_and_ends_with_a_memo(more):
    setting(more, "participation Germany").select_option("no")
    setting(more, "partners' reliability").fill("70 to 20")
    more.click("#simulate")
    assert "smaller number first" in more.inner_text("#more-refusal")
    more.get_by_label("Partners' reliability, in").fill("20–70 %")
    more.check("[name=arrival_hours][value='18']")
    more.click("#simulate")
    more.wait_for_selector("#more-answer:has-text('Provisional. This rests on only 100 runs')")
    assert "--" not in more.inner_text("#more-answer")
    more.wait_for_selector("#more-status:has-text('2,000 runs')")
    assert notches(more) == "plan other 18 agreed open 0" and not more.is_visible("#ask-finding")
    exhibit = one_line(more.inner_text("#more-answer .exhibit"))
    assert all(words in exhibit for words in ("Germany", "20%", "70%", "18 hours", "41%"))
    assert box_texts(read_memo(downloaded(more, "Memo (Word)"))) == [exhibit]
    assert b"'reliability': '0.2..0.7'" in downloaded(more, "Python code")
    colleague = open_page(more.context.new_page(), more.url)
    colleague.wait_for_selector("#more-answer img")
    assert one_line(colleague.inner_text("#more-answer .exhibit")) == exhibit


def test_a_preset_says_when_it_replaces_earlier_choices(more):
    more.click("#reset")
    more.click("[data-q=europe]")
    assert not more.is_visible("#ask-restarted") and not more.is_visible("#ask p[data-source]")
    more.click("[data-q=kept]")
    assert more.is_visible("#ask-restarted")
    assert more.inner_text("#ask-finding").endswith("if partners keep their promises")
    more.check("#ask-controls [name=us][value=without]")
    assert not more.is_visible("#ask-restarted") and more.inner_text("#ask-finding").endswith("in your case")


def test_a_question_that_is_not_yet_simulated_keeps_its_button_in_view(more):
    more.click("#reset")
    more.check("[name=partners][value='0.9']")
    assert more.inner_text("#ask-finding").endswith("in your case")
    more.check("#more [value=outages]")
    more.locator("#is-varied").scroll_into_view_if_needed()
    assert more.locator("#ask-title").bounding_box()["y"] < -200
    [button] = more.get_by_role("button", name="Simulate").all()
    assert 0 <= button.bounding_box()["y"] < more.viewport_size["height"] - button.bounding_box()["height"]


def test_a_target_is_sent_in_the_librarys_units_and_can_be_stopped(more):
    more.check("#more [value=contribution]")
    more.check("#is-varied")
    more.check("#has-target")
    more.get_by_label("Search what to vary").fill("speed")
    more.check("#more [value=arrival_hours]")
    more.get_by_label("Values, in hours").clear()
    more.get_by_label("Target (percentage points)").fill("12")
    with more.expect_request("**/api/ask") as sent:
        more.keyboard.press("Enter")
    assert sent.value.post_data_json["vary"] == {"setting": "arrival_hours", "at_least": 0.12}
    assert sent.value.post_data_json["quantity"] == "contribution"
    more.wait_for_selector("#more-answer:has-text('12 percentage points')")
    more.click("#stop")
    assert "Stopped" in more.inner_text("#more-status") and "Provisional" in more.inner_text("#more-answer")
    assert more.is_visible("#more-answer img") and "Download" not in more.inner_text("#more-answer")
    more.click("nav [data-share]")
    assert "no answer" in more.inner_text("#sharing")
    downloaded(more, "Download this view")
    assert "no answer" in more.inner_text("#sharing") and "opens at" not in more.inner_text("#sharing")


@pytest.mark.long
def test_eight_questions_within_a_second_end_with_the_last_answer(more):
    responses = []
    more.on("response", lambda response: responses.append(response.status))
    setting(more, "mean arrival time").focus()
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
    assert "48 hours" in more.inner_text("#more-answer .lead") and set(responses) == {200}


def test_the_search_finds_settings_by_everyday_words(more):
    for word, found in {
        "speed": "mean arrival time",
        "pause": "signs in bad faith",
        "France": "Strength of France",
        "withdraw": "Withdrawal date",
        "drone": "deep strike",
        "energy": "deep strike",
    }.items():
        more.get_by_label("Search all settings").fill(word)
        assert found in more.inner_text("#more-settings"), word
    more.check("[name=partners][value='0.9']")
    for words, label, value in (
        ("72 hours", "Earliest start of the third-tier response (the US step)", "72"),
        ("step 3", "Deadline of the third-tier response", "120"),
        ("US step comes later", "Earliest start of the third-tier response", "72"),
        ("Europe", "Coalition's reliability", "90"),
    ):
        setting(more, words)
        assert more.locator("#more-settings").get_by_label(label).input_value() == value
        assert "_" not in more.inner_text("#more-settings")
    assert not setting(more, "step 4").count()
    more.check("[name=response][value=snapback]")
    assert not setting(more, "step 3").count()
    more.get_by_label("Search all quantities").fill("power cuts")
    assert more.locator("#more .options input").input_value() == "outages"
