"""Count the planted faults that the quick tests notice.

    python -m benchmarks.faults [--reach FILE] [--only NUMBER ...] [--remember]
    python -m benchmarks.faults --check

Each fault of `faults.json` is planted in a scratch copy of the checkout, and quick tests run until one fails. The
test that noticed it last time runs first. Needs `os.fork`.

The faults marked "drawn" are operator mutations sampled with seed 42; the others were written to give misleading
results. A failing test counts only if it passes after a harmless edit in the same place. The count is a lower bound:
tests get 30 s of processor time per fault, and lines in compiled code or other processes are not traced.

``pytest -n 0 -p benchmarks.reach --reach FILE`` records which tests execute each line, so that only those need to run.
``--check`` plants nothing: it confirms that each detected fault's code still exists, and that its test is still quick.
After changing such a test, plant its fault again with ``--only``.
"""

from __future__ import annotations

import argparse
import ast
import copy
import importlib.util
import json
import os
import random
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import warnings
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, field, replace
from functools import cache
from pathlib import Path
from typing import Any

import platformdirs
import pytest

from benchmarks.common import finish, say_machine
from benchmarks.reach import processor_seconds

ROOT = Path(__file__).resolve().parents[1]
FAULTS = Path(__file__).with_name("faults.json")
SEARCHED = (
    "agents", "analysis", "ceasefire/solvers", "ceasefire/publishing", "experiments", "environment",
    "ceasefire/documents", "ceasefire/api", "ceasefire/commands",
)  # fmt: skip
SHARES = {
    "ceasefire/solvers/": 4,
    "ceasefire/publishing/": 4,
    "analysis/": 23,
    "experiments/": 14,
    "agents/": 10,
}
"""How many faults `--draw` takes from each folder."""
LIBRARIES = (
    "numba", "pandas", "pyarrow.parquet", "scipy.stats", "scipy.optimize", "matplotlib.figure", "mesa", "hypothesis",
    "click.testing",
)  # fmt: skip
"""Imported once, before the process forks for each fault."""
OPPOSITES: dict[type, type] = {
    ast.Add: ast.Sub, ast.Sub: ast.Add, ast.Mult: ast.Div, ast.And: ast.Or, ast.Or: ast.And,
    ast.Lt: ast.GtE, ast.GtE: ast.Lt, ast.Gt: ast.LtE, ast.LtE: ast.Gt, ast.Eq: ast.NotEq, ast.NotEq: ast.Eq,
}  # fmt: skip


@dataclass
class Fault:
    """A mutation of one expression or statement. `file` distinguishes functions that have the same name."""

    file: str
    function: str
    text: str
    becomes: str
    chosen: str = "drawn"
    noticed_by: str = ""


@cache
def functions(root: Path) -> list[tuple[str, ast.FunctionDef]]:
    """Return every function in the source, with its file."""
    return [
        (path.relative_to(root).as_posix(), node)
        for folder in SEARCHED
        for path in sorted((root / folder).rglob("*.py"))
        for node in ast.walk(ast.parse(path.read_bytes()))
        if isinstance(node, ast.FunctionDef)
    ]


def parts(function: ast.FunctionDef) -> list[ast.expr | ast.stmt]:
    """Return all statements and expressions in a function's body."""
    return [n for line in function.body for n in ast.walk(line) if isinstance(n, ast.expr | ast.stmt)]


def mutated(node: ast.AST) -> ast.AST | None:
    """Return a node with its operator reversed, `not` dropped or `min` and `max` swapped; None if none applies."""
    match node:
        case ast.BinOp(op=op) | ast.BoolOp(op=op) if type(op) in OPPOSITES:
            node = copy.copy(node)
            node.op = OPPOSITES[type(op)]()
            return node
        case ast.Compare(ops=[op]) if type(op) in OPPOSITES:
            return ast.Compare(node.left, [OPPOSITES[type(op)]()], node.comparators)
        case ast.UnaryOp(op=ast.Not()):
            return node.operand
        case ast.Call(func=ast.Name(id="min" | "max" as name)):
            return ast.Call(ast.Name("max" if name == "min" else "min"), node.args, node.keywords)
    return None


def draw(seed: int) -> list[Fault]:
    """Sample faults uniformly from all possible mutations in each folder, whether or not tests cover them."""
    possible: dict[str, list[Fault]] = {folder: [] for folder in SHARES}
    for file, function in functions(ROOT):
        if folder := next((folder for folder in SHARES if file.startswith(folder)), None):
            pairs = [(ast.unparse(n), ast.unparse(other)) for n in parts(function) if (other := mutated(n))]
            possible[folder] += [Fault(file, function.name, *pair) for pair in dict.fromkeys(pairs)]
    dice = random.Random(seed)
    return [fault for folder, count in SHARES.items() for fault in dice.sample(possible[folder], count)]


def locate(fault: Fault, root: Path) -> tuple[str, ast.expr | ast.stmt] | None:
    """Find a fault's code in a function of the recorded name, or else anywhere in the recorded file."""
    named = [(file, f) for file, f in functions(root) if f.name.lstrip("_") == fault.function.lstrip("_")]
    named.sort(key=lambda found: found[0] != fault.file)
    for file, function in named or [(file, f) for file, f in functions(root) if file == fault.file]:
        for node in parts(function):
            if ast.unparse(node) == fault.text:
                return file, node
    return None


@contextmanager
def planted(path: Path, node: ast.expr | ast.stmt, text: str) -> Iterator[None]:
    """Temporarily replace a node's source code with `text`."""
    assert node.end_lineno is not None and node.end_col_offset is not None
    before = path.read_bytes()
    lines = before.splitlines(keepends=True)
    head = b"".join(lines[: node.lineno - 1]) + lines[node.lineno - 1][: node.col_offset]
    tail = lines[node.end_lineno - 1][node.end_col_offset :] + b"".join(lines[node.end_lineno :])
    try:
        _rewrite(path, head + (f"({text})" if isinstance(node, ast.expr) else text).encode() + tail)
        yield
    finally:
        _rewrite(path, before)


def _rewrite(path: Path, source: bytes) -> None:
    path.write_bytes(source)
    Path(importlib.util.cache_from_source(str(path))).unlink(missing_ok=True)  # its stamp has whole seconds


@dataclass(eq=False)  # pytest hashes its plugins
class Trial:
    """A plugin of pytest that runs chosen tests in their order, until one fails or the time is spent."""

    chosen: list[str]
    """Modules, test functions or single cases."""
    seconds: float
    verdict: Path
    spared: list[str] = field(default_factory=list)

    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        ranks = {name: rank for rank, name in reversed(list(enumerate(self.chosen)))}

        def rank(item: pytest.Item) -> int:
            names = (item.nodeid, item.nodeid.partition("[")[0], item.nodeid.partition("::")[0])
            return min(ranks.get(name, len(self.chosen)) for name in names)

        wanted = (item for item in items if rank(item) < len(self.chosen) and item.nodeid not in self.spared)
        items[:] = sorted(wanted, key=rank)
        signal.setitimer(signal.ITIMER_PROF, self.seconds)  # its signal ends the process

    def pytest_runtest_logreport(self, report: pytest.TestReport | pytest.CollectReport) -> None:
        if report.failed:
            self.verdict.write_text(report.nodeid, encoding="utf-8")
            os._exit(0)

    pytest_collectreport = pytest_runtest_logreport


def first_failure(tree: Path, trial: Trial, plain: bool) -> tuple[str, bool]:
    """Run tests in a forked process; return the first failure, if any, and whether they finished in time."""
    trial.verdict.write_text("", encoding="utf-8")
    with tempfile.TemporaryDirectory(dir=tree.parent) as scratch:
        if not (child := os.fork()):
            code = int(pytest.ExitCode.INTERNAL_ERROR)
            try:
                os.setsid()
                signal.alarm(int(30 * trial.seconds))  # a fault may make a test wait for ever
                _enter(tree, Path(scratch), plain)
                modules = dict.fromkeys(name.partition("::")[0] for name in trial.chosen)
                code = pytest.main(
                    ["-n0", "--tb=no", "--assert=plain", f"--basetemp={scratch}/tmp", *modules], [trial]
                )
            finally:
                os._exit(0 if code == pytest.ExitCode.NO_TESTS_COLLECTED else code)
        try:
            status = os.waitpid(child, 0)[1]
        finally:
            with suppress(ProcessLookupError):
                os.killpg(child, signal.SIGKILL)
    if (ended := os.waitstatus_to_exitcode(status)) > 0:
        return f"pytest ended with exit code {ended}", True
    return trial.verdict.read_text(encoding="utf-8"), not os.WIFSIGNALED(status)


def _enter(tree: Path, scratch: Path, plain: bool) -> None:
    """Switch this process to the scratch copy. It shares only compiled code, so a fault cannot pollute caches."""
    os.chdir(tree)
    sys.path[:] = [str(tree), *(place for place in sys.path if Path(place).resolve() != ROOT)]
    for name in [name for name in sys.modules if name.partition(".")[0] == "benchmarks"]:
        del sys.modules[name]
    shared = Path(os.environ.get("CEASEFIRE_CACHE") or platformdirs.user_cache_dir("ceasefire"))
    for kind in shared.glob("*"):
        if kind.name in ("loop", "rules", "solver"):  # each named after a digest of its sources
            (scratch / kind.name).symlink_to(kind)
    os.environ.update(
        CEASEFIRE_CACHE=str(scratch), PYTHONPATH=str(tree), CEASEFIRE_PLAIN="1" if plain else ""
    )
    silence = os.open(os.devnull, os.O_WRONLY)
    os.dup2(silence, 1)
    os.dup2(silence, 2)


def is_compiled(file: str) -> bool:
    """Return whether editing a file would recompile the model. Faults in such files run as plain Python."""
    return str(ROOT / file) in _compiled_files()


@cache
def _compiled_files() -> list[str]:
    """Ask another process, because the trials would inherit modules of this checkout that are imported here."""
    program = "from environment.engine.sources import loop_sources; print(*loop_sources(), sep='\\n')"
    return subprocess.check_output([sys.executable, "-c", program], cwd=ROOT, encoding="utf-8").splitlines()


def suspects(fault: Fault, node: ast.expr | ast.stmt, tree: Path, reach: list[dict[str, Any]]) -> list[str]:
    """Return the tests that may notice a fault, likeliest and cheapest first."""
    sources = _test_sources(tree)
    module = fault.file.removesuffix(".py").replace("/", ".")
    naming = [name for name, text in sources.items() if re.search(rf"\b{fault.function}\(", text)]
    importing = [name for name, text in sources.items() if f"from {module} import" in text]
    package = [name for name, text in sources.items() if f"from {module.rpartition('.')[0]}." in text]
    near = sorted(importing or package, key=lambda name: name not in naming)
    lines = set(range(node.lineno, (node.end_lineno or node.lineno) + 1))
    reaching = [row for row in reach if lines.intersection(row["lines"].get(fault.file, ()))]
    cases: Counter[str] = Counter()

    def cost(row: dict[str, Any]) -> float:
        function = row["test"].partition("[")[0]
        cases[function] += 1
        return float(row["seconds"] + 0.02 * cases[function]) * (
            1 if function.partition("::")[0] in near else 5
        )

    found = [row["test"] for row in sorted(reaching, key=cost)]
    if is_compiled(fault.file):  # lines of compiled code are not seen
        return ["tests/environment/test_golden.py", *found[:20], *near]
    recorded = {row["test"].partition("::")[0] for row in reach}
    return [*found, *(name for name in near if name not in recorded)]


@cache
def _test_sources(tree: Path) -> dict[str, str]:
    paths = sorted((tree / "tests").rglob("test_*.py"))
    return {path.relative_to(tree).as_posix(): path.read_text(encoding="utf-8") for path in paths}


def _modules_with(test: str, tree: Path) -> list[str]:
    return [name for name, text in _test_sources(tree).items() if f"def {test}(" in text]


def quick_tests(names: Iterable[str]) -> set[str]:
    """Return the names of all quick tests in the modules that define any of the named tests."""
    modules = {module for name in names for module in _modules_with(name, ROOT)}
    words = [sys.executable, "-m", "pytest", "-n0", "-q", "--collect-only", *sorted(modules)]
    listed = subprocess.run(words, cwd=ROOT, capture_output=True, encoding="utf-8", check=False)
    if listed.returncode not in (pytest.ExitCode.OK, pytest.ExitCode.NO_TESTS_COLLECTED):
        raise SystemExit(listed.stdout + listed.stderr)
    return set(re.findall(r"\.py::(\w+)", listed.stdout))


def check(faults: list[Fault]) -> None:
    """Exit with a list of the noticed faults whose code is gone or whose test is not quick. Nothing is planted."""
    noticed = {number: fault for number, fault in enumerate(faults, 1) if fault.noticed_by}
    quick = quick_tests(fault.noticed_by for fault in noticed.values())
    problems = []
    for number, fault in noticed.items():
        if locate(fault, ROOT) is None:
            problems.append(f"{number:3} {fault.function} no longer contains {fault.text}")
        if fault.noticed_by not in quick:
            problems.append(f"{number:3} {fault.noticed_by} is not a quick test")
    if problems:
        raise SystemExit("\n".join(problems))
    print(
        f"{len(noticed)} of {len(faults)} faults have a quick test that noticed them when they were last planted."
    )


def try_fault(fault: Fault, tree: Path, reach: list[dict[str, Any]], seconds: float) -> tuple[str, str]:
    """Plant a fault; return the verdict and the name of the test that noticed it."""
    if (place := locate(fault, tree)) is None:
        return "gone", ""
    file, node = place
    plain, verdict = is_compiled(file), tree.parent / "verdict"
    remembered = [f"{name}::{fault.noticed_by}" for name in _modules_with(fault.noticed_by, tree)]
    spared: list[str] = []
    in_time = True
    for chosen in (remembered, suspects(replace(fault, file=file), node, tree, reach)):
        while chosen:
            with planted(tree / file, node, fault.becomes):
                failed, in_time = first_failure(tree, Trial(chosen, seconds, verdict, spared), plain)
            if not failed:
                break
            if not failed.startswith("tests/"):
                raise SystemExit(f"{fault.function}: {failed}")
            is_sound = not plain and any(row["test"] == failed and row.get("passed", True) for row in reach)
            with planted(tree / file, node, _harmless(node)):
                if is_sound or not first_failure(tree, Trial([failed], seconds, verdict), plain)[0]:
                    return "noticed", failed.partition("[")[0].rpartition("::")[2]
            if failed in spared:  # a module that cannot be imported
                break
            spared.append(failed)
    return "survived" if in_time else "out of time", ""


def _harmless(node: ast.expr | ast.stmt) -> str:
    """Return different source code with the same behaviour, to rule out tests that only notice a changed digest."""
    text = ast.unparse(node)
    return f"({text}) if True else None" if isinstance(node, ast.expr) else f"{text}; pass"


def copy_checkout(tree: Path) -> None:
    """Copy the files that git knows or would add."""
    listing = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    for name in subprocess.run(listing, cwd=ROOT, capture_output=True, text=True, check=True).stdout.split(
        "\0"
    ):
        if (ROOT / name).is_file():
            (tree / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(ROOT / name, tree / name)


def store(faults: list[Fault]) -> None:
    rows = ",\n".join(json.dumps(asdict(fault), ensure_ascii=False) for fault in faults)
    FAULTS.write_text(f"[\n{rows}\n]\n", encoding="utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--reach", type=Path, help="what benchmarks.reach recorded on this checkout")
    parser.add_argument("--only", type=int, nargs="+", metavar="NUMBER", help="these faults, counted from 1")
    parser.add_argument(
        "--seconds", type=float, default=30.0, help="processor time of the tests for one fault"
    )
    parser.add_argument("--remember", action="store_true", help="store which test noticed each fault")
    parser.add_argument("--draw", type=int, metavar="SEED", help="replace the drawn faults, and run nothing")
    parser.add_argument("--check", action="store_true", help="only check that the remembered tests are quick")
    options = parser.parse_args()
    faults = [Fault(**row) for row in json.loads(FAULTS.read_text(encoding="utf-8"))]
    if options.check:
        return check(faults)
    if options.draw is not None:
        return store(draw(options.draw) + [fault for fault in faults if fault.chosen != "drawn"])
    rows = options.reach.read_text(encoding="utf-8").splitlines() if options.reach else []
    reach = [json.loads(row) for row in rows]
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    sys.dont_write_bytecode = False
    warnings.filterwarnings("ignore", ".*multi-threaded")  # Arrow's allocator has an idle thread
    for library in LIBRARIES:
        importlib.import_module(library)
    say_machine()
    counts = Counter({"noticed": 0, "survived": 0, "out of time": 0, "gone": 0})
    with tempfile.TemporaryDirectory(prefix="faults-") as scratch:
        copy_checkout(tree := Path(scratch) / "tree")
        for number in options.only or range(1, len(faults) + 1):
            fault, began = faults[number - 1], processor_seconds()
            verdict, test = try_fault(fault, tree, reach, options.seconds)
            counts[verdict] += 1
            took = processor_seconds() - began
            print(
                f"{number:3} {verdict:11} {took:4.0f} s  {fault.function}: {fault.becomes[:60]}  {test}",
                flush=True,
            )
            if options.remember and test:
                fault.noticed_by = test
                store(faults)
    summary = {name.replace(" ", "_"): count for name, count in counts.items()}
    finish({"faults": counts.total(), **summary, "seconds_cpu": round(processor_seconds())})
    return None


if __name__ == "__main__":
    main()
