"""The chart of a ranking: each case's change in survival, beside its risk of direct war and its cost."""

from __future__ import annotations

import textwrap
from typing import TYPE_CHECKING, Any

from analysis.answer import assuming_briefly
from analysis.colours import GREY, Colour
from analysis.estimate_table import WAR
from analysis.figures.frame import in_percent, plain
from analysis.ranking import COST, NOISE, Ranking
from analysis.study_answer import capital
from environment.formatting import fixed, format_percent, format_points

if TYPE_CHECKING:
    from matplotlib.axes import Axes

LABEL_WIDTH = 34


def ranking_size(ranking: Ranking) -> tuple[float, float]:
    """Return the width and height in inches that suit the chart."""
    height = max(label.count("\n") + 1 for label in _labels(ranking))
    return 8.0, 2.3 + (0.12 + 0.13 * height) * len(ranking.lines)


def plot_ranking(ranking: Ranking, axes: Axes) -> Axes:
    """Plot the lines of a ranking's table. Changes within noise are grey and hollow."""
    _write_columns(axes, -1.1, ["Change,\npoints", "Direct war\nper year", "Cost\nper year"], GREY)
    for y, line in enumerate(ranking.lines):
        change, clear = ranking.change(line.point), ranking.is_clear(line.point)
        colour, text = Colour.PLAN if clear else GREY, ""
        if line.point:
            axes.hlines(y, change.low, change.high, color=colour, lw=4, alpha=0.3)
            axes.plot(
                change.value, y, "o", color=colour, mfc=colour if clear else "white", label=plain(line.label)
            )
            text = format_points(change.value, 1, signed=True) + NOISE * (not clear)
        war, cost = (ranking.row(line, key).value for key in (WAR, COST))
        _write_columns(axes, y, [text, format_percent(war, 1), fixed(cost, 0)], colour)
    axes.axvline(0, color=GREY, lw=0.8, zorder=1)
    axes.set_yticks(range(len(ranking.lines)), _labels(ranking), fontsize=8.5)
    axes.set_ylim(len(ranking.lines) - 0.5, -1.7)
    axes.tick_params(axis="y", length=0)
    axes.grid(axis="y", color="#F0F0F0")
    axes.set_axisbelow(True)
    axes.spines[["top", "right", "left"]].set_visible(False)
    in_percent(axes.xaxis, symbol="")
    axes.set_xlabel(f"Change in {ranking.survival_name}, percentage points", fontsize=9)
    notes = [*ranking.notes(), *assuming_briefly(ranking.settings)]
    note = textwrap.wrap(plain(" ".join(notes).replace("Brackets", "Bars", 1)), 100)
    axes.annotate("\n".join(note), (0, 1), (0, 6), "axes fraction", "offset points", fontsize=7, color=GREY)
    title = textwrap.fill(plain(capital(ranking.finding())), 56)
    axes.set_title(title, loc="left", fontweight="bold", fontsize=11, pad=12 + 8.5 * len(note))
    return axes


def _labels(ranking: Ranking) -> list[str]:
    labels = [ranking.at(line.point) if ranking.of_losses else line.label for line in ranking.lines]
    if ranking.of_losses:
        labels[0] = "unchanged"
    return [textwrap.fill(plain(capital(label)), LABEL_WIDTH) for label in labels]


def _write_columns(axes: Axes, y: float, texts: list[str], colour: str) -> None:
    style: dict[str, Any] = {"ha": "right", "va": "center", "fontsize": 8.5, "color": colour}
    for offset, text in zip((44, 100, 146), texts, strict=True):
        axes.annotate(text, (1, y), (offset, 0), ("axes fraction", "data"), "offset points", **style)
