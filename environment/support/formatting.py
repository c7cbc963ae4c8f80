"""Format numbers, intervals and lists for text, tables, figures and the web app.

No other module defines how a number is rounded or an interval is written; they choose among these functions.
"""

from __future__ import annotations

import math
import textwrap
from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from itertools import zip_longest

from environment.support.platforms import printable, terminal_width, text_width

MISSING = "-"
"""The text of a number that is not known."""
SIGNIFICANT = 10
"""The number of significant digits that results files store."""
BRACKETS, PARENTHESES, BARE = "[{}, {}]", "({} to {})", "{} to {}"
"""The forms of an interval."""

type Style = Callable[[float, int], str]
"""A function that formats a number with the given decimals."""


def listed(items: Sequence[str], word: str = "and") -> str:
    """Join items into an English list.

    >>> listed(["a warning", "sanctions", "strikes"])
    'a warning, sanctions and strikes'
    """
    return f"{', '.join(items[:-1])} {word} {items[-1]}" if len(items) > 1 else "".join(items)


def fixed(value: float, digits: int, signed: bool = False) -> str:
    """Format a number with fixed decimals. Zero has no sign, and a non-finite value becomes a dash.

    >>> fixed(-0.0004, 3), fixed(math.nan, 2), fixed(1.26, 1, signed=True)
    ('0.000', '-', '+1.3')
    """
    if not math.isfinite(value):
        return MISSING
    rounded = round(value, digits) + 0.0
    sign = "+" if signed and rounded > 0 else ""
    return f"{sign}{rounded:.{digits}f}"


def typeset(value: float, digits: int, signed: bool = False) -> str:
    """Format a number like `fixed`, but for print: with thousands separators, a true minus sign and "n/a".

    >>> typeset(-12345.6, 0), typeset(math.nan, 2)
    ('−12,346', 'n/a')
    """
    if not math.isfinite(value):
        return "n/a"
    rounded = round(value, digits) + 0.0
    sign = "+" if signed and rounded > 0 else ""
    return f"{sign}{rounded:,.{digits}f}".replace("-", "\N{MINUS SIGN}")


def short(value: float) -> str:
    """Format a number with three significant digits, or as a whole number from 100 upwards.

    >>> short(0.70312), short(1450.2)
    ('0.703', '1,450')
    """
    return f"{value:,.0f}" if abs(value) >= 100 else significant(value, 3)


def significant(value: float, digits: int, signed: bool = False) -> str:
    """Format a number with the given significant digits, without trailing zeros.

    >>> significant(0.70312, 3), significant(12.0, 3, signed=True)
    ('0.703', '+12')
    """
    return f"{value:+.{digits}g}" if signed else f"{value:.{digits}g}"


def positional(value: float, digits: int) -> str:
    """Format a number with the given significant digits and no exponent. Its whole part is never rounded.

    >>> positional(1234.56, 2), positional(0.0000123, 2)
    ('1,235', '0.000012')
    """
    if not 0 < abs(value) < 1:
        return f"{value:,.{max(digits, len(f'{abs(value):.0f}'))}g}"
    return f"{Decimal(significant(value, digits)):f}"


def unrounded(value: float, is_share: bool = False) -> str:
    """Format a chosen value with all its digits, apart from floating-point noise; a share is in per cent."""
    return f"{round(100 * value, 12):.10g}%" if is_share else f"{round(value, 12):,.10g}"


def exact(value: float) -> str:
    """Format a number with all the significant digits that results files store, and no trailing zeros.

    >>> exact(0.1 + 0.2), exact(24.0)
    ('0.3', '24')
    """
    return significant(value, SIGNIFICANT)


def format_points(share: float, digits: int = 0, signed: bool = False) -> str:
    """Format a share or a difference of shares in percentage points, without the unit.

    >>> format_points(0.118, signed=True)
    '+12'
    """
    return fixed(100 * share, digits, signed)


def format_percent(share: float, digits: int = 0, symbol: str = "%") -> str:
    """Format a share in per cent. A share between 0 and 1 is never rounded to either end.

    >>> format_percent(0.874), format_percent(0.998), format_percent(0.0002, 1)
    ('87%', '>99%', '<0.1%')
    """
    step = 10.0**-digits
    if _rounds_to_an_end(share, digits):
        return (f"<{fixed(step, digits)}" if share < 0.5 else f">{fixed(100 - step, digits)}") + symbol
    return format_points(share, digits) + symbol


def _rounds_to_an_end(share: float, digits: int) -> bool:
    return 0 < share < 1 and round(100 * share, digits) in (0, 100)


def percent_digits(share: float, other: float | None = None, least: int = 0, most: int = 2) -> int:
    """Return the fewest decimals with which a share in per cent is not rounded to 0, to 100 or to the share `other`.

    >>> percent_digits(0.87), percent_digits(0.998), percent_digits(0.871, other=0.874)
    (0, 1, 1)
    """
    for digits in range(least, most):
        alike = (
            other is not None
            and other != share
            and format_points(share, digits) == format_points(other, digits)
        )
        if not alike and not _rounds_to_an_end(share, digits):
            return digits
    return max(least, most)


def format_tail_percent(share: float) -> str:
    """Format a share in per cent. Within a point of 0 or 100, it shows the first digit of the distance.

    >>> format_tail_percent(0.874), format_tail_percent(0.0007), format_tail_percent(0.993)
    ('87%', '0.07%', '99.3%')
    """
    gap = min(share, 1.0 - share)
    return f"{share:.{0 if gap == 0.0 or gap >= 0.01 else -math.floor(math.log10(100.0 * gap))}%}"


def told_apart(
    first: float, second: float, digits: int = 0, style: Style = format_percent
) -> tuple[str, str]:
    """Format two numbers that a sentence compares, with up to two more decimals if they would read the same.

    If they still read the same, they get no extra decimals, and the sentence must not claim a difference.

    >>> told_apart(0.75, 0.87), told_apart(0.996, 0.998), told_apart(0.5, 0.5)
    (('75%', '87%'), ('99.6%', '99.8%'), ('50%', '50%'))
    """
    pairs = [(style(first, places), style(second, places)) for places in range(digits, digits + 3)]
    return next((pair for pair in pairs if pair[0] != pair[1]), pairs[0])


def between(low: float, high: float, digits: int, form: str = BRACKETS, style: Style = fixed) -> str:
    """Format an interval, or return an empty string if either end is NaN.

    Parameters
    ----------
    form
        `BRACKETS`, `PARENTHESES` or `BARE`.
    style
        The function that formats each end, such as `typeset` or `format_points`.

    Examples
    --------
    >>> between(0.535, 0.686, 1), between(0.64, 0.98, 0, PARENTHESES, format_points)
    ('[0.5, 0.7]', '(64 to 98)')
    """
    return "" if math.isnan(low) or math.isnan(high) else form.format(style(low, digits), style(high, digits))


def estimated(
    value: float,
    low: float,
    high: float,
    digits: int,
    form: str = BRACKETS,
    style: Style = fixed,
    unit: str = "",
) -> str:
    """Format an estimate, its unit and its interval; see `between`.

    >>> estimated(0.618, 0.535, 0.686, 2), estimated(0.75, 0.7, 0.79, 0, style=format_points, unit="%")
    ('0.62 [0.54, 0.69]', '75% [70, 79]')
    """
    return f"{style(value, digits)}{unit} {between(low, high, digits, form, style)}".rstrip()


def exact_digits(values: Iterable[float], most: int = 6) -> int:
    """Return the fewest decimals that show all values without rounding, as the labels of an axis must.

    >>> exact_digits([80, 82.5, 85]), exact_digits([0.1 + 0.2])
    (1, 1)
    """
    known = [value for value in values if math.isfinite(value)]
    fitting = (d for d in range(most) if all(abs(round(value, d) - value) < 1e-9 for value in known))
    return next(fitting, most)


def counted(count: float, noun: str, plural: str = "", spec: str = ",") -> str:
    """Format a count, with the format specification `spec`, and its noun in the singular or the plural.

    >>> counted(1, "day"), counted(1200, "run"), counted(2, "party", "parties")
    ('1 day', '1,200 runs', '2 parties')
    """
    return f"{count:{spec}} {noun if count == 1 else plural or noun + 's'}"


def format_duration(seconds: float) -> str:
    """Format a waiting time, rounded up.

    >>> format_duration(23), format_duration(170), format_duration(7000)
    ('30 seconds', '3 minutes', '2 hours')
    """
    for unit, size in (("hour", 3600), ("minute", 60)):
        if seconds > 1.5 * size:
            return counted(math.ceil(seconds / size), unit, spec="d")
    return f"{max(10, 10 * math.ceil(seconds / 10))} seconds"


GAP = 2
"""Spaces between the columns of a printed table."""


def aligned(
    heads: Sequence[str],
    rows: Sequence[Sequence[str]],
    align: str = "",
    layout: str = "plain",
    widths: Sequence[int | None] | None = None,
    limit: int | None = None,
) -> str:
    """Lay out formatted cells in columns, and return the table as text.

    Parameters
    ----------
    align
        One letter per column; ``r`` aligns it to the right. By default, all columns are aligned to the left.
    layout
        A ``tabulate`` format, such as "plain", "simple", "github" or "pipe".
    widths
        The width in characters at which each column wraps.
    limit
        The width that a printed table must fit. By default it is that of any terminal.
    """
    from tabulate import tabulate

    if layout in ("plain", "simple"):  # the layouts that are printed
        cells = [[printable(str(cell)) for cell in row] for row in (heads, *rows)]
        heads, *rows = _fitted(cells, limit or terminal_width())
    sides = ["right" if letter == "r" else "left" for letter in align] if align and rows else None
    return tabulate(rows, heads, layout, disable_numparse=True, colalign=sides, maxcolwidths=widths)


def _fitted(table: list[list[str]], limit: int | None) -> list[list[str]]:
    """Wrap the widest columns of a table, whose first row is its head, at spaces until it fits a limit."""
    columns = [*zip_longest(*table, fillvalue="")]
    if limit is None:
        return table

    heading_padding = GAP if table[0] else 0  # tabulate pads a heading

    def longest(column: Sequence[str], split: Callable[[str], list[str]]) -> int:
        head, *cells = (max(map(len, split(cell)), default=0) for cell in column)
        return max([head + heading_padding, *cells])

    widths, least = ([longest(column, split) for column in columns] for split in (str.splitlines, str.split))
    room = limit - GAP * (len(columns) - 1)
    if sum(widths) <= room or sum(least) > room:
        return table
    while sum(widths) > room:
        widths[max(range(len(widths)), key=lambda k: widths[k] - least[k])] -= 1

    def wrapped(row: Sequence[str], padding: int = 0) -> list[str]:
        return [_narrowed(cell, width - padding) for cell, width in zip(row, widths, strict=False)]

    return [wrapped(table[0], heading_padding), *map(wrapped, table[1:])]


def _narrowed(cell: str, width: int) -> str:
    """Return a cell with its own line breaks if its lines fit a width, and otherwise wrapped afresh."""
    fits = all(len(line) <= width for line in cell.splitlines())
    return cell if fits else filled(cell, width)


def filled(text: str, width: int | None = None, first: str = "", rest: str = "") -> str:
    """Wrap a paragraph at spaces and return it, by default at the width of printed text.

    `first` and `rest` begin its first line and its other lines.
    """
    return textwrap.fill(
        printable(text),
        width or text_width(),
        initial_indent=first,
        subsequent_indent=rest,
        break_long_words=False,
        break_on_hyphens=False,
    )


def for_terminal(text: str) -> str:
    """Wrap the lines of a text that are wider than the terminal, except those with a command that can be pasted."""
    width, lines = terminal_width(), text.split("\n")
    for place, line in enumerate(lines):
        if width and len(line) > width and "ceasefire " not in line:
            lines[place] = filled(line, width, rest=line[: len(line) - len(line.lstrip())])
    return "\n".join(lines)


ARTICLE = {"United Kingdom", "United States", "Netherlands"}


def who(name: str | None) -> str:
    """Return a state's name with the definite article if it needs one, as in "the Netherlands"."""
    return f"the {name}" if name in ARTICLE else str(name)
