"""Provide the style, axis labels, captions and file output that all figures share.

Figures begin from matplotlib's own defaults and need no backend, so a user's `matplotlibrc` (text set by LaTeX, other
fonts and sizes) and `MPLBACKEND` neither change nor break them.

Colours come from `analysis.charts.colours`. Markers and line styles carry each difference as well, for colour-blind
readers.
"""

from __future__ import annotations

import html
import io
import re
import textwrap
from collections.abc import Iterable, Sequence
from contextlib import AbstractContextManager
from itertools import cycle
from typing import Any

import matplotlib.style
from matplotlib.axes import Axes
from matplotlib.axis import Axis
from matplotlib.figure import Figure, SubFigure
from matplotlib.ticker import PercentFormatter
from matplotlib.transforms import ScaledTranslation

from analysis.charts.colours import BLACK, GREEN, GREY, PURPLE, SKY, Colour
from analysis.wording.figure_notes import exhibit_notes
from environment.support.formatting import exact_digits
from experiments.running.progress import MANY, if_long

BASELINE_LINES = {"monitoring only": (Colour.MONITORING, "--"), "ukraine alone": (Colour.UKRAINE, "-.")}
"""Colour and line style of each baseline, by its name in lower case."""
FRAMEWORK_LINES: tuple[tuple[str, Any], ...] = (
    (Colour.PLAN, "-"), (GREEN, ":"), (PURPLE, (0, (5, 1))), (BLACK, (0, (3, 1, 1, 1))), (SKY, (0, (1, 1))),
    (GREEN, "-"), (PURPLE, "-."), (BLACK, "-"),
)  # fmt: skip
"""Colour and line style of the first framework or setting in a figure, and of further ones."""
VIOLATOR_LINES = {
    "hardly": (GREEN, "-.", "D"), "marginally": (BLACK, "-", "o"), "strongly": (Colour.HARM, "--", "s"),
}  # fmt: skip
"""Colour, line style and marker for each level of Russia's incentive to attack."""
NOT_A_FORECAST = "These are model results, not a forecast."
LETTERS_PER_INCH = 16
POINT = "point-"
"""Prefix of the id of an SVG group that represents one data point."""
STYLE: Any = {
    "font.size": 9,
    "axes.spines.top": False,
    "axes.spines.right": False,
    "axes.titlesize": 9,
    "axes.titlelocation": "left",
    "legend.edgecolor": "white",
    "legend.framealpha": 0.85,
    "legend.fontsize": 8,
    "svg.hashsalt": "ceasefire",
    "pdf.fonttype": 42,  # searchable, selectable text; journals refuse type 3
    "savefig.dpi": 160,
}
FORMS: Any = {
    "svg": {"Date": None, "Creator": "ceasefire"},
    "png": {"Software": None},
    "pdf": {"CreationDate": None, "Creator": "ceasefire", "Producer": None},
}
"""The metadata of each figure format. Dates are omitted so that files are reproducible."""
FEW_PANELS = 12
"""Number of panels above which rendering a figure shows a progress bar."""
WORDS = {"png": "Description", "pdf": "Subject"}
"""The metadata field in which each format stores a figure's alternative text."""


class ExactPercent(PercentFormatter):
    """Tick labels in per cent, with as many decimals as it takes to round none of them."""

    def __init__(self, symbol: str = "%") -> None:
        super().__init__(1.0, decimals=0, symbol=symbol)

    def format_ticks(self, values: list[float]) -> list[str]:
        """Return the labels of all ticks, with the same number of decimals."""
        self.decimals = exact_digits(100 * value for value in values)
        return super().format_ticks(values)


def in_percent(*axes: Axis, symbol: str = "%") -> None:
    """Label axes of shares in per cent, without rounding any label."""
    for axis in axes:
        axis.set_major_formatter(ExactPercent(symbol))


def arm_lines(labels: Iterable[str]) -> list[tuple[str, Any]]:
    """Return a colour and a line style for each labelled arm. Baselines have their own, also if numbered."""
    frameworks = cycle(FRAMEWORK_LINES)
    names = (re.split(r"[,(\d]", label)[0].strip().lower() for label in labels)
    return [BASELINE_LINES.get(name) or next(frameworks) for name in names]


def house_style() -> AbstractContextManager[None]:
    """Return a context manager that applies the project's Matplotlib style in place of the user's settings."""
    return matplotlib.style.context(STYLE, after_reset=True)


def headline(figure: Figure, finding: str) -> str:
    """Set a finding as the figure's wrapped title, and return the finding unchanged."""
    lines = textwrap.wrap(plain(finding), int(figure.get_figwidth() * 11.5))
    figure.suptitle("\n".join(lines), x=0.01, ha="left", fontsize=10, fontweight="bold")
    return finding


def caption_below(figure: Figure, text: str, letters: int = 0, size: float = 7) -> None:
    """Add a caption below a figure, wrapped at `letters` characters or to the figure's width.

    Escape user-supplied text with `plain` first.
    """
    lines = textwrap.fill(text, letters or int(17 * figure.get_figwidth()))
    figure.supxlabel(lines, fontsize=size, ha="left", x=0.01, color=GREY)


def mark_as_model(axes: Axes) -> Axes:
    """Write the exhibit's notes and `NOT_A_FORECAST` below the x label of a plot without a heading; return the axes."""
    inches = axes.bbox.width / axes.figure.dpi
    text = textwrap.fill(plain(" ".join([*exhibit_notes(), NOT_A_FORECAST])), int(LETTERS_PER_INCH * inches))
    below = ("axes fraction", axes.xaxis.label)
    axes.annotate(text, (0, 0), (0, -4), below, "offset points", va="top", fontsize=8, color=GREY)
    return axes


def panels(figure: Figure | SubFigure, count: int, across: int, **layout: Any) -> list[Axes]:
    """Create and return `count` axes in rows of `across`, hiding the unused rest of the last row."""
    grid = figure.subplots(-(-count // across), across, squeeze=False, **layout)
    for axes in grid.flat[count:]:
        axes.set_visible(False)
    return [*grid.flat[:count]]


def label_ends(
    axes: Axes, ends: Sequence[tuple[float, float, str, str]], gap: float = 0.075, leaders: bool = False
) -> None:
    """Label each line at its right end, moving labels apart where they would overlap.

    Parameters
    ----------
    ends
        For each line, the x and y of its last point, its label and its colour.
    gap
        The minimum distance between labels, as a share of the height of the axes.
    leaders
        Whether a thin line joins each label to the end of its line.
    """
    low, high = axes.get_ylim()
    least = gap * (high - low)
    order = sorted(ends, key=lambda end: end[1])
    places: list[float] = []
    for _, y, _, _ in order:
        places.append(max(y, places[-1] + least) if places else max(y, low + least / 2))
    over = (places[-1] if places else low) - high
    for number in range(len(places) - 1, -1, -1):  # push labels down if they overflow the top
        if over <= 0:
            break
        places[number] -= over
        over = 0 if number == 0 else places[number - 1] + least - places[number]
    for (x, end, name, colour), y in zip(order, places, strict=True):
        if leaders:
            beside = axes.transData + ScaledTranslation(14 / 72, 0, axes.figure.dpi_scale_trans)
            line = {"arrowstyle": "-", "color": colour, "lw": 0.6}
            axes.annotate("", (x, end), (x, y), textcoords=beside, arrowprops=line, annotation_clip=False)
        axes.annotate(
            plain(name),
            (x, y),
            (15 if leaders else 5, 0),
            textcoords="offset points",
            va="center",
            color=colour,
            fontsize=8,
            annotation_clip=False,
        )


def plain(text: str) -> str:
    """Escape dollar signs, so that Matplotlib does not read user-supplied text as mathematics."""
    return text.replace("$", r"\$")


def rendered(
    figure: Figure, stem: str, title: str, seen: str, kinds: Sequence[str] = tuple(FORMS)
) -> dict[str, bytes]:
    """Render a figure reproducibly, and return the contents of ``stem.svg``, ``stem.png`` and ``stem.pdf`` by name.

    Parameters
    ----------
    title, seen
        The title and the alternative text, which are embedded in each file.
    kinds
        The formats to render.
    """
    title, seen = printable(title), printable(seen)
    files: dict[str, bytes] = {}
    for kind in if_long(kinds, f"drawing {stem}", "file", many=1 if len(figure.axes) > FEW_PANELS else MANY):
        if not files:
            _lay_out(figure)
        texts = {"Title": title} | ({WORDS[kind]: seen} if kind in WORDS else {})
        sink = io.BytesIO()
        figure.savefig(sink, format=kind, metadata=FORMS[kind] | texts)
        files[f"{stem}.{kind}"] = sink.getvalue()
    if "svg" in kinds:  # matplotlib writes a title, and no description
        described = f"</title>\n <desc>{html.escape(seen, quote=False)}</desc>".encode()
        files[f"{stem}.svg"] = files[f"{stem}.svg"].replace(b"</title>", described, 1)
    return files


def _lay_out(figure: Figure) -> None:
    """Compute the figure's layout once, and freeze it for all formats."""
    figure.draw_without_rendering()
    figure.set_layout_engine(None)  # "none" would leave a placeholder, for which `savefig` draws twice
    for axes in figure.axes:  # the layout's last digits differ from run to run
        left, bottom, across, up = axes.get_position().bounds
        axes.set_position((round(left, 4), round(bottom, 4), round(across, 4), round(up, 4)))


def captioned(
    figure: Figure, stem: str, finding: str, seen: str, caption: str, letters: int = 0, size: float = 7
) -> dict[str, bytes]:
    """Add a title and a caption to a figure, render it, and return its files by name; see `rendered`."""
    caption_below(figure, caption, letters, size)
    return rendered(figure, stem, headline(figure, finding), seen)


def words_in(svg: bytes) -> tuple[str, str]:
    """Return the title and alternative text of an SVG from `rendered`; empty strings if it has none."""
    head = svg.partition(b"<metadata>")[0].decode()
    parts = [re.search(f"<{name}>(.*?)</{name}>", head, re.DOTALL) for name in ("title", "desc")]
    title, seen = (html.unescape(each[1]) if each else "" for each in parts)
    return title, seen


def printable(text: str) -> str:
    """Collapse a text to one line and remove the characters that XML forbids."""
    return "".join(letter for letter in " ".join(text.split()) if letter.isprintable())
