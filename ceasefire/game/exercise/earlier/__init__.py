"""Version 1 of the exercise, in which the doctrine is chosen after the signing.

Only saved games and links whose drafts have no guarantee use it. Its numbers are simulated on demand.
"""
