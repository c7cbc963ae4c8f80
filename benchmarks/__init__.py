"""Benchmarks. Each module is a command whose last line of output is a JSON object of ratios and rates."""
