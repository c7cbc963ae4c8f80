"""Record what a release's users can put in their input files, so that these files keep loading.

Run this in a checkout of the release:

    python tests/released/inventory.py tests/released/VERSION

It writes inventory.json (the keys, with valid values) and files.tar.xz (the built-in frameworks, scenarios and
studies, which users copy) into that folder. `test_released.py` checks every later version against them.
"""

from __future__ import annotations

import io
import json
import math
import sys
import tarfile
from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

import click

SHIPPED = {
    "frameworks": "environment/data/frameworks/*.toml",
    "scenarios": "experiments/scenarios/*.toml",
    "studies": "experiments/studies/*.toml",
}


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


def input_keys() -> dict[str, Any]:
    """Return the keys of every kind of input file, with valid values."""
    return {
        "scenario_keys": scenario_keys(),
        "framework_keys": framework_keys(),
        "talks_keys": talks_keys(),
        "study_keys": study_keys(),
    }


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
def main(target: Path) -> None:
    """Write the inventory of the checkout in the current folder into TARGET."""
    root = Path.cwd()
    sys.path.insert(0, str(root))
    target.mkdir(parents=True, exist_ok=True)
    (target / "inventory.json").write_text(text_of(input_keys()), "utf-8", newline="\n")
    (target / "files.tar.xz").write_bytes(shipped(root))


def text_of(found: Mapping[str, Mapping[str, Any]]) -> str:
    """Format an inventory as JSON with one entry per line, which keeps diffs readable."""
    parts = []
    for name, entries in sorted(found.items()):
        rows = sorted(entries.items())
        lines = ",\n".join(f"  {json.dumps(key)}: {json.dumps(value, sort_keys=True)}" for key, value in rows)
        parts.append(f" {json.dumps(name)}: {{\n{lines}\n }}")
    return "{\n" + ",\n".join(parts) + "\n}\n"


if __name__ == "__main__":
    main()
