"""Describe the events of a log in plain English."""
