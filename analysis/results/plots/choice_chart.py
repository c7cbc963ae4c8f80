"""Plot the frontier of a choice, with the reference and the limit."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

import numpy as np

from analysis.answers.choice_options import ReportedOptions, bound_words
from analysis.charts.axes import axes_or_new
from analysis.charts.colours import GREEN, GREY, Colour
from analysis.charts.frame import plain
from analysis.charts.heading import WIDTH, add_heading, heading_height
from analysis.charts.labels import place_labels
from analysis.estimation.estimates import Estimate
from environment.support.formatting import filled
from experiments.designs.option_studies import REFERENCE

if TYPE_CHECKING:
    from matplotlib.axes import Axes

LABEL_LETTERS, AXIS_LETTERS = 36, 24
PLOT_HEIGHT = 3.4
EDGE = 0.02
"""The share of the axis that leaves room for a marker at zero."""


def plot_choice(options: ReportedOptions, finding: str, notes: Sequence[str], ax: Axes | None) -> Axes:
    """Plot the quantity to improve against the first limited quantity. Without a `finding`, there are no notes."""
    axes = axes_or_new(ax, (WIDTH, PLOT_HEIGHT + heading_height(finding, notes)))
    limit = options.goal.limits[0]
    across, upwards = options.risks(limit).measure.for_chart, options.gains.measure.for_chart
    places: dict[int, tuple[float, float]] = {}
    for point in sorted(options.shown, key=lambda point: limit.excess(options.risk(limit, point).value)):
        risk, gain = options.risk(limit, point).times(across.scale), options.gain(point).times(upwards.scale)
        if risk.is_known and gain.is_known:
            places[point] = risk.value, gain.value
            _plot_option(axes, risk, gain, point, options.choice)
    markers = np.array([*places.values()]).reshape(-1, 2)
    gains = options.goal.sign * markers[:, 1]
    steps = markers[gains == np.maximum.accumulate(gains)]  # those that no safer option beats
    axes.plot(*steps.T, color=GREY, linewidth=1, alpha=0.5, zorder=1)
    _plot_limit(axes, across.scale * limit.value, limit.sign, f"limit: {bound_words(limit)}")
    if across.starts_at_zero:
        left, right = axes.get_xlim()
        axes.set_xlim(left=max(left, -EDGE * right))
    axes.set(xlabel=plain(across.axis), ylabel=plain(filled(upwards.axis, AXIS_LETTERS)))
    if finding:
        add_heading(axes, finding, notes)

    labels = [plain(filled(_label(options, point), LABEL_LETTERS)) for point in places]
    place_labels(axes, markers, labels, markers)
    return axes


def _label(options: ReportedOptions, point: int) -> str:
    """Return the letter of an option, which the notes explain. The reference has its name too."""
    label = options.label(point) if point == REFERENCE else options.letters[point]
    return f"{label} (chosen)" if point == options.choice else label


def _plot_option(axes: Axes, risk: Estimate, gain: Estimate, point: int, choice: int | None) -> None:
    colour = {REFERENCE: Colour.PLAN, choice: GREEN}.get(point, GREY)
    axes.hlines(gain.value, risk.low, risk.high, color=colour, linewidth=1, alpha=0.6)
    axes.vlines(risk.value, gain.low, gain.high, color=colour, linewidth=1, alpha=0.6)
    axes.plot(risk.value, gain.value, "o", color=colour, markersize=8 if point in (REFERENCE, choice) else 5)


def _plot_limit(axes: Axes, place: float, sign: int, label: str) -> None:
    """Draw the limit, and shade the side that breaks it."""
    axes.axvline(place, color=Colour.HARM, linestyle="--", linewidth=1)
    axes.margins(0.12, 0.15)
    left, right = axes.get_xlim()
    axes.axvspan(place, right if sign > 0 else left, color=Colour.HARM, alpha=0.06, linewidth=0)
    axes.set_xlim(left, right)
    is_on_right = place > (left + right) / 2
    axes.annotate(
        label,
        (place, 0),
        xycoords=axes.get_xaxis_transform(),
        xytext=(-4 if is_on_right else 4, 4),
        textcoords="offset points",
        horizontalalignment="right" if is_on_right else "left",
        color=Colour.HARM,
    )
