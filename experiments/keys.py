"""Validate user-supplied parameter keys and values, and suggest corrections for mistakes."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from environment import frameworks, parameters
from environment.errors import BadInput, nearest
from environment.formatting import as_kind, meant
from environment.framework_text import describe_key
from environment.parameters import ATTACK_LOSS, BESIDE, VIOLATORS, Spec, Value, attack_losses
from experiments import what_ifs


def schema() -> Mapping[str, Spec]:
    """Return all parameter specifications, including those that agents declare. This imports Numba."""
    from agents import cast  # noqa: F401

    return parameters.schema()


def patched(base: Mapping[str, Value], changes: Mapping[str, Any], where: str | None) -> dict[str, Value]:
    """Return parameter values with validated changes applied. Errors suggest the intended key or value."""
    optional = what_ifs.checked({key: changes[key] for key in changes if what_ifs.is_what_if(key)}, where)
    try:
        usual = {key: value for key, value in changes.items() if not what_ifs.is_what_if(key)}
        return parameters.patched(base, usual, where) | optional
    except BadInput as fault:
        spec = parameters.schema().get(fault.field)
        if spec or fault.field in parameters.COMBINED:
            guess = fault.nearest or meant(fault.received, spec.unit if spec else "")
        else:
            guess = nearest_key(fault.field)
        raise BadInput(fault.field, fault.received, fault.allowed, where=fault.where, nearest=guess) from None


def nearest_key(key: str) -> str | None:
    """Return the valid key closest to `key`, allowing for an omitted prefix such as ``framework.``."""
    framework_keys = [f"framework.{name}" for name in frameworks.schema()]
    if f"framework.{key}" in framework_keys:
        return f"framework.{key}"
    if what_ifs.spec_of(f"state.{key}"):
        return f"state.{key}"
    if key.startswith("states.") and what_ifs.spec_of(single := key.replace("states.", "state.", 1)):
        return single
    names = ["reliability", *parameters.schema(), *framework_keys]
    return next((name for name in names if name.endswith(f".{key}")), None) or nearest(key, names)


def unquote_number(key: str, value: Any) -> Any:
    """Convert a string to a number if `key` is a numeric parameter; return any other value unchanged."""
    if not isinstance(value, str):
        return value
    specs = parameters.schema()
    spec = what_ifs.spec_of(key) or specs.get(
        next(name for name in specs if name.startswith("reliability.")) if key == "reliability" else key
    )
    leaf = frameworks.schema().get(key.removeprefix("framework.")) if key.startswith("framework.") else None
    kind = leaf.kind if leaf else type(spec.value) if spec else str
    return as_kind(kind, value) if kind in (int, float) else value


# -- Types of violator: how much an hour of expanded attack costs one whose gain from it is 1 --
#
# That a violator attacks above a threshold is sound theory; where it stands is not known. Results are therefore given
# by type, and a mixture of types only with its weights.

__all__ = ["BESIDE", "LOSS", "VIOLATORS", "describe_violator", "violator_at"]

LOSS = ATTACK_LOSS
"""Key of the parameter that sets Russia's incentive to attack: the hourly cost of a major attack."""


def violator_at(loss: float, beside: float = 1.0) -> str:
    """Return the value of the ``violator`` setting whose attack cost is nearest to `loss` on a log scale.

    Parameters
    ----------
    loss
        Value of `LOSS`.
    beside
        Value of ``payoff.beside_attack``.
    """
    types = attack_losses(beside)
    distance = {name: abs(math.log(max(loss, 1e-9) / typical)) for name, typical in types.items()}
    return min(distance, key=distance.__getitem__)


def describe_violator(values: Mapping[str, Any]) -> str:
    """Return a label for Russia's incentive to attack, with the attack cost if that is not a standard value."""
    loss, beside = float(values[LOSS]), float(values[BESIDE])
    name = violator_at(loss, beside)
    exact = math.isclose(loss, attack_losses(beside)[name], rel_tol=0.02)
    return f"{name} motivated" + ("" if exact else f" ({LOSS} {loss:g})")


# -- Parameters by key or by word: what ``--explain`` prints -----------------------------------

WIDTH = 44
PATIENCE = ("patien", "discount", "peace_ends")
MOTIVE = ("motive", "gain to the violator", "payoff.collapse", "war_value")
RELATED = {
    **dict.fromkeys(("patient", "patience", "impatient", "impatience"), PATIENCE),
    **dict.fromkeys(("wait", "waiting"), (*PATIENCE, "delay")),
    **dict.fromkeys(("motive", "motives", "motivation"), MOTIVE),
}
"""Maps everyday search words to the terms that occur in parameter keys and descriptions."""
TALKS = "ceasefire talks --explain"


def explain_parameters(
    query: str, meanings: Mapping[str, str], explain: Callable[[str], str], command: str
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

    Raises
    ------
    BadInput
        If the query is not a key and occurs in no description.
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
                from environment.talks import packages

                others = meanings_of(packages.schema()).items()
                matches = {key: text for key, text in others if _mentions(f"{key} {text}".casefold(), words)}
                command = TALKS
            if not matches:
                allowed = "a key, or a word from a parameter's description (`--explain` alone lists all)"
                raise BadInput("--explain", query, allowed, nearest=fault.nearest) from None
    else:
        matches = dict(meanings)
    lines = [f"{key:<{WIDTH}} {text}" for key, text in matches.items()]
    count = "1 parameter" if len(matches) == 1 else f"{len(matches)} parameters"
    return "\n".join([*lines, "", f"{count}; {command} KEY describes one."])


def meanings_of(specs: Mapping[str, Spec]) -> dict[str, str]:
    """Return the description of each parameter, by key."""
    return {key: spec.meaning for key, spec in specs.items()}


def clauses() -> Iterator[tuple[str, str]]:
    """Yield every ``framework.*`` key with its description."""
    for key in frameworks.schema():
        yield f"framework.{key}", describe_key(key)


def _mentions(text: str, words: list[str]) -> bool:
    return all(any(each in text for each in (word, *RELATED.get(word, ()))) for word in words)
