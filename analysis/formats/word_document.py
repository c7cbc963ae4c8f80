"""Write text, boxed answers and charts into a Word document, and estimate how much of each page they leave."""

from __future__ import annotations

import io
import re
import textwrap
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from itertools import accumulate, pairwise
from typing import TYPE_CHECKING, Any

from docx import Document
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Pt, RGBColor
from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.figure import Figure

from analysis.answers.exhibit import Exhibit, Part
from analysis.charts.axes import RESIZABLE, title_of
from analysis.charts.frame import house_style, printable
from environment.errors import spell_out_controls

if TYPE_CHECKING:
    from matplotlib.axes import Axes

PAGE_WIDTH, PAGE_HEIGHT = 595, 842
"""An A4 page. Lengths are in points."""
MARGIN = 48
TEXT_WIDTH = PAGE_WIDTH - 2 * MARGIN
PAGE_ROOM = PAGE_HEIGHT - 2 * MARGIN - 16  # the rest is for errors in the estimates of height

# The names of Word's built-in styles.
TITLE = "Heading 1"
HEADING = "Heading 2"
BODY = "Normal"
SMALL = "Body Text 3"
ITEM = "List Bullet"
CODE = "macro"
SIZES = {TITLE: 14, HEADING: 12, BODY: 9.5, SMALL: 8, ITEM: 8, CODE: 8}
"""The font size of each style."""
CODE_FONT = "Courier New"

LANGUAGE = "en-GB"
WORD_VERSION = "15"
"""The version of the file format that Word 2013 and later open without Compatibility Mode."""
LEADING = 1.15  # the height of a line, as a multiple of the font size
GAP = 4  # between paragraphs
CELL_MARGINS = 11  # left and right together
CELL_PADDING = 1.5  # above and below a line in a cell
LABEL_WIDTH = 56
LETTER = 0.47
"""The mean width of a letter of Arial as a share of the font size, in English text."""
WIDE_LETTER = 0.55
"""The same for digits and bold letters."""
HEAD_LINES = 3
MINUS = re.compile(r"(?<![^\s(\[])-(?=\d)")
"""Matches a hyphen that stands for a minus sign. Word would break a line between it and its number."""
GOOD_SCALE = 0.85
"""A chart shrinks this far to leave room for the text that follows it."""
SMALLEST_SCALE = 0.6
"""A chart shrinks this far to stay on the page of its answer. If that is not enough, it takes the next page."""
LIGHT_GREY = "EDEDED"
LONGEST_TITLE = 255  # the limit of a document property, in characters


class WordDocument:
    """A Word document. Only Word lays out the text, so the `room` that is left on the current page is an estimate."""

    def __init__(self, title: str) -> None:
        self._document: Any = Document()
        self.room: float = PAGE_ROOM
        section = self._document.sections[0]
        section.page_width, section.page_height = Pt(PAGE_WIDTH), Pt(PAGE_HEIGHT)
        section.left_margin = section.right_margin = section.top_margin = section.bottom_margin = Pt(MARGIN)
        self._set_properties(title)
        self._set_version_and_language()
        self._set_styles()

    def content(self) -> bytes:
        """Return the file."""
        sink = io.BytesIO()
        self._document.save(sink)
        return sink.getvalue()

    def _set_properties(self, title: str) -> None:
        properties = self._document.core_properties
        properties.title = printable(title)[:LONGEST_TITLE]
        properties.author = ""
        properties.comments = ""
        properties.created = properties.modified = datetime.now(UTC)
        properties.language = LANGUAGE
        properties.last_modified_by = ""

    def _set_version_and_language(self) -> None:
        settings = self._document.settings.element
        styles = self._document.styles.element
        for mode in settings.xpath(".//w:compatSetting[@w:name='compatibilityMode']"):
            mode.set(qn("w:val"), WORD_VERSION)
        for language in (*styles.xpath(".//w:lang"), *settings.xpath(".//w:themeFontLang")):
            language.set(qn("w:val"), LANGUAGE)

    def _set_styles(self) -> None:
        for name, size in SIZES.items():
            style = self._document.styles[name]
            fonts = style.element.get_or_add_rPr().get_or_add_rFonts()
            fonts.attrib.clear()  # a theme's font would take precedence
            style.font.name = CODE_FONT if name == CODE else "Arial"
            style.font.size = Pt(size)
            style.font.color.rgb = RGBColor(0, 0, 0)
            spacing = style.paragraph_format
            spacing.space_before = Pt(0)
            spacing.line_spacing = 1.0
            spacing.space_after = Pt(GAP)

    def add_text(
        self, text: str, style: str = SMALL, *, label: str = "", command: str = "", new_page: bool = False
    ) -> Any:
        """Add a paragraph, which may begin with a bold `label` and end with a `command`, and return it."""
        paragraph = self._document.add_paragraph(style=style)
        if new_page:
            paragraph.paragraph_format.page_break_before = True
            self.room = PAGE_ROOM
        if label:
            paragraph.add_run(f"{printable(label)}: ").bold = True
        paragraph.add_run(_typeset(text))
        if command:
            paragraph.add_run(" " if text else "")
            paragraph.add_run(printable(command)).font.name = CODE_FONT
        self.room -= text_height(paragraph.text, style) + GAP
        return paragraph

    def add_file(self, name: str, text: str) -> None:
        """Add the name of a file and its text, unchanged, so that it can be copied."""
        caption = self._document.add_paragraph(style=BODY)
        caption.add_run(printable(name)).bold = True
        caption.paragraph_format.keep_with_next = True
        self._document.add_paragraph(spell_out_controls(text.strip().replace("\r\n", "\n")), CODE)

    def add_box(self, answer: Exhibit) -> None:
        """Add an answer, without its advice and its method, as one table with a border."""
        box = _Box(self._document, answer.tables)
        box.add_title(answer.question)
        for part in answer.above():
            box.add_part(part, BODY)
        for heads, *rows in answer.tables:
            box.add_cases(heads, rows)
        for part in answer.below():
            box.add_part(part, SMALL)
        self.room -= box.height

    def add_chart(self, plot: Callable[[Axes], object], reserved: float = 0) -> None:
        """Add a chart without its title, as large as the page allows. It shrinks a little to leave room `reserved`."""
        image = io.BytesIO()
        with house_style():
            figure = Figure(layout="constrained", label=RESIZABLE)
            axes = figure.subplots()
            plot(axes)
            title = title_of(axes)
            axes.set_title("", loc="left")  # the box above has the result
            FigureCanvasAgg(figure).print_figure(image, format="png", dpi=200)
        full_height = TEXT_WIDTH * figure.get_figheight() / figure.get_figwidth()
        self.room -= 3 * GAP
        if self.room - reserved >= GOOD_SCALE * full_height:
            height = min(full_height, self.room - reserved)
        elif self.room >= SMALLEST_SCALE * full_height:
            height = min(full_height, self.room)
        else:
            height = min(full_height, PAGE_ROOM)
        paragraph = self._document.add_paragraph()
        paragraph.paragraph_format.space_before = Pt(2 * GAP)
        picture = paragraph.add_run().add_picture(image, height=Pt(height))
        picture._inline.attrib.update({"distL": "0", "distR": "0"})  # no margin at either side
        picture._inline.docPr.set("descr", printable(title))  # alternative text
        self.room -= height


class _Box:
    """A table with a border, whose rows hold a title, the labelled parts of an answer, and its cases.

    The grid has an edge after the labels, and after every column of each of the answer's `tables`.
    """

    def __init__(self, document: Any, tables: Sequence[Sequence[Sequence[str]]]) -> None:
        self._edges = sorted({0, LABEL_WIDTH, TEXT_WIDTH}.union(*map(_column_edges, tables)))
        self._grid = [right - left for left, right in pairwise(self._edges)]
        self._table = document.add_table(rows=0, cols=len(self._grid))
        self._table.autofit = False
        for column, width in zip(self._table.columns, self._grid, strict=True):
            column.width = Pt(width)
        properties = self._table._tbl.tblPr
        border = _borders("w:tblBorders", ("top", "left", "bottom", "right"))
        properties.find(qn("w:tblLayout")).addprevious(border)  # the schema fixes the order
        self.height = 0.0

    def add_title(self, title: str) -> None:
        """Add a row with the title."""
        [cell] = self._add_row([len(self._grid)])
        self.height += _fill(cell, [(title, HEADING)], padding=GAP)

    def add_part(self, part: Part, style: str) -> None:
        """Add a row with the label and the lines of a part."""
        label_cell, cell = self._add_row([1, len(self._grid) - 1])
        _fill(label_cell, [(part.label, style)], padding=GAP, is_bold=True)
        self.height += _fill(cell, [(line, style) for line in part.lines], padding=GAP)

    def add_cases(self, heads: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
        """Add a shaded row with the headings, and a row for each case."""
        places = map(self._edges.index, _column_edges([heads, *rows]))
        spans = [right - left for left, right in pairwise(places)]
        for position, texts in enumerate([heads, *rows]):
            is_head = position == 0
            heights = []
            for cell, text in zip(self._add_row(spans), texts, strict=True):
                heights.append(_fill(cell, [(text, SMALL)], padding=CELL_PADDING, is_bold=is_head))
                properties = cell._tc.get_or_add_tcPr()
                if position == len(rows):
                    properties.append(_borders("w:tcBorders", ("bottom",)))
                if is_head:
                    properties.append(OxmlElement("w:shd", {qn("w:val"): "clear", qn("w:fill"): LIGHT_GREY}))
            self.height += max(heights)

    def _add_row(self, spans: Sequence[int]) -> list[Any]:
        """Add a row whose cells span these numbers of the grid's columns, and return the cells."""
        grid_cells = self._table.add_row().cells
        cells = []
        start = 0
        for span in spans:
            cell, *covered = grid_cells[start : start + span]
            for other in covered:  # merging them would take quadratic time
                other._tc.getparent().remove(other._tc)
            cell._tc.grid_span = span
            cell.width = Pt(sum(self._grid[start : start + span]))
            cells.append(cell)
            start += span
        return cells


def _fill(cell: Any, lines: Sequence[tuple[str, str]], padding: float, is_bold: bool = False) -> float:
    """Write lines, each with its style, into a cell with some `padding` above, and return their height."""
    height = padding
    for position, (text, style) in enumerate(lines):
        paragraph = cell.add_paragraph() if position else cell.paragraphs[0]
        paragraph.style = style
        paragraph.paragraph_format.space_before = Pt(0 if position else padding)
        paragraph.paragraph_format.space_after = Pt(CELL_PADDING)
        paragraph.add_run(_typeset(text)).bold = is_bold or None
        height += text_height(text, style, cell.width.pt - CELL_MARGINS) + CELL_PADDING
    return height


def _borders(tag: str, sides: Sequence[str]) -> Any:
    borders = OxmlElement(tag)
    for side in sides:
        line = {qn("w:val"): "single", qn("w:sz"): "6", qn("w:color"): "666666"}
        borders.append(OxmlElement(f"w:{side}", line))
    return borders


def _column_edges(rows: Sequence[Sequence[str]]) -> list[float]:
    """Return the positions of the columns' edges. They are rounded, so that all tables end at the same one."""
    return [round(edge, 1) for edge in accumulate(_column_widths(rows), initial=0.0)]


def _column_widths(rows: Sequence[Sequence[str]]) -> list[float]:
    """Return the widths of the columns. Headings wrap first, then the names of cases, and last numbers."""
    needed = []
    for head, *cells in zip(*rows, strict=True):
        letters = max(len(head) / HEAD_LINES, *map(len, [*head.split(), *cells]))
        needed.append(letters * WIDE_LETTER * SIZES[SMALL] + CELL_MARGINS)
    names, *numbers = needed
    least_names = 2 * LABEL_WIDTH
    names = max(least_names, min(names, TEXT_WIDTH - sum(numbers)))
    scale = TEXT_WIDTH / (names + sum(numbers))
    names = max(least_names, scale * names)
    return [names, *((TEXT_WIDTH - names) * width / sum(numbers) for width in numbers)]


def _typeset(text: str) -> str:
    return MINUS.sub("\N{MINUS SIGN}", printable(text))


def text_height(text: str, style: str = SMALL, width: float = TEXT_WIDTH) -> float:
    """Estimate the height of a text that is wrapped at a width."""
    size = SIZES[style]
    letters_per_line = max(1, int(width / (LETTER * size)))
    return LEADING * size * max(1, len(textwrap.wrap(text, letters_per_line)))
