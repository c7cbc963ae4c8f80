"""Errors with messages for users, and the commands that install what is missing.

CeasefireError            exit code 1
|-- BadInput              exit code 2: a value, name, key or file that cannot be used
|-- FolderInUse           exit code 3: another writer holds the results folder
`-- RunFailed             exit code 1: one run could not be completed
"""

from __future__ import annotations

import difflib
import re
import sys
from collections.abc import Iterable, Sequence
from datetime import date, time
from functools import cache, partial
from importlib.metadata import requires
from importlib.util import find_spec
from typing import Any

from environment.platforms import python_command, shell_join, shell_quote
from packaging_support.names import PACKAGE, PREFIX

LONGEST_NAME = 200  # characters that are compared: comparing takes quadratic time
BACKSLASH = r"; write a path of Windows in single quotes: 'C:\Users\me\own.toml'"
ESCAPED_PATH = re.compile(r"[^=]*[\b\t\n\f\r][^=]*\.[A-Za-z]{2,7}(:\w+)?")
r"""A file name in which TOML has read a backslash as an escape, as in "plans\new.toml"."""
LONGEST_PATH = 1000  # characters that are matched against it


class CeasefireError(Exception):
    """Base of all errors that the project raises on purpose."""

    exit_code = 1


class BadInput(CeasefireError):
    """A value, name, key or file that cannot be used.

    Parameters
    ----------
    field
        Dotted name of what was given, e.g. ``tier_2.deadline_hours``.
    received
        The value received.
    allowed
        In words: what would have been accepted.
    where
        File or option that the value came from.
    nearest
        The closest valid name, if there is one.
    others
        Further faults of the same file.
    """

    exit_code = 2
    for_command: BadInput | None = None
    """The same error with flags in place of arguments, if a public function has reworded it."""

    def __init__(
        self,
        field: str,
        received: Any,
        allowed: str,
        *,
        where: str | None = None,
        nearest: str | None = None,
        others: Sequence[BadInput] = (),
    ) -> None:
        self.field, self.received, self.allowed = field, received, allowed
        self.where, self.nearest, self.others = where, nearest, tuple(others)
        more = f" (and {len(self.others)} more)" if self.others else ""
        super().__init__(self._line(more))

    def lines(self) -> list[str]:
        """This fault and all others of the same file, a line each."""
        return [fault._line() for fault in (self, *self.others)]

    def _line(self, more: str = "") -> str:
        head = f"{repr(self.where) if _is_escaped_path(self.where) else self.where}: " if self.where else ""
        tail = f"; did you mean {self.nearest!r}?" if self.nearest else ""
        if _is_escaped_path(self.received) or _is_escaped_path(self.where):
            tail = BACKSLASH
        return f"{head}{self.field}: got {_short(self.received)}; allowed: {self.allowed}{more}{tail}"

    def __reduce__(self) -> tuple[Any, ...]:
        """Keywords and all, so that it comes back whole from another process."""
        again = partial(type(self), where=self.where, nearest=self.nearest, others=self.others)
        return again, (self.field, self.received, self.allowed)


class ManyFaults(BadInput):
    """Every fault of a file, a line each, if the user requested all of them."""

    def __str__(self) -> str:
        """The number of faults, then each."""
        lines = self.lines()
        return lines[0] if len(lines) == 1 else "\n".join([f"{len(lines)} faults", *lines])

    @classmethod
    def of(cls, fault: BadInput) -> ManyFaults:
        """The same faults, all of which are to be shown."""
        again = partial(cls, where=fault.where, nearest=fault.nearest, others=fault.others)
        return again(fault.field, fault.received, fault.allowed)


class FolderInUse(CeasefireError):
    """Another process is writing to the results folder."""

    exit_code = 3


class RunFailed(CeasefireError):
    """One run could not be completed."""


@cache
def notice(text: str) -> None:
    """Say, once in a process, that something is done which may not be what was meant."""
    print(f"ceasefire: {text}", file=sys.stderr)


def nearest(name: str, names: Iterable[str]) -> str | None:
    """The valid name closest to `name`, or None if none is close."""
    matches = difflib.get_close_matches(str(name)[:LONGEST_NAME], list(names), n=1, cutoff=0.5)
    return matches[0] if matches else None


def _is_escaped_path(value: object) -> bool:
    return isinstance(value, str) and len(value) <= LONGEST_PATH and bool(ESCAPED_PATH.fullmatch(value))


def _short(value: Any, limit: int = 120) -> str:
    try:
        text = str(value) if isinstance(value, date | time) else repr(value)
    except ValueError:  # Python refuses to print integers of more than 4,300 digits
        text = "a number too long to print"
    return text if len(text) <= limit else text[: limit - 3] + "..."


# -- Commands that install optional parts, for error messages ----------------------------------
#
# The project is not on the public package index, where its name may be somebody else's: an installed package names
# the libraries that are missing, a checkout its own extra.


def how_to_install(extra: str, command: str = "") -> str:
    """The command that brings an extra where the user stands.

    Parameters
    ----------
    extra
        As in pyproject.toml.
    command
        What needs it, such as ``ceasefire app``; a checkout then runs it with the extra.
    """
    python, own = python_command(), shell_quote(sys.executable)
    if PREFIX:
        pip = f"{own} -m pip install" if find_spec("pip") else f"{python} -m uv pip install --python {own}"
        return f"{pip} {shell_join(libraries(extra))}"
    return (
        f"{python} -m uv run --extra {extra} {command}" if command else f"{python} -m uv sync --extra {extra}"
    )


def as_typed() -> str:
    """The command that is running, as the user typed it."""
    return shell_join(["ceasefire", *sys.argv[1:]])


def libraries(extra: str) -> list[str]:
    """Requirements of an extra of the installed package, for pip."""
    parts = [text.partition(";") for text in requires(PACKAGE) or []]
    return [
        name.strip()
        for name, _, marker in parts
        if marker.replace("'", '"').split() == ["extra", "==", f'"{extra}"']
    ]
