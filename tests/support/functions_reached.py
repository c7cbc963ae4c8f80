"""Which functions of the compiled source have run; seen with CEASEFIRE_PLAIN=1, where they are ordinary Python.

``python -m tests.support.functions_reached TESTS`` runs tests and ends with a line of JSON: the functions that did not run.
"""

from __future__ import annotations

import ast
import importlib
import json
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from operator import attrgetter
from types import CodeType
from typing import Any

from environment.sources import ROOT, loop_sources

MARKS = {"compiled", "decision", "rule", "whole"}
"""What a function is marked with that is compiled."""
TOOL = 4


def marked(tree: ast.Module) -> Iterator[str]:
    """The functions of a module that are compiled, methods by their class."""
    for part in tree.body:
        inside = [(f"{part.name}.", node) for node in part.body] if isinstance(part, ast.ClassDef) else []
        for prefix, node in [("", part), *inside]:
            if isinstance(node, ast.FunctionDef):
                marks = {getattr(getattr(mark, "func", mark), "id", "") for mark in node.decorator_list}
                if marks & MARKS:
                    yield prefix + node.name


def functions() -> dict[CodeType, str]:
    """Every compiled function by its code, with its qualified name."""
    found = {}
    for path in loop_sources():
        name = path.relative_to(ROOT).with_suffix("").as_posix().replace("/", ".")
        for place in marked(ast.parse(path.read_text(encoding="utf-8"))):
            function = attrgetter(place)(importlib.import_module(name))
            function = getattr(function, "compiled", function)
            found[getattr(function, "__wrapped__", function).__code__] = f"{name}.{place}"
    return found


@contextmanager
def listening(reached: set[str]) -> Iterator[None]:
    """Enter the names of functions that run; each is reported once, so that listening costs next to nothing."""
    monitoring, known = sys.monitoring, functions()

    def heard(code: CodeType, offset: int) -> Any:
        reached.add(known[code])
        return monitoring.DISABLE

    monitoring.use_tool_id(TOOL, "functions reached")
    monitoring.register_callback(TOOL, monitoring.events.PY_START, heard)
    monitoring.restart_events()
    for code in known:
        monitoring.set_local_events(TOOL, code, monitoring.events.PY_START)
    try:
        yield
    finally:
        for code in known:
            monitoring.set_local_events(TOOL, code, 0)
        monitoring.register_callback(TOOL, monitoring.events.PY_START, None)
        monitoring.free_tool_id(TOOL)


def main() -> None:
    """The command line."""
    import pytest

    reached: set[str] = set()
    with listening(reached):
        code = pytest.main(sys.argv[1:])
    print(json.dumps(sorted(set(functions().values()) - reached)))
    sys.exit(int(code))


if __name__ == "__main__":
    main()
