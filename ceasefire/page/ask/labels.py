"""Replace the keys in the library's descriptions and refusals with the labels that a visitor sees."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from textwrap import shorten

from analysis.wording.setting_words import setting_label, value_words
from environment.errors import BadInput
from experiments.settings.ranges import is_range
from experiments.settings.table import CLAUSE, setting

KEY = re.compile(r"\b(?P<name>[a-z]\w*[._]\w+(?:\.\w+)*)(?:=(?P<value>[\w.-]*\w))?")
STUDY_FIELD = re.compile(r"^(settings|parameters|points|target)\.")
COMMAND_ADVICE = re.compile(r" \(`ceasefire [^)]*\)")
FIELDS = {
    "setting": "setting to vary",
    "within": "values",
    "quantity": "what to measure",
    "at_least": "target",
    "at_most": "target",
    "matches": "framework to match",
}
"""The labels of the form's fields that are not settings."""
LONGEST_VALUE = 120


class Refusal(BadInput):
    """A `BadInput` whose message names a field of the form, and no file or option."""

    def __str__(self) -> str:
        name = STUDY_FIELD.sub("", self.field)
        key = _key_of(name)
        label = setting_label(key) if key else FIELDS.get(name, name)
        allowed = with_labels(COMMAND_ADVICE.sub("", self.allowed))
        if self.received is None:
            return f"Fill in “{label}”. Allowed: {allowed}."
        received = value_words(key, self.received) if key else with_labels(str(self.received))
        advice = f" Did you mean {with_labels(self.nearest)}?" if self.nearest else ""
        if key and is_range(key, self.received):
            advice += " To compare several values, use “Vary one setting”."
        return f"Correct “{label}”, which cannot be {shorten(received, LONGEST_VALUE)}. Allowed: {allowed}.{advice}"


@contextmanager
def refusing() -> Iterator[None]:
    """Turn a `BadInput` into a `Refusal`."""
    try:
        yield
    except BadInput as fault:
        raise Refusal(fault.field, fault.received, fault.allowed, nearest=fault.nearest) from fault


def with_labels(text: str) -> str:
    """Return a text with a label in place of each setting's key.

    >>> with_labels("you could set framework.tier_3.opens_hours=24")
    'you could set “earliest start of the third-tier response” to 24 hours'
    """

    def label(match: re.Match[str]) -> str:
        key = _key_of(match["name"])
        if not key:
            return match[0].replace("tier_", "tier ")
        if match["value"]:
            return f"“{setting_label(key)}” to {value_words(key, match['value'])}"
        return f"“{setting_label(key)}”"

    return KEY.sub(label, text)


def _key_of(name: str) -> str | None:
    """Return the key of a setting, which a framework's messages name without its prefix."""
    row = setting(name) or setting(CLAUSE + name)
    return row.key if row else None
