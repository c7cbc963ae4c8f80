"""Check that planted faults change the event logs; ``python -m tests.support.faults`` tries all of them.

A separate process applies the fault as it imports the module, so no source file changes. Only the standard
library may be imported at the top of this file.
"""

from __future__ import annotations

import argparse
import ast
import functools
import hashlib
import importlib.abc
import importlib.machinery
import importlib.util
import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable, Mapping
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any

from tests.support.planted import FAULTS, Fault

ROOT = Path(__file__).resolve().parents[2]
CONFIGURATIONS = 2000
"""The number of configurations within which every fault must be detected."""
PLAIN = 40
"""The number of configurations to try as plain Python, which takes about as long as compiling the model."""
EXPOSING = Path(__file__).with_name("exposing_configurations.json")
"""A configuration that exposes each fault; ``--remember`` updates it. An outdated number only slows the search."""
MISTAKES = ("NameError", "UnboundLocalError", "SyntaxError", "ImportError", "TypingError", "LoweringError")
"""Errors which show that a fault was written incorrectly, rather than detected."""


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
        if os.environ.get("CEASEFIRE_PLAIN") != "1":
            return compile(with_fault(self._fault), self.path, "exec", dont_inherit=True)
        # Plain mode reads a function that divides from its file again, which would remove the fault.
        self._folder = tempfile.TemporaryDirectory()
        copy, text = Path(self._folder.name, Path(self.path).name), ast.unparse(with_fault(self._fault))
        copy.write_text(text, encoding="utf-8")
        return compile(text, copy, "exec", dont_inherit=True)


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


def digests(numbers: Iterable[int]) -> dict[int, str]:
    """Return a digest of the run of each configuration, without any fault."""
    return {number: _faultless_digest(number) for number in numbers}


@functools.cache
def _faultless_digest(number: int) -> str:
    return _digest(_account(number))


def _digest(account: bytes) -> str:
    return hashlib.sha256(account).hexdigest()


def _account(number: int) -> bytes:
    from tests.support import agreement
    from tests.support.configurations import configuration

    return agreement.guarded(agreement.run_compiled, configuration(number))


def first_to_differ(fault: Fault, expected: Mapping[int, str], cache: Path | None = None) -> int | None:
    """Plant a fault in a separate process and return the first configuration whose run changes, or None.

    Parameters
    ----------
    fault
        The fault.
    expected
        Digests of runs without the fault, by configuration, in the order in which to try them.
    cache
        An empty folder to compile the faulty model into. If omitted, the model runs as plain Python.

    Raises
    ------
    RuntimeError
        The engine cannot be loaded with the fault.
    subprocess.TimeoutExpired
        The search did not finish. That is not a detection, because a slow search would count as one too.
    """
    command = [sys.executable, "-m", "tests.support.faults", "--plant", fault.name]
    how = (
        {"CEASEFIRE_PLAIN": "1"} if cache is None else {"CEASEFIRE_PLAIN": "0", "CEASEFIRE_CACHE": str(cache)}
    )
    done = subprocess.run(
        command, input=json.dumps([*expected.items()]), capture_output=True, text=True, cwd=ROOT, timeout=1800,
        env={**os.environ, **how}, encoding="utf-8"
    )  # fmt: skip
    if done.returncode != 0:
        raise RuntimeError(f"{fault.name}: exit code {done.returncode}\n{done.stderr[-2000:]}")
    return json.loads(done.stdout.splitlines()[-1])


def _planted(name: str) -> int | None:
    fault = next(fault for fault in FAULTS if fault.name == name)
    expected = json.load(sys.stdin)
    plant(fault)
    from experiments.running.warmup import warm

    warm(quiet=True)  # so that compiling does not count towards a run's time limit
    for number, digest in expected:
        account = _account(number)
        if account.startswith(tuple(f"raised {word}".encode() for word in MISTAKES)):
            raise RuntimeError(account.decode())
        if _digest(account) != digest:
            return number
    return None


def remembered() -> dict[str, int]:
    """Return the configuration that last exposed each fault, by the fault's name."""
    return json.loads(EXPOSING.read_text(encoding="utf-8"))


def search(fault: Fault, count: int = CONFIGURATIONS) -> int | None:
    """Return a configuration that exposes a fault, or None if none of the first `count` does.

    The remembered configuration and the first few run as plain Python. The faulty model is compiled for the rest.
    """
    attempts = [[remembered().get(fault.name, 0)], range(min(PLAIN, count))]
    for numbers in attempts:
        if (found := first_to_differ(fault, digests(numbers))) is not None:
            return found
    if count <= PLAIN:
        return None
    with tempfile.TemporaryDirectory() as folder:
        return first_to_differ(fault, digests(range(PLAIN, count)), Path(folder))


def main() -> None:
    parser = argparse.ArgumentParser(description="Plant faults and check that each changes an event log.")
    parser.add_argument(
        "--plant", metavar="NAME", help="(internal) try one fault, with digests on standard input"
    )
    parser.add_argument("--count", type=int, default=CONFIGURATIONS)
    parser.add_argument(
        "--remember", action="store_true", help="store the configurations that expose the faults"
    )
    parser.add_argument("names", nargs="*", help="faults, or parts of their names or places [default: all]")
    given = parser.parse_args()
    if given.plant:
        print(json.dumps(_planted(given.plant)))
        return
    chosen = [f for f in FAULTS if not given.names or any(n in f.name or n in f.place for n in given.names)]
    caught = 0
    for fault in chosen:
        start, number = time.monotonic(), search(fault, given.count)
        caught += number is not None
        shown = "NOT CAUGHT" if number is None else f"configuration {number}"
        print(f"{fault.place:<50} {fault.name:<45} {shown} ({time.monotonic() - start:.1f} s)", flush=True)
        if given.remember and number is not None:
            stored = json.dumps(remembered() | {fault.name: number}, indent=1, sort_keys=True)
            EXPOSING.write_text(stored + "\n", encoding="utf-8", newline="\n")
    print(f"{caught} of {len(chosen)} caught")
    sys.exit(0 if caught == len(chosen) else 1)


if __name__ == "__main__":
    main()
