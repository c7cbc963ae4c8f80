"""Scenarios and studies, and their runs: simulated, stored and resumed."""

from packaging_support.names import FormerNames, install

install(FormerNames)
