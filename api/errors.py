"""Make error messages name a function's arguments, not the flags of the command line."""

from __future__ import annotations

import functools
import re
from collections.abc import Callable

from environment.errors import BadInput

ARGUMENTS = {"--set": "settings", "--change": "changes", "--from": "start", "--to": "end", "DIR": "folder"}
"""The arguments that are not named after their flags."""
FLAG = re.compile(r"(?<![\w/.-])--[a-z][a-z-]*")
COMMAND = re.compile(r"(`[^`]*`|ceasefire [^\n]*)")
"""A command that a message suggests, which keeps its flags."""


def names_arguments[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Decorate a public function so that its `BadInput` errors name arguments.

    The error as the command line words it is kept in the attribute ``for_command``.
    """

    @functools.wraps(function)
    def public(*args: P.args, **kwargs: P.kwargs) -> R:
        try:
            return function(*args, **kwargs)
        except BadInput as fault:
            raise _reworded(fault).with_traceback(fault.__traceback__) from None

    return public


def _reworded(fault: BadInput) -> BadInput:
    from_flag = fault.where is not None and (fault.where == "command line" or FLAG.fullmatch(fault.where))
    parts = COMMAND.split(fault.allowed)
    parts[::2] = [FLAG.sub(lambda flag: _argument(flag[0]), text) for text in parts[::2]]
    reworded = type(fault)(
        _argument(fault.field) if FLAG.fullmatch(fault.field) or fault.field in ARGUMENTS else fault.field,
        fault.received,
        re.sub(r"\badd (\w+)( mesa)?$", _advice, "".join(parts)),
        where=None if from_flag else fault.where,
        nearest=fault.nearest,
        others=[_reworded(other) for other in fault.others],
    )
    reworded.for_command = fault.for_command or fault
    return reworded


def _advice(match: re.Match[str]) -> str:
    """Turn "add engine mesa" and "add simulated" into the keyword arguments that they stand for."""
    return f'pass {match[1]}="mesa"' if match[2] else f"pass {match[1]}=True"


def _argument(flag: str) -> str:
    return ARGUMENTS.get(flag) or flag.removeprefix("--").replace("-", "_")
