"""Say how to correct invalid TOML. A corrected value is offered only if its field accepts it."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Sequence
from typing import NamedTuple

from environment.support.readings import SWITCHES, TO, UNKNOWN, Domain, readings

type Domains = Callable[[str], Domain | None]
"""Returns the domain of a dotted key in one kind of file; None if it does not know the key."""

# Possessive patterns and closing quotes that may be missing: nothing here takes quadratic time.
TEXTS = re.compile(
    r'"""(?:[^"\\]|\\.|"(?!""))*+(?:""")?+' r"|'''(?:[^']|'(?!''))*+(?:''')?+"
    r'|"(?:[^"\\\n]|\\.)*+"?' r"|(?<!\w)'[^'\n]*+'?" r"|#[^\n]*+",
    re.DOTALL,
)  # fmt: skip
KEY = re.compile(r"""((?:[\w.-]|"[^"\n]*"|'[^'\n]*')++)\s*=\s*$""")
LONGEST_KEY = 200  # characters before a value that are searched for its key
LONGEST_VALUE = 2_000
HEADER = re.compile(r"^[ \t]*+\[{1,2}+([^\[\]\n,]++)\]", re.MULTILINE)
LIST = re.compile(r"\s*+\[[^\[\]]*+\]")
INLINE_VALUE = re.compile(r"[^\n#}]*?(?=[\n#}]|$|,[^,=}\n]*+=)")
LINE_VALUE = re.compile(r"[^\n#]*+")
SEPARATORS = (re.compile(r";"), re.compile(r",\s"), re.compile(r",(?!\d{3}(?!\d))"), re.compile(r","))
"""What may separate the items of a list, in the order in which they are tried."""
TEXT_KEYS = ("name", "title", "question", "summary", "source", "reason", "label")
"""The keys that take a text in every kind of file."""
CURLY = dict.fromkeys("“”„‟″«»", '"') | dict.fromkeys("‘’‚‛′", "'")
WITHIN_VALUE = re.compile(r"(?<=\d)[\s’](?=[\w%])|(?<=\w)’(?=\w)")
"""Matches a mark for thousands, the space before a unit, or an apostrophe."""


class Correction(NamedTuple):
    """One way to write a value: its items in TOML, and whether they form a list."""

    items: Sequence[str]
    is_list: bool

    def advice(self, written: str) -> str:
        """Return the words that tell a user to write this in place of `written`."""
        text = f"[{', '.join(self.items)}]" if self.is_list else self.items[0]
        if text in SWITCHES:
            return f"write {text}"
        if '"' in text:
            return f"write text in quotes: {text}"
        if "%" in written:
            return f"write a share as a number: {text}"
        if "." in text and "." not in written:
            return f"write a decimal point: {text}"
        return f"write {text}"


def no_domains(key: str) -> None:
    """Stand for the `Domains` of a file whose keys are not known."""


def advice_on(text: str, line_number: int, column: int, domains: Domains) -> str:
    """Return advice on the mistake at a position in TOML text, counted from 1; empty if none is recognised."""
    lines = text.split("\n")
    if advice := _advice_on_characters(lines[line_number - 1].strip()):
        return advice
    position = sum(len(line) + 1 for line in lines[: line_number - 1]) + column - 1
    key, written = _assignment_at(text, position)
    found = corrections(written, _domain(key, domains)) if written else []
    return ", or ".join(correction.advice(written) for correction in found)


def corrections(written: str, domain: Domain) -> list[Correction]:
    """Return the valid ways to write a value or a list. There are two if a comma may mark thousands or decimals."""
    has_brackets = written.startswith("[") and written.endswith("]")
    if not (has_brackets or domain.is_list):
        return [Correction([form], is_list=False) for form in _forms(written, domain)]
    content = written[1:-1] if has_brackets else written
    forms = _forms_of_items(content.strip().rstrip(",;"), domain, SEPARATORS)
    with_thousands = tuple(each[0] for each in forms)
    with_decimals = tuple(each[-1] for each in forms)
    return [
        Correction(items, is_list=True) for items in dict.fromkeys((with_thousands, with_decimals)) if items
    ]


def blanked(text: str) -> str:
    """Return TOML text with spaces in place of its strings and comments."""
    return TEXTS.sub(lambda found: re.sub(r"[^\n]", " ", found[0]), text)


def key_before(text: str, position: int) -> str:
    """Return the key, without quotes, of the value that starts at a position; empty if there is none."""
    before = text[max(0, position - LONGEST_KEY) : position]
    key = KEY.search(before.rpartition("\n")[2])
    return re.sub("[\"']", "", key[1]) if key else ""


def _advice_on_characters(line: str) -> str:
    if line.startswith("```"):
        return "leave out the ``` around copied text"
    plain = WITHIN_VALUE.sub("", TEXTS.sub("''", line))
    odd = next((c for c in plain if c in CURLY or (c.isspace() and c not in " \t")), None)
    if odd in CURLY:
        return f"write the straight quote {CURLY[odd]} instead of {odd}"
    if odd is not None:
        return f"write a plain space instead of U+{ord(odd):04X}"
    return ""


def _assignment_at(text: str, position: int) -> tuple[str, str]:
    """Return the dotted key and the written value that reach a position; both are empty if no value does."""
    plain = blanked(text[: position + LONGEST_VALUE])
    start = plain.rfind("=", 0, position) + 1
    line_start = plain.rfind("\n", 0, start) + 1
    is_inline = "{" in plain[line_start:start]
    if not start or position - start > LONGEST_VALUE:
        return "", ""
    rest = TEXTS.sub(_without_comment, text[start : start + LONGEST_VALUE])
    value = LIST.match(rest) or (INLINE_VALUE if is_inline else LINE_VALUE).match(rest)
    if value is None or start + value.end() < position or value.end() == LONGEST_VALUE:
        return "", ""
    headers = [header.span(1) for header in HEADER.finditer(plain, 0, line_start)]
    parts = [re.sub(r"[\"'\s]", "", text[first:last]) for first, last in headers[-1:]]
    if is_inline:
        parts.append(key_before(text, plain.find("=", line_start) + 1))
    parts.append(key_before(text, start))
    return ".".join(parts), value[0].strip()


def _without_comment(found: re.Match[str]) -> str:
    return " " * len(found[0]) if found[0].startswith("#") else found[0]


def _domain(key: str, domains: Domains) -> Domain:
    is_text = key.rpartition(".")[2] in TEXT_KEYS
    return domains(key) or (Domain(str) if is_text else UNKNOWN)


def _forms_of_items(content: str, domain: Domain, separators: Sequence[re.Pattern[str]]) -> list[list[str]]:
    """Return the valid forms of each item of a list; nothing unless every item has one."""
    if not separators:
        return []
    separator, *others = separators
    items = []
    for piece in map(str.strip, separator.split(content)):
        if re.match(r"0\d", piece):  # the end of a number that was split at its comma
            return []
        is_unsplit = any(each.search(piece) for each in others)
        forms = _forms(piece, domain, may_be_text=not is_unsplit)
        found = [forms] if forms else _forms_of_items(piece, domain, others)
        if not found:
            return []
        items += found
    return items


def _forms(written: str, domain: Domain, may_be_text: bool = True) -> list[str]:
    """Return the valid ways to write a single value in TOML."""
    if written.lower() in SWITCHES and domain.kind in (bool, object):
        return [json.dumps(SWITCHES[written.lower()])]
    if numbers := readings(written, domain):
        return [json.dumps(number) if TO in number else number for number in numbers]
    is_text = domain.kind is str or (domain.kind is object and written[:1].isalpha())
    if may_be_text and is_text and re.fullmatch(r'[^"\n=]+', written) and domain.accepts(written):
        return [json.dumps(written, ensure_ascii=False)]
    return []
