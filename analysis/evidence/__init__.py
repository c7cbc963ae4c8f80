"""Comparisons of the model with evidence: calibration, empirical patterns, directional tests and event data."""
