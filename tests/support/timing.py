"""A pytest plugin that reports the seconds spent in each test file."""

from __future__ import annotations

from collections import Counter

import pytest


class SecondsPerFile:
    """Add up set-up, call and teardown times by file, and print them after the test run."""

    def __init__(self) -> None:
        self.seconds: Counter[str] = Counter()

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self.seconds[report.nodeid.partition("::")[0]] += report.duration

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        terminalreporter.section(f"seconds per test file ({self.seconds.total():.0f} in total)")
        for name, seconds in self.seconds.most_common():
            terminalreporter.line(f"{seconds:7.1f}  {name}")
