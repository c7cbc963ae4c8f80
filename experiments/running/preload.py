"""Loads the compiled engine with its machine code: imported where workers are forked, so that they start ready."""

import gc
import sys
from contextlib import suppress
from importlib import import_module
from types import SimpleNamespace

SLOW_AT_FIRST = "scipy.optimize", "matplotlib.backends.backend_agg", "matplotlib.backends.backend_pdf"
"""What the main process needs after the runs: loading it for the first time, Python compiles it and fonts are found."""


def _arrow_without_pandas() -> None:
    """Arrow loads pandas with its first array, for a second and 50 MB; if that fails, only once it is needed."""
    import pyarrow

    def find_spec(name: str, *_: object) -> None:
        if name == "pandas":
            raise ModuleNotFoundError(name)

    sys.meta_path.insert(0, SimpleNamespace(find_spec=find_spec))
    try:
        pyarrow.array([0])
    finally:
        del sys.meta_path[0]


def _load() -> None:
    from experiments import compiled
    from experiments.running.warmup import is_compiled, wait_until_compiled
    from experiments.scenario import resolve

    _arrow_without_pandas()
    if not is_compiled():  # the main process is at it, which takes longer than this
        for library in SLOW_AT_FIRST:
            import_module(library)
    wait_until_compiled()
    compiled.simulate_many(resolve(days=1), 1, range(1))


gc.disable()  # all that is loaded stays
with suppress(Exception):  # a worker meets the same error, and can report it
    _load()
gc.freeze()  # workers then share its memory
gc.enable()
