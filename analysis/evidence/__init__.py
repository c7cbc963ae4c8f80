"""Comparisons of the model with evidence: empirical patterns, directional tests and event data."""
