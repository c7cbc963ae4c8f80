"""Export the web app as static files for any web host. Features that need a simulation say so."""

from __future__ import annotations

import re
import shutil
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from matplotlib.figure import Figure
from matplotlib.patches import Rectangle

from analysis.charts.frame import house_style, rendered
from analysis.storage.atomic_folder import place_whole, refuse_others
from ceasefire.page.article.answers import write_json, write_stories
from ceasefire.page.article.explainer import COLOURS
from ceasefire.page.article.first_section import ARM_LABELS, SQUARES, USUAL, headline
from ceasefire.page.document import DATA, PAPER, exercise_page, findings_page, front_line, single_file, stored
from ceasefire.page.theme import MEANINGS, NEUTRAL
from ceasefire.page.tools.analysts import briefing
from ceasefire.page.tools.negotiation import PUBLISHED, talks
from ceasefire.page.tools.setting_list import settings
from environment.errors import BadInput, CeasefireError
from environment.support.file_limits import limited
from experiments.running.warmup import warm
from experiments.settings.plain_names import plain_framework
from experiments.settings.scenario import listed_frameworks
from experiments.storage.export_folder import set_aside
from experiments.storage.export_record import RECORD, entries_of, record_text
from experiments.storage.quarantine import rescue_others

STORIES = 16
"""Replays included in an export."""
MARK = "ceasefire-page.txt"
"""File that lists an export's files, so that a later export may replace them."""
NEGOTIATIONS = 4
"""Negotiations included in an export, for each of the `GUARANTEES`."""
GUARANTEES = tuple(PUBLISHED)


def write_page(out: str, url: str = "") -> Path:
    """Export the web app and return the path of its folder.

    Parameters
    ----------
    out
        A folder that is new, empty, or contains an earlier export.
    url
        Public address of the folder. Most sites need it to show a link's preview image.

    Raises
    ------
    BadInput
        If the folder contains other files, or `url` is not an HTTP address.
    """
    if url and not re.fullmatch(r"https?://[^/\s?#]+[^\s?#]*", url):
        raise BadInput("--url", url, "the address of a folder, such as https://example.org/ceasefire/")
    url = url and url.removesuffix("index.html").rstrip("/") + "/"
    target = Path(out)
    known = target / MARK
    names = limited(known).read_text("utf-8").splitlines() if known.is_file() else None
    refuse_others(target, names, "a new folder, or one that contains an exported page", "--export")
    warm()
    with tempfile.TemporaryDirectory() as aside:
        folder = Path(aside) / "page"
        shutil.copytree(DATA, folder / "data", ignore=shutil.ignore_patterns("run*.json"))
        write_json(folder / "data" / "front.json", front_line())
        write_json(folder / "data" / "settings.json", settings())
        write_stories(folder / "data", STORIES, with_reruns=True)
        negotiations = {plain_framework(name): _negotiations(name) for name in GUARANTEES}
        write_json(folder / "data" / "talks.json", negotiations)
        data = stored(folder / "data")
        (folder / "briefing").mkdir()
        for name in listed_frameworks():
            try:
                (folder / "briefing" / f"{name}.html").write_text(briefing(name), "utf-8", newline="\n")
            except CeasefireError:  # no precomputed briefing for this model version
                continue
        files = {
            path.relative_to(folder).as_posix(): path.read_bytes()
            for path in folder.rglob("*")
            if path.is_file()
        }
    files |= preview(data["answers"]["grid"]["positions"][USUAL]) | {
        "index.html": single_file(data, documents=True, url=url).encode(),
        "exercise.html": exercise_page(files=True).encode(),
        "findings.html": findings_page().encode(),
        "paper.pdf": PAPER.read_bytes(),
    }
    _replace_export(target, files, names or [])
    return target


def _negotiations(framework: str) -> list[dict[str, Any]]:
    requests = ({"framework": framework, "replication": number} for number in range(NEGOTIATIONS))
    return [talks(request, lambda done, of: None) for request in requests]


def _replace_export(target: Path, files: dict[str, bytes], earlier_names: Sequence[str]) -> None:
    """Write the files with their list and checksums. Edited files of an earlier export move to quarantine."""
    files[MARK] = "\n".join([*sorted(files), MARK, ""]).encode()
    files[RECORD] = record_text(entries_of(files))
    present_names = (path.relative_to(target).as_posix() for path in sorted(target.rglob("*")))
    set_aside(target, {name: files.get(name) for name in present_names if name in earlier_names})
    rescue_others(target, target, [target / name for name in earlier_names])  # files added during the export
    place_whole(target, files, target.absolute().parent, ".ceasefire-page-")


def preview(position: Mapping[str, Any]) -> dict[str, bytes]:
    """Draw the three blocks of squares for link previews; return the 1200 by 630 pixel PNG by its file name."""
    counts = headline(position)
    title = f"With the plan, {counts['plan']} of 100 simulated cease-fires last a year"
    with house_style():
        figure = Figure((7.5, 3.9375))
        figure.text(0.05, 0.92, title, size=14, weight="bold", va="top", color=NEUTRAL["ink"][0])
        for column, (arm, name) in enumerate(COLOURS.items()):
            colour = MEANINGS[name]
            box = (0.05 + 0.315 * column, 0.1, 0.27, 0.56)
            axes = figure.add_axes(box, xlim=(-0.1, 10), ylim=(-0.1, 10), aspect="equal")
            axes.set_axis_off()
            axes.text(0, 10.6, f"{counts[arm]}  {ARM_LABELS[arm]}", size=12, weight="bold", color=colour)
            for k in range(SQUARES):
                face, edge = (colour, colour) if k < counts[arm] else ("white", NEUTRAL["rule2"][0])
                axes.add_patch(Rectangle((k % 10, k // 10), 0.82, 0.82, facecolor=face, edgecolor=edge))
        return rendered(figure, "preview", title, title, kinds=("png",))
