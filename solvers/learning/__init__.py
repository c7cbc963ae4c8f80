"""Search for a better Russian policy in the full model, and test whether a framework still deters it."""
