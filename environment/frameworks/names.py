"""The names of the built-in frameworks that the code refers to, in a module that is quick to import."""

PLAN = "multi-tier"
"""The agreed plan, which is the default framework."""
OBSERVE_ONLY, UKRAINE_ACTS = "observe-only", "ukraine-acts"
"""The frameworks of the baselines "monitoring only" and "Ukraine alone". Stored runs use the same names for arms."""
