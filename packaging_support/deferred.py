"""Postpone the import of slow libraries that other modules import but may never use.

`importlib.util.LazyLoader` is no substitute: Mesa's loggers ask every module for its file, which would load it.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module
from types import ModuleType
from typing import Any


class _Placeholder(ModuleType):
    """An empty module that imports the real one when an attribute is needed, and forwards to it from then on."""

    def __getattr__(self, name: str) -> Any:
        if name == "__file__":
            raise AttributeError(name)
        self.withdraw()
        return getattr(import_module(self.__name__), name)

    def withdraw(self) -> None:
        """Let later imports find the real module."""
        if sys.modules.get(self.__name__) is self:
            del sys.modules[self.__name__]


@contextmanager
def deferred(*names: str) -> Iterator[None]:
    """Make imports of some modules within the block return placeholders, which load them at their first use.

    Imports after the block are not affected. No other thread may be importing meanwhile.
    """
    placeholders = {name: _Placeholder(name) for name in names if name not in sys.modules}
    sys.modules.update(placeholders)
    try:
        yield
    finally:
        for placeholder in placeholders.values():
            placeholder.withdraw()
