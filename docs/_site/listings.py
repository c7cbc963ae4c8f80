"""Generate the listings of the reference pages from the code. Each yields blocks of Markdown, or whole pages."""

from __future__ import annotations

import inspect
import re
import textwrap
from collections.abc import Callable, Iterable, Iterator, Mapping

import click

import ceasefire
from analysis.estimation.event_counts import COUNTED_COLUMNS
from analysis.estimation.event_kinds import EVENTS, LABELS
from analysis.estimation.mechanisms import mechanisms
from analysis.estimation.quantities import KEYS_BY_TOPIC, QUANTITIES, RELATIVE_QUANTITIES
from analysis.estimation.quantity_names import SURVIVAL_NAMES, name_of
from analysis.estimation.talks_quantities import LISTED_QUANTITIES, TOPIC
from analysis.wording.phrases import capital
from docs._site.subpages import Subpage
from environment import parameters
from environment.data import tables
from environment.frameworks import framework as frameworks
from environment.frameworks.measures import load_measures
from environment.frameworks.text import describe, describe_key
from environment.parameters import Spec
from environment.talks import parameters as talks
from experiments.designs.study import load_study, shipped_studies
from experiments.settings import scenario

TOPICS = {
    "Partners": "reliability response cohesion doctrine conduct us standing entry",
    "Monitoring and verification": "monitoring verification attribution base_rate false_alarm",
    "Decisions of Russia and Ukraine": "rules choice beliefs planning payoff reply abrogation war_denial readiness",
    "Violations": "background opportunities truce tension ground line",
    "Levels of violation": "ladder",
    "Measures": "measures",
    "Halting and endings": "halting tripwire war endings",
    "Treaties and earlier cease-fires": "troops army army_exponent scale carried",
    "Parameter sets": "sets",
    "Negotiations": "russia_position talks worth forecast table",
    "Stakes in negotiations": "weight stakes red_line",
}
"""The groups of parameters on each page. A key's group is its first part; other groups share a last page."""


def escape(text: object) -> str:
    """Return text on one line, with Markdown's special characters escaped outside backticks."""
    line = " ".join(str(text).split())
    return re.sub(r"(`[^`]*`)|[\\*_<\[\]]", lambda found: found[1] or f"\\{found[0]}", line)


def table(headings: list[str], rows: Iterable[Iterable[object]]) -> str:
    """Return a Markdown table."""
    lines = [headings, ["---"] * len(headings), *rows]
    return "\n".join("| " + " | ".join(escape(x).replace("|", r"\|") for x in line) + " |" for line in lines)


def ticked(names: Iterable[str]) -> str:
    """Return the distinct names as code, separated by commas."""
    return ", ".join(f"`{name}`" for name in dict.fromkeys(names))


def command_help(context: click.Context) -> Iterator[str]:
    """Yield the usage, description and options of a command and its subcommands."""
    command = context.command
    yield f"```text\n{command.get_usage(context)}\n```"
    for text in (command.help, command.epilog):
        for paragraph in inspect.cleandoc(text or "").partition("\f")[0].split("\n\n"):
            prose, _, verbatim = paragraph.partition("\b\n")
            yield escape(prose)
            if verbatim:
                yield f"```text\n{textwrap.dedent(verbatim)}\n```"
    records = (each.get_help_record(context) for each in command.params if isinstance(each, click.Option))
    if options := [*filter(None, records)]:
        yield table(["Option", "Description"], ((f"`{flag}`", meaning) for flag, meaning in options))
    for name, inner in getattr(command, "commands", {}).items():
        yield f"## {name}"
        yield from command_help(click.Context(inner, context, name))


def command_pages() -> Iterator[Subpage]:
    """Yield a page for each command."""
    parent = click.Context(ceasefire.main, info_name="ceasefire", show_default=True, terminal_width=100)
    for name, command in ceasefire.main.commands.items():
        blocks = command_help(click.Context(command, parent, name))
        yield Subpage(f"command-{name}", f"ceasefire {name}", blocks, command.get_short_help_str(120))


def described(groups: Mapping[str, Mapping[str, Spec]]) -> Iterator[str]:
    """Yield a description of every parameter, under the heading of its group."""
    for group, specs in groups.items():
        yield f"## {group}"
        for key, spec in specs.items():
            plausible = f" Plausible range: {spec.plausible_range}." if spec.plausible_range else ""
            details = f"Allowed: {spec.allowed}.{plausible} Source: {spec.source.rstrip('.')}."
            yield (
                f"`{key} = {spec.value!r}` ({spec.status})\\\n"
                f"{escape(spec.meaning[:1].upper() + spec.meaning[1:]).rstrip('.')}.\\\n"
                f"<small>{escape(details)}</small>"
            )


def parameter_pages() -> Iterator[Subpage]:
    """Yield a page for each topic of the parameters of cease-fires and negotiations."""
    remaining: dict[str, dict[str, Spec]] = {}
    for key, spec in {**parameters.schema(), **talks.schema()}.items():
        remaining.setdefault(key.partition(".")[0], {})[key] = spec
    topics = {title: {name: remaining.pop(name) for name in names.split()} for title, names in TOPICS.items()}
    for title, groups in (topics | {"Other parameters": remaining}).items():
        summary = ", ".join(f"`{name}`" if name in specs else f"`{name}.*`" for name, specs in groups.items())
        yield Subpage(f"parameters-{title.lower().replace(' ', '-')}", title, described(groups), summary)


def framework_pages() -> Iterator[Subpage]:
    """Yield a page with the clauses and sources of each built-in framework."""
    for name in scenario.listed_frameworks():
        clauses = f"```text\n{describe(frameworks.load(name))}\n```"
        yield Subpage(f"framework-{name}", name, [clauses], key=name)


def framework_keys() -> Iterator[str]:
    """Yield tables of the keys of a framework file and of the measures that a tier can name."""
    keys = {
        re.sub(r"tier_\d", "tier_N", key): (re.sub(r"tier \d", "tier N", describe_key(key)), leaf.words())
        for key, leaf in frameworks.schema().items()
    }
    yield table(["Key", "Meaning", "Allowed values"], ((f"`{key}`", *cells) for key, cells in keys.items()))
    yield table(
        ["Measure", "Description", "Involves combat"],
        ((f"`{key}`", x.words, "yes" if x.kinetic.value else "no") for key, x in load_measures().items()),
    )


def studies() -> Iterator[str]:
    """Yield tables of the built-in studies and scenarios."""
    yield (
        "A *study* is an experiment; run one with `ceasefire sweep NAME`. A *scenario* is a named group of settings; "
        "select one with `--scenario NAME`. `ceasefire list` prints the built-in ones, whose files are in "
        "`experiments/studies/` and `experiments/scenarios/`."
    )
    yield "## Studies"
    yield table(["Name", "Question"], ((f"`{x}`", load_study(x).question) for x in shipped_studies()))
    yield "## Scenarios"
    rows = ((f"`{name}`", *scenario.title_and_summary(name)) for name in scenario.shipped())
    yield table(["Name", "Title", "Description"], rows)


def switches() -> Iterator[str]:
    """Yield a table of the mechanisms that ``why`` switches off."""
    yield "[`why`](../../gallery/why.md) repeats a comparison with each of these mechanisms switched off."
    rows = (
        (f"`{key}`", each.phrase, each.removes, ticked(f"{name}={x:.7g}" for name, x in each.off.items()))
        for key, each in mechanisms().items()
    )
    yield table(["Key", "Assumption", "What its switch removes", "Settings"], rows)


STATES_INTRODUCTION = """\
The partners are the 35 states of the coalition and the United States, as `environment/data/states.csv` lists them.
Use a name or a code in a [what-if](../../gallery/what-if.md#settings-for-states-and-dates).
Wills and pledges are model-labelled.

- **Strength** is what a state sends if it responds, in points. For a coalition state it is a quarter of the geometric
  mean of military spending (billion US dollars) and personnel (thousands) in 2022, from the Correlates of War project's
  National Material Capabilities, version 7. The United States and Ukraine are each assumed to have 100.
- **Will** is an assumed score from 0 to 1. States with a higher score respond more often.
- **May fight** is "no" if a state is neutral or its pledge rules out troops. It then gives only support without combat.
- **Pledge** summarises public statements from 2025 to February 2026. Its **status** is "unverified" if it was not
  confirmed in the press."""


def states() -> Iterator[str]:
    """Yield a table of the partners, strongest first."""
    yield STATES_INTRODUCTION
    partners = [state for state in tables.states() if state.group != "ukraine"]
    rows = []
    for state in sorted(partners, key=lambda state: (-state.weight, state.name)):
        fights = "no" if state.neutral or state.rules_out_troops else "yes"
        will = f"{state.will:.2f}"
        rows.append((state.name, state.iso3, state.weight, will, fights, state.pledge, state.pledge_status))
    yield table(["State", "Code", "Strength", "Will", "May fight", "Pledge", "Status"], rows)


def quantities() -> Iterator[str]:
    """Yield a table of the quantities of each topic."""
    yield "Where a quantity has two names, both work. `Results.estimates` and reports use the second."
    for topic, keys in (KEYS_BY_TOPIC | {TOPIC: [*LISTED_QUANTITIES]}).items():
        yield f"## {topic}"
        rows = ((ticked([name_of(key), key]), *_quantity_cells(key)) for key in keys)
        yield table(["Quantity", "Meaning", "Printed in"], rows)


def _quantity_cells(key: str) -> tuple[str, str]:
    """Return a quantity's meaning and its unit."""
    if level := QUANTITIES.get(key) or LISTED_QUANTITIES.get(key):
        return level.words.format(year="a year"), level.unit
    if relative := RELATIVE_QUANTITIES.get(key):
        return relative.words, relative.unit
    return SURVIVAL_NAMES[key], "%" if key == "survival" else "percentage points"


def events() -> Iterator[str]:
    """Yield a table of the events with their fields, the sectors and targets, and the stored counts."""
    rows = (
        (
            f"`{name}`",
            f"{capital(kind.title)}. {kind.remark}".strip(),
            kind.describe_fields(),
            ", ".join(kind.details),
        )
        for name, kind in EVENTS.items()
    )
    yield table(["Event", "Meaning", "Fields", "Further columns"], rows)
    yield f"Sectors: {'; '.join(LABELS['sector'])}."
    yield f"Targets: {'; '.join(LABELS['target'])}."
    yield f"Stored counts of events: {ticked(COUNTED_COLUMNS)}."


def links(headings: list[str], pages: Iterable[Subpage]) -> Iterator[str]:
    """Yield a table of links to pages, with their summaries."""
    rows = (f"| [{page.title}]({page.link}) | {escape(page.summary)} |" for page in pages)
    yield "\n".join([table(headings, []), *rows])


LISTINGS: dict[str, Callable[[], Iterable[str]]] = {
    "commands": lambda: links(["Command", "Purpose"], command_pages()),
    "parameters": lambda: links(["Topic", "Keys"], parameter_pages()),
}
"""The listing that follows each ``<!-- generated: NAME -->`` comment."""
SUBPAGES: dict[str, Callable[[], Iterable[Subpage]]] = {
    "commands": command_pages,
    "parameters": parameter_pages,
    "frameworks": framework_pages,
    "index": lambda: [
        Subpage("states", "States", states()),
        Subpage("studies", "Studies and scenarios", studies()),
        Subpage("mechanisms", "Mechanisms", switches()),
    ],
    "events": lambda: [Subpage("events", "List of events", events())],
    "files": lambda: [
        Subpage("keys-of-frameworks", "Keys of a framework file", framework_keys()),
        Subpage("quantities", "List of quantities", quantities()),
    ],
}
"""The generated pages below each page of the reference."""
