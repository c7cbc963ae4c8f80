"""The exceptions that Ceasefire raises, and helpers for their messages.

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
from typing import Any

LONGEST_NAME = 200  # characters that are compared: comparing takes quadratic time
BACKSLASH = r"; write a Windows path in single quotes: 'C:\Users\me\own.toml'"
ESCAPED_PATH = re.compile(r"[^=]*[\b\t\n\f\r][^=]*\.[A-Za-z]{2,7}(:\w+)?")
r"""A file name in which TOML has read a backslash as an escape, as in "plans\new.toml"."""
LONGEST_PATH = 1000  # characters that are matched against it
CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069\ufffe\uffff]")
"""The codes that command a terminal or change the direction of the text that follows, and the `NOT_XML`."""
NOT_XML = re.compile(r"[\ufffe\uffff]")
"""The characters other than control codes that Word, Excel and SVG files cannot hold."""


class CeasefireError(Exception):
    """Base class of all errors that Ceasefire reports to its users.

    Attributes
    ----------
    exit_code : int
        The exit status of a command that fails with this error.

    Examples
    --------
    >>> import ceasefire
    >>> try:
    ...     ceasefire.Framework.load("no-such-framework")
    ... except ceasefire.CeasefireError as error:
    ...     print(type(error).__name__, error.exit_code)
    BadInput 2
    """

    exit_code = 1


class BadInput(CeasefireError):
    """Raised when a value, name, key or file is invalid.

    The arguments are available as attributes with the same names.

    Parameters
    ----------
    field : str
        Name of the invalid input, such as ``tier_2.deadline_hours``.
    received : object
        The value that was given.
    allowed : str
        A description of the valid values.
    where : str, optional
        The file or option that the value came from.
    nearest : str, optional
        The closest valid name or value, which the message suggests.
    others : sequence of BadInput, optional
        Further errors in the same file.

    Examples
    --------
    >>> from ceasefire import BadInput
    >>> print(BadInput("reliability", "41%", "a number from 0 to 1", nearest="0.41"))
    reliability: got '41%'; allowed: a number from 0 to 1; did you mean '0.41'?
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
        """Return the messages of this error and of all further errors in the same file.

        Returns
        -------
        list of str
            One line per error.

        Examples
        --------
        >>> from ceasefire import BadInput
        >>> BadInput("runs", 0, "1 or more", others=[BadInput("seed", -1, "0 or more")]).lines()
        ['runs: got 0; allowed: 1 or more', 'seed: got -1; allowed: 0 or more']
        """
        return [fault._line() for fault in (self, *self.others)]

    def _line(self, more: str = "") -> str:
        head = f"{repr(self.where) if _is_escaped_path(self.where) else self.where}: " if self.where else ""
        tail = f"; did you mean {self.nearest!r}?" if self.nearest else ""
        if _is_escaped_path(self.received) or _is_escaped_path(self.where):
            tail = BACKSLASH
        line = f"{head}{self.field}: got {_short(self.received)}; allowed: {self.allowed}{more}{tail}"
        return spell_out_controls(line)  # a field may be a key from somebody else's file

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle the keyword arguments too, so that the error can be passed between processes."""
        again = partial(type(self), where=self.where, nearest=self.nearest, others=self.others)
        return again, (self.field, self.received, self.allowed)


class ManyFaults(BadInput):
    """A `BadInput` whose message lists every error in a file, one per line."""

    def __str__(self) -> str:
        """Return the number of errors, followed by one line for each."""
        lines = self.lines()
        return lines[0] if len(lines) == 1 else "\n".join([f"{len(lines)} faults", *lines])

    @classmethod
    def of(cls, fault: BadInput) -> ManyFaults:
        """Convert a `BadInput` into an error that prints all of its messages."""
        again = partial(cls, where=fault.where, nearest=fault.nearest, others=fault.others)
        return again(fault.field, fault.received, fault.allowed)


class FolderInUse(CeasefireError):
    """Another process is writing to the results folder."""

    exit_code = 3


class RunFailed(CeasefireError):
    """One run could not be completed."""


@cache
def notice(text: str) -> None:
    """Print a warning on standard error, at most once per process for each text."""
    print(f"ceasefire: {text}", file=sys.stderr)


def nearest(name: str, names: Iterable[str]) -> str | None:
    """Return the valid name closest to `name`, or None if none is close."""
    matches = difflib.get_close_matches(str(name)[:LONGEST_NAME], list(names), n=1, cutoff=0.5)
    return matches[0] if matches else None


def _is_escaped_path(value: object) -> bool:
    return isinstance(value, str) and len(value) <= LONGEST_PATH and bool(ESCAPED_PATH.fullmatch(value))


def spell_out_controls(text: str) -> str:
    """Return a text with its control codes written as escapes, so that no terminal or document obeys them."""
    return CONTROL.sub(lambda code: code[0].encode("unicode_escape").decode(), text)


def _short(value: Any, limit: int = 120) -> str:
    try:
        text = str(value) if isinstance(value, date | time) else repr(value)
    except ValueError:  # Python refuses to print integers of more than 4,300 digits
        text = "a number too long to print"
    return text if len(text) <= limit else text[: limit - 3] + "..."
