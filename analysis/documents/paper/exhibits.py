"""Build the paper's tables as rows of formatted text, for Typst, CSV, LaTeX and Markdown."""

from __future__ import annotations

import tomllib
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from matplotlib.figure import Figure
from matplotlib.ticker import PercentFormatter

from analysis.documents.paper.claims import ABSENT, HOLDS, INTERVAL, Verdict, texts_of
from analysis.documents.paper.learning import learning_table
from analysis.documents.paper.paper_numbers import (
    POSTERIOR,
    UNITED_STATES,
    WORDING,
    compare_findings,
    main_drivers,
    validation_rows,
)
from analysis.documents.paper.plan import (
    AGREED_PLAN,
    ALL_ASSUMPTIONS,
    DRIVERS,
    INCENTIVES,
    LEARNING,
    SELECTIONS,
    SIGNS,
    SOURCES,
    TABLED,
    TALKS,
    VALIDATION,
    PaperResults,
    point_at,
    table_of,
)
from analysis.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimators import Row as EstimateRow
from analysis.figures.estimates import COLOURS
from analysis.figures.frame import (
    BLUE,
    GREEN,
    GREY,
    ORANGE,
    PURPLE,
    RED,
    VIOLATOR_LINES,
    house_style,
    rendered,
)
from analysis.named_numbers import Number, name_of, number_text, printed
from analysis.quantities import LASTS, YEAR
from analysis.results import Results
from analysis.tables import JOIN, Row, Table, cell, joined, text_table, varied
from environment.formatting import short
from environment.frameworks import caveats, shipped
from environment.parameters import VIOLATORS
from experiments.design import OBSERVE_ONLY
from experiments.scenario import UKRAINE_ACTS

if TYPE_CHECKING:
    from matplotlib.axes import Axes


# -- The tables of the paper: rows of texts, written as CSV, as LaTeX (booktabs) and for Typst -

BY_POINT: Mapping[str, Any] = tomllib.loads((SOURCES / "tables.toml").read_text("utf-8"))
PLAIN = (*TABLED, "attacks")
"""Quantities that are not printed in per cent."""
MOST_DRIVERS = 12
"""The number of parameters listed in the table of sensitivity indices."""
PURE = ("share", "ratio", "rate ratio", "shape")
"""Dimensionless units, which are not printed."""
MET = {"inside": "met", "touches": "touched", "outside": "missed"}


def with_interval(number: Number, percent: bool = False) -> str:
    """Format a number with its interval in square brackets, optionally as a percentage."""
    texts, prefix = printed(number), "percent_" if percent else ""
    return f"{texts['percent' if percent else 'text']} {texts[f'{prefix}interval']}".rstrip()


def paper_tables(
    results: PaperResults, studies: Mapping[str, Results], numbers: Mapping[str, Number]
) -> dict[str, Table]:
    """Return the paper's tables of results, by name."""

    def text(study: str, quantity: str, *place: str) -> str:
        return with_interval(numbers[name_of(study, quantity, *place)], quantity not in PLAIN)

    reported = {
        "holds a year, %": "holds",
        "expanded attacks a year": "attacks",
        "risk of direct war a year, %": "war",
    }
    headline = (
        (
            INCENTIVES[violator] * (framework == OBSERVE_ONLY),
            framework,
            *(text("frameworks", key, violator, framework) for key in reported.values()),
        )
        for violator in VIOLATORS
        for framework in (OBSERVE_ONLY, UKRAINE_ACTS, AGREED_PLAN)
    )
    contrasts = ((name, numbers[name].what, with_interval(numbers[name])) for name in results.plan.contrasts)
    findings = ((each.finding, each.then, each.now, each.verdict) for each in compare_findings(numbers))
    strengths = (
        (name.split(".", 2)[2], with_interval(each))
        for name, each in numbers.items()
        if name.startswith("reliability.strength.")
    )
    tables = {
        "who-earns": who_earns_table(numbers),
        "headline": text_table(("violator", "framework", *reported), "lllll", headline),
        "contrasts": text_table(("contrast", "what it is", "value"), "lpl", contrasts),
        "earlier": text_table(("earlier finding", "then", "now", ""), "plll", findings),
        "likely": guesses_table(numbers),
        ALL_ASSUMPTIONS: all_assumptions_table(numbers),
        UNITED_STATES: united_states_table(numbers),
        "closed-forms": text_table(("reliability", "R₂ at fixed parameters"), "rl", strengths),
    }
    for name, about in BY_POINT.items():
        if name in studies:
            places = [[cell(value) for value in row.values()] for row in studies[name].study.rows()]
        elif results.is_stored(name):
            places = [row["value"].split(JOIN) for row in _rows(results.folder(TALKS) / "talks.csv")]
        else:
            continue
        keys = [key.split(".") for key in about["columns"].values()]
        rows = [[*place, *(text(name, *key, *place) for key in keys)] for place in places]
        if about["places"] == ["years"]:  # the study gives its horizons in days
            rows = [[f"{float(days) / YEAR:g}", *row] for days, *row in rows]
        tables[name] = text_table((*about["places"], *about["columns"]), about["align"], rows)
    if results.is_stored(LEARNING):
        tables[LEARNING] = learning_table(numbers)
    return tables | dict(_other_tables(results))


def who_earns_table(numbers: Mapping[str, Number]) -> Table:
    """Return one-year survival under the plan and its baselines, and their differences, for each incentive."""
    lines = {
        f"{MONITORING_ONLY}, %": "holds-alone",
        f"{UKRAINE_ALONE}, %": "holds-ukraine-acts",
        "the plan, %": "holds",
        "partners’ contribution, points": "added",
        "gain over monitoring only, points": "gained",
    }
    types = {"marginally": (), "hardly": ("hardly",), "strongly": ("strongly",)}
    rows = (
        [
            label,
            *(_posterior(numbers, "frameworks", key, *further, AGREED_PLAN) for further in types.values()),
        ]
        for label, key in lines.items()
    )
    heads = (f"one-year survival ({INTERVAL})", *(INCENTIVES[each] for each in types))
    return text_table(heads, "l" * len(heads), rows)


def all_assumptions_table(numbers: Mapping[str, Number]) -> Table:
    """Return the main results over the calibrated parameter sets, beside those with all assumptions varied."""
    lines = {
        "partners’ contribution, points": ("added", "contribution"),
        "gain over monitoring only, points": ("gained", "gain"),
        "direct war per year, %": ("war", "war"),
    }
    rows = (
        [
            label,
            _posterior(numbers, "frameworks", calibrated, AGREED_PLAN),
            *(
                _with_range(numbers.get(name_of(ALL_ASSUMPTIONS, kind, whole)))
                for kind in ("range", "median")
            ),
        ]
        for label, (calibrated, whole) in lines.items()
    )
    heads = (
        f"mean ({INTERVAL})",
        "calibrated parameters varied",
        "all assumptions varied",
        "median, all varied",
    )
    return text_table(heads, "llll", rows)


def guesses_table(numbers: Mapping[str, Number]) -> Table:
    """Return the posterior means of every framework with their 90% intervals, the baselines and the plan first."""
    columns = {
        "lasts a year, %": "holds",
        "partners’ contribution, points": "added",
        "direct war per year, %": "war",
    }
    unbound = (OBSERVE_ONLY, UKRAINE_ACTS, "none")
    rows = []
    fair = (name for name in shipped() if not caveats([name]))
    for name in dict.fromkeys((OBSERVE_ONLY, UKRAINE_ACTS, AGREED_PLAN, *fair)):
        cells = [
            _posterior(numbers, "frameworks", key, name) if key == "holds" or name not in unbound else ""
            for key in columns.values()
        ]
        rows.append([name, *cells])
    return text_table(("framework", *columns), "llll", rows)


def united_states_table(numbers: Mapping[str, Number]) -> Table:
    """Return the posterior means for every role of the United States with their 90% intervals."""
    columns = {
        "lasts a year, %": ("holds",),
        "change, points": ("more",),
        "change with a high incentive": ("more", "strongly"),
        "direct war per year, %": ("war",),
    }
    rows = (
        [
            words,
            *(
                "" if (key[0], name) == ("more", "agreed") else _posterior(numbers, UNITED_STATES, *key, name)
                for key in columns.values()
            ),
        ]
        for name, words in WORDING[UNITED_STATES].items()
    )
    return text_table(("the United States", *columns), "pllll", rows)


def _posterior(numbers: Mapping[str, Number], study: str, *parts: str) -> str:
    """Return a posterior mean as ``86 (62 to 96)``; a dash if its study is not stored."""
    return _with_range(numbers.get(name_of(study, POSTERIOR, *parts)))


def _with_range(found: Number | None) -> str:
    return "{percent} {percent_range}".format_map(texts_of(found)).rstrip() if found else "–"


def _rows(file: Path) -> list[dict[Any, Any]]:
    return pd.read_csv(file, dtype={"value": str}).fillna({"violator": ""}).to_dict("records")


def _between(row: Row, value: str, low: str = "", high: str = "") -> str:
    """Format a CSV row's value with its interval, or return an empty string if the value is missing."""
    names, digits = (value, low or f"{value}_low", high or f"{value}_high"), _digits(row)
    value, low, high = (number_text(float(row[name]), digits) for name in names)
    return "" if pd.isna(row[names[0]]) else f"{value} [{low}, {high}]"


def _digits(row: Row) -> int:
    return 0 if abs(row.get("target_high", 0)) >= 100 else 2


def _other_tables(results: PaperResults) -> Iterator[tuple[str, Table]]:
    """Yield the name and table of each stored validation, directional-test and sensitivity result."""
    rows: list[tuple[str, ...]] = []
    if results.is_stored(VALIDATION):
        folder = results.folder(VALIDATION)
        for row in validation_rows(folder, "patterns").to_dict("records"):
            low, high = (number_text(row[end], _digits(row)) for end in ("target_low", "target_high"))
            target = f"{low} to {high}" + ("" if row["unit"] in PURE else f" {row['unit']}")
            ours = _between(row, "ours", "low", "high")
            drawn = _between(row, "median", "post_low", "post_high")
            rows.append((row["pattern"], row["what"], target, ours, drawn, row["use"], MET[row["verdict"]]))
        heads = ("", "pattern", "target", "default", "posterior", "use", "")
        yield VALIDATION, text_table(heads, "lplllll", rows)
        rows = []
        for row in validation_rows(folder, "other-ceasefires").to_dict("records"):
            observed = " to ".join(dict.fromkeys(short(row[f"observed_{end}"]) for end in ("low", "high")))
            ours = f"{short(row['ours'])} [{short(row['low'])}, {short(row['high'])}]".replace("inf", "later")
            met = "met" if row["verdict"] == "inside" else "missed"
            rows.append((row["what"], f"{observed} {row['unit']}", ours, met))
        yield f"{VALIDATION}.others", text_table(("cease-fire", "observed", "model", ""), "pllr", rows)
    if results.is_stored(SIGNS):
        rows = [
            (
                row["name"],
                row["expected"],
                row["violator"],
                _between(row, "difference", "low", "high"),
                row["verdict"].lower(),
            )
            for row in _rows(results.folder(SIGNS) / "signs.csv")
        ]
        yield (
            SIGNS,
            text_table(("prediction", "expected", "violator", "difference", "verdict"), "lllll", rows),
        )
    if results.is_stored(DRIVERS):
        found = main_drivers(results.folder(DRIVERS)).rows.head(MOST_DRIVERS).to_dict("records")
        rows = [
            (r["parameter"], _between(r, "first"), _between(r, "total"), str(int(r["rank"]))) for r in found
        ]
        yield DRIVERS, text_table(("parameter", "first order", "total", "rank"), "lllr", rows)


def claims_table(verdicts: Mapping[str, Verdict], numbers: Mapping[str, Number]) -> Table:
    """Return a table of every claim with its topic, condition, numbers and verdict."""
    rows = []
    for number, each in enumerate(verdicts.values(), start=1):
        names = each.looked_at if each.verdict != ABSENT else ()
        values = "; ".join(f"{name} = {with_interval(numbers[name])}" for name in names)
        case = f", case {each.case} of {each.cases}" if each.verdict == HOLDS and each.cases > 1 else ""
        rows.append((f"C{number}", each.about, each.when, values, each.verdict + case))
    return text_table(("", "claim", "condition", "numbers", "verdict"), "lpppl", rows)


# -- The figures of the paper, in the house style ----------------------------------------------

KINDS: Mapping[str, str] = {
    "shelling": "harassing fire, shelling",
    "strikes": "deep strikes",
    "incursions": "local incursions",
    "attacks": "major attacks",
}
"""The label of each kind of violation, keyed by the quantity that measures its yearly rate."""
ENDS: Mapping[str, tuple[str, float, str, str]] = {
    " low": ("low end of the range", 0.14, BLUE, "o"),
    " high": ("high end", -0.14, RED, "s"),
    "": ("another decision rule", 0.0, "#000000", "D"),
}
"""The label, vertical offset, colour and marker of an assumption in the sensitivity figure, by its name's suffix."""
CHOSEN: Mapping[str, tuple[str, str, str]] = {
    "observe-only": (MONITORING_ONLY, GREY, "o"),
    "ukraine-acts": (UKRAINE_ALONE, COLOURS[UKRAINE_ALONE], "P"),
    "ad-hoc": ("negotiated after each breach", GREEN, "D"),
    "multi-tier-europe": ("without the United States", "#56B4E9", "^"),
    "multi-tier": ("the plan", BLUE, "o"),
    "forward-tripwire": ("with the force on the line", RED, "s"),
    "collective-defence": ("collective defence", PURPLE, "v"),
}
"""The label, colour and marker of each framework that the figures show."""
REFERENCES: Mapping[str, dict[str, Any]] = {
    MONITORING_ONLY: {"ls": ":", "lw": 0.9},
    UKRAINE_ALONE: {"ls": "-", "lw": 0.5},
}
"""The line styles of the two baselines."""
OPEN: Mapping[str, Any] = {"mfc": "white", "mew": 0.8}
"""The hollow marker style used for the baseline "Ukraine alone"."""
PREFERRED = "peace terms preferred to war"
TALKED = (
    (0, PREFERRED, "accepts_ukraine_with_response", "firm", "Ukraine", (BLUE, "-", "o")),
    (0, PREFERRED, "accepts_russia_with_response", "firm", "firm Russia", (ORANGE, "-", "s")),
    (0, PREFERRED, "accepts_russia_with_response", "flexible", "flexible Russia", (ORANGE, "--", "^")),
    (1, "talks that agree", "agreed", "firm", "firm Russia", (GREEN, "-", "s")),
    (1, "talks that agree", "agreed", "flexible", "flexible Russia", (GREEN, "--", "^")),
    (1, "talks that agree", "agreed_with_troops", "flexible", "on troops (flexible)", (PURPLE, "--", "D")),
)
"""The curves in the figure on talks: panel, axis label, data column, Russia's stance, legend label and style."""

type Seen = Iterator[str]
"""The phrases that make up a figure's alternative text."""


def draw_figures(studies: Mapping[str, Results], results: PaperResults) -> dict[str, bytes]:
    """Render the paper's figures for the given studies, and return their SVG, PNG and PDF files by name."""
    data: dict[str, Any] = dict(studies)
    if studies.keys() >= results.plan.studies.keys() and results.is_stored(TALKS):
        data[TALKS] = pd.read_csv(results.folder(TALKS) / "talks.csv")
    files = (figure.render(data[figure.study]) for figure in FIGURES if figure.study in data)
    return {name: content for each in files for name, content in each.items()}


def _reliability(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot survival and major attacks against the partners' reliability, with one curve per incentive to attack."""
    measures = {"holds": "one-year survival", "attacks": "major attacks per year"}
    for axes, (measure, label) in zip(panels, measures.items(), strict=True):
        for name, look in VIOLATOR_LINES.items():
            own = stored.levels[stored.levels["violator"] == name]
            alone = own["arm"] == OBSERVE_ONLY
            _curve(axes, own[~alone], measure, INCENTIVES[name], look)
            acts = own["point"] == point_at(stored, {"reliability": 0.0}, "figure")
            for (words, style), rows in zip(
                REFERENCES.items(), (own[alone], own[acts & ~alone]), strict=True
            ):
                level = float(rows.iloc[0][measure])
                axes.axhline(level, color=look[0], zorder=0, label=f"_{INCENTIVES[name]}, {words}", **style)
        axes.set(ylabel=label, xlabel="reliability of partners")
    _in_percent(panels[0].yaxis)
    yield from _first_and_last(panels)
    for words, style in REFERENCES.items():
        panels[0].plot([], [], color=GREY, label=words, **style)


def _displacement(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot the yearly number of each kind of violation under the plan and both baselines."""
    names = (OBSERVE_ONLY, UKRAINE_ACTS, AGREED_PLAN)
    for axes, (key, words) in zip(panels, KINDS.items(), strict=True):
        for place, name in enumerate(names):
            label, colour, _ = CHOSEN[name]
            row = table_of(stored).row(key, point_at(stored, {"framework": name}, "figure"))
            text = number_text(row.estimate, 1 if row.estimate >= 10 else 2)
            axes.bar(place, row.estimate, 0.7, color=colour, label=label)
            axes.vlines(place, row.low, row.high, color="black", lw=0.9)
            top = (place, float(np.nanmax([row.estimate, row.high])))
            axes.annotate(text, top, (0, 2), textcoords="offset points", ha="center", fontsize=8)
            yield f"{words}, {label}: {text} per year"
        axes.set(title=words, xticks=[])
        axes.margins(y=0.12)
    panels[0].set_ylabel("Russian violations per year")


def _deadlines(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot the share of response deadlines missed, split by whether partners were asked before the deadline."""
    table = pd.DataFrame(stored.study.rows()).astype(str)
    for key in ("missed", "late"):
        table[key] = [table_of(stored).row(key, point).estimate for point in table.index]
    for axes, (commitments, rows) in zip(panels, table.groupby("commitments", sort=False), strict=True):
        missed, late = rows["missed"].to_numpy(), (rows["missed"] * rows["late"]).to_numpy()
        places = np.arange(len(rows))[::-1]
        axes.barh(places, late, 0.6, color=BLUE, label="asked after the deadline")
        rest: dict[str, Any] = {"color": ORANGE, "hatch": "//", "edgecolor": "white", "lw": 0}
        axes.barh(places, missed - late, 0.6, late, label="asked in time", **rest)
        axes.set_yticks(places, rows["verification"].to_list())
        axes.set(title=f"commitments {commitments}", xlim=(0, 1.05 * table["missed"].max()))
        _in_percent(axes.xaxis)
    panels[0].set_ylabel("verification")
    where = "commitments {commitments}, verification {verification}: {missed:.0%}"
    return (where.format_map(row) for row in table.to_dict("records"))


def _assumptions(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot the plan's gain in one-year survival at both ends of each assumption's range."""
    names = [cell(row["assumption"]) for row in stored.study.rows()]
    end_of = {name: next(end for end in ENDS if name.endswith(end)) for name in names}
    ranges = [name.removesuffix(" low") for name in names if end_of[name] == " low"]
    lines = {name: -k for k, name in enumerate([*ranges, *(name for name in names[1:] if not end_of[name])])}
    for axes, violator in zip(panels, stored.tables, strict=True):
        gains = {name: SELECTIONS["held"].row(stored.tables[violator], k) for k, name in enumerate(names)}
        assumed = gains[names[0]]
        axes.axvspan(assumed.low, assumed.high, color=GREY, alpha=0.2, lw=0)
        axes.axvline(assumed.estimate, color=GREY, lw=0.8)
        for name in names[1:]:
            _, shift, colour, marker = ENDS[end_of[name]]
            _interval(
                axes,
                gains[name],
                lines[name.removesuffix(end_of[name])] + shift,
                colour,
                1,
                marker=marker,
                ms=3.5,
            )
        axes.set_title(INCENTIVES[violator])
        for point, gain in _own_gains(stored, violator).items():
            if point:
                end = end_of[names[point]]
                y = lines[names[point].removesuffix(end)] + ENDS[end][1]
                axes.plot([gain], [y], ENDS[end][3], color=ENDS[end][2], ms=3.5, zorder=1.5, **OPEN)
            else:
                axes.axvline(gain, color=GREY, lw=0.8, ls=":")
                yield f"{INCENTIVES[violator]}, {UKRAINE_ALONE}: {gain:.0%} as assumed"
        labels = [WORDING["assumption-labels"].get(name, name) for name in lines]
        axes.set_yticks([*lines.values()], labels if axes is panels[0] else [""] * len(lines))
        axes.grid(axis="y", lw=0.3)
        axes.xaxis.set_major_formatter(PercentFormatter(1.0, decimals=0, symbol=""))
        least, most = (end(gains, key=lambda name: gains[name].estimate) for end in (min, max))
        ends = (f"{gains[name].estimate:.0%} ({name})" for name in (least, most))
        yield f"{INCENTIVES[violator]}: from {' to '.join(ends)}"
    for label, _, colour, marker in ENDS.values():
        panels[0].plot([], [], marker, color=colour, ms=3.5, label=label)
    panels[0].plot([], [], "o:", color=GREY, ms=3.5, lw=0.8, label=UKRAINE_ALONE, **OPEN)


def _own_gains(stored: Results, violator: str) -> dict[int, float]:
    """Return the gain in survival of Ukraine alone over monitoring only, for each design point that has both."""
    table = stored.tables[violator]
    rows = {point: table.row(LASTS, point, MONITORING_ONLY, UKRAINE_ALONE) for point in table.points}
    return {point: row.estimate for point, row in rows.items() if row.is_known}


def _frameworks(panels: Sequence[Axes], stored: Results) -> Seen:
    """Plot each framework's one-year survival against its risk of direct war, with one panel per incentive."""
    table = stored.levels[stored.levels["arm"] != OBSERVE_ONLY]
    for axes, violator in zip(panels, VIOLATORS, strict=True):
        rows = table[table["violator"] == violator].set_index("framework")
        for name, (label, colour, marker) in CHOSEN.items():
            x, x_low, x_high = map(float, rows.loc[name, ["holds", "holds_low", "holds_high"]])
            y, y_low, y_high = map(float, rows.loc[name, ["war", "war_low", "war_high"]])
            axes.hlines(y, x_low, x_high, color=colour, lw=0.9)
            axes.vlines(x, y_low, y_high, color=colour, lw=0.9)
            axes.plot([x], [y], marker, color=colour, ms=5.5, label=label)
        axes.set_title(INCENTIVES[violator])
        _in_percent(axes.xaxis, axes.yaxis)
    panels[0].set_ylabel("risk of direct war per year")
    where = "{name}, {incentive}: {holds:.0%} last, risk {war:.1%}"
    shown = table[table["framework"].isin(CHOSEN)].to_dict("records")
    return (
        where.format_map(
            row | {"name": CHOSEN[row["framework"]][0], "incentive": INCENTIVES[row["violator"]]}
        )
        for row in shown
    )


def _talks(panels: Sequence[Axes], table: pd.DataFrame) -> Seen:
    """Plot the packages that each side accepts and the talks that agree, by reliability and Russia's stance."""
    where = varied(table)
    table = joined(table).assign(value=where["reliability"].to_numpy())
    for panel, y_label, column, stance, label, look in TALKED:
        _curve(panels[panel], table[where["russia"].to_numpy() == stance], column, label, look)
        panels[panel].set(ylabel=y_label, ylim=(0, 1), xlabel="reliability of partners")
        _in_percent(panels[panel].yaxis)
    return _first_and_last(panels)


def _in_percent(*scales: Any) -> None:
    for axis in scales:
        axis.set_major_formatter(PercentFormatter(1.0, decimals=0))


def _interval(axes: Axes, estimate: EstimateRow, y: float, colour: str, lw: float, **marker: Any) -> None:
    """Plot an estimate as a marker on a horizontal error bar."""
    axes.hlines(y, estimate.low, estimate.high, color=colour, lw=lw)
    axes.plot([estimate.estimate], [y], color=colour, ls="none", **marker)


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


GAINED = "What the plan adds to one-year survival under other assumptions"
POINTS = "gain in one-year survival over monitoring only, in percentage points"
FIGURES = (
    PaperFigure(
        "reliability", "reliability", "Survival and major attacks against reliability", _reliability, 2
    ),
    PaperFigure("displacement", "frameworks", "Each kind of violation per year", _displacement, len(KINDS), 2.2),
    PaperFigure(
        "deadlines", "deadlines", "Deadlines missed", _deadlines, 2, 2.4, "share of deadlines missed", same_y=True
    ),
    PaperFigure("assumptions", "assumptions", GAINED, _assumptions, 2, 4.0, POINTS),
    PaperFigure(
        "frameworks", "frameworks", "One-year survival and the risk of direct war", _frameworks,
        len(VIOLATORS), below="one-year survival", same_y=True,
    ),
    PaperFigure("commitment", TALKS, "Packages preferred to war, and talks that agree", _talks, 2, one_legend=False),
)  # fmt: skip
