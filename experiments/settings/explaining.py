"""Look up parameters by key or by search word, for the ``--explain`` option."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping

from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.text import describe_key
from environment.parameters import Spec
from environment.support.formatting import exact, filled
from experiments.settings.omissions import Omission, omissions_in
from experiments.settings.plain_names import UNDERLYING, VIOLATOR, plain_framework
from experiments.settings.scenario import listed_frameworks, resolve
from experiments.settings.search import FILLERS, LONGEST_QUERY, index_of, listed_names, ranked
from experiments.settings.table import CLAUSE, all_settings

WIDTH = 44
TALKS = "ceasefire talks --explain"
MOST_FRAMEWORKS = 3

type Warnings = Callable[[Collection[str]], list[str]]


def explain_parameters(
    query: str,
    meanings: Mapping[str, str],
    explain: Callable[[str], str],
    command: str,
    warnings: Warnings = lambda keys: [],
) -> str:
    """Return the output of ``--explain`` for a key, for search words, or for all keys if the query is empty.

    Parameters
    ----------
    meanings
        The description of every key.
    explain
        Function that explains one key or group of keys in full.
    command
        The command that explains a single key, which the last line mentions.
    warnings
        Function that returns the warnings about some keys.

    Raises
    ------
    BadInput
        If the query is not a key, and none of its words is known.
    """
    query = query.strip()
    if not query:
        return "\n\n".join(_listing([*meanings], meanings, command, defaults={}))
    try:
        name = query.removeprefix("framework.")
        keys = [key for key in meanings if f"{key.removeprefix('framework.')}.".startswith(f"{name}.")]
        return "\n\n".join([explain(query), *map(filled, warnings(keys))])
    except BadInput as fault:
        paragraphs = _search(query, meanings, command, warnings)
        paragraphs = paragraphs or _search_some_words(query, meanings, command, warnings)
        if not paragraphs:
            allowed = "a key, or a word from a parameter's description (`--explain` alone lists all)"
            raise BadInput("--explain", query, allowed, nearest=fault.nearest) from None
        return "\n\n".join(paragraphs)


def _search(query: str, meanings: Mapping[str, str], command: str, warnings: Warnings) -> list[str]:
    """Return paragraphs on the limits, the settings and the frameworks that match a query; none if nothing does."""
    omissions = omissions_in(query)
    nearest_keys = [key for omission in omissions for key in omission.keys if key in meanings]
    found = [*dict.fromkeys([*nearest_keys, *ranked(query, index_of(meanings))])]
    frameworks_text = [] if omissions or command == TALKS else _matching_frameworks(query)
    if not (found or omissions or frameworks_text) and command != TALKS:
        from environment.talks import parameters

        return _search(query, meanings_of(parameters.schema()), TALKS, warnings)
    limits = [*map(_omission_text, omissions)]
    if not found:
        return limits + frameworks_text
    lines, count = _listing(found, meanings, command, _defaults(command))
    return [*limits, lines, *frameworks_text, *map(filled, warnings(found)), count]


def _search_some_words(
    query: str, meanings: Mapping[str, str], command: str, warnings: Warnings
) -> list[str]:
    """Return the paragraphs for those words of a query that some setting has together, preferring the first."""
    index = index_of(meanings)
    typed_words = [word for word in query[:LONGEST_QUERY].split() if word.lower() not in FILLERS]
    chosen: list[str] = []
    for word in typed_words:
        if ranked(" ".join([*chosen, word]), index):
            chosen.append(word)
    if not chosen:
        return []
    shorter_query = " ".join(chosen)
    remark = f"Nothing matches every word. These match “{shorter_query}”."
    return [remark, *_search(shorter_query, meanings, command, warnings)]


def _listing(
    keys: list[str], meanings: Mapping[str, str], command: str, defaults: Mapping[str, str]
) -> tuple[str, str]:
    """Return a line for each of some settings, and a sentence that counts them."""
    names = listed_names(keys)
    matches = {name: meanings[key] for key, name in names.items()}
    remarks = {name: f" (default: {defaults[key]})" for key, name in names.items() if key in defaults}
    lines = [f"{name:<{WIDTH}} {text}{remarks.get(name, '')}" for name, text in matches.items()]
    count = "1 parameter" if len(matches) == 1 else f"{len(matches)} parameters"
    return "\n".join(lines), f"{count}; {command} KEY describes one."


def _matching_frameworks(query: str) -> list[str]:
    """Return a paragraph on the built-in frameworks that match a query best, in a list that is empty if none does."""
    built_in = {name: frameworks.load(name) for name in listed_frameworks()}
    titles = {name: framework.title for name, framework in built_in.items()}
    summaries = {name: framework.summary for name, framework in built_in.items()}
    best = ranked(query, index_of(summaries, titles))[:MOST_FRAMEWORKS]
    lines = [f"{plain_framework(name):<{WIDTH}} {titles[name]}" for name in best]
    return ["\n".join(["Frameworks, for ceasefire compare NAME:", *lines])] if lines else []


def _omission_text(omission: Omission) -> str:
    introduction = filled(f"{omission.limit} {omission.advice}:")
    return f"{introduction}\n  {omission.command}"


def _defaults(command: str) -> dict[str, str]:
    """Return the defaults of a command's settings as they are typed. Those of clauses are the plan's."""
    if command == TALKS:
        from environment.talks import parameters

        return {key: _typed(spec.value) for key, spec in parameters.schema().items()}
    plan = resolve().canonical()["framework"]
    defaults = {CLAUSE + key: _typed(value) for key, value in plan.items() if value is not None}
    defaults |= {CLAUSE + key: frameworks.KEPT for key in frameworks.TIER_KEYS}
    for row in all_settings():
        if row.key == VIOLATOR or row.spec.status == "fitted":
            defaults[row.key] = "calibrated"
        elif row.has_default or row.key in UNDERLYING:
            defaults[row.key] = _typed(row.spec.value)
    return defaults


def _typed(value: object) -> str:
    if isinstance(value, list | tuple):
        return ",".join(map(str, value))
    return exact(value) if isinstance(value, float) else str(value)


def meanings_of(specs: Mapping[str, Spec]) -> dict[str, str]:
    """Return the description of each parameter, by key."""
    return {key: spec.meaning for key, spec in specs.items()}


def clauses() -> Iterator[tuple[str, str]]:
    """Yield every ``framework.*`` key with its description."""
    for key in frameworks.settable():
        yield f"framework.{key}", describe_key(key)
