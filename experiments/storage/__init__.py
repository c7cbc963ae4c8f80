"""Write, verify, read and resume results folders."""

from functools import partial

from packaging_support.names import submodule

__getattr__ = partial(submodule, __name__)
