"""Check the project's structure: import order, sources of randomness, portability, rule ids and data sources."""

from __future__ import annotations

import ast
import csv
import importlib
import json
import re
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path

import networkx as nx
import numba
import pytest

from environment.data import tables
from environment.engine.compiler.kernel import ROOT, RULES, rule_sources, rules_digest
from environment.parameters import DATA, schema
from packaging_support.names import FOLDERS as NAMED
from packaging_support.names import INNER, OUTER, PACKAGE, checkout_name, folder_path, load_module
from tests.conftest import SLOW_MODULES
from tests.support.command_line import python

FOLDERS = ("environment", "agents", "experiments", "analysis", "solvers", "documents", "publishing")
ORACLES = {"negmas", "ema_workbench", "pygambit"}
"""Libraries that only tests may import, as reference implementations."""
STATUSES = {"stated", "inferred", "assumed"}


def sources(folder: str) -> list[Path]:
    found = sorted(folder_path(folder).rglob("*.py"))
    assert found, f"{folder} has moved, so a search of it would pass on nothing"
    return found


def names_in(*folders: str) -> list[str]:
    return [path.relative_to(ROOT).as_posix() for folder in folders for path in sources(folder)]


FILES = names_in(*FOLDERS)
PRODUCT = [*names_in(*OUTER, PACKAGE), "app.py"]


@cache
def parsed(name: str) -> ast.Module:
    return ast.parse((ROOT / name).read_text(encoding="utf-8"), filename=name)


@cache
def import_statements(tree: ast.Module) -> list[ast.Import | ast.ImportFrom]:
    """Return all import statements, including those in functions and under ``TYPE_CHECKING``."""
    return [node for node in ast.walk(tree) if isinstance(node, ast.Import | ast.ImportFrom)]


def imports(tree: ast.Module) -> Iterator[str]:
    """Yield the modules that a source imports, without the prefix ``ceasefire.``."""
    for node in import_statements(tree):
        if isinstance(node, ast.Import):
            yield from (checkout_name(alias.name) for alias in node.names)
        elif node.module == PACKAGE:
            yield from (alias.name if alias.name in NAMED else PACKAGE for alias in node.names)
        else:
            yield checkout_name(node.module or "")


def libraries(name: str) -> set[str]:
    return {module.partition(".")[0] for module in imports(parsed(name))}


def import_graph() -> nx.DiGraph:
    """Return a graph with an edge from each module to every module that it imports, by their short names."""
    paths = {checkout_name(name[:-3].replace("/", ".").removesuffix(".__init__")): name for name in PRODUCT}
    graph = nx.DiGraph()
    for name, path in paths.items():
        for node in import_statements(parsed(path)):
            for alias in node.names:
                if isinstance(node, ast.Import):
                    graph.add_edge(name, checkout_name(alias.name))
                else:
                    inner = checkout_name(f"{node.module}.{alias.name}")
                    graph.add_edge(name, inner if inner in paths else checkout_name(node.module or ""))
    return graph


@pytest.mark.slow
def test_imports_run_one_way() -> None:
    graph = import_graph()
    assert next(nx.simple_cycles(graph), None) is None
    order = [
        "packaging_support",
        "environment",
        "agents",
        "experiments",
        "analysis",
        "solvers",
        "documents",
        "publishing",
        "api",
        "game",
        "page",
        "commands",
        "ceasefire",
        "__main__",
        "app",
    ]
    layers = ((edge, *(name.partition(".")[0] for name in edge)) for edge in graph.edges)
    assert [edge for edge, one, other in layers if other in order[order.index(one) + 1 :]] == []


def test_the_order_of_imports_covers_every_source_folder() -> None:
    assert {path.parent.name for path in ROOT.glob("*/__init__.py")} == {*OUTER, PACKAGE, "benchmarks"}
    assert {path.parent.name for path in (ROOT / PACKAGE).glob("*/*.py")} == set(INNER)


ANALYSIS_ORDER = (
    "estimation", "wording", "storage", "charts", "answers", "formats", "one_run", "sensitivity", "talks",
    "results", "evidence",
)  # fmt: skip


def rank_in_analysis(module: str) -> int:
    return ANALYSIS_ORDER.index(module.split(".")[1])


def test_the_analysis_and_its_tests_have_the_same_folders() -> None:
    for top in ("analysis", "tests/analysis"):
        assert {path.parent.name for path in (ROOT / top).glob("*/*.py")} == set(ANALYSIS_ORDER)


@pytest.mark.slow
def test_imports_run_one_way_between_the_folders_of_the_analysis() -> None:
    edges = [edge for edge in import_graph().edges if all(name.startswith("analysis.") for name in edge)]
    assert len(edges) > 100
    assert [(user, used) for user, used in edges if rank_in_analysis(user) < rank_in_analysis(used)] == []


@pytest.mark.slow
def test_the_support_modules_know_nothing_of_the_model() -> None:
    used = {used for user, used in import_graph().edges if user.startswith("environment.support.")}
    assert {name.split(".")[1] for name in used if name.startswith("environment.")} == {"support", "errors"}


@pytest.mark.slow
def test_nothing_in_or_below_the_analysis_names_the_solvers_or_publishing_in_a_string() -> None:
    """`load_module` takes a string, which the order of imports would not reveal."""
    found = [
        (name, node.value)
        for name in names_in("environment", "agents", "experiments", "analysis")
        for node in ast.walk(parsed(name))
        if isinstance(node, ast.Constant)
        and re.match(r"(ceasefire\.)?(solvers|publishing)\.\w", str(node.value))
    ]
    assert found == []


ENGINES = {
    "environment.loop", "environment.model", "experiments.compiled", "experiments.compose", "experiments.single",
    "experiments.running.runner", "experiments.running.in_memory",
    "environment.engine.live",
}  # fmt: skip
SIMULATING = ("analysis.evidence", "analysis.one_run", "publishing.calibration")
"""The parts of the analysis and of publishing that may run simulations, because they choose their own parameters."""


@pytest.mark.slow
def test_estimators_figures_and_documents_import_no_engine() -> None:
    found = [
        (module, imported)
        for module, imported in import_graph().edges
        if imported in ENGINES
        and module.startswith(("analysis", "documents", "publishing"))
        and not module.startswith(SIMULATING)
    ]
    assert found == []


def test_commands_import_no_engine_and_no_estimator() -> None:
    barred = ENGINES | {
        "analysis.estimation.estimates",
        "analysis.estimation.estimators",
        "numpy",
        "scipy",
        "statsmodels",
    }
    files = {name: {*imports(parsed(name))} & barred for name in names_in("commands")}
    assert {name: modules for name, modules in files.items() if modules} == {}


DOOR = "experiments/storage/old_formats.py"
RESUMING_AND_VERIFYING = {
    f"experiments/storage/{name}.py" for name in ("advice", "integrity", "layout", "resume", "stated_version")
}
FORMAT_KEYS = {"semantics", "shard_format", "model_version_selected", "fixed_parameters"}
OLD_NAMES = {
    "likely.json", "ukraine-acts.parquet", "LIKELY", "UKRAINE_ACTS_RUNS", "SELECTED", "SHARD_FORMAT", "UKRAINE_APART",
}  # fmt: skip


def format_checks(tree: ast.Module) -> Iterator[str]:
    """Yield the places where a source reads a folder's version or format, or names a file of an old one."""
    for node in ast.walk(tree):
        match node:
            case (
                ast.Subscript(value=record, slice=ast.Constant(key), ctx=ast.Load())
                | ast.Call(func=ast.Attribute(value=record, attr="get"), args=[ast.Constant(key), *_])
                | ast.Compare(left=ast.Constant(key), ops=[ast.In() | ast.NotIn()], comparators=[record])
            ):
                if key in FORMAT_KEYS and re.search("provenance|stored|metadata|raw", ast.unparse(record)):
                    yield ast.unparse(node)
            case ast.Compare(left=left, comparators=others):
                sides = [ast.unparse(side) for side in (left, *others)]
                if any(map(str.isdigit, sides)) and re.search(r"origin.*\.model_version", " ".join(sides)):
                    yield ast.unparse(node)
            case ast.Constant(str(name)) | ast.alias(name=name) | ast.Attribute(attr=name) if (
                name in OLD_NAMES
            ):
                yield name


@pytest.mark.slow
def test_only_one_module_knows_old_folders_besides_those_that_resume_and_verify() -> None:
    writer = "experiments/running/plan.py"  # it states the current format
    checks = {name: [*format_checks(parsed(name))] for name in PRODUCT}
    assert checks.pop(DOOR) and checks.pop(writer) == ["SHARD_FORMAT"]
    assert {name: each for name, each in checks.items() if each and name not in RESUMING_AND_VERIFYING} == {}


@pytest.mark.parametrize(
    "source",
    [
        'int(self._provenance.get("semantics") or 0) >= 6',
        'stored.provenance["shard_format"] == 1',
        '"fixed_parameters" not in raw',
        "origin_of(provenance).model_version < 8",
        'folder.read("likely.json")',
        "from experiments.storage.layout import UKRAINE_ACTS_RUNS",
    ],
)
def test_a_check_of_a_folders_format_is_recognised(source: str) -> None:
    assert [*format_checks(ast.parse(source))]


def test_only_entry_points_import_the_web_app() -> None:
    importers = {name.removeprefix("ceasefire/") for name in PRODUCT if "page" in libraries(name)}
    outside = {name for name in importers if not name.startswith("page/")}
    assert "app.py" in outside
    assert outside <= {"commands/app.py", "commands/regeneration.py", "app.py"}


def test_project_imports_are_absolute_from_imports_without_a_star() -> None:
    """The wheel build adds the prefix ``ceasefire.`` only to imports of the form ``from environment import log``."""
    for name in PRODUCT:
        for node in import_statements(parsed(name)):
            named = {alias.name.partition(".")[0] for alias in node.names}
            if isinstance(node, ast.Import):
                assert named.isdisjoint(NAMED), name
            else:
                assert node.level == 0 and "*" not in named, name
                assert (node.module or "").partition(".")[0] not in INNER, f"{name} omits ceasefire."


def test_the_product_imports_no_test_only_library() -> None:
    assert [name for name in PRODUCT if libraries(name) & ORACLES] == []


RANDOM_MODULES = {"random", "secrets", "uuid"}


def random_uses(tree: ast.Module) -> list[str]:
    """Return every use of a random source other than the model's addressed draws."""
    found = [m for m in imports(tree) if m.split(".")[0] in RANDOM_MODULES or m.startswith("numpy.random")]
    seeded = {n.value for n in ast.walk(tree) if isinstance(n, ast.Attribute) and n.attr == "seed"}
    for node in ast.walk(tree):
        if not isinstance(node, ast.Attribute) or node in seeded:  # a new seed draws nothing
            continue
        owner = node.value.id if isinstance(node.value, ast.Name) else ""
        if (owner in {"np", "numpy"} and node.attr == "random") or node.attr in {"urandom", "default_rng"}:
            found.append(ast.unparse(node))
        if owner in {"self", "model", "run"} and node.attr in {"random", "rng"}:
            found.append(ast.unparse(node))
    return found


@pytest.mark.slow
def test_randomness_comes_from_addressed_draws_alone() -> None:
    assert [
        (name, use) for name in names_in("environment", "agents") for use in random_uses(parsed(name))
    ] == []


def test_the_search_for_randomness_finds_it() -> None:
    for text in (
        "import random\n",
        "from numpy.random import default_rng\n",
        "import numpy as np\nx = np.random.random()\n",
        "import os\nx = os.urandom(3)\n",
        "def f(self):\n    return self.random.random()\n",
    ):
        assert random_uses(ast.parse(text)), text


PLATFORM_SPECIFIC = re.compile(
    r"(shlex|resource|fcntl|msvcrt|winreg|_winapi|pwd|grp|termios|multiprocessing\.forkserver)(\..*)?"
    r"|sys\.platform|platform\.system|ctypes\.windll|platforms\.SYSTEM|environment\.platforms\.SYSTEM"
    r"|os\.(name|uname|fork|kill|killpg|setsid|getppid|gete?uid|getloadavg|sysconf|sched_\w+|replace|rename)"
    r"|signal\.(pthread_\w+|alarm|setitimer|SIG(?!INT$|TERM$)[A-Z0-9]+)"
    r"|start_new_session|preexec_fn|creationflags|/(proc|sys|dev|tmp)(/.*)?"
)


def platform_uses(tree: ast.AST) -> list[str]:
    """Return the modules, attributes, keywords and paths in a source that depend on the operating system."""
    names = []
    for node in ast.walk(tree):
        match node:
            case ast.Import(names=aliases):
                names += [alias.name for alias in aliases]
            case ast.ImportFrom(module=module, names=aliases):
                names += [f"{module}.{alias.name}" for alias in aliases]
            case ast.Attribute(value=ast.Name(id=owner), attr=name):
                names.append(f"{owner}.{name}")
            case ast.keyword(arg=str(name)):
                names.append(name)
            case ast.Constant(value=str(text)) if text.startswith("/"):
                names.append(text)
    return list(filter(PLATFORM_SPECIFIC.fullmatch, names))


def default_text_uses(tree: ast.Module, line_ends: bool = True) -> list[str]:
    """Return the calls that leave the encoding of text, or the line ends of a written file, to the system."""
    found = []
    for call in (node for node in ast.walk(tree) if isinstance(node, ast.Call)):
        name = getattr(call.func, "attr", None) or getattr(call.func, "id", "")
        keywords = {keyword.arg for keyword in call.keywords}
        texts = [
            arg.value for arg in call.args if isinstance(arg, ast.Constant) and isinstance(arg.value, str)
        ]
        is_written = name == "write_text" or (name == "open" and bool({"w", "a", "x"} & {*texts}))
        is_read = isinstance(call.func, ast.Attribute) and name in ("read_text", "open") and not call.args
        is_read &= "fileobj" not in keywords  # an archive
        is_piped = name in ("run", "Popen", "check_output") and "text" in keywords
        has_encoding = "encoding" in keywords or any(text.startswith("utf-") for text in texts)
        if ((is_written or is_read or is_piped) and not has_encoding) or (
            is_written and line_ends and "newline" not in keywords
        ):
            found.append(ast.unparse(call))
    return found


@pytest.mark.slow
def test_only_one_module_depends_on_the_operating_system() -> None:
    assert {name for name in PRODUCT if platform_uses(parsed(name))} == {"environment/support/platforms.py"}


@pytest.mark.slow
def test_text_has_the_same_encoding_and_line_ends_on_every_system() -> None:
    assert [(name, use) for name in PRODUCT for use in default_text_uses(parsed(name))] == []


def test_the_searches_for_platform_dependence_find_it() -> None:
    for text in ("import shlex", "from os import fork", "os.name", "signal.SIGKILL", "Path('/proc/1')"):
        assert platform_uses(ast.parse(text)), text
    for text in (
        "p.read_text()",
        "p.write_text(t, 'utf-8')",
        "open(p, 'w', newline='')",
        "run(c, text=True)",
    ):
        assert default_text_uses(ast.parse(text)), text


ON_EVERY_SYSTEM = re.compile(
    r"shlex.*|sys\.platform|os\.(name|kill|replace|rename)|start_new_session|(environment\.)?platforms\.SYSTEM"
)
"""Names that behave differently on Windows but exist there, so that tests may use them."""
NOT_EVERYWHERE = re.compile(r"mark\.(skipif|slow|long|verification|oracle)|@(linux|posix)\b")
"""Markers of tests that are skipped on some systems, or that only `.ci/run` starts."""


def unportable_tests(tree: ast.Module, helpers: Iterable[ast.Module] = ()) -> list[str]:
    """Return the unmarked tests that need what Windows lacks, directly or through a function, fixture or constant."""
    if any(re.match(r"pytestmark\b", text := ast.unparse(node)) and NOT_EVERYWHERE.search(text)
           for node in tree.body if isinstance(node, ast.Assign)):  # fmt: skip
        return []
    uses = nx.compose_all([uses_of(module) for module in (*helpers, tree)])
    return [
        node.name
        for node in tree.body
        if isinstance(node, ast.FunctionDef)
        and node.name.startswith("test_")
        and nx.has_path(uses, node.name, "<POSIX>")
        and not any(NOT_EVERYWHERE.search(f"@{ast.unparse(each)}") for each in node.decorator_list)
    ]


@cache
def uses_of(tree: ast.Module) -> nx.DiGraph:
    """Return a graph from each top-level name to the names that it uses, and to ``<POSIX>`` if it needs that."""
    graph = nx.DiGraph({"<POSIX>": []})
    for node in tree.body:
        if isinstance(node, ast.FunctionDef | ast.Assign):
            name = node.name if isinstance(node, ast.FunctionDef) else ast.unparse(node.targets[0])
            used = {
                getattr(each, "id", None) or getattr(each, "arg", None) or name for each in ast.walk(node)
            }
            if "hasattr" not in used and not all(map(ON_EVERY_SYSTEM.fullmatch, platform_uses(node))):
                used.add("<POSIX>")
            graph.add_edges_from((name, each) for each in used)
    return graph


@pytest.mark.slow
def test_quick_tests_need_nothing_that_windows_lacks() -> None:
    helpers = [parsed("tests/support/processes.py")]
    quick = [name for name in names_in("tests") if Path(name).name not in SLOW_MODULES]
    quick.remove("tests/project/test_structure.py")  # its examples are never run
    assert [(name, test) for name in quick for test in unportable_tests(parsed(name), helpers)] == []


def test_the_search_for_unportable_tests_follows_helpers_and_respects_markers() -> None:
    text = "def host():\n    return os.uname()\n{}def test_host(host):\n    pass\n"
    assert unportable_tests(ast.parse(text.format(""))) == ["test_host"]
    assert unportable_tests(ast.parse(text.format("@pytest.mark.skipif(os.name == 'nt')\n"))) == []


@pytest.mark.slow
def test_tests_read_and_write_text_in_the_same_encoding_on_every_system() -> None:
    found = {name: default_text_uses(parsed(name), line_ends=False) for name in names_in("tests")}
    assert {name: calls for name, calls in found.items() if calls} == {}


@pytest.mark.slow
def test_test_modules_can_be_imported_on_windows() -> None:
    posix_only = {"resource", "fcntl", "pwd", "grp", "pty", "termios"}
    for name in names_in("tests"):
        if re.search(
            rf"^(import|from) ({'|'.join(posix_only)})\b", (ROOT / name).read_text("utf-8"), re.MULTILINE
        ):
            top = [node for node in parsed(name).body if isinstance(node, ast.Import | ast.ImportFrom)]
            assert posix_only.isdisjoint(imports(ast.Module(list(top), []))), name


@pytest.mark.slow
def test_the_compiled_engine_loads_no_mesa() -> None:
    loaded = "import sys, experiments.compiled; print([name for name in ('mesa', 'pandas') if name in sys.modules])"
    assert python("-c", loaded).stdout == "[]\n"


@pytest.mark.slow
def test_the_environment_reads_no_private_state_of_agents() -> None:
    for name in names_in("environment"):
        if "/talks/" not in name and name != "environment/engine/questions.py":
            fields = {n.attr for n in ast.walk(parsed(name)) if isinstance(n, ast.Attribute)}
            assert not fields & {"minds", "b_a", "a_mood", "plan", "by_policy", "scripted"}, name


@pytest.mark.parametrize("name", FOLDERS)
def test_top_level_names_resolve_inside_the_repository(name: str) -> None:
    assert Path(str(load_module(name).__file__)).resolve().parent == folder_path(name)


def load_rules() -> dict[str, list[str]]:
    for path in rule_sources():
        importlib.import_module(path.relative_to(ROOT).with_suffix("").as_posix().replace("/", "."))
    return RULES


IDS = sorted(load_rules())


def covered(text: str) -> set[str]:
    """Return the rule ids in a text, expanding ranges such as R12-R18."""
    found = set(re.findall(r"\bR\d\d\b", text))
    for first, last in re.findall(r"\bR(\d\d)\s*(?:-|\u2013|to|\.\.)\s*R?(\d\d)\b", text):
        found |= {f"R{n:02d}" for n in range(int(first), int(last) + 1)}
    return found


def test_rule_ids_are_well_formed_and_many() -> None:
    assert len(IDS) >= 25
    assert all(re.fullmatch(r"R\d\d", i) for i in IDS)


@pytest.mark.parametrize("rule_id", IDS)
def test_rule_functions_are_compiled_unique_and_documented_with_their_id(rule_id: str) -> None:
    assert len(RULES[rule_id]) == len(set(RULES[rule_id]))
    for qualified in RULES[rule_id]:
        home, _, name = qualified.rpartition(".")
        module = importlib.import_module(home)
        function = getattr(module, name)
        assert numba.extending.is_jitted(function) and function.__doc__, qualified
        assert rule_id in covered(module.__doc__ or "") | covered(function.__doc__), qualified


@cache
def rule_tests() -> dict[str, set[str]]:
    """Map each test with rule ids in its name, such as ``test_r12_...``, to those ids."""
    return {
        f"{file}::{name}": ids
        for file in names_in("tests")
        for name in re.findall(r"^def (test_\w+)", (ROOT / file).read_text("utf-8"), re.MULTILINE)
        if (ids := set(name.upper().split("_")) & set(IDS))
    }


@pytest.mark.slow
def test_every_rule_has_a_test_named_after_it() -> None:
    assert set().union(*rule_tests().values()) == set(IDS)


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("checked", [{"R12", "R34"}, set(IDS)], ids=["two", "all"])
def test_a_test_named_after_a_rule_calls_that_rule(checked: set[str]) -> None:
    tests = {test: ids for test, ids in rule_tests().items() if ids & checked}
    done = python("-m", "tests.support.rules_called", *tests, CEASEFIRE_PLAIN="1", PYTEST_ADDOPTS="")
    called = json.loads(done.stdout.splitlines()[-1])
    assert {test: missing for test, ids in tests.items() if (missing := ids - set(called[test]))} == {}
    assert ["R34"] in called.values(), "calls must be recorded separately for each test"


def carries_a_rule(node: ast.AST) -> bool:
    """Return whether a node is a function decorated with ``@rule(...)``."""
    marks = node.decorator_list if isinstance(node, ast.FunctionDef) else []
    return any(isinstance(mark, ast.Call) and getattr(mark.func, "id", "") == "rule" for mark in marks)


@pytest.mark.slow
def test_the_rules_digest_covers_every_dependency_of_a_rule() -> None:
    """The digest keys the cache of compiled rules, so a constant from any other file could become stale."""
    inside = {path.relative_to(ROOT).as_posix() for path in rule_sources()}
    for name in FILES:
        tree = parsed(name)
        marked = b"@rule" in (ROOT / name).read_bytes()
        rules = [node for node in ast.walk(tree) if carries_a_rule(node)] if marked else []
        assert not rules or name in inside, f"{name} holds a rule and does not count"
        used = {node.id for rule in rules for node in ast.walk(rule) if isinstance(node, ast.Name)}
        for node in tree.body:
            if isinstance(node, ast.ImportFrom) and used & {a.asname or a.name for a in node.names}:
                home = str(node.module).replace(".", "/") + ".py"
                known = home in inside or home.endswith("compiler/kernel.py")
                assert known or not (ROOT / home).exists(), f"a rule in {name} uses {home}"
    assert re.fullmatch(r"[0-9a-f]{64}", rules_digest())


KEYS = sorted(schema())


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("key", KEYS)
def test_every_parameter_has_a_meaning_a_unit_a_source_and_a_range(key: str) -> None:
    spec = schema()[key]
    for field in ("unit", "source", "meaning"):
        assert str(getattr(spec, field)).strip(), field
    assert spec.status in STATUSES | {"fitted"}
    if spec.choices:
        assert spec.value in spec.choices
        assert len(set(spec.choices)) == len(spec.choices)
        return
    assert isinstance(spec.value, int | float)
    if spec.value == spec.unset:
        return  # other parameters decide, and have the range
    assert spec.low is not None, "a range, if only of one value"
    assert spec.high is not None, "a range, if only of one value"
    assert spec.min <= spec.low <= spec.value <= spec.high <= spec.max


TABLES = sorted(tables.columns())


@pytest.mark.parametrize("name", TABLES)
def test_every_table_column_has_a_unit_a_status_and_a_source(name: str) -> None:
    described = dict(tables.columns()[name])
    file = str(described.pop("file"))
    with (DATA / file).open(encoding="utf-8", newline="") as handle:
        header, *rows = list(csv.reader(handle))
    assert list(described) == header
    assert rows
    assert all(len(row) == len(header) for row in rows)
    assert all(cell.strip() for row in rows for cell in row)
    for column, meta in described.items():
        assert set(meta) >= {"unit", "status", "source"}, column
        assert all(str(v).strip() for v in meta.values()), column
        assert meta["status"] in STATUSES, column


def test_every_table_is_described() -> None:
    described = {str(dict(t)["file"]) for t in tables.columns().values()}
    draws = {"posterior.csv"}  # its columns are parameters, which the schema describes
    assert described == {path.name for path in DATA.glob("*.csv")} - draws


def test_shares_sum_to_one() -> None:
    assert sum(s.background_share for s in tables.sectors()) == pytest.approx(1.0)
    assert sum(t.weight for t in tables.targets()) == pytest.approx(1.0)


def test_the_line_is_1400_km_in_named_sectors() -> None:
    sectors = tables.sectors()
    assert sum(s.length_km for s in sectors) == pytest.approx(1400.0)
    assert len({s.name for s in sectors}) == len(sectors) >= 2
    assert all(0 <= s.coverage <= 1 and s.length_km > 0 and s.halting_capacity > 0 for s in sectors)


def test_the_states_are_35_and_the_united_states_and_ukraine() -> None:
    states = tables.states()
    groups = [s.group for s in states]
    assert (groups.count("coalition"), groups.count("usa"), groups.count("ukraine")) == (35, 1, 1)
    assert len({s.iso3 for s in states}) == len(states) == 37
    assert len({s.name for s in states}) == 37
    assert all(re.fullmatch("[A-Z]{3}", s.iso3) for s in states)
    assert all(s.weight >= 1 and 0 <= s.will <= 1 and 0 <= s.exposure <= 1 for s in states)
    coalition = tables.members(("coalition",))
    assert len(coalition) == 35
    assert len(tables.members(("europe",))) < 35


APART_AND_YET_USED = {("environment.log", "environment.talks.packages")}
"""The one permitted import from the talks: the log needs the names of packages, which affect no result."""


def module_file(module: str) -> Path | None:
    """Return the file of a project module, or None for any other module."""
    top, *rest = checkout_name(module).split(".")
    place = folder_path(top).joinpath(*rest)
    for path in (place.with_name(f"{place.name}.py"), place / "__init__.py"):
        if path.is_file() and top in FOLDERS:
            return path
    return None


def loaded_by(path: Path) -> set[str]:
    """Return the project modules that a file imports at run time."""
    tree = ast.parse(path.read_text(encoding="utf-8"))
    for node in ast.walk(tree):
        for field in ("body", "orelse"):
            inner = getattr(node, field, None)
            if isinstance(inner, list):
                kept = [
                    n for n in inner if not (isinstance(n, ast.If) and "TYPE_CHECKING" in ast.unparse(n.test))
                ]
                setattr(node, field, kept)
    found: set[str] = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            found |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom) and node.module:
            found |= {node.module, *(f"{node.module}.{alias.name}" for alias in node.names)}
    return {name for name in found if module_file(name)}


def test_files_left_out_of_the_loops_digest_hold_nothing_compiled() -> None:
    from environment.engine.sources import UNCOMPILED

    for name in UNCOMPILED:  # reading a file also shows that it has not moved
        assert not [module for module in imports(parsed(name)) if module.endswith(("kernel", "compiling"))]


@pytest.mark.slow
def test_the_compiled_loop_does_not_depend_on_the_talks() -> None:
    """The loop's digest excludes the talks, so a dependency on them could leave stale compiled code."""
    from environment.engine.sources import APART, UNCOMPILED, loop_sources

    names = [path.relative_to(ROOT).as_posix() for path in loop_sources()]
    assert not [name for name in names if name.startswith(APART)] and len(names) > 30
    assert all((ROOT / folder).is_dir() for folder in APART)
    everything = set(names_in("environment", "agents"))
    assert everything - set(names) == {name for name in everything if name.startswith((*APART, *UNCOMPILED))}
    apart = tuple(folder.strip("/").replace("/", ".") for folder in APART)
    todo = ["environment.loop", "agents.russia", "agents.ukraine"]
    seen, crossings = set(todo), set()
    while todo:
        module = todo.pop()
        path = module_file(module)
        assert path is not None
        for other in loaded_by(path):
            if other.startswith(apart):
                if other not in apart:
                    crossings.add((module, other))
            elif other not in seen:
                seen.add(other)
                todo.append(other)
    assert "environment.log" in seen and "environment.rules.draws" in seen
    assert crossings == APART_AND_YET_USED
