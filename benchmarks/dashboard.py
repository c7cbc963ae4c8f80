"""Measure in a browser how long the dashboard's comparison takes to redraw, against one press of Step."""

from __future__ import annotations

import argparse
import itertools
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING

from benchmarks.common import Figures, alternate, finish, middle, ratio, say_machine
from tests.support.browsers import PATIENCE, launched
from tests.support.page_server import running

if TYPE_CHECKING:
    from playwright.sync_api import Page

ACT_AND_WAIT = """([control, key, changing]) => new Promise((resolve) => {
  const text = () => document.querySelector(changing).textContent, before = text();
  const observer = new MutationObserver(() => {
    if (text() === before) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(resolve));
  });
  observer.observe(document.body, { childList: true, subtree: true, characterData: true });
  if (key) control.dispatchEvent(new KeyboardEvent("keydown", { keyCode: key, bubbles: true }));
  else control.click();
})"""
"""A script that clicks a control or presses a key on it, and returns once a changed text has been painted."""
RIGHT_ARROW = 39


def compare_with_step(page: Page, repetitions: int) -> Figures:
    """Time Step, and changes of reliability to a new value and of the US stance. Each waits until it is painted."""
    step = page.get_by_role("button", name="Step", exact=True).element_handle()
    slider = page.get_by_role("slider", name="Partners’ reliability").element_handle()
    stances = itertools.cycle(
        page.get_by_role("button", name=f"US stays {stance}").element_handle()
        for stance in ("committed", "disengaged")
    )
    parts = [
        lambda: page.evaluate(ACT_AND_WAIT, [step, 0, ".when h2"]),
        lambda: page.evaluate(ACT_AND_WAIT, [slider, RIGHT_ARROW, ".timelines"]),
        lambda: page.evaluate(ACT_AND_WAIT, [next(stances), 0, ".timelines"]),
    ]
    alternate(parts, 1)  # warms the server
    steps, reliabilities, stance_changes = alternate(parts, repetitions)
    return {
        "step_seconds": middle(steps),
        "reliability_over_step": ratio(reliabilities, steps),
        "stance_over_step": ratio(stance_changes, steps),
    }


def benchmark(repetitions: int = 30) -> Figures:
    """Start the dashboard and a browser, and print and return the figures."""
    say_machine()
    with (
        tempfile.TemporaryDirectory() as own,
        running(Path(own), "--dashboard") as server,
        launched() as browser,
    ):
        page = browser.new_page(viewport={"width": 1280, "height": 800})
        page.set_default_timeout(PATIENCE)
        page.goto(server.address)
        page.locator(".map").wait_for()
        return finish(compare_with_step(page, repetitions))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m benchmarks.dashboard", description=__doc__)
    parser.add_argument("--repetitions", type=int, default=30, choices=range(1, 59), metavar="1 to 58")
    benchmark(**vars(parser.parse_args()))
