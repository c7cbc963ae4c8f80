"""The search for settings, and the refusals and ``--explain`` that use it."""

from __future__ import annotations

import doctest

import pytest

import ceasefire
from environment.data import tables
from environment.errors import BadInput
from experiments.settings import search
from experiments.settings.scenario import resolve
from experiments.settings.search import all_meanings, index_of, nearest_key, ranked
from tests.support.command_line import printed

TERM = "guarantee_years"
PARTNERS = {state.name: state.iso3 for state in tables.states() if state.group != "ukraine"}


@pytest.fixture(scope="module")
def index():
    return index_of(all_meanings())


def explained(query):
    """Return the keys that ``--explain`` lists."""
    return [line.split()[0] for line in printed("run", "--explain", query).split("\n\n")[0].splitlines()]


def test_a_label_counts_more_than_a_key_and_a_key_more_than_a_description():
    meanings = {"a.one": "a fence", "b.fence_height": "", "c.long": "", "d.short": "", "e.other": "a wall"}
    labels = dict.fromkeys(meanings, "") | {"c.long": "long old fence", "d.short": "fence"}
    assert ranked("fences", index_of(meanings, labels)) == ["d.short", "c.long", "b.fence_height", "a.one"]


def test_every_word_must_match_and_a_number_as_a_whole():
    made = index_of({"a.one": "after 24 hours", "b.two": "after 240 hours", "c.three": "24 sectors"})
    assert ranked("24h", made) == ["a.one"]


@pytest.mark.slow
@pytest.mark.slow_cases(0)
@pytest.mark.parametrize("step", [25, pytest.param(1, marks=pytest.mark.long)])
def test_a_key_finds_its_setting_first_without_its_dots(index, step):
    assert [key for key in [*index][::step] if ranked(key.replace(".", "_"), index)[:1] != [key]] == []


def test_every_name_of_a_state_finds_its_settings_first(index):
    of_states = {key: entry for key, entry in index.items() if "strength" in key}
    codes = {code: code for code in PARTNERS.values()}
    spellings = {"U.S.": "USA", "U.K.": "GBR", "Turkiye": "TUR", "the Republic of Poland": "POL", "NL": "NLD"}
    for name, code in (PARTNERS | tables.OTHER_NAMES | codes | spellings).items():
        assert ranked(name, of_states)[0] == f"state.{code}.strength", name


def test_a_state_that_a_shared_description_mentions_finds_no_other_state():
    assert {key.split(".")[-2] for key in explained("Germany")} == {"DEU"}


def test_a_setting_of_every_state_is_listed_once():
    assert explained("withdrawal") == ["state.STATE.withdrawal_day"]
    assert [key for key in explained("") if "DEU" in key or ".later." in key] == []


@pytest.mark.parametrize("query", ["persistent", "persistent violations", "persisting"])
def test_the_plans_word_persistent_finds_the_clauses_that_define_it(index, query):
    clauses = {"framework.breach.counts", "framework.tier_2.trigger", "framework.tier_2.opens_hours"}
    assert clauses <= {*ranked(query, index)}


def test_the_term_is_the_first_setting_of_a_guarantee():
    assert explained("guarantee")[0] == TERM


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "call",
    [
        lambda: resolve(settings={"guarantee_duration": 5}),
        lambda: resolve(settings={"framework.guarantee_years": 5}),
        lambda: ceasefire.compare(guarantee_duration=5),
        lambda: ceasefire.sweep({"guarantee_duration": [5, 15]}),
        lambda: ceasefire.threshold("guarantee_duration", survival=0.8),
    ],
)
def test_a_refusal_suggests_a_setting_by_its_meaning(call):
    with pytest.raises(BadInput) as refusal:
        call()
    assert refusal.value.nearest == TERM


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("reponse.doubt", "response.doubt"),
        ("beliefs.waits", "beliefs.waits_hours"),
        ("election", None),
        ("horizn", "scenario.days"),
        ("incentve", "incentive"),
        ("states.UK.strength", "state.UK.strength"),
        ("Frnace_strength", "state.FRA.strength"),
        ("number_of_penguins", None),
        ("сила", None),
        ("", None),
    ],
)
def test_a_misspelling_is_corrected_and_an_unrelated_name_gets_no_suggestion(typed, meant):
    assert nearest_key(typed) == meant


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "queries"),
    [
        ("troops", ["60,000 troops", "peacekeepers", "boots on the ground", "how many troops", "force_size"]),
        ("army", ["army cap", "600k army", "armed forces", "limit on the Ukrainian army", "army_size"]),
        ("guarantee_years", ["security guarantee", "15-year guarantee", "sunset", "how long guarantee"]),
        ("signature_day", ["guarantee signed later"]),
        ("us_signature_day", ["Congress", "ratify", "ratification", "Senate"]),
        ("coalition_members", ["coalition of the willing"]),
        ("framework.tier_3.opens_hours", ["72 hours"]),
    ],
)
def test_the_words_of_the_debate_find_their_setting_first(index, key, queries):
    assert {query: ranked(query, index)[:1] for query in queries} == {query: [key] for query in queries}


@pytest.mark.parametrize("query", ["use force", "uses force", "use of force", "combat forces"])
def test_the_use_of_force_finds_the_choice_to_send_combat_forces(index, query):
    assert {"response.fights", "response.fights_usa"} <= set(ranked(query, index)[:4])


@pytest.mark.slow
def test_explain_also_finds_frameworks():
    assert "\nmulti-tier-europe " in printed("run", "--explain", "Europe")
    assert "\nobserve-only " in printed("run", "--explain", "Minsk agreements")


@pytest.mark.slow
def test_explain_falls_back_on_the_words_that_it_knows():
    remark, settings, *_ = printed("run", "--explain", "slashed army").split("\n\n")
    assert remark.endswith("These match “army”.") and settings.startswith("army ")


@pytest.mark.slow
def test_docstring_examples_run():
    failed, attempted = doctest.testmod(search)
    assert attempted and not failed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("word", "key", "default"),
    [
        ("improvised", "framework.tier_2.preparation", "pre-agreed"),
        ("officially", "framework.tier_3.expected_hours", "96"),
        ("consists", "coalition_members", "coalition"),
    ],
)
def test_a_word_of_an_answer_finds_its_setting_with_its_default(word, key, default):
    [line] = [line for line in printed("run", "--explain", word).splitlines() if line.startswith(f"{key} ")]
    assert line.endswith(f"(default: {default})")
