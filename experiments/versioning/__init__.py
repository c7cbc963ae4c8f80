"""Identify model versions, select earlier ones, and detect outdated results."""
