"""Render tables as plain text, LaTeX, Markdown and JSON, escaping their text for each format."""

from __future__ import annotations

import re
import textwrap
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

import numpy as np
import pandas as pd

from analysis.estimation.point_columns import Row, joined
from analysis.formats.latex_signs import SIGNS
from analysis.formats.table_files import csv_text
from analysis.wording.figure_notes import exhibit_notes, own_notes
from analysis.wording.named_numbers import NamedEstimate, finite
from analysis.wording.notes import ADVICE, NO_FORECAST, Note, Rank, in_brief
from environment.errors import BadInput
from environment.support.formatting import aligned

MOST_ROWS = 120
"""Maximum number of rows that a document shows of a table. Its CSV file has all rows."""
SPECIAL = {
    **SIGNS,
    "\\": r"\textbackslash{}",
    "&": r"\&",
    "%": r"\%",
    "$": r"\$",
    "#": r"\#",
    "_": r"\_",
    "{": r"\{",
    "}": r"\}",
    "~": r"\textasciitilde{}",
    "^": r"\textasciicircum{}",
    "<": r"\textless{}",
    ">": r"\textgreater{}",
    "|": r"\textbar{}",
    "\N{MODIFIER LETTER APOSTROPHE}": "'",  # the apostrophe of Ukrainian keyboards
    "\N{HRYVNIA SIGN}": "UAH",
    "\N{RUBLE SIGN}": "RUB",
    "\N{NARROW NO-BREAK SPACE}": r"\,",
    "\N{THIN SPACE}": r"\,",
}
"""Replacements for characters that pdfLaTeX reads as commands, prints as something else, or does not know."""
MARKS = re.compile(r"""[\\`*_{}\[\]<>#|~^$@&"]|(?!(?<=\w)'\w|(?<=s)' \w)'|(?<=-)-|(?<=\.)\.""")
"""Matches the characters that Markdown or Pandoc would interpret as markup. An apostrophe is left alone."""
HEAD_WIDTH, NARROWEST, WIDEST_LABEL = 18, 14, 24  # characters
COLUMN_POINTS, LETTER_POINTS, GAP_POINTS = 225, 5.5, 12
"""The widths in LaTeX of one of two columns, of a letter, and of the space around a table's column."""

type Columns = Mapping[str, Callable[[Row], str]]
"""Maps each column heading to a function that formats the column's cell from a row."""


@dataclass(frozen=True)
class Cell:
    """The text of a table cell and, if it shows a registered number, that number's name."""

    text: str
    number: str = ""


@dataclass(frozen=True)
class Table:
    """A formatted table with an optional title and caption.

    Parameters
    ----------
    heads
        The column headings.
    rows
        Cells in the order of `heads`; only the first `MOST_ROWS` of a long table.
    align
        One letter per column: l for left, r for right, or p for a paragraph that fills the remaining width.
    name
        Stem of its files.
    title, caption
        The title, and a caption that gives the number of runs, the kind of interval and the seed.
    frame
        All rows, unrounded.
    numbers
        The registered numbers that the table shows.
    groups
        A group name for each numeric column. Adjacent columns of one group stay together when the table is split.
    """

    heads: tuple[str, ...]
    rows: tuple[tuple[Cell, ...], ...]
    align: str
    name: str = ""
    title: str = ""
    caption: str = ""
    frame: pd.DataFrame = field(default_factory=lambda: pd.DataFrame())  # `talks` defers pandas
    numbers: tuple[NamedEstimate, ...] = ()
    groups: tuple[str, ...] = ()

    @classmethod
    def of(cls, columns: Mapping[str, Iterable[str]], align: str = "l") -> Table:
        """Build a table from a mapping of column headings to cell texts."""
        return text_table([*columns], align, zip(*columns.values(), strict=True))

    @classmethod
    def by_row(cls, rows: Sequence[Row] | pd.DataFrame, columns: Columns, align: str = "l") -> Table:
        """Build a table from rows of values and a formatting function for each column."""
        records = rows.to_dict("records") if isinstance(rows, pd.DataFrame) else rows
        return cls.of({head: map(text, records) for head, text in columns.items()}, align)

    @property
    def note(self) -> str:
        """The caption, with a remark if the table shows only its first rows."""
        if len(self.rows) < MOST_ROWS or len(self.frame) <= len(self.rows):
            return self.caption
        return (
            f"{self.caption} The first {len(self.rows)} of {len(self.frame)} rows; {self.name}.csv has all."
        )

    @property
    def texts(self) -> int:
        """The number of leading columns that contain text rather than numbers."""
        return len(self.align) - len(self.align.lstrip("lp"))

    @property
    def body(self) -> list[list[str]]:
        """The cell texts, row by row."""
        return [[one.text for one in row] for row in self.rows]

    def text(self, style: str = "simple", widths: Sequence[int | None] | None = None) -> str:
        """Return the table as plain text, without its caption.

        Parameters
        ----------
        style
            A ``tabulate`` format, such as "simple", "plain", "github" or "pipe".
        widths
            The width in characters at which each column wraps.
        """
        return aligned(self.heads, self.body, self.align, style, widths)

    def csv(self) -> str:
        """Return all rows of the table as CSV text."""
        return csv_text(self.frame)

    def plain(self) -> dict[str, Any]:
        """Return the headings, alignments and cell texts as JSON values."""
        return {"heads": list(self.heads), "align": self.align, "rows": self.body}

    def tabular(self, **layout: Any) -> str:
        """Return the table as a LaTeX ``tabular`` without caption or label, for use in the author's own float."""
        sides = [escape_latex if side == "p" else latex_text for side in self.align]
        rows = [[side(text) for side, text in zip(sides, row, strict=True)] for row in self.body]
        frame = pd.DataFrame(rows, columns=[*map(latex_text, self.heads)], dtype=object)
        columns = self.align.replace("p", "p{7cm}")
        text: str = frame.style.hide(axis="index").to_latex(hrules=True, column_format=columns, **layout)
        return text

    def narrow_tabular(self) -> str:
        """Return a ``tabular`` for a journal's column, in which headings and long labels take several lines."""
        columns = [
            [_stacked(head, side, "b"), *(_stacked(cell, side, "t") for cell in cells)]
            for side, (head, *cells) in zip(self.align, self._wrapped_columns(), strict=True)
        ]
        top, *rows = (" & ".join(row) + r" \\" for row in zip(*columns, strict=True))
        begin = rf"\begin{{tabular}}{{{self.align}}}"
        return "\n".join([begin, r"\toprule", top, r"\midrule", *rows, r"\bottomrule", r"\end{tabular}", ""])

    def latex_float(self, caption: str, label: str = "") -> str:
        """Return `narrow_tabular` in a ``table`` or, if it may be too wide for one of two columns, a ``table*``."""
        if re.search(r"[\\{}%#~\s]", label):
            raise BadInput("label", label, 'a LaTeX label, such as "tab:attacks"')
        width = LETTER_POINTS * self.letters + GAP_POINTS * len(self.heads)
        kind = "table*" if width > COLUMN_POINTS else "table"
        lines = [rf"\begin{{{kind}}}", r"\centering", rf"\caption{{{latex_text(' '.join(caption.split()))}}}"]
        if label:
            lines.append(rf"\label{{{label}}}")
        return "\n".join([*lines, self.narrow_tabular().rstrip(), rf"\end{{{kind}}}", ""])

    @property
    def letters(self) -> int:
        """The width of `narrow_tabular` in letters, without the gaps between its columns."""
        columns = self._wrapped_columns()
        return sum(max((len(line) for cell in column for line in cell), default=0) for column in columns)

    def _wrapped_columns(self) -> Iterator[list[list[str]]]:
        """Yield the lines of each column's heading and cells."""
        for side, head, *cells in zip(self.align, self.heads, *self.body, strict=True):
            longest = max(map(len, cells), default=0)
            width = max(NARROWEST, longest if side == "r" else min(longest, WIDEST_LABEL))
            wrap = textwrap.TextWrapper(width, break_long_words=False).wrap
            yield [[line for part in text.split("\n") for line in wrap(part)] for text in (head, *cells)]

    def markdown(self) -> str:
        """Return the table as Markdown for Quarto or Pandoc, without its caption."""
        return markdown_table(self.heads, self.body, self.align)


def text_table(
    heads: Sequence[str],
    align: str,
    rows: Iterable[Sequence[str]],
    name: str = "",
    title: str = "",
    caption: str = "",
) -> Table:
    """Build a `Table` from rows of text, padding short rows and repeating the last letter of `align` as needed."""
    body = [[*row, *[""] * (len(heads) - len(row))] for row in rows]
    align = align.ljust(len(heads), align[-1])
    frame = pd.DataFrame(body, columns=[*heads], dtype=object)
    return Table(
        tuple(heads), tuple(tuple(map(Cell, row)) for row in body), align, name, title, caption, frame
    )


def markdown_table(heads: Sequence[str], rows: Sequence[Sequence[str]], align: str) -> str:
    """Return a Markdown pipe table with all markup in its cells escaped.

    Parameters
    ----------
    align
        One letter per column; ``r`` aligns it to the right.
    """
    head, *body = [[MARKS.sub(r"\\\g<0>", " ".join(text.split())) for text in row] for row in (heads, *rows)]
    return aligned(head, body, align, "pipe") + "\n"


def escape_latex(text: str) -> str:
    """Escape LaTeX's commands and ligatures, so that options and quotes can be copied from the page.

    Cyrillic letters stay as they are; pdfLaTeX needs the font encoding T2A for them.
    """
    text = unicodedata.normalize("NFC", text)  # macOS writes some letters as a base and a combining mark
    text = "".join(SPECIAL.get(letter, letter) for letter in text)
    text = re.sub(r"(?<!\w)'|'(?!\w)", r"\\textquotesingle{}", text)  # the apostrophe in a word stays
    text = re.sub("(\\w)\N{COMBINING ACUTE ACCENT}", r"\\'{\1}", text)  # stress marks
    return re.sub("-(?=-)", "-{}", text)


def latex_text(text: object) -> str:
    """Escape a table cell for LaTeX, and turn hyphens before numbers into minus signs."""
    escaped = re.sub(r"(?<![\w.-])-(?=\d)", r"\\ensuremath{-}", escape_latex(str(text)))
    return (
        "{}" + escaped if escaped.startswith(("[", "*")) else escaped
    )  # a row that begins with [ or * is an option of \\


def caption_text(sentences: Iterable[str], latex: bool) -> str:
    """Join the sentences of a caption, and the notes of its exhibit, as plain text or for LaTeX.

    Caveats are brief, and advice is left out.
    """
    notes = [Note.of(sentence) for sentence in own_notes(sentences) if sentence and sentence != NO_FORECAST]
    definitions = [note for note in notes if note.rank > Rank.CAVEAT and note.topic != ADVICE]
    caveats = in_brief(note for note in notes if note.rank <= Rank.CAVEAT)
    text = " ".join([*caveats, *definitions, *exhibit_notes(), NO_FORECAST])
    return latex_text(text) if latex else text


def _stacked(lines: Sequence[str], side: str, anchor: str) -> str:
    """Return a LaTeX cell of some lines, aligned at its top ("t") or bottom ("b")."""
    content = r"\\ ".join(map(latex_text, lines))
    return (
        rf"\begin{{tabular}}[{anchor}]{{@{{}}{side}@{{}}}}{content}\end{{tabular}}" if lines[1:] else content
    )


def narrow_head(head: str, width: int = HEAD_WIDTH) -> str:
    """Wrap a column heading to `width` characters."""
    return "\n".join(textwrap.wrap(head, width))


def json_rows(table: pd.DataFrame) -> list[dict[str, Any]]:
    """Return the rows of a data frame as JSON-ready dictionaries, with None for NaN."""
    return [
        {
            str(name): finite(value.item() if isinstance(value, np.generic) else value)
            for name, value in row.items()
        }
        for row in joined(table).to_dict("records")
    ]
