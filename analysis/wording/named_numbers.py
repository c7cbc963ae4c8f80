"""Give each reported number a name, an interval and a source, so that it can be cited and traced.

Every number in a table has a dotted lower-case name, such as ``reliability.survival.0.41``. A registry is
written as ``numbers.json`` for scripts and as ``numbers.tex`` for LaTeX, with one macro per number. Digits are spelled
out in macro names, because LaTeX does not allow them.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from analysis.estimation.estimates import Estimate
from environment.errors import BadInput
from environment.support.file_limits import read_json
from environment.support.formatting import between, exact, fixed, typeset

JSON, TEX = "numbers.json", "numbers.tex"
"""Names of the files that list a document's numbers."""
NAME = re.compile(r"[a-z][a-z0-9_-]*(\.[a-z0-9_|+-]+)+")
"""Pattern of a number's name: study, quantity and design point, separated by dots."""
VERSUS = "vs"
"""The part of a difference's name that precedes the case from which it starts."""
PREFIX = "Cf"
"""Prefix of every generated LaTeX macro, which avoids clashes with existing macros."""
SCOPE = "\\CfPrefix"
"""LaTeX macro with which an author replaces `PREFIX`, in order to cite two reports of one study."""
PERCENT = "Percent"
"""Suffix of the macro that prints a share in per cent."""
ENDINGS = (f"{PERCENT}Interval", "Interval", PERCENT)
"""Suffixes of the additional macros that print a number's interval or percentage."""
DIGITS = ("Zero", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine")
SPELLED = {**{str(number): word for number, word in enumerate(DIGITS)}, "|": "Or", "+": "Plus"}
NUMERAL = re.compile(r"-?\d+(\.\d+)?(e[+-]?\d+)?")
JSON_FIELDS = (
    "name", "value", "low", "high", "digits", "unit", "what", "study", "seed", "runs", "source", "replay",
    "in_percent",
)  # fmt: skip
"""The fields of a number in ``numbers.json``, in order."""


@dataclass(frozen=True, eq=False, kw_only=True)
class NamedEstimate(Estimate):
    """An `Estimate` with the name, description and source under which a document cites it.

    Parameters
    ----------
    name
        Dotted, lower-case: ``reliability.survival.0.41``.
    value, low, high
        Rounded by `round_significant`; `low` and `high` are nan where there is no interval.
    digits
        Decimals that are printed.
    unit
        In words; empty for a share or a ratio.
    what
        A description that can be understood without the table.
    study, seed, runs
        Name of the study, its seed, and the replications that the number rests on.
    source
        File, row and column: the text of a `Selector`.
    replay
        Commands that replay its runs or simulate them again.
    in_percent
        Whether tables show this share in per cent.
    """

    name: str
    digits: int = 2
    unit: str = ""
    what: str = ""
    study: str = ""
    seed: int = 0
    source: str = ""
    replay: tuple[str, ...] = ()
    in_percent: bool = False

    @property
    def text(self) -> str:
        """The value as it is printed. A whole number, such as a seed, keeps every digit."""
        if isinstance(self.value, int) and not self.digits:
            return str(self.value)
        return fixed(self.value, self.digits)

    @property
    def interval(self) -> str:
        """The interval as it is printed, ``[low, high]``; empty where there is none."""
        return between(self.low, self.high, self.digits)

    @property
    def shown(self) -> NamedEstimate:
        """The number as tables show it: multiplied by 100 if it is a percentage."""
        if not self.in_percent:
            return self
        scaled = {key: round_significant(100 * getattr(self, key)) for key in ("value", "low", "high")}
        return NamedEstimate(
            scaled["value"], scaled["low"], scaled["high"], name=self.name, digits=max(0, self.digits - 2)
        )

    def as_json(self) -> dict[str, Any]:
        """Return the fields in `JSON_FIELDS`, with `text` and `interval`, as JSON values. NaN becomes null."""
        values = {key: finite(getattr(self, key)) for key in JSON_FIELDS}
        return values | {"replay": list(self.replay), "text": self.text, "interval": self.interval}


@dataclass(frozen=True)
class Selector:
    """The location of a number in a CSV file.

    Parameters
    ----------
    file
        Path inside the results folder.
    row
        (column, text) pairs that only this row has. Where the file has columns `parameter` and `value`, a key may
        also be a parameter that is varied.
    column
        Name of the column.
    """

    file: str
    row: tuple[tuple[str, str], ...]
    column: str

    def __str__(self) -> str:
        return f"{self.file}: {', '.join(f'{key}={value}' for key, value in self.row)}, column {self.column}"

    @classmethod
    def parse(cls, text: str) -> Selector:
        """Parse a selector from the form ``FILE: KEY=VALUE, ..., column NAME``.

        Raises
        ------
        BadInput
            If the text does not have that form.
        """
        parts = re.fullmatch(r"([^:]+): (.*), column ([^,]+)", text)
        if not parts:
            raise BadInput("source", text, "FILE: KEY=VALUE, ..., column NAME")
        pairs = (pair.partition("=") for pair in re.split(r", (?=[\w.-]+=)", parts[2]))
        return cls(parts[1], tuple((key, value) for key, _, value in pairs), parts[3])

    def find(self, rows: Iterable[Mapping[str, str]]) -> str:
        """Return the selected cell from the rows of a CSV file, as `csv.DictReader` gives them.

        Raises
        ------
        BadInput
            Unless exactly one row matches and the column exists.
        """
        selected = [row for row in rows if self._selects(row)]
        if len(selected) != 1:
            raise BadInput("source", str(self), f"one row; {len(selected)} rows match", where=self.file)
        if self.column not in selected[0]:
            raise BadInput("column", self.column, ", ".join(selected[0]), where=self.file)
        return selected[0][self.column]

    def _selects(self, row: Mapping[str, str]) -> bool:
        keys, values = (row.get(name, "").split(";") for name in ("parameter", "value"))
        if len(values) != len(keys):  # a value contains the separator, so only all of them together can match
            values = [dict(self.row).get(key, "") for key in keys]
            keys = keys if ";".join(values) == row.get("value") else []
        known = {**dict(zip(keys, values, strict=False)), **row}
        return all(known.get(key) == value for key, value in self.row)


def number(name: str, value: float, **fields: Any) -> NamedEstimate:
    """Create a `NamedEstimate` with rounded value and interval. Its study defaults to the first part of `name`."""
    ends = {end: round_significant(float(fields.get(end, math.nan))) for end in ("low", "high")}
    own = {"study": name.partition(".")[0], **fields, **ends}
    return NamedEstimate(round_significant(float(value)), name=name, **own)


def finite(value: Any) -> Any:
    """Return None for NaN and infinity, which JSON cannot represent, and any other value unchanged."""
    return None if isinstance(value, float) and not math.isfinite(value) else value


def round_significant(value: float) -> float:
    """Round a value to the digits that results files store, so that it is identical in every file."""
    return float(exact(value + 0.0))


def name_of(*parts: object) -> str:
    """Join parts into a dotted number name, replacing characters that are not allowed by hyphens.

    Raises
    ------
    BadInput
        If the result is not a valid name.
    """
    name = ".".join(map(part_of, parts))
    if not NAME.fullmatch(name):
        raise BadInput("name", name, "study.what.where in lower-case letters, digits, hyphens and dots")
    return name


def part_of(part: object) -> str:
    """Return one part of a number's name in lower case, with hyphens for characters that are not allowed."""
    text = str(part).lower()
    return text if NUMERAL.fullmatch(text) else re.sub(r"[^a-z0-9_.|+-]+", "-", text).strip("-.") or "-"


def macro(name: str) -> str:
    """Return the name of a number's LaTeX macro, such as ``CfReliabilityEffectAtZeroPointFourOne``.

    Parameters
    ----------
    name
        The number's dotted name. The part after the second dot is the design point, which follows ``At``.
    """
    study, what, *rest = name.split(".", 2)
    where = "At" + "And".join(_letters(part) for part in _places(rest[0])) if rest else ""
    return PREFIX + _letters(study) + _letters(what) + where.replace("AndVsAnd", "Vs")


def _places(text: str) -> list[str]:
    """Split a text at its dots, except at decimal points."""
    return re.split(r"\.(?!\d)|(?<!\d)\.", text)


def _letters(part: str) -> str:
    text = re.sub(r"(?<=\d)\.(?=\d)", " Point ", part)
    text = re.sub(r"^-(?=\d)|(?<=\de)-(?=\d)|(?<=-)-(?=\d)", " Minus ", text)
    text = "".join(f" {SPELLED[letter]} " if letter in SPELLED else letter for letter in text)
    return "".join(word[:1].upper() + word[1:] for word in re.findall("[A-Za-z]+", text))


def macros(names: Iterable[str]) -> dict[str, str]:
    """Return a unique LaTeX macro name for each number name, appending "Again" to resolve clashes."""
    by_name: dict[str, str] = {}
    taken: set[str] = set()
    for name in names:
        own = macro(name)
        while any(own + end in taken or own.removesuffix(end) in taken for end in ENDINGS):
            own += "Again"
        taken.add(own)
        by_name[name] = own
    return by_name


def registry(numbers: Iterable[NamedEstimate]) -> dict[str, NamedEstimate]:
    """Return a dictionary of numbers by name.

    Raises
    ------
    BadInput
        If two different numbers have one name.
    """
    by_name: dict[str, NamedEstimate] = {}
    for number in numbers:
        known = by_name.setdefault(number.name, number)
        if known is not number and known != number:
            raise BadInput("name", number.name, "a unique name for each number")
    return by_name


def numbers_json(numbers: Mapping[str, NamedEstimate]) -> str:
    """Return the contents of numbers.json, which maps each name to the number's fields and macro."""
    names = macros(numbers)
    entries = {name: number.as_json() | {"macro": names[name]} for name, number in numbers.items()}
    return json.dumps(entries, indent=1, ensure_ascii=False, allow_nan=False) + "\n"


def numbers_tex(numbers: Mapping[str, NamedEstimate], document: str = "report", scoped: bool = False) -> str:
    """Return the contents of numbers.tex, with a LaTeX macro for each number and for its interval.

    Parameters
    ----------
    document
        The command that writes the file, such as "report".
    scoped
        Whether an author can change the macros' prefix by defining `SCOPE`.
    """
    names = macros(numbers)
    lines = [
        f"% Each number of the {document} by its name; \\input this file. Made by `ceasefire {document}`."
    ]
    defined = [each for name, number in numbers.items() for each in _definitions(names[name], number)]
    plain = [f"\\newcommand{{\\{own}}}{{{text}}}{comment}" for own, text, comment in defined]
    if not scoped:
        return "\n".join([*lines, *plain]) + "\n"
    lines.append(f"% For a second report of the same study: {{\\def{SCOPE}{{Other}}\\input{{numbers.tex}}}}")
    prefixed = [
        f"\\expandafter\\gdef\\csname{SCOPE} {own.removeprefix(PREFIX)}\\endcsname{{{text}}}%"
        for own, text, _ in defined
    ]
    asked = f"\\ifdefined{SCOPE}"
    return "\n".join([*lines, f"{asked}\\else", *plain, f"\\fi{asked}", *prefixed, "\\fi"]) + "\n"


def _definitions(own: str, number: NamedEstimate) -> Iterator[tuple[str, str, str]]:
    """Yield the name, body and comment of each LaTeX macro of a number."""
    yield own, _tex(number.text), f"% {number.name}"
    texts = {"Interval": number.interval}
    if number.in_percent:
        texts |= {PERCENT: number.shown.text, f"{PERCENT}Interval": number.shown.interval}
    yield from ((own + end, _tex(text), "") for end, text in texts.items() if text)


def number_files(numbers: Mapping[str, NamedEstimate], scoped: bool = False) -> dict[str, bytes]:
    """Return the contents of ``numbers.json`` and ``numbers.tex`` by file name; see `numbers_tex`."""
    return {JSON: numbers_json(numbers).encode(), TEX: numbers_tex(numbers, "report", scoped).encode()}


def read_numbers(path: Path) -> dict[str, NamedEstimate]:
    """Read a numbers.json file and return its numbers by name.

    Raises
    ------
    BadInput
        If the file is unreadable or malformed.
    """
    defaults = {"in_percent": False}
    try:
        numbers = {}
        for name, entry in read_json(path).items():
            values = {key: (defaults | entry)[key] for key in JSON_FIELDS} | {
                "replay": tuple(entry["replay"])
            }
            values |= {key: math.nan for key in ("value", "low", "high") if entry[key] is None}
            numbers[name] = NamedEstimate(**values)
    except OSError as error:
        raise BadInput("numbers.json", str(path), f"a file that can be read ({error.strerror})") from None
    except (ValueError, KeyError, TypeError, AttributeError):
        raise BadInput("numbers.json", str(path), "a file that `ceasefire report` has written") from None
    return numbers


def _tex(text: str) -> str:
    """Replace hyphens in a formatted number by LaTeX minus signs."""
    return text.replace("-", r"\ensuremath{-}")


def printed(number: NamedEstimate) -> dict[str, str]:
    """Return all formatted versions of a number and its interval, plain and in per cent, for use in templates.

    Keys that start with ``less_`` have the sign reversed, for sentences such as "falls by 0.4". Keys that start with
    ``signed_`` show a plus before positive values.
    """
    texts, percent = {"what": number.what, "unit": number.unit}, max(0, number.digits - 2)
    forms = (("text", "interval", 1, number.digits), ("percent", "percent_interval", 100, percent))
    for prefix, sign in (("", 1), ("less_", -1)):
        for text, interval, scale, digits in forms:
            low, high = (sign * scale * end for end in (number.low, number.high)[::sign])
            known = math.isfinite(low) and math.isfinite(high)
            texts[prefix + text] = typeset(sign * scale * number.value, digits)
            texts[prefix + interval] = between(low, high, digits, style=typeset) if known else ""
    for text, _, scale, digits in forms:
        texts[f"signed_{text}"] = typeset(scale * number.value, digits, signed=True)
    for name, end in (("low", number.low), ("high", number.high)):
        texts[f"percent_{name}"] = typeset(100 * end, percent)
    return texts
