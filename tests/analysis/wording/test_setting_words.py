"""Settings are put into words from their labels."""

from __future__ import annotations

import inspect
import re
import tomllib
from collections import Counter
from pathlib import Path

import pytest

from analysis.answers.caveats import study_assumptions
from analysis.wording.setting_words import (
    compared_with_defaults,
    describe_settings,
    exact_value_note,
    place_words,
    value_words,
)
from environment.frameworks import framework as frameworks
from environment.talks.parameters import schema as talks_schema
from experiments.designs.study import load_study, override
from experiments.settings.keys import schema
from experiments.settings.labels import Label, label_of
from experiments.settings.plain_names import plain_specs
from experiments.settings.table import all_settings
from experiments.settings.what_ifs import PATTERNS


def test_no_settings_need_no_words():
    assert describe_settings({}) == ""


def test_a_users_own_words_are_kept():
    factor, value = "whose {plan}", "Anna's $5 plan"
    clause = describe_settings({factor: value})
    assert factor in clause and value in clause


def test_changes_are_told_in_order_of_time():
    settings = {
        "schedule.b.day": "100",
        "schedule.b.us.stance": "committed",
        "state.FRA.withdrawal_day": "50..70",
    }
    settings |= {"schedule.a.reliability": 0.1, "schedule.a.day": 20, "reliability": 0.9}
    assert re.findall(r"\d+%?", describe_settings(settings)) == ["90%", "10%", "20", "50", "70", "100"]


@pytest.mark.parametrize(
    ("key", "value", "words"),
    [
        ("arrival_hours", "1..1500", "between 1 and 1,500 hours"),
        ("halting.by_russia", 0.04, "4% an hour"),
        ("weight.us.effort", 0.00002, "0.00002 war-years"),
        ("worth.seed", 20260203, "20,260,203"),
        ("reliability.tier_2", -1.0, "left to the model"),
        ("framework.deployment.on_line", "off", "no"),
        ("framework.tier_2.lowest_level", "3", "a deep strike"),
        ("table.term", "5|15", "a 5-year guarantee or a 15-year guarantee"),
        ("rules.russia", "agents/mine.py:Sceptic", "Sceptic"),
        ("year", 2027, "2027"),
        ("option", "1..2", "1..2"),
    ],
)
def test_values_are_shown_in_their_display_unit(key, value, words):
    assert value_words(key, value) == words


def example_values():
    """Return the choices, or some values, of every setting. A what-if takes the longest name of a state."""
    specs = {**schema(), **talks_schema(), **plain_specs()}
    specs |= {key.replace("STATE", "GBR"): spec for key, spec in PATTERNS.items()}
    values = {key: spec.choices or (spec.value, 0, 1) for key, spec in specs.items()}
    return values | {
        f"framework.{key}": leaf.choices or (0, 1) for key, leaf in frameworks.settable().items()
    }


def test_every_setting_has_a_short_label_of_its_own():
    with_plain_names = ("truce.unmeant", "beliefs.reliability")  # bad_faith and believed_reliability
    labels = {key: label_of(key) for key in example_values() if key not in with_plain_names}
    assert [key for key, label in labels.items() if not label.form or len(label.text) > 60] == []
    assert [text for text, uses in Counter(each.text for each in labels.values()).items() if uses > 1] == []


def test_every_entry_of_the_labels_belongs_to_a_setting():
    wording = tomllib.loads(Path(inspect.getfile(Label)).with_suffix(".toml").read_text("utf-8"))
    others = ("framework", "scenario", "model_version", "incentive", "reliability", "us.stance", "usa.nerve")
    used = {label_of(key).form for key in (*example_values(), *others)}
    entries = {form for table in ("labels", "shown_as", "values", "clauses") for form in wording[table]}
    assert entries == used
    assert wording["comparisons"].keys() <= used | {setting.key for setting in all_settings()}


def test_each_value_has_its_own_clause_without_keys():
    for key, values in example_values().items():
        clauses = {describe_settings({key: value}) for value in values}
        assert len(clauses) == len({*values}), key
        assert not re.search(r"[{}=_]| is (yes|no)$", "\n".join(clauses), re.MULTILINE), key


def test_only_abstract_values_are_compared_with_the_usual_ones():
    settings = {
        "payoff.collapse": "5..9",
        "payoff.peace_russia": 126.9,
        "abrogation.war_value": 5,
        "arrival_hours": 9,
    }
    assert {key: place_words(key, value) for key, value in settings.items()} == {
        "payoff.collapse": "between a quarter of the usual and 45% of the usual",
        "payoff.peace_russia": "3 times the usual",
        "abrogation.war_value": "",
        "arrival_hours": "",
    }


@pytest.mark.parametrize(
    ("key", "value", "in_question", "in_note"),
    [
        ("reply.relief", "3", ["75%"], ["3", "4"]),
        ("reply.relief", 0, [], ["0", "4"]),
        ("reply.relief", 4.1, ["2.5%"], ["4.1", "4"]),
        ("reply.relief", "1..3", ["75%"], ["1", "3", "4"]),
        ("payoff.direct_war", -300, ["75%"], ["-300", "-400"]),
    ],
)
def test_the_question_compares_a_value_and_a_note_states_it(key, value, in_question, in_note):
    numbers = re.compile(r"-?\d+(?:\.\d+)?%?").findall
    assert numbers(compared_with_defaults({key: value})[key]) == in_question
    assert numbers(exact_value_note(key, [value])) == in_note


def test_a_value_whose_default_is_zero_is_stated():
    settings = {"measures.sanctions.war_weight": 0.3}
    assert "0.3" in describe_settings(settings, compared_with_defaults(settings))


def test_until_version_13_the_switch_for_renewed_war_points_to_the_setting_that_withholds_help():
    def has_pointer(study, *changes):
        return any("response.open_war" in note for note in study_assumptions(study, *changes))

    current = load_study("reliability")
    earlier = override(current, "test", settings={"model_version": 13})
    assert has_pointer(earlier, {"response.to_war": 0})
    assert not has_pointer(earlier) and not has_pointer(current, {"response.to_war": 0})
