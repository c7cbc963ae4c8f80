"""Record which rules each test calls.

``CEASEFIRE_PLAIN=1 python -m tests.support.rules_called TESTS`` runs the first case of each test, then prints one line
of JSON that maps each test to the ids of the rules that it called.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Generator

import pytest

from environment.engine.compiler.kernel import RULES
from tests.support.functions_reached import listening


def _without_parameters(item: pytest.Item) -> str:
    return item.nodeid.partition("[")[0]


class RuleRecorder:
    """A pytest plugin that records the rules called by the body of each test, excluding its fixtures."""

    def __init__(self) -> None:
        self.called: dict[str, list[str]] = {}

    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        first: dict[str, pytest.Item] = {}
        for item in items:
            first.setdefault(_without_parameters(item), item)
        items[:] = first.values()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_call(self, item: pytest.Item) -> Generator[None]:
        reached: set[str] = set()
        with listening(reached):
            yield
        self.called[_without_parameters(item)] = [
            rule for rule, names in RULES.items() if reached & set(names)
        ]


def main() -> None:
    recorder = RuleRecorder()
    code = pytest.main(["-q", "-n0", "-m", "", "-p", "no:cacheprovider", *sys.argv[1:]], [recorder])
    print(json.dumps(recorder.called))
    sys.exit(int(code))


if __name__ == "__main__":
    main()
