"""Plot an observed cease-fire's daily violence over the range of simulated ones."""

from __future__ import annotations

import textwrap

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.ticker import MaxNLocator

from analysis.charts.colours import BLACK, GREY, Colour
from analysis.charts.frame import caption_below, house_style, in_percent, plain, rendered

CAPTION_WIDTH, TITLE_WIDTH = 118, 80
TITLE = "Violence since the cease-fire began, observed and simulated"


def draw_course(course: pd.DataFrame, caption: str, finding: str = "") -> dict[str, bytes]:
    """Render a figure of the observed and simulated daily levels of violence.

    Parameters
    ----------
    course
        Columns `day`, `observed`, and `median`, `low` and `high` of the simulated cease-fires, as shares of the
        pre-truce level.
    caption
        Text to print below the plot.
    finding
        The title; by default, the level on the last day.

    Returns
    -------
    dict
        ``course.svg``, ``course.png`` and ``course.pdf`` as bytes.
    """
    with house_style():
        figure = Figure(figsize=(7.4, 3.6), layout="constrained")
        axes = figure.subplots()
        plot_course(axes, course)
        axes.set_title(textwrap.fill(finding or _course_finding(course), TITLE_WIDTH))
        caption_below(figure, plain(caption), CAPTION_WIDTH)
        return rendered(
            figure, "course", TITLE, ". ".join(filter(None, (finding, _course_finding(course), caption)))
        )


def plot_course(axes: Axes, course: pd.DataFrame) -> None:
    """Plot the observed and the simulated level of violence by day; `course` is as for `draw_course`."""
    axes.fill_between(course["day"], course["low"], course["high"], color=Colour.PLAN, alpha=0.18, lw=0)
    for name, colour, style, words in (
        ("median", Colour.PLAN, "--", "model"),
        ("observed", BLACK, "-", "observed"),
    ):
        axes.plot(course["day"], course[name], color=colour, ls=style, lw=1.8)
        for day, level in course[["day", name]].dropna().tail(1).itertuples(index=False):
            axes.annotate(words, (day, level), (4, 0), textcoords="offset points", va="center", color=colour)
    axes.axhline(1.0, color=GREY, lw=0.8, ls=":")
    axes.set_ylabel("daily violations (pre-truce level = 100%)")
    axes.set_xlabel("days since the cease-fire began")
    in_percent(axes.yaxis)
    axes.xaxis.set_major_locator(MaxNLocator(integer=True, steps=[1, 2, 5, 10]))
    axes.set_ylim(bottom=0.0)
    axes.margins(x=0.0)
    axes.grid(axis="y", lw=0.3)


def _course_finding(course: pd.DataFrame) -> str:
    """Return a sentence that states the observed level of violence on the last day."""
    level = course["observed"].iloc[-1]
    if pd.isna(level):
        return "The level before the cease-fire is not known"
    return f"After {len(course)} days violence is at {level:.0%} of its pre-truce level"
