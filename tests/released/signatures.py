"""Record how the functions, classes and methods of a release can be called, and find calls that no longer work.

Run this in a checkout of the release, with all extras installed, after `inventory.py`:

    python tests/released/signatures.py tests/released/VERSION

It writes signatures.txt into that folder, with lines such as ``api.single run (framework=..., *, seed=...)``.
"""

from __future__ import annotations

import importlib
import inspect
import json
import re
import sys
from collections.abc import Iterator
from inspect import Parameter, Signature
from operator import attrgetter
from pathlib import Path
from typing import Any

POSITIONAL = (Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD)
NAMED = (Parameter.POSITIONAL_OR_KEYWORD, Parameter.KEYWORD_ONLY)


def signature_of(thing: Any) -> Signature | None:
    """Return the signature of a callable, compiled or not, without annotations and with ``...`` for any default."""
    thing = getattr(thing, "compiled", thing) if type(thing).__name__ == "decision" else thing
    try:
        found = inspect.signature(getattr(thing, "py_func", thing)).parameters.values()
    except (TypeError, ValueError):
        return None
    return Signature(
        [
            Parameter(each.name, each.kind, default=each.empty if each.default is each.empty else ...)
            for each in found
        ]
    )


def parsed(text: str) -> Signature:
    """Return the signature that a line of signatures.txt gives in brackets."""
    return inspect.signature(eval(f"lambda {text[1:-1]}: None"))


def accepts(new: Signature, old: Signature) -> bool:
    """Return whether every call that fitted `old` also fits `new`, with each argument in the same parameter."""
    # Private parameters are not promised, but one that remains counts for the position of those after it.
    before = [
        each
        for each in old.parameters.values()
        if each.name not in ("self", "cls") and (not each.name.startswith("_") or each.name in new.parameters)
    ]
    after = new.replace(
        parameters=[each for each in new.parameters.values() if each.name not in ("self", "cls")]
    )
    now = [each.name for each in after.parameters.values() if each.kind in POSITIONAL]
    in_order = [each for each in before if each.kind in POSITIONAL]
    if any(each.kind in NAMED and each.name != name for each, name in zip(in_order, now, strict=False)):
        return False
    variable = {Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD} & {each.kind for each in before}
    if not variable <= {each.kind for each in after.parameters.values()}:
        return False
    for given in (
        before,
        [each for each in before if each.default is each.empty],
    ):  # the longest and shortest call
        for by_position in (POSITIONAL, POSITIONAL[:1]):
            keywords = {each.name: 0 for each in given if each.kind in NAMED and each.kind not in by_position}
            try:
                after.bind(*(0 for each in given if each.kind in by_position), **keywords)
            except TypeError:
                return False
    return True


def offered(folder: Path) -> Iterator[tuple[str, str]]:
    """Yield the module and name of everything that a release offered, with the public methods of its classes."""
    listed = json.loads((folder / "inventory.json").read_text("utf-8"))["imports"]
    for module, names in listed.items():
        for name, said in names.items():
            yield from ((module, name + each) for each in ("", *(f".{m}" for m in said.get("members", ()))))
    modules = folder / "modules.txt"
    for module, *names in map(
        str.split, modules.read_text("utf-8").splitlines() if modules.is_file() else ()
    ):
        for name in names:
            yield module, name
            if inspect.isclass(kind := getattr(importlib.import_module(module), name)):
                yield from ((module, f"{name}.{each}") for each in vars(kind) if not each.startswith("_"))


def main(folder: Path) -> None:
    """Write signatures.txt for the checkout in the current folder."""
    sys.path.insert(0, str(Path.cwd()))
    lines = []
    for module, name in sorted(set(offered(folder))):
        if (found := signature_of(attrgetter(name)(importlib.import_module(module)))) is not None:
            lines.append(f"{module} {name} {re.sub('=Ellipsis', '=...', str(found))}\n")
    (folder / "signatures.txt").write_text("".join(lines), "utf-8", newline="\n")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
