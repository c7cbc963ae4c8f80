"""Read the settings for single states and the scheduled changes from a scenario's values.

These settings are optional: a scenario's values contain only those that were given, under the keys
``state.ISO3.FIELD`` and ``schedule.NAME.FIELD``. `experiments.settings.what_ifs` checks them and writes them in this
form.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from operator import attrgetter
from typing import NamedTuple

from environment.data import tables
from environment.parameters import SWITCHES, Value, schema

STATE, SCHEDULE = "state.", "schedule."
PREFIXES = (STATE, SCHEDULE)
SIGNING = f"{SCHEDULE}United_States_signs"
"""The scheduled change into which `experiments.settings.us_signature` translates a late US signature."""
PLEDGE = f"{SIGNING}_pledge"
"""The prefix of the schedules that change nothing, but state what that signature is expected to bring from some day."""
WITHDRAWAL, STANCE, RELIABILITY = "withdrawal", "us.stance", "reliability"
"""Kinds of scheduled change."""
GROUPS = {
    "reliability": ("coalition", "usa"),
    "reliability.coalition": ("coalition",),
    "reliability.usa": ("usa",),
}
"""Groups of states whose reliability a field of a schedule sets."""
BELIEVED, NOT_SET = "beliefs.reliability", -1.0
"""The reliability that the sides first attribute to every partner, and its value if they know the true one."""
WITHOUT_US: dict[str, Value] = {"us.initial_stance": "disengaged", "us.returns_per_year": 0.0}
"""Parameters of a United States that takes no part: it is disengaged and stays so."""


class Change(NamedTuple):
    """One scheduled change.

    Attributes
    ----------
    day : float
        It takes effect at the start of this day; the first day is 0. Only an assignment can fall within a day.
    kind : str
        `WITHDRAWAL`, `STANCE` or `RELIABILITY`.
    states : tuple of int
        The states that it concerns, by index in the table of states.
    value : float or str
        The new reliability or stance.
    public : bool
        Whether Russia and Ukraine know of it.
    is_signature : bool
        Whether it is a late US signature, before which the United States has no reliability.
    """

    day: float
    kind: str
    states: tuple[int, ...]
    value: Value = 0.0
    public: bool = True
    is_signature: bool = False

    def settings(self) -> dict[str, Value]:
        """Return the settings of a scenario that has this change from the start."""
        if self.kind == STANCE:
            return {"us.initial_stance": self.value}
        field, value = ("takes_part", 0) if self.kind == WITHDRAWAL else ("reliability", self.value)
        return {f"{STATE}{tables.states()[i].iso3}.{field}": value for i in self.states}


class Signature(NamedTuple):
    """A late signature of the United States, as the sides foresee it (R37).

    Attributes
    ----------
    day : float
        The day of the signature.
    pledges : tuple of Change
        The reliability that the United States would publicly have from day 0 and from later days, had it signed.
    """

    day: float
    pledges: tuple[Change, ...]

    def pledge_on(self, day: float) -> Change:
        """Return the change that the signature is expected to bring, given what is public on a day."""
        return [pledge for pledge in self.pledges if pledge.day <= day][-1]

    def with_announcements(self, changes: Sequence[Change]) -> Signature:
        """Return the signature with a pledge for each of some changes that sets the United States' reliability."""
        (usa,) = self.pledges[0].states
        announced = [
            change._replace(states=(usa,))
            for change in changes
            if change.kind == RELIABILITY and usa in change.states
        ]
        return self._replace(pledges=tuple(sorted([*self.pledges, *announced], key=attrgetter("day"))))


class WhatIfs(NamedTuple):
    """The settings for single states and the scheduled changes of a scenario.

    Attributes
    ----------
    weights : tuple of int
        Strength of each state at the start, in points; 0 if it takes no part.
    reliabilities : tuple of (int, float)
        Index and reliability of the states that have their own; 0 for those that take no part.
    changes : tuple of Change
        In the order in which they take effect. On one day, narrower changes follow broader ones.
    implied : mapping
        Parameters that these settings override.
    signature : Signature or None
        A late signature of the United States, if there is one.
    """

    weights: tuple[int, ...]
    reliabilities: tuple[tuple[int, float], ...]
    changes: tuple[Change, ...]
    implied: Mapping[str, Value]
    signature: Signature | None


class Period(NamedTuple):
    """One day's scheduled changes, with the parameter values that apply from that day on.

    `actual` includes every change so far. `public` has what Russia and Ukraine believe: their initial belief, and the
    changes that they know of. Both are the same object if the sides know the truth.
    """

    day: float
    changes: tuple[Change, ...]
    actual: Mapping[str, Value]
    public: Mapping[str, Value]


def has_optional_settings(values: Mapping[str, Value]) -> bool:
    """Return whether a scenario's values have any key besides the parameters and the `SWITCHES`."""
    return bool(values.keys() - schema().keys() - SWITCHES.keys())


def read_what_ifs(values: Mapping[str, Value]) -> WhatIfs:
    """Return a scenario's per-state settings and scheduled changes. Equal settings give the same cached object."""
    if not has_optional_settings(values):
        return _parsed(())
    return _parsed(tuple(sorted((key, values[key]) for key in values.keys() - schema().keys())))


@lru_cache(maxsize=256)
def _parsed(settings: tuple[tuple[str, Value], ...]) -> WhatIfs:
    given, states = dict(settings), tables.states()
    pledges = {key: given.pop(key) for key, _ in settings if key.startswith(PLEDGE)}
    weights, reliabilities, changes = [], [], [*_scheduled(given)]
    implied: dict[str, Value] = {}
    for i, state in enumerate(states):
        key = f"{STATE}{state.iso3}."
        takes_part = given.get(key + "takes_part", 1)
        weights.append(int(given.get(key + "strength", state.weight)) if takes_part else 0)
        if not takes_part:
            reliabilities.append((i, 0.0))
            implied |= WITHOUT_US if state.group == "usa" else {}
            continue
        if key + "reliability" in given:
            reliabilities.append((i, float(given[key + "reliability"])))
        if key + "withdrawal_day" in given:
            changes.append(Change(int(given[key + "withdrawal_day"]), WITHDRAWAL, (i,)))
    changes.sort(key=lambda change: (change.day, change.kind == WITHDRAWAL, -len(change.states)))
    signature = _signature(changes, [*_scheduled(pledges)])
    return WhatIfs(tuple(weights), tuple(reliabilities), tuple(changes), implied, signature)


def _signature(changes: Sequence[Change], pledges: Sequence[Change]) -> Signature | None:
    """Return the late US signature among some changes. Without other pledges, it is expected to bring what it does."""
    for change in changes:
        if change.is_signature and change.public and change.day > 0:
            first_pledge = change._replace(day=0, states=tables.members(("usa",)))
            return Signature(change.day, (first_pledge,)).with_announcements(pledges)
    return None


def _scheduled(given: Mapping[str, Value]) -> Iterator[Change]:
    states = tables.states()
    for key, value in given.items():
        if not key.startswith(SCHEDULE):
            continue
        _, name, field = key.split(".", 2)
        if field in ("day", "public"):
            continue
        day, public = int(given[f"{SCHEDULE}{name}.day"]), bool(given.get(f"{SCHEDULE}{name}.public", 1))
        if field == STANCE:
            yield Change(day, STANCE, tables.members(("usa",)), value)
        else:
            who = GROUPS.get(field) or (field.split(".")[1],)
            concerned = tuple(i for i, s in enumerate(states) if s.group in who or s.iso3 in who)
            yield Change(day, RELIABILITY, concerned, value, public, is_signature=key.startswith(SIGNING))


def periods(values: Mapping[str, Value]) -> list[Period]:
    """Return a `Period` for each day before the horizon on which a scheduled change takes effect."""
    changes = [
        change for change in read_what_ifs(values).changes if change.day < float(values["scenario.days"])
    ]
    return periods_after(first_period(values), changes) if changes else []


def first_period(values: Mapping[str, Value]) -> Period:
    """Return the period before any scheduled change."""
    initial = {
        key: value
        for key, value in values.items()
        if not (key.startswith(SCHEDULE) or key.endswith(".withdrawal_day"))
    }
    if values[BELIEVED] == NOT_SET:
        return Period(0, (), initial, initial)
    belief = Change(0, RELIABILITY, tables.members(GROUPS[RELIABILITY]), values[BELIEVED])
    public = {**initial, **belief.settings(), BELIEVED: NOT_SET}
    return Period(0, (), initial, public)


def periods_after(start: Period, changes: Sequence[Change]) -> list[Period]:
    """Return a `Period` for each day of some changes, which are given in the order in which they take effect."""
    actual, public = start.actual, start.public
    found = []
    for day in dict.fromkeys(change.day for change in changes):
        today = tuple(change for change in changes if change.day == day)
        for change in today:
            known = actual is public and change.public
            actual = {**actual, **change.settings()}
            if change.public:
                public = actual if known else {**public, **change.settings()}
        found.append(Period(day, today, actual, public))
    return found
