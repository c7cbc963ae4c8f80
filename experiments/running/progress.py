"""Report progress: as a bar on a terminal, and as occasional plain lines in a log."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from contextvars import ContextVar
from typing import Any, Self

from tqdm import tqdm

EVERY = 30.0  # seconds between two lines
SOON = 3.0  # seconds after which a usually short task starts to show progress
MANY = 200  # tasks with fewer items never show progress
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


class Forecast:
    """Prints one estimate of the remaining time, after timing the first few seconds of runs."""

    def __init__(self, left: int) -> None:
        self._left, self._timed = left, 0
        self._begun: float | None = None
        self._latest = 0.0

    def count(self, runs: int) -> None:
        """Count finished runs; the clock starts with the first, when the workers are ready."""
        self._left -= runs
        if runs <= 0 or self._left <= 0:
            return
        if self._begun is None:
            self._begun = self._latest = time.monotonic()
            return
        pause, self._latest = time.monotonic() - self._latest, time.monotonic()
        if runs == 1 and pause >= SOON / 2:  # a user's class has loaded Mesa or compiled a decision
            self._begun += pause
            return
        self._timed += runs
        if (elapsed := time.monotonic() - self._begun) >= SOON:
            seconds = self._left * elapsed / self._timed
            for size, unit in ((3600, "hours"), (60, "minutes"), (1, "seconds")):
                if seconds >= max(2 * size, EVERY / 2):
                    say(f"the remaining {self._left:,} runs will take about {seconds / size:,.0f} {unit}")
                    break
            self._left = 0


def counted[T](results: Iterable[T], total: int, what: str, unit: str) -> Iterator[T]:
    """Yield results as they arrive, and advance a progress bar for each."""
    with bar(total, what, unit) as progress:
        for result in results:
            yield result
            progress.update(1)
