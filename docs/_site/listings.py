"""Generate the listings of the reference pages from the code. Each listing yields blocks of Markdown."""

from __future__ import annotations

import inspect
import re
import textwrap
from collections.abc import Callable, Iterable, Iterator, Mapping

import click

import ceasefire
from analysis.quantities import QUANTITIES, RELATIVE_QUANTITIES
from environment import frameworks, parameters
from environment.framework_text import describe
from environment.measures import load_measures
from environment.parameters import Spec
from environment.talks import parameters as talks
from experiments import scenario
from experiments.study import load_study, shipped_studies


def escape(text: object) -> str:
    """Return text on one line, with Markdown's special characters escaped outside backticks."""
    line = " ".join(str(text).split())
    return re.sub(r"(`[^`]*`)|[\\*_<\[\]]", lambda found: found[1] or f"\\{found[0]}", line)


def table(headings: list[str], rows: Iterable[Iterable[object]]) -> str:
    """Return a Markdown table."""
    lines = [headings, ["---"] * len(headings), *rows]
    return "\n".join("| " + " | ".join(escape(x).replace("|", r"\|") for x in line) + " |" for line in lines)


def commands(parent: click.Context | None = None) -> Iterator[str]:
    """Yield the usage, description and options of every command and subcommand."""
    parent = parent or click.Context(ceasefire.main, info_name="ceasefire", show_default=True)
    if not isinstance(parent.command, click.Group):
        return
    for name, command in parent.command.commands.items():
        context = click.Context(command, parent, name)
        yield f"{'###' if parent.parent else '##'} {name}"
        yield f"```text\n{command.get_usage(context)}\n```"
        for text in (command.help, command.epilog):
            for paragraph in inspect.cleandoc(text or "").partition("\f")[0].split("\n\n"):
                prose, _, verbatim = paragraph.partition("\b\n")
                yield escape(prose)
                if verbatim:
                    yield f"```text\n{textwrap.dedent(verbatim)}\n```"
        if options := [record for option in command.params if (record := option.get_help_record(context))]:
            yield table(["Option", "Description"], ((f"`{flag}`", meaning) for flag, meaning in options))
        yield from commands(context)


def parameter_groups(specs: Mapping[str, Spec]) -> Iterator[str]:
    """Yield a description of every parameter, grouped by the first part of its key."""
    for group in sorted({key.partition(".")[0] for key in specs}):
        yield f"### {group}"
        for key, spec in specs.items():
            if key.partition(".")[0] == group:
                plausible = "" if spec.low is None else f" Plausible range: {spec.low:g} to {spec.high:g}."
                details = f"Allowed: {spec.allowed}.{plausible} Source: {spec.source.rstrip('.')}."
                yield (
                    f"`{key} = {spec.value!r}` ({spec.status})\\\n"
                    f"{escape(spec.meaning[:1].upper() + spec.meaning[1:]).rstrip('.')}.\\\n"
                    f"<small>{escape(details)}</small>"
                )


def all_parameters() -> Iterator[str]:
    """Yield the parameters of cease-fires and of negotiations."""
    yield "## Cease-fire parameters"
    yield from parameter_groups(parameters.schema())
    yield "## Negotiation parameters"
    yield from parameter_groups(talks.schema())


def built_in_frameworks() -> Iterator[str]:
    """Yield the clauses and sources of every built-in framework."""
    for name in frameworks.shipped():
        yield f"## {name}"
        yield f"```text\n{describe(frameworks.load(name))}\n```"


def framework_keys() -> Iterator[str]:
    """Yield tables of the keys of a framework file and of the measures that a tier can name."""
    keys = {re.sub(r"tier_\d", "tier_N", key): leaf.words() for key, leaf in frameworks.schema().items()}
    yield table(["Key", "Allowed values"], ((f"`{key}`", allowed) for key, allowed in keys.items()))
    yield table(
        ["Measure", "Description", "Involves combat"],
        ((f"`{key}`", x.words, "yes" if x.kinetic.value else "no") for key, x in load_measures().items()),
    )


def studies() -> Iterator[str]:
    """Yield tables of the built-in studies and scenarios."""
    yield "## Studies"
    yield table(["Name", "Question"], ((f"`{x}`", load_study(x).question) for x in shipped_studies()))
    yield "## Scenarios"
    rows = ((f"`{name}`", *scenario.title_and_summary(name)) for name in scenario.shipped())
    yield table(["Name", "Title", "Description"], rows)


def quantities() -> Iterator[str]:
    """Yield tables of the quantities that are estimated for an arm, and of those that compare two arms."""
    rows = (
        (f"`{key}`", each.words.format(year="a year"), each.unit, ", ".join(f"`{x}`" for x in each.columns))
        for key, each in QUANTITIES.items()
    )
    yield table(["Quantity", "Meaning", "Printed in", "Columns of the runs"], rows)
    yield "These quantities exist only in comparison with a baseline:"
    relative = (
        (f"`{key}`", each.words, each.unit, f"`{each.of}`") for key, each in RELATIVE_QUANTITIES.items()
    )
    yield table(["Quantity", "Meaning", "Printed in", "Needs"], relative)


LISTINGS: dict[str, Callable[[], Iterable[str]]] = {
    "commands": commands,
    "parameters": all_parameters,
    "frameworks": built_in_frameworks,
    "framework keys": framework_keys,
    "studies": studies,
    "quantities": quantities,
}
"""The listing that replaces each ``<!-- generated: NAME -->`` comment."""
