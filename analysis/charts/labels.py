"""Place labels beside the markers of a scatter plot so that they overlap neither each other nor a marker."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
from matplotlib.patheffects import withStroke
from matplotlib.transforms import Bbox

from analysis.charts.colours import GREY

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.text import Annotation
    from matplotlib.transforms import BboxBase
    from numpy.typing import NDArray

RINGS = (9.0, 18.0, 30.0, 44.0, 60.0, 80.0)
"""Candidate distances between a marker and its label, in points, nearest first."""
SIDES = 16
"""Number of directions around a marker in which a label is tried."""
MARK = 5.0
"""Distance around the centre of a marker that labels should leave clear, in points."""
FONT = 8
ALONG, CROSSED = 24, 20.0
"""Number of points sampled along a leader line, and the penalty for each that falls inside a label."""
WORSE = 100.0
"""Penalty for overlapping another label or leaving the axes, relative to overlapping a marker."""
NAMED = "name-"
"""Prefix of a label's element ID in the SVG file."""
BESIDE = 12.0
"""Distance in points beyond which a label is joined to its marker by a leader line."""


class _Placement(NamedTuple):
    """A possible place for a label, with the line to its marker and the cost of what it would cover."""

    cost: float
    offset: tuple[float, float]
    box: BboxBase
    line: NDArray[np.float64]


def place_labels(
    axes: Axes, places: NDArray[np.float64], names: Sequence[str], marks: NDArray[np.float64]
) -> list[BboxBase]:
    """Label markers greedily, choosing for each label the position with the least overlap.

    Parameters
    ----------
    axes
        The axes, whose limits must already be set.
    places
        (n, 2) data coordinates of the markers to label.
    names
        The n label texts.
    marks
        (m, 2) data coordinates of all markers that labels should not cover.

    Returns
    -------
    list
        The labels' bounding boxes in pixels, starting with that of the lowest marker.
    """
    figure = axes.get_figure(root=True)
    assert figure
    figure.draw_without_rendering()
    half, room = MARK * figure.dpi / 72.0, axes.get_window_extent()
    squares = [_square(axes.transData.transform(mark), half) for mark in marks]
    boxes: list[BboxBase] = []
    lines: list[NDArray[np.float64]] = []
    for place, name in sorted(zip(map(tuple, places), names, strict=True), key=lambda each: each[0][::-1]):
        tried: list[_Placement] = []
        for offset in _tries():
            box = _extent(axes, place, name, *offset)
            line = _line(axes.transData.transform(place), box, offset)
            cost = sum(_overlap(box, other) for other in squares)
            cost += WORSE * (sum(_overlap(box, other) for other in boxes) + _outside(box, room))
            cost += CROSSED * sum(_within(line, other) for other in boxes)
            cost += CROSSED * sum(_within(other, box) for other in lines)
            cost += CROSSED * sum(_within(line, other) for other in _others(squares, marks, place)) / 4
            tried.append(_Placement(cost, offset, box, line))
            if cost == 0.0:
                break
        best = min(tried, key=lambda each: each.cost)
        boxes.append(best.box)
        lines.append(best.line)
        _written(axes, place, name, *best.offset, line=np.hypot(*best.offset) > BESIDE)
    return boxes


def _tries() -> list[tuple[float, float]]:
    """Return the candidate offsets of a label from its marker, in points, in order of preference."""
    turns = np.linspace(0.0, 2.0 * np.pi, SIDES, endpoint=False) - np.pi / 4  # first between the error bars
    return [(float(r * np.cos(t)), float(r * np.sin(t))) for r in RINGS for t in turns]


def _extent(axes: Axes, place: tuple[float, ...], name: str, right: float, up: float) -> BboxBase:
    """Return the bounding box, in pixels, that a label would have at the given offset."""
    label = _written(axes, place, name, right, up)
    box = label.get_window_extent().padded(1.0)
    label.remove()
    return box


def _written(
    axes: Axes, place: tuple[float, ...], name: str, right: float, up: float, line: bool = False
) -> Annotation:
    drawn: dict[str, Any] | None = (
        {"arrowstyle": "-", "color": GREY, "lw": 0.6, "shrinkA": 0, "shrinkB": 3} if line else None
    )
    if drawn:
        drawn["relpos"] = _end((right, up))
    side = "left" if right > 1 else "right" if right < -1 else "center"
    label = axes.annotate(
        name,
        (place[0], place[1]),
        (right, up),
        textcoords="offset points",
        fontsize=FONT,
        ha=side,
        va="center",
        arrowprops=drawn,
        zorder=6,
        path_effects=[withStroke(linewidth=2.0, foreground="white")],
    )
    label.set_in_layout(False)
    label.set_gid(f"{NAMED}{name}")
    return label


def _line(mark: NDArray[np.float64], box: BboxBase, offset: tuple[float, float]) -> NDArray[np.float64]:
    """Return pixel positions along the leader line from a marker to its label; empty if no line is needed."""
    if np.hypot(*offset) <= BESIDE:
        return np.empty((0, 2))
    share = np.array(_end(offset))
    end = np.array([box.x0, box.y0]) + share * np.array([box.width, box.height])
    points: NDArray[np.float64] = mark + np.linspace(0.0, 1.0, ALONG)[:, None] * (end - mark)
    return points


def _end(offset: tuple[float, float]) -> tuple[float, float]:
    """Return where the leader line meets a label, as fractions of the label's width and height."""
    right, up = offset
    if abs(right) > 1:
        return (0.0 if right > 0 else 1.0, 0.5)
    return (0.5, 0.0 if up > 0 else 1.0)


def _others(
    squares: Sequence[BboxBase], marks: NDArray[np.float64], place: tuple[float, ...]
) -> list[BboxBase]:
    """Return the bounding boxes of all markers except those at `place`."""
    return [square for square, mark in zip(squares, marks, strict=True) if tuple(mark) != place]


def _within(points: NDArray[np.float64], box: BboxBase) -> int:
    """Count the points that lie inside a box."""
    x, y = points.T
    return int(np.sum((box.x0 <= x) & (x <= box.x1) & (box.y0 <= y) & (y <= box.y1)))


def _square(middle: NDArray[np.float64], half: float) -> BboxBase:

    return Bbox.from_extents(middle[0] - half, middle[1] - half, middle[0] + half, middle[1] + half)


def _overlap(one: BboxBase, other: BboxBase) -> float:
    wide = min(one.x1, other.x1) - max(one.x0, other.x0)
    tall = min(one.y1, other.y1) - max(one.y0, other.y0)
    return float(wide * tall) if wide > 0 and tall > 0 else 0.0


def _outside(box: BboxBase, room: BboxBase) -> float:
    """Return the area of `box` that lies outside `room`."""
    return float(box.width * box.height) - _overlap(box, room)
