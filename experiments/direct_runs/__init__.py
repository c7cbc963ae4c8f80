"""Simulate outside the runner, for analyses that need more than the stored outcomes."""
