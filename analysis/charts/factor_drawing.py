"""Measure and draw the panels, labels and legend of a `FactorChart` at a given width."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from operator import itemgetter
from typing import TYPE_CHECKING, Any

import numpy as np
from matplotlib import colormaps
from matplotlib.artist import getp
from matplotlib.figure import Figure
from matplotlib.text import Annotation
from matplotlib.ticker import Formatter, MaxNLocator
from matplotlib.transforms import Bbox, blended_transform_factory
from scipy.optimize import isotonic_regression

from analysis.charts.axes import axes_or_new, fills_figure, start_at_zero
from analysis.charts.case_chart import GRID, DifferencePanel, divide
from analysis.charts.colours import BLACK, GREY, SPARE, Colour
from analysis.charts.factor_chart import MARKERS, FactorChart, split_source
from analysis.charts.frame import BASELINE_LINES, in_percent, label_ends, plain
from analysis.charts.heading import COLUMN_WIDTH, WIDTH, add_heading, heading_height
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.factorial import MOST_CASES, Levels, Place, evenly_chosen
from analysis.estimation.reported import NOTHING
from analysis.wording.phrases import capital
from environment.support.formatting import unrounded

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.lines import Line2D


DIFFERENCES_WIDTH = 1.7
"""The width in inches of the differences without their labels, if they are beside the levels."""
MOST_PANELS_BESIDE = 6
CURVE_HEIGHT = 3.8
"""The height in inches of a curve and its gain, without their heading."""
SERIES_COLOURS = (Colour.PLAN, *SPARE)
LEAST_SPAN = 0.5
"""The least length of the axis of levels, as a share of their size, so that a tiny change looks tiny."""
STEPS = (1, 2, 5, 10)
LETTERS = 125
"""The number of letters in an inch of text, times the font size in points."""
END_LETTERS = 36
"""The length of the longest label at the end of a line."""
LOGARITHMIC = 100
"""The ratio of the largest to the smallest value from which geometrically spaced values get a logarithmic axis."""
MOST_IN_LEGEND = 12
ASSUMED_HEIGHT = 26
"""The height in points of the label of the assumed case."""
MARK_ROW = 0.05
"""The height of the label of a mark, as a share of the plot."""


def plot_chart(chart: FactorChart, ax: Axes | None, finding: str = "", notes: Sequence[str] = ()) -> Axes:
    """Draw the chart, and return the axes of the levels. Without a `finding` it is plain, and one column wide."""
    drawing = _Drawing(chart, WIDTH if finding else COLUMN_WIDTH)
    heading = heading_height(finding, notes)
    host = axes_or_new(ax, (drawing.full_width, drawing.height + heading))
    room = host.figure.bbox if fills_figure(host) else host.bbox
    drawing = _Drawing(chart, room.width / host.figure.dpi)
    assumed = chart.along.reported if chart.labels_marks else None
    if finding:
        add_heading(host, finding, notes, 72 * drawing.headroom if assumed is None else ASSUMED_HEIGHT)
    if chart.differences.cases:
        _grow(host, drawing.height + heading)
        drawing.add_differences(host)
    drawing.draw(host)
    if chart.labels_marks:
        drawing.write_marks(host)
    if assumed is not None:
        _mark_assumed(host, chart, assumed, remark=chart.case_words(assumed))
    return host


def plot_with_gain(
    levels: FactorChart, gain: FactorChart, ax: Axes | None, finding: str, notes: Sequence[str]
) -> Axes:
    """Draw a curve beside its gain over a baseline, and return the axes of the curve."""
    host = axes_or_new(ax, (WIDTH, CURVE_HEIGHT + heading_height(finding, notes)))
    add_heading(host, finding, notes, gap=0 if levels.along.reported is None else ASSUMED_HEIGHT)
    width = host.figure.bbox.width / host.figure.dpi
    gain_axes = divide(host, (5, 4))
    left = _Drawing(replace(levels, labels_marks=True), width, share=0.6)
    left.draw(host)
    left.write_marks(host)
    _Drawing(replace(gain, labels_marks=True), width, share=0.4).draw(gain_axes)
    if (assumed := levels.along.reported) is not None:
        _mark_assumed(host, levels, assumed, remark=levels.case_words(assumed))
        _mark_assumed(gain_axes, gain, assumed, remark=f"over {UKRAINE_ALONE}")
    return host


def _mark_assumed(axes: Axes, chart: FactorChart, level: int, remark: str) -> None:
    """Ring the point of the assumed case, and join it to its value above the plot, where nothing can cover it."""
    estimate = chart.estimates.get((level,), NOTHING)
    if not estimate.is_known:
        return
    x = chart.along.values[level]
    axes.scatter(x, estimate.value, s=110, facecolor="none", edgecolor=BLACK, linewidth=1.5, zorder=4)
    top = axes.get_xaxis_transform()
    leader = {"arrowstyle": "-", "color": BLACK, "linewidth": 1, "shrinkA": 0, "shrinkB": 5}
    axes.annotate("", (x, estimate.value), (x, 1), textcoords=top, arrowprops=leader)
    share = (top - axes.transAxes).transform((x, 1))[0]
    alignment = ("left", "center", "right")[np.digitize(share, (0.25, 0.75))]
    style: dict[str, Any] = {"xycoords": top, "textcoords": "offset points", "ha": alignment}
    value = Formatter.fix_minus(chart.describe(estimate.value))
    axes.annotate(f"Assumed case: {value}", (x, 1), (0, 15), size=9.5, weight="bold", **style)
    axes.annotate(plain(remark), (x, 1), (0, 4), size=8, **style)


def plot_grid(ax: Axes | None, charts: Sequence[FactorChart], title: str, notes: Sequence[str]) -> Axes:
    """Draw small charts in rows, each below the numbers of some differences, and with one legend."""
    host = axes_or_new(ax, (WIDTH if title else COLUMN_WIDTH, 1))
    width = (host.figure if fills_figure(host) else host).bbox.width / host.figure.dpi
    is_small = width > 5 and all(each.along.axis and len(each.panels) == 1 for each in charts)
    columns = (2 if len(charts) in (2, 4) else 3) if is_small else 1
    drawings = [_Drawing(chart, width / columns, in_grid=True) for chart in charts]
    rows, line = math.ceil(len(charts) / columns), drawings[0].line
    above = max(each.headroom + (_lines([each.summary]) + 1) * line for each in drawings)
    plot, left = max(each.plot_height for each in drawings), 5.5 * line / width
    step = above + plot + 4 * line
    height = (rows - 1) * step + plot
    _grow(host, rows * step + 0.6 + heading_height(title, notes))
    host.set(xticks=[], yticks=[], xlim=(0, 1), ylim=(0, 1), frame_on=False)
    panels = []
    for number, each in enumerate(drawings):
        (row, column), share = divmod(number, columns), (1 + left) / columns
        axes = host.inset_axes(
            (column * share, 1 - (row * step + plot) / height, share - left, plot / height)
        )
        axes.set_title(each.summary, loc="left", fontsize=each.font, y=1, pad=5 + 72 * each.headroom)
        panels += each.draw(axes)
    _Drawing(max(charts, key=lambda each: len(each.baselines)), width, in_grid=True).name_series(host, panels)
    host.callbacks.connect("xlim_changed", lambda _: [each.set_xlim(host.get_xlim()) for each in panels])
    host.callbacks.connect("ylim_changed", lambda _: [each.set_ylim(host.get_ylim()) for each in panels])
    return add_heading(host, title, notes, 72 * above) if title else host


def _grow(axes: Axes, height: float) -> None:
    """Give a figure without other plots at least some height in inches."""
    if fills_figure(axes) and isinstance(figure := axes.figure, Figure):
        figure.set_figheight(max(figure.get_figheight(), height))


class _Drawing:
    """A chart that takes a `share` of a given width. Lengths are in inches, and font sizes in points."""

    def __init__(self, chart: FactorChart, width: float, in_grid: bool = False, share: float = 1) -> None:
        self.chart, self.full_width, self.is_narrow, self.in_grid = chart, width, width < 5, in_grid
        self.is_beside = (
            bool(chart.differences.cases)
            and width > 6
            and len(chart.panels) <= MOST_PANELS_BESIDE
            and not in_grid
        )
        self.font = 7 if self.is_narrow else 9
        self.panel = DifferencePanel(chart.differences, self.font, 28 if self.is_beside else int(7 * width))
        self.width = width = width - (DIFFERENCES_WIDTH + self.panel.margins) * self.is_beside
        self.line = 1.25 * self.font / 72
        along, count = chart.along, len(chart.panels)
        most_columns = 2 if (self.is_narrow or self.is_beside) and not along.axis else 3
        across = len(chart.factors[[*chart.panels[0]][-1]].levels) if count > 1 else 1
        self.columns = math.ceil(
            across / math.ceil(across / most_columns)
        )  # a column keeps one level if it can
        self.rows = math.ceil(count / self.columns)
        self.names = [chart.name] if chart.colour is None else chart.factors[chart.colour].labels
        label_width = width * (0.42 if count == 1 else 0.27)
        self.row_labels = (
            [] if along.axis else [self.wrap(along.labels[k], label_width) for k in chart.levels]
        )
        self.plot_width = share * width - 5 * self.line - self.text_width(self.row_labels)
        self.titles = [*map(self._title, chart.panels)]
        self.title_height = (_lines(self.titles) + 1) * self.line if count > 1 else 0
        if along.axis:
            self.panel_height = (
                17 if count == 1 and not in_grid else 13 if self.rows == 1 else 9
            ) * self.line
        else:
            row = max(_lines(self.row_labels), (1.9 if chart.has_values else 0.6) * len(self.names)) + 0.7
            least_lines = 9 if self.rows == 1 and not in_grid else 4
            self.panel_height = max(row * len(chart.levels), least_lines) * self.line
        self.plot_height = self.rows * (self.panel_height + self.title_height) - self.title_height
        has_room = count == 1 and len(self.names) <= len(MARKERS) and not (self.is_narrow or in_grid)
        self.labels_ends = bool(along.axis) and has_room
        self.end_labels = self._end_labels() if self.labels_ends else {}
        self.ends_width = 1.2 if self.end_labels else 0.3 * self.labels_ends
        self.key = "" if chart.colour is None else chart.factors[chart.colour].head
        if self.key and chart.name and chart.baselines:
            self.key = f"{chart.name}, by {self.key}"
        self.key = self.wrap(self.key, 0.9 * width)
        self.headroom = self.title_height
        entries = [
            self.wrap(self._entry(x), 0.8 * width)
            for x in (*self.names[:MOST_IN_LEGEND], *chart.baselines)
            if x and x not in self.end_labels
        ] or [""]
        legend_rows = math.ceil(len(entries) / self._legend_columns(entries)) * _lines(entries) + (
            chart.colour is not None
        )
        self.below = self.panel.height + 5 * self.line if chart.differences.cases else 0
        plots = max(self.plot_height, self.panel.height) if self.is_beside else self.plot_height + self.below
        self.shown_height = plots if self.is_beside else 0
        has_legend = self.names[0] not in self.end_labels
        self.height = self.headroom + plots + (5.5 + 1.2 * legend_rows * has_legend) * self.line

    def _end_labels(self) -> dict[str, str]:
        """Return the labels of the lines by their names. Series that need a long explanation are left to a legend."""
        chart = self.chart
        if chart.colour is not None and (factor := chart.factors[chart.colour]).key != "framework":
            labels = [*map(factor.condition, factor.levels)]
            longest = max(map(len, labels))
        else:
            labels = [*map(chart.end_label, self.names, chart.series(chart.panels[0]))]
            longest = max(map(len, self.names))
        fit = chart.colour is None or longest <= END_LETTERS
        series = dict(zip(self.names, labels, strict=True)) if fit else {}
        return series | {arm: arm for arm in chart.baselines}

    @property
    def summary(self) -> str:
        """The lowest, a middle and the highest difference as lines of text."""
        differences = self.chart.differences
        known = [case for case in differences.cases if case.estimate.is_known]
        shown = evenly_chosen(sorted(known, key=lambda case: case.estimate.value), MOST_CASES)
        lines = [f"{case.label}: {case.text}{', unclear' * case.hollow}" for case in known if case in shown]
        return "\n".join(self.wrap(text, 1.15 * self.plot_width) for text in (differences.head, *lines))

    def add_differences(self, host: Axes) -> None:
        """Give part of the figure to the differences: beside the levels if there is room, and otherwise below."""
        if self.is_beside:
            axes = divide(host, (self.plot_width - self.ends_width, DIFFERENCES_WIDTH))
        else:  # in a grid of its own, each has its own margins
            grid = host.figure.add_gridspec(2, height_ratios=(self.height - self.below, self.below))
            host.set_subplotspec(grid[0].subgridspec(1, 1)[0])
            axes = host.figure.add_subplot(grid[1].subgridspec(1, 1)[0])
            host.figure.sca(host)
        self.panel.draw(axes, self.shown_height)

    def wrap(self, text: str, width: float) -> str:
        letters = max(8, int(width * LETTERS / self.font))
        return plain(textwrap.fill(capital(text), letters, break_long_words=False, break_on_hyphens=False))

    def text_width(self, texts: Sequence[str]) -> float:
        return (
            max((len(line) for text in texts for line in text.split("\n")), default=0) * self.font / LETTERS
        )

    def _title(self, panel: Levels) -> str:
        factors, width = self.chart.factors, 0.95 * self.plot_width / self.columns
        return "\n".join(self.wrap(f"{factors[k].head}: {factors[k].labels[panel[k]]}", width) for k in panel)

    def draw(self, host: Axes) -> list[Axes]:
        """Draw the levels, and return their panels."""
        chart, grid = self.chart, self._divide(host)
        for axes, panel in zip(grid, chart.panels, strict=True):
            series = chart.series(panel)
            for number, places in enumerate(series):
                self._draw_series(axes, number, places)
            self._draw_baselines(axes, series)
            self._draw_scales(axes)
        if chart.starts_at_zero:
            start_at_zero(grid[0], "y" if chart.along.axis else "x")
        else:
            self._widen(grid[0])
        x_label, y_label = (
            (chart.along.axis, chart.label) if chart.along.axis else (chart.label, chart.along.head)
        )
        x_pad = y_pad = 4.0
        if host not in grid:  # the labels must clear the ticks of the panels
            x_pad += 2 * self.font
            y_pad += (
                7 + max(x.get_window_extent().width for x in grid[0].get_yticklabels()) * 72 / host.figure.dpi
            )
        host.set_xlabel(self.wrap(x_label, self.plot_width), fontsize=self.font, labelpad=x_pad)
        host.set_ylabel(
            self.wrap(y_label, 0.95 * self.plot_height),
            fontsize=self.font,
            labelpad=y_pad,
        )
        if not self.in_grid:
            self.name_series(host, grid)
        return grid

    def _widen(self, axes: Axes) -> None:
        """Give the axis of the levels its least length, if the changes have a panel of their own."""
        limits = "ylim" if self.chart.along.axis else "xlim"
        low, high = getp(axes, limits)
        if self.chart.differences.cases and (missing := LEAST_SPAN * high - (high - low)) > 0:
            top = high + missing / 2 if self.chart.unit is None else min(high + missing / 2, max(high, 1))
            axes.set(**{limits: (low - missing / 2, top)})

    def _divide(self, host: Axes) -> list[Axes]:
        """Divide the axes into titled panels that share their scales, so that a user can set the limits of all."""
        if len(self.titles) == 1:
            return [host]
        host.set_frame_on(False)
        host.tick_params(which="both", left=False, bottom=False, labelleft=False, labelbottom=False)
        grid: list[Axes] = []
        for number, title in enumerate(self.titles):
            locate = partial(_locate, host, number, self.rows, self.columns, self.title_height)
            axes = host.inset_axes(
                locate().bounds, transform=host.figure.transSubfigure, sharex=host, sharey=host
            )
            axes.set_facecolor("none")  # a line that a user adds to the host stays visible
            axes.set_axes_locator(locate)
            axes.set_title(title, fontsize=self.font, loc="center", pad=3, y=1)
            is_lowest = number + self.columns >= len(self.titles)
            axes.tick_params(labelleft=number % self.columns == 0, labelbottom=is_lowest)
            grid.append(axes)
        return grid

    def _draw_series(self, axes: Axes, number: int, places: Sequence[Place]) -> None:
        """Draw estimates with their intervals. Several series are shifted slightly, so that their bars stay apart."""
        chart, count = self.chart, len(self.names)
        estimates = [chart.estimates.get(place, NOTHING) for place in places]
        width, alpha = (
            (0.6 * self.font, 0.2) if chart.differences.cases and chart.over_sets else (self.font / 5, 0.5)
        )
        value, low, high = np.array([(each.value, *each.bounds(chart.over_sets)) for each in estimates]).T
        colour = (
            SERIES_COLOURS[number] if count <= len(MARKERS) else colormaps["viridis"](0.9 * number / count)
        )
        style: dict[str, Any] = {"color": colour, "marker": MARKERS[number % len(MARKERS)], "zorder": 3}
        if number in evenly_chosen(range(count), MOST_IN_LEGEND):
            style["label"] = self.names[number]
        shift = (number - (count - 1) / 2) / count
        if not chart.along.axis:
            rows = np.arange(len(value)) + 0.8 * shift
            inks = [BASELINE_LINES.get(chart.along.labels[k].lower(), [colour])[0] for k in chart.levels]
            axes.hlines(rows, low, high, colors=inks, linewidth=width, alpha=alpha)
            axes.plot(value, rows, linestyle="", markersize=0.6 * self.font, **style)
            axes.scatter(value, rows, (0.6 * self.font) ** 2, color=inks, marker=style["marker"], zorder=4)
            if chart.has_values:
                self._write_values(axes, value, rows)
            return
        x = np.array(chart.along.values, float)
        if chart.has_band and not chart.omits_intervals:
            axes.fill_between(
                x,
                low,
                high,
                facecolor=(colour, 0.12),
                edgecolor=(colour, 0.4),
                linewidth=0.4 if count > 1 else 0,
            )
        elif not chart.omits_intervals:
            x += (
                shift
                * min(0.05 * np.ptp(x), 0.3 * np.diff(x).min(initial=np.inf))
                * (not self._is_logarithmic)
            )
            axes.vlines(x, low, high, color=colour, alpha=0.5, linewidth=0.8)
        axes.plot(x, value, markersize=self.font / 2, linewidth=self.font / 5.5, **style)

    def _write_values(self, axes: Axes, values: Iterable[float], rows: Iterable[float]) -> None:
        """Write each level above its point, on a backing that hides any line behind it."""
        for value, row in zip(values, rows, strict=True):
            text = Formatter.fix_minus(self.chart.describe(value))
            label = axes.annotate(
                text, (value, row), (0, 5), "data", "offset points", ha="center", size=self.font - 1
            )
            label.set(bbox={"facecolor": "white", "edgecolor": "none", "pad": 0.5, "alpha": 0.85}, zorder=2.5)

    def _draw_baselines(self, axes: Axes, series: Sequence[Sequence[Place]]) -> None:
        """Draw the baselines that all series of a panel share."""
        for arm, estimates in self.chart.baselines.items():
            first, *others = ([estimates.get(place, NOTHING).value for place in places] for places in series)
            if np.isnan(first).all() or not all(np.allclose(first, x, equal_nan=True) for x in others):
                continue
            colour, dashes = BASELINE_LINES[arm.lower()]
            style: dict[str, Any] = {
                "color": colour,
                "linestyle": dashes,
                "linewidth": self.font / 7,
                "label": arm,
            }
            if self.chart.along.axis:
                axes.plot(self.chart.along.values, first, **style)
            elif np.ptp(first) == 0:
                axes.plot([first[0]] * 2, [-0.5, len(first) - 0.5], **style)
            else:  # a stroke in each row, which is not joined to the next
                ends = np.add.outer(np.arange(len(first)), [-0.4, 0.4, np.nan])
                axes.plot(np.repeat(first, 3), ends.ravel(), **style)

    @property
    def _is_logarithmic(self) -> bool:
        values = self.chart.along.values
        return bool(0 < LOGARITHMIC * values[0] <= values[-1] and np.median(values) < values[-1] / 4)

    def _draw_scales(self, axes: Axes) -> None:
        chart, along = self.chart, self.chart.along
        measured = axes.yaxis if along.axis else axes.xaxis
        intervals = int(np.clip((self.plot_width - self.ends_width) / self.columns / (2.8 * self.line), 2, 7))
        axes.xaxis.set_major_locator(
            MaxNLocator(intervals, steps=STEPS, integer=isinstance(along.values, range))
        )
        if not along.axis:
            axes.set_yticks(range(len(self.row_labels)), self.row_labels)
            axes.set_ylim(len(self.row_labels) - 0.5, -0.5)
            axes.margins(x=0.1)  # room for the values
        else:
            axes.yaxis.set_major_locator(MaxNLocator(7 if self.rows == 1 else 4, steps=STEPS))
            if self._is_logarithmic:
                axes.set_xscale("log")
            elif all(np.diff(along.values) >= np.ptp(along.values) / (intervals + 1)):
                axes.set_xticks(along.values)
                axes.margins(x=0.05 if self.labels_ends else 0.15)
            axes.xaxis.set_major_formatter(partial(_format_tick, along.is_share))
        if chart.unit is not None:
            in_percent(measured, symbol=chart.unit)
        if chart.is_difference:
            (axes.axhline if along.axis else axes.axvline)(0, color=GREY, linewidth=0.7)
        for number, x in enumerate(chart.marks, 1):
            axes.axvline(x, color=GREY, linewidth=0.6, linestyle=":")
            if chart.labels_marks:
                continue
            edge = axes.get_xaxis_transform()
            axes.annotate(str(number), (x, 0), (2, 2), edge, "offset points", color=GREY, fontsize=self.font)
        measured.grid(True, color=GRID, linewidth=0.6)
        axes.set_axisbelow(True)
        axes.tick_params(labelsize=self.font)
        axes.spines[["top", "right"]].set_visible(False)

    def write_marks(self, axes: Axes) -> None:
        """Label each mark on its own row below the curves. The leftmost is lowest, so no line crosses a label."""
        marks, (low, high) = self.chart.marks, axes.get_ylim()
        if not marks:
            return
        room = min(MARK_ROW * (len(marks) + 0.5), 0.5)
        axes.set_ylim(low - (high - low) * room / (1 - room), high)
        axes.set_yticks([y for y in axes.get_yticks() if max(low, 0) <= y <= high])
        for row, (line, (x, label)) in enumerate(zip(axes.lines[-len(marks) :], marks.items(), strict=True)):
            y = room * (row + 0.3) / (len(marks) + 0.5)
            line.set_ydata([y, 1])
            text = plain(f"{tick_label(x, self.chart.along.is_share)}: {split_source(label)[0]}")
            place = axes.get_xaxis_transform()
            axes.annotate(
                text, (x, y), (2, 0), place, "offset points", color=GREY, fontsize=7, in_layout=False
            )

    def _label_ends(self, host: Axes, lines: Mapping[str, Line2D]) -> None:
        """Write each line's last value at its end, after its label unless it is in the legend."""
        right, labels = host.dataLim.xmax, []
        for name, line in lines.items():
            for _, y in np.ma.compress_rows(np.ma.masked_invalid(line.get_xydata()))[-1:]:
                text = Formatter.fix_minus(self.chart.describe(y))
                if label := self.end_labels.get(name):
                    letters = 16 if self.is_beside else 20
                    text = f"{textwrap.fill(capital(label), letters, break_on_hyphens=False)}: {text}"
                rows = reversed(text.splitlines())  # labels at one height are stacked upwards
                labels += [(right, y, row, str(line.get_color())) for row in rows]
        labels.sort(key=itemgetter(1))
        gap = 0.14 / self.plot_height
        steps = gap * np.ptp(host.get_ylim()) * np.arange(len(labels))
        # This moves the labels apart as little as possible, both up and down.
        heights = steps + isotonic_regression(np.array([y for _, y, *_ in labels]) - steps).x
        label_ends(
            host, [(x, y, text, ink) for y, (x, _, text, ink) in zip(heights, labels, strict=True)], gap
        )
        for annotation in host.findobj(Annotation)[-len(labels) :]:
            annotation.set_bbox({"color": "white", "pad": 0, "linewidth": 0})  # hides the line at zero
            annotation.set_annotation_clip(True)  # it leaves a user's limits together with its line

    def _legend_columns(self, entries: Sequence[str]) -> int:
        return max(1, int(0.95 * self.width / (self.text_width(entries) + 2.6 * self.line)))

    def _entry(self, name: str) -> str:
        """Return a line's entry in the legend. Below a factor's name, a baseline must not pass for a level."""
        is_marked = self.key and name in self.chart.baselines and not self.is_narrow
        return f"baseline: {name}" if is_marked else name

    def name_series(self, host: Axes, grid: Sequence[Axes]) -> None:
        """Label the lines at their ends if there is room, and otherwise in a legend."""
        chart, names = self.chart, [*filter(None, self.names), *self.chart.baselines]
        lines = {str(x.get_label()): x for axes in grid for x in axes.lines if x.get_label() in names}
        if self.labels_ends:
            self._label_ends(host, lines)
            lines = {name: line for name, line in lines.items() if name not in self.end_labels}
        if lines.keys() - {chart.name}:
            is_whole = not self.is_beside and math.isclose(
                self.width, host.figure.bbox.width / host.figure.dpi
            )
            across = host.figure.transSubfigure if is_whole else host.transAxes
            entries = [self.wrap(self._entry(name), 0.8 * self.width) for name in lines]
            host.legend(
                lines.values(),
                entries,
                title=self.key or None,
                title_fontsize=self.font,
                fontsize=self.font,
                frameon=False,
                loc="upper center",
                bbox_to_anchor=(0.5, 0),
                bbox_transform=blended_transform_factory(across, host.transAxes),
                borderaxespad=2.8 + 1.2 * _lines([host.get_xlabel()]),
                ncols=self._legend_columns(entries),
                columnspacing=1,
                handletextpad=0.4,
            )


def tick_label(value: float, is_share: bool) -> str:
    """Return a value of a factor for its axis."""
    return Formatter.fix_minus(unrounded(value, is_share))


def _format_tick(is_share: bool, value: float, position: int) -> str:
    return tick_label(value, is_share)


def _locate(host: Axes, number: int, rows: int, columns: int, title_height: float, *_: object) -> Bbox:
    """Return the position of a panel, whose title keeps its height in inches if the figure is resized."""
    (row, column), gap = divmod(number, columns), 0.06
    title = min(title_height * host.figure.dpi / host.bbox.height, 0.7 / rows)
    across, down = (1 + gap) / columns, (1 + title) / rows
    box = Bbox.from_bounds(column * across, (rows - 1 - row) * down, across - gap, down - title)
    return box.transformed(host.transAxes - host.figure.transSubfigure)


def _lines(texts: Sequence[str]) -> int:
    """Return the largest number of lines in any of some texts."""
    return max((text.count("\n") + 1 for text in texts), default=0)
