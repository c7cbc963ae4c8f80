"""How an outcome is spread over runs, and which single runs are worth looking at."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from analysis.effects.deterrence import DIRECT_WAR
from analysis.estimates import Floats
from packaging_support.names import former_names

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


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)
