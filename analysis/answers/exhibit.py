"""The answer of every result: a title, labelled lines and one table, in a fixed order."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, NamedTuple, Self

from analysis.wording.notes import ADVICE, CONCESSIONS, Note, Rank
from packaging_support.names import load_module

if TYPE_CHECKING:
    from analysis.answers.number_rows import NumberRow

PARTS_OF_RANKS = {
    Rank.WARNING: "warnings",
    Rank.BASIS: "rests_on",
    Rank.CAVEAT: "caveats",
    Rank.STANDING: "rests_on",
}
"""The field that takes a note of each rank. The other ranks belong to the method."""
LISTS = ("results", "warnings", "also", "rests_on", "given", "caveats", "advice", "method")
METHOD = "Definitions and method"


class Part(NamedTuple):
    """The `lines` of an exhibit under one `label`."""

    label: str
    lines: Sequence[str]


@dataclass(frozen=True, kw_only=True)
class Exhibit:
    """An answer that can be boxed in a memo. Nothing is dropped or moved for want of room.

    Empty and repeated lines are left out, and so is a part without lines.

    Parameters
    ----------
    question : str
        The title: the user's or the study's question, or else "QUANTITY, by SETTING".
    results : sequence of str
        One to four lines. An experiment takes them from `analysis.answers.patterns`, and the first titles its chart.
    warnings : sequence of str
        Whatever can void the result.
    heads, rows : sequence
        The table (`analysis.answers.exhibit_table`). A heading may contain a line break.
    further_tables : sequence
        Any tables below it, each with its headings as its first row.
    also : sequence of str
        A baseline that moves too, and other outcomes that clearly change, the worse first.
    rests_on : sequence of str
        The assumptions behind the result.
    given : sequence of str
        The period and the user's settings, each as "label: value".
    caveats : sequence of str
        What is specific to this answer. Their label is "Note".
    source : str
        What was simulated, the runs, and what the brackets omit.
    story : sequence of str
        The lines of an account of one run, which follows the box. Indentation and empty lines give it structure.
    advice : sequence of str
        What the author could do next. It follows the box, and never enters a chart, a caption or a memo.
    method : sequence of str
        The definitions and the method, which only ``--all`` and ``answer.md`` have.
    numbers : callable
        Returns the rows of ``answer.csv``. Printing needs few of them, so they are estimated on demand.
    to_explain : str
        If outcomes move in opposite directions, the quantity with which ``why`` explains that.
    """

    question: str
    results: Sequence[str]
    warnings: Sequence[str] = ()
    heads: Sequence[str] = ()
    rows: Sequence[Sequence[str]] = ()
    further_tables: Sequence[Sequence[Sequence[str]]] = ()
    also: Sequence[str] = ()
    rests_on: Sequence[str] = ()
    given: Sequence[str] = ()
    caveats: Sequence[str] = ()
    source: str = ""
    story: Sequence[str] = ()
    advice: Sequence[str] = ()
    method: Sequence[str] = ()
    numbers: Callable[[], Iterable[NumberRow]] = field(default=tuple, compare=False, repr=False)
    to_explain: str = ""

    def __post_init__(self) -> None:
        for name in LISTS:
            lines = dict.fromkeys(line for line in getattr(self, name) if line)
            object.__setattr__(self, name, list(lines))
        object.__setattr__(self, "caveats", [line for line in self.caveats if line not in self.warnings])
        object.__setattr__(self, "method", [line for line in self.method if line not in self.caveats])

    def above(self) -> list[Part]:
        """Return the parts "Result" and "Warning"."""
        parts = [Part("Result", self.results), Part("Warning", self.warnings)]
        return [part for part in parts if part.lines]

    def below(self) -> list[Part]:
        """Return the parts from "Also" to "Source"."""
        parts = [
            Part("Also", self.also),
            Part("Rests on", self.rests_on),
            Part("Given", self.given),
            Part("Note", self.caveats),
            Part("Source", [self.source] if self.source else []),
        ]
        return [part for part in parts if part.lines]

    @property
    def boxed_lines(self) -> list[str]:
        """The lines of all parts above and below the table."""
        return [line for part in (*self.above(), *self.below()) for line in part.lines]

    @property
    def tables(self) -> list[Sequence[Sequence[str]]]:
        """The tables that have rows, each with its headings as its first row."""
        return [[self.heads, *self.rows], *self.further_tables] if self.rows else []

    def text(self, everything: bool = False) -> str:
        """Return the exhibit as plain text, followed by its story and advice and, with `everything`, its method."""
        text: str = load_module("analysis.formats.terminal").exhibit_text(self, everything)
        return text

    @property
    def paragraph(self) -> str:
        """The result, followed by the labelled warnings, other outcomes, assumptions and settings."""
        labelled = {
            "Warning": " ".join(self.warnings),
            "Also": " ".join(self.also),
            "Rests on": " ".join(self.rests_on),
            "Given": f"{'; '.join(self.given)}." if self.given else "",
        }
        return " ".join([*self.results, *(f"{label}: {text}" for label, text in labelled.items() if text)])

    @property
    def notes(self) -> list[str]:
        """Every line that qualifies the result, with the advice and the method: the key ``notes`` of JSON."""
        boxed = [*self.warnings, *self.also, *self.rests_on, *self.caveats, self.source]
        return [line for line in (*boxed, *self.advice, *self.method) if line]

    @property
    def conditions(self) -> list[str]:
        """The warnings, and then the labelled assumptions and settings, which the caption of a table repeats."""
        rests_on = f"Rests on: {' '.join(self.rests_on)}" if self.rests_on else ""
        given = f"Given: {'; '.join(self.given)}." if self.given else ""
        return [line for line in (*self.warnings, rests_on, given) if line]

    @property
    def figure_notes(self) -> list[str]:
        """The `conditions` and the caveats, which a chart and its caption repeat."""
        return [*dict.fromkeys([*self.warnings, *self.caveats, *self.conditions])]

    def with_question(self, question: str) -> Self:
        """Return the exhibit under another title."""
        return replace(self, question=question)

    def with_notes(self, notes: Iterable[str], with_remedies: bool = False) -> Self:
        """Return the exhibit with further notes, each in the part for its rank. Plain text is a caveat.

        The box gets the brief form. A command goes to the advice, and any other full form to the method.
        `with_remedies` makes the full form of a warning advice too, for a result that prints no method.
        """
        lines = {name: list(getattr(self, name)) for name in LISTS}
        for note in map(Note.of, filter(None, notes)):
            part = _part_for(note)
            if part in ("advice", "method"):
                lines[part].append(note)
            else:
                lines[part].append(note.brief)
                if note.command or (with_remedies and part == "warnings"):
                    lines["advice"].append(note.beyond_brief)
                elif note != note.brief:
                    lines["method"].append(note)
        return replace(self, **lines)  # type: ignore[arg-type]


def _part_for(note: Note) -> str:
    """Return the name of the field that takes a note."""
    if note.topic == ADVICE:
        return "advice"
    if note.topic == CONCESSIONS:
        return "rests_on"
    return PARTS_OF_RANKS.get(note.rank, "method")
