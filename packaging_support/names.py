"""How the modules of this project are named in a checkout and in an installed package.

A checkout has the folders ``environment``, ``agents`` ... at its top, and modules import each other as
``environment.log``. A wheel has one top-level name, since another package may be called ``agents``: its build
puts the folders inside ``ceasefire`` and writes these imports as ``ceasefire.environment.log``. Both names work
in both places and give the same module. So do the names of earlier releases (``former_names.toml``).
"""

from __future__ import annotations

import re
import sys
import tomllib
from collections.abc import Callable, Sequence
from functools import cache
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any

PACKAGE = "ceasefire"
VERSION = "0.3.0"
FOLDERS = (
    "packaging_support",
    "environment",
    "agents",
    "experiments",
    "analysis",
    "api",
    "game",
    "commands",
    "page",
    "compat",
)
PREFIX = __name__.removesuffix("packaging_support.names")
"""What stands before the name of a folder here: nothing in a checkout, ``ceasefire.`` in an installed package."""

_OURS = "|".join(FOLDERS)
_IMPORT = re.compile(rf"^([ \t]*from )((?:{_OURS})(?:\.\w+)* import )".encode(), re.MULTILINE)
_INSTALLED = re.compile(rf"^([ \t]*from ){PACKAGE}\.((?:{_OURS})(?:\.\w+)* import )".encode(), re.MULTILINE)


def as_installed(source: bytes) -> bytes:
    """The text of a module as a wheel has it."""
    return _IMPORT.sub(rf"\1{PACKAGE}.\2".encode(), source)


def as_in_checkout(source: bytes) -> bytes:
    """The text of a module as the checkout has it, so that digests of sources agree."""
    return _INSTALLED.sub(rb"\1\2", source)


def checkout_name(module: str) -> str:
    """The name of a module in the checkout, which is what results folders record."""
    return module.removeprefix(PREFIX)


def load_module(name: str) -> ModuleType:
    """Import a module of ours by its name in the checkout, or any other module by its own name."""
    return import_module(
        PREFIX + name if name.partition(".")[0] in FOLDERS and _exists(PREFIX + name) else name
    )


def _exists(name: str) -> bool:
    """Whether there is a module of that name; imports its parents."""
    try:
        return find_spec(name) is not None
    except ModuleNotFoundError:  # of a parent
        return False


class OtherNames(MetaPathFinder, Loader):
    """Finds our modules under the name that they have in the other place.

    It is asked last, so a package that somebody else calls ``agents`` keeps its name and its modules;
    ``from agents.russia import Russia`` still finds ours beside it.
    """

    def find_spec(
        self, fullname: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """The module of that name here, if there is one."""
        here = _name_here(fullname)
        if not here or not _exists(here):
            return None
        spec = find_spec(here)
        return ModuleSpec(fullname, self, is_package=bool(spec and spec.submodule_search_locations))

    def exec_module(self, module: ModuleType) -> None:
        """Put the module itself in place of a copy. A package stays an empty one, so its modules are found here too."""
        here = _name_here(module.__name__)
        if here and not hasattr(module, "__path__"):
            sys.modules[module.__name__] = import_module(here)
        elif here == PREFIX + "game":  # the one package with public names of its own
            vars(module)["__getattr__"] = lambda name: getattr(import_module(here), name)


def _name_here(fullname: str) -> str | None:
    """What a module with a name of the other place is called here."""
    name = fullname if PREFIX else fullname.removeprefix(f"{PACKAGE}.")
    if name.partition(".")[0] not in FOLDERS or (not PREFIX and name == fullname):
        return None
    return PREFIX + name


# -- names of earlier releases ---------------------------------------------------------------------


@cache
def former_places() -> dict[str, list[str]]:
    """By former module, or ``module:name``: where it stands now."""
    table = tomllib.loads(Path(__file__).with_name("former_names.toml").read_text("utf-8"))
    return {old: [new] if isinstance(new, str) else new for old, new in table.items()}


def former_names(module: str) -> Callable[[str], Any]:
    """The ``__getattr__`` of a module, which finds the names that it had in earlier releases."""
    old = checkout_name(module)

    def find(name: str) -> Any:
        places = (
            []
            if name.startswith("__")
            else former_places().get(f"{old}:{name}") or former_places().get(old, [])
        )
        for place in places:
            home, _, called = place.partition(":")
            if hasattr(found := load_module(home), called or name):
                return getattr(found, called or name)
        raise AttributeError(f"module {module!r} has no attribute {name!r}")

    return find


class FormerNames(MetaPathFinder, Loader):
    """Finds the modules and packages of earlier releases. It is asked after the files, so it costs nothing else."""

    def find_spec(
        self, fullname: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """A module that once had this name, or a package that held one."""
        old = checkout_name(fullname)
        if not fullname.startswith(PREFIX) or "." not in old or old.partition(".")[0] not in FOLDERS:
            return None
        holds = any(name.startswith(f"{old}.") for name in former_places())
        return ModuleSpec(fullname, self, is_package=holds) if holds or old in former_places() else None

    def exec_module(self, module: ModuleType) -> None:
        """Put today's module in its place; where no single one has all its names, let it look them up."""
        old = checkout_name(module.__name__)
        places = former_places().get(old, [])
        renamed = any(name.startswith(f"{old}:") for name in former_places())
        if len(places) == 1 and not renamed and not hasattr(module, "__path__"):
            sys.modules[module.__name__] = load_module(places[0])
        else:
            vars(module)["__getattr__"] = former_names(module.__name__)

    def get_code(self, fullname: str) -> CodeType:
        """What ``python -m`` runs under a former name: today's module."""
        today = PREFIX + former_places()[checkout_name(fullname)][0]
        return compile(f"import runpy; runpy.run_module({today!r}, run_name='__main__')", fullname, "exec")


def install(finder: type[MetaPathFinder] = OtherNames) -> None:
    """Make other names work in this process."""
    if not any(type(known).__name__ == finder.__name__ for known in sys.meta_path):
        sys.meta_path.append(finder())
