"""Run drawn configurations as ordinary Python, and watch which functions run and which indices they use.

``CEASEFIRE_PLAIN=1 python -m tests.support.watched_runs N,N,... [indices]`` prints what it saw as one line of JSON.
"""

from __future__ import annotations

import ast
import builtins
import json
import sys
from typing import Any

import numpy as np

from environment.engine.compiler import plain
from tests.support import faults, functions_reached

from_the_end: set[str] = set()
"""Functions that used an index below zero."""


class Watching(plain._Divisions):
    """Passes every index through `watched_index`, as the model is loaded."""

    def visit_arguments(self, node: ast.arguments) -> ast.arguments:
        """Drop defaults, which may name constants. Only the code is replaced, so the function keeps its own."""
        node.defaults = []
        return node

    def visit_Subscript(self, node: ast.Subscript) -> ast.expr:
        self.generic_visit(node)
        self.found += 1
        places = node.slice.elts if isinstance(node.slice, ast.Tuple) else [node.slice]
        places = [place if is_harmless(place) else watch(place) for place in places]
        node.slice = ast.Tuple(places, ast.Load()) if isinstance(node.slice, ast.Tuple) else places[0]
        return ast.fix_missing_locations(node)


def is_harmless(place: ast.expr) -> bool:
    return isinstance(place, ast.Constant | ast.Slice)  # -1 is an operation, not a constant


def watch(place: ast.expr) -> ast.expr:
    return ast.Call(ast.Name("watched_index", ast.Load()), [place], [])


def watched_index(index: Any) -> Any:
    if type(index) is int and index >= 0:  # nearly always
        return index
    places = index if type(index) is tuple else [index]
    if any(not isinstance(each, slice | str) and each < 0 for each in places):
        from_the_end.add(sys._getframe(1).f_code.co_name)
    return index


def other_indices() -> dict[str, list[str]]:
    """Return the functions that used a negative index, before and after one is planted on purpose."""
    from agents.reasoning import ladder
    from agents.russia import Russia
    from environment.engine import questions
    from environment.model import CeasefireModel

    Russia.at_opportunity = lambda self, seen: 1 + int(5 * seen.u)
    questions.overrides_decisions.__code__ = (lambda party, shipped: True).__code__
    CeasefireModel(days=30).run()
    before = sorted(from_the_end)
    ladder.at_once(np.ones(1, ladder.PLAN)[0], -1)
    return {"from the end": before, "planted": sorted(from_the_end)}


def main() -> None:
    numbers, *indices = sys.argv[1:]
    if indices:
        plain._Divisions, builtins.watched_index = Watching, watched_index
    with functions_reached.listening(reached := set()):
        digests = [*faults.digests(map(int, numbers.split(","))).values()]
    unreached = sorted(set(functions_reached.functions().values()) - reached)
    print(json.dumps({"digests": digests, "unreached": unreached} | (other_indices() if indices else {})))


if __name__ == "__main__":
    main()
