"""Adapters that keep the functions and classes of earlier releases working.

``packaging_support/former_names.toml`` leads here from their released names. No other module imports this package.
"""
