"""Plot one negotiation round by round: each side's demand, and the value to it of every proposal."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from matplotlib.figure import Figure
from matplotlib.ticker import MaxNLocator

from analysis.charts.colours import BLACK, GREY, Colour
from analysis.charts.frame import house_style, plain, rendered
from analysis.charts.heading import NOTE_SIZE, WIDTH, Heading
from analysis.talks.demands import Demands, crosses_red_line, states_demand
from environment.talks.packages import PARTIES, PRINCIPALS

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from agents.talks.delegations import Reply

COLOURS = (Colour.RUSSIA, Colour.UKRAINE)
HEIGHT = 7.2
SUMMARY_LETTERS = 98


def draw_demands(demands: Demands, notes: Sequence[str] = ()) -> dict[str, bytes]:
    """Plot the demands and the proposals, and return the figure's files by name."""
    if demands.is_agreed:
        notes = [f"The deal: {demands.latest_proposal()}.", *notes]
    summaries = [demands.summary(side) for side in PRINCIPALS]
    with house_style():
        figure = demands_figure(demands, notes)
        return rendered(figure, "demands", demands.finding(), " ".join([f"{demands.finding()}.", *summaries]))


def demands_figure(demands: Demands, notes: Sequence[str] = ()) -> Figure:
    """Return a figure with a panel for each side. Its horizontal axis runs to the deadline."""
    figure = Figure(figsize=(WIDTH, HEIGHT), layout="constrained")
    panels = figure.subplots(len(PRINCIPALS), sharex=True, sharey=True)
    replies = [reply for side in PRINCIPALS for reply in demands.replies(side)]
    values = [reply.gain for reply in replies if not crosses_red_line(reply)]
    values += [reply.demand for reply in replies if states_demand(reply)]
    lowest, highest = min([0.0, *values]), max([0.0, *values])
    span = highest - lowest or 1.0
    last_round = max(demands.meeting.rounds, demands.meeting.rounds_in_all, 1)
    panels[0].set(xlim=(0, last_round + 1), ylim=(lowest - 0.16 * span, lowest + 1.15 * span))
    for side, axes in zip(PRINCIPALS, panels, strict=True):
        _draw_side(axes, demands, side, red_line_height=lowest - 0.09 * span)
    panels[-1].set_xlabel("round of the talks")
    panels[-1].xaxis.set_major_locator(MaxNLocator(integer=True, steps=[1, 2, 5, 10]))

    heading = Heading.of(demands.finding(), [*demands.notes(), *notes], WIDTH)
    figure.suptitle(
        "\n".join(heading.title), x=0.01, ha="left", fontsize=heading.title_size, fontweight="bold"
    )
    figure.supxlabel(plain("\n".join(heading.notes)), x=0.01, ha="left", fontsize=NOTE_SIZE, color=GREY)
    return figure


def _draw_side(axes: Axes, demands: Demands, side: int, red_line_height: float) -> None:
    name = PARTIES[side]
    colour = COLOURS[side]
    replies = demands.replies(side)
    axes.set_title(
        textwrap.fill(demands.summary(side), SUMMARY_LETTERS), loc="left", color=colour, fontsize=8.5
    )
    axes.set_ylabel(f"{name}'s gain over more war\n(war-years)")
    axes.axhline(0, color=GREY, lw=0.8, label="as good as more war")
    if demands.meeting.rounds_in_all:
        axes.axvline(demands.meeting.rounds_in_all + 0.5, color=GREY, lw=0.8, ls=":", label="deadline")

    if stated := [reply for reply in replies if states_demand(reply)]:
        edges = [stated[0].round - 0.5, *(reply.round - 0.5 for reply in stated[1:]), stated[-1].round + 0.5]
        levels = [reply.demand for reply in stated]
        axes.stairs(
            levels,
            edges,
            baseline=axes.get_ylim()[1],
            fill=True,
            color=colour,
            alpha=0.1,
            lw=0,
            label="acceptable",
        )
        axes.stairs(
            levels,
            edges,
            baseline=None,
            color=colour,
            lw=1.8,
            label="demand: the least\nthat it would accept",
        )

    def mark(chosen: Sequence[Reply], label: str, marker: str, **style: Any) -> None:
        heights = [red_line_height if crosses_red_line(reply) else reply.gain for reply in chosen]
        if chosen:
            rounds = [reply.round for reply in chosen]
            axes.plot(rounds, heights, marker, label=label, **{"color": colour, "ms": 4.5, **style})

    answered = [reply for reply in replies if not (reply.is_own_offer or crosses_red_line(reply))]
    mark([reply for reply in answered if reply.accepts], f"{name} accepts", "o")
    mark([reply for reply in answered if not reply.accepts], f"{name} refuses", "o", mfc="white")
    mark(
        [reply for reply in replies if crosses_red_line(reply)], "crosses a red line\n(below any value)", "x"
    )
    mark([reply for reply in replies if reply.is_own_offer], "its own offer", "s", ms=2.5)
    circled = [reply for reply in replies if reply.round in demands.rounds_of_deal]
    mark(
        circled,
        "the terms that are\nagreed in the end",
        "o",
        ms=9,
        mew=0.8,
        mfc="none",
        color=BLACK,
        clip_on=False,
    )
    axes.legend(loc="upper left", bbox_to_anchor=(1.01, 1), frameon=False, borderaxespad=0, labelspacing=0.5)
