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
    """The unparsed text of a user's framework. Parsing it at every call would take longer than a run."""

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

        reproduction = Reproduction.of_new_runs(self._model_version())
        keywords = reproduction.settings(_for_reader(self.arguments, reproduction))
        words = [repr(_for_reader(value, reproduction)) for value in self.starred]
        words += [f"{key}={value!r}" for key, value in keywords.items() if key.isidentifier()]
        dotted_keywords = {key: value for key, value in keywords.items() if not key.isidentifier()}
        if dotted_keywords:
            words.append(f"**{dotted_keywords!r}")
        reproduction.command = f"import ceasefire; print(ceasefire.{self.function}({', '.join(words)}))"
        reproduction.is_python = True
        return reproduction

    def _model_version(self) -> int | None:
        scenario = self.arguments.get("scenario")
        scenario_settings: dict[str, Any] = {}
        if isinstance(scenario, _Scenario):
            _, scenario_settings, _ = read_patch(scenario.content)
        settings = plain_settings(self.arguments.get("settings"))
        return selected_version({**scenario_settings, **settings, **self.arguments})


def records_call[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Decorate a public function whose result has no results folder, so that the result remembers its `RecordedCall`.

    Place it below `plain_arguments`. Arguments named ``framework``, ``scenario`` and ``file`` may be the user's files.
    """
    parameters = inspect.signature(function).parameters.values()
    positional_names = [
        parameter.name for parameter in parameters if parameter.kind is parameter.POSITIONAL_OR_KEYWORD
    ]

    @functools.wraps(function)
    def recording(*args: Any, **kwargs: Any) -> R:
        args = tuple(map(_repeatable, args))
        kwargs = {key: _repeatable(value) for key, value in kwargs.items()}
        named_arguments = dict(zip(positional_names, args, strict=False)) | kwargs
        arguments = {
            key: _captured(key, value) for key, value in named_arguments.items() if key not in WITHOUT_EFFECT
        }
        extra_arguments = args[len(positional_names) :]
        starred = tuple(_captured("framework", value) for value in extra_arguments)
        call = RecordedCall(function.__name__, arguments, starred)
        result = function(*args, **kwargs)
        object.__setattr__(result, "_call", call)  # results may be frozen
        return result

    return recording


def _repeatable(value: Any) -> Any:
    """Return an argument unchanged, or the items of an iterator, which could otherwise be read only once."""
    return plain(value) if isinstance(value, Iterator) else value


def _captured(key: str, value: Any, folder: Path = Path()) -> Any:
    """Return a copy of an argument that does not depend on files, which may move or change before a memo is written.

    Frameworks are looked up in `folder` first.
    """
    if key == "frame":
        if isinstance(value, str | Path):
            return _Data(PureWindowsPath(value).name)  # splits at both kinds of slash
        return _Data(EVENTS_FILE)
    value = plain(value, key)
    if isinstance(value, Mapping):
        return {name: _captured(name, item, folder) for name, item in value.items()}
    if isinstance(value, list | tuple):
        return [_captured(key, item, folder) for item in value]
    if isinstance(value, str) and is_toml(value):
        with suppress(CeasefireError, OSError):  # the function itself reports a bad file
            return _contents(key, value, folder)
    return value


def _contents(key: str, source: str, folder: Path) -> object:
    """Return the contents of the TOML file `source` if the argument `key` takes a file, and otherwise its name."""
    if key == "framework":
        path = folder / source
        if not path.is_file():
            path = user_path(source)
        return _FrameworkFile(read_text(path, source))
    if key == "scenario":
        name, settings, _ = read_patch(source)
        return _Scenario(source, {"name": name, "set": settings})
    if key == "file":
        path = user_path(source)
        tables = _captured(key="", value=read_toml(path), folder=path.parent)
        return _Tables(path.stem, tables)
    return source


def _for_reader(value: Any, reproduction: Reproduction) -> Any:
    """Return a captured argument as the reader types it, and add the files and classes it needs to `reproduction`."""
    match value:
        case Framework():
            return reproduction.framework(value)
        case _FrameworkFile(text):
            return reproduction.framework(frameworks.from_text(text))
        case _Scenario(source, content):
            return reproduction.scenario(source, content)
        case _Tables(stem, tables):
            settings = reproduction.settings(_for_reader(tables, reproduction))
            return reproduction.add_file(stem, settings)
        case _Data(name):
            reproduction.agents.append(name)
            return name
        case type():
            reproduction.classes.append(value.__name__)
            reproduction.agents.append(f"the Python class {value.__name__}")
            return _Code(value.__name__)
        case date():
            return f"{value:%Y-%m-%d}"
        case float() if not math.isfinite(value):
            return _Code(f"float('{value}')")
        case Mapping():
            return {key: _for_reader(item, reproduction) for key, item in value.items()}
        case Iterable() if not isinstance(value, str):
            return [_for_reader(item, reproduction) for item in value]
    return value
