"""Declare the reported quantities, and estimate them from runs with their uncertainty."""
