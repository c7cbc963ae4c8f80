"""Scenarios and studies, and their runs: simulated, stored and resumed."""

from environment import package_names  # noqa: F401 - lets former names of modules be imported
