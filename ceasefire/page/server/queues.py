"""Limit how many visitors use the model at once, and queue their requests."""

from __future__ import annotations

import asyncio
import math
import time
from collections import Counter, defaultdict, deque
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

from starlette.requests import Request

from ceasefire.page.server.gate import AccessRules

WAITING = 6
"""Maximum number of pending requests per visitor."""
SECONDS = 8.0
"""Assumed duration of a slow request until its endpoint has been timed."""


class RequestRefused(Exception):
    """An error that the server reports to the browser with an HTTP status and a message."""

    def __init__(self, status: int, words: str) -> None:
        super().__init__(words)
        self.status = status


@asynccontextmanager
async def while_connected(request: Request) -> AsyncIterator[None]:
    """Give up waiting as soon as the browser abandons a request, whose body must have been read.

    Raises
    ------
    RequestRefused
        If it does. Nobody receives this refusal.
    """

    async def watch(deadline: asyncio.Timeout) -> None:
        while (await request.receive())["type"] != "http.disconnect":
            pass
        deadline.reschedule(0)

    try:
        async with asyncio.timeout(None) as deadline:
            watcher = asyncio.create_task(watch(deadline))
            try:
                yield
            finally:
                watcher.cancel()
    except TimeoutError:
        raise RequestRefused(408, "The request was abandoned.") from None


class Visitors:
    """Limit the number of active visitors, and run each visitor's requests one at a time.

    Parameters
    ----------
    rules
        The limits.
    clock
        Function that returns the time in seconds.
    """

    def __init__(self, rules: AccessRules, clock: Callable[[], float] = time.monotonic) -> None:
        self.rules, self.clock = rules, clock
        self._last: dict[str, float] = {}
        self._waiting: Counter[str] = Counter()
        self._turns: dict[str, asyncio.Lock] = {}

    @asynccontextmanager
    async def turn(self, visitor: str) -> AsyncIterator[None]:
        """Wait until this visitor's earlier requests have finished.

        Raises
        ------
        RequestRefused
            If the server is full, or the visitor has too many pending requests.
        """
        now = self.clock()
        for gone in [
            who for who, last in self._last.items() if not self._waiting[who] and now - last > self.rules.keep
        ]:
            del self._last[gone], self._turns[gone], self._waiting[gone]
        if visitor not in self._last and len(self._last) >= self.rules.sessions:
            words = (
                f"This server has reached its limit of {self.rules.sessions} visitors. Try again in a minute."
            )
            raise RequestRefused(503, f"{words} (`ceasefire app --sessions N` raises the limit.)")
        if self._waiting[visitor] >= WAITING:
            raise RequestRefused(429, "Too many requests at once. Wait for one to finish, then try again.")
        self._waiting[visitor] += 1
        self._last[visitor] = now
        try:
            async with self._turns.setdefault(visitor, asyncio.Lock()):
                yield
        finally:
            self._waiting[visitor] -= 1
            self._last[visitor] = self.clock()


class Line:
    """A queue that runs processor-heavy requests one at a time and estimates waiting times.

    Parameters
    ----------
    clock
        Function that returns the time in seconds.
    """

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self.clock, self._begun = clock, 0.0
        self._waiting: list[tuple[str, str]] = []
        self._took: defaultdict[str, deque[float]] = defaultdict(lambda: deque(maxlen=5))
        self._turn = asyncio.Lock()

    @asynccontextmanager
    async def turn(self, visitor: str, name: str) -> AsyncIterator[None]:
        """Wait until all earlier requests in the queue have finished, then time this one."""
        self._waiting.append((visitor, name))
        try:
            async with self._turn:
                self._begun = self.clock()
                yield
                self._took[name].append(self.clock() - self._begun)
        finally:
            self._waiting.remove((visitor, name))

    def wait(self, visitor: str) -> dict[str, int]:
        """Return the number of requests ``ahead`` of a visitor's and the expected ``seconds``; empty if not queued.

        There are no ``seconds`` once the running request has taken longer than expected.
        """
        ahead = next((k for k, (who, _) in enumerate(self._waiting) if who == visitor), None)
        if ahead is None:
            return {}
        first, *rest = (max(self._took[name], default=SECONDS) for _, name in self._waiting[: ahead + 1])
        remaining = first - (self.clock() - self._begun)
        if remaining <= 0:
            return {"ahead": ahead}
        return {"ahead": ahead, "seconds": math.ceil(remaining + sum(rest))}
