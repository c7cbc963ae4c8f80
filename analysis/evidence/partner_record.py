"""Measure how fast and how forcefully partners respond in the model, for comparison with the record of allies."""

from __future__ import annotations

from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from analysis.evidence.pattern_runs import Runs
from environment.log import FIRST_STATE, RUSSIA, Event
from environment.rules.draws import HOUR
from environment.state import ATTACK

PROMPT_HOURS = 72.0


class Response(NamedTuple):
    """What the partners did in one case against Russia."""

    is_major: bool
    used_force: bool
    hours: list[float]
    """For each partner that responded, the hours from the breach to its first arrival."""


def responses(log: NDArray[Any], ukraine: int) -> list[Response]:
    """Return the partners' response to each case against Russia in an event log, given Ukraine's index as a state."""
    russian = log[(log["actor"] == RUSSIA) & (log["case"] > 0)]
    arrivals = log[(log["event"] == Event.RESPONSE_ARRIVED) & (log["actor"] != FIRST_STATE + ukraine)]
    major = set(russian["case"][russian["level"] >= ATTACK].tolist())
    found = []
    for case in russian["case"][russian["event"] == Event.CASE_OPENED].tolist():
        arrived = arrivals[arrivals["case"] == case]
        _, first = np.unique(arrived["actor"], return_index=True)
        found.append(
            Response(case in major, bool(arrived["z"].any()), (arrived["clock"][first] / HOUR).tolist())
        )
    return found


def prompt_share(runs: Runs) -> float:
    """Return the share of the partners' responses that arrive within 72 hours of the breach."""
    hours = [each for run in runs for response in run["responses"] for each in response.hours]
    return float(np.mean(np.array(hours) <= PROMPT_HOURS)) if hours else float("nan")


def force_share(runs: Runs, is_major: bool) -> float:
    """Return the share of cases, with or without a major attack, to which any partner sends combat forces."""
    used = [each.used_force for run in runs for each in run["responses"] if each.is_major == is_major]
    return float(np.mean(used)) if used else float("nan")
