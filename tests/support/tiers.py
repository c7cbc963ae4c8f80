"""Keep a few cases of a parametrized test in its own tier, and run the others in a later one."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import pytest


def slow_except(cases: Iterable[Any], *kept: Any) -> list[Any]:
    """Return the cases for ``parametrize``, all marked slow except those that are kept."""
    return _marked(pytest.mark.slow, [*cases], kept)


def long_except(cases: Iterable[Any], *kept: Any) -> list[Any]:
    """Return the cases for ``parametrize``, all marked long except those that are kept."""
    return _marked(pytest.mark.long, [*cases], kept)


def _marked(mark: pytest.MarkDecorator, cases: list[Any], kept: tuple[Any, ...]) -> list[Any]:
    assert kept and all(case in cases for case in kept), f"the kept cases must exist: {kept}"
    return [
        pytest.param(*(case if type(case) is tuple else [case]), marks=() if case in kept else mark)
        for case in cases
    ]
