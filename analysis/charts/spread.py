"""Plot the cumulative distribution of an outcome in each arm, with selected runs marked."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence

import numpy as np
from matplotlib.figure import Figure
from matplotlib.ticker import LogLocator, StrMethodFormatter

from analysis.charts.colours import Colour
from analysis.charts.frame import POINT, arm_lines, caption_below, house_style, in_percent, plain, rendered
from analysis.estimation.estimates import Floats
from analysis.estimation.spread import NotableRun, empirical_distribution
from environment.support.formatting import fixed, listed

WIDTH, HEIGHT = 7.4, 3.9
CAPTION_WIDTH = 118
FEW_DECADES = 100.0
"""A logarithmic axis that spans less than this ratio also gets tick labels at 2 and 5."""
LABEL_WIDTH = 44
"""Characters per line of the legend."""
NUMBER_OFFSETS = ((8, 4), (-12, 4), (8, -10), (-12, -10))
"""Offsets in points between a marker and its number, used in turn to avoid overlaps."""


def draw_spread(
    arms: Sequence[tuple[str, Floats]], runs: Sequence[NotableRun], x_label: str, caption: str
) -> dict[str, bytes]:
    """Plot the cumulative distribution of an outcome in each arm.

    Parameters
    ----------
    arms
        The label and the values of the treated arm, of its control, and of any others.
    runs
        Single runs to mark, numbered from 1; each is a group ``point-NAME`` of the SVG.
    x_label
        The outcome with its unit.
    caption
        The text below the figure, such as the number of runs, the kind of interval and the seed.

    Returns
    -------
    dict
        ``spread.svg``, ``spread.png`` and ``spread.pdf`` as bytes.
    """
    with house_style():
        figure = Figure(figsize=(WIDTH, HEIGHT), layout="constrained")
        axes = figure.subplots()
        most = max((float(values.max()) for _, values in arms if len(values)), default=1.0)
        for (label, values), (colour, dashes) in zip(
            arms, arm_lines(label for label, _ in arms), strict=True
        ):
            at, share = empirical_distribution(values)
            at, share = np.concatenate((at[:1], at, [most])), np.concatenate(([0.0], share, [1.0]))
            axes.step(
                at,
                share,
                where="post",
                color=colour,
                ls=dashes,
                lw=1.5,
                label=textwrap.fill(plain(label), LABEL_WIDTH),
            )
        for number, run in enumerate(runs, start=1):
            colour, marker = (Colour.PLAN, "o") if run.arm == "treated" else (Colour.MONITORING, "s")
            axes.plot([run.value], [run.below], marker, color=colour, mec="white", ms=9, gid=POINT + run.name)
            aside = NUMBER_OFFSETS[number % len(NUMBER_OFFSETS)]
            axes.annotate(str(number), (run.value, run.below), aside, textcoords="offset points", fontsize=8)
        axes.set_ylim(0.0, 1.08)
        if all(len(values) and float(values.min()) > 0 for _, values in arms):
            axes.set_xscale("log")
            axes.xaxis.set_major_formatter(StrMethodFormatter("{x:.10g}"))
            low, high = axes.get_xlim()
            if high < FEW_DECADES * low:  # too few powers of ten to label the axis
                axes.xaxis.set_minor_locator(LogLocator(subs=(2, 5)))
                axes.xaxis.set_minor_formatter(StrMethodFormatter("{x:.10g}"))
        in_percent(axes.yaxis)
        axes.set_yticks(np.linspace(0, 1, 6))
        axes.set_xlabel(f"{x_label}, logarithmic scale" if axes.get_xscale() == "log" else x_label)
        axes.set_ylabel("cumulative share of runs")
        axes.grid(alpha=0.25, linewidth=0.6)
        axes.legend(loc="lower right")
        caption_below(figure, plain(caption), CAPTION_WIDTH)
        return rendered(figure, "spread", "How the outcome is spread over runs", _medians(arms, x_label))


def _medians(arms: Sequence[tuple[str, Floats]], outcome: str) -> str:
    medians = (f"{fixed(float(np.median(values)), 2)} under {label}" for label, values in arms if len(values))
    return f"The median of {outcome} is {listed(list(medians))}."
