"""Event handlers, which change the state of a run.

A side commits a violation (`violations`, `attacks`). Monitors detect, verify and attribute it (`monitoring`). A case
opens and triggers response tiers (`cases`). States decide whether to respond (`commitments`), and their forces arrive
(`responses`). The cease-fire may end (`endings`, `aftermath`). `days` has the daily updates and `changes` the changes
that a user has scheduled. `environment.loop.handle` dispatches each event to its handler.
"""
