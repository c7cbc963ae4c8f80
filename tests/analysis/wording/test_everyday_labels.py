"""Every setting that has a label gives answers in everyday words. To read them all, run this file as a module."""

import re
import tempfile
from pathlib import Path

import pytest

import ceasefire
from analysis.formats.answer_table import answer_table, case_table
from analysis.results.changes import ChangeResults
from analysis.wording.setting_words import axis_label, compared_with_defaults, describe_settings, place_words
from environment.talks.parameters import schema as talks_schema
from experiments.settings.labels import label_of
from experiments.settings.table import Setting, all_settings
from tests.shown_numbers.invented_runs import invented_model
from tests.support.invented_results import with_target
from tests.support.tiers import long_except
from tests.support.toy_designs import toy_results, with_outcomes

JARGON = re.compile(
    r"log.odds|log scale|utility|units? of (effort|fatigue)|tier \d|\bsets\b(?! no)|\(instead of|\(default"
    r"|half-life|exponent|elasticity|multiplier|standard deviation|calibrated|(?<!fixed )parameter|\w[._]\w+_\w"
)
SPECIAL = {
    "coalition_members": ["coalition", "FRA,GBR"],
    "framework.binds": ["Russia"],
    "framework.tier_3.lead": ["USA", "FRA"],
    "framework.tier_2.called": ["coalition", "FRA,GBR"],
    "framework.tier_2.measures.Russia": ["sanctions", "military_support"],
    "framework.tier_2.measures.Ukraine": ["formal_warning", "support_suspension"],
    "talks.on_the_table": ["all", "deployment"],
    "table.line": ["current", "zone"],
}
"""The values of the settings that take names."""
NEEDED = {
    "talks.{side}": {"talks.protocol": "alternating"},
    "red_line": {"talks.red_lines": "cost"},
    "talks.good_faith": {"talks.whole_deals": 1},
    "forecast.final_share": {"talks.whole_deals": 1},
}
"""The settings without which some others are refused or unused."""


def settings_by_form():
    """Return a setting for each entry of the labels: a chosen one, or else one whose default is not zero."""
    talks = [Setting(key, spec, type(spec.value)) for key, spec in talks_schema().items()]
    rows = sorted(
        [*all_settings(), *talks],
        key=lambda row: (row.key in SPECIAL, bool(row.spec.value), "tier_2" in row.key, "DEU" in row.key),
    )
    return {row.key: row for row in {label_of(row.key).form: row for row in rows}.values()}


SETTINGS = settings_by_form()


def values_of(key):
    """Return a setting's choices, or else up to three numbers around its default."""
    row = SETTINGS[key]
    if key in SPECIAL or row.choices:
        return SPECIAL.get(key) or list(row.choices)
    if not row.bounds or (key.startswith("red_line.") and not row.spec.value):
        return [0, 1]
    usual = row.spec.value if row.has_default and row.spec.value > row.bounds.least else 0
    if label_of(key).kind in ("day", "h", "d") and not usual:
        usual = 36
    least, most, is_whole = row.bounds
    values = [usual / 2, usual, 2 * usual] if usual else [least, min(most, least + 100) / 2]
    values = [min(max(value, least), most) for value in values]
    return sorted({round(value) if is_whole else value for value in values})


def answers_on(key):
    """Return the results of a sweep and, for a cease-fire, of a what-if. Their runs are invented."""
    values = values_of(key)
    if key in talks_schema():
        with invented_model(), tempfile.TemporaryDirectory() as folder:
            options = {"runs": 20, "workers": 1, "figures": False, "progress": False}
            options["settings"] = NEEDED.get(label_of(key).form, NEEDED.get(key.partition(".")[0], {}))
            return [ceasefire.sweep({key: values}, out=Path(folder, "runs"), **options).answer()]
    fixed = {}
    if key.startswith("schedule."):
        fixed = {"schedule.later.day": 90, "schedule.later.reliability": 0.2}
        fixed = {name: value for name, value in fixed.items() if name != key}
    design = {"parameters": {key: values}, "settings": fixed}
    sweep = with_outcomes(design, lambda case: (0.6 + 0.3 * (case[key] == values[-1]), 1, 0.05), runs=100)
    before, after = (
        with_outcomes({"frameworks": ["multi-tier"]}, lambda _, level=level: (level, 1, 0.05), runs=100)
        for level in (0.6, 0.9)
    )
    changed = values[0] if place_words(key, values[-1]) == "the usual" else values[-1]
    return [sweep.answer(), ChangeResults(before, after.table, [{**fixed, key: changed}]).answer()]


def words_of(answer):
    """Return what an answer says about its settings: its question, its paragraph and the names in its table."""
    return [answer.question, answer.paragraph, answer.heads[0], *(row[0] for row in answer.rows)]


def test_no_label_or_clause_has_jargon():
    texts = []
    for key in SETTINGS:
        texts.append(axis_label(key))
        for value in values_of(key):
            settings = {key: value}
            texts += [
                describe_settings(settings),
                describe_settings(settings, compared_with_defaults(settings)),
            ]
    assert [text for text in texts if JARGON.search(text)] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "key",
    long_except(
        SETTINGS, "response.war_fear", "framework.tier_2.deadline_hours", "us.lean", "talks.pressure"
    ),
)
def test_the_answers_on_a_setting_have_no_jargon(key):
    for answer in answers_on(key):
        text = " ".join(" ".join(words_of(answer)).split())
        assert not JARGON.search(text), text
        if place_words(key, values_of(key)[-1]) and "not test" not in answer.paragraph:
            assert "usual" in answer.results[0], text
            assert "model's scale" not in text and "war-year" not in text
            assert any(note.startswith("Here") for note in answer.notes)


@pytest.mark.slow
def test_values_that_would_read_alike_keep_their_numbers():
    answer = (
        toy_results({"parameters": {"response.war_fear": [6.9, 6.95]}}, lambda _: 20).about("cost").answer()
    )
    assert [row[0].split()[0] for row in answer.rows[:2]] == ["6.9", "6.95"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "values", "name", "start", "unit"),
    [
        ("response.war_fear", [2, 8], "partners' fear of war", "half the usual", "on the model's scale"),
        (
            "framework.tier_2.deadline_hours",
            [48, 60],
            "deadline of the second-tier response",
            "48 hours",
            "hours",
        ),
    ],
)
def test_exported_tables_have_the_printed_words(key, values, name, start, unit):
    results = toy_results({"parameters": {key: values}}, lambda case: 20 + case[key])
    answer = results.about("cost").answer()
    assert answer_table(answer)["compared_with"].unique().tolist() == ["", f"{name}: {start}"]
    assert f"{name}, {unit}" in case_table(answer)
    threshold = answer_table(with_target(results, survival=0.5).answer()).iloc[0]
    assert (threshold["quantity"], threshold["unit"]) == (f"threshold of {name}", unit)


if __name__ == "__main__":
    for setting in SETTINGS:
        print(f"## {setting}", *(answer.paragraph for answer in answers_on(setting)), sep="\n")
