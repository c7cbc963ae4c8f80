"""Read numbers with their labels from tables, files and charts, as a reader would."""

import io
import re
from dataclasses import dataclass, field, replace
from html import unescape

import numpy as np
import pandas as pd
from docx import Document
from matplotlib.collections import LineCollection, PolyCollection
from matplotlib.legend import Legend
from matplotlib.text import Annotation, Text
from matplotlib.ticker import PercentFormatter

NUMBER = r"(?<![\w.])[+-]?\d+(?:,\d{3})*(?:\.\d+)?"
CELL = re.compile(
    rf"(?:(.*): )?({NUMBER})(%| points)?\*?(?: ([(\[])({NUMBER})(?: to|,) ({NUMBER})[)\]])?\*?"
    r"(?:, unclear|, about the same)?"
)
LABEL = re.compile("(Result|Warning|Also|Rests on|Given|Note|Source)  ")
SPAN = re.compile(rf"({NUMBER}) to ({NUMBER})")
CASE_HEADS = ("case", "comparison", "quantity", "key", "partners' reliability", "mediator's pressure")
MINUS_REFERENCE = "minus the reference"
SHARE = "a share of 1"


@dataclass(frozen=True)
class Shown:
    """A number as a route gives it. Rounded numbers are text. `intervals` are by their level, which is 90 or 95."""

    case: str
    heading: str
    value: float | str | None
    intervals: dict = field(default_factory=dict)
    start: str = ""
    unit: str = ""
    error: float = np.nan


def flat(text):
    return " ".join(str(text).replace("\N{MINUS SIGN}", "-").replace("\\", "").split())


def _known(intervals):
    return {name: ends for name, ends in intervals.items() if all(map(pd.notna, ends))}


def _cases(frame):
    """Yield each row of a long table, with the values that stand before its quantity."""
    keys = frame.columns[: frame.columns.get_loc("quantity")]
    for row in frame.dropna(subset="estimate").to_dict("records"):
        yield " ".join(str(row[key]) for key in keys if pd.notna(row[key])), row


def in_tidy(frame):
    for case, row in _cases(frame):
        intervals = _known({90: (row["p05"], row["p95"]), 95: (row.get("low"), row.get("high"))})
        yield Shown(case, row["quantity"], row["estimate"], intervals, unit=SHARE, error=row["mc_error"])


def in_numbers(frame):
    """Read answer.csv, or the sheet that has the same table."""
    for case, row in _cases(frame.astype({"compared_with": object}).fillna({"compared_with": ""})):
        intervals = {
            90: (row["low_90"], row["high_90"]),
            95: (row["monte_carlo_low_95"], row["monte_carlo_high_95"]),
        }
        number = Shown(case, row["quantity"], row["estimate"], start=row["compared_with"])
        yield replace(number, intervals=_known(intervals), unit=row["unit"], error=row["monte_carlo_error"])
        if pd.notna(relative := row["relative_change_percent"]):
            yield replace(number, heading=f"relative {number.heading}", value=relative)


def in_sheet_of_cases(sheet):
    rows = sheet[sheet.notna().sum(axis=1) > 1].to_numpy()
    heads = [*rows[0]]
    first = next(k for k, head in enumerate(heads) if head.endswith(")") and not head.endswith("(hours)"))
    for row in rows[1:]:
        cells = {head: cell for head, cell in zip(heads, row, strict=True) if pd.notna(cell)}
        case = " ".join(
            f"{cells[x]:g}%" if x.endswith("%") else str(cells[x]) for x in heads[:first] if x in cells
        )
        for head in (head for head in heads[first:] if head in cells and head.endswith(")")):
            heading, _, unit = head.removesuffix(")").rpartition(" (")
            names = {90: f"{head}: 90% interval", 95: f"{head}: 95% Monte Carlo interval"}
            ends = {
                key: (cells.get(f"{name}, low"), cells.get(f"{name}, high")) for key, name in names.items()
            }
            yield Shown(case, heading, cells[head], _known(ends), unit=unit)


def _interval_named(heading, notes, marks):
    """Return the level of the interval that a heading names, or else that the notes give for some marks."""
    named = re.search(r"(9[05])% (?:interval|range|Monte)", heading) or re.search(
        rf"(?:{marks})[^:.]*:[^.%]* (9[05])%", notes
    )
    return int(named[1]) if named else None


def in_cell(case, heading, text, notes, start=""):
    if not (cell := CELL.fullmatch(text)):
        assert not re.search(r"\d", text), f"cannot read {text!r} under {heading!r}"
        return
    label, value, unit, bracket, *ends = cell.groups()
    marks = "Square brackets|Brackets" if bracket == "[" else "Round brackets|Brackets|Levels|Low and high"
    intervals = {_interval_named(heading, notes, marks): ends} if bracket else {}
    yield Shown(
        label or case,
        heading,
        value,
        intervals,
        start,
        {"%": "%", " points": "percentage points"}.get(unit, ""),
    )


def _compared(text):
    """Split a comparison into the words for its end and for its start."""
    if ends := re.search(r"from (.+?) to (.+)", text):
        return ends[2], ends[1]
    if start := re.search(r"compared with (.+)", text, re.IGNORECASE):
        return "", start[1]
    return text, ""


def in_table(table, notes):
    heads, *rows = ([*map(flat, row)] for row in table)
    heads = [head[:1].lower() + head[1:] for head in heads]
    heads = ["quantity" if head == "terms" else head for head in heads]
    if heads[-2:] == ["low", "high"]:
        heads = heads[:2]
        rows = [
            [case, f"{value} ({low} to {high})".removesuffix(" (- to -)")] for case, value, low, high in rows
        ]
    first = max(k for k, head in enumerate(heads) if k == 0 or head in CASE_HEADS) + 1
    reference = next((row[first - 1] for row in rows if "reference" in row), "")
    repeated = {"quantity": "", "comparison": ""}
    for row in rows:
        labels = dict(zip(heads[:first], row, strict=False))
        repeated = {head: labels.pop(head, "") or above for head, above in repeated.items()}
        end, start = _compared(repeated["comparison"])
        case = " ".join([end, *labels.values()]).strip()
        for head, text in zip(heads[first:], row[first:], strict=True):
            span = SPAN.fullmatch(text)
            if span and head.endswith("before and after"):
                yield from (Shown(case, "before", span[1]), Shown(case, "after", span[2]))
            elif span and head == "5th to 95th percentile":
                yield Shown(case, "", None, {90: span.groups()})
            else:
                column = head.partition(": ")[2]
                is_difference = head.startswith("difference") and head != heads[first]
                if is_difference:
                    head = f"{heads[first]} {MINUS_REFERENCE} {head.partition('(')[2]}"
                heading = f"{repeated['quantity']} {head}".strip()
                old = start or (reference if is_difference else "")
                yield from in_cell(f"{case} {column}".strip(), heading, text, notes, old)


def printed_tables(text):
    """Return the tables of a printed answer as lists of the cells in each line. Lines may continue a cell."""
    blocks = [
        block for block in text.split("\n\n") if re.search(r"\S  +\S", block) and not LABEL.match(block)
    ]
    return [[re.split(" {2,}", line.strip()) for line in block.splitlines()] for block in blocks]


def markdown_tables(text):
    blocks = [block.splitlines() for block in text.split("\n\n") if block.startswith("|")]
    return [[line.split("|")[1:-1] for line in (heads, *rows)] for heads, _, *rows in blocks]


def html_tables(text):
    def inside(tag, markup):
        return re.findall(rf"<{tag}\b[^>]*>(.*?)</{tag}>", markup, re.DOTALL)

    return [
        [[*map(unescape, inside("t[hd]", row))] for row in inside("tr", table)]
        for table in inside("table", text)
    ]


def memo_parts(content):
    """Return the tables of cases in a memo's boxes, and all its other text."""
    tables, texts = [], []
    for block in Document(io.BytesIO(content)).iter_inner_content():
        if not hasattr(block, "rows"):
            texts.append(block.text)
            continue
        was_case = False
        for row in block.rows:
            cells = [cell.text for cell in dict.fromkeys(row.cells)]
            is_case = row.cells[0].grid_span == 2 and len(cells) > 1
            if is_case and not was_case:
                tables.append([])
            if is_case:
                tables[-1].append(cells)
            else:
                texts += cells
            was_case = is_case
    return tables, flat(" ".join(texts))


def in_chart(figure):
    """Read the points, intervals, baselines and written numbers of every panel."""
    notes = flat(" ".join(text.get_text() for text in figure.findobj(Text)))

    def in_panels(axes, labels):
        labels = flat(axes.get_xlabel()) or labels[0], flat(axes.get_ylabel()) or labels[1]
        legends = [artist for artist in axes.artists if isinstance(artist, Legend)]
        if legends and axes.containers:
            yield from _in_stacks(axes, legends)
        elif axes.yaxis_inverted():
            yield from _in_rows(axes, labels[0], notes)
        else:
            yield from _in_curves(axes, labels, notes)
        for child in axes.child_axes:
            yield from in_panels(child, labels)

    for axes in figure.axes:
        yield from in_panels(axes, ("", ""))


def _scale(axis):
    return 100 if isinstance(axis.get_major_formatter(), PercentFormatter) else 1


def _data_lines(axes):
    for line in axes.lines:
        if line.get_transform() == axes.transData:
            name = flat(line.get_label())
            yield line, "" if name.startswith("_") else name


def _bar_through(axes, point, along):
    """Return the ends of the bar or the band on which a point lies most centrally; None if it has none."""
    outlines = []
    for each in axes.collections:
        if isinstance(each, LineCollection | PolyCollection):
            outlines += [path.vertices for path in each.get_paths()]
    crossings = (outline[np.isclose(outline[:, 1 - along], point[1 - along]), along] for outline in outlines)
    bars = [np.array([ends.min(), ends.max()]) for ends in crossings if len(ends) > 1]
    return min(bars, key=lambda bar: abs(bar.mean() - point[along]), default=None)


def _point(axes, point, along, case, heading, notes, start=""):
    """Yield a plotted point with its interval, and any number that is written at it."""
    scale = _scale([axes.xaxis, axes.yaxis][along])
    bar = None if "Band, for the difference" in notes else _bar_through(axes, point, along)
    intervals = {} if bar is None else {_interval_named(heading, notes, "[Bb]ars|Shading|Band"): scale * bar}
    yield Shown(case, heading, scale * point[along], intervals, start)
    for text in axes.texts:
        if isinstance(text, Annotation) and text.xycoords == "data" and np.allclose(text.xy, point):
            written = re.fullmatch(rf"({NUMBER})%?(?: \(({NUMBER})%\))?", flat(text.get_text()))
            if written and text.get_verticalalignment() != "top":
                yield Shown(case, heading, written[1], start=start)
            if written and written[2]:
                yield Shown(case, f"relative {heading}", written[2], start=start)


def _in_stacks(axes, legends):
    """Read each part of a stacked bar, and the number on it, by the colours of the legend above it."""
    tops = {axes.transData.inverted().transform(each.get_bbox_to_anchor().p0)[1]: each for each in legends}
    rows = dict(zip(axes.get_yticks(), axes.get_yticklabels(), strict=True))
    for [bar] in axes.containers:
        x, y = bar.get_center()
        legend = tops[max(top for top in tops if top < y)]
        entries = zip(legend.legend_handles, legend.texts, strict=True)
        [name] = [
            flat(text.get_text()) for key, text in entries if key.get_facecolor() == bar.get_facecolor()
        ]
        case = flat(rows[min(rows, key=lambda row, y=y: abs(row - y))].get_text())
        yield Shown(case, name, 100 * bar.get_width())
        numbers = [text.get_text() for text in axes.texts if np.allclose(text.get_position(), (x, y))]
        yield from (Shown(case, name, number) for number in numbers)


def _in_rows(axes, heading, notes):
    margins = [
        x for x in axes.texts if isinstance(x, Annotation) and x.xycoords == axes.get_yaxis_transform()
    ]
    formatter = axes.yaxis.get_major_formatter()
    rows = {y: flat(formatter(y, k)) for k, y in enumerate(axes.get_yticks())}
    start = next((rows[x.xy[1]] for x in axes.texts if x.get_text() == "reference"), "")
    if heading.startswith("Difference") and not start:
        return  # ranges and terms have several references; `assert_draws_table` compares them with the table
    heading = _from_reference(heading) if start else heading
    legend = axes.get_legend()
    marked = {}
    if legend:
        entries = zip(legend.legend_handles, legend.texts, strict=True)
        marked = {handle.get_marker(): flat(text.get_text()) for handle, text in entries}
    for line, name in _data_lines(axes):
        points = line.get_xydata()
        if line.get_marker() in ("|", "x") or (name and line.get_marker() == "None"):
            yield Shown(name or marked[line.get_marker()], heading, _scale(axes.xaxis) * points[0, 0])
        elif line.get_marker() == "None":  # an arrow
            for end, point in zip(("low end", "high end"), points, strict=True):
                yield from _point(axes, point, 0, "20%", f"{heading} {end}", notes)
        elif line.get_marker() not in "<>":
            for point in points:
                row = rows[min(rows, key=lambda y, point=point: abs(y - point[1]))]
                case = flat(f"{row} {name if len(points) > 1 else ''} {axes.get_title()}")
                yield from _point(axes, point, 0, case, heading, notes, start)
    column = ""
    for text in (x for x in margins if x.xy[0] == 1):
        if text.xyann[1]:
            column = flat(text.get_text())
        else:
            head = _from_reference(column) if start else column
            old = start if MINUS_REFERENCE in head else ""
            cell = flat(text.get_text())
            yield from in_cell(rows[text.xy[1]], head, cell, notes.replace("Bars", "Brackets"), old)


def _from_reference(heading):
    """Name the differences of a chart as `in_table` names those of a table."""
    return f"{MINUS_REFERENCE} {heading.partition('(')[2]}" if heading.startswith("Difference") else heading


def _in_curves(axes, labels, notes):
    across, heading = labels
    ticks = axes.xaxis.get_major_formatter()
    for line, name in _data_lines(axes):
        points = line.get_xydata()
        if name.startswith("Threshold"):
            yield Shown("", "threshold", _scale(axes.xaxis) * points[0, 0])
            yield Shown("", "threshold", re.findall(NUMBER, name)[0])
        elif across.startswith("Percentile"):
            if len(points) == 1:
                yield Shown(f"percentile {points[0, 0]:g}", heading, points[0, 1])
        elif line.get_marker() != "None":
            for point in points:
                x = round(point[0], 2 if len(points) > 3 else 1)  # series may be shifted apart
                yield from _point(axes, point, 1, f"{ticks(x, 0)} {name}", heading, notes)
        elif not name and line.get_linestyle() == "--":
            yield Shown("", "target", _scale(axes.yaxis) * points[0, 1])
        elif name:
            yield from (Shown(name, heading, _scale(axes.yaxis) * y) for y in points[:, 1])
