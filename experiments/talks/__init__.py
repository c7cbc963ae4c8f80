"""Simulate sequences of talks and cease-fires, and estimate the value of the packages under negotiation."""
