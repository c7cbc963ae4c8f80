"""Render the Mesa dashboard's example: one cease-fire with the opening settings and with the visitor's."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ceasefire.page.dashboard.curves import ASSUMED_RELIABILITY, ASSUMED_STANCE, level_at, picked_run
from ceasefire.page.dashboard.model import current_hour
from ceasefire.page.dashboard.timeline import Timeline, draw_axis, draw_timeline
from ceasefire.page.dashboard.visitor import RELIABILITY, STANCE, VisitorModel, departures_from_plan
from environment.frameworks.framework import short_title
from environment.log import STANCES, Event
from environment.rules.draws import DAY
from environment.support.formatting import format_points

UNCOMPARED = {"seed", "replication", "hours_per_step", RELIABILITY, STANCE}
"""The arguments that a timeline's heading does not list as further changes."""
NAMES = {"violator": "incentive to attack", "fixed_parameters": "fixed parameters"}
LUCK = "Any one is mostly luck"


def example_heading(model: VisitorModel) -> str:
    """Return HTML that says how the example was chosen and, if that is precomputed, how often two endings differ."""
    is_picked = {"seed": model.live.seed, "replication": model.live.replication} == picked_run()
    luck = f"{LUCK}, and this one was picked." if is_picked else f"{LUCK}."
    return f"<h2>One cease-fire, twice</h2><p>{luck} {_differing_endings(model)}</p>"


def _differing_endings(model: VisitorModel) -> str:
    """Return a sentence on how often the visitor's settings change the ending; empty if that is not precomputed."""
    is_opening_assumed = model.opening.get(RELIABILITY, ASSUMED_RELIABILITY) == ASSUMED_RELIABILITY
    if model.departures() or departures_from_plan(model.opening) or not is_opening_assumed:
        return ""
    if any(row.time >= DAY for row in model.own_timeline().changes):
        return "Reset applies your settings from day 0."
    settings = model.shown_settings()
    if settings == {RELIABILITY: ASSUMED_RELIABILITY, STANCE: ASSUMED_STANCE}:
        return "Move the slider to compare."
    share = level_at("differing", settings[STANCE], settings[RELIABILITY])
    margin = max(0.01, (share.high - share.low) / 2)
    return f"<b>Endings differ in {format_points(share.value)} ±{format_points(margin)} of 100 pairs.</b>"


def timelines(model: VisitorModel) -> str:
    """Return HTML with the timelines of the opening settings and of the visitor's, and the day that is being played."""
    opening, own = model.opening_timeline(), model.own_timeline()
    days, today = max(opening.horizon, own.horizon), current_hour(model) / 24
    opening_settings = _settings(model.opening, opening)
    further_changes = _further_changes(model)
    if further_changes:
        opening_settings.append("opening settings")
    own_settings = [*_settings(model.opening | model.given, own), *further_changes]
    upper = draw_timeline(opening, ", ".join(opening_settings), days, (), today)
    lower = draw_timeline(own, ", ".join(own_settings), days, own.avoided(opening), today)
    return f'<div class="timelines">{upper}{lower}{draw_axis(days, today)}</div>'


def _settings(arguments: Mapping[str, Any], timeline: Timeline) -> list[str]:
    """Return phrases for a run's latest reliability and any other US stance, with the day of any late change."""
    phrases = {RELIABILITY: "As assumed"}
    if isinstance(reliability := arguments.get(RELIABILITY), int | float):
        phrases[RELIABILITY] = f"At {reliability:.0%}"
    if arguments.get(STANCE, ASSUMED_STANCE) != ASSUMED_STANCE:
        phrases[STANCE] = f"US {arguments[STANCE]}"
    for row in timeline.changes:
        since = f" from day {row.time // DAY}" if row.time >= DAY else ""
        if row.event == Event.STANCE_FIXED:
            phrases[STANCE] = f"US {STANCES[int(row.x)]}{since}"
        else:
            phrases[RELIABILITY] = f"At {row.x:.0%}{since}"
    return list(phrases.values())


def _further_changes(model: VisitorModel) -> list[str]:
    """Return a phrase for each value of Mesa's controls that is not that of the opening."""
    phrases = []
    for key, value in model.given.items():
        if key in UNCOMPARED or value == model.opening.get(key):
            continue
        if key == "framework":
            phrases.append(short_title(model.world.framework))
        elif value is True:
            phrases.append(NAMES.get(key, key))
        else:
            phrases.append(f"{NAMES.get(key, key)}: {value}")
    return phrases
