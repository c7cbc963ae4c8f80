"""Adapters that keep the functions and classes of earlier releases working.

``environment/former_names.toml`` leads here from their released names. No other module imports this package.
"""
