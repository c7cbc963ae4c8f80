"""The web app in a real browser, served by ``ceasefire app`` and exported."""

from __future__ import annotations

import csv
import json
import re
from itertools import product
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import quote
from xml.etree import ElementTree

import numpy as np
import pytest

from analysis.charts.colours import Colour
from analysis.results.study_results import Results
from ceasefire.page.request import own_framework
from environment.frameworks.framework import Framework
from experiments.versioning.identity import SEMANTICS
from tests.support.browsers import PATIENCE, assume, downloaded, hosted, open_page, visit
from tests.support.framework_differences import differences
from tests.support.page_server import ROOT, Served
from tests.support.tiers import long_except

if TYPE_CHECKING:
    from playwright.sync_api import Browser, BrowserContext, Page

SIZES = {1280: 900, 390: 844}


def numbers(page: Page) -> list[int]:
    """Return the numbers above the blocks: monitoring only, Ukraine alone, the plan."""
    return [int(text) for text in page.locator("#hundred strong").all_inner_texts()]


def counted(page: Page) -> list[int]:
    """Return the number of filled squares in each block."""
    return [block.locator(".lasts").count() for block in page.locator("#hundred svg").all()]


def test_the_headline_equals_compare(opened: Page, default_comparison: Results) -> None:
    rows = default_comparison.answer().rows[::-1]  # the page begins with the baselines
    assert [f"{count}%" for count in numbers(opened)] == [row[1].split()[0] for row in rows]
    assert f"With the plan, {numbers(opened)[2]} of 100" in opened.inner_text("#answer-title")
    gain, interval = rows[2][2].removeprefix("+").split(" (")
    assert f"With its partners, {interval.removesuffix(')')} more" in opened.inner_text("#answer")
    [shown] = re.findall(rf"(\S+) more \(90% interval {re.escape(interval)}", opened.text_content("#know"))
    assert round(float(shown)) == int(gain)
    assert rows[2][-1] in opened.inner_text("#frameworks")
    alone, plan = (
        default_comparison.estimate(f"major_attacks{case}").value for case in ("_ukraine_alone", "")
    )
    quoted = [*map(int, re.findall(r"\d+", opened.inner_text("#verdict")))]
    assert quoted == [numbers(opened)[2], 100, numbers(opened)[1], 41, 36, round(100 * (1 - plan / alone)), 5]


def test_the_dots_of_the_sweeps_read_on_their_axes_as_in_their_data(opened: Page) -> None:
    charts = [("options", "reliability", "survival"), ("arrival", "speed", "fall_in_major_attacks")]
    for section, name, column in charts:
        data = downloaded(opened, f"Data (CSV) of the chart: {name}").decode().splitlines()
        rows = sorted(csv.DictReader(data), key=lambda row: float(row["reliability"]))
        chart = ElementTree.fromstring(opened.locator(f"#{section} svg").evaluate("(each) => each.outerHTML"))
        ticks = [(float(each.get("y")), float(each.text.rstrip("%"))) for each in chart.findall("text[@dx]")]
        heights = [float(each.get("cy")) for each in chart.iter("circle")]
        read = np.interp(heights, *zip(*sorted(ticks), strict=True))
        assert read == pytest.approx([100 * float(row[column]) for row in rows], abs=0.05)


def test_charts_download_with_their_titles_and_data(opened: Page) -> None:
    charts = {
        "answer": "blocks",
        "options": "reliability",
        "arrival": "speed",
        "survival": "survival",
        "frameworks": "frameworks",
    }
    for section, name in charts.items():
        picture = ElementTree.fromstring(downloaded(opened, f"SVG of the chart: {name}"))
        assert picture[0].text == opened.inner_text(f"#{section} h2")
        assert section != "answer" or "if nearly all assumptions vary" in " ".join(picture.itertext())
    rows = csv.DictReader(downloaded(opened, "Data (CSV) of the chart: blocks").decode().splitlines())
    assert [round(100 * float(row["share_in_force"])) for row in rows] == numbers(opened)
    assert downloaded(opened, "PNG of the chart: survival").startswith(b"\x89PNG")


def test_a_downloaded_svg_looks_as_on_the_page_without_features_that_office_programs_lack(
    opened: Page,
) -> None:
    places = """(root) => {
        const texts = [...root.querySelectorAll("text:not([aria-hidden])")]
            .filter((each) => each.getClientRects().length);
        const [origin, ...boxes] = [...texts, ...root.querySelectorAll("circle")]
            .map((each) => each.getBoundingClientRect());
        return boxes.flatMap(({ x, y }) => [x - origin.x, y - origin.y]);
    }"""
    viewer = opened.context.new_page()
    for name, chart in {
        "speed": "#arrival svg",
        "survival": "#survival svg",
        "frameworks": "#frameworks svg.wide",
    }.items():
        text = downloaded(opened, f"SVG of the chart: {name}").decode()
        for part in [*ElementTree.fromstring(text).iter()][1:]:
            assert not part.tag.endswith("}svg") and not {"paint-order", "dx", "dy"} & {*part.attrib}
            assert not any(value.endswith("%") for value in part.attrib.values())
        viewer.set_content(text)
        on_page = opened.locator(chart).evaluate(places)
        assert len(on_page) > 20
        assert viewer.locator("svg > g").evaluate(places) == pytest.approx(on_page, abs=3)


def test_a_translated_page_switches_its_theme_and_downloads_the_same_data(opened: Page) -> None:
    translate = """() => {
        const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
        while (walker.nextNode()) {
            const parent = walker.currentNode.parentElement;
            if (parent.translate && !parent.matches("script, style")) walker.currentNode.data = "Переклад";
        }
    }"""
    opened.evaluate("() => localStorage.setItem('theme', 'переклад')")  # as release 0.4.0 stored it
    open_page(opened, opened.url.partition("#")[0])
    assert opened.get_attribute("html", "data-theme") == "light"
    data, command = (
        downloaded(opened, "Data (CSV) of the chart: survival"),
        opened.text_content("#design-command"),
    )
    for theme in ("dark", "light"):
        opened.evaluate(translate)
        opened.click("#theme")
        assert opened.get_attribute("html", "data-theme") == theme == opened.evaluate("localStorage.theme")
    assert downloaded(opened, "Data (CSV) of the chart: survival") == data
    assert opened.text_content("#design-command") == command


def test_the_blocks_have_the_colours_of_the_figures_in_both_themes(opened: Page) -> None:
    arms = {"monitors": Colour.MONITORING, "acts": Colour.UKRAINE, "plan": Colour.PLAN}
    for variant in ("value", "dark"):
        for arm, colour in arms.items():
            shown = opened.locator(f"[data-arm={arm}]").evaluate("(each) => getComputedStyle(each).color")
            assert shown == f"rgb{tuple(bytes.fromhex(getattr(colour, variant)[1:]))}"
        opened.click("#theme")


def test_a_plan_is_designed_compared_downloaded_and_shared(opened: Page, default_comparison: Results) -> None:
    def designed() -> Framework:
        return own_framework(downloaded(opened, "Download your plan").decode())

    visit(opened, "design")
    assert not differences(designed(), Framework.load("multi-tier"))
    opened.get_by_label("Step 3: who is asked").select_option("Britain and France")
    opened.get_by_label("Step 2: first hour").select_option("hour 96")
    assert "Step 3: first hour" in opened.inner_text("#design-status")
    measures = opened.get_by_label("Step 2: measures")
    measures.locator("summary").click()
    measures.get_by_label("sanctions").check()
    _, second, third = designed().tiers
    assert (third.called.value, third.decision.value, third.opens_hours.value) == (("GBR", "FRA"), "each", 96)
    assert "sanctions" in second.measures.Russia.value and second.opens_hours.status == "assumed"
    other = open_page(opened.context.new_page(), opened.url)
    assert downloaded(other, "Download your plan") == downloaded(opened, "Download your plan")
    opened.get_by_label("Number of steps").select_option("one step")  # leaves Ukraine alone
    opened.click("#design-compare")
    opened.wait_for_selector("#design-result .lead:has-text('lowers one-year survival')")
    survival = {row[0]: row[1] for row in default_comparison.answer().rows}
    result = opened.text_content("#design-result") or ""
    assert (
        f"Your plan: {survival['Ukraine alone']}" in result and f"The plan: {survival['the plan']}" in result
    )
    own, reported = csv.DictReader(downloaded(opened, "Data (CSV) of the chart").decode().splitlines())
    assert "second-tier response is removed" in own["framework"] and "unchanged" in reported["framework"]
    picture = " ".join(ElementTree.fromstring(downloaded(opened, "SVG of the chart")).itertext())
    assert own["framework"] in picture and own["assumptions"] in picture
    assume(opened, partners="0.9")
    assert not opened.inner_text("#design-result") and "Compare again" in opened.inner_text("#design-status")


@pytest.mark.long
def test_every_choice_in_the_designer_gives_a_valid_framework(opened: Page) -> None:
    texts = opened.evaluate("""async () => {
      const { PLAN, MEASURES, changed, decode, encode, field, form, toml } = await import("./design.js");
      let plan = PLAN;
      return Object.keys(PLAN).flatMap((key) => (form.choices[field(key)] ?? []).map(([value]) => {
        plan = changed(plan, key, field(key) === MEASURES ? [value] : value);
        return [toml(plan), toml(decode(encode(plan)))];
      }));
    }""")
    assert len(texts) > 100
    for text, from_link in texts:
        assert own_framework(text).tiers and from_link == text


@pytest.mark.long
def test_an_export_shows_a_negotiation_and_downloads_a_plan(context: BrowserContext, exported: str) -> None:
    page = open_page(context.new_page(), f"{exported}#part=talks")
    page.wait_for_selector("#negotiation svg circle")
    first = page.inner_text("#negotiation")
    assert "This negotiation ends" in first and "precomputed" in first and "talks=0" in page.url
    page.click("#negotiate")
    page.wait_for_selector("#negotiation:has-text('--replication 1')")
    assert own_framework(downloaded(visit(page, "design"), "Download your plan").decode()).name == "my-plan"
    assert "cannot simulate" in page.inner_text("#design")


@pytest.mark.long
def test_filled_squares_match_the_numbers_and_a_link_restores_them(opened: Page) -> None:
    usual = numbers(opened)
    assert counted(opened) == usual
    opened.locator("#years").press("End")
    opened.locator("#hundred rect").nth(40).click()
    assert counted(opened) == numbers(opened) and numbers(opened)[2] < usual[2]
    other = open_page(opened.context.new_page(), opened.url)
    assert other.inner_text("#answer") == opened.inner_text("#answer")
    opened.locator("#years").fill("3")
    opened.select_option("#follow select", "")
    assert numbers(opened) == usual and "#" not in opened.url


@pytest.mark.long
def test_a_squares_replay_ends_on_the_stated_day(opened: Page) -> None:
    opened.locator("#hundred [data-arm=acts] rect").last.click()
    day = re.search(r"With Ukraine alone it .* on day (\d+)", opened.inner_text("#square"))
    opened.get_by_label("Watch it: With Ukraine alone").click()
    named = re.search(r"Cease-fire (\d+), (parameter set \d+)", opened.inner_text("#square"))
    assert named
    opened.wait_for_selector(f"#which:has-text('replication {named[1]}, {named[2]})')")
    opened.locator("#hour").press("End")
    assert day and opened.input_value("#day") == day[1]
    opened.wait_for_selector("#why:has-text('Why did it')")


def test_a_class_guesses_before_it_sees_the_answer(context: BrowserContext, served: Served) -> None:
    page = open_page(context.new_page(), f"{served.address}#guess")
    assert page.locator("main section:visible").count() == 1 and not page.is_visible("#answer")
    assert not page.is_visible("#verdict")
    page.get_by_label("Your guess").fill("70")
    page.keyboard.press("Enter")
    page.wait_for_selector("#answer:has-text('You guessed 70')")
    assert page.is_visible("#hundred") and not page.is_visible("#guess")


@pytest.mark.long
def test_the_us_question_opens_with_no_replacement_for_the_us(
    context: BrowserContext, served: Served
) -> None:
    page = open_page(context.new_page(), f"{served.address}#q=us")
    assert "never takes part, nobody replaces it" in page.inner_text("#reply")
    page.get_by_role("button", name="Europe replaces the US").click()
    assert page.inner_text("#reply").startswith("Without the United States") and "q=europe" in page.url


@pytest.mark.long
def test_out_of_range_values_in_a_link_are_corrected(context: BrowserContext, served: Served) -> None:
    choice = {"framework": "other", "settings": {"reliability.usa": 7, "scenario.days": 20, "nothing": 1}}
    wrong = f"day=9999&partners=5&tempted=x&square=1e9&hour=1e9&run=1--3&model={SEMANTICS}"
    wrong += f"&cease-fire={quote(json.dumps(choice))}"
    page = open_page(context.new_page(), f"{served.address}#{wrong}")
    assert (
        "five years" in page.inner_text("#answer-title")
        and page.input_value("[name=partners]:checked") == "0.9"
    )
    assert (
        "United States is 100% and the simulated period is 20 days (" in page.inner_text("#which")
        and "run=1-0&hour=480" in page.url
    )
    assert all(name in page.inner_text("#notice") for name in ("day", "tempted", "nothing", "framework"))


@pytest.mark.long
def test_a_downloaded_page_keeps_custom_settings_and_results(opened: Page, tmp_path: Path) -> None:
    assume(opened, partners="0.6")
    visit(opened, "stage").wait_for_selector("#which:has-text('Reliability of the partners: 60%')")
    visit(opened, "analysts")  # its form starts from this replay
    opened.locator("#fields label:has-text('scenario.days ·') input").fill("14.6")
    opened.get_by_label("Search settings").fill("incentive")
    opened.locator("#fields label:has-text('incentive ·') select").select_option("high")
    opened.get_by_role("button", name="Run this cease-fire").click()
    opened.wait_for_selector("#which:has-text('incentive to attack is high')")
    visit(opened, "analysts").get_by_role("button", name="How often does it last?").click()
    opened.wait_for_selector("#more-status:has-text('simulated on request')")
    opened.locator("[data-share]").first.click()
    assert "this machine only" in opened.inner_text("#sharing")
    with opened.expect_download() as download:
        opened.click("#send")
    download.value.save_as(tmp_path / "index.html")
    with hosted(tmp_path) as address:
        friend = open_page(opened.context.new_page(), address)
    for part in ("#answer-title", "#more-answer .lead", "#which"):
        assert friend.inner_text(part) == opened.inner_text(part)
    exhibit = friend.inner_text("#more-answer .exhibit")
    assert all(words in exhibit for words in ("60%", "incentive to attack", "high"))
    assert friend.is_visible("#more-answer img")


def test_a_link_of_the_earlier_page_opens_the_nearest_view(context: BrowserContext, served: Served) -> None:
    a = {"framework": "multi-tier", "scenario": "baseline", "text": "", "settings": {}, "days": 60.0}
    a |= {"seed": "7", "replication": "3"}
    view = {"a": a, "b": {**a, "settings": {"verification.delay_hours": 6}}, "tab": "ask", "hours": 48.0}
    page = open_page(context.new_page(), f"{served.address}#view={quote(json.dumps(view))}")
    assert page.locator("#more label:has-text('in hours') input").input_value() == "6"
    assert page.is_visible("#simulate") and "settings A" in page.inner_text("#notice")
    assert "run=7-3" in page.url and "hour=48" in page.url and "view=" not in page.url


def test_an_export_answers_without_javascript_and_has_its_documents(browser: Browser, exported: str) -> None:
    with browser.new_context(java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(exported)
        assert counted(page) == numbers(page) and page.locator("#versions circle").count() == 100
        picture = page.get_attribute('[property="og:image"]', "content")
        assert picture == "https://example.org/course/preview.png"
        links = [each.get_attribute("href") for each in page.locator("#know a:not([target])").all()]
        for name, begins in zip(["preview.png", *links], (b"\x89PNG", b"<!doctype", b"%PDF"), strict=True):
            assert context.request.get(f"{exported}{name}").body().startswith(begins)


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize("sandbox", ["", 'sandbox="allow-scripts"'])
def test_the_documented_iframe_embeds_an_export(
    context: BrowserContext, exported: str, tmp_path: Path, sandbox: str
) -> None:
    line = re.search("<iframe .*</iframe>", (ROOT / "docs/how-to/web-app.md").read_text("utf-8"))
    assert line
    frame = re.sub('src="[^"]+"', f'src="{exported}" {sandbox}', line[0])
    (tmp_path / "index.html").write_text(f'<link rel="icon" href="data:,">{frame}', "utf-8")
    with hosted(tmp_path) as address:
        page = context.new_page()
        page.set_default_timeout(PATIENCE)
        page.goto(address)
    inner = page.frames[1]
    inner.wait_for_selector("html[data-ready]", timeout=PATIENCE)
    forbidden = inner.evaluate("() => { try { return !localStorage; } catch { return true; } }")
    assert forbidden == bool(sandbox)
    assert counted(inner) == numbers(inner)
    visit(inner, "ask").click("[data-q=kept]")
    assert inner.locator("#ask .pa .lasts").count() > numbers(inner)[2]
    inner.click("#theme")
    visit(inner, "stage").click("#another")
    inner.wait_for_selector("#play:has-text('Pause')")


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(
    ("width", "colours"), long_except(product(SIZES, ["light", "dark"]), (1280, "light"), (390, "dark"))
)
def test_no_horizontal_overflow_and_no_axe_violations(
    browser: Browser, served: Served, width: int, colours: str
) -> None:
    from axe_playwright_python.sync_playwright import Axe

    context = browser.new_context(viewport={"width": width, "height": SIZES[width]}, color_scheme=colours)  # type: ignore[arg-type]
    page = open_page(context.new_page(), served.address)
    folded = page.locator(":is(#know, #frameworks, #design) details")
    folded.evaluate_all("(all) => all.forEach((each) => { each.open = true; })")

    def check() -> None:
        assert page.evaluate("() => document.documentElement.scrollWidth") <= width, page.url
        faults = Axe().run(page).response["violations"]
        assert not faults, [(fault["id"], fault["nodes"][0]["html"][:200]) for fault in faults]

    page.locator("#hundred rect").last.click()
    check()
    visit(page, "talks").click("#negotiate")
    page.wait_for_selector("#negotiation h3")
    check()
    visit(page, "design").get_by_label("Number of steps").select_option("one step")
    page.click("#design-compare")
    page.wait_for_selector("#design-result svg")
    check()
    visit(page, "stage").get_by_role("button", name="Why does it").click()
    page.wait_for_selector("#saves li")
    page.click("#log summary")
    check()
    visit(page, "analysts").wait_for_selector("#fields label")
    check()
    visit(page, "ask").click("[data-q=us]")
    check()
    page.click("#more summary")
    page.get_by_label("Simulated period, in years").fill("0.04")
    page.click("#simulate")
    page.wait_for_selector("#more-answer img")
    check()
    page.check("#is-varied")
    page.check("#has-target")
    page.get_by_label("Search all settings").fill("Germany")
    check()
    context.close()
