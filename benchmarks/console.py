"""Measure the web app's loading time, response time and server memory with a real browser."""

from __future__ import annotations

import argparse
import statistics
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

import psutil

from benchmarks.common import Figures, finish, say_machine
from tests.support.browsers import PATIENCE, launched, open_page, visit
from tests.support.page_server import running

if TYPE_CHECKING:
    from playwright.sync_api import Browser

ROUNDS = 5


def opened(browser: Browser, address: str, *, warm: bool) -> tuple[float, float]:
    """Return the seconds until the web app is usable, and the seconds to simulate and show another cease-fire.

    If `warm` is true, the browser has already cached the app's files.
    """
    context = browser.new_context()
    page = context.new_page()
    if warm:
        open_page(page, address)
        page.goto("about:blank")
    began = time.perf_counter()
    open_page(page, address)
    usable = time.perf_counter() - began
    visit(page, "stage")
    began = time.perf_counter()
    page.click("#another")
    page.wait_for_selector("#play:has-text('Pause')", timeout=PATIENCE)
    answered = time.perf_counter() - began
    context.close()
    return usable, answered


def benchmark(rounds: int = ROUNDS) -> Figures:
    """Open the web app `rounds` times with and without a browser cache, then print and return the figures."""
    say_machine()
    found: dict[str, Any] = {}
    began = time.perf_counter()
    with tempfile.TemporaryDirectory() as folder, running(Path(folder)) as served, launched() as browser:
        found["start_seconds"] = time.perf_counter() - began
        found["first_seconds"] = opened(browser, served.address, warm=False)[0]
        times: dict[bool, list[tuple[float, float]]] = {False: [], True: []}
        for number in range(rounds):
            for warm in (False, True) if number % 2 else (True, False):
                times[warm].append(opened(browser, served.address, warm=warm))
        for warm, name in ((False, "cold_seconds"), (True, "warm_seconds")):
            found[name] = statistics.median(usable for usable, _ in times[warm])
        found["answer_seconds"] = statistics.median(answered for _, answered in times[False] + times[True])
        found["memory_mb"] = psutil.Process(served.process.pid).memory_info().rss / 2**20
    print(f"the server listens after {found['start_seconds']:.1f} s and takes {found['memory_mb']:.0f} MB")
    for name, what in (("first", "first ever"), ("cold", "cold"), ("warm", "warm")):
        print(f"usable, {what}: {found[f'{name}_seconds']:.2f} s")
    print(f"another cease-fire: {found['answer_seconds']:.2f} s")
    return finish(found)


def main(words: Sequence[str] | None = None) -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=ROUNDS)
    benchmark(parser.parse_args(words).rounds)


if __name__ == "__main__":
    main()
