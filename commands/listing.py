"""``ceasefire list``: print the built-in studies, scenarios, frameworks and quantities."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from commands.output import print_json
from environment.frameworks import framework as frameworks
from environment.support.platforms import text_width
from environment.support.toml_files import read_toml
from experiments.designs import study
from experiments.settings import scenario

KINDS = {
    "studies": "ceasefire sweep NAME",
    "scenarios": "ceasefire run --scenario NAME",
    "frameworks": "ceasefire compare NAME",
    "quantities": "ceasefire compare plan --quantity NAME",
}
"""For each kind of built-in, a command that uses one."""
FOLDERS = {
    "studies": study.SHIPPED,
    "scenarios": scenario.SHIPPED,
    "frameworks": frameworks.DATA / "frameworks",
}


class Entry(NamedTuple):
    """A built-in study, scenario, framework or quantity. The description of a study is its question."""

    name: str
    title: str
    description: str
    caveats: Sequence[str]


def built_ins(kind: str) -> list[Entry]:
    """Return the built-ins of one of the `KINDS`, sorted by name."""
    if kind == "quantities":
        return sorted(_quantities())
    entries = []
    for path in FOLDERS[kind].glob("*.toml"):
        table = read_toml(path)
        description = table["question" if kind == "studies" else "summary"]
        caveats = frameworks.caveats([path.stem]) if kind == "frameworks" else []
        entries.append(Entry(path.stem, table["title"], description, caveats))
    return sorted(entries)


def _quantities() -> Iterator[Entry]:
    from analysis.estimation.quantities import QUANTITIES, RELATIVE_QUANTITIES, SURVIVAL_NAMES  # loads NumPy

    for name, words in SURVIVAL_NAMES.items():
        yield Entry(name, words, "Unit: %." if name == "survival" else "Unit: percentage points.", [])
    for each in QUANTITIES.values():
        unit = (each.unit or "number") + (" per year in force" if each.yearly else "")
        yield Entry(each.name, each.words.format(year="a year"), f"Unit: {unit}. {each.note}".strip(), [])
    for name, relative in RELATIVE_QUANTITIES.items():
        baseline = "Ukraine alone" if relative.kind == "split" else "monitoring only"
        yield Entry(name, relative.words, f"Unit: {relative.unit}. The baseline is {baseline}.", [])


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
    yield f"{kind.capitalize()} ({KINDS[kind]}):"
    indent = 4 + max(len(entry.name) for entry in entries)
    for entry in entries:
        label = f"  {entry.name}"
        title = frameworks.short_title(frameworks.load(entry.name)) if kind == "frameworks" else entry.title
        for text in (title, entry.description if described else "", *entry.caveats):
            for line in textwrap.wrap(text, max(text_width() - indent, 20), break_on_hyphens=False):
                yield label.ljust(indent) + line
                label = ""
