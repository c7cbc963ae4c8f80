"""Describe an outcome's distribution over runs, and select typical and extreme runs to replay."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
import pandas as pd

from analysis.effects.deterrence import DIRECT_WAR
from analysis.estimation.estimates import Floats

PRIMARY, DAYS = "violence", "days_survived"


@dataclass(frozen=True)
class NotableRun:
    """A typical or extreme run, with the reason for which it was selected.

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
        The run's outcome.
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
    """Return the empirical distribution function: the sorted distinct values and their cumulative shares."""
    at, counts = np.unique(np.asarray(values, float), return_counts=True)
    return at, np.cumsum(counts) / max(1, len(values))


def notable_runs(treated: pd.DataFrame, control: pd.DataFrame, outcome: str = PRIMARY) -> list[NotableRun]:
    """Select typical and extreme runs to replay. A run that qualifies twice is listed under its first reason.

    Parameters
    ----------
    treated, control
        Runs of the same replications in the same order, with ``replication, ending, days_survived`` and the
        outcome; complete runs only.

    Returns
    -------
    list
        The runs with the median and the largest outcome, the largest fall and rise against the control, the earliest
        collapse and direct war, and the largest outcome in the control. Ties go to the lowest replication.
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
        ("spared", "largest fall against monitoring only", "treated", largest_fall),
        ("worsened", "largest rise over monitoring only", "treated", largest_rise),
        ("collapse", "earliest collapse", "treated", _earliest(first, "collapse")),
        ("war", "earliest direct war", "treated", _earliest(first, DIRECT_WAR)),
        ("control", f"most {outcome} with monitoring only", "control", int(np.argmax(others))),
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
    """Return the first index at which the lower median occurs."""
    median = np.sort(values)[(len(values) - 1) // 2]
    return int(np.flatnonzero(values == median)[0])


def _earliest(runs: pd.DataFrame, ending: str) -> int:
    """Return the index of the run in which an ending came earliest; -1 if no run had it."""
    places = np.flatnonzero((runs["ending"] == ending).to_numpy(bool))
    if not len(places):
        return -1
    return int(places[np.argmin(runs[DAYS].to_numpy(float)[places])])
