"""The phrases for cases name every value of every setting, and leave a user's own words as they are."""

import random
import re
import tomllib
from pathlib import Path

import pytest

import ceasefire
from analysis.answers.words.level_words import in_plain_terms
from analysis.estimation.vocabulary import Measure
from analysis.wording.case_phrases import (
    HOURS,
    NUMBERS,
    ROUNDING,
    change_phrases,
    either,
    in_place_of,
    period,
    setting_phrases,
)
from analysis.wording.setting_words import (
    SWITCHES,
    compared_with_defaults,
    describe_settings,
    place_words,
    setting_name,
    value_name,
)
from environment.engine.what_ifs import STANCE
from environment.frameworks.framework import shipped
from environment.talks.parameters import schema as talks_schema
from experiments.settings import labels
from experiments.settings.labels import ANY_VALUE, label_of
from experiments.settings.table import all_settings
from tests.analysis.answers.test_everyday_labels import SETTINGS, values_of
from tests.support.toy_designs import toy_results, with_outcomes

WORDING = tomllib.loads(Path(labels.__file__).with_suffix(".toml").read_text("utf-8"))
KEYS = [*(row.key for row in all_settings()), *talks_schema(), STANCE, "framework"]
ROLES = ("usual", "usuals", "multiple")
JOINT_CASES = {"with quiet-days", "multi-tier beside forward-tripwire", "multi-tier beside two-sided"}
"""The templates that need a second setting or case. Each has a test of its own."""


def keys_of(entry):
    return [key for key in KEYS if entry in (key, label_of(key).form)]


def phrases_of(key, value):
    """Return the phrases for a value, from the words that a sweep gives it."""
    clause = describe_settings({key: value}, compared_with_defaults({key: value}))
    return setting_phrases(key, value, f"if {clause}", place_words(key, value) or value_name(key, value))


@pytest.mark.slow
@pytest.mark.parametrize("table", ["trends", "declines", "topics", "remedies", "setbacks"])
def test_every_name_for_a_paragraph_reaches_a_setting(table):
    field = "remedy" if table == "remedies" else table.removesuffix("s")
    names = {entry: [getattr(label_of(key), field) for key in keys_of(entry)] for entry in WORDING[table]}
    assert [entry for entry, words in names.items() if not (words and all(words))] == []


@pytest.mark.slow
@pytest.mark.parametrize(("table", "position"), [("cases", 0), ("places", 1)])
def test_every_template_for_a_case_reaches_a_value_of_a_setting(table, position):
    for entry, templates in WORDING[table].items():
        assert keys_of(entry), entry
        key = keys_of(entry)[-1]
        stored_values = {*templates} - {ANY_VALUE, *ROLES} if isinstance(templates, dict) else ()
        for stored in set(stored_values) - JOINT_CASES:
            value = float(stored) if re.fullmatch(r"-?[\d.]+", stored) else stored
            if label_of(key).kind == "options":
                option = f"{key.removeprefix('table.')}.{stored}"
                assert stored == "all" or labels.part_words("option", option), option
            elif key == "framework":
                assert stored in shipped()
            elif choices := key in SETTINGS and SETTINGS[key].choices:
                assert stored in choices or label_of(key).kind in SWITCHES, (key, stored)
            template = getattr(label_of(key), table)[stored]
            shown = value_name(key, value) if "{value}" in template else ""
            assert phrases_of(key, value)[position] == template.format(value=shown, **label_of(key).parts)


def test_a_template_for_two_settings_reaches_their_what_if():
    changes = {"framework.entry.condition": "quiet-days", "framework.entry.days": 30}
    _, changed = change_phrases(changes, {}, f"if {describe_settings(changes)}")
    assert changed.introduction == "if the guarantee takes effect only after 30 quiet days"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rival", "phrase"),
    [
        ("forward-tripwire", "with the force in the rear"),
        ("two-sided", "if it binds only Russia"),
        ("snapback", "under the plan"),
    ],
)
def test_a_template_for_two_frameworks_reaches_only_their_comparison(rival, phrase):
    results = with_outcomes({"frameworks": ["multi-tier", rival]}, lambda _: (0.7, 1, 0.05), runs=20)
    [factor] = results.about("survival").factorial.layout.factors
    assert factor.reminders[0] == phrase


def test_a_value_that_is_called_assumed_is_the_default():
    assumed = [
        (key, stored)
        for table in ("cases", "places")
        for key, templates in WORDING[table].items()
        if isinstance(templates, dict)
        for stored, template in templates.items()
        if re.search("as assumed|assumed for", template) and stored != ANY_VALUE
    ]
    assert {key.split(".")[0] for key, _ in assumed} == {"troops"}
    for key, value in assumed:
        assert str(SETTINGS[key].spec.value).removesuffix(".0") == value, key


def test_the_grade_of_pressure_rises_with_its_value_and_only_the_default_is_moderate():
    grades = ["weak", "moderate", "fairly strong", "strong", "very strong", "extreme"]
    draw, key = random.Random(1), "talks.pressure"
    ratios = sorted([1, *(draw.randint(1, 120) / 20 for _ in range(60))])
    phrases = [phrases_of(key, ratio * SETTINGS[key].spec.value).reminder for ratio in ratios]
    ranks = [grades.index(re.search("|".join(grades), phrase)[0]) for phrase in phrases]
    assert ranks == sorted(ranks) and len({*ranks}) == len(grades)
    assert ["moderate" in phrase for phrase in phrases] == [ratio == 1 for ratio in ratios]


def numeric_values(key):
    """Return the usual values of a setting, and for a number also its bounds."""
    row, values = SETTINGS[key], values_of(key)
    if not row.bounds or row.choices or isinstance(values[0], str):
        return values
    return sorted({*values, max(row.bounds.least, 0), min(row.bounds.most, 4 * values[-1])})


@pytest.mark.slow
def test_every_value_and_range_of_every_setting_has_phrases():
    for key in SETTINGS:
        for value in numeric_values(key):
            for phrase in (*phrases_of(key, value), *change_phrases({key: value}, {}, "if it is so")[1]):
                assert re.match(r"(if|with|without|at|under)\b[^{}]+$", phrase), (key, value, phrase)
            if type(value) in (int, float) and label_of(key).cases:  # a study file may have it as text
                assert phrases_of(key, str(value)) == phrases_of(key, value)
        low, *_, high = numeric_values(key) * 2
        if type(low) in (int, float) and not place_words(key, high):
            span = f"{low}..{high}"
            ends = re.findall(r"\d[\d,.]*", value_name(key, span))
            for phrase in phrases_of(key, span):
                assert all(end in phrase for end in ends) and "a between" not in phrase, (key, phrase)


def test_the_first_mention_of_an_abstract_scale_names_it():
    for key in (key for key in SETTINGS if place_words(key, 0) and not label_of(key).cases):
        introduction = phrases_of(key, SETTINGS[key].spec.value or 1).introduction
        subject = label_of(key).comparisons.get(ANY_VALUE, setting_name(key)).partition("{times}")[0]
        assert subject.format(**label_of(key).parts) in introduction and "  " not in introduction
        assert "0" in label_of(key).comparisons or setting_name(key) in phrases_of(key, 0).introduction


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"reliability": 0.8, "schedule.x.day": 90, "schedule.x.reliability": 0.2}, ["80%", "three months", "20%"]),
        ({"troops": 10_000, "schedule.x.day": 90}, ["10,000", "three months"]),
        ({"schedule.x.day": 90, "schedule.x.reliability": 0.2}, ["three months", "20%"]),
        ({"schedule.x.reliability": 0.2}, ["20%", "after the change"]),
    ],
)  # fmt: skip
def test_a_what_if_names_each_of_its_changes(changes, words):
    _, changed = change_phrases(changes, {}, f"if {describe_settings(changes)}")
    assert all(word in changed.introduction for word in words), changed


def test_a_period_in_words_has_its_length():
    draw = random.Random(1)
    for _ in range(500):
        hours = draw.choice([0.5, 1, 24, 8760]) * draw.randint(1, draw.choice([12, 1000]))
        noun, adjective = period(hours)
        number, unit = noun.split()
        counts = {"a": 1, "an": 1} | {word: count for count, word in enumerate(NUMBERS, 1)}
        count = counts.get(number) or float(number.replace(",", ""))
        length = HOURS[unit.removesuffix("s")]
        assert count * length == pytest.approx(hours, rel=ROUNDING if length > HOURS["week"] else 0)
        assert unit.endswith("s") == (count != 1)
        article = "an" if re.match(r"eight|eleven|8|1[18](\D|$)", number) else "a"
        assert adjective == f"{article} {'one' if count == 1 else number}-{unit.removesuffix('s')}"


def test_alternatives_can_each_be_restored_from_what_they_share():
    draw = random.Random(1)
    words = ["if", "the", "force", "is", "with", "large", "small", "“a large force”", "“a large army”"]
    shortened = 0
    for _ in range(500):
        start, end = draw.choices(words, k=draw.randint(1, 4)), draw.choices(words, k=draw.randint(0, 2))
        middles = [draw.choices(words, k=draw.randint(1, 4)) for _ in range(2)]
        first, second = (" ".join([*start, *middle, *end]) for middle in middles)
        before, after = either([first, second]).split(" or ")
        assert first.startswith(before) and second.endswith(after)
        assert before.startswith(second.removesuffix(after)) and after.endswith(first.removeprefix(before))
        assert before.count("“") == before.count("”") and after.count("“") == after.count("”")
        is_whole = after == second
        expected = f"{first} rather than before" if is_whole else f"{before} rather than {after}"
        assert in_place_of(first, second, "before") == expected
        shortened += (before, after) != (first, second)
    assert shortened > 250


def test_a_users_words_are_left_as_they_are():
    title = "under “Aid packages from day 30, 3 times as usually assumed”"
    assert {*setting_phrases("framework", "own.toml", title, title)} == {title}
    assert in_plain_terms(f"packages {title}", Measure.named("survival")) == f"possible settlements {title}"


@pytest.mark.slow
def test_a_users_quantity_keeps_its_name():
    results = toy_results({"parameters": {"arrival_hours": [6, 72]}}, lambda case: 20 + case["arrival_hours"])
    packages = ceasefire.quantity("the number of aid packages", "exchanges")
    assert (
        "the number of aid packages is about four times as high" in results.about(packages).answer().paragraph
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "values"), [("signature_day", [0, 360, 364]), ("army_exponent", [0, 0.25, 0.5, 1])]
)
def test_no_two_cases_read_alike(key, values):
    results = with_outcomes({"parameters": {key: values}}, lambda _: (0.7, 1, 0.05), runs=20)
    [factor] = results.about("survival").factorial.layout.factors
    phrases = factor.reminders or factor.phrases
    assert len({*phrases}) == len(values)
