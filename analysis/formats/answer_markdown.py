"""Lay out an answer as paragraphs of Markdown, in which no text is read as markup."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from textwrap import indent

from analysis.answers.exhibit import METHOD, Exhibit, Part
from analysis.formats.tables import MARKS, markdown_table
from analysis.wording.notes import LocalAdvice, words_and_command

LIST_MARK = re.compile(r"^(\d*)((?<=\d)[.)]|(?<!\d)[-+])(?= |$)")
"""Matches what would begin a list at the start of a line."""


def answer_markdown(answers: Sequence[Exhibit], chart: str = "") -> list[str]:
    """Return an answer with its `chart` and its advice, then any further `answers`, and last the method of all."""
    first, *further = answers
    paragraphs = _boxed(first, "#")
    if chart:
        paragraphs.append(f"![The chart, {chart}]({chart})")
    paragraphs += _advice(first)
    for answer in further:
        paragraphs += [*_boxed(answer, "##"), *_advice(answer)]
    method = dict.fromkeys(line for answer in answers for line in answer.method)
    if method:
        paragraphs += [f"## {METHOD}", _bullets(method)]
    return paragraphs


def _advice(answer: Exhibit) -> list[str]:
    return [_paragraph(line) for line in answer.advice if not isinstance(line, LocalAdvice)]


def _boxed(answer: Exhibit, heading: str) -> list[str]:
    paragraphs = [f"{heading} {_escaped(answer.question)}"]
    for part in answer.above():
        paragraphs += _part(part)
    for heads, *rows in answer.tables:
        paragraphs.append(markdown_table(heads, rows, "l" * len(heads)).rstrip())
    for part in answer.below():
        paragraphs += _part(part)
    return paragraphs


def _part(part: Part) -> list[str]:
    if len(part.lines) == 1:
        return [f"**{part.label}:** {_paragraph(part.lines[0])}"]
    return [f"**{part.label}:**", _bullets(part.lines)]


def _bullets(lines: Iterable[str]) -> str:
    return "\n".join(f"- {_escaped(line)}" for line in lines)


def _paragraph(line: str) -> str:
    """Return a line with any command as a block of code, so that it can be copied from the file."""
    words, command = words_and_command(line)
    return f"{_escaped(words)}\n\n{indent(command, '    ')}" if command else _escaped(words)


def _escaped(text: str) -> str:
    line = MARKS.sub(r"\\\g<0>", " ".join(text.split()))
    return LIST_MARK.sub(r"\1\\\2", line)
