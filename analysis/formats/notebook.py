"""Lay out an answer as HTML for a notebook, which loads no style sheet of ours."""

from __future__ import annotations

from collections.abc import Sequence
from html import escape

from analysis.answers.exhibit import Exhibit, Part
from analysis.formats.terminal import story_text
from analysis.wording.notes import words_and_command

NO_FORMULAS = "tex2jax_ignore mathjax_ignore"
"""The classes that stop a notebook from reading the text between two dollar signs as a formula."""
BOX = "max-width:52em;padding:0.6em 1em;border:1px solid #999"
PART = "display:flex;flex-wrap:wrap;margin:0.4em 0"
LABEL = "flex:0 0 6em"
LINES = "flex:1 1 16em"


def notebook_html(answer: Exhibit) -> str:
    """Return an answer in a box, followed by its advice."""
    boxed = [
        f"<p><strong>{escape(answer.question)}</strong></p>",
        *map(_part, answer.above()),
        *(_table(heads, rows) for heads, *rows in answer.tables),
        *map(_part, answer.below()),
    ]
    if answer.story:
        boxed.append(f"<pre>{escape(story_text(answer.story))}</pre>")
    advice = "".join(f"<p>{_line(line)}</p>" for line in answer.advice)
    return f'<div class="{NO_FORMULAS}"><div style="{BOX}">{"".join(boxed)}</div>{advice}</div>'


def _part(part: Part) -> str:
    lines = "".join(f"<div>{_line(line)}</div>" for line in part.lines)
    return f'<div style="{PART}"><b style="{LABEL}">{escape(part.label)}</b><div style="{LINES}">{lines}</div></div>'


def _line(line: str) -> str:
    words, command = words_and_command(line)
    return f"{escape(words)} <code>{escape(command)}</code>" if command else escape(words)


def _table(heads: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    header = _row("th", [" ".join(head.split()) for head in heads])
    body = "".join(_row("td", row) for row in rows)
    table = f'<table style="margin:0.8em 0"><thead>{header}</thead><tbody>{body}</tbody></table>'
    return f'<div style="overflow-x:auto">{table}</div>'


def _row(tag: str, texts: Sequence[str]) -> str:
    cells = "".join(f'<{tag} style="text-align:left">{escape(text)}</{tag}>' for text in texts)
    return f"<tr>{cells}</tr>"
