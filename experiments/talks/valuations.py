"""Announce the work of a study of talks, and value its packages before the workers start."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from functools import cache
from typing import Any

from environment.support.formatting import counted
from experiments.running.activity import Activity, listening, working_on
from experiments.running.progress import announce, bar
from experiments.running.warmup import warm
from experiments.talks.engine import worth_of
from experiments.talks.setting import Setting
from experiments.talks.worth import VALUING, Job, ProgressCallback

NEGOTIATION_SECONDS = 0.2
"""The processor time of a default run of talks on a 2 GHz core."""
ATTEMPT_SECONDS = 0.09
"""The same for a run with only one attempt."""


def value_packages(settings: Sequence[Setting], negotiations: int, threads: int) -> None:
    """Announce the whole job, and simulate the package values that are missing. Workers read them from the cache."""
    warm()
    missing: dict[str, tuple[Setting, Job]] = {}
    valuations = 0
    origins = set()
    for setting in settings:
        worth = worth_of(setting, threads)
        additions = {name: (setting, each) for name, each in worth.unvalued().items() if name not in missing}
        missing |= additions
        if additions and setting.guarantees:
            valuations += 1
        origins.add(worth.origin)
    parts = [part for _, part in missing.values()]
    runs, valuing_seconds = sum(part.runs for part in parts), sum(part.seconds for part in parts)
    has_later_attempts = any(int(setting.values["talks.meetings"]) > 1 for setting in settings)
    seconds = NEGOTIATION_SECONDS if has_later_attempts else ATTEMPT_SECONDS
    job = f"{counted(negotiations, 'negotiation')} ({_processor_time(negotiations * seconds)})"
    if missing:
        job = (
            f"{counted(max(valuations, 1), 'valuation')} of the packages ({runs:,} simulated cease-fires at this "
            f"worth.runs, {_processor_time(valuing_seconds)}), then {job}. A setting that changes "
            "what a cease-fire is worth needs a valuation for each value, which is kept for later sweeps"
        )
        later_talks = ("talks.truces", "talks.meetings")
        if any(all(int(setting.values[key]) > 1 for key in later_talks) for setting, _ in missing.values()):
            job += ". Talks after a failed cease-fire may need more; talks.truces=1 avoids them"
    origin = origins.pop() if len(origins) == 1 else "partly precomputed"
    if missing or negotiations:
        announce(f"this sweep of talks consists of {job}. Opening package values are {origin}")
    with progress_bar():
        for number, part in enumerate(parts, 1):
            with working_on(Activity(VALUING, number, len(parts))):
                part.simulate()


def _processor_time(seconds: float) -> str:
    minutes = round(seconds / 60)
    return f"roughly {counted(minutes, 'minute')} of processor time" if minutes else "under a minute"


@contextmanager
def progress_bar() -> Iterator[ProgressCallback]:
    """Show progress on standard error if simulating package values takes time, and yield a callback that sets it."""
    with ExitStack() as stack:

        @cache
        def opened() -> Any:
            return stack.enter_context(bar(0, VALUING, "package", quiet=1.0))

        def update(done: int, of: int) -> None:
            shown = opened()  # where everything is stored, nothing is reported and no bar appears
            shown.total = of
            shown.update(done - shown.n)

        with listening(lambda activity: update(activity.number, activity.total)):
            yield update
