"""Record which of the model's compiled functions are called. This needs CEASEFIRE_PLAIN=1.

``python -m tests.support.functions_reached TESTS`` runs tests, then prints the uncalled functions as a line of JSON.
"""

from __future__ import annotations

import ast
import importlib
import json
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from operator import attrgetter
from types import CodeType
from typing import Any

from environment.engine.sources import ROOT, loop_sources

MARKS = {"compiled", "decision", "rule", "entry_point"}
"""The decorators that mark a function as compiled."""
TOOL = 4


def marked(tree: ast.Module) -> Iterator[str]:
    """Yield the qualified names of a module's compiled functions and methods."""
    for part in tree.body:
        inside = [(f"{part.name}.", node) for node in part.body] if isinstance(part, ast.ClassDef) else []
        for prefix, node in [("", part), *inside]:
            if isinstance(node, ast.FunctionDef):
                marks = {getattr(getattr(mark, "func", mark), "id", "") for mark in node.decorator_list}
                if marks & MARKS:
                    yield prefix + node.name


@cache
def functions() -> dict[CodeType, str]:
    """Map the code object of every compiled function to its qualified name."""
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
    """Add the name of each compiled function to `reached` when it is first called."""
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
    import pytest

    reached: set[str] = set()
    with listening(reached):
        code = pytest.main(sys.argv[1:])
    print(json.dumps(sorted(set(functions().values()) - reached)))
    sys.exit(int(code))


if __name__ == "__main__":
    main()
