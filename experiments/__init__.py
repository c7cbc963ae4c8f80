"""Define scenarios and studies, run them, and store their results."""

from functools import partial

from packaging_support.names import submodule

__getattr__ = partial(submodule, __name__)
