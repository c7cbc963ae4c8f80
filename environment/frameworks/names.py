"""The names of the built-in frameworks that the code refers to, in a module that is quick to import."""

PLAN = "multi-tier"
"""The agreed plan, which is the default framework."""
OBSERVE_ONLY, UKRAINE_ACTS = "observe-only", "ukraine-acts"
"""The frameworks of the baselines "monitoring only" and "Ukraine alone". Stored runs use the same names for arms."""
RENAMED = {"article-5": "collective-defence"}
"""Names that stand for another built-in framework. Only model versions 9 to 13 read their own files."""
