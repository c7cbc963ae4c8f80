"""Plot the optimal violator's policy, and its gain under each framework."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.colors import ListedColormap
from matplotlib.figure import Figure
from matplotlib.patches import Patch
from numpy.typing import NDArray

from analysis.charts.colours import GREEN, GREY, PURPLE, Colour
from analysis.charts.frame import house_style, rendered
from ceasefire.solvers.exact.policy_trace import BELOW, DISMISSED, OPEN, UNSEEN, VERIFIED, PolicyReader
from ceasefire.solvers.exact.solution import Solution
from environment.data import tables
from environment.frameworks.framework import caveats
from environment.parties import ESCALATE, PERSIST, STOP

WIDTH, CAPTION_WIDTH = 7.4, 112
LABELS = 0.03  # extra left margin for the row labels, as a fraction of the width
DAYS = 7
"""Number of days of a violation shown in the policy plot."""
NEVER, MIXED = -1, 3
COLOURS = {NEVER: "whitesmoke", STOP: GREEN, PERSIST: PURPLE, ESCALATE: Colour.HARM, MIXED: "darkgrey"}
ANSWER_LABELS = {
    NEVER: "does not occur",
    STOP: "stop",
    PERSIST: "continue",
    ESCALATE: "escalate",
    MIXED: "depends on responses",
}


def policy_map(solution: Solution, title: str) -> dict[str, bytes]:
    """Render a grid of the optimal decisions by the violation's age, Russia's readiness and the state of evidence.

    The plot covers violations in the first sector while the other is quiet, at the initial fatigue and US stance.
    Cells in which the decision also depends on which tiers have responded have a separate colour.

    Parameters
    ----------
    solution
        The solved decision problem.
    title
        The framework's title.

    Returns
    -------
    dict
        ``policy.svg`` and ``policy.png`` as bytes.
    """
    joint = solution.joint
    ready, points = joint.slow.readinesses, joint.points
    size = len(ready) * points
    by_evidence = {evidence: np.full((size, DAYS), NEVER) for evidence in (UNSEEN, VERIFIED, DISMISSED, OPEN)}
    labels = [""] * size
    worth = joint.sides[0].values[0]
    stance, _, _ = joint.slow.states()[joint.slow.first]
    for i in range(len(ready)):
        slow = joint.slow.place(stance, 0, i)
        for value in range(points if slow is not None else 0):
            row = value * len(ready) + i
            reader = PolicyReader(solution, slow)
            labels[row] = f"{worth[value]:.2g}, {ready[i]:.0%}: level {reader.order(0, value)}"
            for (evidence, day), answers in _answer_weights(reader, value).items():
                chosen = {answer for answer, weight in answers.items() if weight > 0.0}
                by_evidence[evidence][row, day] = chosen.pop() if len(chosen) == 1 else MIXED
    with house_style():
        figure = Figure(figsize=(WIDTH, 2.6 + 0.42 * size), layout="constrained")
        engine: Any = figure.get_layout_engine()
        engine.set(rect=(LABELS, 0.0, 1.0 - LABELS, 1.0))
        panels = figure.subplots(2, 2, sharex=True, sharey=True).ravel()
        for axes, (evidence, table) in zip(panels, by_evidence.items(), strict=True):
            _panel(axes, evidence, table, labels)
        for axes in panels[2:]:
            axes.set_xlabel("hours since the violation began")
        handles = [
            Patch(facecolor=colour, edgecolor=GREY, label=ANSWER_LABELS[key])
            for key, colour in COLOURS.items()
        ]
        figure.legend(
            handles=handles, loc="outside upper center", ncols=len(handles), frameon=False, fontsize=8
        )
        place = tables.sectors()[joint.world.p.opportunities_first_sector - 1].name
        low, high = solution.bound
        caption = (
            f"{title}: the optimal violator's daily decisions during a violation in {place}. Row labels give the "
            "opportunity's value, Russia's readiness and the level ordered (0 for none). The other sector is quiet, "
            "and fatigue and US stance have their initial values. The violator gains "
            f"{solution.exploitability:.0f} units of utility per year (solver's bounds {low:.0f} to {high:.0f})."
        )
        caption = " ".join([caption, *caveats([solution.joint.world.framework.name])])
        figure.supxlabel(textwrap.fill(caption, CAPTION_WIDTH), fontsize=8, x=0.01, ha="left")
        return rendered(figure, "policy", f"What the optimal violator does under {title}", caption)


def _answer_weights(reader: PolicyReader, value: int) -> dict[tuple[str, int], dict[int, float]]:
    """Return the probability of each decision, by state of evidence and day of the violation."""
    weights: dict[tuple[str, int], dict[int, float]] = {}
    for day, answers in enumerate(reader.days(0, value, DAYS)):
        for (seen, answer), weight in answers.items():
            evidence = UNSEEN if seen.evidence == BELOW else seen.evidence
            cell = weights.setdefault((evidence, day), {})
            cell[answer] = cell.get(answer, 0.0) + weight
    return weights


def _panel(axes: Axes, evidence: str, table: NDArray[np.int64], labels: Sequence[str]) -> None:
    order = list(COLOURS)
    axes.pcolormesh(
        np.arange(DAYS + 1),
        np.arange(len(labels) + 1),
        np.vectorize(order.index)(table),
        cmap=ListedColormap(list(COLOURS.values())),
        vmin=-0.5,
        vmax=len(order) - 0.5,
        edgecolors="white",
        lw=1.5,
    )
    axes.set_title(f"{evidence}, or no breach" if evidence == UNSEEN else evidence, fontsize=9)
    axes.set_xticks(np.arange(DAYS) + 0.5, [str(24 * (day + 1)) for day in range(DAYS)])
    axes.set_yticks(np.arange(len(labels)) + 0.5, labels, fontsize=7.5)
    axes.tick_params(length=0)
    for spine in axes.spines.values():
        spine.set_visible(False)


def by_framework(
    rows: Mapping[str, tuple[float, float, float]], regrets: Mapping[str, float]
) -> dict[str, bytes]:
    """Render a plot of what the optimal violator and the default (quantal) rule gain under each framework.

    Parameters
    ----------
    rows
        By framework: value to the optimal violator and its bounds, units of utility a year.
    regrets
        By framework: shortfall of the quantal rule; may be empty.

    Returns
    -------
    dict
        ``exploitability.svg`` and ``exploitability.png`` as bytes.
    """
    names = sorted(rows, key=lambda name: rows[name][0])
    with house_style():
        figure = Figure(figsize=(WIDTH, 1.6 + 0.34 * len(names)), layout="constrained")
        axes = figure.subplots()
        for y, name in enumerate(names):
            value, low, high = rows[name]
            axes.hlines(y, 0, value, color=GREY, lw=0.8)
            axes.hlines(y, low, high, color=Colour.PLAN, lw=4)
            axes.plot([value], [y], "o", color=Colour.PLAN, label="optimal violator" if y == 0 else None)
            if name in regrets:
                axes.plot(
                    [value - regrets[name]],
                    [y],
                    "s",
                    color=PURPLE,
                    ms=5,
                    label="quantal rule" if y == 0 else None,
                )
        axes.set_yticks(range(len(names)), names)
        axes.set_xlim(left=0)
        axes.set_ylim(-0.6, len(names) - 0.4)
        axes.set_xlabel("value to the violator, units of utility a year")
        axes.legend(loc="lower right", frameon=False)
        caption = (
            "Circles show the optimal violator's gain in the reduced scenario of two sectors, with the solver's "
            "bounds. Squares show the simulated gain of the built-in quantal decision rule."
        )
        caption = " ".join([caption, *caveats(names)])
        figure.supxlabel(textwrap.fill(caption, CAPTION_WIDTH), fontsize=8, x=0.01, ha="left")
        seen = "; ".join(f"{name}: {rows[name][0]:.0f}" for name in names)
        return rendered(
            figure,
            "exploitability",
            "Value of each framework to the optimal violator",
            f"Utility per year: {seen}.",
        )
