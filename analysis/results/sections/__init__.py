"""The further tables that ``--all`` and ``ceasefire effects`` print."""
