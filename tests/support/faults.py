"""Check that planted faults change the event logs; ``python -m tests.support.faults`` tries all of them.

The fault is made in memory, as the module is imported by a process of its own; no file changes, so that what
is compiled for the rules serves every fault. Only the standard library may be imported at the top of this file.
"""

from __future__ import annotations

import argparse
import ast
import hashlib
import importlib.abc
import importlib.machinery
import importlib.util
import json
import os
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any, NamedTuple

from tests.support.planted import FAULTS, Fault

ROOT = Path(__file__).resolve().parents[2]
CONFIGURATIONS = 2000
"""The number of configurations within which every fault must be detected."""
MISTAKES = ("NameError", "UnboundLocalError", "SyntaxError", "ImportError", "TypingError", "LoweringError")
"""Errors which show that a fault was written incorrectly, rather than detected."""
HUNG = -1
"""The result reported instead of a configuration number if the process hung or crashed."""


class Caught(NamedTuple):
    """A fault, the first configuration that revealed it, and the time taken."""

    fault: Fault
    number: int | None  # of the first configuration that shows it
    seconds: float


def with_fault(fault: Fault) -> ast.Module:
    """Return the syntax tree of a module with a fault applied.

    Raises
    ------
    ValueError
        The function is not there, or does not have the old code exactly once.
    """
    module, function = fault.place.split(":")
    tree = ast.parse(file_of(module).read_text(encoding="utf-8"))
    found: list[Any] = [tree]
    for name in function.split("."):  # a method by its class
        found = [node for part in found for node in part.body if getattr(node, "name", "") == name]
    edit = _Edit(fault)
    for node in found:
        edit.visit(node)
    if edit.count != 1:
        raise ValueError(f"{fault.name}: {fault.place} has the old code {edit.count} times")
    return ast.fix_missing_locations(tree)


def file_of(module: str) -> Path:
    return ROOT / f"{module.replace('.', '/')}.py"


class _Edit(ast.NodeTransformer):
    """Replace a fault's old code with its new code, and count the replacements."""

    def __init__(self, fault: Fault) -> None:
        self.count = 0
        old, new = ast.parse(fault.old).body, ast.parse(fault.new).body
        expressions = isinstance(old[0], ast.Expr) and isinstance(new[0], ast.Expr)
        self._expression = ast.dump(old[0].value) if expressions else ""
        self._kind = type(old[0].value if expressions else old[0])
        self._statements = [] if expressions else [ast.dump(statement) for statement in old]
        self._new: list[Any] = [new[0].value] if expressions else new

    def visit(self, node: ast.AST) -> Any:
        if isinstance(node, self._kind) and ast.dump(node) == self._expression:
            self.count += 1
            return self._new[0]
        for block in (getattr(node, "body", None), getattr(node, "orelse", None)):
            if self._statements and isinstance(block, list):
                self._replace(block)
        return self.generic_visit(node)

    def _replace(self, block: list[ast.stmt]) -> None:
        length = len(self._statements)
        for i in range(len(block) - length + 1):
            if (
                isinstance(block[i], self._kind)
                and [*map(ast.dump, block[i : i + length])] == self._statements
            ):
                self.count += 1
                block[i : i + length] = self._new
                return


class _Loader(importlib.machinery.SourceFileLoader):
    """Loads a module with a fault in it."""

    def __init__(self, name: str, fault: Fault) -> None:
        super().__init__(name, str(file_of(name)))
        self._fault = fault

    def get_code(self, fullname: str) -> CodeType:
        return compile(with_fault(self._fault), self.path, "exec", dont_inherit=True)


class _Finder(importlib.abc.MetaPathFinder):
    def __init__(self, fault: Fault) -> None:
        self._fault = fault
        self._name = fault.place.partition(":")[0]

    def find_spec(self, fullname: str, path: Any, target: ModuleType | None = None) -> Any:
        if fullname != self._name:
            return None
        return importlib.util.spec_from_file_location(fullname, loader=_Loader(fullname, self._fault))


def plant(fault: Fault) -> None:
    """Make later imports of the fault's module include the fault."""
    sys.meta_path.insert(0, _Finder(fault))


def digests(count: int, first: int = 0) -> list[str]:
    """Run the configurations in ``range(first, count)`` and return a digest of each run."""
    return [_digest(_account(number)) for number in range(first, count)]


def _digest(account: bytes) -> str:
    return hashlib.sha256(account).hexdigest()


def _account(number: int) -> bytes:
    from tests.support import agreement
    from tests.support.configurations import configuration

    return agreement.guarded(agreement.run_compiled, configuration(number))


def first_to_differ(
    fault: Fault, expected: Sequence[str], limit: float = 900.0, cache: Path | None = None, first: int = 0
) -> int | None:
    """Plant a fault in a separate process and return the first configuration whose run changes.

    Parameters
    ----------
    fault
        The fault.
    expected
        Digests of the first configurations without it.
    limit
        Seconds after which the process is stopped; that is noticed too.
    cache
        An empty folder: the faulty model is compiled into it, which takes half a minute. Plain Python where left out.
    first
        The configuration to begin with; those before it are tried last.

    Raises
    ------
    RuntimeError
        The fault is none: with it the engine cannot be loaded.
    """
    command = [sys.executable, "-m", "tests.support.faults", "--plant", fault.name, "--first", str(first)]
    how = (
        {"CEASEFIRE_PLAIN": "1"} if cache is None else {"CEASEFIRE_PLAIN": "0", "CEASEFIRE_CACHE": str(cache)}
    )
    try:
        done = subprocess.run(
            command, input=json.dumps(list(expected)), capture_output=True, text=True, cwd=ROOT, timeout=limit,
            env={**os.environ, **how}, encoding="utf-8"
        )  # fmt: skip
    except subprocess.TimeoutExpired:
        return HUNG
    if done.returncode < 0:  # ended by the system, as a write out of bounds in compiled code may
        return HUNG
    if done.returncode != 0:
        raise RuntimeError(f"{fault.name}: {done.stderr[-2000:]}")
    return json.loads(done.stdout.splitlines()[-1])


def _planted(name: str, first: int) -> int | None:
    fault = next(fault for fault in FAULTS if fault.name == name)
    expected = json.load(sys.stdin)
    plant(fault)
    from experiments.running.warmup import warm
    from tests.support import agreement

    warm(quiet=True)  # compiling takes its time, which is no fault
    agreement.LIMIT = 60
    for number in (*range(first, len(expected)), *range(first)):
        account = _account(number)
        if account.startswith(tuple(f"raised {word}".encode() for word in MISTAKES)):
            raise RuntimeError(account.decode())
        if _digest(account) != expected[number]:
            return number
    return None


def try_all(faults: Sequence[Fault], count: int, first: Mapping[str, int] | None = None) -> list[Caught]:
    """Try each fault and print its result. `first` maps fault names to the configuration to try first."""
    expected, found = digests(count), []
    for fault in faults:
        start = time.monotonic()
        number = first_to_differ(fault, expected, first=(first or {}).get(fault.name, 0))
        found.append(Caught(fault, number, time.monotonic() - start))
        shown = "NOT CAUGHT" if number is None else f"configuration {number}"
        shown = "hung or died" if number == HUNG else shown
        print(f"{fault.place:<50} {fault.name:<45} {shown} ({found[-1].seconds:.1f} s)", flush=True)
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description="Plant faults and see that the comparison notices them.")
    parser.add_argument("--plant", metavar="NAME", help="(inner) try one, digests on standard input")
    parser.add_argument("--first", type=int, default=0, help="(inner) the configuration to begin with")
    parser.add_argument("--count", type=int, default=CONFIGURATIONS)
    parser.add_argument("names", nargs="*", help="faults, or parts of their names or places [default: all]")
    given = parser.parse_args()
    if given.plant:
        print(json.dumps(_planted(given.plant, given.first)))
        return
    chosen = [f for f in FAULTS if not given.names or any(n in f.name or n in f.place for n in given.names)]
    found = try_all(chosen, given.count)
    missed = [caught.fault.name for caught in found if caught.number is None]
    print(f"{len(found) - len(missed)} of {len(found)} caught")
    sys.exit(1 if missed else 0)


if __name__ == "__main__":
    main()
