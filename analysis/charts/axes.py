"""Create the axes of a result's plot, and read their title. Matplotlib is imported only on use."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Literal

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

    class _AxesOfFigure(Axes):
        figure: Figure


type ChartAxes = _AxesOfFigure | Any
"""Matplotlib axes whose ``figure.savefig`` editors accept. For plain axes they expect a subfigure, which lacks it."""

RESIZABLE = "resizable"
"""The label of a figure that takes the size that a result's plot asks for."""


def title_of(axes: Axes) -> str:
    """Return the title of a result's plot as plain text on one line."""
    return " ".join(axes.get_title("left").replace(r"\$", "$").split())


def fills_figure(axes: Axes) -> bool:
    """Return whether axes have a figure to themselves. One cell of a larger grid has not, even if it is the first."""
    if axes.figure.axes != [axes]:
        return False
    if (cells := axes.get_subplotspec()) is None:
        return True
    specs = (cells, cells.get_topmost_subplotspec())
    return all((len(each.rowspan), len(each.colspan)) == each.get_gridspec().get_geometry() for each in specs)


def is_divisible(axes: Axes) -> bool:
    """Return whether axes are the only subplot of a figure whose layout would make room for another."""
    return fills_figure(axes) and axes.figure.get_constrained_layout() and bool(axes.get_subplotspec())


def start_at_zero(axes: Axes, direction: Literal["x", "y"]) -> None:
    """Make an axis start at zero, with a margin above its highest value. Negative values stay in view."""
    axis = axes.xaxis if direction == "x" else axes.yaxis
    lowest, highest = axis.get_data_interval()
    start, end = axis.get_view_interval()
    limits = (start if lowest < 0 else 0, max(end, 1.08 * highest, 0))
    axes.set(**{f"{direction}lim": limits})


def axes_or_new(ax: Axes | None, size: tuple[float, float] = (7.4, 4.4)) -> Axes:
    """Return `ax`, or the axes of a new pyplot figure of the given size in inches."""
    if ax is not None:
        if (figure := ax.get_figure(root=True)) and figure.get_label() == RESIZABLE:
            figure.set_size_inches(size)
        return ax
    from matplotlib import pyplot

    from analysis.charts.journal_figure import JournalFigure

    return pyplot.subplots(figsize=size, layout="constrained", FigureClass=JournalFigure)[1]
