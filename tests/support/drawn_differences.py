"""Compare the differences that a chart draws with the printed cells of an exhibit's table."""

from __future__ import annotations

import re

import pytest
from matplotlib.ticker import PercentFormatter

NUMBER = re.compile(r"[-+]?\d[\d,]*(?:\.\d+)?")


def flat(text):
    return " ".join(text.replace("\N{MINUS SIGN}", "-").split()).lower()


def assert_draws_table(axes, exhibit, rows=None):
    """Check the heading, and each row's point, bar, verdict and written number. `rows` are those that are drawn."""
    [column] = [index for index, head in enumerate(exhibit.heads) if head.startswith("difference")]
    assert flat(exhibit.heads[column]) in flat(axes.get_xlabel())
    cells = [row[column] for row in (exhibit.rows if rows is None else rows)]
    assert len(axes.get_yticks()) == len(cells)
    scale = 100 if isinstance(axes.xaxis.get_major_formatter(), PercentFormatter) else 1
    points = {line.get_ydata()[0]: line for line in axes.lines if line.get_marker() == "o"}
    bars = {bar[0, 1]: bar[:, 0] for lines in axes.collections for bar in lines.get_segments() if len(bar)}
    assert points
    for y, cell in enumerate(cells):
        written = [flat(text.get_text()) or "-" for text in axes.texts if text.xy[1] == y]
        assert cell.split(", ")[0] in written
        if cell in ("reference", "-"):
            assert y not in points
            continue
        assert (points[y].get_markerfacecolor() == "white") == cell.endswith("unclear")
        drawn = [points[y].get_xdata()[0], *bars.get(y, [])]
        printed = NUMBER.findall(cell) or ["0"]
        for value, number in zip(drawn[: len(printed)], printed, strict=True):
            rounding = 0.5001 * 10 ** -len(number.partition(".")[2])
            assert scale * value == pytest.approx(float(number.replace(",", "")), abs=rounding)
