"""Measure errors and waiting times while simultaneous visitors on 127.0.0.1 each play a seat to its debrief.

The server has its default limits. Each visitor sends the browser's requests with its own cookie, chooses at random
without pausing, and waits for the estimates of the first decision, which the debrief opens with. Every request is
answered by the model; the precomputed crisis is not used.
"""

from __future__ import annotations

import argparse
import json
import random
import statistics
import tempfile
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPException
from pathlib import Path
from typing import Any
from urllib.request import HTTPCookieProcessor, ProxyHandler, Request, build_opener

from benchmarks.common import Figures, finish, say_machine
from tests.support.page_server import running

VISITORS = 30
SEATS = ("usa", "coalition", "ukraine", "russia")
TIMEOUT = 600.0
STEPS = {"": "page", "api/seat": "decision", "api/debrief": "estimates"}


class Visitor:
    """A client of the web app that records how long each request takes."""

    def __init__(self, base: str) -> None:
        self.base, self.opener = base, build_opener(ProxyHandler({}), HTTPCookieProcessor())
        self.waits: list[tuple[str, float]] = []

    def ask(self, path: str = "", **data: Any) -> Any:
        """Get the page, or post to an endpoint and return its answer."""
        began = time.perf_counter()
        request = Request(
            f"{self.base}/{path}", json.dumps(data).encode() if path else None, {"Origin": self.base}
        )
        with self.opener.open(request, timeout=TIMEOUT) as response:
            body = response.read()
        self.waits.append((path, time.perf_counter() - began))
        return json.loads(body) if path else body

    def play(self, number: int, seat: str, seed: int) -> str:
        """Play a seat to its debrief, and return the error that stopped the game, or an empty string."""
        rng, game = random.Random(number), {"seat": seat, "seed": seed}
        try:
            self.ask()
            screen = self.ask("api/seat", **game)
            game["replication"] = screen["game"].split("-")[1]
            while "decision" in screen:
                choice = rng.choice(screen["decision"]["options"])["key"]
                screen = self.ask("api/seat", **game, choices=[*screen["choices"], choice])
            if screen["choices"]:
                self.ask("api/debrief", **game)
        except (OSError, HTTPException) as error:
            return f"visitor {number} ({seat}, seed {seed}): {error}"
        return ""


def measure(name: str, games: Sequence[tuple[str, int]]) -> dict[str, float]:
    """Play the given seats and seeds at once on a new server, and print and return the waiting times."""
    with tempfile.TemporaryDirectory() as folder, running(Path(folder)) as served:
        probe, limit = Visitor(served.base), time.monotonic() + TIMEOUT
        probe.ask()
        while not probe.ask("api/status")["ready"] and time.monotonic() < limit:
            time.sleep(0.5)
        visitors = [Visitor(served.base) for _ in games]
        with ThreadPoolExecutor(len(games)) as pool:
            errors = [*filter(None, pool.map(lambda k: visitors[k].play(k, *games[k]), range(len(games))))]
    print(f"{name} cease-fires: {len(games)} visitors, {len(errors)} errors", *errors, sep="\n")
    figures: dict[str, float] = {f"{name}_errors": len(errors)}
    for path, step in STEPS.items():
        if waits := [seconds for visitor in visitors for asked, seconds in visitor.waits if asked == path]:
            median, longest = statistics.median(waits), max(waits)
            print(f"  {step}: median {median:.2f} s, longest {longest:.2f} s ({len(waits)} requests)")
            figures |= {f"{name}_{step}_median_seconds": median, f"{name}_{step}_longest_seconds": longest}
    return figures


def benchmark(visitors: int = VISITORS) -> Figures:
    """Measure a class that shares one link, then visitors in all four seats who each have their own cease-fire."""
    say_machine()
    separate = [(SEATS[k % len(SEATS)], k + 1) for k in range(visitors)]
    return finish(
        {"visitors": visitors} | measure("shared", [("usa", 1)] * visitors) | measure("separate", separate)
    )


def main(words: Sequence[str] | None = None) -> None:
    """Run the benchmark, and exit with status 1 if any visitor met an error."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--visitors", type=int, default=VISITORS)
    figures = benchmark(parser.parse_args(words).visitors)
    if figures["shared_errors"] or figures["separate_errors"]:
        raise SystemExit(1)


if __name__ == "__main__":
    main()
