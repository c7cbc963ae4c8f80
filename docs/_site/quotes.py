"""Quote functions of the source in a page, between a pair of comments that name the file and the function."""

from __future__ import annotations

import ast
import re
import textwrap
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
QUOTING_PAGE = ROOT / "docs" / "explanation" / "one-breach.md"
END = "<!-- end of quote -->"
QUOTE = re.compile(rf"(?P<start><!-- quote: (?P<file>\S+) (?P<name>\S+) -->).*?{END}", re.DOTALL)


def with_quotes(text: str) -> str:
    """Return a page with the current source of each function that it quotes."""
    return QUOTE.sub(_quote, text)


def _quote(marker: re.Match[str]) -> str:
    code = f"```py\n# {marker['file']}\n{source_of(marker['file'], marker['name'])}\n```"
    return "\n\n".join([marker["start"], code, END])


def source_of(file: str, name: str) -> str:
    """Return the source of a function, or of a method given as ``Class.method``, without importing its file."""
    source = (ROOT / file).read_text("utf-8")
    node: ast.AST = ast.parse(source)
    for part in name.split("."):
        definitions = {getattr(child, "name", None): child for child in ast.iter_child_nodes(node)}
        node = definitions[part]
    return textwrap.dedent(ast.get_source_segment(source, node, padded=True) or "")
