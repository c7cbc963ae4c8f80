"""Helpers with which the `plot` methods of results label new or caller-supplied axes."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from typing import TYPE_CHECKING

from analysis.charts.axes import axes_or_new
from analysis.charts.frame import plain
from analysis.charts.heading import add_heading, heading_height

if TYPE_CHECKING:
    from matplotlib.axes import Axes

LABEL_WIDTH = 70


def row_axes(ax: Axes | None, labels: Sequence[str]) -> Axes:
    """Return axes with one labelled row for each item, the first at the top."""
    axes = axes_or_new(ax, (8.4, 1.1 + 0.3 * max(len(labels), 3) + heading_height("A finding", [])))
    axes.set_yticks(range(len(labels)), [plain(label) for label in labels], fontsize=9)
    axes.set_ylim(len(labels) - 0.4, -0.6)
    axes.tick_params(axis="y", length=0)
    axes.spines["left"].set_visible(False)
    return axes


def label_row(axes: Axes, row: int, text: str, colour: str) -> None:
    """Write a label to the right of a row."""
    axes.annotate(
        plain(text),
        (1, row),
        (6, 0),
        ("axes fraction", "data"),
        "offset points",
        va="center",
        color=colour,
        fontsize=9,
    )


def finish(axes: Axes, finding: str, x_label: str) -> Axes:
    """Set the finding as the title, label the x axis, and return the axes."""
    axes.set_xlabel(plain(textwrap.fill(x_label, LABEL_WIDTH)), fontsize=9)
    axes.spines[["top", "right"]].set_visible(False)
    return add_heading(axes, finding, [])
