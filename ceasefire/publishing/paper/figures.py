"""Draw the working paper's figures."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
import pandas as pd
from matplotlib.figure import Figure

from analysis.charts.colours import BLACK, GREEN, GREY, PURPLE, Colour
from analysis.charts.frame import (
    NOT_A_FORECAST,
    caption_below,
    headline,
    house_style,
    in_percent,
    rendered,
)
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.estimates import Estimate
from analysis.results.study_results import Results
from ceasefire.publishing.paper.selections import SELECTIONS, point_at
from environment.parameters import defaults
from environment.support.formatting import format_percent, format_points, typeset

if TYPE_CHECKING:
    from matplotlib.axes import Axes


class _Marker(NamedTuple):
    label: str
    colour: str
    symbol: str


PROMISE_MARKERS: Mapping[str, _Marker] = {
    "honest": _Marker("honest promise", Colour.PLAN, "o"),
    "empty": _Marker("empty promise", PURPLE, "s"),
    "underrated": _Marker("underrated promise", GREEN, "^"),
}
"""The marker of each promise in the figure of the study "spillover"."""
HORIZONS: Mapping[str, str] = {"contribution": "after one year", "lasts-added": "after five years"}
"""The title of each panel in that figure, by its estimate."""
PARTS: Mapping[str, tuple[str, str]] = {
    "both (the plan)": ("on time", "as assumed"),
    "only the timely\nresponse": ("on time", "almost none"),
    "only help in\nan open war": ("after 20 days", "as assumed"),
    "neither": ("after 20 days", "almost none"),
}
"""The cases of the study "parts" by label: the response to breaches, and the help in an open war."""
EFFECTS: Mapping[str, str] = {
    "contribution": "cease-fire's survival",
    "collapsed-added": "collapses",
    "renounced-added": "renunciations",
    "attacks-added": "major attacks",
}
"""The title of each panel in the figure of that study, by its estimate."""
MAIN_CASE = {"arrival_hours": 36, "reliability": 0.41}
"""The design point of the study "deterrence" that has the default settings."""

type Seen = Iterator[str]
"""The phrases that make up a figure's alternative text."""


def draw_figures(studies: Mapping[str, Results]) -> dict[str, bytes]:
    """Render the paper's figures for the given studies, and return their SVG, PNG and PDF files by name."""
    files = (
        figure.render(studies[figure.study], *map(studies.get, figure.further))
        for figure in FIGURES
        if figure.study in studies
    )
    return {name: content for each in files for name, content in each.items()}


def plain_files(name: str, title: str, height: float, draw: Callable[[Figure], Seen]) -> dict[str, bytes]:
    """Return a figure for the paper as SVG, PNG and PDF files by name. Its height is in inches."""
    with house_style():
        figure = Figure(figsize=(7.0, height), layout="constrained")
        seen = "; ".join(draw(figure))
        return rendered(figure, name, title, seen)


def titled_picture(
    name: str, title: str, caption: str, height: float, draw: Callable[[Figure], Seen]
) -> bytes:
    """Return a figure for the findings page as a PNG, with a title and a caption. Its height is in inches."""
    with house_style():
        figure = Figure(figsize=(8.0, height), layout="constrained")
        seen = "; ".join(draw(figure))
        caption_below(figure, f"{caption} {NOT_A_FORECAST}")
        files = rendered(figure, name, headline(figure, title), seen, ["png"])
        return files[f"{name}.png"]


def deterrence_picture(stored: Results, mechanisms: Results | None = None) -> bytes:
    """Return the figure of the fall in major attacks as a PNG, with its finding as the title."""
    hours = MAIN_CASE["arrival_hours"]
    fast, slow = (
        format_percent(-_change_in_attacks(stored, arrival_hours=each).value) for each in (hours, 72)
    )
    title = (
        f"In the model, major attacks fall by {fast} if partners take {hours} hours, "
        f"and by {slow} if they take three days, at {MAIN_CASE['reliability']:.0%} reliability"
    )
    caption = (
        f"The curves assume that Russia disregards forces that take over {defaults()['beliefs.waits_hours']:g} hours, "
        "and that its incentive to attack varies only as calibrated. Attacks are per year in force. Bands show "
        f"only simulation error (95%, {stored.study.runs:,} runs)."
    )
    return titled_picture(
        "deterrence", title, caption, 4.4, lambda figure: _deterrence([figure.subplots()], stored, mechanisms)
    )


def _change_in_attacks(stored: Results, **settings: float) -> Estimate:
    """Return the relative change in major attacks against Ukraine alone, with some settings of `MAIN_CASE` changed."""
    return SELECTIONS["attacks-relative"].row(stored.table, point_at(stored, MAIN_CASE | settings, "figure"))


def _deterrence(panels: Sequence[Axes], stored: Results, mechanisms: Results | None = None) -> Seen:
    """Plot the fall in major attacks against the partners' arrival time, with a line for each reliability."""
    (axes,) = panels
    hours, reliabilities = ([*map(float, stored.study.parameters[key])] for key in MAIN_CASE)
    for reliability, colour, marker in zip(
        reliabilities, (PURPLE, Colour.PLAN.value, GREEN), "so^", strict=True
    ):
        rows = [_change_in_attacks(stored, arrival_hours=each, reliability=reliability) for each in hours]
        falls, highs, lows = -np.array([(row.value, row.low, row.high) for row in rows]).T
        axes.fill_between(hours, lows, highs, color=colour, alpha=0.15, lw=0)
        axes.plot(hours, falls, color=colour, marker=marker, ms=4, lw=1.5)
        label = f"{reliability:.0%} reliability"
        axes.text(hours[0] - 2, falls[0], label, color=colour, ha="right", va="center", size=8)
        ends = f"{falls[0]:.0%} at {hours[0]:g} hours, {falls[-1]:.0%} at {hours[-1]:g}"
        yield f"fall against {UKRAINE_ALONE} at {reliability:.0%} reliability: {ends}"
    main_result = (MAIN_CASE["arrival_hours"], -_change_in_attacks(stored).value)
    axes.plot(*main_result, "o", color=BLACK, ms=8, mfc="none", mew=0.8)
    leader = {"arrowstyle": "-", "color": BLACK, "lw": 0.6, "shrinkB": 4, "relpos": (1, 1)}
    axes.annotate(
        "favourable case",
        main_result,
        (-14, -48),
        textcoords="offset points",
        ha="right",
        size=8,
        arrowprops=leader,
    )
    if mechanisms is not None:
        yield from _other_waits(axes, mechanisms)
    axes.axhline(0, color=GREY, lw=0.8)
    axes.set_xticks(hours, [f"{each:g} hours" if each % 24 else f"{each / 24:g} days" for each in hours])
    axes.set_xlim(left=-11)
    axes.set_xlabel("partners' mean time from decision to arrival")
    axes.set_ylabel(f"fall in major attacks,\ncompared with {UKRAINE_ALONE}")
    in_percent(axes.yaxis)


def _other_waits(axes: Axes, mechanisms: Results) -> Seen:
    """Mark the fall in major attacks at one arrival time if Russia waits less long, or longer, for a force."""
    points = []
    for case, marker, offset in (("short-wait", "v", (-16, -12)), ("long-wait", "^", (16, 16))):
        settings = mechanisms.study.named["case"][case]
        row = SELECTIONS["attacks-relative"].row(
            mechanisms.table, point_at(mechanisms, {"case": case}, "figure")
        )
        point = (settings["arrival_hours"], -row.value)
        label = f"if Russia waits {settings['beliefs.waits_hours']:g} hours"
        axes.plot(*point, marker, color=Colour.PLAN, mfc="white", ms=6, zorder=3)
        side = "left" if offset[0] > 0 else "right"
        leader = {
            "arrowstyle": "-",
            "color": Colour.PLAN,
            "lw": 0.6,
            "shrinkB": 4,
            "relpos": (float(side == "right"), 0.5),
        }
        axes.annotate(
            label,
            point,
            offset,
            textcoords="offset points",
            arrowprops=leader,
            color=Colour.PLAN,
            ha=side,
            va="center",
            size=8,
        )
        points.append(point)
        yield f"{label}: {point[1]:.0%} at {point[0]:g} hours"
    axes.plot(*zip(*points, strict=True), ":", color=Colour.PLAN, lw=1)


def parts_picture(stored: Results) -> bytes:
    """Return the figure of what each part of the plan contributes as a PNG, with its finding as the title."""
    _, timely, in_war, _ = (format_points(row.value, 1) for row in _by_part(stored, "contribution"))
    title = f"The timely response alone adds {timely} points of survival, and help in an open war {in_war}"
    caption = (
        f"Changes from Ukraine alone: means of {stored.study.runs:,} runs, with 90% intervals over "
        "parameter sets. Lines with caps are 95% Monte Carlo intervals, where a change is too small for a 90% "
        "interval."
    )

    def draw(figure: Figure) -> Seen:
        panels = figure.subplots(1, len(EFFECTS), sharey=True)
        return _parts([*panels], stored)

    return titled_picture("parts", title, caption, 3.2, draw)


def _by_part(stored: Results, key: str) -> list[Estimate]:
    """Return one estimate for each of `PARTS`."""
    cases = (dict(zip(stored.study.varied(), case, strict=True)) for case in PARTS.values())
    return [SELECTIONS[key].row(stored.table, point_at(stored, case, "figure")) for case in cases]


def _parts(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot what each part of the plan changes in survival, in both endings and in major attacks."""
    for axes, (key, title) in zip(panels, EFFECTS.items(), strict=True):
        is_share = SELECTIONS[key].quantity.percent
        scale, digits, unit = (100, 1, "percentage points") if is_share else (1, 2, "per year")
        for place, (label, row) in enumerate(zip(PARTS, _by_part(stored, key), strict=True)):
            value = scale * row.value
            text = typeset(value, digits, signed=True)
            axes.barh(place, value, 0.36, color=Colour.PLAN)
            if math.isnan(row.p05):
                axes.plot(
                    [scale * row.low, scale * row.high], [place, place], "|-", color=BLACK, lw=0.9, mew=0.7
                )
            else:
                axes.hlines(place, scale * row.p05, scale * row.p95, color=BLACK, lw=0.9)
            offset, side = (3, "left") if key == "contribution" else (-3, "right")
            axes.annotate(text, (0, place - 0.25), (offset, 0), textcoords="offset points", ha=side, size=8)
            yield f"{title}, {label}, compared with {UKRAINE_ALONE}: {text} {unit}"
        axes.axvline(0, color=GREY, lw=0.8)
        axes.set(title=title, xlabel=unit, ylim=(len(PARTS) - 0.6, -0.65))
        axes.set_yticks(range(len(PARTS)), [*PARTS])
        axes.tick_params(axis="y", length=0)
        axes.spines["left"].set_visible(False)
    _, collapses, renunciations, _ = panels
    renunciations.sharex(collapses)
    collapses.autoscale(axis="x")


def _spillover(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot the survival that each promise adds after one year and after five, against the spillover of reputation."""
    spillovers = [*map(float, stored.study.parameters["beliefs.spillover"])]
    places = range(len(spillovers))
    for axes, (key, title) in zip(panels, HORIZONS.items(), strict=True):
        for promise, marker in PROMISE_MARKERS.items():
            cases = ({"promise": promise, "beliefs.spillover": each} for each in spillovers)
            rows = [SELECTIONS[key].row(stored.table, point_at(stored, case, "figure")) for case in cases]
            values, lows, highs = np.array([(row.value, row.low, row.high) for row in rows]).T
            axes.fill_between(places, lows, highs, color=marker.colour, alpha=0.15, lw=0)
            axes.plot(
                places, values, color=marker.colour, marker=marker.symbol, ms=4, lw=1.5, label=marker.label
            )
            first, last = format_points(values[0]), format_points(values[-1])
            yield f"{title}, {marker.label}: {first} points without spillover, {last} at {spillovers[-1]:g}"
        axes.axhline(0, color=GREY, lw=0.8)
        axes.set_xticks(places, [f"{each:g}" for each in spillovers])
        axes.set_title(title)
        in_percent(axes.yaxis, symbol="")
    panels[0].set_ylabel(f"points of survival added\nto {UKRAINE_ALONE}")


@dataclass(frozen=True)
class PaperFigure:
    """The specification of a figure with panels side by side.

    Attributes
    ----------
    name, study, title
        The file name without its extension, the study that is plotted, and the title.
    draw
        A function that plots the results on the panels and yields alternative text.
    panels, height
        The number of panels, and their height in inches.
    below
        An x-axis label shared by all panels.
    one_legend
        Whether to show only the first panel's legend, above the whole figure.
    further
        Other studies that `draw` takes after the first. It gets None for one that has not been run.
    """

    name: str
    study: str
    title: str
    draw: Callable[..., Seen]
    panels: int
    height: float = 2.9
    below: str = ""
    same_y: bool = False
    one_legend: bool = True
    further: tuple[str, ...] = ()

    def render(self, data: Results | pd.DataFrame, *further: Results | None) -> dict[str, bytes]:
        """Draw the figure and return its SVG, PNG and PDF files by name."""
        return plain_files(
            self.name, self.title, self.height, lambda figure: self._draw(figure, data, *further)
        )

    def _draw(self, figure: Figure, data: Results | pd.DataFrame, *further: Results | None) -> Seen:
        grid: list[Any] = list(figure.subplots(1, self.panels, squeeze=False, sharey=self.same_y).flat)
        yield from self.draw(grid, data, *further)
        layout: dict[str, Any] = {"frameon": False, "columnspacing": 1.2, "handlelength": 2.0}
        if self.one_legend:
            lines, labels = grid[0].get_legend_handles_labels()
            columns = 3 if len(labels) > 4 else 4
            figure.legend(lines, labels, loc="outside upper center", ncols=columns, **layout)
        else:
            for axes in (each for each in grid if each.get_legend_handles_labels()[0]):
                axes.legend(loc="lower center", bbox_to_anchor=(0.5, 1.0), ncols=2, **layout)
        if self.below:
            figure.supxlabel(self.below, fontsize=9)


FIGURES = (
    PaperFigure(
        "deterrence",
        "deterrence",
        "The fall in major attacks",
        _deterrence,
        1,
        2.8,
        one_legend=False,
        further=("mechanisms",),
    ),
    PaperFigure(
        "parts",
        "parts",
        "What each part of the plan changes",
        _parts,
        len(EFFECTS),
        2.6,
        same_y=True,
        one_legend=False,
    ),
    PaperFigure(
        "spillover",
        "spillover",
        "Three promises by the spillover of reputation",
        _spillover,
        len(HORIZONS),
        2.5,
        below="spillover of reputation (unequal steps; 1 is the default)",
        same_y=True,
    ),
)
