"""Select the assumptions on which an answer rests, from those that ``rests_on.toml`` declares."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from analysis.wording.notes import Note, Rank, basis
from environment.parameters import defaults
from environment.support.toml_files import read_toml

DECLARATIONS = Path(__file__).with_suffix(".toml")
WITHOUT_ENTRY = "without_entry"
"""The key of the file's list of settings that need no entry."""


class CaseSettings(NamedTuple):
    """The keys that the user has set or varied in one case, and the values of all its parameters."""

    keys: Collection[str]
    values: Mapping[str, Any]


class Assumption(NamedTuple):
    """An entry of ``rests_on.toml``, whose header describes the fields."""

    text: str
    settings: Sequence[str] = ()
    quantities: Sequence[str] = ()
    unless: Sequence[str] = ()
    on: Sequence[str] = ()
    off: Sequence[str] = ()
    remark: str = ""
    test: str = ""

    @property
    def note(self) -> Note:
        """The text as the brief form of a note, whose full form has the remark and the test."""
        advice = f"To test this assumption, set {self.test}." if self.test else ""
        return basis(self.text, " ".join(filter(None, [self.remark, advice])))

    def concerns(self, keys: Collection[str], quantities: Collection[str] = ()) -> bool:
        """Return whether some settings or quantities call for the assumption, and no setting replaces it."""
        is_called_for = _any_matches(keys, self.settings) or any(key in quantities for key in self.quantities)
        return is_called_for and not _any_matches(keys, self.unless)

    def is_true_of(self, cases: Sequence[Mapping[str, Any]]) -> bool:
        """Return whether runs with the parameter values of some `cases` have the rule that it describes."""

        def is_on(key: str) -> bool:
            return any(values[key] for values in cases)

        return all(map(is_on, self.on)) and not any(map(is_on, self.off))


def _any_matches(keys: Collection[str], patterns: Sequence[str]) -> bool:
    return any(fnmatchcase(key, pattern) for key in keys for pattern in patterns)


@cache
def declared() -> Mapping[str, Assumption]:
    """Return the assumptions by name, in the order in which answers list them."""
    entries = read_toml(DECLARATIONS)
    return {name: Assumption(**fields) for name, fields in entries.items() if name != WITHOUT_ENTRY}


def rests_on(keys: Collection[str] = (), quantities: Collection[str] = ()) -> list[Note]:
    """Return the assumptions behind the settings `keys` and some `quantities`, under the default rules.

    >>> [note.brief for note in rests_on(["reliability"])]
    ['Russia knows how likely the partners are to respond.']
    """
    entries = (entry for entry in declared().values() if entry.concerns(keys, quantities))
    return [entry.note for entry in entries if entry.is_true_of([defaults()])]


def cases_rest_on(cases: Sequence[CaseSettings]) -> list[Note]:
    """Return the assumptions behind the settings of some cases, under the rules that those cases have."""
    all_keys = {key for case in cases for key in case.keys}
    notes = []
    for entry in declared().values():
        concerned = [case.values for case in cases if entry.concerns(case.keys)]
        if entry.concerns(all_keys) and entry.is_true_of(concerned):
            notes.append(entry.note)
    return notes


def labelled(notes: Iterable[str]) -> list[str]:
    """Return notes for a text without an exhibit's labels, in which a bare assumption would pass for a fact."""
    return [_with_label(note) if note.rank == Rank.BASIS else note for note in map(Note.of, notes)]


def _with_label(note: Note) -> Note:
    return Note(f"Rests on: {note}", brief=f"Rests on: {note.brief}")
