"""Look up parameters by key or by search word, for the ``--explain`` option."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping

from environment.data import tables
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.text import describe_key
from environment.parameters import Spec
from environment.support.formatting import filled

WIDTH = 44
PATIENCE = ("patien", "discount", "peace_ends")
MOTIVE = ("motive", "gain to the violator", "payoff.collapse", "war_value")
RELATED = {
    **dict.fromkeys(("patient", "patience", "impatient", "impatience"), PATIENCE),
    **dict.fromkeys(("wait", "waiting"), (*PATIENCE, "delay")),
    **dict.fromkeys(("motive", "motives", "motivation"), MOTIVE),
    **dict.fromkeys(("speed", "fast", "slow", "arrive"), ("arrival", "delay")),
    **dict.fromkeys(("drone", "drones", "missile", "missiles"), ("deep_strike", "air_defence")),
    **dict.fromkeys(("energy", "electricity", "infrastructure"), ("deep_strike", "outage")),
    **dict.fromkeys(("arming", "weapons"), ("war_denial", "halting.by_ukraine")),
    **dict.fromkeys(("cut", "cuts", "blackout", "blackouts"), ("outage",)),
    **dict.fromkeys(("rearm", "rearming", "rearmament"), ("readiness", "bad faith")),
    **dict.fromkeys(("accident", "accidents", "accidental"), ("unauthorised",)),
    **dict.fromkeys(("troops", "peacekeepers"), ("deployment", "tripwire")),
    "flag": ("false_alarm",),
    "pause": ("bad faith",),
}
"""Maps everyday search words to the terms that occur in parameter keys and descriptions."""
TALKS = "ceasefire talks --explain"


def explain_parameters(
    query: str,
    meanings: Mapping[str, str],
    explain: Callable[[str], str],
    command: str,
    warnings: Callable[[Iterable[str]], list[str]] = lambda keys: [],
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
        If the query is not a key and occurs in no description.
    """
    words = query.casefold().replace(",", " ").split()
    if words:
        try:
            name = query.strip().removeprefix("framework.")
            keys = [key for key in meanings if f"{key.removeprefix('framework.')}.".startswith(f"{name}.")]
            return "\n\n".join([explain(query.strip()), *map(filled, warnings(keys))])
        except BadInput as fault:
            matches = {
                key: text for key, text in meanings.items() if _mentions(f"{key} {text}".casefold(), words)
            }
            matches = _state_settings(query.strip(), meanings) | matches
            if not matches and command != TALKS:
                from environment.talks import parameters

                others = meanings_of(parameters.schema()).items()
                matches = {key: text for key, text in others if _mentions(f"{key} {text}".casefold(), words)}
                command = TALKS
            if not matches:
                allowed = "a key, or a word from a parameter's description (`--explain` alone lists all)"
                raise BadInput("--explain", query, allowed, nearest=fault.nearest) from None
    else:
        matches = dict(meanings)
    lines = [f"{key:<{WIDTH}} {text}" for key, text in matches.items()]
    count = "1 parameter" if len(matches) == 1 else f"{len(matches)} parameters"
    notes = map(filled, warnings(matches) if words else [])
    return "\n\n".join(["\n".join(lines), *notes, f"{count}; {command} KEY describes one."])


def meanings_of(specs: Mapping[str, Spec]) -> dict[str, str]:
    """Return the description of each parameter, by key."""
    return {key: spec.meaning for key, spec in specs.items()}


def clauses() -> Iterator[tuple[str, str]]:
    """Yield every ``framework.*`` key with its description."""
    for key in frameworks.schema():
        yield f"framework.{key}", describe_key(key)


def _state_settings(name: str, meanings: Mapping[str, str]) -> dict[str, str]:
    """Return the descriptions of the settings for one partner, by key; none if `name` is not a partner's."""
    code = tables.state_code(name)
    if code is None or code == "UKR":
        return {}
    return {
        key.replace("STATE", code): text for key, text in meanings.items() if key.startswith("state.STATE.")
    }


def _mentions(text: str, words: list[str]) -> bool:
    return all(any(each in text for each in (word, *RELATED.get(word, ()))) for word in words)
