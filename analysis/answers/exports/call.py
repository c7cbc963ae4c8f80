"""Record the call that made a result, so that its memo can tell a reader how to repeat it."""

from __future__ import annotations

import functools
import inspect
import math
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from pathlib import Path, PureWindowsPath
from typing import TYPE_CHECKING, Any, NamedTuple

from environment.errors import CeasefireError
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework
from environment.support.plain_values import plain, plain_settings
from environment.support.toml_files import is_toml, read_text, read_toml
from environment.support.user_files import user_path
from experiments.settings.scenario import read_patch
from experiments.versioning.earlier_versions import selected_version

if TYPE_CHECKING:
    from analysis.answers.reproduction import Reproduction

WITHOUT_EFFECT = frozenset({"workers", "mapped", "progress", "figures", "callback", "out"})
"""The arguments that do not affect a result."""
EVENTS_FILE = "events.csv"
"""What a memo calls event data that were given as a data frame."""


class _FrameworkFile(NamedTuple):
    """The text of a user's framework. Parsing it at every call would take longer than a run."""

    text: str


class _Scenario(NamedTuple):
    """A user's scenario file, as it was when the call was made."""

    source: str
    content: Mapping[str, Any]


class _Tables(NamedTuple):
    """Another TOML file of the user's, such as one of predictions."""

    stem: str
    tables: Mapping[str, Any]


class _Data(NamedTuple):
    """Event data, which a memo names but cannot hold."""

    name: str


class _Code(str):
    """Text that appears in a call without quotation marks."""

    def __repr__(self) -> str:
        return str(self)


@dataclass(frozen=True)
class RecordedCall:
    """The name of a public function and its arguments, in which the user's files are replaced by their contents."""

    function: str
    arguments: Mapping[str, Any]
    starred: tuple[Any, ...] = ()
    """The frameworks of a function that takes any number of them, as `ceasefire.compare` does."""

    def reproduction(self) -> Reproduction:
        """Return the call as Python code for a reader, with the files that it needs."""
        from analysis.answers.reproduction import Reproduction

        again = Reproduction.of_new_runs(self._model_version())
        shared = again.settings(_shared(self.arguments, again))
        words = [*map(repr, _shared([*self.starred], again))]
        words += [f"{key}={value!r}" for key, value in shared.items() if key.isidentifier()]
        if dotted := {key: value for key, value in shared.items() if not key.isidentifier()}:
            words.append(f"**{dotted!r}")
        again.command = f"import ceasefire; print(ceasefire.{self.function}({', '.join(words)}))"
        again.is_python = True
        return again

    def _model_version(self) -> int | None:
        scenario = self.arguments.get("scenario")
        patch = read_patch(scenario.content)[1] if isinstance(scenario, _Scenario) else {}
        return selected_version({**patch, **plain_settings(self.arguments.get("settings")), **self.arguments})


def records_call[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Decorate a public function whose result has no results folder, so that the result remembers its `RecordedCall`.

    Place it below `plain_arguments`. Arguments named ``framework``, ``scenario`` and ``file`` may be the user's files.
    """
    parameters = inspect.signature(function).parameters.values()
    positional = [each.name for each in parameters if each.kind is each.POSITIONAL_OR_KEYWORD]

    @functools.wraps(function)
    def recording(*args: Any, **kwargs: Any) -> R:
        args = tuple(map(_repeatable, args))
        kwargs = {key: _repeatable(value) for key, value in kwargs.items()}
        given = dict(zip(positional, args, strict=False)) | kwargs
        arguments = {key: _captured(key, value) for key, value in given.items() if key not in WITHOUT_EFFECT}
        starred = tuple(_captured("framework", value) for value in args[len(positional) :])
        call = RecordedCall(function.__name__, arguments, starred)
        result = function(*args, **kwargs)
        object.__setattr__(result, "_call", call)  # results may be frozen
        return result

    return recording


def _repeatable(value: Any) -> Any:
    """Return an argument that can be read twice."""
    return plain(value) if isinstance(value, Iterator) else value


def _captured(key: str, value: Any, folder: Path = Path()) -> Any:
    """Return a copy of an argument that does not depend on files, which may move or change before a memo is written.

    Frameworks are looked up in `folder` first.
    """
    if key == "frame":
        return _Data(PureWindowsPath(value).name if isinstance(value, str | Path) else EVENTS_FILE)
    value = plain(value, key)
    if isinstance(value, Mapping):
        return {name: _captured(name, each, folder) for name, each in value.items()}
    if isinstance(value, list | tuple):
        return [_captured(key, each, folder) for each in value]
    if isinstance(value, str) and is_toml(value):
        with suppress(CeasefireError, OSError):  # the function itself reports a bad file
            return _contents(key, value, folder)
    return value


def _contents(key: str, source: str, folder: Path) -> object:
    if key == "framework":
        path = folder / source if (folder / source).is_file() else user_path(source)
        return _FrameworkFile(read_text(path, source))
    if key == "scenario":
        name, settings, _ = read_patch(source)
        return _Scenario(source, {"name": name, "set": settings})
    if key == "file":
        path = user_path(source)
        return _Tables(path.stem, _captured("", read_toml(path), path.parent))
    return source


def _shared(value: Any, again: Reproduction) -> Any:
    """Return a captured argument as the reader types it, and add what the reader needs for it to `again`."""
    from experiments.designs.toml_text import toml_lines  # a call that writes no memo need not load studies

    match value:
        case Framework():
            return again.framework(value)
        case _FrameworkFile(text):
            return again.framework(frameworks.from_text(text))
        case _Scenario(source, content):
            return again.scenario(source, content)
        case _Tables(stem, tables):
            return again.add_file(stem, toml_lines(again.settings(_shared(tables, again))))
        case _Data(name):
            again.agents.append(name)
            return name
        case type():
            again.classes.append(value.__name__)
            again.agents.append(f"the Python class {value.__name__}")
            return _Code(value.__name__)
        case date():
            return f"{value:%Y-%m-%d}"
        case float() if not math.isfinite(value):
            return _Code(f"float('{value}')")
        case Mapping():
            return {key: _shared(each, again) for key, each in value.items()}
        case Iterable() if not isinstance(value, str):
            return [_shared(each, again) for each in value]
    return value
