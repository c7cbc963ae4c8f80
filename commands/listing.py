"""``ceasefire list``: print the built-in studies, scenarios and frameworks."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from commands.output import print_json
from environment import frameworks
from environment.platforms import text_width
from environment.toml_files import read_toml
from experiments.designs import study
from experiments.settings import scenario

KINDS = {
    "studies": (study.SHIPPED, "ceasefire sweep NAME"),
    "scenarios": (scenario.SHIPPED, "ceasefire run --scenario NAME"),
    "frameworks": (frameworks.DATA / "frameworks", "ceasefire compare NAME"),
}
"""For each kind of built-in, the folder of its TOML files and a command that uses one."""


class Entry(NamedTuple):
    """A built-in study, scenario or framework. The description of a study is its question."""

    name: str
    title: str
    description: str
    caveats: Sequence[str]


def built_ins(kind: str) -> list[Entry]:
    """Return the built-in "studies", "scenarios" or "frameworks", sorted by name."""
    folder, _ = KINDS[kind]
    entries = []
    for path in folder.glob("*.toml"):
        table = read_toml(path)
        description = table["question" if kind == "studies" else "summary"]
        caveats = frameworks.caveats([path.stem]) if kind == "frameworks" else []
        entries.append(Entry(path.stem, table["title"], description, caveats))
    return sorted(entries)


def list_command(kind: str | None, form: str) -> None:
    """Print the built-ins of one kind with their descriptions or, if `kind` is None, the titles of all."""
    listed = {each: built_ins(each) for each in KINDS if kind in (None, each)}
    if form == "json":
        records = {each: [entry._asdict() for entry in entries] for each, entries in listed.items()}
        print_json(records)
        return
    sections = ["\n".join(_lines(each, entries, kind is not None)) for each, entries in listed.items()]
    if kind is None:
        sections.append("For descriptions, name one kind: ceasefire list studies")
    print(*sections, sep="\n\n")


def _lines(kind: str, entries: Sequence[Entry], described: bool) -> Iterator[str]:
    """Yield the heading of one kind of built-in, then its names with their wrapped texts."""
    yield f"{kind.capitalize()} ({KINDS[kind][1]}):"
    indent = 4 + max(len(entry.name) for entry in entries)
    for entry in entries:
        label = f"  {entry.name}"
        title = frameworks.short_title(frameworks.load(entry.name)) if kind == "frameworks" else entry.title
        for text in (title, entry.description if described else "", *entry.caveats):
            for line in textwrap.wrap(text, max(text_width() - indent, 20), break_on_hyphens=False):
                yield label.ljust(indent) + line
                label = ""
