"""Draw the working paper's figures."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
import pandas as pd
from matplotlib.figure import Figure
from matplotlib.ticker import PercentFormatter

from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.estimates import Estimate
from analysis.estimation.quantities import LASTS
from analysis.figures.colours import BLACK, GREEN, GREY, PURPLE, SKY, Colour
from analysis.figures.frame import VIOLATOR_LINES, house_style, in_percent, rendered
from analysis.formats.point_columns import joined, varied
from analysis.formats.table_files import cell
from analysis.results import Results
from environment.frameworks.names import PLAN
from environment.parameters import VIOLATORS
from environment.support.formatting import typeset
from experiments.designs.design import OBSERVE_ONLY
from experiments.settings.scenario import UKRAINE_ACTS
from publishing.paper.plan import (
    TALKS,
    PaperResults,
)
from publishing.paper.selections import INCENTIVES, SELECTIONS, point_at, table_of
from publishing.paper.table_numbers import publishable_talks
from publishing.paper.wording import WORDING

if TYPE_CHECKING:
    from matplotlib.axes import Axes


class _Marker(NamedTuple):
    label: str
    colour: str
    symbol: str
    shift: float = 0.0
    """The vertical offset from the marker's row."""


class _TalksCurve(NamedTuple):
    panel: int
    y_label: str
    column: str
    stance: str
    """Russia's stance in the talks."""
    label: str
    look: tuple[str, str, str]


KINDS: Mapping[str, str] = {
    "shelling": "harassing fire, shelling",
    "strikes": "deep strikes",
    "incursions": "local incursions",
    "attacks": "major attacks",
}
"""The label of each kind of violation, keyed by the quantity that measures its yearly rate."""
ASSUMPTION_MARKERS: Mapping[str, _Marker] = {
    " low": _Marker("low end of the range", Colour.PLAN, "o", shift=0.14),
    " high": _Marker("high end", PURPLE, "s", shift=-0.14),
    "": _Marker("another decision rule", BLACK, "D", shift=0.0),
}
"""The marker of an assumption in the sensitivity figure, by its name's suffix."""
FRAMEWORK_MARKERS: Mapping[str, _Marker] = {
    "observe-only": _Marker(MONITORING_ONLY, Colour.MONITORING, "o"),
    "ukraine-acts": _Marker(UKRAINE_ALONE, Colour.UKRAINE, "P"),
    "ad-hoc": _Marker("negotiated after each breach", GREEN, "D"),
    "multi-tier-europe": _Marker("without the United States", SKY, "^"),
    PLAN: _Marker("the plan", Colour.PLAN, "o"),
    "forward-tripwire": _Marker("with the force on the line", BLACK, "s"),
    "collective-defence": _Marker("collective defence", PURPLE, "v"),
}
"""The marker of each framework that the figures show."""
REFERENCES: Mapping[str, dict[str, Any]] = {
    MONITORING_ONLY: {"ls": ":", "lw": 0.9},
    UKRAINE_ALONE: {"ls": "-", "lw": 0.5},
}
"""The line styles of the two baselines."""
HOLLOW_MARKER: Mapping[str, Any] = {"mfc": "white", "mew": 0.8}
"""The hollow marker style used for the baseline "Ukraine alone"."""
PREFERRED_LABEL = "peace terms preferred to war"
TALKS_CURVES = (
    _TalksCurve(
        0, PREFERRED_LABEL, "accepts_ukraine_with_response", "firm", "Ukraine", (Colour.UKRAINE, "-", "o")
    ),
    _TalksCurve(
        0, PREFERRED_LABEL, "accepts_russia_with_response", "firm", "firm Russia", (Colour.RUSSIA, "-", "s")
    ),
    _TalksCurve(
        0,
        PREFERRED_LABEL,
        "accepts_russia_with_response",
        "flexible",
        "flexible Russia",
        (Colour.RUSSIA, "--", "^"),
    ),
    _TalksCurve(1, "talks that agree", "agreed", "firm", "firm Russia", (GREEN, "-", "s")),
    _TalksCurve(1, "talks that agree", "agreed", "flexible", "flexible Russia", (GREEN, "--", "^")),
    _TalksCurve(
        1, "talks that agree", "agreed_with_troops", "flexible", "on troops (flexible)", (PURPLE, "--", "D")
    ),
)
"""The curves in the figure on talks."""

type Seen = Iterator[str]
"""The phrases that make up a figure's alternative text."""


def draw_figures(studies: Mapping[str, Results], results: PaperResults) -> dict[str, bytes]:
    """Render the paper's figures for the given studies, and return their SVG, PNG and PDF files by name."""
    data: dict[str, Any] = dict(studies)
    if studies.keys() >= results.plan.studies.keys() and results.is_stored(TALKS):
        data[TALKS] = publishable_talks(results)
    files = (figure.render(data[figure.study]) for figure in FIGURES if figure.study in data)
    return {name: content for each in files for name, content in each.items()}


def _reliability(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot survival and major attacks against the partners' reliability, with one curve per incentive to attack."""
    measures = {"holds": "one-year survival", "attacks": "major attacks per year"}
    for axes, (measure, label) in zip(panels, measures.items(), strict=True):
        for name, look in VIOLATOR_LINES.items():
            own = stored.levels[stored.levels["violator"] == name]
            monitoring_only = own["arm"] == OBSERVE_ONLY
            _curve(axes, own[~monitoring_only], measure, INCENTIVES[name], look)
            ukraine_alone = own["point"] == point_at(stored, {"reliability": 0.0}, "figure")
            for (words, style), rows in zip(
                REFERENCES.items(), (own[monitoring_only], own[ukraine_alone & ~monitoring_only]), strict=True
            ):
                level = float(rows.iloc[0][measure])
                axes.axhline(level, color=look[0], zorder=0, label=f"_{INCENTIVES[name]}, {words}", **style)
        axes.set(ylabel=label, xlabel="reliability of partners")
    in_percent(panels[0].yaxis, *(axes.xaxis for axes in panels))
    yield from _first_and_last(panels)
    for words, style in REFERENCES.items():
        panels[0].plot([], [], color=GREY, label=words, **style)


def _displacement(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot the yearly number of each kind of violation under the plan and both baselines."""
    names = (OBSERVE_ONLY, UKRAINE_ACTS, PLAN)
    for axes, (key, words) in zip(panels, KINDS.items(), strict=True):
        for place, name in enumerate(names):
            label, colour = FRAMEWORK_MARKERS[name].label, FRAMEWORK_MARKERS[name].colour
            row = table_of(stored).row(key, point_at(stored, {"framework": name}, "figure"))
            text = typeset(row.value, 1 if row.value >= 10 else 2)
            axes.bar(place, row.value, 0.7, color=colour, label=label)
            axes.vlines(place, row.low, row.high, color="black", lw=0.9)
            top = (place, float(np.nanmax([row.value, row.high])))
            axes.annotate(text, top, (0, 2), textcoords="offset points", ha="center", fontsize=8)
            yield f"{words}, {label}: {text} per year"
        axes.set(title=words, xticks=[])
        axes.margins(y=0.12)
    panels[0].set_ylabel("Russian violations per year")


def _deadlines(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot the share of response deadlines missed, split by whether partners were asked before the deadline."""
    table = pd.DataFrame(stored.study.rows()).astype(str)
    for key in ("missed", "late"):
        table[key] = [table_of(stored).row(key, point).value for point in table.index]
    for axes, (commitments, rows) in zip(panels, table.groupby("commitments", sort=False), strict=True):
        missed, late = rows["missed"].to_numpy(), (rows["missed"] * rows["late"]).to_numpy()
        places = np.arange(len(rows))[::-1]
        axes.barh(places, late, 0.6, color=Colour.PLAN, label="asked after the deadline")
        rest: dict[str, Any] = {"color": PURPLE, "hatch": "//", "edgecolor": "white", "lw": 0}
        axes.barh(places, missed - late, 0.6, late, label="asked in time", **rest)
        axes.set_yticks(places, rows["verification"].to_list())
        axes.set(title=f"commitments {commitments}", xlim=(0, 1.05 * table["missed"].max()))
        in_percent(axes.xaxis)
    panels[0].set_ylabel("verification")
    where = "commitments {commitments}, verification {verification}: {missed:.0%}"
    return (where.format_map(row) for row in table.to_dict("records"))


def _assumptions(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot the plan's gain in one-year survival at both ends of each assumption's range."""
    names = [cell(row["assumption"]) for row in stored.study.rows()]
    end_of = {name: next(end for end in ASSUMPTION_MARKERS if name.endswith(end)) for name in names}
    ranges = [name.removesuffix(" low") for name in names if end_of[name] == " low"]
    lines = {name: -k for k, name in enumerate([*ranges, *(name for name in names[1:] if not end_of[name])])}
    for axes, violator in zip(panels, stored.tables, strict=True):
        gains = {name: SELECTIONS["held"].row(stored.tables[violator], k) for k, name in enumerate(names)}
        assumed = gains[names[0]]
        axes.axvspan(assumed.low, assumed.high, color=GREY, alpha=0.2, lw=0)
        axes.axvline(assumed.value, color=GREY, lw=0.8)
        for name in names[1:]:
            marker = ASSUMPTION_MARKERS[end_of[name]]
            _interval(
                axes,
                gains[name],
                lines[name.removesuffix(end_of[name])] + marker.shift,
                marker.colour,
                1,
                marker=marker.symbol,
                ms=3.5,
            )
        axes.set_title(INCENTIVES[violator])
        for point, gain in _own_gains(stored, violator).items():
            if point:
                end = end_of[names[point]]
                marker = ASSUMPTION_MARKERS[end]
                y = lines[names[point].removesuffix(end)] + marker.shift
                axes.plot(
                    [gain], [y], marker.symbol, color=marker.colour, ms=3.5, zorder=1.5, **HOLLOW_MARKER
                )
            else:
                axes.axvline(gain, color=GREY, lw=0.8, ls=":")
                yield f"{INCENTIVES[violator]}, {UKRAINE_ALONE}: {gain:.0%} as assumed"
        labels = [WORDING["assumption-labels"].get(name, name) for name in lines]
        axes.set_yticks([*lines.values()], labels if axes is panels[0] else [""] * len(lines))
        axes.grid(axis="y", lw=0.3)
        in_percent(axes.xaxis, symbol="")
        least, most = (end(gains, key=lambda name: gains[name].value) for end in (min, max))
        ends = (f"{gains[name].value:.0%} ({name})" for name in (least, most))
        yield f"{INCENTIVES[violator]}: from {' to '.join(ends)}"
    for marker in ASSUMPTION_MARKERS.values():
        panels[0].plot([], [], marker.symbol, color=marker.colour, ms=3.5, label=marker.label)
    panels[0].plot([], [], "o:", color=GREY, ms=3.5, lw=0.8, label=UKRAINE_ALONE, **HOLLOW_MARKER)


def _own_gains(stored: Results, violator: str) -> dict[int, float]:
    """Return the gain in survival of Ukraine alone over monitoring only, for each design point that has both."""
    table = stored.tables[violator]
    rows = {point: table.row(LASTS, point, MONITORING_ONLY, UKRAINE_ALONE) for point in table.points}
    return {point: row.value for point, row in rows.items() if row.is_known}


def _frameworks(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot each framework's one-year survival against its risk of direct war, with one panel per incentive."""
    table = stored.levels[stored.levels["arm"] != OBSERVE_ONLY]
    for axes, violator in zip(panels, VIOLATORS, strict=True):
        rows = table[table["violator"] == violator].set_index("framework")
        for name, marker in FRAMEWORK_MARKERS.items():
            x, x_low, x_high = map(float, rows.loc[name, ["holds", "holds_low", "holds_high"]])
            y, y_low, y_high = map(float, rows.loc[name, ["war", "war_low", "war_high"]])
            axes.hlines(y, x_low, x_high, color=marker.colour, lw=0.9)
            axes.vlines(x, y_low, y_high, color=marker.colour, lw=0.9)
            axes.plot([x], [y], marker.symbol, color=marker.colour, ms=5.5, label=marker.label)
        axes.set_title(INCENTIVES[violator])
        axes.locator_params(axis="x", nbins=4, steps=[1, 2, 5, 10])
        in_percent(axes.xaxis, axes.yaxis)
    panels[0].set_ylabel("risk of direct war per year")
    where = "{name}, {incentive}: {holds:.0%} last, risk {war:.1%}"
    shown = table[table["framework"].isin(FRAMEWORK_MARKERS)].to_dict("records")
    return (
        where.format_map(
            row
            | {"name": FRAMEWORK_MARKERS[row["framework"]].label, "incentive": INCENTIVES[row["violator"]]}
        )
        for row in shown
    )


def _talks(panels: Sequence[Axes], table: pd.DataFrame) -> Seen:
    """Plot the packages that each side accepts and the talks that agree, by reliability and Russia's stance."""
    where = varied(table)
    table = joined(table).assign(value=where["reliability"].to_numpy())
    for curve in TALKS_CURVES:
        axes, rows = panels[curve.panel], table[where["russia"].to_numpy() == curve.stance]
        _curve(axes, rows.dropna(subset=curve.column), curve.column, curve.label, curve.look)
        axes.set(ylabel=curve.y_label, ylim=(0, 1), xlabel="reliability of partners")
        in_percent(axes.xaxis, axes.yaxis)
    return _first_and_last(panels)


def _interval(axes: Axes, estimate: Estimate, y: float, colour: str, lw: float, **marker: Any) -> None:
    """Plot an estimate as a marker on a horizontal error bar."""
    axes.hlines(y, estimate.low, estimate.high, color=colour, lw=lw)
    axes.plot([estimate.value], [y], color=colour, ls="none", **marker)


def _curve(axes: Axes, rows: pd.DataFrame, column: str, label: str, look: tuple[str, str, str]) -> None:
    """Plot a column against the swept parameter, with its interval as a band."""
    colour, dashes, marker = look
    at, middle, low, high = (
        joined(rows)[["value", column, f"{column}_low", f"{column}_high"]].astype(float).to_numpy().T
    )
    axes.fill_between(at, low, high, color=colour, alpha=0.15, lw=0)
    axes.plot(at, middle, color=colour, ls=dashes, marker=marker, ms=3.2, lw=1.3, label=label)


def _first_and_last(panels: Sequence[Axes]) -> Seen:
    """Yield alternative text that gives the first and last point of each labelled curve."""
    for axes in panels:
        form = ".0%" if isinstance(axes.yaxis.get_major_formatter(), PercentFormatter) else ".2f"
        for line in (line for line in axes.get_lines() if not str(line.get_label()).startswith("_child")):
            (x, *_, to_x), (y, *_, to_y) = np.asarray(line.get_data(), np.float64)
            what = f"{axes.get_ylabel()}, {str(line.get_label()).removeprefix('_')}"
            yield f"{what}: {format(y, form)} at {x:g}, {format(to_y, form)} at {to_x:g}"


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
    """

    name: str
    study: str
    title: str
    draw: Callable[[Sequence[Axes], Any], Seen]
    panels: int
    height: float = 2.9
    below: str = ""
    same_y: bool = False
    one_legend: bool = True

    def render(self, data: Results | pd.DataFrame) -> dict[str, bytes]:
        """Draw the figure and return its SVG, PNG and PDF files by name."""
        with house_style():
            figure = Figure(figsize=(7.0, self.height), layout="constrained")
            grid: list[Any] = list(figure.subplots(1, self.panels, squeeze=False, sharey=self.same_y).flat)
            seen = "; ".join(self.draw(grid, data))
            layout: dict[str, Any] = {"frameon": False, "columnspacing": 1.2, "handlelength": 2.0}
            if self.one_legend:
                lines, labels = grid[0].get_legend_handles_labels()
                figure.legend(
                    lines, labels, loc="outside upper center", ncols=3 if len(labels) > 4 else 4, **layout
                )
            else:
                for axes in grid:
                    axes.legend(loc="lower center", bbox_to_anchor=(0.5, 1.0), ncols=2, **layout)
            if self.below:
                figure.supxlabel(self.below, fontsize=9)
            return rendered(figure, self.name, self.title, seen)


ASSUMPTIONS_TITLE = "What the plan adds to one-year survival under other assumptions"
POINTS = "gain in one-year survival over monitoring only, in percentage points"
FIGURES = (
    PaperFigure(
        "reliability", "reliability", "Survival and major attacks against reliability", _reliability, 2
    ),
    PaperFigure(
        "displacement", "frameworks", "Each kind of violation per year", _displacement, len(KINDS), 2.2
    ),
    PaperFigure(
        "deadlines",
        "deadlines",
        "Deadlines missed",
        _deadlines,
        2,
        2.4,
        "share of deadlines missed",
        same_y=True,
    ),
    PaperFigure("assumptions", "assumptions", ASSUMPTIONS_TITLE, _assumptions, 2, 4.0, POINTS),
    PaperFigure(
        "frameworks",
        "frameworks",
        "One-year survival and the risk of direct war",
        _frameworks,
        len(VIOLATORS),
        below="one-year survival",
        same_y=True,
    ),
    PaperFigure(
        "commitment", TALKS, "Packages preferred to war, and talks that agree", _talks, 2, one_legend=False
    ),
)
