"""Parameters by key or by word: what ``--explain`` prints."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping

from environment import frameworks
from environment.errors import BadInput
from environment.framework.schema import Framework
from environment.parameters import Spec
from environment.sourced import table_of

WIDTH = 44
PATIENCE = ("patien", "discount", "peace_ends")
MOTIVE = ("motive", "worth to the violator", "payoff.collapse", "war_value")
RELATED = {
    **dict.fromkeys(("patient", "patience", "impatient", "impatience"), PATIENCE),
    **dict.fromkeys(("wait", "waiting"), (*PATIENCE, "delay")),
    **dict.fromkeys(("motive", "motives", "motivation"), MOTIVE),
}
"""Words that people search for, with what stands for them in keys and meanings."""
TALKS = "ceasefire talks --explain"


def explain_parameters(
    query: str, meanings: Mapping[str, str], explain: Callable[[str], str], command: str
) -> str:
    """The meaning of a key; for a search term, of every key that mentions it; for an empty text, of all keys.

    Parameters
    ----------
    meanings
        Every key with its meaning.
    explain
        Describes one key, or the keys under one.
    command
        Describes a single key, for the last line.

    Errors
    ------
    BadInput
        For a text that is no key and stands in no meaning.
    """
    words = query.casefold().replace(",", " ").split()
    if words:
        try:
            return explain(query.strip())
        except BadInput as fault:
            matches = {
                key: text for key, text in meanings.items() if _mentions(f"{key} {text}".casefold(), words)
            }
            if not matches and command != TALKS:
                from environment.talks.parameters import schema

                others = meanings_of(schema()).items()
                matches = {key: text for key, text in others if _mentions(f"{key} {text}".casefold(), words)}
                command = TALKS
            if not matches:
                allowed = "a key, or a word that stands in what a key means (`--explain` alone lists all)"
                raise BadInput("--explain", query, allowed, nearest=fault.nearest) from None
    else:
        matches = dict(meanings)
    lines = [f"{key:<{WIDTH}} {text}" for key, text in matches.items()]
    count = "1 parameter" if len(matches) == 1 else f"{len(matches)} parameters"
    return "\n".join([*lines, "", f"{count}; {command} KEY describes one."])


def meanings_of(specs: Mapping[str, Spec]) -> dict[str, str]:
    """The meaning of every parameter by its key."""
    return {key: spec.meaning for key, spec in specs.items()}


def clauses() -> Iterator[tuple[str, str]]:
    """Every key of a framework with what its clause is about."""
    for key in frameworks.schema():
        part = key.partition(".")[0]
        table = table_of(Framework.model_fields[part])
        about = ((table and table.__doc__) or "The parties that the framework binds.").strip().splitlines()[0]
        yield f"framework.{key}", about


def _mentions(text: str, words: list[str]) -> bool:
    return all(any(each in text for each in (word, *RELATED.get(word, ()))) for word in words)
