"""Put settings and their values into words, for questions, sentences, tables, charts and forms.

All the words come from `experiments.settings.labels`.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from pathlib import PureWindowsPath
from typing import Any

from analysis.wording.assumptions import Clauses
from environment.data import tables
from environment.engine.what_ifs import SCHEDULE
from environment.parameters import schema
from environment.support.formatting import exact, listed, positional, significant
from environment.support.plain_values import plain
from environment.support.spellings import as_kind, class_name
from environment.talks.parameters import schema as talks_schema
from experiments.designs.study import Study
from experiments.settings.keys import DAYS, TALKS_DAYS, rule_file
from experiments.settings.labels import ANY_VALUE, Label, label_of, level_words, part_words
from experiments.settings.ranges import ends_of
from experiments.settings.what_if_keys import with_code

GROUPS = {"coalition": "the coalition", "europe": "the European partners"}
SWITCHES = ("yes/no", "1 = yes")
LISTS = ("states", "state", "parties", "measures", "issues", "options")
"""The kinds of value that name one or several things."""
MULTIPLES = {"0.5": "half", "1": "exactly", "2": "twice"}
PARTS = {3: "a third", 4: "a quarter", 5: "a fifth", 6: "a sixth", 8: "an eighth", 10: "a tenth"}
FRACTIONS = {1 / count: name for count, name in PARTS.items()} | {2 / 3: "two-thirds"}
NEARLY_EQUAL = 0.06
"""The relative distance from a default within which a rounded multiple would hide the change."""
WHOLE_YEARS = {str(round(years * length)): years for years in range(2, 101) for length in (365, 365.25)}
"""The periods, in days, that a sentence gives in years."""
USUAL_DIGITS, TYPED_DIGITS = 6, 8
"""The significant digits of a value in words, and those up to which it is taken as typed and is not rounded."""
TAKES_PART, WITHDRAWAL = "state.{state}.takes_part", "state.{state}.withdrawal_day"
SCHEDULED_DAY = "schedule.{name}.day"
NEVER = {WITHDRAWAL: "{state} stays", SCHEDULED_DAY: "nothing changes"}
"""What a day after the simulated period means."""


class Amount(str):
    """A value that is a `figure` followed by a `unit`, as text."""

    figure: str
    unit: str

    @classmethod
    def of(cls, figure: str, unit: str) -> Amount:
        """Join a figure and its unit, which may be empty."""
        amount = cls(f"{figure} {unit}".strip())
        amount.figure, amount.unit = figure, unit
        return amount


def describe_settings(settings: Mapping[str, Any], reworded: Mapping[str, str] | None = None) -> Clauses:
    """Return settings, in order of time, as clauses that fit after "What if" or "if"; empty if there are none.

    `reworded` has clauses to use instead for some keys, such as those of `compared_with_defaults`.

    Examples
    --------
    >>> describe_settings({"state.USA.withdrawal_day": 180, "state.DEU.takes_part": 0})
    'Germany stays out and the United States withdraws on day 180'
    """
    dated = [key for key in settings if label_of(key).form in (WITHDRAWAL, SCHEDULED_DAY)]
    dated.sort(key=lambda key: _earliest_day(settings[key]))
    schedules = tuple(key.removesuffix("day") for key in dated if key.startswith(SCHEDULE))
    initial = {key: x for key, x in settings.items() if key not in dated and not key.startswith(schedules)}
    changing = {label_of(key.split(".", 2)[-1]).phrase for key in settings if key.startswith(schedules)}
    return Clauses.of(
        [
            *_initial_clauses(initial, changing, reworded or {}),
            *((reworded or {}).get(key) or _dated_clause(settings, key) for key in dated),
        ]
    )


def describe_setup(
    settings: Mapping[str, Any], scenario: str = "baseline", reworded: Mapping[str, str] | None = None
) -> Clauses:
    """Return a result's scenario and settings as clauses, without the horizon, which results state anyway.

    Examples
    --------
    >>> describe_setup({"scenario.days": 30, "incentive": "high"}, "minsk")
    "the scenario is “minsk” and Russia's incentive to attack is high"
    """
    name = without_folder(scenario).removesuffix(".toml")
    named = {} if scenario == "baseline" else {"scenario": f"“{name}”"}
    return describe_settings(
        named | {key: value for key, value in settings.items() if key not in (DAYS, TALKS_DAYS)}, reworded
    )


def setup_lines(settings: Mapping[str, Any], scenario: str = "baseline") -> list[str]:
    """Return a result's scenario and settings as the lines of "Given", without the horizon.

    >>> setup_lines({"scenario.days": 30, "troops": 60000}, "minsk")
    ['scenario: minsk', 'size of the Western land force: 60,000 troops']
    """
    lines = [] if scenario == "baseline" else [f"scenario: {without_folder(scenario).removesuffix('.toml')}"]
    keys = (key for key in settings if key not in (DAYS, TALKS_DAYS))
    return [*lines, *(f"{setting_label(key)}: {value_name(key, settings[key])}" for key in keys)]


def describe_study(study: Study, reworded: Mapping[str, str] | None = None) -> Clauses:
    """Return a study's scenario and settings as clauses."""
    return describe_setup(study.settings, study.scenario, reworded)


def compared_with_defaults(settings: Mapping[str, Any]) -> dict[str, str]:
    """Return a clause that refers to the usual value for each setting whose scale means little by itself.

    These clauses leave out the value, so an answer that uses them must include an `exact_value_note`.

    >>> compared_with_defaults({"reply.relief": 8, "reliability": 0.5})
    {'reply.relief': 'Ukraine values retaliation twice as much as usually assumed'}
    """
    return {key: clause for key, value in settings.items() if (clause := _relative_clause(key, value))}


def exact_value_note(key: str, values: Sequence[object]) -> str:
    """Return a sentence with the values that `compared_with_defaults` leaves out, and the usual one."""
    *others, last = [value_words(key, value) for value in values]
    figures = listed([*(words.removesuffix(f" {label_of(key).unit}") for words in others), last], "or")
    return (
        f"Here {setting_name(key)} is {figures}; the usual is {tick_words(key, _defaults()[with_code(key)])}."
    )


def place_words(key: str, value: object) -> str:
    """Return a value by its place on a scale that means little by itself; empty for other scales.

    >>> [place_words("response.war_fear", value) for value in (0, 1, 4, 4.1, 8)]
    ['zero', 'a quarter of the usual', 'the usual', '2.5% above the usual', 'twice the usual']
    """
    if ends := ends_of(value):
        places = [place_words(key, end) for end in ends]
        return f"between {listed(places)}" if all(places) else ""
    ratio = _ratio_to_usual(key, value)
    if ratio is None or not label_of(key).is_abstract:
        return ""
    usual = "the usual" if _defaults()[with_code(key)] > 0 else "the usual loss"
    if ratio in (0, 1):
        return usual if ratio else "zero"
    if abs(ratio - 1) <= NEARLY_EQUAL:
        return f"{positional(100 * abs(ratio - 1), 2)}% {'above' if ratio > 1 else 'below'} {usual}"
    multiple = multiple_words(ratio)
    return f"{multiple} {usual}" if ratio > 1 or multiple.endswith("half") else f"{multiple} of {usual}"


@cache
def _defaults() -> dict[str, Any]:
    specs = {**schema(), **talks_schema()}
    defaults: dict[str, Any] = {key: spec.value for key, spec in specs.items() if spec.value != spec.unset}
    return defaults | {f"state.{state.iso3}.strength": state.weight for state in tables.states()}


def _ratio_to_usual(key: str, value: object) -> float | None:
    """Return a value as a multiple of its default; None unless both are numbers of the same sign."""
    number, usual = as_kind(float, plain(value)), _defaults().get(with_code(key))
    if not isinstance(number, int | float) or not isinstance(usual, int | float):
        return None
    return number / usual if usual and number * usual >= 0 else None


def _relative_clause(key: str, value: object) -> str:
    """Return the clause that compares a value with its default in place of stating it; empty if there is none."""
    label, ratio = label_of(key), _ratio_to_usual(key, value)
    if ratio == 0 and "0" in label.comparisons:
        return label.comparisons["0"].format(**label.parts)
    if ratio and abs(ratio - 1) > NEARLY_EQUAL and ANY_VALUE in label.comparisons:
        return label.comparisons[ANY_VALUE].format(times=multiple_words(ratio), **label.parts)
    place = place_words(key, value)
    return f"{label.phrase} is {place}" if place else ""


def multiple_words(ratio: float) -> str:
    """Return a ratio as it stands before "as much": "twice", "40%", "about a third" or "about 1.7 times"."""
    for fraction, name in FRACTIONS.items():
        if math.isclose(ratio, fraction):
            return name
    rounded = float(f"{ratio:.2g}")
    for fraction, name in {**FRACTIONS, 1 / 2: "half"}.items():
        if math.isclose(ratio, fraction, rel_tol=0.1) and not math.isclose(ratio, rounded):
            return f"about {name}"
    figure = positional(rounded, 2)
    words = MULTIPLES.get(figure, f"{figure} times" if rounded > 1 else f"{positional(100 * rounded, 2)}%")
    return words if math.isclose(ratio, rounded) else f"about {words}"


def with_article(words: str) -> str:
    """Return a number or a unit with its indefinite article: "an 80%"."""
    return f"an {words}" if re.match(r"8|1[18](?!\d)|e|hour", words) else f"a {words}"


def without_folder(path: str) -> str:
    """Return the last part of a path from any operating system, which tells a reader nothing about its author."""
    return PureWindowsPath(path).name


def setting_name(key: str) -> str:
    """Return a setting as a sentence names it. A key that is not a setting, such as a user's own label, is kept.

    Examples
    --------
    >>> setting_name("troops"), setting_name("my_label")
    ('the size of the Western land force', 'my label')
    """
    return label_of(key).phrase


def setting_label(key: str) -> str:
    """Return the name of a setting for a heading, a row or a legend.

    >>> setting_label("troops")
    'size of the Western land force'
    """
    return label_of(key).text


def is_share(key: str) -> bool:
    """Return whether a setting is shown in per cent."""
    return label_of(key).is_percentage


def is_switch(key: str) -> bool:
    """Return whether a setting's values, such as "yes" or "kept", say nothing without its name."""
    label = label_of(key)
    return label.kind in SWITCHES or label.form == "framework.{tier}"


def axis_label(key: str) -> str:
    """Return the name of a setting for an axis, with its unit. A bare per cent sign is left to the ticks.

    >>> axis_label("arrival_hours")
    "partners' mean arrival time, hours"
    """
    label = label_of(key)
    return label.text if label.unit in ("", "%") else f"{label.text}, {label.unit}"


def tick_words(key: str, value: float, digits: int = USUAL_DIGITS) -> str:
    """Return a number as it is shown beside `axis_label`: in the display unit, of which only a "%" is written.

    >>> tick_words("reliability", 0.6), tick_words("arrival_hours", 1200.0)
    ('60%', '1,200')
    >>> tick_words("reliability", 0.99999), tick_words("reliability", 1 / 3)
    ('99.999%', '33.33%')
    """
    if digits >= USUAL_DIGITS and float(significant(value, TYPED_DIGITS)) == value:
        digits = max(digits, TYPED_DIGITS)
    elif is_share(key):
        digits = min(digits, 4)
    if is_share(key):
        return f"{positional(100 * value, digits)}%"
    return positional(value, digits) if label_of(key).form else significant(value, digits)


def value_words(key: str, value: object, digits: int = USUAL_DIGITS) -> str:
    """Return the value of a setting in words, or as a number with its unit, rounded as by `tick_words`.

    Examples
    --------
    >>> value_words("reliability", 0.6), value_words("verification.delay_hours", "6"), value_words("violator", "hardly")
    ('60%', '6 hours', 'low')
    """
    label, value = label_of(key), plain(value)
    if name := class_name(value):
        return name
    if rule_file(value):
        return without_folder(str(value))
    if label.form and (ends := ends_of(value)):
        low = tick_words(key, ends[0], digits) if label.unit else value_words(key, ends[0], digits)
        return f"between {low} and {value_words(key, ends[1], digits)}"
    stored = _stored(label, value)
    if stored in label.values or label.kind in SWITCHES or isinstance(value, bool):
        return label.values.get(stored, stored)
    if label.kind in LISTS:
        return _list_words(key, value)
    number = as_kind(float, value) if label.kind else value
    return (
        _amount(label, number, tick_words(key, number, digits))
        if isinstance(number, int | float)
        else str(value)
    )


def value_name(key: str, value: object) -> str:
    """Return `value_words`, but a period of several whole years in years.

    >>> value_name("entry.term_days", 7300), value_name("entry.term_days", 400)
    ('20 years', '400 days')
    """
    label = label_of(key)
    years = WHOLE_YEARS.get(_stored(label, plain(value))) if label.kind == "d" else None
    return Amount.of(str(years), "years") if years else value_words(key, value)


def whole_years(key: str, values: Sequence[float]) -> list[int]:
    """Return some periods in years, if a setting in days has only whole years; otherwise an empty list.

    >>> whole_years("entry.term_days", [365, 5479]), whole_years("entry.term_days", [400, 5479])
    ([1, 15], [])
    """
    years = [(WHOLE_YEARS | {"365": 1}).get(exact(value), 0) for value in values]
    return years if label_of(key).kind == "d" and all(years) else []


def is_after_period(key: str, value: object, days: float) -> bool:
    """Return whether a value is the day of a withdrawal or a scheduled change that a period of `days` never reaches."""
    return label_of(key).form in NEVER and _earliest_day(value) >= days


def value_meaning(key: str, value: object, days: float) -> str:
    """Return a clause in place of a value that would not tell what happens in a period of `days`; otherwise nothing.

    >>> value_meaning("state.TUR.takes_part", 0, 365), value_meaning("state.USA.withdrawal_day", 400, 365)
    ('Türkiye stays out', 'the United States stays')
    """
    label = label_of(key)
    if is_after_period(key, value, days):
        return NEVER[label.form].format(**label.parts)
    return _clause(key, value) if label.form == TAKES_PART else ""


def _stored(label: Label, value: object) -> str:
    """Return a value as the tables of a label spell it."""
    number = as_kind(float, value)
    if (label.kind in SWITCHES or isinstance(value, bool)) and as_kind(bool, number) in (0, 1):
        return "yes" if as_kind(bool, number) else "no"
    return exact(number) if isinstance(number, int | float) else str(value)


def _amount(label: Label, number: float, figure: str) -> str:
    if label.kind == "day":
        return f"day {figure}"
    if label.kind == "level" and float(number).is_integer():
        return level_words(int(number))
    if label.is_percentage:
        return figure + label.unit.removeprefix("%")
    return Amount.of(figure, label.singular_unit if figure == "1" else label.unit)


def _list_words(key: str, value: object) -> str:
    """Return a list of states, of measures, or of the issues or options of talks."""
    kind = label_of(key).kind
    items = (
        value
        if isinstance(value, list | tuple)
        else str(value).split({"issues": " ", "options": "|"}.get(kind, ","))
    )
    names = [name for item in items if (name := str(item).strip("[]\"' "))]
    if kind == "options":
        issue = key.removeprefix("table.")
        return listed([part_words("option", f"{issue}.{name}") or name for name in names], "or")
    if kind == "issues":
        return listed([part_words("issue", name) or name for name in names])
    if kind == "measures":
        return listed([part_words("measure", name) or name for name in names]) or "nothing"
    return (
        listed([GROUPS.get(name.lower()) or part_words("state", name) or name for name in names]) or "nobody"
    )


def _earliest_day(value: object) -> float:
    day = ends[0] if (ends := ends_of(value)) else as_kind(float, plain(value))
    return day if isinstance(day, int | float) else 0.0


def _initial_clauses(
    settings: Mapping[str, Any], changing: set[str], reworded: Mapping[str, str]
) -> Iterator[str]:
    """Yield a clause for each setting, but only one for all absent states. `changing` names what changes later."""
    absent = [
        key
        for key, value in settings.items()
        if label_of(key).form == TAKES_PART and value_words(key, value) == "no"
    ]
    for key, value in settings.items():
        if key in absent and len(absent) > 1:
            if key == absent[0]:
                yield f"{listed([label_of(each).parts['state'] for each in absent])} stay out"
        elif setting_name(key) in changing:
            yield f"{_clause(key, value)} at first"
        else:
            yield reworded.get(key) or _clause(key, value)


def _dated_clause(settings: Mapping[str, Any], day_key: str) -> str:
    """Return the clause for a withdrawal, or for all the changes of one schedule."""
    prefix = day_key.removesuffix("day")
    own = {key.removeprefix(prefix): value for key, value in settings.items() if key.startswith(prefix)}
    day, public = own.pop("day"), own.pop("public", 1)
    if not own:
        return _clause(day_key, day)
    hidden = " without notice" if value_words(f"{prefix}public", public) == "no" else ""
    changes = listed([_clause(key, value) for key, value in own.items()])
    return f"{changes} from {value_words(day_key, day)}{hidden}"


def _clause(key: str, value: object) -> str:
    """Return the clause for one setting."""
    label, words = label_of(key), value_name(key, value)
    stored = _stored(label, plain(value))
    fields = {
        "label": label.phrase,
        "value": words,
        "a": with_article(words.removeprefix("between ").replace(" and ", " to ")),
        "number": words.removesuffix(f" {label.unit}"),
        "percent": words.removesuffix(label.unit.removeprefix("%")),
        "times": MULTIPLES.get(stored, f"{words} times"),
        "when": words if ends_of(value) else f"on {words}",
    }
    template = label.clauses.get(stored, label.clauses.get(ANY_VALUE, "{label} is {value}"))
    return template.format(**fields, **label.parts)
