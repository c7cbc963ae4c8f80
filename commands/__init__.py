"""Implement the commands: pass their options to the library and print the results."""

from packaging_support.names import FormerNames, install

install(FormerNames)
