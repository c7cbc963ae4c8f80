"""Plot a quantity against a setting, with its target and the value at which the two cross."""

from __future__ import annotations

import textwrap
from typing import TYPE_CHECKING

import numpy as np

from analysis.answers.asking.experiment import Experiment
from analysis.answers.threshold_search import ThresholdSearch
from analysis.charts.axes import axes_or_new, start_at_zero
from analysis.charts.case_chart import label_axis
from analysis.charts.colours import BLACK, GREY, Colour
from analysis.charts.frame import in_percent, label_ends, plain
from analysis.charts.heading import WIDTH, add_heading, heading_height
from analysis.results.threshold_answer import ThresholdAnswer
from analysis.wording.notes import ONLY_ERROR, quantity_notes
from analysis.wording.phrases import capital
from analysis.wording.setting_words import axis_label, is_share

if TYPE_CHECKING:
    from matplotlib.axes import Axes

LABEL_LETTERS = 22
X_AXIS_LETTERS = 70
Y_AXIS_LETTERS = 36
PLOT_HEIGHT = 3.6
"""The height of the chart without its heading, in inches."""
LINE_HEIGHT = 0.06
"""The height of a line of a label, as a share of the height of the axes."""
BAR_POSITION = 0.02
"""Where the threshold's interval is drawn, as a share of the height of the axes."""


def plot_threshold(answer: ThresholdSearch, ax: Axes | None) -> Axes:
    """Plot the crossing and return the axes. The threshold's interval is where the band covers the target."""
    band = "Band" if answer.rival is None else "Band, for the difference between the frameworks"
    experiment = Experiment.of(answer)
    title = ThresholdAnswer(experiment, answer).finding()
    notes = [answer.basis_note(band), ONLY_ERROR]
    notes += [*quantity_notes(answer.measure), *answer.framework_definitions]
    axes = axes_or_new(ax, (WIDTH, PLOT_HEIGHT + heading_height(title, notes)))
    colour = Colour.HARM if answer.quantity == "war_risk" else Colour.PLAN
    values = list(answer.tested.values())
    goal = answer.goal
    gaps = np.array([(gap.value, gap.low, gap.high) for gap in answer.gaps])
    levels, lows, highs = goal + gaps.T
    axes.plot(values, levels, "-o", color=colour, lw=2, markersize=4.5, clip_on=False)
    axes.fill_between(values, lows, highs, color=colour, alpha=0.15, lw=0)
    axes.plot([values[0], values[-1]], [goal, goal], "--", color=BLACK, lw=1)
    axes.set_xlim(values[0], values[-1])
    if answer.measure.starts_at_zero:
        start_at_zero(axes, "y")
    if answer.threshold.estimate.is_known:
        _mark_threshold(axes, answer)
    _label_lines(axes, answer, last_value=values[-1], last_level=levels[-1], colour=colour)
    _label_axes(axes, answer)
    return add_heading(axes, title, notes)


def _mark_threshold(axes: Axes, answer: ThresholdSearch) -> None:
    """Draw the threshold as a diamond and its interval as a bar, and add their legend."""
    threshold = answer.threshold.estimate
    values = list(answer.tested.values())
    label = plain(f"Threshold: {answer.rounded(threshold.value)}")
    axes.plot(
        threshold.value, answer.goal, "D", color=BLACK, mfc="white", markersize=7, label=label, zorder=3
    )
    axes.axvline(threshold.value, color=BLACK, lw=0.8, ls=":")
    bar_ends = np.clip([threshold.low, threshold.high], values[0], values[-1])
    axes.plot(
        bar_ends,
        [BAR_POSITION, BAR_POSITION],
        color=GREY,
        lw=4,
        solid_capstyle="butt",
        label=plain(f"Its 95% interval: {answer.threshold_interval}"),
        transform=axes.get_xaxis_transform(),
    )
    low, high = axes.get_ylim()
    axes.set_yticks([tick for tick in axes.get_yticks() if low <= tick <= high])
    room_for_bar = 0.03 * (high - low) if low else 0  # an axis that starts at zero stays there
    room_for_legend = 0.2 * (high - low)
    axes.set_ylim(low - room_for_bar, high + room_for_legend)
    axes.legend(loc="upper left", edgecolor="none", framealpha=1, fontsize=8, borderaxespad=0)


def _label_lines(
    axes: Axes, answer: ThresholdSearch, last_value: float, last_level: float, colour: str
) -> None:
    """Label the curve and the line of the target at their right ends."""
    target_name = "target" if answer.rival is None else answer.subject(answer.rival).strip("“”")
    curve_label = _wrapped_label(answer.subject(0).strip("“”"))
    target_label = _wrapped_label(f"{target_name}: {answer.goal_words}")
    most_lines = 1 + max(curve_label.count("\n"), target_label.count("\n"))
    curve_end = (last_value, last_level, curve_label, colour)
    target_end = (last_value, answer.goal, target_label, BLACK)
    label_ends(axes, [curve_end, target_end], gap=LINE_HEIGHT * most_lines)


def _wrapped_label(text: str) -> str:
    return textwrap.fill(capital(text), LABEL_LETTERS, max_lines=4)


def _label_axes(axes: Axes, answer: ThresholdSearch) -> None:
    x_label = answer.study.figure.x_label or axis_label(answer.setting)
    axes.set_xlabel(textwrap.fill(plain(capital(x_label)), X_AXIS_LETTERS))
    if is_share(answer.setting):
        in_percent(axes.xaxis)
    measure = answer.measure.for_chart
    y_label = measure.noun.removeprefix("the ") if measure.kind == "share" else measure.axis
    label_axis(axes, axes.yaxis, textwrap.fill(y_label, Y_AXIS_LETTERS, break_on_hyphens=False), measure.kind)
