"""Tables as files and on pages: text, CSV, Excel, Stata, LaTeX, Markdown; text stays text in each."""

from __future__ import annotations

import re
import textwrap
import unicodedata
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from tabulate import tabulate

from analysis.named_numbers import Number, finite
from analysis.point_columns import Row, joined
from analysis.table_files import csv_text
from packaging_support.names import former_names

MOST_ROWS = 120
"""Rows that a page shows; a longer table is complete as comma-separated values only."""
SPECIAL = {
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
    "₂": r"\textsubscript{2}",
    "\N{MODIFIER LETTER APOSTROPHE}": "'",  # the apostrophe of Ukrainian keyboards
    "\N{HRYVNIA SIGN}": "UAH",
    "\N{RUBLE SIGN}": "RUB",
    "\N{NARROW NO-BREAK SPACE}": r"\,",
    "\N{THIN SPACE}": r"\,",
}
"""Replacements for characters that pdfLaTeX reads as commands, prints as something else, or does not know."""
MARKS = re.compile(r"""[\\`*_{}\[\]<>#|~^$@&'"]|(?<=-)-|(?<=\.)\.""")
"""What Markdown, or Pandoc's with its quotes, dashes and citations, reads as more than a letter."""
HEAD_WIDTH = 18  # letters

type Columns = Mapping[str, Callable[[Row], str]]
"""Columns of a table: by heading, what makes its text from a row."""


@dataclass(frozen=True)
class Cell:
    """A cell: its text, and the name of the number in it, if it is one."""

    text: str
    number: str = ""


@dataclass(frozen=True)
class Table:
    """A table of texts, with its caption where it has one.

    Parameters
    ----------
    heads
        One for each column.
    rows
        Cells in the order of `heads`; only the first `MOST_ROWS` of a long table.
    align
        A letter a column: l, r for numbers, or p for running text that takes the room that is left.
    name
        Stem of its files.
    title, caption
        What it is; what the reader must know (runs, interval, seed).
    frame
        All rows with all digits.
    numbers
        The numbers in it.
    groups
        A name for each column of numbers; a page keeps neighbours of one name together.
    """

    heads: tuple[str, ...]
    rows: tuple[tuple[Cell, ...], ...]
    align: str
    name: str = ""
    title: str = ""
    caption: str = ""
    frame: pd.DataFrame = field(default_factory=pd.DataFrame)
    numbers: tuple[Number, ...] = ()
    groups: tuple[str, ...] = ()

    @classmethod
    def of(cls, columns: Mapping[str, Iterable[str]], align: str = "l") -> Table:
        """From the texts of each column, by heading."""
        return text_table([*columns], align, zip(*columns.values(), strict=True))

    @classmethod
    def by_row(cls, rows: Sequence[Row] | pd.DataFrame, columns: Columns, align: str = "l") -> Table:
        """From rows of values, and how each column shows them."""
        records = rows.to_dict("records") if isinstance(rows, pd.DataFrame) else rows
        return cls.of({head: map(text, records) for head, text in columns.items()}, align)

    @property
    def note(self) -> str:
        """The caption, and what a page leaves out."""
        if len(self.frame) <= len(self.rows):
            return self.caption
        return (
            f"{self.caption} The first {len(self.rows)} of {len(self.frame)} rows; {self.name}.csv has all."
        )

    @property
    def texts(self) -> int:
        """Columns at the left that are words, not numbers."""
        return len(self.align) - len(self.align.lstrip("lp"))

    @property
    def body(self) -> list[list[str]]:
        """The texts of its rows."""
        return [[one.text for one in row] for row in self.rows]

    def text(self, style: str = "simple", widths: Sequence[int | None] | None = None) -> str:
        """The table as plain text, without its caption.

        Parameters
        ----------
        style
            ``simple`` has a rule below the heads, ``plain`` none, ``github`` and ``pipe`` bars between the columns.
        widths
            Letters after which the cells of each column are wrapped.
        """
        sides = ["right" if letter == "r" else "left" for letter in self.align] if self.rows else None
        return tabulate(
            self.body, self.heads, style, disable_numparse=True, colalign=sides, maxcolwidths=widths
        )

    def csv(self) -> str:
        """The text of its file of comma-separated values: fixed digits, empty where undefined."""
        return csv_text(self.frame)

    def plain(self) -> dict[str, Any]:
        """Heads, sides and texts as JSON holds them."""
        return {"heads": list(self.heads), "align": self.align, "rows": self.body}

    def tabular(self, **layout: Any) -> str:
        """The table for LaTeX without caption, label and place, for a float of the author's own."""
        sides = [escape_latex if side == "p" else latex_text for side in self.align]
        rows = [[side(text) for side, text in zip(sides, row, strict=True)] for row in self.body]
        frame = pd.DataFrame(rows, columns=[*map(latex_text, self.heads)], dtype=object)
        columns = self.align.replace("p", "p{7cm}")
        text: str = frame.style.hide(axis="index").to_latex(hrules=True, column_format=columns, **layout)
        return text

    def markdown(self) -> str:
        """The table for Markdown without its caption: Quarto and Pandoc set it in PDF, Word and HTML alike."""
        return markdown_table(self.heads, self.body, self.align)


def text_table(
    heads: Sequence[str],
    align: str,
    rows: Iterable[Sequence[str]],
    name: str = "",
    title: str = "",
    caption: str = "",
) -> Table:
    """A table of texts alone; parameters as of `Table`. Short rows are filled, and `align` by its last letter."""
    body = [[*row, *[""] * (len(heads) - len(row))] for row in rows]
    align = align.ljust(len(heads), align[-1])
    frame = pd.DataFrame(body, columns=[*heads], dtype=object)
    return Table(
        tuple(heads), tuple(tuple(map(Cell, row)) for row in body), align, name, title, caption, frame
    )


def markdown_table(heads: Sequence[str], rows: Sequence[Sequence[str]], align: str) -> str:
    """A pipe table of Markdown; nothing in a cell is a mark.

    Parameters
    ----------
    align
        A letter a column: ``r`` is set to the right.
    """
    head, *body = [[MARKS.sub(r"\\\g<0>", " ".join(text.split())) for text in row] for row in (heads, *rows)]
    sides = ["right" if letter == "r" else "left" for letter in align]
    return tabulate(body, head, "pipe", disable_numparse=True, colalign=sides) + "\n"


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
    """A text as LaTeX prints it: nothing in it is a command, a minus sign is no hyphen."""
    escaped = re.sub(r"(?<![\w.-])-(?=\d)", r"\\ensuremath{-}", escape_latex(str(text)))
    return (
        "{}" + escaped if escaped.startswith("[") else escaped
    )  # a row that begins with [ is an option of \\


def stacked_key(key: str) -> str:
    """The last two parts of a dotted key, one above the other."""
    return "\n".join(key.replace("_", " ").split(".")[-2:])


def narrow_head(head: str, width: int = HEAD_WIDTH) -> str:
    """A heading over a few lines, as narrow as its column."""
    return "\n".join(textwrap.wrap(head, width))


def json_rows(table: pd.DataFrame) -> list[dict[str, Any]]:
    """The rows of a table as JSON has them; what is not known is None."""
    return [
        {
            str(name): finite(value.item() if isinstance(value, np.generic) else value)
            for name, value in row.items()
        }
        for row in joined(table).to_dict("records")
    ]


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)
