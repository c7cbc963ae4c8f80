"""Report long work within a run, such as valuing packages, to whoever waits for that run.

The work calls `heartbeat` after each short step. A worker passes this on to its pool, which then restarts the run's
time limit and updates the progress bar. No timer sends heartbeats, so a run that hangs sends none.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import NamedTuple


class Activity(NamedTuple):
    """Some work in progress: what it is, the number of its current item (from 1), and the number of all items."""

    label: str
    number: int
    total: int


type Listener = Callable[[Activity], None]

_LISTENER: ContextVar[Listener | None] = ContextVar("listener", default=None)
_ACTIVITY: ContextVar[Activity | None] = ContextVar("activity", default=None)


@contextmanager
def listening(listener: Listener) -> Iterator[None]:
    """Pass every activity that this thread reports within the block to a listener."""
    token = _LISTENER.set(listener)
    try:
        yield
    finally:
        _LISTENER.reset(token)


@contextmanager
def working_on(activity: Activity) -> Iterator[None]:
    """Name the activity that the heartbeats within the block report."""
    token = _ACTIVITY.set(activity)
    try:
        yield
    finally:
        _ACTIVITY.reset(token)


def heartbeat() -> None:
    """Report that the current activity, if there is one, has advanced."""
    if activity := _ACTIVITY.get():
        report_activity(activity)


def report_activity(activity: Activity) -> None:
    """Pass an activity to this thread's listener, if there is one."""
    if listener := _LISTENER.get():
        listener(activity)
