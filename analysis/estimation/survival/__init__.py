"""Analyse how long cease-fires last and how they end."""
