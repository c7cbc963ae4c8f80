"""Record the public interface of a release: its commands, file keys, columns and Python API.

Run this in a checkout of the release, with all extras installed:

    python tests/released/inventory.py tests/released/VERSION [--quick]

It writes inventory.json and files.tar.xz (the built-in frameworks, scenarios and studies, which users copy) into that
folder. `test_released.py` checks every later version against them. With `--quick`, no command is run and the recorded
outputs are kept. Releases up to 0.3.0 also promised their undocumented names, which their modules.txt lists.
"""

from __future__ import annotations

import importlib
import inspect
import io
import json
import math
import os
import re
import sys
import tarfile
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any
from unittest.mock import patch

import click
from click.testing import CliRunner

API_REFERENCE = "docs/reference/api.md"
SHIPPED = {
    "frameworks": "environment/data/frameworks/*.toml",
    "scenarios": "experiments/scenarios/*.toml",
    "studies": "experiments/studies/*.toml",
}


def commands(command: click.Command, name: str = "") -> dict[str, Any]:
    """Return the parameters of a command and all its subcommands, by command name."""
    context = click.Context(command)
    found: dict[str, Any] = {
        name: {said["name"]: said for said in map(_parameter, command.get_params(context))}
    }
    if isinstance(command, click.Group):
        for inner in command.list_commands(context):
            each = command.get_command(context, inner)
            assert each is not None
            found |= commands(each, f"{name} {inner}".strip())
    return found


def _parameter(parameter: click.Parameter) -> dict[str, Any]:
    said = parameter.to_info_dict()
    kind = said["type"]
    found = {
        key: said.get(key) for key in ("name", "opts", "secondary_opts", "required", "nargs", "multiple")
    }
    found |= {key: kind[key] for key in ("choices", "min", "max") if kind.get(key) is not None}
    default = said.get("default")
    plain = isinstance(default, bool | int | float | str)
    return found | {"flag": bool(said.get("is_flag")), "default": default if plain else None}


def exit_codes() -> dict[str, int]:
    """Return the exit code of each error class."""
    errors = importlib.import_module("environment.errors")
    kinds = [kind for _, kind in inspect.getmembers(errors, inspect.isclass) if hasattr(kind, "exit_code")]
    return {kind.__name__: kind.exit_code for kind in kinds}


def _accepted(values: Iterable[Any], accepts: Callable[[Any], object]) -> list[Any]:
    """Return the distinct values for which `accepts` raises no `CeasefireError`."""
    from environment.errors import CeasefireError

    found = []
    for value in values:
        try:
            accepts(value)
        except CeasefireError:
            continue
        if value not in found:
            found.append(value)
    return found


def _candidates(spec: Any) -> Iterator[Any]:
    """Yield a parameter's default, its choices and the ends of its ranges."""
    yield spec.value
    yield from spec.choices
    for end in (spec.low, spec.high, spec.min, spec.max):
        if end is not None and math.isfinite(end):
            yield int(end) if isinstance(spec.value, int) else float(end)


def scenario_keys() -> dict[str, list[Any]]:
    """Return valid example values for every key of ``--set`` and of scenario files."""
    from environment.parameters import schema
    from experiments.settings.scenario import resolve

    keys = {"reliability": [0.0, 0.5, 1.0]} | {key: list(_candidates(spec)) for key, spec in schema().items()}
    return {
        key: _accepted(values, lambda value, key=key: resolve(settings={key: value}))
        for key, values in keys.items()
    }


def talks_keys() -> dict[str, list[Any]]:
    """Return valid example values for every setting of the negotiations."""
    from environment.talks.parameters import schema, values

    return {
        key: _accepted(_candidates(spec), lambda value, key=key: values({key: value}))
        for key, spec in schema().items()
    }


def framework_keys() -> dict[str, list[list[Any]]]:
    """Return, for every key of a framework file, pairs of a built-in framework and a value that is valid in it."""
    from environment.frameworks import framework as frameworks

    built_in = {name: frameworks.leaves(frameworks.load(name)) for name in frameworks.shipped()}
    found: dict[str, list[list[Any]]] = {}
    for key, leaf in frameworks.schema().items():
        values: list[Any] = [list(v) if isinstance(v, tuple) else v for v in
                             (leaves[key].value for leaves in built_in.values() if key in leaves)]  # fmt: skip
        if leaf.kind is bool:
            values += [True, False]
        elif leaf.kind in (int, float):
            values += [leaf.kind(leaf.low), leaf.kind(leaf.high)]
        else:
            values += [[each] if leaf.kind is tuple else each for each in leaf.choices]
        found[key] = []
        for value in _accepted(values, lambda _: None):
            homes = _accepted(
                built_in, lambda name, key=key, value=value: frameworks.load(name, {key: value})
            )
            found[key] += [[homes[0], value]] if homes else []
    return found


def study_keys() -> dict[str, list[str]]:
    """Return the allowed choices of every dotted key of a study file."""
    from experiments.designs.study import Study

    schema = Study.model_json_schema()
    found: dict[str, list[str]] = {"frameworks": []}

    def visit(node: Mapping[str, Any], place: str) -> None:
        node = schema["$defs"][node["$ref"].rpartition("/")[2]] if "$ref" in node else node
        if place and ("properties" not in node or place not in found):
            found.setdefault(place, [])
        found.setdefault(place, []).extend(map(str, node.get("enum", [])))
        for name, inner in node.get("properties", {}).items():
            visit(inner, f"{place}.{name}".strip("."))
        for inner in (
            *node.get("anyOf", []),
            *([node["items"]] if isinstance(node.get("items"), dict) else []),
        ):
            visit(inner, place)

    visit(schema, "")
    return {key: choices for key, choices in found.items() if key}


def imports(reference: str) -> dict[str, dict[str, dict[str, list[str]]]]:
    """Return the parameters and members of each object in the tables of the API reference, by module and name.

    A method has an entry of its own, ``Class.method``, so that its parameters are recorded too.
    """
    found: dict[str, dict[str, dict[str, list[str]]]] = {}
    for module, name, cell in re.findall(
        r"^\| `(ceasefire[\w.]*)\.(\w+)` \|[^|]*\|(.*)", reference, re.MULTILINE
    ):
        public = getattr(importlib.import_module(module), name)
        members = {member: getattr(public, member) for member in re.findall(r"`(\w+)`", cell)}
        entries = found.setdefault(module, {})
        entries[name] = {"members": sorted({*members, *getattr(public, "_fields", ())})} | _parameters(public)
        entries |= {f"{name}.{key}": _parameters(each) for key, each in members.items() if _parameters(each)}
    return found


def _parameters(public: object) -> dict[str, list[str]]:
    """Return the named parameters of a callable as an inventory entry, which is empty if there are none."""
    try:
        parameters = inspect.signature(public).parameters.values()
    except (TypeError, ValueError):
        return {}
    named = [each.name for each in parameters if each.kind in (each.POSITIONAL_OR_KEYWORD, each.KEYWORD_ONLY)]
    return {"parameters": named} if {*named} - {"self"} else {}


GRID = """
name = "tiny"
title = "Tiny"
question = "Does it run?"
runs = 6
days = 20.0
[parameters]
reliability = [0.0, 1.0]
"""
TALKS = """
name = "tiny-talks"
title = "Tiny talks"
question = "Do they run?"
kind = "talks"
arms = ["full"]
runs = 2
[parameters]
reliability = [0.5]
"""
SAMPLED = """
name = "tiny-{0}"
title = "Tiny {0}"
question = "Does it run?"
runs = 4
days = 10.0
[sample]
method = "{0}"
size = {1}
{2}
"""
SIGNS = """
[tiny]
framework = "multi-tier"
from = { reliability = 0.1, scenario.days = 10 }
to = { reliability = 0.9, scenario.days = 10 }
outcome = "violence"
expected = "none"
"""
KEYS = 'keys = ["ladder.expanded_attack.loss", "halting.by_ukraine"]'
FILES = {
    "tiny.toml": GRID,
    "talks.toml": TALKS,
    "sobol.toml": SAMPLED.format("sobol", 8, KEYS),
    "morris.toml": SAMPLED.format("morris", 4, KEYS),
    "latin-hypercube.toml": SAMPLED.format("latin-hypercube", 24, KEYS),
    "signs.toml": SIGNS,
    "posterior.toml": SAMPLED.format("posterior", 4, "\n[parameters]\nreliability = [0.0, 1.0]"),
}
JSON = "--format json"
QUICK = {
    "run": f"run --days 20 {JSON} --log events.jsonl",
    "frameworks": "frameworks",
    "frameworks show": "frameworks show multi-tier",
    "frameworks check": "frameworks check own.toml",
    "sweep": f"sweep tiny.toml --workers 1 --out tiny {JSON}",
    "verify": f"verify tiny {JSON}",
    "effects": f"effects tiny {JSON}",
    "predict": "predict",
    "list": f"list {JSON}",
    "unknown framework": "run --framework nowhere",
    "unknown key": "run --set nowhere=1",
    "unknown option": "run --nowhere",
    "no such folder": "verify nowhere",
    "a folder that holds a sweep": "sweep tiny.toml --workers 1 --out tiny",
}
"""Commands that take a second or two, each run in the same folder after those before it."""
SLOW = {
    "report": f"report tiny {JSON}",
    "trace": f"trace tiny.effect.1 --report tiny {JSON}",
    "compare": f"compare none multi-tier --runs 2 --set scenario.days=10 --workers 1 --out compared {JSON}",
    "change": "compare multi-tier --change verification.delay_hours=6 --runs 2 --set scenario.days=10 "
    f"--workers 1 --out changed {JSON}",
    "tidy": f"report changed --tidy tidy.csv {JSON}",
    "ranges": f"compare plan --set reliability=0.2..0.6 --runs 400 --days 5 --workers 1 --out ranges {JSON}",
    "outlook": f"outlook --day 2 --major-attacks 0 --days 5 --runs 120 --workers 1 --out odds {JSON}",
    "package": f"talks --package line=zone --runs 4 --out package {JSON}",
    "signs": f"validate --signs signs.toml --runs 2 --workers 1 --out signs {JSON}",
    "latin hypercube": f"sweep latin-hypercube.toml --workers 1 --out latin-hypercube {JSON}",
    "morris": f"sweep morris.toml --workers 1 --out morris {JSON}",
    "sobol": f"sweep sobol.toml --workers 1 --out sobol {JSON}",
    "posterior": f"sweep posterior.toml --workers 1 --out posterior {JSON}",
    "validate": f"validate --runs 10 --draws 0 --workers 1 --out validated {JSON}",
    "solve": f"solve --runs 2 --out solved {JSON}",
    "talks": f"talks --days 60 {JSON}",
    "sweep of talks": f"sweep talks.toml --workers 1 --out talks {JSON}",
    "design": f"design --budget 2 --draws 0 --tiers 1 --objectives exploitability,war --out designed {JSON}",
    "calibrate": f"calibrate --sets 60 --unseen 20 --draws 50 --out calibrated {JSON}",
}
SMALLER = {
    "validate": "--runs 4",
    "solve": "--set opportunities.value_points=1 --set readiness.initial=1.0 --set readiness.wear=0.0 "
    "--set cohesion.fatigue_highest=0.0 --set us.changes_per_year=0.0",
    # The solutions are null without a zone of agreement, which a firm Russia leaves only in some draws.
    "talks": "--set talks.red_lines=cost --set weight.russia.aims=0",
    "sweep of talks": "--set worth.runs=2 --set worth.years=1.5",
    "design": "--workers 1",
    "calibrate": "--workers 1",
}
"""Options that make a recorded command faster without changing its keys or columns."""


def as_run(name: str, words: str) -> str:
    """Adapt a recorded command line so that it is fast and produces all of its keys."""
    # Which kinds of event the first weeks have depends on the model; a year of this run has them all.
    longer = words.replace("run --days 20", "run --days 365 --replication 2")
    return f"{longer} {SMALLER.get(name, '')}"


@contextmanager
def reduced_searches() -> Iterator[None]:
    """Reduce the work of `design`, `validate` and `calibrate` without changing the columns that they write."""
    from ceasefire.publishing.calibration.space import settings
    from ceasefire.solvers.design import improve

    whole = improve.alternatives
    sizes = {
        "sizes": {"observed": 2, "early": 6, "months": 2, "population": 5},
        "surrogate": {"learn": 40},
        "sampler": {"burn": 100, "steps": 300},
        "ranks": {"replicates": 60, "cloud": 2000},
        "predictive": {"draws": 5},
    }
    with ExitStack() as stack:
        stack.enter_context(patch.object(improve, "alternatives", lambda *given: whole(*given)[:1]))
        stack.enter_context(patch("analysis.evidence.patterns.RESAMPLES", 20))
        for table, values in sizes.items():
            stack.enter_context(patch.dict(settings()[table], values))
        yield


def write_inputs(folder: Path, framework: str) -> None:
    """Write the input files of the recorded commands; `framework` is the text of a built-in framework."""
    for name, text in FILES.items():
        (folder / name).write_text(text, "utf-8")
    own = re.sub(r'^name = ".*"$', 'name = "own"', framework, count=1, flags=re.MULTILINE)
    (folder / "own.toml").write_text(own, "utf-8")


def output(main: click.Command, words: str, folder: Path) -> dict[str, Any]:
    """Run a command and return its exit code, its JSON keys and the columns of the files that it wrote."""
    before = set(folder.rglob("*"))
    here = Path.cwd()
    os.chdir(folder)
    try:
        done = CliRunner().invoke(main, words.split(), prog_name="ceasefire")
    finally:
        os.chdir(here)
    found: dict[str, Any] = {"words": words, "exit_code": done.exit_code}
    if done.exit_code == 0 and JSON in words:
        found["keys"] = sorted(keys(json.loads(done.stdout)))
    files: dict[str, list[str]] = {}
    for path in sorted(set(folder.rglob("*")) - before):
        name = re.sub(r"runs/.*", "runs", path.relative_to(folder).as_posix())
        files.setdefault(name, []).extend(
            column for column in columns(path) if column not in files.get(name, [])
        )
    return found | {"files": {name: sorted(said) for name, said in files.items() if said}}


def keys(value: Any, place: str = "") -> set[str]:
    """Return the dotted path of every key in nested JSON. The items of a list share one path."""
    if isinstance(value, Mapping):
        inner = [(f"{place}.{key}".strip("."), each) for key, each in value.items()]
        return {name for name, _ in inner}.union(*(keys(each, name) for name, each in inner))
    return set().union(*(keys(each, f"{place}[]") for each in value)) if isinstance(value, list) else set()


def columns(path: Path) -> list[str]:
    """Return the columns of a table file or the keys of a JSON file."""
    if path.suffix == ".csv":
        return path.read_text("utf-8").partition("\n")[0].split(",")
    if path.suffix == ".parquet":
        import pyarrow.parquet as pq

        return list(pq.read_schema(path).names)
    if path.suffix == ".jsonl":
        return sorted({key for line in path.read_text("utf-8").splitlines() for key in json.loads(line)})
    if path.suffix == ".json" and path.name not in (
        "numbers.json",
        "manifest.json",
        "ro-crate-metadata.json",
    ):
        return sorted(keys(json.loads(path.read_text("utf-8"))))
    return []


def events() -> list[str]:
    """Return the names of all event types in the event log."""
    from environment.log import Event

    return [event.name.lower() for event in Event]


def offered(root: Path) -> dict[str, Any]:
    """Return the parts of the inventory that can be read without running a command."""
    import ceasefire

    return {
        "commands": commands(ceasefire.main),
        "exit_codes": exit_codes(),
        "scenario_keys": scenario_keys(),
        "framework_keys": framework_keys(),
        "talks_keys": talks_keys(),
        "study_keys": study_keys(),
        "imports": imports((root / API_REFERENCE).read_text("utf-8")),
        "events": events(),
    }


def outputs(root: Path) -> dict[str, Any]:
    """Run every recorded command and return its exit code, keys and columns."""
    import ceasefire

    found: dict[str, Any] = {}
    with tempfile.TemporaryDirectory() as place, reduced_searches():
        folder = Path(place)
        write_inputs(folder, (root / SHIPPED["frameworks"].replace("*", "multi-tier")).read_text("utf-8"))
        for name, words in (QUICK | SLOW).items():
            began = time.process_time()
            found[name] = output(ceasefire.main, as_run(name, words), folder) | {"words": words}
            taken = time.process_time() - began
            print(f"exit code {found[name]['exit_code']} {taken:5.1f} s  ceasefire {words}", file=sys.stderr)
    return found


def shipped(root: Path) -> bytes:
    """Return the built-in frameworks, scenarios and studies as a reproducible archive."""
    held = io.BytesIO()
    with tarfile.open(fileobj=held, mode="w:xz", preset=9) as archive:
        for kind, glob in SHIPPED.items():
            for path in sorted(root.glob(glob)):
                member = tarfile.TarInfo(f"{kind}/{path.name}")
                member.size = path.stat().st_size
                archive.addfile(member, io.BytesIO(path.read_bytes()))
    return held.getvalue()


@click.command()
@click.argument("target", type=click.Path(file_okay=False, path_type=Path))
@click.option("--quick", is_flag=True, help="Run no command; keep the outputs that TARGET has.")
def main(target: Path, quick: bool) -> None:
    """Write the inventory of the checkout in the current folder into TARGET."""
    root, file = Path.cwd(), target / "inventory.json"
    if quick and not file.is_file():
        raise click.UsageError(f"--quick renews an inventory, and there is no {file}")
    sys.path.insert(0, str(root))
    found = offered(root)
    found["outputs"] = json.loads(file.read_text("utf-8"))["outputs"] if quick else outputs(root)
    target.mkdir(parents=True, exist_ok=True)
    file.write_text(text_of(found), "utf-8", newline="\n")
    (target / "files.tar.xz").write_bytes(shipped(root))


def text_of(found: Mapping[str, Mapping[str, Any] | list[str]]) -> str:
    """Format an inventory as JSON with one entry per line, which keeps diffs readable."""
    parts = []
    for name, entries in sorted(found.items()):
        rows = sorted(entries.items()) if isinstance(entries, Mapping) else [(each, True) for each in entries]
        lines = ",\n".join(f"  {json.dumps(key)}: {json.dumps(value, sort_keys=True)}" for key, value in rows)
        parts.append(f" {json.dumps(name)}: {{\n{lines}\n }}")
    return "{\n" + ",\n".join(parts) + "\n}\n"


if __name__ == "__main__":
    main()
