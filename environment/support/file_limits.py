"""The limits on the size and nesting of everything that users supply, and the checks that apply them.

Sizes are checked before anything is read, so a file beyond its limit is refused at once.
"""

from __future__ import annotations

import json
import stat
import zipfile
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from environment.errors import BadInput

MB = 1_000_000
REQUEST = MB // 4
"""Bytes of a request to the web app, which may hold the text of a framework."""
SETTINGS = MB
"""Bytes of a TOML file other than a study, such as a framework or a scenario."""
DOCUMENT = 50 * MB
"""Bytes of a study, a saved game, a prediction or a Python file."""
DATA = 2_000 * MB
"""Bytes of event data, of a solved policy, and of any file in a results folder."""
MOST_EXPANSION = 100
"""How many times its own size a compressed file may hold, if that is more than `DOCUMENT`."""
MOST_PACKINGS = 3  # a workbook is an archive itself
MOST_ROWS = 5_000_000  # about ten times ACLED's data on Ukraine since 2018
MOST_CELLS = 50_000_000  # of a sheet, which is held in memory with its empty cells
MOST_DEPTH = 50  # tables and lists inside one another; Python's parsers are recursive
MOST_VALUES = 2_000_000  # commas and lines of TOML; each takes a few microseconds to parse
MOST_LEVELS = 32  # parts of a dotted key; parsing time is quadratic in this
MOST_LENGTH = 1_000  # characters of a key or number; Python refuses to convert or print much longer numbers


class BeyondLimit(BadInput, OSError):
    """A file exceeds a limit. This is an `OSError` too, so code that copes with an unreadable file copes with it."""

    def __init__(self, field: str, received: Any, allowed: str, **context: Any) -> None:
        super().__init__(field, received, allowed, **context)
        self.strerror = f"{received}; allowed: {allowed}"


def limited(path: Path, most: int = DATA, where: str | None = None) -> Path:
    """Return the path of a regular file of at most `most` bytes; otherwise raise `BeyondLimit`, naming `where`."""
    status, where = path.stat(), where or str(path)
    if not stat.S_ISREG(status.st_mode):  # a pipe or device could be read for ever
        raise BeyondLimit("file", path.name, "a regular file, not a folder, pipe or device", where=where)
    check_size(status.st_size, most, where)
    return path


def check_size(size: int, most: int, where: str) -> None:
    """Raise `BeyondLimit` if a number of bytes exceeds a limit."""
    if size > most:
        raise BeyondLimit("size", f"more than {_megabytes(most)}", f"at most {_megabytes(most)}", where=where)


def check_unpacked(size: int, packed: int, where: str) -> None:
    """Raise `BeyondLimit` if a compressed file of `packed` bytes may not expand to `size` bytes."""
    most = min(DATA, max(DOCUMENT, MOST_EXPANSION * packed))
    if size > most:
        allowed = f"a file that is not compressed, or that expands to at most {_megabytes(most)}"
        raise BeyondLimit("file", "too much compressed data", allowed, where=where)


def check_archive(archive: zipfile.ZipFile, packed: int, where: str) -> None:
    """Raise `BeyondLimit` if the content of a zip file is too large for a file of `packed` bytes."""
    check_unpacked(sum(entry.file_size for entry in archive.infolist()), packed, where)


def check_rule_file(path: Path) -> None:
    """Raise `BeyondLimit` if a user's Python file or solved policy is too large. Its reader reports other faults."""
    if not path.exists():
        return
    if path.suffix.lower() == ".py":
        limited(path, DOCUMENT)
    elif zipfile.is_zipfile(limited(path)):
        with suppress(zipfile.BadZipFile), zipfile.ZipFile(path) as archive:
            check_archive(
                archive, DATA, str(path)
            )  # a policy's tables repeat a few values, so any ratio is fine


def parsed[T](parse: Callable[[], T], where: str) -> T:
    """Call a parser and return its value; raise `BeyondLimit` if tables and lists are nested too deeply in it."""
    try:
        value = parse()
        level: list[Any] = [[value]]
        for _ in range(MOST_DEPTH + 2):
            contents = (each.values() if isinstance(each, dict) else each for each in level)
            level = [item for items in contents for item in items if isinstance(item, dict | list)]
            if not level:
                return value
    except RecursionError:
        pass
    allowed = f"tables and lists of at most {MOST_DEPTH} levels"
    raise BeyondLimit("file", "too many levels of nesting", allowed, where=where)


def parse_json(content: str | bytes, where: str) -> Any:
    """Parse JSON; raise `ValueError` if it is invalid, and `BeyondLimit` if it is nested too deeply."""
    return parsed(lambda: json.loads(content), where)


def read_json(path: Path, most: int = DATA) -> Any:
    """Read a JSON file of at most `most` bytes, as `parse_json` does; raise `OSError` if it cannot be read."""
    return parse_json(limited(path, most).read_bytes(), str(path))


def _megabytes(size: int) -> str:
    return f"{round(size / MB, 2):,g} MB"
