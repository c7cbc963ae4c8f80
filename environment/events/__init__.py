"""What happens during a cease-fire, each function changing the state of one run.

In the order in which it happens: a side violates (`violations`); it is seen, verified and attributed (`monitoring`); a
case is opened and its tiers fall due (`cases`); those called respond (`responses`); the cease-fire may end (`endings`).
`days` has what changes by the day, and `changes` what the user has scheduled.
`environment.loop.handle` says which function an event calls.
"""
