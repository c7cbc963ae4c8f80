"""Find the days on which a design point changes by schedule, for a chart of time to mark."""

from __future__ import annotations

from typing import NamedTuple

from environment.data import tables
from environment.engine.what_ifs import PLEDGE, SCHEDULE, WITHDRAWAL, read_what_ifs
from environment.errors import BadInput
from experiments.designs.study import Study
from experiments.settings.keys import DAYS
from experiments.settings.ranges import SCORES
from experiments.settings.scenario import Scenario


class ScheduledDay(NamedTuple):
    """A day since the cease-fire took effect, and what happens on it."""

    day: float
    event: str


def scheduled_days(study: Study, point: int) -> list[ScheduledDay]:
    """Return the withdrawals, the scheduled changes, and the start and end of the guarantee within a point's period.

    A day that differs between runs, because it is given as a range or depends on the fighting, is left out.

    >>> import ceasefire
    >>> scheduled_days(ceasefire.Study(parameters={"state.USA.withdrawal_day": [180, 400]}), point=0)
    [ScheduledDay(day=180, event='United States withdraws')]
    """
    from experiments.sweep import scenario_of_row  # slow to import

    try:
        scenario = scenario_of_row(study, study.row(point))
        extremes = _at_ends_of_ranges(scenario)
    except (BadInput, OSError):  # a stored study may have settings that this release no longer knows
        return []
    fixed_days = set.intersection(*map(_days_of, extremes))
    horizon = float(scenario.values[DAYS])
    return sorted(day for day in fixed_days if 0 < day.day < horizon)


def _at_ends_of_ranges(scenario: Scenario) -> list[Scenario]:
    if not scenario.ranges:
        return [scenario]
    return [scenario.at_scores(dict.fromkeys(scenario.ranges, score)) for score in (SCORES[0], SCORES[-1])]


def _days_of(scenario: Scenario) -> set[ScheduledDay]:
    days = set(_guarantee_days(scenario))
    for change in read_what_ifs(scenario.values).changes:
        if change.kind == WITHDRAWAL:
            (index,) = change.states
            days.add(ScheduledDay(change.day, f"{tables.states()[index].name} withdraws"))
    for key, value in scenario.values.items():
        if key.startswith(SCHEDULE) and key.endswith(".day") and not key.startswith(PLEDGE):
            name = key.removeprefix(SCHEDULE).removesuffix(".day")
            days.add(ScheduledDay(int(value), name.replace("_", " ")))
    return days


def _guarantee_days(scenario: Scenario) -> list[ScheduledDay]:
    """Return the signature, any later entry into force, and the end of the term, as far as they are fixed."""
    entry = scenario.framework.entry
    if not scenario.framework.tiers or entry.condition.value == "quiet-days":
        return []
    days = []
    entry_day = 0.0
    if entry.condition.value != "cease-fire":
        signature_day = float(scenario.values["entry.signature_day"])
        entry_day = signature_day + entry.days.value
        days.append(ScheduledDay(signature_day, "guarantee signed"))
        if entry_day > signature_day:
            days.append(ScheduledDay(entry_day, "guarantee in force"))
    last_day = entry_day + float(scenario.values["entry.term_days"])
    return [*days, ScheduledDay(last_day, "guarantee ends")]
