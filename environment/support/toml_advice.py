"""Name the usual causes of invalid TOML, where the parser says only what it expected."""

from __future__ import annotations

import re

from environment.errors import BACKSLASH
from environment.support.readings import SWITCHES

# Possessive patterns and closing quotes that may be missing: nothing here takes quadratic time.
TEXTS = re.compile(
    r'"""(?:[^"\\]|\\.|"(?!""))*+(?:""")?+' r"|'''(?:[^']|'(?!''))*+(?:''')?+"
    r'|"(?:[^"\\\n]|\\.)*+"?' r"|(?<!\w)'[^'\n]*+'?" r"|#[^\n]*+",
    re.DOTALL,
)  # fmt: skip
KEY = re.compile(r"""((?:[\w.-]|"[^"\n]*"|'[^'\n]*')++)\s*=\s*$""")
LONGEST_KEY = 200  # characters before a value that are searched for its key
CURLY = dict.fromkeys("“”„‟″«»", '"') | dict.fromkeys("‘’‚‛′", "'")
WITHIN_VALUE = re.compile(r"(?<=\d)[\s’](?=[\w%])|(?<=\w)’(?=\w)")
"""Matches a mark for thousands, the space before a unit, or an apostrophe."""
NUMBERS = "write numbers with a decimal point and no unit or mark for thousands, as in 0.41 or [7.5, 60000]"


def advice_on(line: str, column: int, fault: str) -> str:
    """Return advice on the parser's `fault` at a column of a line, counted from 0; empty if none is recognised."""
    if re.search("Unescaped|hex value", fault):
        return BACKSLASH.removeprefix("; ")
    if advice := _advice_on_characters(line.strip()):
        return advice
    word = re.split(r"[\s,#\]}]", line[column:], maxsplit=1)[0]
    if fault.startswith("Invalid value"):
        if word.lower() in SWITCHES:
            return "write true or false"
        if word[:1].isalpha():
            return "write text in quotes"
        return NUMBERS if re.search(r"\d", word) else ""
    follows_number = re.search(r"\d\s*$", line[:column][-LONGEST_KEY:])
    return NUMBERS if follows_number and fault.startswith(("Expected newline", "Unclosed")) else ""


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
