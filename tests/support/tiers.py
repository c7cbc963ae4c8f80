"""Keep a few cases of a parametrized test in `.ci/run`, and leave the others to `.ci/run long`."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import pytest


def long_except(cases: Iterable[Any], *kept: Any) -> list[Any]:
    """Return the cases for ``parametrize``, all marked long except those that are kept."""
    cases = list(cases)
    assert kept and all(case in cases for case in kept), f"the kept cases must exist: {kept}"
    return [
        pytest.param(
            *(case if type(case) is tuple else [case]), marks=() if case in kept else pytest.mark.long
        )
        for case in cases
    ]
