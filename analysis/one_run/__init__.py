"""Reconstruct, explain and summarise a single cease-fire from its event log."""
