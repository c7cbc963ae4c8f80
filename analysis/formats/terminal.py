"""Lay out an exhibit as plain text that fits the terminal."""

from __future__ import annotations

import textwrap
from collections.abc import Iterable, Sequence

from analysis.answers.exhibit import METHOD, Exhibit, Part
from analysis.wording.notes import words_and_command
from environment.support.formatting import aligned, filled
from environment.support.platforms import printable, text_width

LABEL_WIDTH = 10


def exhibit_text(exhibit: Exhibit, everything: bool = False) -> str:
    """Return an exhibit, followed by its story and advice and, with `everything`, its method."""
    blocks = [
        filled(exhibit.question),
        _parts_text(exhibit.above()),
        *(aligned(heads, rows, limit=text_width()) for heads, *rows in exhibit.tables),
        _parts_text(exhibit.below()),
        story_text(exhibit.story),
        "\n".join(map(_line_text, exhibit.advice)),
    ]
    if everything and exhibit.method:
        items = (filled(line, first="- ", rest="  ") for line in exhibit.method)
        blocks.append("\n".join([f"{METHOD}:", *items]))
    return "\n\n".join(block for block in blocks if block)


def _parts_text(parts: Iterable[Part]) -> str:
    """Return the lines of some parts, with the label of each part in a column of its own."""
    indent = " " * LABEL_WIDTH
    return "\n".join(
        _line_text(line, indent if position else label.ljust(LABEL_WIDTH), indent)
        for label, lines in parts
        for position, line in enumerate(lines)
    )


def _line_text(line: str, opening: str = "", indent: str = "") -> str:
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
