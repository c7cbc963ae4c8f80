"""Render a briefing as a self-contained HTML page and a PDF, and export its numbers as JSON, CSV and LaTeX."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any

import numpy as np
from markupsafe import Markup
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from analysis.charts.colours import GREY
from analysis.charts.frame import VIOLATOR_LINES, house_style, label_ends, rendered
from analysis.estimation.quantities import MAJOR_ATTACKS_PREVENTED
from analysis.formats.rendering import Drawing, has_typst, html_page, pdf_document
from analysis.storage.results_folder import ResultsFolder, open_unchecked
from analysis.wording.named_numbers import NamedEstimate, number_files
from analysis.wording.rests_on import declared, labelled
from ceasefire.documents.briefing.annexes import annex_table
from ceasefire.documents.briefing.answers import TOO_FEW_RUNS, WORDS, Briefing, NumberTable
from ceasefire.documents.briefing.assessment_file import Assessment
from ceasefire.documents.briefing.cases import RELIABLE, reliable
from ceasefire.documents.briefing.measurements import (
    FILE,
    HALF_WORDS,
    POSTERIOR,
    REACH,
    Selection,
    brief_csv,
    measured,
    replays_of,
)
from ceasefire.documents.report.report_files import place_report
from environment.frameworks.framework import short_title
from environment.support.file_limits import limited
from environment.support.formatting import PARENTHESES, between, fixed, format_percent
from experiments.storage.layout import ASSESSMENT
from experiments.storage.manifest import REPORT
from experiments.storage.old_formats import origin_of
from experiments.versioning.identity import SEMANTICS

HTML, PDF = "brief.html", "brief.pdf"
HERE = Path(__file__).parent
MARK = re.compile(r"\[\[(\S+?)(?: ([-+=svi]))?\]\]")
"""Matches the placeholder ``[[NAME FORM]]`` that stands for a number in a briefing's text."""


@dataclass(frozen=True)
class BriefingFiles:
    """A written briefing: its folder, text, annexes, named numbers and file contents."""

    folder: Path
    briefing: Briefing
    annexes: Sequence[NumberTable]
    numbers: Mapping[str, NamedEstimate]
    files: Mapping[str, bytes]


def write_briefing(folder: Path, annexes: Mapping[str, Path]) -> BriefingFiles:
    """Write the briefing of a results folder into its ``report/``.

    Parameters
    ----------
    annexes
        The results folder of each annex, by key. Each gets a list of its numbers for ``ceasefire trace``.

    Raises
    ------
    BadInput, CeasefireError
        If the folder is not a readable results folder.
    """
    stored = open_unchecked(folder)
    file = folder / ASSESSMENT
    assessment = Assessment.read(limited(file).read_text("utf-8")) if file.is_file() else None
    briefing = Briefing(_measured(stored), assessment)
    tables, numbers = [], dict(briefing.measured.numbers)
    for key, place in annexes.items():
        annex = open_unchecked(place)
        measurements = _measured(annex)
        place_report(annex, _number_files(measurements.numbers))
        tables.append(annex_table(key, measurements))
        numbers |= measurements.numbers
    files = briefing_files(
        briefing, tables, numbers, model=origin_of(stored.provenance).model_version or SEMANTICS
    )
    place_report(stored, files)
    return BriefingFiles(folder / REPORT, briefing, tables, numbers, files)


def _measured(stored: ResultsFolder) -> Selection:
    return replace(measured(stored), replays=replays_of(stored))


def _number_files(numbers: Mapping[str, NamedEstimate]) -> dict[str, bytes]:
    return number_files(numbers) | {FILE: brief_csv(numbers).encode()}


def briefing_files(
    briefing: Briefing,
    annexes: Sequence[NumberTable] = (),
    numbers: Mapping[str, NamedEstimate] | None = None,
    model: int = SEMANTICS,
) -> dict[str, bytes]:
    """Return the contents of a briefing's files by name. The PDF is omitted if Typst is not installed.

    Parameters
    ----------
    numbers
        The numbers of the briefing and its annexes. The default is the briefing's own.
    model
        The model version that made the runs.
    """
    own = briefing.measured.numbers
    numbers = own if numbers is None else numbers
    files = {HTML: page(briefing, annexes, numbers, model=model).encode(), **_number_files(own)}
    if has_typst():
        figures = drawings(briefing)
        about = {each.name: {"title": each.title, "alt": each.alt} for each in figures}
        texts = with_numbers(content(briefing, annexes, model), numbers) | {"figures": about}
        files[PDF] = pdf_document(HERE / "brief.typ", texts, figures)
    return files


def page(
    briefing: Briefing,
    annexes: Sequence[NumberTable] = (),
    numbers: Mapping[str, NamedEstimate] | None = None,
    command: str = "",
    model: int = SEMANTICS,
) -> str:
    """Return a briefing as an HTML page.

    Parameters
    ----------
    command
        For a precomputed briefing, the command that the reader must run before tracing a number.
    """
    filters = {"numbers": partial(_html, numbers=numbers or briefing.measured.numbers)}
    texts = content(briefing, annexes, model)
    figures = {each.name: each for each in drawings(briefing)}
    return html_page(HERE / "brief.html.j2", filters, **texts, figures=figures, command=command)


def content(
    briefing: Briefing, annexes: Sequence[NumberTable] = (), model: int = SEMANTICS
) -> dict[str, Any]:
    """Return the texts and tables for the HTML and PDF templates, with placeholders for the numbers."""
    words, selection = WORDS["page"], briefing.measured
    blanks = {
        "runs": selection.study.runs,
        "incentive_runs": selection.study.further_runs(),
        "model": model,
        "seed": selection.seed,
        "incentive": selection.incentive(briefing.main),
    }
    reading = " ".join(
        words[key] for key in ("several" if len(briefing.violators) > 1 else "single", "reading")
    )
    first, *notes = words["notes"]
    if len(briefing.violators) > 1 and selection.study.further_runs() < selection.study.runs:
        first = f"{first} {words['fewer_runs']}"
    on_monitors = labelled([declared()["monitors"].note])
    notes = [first, words["calibrated" if briefing.calibrated else "fixed"], *on_monitors, *notes]
    best = briefing.best_table()
    return {
        "title": short_title(briefing.framework),
        "summary": " ".join([briefing.framework.summary, *briefing.caveats]),
        "precomputed": words["precomputed"].format(**blanks) if selection.precomputed else "",
        "lead": [*briefing.lead, f"{briefing.sure} {briefing.assumptions}"],
        "best": asdict(best) | {"heads": [head.replace("\n", " ") for head in best.heads]},
        "solved": words["loopholes"],
        "types": asdict(briefing.table()),
        "loopholes": list(briefing.assessment.loopholes or ()),
        "answers": [asdict(answer) for answer in briefing.answers],
        "parts": [asdict(table) for table in annexes],
        "reading": reading.format(**blanks),
        "curve": words["curve"],
        "notes": [note.format(**blanks) for note in notes],
    }


def with_numbers(value: Any, numbers: Mapping[str, NamedEstimate]) -> Any:
    """Return a string, list or mapping with every number placeholder replaced by the formatted number."""
    if isinstance(value, str):
        return MARK.sub(lambda mark: _printed(mark, numbers), value)
    if isinstance(value, Mapping):
        return {key: with_numbers(each, numbers) for key, each in value.items()}
    return [with_numbers(each, numbers) for each in value] if isinstance(value, list | tuple) else value


def _html(text: str, numbers: Mapping[str, NamedEstimate]) -> Markup:
    """Return escaped HTML in which each placeholder becomes its number, with the number's name as a tooltip."""
    span = '<span class="number" title="{}">{}</span>'
    pieces, last = [], 0
    for mark in MARK.finditer(text):
        pieces.append(Markup.escape(text[last : mark.start()]))
        pieces.append(Markup(span).format(mark[1], _printed(mark, numbers)))
        last = mark.end()
    return Markup("").join([*pieces, Markup.escape(text[last:])])


def _printed(mark: re.Match[str], numbers: Mapping[str, NamedEstimate]) -> str:
    """Format a placeholder's number with its interval and unit. The sign is dropped after "rises" or "falls"."""
    name, form = mark.groups()
    number = numbers.get(name)
    if number is None:
        return "an unknown number"
    over_sets = name.split(".")[1].startswith(POSTERIOR)
    if form == "i":
        return _named_interval(number, over_sets)
    turned = form is None and number.value < 0
    value, low, high = (
        (-number.value, -number.high, -number.low) if turned else (number.value, number.low, number.high)
    )
    digits, percent = number.digits, number.unit == "%"
    interval = between(low, high, digits)
    if form == "v":
        interval = ""
    elif over_sets:
        interval = "" if low == high else between(low, high, digits, PARENTHESES)
    text = format_percent(value / 100, digits) if percent else fixed(value, digits)
    if form == "+":  # its column gives the unit
        sign = "+" if value > 0 else ""
        return f"{sign}{fixed(value, digits)} {_joined(interval)}".rstrip()
    if form == "s" and value > 0:
        text = f"+{text}"
    if form in (None, "v") and value != 0 and not text.strip("0."):
        text = f"<{fixed(10**-digits, digits)}"
    if form != "=":
        text = text.replace("<", "less than ").replace(">", "more than ")
    return " ".join(
        filter(None, (text, "" if percent else number.unit, _joined(interval) if form == "=" else interval))
    )


def _named_interval(number: NamedEstimate, over_sets: bool) -> str:
    """Return a number's interval with its name, such as "(90% interval 31% to 54%)", or why it has none."""
    if math.isnan(number.low) or math.isnan(number.high):
        return TOO_FEW_RUNS
    sign, unit = ("%", "") if number.unit == "%" else ("", f" {number.unit}".rstrip())
    low, high = (fixed(end, number.digits) + sign for end in (number.low, number.high))
    return f"({'90%' if over_sets else '95% Monte Carlo'} interval {low} to {high}{unit})"


def _joined(interval: str) -> str:
    """Return an interval with non-breaking spaces, so that it stays on one line."""
    return interval.replace(" ", "\N{NO-BREAK SPACE}")


def drawings(briefing: Briefing) -> list[Drawing]:
    """Draw the attacks prevented against the partners' reliability; nothing if the framework binds no partner."""
    if not any(
        (MAJOR_ATTACKS_PREVENTED, violator, reliable(1.0)) in briefing.measured.rows
        for violator in briefing.violators
    ):
        return []
    with house_style():
        figure = Figure(figsize=(6.6, 1.9), layout="constrained")
        title, description = plot_reliability(briefing, figure.subplots())
        return [Drawing("reliability", "", rendered(figure, "reliability", title, description, ("svg",)))]


def plot_reliability(briefing: Briefing, axes: Axes) -> tuple[str, str]:
    """Plot the attacks prevented against the partners' reliability, and return the title and a description."""
    selection, main = briefing.measured, briefing.main
    seen, ends, lowest = [], [], 0.0
    for violator in briefing.violators:
        rows = {
            value: selection.row(MAJOR_ATTACKS_PREVENTED, violator, case) for case, value in RELIABLE.items()
        }
        points = [(value, row.value, row.low, row.high) for value, row in rows.items() if row.is_known]
        if not points:
            continue
        (colour, line, marker), label = VIOLATOR_LINES[violator], selection.incentive(violator)
        x, middle, low, high = 100 * np.array(points).T
        axes.fill_between(x, low, high, color=colour, alpha=0.15, lw=0)
        axes.plot(x, middle, color=colour, marker=marker, ls=line, ms=3.5, lw=1.3, clip_on=False)
        ends.append((x[-1], middle[-1], label, colour))
        lowest = min(lowest, 10 * math.floor(middle.min() / 10))
        seen.append(f"{label}: from {middle[0]:.0f}% at {x[0]:.0f} to {middle[-1]:.0f}% at {x[-1]:.0f}")
    axes.axhline(50, color=GREY, lw=0.8, ls=":")
    axes.annotate("half", (100, 50), (-2, -9), textcoords="offset points", color=GREY, fontsize=7, ha="right")
    axes.set(
        xlim=(0, 100),
        ylim=(lowest, 100),
        xlabel="reliability of partners (%)",
        ylabel="attacks prevented (%)",
    )
    title = _finding(
        selection.get(REACH, main, HALF_WORDS).value,
        selection.get(MAJOR_ATTACKS_PREVENTED, main, reliable(1.0)).value,
    )
    axes.set_title(title)
    label_ends(axes, ends, 0.09)
    return title, "; ".join(seen)


def _finding(half: float, most: float) -> str:
    """Return the title of the briefing's figure, which states how many attacks reliable partners prevent.

    Parameters
    ----------
    half
        The reliability at which major attacks fall by half, or NaN.
    most
        The share of major attacks prevented at full reliability.
    """
    if not math.isnan(half):
        return f"Partners with a reliability of {100 * half:.0f}% prevent half of the attacks"
    if math.isnan(most):
        return "How many attacks are prevented, by how reliable partners are"
    if most <= 0:
        return "Even fully reliable partners prevented no attacks in these runs"
    return f"Fully reliable partners prevent {format_percent(most)} of the attacks"
