"""Measure how fast the model's partners respond, and how often they send combat forces or fire."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from analysis.evidence.pattern_runs import Floats, Runs
from environment.log import FIRST_STATE, RUSSIA, Event
from environment.rules.draws import HOUR
from environment.state import ATTACK

PROMPT_HOURS = 72.0


class Response(NamedTuple):
    """What the partners did in one case against Russia."""

    is_major: bool
    sent_forces: bool
    fired: bool
    hours: list[float]
    """For each partner that responded, the hours from the breach to its first arrival."""


def responses(log: NDArray[Any], ukraine: int) -> list[Response]:
    """Return the partners' response to each case against Russia in an event log, given Ukraine's index as a state."""
    russian = log[(log["actor"] == RUSSIA) & (log["case"] > 0)]
    arrivals = log[(log["event"] == Event.RESPONSE_ARRIVED) & (log["actor"] != FIRST_STATE + ukraine)]
    major = set(russian["case"][russian["level"] >= ATTACK].tolist())
    with_fire = set(russian["case"][russian["event"] == Event.EXCHANGE].tolist())
    found = []
    for case in russian["case"][russian["event"] == Event.CASE_OPENED].tolist():
        arrived = arrivals[arrivals["case"] == case]
        _, first = np.unique(arrived["actor"], return_index=True)
        hours = (arrived["clock"][first] / HOUR).tolist()
        found.append(Response(case in major, bool(arrived["z"].any()), case in with_fire, hours))
    return found


def hours_to_fire(log: NDArray[Any]) -> list[float]:
    """Return the hours from the start of each Russian major attack to its first exchange of fire; infinity if none.

    Attacks are counted instead of cases, since a case can begin with a lesser breach and can contain several attacks.
    """
    rows = log[(log["actor"] == RUSSIA) & (log["level"] >= ATTACK)]
    hours: list[float] = []
    latest_attacks: dict[int, tuple[int, int]] = {}  # by sector: the place in `hours`, and the start
    for event, sector, time in rows[["event", "sector", "time"]].tolist():
        if event in (Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES):
            latest_attacks[sector] = len(hours), time
            hours.append(math.inf)
        elif event == Event.EXCHANGE:
            place, start = latest_attacks[sector]
            hours[place] = min(hours[place], (time - start) / HOUR)
    return hours


def prompt_share(runs: Runs) -> float:
    """Return the share of the partners' responses that arrive within 72 hours of the breach."""
    hours = [each for run in runs for response in run["responses"] for each in response.hours]
    return _share(np.array(hours) <= PROMPT_HOURS)


def force_share(runs: Runs, is_major: bool) -> float:
    """Return the share of cases, with or without a major attack, to which any partner sends combat forces."""
    return _share([each.sent_forces for each in _cases(runs, is_major)])


def lesser_fire_share(runs: Runs) -> float:
    """Return the share of cases without a major attack in which partners exchange fire with Russia."""
    return _share([each.fired for each in _cases(runs, is_major=False)])


def major_fire_share(runs: Runs) -> float:
    """Return the share of major attacks in which partners exchange fire with Russia."""
    return _share(np.isfinite(_fire_hours(runs)))


def prompt_fire_share(runs: Runs) -> float:
    """Return the share of major attacks that draw the partners' fire within 72 hours of their start."""
    return _share(_fire_hours(runs) <= PROMPT_HOURS)


def median_fire_hours(runs: Runs) -> float:
    """Return the median hours from the start of a major attack to the partners' fire, among attacks that draw it."""
    hours = _fire_hours(runs)
    delays = hours[np.isfinite(hours)]
    return float(np.median(delays)) if len(delays) else math.nan


def _cases(runs: Runs, is_major: bool) -> list[Response]:
    return [each for run in runs for each in run["responses"] if each.is_major == is_major]


def _fire_hours(runs: Runs) -> Floats:
    return np.array([hours for run in runs for hours in run["hours_to_fire"]], float)


def _share(flags: Sequence[bool] | NDArray[np.bool_]) -> float:
    return float(np.mean(flags)) if len(flags) else math.nan
