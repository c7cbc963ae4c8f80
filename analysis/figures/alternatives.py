"""Plot the effect of every case under every alternative assumption as a heat map."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd
from matplotlib.figure import Figure
from matplotlib.patches import Rectangle

from analysis.effects.robustness import OPEN, REVERSED
from analysis.figures.colours import Colour
from analysis.figures.frame import headline, house_style, note_below, note_lines, plain, rendered
from analysis.figures.maps import COLOURS, DARK, LIGHT
from analysis.wording.phrases import CANNOT_TELL

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from numpy.typing import NDArray


STEM = "alternatives"
MARKS = {REVERSED: (Colour.HARM, "-"), OPEN: (DARK, "--")}
BRIGHT = 0.55  # brightness of a cell from which its number is dark
CERTAIN = 0.05
LEGEND = (
    f"Numbers are effects in per cent. Dashed frame: {CANNOT_TELL} it from the first column, though the first "
    "row has one; solid frame: the difference has the other sign. Bold: differs from the first row "
    "(Holm, 5%)."
)


def draw_alternatives(table: pd.DataFrame, caption: str) -> dict[str, bytes]:
    """Plot effects by assumption and case, framing the cells in which a finding is reversed or inconclusive.

    Parameters
    ----------
    table
        As `analysis.effects.robustness.compare_alternatives` gives it.
    caption
        Runs, interval, seed; the legend is added.

    Returns
    -------
    dict
        Bytes by name of file.
    """
    first, second = (str(name) for name in table.columns[:2])
    rows, columns = (list(dict.fromkeys(map(str, table[name]))) for name in (first, second))
    values = table["effect"].to_numpy(float).reshape(len(rows), len(columns))
    width = 3.4 + 0.62 * len(columns)
    lines = note_lines(f"{caption} {LEGEND}", width)
    height = 1.6 + 0.27 * len(rows) + 0.14 * len(lines)
    with house_style():
        figure = Figure(figsize=(width, height))
        axes = figure.subplots()
        _axes(axes, rows, columns)
        _cells(axes, values, table)
        note_below(figure, lines)
        marked = table["finding"].value_counts()
        seen = (
            f"{len(table)} effects, from {np.nanmin(values):.2f} to {np.nanmax(values):.2f}. Against the first column "
            f"{marked.get(REVERSED, 0)} have the other sign and {marked.get(OPEN, 0)} are undecided."
        )
        title = f"{marked.get(REVERSED, 0)} of {len(table)} comparisons change sign under another assumption"
        return rendered(figure, STEM, headline(figure, title), seen)


def _axes(axes: Axes, rows: Sequence[str], columns: Sequence[str]) -> None:
    """Label the columns with the cases and the rows with the assumptions."""
    at = np.arange(len(columns)) + 0.5
    axes.set_xticks(at, [plain(each) for each in columns], rotation=35, ha="left")
    axes.xaxis.tick_top()
    axes.set_yticks(np.arange(len(rows)) + 0.5, [plain(each) for each in rows[::-1]])
    axes.tick_params(length=0)
    for side in ("left", "bottom"):
        axes.spines[side].set_visible(False)


def _cells(axes: Axes, values: NDArray[np.float64], table: pd.DataFrame) -> None:
    """Colour and number each cell, and frame those in which a finding is reversed or inconclusive."""
    down = len(values)
    shades = axes.pcolormesh(values[::-1], cmap=COLOURS, vmin=min(0.0, float(np.nanmin(values))), vmax=1.0)
    sure = table["p_holm"].to_numpy(float).reshape(values.shape) < CERTAIN
    words = table["finding"].to_numpy(str).reshape(values.shape)
    for row, column in np.ndindex(values.shape):
        x, y = column, down - 1 - row
        red, green, blue, _ = shades.cmap(shades.norm(values[row, column]))
        ink = DARK if 0.299 * red + 0.587 * green + 0.114 * blue > BRIGHT else LIGHT
        weight = "bold" if sure[row, column] else "normal"
        text = f"{100 * values[row, column] + 0.0:.0f}"
        axes.text(x + 0.5, y + 0.5, text, ha="center", va="center", fontsize=7, color=ink, weight=weight)
        word = str(words[row, column])
        if word in MARKS:
            colour, line = MARKS[word]
            frame = (x + 0.06, y + 0.08), 0.88, 0.84
            axes.add_patch(Rectangle(*frame, fill=False, ec=colour, lw=1.4, ls=line))
