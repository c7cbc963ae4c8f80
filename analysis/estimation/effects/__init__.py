"""Estimate, compare and test deterrence effects from stored runs."""
