"""Check that the optional libraries of a public function are installed."""

from __future__ import annotations

import importlib.util

from environment.errors import CeasefireError
from environment.support.extras import how_to_install


def check_installed(what: str, extra: str, *libraries: str, command: str = "") -> None:
    """Raise an error with exit code 2 that says how to install a missing library.

    Parameters
    ----------
    what : str
        The start of the message, which says what needs the libraries.
    extra : str
        The extra that provides them.
    command : str
        The command that is running, if any.
    """
    for name in libraries:
        if importlib.util.find_spec(name) is None:
            fault = CeasefireError(f"{what}: {how_to_install(extra, command)}. Missing: {name}")
            fault.exit_code = 2
            raise fault
