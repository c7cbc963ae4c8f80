"""The page as files for any web host: what needs the model is left out, and says so."""

from __future__ import annotations

import re
import shutil
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from matplotlib.figure import Figure
from matplotlib.patches import Circle, Rectangle

from analysis.atomic_folder import place_whole, refuse_others
from analysis.figures.frame import house_style, rendered
from environment import frameworks
from environment.errors import BadInput, CeasefireError
from experiments.running.warmup import warm
from page.analysts import briefing, settings
from page.answers import write_json, write_stories
from page.document import DATA, PAPER, findings_page, front_line, single_file, stored
from page.first_section import USUAL, scene, squares

STORIES = 16
"""Cease-fires that can be watched."""
MARK = "ceasefire-page.txt"
"""Names the files of an exported page, so that a later export may replace them."""
LOOKS = {
    "anyway": ("#b4bfc6", "", "last in any case"),
    "ukraine": ("#0b66a0", "U", "because Ukraine acts"),
    "partners": ("#0a7a55", "+", "because partners respond"),
    "worse": ("#c03a17", "×", "end by the response"),
    "ends": ("#ffffff", "×", "end"),
}
"""Colour, mark and words of each kind of square in the picture for link previews."""


def write_page(out: str, url: str = "") -> Path:
    """Write the page into a folder that is new, empty, or holds an earlier export; the folder.

    Parameters
    ----------
    url
        Where the folder will be on the web: most sites show a link's picture only by its whole address.

    Raises
    ------
    BadInput
        For any other folder, and for an address that is none.
    """
    if url and not re.fullmatch(r"https?://[^/\s?#]+[^\s?#]*", url):
        raise BadInput("--url", url, "the address of a folder, such as https://example.org/ceasefire/")
    url = url and url.removesuffix("index.html").rstrip("/") + "/"
    target = Path(out)
    known = target / MARK
    names = known.read_text("utf-8").splitlines() if known.is_file() else None
    refuse_others(target, names, "a new folder, or one that holds an exported page")
    warm()
    with tempfile.TemporaryDirectory() as aside:
        folder = Path(aside) / "page"
        shutil.copytree(DATA, folder / "data", ignore=shutil.ignore_patterns("run*.json"))
        write_json(folder / "data" / "front.json", front_line())
        write_json(folder / "data" / "settings.json", settings())
        write_stories(folder / "data", STORIES, with_reruns=True)
        data = stored(folder / "data")
        (folder / "briefing").mkdir()
        for name in frameworks.shipped():
            try:
                (folder / "briefing" / f"{name}.html").write_text(briefing(name), "utf-8", newline="\n")
            except (
                CeasefireError
            ):  # no stored numbers for this version of the model; the page has a command for it
                continue
        files = {
            path.relative_to(folder).as_posix(): path.read_bytes()
            for path in folder.rglob("*")
            if path.is_file()
        }
    files |= preview(data["answers"]["grid"]["positions"][USUAL]) | {
        "index.html": single_file(data, documents=True, url=url).encode(),
        "findings.html": findings_page().encode(),
        "paper.pdf": PAPER.read_bytes(),
    }
    files[MARK] = "\n".join([*sorted(files), MARK, ""]).encode()
    place_whole(target, files, target.absolute().parent, ".ceasefire-page-")
    return target


def preview(position: Mapping[str, Any]) -> dict[str, bytes]:
    """``preview.png``: the squares of a position under their numbers, 1200 by 630 pixels."""
    said, ink = scene(position), "#1c2b3b"
    title = (
        "Of 100 simulated cease-fires in Ukraine, {monitors} last a year with\n"
        "monitoring only, {acts} with Ukraine alone, {plan} with the plan."
    ).format(**said)
    with house_style():
        figure = Figure((7.5, 3.9375))
        axes = figure.add_axes((0.05, 0.04, 0.9, 0.7), xlim=(0, 20), ylim=(7.6, -0.4), aspect="equal")
        axes.set_axis_off()
        figure.text(0.05, 0.93, title, size=14, weight="bold", va="top", color=ink, linespacing=1.4)

        def draw(kind: str, x: float, y: float, size: float) -> None:
            colour, mark, _ = LOOKS[kind]
            edge, letter = (LOOKS["worse"][0],) * 2 if kind == "ends" else (colour, "white")
            axes.add_patch(Rectangle((x, y), size, size, facecolor=colour, edgecolor=edge, clip_on=False))
            axes.text(
                x + size / 2,
                y + size / 2,
                mark,
                color=letter,
                size=13 * size,
                ha="center",
                va="center_baseline",
            )

        for k, square in enumerate(squares(position)):
            draw(square.kind, k % 20, k // 20, 0.86)
            if square.dotted:
                axes.add_patch(
                    Circle((k % 20 + 0.8, k // 20 + 0.06), 0.13, facecolor=ink, edgecolor="white", zorder=2)
                )
        axes.text(
            12.7,
            6.9,
            f"●   {said['dotted']} last with monitoring only",
            color=ink,
            size=10,
            va="center_baseline",
        )
        for k, kind in enumerate(kind for kind in LOOKS if said[kind]):
            x, y = (0, 6, 12.6)[k % 3], 5.6 + k // 3
            draw(kind, x, y, 0.6)
            axes.text(
                x + 0.85, y + 0.3, f"{said[kind]} {LOOKS[kind][2]}", color=ink, size=10, va="center_baseline"
            )
        return rendered(figure, "preview", title, title, kinds=("png",))
