"""Look up the label, the display unit and the wording of any setting in ``labels.toml``."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

from environment import parameters
from environment.data import tables
from environment.frameworks import framework as frameworks
from environment.frameworks.triggers import TRIGGER_TYPES
from environment.support.formatting import who

ANY_VALUE = "*"
"""Stands for all the values that have no clause of their own."""


@dataclass(frozen=True)
class Label:
    """How a setting is shown to readers."""

    phrase: str
    """The name in a sentence, with its article: "the size of Ukraine's army"."""
    kind: str = ""
    """The kind of value, named as the schema names units: "h", "probability", "yes/no". Empty if it is unknown."""
    values: Mapping[str, str] = field(default_factory=dict)
    """The words for some stored values."""
    clauses: Mapping[str, str] = field(default_factory=dict)
    """Templates of whole clauses, by stored value."""
    parts: Mapping[str, str] = field(default_factory=dict)
    """The words for the variable parts of the key, such as its state or tier."""
    form: str = ""
    """The entry of ``labels.toml`` that the key matches. Empty for a name that a user gave to a factor."""
    comparisons: Mapping[str, str] = field(default_factory=dict)
    """Templates of clauses that compare a value with the default."""
    display: Mapping[str, Any] = field(default_factory=dict)
    """How its kind of value is shown."""

    @property
    def text(self) -> str:
        """The name in a heading, a legend or a form: "size of Ukraine's army"."""
        return self.phrase.removeprefix("the ") if self.form else self.phrase

    @property
    def unit(self) -> str:
        """The display unit, such as "hours" or "%". Empty for choices, counts and pure numbers."""
        return str(self.display.get("name", ""))

    @property
    def singular_unit(self) -> str:
        """The display unit after the number 1."""
        return str(self.display.get("one", self.unit))

    @property
    def is_percentage(self) -> bool:
        """Whether the stored value is multiplied by 100 for display."""
        return self.unit.startswith("%")

    @property
    def is_abstract(self) -> bool:
        """Whether the scale is the model's own, so that a value means little without another beside it."""
        return bool(self.display.get("abstract"))


@lru_cache(maxsize=4096)
def label_of(key: str) -> Label:
    """Return how a setting is shown. Any other name, such as that of a user's own factor, is its own label.

    >>> label = label_of("framework.tier_2.deadline_hours")
    >>> label.text, label.unit
    ('deadline of the second-tier response', 'hours')
    >>> label_of("russia.patience").phrase, label_of("force_size").phrase
    ("Russia's patience", 'force size')
    """
    wording = _wording()
    key = wording["same"].get(key, key)
    for form in [key] if key in wording["labels"] else _templates():
        if (parts := _parts(form, key)) is not None:
            kind = wording["shown_as"].get(form) or _schema_unit(key)
            return Label(
                phrase=wording["labels"][form].format(**parts),
                kind=kind,
                values=wording["values"].get(form, {}),
                clauses=_clauses("clauses", form),
                comparisons=_clauses("comparisons", key, form),
                parts=parts,
                form=form,
                display=wording["units"].get(kind, {}),
            )
    return Label(key if "." in key else key.replace("_", " "))


def part_words(part: str, name: str) -> str | None:
    """Return the words for a state, a measure or another variable part of a key; None if there is no such thing.

    >>> part_words("state", "NLD"), part_words("level", "expanded_attack")
    ('the Netherlands', 'a major attack')
    """
    if part == "state":
        code = tables.state_code(name)
        return next((who(state.name) for state in tables.states() if state.iso3 == code), None)
    if part == "name":
        return None if "." in name else name.replace("_", " ")
    words: str | None = _wording()["parts"][part].get(name)
    if words is None and part == "owner" and f"rules.{name}" in parameters.schema():
        return f"the {name.replace('_', ' ')}'s"
    return words


def level_words(level: int) -> str:
    """Return the name of a level of violation, from "none" for 0 to "a major attack" for 5."""
    names = dict(enumerate(["none", *_wording()["parts"]["level"].values()]))
    return str(names.get(level, level))


def _entry(table: str, *names: str) -> Any:
    """Return a table's entry for the first of some names that has one; otherwise an empty text."""
    entries = _wording()[table]
    return next((entries[name] for name in names if name in entries), "")


def _clauses(table: str, *names: str) -> dict[str, str]:
    entry = _entry(table, *names) or {}
    return {ANY_VALUE: entry} if isinstance(entry, str) else dict(entry)


@cache
def _wording() -> dict[str, Any]:
    wording = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    triggers = {name: trigger.setting for name, trigger in TRIGGER_TYPES.items()}
    wording["clauses"]["framework.{tier}.trigger"] = triggers
    return wording


@cache
def _templates() -> list[str]:
    return [form for form in _wording()["labels"] if "{" in form]


@cache
def _pattern(form: str) -> re.Pattern[str]:
    return re.compile(re.sub(r"\{(\w+)\}", r"(?P<\1>.+)", form.replace(".", r"\.")))


def _parts(form: str, key: str) -> dict[str, str] | None:
    """Return the words for the variable parts of a key, or None if the key does not have this form."""
    if not (match := _pattern(form).fullmatch(key)):
        return None
    names = match.groupdict()
    parts = {part: words for part, name in names.items() if (words := part_words(part, name))}
    if len(parts) < len(names):
        return None
    for part, name in names.items():
        parts |= {synonym: table[name] for synonym, table in _wording()["synonyms"].get(part, {}).items()}
    return parts


def _schema_unit(key: str) -> str:
    """Return the unit of a clause, or of a parameter of the cease-fire or the talks; empty for any other key."""
    if key.startswith("framework."):
        return frameworks.settable()[key.removeprefix("framework.")].unit
    if key in parameters.schema():
        return parameters.schema()[key].unit
    if "." not in key:
        return ""
    from environment.talks.parameters import schema as talks_schema

    return talks_schema()[key].unit if key in talks_schema() else ""
