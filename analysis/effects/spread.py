"""How an outcome is spread over runs, and which single runs are worth looking at."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
import pandas as pd
from matplotlib.figure import Figure
from matplotlib.ticker import LogLocator, PercentFormatter, ScalarFormatter

from analysis.effects.deterrence import DIRECT_WAR
from analysis.estimates import Floats
from analysis.figures.frame import ARMS, POINT, caption_below, house_style, plain, rendered
from environment.formatting import fixed, listed

PRIMARY, DAYS = "violence", "days_survived"


@dataclass(frozen=True)
class NotableRun:
    """A run worth looking at: its replication, its arm, why, its primary outcome and the share of runs below it.

    Parameters
    ----------
    name
        A short stable name of the reason.
    words
        The reason in words.
    replication
        Number of the run.
    arm
        ``treated`` or ``control``.
    value
        Of the outcome.
    below
        Share of the runs of its arm that have at most this value, 0 to 1.
    """

    name: str
    words: str
    replication: int
    arm: str
    value: float
    below: float


def empirical_distribution(values: Floats) -> tuple[Floats, Floats]:
    """The empirical distribution: (k,) distinct values ascending, and the share of runs that are at most that."""
    at, counts = np.unique(np.asarray(values, float), return_counts=True)
    return at, np.cumsum(counts) / max(1, len(values))


def notable_runs(treated: pd.DataFrame, control: pd.DataFrame, outcome: str = PRIMARY) -> list[NotableRun]:
    """Runs worth replaying, each replication of an arm once, the first reason that holds.

    Parameters
    ----------
    treated, control
        Runs of the same replications in the same order, with ``replication, ending, days_survived`` and the
        outcome; complete runs only.

    Returns
    -------
    list
        The median, the most, the largest differences between the arms either way, the first collapse, the
        first direct war, and the most under the control; of equals the lowest replication. Empty without runs.
    """
    if not len(treated):
        return []
    first = treated.reset_index(drop=True)
    second = control.reset_index(drop=True)
    values, others = first[outcome].to_numpy(float), second[outcome].to_numpy(float)
    gap = others - values
    largest_fall = int(np.argmax(gap)) if gap.max() > 0 else -1
    largest_rise = int(np.argmin(gap)) if gap.min() < 0 else -1
    picks = [
        ("median", "median " + outcome, "treated", _middle(values)),
        ("most", "most " + outcome, "treated", int(np.argmax(values))),
        ("spared", "largest fall against observe-only", "treated", largest_fall),
        ("worsened", "largest rise over observe-only", "treated", largest_rise),
        ("collapse", "earliest collapse", "treated", _earliest(first, "collapse")),
        ("war", "earliest direct war", "treated", _earliest(first, DIRECT_WAR)),
        ("control", f"most {outcome} under observe-only", "control", int(np.argmax(others))),
    ]
    notable: list[NotableRun] = []
    for name, words, arm, place in picks:
        rows, amounts = (first, values) if arm == "treated" else (second, others)
        number = int(rows["replication"].iloc[place]) if place >= 0 else -1
        if number < 0 or any((each.replication, each.arm) == (number, arm) for each in notable):
            continue
        value = float(amounts[place])
        notable.append(NotableRun(name, words, number, arm, value, float(np.mean(amounts <= value))))
    return notable


def _middle(values: Floats) -> int:
    """Place of the lower median; of equals the first."""
    median = np.sort(values)[(len(values) - 1) // 2]
    return int(np.flatnonzero(values == median)[0])


def _earliest(runs: pd.DataFrame, ending: str) -> int:
    """Place of the run that ended so first; -1 where none did."""
    places = np.flatnonzero((runs["ending"] == ending).to_numpy(bool))
    if not len(places):
        return -1
    return int(places[np.argmin(runs[DAYS].to_numpy(float)[places])])


# -- The figure: cumulative distributions, single runs marked on them --------------------------------

WIDTH, HEIGHT = 7.4, 3.9
CAPTION_WIDTH = 118
FEW_DECADES = 100.0
"""Ends of a logarithmic axis up to whose ratio 2 and 5 are labelled as well."""
LABEL_WIDTH = 44
"""Letters of a line of the legend."""
ASIDE = ((8, 4), (-12, 4), (8, -10), (-12, -10))
"""Where the number of a marked run stands, in points from its marker, one after the other."""


def draw_spread(
    arms: Sequence[tuple[str, Floats]], runs: Sequence[NotableRun], x_label: str, caption: str
) -> dict[str, bytes]:
    """The share of runs that have at most so much of an outcome.

    Parameters
    ----------
    arms
        (words, values) of the treated arm, of its control, and of more; at most as many as
        `analysis.figures.frame.ARMS`.
    runs
        Single runs to mark, numbered from 1; each is a group ``point-NAME`` of the SVG.
    x_label
        The outcome with its unit.
    caption
        What the reader must know: runs, seed.

    Returns
    -------
    dict
        ``spread.svg``, ``spread.png`` and ``spread.pdf`` as bytes.
    """
    with house_style():
        figure = Figure(figsize=(WIDTH, HEIGHT), layout="constrained")
        axes = figure.subplots()
        most = max((float(values.max()) for _, values in arms if len(values)), default=1.0)
        for (label, values), (colour, dashes, _) in zip(arms, ARMS, strict=False):
            at, share = empirical_distribution(values)
            at, share = np.concatenate((at[:1], at, [most])), np.concatenate(([0.0], share, [1.0]))
            axes.step(
                at,
                share,
                where="post",
                color=colour,
                ls=dashes,
                lw=1.5,
                label=textwrap.fill(plain(label), LABEL_WIDTH),
            )
        for number, run in enumerate(runs, start=1):
            colour, _, marker = ARMS[0 if run.arm == "treated" else 1]
            axes.plot(
                [run.value], [run.below], marker, color=colour, mec="#fefefe", ms=9, gid=POINT + run.name
            )
            aside = ASIDE[number % len(ASIDE)]
            axes.annotate(str(number), (run.value, run.below), aside, textcoords="offset points", fontsize=8)
        axes.set_ylim(0.0, 1.08)
        if all(len(values) and float(values.min()) > 0 for _, values in arms):
            axes.set_xscale("log")
            axes.xaxis.set_major_formatter(ScalarFormatter())
            low, high = axes.get_xlim()
            if high < FEW_DECADES * low:  # else powers of ten stand between plain numbers, or nothing does
                axes.xaxis.set_minor_locator(LogLocator(subs=(2, 5)))
                axes.xaxis.set_minor_formatter(ScalarFormatter())
        axes.yaxis.set_major_formatter(PercentFormatter(1.0, decimals=0))
        axes.set_yticks(np.linspace(0, 1, 6))
        axes.set_xlabel(x_label + ", logarithmic scale" * (axes.get_xscale() == "log"))
        axes.set_ylabel("share of runs with at most that")
        axes.grid(alpha=0.25, linewidth=0.6)
        axes.legend(loc="lower right")
        caption_below(figure, plain(caption), CAPTION_WIDTH)
        return rendered(figure, "spread", "How the outcome is spread over runs", _medians(arms, x_label))


def _medians(arms: Sequence[tuple[str, Floats]], outcome: str) -> str:
    medians = (f"{fixed(float(np.median(values)), 2)} under {label}" for label, values in arms if len(values))
    return f"The median of {outcome} is {listed(list(medians))}."
