"""Tables as files and on pages: text, CSV, Excel, Stata, LaTeX, Markdown; text stays text in each."""

from __future__ import annotations

import io
import math
import re
import textwrap
import unicodedata
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from tabulate import tabulate

from analysis.named_numbers import Number, finite

if TYPE_CHECKING:
    from experiments.study import Study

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
MADE = datetime(2000, 1, 1)  # in every file, so that equal tables are equal bytes
LONGEST_SHEET = 31  # characters of the name of a sheet of Excel
LONGEST_NAME, LONGEST_LABEL = 32, 80  # characters of a variable of Stata, and of its label
HEAD_WIDTH = 18  # letters
FORMULA = re.compile(r"(?:[\t\r]|[\s\u200b\ufeff]*[=+\-@\uff1d\uff0b\uff0d\uff20]).", re.DOTALL)
"""How a text begins that a spreadsheet takes for a formula, also in full-width signs; a dash alone is none."""
DIGITS = 10
"""Significant digits in files of comma-separated values: all that a mean carries, and the same every time."""
OTHER = "other."
"""Begins the columns of the second point of a comparison."""
JOIN = ";"
"""Stands between several parameters, and between their values, in the columns ``parameter`` and ``value``."""
AT = "at:"
"""Begins the column of a parameter in an inner table; a parameter may have the name of another column."""

type Row = Mapping[Any, Any]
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


def csv_text(frame: pd.DataFrame) -> str:
    """A frame as comma-separated values: fixed digits, empty where undefined, text that stays text in a spreadsheet."""
    lines = [",".join(cell(spreadsheet_text(str(name))) for name in frame.columns)]
    lines += [
        ",".join(cell(spreadsheet_text(value)) for value in row) for row in frame.itertuples(index=False)
    ]
    return "\n".join(lines) + "\n"


def cell(value: object) -> str:
    """A value as it stands in a file of comma-separated values: fixed digits, empty where undefined."""
    if isinstance(value, bool | np.bool_):
        return "true" if value else "false"
    if isinstance(value, float | np.floating):
        number = float(value)
        return "" if math.isnan(number) else format(number + 0.0, f".{DIGITS}g")  # + 0.0: no -0
    text = str(value)
    return '"' + text.replace('"', '""') + '"' if any(mark in text for mark in ',"\n') else text


def spreadsheet_text(value: Any) -> Any:
    """An apostrophe before text that a spreadsheet would calculate; numbers, also joined ones, stay as they are."""
    if not isinstance(value, str) or not FORMULA.match(value):
        return value
    try:
        float(value.partition(JOIN)[0])
    except ValueError:
        return f"'{value}"
    return value


def exported(frame: pd.DataFrame) -> dict[str, bytes]:
    """The bytes of a table by the ending of its file; text stays text in each."""
    return {".csv": csv_text(frame).encode(), ".xlsx": workbook({"Sheet1": frame}), ".dta": _stata(frame)}


def write_copies(tables: Iterable[Path]) -> None:
    """Write an Excel and a Stata file beside each of these CSV files."""
    for table in tables:
        files = exported(pd.read_csv(table, keep_default_na=False, na_values=[""]))
        for ending in (".xlsx", ".dta"):
            table.with_suffix(ending).write_bytes(files[ending])


def workbook(sheets: Mapping[str, pd.DataFrame]) -> bytes:
    """Tables as the sheets of one workbook, by name; text stays text."""
    options = {"strings_to_formulas": False, "strings_to_urls": False, "in_memory": True}
    file = io.BytesIO()
    with pd.ExcelWriter(file, engine="xlsxwriter", engine_kwargs={"options": options}) as writer:
        writer.book.set_properties({"created": MADE})
        for name, frame in sheets.items():
            frame.to_excel(writer, sheet_name=name[:LONGEST_SHEET], index=False, freeze_panes=(1, 0))
    return file.getvalue()


def _stata(frame: pd.DataFrame) -> bytes:
    names = _variables([str(name) for name in frame.columns])
    columns = {}
    for name, column in zip(names, (frame[key] for key in frame.columns), strict=True):
        if pd.api.types.is_numeric_dtype(column):
            columns[name] = column.replace([np.inf, -np.inf], np.nan) if column.dtype.kind == "f" else column
        else:  # of texts, perhaps with gaps
            columns[name] = column.astype(object).where(column.notna(), "").astype(str).astype(object)
    labels = {name: str(key)[:LONGEST_LABEL] for name, key in zip(names, frame.columns, strict=True)}
    file = io.BytesIO()
    pd.DataFrame(columns).to_stata(
        file, write_index=False, version=118, time_stamp=MADE, variable_labels=labels
    )
    return file.getvalue()


def _variables(names: list[str]) -> list[str]:
    """Names that Stata allows, each once."""
    variables: list[str] = []
    for name in names:
        plain = re.sub(r"\W", "_", name, flags=re.ASCII)
        plain = unique = (plain if plain[:1].isalpha() else f"v_{plain}")[:LONGEST_NAME]
        number = 2
        while unique in variables:
            unique = f"{plain[: LONGEST_NAME - 4]}_{number}"
            number += 1
        variables.append(unique)
    return variables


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


# -- Which design point a row is about --------------------------------------------------------------
#
# Inside, a table has a column of texts for each parameter, named `AT` and its key. Released files and frames have two
# cells, ``parameter`` and ``value``, however many parameters a study varies: `joined` makes them, `places` reads them.


def place_cells(values: Mapping[str, Any]) -> dict[str, str]:
    """The cells of a row, from a value for each parameter; an empty one without a key where nothing is varied."""
    return {AT + key: cell(value) for key, value in values.items()} or {AT: ""}


def place_columns(names: Iterable[Any]) -> list[str]:
    """Those among the columns of a table or a row that say which design point it is about."""
    return [name for name in map(str, names) if name.startswith(AT)]


def places(row: Row) -> dict[str, str]:
    """By parameter, its value as text in a row of an inner table, or of a released one."""
    if own := place_columns(row):
        return {name.removeprefix(AT): row[name] for name in own}
    keys = str(row["parameter"]).split(JOIN)
    values = str(row["value"]).split(JOIN) if keys[1:] else [str(row["value"])]
    if len(values) > len(keys):  # a value contains the separator: `with_parameters` has it whole
        values = [cell(row[key]) for key in keys]
    return dict(zip(keys, values, strict=True))


def varied(rows: pd.DataFrame) -> pd.DataFrame:
    """A column of texts for each parameter, by key; empty in a row that is about no point, as observe-only is."""
    if own := place_columns(rows):
        return rows[own].rename(columns=lambda name: name.removeprefix(AT)).reset_index(drop=True)
    values = [*map(places, rows.to_dict("records"))]
    names = next((each for each in values if "" not in each), values[0])
    return pd.DataFrame(values, columns=[*names]).fillna("")


def place_text(row: Row) -> str:
    """The values of a row in a sentence or on an axis; empty where it is about no point."""
    return ", ".join(filter(None, places(row).values()))


def with_cells(table: pd.DataFrame) -> pd.DataFrame:
    """An inner table with ``parameter`` and ``value`` too, before the columns that they repeat."""
    own = place_columns(table)
    if not own or "value" in table:
        return table
    keys, first = JOIN.join(varied(table).columns), [*table].index(own[0])
    values = [JOIN.join(row) if any(row) else "" for row in table[own].to_numpy()]
    cells = pd.DataFrame(
        {"parameter": [keys if each else "" for each in values], "value": values}, table.index
    )
    return pd.concat([table.iloc[:, :first], cells, table.iloc[:, first:]], axis=1)


def joined(table: pd.DataFrame) -> pd.DataFrame:
    """A table as it is released: ``parameter`` and ``value`` in place of the columns of the parameters."""
    return with_cells(table).drop(columns=place_columns(table))


def own_name(framework: str, study: Study) -> str:
    """What runs and tables call a framework that a study names by its file."""
    return str(study.files.get(framework, {}).get("name") or framework)


def with_parameters(table: pd.DataFrame, study: Study) -> pd.DataFrame:
    """The table as `joined` releases it, then a column for each parameter that the study varies, named by its key.

    Numbers are numbers; a cell is empty where a row is about no point.

    Parameters
    ----------
    table
        Says which point a row is about by its values, by ``point`` (and ``other``), or by ``arm``.
    """
    table, columns = joined(table), study.columns()
    texts = (
        [cell(own_name(str(value), study) if key == "framework" else value) for key, value in row.items()]
        for row, _ in columns
    )
    names = {join.join(row): point for point, row in enumerate(texts) for join in (JOIN, ", ")}
    if "point" in table and not {"parameter", "value"} <= {*table}:
        points = {begin: table[key] for begin, key in (("", "point"), (OTHER, "other")) if key in table}
    else:
        points = {"": table["value" if "value" in table else "arm"].map(names)}
    values = pd.DataFrame([full for _, full in columns])
    more = [
        values.reindex(numbers).set_axis(table.index).add_prefix(begin)
        for begin, numbers in points.items()
        if numbers.isin(values.index).any()
    ]
    return pd.concat(
        [table, *(frame[frame.columns.difference(table.columns, sort=False)] for frame in more)], axis=1
    )
