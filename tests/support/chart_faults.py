"""Measure the lines of text that a figure draws, and find those that are cut or that overlap."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from itertools import combinations
from typing import Any
from unittest.mock import patch

from matplotlib.backend_bases import RendererBase
from matplotlib.backends.backend_agg import RendererAgg
from matplotlib.figure import Figure
from matplotlib.path import Path
from matplotlib.patheffects import PathEffectRenderer
from matplotlib.transforms import Affine2D, Bbox

SLACK = 0.5
"""The points by which the outline of a line may cross another, or the edge of the figure."""


def drawn_lines(figure: Figure) -> list[tuple[str, Path]]:
    """Draw a figure, and return each line of its text with its outline in pixels."""
    renderer = RendererAgg(*map(int, figure.bbox.size), figure.dpi)
    lines = []

    def record(_: RendererBase, gc, x, y, text, prop, angle, ismath=False, mtext=None):
        width, height, descent = renderer.get_text_width_height_descent(text, prop, ismath)
        box = Bbox.from_bounds(0, -descent, width, height).padded(-SLACK * figure.dpi / 72)
        placement = Affine2D().rotate_deg(angle).translate(x, renderer.height - y)
        if text.strip():
            lines.append((text, Path(placement.transform(box.corners()[[0, 1, 3, 2, 0]]), closed=True)))

    with (
        patch.object(RendererAgg, "draw_text", record),
        patch.object(PathEffectRenderer, "draw_text", record),
    ):
        figure.draw(renderer)
    return lines


def chart_faults(figure: Figure) -> list[str]:
    """Return a sentence on each line of text that is cut short, leaves the figure or overlaps another."""
    lines = [(text, outline, outline.get_extents()) for text, outline in drawn_lines(figure)]
    faults = [f"{text!r} is cut short" for text, _, _ in lines if text.endswith("…")]
    for text, _, box in lines:
        if not (figure.bbox.contains(*box.min) and figure.bbox.contains(*box.max)):
            faults.append(f"{text!r} leaves the figure")
    for (text, outline, box), (other_text, other_outline, other_box) in combinations(lines, 2):
        if box.overlaps(other_box) and outline.intersects_path(other_outline):
            faults.append(f"{text!r} overlaps {other_text!r}")
    return faults


@contextmanager
def measuring_charts(saves: bool = False) -> Iterator[list[list[str]]]:
    """Yield a list that receives the faults of each saved figure. Its files stay empty, unless it `saves`."""
    faults: list[list[str]] = []
    figures: list[Figure] = []
    save = Figure.savefig

    def measure(figure: Figure, *arguments: Any, **options: Any) -> None:
        if figure not in figures[-1:]:  # its formats are saved one after another
            figures[:] = [figure]
            figure.set_dpi(160)
            faults.append(chart_faults(figure))
        if saves:
            save(figure, *arguments, **options)

    with patch.object(Figure, "savefig", measure):
        yield faults
