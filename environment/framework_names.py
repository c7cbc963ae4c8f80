"""The name of the default framework, in a module that is quick to import."""

PLAN = "multi-tier"
"""The built-in framework that describes the agreed plan."""
