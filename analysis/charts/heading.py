"""Give every answer's chart the same order: a title, the data, and then the notes."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache, partial
from typing import TYPE_CHECKING, Any, NamedTuple

from matplotlib.figure import Figure
from matplotlib.font_manager import FontProperties
from matplotlib.textpath import text_to_path
from matplotlib.transforms import Bbox, ScaledTranslation, blended_transform_factory

from analysis.charts.axes import fills_figure
from analysis.charts.colours import GREY
from analysis.charts.frame import NOT_A_FORECAST, plain
from analysis.wording.figure_notes import exhibit_notes, own_notes
from analysis.wording.notes import NO_FORECAST, in_brief
from analysis.wording.phrases import capital

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.backend_bases import RendererBase

WIDTH = 7.4
"""The usual width of a figure in inches."""
COLUMN_WIDTH = 3.4
"""The width in inches of a column in a journal."""
NARROW = 5.0
"""The width in inches below which a chart has no room for labels beside its lines."""
TEXT_SHARE = 0.96
"""The share of the width that a line of text may fill."""
TITLE_LINES = 2
TITLE_SIZES = (11, 10, 9, 8.5)
"""The font sizes of a title, of which it takes the largest that fits. At the smallest, it may take more lines."""
NOTE_SIZE = 7.5
LINE_SPACING = 1.25
AXIS_HEIGHT = 0.7
"""The room in inches for the ticks and the label of a horizontal axis."""
NOTES = "notes"
"""The id of the text below a plot."""


class Heading(NamedTuple):
    """The lines of a title, its font size, and the lines of the notes."""

    title: list[str]
    title_size: float
    notes: list[str]

    @classmethod
    def of(cls, finding: str, notes: Sequence[str], width: float) -> Heading:
        """Wrap a finding, a chart's own notes and those of its exhibit to a width in inches."""
        finding = capital(finding)
        sentences = in_brief(note for note in own_notes(notes) if note != NO_FORECAST)
        for size in TITLE_SIZES:
            title = _wrap(finding, width, size, "bold")
            if len(title) <= TITLE_LINES:
                break
        if len(title) == TITLE_LINES and 4 * len(title[1]) < len(title[0]):  # no word stands alone
            title = _wrap(finding, 0.85 * width, size, "bold")
        paragraph = " ".join(dict.fromkeys([*sentences, *exhibit_notes(), NOT_A_FORECAST]))
        return cls(title, size, _wrap(paragraph, width, NOTE_SIZE, "normal"))


def heading_height(finding: str, notes: Sequence[str]) -> float:
    """Return the height in inches of a title and its notes in a figure of the usual width; 0 without a finding."""
    if not finding:
        return 0
    heading = Heading.of(finding, notes, WIDTH)
    points = heading.title_size * len(heading.title) + NOTE_SIZE * len(heading.notes)
    return 0.25 + LINE_SPACING * points / 72


def add_heading(axes: Axes, finding: str, notes: Sequence[str], gap: float = 0) -> Axes:
    """Put a finding above a plot and a `gap` in points, and notes below it. They span a figure without other plots."""
    figure = axes.figure
    is_alone = fills_figure(axes)
    across = figure.transSubfigure if is_alone else axes.transAxes
    frame = figure.bbox if is_alone else axes.bbox
    heading = Heading.of(finding, notes, frame.width / figure.dpi)

    title = axes.set_title(
        plain("\n".join(heading.title)),
        loc="left",
        x=0.01,
        y=1,
        fontweight="bold",
        fontsize=heading.title_size,
    )
    lift = ScaledTranslation(0, (12 + gap) / 72, figure.dpi_scale_trans)
    title.set_transform(blended_transform_factory(across, axes.transAxes) + lift)

    text = plain("\n".join(heading.notes))
    style: dict[str, Any] = {"fontsize": NOTE_SIZE, "color": GREY, "ha": "left", "gid": NOTES}
    if is_alone and figure.get_constrained_layout():
        figure.supxlabel(f"\n{text}", x=0.01, **style)  # the layout reserves room below all panels
    else:
        corner = (across, partial(_extent_with_labels, axes))
        axes.annotate(text, (0.01, 0), (0, -8), corner, "offset points", va="top", **style)
        if is_alone and isinstance(figure, Figure) and figure.get_layout_engine() is None:
            margin = AXIS_HEIGHT + LINE_SPACING * NOTE_SIZE * len(heading.notes) / 72
            figure.subplots_adjust(bottom=min(margin / figure.get_figheight(), figure.subplotpars.top / 2))
    return axes


def _extent_with_labels(axes: Axes, renderer: RendererBase) -> Bbox:
    """Return the extent of a plot with its horizontal axis, its panels and its legend."""
    parts = [axes.xaxis, axes.get_legend(), *axes.child_axes]
    boxes = [part.get_tightbbox(renderer) for part in parts if part]
    return Bbox.union([axes.bbox, *filter(None, boxes)])


def _wrap(text: str, width: float, size: float, weight: str) -> list[str]:
    """Break a text at its spaces into lines that fit a width in inches. Only a word that fills a line is divided."""
    room = 72 * TEXT_SHARE * width / size
    lines = []
    line = ""
    length = 0.0
    for letter in " ".join(text.split()):
        line += letter
        length += _letter_width(letter, weight)
        if length > room and len(line) > 1:
            end = line.rfind(" ")  # without a space, this is -1, so the last letter moves down
            lines.append(line[:end])
            line = line[end:].lstrip()
            length = sum(_letter_width(moved, weight) for moved in line)
    return [*lines, line]


@lru_cache(maxsize=1024)
def _letter_width(letter: str, weight: str) -> float:
    """Return the room that a letter takes in Matplotlib's default font, as a share of the font size."""
    font = FontProperties(family=["DejaVu Sans"], weight=weight, size=1)
    measure = partial(text_to_path.get_text_width_height_descent, prop=font, ismath=False)
    return measure(f"|{letter}|")[0] - measure("||")[0]
