"""Implement the commands: pass their options to the library and print the results."""
