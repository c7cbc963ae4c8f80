"""Select, count and label the events in a numeric log of many runs, which has a column ``replication``."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import Any

import numpy as np
import pandas as pd

from analysis.estimation.event_counts import Count
from analysis.estimation.event_kinds import CHOICE, CHOICE_IN_WAR, EVENTS, LABELS, PERIODS, VIOLATION
from environment.log import HOUR_MS, REASONS, Event, Reason, actor_name, europe

ACTOR_CODES = np.array([LABELS["actor"].index(actor_name(code)) for code in range(europe())])
"""The log has one code for Ukraine as a side and another for Ukraine as a responder. Here they are one actor."""
CALLS = (Event.TIER_OPENED, Event.TIER_CALLED_AGAIN)
CASE_KEY = ["replication", "case"]
TIER_KEY = [*CASE_KEY, "tier"]
SOURCES_OF_FIELDS = {
    "first_level": [Event.VIOLATION_ESCALATES],
    "against": [Event.CASE_OPENED, *CALLS],
    "on_time": [Event.TIER_DELIVERED, Event.DEADLINE_MISSED, Event.DEADLINE_CANCELLED],
}
"""The other rows of the log that an event with such a field needs."""


def logged_kinds(counts: Iterable[Count]) -> list[int]:
    """Return the kinds of row that a log must keep for some counts, and the ending, so that every run has a row."""
    kinds = {Event.ENDING}
    for each in counts:
        kinds.add(each.kind.logged)
        for field in each.kind.fields:
            kinds.update(SOURCES_OF_FIELDS.get(field, ()))
    return sorted(kinds)


def tally(counts: Mapping[str, Count], by: str, log: pd.DataFrame) -> pd.DataFrame:
    """Return a column for each count, indexed by replication and by the code of a field or of a period."""
    parts = []
    for event in dict.fromkeys(each.event for each in counts.values()):
        rows = _rows(event, log)
        if by in PERIODS:
            # An event on a boundary belongs to the earlier period, in which its run was in force.
            rows["code"] = (rows["time"] - 1).clip(lower=0) // (PERIODS[by] * HOUR_MS)
        else:
            rows["code"] = rows[by].astype(int) if by else 0
        matches = {
            name: _matches(each.selection, rows) for name, each in counts.items() if each.event == event
        }
        parts.append(pd.DataFrame(matches).groupby([rows["replication"], rows["code"]]).sum())
    totals = pd.concat(parts, axis=1).fillna(0)
    return totals[totals.any(axis=1)]


def labelled(events: Count, log: pd.DataFrame) -> pd.DataFrame:
    """Return the matching events with labels in place of codes, including those that count only on request."""
    rows = _rows(events.event, log)
    rows = rows[_matches(dict(events.conditions), rows)]
    frame = rows[["replication"]].assign(day=rows["time"] / (24 * HOUR_MS))
    for name in events.kind.fields:
        labels = pd.Categorical.from_codes(rows[name].astype(int), pd.Index(LABELS[name]))
        frame[name] = labels.astype("Int8") if isinstance(LABELS[name], range) else labels
    if "sector" in frame:
        frame["case_number"] = rows["case"].astype("Int32").mask(rows["case"] < 0)
        frame["hours_since_breach"] = rows["clock"].mask(rows["clock"] < 0) / HOUR_MS
    for name in events.kind.details:
        frame[name] = rows[name].map(_reasons).astype(str) if name == REASONS else rows[name]
    return frame


@cache
def _reasons(flags: float) -> str:
    return ", ".join(str(reason.name).lower() for reason in Reason(int(flags))) or "none"


def _matches(selection: Mapping[str, Sequence[Any]], rows: pd.DataFrame) -> pd.Series[bool]:
    matches = pd.Series(True, rows.index)
    for name, values in selection.items():
        matches &= rows[name].isin([LABELS[name].index(value) for value in values])
    return matches


def _rows(event: str, log: pd.DataFrame) -> pd.DataFrame:
    """Return all events of one kind, with a column of codes for each of their fields."""
    kind = EVENTS[event]
    if event == VIOLATION:
        rows = _violations(log)
    elif "against" in kind.fields:
        rows = _responses(kind.logged, log)
    else:
        rows = log[log["event"] == kind.logged]
    if event == CHOICE:
        rows = rows[rows["case"] >= 0]
    elif event == CHOICE_IN_WAR:
        rows = rows[rows["case"] < 0]
    if "on_time" in kind.fields:
        rows = _with_tier_results(rows, log)
    rows = rows.assign(actor=np.where(rows["actor"] < 0, -1, ACTOR_CODES[rows["actor"]]))
    return rows.rename(columns=dict(zip("xyz", kind.extras, strict=False)))


def _violations(log: pd.DataFrame) -> pd.DataFrame:
    """Return each violation with its first and highest level. A side has at most one at a time in a sector."""
    rows = log[log["event"].isin([Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES])]
    begins = rows["event"] == Event.VIOLATION_BEGINS
    slot = rows.groupby(["replication", "actor", "sector"]).ngroup()
    highest = rows["level"].groupby([slot, begins.groupby(slot).cumsum()]).transform("max")
    return rows.assign(level=highest, first_level=rows["level"])[begins]


def _responses(logged: Event, log: pd.DataFrame) -> pd.DataFrame:
    """Return events of a tier, with the side that it acts against and the level for which it was last called."""
    rows = log[log["event"].isin([logged, *CALLS])]
    rows = rows.assign(level=rows["level"].where(rows["event"].isin(CALLS)))
    rows["level"] = rows.groupby(TIER_KEY)["level"].ffill()
    accused = log[log["event"] == Event.CASE_OPENED].set_index(CASE_KEY)["actor"].rename("against")
    return rows[rows["event"] == logged].join(accused, on=CASE_KEY).fillna(-1)


def _with_tier_results(rows: pd.DataFrame, log: pd.DataFrame) -> pd.DataFrame:
    """Return events of a tier with what became of it. A tier opens at most once in a case."""
    tiers = pd.MultiIndex.from_frame(rows[TIER_KEY])
    delivered, missed, cancelled = (
        tiers.isin(pd.MultiIndex.from_frame(log.loc[log["event"] == kind, TIER_KEY]))
        for kind in SOURCES_OF_FIELDS["on_time"]
    )
    on_time = delivered & ~missed & ~cancelled
    return rows.assign(
        delivered=delivered.astype(int), missed=missed.astype(int), on_time=on_time.astype(int)
    )
