"""Wrap labelled lines and stories to the width of the terminal."""

from __future__ import annotations

import textwrap
from collections.abc import Iterable, Sequence

from analysis.wording.notes import words_and_command
from environment.support.formatting import filled
from environment.support.platforms import printable, text_width

LABEL_WIDTH = 10


def labelled_text(parts: Iterable[tuple[str, Sequence[str]]]) -> str:
    """Return the lines of some parts, with the label of each part in a column of its own."""
    indent = " " * LABEL_WIDTH
    return "\n".join(
        line_text(line, indent if position else label.ljust(LABEL_WIDTH), indent)
        for label, lines in parts
        for position, line in enumerate(lines)
    )


def line_text(line: str, opening: str = "", indent: str = "") -> str:
    """Return a line that fits the terminal, apart from any command, which a line break would spoil."""
    words, command = words_and_command(line)
    text = filled(words, first=opening, rest=indent)
    return f"{text}\n{indent}  {printable(command)}" if command else text


def wrapped(line: str, width: int | None = None) -> list[str]:
    """Wrap a long line with a hanging indent, and return the resulting lines."""
    width = width or text_width()
    if len(line) <= width:
        return [line]
    leading_spaces = len(line) - len(line.lstrip())
    hanging_indent = " " * (leading_spaces + 2)
    return textwrap.wrap(line, width, subsequent_indent=hanging_indent)


def story_text(lines: Sequence[str]) -> str:
    """Return the lines of a story as a text that fits the terminal."""
    return "\n".join(piece for line in lines for piece in wrapped(line))
