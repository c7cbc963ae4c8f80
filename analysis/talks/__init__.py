"""Analyse and describe simulated negotiations."""
