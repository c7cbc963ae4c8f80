"""Point out the methods of a user's class that the model never calls, and constructors that do not fit."""

from __future__ import annotations

import inspect
from collections.abc import Hashable, Iterator
from contextlib import contextmanager
from difflib import get_close_matches
from types import CodeType, FunctionType

from environment.engine.registry import CAST
from environment.errors import BadInput, RunFailed
from environment.mesa_support.model_warnings import declared_members, warn
from environment.parties import PartyBase
from experiments.settings.own_party import blamed_on, field_of

DECISION_OF = {
    "probability": "honours", "force_probability": "fights", "fatigue_at": "effort",
    "belief": "at_opportunity", "expects": "at_opportunity", "expected_delay": "at_opportunity",
    "cost": "at_opportunity", "prospects": "at_opportunity", "weighs_levels": "at_opportunity",
    "review_values": "at_review", "weighs_review": "at_review", "weighs_war": "gives_up",
    "partners": "replies", "trusts": "replies",
}  # fmt: skip
"""Built-in methods that only report what a decision uses, each with the decision to override instead."""
UNCALLED_HOOKS = ("advance", "at_start", "each_day")
ARGUMENTS = ("model", "side", "index", "rule", "promised", "partners_promised")
CONSTRUCTOR = (
    "Write def __init__(self, *arguments), call super().__init__(*arguments), and assign parameters in the body of "
    "the class."
)


def warn_of_methods(own: type, role: str) -> None:
    """Warn of methods that look like decisions but that nothing calls."""
    built_in = CAST.get(role, CAST["states"])
    members = [*declared_members(own)]
    methods = {name: member for name, member in reversed(members) if isinstance(member, FunctionType)}
    used = {other for name, member in members for other in _names_in(member) if other != name}
    inherited = [name for name in (*built_in.asked, "step") if name not in methods]
    for name in sorted(methods.keys() - used - {*built_in.asked}):
        method = f"{own.__name__}.{name}"
        if name in DECISION_OF and hasattr(built_in, name):
            warn(
                f"The built-in decisions do not call {method}. Override {DECISION_OF[name]}, and call it there."
            )
        elif name in UNCALLED_HOOKS:
            warn(f"The model does not call {method}. Call it from __init__, step or a scheduled event.")
        elif not hasattr(built_in, name) and (meant := get_close_matches(name, inherited, 1, 0.8)):
            warn(f"The model does not call {method}. Did you mean {meant[0]}?")


def _names_in(member: object) -> Iterator[str]:
    """Yield the names and texts in a method or property. A text may name a method, as in ``agents.do("vote")``."""
    if isinstance(member, str):
        yield member
    elif isinstance(member, CodeType):
        yield from member.co_names
        for constant in member.co_consts:
            yield from _names_in(constant)
    elif isinstance(member, property):
        yield from _names_in(member.fget)
    elif inspect.isroutine(member):
        yield from _names_in(getattr(inspect.unwrap(member), "__code__", None))


def warn_of_replaced_defaults(own: type, built_in: type) -> None:
    """Warn if one of the model's positional arguments lands in a parameter of the user's own."""
    constructor = next((member for name, member in declared_members(own) if name == "__init__"), None)
    if not getattr(constructor, "__defaults__", None):
        return
    passed = inspect.getfullargspec(built_in).args[1:]
    for argument, parameter in zip(passed, inspect.signature(own).parameters.values(), strict=False):
        is_positional = parameter.kind == parameter.POSITIONAL_OR_KEYWORD
        if is_positional and parameter.default is not parameter.empty and parameter.name not in ARGUMENTS:
            warn(f"{own.__name__} receives the model's {argument!r} as its {parameter.name!r}. {CONSTRUCTOR}")
            return


@contextmanager
def constructing(own: type, name: str, role: str) -> Iterator[None]:
    """Name the user's class in any error of its constructor, and give the form that works if it does not fit."""
    try:
        yield
    except Exception as error:
        lacks_index = isinstance(error, BadInput) and (error.field, error.received) == ("index", None)
        if issubclass(own, PartyBase):
            start = f"{field_of(role)}: {name}: its constructor"
            if lacks_index:
                raise RunFailed(f"{start} does not pass on the state's index. {CONSTRUCTOR}") from error
            if not issubclass(own, Hashable):
                raise RunFailed(
                    f"{start} cannot register it with Mesa. Remove @dataclass or __eq__. {CONSTRUCTOR}"
                ) from error
            if isinstance(error, TypeError) and "__init__()" in str(error):
                raise RunFailed(f"{start} raised TypeError: {error}. {CONSTRUCTOR}") from error
        with blamed_on(name, role, "its constructor"):
            raise
