"""Split wide tables into blocks that fit a printed page, and write them as LaTeX."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import groupby

from analysis.estimation.estimate_table import MONITORING_ONLY
from analysis.formats.table_files import exported
from analysis.formats.tables import Cell, Table, latex_text
from analysis.wording.named_numbers import SCOPE

BARE = "-tabular"
"""The file-name suffix of a LaTeX table without a caption or label."""
MOST_COLUMNS, MOST_LABELS = 5, 2
"""The maximum number of columns in a block, and of label columns before they are merged into one."""
PAGE, GAP = 340.0, 8.0
"""The text width of LaTeX's article class and the gap between columns, in points."""
LABELS = (160.0, 130.0, 110.0, 90.0)
"""Candidate widths for row labels, in points. The widest that gives the fewest blocks is used."""
OF_BASELINE, OWN = f", {MONITORING_ONLY}", ", framework"
"""The suffixes of column headings for the monitoring-only baseline and for the framework."""
LONG = 40
"""Tables with more rows than this use LaTeX's ``longtable``."""
LETTERS = (
    (re.compile(r"[ .,:;()\[\]'|!fijlrt-]"), 3.2),
    (re.compile(r"[A-Z%&#@+mw]"), 7.4),
    (re.compile(r".", re.DOTALL), 4.8),
)
"""Approximate character widths in small Computer Modern, in points. The first matching pattern applies."""
MOST_LINES, FRAME_LINES = 38, 4
"""The maximum number of lines in a LaTeX float, and the lines taken by a block's heading and rules."""
SHORT_HEAD = 10
LONG_WORD = re.compile(r"\S{16,}")
CYRILLIC = re.compile(r"[\u0400-\u04ff]")
BLOCK_SEPARATOR = "\\par\\medskip\n"


@dataclass(frozen=True)
class Block:
    """A part of a wide table that fits the page: the row labels and some of the columns.

    Attributes
    ----------
    heads
        The two lines of each column heading.
    align
        One letter per column: ``l`` for left or ``r`` for right.
    widths
        The width in points at which each column wraps, or 0 for no wrapping.
    """

    heads: Sequence[tuple[str, str]]
    rows: Sequence[Sequence[str]]
    align: str
    widths: Sequence[float]

    def height(self, row: Sequence[str]) -> int:
        """Estimate the number of printed lines in a row after wrapping."""
        texts = zip(row, self.widths, strict=True)
        return max(
            math.ceil(1.2 * width(text) / room) if 0 < room < width(text) else 1 for text, room in texts
        )

    @property
    def lines(self) -> int:
        """The estimated height of the block in printed lines."""
        return FRAME_LINES + sum(map(self.height, self.rows))


@lru_cache(4096)
def width(text: str) -> float:
    """Estimate the printed width of a text in points."""
    return sum(next(size for kind, size in LETTERS if kind.match(letter)) for letter in text)


def two_lines(head: str) -> tuple[str, str]:
    """Split a heading into two lines, at a comma or near its middle. A short heading gets an empty first line."""
    head = head.replace("_", " ")
    breaks = [each.end() - 1 for each in re.finditer(", " if ", " in head else " ", head)]
    if len(head) <= SHORT_HEAD or not breaks:
        return "", head
    at = min(breaks, key=lambda at: max(at, len(head) - at - 1))
    return head[:at], head[at + 1 :]


def blocks(table: Table, page: float = PAGE) -> list[Block]:
    """Split a table into blocks at most `page` points wide, each of which repeats the row labels."""
    table = _alone_as_row(table)
    return min((_blocks(table, page, room) for room in LABELS), key=len)


def _alone_as_row(table: Table) -> Table:
    """Move the monitoring-only columns into a first row, if their values are the same in every row."""
    baseline = {
        head.removesuffix(OF_BASELINE): k for k, head in enumerate(table.heads) if head.endswith(OF_BASELINE)
    }
    own = {head.removesuffix(OWN): k for k, head in enumerate(table.heads) if not head.endswith(OF_BASELINE)}
    shared = all(len({row[k].text for row in table.rows}) == 1 for k in baseline.values())
    if not (baseline and shared and table.texts and {*baseline} <= {*own}):
        return table
    first = [table.rows[0][baseline[head]] if head in baseline else Cell("") for head in own]
    rows = ((Cell(MONITORING_ONLY), *first[1:]), *(tuple(row[k] for k in own.values()) for row in table.rows))
    align = "".join(table.align[k] for k in own.values())
    return replace(table, heads=tuple(own), rows=rows, align=align, groups=())


def _blocks(table: Table, page: float, label_room: float) -> list[Block]:
    heads, rows, labels = [*table.heads], table.body, table.texts
    measured = len(heads) - labels
    if labels > (MOST_LABELS if measured else MOST_COLUMNS):
        heads = [", ".join(heads[:labels]), *heads[labels:]]
        rows = [[", ".join(filter(None, row[:labels])), *row[labels:]] for row in rows]
        labels = 1
    lines = [*map(two_lines, heads)]
    needed = [max(map(width, {*lines[k], *(row[k] for row in rows)})) for k in range(len(heads))]
    least = [max(map(width, each)) for each in lines[:labels]]
    rooms = _share_width(needed[:labels], least, label_room if measured else page - GAP * labels)
    wrapped = [room if room < own else 0.0 for room, own in zip(rooms, needed, strict=False)]
    parts = _packed(
        [GAP + own for own in needed[labels:]],
        table.groups or [*map(str, range(measured))],
        page - sum(rooms) - GAP * labels,
        MOST_COLUMNS - labels,
    )
    return [
        Block(
            [lines[k] for k in shown],
            [[row[k] for k in shown] for row in rows if any(row[k] for k in shown[labels:] or shown)],
            "l" * labels + "r" * (len(shown) - labels),
            wrapped + [0.0] * (len(shown) - labels),
        )
        for shown in ([*range(labels), *(labels + k for k in part)] for part in parts)
    ]


def _share_width(needed: Sequence[float], least: Sequence[float], room: float) -> list[float]:
    """Divide the available width among columns. Narrow ones get what they need, and wide ones share the rest."""
    given, order = [*needed], sorted(range(len(needed)), key=needed.__getitem__)
    for done, place in enumerate(order):
        share = math.sqrt(needed[place]) / (sum(math.sqrt(needed[k]) for k in order[done:]) or 1)
        given[place] = min(needed[place], max(room * share, min(least[place], room / (len(order) - done))))
        room -= given[place]
    return given


def _packed(widths: Sequence[float], groups: Sequence[str], room: float, most: int) -> list[list[int]]:
    """Return the column indices of each block, keeping groups of columns together where they fit."""

    def fits(columns: Sequence[int]) -> bool:
        return len(columns) <= most and sum(widths[k] for k in columns) <= room

    def pieces(columns: list[int]) -> list[list[int]]:
        half = -(-len(columns) // 2)
        if fits(columns) or len(columns) == 1:
            return [columns]
        return pieces(columns[:half]) + pieces(columns[half:])

    parts: list[list[int]] = [[]]
    for _, group in groupby(range(len(widths)), groups.__getitem__):
        for piece in pieces([*group]):
            if parts[-1] and not fits(parts[-1] + piece):
                parts.append([])
            parts[-1] += piece
    return parts


def table_files(table: Table, study: str) -> dict[str, bytes]:
    """Export a table as LaTeX, Markdown, CSV, Excel and Stata, and return the contents by file-name suffix."""
    bare = _with_packages(BLOCK_SEPARATOR.join(map(_tabular, blocks(table))), "booktabs")
    texts = {".tex": latex(table, study), f"{BARE}.tex": bare, ".md": table.markdown()}
    return exported(table.frame) | {ending: text.encode() for ending, text in texts.items()}


def latex(table: Table, study: str) -> str:
    """Return a table as LaTeX with a caption and label, using ``longtable`` if it has many rows."""
    every = blocks(table)
    first = f"\\caption{{{latex_text(f'{table.title}. {table.note}')}}}{_label(table.name, study)}"
    later = f"\\caption[]{{{latex_text(table.title)}, continued.}}"
    small, same = f"\\small\\setlength{{\\tabcolsep}}{{{GAP / 2:g}pt}}\n", "\\addtocounter{table}{-1}\n"
    if len(table.rows) > LONG:
        parts = [_longtable(block, later if k else first) for k, block in enumerate(every)]
        return _with_packages(f"{{{small}{same.join(parts)}}}\n", "booktabs, longtable")
    floats = [
        f"\\begin{{table}}[htbp]\n{same + later if k else first}\n\\smallskip\\centering{small}"
        f"{BLOCK_SEPARATOR.join(map(_tabular, page))}\\end{{table}}\n"
        for k, page in enumerate(_pages(every))
    ]
    return _with_packages("".join(floats), "booktabs")


def _with_packages(source: str, packages: str) -> str:
    """Return LaTeX source after a comment that names the packages it needs."""
    fonts = " \\usepackage[T2A]{fontenc}" if CYRILLIC.search(source) else ""
    return f"% needs \\usepackage{{{packages}}}{fonts}\n{source}"


def _label(name: str, study: str) -> str:
    """Return LaTeX that labels a table ``tab:STUDY:NAME``, and also ``tab:NAME`` if that label is still free."""
    taken = f"CfTable:{name}\\endcsname"
    return (
        f"%\n\\ifdefined{SCOPE}\\label{{tab:{SCOPE}:{name}}}\\else\\label{{tab:{study}:{name}}}%\n"
        f"\\ifcsname {taken}\\else\\expandafter\\gdef\\csname {taken}{{}}\\label{{tab:{name}}}\\fi\\fi"
    )


def _pages(every: Sequence[Block]) -> Iterator[list[Block]]:
    page: list[Block] = []
    for block in (part for each in every for part in _split_rows(each)):
        if page and sum(each.lines for each in (*page, block)) > MOST_LINES:
            yield page
            page = []
        page.append(block)
    yield page


def _split_rows(block: Block) -> list[Block]:
    """Split a block by rows into parts that each fit on one page."""
    if block.lines <= MOST_LINES or len(block.rows) == 1:
        return [block]
    half = len(block.rows) // 2
    return [
        part
        for rows in (block.rows[:half], block.rows[half:])
        for part in _split_rows(replace(block, rows=rows))
    ]


def _tabular(block: Block) -> str:
    return f"\\begin{{tabular}}{{{block.align}}}\n{_head(block)}{_body(block)}\\end{{tabular}}\n"


def _longtable(block: Block, caption: str) -> str:
    heads = f"{caption}\\\\\n{_head(block)}\\endfirsthead\n{_head(block)}\\endhead\n"
    return f"\\begin{{longtable}}{{{block.align}}}\n{heads}{_body(block)}\\end{{longtable}}\n"


def _head(block: Block) -> str:
    lines = (_row(line, block.widths) for line in zip(*block.heads, strict=True) if any(line))
    return f"\\toprule\n{''.join(lines)}\\midrule\n"


def _body(block: Block) -> str:
    return "".join(_row(row, block.widths) for row in block.rows) + "\\bottomrule\n"


def _row(texts: Sequence[str], widths: Sequence[float]) -> str:
    line = " & ".join(_cell(text, room) for text, room in zip(texts, widths, strict=True))
    if line.startswith("*"):  # a star would be an option of the \\ before it
        line = "{}" + line
    return f"{line} \\\\\n"


def _cell(text: str, room: float) -> str:
    if not room or width(text) <= room:
        return latex_text(text)
    breakable = LONG_WORD.sub(
        lambda word: re.sub(r"(\\_|[/=]|\.(?=[a-z]))", r"\1\\allowbreak{}", word[0]), latex_text(text)
    )
    return f"\\parbox[t]{{{room:.0f}pt}}{{\\raggedright {breakable}\\strut}}"
