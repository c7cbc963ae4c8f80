"""Plot one negotiation: every package of terms by both sides' gains over war, with the offers made."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import pairwise
from typing import TYPE_CHECKING, Any

import numpy as np
from matplotlib.figure import Figure
from matplotlib.transforms import ScaledTranslation

from agents.talks.bargaining import Bools, Floats, Ints, pareto_front, zone
from agents.talks.preferences import REFUSED
from analysis.charts.colours import GREEN, GREY, Colour
from analysis.charts.frame import captioned, house_style
from analysis.charts.heading import add_heading
from analysis.talks.negotiation import POINTS, solutions
from environment.log import Event, Row, actor_name
from environment.talks.model import AGREED
from environment.talks.packages import PRINCIPALS
from experiments.talks.course import Course
from experiments.talks.setting import Setting

if TYPE_CHECKING:
    from matplotlib.axes import Axes


SPEAKERS = {
    "Russia": (Colour.RUSSIA, "s"),
    "Ukraine": (Colour.UKRAINE, "o"),
    "United States": (Colour.PLAN, "^"),
}
"""Colour and marker of each party's offers."""

MOST_DOTS = 2000
"""Number of visible packages above which they are plotted as small, faint dots."""


@dataclass(frozen=True)
class Offer:
    """An offer in a negotiation: its round, the index of its package, and the party that made it."""

    round: int
    place: int
    by: str


@dataclass(frozen=True, eq=False)
class TalksSpace:
    """The data for plotting a negotiation's first talks by both sides' gains from each of P packages.

    Parameters
    ----------
    gains
        Russia's and Ukraine's gains over war at the start of the talks, in war-years, of shape (P, 2).
    open, zone
        (P,): packages that nobody consulted vetoes, and those of them that both prefer to war.
    front
        The ascending indices of the Pareto-optimal packages among those not vetoed.
    offers
        Round by round.
    agreed
        The index of the agreed package, or -1.
    solutions
        As `analysis.talks.negotiation.solutions` gives them.
    """

    gains: Floats
    open: Bools
    zone: Bools
    front: Ints
    offers: tuple[Offer, ...]
    agreed: int
    solutions: Mapping[str, Any]

    @property
    def drawn(self) -> Bools:
        """A mask of the packages to plot. Those that cross an absolute red line would be off the scale."""
        return np.asarray((self.gains > REFUSED / 2.0).all(axis=1))


def talks_space(setting: Setting, course: Course) -> TalksSpace:
    """Collect the gains, offers and bargaining solutions of a negotiation's first talks for plotting."""
    first = course.meetings[0]
    gains, places = np.ascontiguousarray(first.gains[:, PRINCIPALS]), np.flatnonzero(first.open)
    return TalksSpace(
        gains,
        first.open,
        np.asarray(zone(gains) & first.open),
        np.asarray(places[pareto_front(gains[places])]) if len(places) else places,
        tuple(_offers(setting.space.codes, course.rows)),
        first.agreed if first.outcome == AGREED else -1,
        solutions(setting, first),
    )


def _offers(codes: Ints, rows: Iterable[Row]) -> Iterable[Offer]:
    places = {int(code): place for place, code in enumerate(codes)}
    for row in rows:
        if row.event == Event.TALKS_BEGIN and row.x > 1:
            return
        if row.event in (Event.OFFER, Event.TEXT_TABLED):
            yield Offer(int(row.y), places[int(row.x)], str(actor_name(row.actor)))


def draw_talks_space(seen: TalksSpace, caption: str) -> dict[str, bytes]:
    """Plot the packages, offers, agreement and bargaining solutions, and return the figure's files by name."""
    with house_style():
        figure = Figure(figsize=(7.0, 6.4), layout="constrained")
        part: Any = figure.subfigures()  # puts the legend between the plot and the caption
        finding = _draw_space(part.subplots(), seen)
        part.legend(loc="outside lower center", ncols=3, frameon=False)
        end = "The talks do not agree."
        if seen.agreed >= 0:
            russia, ukraine = seen.gains[seen.agreed]  # where the star is plotted
            end = (
                f"Valued at the start, the package agreed brings Russia {russia:.2f} and Ukraine {ukraine:.2f} "
                "war-years more than war."
            )
        return captioned(figure, "space", finding, f"{finding}. {end}", caption)


def plot_talks_space(ax: Axes, seen: TalksSpace) -> Axes:
    """Plot packages, offers, agreement and solutions on `ax`, with a legend below it, and return `ax`."""
    finding = _draw_space(ax, seen)
    ax.spines[["top", "right"]].set_visible(False)
    ax.legend(loc="upper center", bbox_to_anchor=(0.5, -0.12), ncols=3, frameon=False, fontsize=8)
    return add_heading(ax, finding, [])


def _draw_space(axes: Axes, seen: TalksSpace) -> str:
    """Plot the packages and offers by both sides' gains, and return the figure's title."""
    _packages(axes, seen)
    _talks(axes, seen)
    _shade_zone(axes)
    axes.set_xlabel("gain of Russia over war (war-years)")
    axes.set_ylabel("gain of Ukraine over war (war-years)")
    inside = int((seen.drawn & seen.zone).sum())
    return f"{inside:,} of {len(seen.gains):,} packages suit both sides and are vetoed by nobody"


def _packages(axes: Axes, seen: TalksSpace) -> None:
    """Plot all packages, the zone of agreement and the Pareto front."""
    size, alpha = (3, 0.3) if seen.drawn.sum() > MOST_DOTS else (16, 0.6)
    for group, colour, marker, label in (
        (seen.open & ~seen.zone, GREY, "o", "other packages"),
        (~seen.open, Colour.PLAN, "x", "vetoed by the US or Europe"),
        (seen.zone, GREEN, "o", "zone of agreement"),
    ):
        if (group & seen.drawn).any():
            x, y = seen.gains[group & seen.drawn].T
            axes.scatter(x, y, size, colour, marker=marker, alpha=alpha, lw=0.6, rasterized=True)
            axes.plot([], [], marker, color=colour, ms=5, label=label)
    front = seen.front[seen.drawn[seen.front]]
    x, y = seen.gains[front[np.argsort(seen.gains[front, 0], kind="stable")]].T
    axes.plot(x, y, "-d", color="black", lw=1, ms=3, label="Pareto front")
    axes.axhline(0.0, color=GREY, lw=0.8)
    axes.axvline(0.0, color=GREY, lw=0.8)
    axes.plot(0.0, 0.0, "P", color="black", mec="white", ms=8, label="no agreement: war goes on")


def _shade_zone(axes: Axes) -> None:
    """Shade the quadrant in which both sides gain, without changing the limits of the axes."""
    across, up = axes.get_xlim(), axes.get_ylim()
    axes.fill_between(
        [0.0, across[1]], 0.0, up[1], color=GREEN, alpha=0.1, lw=0, zorder=0, label="both sides gain"
    )
    axes.set(xlim=across, ylim=up)


def _label_points(axes: Axes, points: Mapping[str, tuple[float, float]]) -> None:
    """Stack the names of some points in the upper right corner, beyond the Pareto front, and join each to its point."""
    leader = {"arrowstyle": "-", "linewidth": 0.6, "shrinkB": 7, "relpos": (0, 0.5)}
    for row, name in enumerate(sorted(points, key=lambda name: -points[name][1])):
        place = axes.transAxes + ScaledTranslation(-1.3, -0.2 * (row + 1), axes.figure.dpi_scale_trans)
        axes.annotate(name, points[name], (1, 1), textcoords=place, size=9, arrowprops=leader)


def _talks(axes: Axes, seen: TalksSpace) -> None:
    """Plot the sequence of offers, the agreement, and the bargaining solutions."""
    offers = [offer for offer in seen.offers if seen.drawn[offer.place]]
    for pair in sorted({tuple(sorted((one.place, two.place))) for one, two in pairwise(offers)}):
        axes.plot(*seen.gains[list(pair)].T, color=GREY, lw=0.5, alpha=0.35, zorder=1)
    for by, (colour, marker) in SPEAKERS.items():
        places = sorted({offer.place for offer in offers if offer.by == by})
        if places:
            label = f"offered by {by}" if by != "United States" else "proposed by the United States"
            axes.plot(*seen.gains[places].T, marker, color=colour, mec="black", mew=0.7, ms=7, label=label)
    if seen.agreed >= 0:
        axes.plot(*seen.gains[seen.agreed], "*", color="black", mec="white", ms=14, label="agreement")
    points = {f"round {offer.round}": tuple(seen.gains[offer.place]) for offer in offers[:1] + offers[-1:]}
    for name, solution in seen.solutions.items():
        if solution:
            points[POINTS[name]] = point = solution["gains"]["Russia"], solution["gains"]["Ukraine"]
            axes.plot(*point, "o", color="none", mec="black", ms=14)
    if any(seen.solutions.values()):
        axes.plot([], [], "o", color="none", mec="black", ms=10, label="bargaining solutions")
    _label_points(axes, points)
