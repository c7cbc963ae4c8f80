"""Make ``solvers`` a name of ``ceasefire.solvers`` in a checkout, even in a program's first import."""

from packaging_support.names import become_alias

become_alias(__name__)
