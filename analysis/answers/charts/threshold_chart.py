"""Plot a quantity against a setting, with its target and the value at which the two cross."""

from __future__ import annotations

import textwrap
from typing import TYPE_CHECKING

import numpy as np

from analysis.answers.threshold_answer import ThresholdAnswer
from analysis.figures.axes import axes_or_new
from analysis.figures.case_chart import label_axis
from analysis.figures.colours import BLACK, GREY, Colour
from analysis.figures.frame import in_percent, label_ends, plain
from analysis.figures.heading import WIDTH, add_heading, heading_height
from analysis.wording.assumptions import assuming_briefly
from analysis.wording.notes import quantity_notes
from analysis.wording.phrases import capital
from analysis.wording.setting_words import axis_label, is_share

if TYPE_CHECKING:
    from matplotlib.axes import Axes

LABEL_LETTERS, AXIS_LETTERS = 22, 36


def plot_threshold(answer: ThresholdAnswer, ax: Axes | None) -> Axes:
    """Plot the crossing and return the axes. The threshold's interval is where the band covers the target."""
    band = "Band" if answer.rival is None else "Band, for the difference between the frameworks"
    notes = [*assuming_briefly(answer.settings), answer.basis_note(band), *answer.method_notes]
    notes += [
        *quantity_notes(answer.measure),
        *answer.framework_definitions,
        *answer.limit_notes,
        *answer.caveats,
        *answer.assumptions,
    ]
    axes = axes_or_new(ax, (WIDTH, 3.6 + heading_height(answer.finding(), notes)))
    colour = Colour.HARM if answer.quantity == "war_risk" else Colour.PLAN
    values, goal, found = [*answer.tested.values()], answer.goal, answer.threshold.estimate
    levels, lows, highs = goal + np.array([(gap.value, gap.low, gap.high) for gap in answer.gaps]).T
    axes.plot(values, levels, "-o", color=colour, lw=2, markersize=4.5, clip_on=False)
    axes.fill_between(values, lows, highs, color=colour, alpha=0.15, lw=0)
    axes.plot([values[0], values[-1]], [goal, goal], "--", color=BLACK, lw=1)
    axes.set_xlim(values[0], values[-1])
    if found.is_known:
        ends = np.clip([found.low, found.high], values[0], values[-1])
        label = plain(f"Threshold: {answer.rounded(found.value)}")
        axes.plot(found.value, goal, "D", color=BLACK, mfc="white", markersize=7, label=label, zorder=3)
        axes.axvline(found.value, color=BLACK, lw=0.8, ls=":")
        label = plain(f"Its 95% interval: {answer.threshold_interval}")
        axes.plot(
            ends,
            [0.02, 0.02],
            color=GREY,
            lw=4,
            solid_capstyle="butt",
            label=label,
            transform=axes.get_xaxis_transform(),
        )
        low, high = axes.get_ylim()
        axes.set_yticks([y for y in axes.get_yticks() if low <= y <= high])
        axes.set_ylim(low - 0.03 * (high - low), high + 0.2 * (high - low))  # room for the bar and the key
        axes.legend(loc="upper left", edgecolor="none", framealpha=1, fontsize=8, borderaxespad=0)

    rival = "target" if answer.rival is None else answer.subject(answer.rival).strip("“”")
    own, target = (
        textwrap.fill(capital(text), LABEL_LETTERS, max_lines=4)
        for text in (answer.subject(0).strip("“”"), f"{rival}: {answer.goal_words}")
    )
    tallest = 1 + max(own.count("\n"), target.count("\n"))
    label_ends(
        axes, [(values[-1], levels[-1], own, colour), (values[-1], goal, target, BLACK)], 0.06 * tallest
    )
    axes.set_xlabel(
        textwrap.fill(plain(capital(answer.study.figure.x_label or axis_label(answer.setting))), 70)
    )
    if is_share(answer.setting):
        in_percent(axes.xaxis)
    measure = answer.measure
    label = measure.noun.removeprefix("the ") if measure.kind == "share" else measure.axis
    label_axis(axes, axes.yaxis, textwrap.fill(label, AXIS_LETTERS), measure.kind)
    return add_heading(axes, answer.finding(), notes)
