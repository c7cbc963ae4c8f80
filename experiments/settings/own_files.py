"""Execute the files of a user's agents, so that they can import each other and the files beside them."""

from __future__ import annotations

import builtins
import importlib.util
import re
import sys
from collections.abc import Mapping, Sequence
from functools import lru_cache, partial
from itertools import islice
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any
from zlib import crc32

from environment.support.file_limits import DOCUMENT, limited
from environment.support.user_files import note_input


class Loader:
    """Executes each file of one run once. It leaves ``sys.path`` alone, so two folders may have files of one name.

    Parameters
    ----------
    named
        The files that the run's settings name, each with its text if that came with a task.
    """

    def __init__(self, named: Mapping[Path, bytes | None]) -> None:
        self._named = {path.resolve(): text for path, text in named.items()}
        self._modules: dict[Path, ModuleType] = {}

    def module(self, path: Path) -> ModuleType:
        """Execute a file, unless this loader has done so, and return its module."""
        file = path.resolve()
        if file in self._modules:
            return self._modules[file]
        name = f"party_{path.stem}_{crc32(str(file).encode()):08x}"
        spec = importlib.util.spec_from_file_location(name, path)
        assert spec  # a .py file always has one
        module = self._modules[file] = importlib.util.module_from_spec(spec)
        vars(module)["__builtins__"] = vars(builtins) | {"__import__": partial(self._import, file.parent)}
        sys.modules[name] = module  # where pickle and dataclasses look for it
        count = len(sys.modules)
        source = self._named.get(file) or limited(path, DOCUMENT).read_bytes()
        exec(_compiled(source, str(spec.origin)), vars(module))
        for imported in imported_since(count).values():
            note_input(Path(imported))
        return module

    def _import(
        self,
        folder: Path,
        name: str,
        globals: Any = None,
        locals: Any = None,
        fromlist: Sequence[str] = (),
        level: int = 0,
    ) -> ModuleType:
        """Import as Python does, but take another file of the run, or one that Python cannot find, from this loader."""
        try:
            module = __import__(name, globals, locals, fromlist, level)
        except ModuleNotFoundError as error:
            beside = folder / f"{name}.py"
            if error.name != name or not (beside in self._named or beside.is_file()):
                raise
        else:
            if len(self._named) > 1 and (file := _source_of(module)) in self._named:
                return self.module(file)
            return module
        note_input(beside)
        return self.module(beside)


def is_executed(name: str) -> bool:
    """Return whether a module's name is one that a `Loader` gives."""
    return re.fullmatch(r"party_.*_[0-9a-f]{8}", name) is not None


def imported_since(count: int) -> dict[str, str]:
    """Return the files of the modules that were imported after the first `count` modules, by name."""
    latest = list(islice(reversed(sys.modules.items()), max(0, len(sys.modules) - count)))
    return {
        name: file for name, module in latest if (file := getattr(module, "__dict__", {}).get("__file__"))
    }


@lru_cache(maxsize=64)
def _source_of(module: ModuleType) -> Path:
    return Path(getattr(module, "__file__", None) or "").resolve()


@lru_cache(maxsize=8)
def _compiled(source: bytes, file: str) -> CodeType:
    """Compile a user's file. Python's own cache misses an edit that keeps the file's size and second."""
    return compile(source, file, "exec", dont_inherit=True)
