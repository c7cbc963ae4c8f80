"""Describe an outcome's distribution over runs, and select typical and extreme runs to replay."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
import pandas as pd

from analysis.estimation.deterrence import DIRECT_WAR
from analysis.estimation.estimates import Floats

PRIMARY = "violence"
DAYS = "days_survived"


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
    distinct_values, counts = np.unique(np.asarray(values, float), return_counts=True)
    return distinct_values, np.cumsum(counts) / max(1, len(values))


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
    runs = {"treated": treated.reset_index(drop=True), "control": control.reset_index(drop=True)}
    values = {arm: rows[outcome].to_numpy(float) for arm, rows in runs.items()}
    falls = values["control"] - values["treated"]
    largest_fall = int(np.argmax(falls)) if falls.max() > 0 else None
    largest_rise = int(np.argmin(falls)) if falls.min() < 0 else None
    picks: list[tuple[str, str, str, int | None]] = [
        ("median", "median " + outcome, "treated", _median_index(values["treated"])),
        ("most", "most " + outcome, "treated", int(np.argmax(values["treated"]))),
        ("spared", "largest fall against monitoring only", "treated", largest_fall),
        ("worsened", "largest rise over monitoring only", "treated", largest_rise),
        ("collapse", "earliest collapse", "treated", _earliest(runs["treated"], "collapse")),
        ("war", "earliest direct war", "treated", _earliest(runs["treated"], DIRECT_WAR)),
        ("control", f"most {outcome} with monitoring only", "control", int(np.argmax(values["control"]))),
    ]
    notable: list[NotableRun] = []
    for name, words, arm, index in picks:
        if index is None:
            continue
        replication = int(runs[arm]["replication"].iloc[index])
        is_listed = any(run.replication == replication and run.arm == arm for run in notable)
        if replication < 0 or is_listed:
            continue
        value = float(values[arm][index])
        share_below = float(np.mean(values[arm] <= value))
        notable.append(
            NotableRun(
                name=name, words=words, replication=replication, arm=arm, value=value, below=share_below
            )
        )
    return notable


def _median_index(values: Floats) -> int:
    """Return the first index at which the lower median occurs."""
    median = np.sort(values)[(len(values) - 1) // 2]
    return int(np.flatnonzero(values == median)[0])


def _earliest(runs: pd.DataFrame, ending: str) -> int | None:
    """Return the index of the run in which an ending came earliest; None if no run had it."""
    indices = np.flatnonzero((runs["ending"] == ending).to_numpy(bool))
    if not len(indices):
        return None
    days = runs[DAYS].to_numpy(float)[indices]
    return int(indices[np.argmin(days)])
