"""Only environment/support/formatting.py defines how a number is written."""

from __future__ import annotations

import ast
import re

import pytest

from environment.engine.sources import ROOT
from packaging_support.names import FOLDERS, folder_path

ROUNDS = re.compile(r"\.(\d+|\{.*\})[efg%]?")
"""Matches a format specification that sets a precision."""
FILE_FORMATS = {
    "analysis/evidence/event_columns.py:cell_text",
    "ceasefire/page/article/answers.py:fingerprint",
}
"""Functions whose text is parsed or hashed, and never shown."""


def formatters(source):
    """Return the names of the functions that round a number into a text without words.

    A sentence or a piece of markup may still contain a format specification; the search does not look at those.
    """
    return [
        function.name
        for function in ast.walk(ast.parse(source))
        if isinstance(function, ast.FunctionDef)
        and ast.unparse(function.returns or ast.Constant(None)) == "str"
        and is_formatter(function)
    ]


def is_formatter(function):
    nodes = [
        node
        for statement in function.body[bool(ast.get_docstring(function)) :]
        for node in ast.walk(statement)
    ]
    specs = [node.format_spec for node in nodes if isinstance(node, ast.FormattedValue) and node.format_spec]
    texts = (
        part
        for node in nodes
        if isinstance(node, ast.JoinedStr) and node not in specs
        for part in node.values
    )
    has_words = any(isinstance(text, ast.Constant) and re.search("[A-Za-z]{2}", text.value) for text in texts)
    return not has_words and any(ROUNDS.search(ast.unparse(spec)) for spec in specs)


@pytest.mark.parametrize(
    ("body", "is_found"),
    [
        ('f"{100 * share:.0f}%"', True),
        ('"-" if share is None else f"{share:.{digits}%} [{low:.2g}]"', True),
        ('f"{share:.0%} of cease-fires last"', False),
        ('format_percent(share) + f"{runs:>8}"', False),
    ],
)
def test_the_search_finds_formatters_and_leaves_sentences(body, is_found):
    assert formatters(f"def text(share) -> str:\n    return {body}") == ["text"] * is_found


@pytest.mark.quick_cases(3)
@pytest.mark.parametrize("folder", FOLDERS)
def test_no_other_module_defines_a_number_formatter(folder):
    sources = {
        path.relative_to(ROOT).as_posix(): path.read_text("utf-8")
        for path in folder_path(folder).rglob("*.py")
    }
    found = {
        f"{name}:{function}"
        for name, source in sources.items()
        if name != "environment/support/formatting.py" and re.search(r":[^\s{}]*\.[\d{]", source)
        for function in formatters(source)
    }
    assert sources
    assert found <= FILE_FORMATS, "use the functions of environment/support/formatting.py"
