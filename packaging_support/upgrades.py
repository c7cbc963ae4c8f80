"""Detect libraries that were upgraded after this process loaded them, as happens when a notebook installs Ceasefire."""

from __future__ import annotations

import sys

LIBRARIES = ("numpy", "pandas", "scipy", "matplotlib", "pyarrow", "numba", "pydantic")
"""Dependencies that a notebook may have loaded already, and that import more of their own modules later."""


def check_loaded_libraries() -> None:
    """Raise ImportError if a loaded library is no longer the installed one. Its old and new modules would be mixed."""
    for name in LIBRARIES:
        loaded = getattr(sys.modules.get(name), "__version__", None)
        installed = _installed_versions(name) if isinstance(loaded, str) else []
        if installed and all(each.split(".")[:2] != str(loaded).split(".")[:2] for each in installed):
            raise ImportError(
                f"{name} {installed[0]} is installed, but this session still uses {name} {loaded}. Restart the "
                "session (in Colab: Runtime > Restart session; in Jupyter: Kernel > Restart Kernel), then import "
                "ceasefire again."
            )


def _installed_versions(name: str) -> list[str]:
    """Return the versions recorded in the first folder that has a library. An untidy upgrade leaves several."""
    from importlib.metadata import distributions  # slow to import, and a command has loaded no library yet

    found = list(distributions(name=name))
    return [
        each.version for each in found if each.version and each.locate_file("") == found[0].locate_file("")
    ]
