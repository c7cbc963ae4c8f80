"""Calls that differ between the supported versions of Mesa."""

from __future__ import annotations

from typing import Any


def cancel_default_steps(model: Any) -> None:
    """Stop Mesa from calling a model's ``step`` once per unit of time."""
    schedule = model._default_schedule
    if hasattr(schedule, "pause"):  # Mesa 3.5.0 has only `stop`, which 3.5.4 deprecates
        schedule.pause()
    else:
        schedule.stop()
