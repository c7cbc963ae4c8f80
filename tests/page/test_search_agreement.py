"""Refusals, ``--explain`` and the web app find the same settings in the same order."""

import pytest

from ceasefire.page.tools.setting_list import settings
from environment.data import tables
from environment.errors import BadInput
from experiments.settings import search
from experiments.settings.scenario import resolve
from experiments.settings.table import key_of
from tests.support.browsers import open_page
from tests.support.command_line import printed
from tests.support.tiers import long_except

QUERIES = [
    *(
        "guarantee",
        "guarantee duration",
        "Turkey",
        "Türkiye",
        "Britain leaves",
        "UK",
        "US",
        "speed",
        "drones",
    ),
    *("step 3", "partners' reliability", "strength", "incentive to attack", "night", "IT"),
    *("60,000 troops", "army cap", "ratification"),
]
ODD_QUERIES = ["U.S.", "the", "24h", "0.5", "Germ", "constructor", "сила", "?", "ＵＫ", "third tier's lead"]


@pytest.fixture(scope="module")
def known():
    return settings()


@pytest.fixture
def page(context, served):
    return open_page(context.new_page(), f"{served.address}#ask")


@pytest.mark.slow
def test_settings_quantities_and_menus_have_separate_entries(known):
    assert len(known["search"]["index"]) == len(search.all_meanings()) + len(known["quantities"]) + 2


@pytest.mark.parametrize("every", long_except([4, 1], 4))
def test_the_browser_ranks_as_python_does(page, known, every):
    specs = known["parameters"] + known["optional"]
    everyday = [word for words in search.RELATED for word in words.split()]
    queries = [*QUERIES, *ODD_QUERIES, *everyday, *search.PHRASES, *tables.OTHER_NAMES]
    queries = [*queries, *(spec["key"] for spec in specs[::20])][::every]
    found = page.evaluate(
        """async ([queries, specs, given]) => {
          const { ranked } = await import("./search.js");
          return queries.map((query) => ranked(query, specs, given).map(({ key }) => key));
        }""",
        [queries, specs, known["search"]],
    )
    index = search.index_of(search.all_meanings())
    offered = {spec["key"] for spec in specs}
    for query, keys in zip(queries, found, strict=True):
        assert keys == [key for key in search.ranked(query, index) if key in offered], query


def test_a_menu_is_found_by_its_name_and_by_its_options(page):
    page.click("#more summary")
    for query, menu in (("framework", "Framework"), ("snapback", "Framework"), ("scenario", "Scenario")):
        page.get_by_label("Search all settings").fill(query)
        assert page.locator("#more-settings .fields b").first.inner_text() == menu, query


def test_ask_states_what_the_model_leaves_out_and_offers_the_nearest_setting(page):
    page.click("#more summary")
    found = page.locator("#more-settings .fields")
    page.get_by_label("Search all settings").fill("Harsh winter")
    assert found.inner_text().startswith("The model has no seasons")
    assert "deep strike" in found.locator("b").first.inner_text()
    page.get_by_label("Search all settings").fill("energy truce")
    assert "no energy, air or sea truce" in found.inner_text() and "Nothing matches" not in found.inner_text()
    page.get_by_label("Search all quantities").fill("energy truce")
    assert page.get_by_label("without power").is_visible()


def test_a_field_reads_sizes_as_python_does(page):
    typed = ["600k", "600 000", "600,000", "1.2m", "1,200,000", "500k to 900,000", "600", "60k"]
    found = page.evaluate(
        """async (texts) => {
          const { typedNumber } = await import("./numbers.js");
          return texts.map((value) => {
            const input = Object.assign(document.createElement("input"), { value });
            return typedNumber(input, { min: 1e5, max: 3e6, ranges: true, isSize: true }) ?? input.validationMessage;
          });
        }""",
        typed,
    )
    assert found[:6] == [600_000, 600_000, 600_000, 1_200_000, 1_200_000, "500000..900000"]
    assert "Did you mean 600000?" in found[6] and "below the minimum" in found[7]


def test_ask_takes_a_size_in_its_field(page):
    page.click("#more summary")
    page.get_by_label("Search all settings").fill("army cap")
    field = page.locator("#more-settings .fields input").first
    field.fill("600k")
    field.blur()
    assert field.input_value() == "600000"


@pytest.mark.parametrize("every", long_except([4, 1], 4))
def test_the_three_routes_lead_to_the_same_setting(page, known, every):
    page.click("#more summary")
    labels = {spec["key"]: spec["label"] for spec in known["parameters"] + known["optional"]}
    for query in [*QUERIES][::every]:
        with pytest.raises(BadInput) as refusal:
            resolve(settings={query.replace(" ", "_"): 1})
        listed = printed("run", "--explain", query).split()[0]
        assert key_of(refusal.value.nearest) == key_of(listed), query
        page.get_by_label("Search all settings").fill(query)
        first = page.locator("#more-settings .fields b").first.inner_text()
        label = labels[key_of(listed.replace("STATE", "Albania"))]
        assert first.lower().startswith(label.lower()), query
