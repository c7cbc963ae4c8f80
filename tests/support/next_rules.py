"""Switch on the rules of model version 15, which are not yet the default."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from environment.parameters import RULES_OF_15, SWITCHES


@contextmanager
def rules_of_15() -> Iterator[None]:
    """Give the rules of model version 15 to each scenario that this process resolves within the block.

    A scenario keeps them afterwards. One that selects an earlier version does not get them.
    """
    with patch.dict(SWITCHES, {RULES_OF_15: 1}):
        yield
