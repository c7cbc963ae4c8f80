"""The parts of the Mesa dashboard, which `page.mesa` assembles, and its server."""

from functools import partial

from packaging_support.names import submodule

__getattr__ = partial(submodule, __name__)
