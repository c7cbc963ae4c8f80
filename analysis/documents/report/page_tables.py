"""Tables that fit on a page: wide ones in blocks of a few columns, headings in two lines, and their LaTeX."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import groupby

from analysis.figures.sweep import MONITORS_ALONE
from analysis.named_numbers import SCOPE
from analysis.tables import Cell, Table, exported, latex_text

BARE = "-tabular"
"""Ends the name of a table of LaTeX that has neither caption nor label."""
MOST_COLUMNS, MOST_LABELS = 5, 2
"""Columns of a block, and those among them that say what a row is about; more of the latter are joined."""
PAGE, GAP = 340.0, 8.0
"""Points: the text of LaTeX's article, and the room between two columns."""
LABELS = (160.0, 130.0, 110.0, 90.0)
"""Points to which labels may be wrapped; the widest that needs no further block is taken."""
ALONE, OWN = f", {MONITORS_ALONE}", ", framework"
"""End the headings of a measure in each arm."""
LONG = 40
"""Rows from which a table is a longtable."""
LETTERS = (
    (re.compile(r"[ .,:;()\[\]'|!fijlrt-]"), 3.2),
    (re.compile(r"[A-Z%&#@+mw]"), 7.4),
    (re.compile(r".", re.DOTALL), 4.8),
)
"""Points that a letter of Computer Modern takes in a small type, about; the first pattern that matches counts."""
MOST_LINES, FRAME_LINES = 38, 4
"""Lines of a float below its caption, and those that the heading and the rules of a block take."""
SHORT_HEAD = 10
LONG_WORD = re.compile(r"\S{16,}")
CYRILLIC = re.compile(r"[\u0400-\u04ff]")
BETWEEN = "\\par\\medskip\n"


@dataclass(frozen=True)
class Block:
    """Some columns of a table, its labels first.

    Parameters
    ----------
    heads
        The two lines of each heading.
    align
        A letter a column, l or r.
    widths
        Points to which each column is wrapped; 0 where it is not.
    """

    heads: Sequence[tuple[str, str]]
    rows: Sequence[Sequence[str]]
    align: str
    widths: Sequence[float]

    def height(self, row: Sequence[str]) -> int:
        """How many lines a row takes, about."""
        texts = zip(row, self.widths, strict=True)
        return max(
            math.ceil(1.2 * width(text) / room) if 0 < room < width(text) else 1 for text, room in texts
        )

    @property
    def lines(self) -> int:
        """How many lines it takes, about."""
        return FRAME_LINES + sum(map(self.height, self.rows))


@lru_cache(4096)
def width(text: str) -> float:
    """Points that a text takes, about."""
    return sum(next(size for kind, size in LETTERS if kind.match(letter)) for letter in text)


def two_lines(head: str) -> tuple[str, str]:
    """A heading broken after its comma, else where its halves are most alike; a short one is the second line."""
    head = head.replace("_", " ")
    breaks = [each.end() - 1 for each in re.finditer(", " if ", " in head else " ", head)]
    if len(head) <= SHORT_HEAD or not breaks:
        return "", head
    at = min(breaks, key=lambda at: max(at, len(head) - at - 1))
    return head[:at], head[at + 1 :]


def blocks(table: Table, page: float = PAGE) -> list[Block]:
    """A table in blocks of at most `MOST_COLUMNS` that are at most `page` points wide; each repeats the labels."""
    table = _alone_as_row(table)
    return min((_blocks(table, page, room) for room in LABELS), key=len)


def _alone_as_row(table: Table) -> Table:
    """Monitors alone as the first row instead of columns of their own, where all rows share them."""
    alone = {head.removesuffix(ALONE): k for k, head in enumerate(table.heads) if head.endswith(ALONE)}
    own = {head.removesuffix(OWN): k for k, head in enumerate(table.heads) if not head.endswith(ALONE)}
    shared = all(len({row[k].text for row in table.rows}) == 1 for k in alone.values())
    if not (alone and shared and table.texts and {*alone} <= {*own}):
        return table
    first = [table.rows[0][alone[head]] if head in alone else Cell("") for head in own]
    rows = ((Cell(MONITORS_ALONE), *first[1:]), *(tuple(row[k] for k in own.values()) for row in table.rows))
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
    rooms = _shared(needed[:labels], least, label_room if measured else page - GAP * labels)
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


def _shared(needed: Sequence[float], least: Sequence[float], room: float) -> list[float]:
    """Narrow columns get what they need, and the others share the rest, the longer ones more."""
    given, order = [*needed], sorted(range(len(needed)), key=needed.__getitem__)
    for done, place in enumerate(order):
        share = math.sqrt(needed[place]) / (sum(math.sqrt(needed[k]) for k in order[done:]) or 1)
        given[place] = min(needed[place], max(room * share, min(least[place], room / (len(order) - done))))
        room -= given[place]
    return given


def _packed(widths: Sequence[float], groups: Sequence[str], room: float, most: int) -> list[list[int]]:
    """Numbers of the columns of each block; a group is only split where no block holds it."""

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


# -- LaTeX -----------------------------------------------------------------------------------------


def table_files(table: Table, study: str) -> dict[str, bytes]:
    """A table in every form of a report, by the ending of its file's name."""
    bare = _with_packages(BETWEEN.join(map(_tabular, blocks(table))), "booktabs")
    texts = {".tex": latex(table, study), f"{BARE}.tex": bare, ".md": table.markdown()}
    return exported(table.frame) | {ending: text.encode() for ending, text in texts.items()}


def latex(table: Table, study: str) -> str:
    """A table with caption and label: floats of a page at most, or longtables where it has many rows."""
    every = blocks(table)
    first = f"\\caption{{{latex_text(f'{table.title}. {table.note}')}}}{_label(table.name, study)}"
    later = f"\\caption[]{{{latex_text(table.title)}, continued.}}"
    small, same = f"\\small\\setlength{{\\tabcolsep}}{{{GAP / 2:g}pt}}\n", "\\addtocounter{table}{-1}\n"
    if len(table.rows) > LONG:
        parts = [_longtable(block, later if k else first) for k, block in enumerate(every)]
        return _with_packages(f"{{{small}{same.join(parts)}}}\n", "booktabs, longtable")
    floats = [
        f"\\begin{{table}}[htbp]\n{same + later if k else first}\n\\smallskip\\centering{small}"
        f"{BETWEEN.join(map(_tabular, page))}\\end{{table}}\n"
        for k, page in enumerate(_pages(every))
    ]
    return _with_packages("".join(floats), "booktabs")


def _with_packages(source: str, packages: str) -> str:
    """Return LaTeX source after a comment that names the packages it needs."""
    fonts = " \\usepackage[T2A]{fontenc}" if CYRILLIC.search(source) else ""
    return f"% needs \\usepackage{{{packages}}}{fonts}\n{source}"


def _label(name: str, study: str) -> str:
    """``tab:STUDY:NAME``, or the author's prefix for the study; the first table of a name is also ``tab:NAME``."""
    taken = f"CfTable:{name}\\endcsname"
    return (
        f"%\n\\ifdefined{SCOPE}\\label{{tab:{SCOPE}:{name}}}\\else\\label{{tab:{study}:{name}}}%\n"
        f"\\ifcsname {taken}\\else\\expandafter\\gdef\\csname {taken}{{}}\\label{{tab:{name}}}\\fi\\fi"
    )


def _pages(every: Sequence[Block]) -> Iterator[list[Block]]:
    page: list[Block] = []
    for block in (part for each in every for part in _short(each)):
        if page and sum(each.lines for each in (*page, block)) > MOST_LINES:
            yield page
            page = []
        page.append(block)
    yield page


def _short(block: Block) -> list[Block]:
    """A block in parts that are no longer than a float."""
    if block.lines <= MOST_LINES or len(block.rows) == 1:
        return [block]
    half = len(block.rows) // 2
    return [
        part for rows in (block.rows[:half], block.rows[half:]) for part in _short(replace(block, rows=rows))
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
    return f"{'{}' * line.startswith('*')}{line} \\\\\n"  # a star would be an option of the \\ before it


def _cell(text: str, room: float) -> str:
    if not room or width(text) <= room:
        return latex_text(text)
    breakable = LONG_WORD.sub(
        lambda word: re.sub(r"(\\_|[/=]|\.(?=[a-z]))", r"\1\\allowbreak{}", word[0]), latex_text(text)
    )
    return f"\\parbox[t]{{{room:.0f}pt}}{{\\raggedright {breakable}\\strut}}"
