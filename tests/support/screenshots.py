"""Take the documentation's screenshots of the web app: ``python -m tests.support.screenshots [FOLDER]``."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from playwright.sync_api import Browser

from ceasefire.api.sweeps import sweep
from ceasefire.page.document import exercise_page, single_file, stored
from experiments.versioning.identity import SEMANTICS
from tests.support.browsers import PATIENCE, hosted, launched, open_page, visit
from tests.support.page_server import ROOT, running

FOLDER = ROOT / "docs" / "screenshots"
SEED, DRAFT = 58, "11121"  # a first draft in the exercise to which all three parties object
COLOURS = 256


def smaller(path: Path) -> None:
    """Reduce an image's palette in place, which cuts the file to about a fifth."""
    from PIL import Image

    with Image.open(path) as picture:
        flat = picture.convert("RGB")
        # Without k-means, a large grey area can take the tint of a rare colour.
        reduced = flat.quantize(COLOURS, Image.Quantize.MAXCOVERAGE, kmeans=1000, dither=Image.Dither.NONE)
        reduced.save(path, optimize=True)


def dashboard(browser: Browser, path: Path) -> None:
    """Save a screenshot of the Mesa dashboard after one press, from the tiers down to the partners' tiles."""
    with tempfile.TemporaryDirectory() as own, running(Path(own), "--dashboard") as server:
        page = browser.new_page(viewport={"width": 1440, "height": 900}, color_scheme="light")
        page.set_default_timeout(PATIENCE)
        page.goto(server.address)
        page.locator(".map").wait_for()
        page.get_by_role("button", name="Watch a major attack").click()
        page.get_by_text("A major attack at").wait_for()
        page.mouse.move(0, 0)
        page.wait_for_timeout(2000)  # the other panels follow
        tiles = page.locator(".everybody").bounding_box()
        clip = {"x": 0, "y": 0, "width": 1440, "height": tiles["y"] + tiles["height"] + 6}
        page.screenshot(path=path, clip=clip, animations="disabled")
    smaller(path)


def exercise(browser: Browser, path: Path) -> None:
    """Save a screenshot of the exercise's negotiation, with both sides' objections to a first draft."""
    page = browser.new_page(viewport={"width": 1060, "height": 1000}, color_scheme="light")
    with tempfile.TemporaryDirectory() as own, hosted(Path(own)) as address:
        Path(own, "index.html").write_text(exercise_page(files=True), "utf-8", newline="\n")
        open_page(page, f"{address}#model={SEMANTICS}&v=2&seed={SEED}&drafts={DRAFT}&at=draft")
    top, bottom = page.evaluate(
        "() => ['#acts', '.actions'].map((each) => document.querySelector(each).getBoundingClientRect())"
    )
    page.screenshot(
        path=path,
        clip={"x": 0, "y": top["top"] - 16, "width": 1060, "height": bottom["bottom"] - top["top"] + 28},
    )
    smaller(path)


def ask(browser: Browser, path: Path) -> None:
    """Save a screenshot of the screen Ask, with the preset in which the United States leaves."""
    page = browser.new_page(viewport={"width": 1280, "height": 900}, color_scheme="light")
    with tempfile.TemporaryDirectory() as own, hosted(Path(own)) as address:
        Path(own, "index.html").write_text(single_file(stored(), documents=True), "utf-8", newline="\n")
        open_page(page, address)
        visit(page, "ask").click("[data-q=us]")
        page.screenshot(path=path, clip={"x": 0, "y": 0, "width": 1280, "height": 862}, animations="disabled")
    smaller(path)


def results_folder(browser: Browser, path: Path) -> None:
    """Save a screenshot of a small sweep of cost in the web app."""
    with tempfile.TemporaryDirectory() as own, running(Path(own)) as server:
        grid, out = {"reliability": [0.2, 0.5, 0.8]}, Path(own, "results", "cost")
        sweep(grid, out, quantity="cost", runs=200, workers=1, figures=False)
        page = browser.new_page(viewport={"width": 1280, "height": 800}, color_scheme="light")
        open_page(page, f"{server.address}#folders").wait_for_selector("[data-named]", state="attached")
        page.screenshot(path=path)
    smaller(path)


def main(folder: Path = FOLDER) -> None:
    """Save screenshots of the screen Ask, a results folder, the exercise and the Mesa dashboard."""
    folder.mkdir(parents=True, exist_ok=True)
    with launched() as browser:
        ask(browser, folder / "ask.png")
        results_folder(browser, folder / "folder.png")
        exercise(browser, folder / "exercise.png")
        dashboard(browser, folder / "dashboard.png")


if __name__ == "__main__":
    main(Path(sys.argv[1]) if len(sys.argv) > 1 else FOLDER)
