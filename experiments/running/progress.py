"""Report progress: as a bar on a terminal, and as occasional plain lines in a log."""

from __future__ import annotations

import sys
import time
from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from contextvars import ContextVar
from typing import Any, NamedTuple, Self

from tqdm import tqdm

EVERY = 30.0  # seconds between two lines
SOON = 3.0  # seconds after which a usually short task starts to show progress
MANY = 200  # tasks with fewer items never show progress
TIMED_SECONDS = 10.0  # for which runs are timed before the first forecast
TIMED_RUNS = 80  # that are timed before the first forecast, unless they take over `LONGEST_TIMING`
LONGEST_TIMING = 60.0  # seconds
NOTABLE = 15.0  # seconds; a shorter wait, or a smaller error of a forecast, is not worth a line
DRIFT = 1.25  # factor by which a forecast may be wrong before it is corrected
_IS_SHOWN = ContextVar("is_shown", default=True)


@contextmanager
def showing_progress(is_shown: bool) -> Iterator[None]:
    """Show or hide every progress bar that is started within the block, unless an outer block hides them."""
    token = _IS_SHOWN.set(is_shown and _IS_SHOWN.get())
    try:
        yield
    finally:
        _IS_SHOWN.reset(token)


def above_bars() -> AbstractContextManager[None]:
    """Return a context manager in which printed lines do not collide with a progress bar."""
    return tqdm.external_write_mode() if sys.stderr.isatty() else nullcontext()


def say(note: str) -> None:
    """Print a note on standard error, above any progress bar."""
    with above_bars():
        print(f"ceasefire: {note}", file=sys.stderr, flush=True)


def announce(note: str) -> None:
    """Say what the user is about to wait for, unless progress is hidden."""
    if _IS_SHOWN.get():
        say(note)


class Lines:
    """A replacement for tqdm that prints occasional lines, for output that is not a terminal."""

    def __init__(self, total: int | None, initial: int, what: str, unit: str, quiet: float) -> None:
        self.total, self.n, self._first = total, initial, initial
        self._what, self._unit, self._quiet = what, unit, quiet
        self._begun = time.monotonic()
        self._last, self._said, self._note = self._begun, -1, ""
        self._closed = False

    def update(self, count: float = 1) -> None:
        """Add to the completed count, and print a line if enough time has passed."""
        self.n += int(count)
        if time.monotonic() - self._last >= (self._quiet if self._quiet and self._said < 0 else EVERY):
            self._print()

    def set_postfix_str(self, note: str) -> None:
        """Set the note that is appended to each progress line."""
        self._note = note

    def close(self) -> None:
        """Print the final count, unless it was already printed or the task was short."""
        if not self._closed and self.n != self._said and time.monotonic() - self._begun >= self._quiet:
            self._print()
        self._closed = True

    def _print(self) -> None:
        self._last, self._said = time.monotonic(), self.n
        elapsed = self._last - self._begun
        line = tqdm.format_meter(
            self.n,
            self.total or 0,
            elapsed,
            ncols=0,
            prefix=self._what,
            unit=self._unit,
            initial=self._first,
            postfix=self._note or None,
        )
        print(line, file=sys.stderr, flush=True)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()


def bar(
    total: int | None,
    what: str = "",
    unit: str = "run",
    initial: int = 0,
    quiet: float = 0.0,
) -> Any:
    """Return a progress bar on standard error, or a `Lines` reporter if that is not a terminal.

    Parameters
    ----------
    total, initial
        The total count (None if unknown), and the count that is already complete.
    what, unit
        The label of the bar, and the name of the unit that it counts.
    quiet
        Seconds before anything is shown.
    """
    if not _IS_SHOWN.get():
        return tqdm(total=total, disable=True)
    if not sys.stderr.isatty():
        return Lines(total, initial, what, unit, quiet)
    return tqdm(
        total=total,
        initial=initial,
        desc=what or None,
        unit=unit,
        file=sys.stderr,
        smoothing=0.1,
        dynamic_ncols=True,
        delay=quiet,
    )


def stage(what: str, total: int) -> Callable[[int], Any]:
    """Start a progress bar and return a function that advances it. The bar closes when it reaches `total`."""
    progress = bar(total, what, what.split()[-1].rstrip("s"))

    def step(count: int) -> None:
        progress.update(count)
        if progress.n >= total:
            progress.close()

    return step


def if_long[T](items: Collection[T], what: str, unit: str, many: int = MANY) -> Iterator[T]:
    """Yield the items, showing progress only if there are many and they take more than a few seconds."""
    if len(items) < many:
        yield from items
        return
    with bar(len(items), what, unit, quiet=SOON) as progress:
        for item in items:
            yield item
            progress.update(1)


class _Timing(NamedTuple):
    """The number of runs that have been timed so far, and the seconds that they took."""

    runs: int
    seconds: float


class Forecast:
    """Prints an estimate of the remaining time once runs have been timed, and corrects it if their pace changes.

    The pace is that of the later half of the time so far, because the first runs fill caches and cases differ in cost.
    """

    def __init__(self, left: int) -> None:
        self._left = left
        self._timings = deque([_Timing(runs=0, seconds=0.0)])
        self._counted_at: float | None = None
        self._announced_at: float | None = None
        self._announced_seconds = 0.0

    def skip(self, runs: int) -> None:
        """Count finished runs without timing them, because other work has held them up."""
        self._left -= runs
        self._counted_at = time.monotonic()

    def count(self, runs: int) -> None:
        """Count finished runs; the clock starts with the first, when the workers are ready."""
        self._left -= runs
        if runs <= 0 or self._left <= 0:
            return
        now = time.monotonic()
        if self._counted_at is not None:
            self._record(runs, now - self._counted_at)
        self._counted_at = now
        seconds = self._remaining_seconds()
        if seconds is not None and self._is_news(seconds, now):
            say(f"the remaining {self._left:,} runs will take about {_rounded_duration(seconds)}")
            self._announced_at = now
            self._announced_seconds = seconds

    def _record(self, runs: int, seconds: float) -> None:
        """Add a timing, and forget those of the earlier half."""
        timings = self._timings
        timings.append(_Timing(timings[-1].runs + runs, timings[-1].seconds + seconds))
        while len(timings) > 2 and timings[0].seconds < timings[-1].seconds / 2:
            timings.popleft()

    def _remaining_seconds(self) -> float | None:
        """Return the estimate, or None if too few runs have been timed."""
        first, last = self._timings[0], self._timings[-1]
        needed_seconds = TIMED_SECONDS if last.runs >= TIMED_RUNS else LONGEST_TIMING
        span = last.seconds - first.seconds
        if last.seconds < needed_seconds or span < SOON:
            return None
        return self._left * span / (last.runs - first.runs)

    def _is_news(self, seconds: float, now: float) -> bool:
        """Return whether an estimate is the first of a notable wait, or shows that the last one was wrong."""
        if seconds < NOTABLE:
            return False
        if self._announced_at is None:
            return True
        elapsed = now - self._announced_at
        shorter, longer = sorted((elapsed + seconds, self._announced_seconds))
        return elapsed >= NOTABLE and longer > max(DRIFT * shorter, shorter + NOTABLE)


def _rounded_duration(seconds: float) -> str:
    """Format a duration in the largest unit in which rounding changes it by at most a seventh."""
    for size, unit in ((3600, "hours"), (60, "minutes")):
        if seconds >= 3 * size:
            return f"{seconds / size:,.0f} {unit}"
    return f"{seconds:.0f} seconds"


def counted[T](results: Iterable[T], total: int, what: str, unit: str) -> Iterator[T]:
    """Yield results as they arrive, and advance a progress bar for each."""
    with bar(total, what, unit) as progress:
        for result in results:
            yield result
            progress.update(1)
