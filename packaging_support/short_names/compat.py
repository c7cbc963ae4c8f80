"""Make ``compat`` a name of ``ceasefire.compat`` in a checkout, even in a program's first import."""

from packaging_support.names import become_alias

become_alias(__name__)
