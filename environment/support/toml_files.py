"""Read TOML files safely, with helpful messages for common mistakes.

A byte-order mark selects the encoding, and all kinds of line ends are accepted. The limits are those of `file_limits`.
"""

import codecs
import os
import re
import tomllib
from pathlib import Path
from typing import Any, NamedTuple

from environment.errors import BadInput
from environment.support.file_limits import (
    MOST_LENGTH,
    MOST_LEVELS,
    MOST_VALUES,
    SETTINGS,
    BeyondLimit,
    limited,
    parsed,
)
from environment.support.toml_advice import TEXTS, advice_on, blanked, key_before
from environment.support.user_files import note_input

MARKS = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF32_LE, "utf-32-le"),  # before UTF-16, whose mark it begins with
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)
WORD = re.compile(rf"(?<![\w-])[\w-]{{{MOST_LENGTH + 1},}}+")
LEVELS = re.compile(rf"(?<![\w-])(?:[\w-]++[ \t]*+\.[ \t]*+){{{MOST_LEVELS}}}")
NUMBERS = re.compile(r"\[([\s\d,+-]*+)\]")
DECIMAL = re.compile(r"[+-]?\d+(?:,\d+|(?:,\d{3})+)?")


def is_toml(text: str | os.PathLike[str]) -> bool:
    """Return whether a file name ends in ``.toml``, ignoring case."""
    return os.fspath(text).lower().endswith(".toml")


def read_toml(path: Path, where: str | None = None, most: int = SETTINGS) -> dict[str, Any]:
    """Read a TOML file as `parse_toml` does. On failure, raise a `BadInput` that names `where` or the path."""
    return parse_toml(read_text(path, where, most), str(path) if where is None else where)


def read_text(path: Path, where: str | None = None, most: int = SETTINGS) -> str:
    """Read a text file; raise `BadInput` if it is unreadable, badly encoded or larger than `most` bytes."""
    where = str(path) if where is None else where
    note_input(path)
    try:
        content = limited(path, most, where).read_bytes()
    except BeyondLimit:
        raise
    except (OSError, ValueError) as fault:
        reason = getattr(fault, "strerror", None) or str(fault)
        raise BadInput("file", path.name, f"a file that can be read ({reason})", where=where) from None
    return _decoded(content, where)


def _decoded(content: bytes, where: str) -> str:
    mark, encoding = next((pair for pair in MARKS if content.startswith(pair[0])), (b"", "utf-8"))
    try:
        text = content[len(mark) :].decode(encoding)
    except UnicodeDecodeError as fault:
        before = content[len(mark) : len(mark) + fault.start].decode(encoding, errors="replace")
        line = len(before.splitlines() or [""]) + before.endswith(("\n", "\r"))
        allowed = "text in UTF-8 (in an editor: Save as, Encoding: UTF-8)"
        position = f"line {line}: byte 0x{content[len(mark) + fault.start]:02X}"
        raise BadInput("file", position, allowed, where=where) from None
    if "\0" in text:
        allowed = "text in UTF-8 (in an editor: Save as, Encoding: UTF-8)"
        raise BadInput("file", "null bytes, as in UTF-16 without a byte-order mark", allowed, where=where)
    return text


def parse_toml(text: str, where: str) -> dict[str, Any]:
    """Parse TOML text into nested dictionaries; raise `BadInput` if it is invalid or exceeds a size limit."""
    text = text.removeprefix("\ufeff").replace("\r\n", "\n").replace("\r", "\n")
    check_limits(text, where)
    try:
        return parsed(lambda: tomllib.loads(text), where)
    except tomllib.TOMLDecodeError as fault:
        raise _no_toml(text, str(fault), where) from None
    except ValueError as fault:
        raise BadInput("file", str(fault), "valid TOML", where=where) from None


class DecimalCommas(NamedTuple):
    """A list whose commas are most likely part of its numbers: ``[7,5, 24]``, which TOML reads as 7, 5 and 24."""

    key: str
    """The list's key without quotes; empty for a nested list."""
    written: str
    read: list[str]


def decimal_commas(text: str) -> list[DecimalCommas]:
    """Find TOML lists that seem to use decimal commas, because only some commas are followed by a space."""
    lists = []
    for match in NUMBERS.finditer(blanked(text)):
        items = re.split(r"\s*,\s+", match[1].strip().rstrip(","))
        if len(items) < 2 or not any("," in item for item in items) or not all(map(DECIMAL.fullmatch, items)):
            continue
        read = [number for item in items for number in item.split(",")]
        lists.append(DecimalCommas(key_before(text, match.start()), " ".join(match[0].split()), read))
    return lists


def check_limits(text: str, where: str) -> None:
    """Raise `BadInput` if TOML text has too many values, or keys or numbers that are too long, to parse quickly."""
    if text.count("\n") + text.count(",") > MOST_VALUES:
        raise BadInput("file", "too many values", f"at most {MOST_VALUES:,} lines and values", where=where)
    plain = TEXTS.sub("''", text)
    if match := WORD.search(plain):
        before = plain[plain.rfind("\n", 0, match.start()) + 1 : match.start()]
        key = before.partition("=")[0].strip() if "=" in before else "file"
        allowed = f"keys and numbers of at most {MOST_LENGTH:,} characters"
        raise BadInput(key, match[0], allowed, where=where)
    if levels := LEVELS.search(plain):
        raise BadInput("file", levels[0], f"keys of at most {MOST_LEVELS} levels", where=where)


def _no_toml(text: str, fault: str, where: str) -> BadInput:
    """Return the error for invalid TOML, with the offending line and its likely cause."""
    place = re.search(r"line (\d+), column (\d+)", fault)
    lines = text.split("\n")
    if place is None:
        last_line = next((line.strip() for line in reversed(lines) if line.strip()), "an empty file")
        return BadInput("file", last_line, f"valid TOML ({fault})", where=where)
    line = lines[int(place[1]) - 1]
    advice = advice_on(line, int(place[2]) - 1, fault)
    hint = f"; {advice}" if advice else ""
    return BadInput("file", line.strip(), f"valid TOML ({fault}){hint}", where=where)
