"""Count the work that the project's Python code does, which unlike its time does not depend on the machine."""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from types import CodeType

from environment.engine.sources import ROOT

PACKAGES = tuple(
    str(ROOT / name) for name in ("agents", "analysis", "ceasefire", "environment", "experiments")
)
TOOL = 4
"""An id of `sys.monitoring` that debuggers, coverage and profilers leave free."""


@contextmanager
def counted_steps() -> Iterator[Counter[str]]:
    """Count the calls and the turns of loops in each of the project's functions, in all threads of this process.

    The counter is filled when the block ends. Loops within libraries are not counted.
    """
    monitoring = sys.monitoring
    events = (monitoring.events.PY_START, monitoring.events.JUMP)
    by_code: Counter[CodeType] = Counter()
    steps: Counter[str] = Counter()

    def count(code: CodeType, *_: int) -> object:
        if not code.co_filename.startswith(PACKAGES):
            return monitoring.DISABLE
        by_code[code] += 1
        return None

    monitoring.use_tool_id(TOOL, "steps")
    for event in events:
        monitoring.register_callback(TOOL, event, count)
    monitoring.set_events(TOOL, sum(events))
    try:
        yield steps
    finally:
        monitoring.set_events(TOOL, 0)
        monitoring.free_tool_id(TOOL)
    for code, number in by_code.items():
        steps[f"{Path(code.co_filename).relative_to(ROOT).as_posix()}:{code.co_qualname}"] += number
