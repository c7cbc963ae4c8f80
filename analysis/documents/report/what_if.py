"""Open the report of a what-if with the answer, table and chart that it printed."""

from __future__ import annotations

from dataclasses import replace

from analysis.answers.asking.change_estimates import DIFFERENCE
from analysis.answers.tidy import MAIN
from analysis.documents.report.content import Content
from analysis.documents.report.measured_numbers import OWN
from analysis.documents.report.report_data import ReportContext
from analysis.formats.rendering import Drawing
from analysis.formats.tables import Cell, Table
from analysis.results.changes import ChangeResults
from analysis.wording.named_numbers import NamedEstimate, Selector
from experiments.designs.study_model import CHANGE

CHANGE_FILE = f"{OWN}{CHANGE}.csv"
BEFORE = "Before the change."
SCOPE = (
    "Only the first table and the first figure show the change. The rest describes the comparison before it."
)


def change_table(data: ReportContext, changed: ChangeResults) -> Table:
    """Return the printed table of a what-if, with a name for each number behind it."""
    answer, wording = changed.usual_answer(), changed.results.wording
    numbers: list[NamedEstimate] = []
    frame = changed.tidy(*MAIN)
    selected = [*changed.selected(*MAIN)]
    for place, quantity, row in selected:
        if row.is_known:
            is_change = place["case"] == DIFFERENCE
            low, high = wording.interval(row, is_change)
            interval = wording.name_of_interval(row, is_change)
            source = Selector(CHANGE_FILE, (("row", str(len(numbers))),), "estimate")
            what = f"{quantity.replace('_', ' ')} ({', '.join(place.values())}), with the {interval}"
            numbers.append(
                data.number(
                    [f"{CHANGE}-{quantity}", *place.values()],
                    row.value,
                    source,
                    low=low,
                    high=high,
                    digits=3,
                    in_percent=True,
                    runs=row.runs,
                    what=what,
                    replay=(changed.command,),
                )
            )
    frame = frame.dropna(subset="estimate").assign(
        estimate=[each.value for each in numbers], row=range(len(numbers))
    )
    heads = tuple(" ".join(head.split()) for head in answer.heads)
    rows = tuple(tuple(map(Cell, row)) for row in answer.rows)
    title, notes = changed.finding().removesuffix("."), " ".join(answer.notes)
    return Table(heads, rows, "l".ljust(len(heads), "r"), CHANGE, title, notes, frame, tuple(numbers))


def with_change(text: Content, data: ReportContext, changed: ChangeResults) -> Content:
    """Return the content of a comparison's report with its what-if in front."""
    answer = changed.displayed()
    chart = Drawing(CHANGE, changed.basis_note(), changed.figure_files())
    again = (
        [("Simulate the runs before and after the change", changed.command)] if data.commands.sweep else []
    )
    return replace(
        text,
        title="Before and after a change",
        question=answer.question,
        lead=answer.paragraph,
        warning=f"{SCOPE} {text.warning}".strip(),
        tables=[
            change_table(data, changed),
            *(replace(each, caption=f"{BEFORE} {each.caption}") for each in text.tables),
        ],
        figures=[chart, *(replace(each, caption=f"{BEFORE} {each.caption}") for each in text.figures)],
        again=(*again, *text.again[len(again) :]),
    )
