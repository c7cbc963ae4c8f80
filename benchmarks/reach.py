"""A plugin of pytest that records which lines each test reaches, and its processor time.

    pytest -n 0 -p benchmarks.reach --reach FILE

`benchmarks.faults` reads the file, and runs for a planted fault only the tests that can notice it.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Generator
from pathlib import Path
from types import CodeType
from typing import Any

import pytest

FOLDERS = (
    "agents",
    "analysis",
    "ceasefire/solvers",
    "ceasefire/documents",
    "ceasefire/publishing",
    "experiments",
)
TOOL = sys.monitoring.COVERAGE_ID


def processor_seconds() -> float:
    """Return the processor time of this process and its finished children."""
    return sum(os.times()[:4])


class Recorder:
    """Writes a line of JSON for each test. What a shared fixture reaches counts for every test that uses it."""

    def __init__(self, root: Path, file: Path) -> None:
        self.root, self.file = root, file
        self.watched = tuple(f"{root / folder}{os.sep}" for folder in FOLDERS)
        self.lines: set[tuple[str, int]] = set()
        self.of_fixtures: dict[Any, set[tuple[str, int]]] = {}
        file.write_text("", encoding="utf-8")
        sys.monitoring.use_tool_id(TOOL, "reach")
        sys.monitoring.register_callback(TOOL, sys.monitoring.events.PY_START, self.started)
        sys.monitoring.register_callback(TOOL, sys.monitoring.events.LINE, self.reached)
        sys.monitoring.set_events(TOOL, sys.monitoring.events.PY_START)

    def started(self, code: CodeType, offset: int) -> object:
        if code.co_filename.startswith(self.watched):
            sys.monitoring.set_local_events(TOOL, code, sys.monitoring.events.LINE)
        return sys.monitoring.DISABLE

    def reached(self, code: CodeType, line: int) -> object:
        self.lines.add((code.co_filename, line))
        return sys.monitoring.DISABLE

    def pytest_unconfigure(self) -> None:
        sys.monitoring.set_events(TOOL, 0)

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any) -> Generator[None, Any, Any]:
        if fixturedef.scope == "function":
            return (yield)
        outer, self.lines = self.lines, set()
        sys.monitoring.restart_events()
        try:
            return (yield)
        finally:
            self.of_fixtures[fixturedef.argname] = self.lines
            self.lines = outer | self.lines

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Function) -> Generator[None, Any, Any]:
        self.lines, began, failed = set(), processor_seconds(), item.session.testsfailed
        sys.monitoring.restart_events()
        try:
            return (yield)
        finally:
            by_file: dict[str, list[int]] = {}
            for name, line in self.lines.union(
                *(self.of_fixtures.get(name, ()) for name in item.fixturenames)
            ):
                by_file.setdefault(name, []).append(line)
            lines = {Path(name).relative_to(self.root).as_posix(): found for name, found in by_file.items()}
            row = {"test": item.nodeid, "seconds": round(processor_seconds() - began, 2), "lines": lines}
            row["passed"] = item.session.testsfailed == failed
            with self.file.open("a", encoding="utf-8") as out:
                out.write(json.dumps(row) + "\n")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--reach", type=Path, required=True, help="the file that gets the lines of each test")


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(Recorder(config.rootpath, config.option.reach))
