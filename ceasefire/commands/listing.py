"""``ceasefire list``: print the built-in studies, scenarios, frameworks, quantities and events."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from analysis.estimation.quantity_names import SURVIVAL_NAMES, name_of, released_name
from ceasefire.commands.output import print_json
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
    "events": "ceasefire effects DIR --quantity NAME --by FIELD",
}
"""For each kind of built-in, a command that uses one."""
FOLDERS = {"studies": study.SHIPPED, "scenarios": scenario.SHIPPED}


class Entry(NamedTuple):
    """A built-in study, scenario, framework, quantity or event. The description of a study is its question.

    Only a quantity has a topic and a key.
    """

    name: str
    title: str
    description: str
    topic: str = ""
    key: str = ""

    def as_json(self) -> dict[str, object]:
        """Return the entry for programs, which know a quantity by its released name."""
        texts = {"title": self.title, "description": self.description}
        if not self.key:
            return {"name": self.name, **texts}
        return {"name": released_name(self.key), **texts, "preferred_name": self.name, "topic": self.topic}


def built_ins(kind: str) -> list[Entry]:
    """Return the built-ins of one of the `KINDS`: quantities and events by topic, and the others by name."""
    if kind == "quantities":
        return [*_quantities()]
    if kind == "events":
        return [*_events()]
    if kind == "frameworks":
        listed = map(frameworks.load, scenario.listed_frameworks())
        return [Entry(framework.name, framework.title, framework.summary) for framework in listed]
    entries = []
    for path in FOLDERS[kind].glob("*.toml"):
        table = read_toml(path)
        description = table["question" if kind == "studies" else "summary"]
        entries.append(Entry(path.stem, table["title"], description))
    return sorted(entries)


def _quantities() -> Iterator[Entry]:
    from analysis.estimation.quantities import KEYS_BY_TOPIC, QUANTITIES, RELATIVE_QUANTITIES  # loads NumPy
    from analysis.estimation.talks_quantities import LISTED_QUANTITIES, TOPIC

    for topic, keys in (KEYS_BY_TOPIC | {TOPIC: [*LISTED_QUANTITIES]}).items():
        for key in keys:
            if level := QUANTITIES.get(key) or LISTED_QUANTITIES.get(key):
                title, note = level.words.format(year="a year"), f"{level.definition} {level.note}".strip()
                unit = (level.unit or "number") + (" per year in force" if level.yearly else "")
            elif relative := RELATIVE_QUANTITIES.get(key):
                baseline = "Ukraine alone" if relative.kind == "split" else "monitoring only"
                title, unit, note = relative.words, relative.unit, f"The baseline is {baseline}."
            else:
                title, unit, note = SURVIVAL_NAMES[key], "%" if key == "survival" else "percentage points", ""
            yield Entry(name_of(key), title, f"Unit: {unit}. {note}".strip(), topic, key)


def _events() -> Iterator[Entry]:
    from analysis.estimation.event_kinds import EVENTS  # loads NumPy

    for name, kind in EVENTS.items():
        yield Entry(name, kind.title, f"Fields: {kind.describe_fields() or 'none'}. {kind.remark}".strip())


def list_command(kind: str | None, form: str) -> None:
    """Print the built-ins of one kind with their descriptions or, if `kind` is None, the titles of all."""
    listed = {each: built_ins(each) for each in KINDS if kind in (None, each)}
    if form == "json":
        records = {each: [entry.as_json() for entry in entries] for each, entries in listed.items()}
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
    topic = ""
    for entry in entries:
        if entry.topic != topic:
            topic = entry.topic
            yield f"\n {topic}"
        label = f"  {entry.name}"
        title = frameworks.short_title(frameworks.load(entry.name)) if kind == "frameworks" else entry.title
        for text in (title, entry.description if described else ""):
            for line in textwrap.wrap(text, max(text_width() - indent, 20), break_on_hyphens=False):
                yield label.ljust(indent) + line
                label = ""
