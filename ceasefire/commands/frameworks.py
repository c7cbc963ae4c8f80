"""``ceasefire frameworks``: list, show, check and create response frameworks."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import tomli_w

from analysis.wording.limits import announce_warnings
from environment.data import tables
from environment.errors import BadInput, ManyFaults
from environment.frameworks.framework import (
    Framework,
    from_text,
    leaves,
    load,
    load_measures,
    schema,
    shipped,
    short_title,
)
from environment.frameworks.sourced import table_of
from environment.frameworks.text import describe
from environment.support.formatting import filled, for_terminal
from environment.support.toml_files import is_toml
from experiments.designs.study import name_of
from experiments.settings.clauses import announce_adjustments, with_clauses
from experiments.settings.plain_names import stored_framework
from experiments.settings.scenario import listed_frameworks, meant_framework, resolve


def _load(name: str, settings: Mapping[str, Any]) -> Framework:
    unknown = [key for key in settings if not key.startswith("framework.")]
    if unknown:
        raise BadInput("--set", unknown[0], "a key of the framework, e.g. framework.tier_2.deadline_hours=48")
    changes = {key.removeprefix("framework."): value for key, value in settings.items()}
    source = meant_framework(stored_framework(name), None)
    loaded = load(source, known_states=[state.iso3 for state in tables.states()])
    framework, adjustments = with_clauses(loaded, changes, f"framework {name}")
    announce_adjustments(adjustments)
    return framework


def list_command() -> None:
    """Print the name and title of each built-in framework."""
    for name in listed_frameworks():
        print(filled(short_title(_load(name, {})), first=f"{name:<20} ", rest=" " * 21))
    print("\nceasefire frameworks show NAME describes one in plain English, clause by clause.")


def show_command(name: str, settings: Mapping[str, Any]) -> None:
    """Print a framework in plain English."""
    print(describe(_load(name, settings)))


def check_command(file: str) -> None:
    """Validate a framework file and print its description, or raise an error that lists all its faults."""
    try:
        framework = _load(file, {})
    except BadInput as fault:
        raise ManyFaults.of(fault) from None
    tiers = len(framework.tiers)
    print(
        for_terminal(
            f"{file}: valid. Framework {framework.name!r} with {tiers} tier{'' if tiers == 1 else 's'}.\n"
        )
    )
    print(describe(framework))
    announce_warnings(resolve(framework))


def new_command(name: str, source: str) -> None:
    """Write a commented framework file for the user to edit.

    Parameters
    ----------
    name
        The name of the new framework, or the path of its file.
    source
        The framework to copy.
    """
    path = Path(name if is_toml(name) else f"{name}.toml")
    own = path.stem if not is_toml(name) else name_of(path)
    if own in shipped():
        raise BadInput("NAME", name, "a name that no built-in framework has")
    text = template(_load(source, {}), own, source, str(path))
    from_text(text, str(path))
    if not path.parent.is_dir():
        raise BadInput("NAME", name, "a file in a folder that exists")
    try:
        with path.open("x", encoding="utf-8", newline="\n") as file:
            file.write(text)
    except FileExistsError:
        raise BadInput("NAME", name, f"a new file ({path} exists; nothing was written)") from None
    print(f"{path}: written. Edit it, then run: ceasefire frameworks check {path}")


HEAD = """\
{title}: a response framework, made from {source}.

Check it with `ceasefire frameworks check {file}`, read it back in English with
`ceasefire frameworks show {file}`, and run it with `ceasefire run --framework {file}`.

You may omit any table other than [tier_N], or any key in such a table. It then has its value in the plan.
To name a source, write a table in place of a value:
  deadline_hours = {{ value = 24, unit = "h", status = "stated", source = "Title, date" }}
with status stated (in the source), inferred (derived from the source) or assumed (judgement).

Measures: {measures}."""


def template(framework: Framework, name: str, source: str, file: str) -> str:
    """Return the commented TOML text of a new framework that copies the values of `framework`.

    Parameters
    ----------
    name
        The name of the new framework.
    source
        The name of the copied framework, for the opening comment.
    file
        The path of the new file, for the commands in the opening comment.
    """
    measures = ", ".join(load_measures())
    head = HEAD.format(title=name, source=source, file=file, measures=measures)
    lines = [f"# {line}".rstrip() for line in head.splitlines()]
    names = {"name": name, "title": _title(name), "summary": f"Made from {source}."}
    lines += ["", tomli_w.dumps(names).rstrip()]
    return "\n".join([*lines, *_values(framework)]) + "\n"


def _title(name: str) -> str:
    """Turn a name into a title: ``two-days`` becomes ``Two days``."""
    return name[:1].upper() + name[1:].replace("-", " ").replace("_", " ")


def _values(framework: Framework) -> Iterator[str]:
    """Yield the TOML lines of all of a framework's values, in schema order and under their table headings."""
    table = ""
    for key, leaf in leaves(framework).items():
        part, _, rest = key.partition(".")
        if rest and part != table:
            table = part
            yield from ("", *_heading(framework, part))
        if rest.startswith("measures.") and not leaf.value:
            continue
        yield from _commented(rest or key, leaf.value, schema()[key].words())


def _commented(key: str, value: object, comment: str) -> list[str]:
    """Return the TOML lines that assign a value to a dotted key, with a comment on the first line."""
    first, *others = tomli_w.dumps({"value": value}).removeprefix("value").splitlines()
    return [f"{key}{first}  # {comment}", *others]


def _heading(framework: Framework, part: str) -> Iterator[str]:
    """Yield the opening lines of a TOML table: a comment, its heading and, for a tier, its name."""
    about = table_of(Framework.model_fields[part])
    yield f"# {((about and about.__doc__) or '').strip().splitlines()[0]}"
    yield f"[{part}]"
    if part.startswith("tier_"):
        yield tomli_w.dumps({"name": getattr(framework, part).name}).rstrip()
