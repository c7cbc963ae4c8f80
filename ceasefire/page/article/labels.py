"""Place direct labels in the web app's charts so that they do not overlap. All lengths are in pixels."""

from __future__ import annotations

import itertools
import math
from collections.abc import Sequence
from typing import NamedTuple

LINE, LETTER, DOT = 18, 7.4, 6
"""Height of a line of text, a generous mean width of a letter, and the radius kept free around a dot."""
SINKING = 0.3
"""How much a label prefers a lower place to a nearer one. Below 1, it stays beside its dot."""

type Point = tuple[float, float]


class Label(NamedTuple):
    """A label's anchor point, and its width: positive if the text extends to the right, negative to the left."""

    x: float
    y: float
    width: float

    def covers(self, x: float, y: float, dx: float = 0, dy: float = 0) -> bool:
        """Return whether the label overlaps the rectangle with centre `x`, `y` and half-sizes `dx`, `dy`."""
        return abs(self.x + self.width / 2 - x) < abs(self.width) / 2 + dx and abs(self.y - y) < LINE / 2 + dy

    def overlaps(self, other: Label) -> bool:
        """Return whether two labels overlap."""
        return self.covers(other.x + other.width / 2, other.y, abs(other.width) / 2 + DOT, LINE / 2)


def spread(heights: Sequence[float]) -> list[float]:
    """Move labels in one column down until they are a line apart; return their heights in the given order."""
    moved, free = list(heights), -math.inf
    for k in sorted(range(len(heights)), key=heights.__getitem__):
        moved[k] = max(heights[k], free)
        free = moved[k] + LINE
    return moved


def place(points: Sequence[Point], texts: Sequence[str], corner: Point, opposite: Point) -> list[Label]:
    """Give each point a near label between two corners that avoids dots, labels and leader lines.

    The points must come from the bottom up. Their labels keep that order, so each stays low to leave room for the next.
    """
    labels: list[Label] = []
    leaders: list[Point] = []

    def faults(point: Point, label: Label) -> int:
        left, right = sorted((label.x, label.x + label.width))
        outside = left < corner[0] or right > opposite[0] or not corner[1] < label.y < opposite[1]
        hidden = sum(map(label.overlaps, labels)) + sum(label.covers(*each, DOT, DOT) for each in points)
        is_out_of_order = bool(labels) and label.y > labels[-1].y
        crossed = any(label.covers(*each) for each in leaders)
        crosses = any(other.covers(*each) for each in _leader(point, label) for other in labels)
        return 5 * (outside + hidden + is_out_of_order) + crossed + crosses

    for point, text in zip(points, texts, strict=True):
        rated = {}
        for label in _candidates(point, text):
            rated[label] = faults(point, label)
            if not rated[label]:
                break
        labels.append(min(rated, key=rated.__getitem__))
        leaders += _leader(point, labels[-1])
    return labels


def _candidates(point: Point, text: str) -> list[Label]:
    """Return the places for a point's label, with the preferred ones first."""
    x, y = point
    labels = (
        Label(x + side * gap, y + rise, side * LETTER * len(text))
        for side, gap, rise in itertools.product((1, -1), (12, 4, 28, -8, -20), range(-6 * LINE, LINE + 1))
    )
    return sorted(labels, key=lambda label: math.dist(point, label[:2]) + (y - label.y) * SINKING)


def _leader(point: Point, label: Label) -> list[Point]:
    """Return sample points on the line from a dot to its label."""
    x, y = point
    return [(x + (label.x - x) * k / 8, y + (label.y - y) * k / 8) for k in range(1, 9)]
