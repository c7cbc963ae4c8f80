"""Name a case as a memo would: "if the United States withdraws after four months", and later "if it stays".

The words come from the tables ``[cases]`` and ``[places]`` of ``labels.toml``. Any other setting keeps its clause.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from itertools import takewhile
from typing import Any, NamedTuple

from analysis.wording.setting_words import (
    SCHEDULED_DAY,
    describe_settings,
    from_template,
    multiple_words,
    value_name,
    with_article,
)
from environment.support.formatting import listed
from environment.support.spellings import as_kind
from experiments.settings.labels import label_of
from experiments.settings.plain_names import CALIBRATED
from experiments.settings.ranges import ends_of
from experiments.settings.what_if_keys import unscheduled

NUMBERS = ("one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve")
HOURS = {"year": 8760, "month": 730, "week": 168, "day": 24, "hour": 1}
UNITS = {"y": "year", "d": "day", "day": "day", "h": "hour"}
"""The unit of each kind of setting that is a period."""
ROUNDING = 0.015
"""The relative error with which a period may be given in months or years: 180 days are six months."""
WITHOUT_CHANGE = "without that change"
WITHOUT_CHANGES = "without these changes"
STANDARD = "at the assumed level"
MOST_DIFFERENT_WORDS = 3
"""The length up to which the differing parts of several phrases are listed within one."""
MOST_REMINDER_WORDS = 15
UNQUOTED = "(?![^“]*”)"
"""Ends a pattern that must not match within quotation marks, which enclose a user's own words."""


class CasePhrases(NamedTuple):
    """The phrase for a case at the first mention of its setting, and that for later ones."""

    introduction: str
    reminder: str


def period(hours: float) -> tuple[str, str]:
    """Return a period in the largest unit of which it is a whole number, as a noun and as an adjective.

    >>> period(18), period(180 * 24), period(8760)
    (('18 hours', 'an 18-hour'), ('six months', 'a six-month'), ('a year', 'a one-year'))
    """
    for unit, length in HOURS.items():
        count = round(hours / length)
        tolerance = ROUNDING * hours if length > HOURS["week"] else 0
        if count and abs(hours - count * length) <= tolerance:
            number = NUMBERS[count - 1] if count <= len(NUMBERS) else f"{count:,}"
            return f"{number} {unit}s" if count > 1 else with_article(unit), with_article(f"{number}-{unit}")
    return f"{hours:g} hours", with_article(f"{hours:g}-hour")


def _worded(templates: Mapping[str, str], key: str, value: Any) -> str:
    """Return a phrase from a label's templates; empty if none fits the value, as for a range."""
    number = as_kind(float, value)
    if not isinstance(number, int | float) or number < 0:
        return "" if ends_of(value) else from_template(templates, key, value)
    time, timed = period(number * HOURS[UNITS.get(label_of(key).kind, "hour")])
    times = multiple_words(number)
    multiple = times if number > 1 or times.endswith("half") else f"{times} of"
    when = f"after {time}" if number else "at once"
    further = {"time": time, "timed": timed, "when": when, "times": times, "multiple": multiple}
    return from_template(templates, key, value, **further)


def setting_phrases(key: str, value: Any, phrase: str, label: str) -> CasePhrases:
    """Return the phrases for a value of a setting. `phrase` and `label` are its words in titles and in tables."""
    if re.search(" stays( until|$)", label):  # a day that the period never reaches
        return _only(phrase)
    wording = label_of(key)
    introduction = _worded(wording.cases, key, value) or _in_plain_words(phrase)
    if reminder := _worded(wording.places, key, value):
        return CasePhrases(introduction, reminder)
    if label == "zero":
        reminder = introduction if "0" in wording.comparisons else "without this effect"
        return CasePhrases(introduction, reminder)
    label = label.replace("the usual loss", "the usual")
    if label == "the usual":
        clause = from_template(wording.comparisons, key, value, times="").replace("  ", " ")
        introduction = f"if {_in_plain_words(clause)}" if clause else introduction.replace(label, STANDARD)
        return CasePhrases(introduction, STANDARD)
    if label.endswith("the usual"):
        multiple = re.sub("( of)? the usual", "", label)
        template = "" if re.search("above|below", label) else wording.places.get("multiple", "")
        reminder = template.format(times=multiple) or f"at {label.removesuffix('usual')}assumed level"
        return CasePhrases(introduction, _in_plain_words(reminder))
    if introduction == f"if {wording.phrase} is {label}" or (label.endswith("%") and label in introduction):
        pronoun = "it" if wording.phrase in introduction else "that"
        return CasePhrases(introduction, f"if {pronoun} is {label}")
    is_amount = label[:1].isdigit() and label in introduction
    return CasePhrases(introduction, f"with {label}" if is_amount and wording.unit else introduction)


def case_clauses(settings: Mapping[str, Any]) -> dict[str, str]:
    """Return the cases of some settings as clauses, where their labels would only say "the setting is the value"."""
    labels = {key: label_of(key) for key in settings if unscheduled(key) == key}
    cases = {key: _worded(x.cases, key, settings[key]) for key, x in labels.items() if not x.clauses}
    return {key: case.removeprefix("if ") for key, case in cases.items() if case.startswith("if ")}


def either(phrases: Sequence[str], link: str = "or", shared_words: int = 3) -> str:
    """Return the phrases for some cases as alternatives. Words that all of them share are written once.

    Long alternatives need at least some `shared_words` at their start.

    >>> either(["with 10,000 troops", "with 25,000 troops"]), either(["with no delay", "if it is signed late"])
    ('with 10,000 or 25,000 troops', 'with no delay or if it is signed late')
    """
    words = [re.split(f" {UNQUOTED}", phrase) for phrase in phrases]
    start = _shared_length(words)
    if words[0][start - 1] in ("the", "a", "an", *NUMBERS) or words[0][start - 1].isdigit():
        start -= 1
    end = _shared_length([each[start + 1 :][::-1] for each in words])
    is_short = max(map(len, words)) - start - end <= MOST_DIFFERENT_WORDS
    end = end if is_short else 0
    parts = [each[start : len(each) - end] for each in words]
    are_whole = all(part and part[-1] not in ("the", "no") for part in parts)
    if not (are_whole and (is_short or start >= shared_words)):
        return listed(phrases, link)
    first = words[0]
    return " ".join([*first[:start], listed([*map(" ".join, parts)], link), *first[len(first) - end :]])


def without_known_unit(phrase: str, earlier: str) -> str:
    """Return the phrase for an amount without the closing words that it shares with an `earlier` one.

    >>> without_known_unit("with 60,000 troops", "with 10,000 troops")
    'with 60,000'
    """
    amounts = r"(?:with|at) [\d,.]+|with an? [\d.]+% chance|if .+ (?:hour|day|week|month|year)s?(?= to )"
    amount = re.fullmatch(f"({amounts})( .+)", phrase)
    return amount[1] if amount and earlier.endswith(amount[2]) else phrase


def in_place_of(new: str, old: str, short_old: str) -> str:
    """Return the phrase for a case with the value that it replaces, or else with `short_old`.

    >>> in_place_of("with 10,000 troops", "with 25,000 troops", "with more")
    'with 10,000 rather than 25,000 troops'
    """
    phrase = either([new, old], "rather than")
    return f"{new} rather than {short_old}" if phrase.endswith(f" {old}") else phrase


def _shared_length(phrases: Sequence[Sequence[str]]) -> int:
    """Return the number of words with which all of some phrases begin."""
    return len([*takewhile(lambda words: len({*words}) == 1, zip(*phrases, strict=False))])


def _in_plain_words(phrase: str) -> str:
    """Return the phrase for any settings without the model's count of days, and say whose assumption is usual."""
    day = rf"\b(?:on|from) day ([1-9]\d*)\b(?![,.]\d){UNQUOTED}"
    count = rf"(?<![\d.,])[2-9](?= times){UNQUOTED}"
    phrase = re.sub(day, lambda match: f"after {period(24 * int(match[1]))[0]}", phrase)
    phrase = re.sub(count, lambda match: NUMBERS[int(match[0]) - 1], phrase)
    return re.sub(f"as usually assumed{UNQUOTED}", "as normally assumed", phrase)


def change_phrases(settings: Mapping[str, Any], old: Mapping[str, Any], phrase: str) -> list[CasePhrases]:
    """Return the phrases for the unchanged case of a what-if, and for the change that `phrase` describes.

    `old` has the values before the change, by the `unscheduled` keys.

    >>> [each.reminder for each in change_phrases({"signature_day": 90}, {"signature_day": 0}, "if it is late")]
    ['with no delay', 'with a three-month delay']
    """
    days = {key: value for key, value in settings.items() if label_of(key).form == SCHEDULED_DAY}
    values = [(unscheduled(key), value) for key, value in settings.items() if key not in days]
    schedules = {key.split(".")[1] for key in settings if key != unscheduled(key)}
    if len(values) != 1 or len(schedules) != len(days) or (days and values[0][0] in settings):
        usual, *others = {label_of(key).places.get("usuals") for key in settings}
        original = usual if usual and not (others or old) else WITHOUT_CHANGES
        cases = {key: _worded(label_of(key).cases, key, value) for key, value in settings.items()}
        joint_cases = [_joint_case(key, value, settings) for key, value in settings.items()]
        if len(settings) == 2 and any(joint_cases):
            phrase = max(joint_cases)
        elif _shared_length([case.split() for case in cases.values()]) > MOST_DIFFERENT_WORDS:  # one subject
            phrase = either([*cases.values()], "and")
        elif all(case.startswith("if ") for case in cases.values()) and phrase.startswith("if "):
            phrase = f"if {describe_settings(settings, {key: case.removeprefix('if ') for key, case in cases.items()})}"
        return [_only(original), CasePhrases(_in_plain_words(phrase), "with these changes")]
    [(key, value)] = values
    changed = setting_phrases(key, value, phrase.removesuffix(" as usually assumed"), value_name(key, value))
    unchanged = _unchanged(key, old.get(key, CALIBRATED))
    for day_key, day in days.items():
        case, when = _worded(label_of(key).cases, key, value), _worded({"*": "{when}"}, day_key, day)
        introduction = case.replace("if ", f"if, {when}, ", 1) if case and when else _in_plain_words(phrase)
        changed = CasePhrases(introduction, "with that change")
    is_lone_rate = "%" in unchanged.reminder and "%" not in changed.introduction
    is_redundant = "instead of" in changed.introduction or unchanged.reminder == changed.reminder
    is_long = len(unchanged.reminder.split()) > MOST_REMINDER_WORDS
    return [_only(WITHOUT_CHANGE) if is_redundant or is_lone_rate or is_long else unchanged, changed]


def _joint_case(key: str, value: Any, settings: Mapping[str, Any]) -> str:
    """Return the phrase for a value together with that of another setting, if its label has one."""
    templates = label_of(key).cases
    others = [f"with {other}" for other in settings.values() if f"with {other}" in templates]
    return _worded({"*": templates[others[0]]}, key, value) if others else ""


def _unchanged(key: str, value: Any) -> CasePhrases:
    """Return the phrases for the value that a what-if replaces."""
    wording = label_of(key)
    if wording.is_abstract and wording.places.keys() <= {"multiple"}:
        return _only(WITHOUT_CHANGE)
    if value == CALIBRATED:
        return _only(wording.places.get("usual", WITHOUT_CHANGE))
    return setting_phrases(key, value, f"if {describe_settings({key: value})}", value_name(key, value))


def _only(phrase: str) -> CasePhrases:
    return CasePhrases(phrase, phrase)
