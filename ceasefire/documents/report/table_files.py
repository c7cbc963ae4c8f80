"""Write the tables of a section: the printed ones for LaTeX and Markdown, and their numbers as data."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import batched

from analysis.answers.exhibit import Exhibit
from analysis.formats.table_files import exported, signed_csv
from analysis.formats.tables import Table, latex_text, text_table
from analysis.wording.named_numbers import SCOPE
from ceasefire.documents.report.sections import Section

BARE = "-tabular"
"""The file-name suffix of a LaTeX table without a caption or label."""
FLOAT_ROWS = 16
"""The rows of one float, which fit a page even if their labels take two lines."""
LONGEST_NUMBER = 36
"""The letters of the longest difference with its interval and its verdict."""
CYRILLIC = re.compile(r"[\u0400-\u04ff]")
SIZES = {"small": 68, "footnotesize": 76, "scriptsize": 86}
"""The letters in a row that fit the text of the class ``article``, by size of type."""


def table_files(section: Section, study: str) -> dict[str, bytes]:
    """Return a section's tables in every format, by the ending of their file names."""
    files = exported(section.frame) | {".csv": signed_csv(section.frame)}
    tables = [_aligned(heads, rows) for heads, *rows in section.exhibit.tables]
    if tables:
        texts = {
            ".tex": latex_floats(section.exhibit, section.name, study),
            f"{BARE}.tex": _with_packages("\\par\\medskip\n".join(map(Table.narrow_tabular, tables))),
            ".md": "\n".join(map(Table.markdown, tables)),
        }
        files |= {ending: text.encode() for ending, text in texts.items()}
    return files


def latex_floats(exhibit: Exhibit, name: str, study: str) -> str:
    """Return the tables as floats with one number. The first has the label, and a caption with the conditions."""
    title = exhibit.question if exhibit.question.endswith((".", "?", "!")) else f"{exhibit.question}."
    caption = latex_text(" ".join([title, *exhibit.conditions, exhibit.source]))
    opening = f"\\caption{{{caption}}}{_label(name, study)}"
    floats = []
    for heads, *rows in exhibit.tables:
        for part in batched(rows, FLOAT_ROWS):
            body = f"{opening}\n\\smallskip\\centering\n{_fitted(heads, part)}"
            floats.append(f"\\begin{{table}}[htbp]\n{body}\\end{{table}}\n")
            # A second caption would list the table again, and repeat its link target.
            opening = f"\\tablename~\\thetable: {latex_text(title)} Continued.\\par"
    return _with_packages("".join(floats))


def _aligned(heads: Sequence[str], rows: Sequence[Sequence[str]]) -> Table:
    """Return a table with its numbers to the right. Labels and long texts go to the left, where they wrap."""
    _, *columns = zip(*rows, strict=True)
    sides = ("l" if max(map(len, cells)) > LONGEST_NUMBER else "r" for cells in columns)
    return text_table(heads, "".join(["l", *sides]), rows)


def _fitted(heads: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """Return a ``tabular`` in a size that fits the text of the class ``article``."""
    table = _aligned(heads, rows)
    size = next((size for size, letters in SIZES.items() if table.letters <= letters), "tiny")
    return f"\\{size}\\setlength{{\\tabcolsep}}{{3pt}}\n{table.narrow_tabular()}"


def _with_packages(source: str) -> str:
    """Return LaTeX source after a comment that names the packages it needs."""
    fonts = " \\usepackage[T2A]{fontenc}" if CYRILLIC.search(source) else ""
    return f"% needs \\usepackage{{booktabs}}{fonts}\n{source}"


def _label(name: str, study: str) -> str:
    """Return LaTeX that labels a table ``tab:STUDY:NAME``, and also ``tab:NAME`` if that label is still free."""
    taken = f"CfTable:{name}\\endcsname"
    return (
        f"%\n\\ifdefined{SCOPE}\\label{{tab:{SCOPE}:{name}}}\\else\\label{{tab:{study}:{name}}}%\n"
        f"\\ifcsname {taken}\\else\\expandafter\\gdef\\csname {taken}{{}}\\label{{tab:{name}}}\\fi\\fi"
    )
