"""Mark scheduled days on an axis of time, each with a vertical line and a label along it."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

import numpy as np

from analysis.answers.scheduled_days import ScheduledDay
from analysis.charts.colours import GREY
from analysis.charts.frame import plain
from analysis.wording.phrases import capital
from environment.support.formatting import positional

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.lines import Line2D

MARK = "scheduled day"
"""The id of the lines and labels."""
NEAR = 0.12
"""The share of the axis within which days share a label, because two would overlap."""
LETTERS = 18
MOST_EVENTS = 3
"""The number of events that a label names. More are counted."""


def mark_days(
    axes: Axes, curves: Sequence[Line2D], colours: Mapping[ScheduledDay, str], days_per_unit: float
) -> None:
    """Draw each day in its colour on a finished plot of shares, whose unit of time has `days_per_unit` days."""
    _, right_edge = axes.get_xlim()
    for day, colour in colours.items():
        axes.vlines(day.day / days_per_unit, 0, 1, colour, linewidth=0.7, alpha=0.6, zorder=1, gid=MARK)
    for group in _near_days(sorted(colours), NEAR * right_edge * days_per_unit):
        group_colours = {colours[day] for day in group}
        _write_beside(
            axes,
            curves,
            text=_label(group, days_per_unit),
            first=group[0].day / days_per_unit,
            last=group[-1].day / days_per_unit,
            colour=group_colours.pop() if len(group_colours) == 1 else GREY,
        )


def _write_beside(
    axes: Axes, curves: Sequence[Line2D], text: str, first: float, last: float, colour: str
) -> None:
    """Write along the lines from `first` to `last`: after them if it fits, and where the curves leave more room."""
    _, right_edge = axes.get_xlim()
    width = NEAR * right_edge
    is_after = last + width <= right_edge
    span = (last, last + width) if is_after else (first - width, first)
    shares = np.array([np.interp(span, *np.transpose(curve.get_xydata())) for curve in curves])
    is_above = 1 - shares.max() > shares.min()
    axes.annotate(
        plain(text),
        xy=(last if is_after else first, 1 if is_above else 0),
        xytext=(3 if is_after else -2, -3 if is_above else 3),
        textcoords="offset points",
        rotation=90,
        horizontalalignment="left" if is_after else "right",
        verticalalignment="top" if is_above else "bottom",
        multialignment="right" if is_above else "left",
        fontsize=7,
        color=colour,
        in_layout=False,
        gid=MARK,
    )


def _near_days(days: Sequence[ScheduledDay], distance: float) -> list[list[ScheduledDay]]:
    """Group sorted days, so that each is less than a distance from the one before it in its group."""
    groups: list[list[ScheduledDay]] = []
    for day in days:
        if groups and day.day - groups[-1][-1].day < distance:
            groups[-1].append(day)
        else:
            groups.append([day])
    return groups


def _label(days: Sequence[ScheduledDay], days_per_unit: float) -> str:
    """Return what happens on some sorted days: "Day 180: election"."""
    days_by_event: dict[str, list[float]] = {}
    for day, event in days:
        days_by_event.setdefault(event, []).append(day)
    if len(days_by_event) > MOST_EVENTS:
        days_by_event = {f"{len(days)} scheduled changes": [day.day for day in days]}
    lines = []
    for event, event_days in days_by_event.items():
        lines += textwrap.wrap(f"{capital(_when(event_days, days_per_unit))}: {event}", LETTERS)
    return "\n".join(lines)


def _when(days: Sequence[float], days_per_unit: float) -> str:
    """Return the time of some sorted days: "day 180", "days 30 to 60" or, on an axis of years, "after 5 years"."""
    in_years = days_per_unit > 1 and days[0] >= 2 * days_per_unit
    if in_years:
        first = positional(round(days[0] / days_per_unit, 1), 3)
        last = positional(round(days[-1] / days_per_unit, 1), 3)
        return f"after {first} years" if first == last else f"after {first} to {last} years"
    if days[0] == days[-1]:
        return f"day {days[0]:,.0f}"
    return f"days {days[0]:,.0f} to {days[-1]:,.0f}"
