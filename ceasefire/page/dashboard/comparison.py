"""Render the Mesa dashboard's example: one cease-fire with the opening settings and with the visitor's."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ceasefire.page.dashboard.curves import ASSUMED_RELIABILITY, ASSUMED_STANCE, level_at, picked_run
from ceasefire.page.dashboard.model import current_hour
from ceasefire.page.dashboard.timeline import Timeline, draw_axis, draw_timeline
from ceasefire.page.dashboard.visitor import INITIAL_STANCE, RELIABILITY, VisitorModel, departures_from_plan
from environment.frameworks.framework import short_title
from environment.log import STANCES, Event
from environment.rules.draws import DAY, HOUR
from environment.support.formatting import format_points

UNCOMPARED = {"seed", "replication", "hours_per_step", RELIABILITY, INITIAL_STANCE}
"""The arguments that a timeline's heading does not list as further changes."""
NAMES = {"violator": "incentive to attack", "fixed_parameters": "fixed parameters"}
LUCK = "Any one is mostly luck"


def example_heading(model: VisitorModel) -> str:
    """Return HTML that says how the example was chosen and, if that is precomputed, how often two endings differ."""
    is_picked = {"seed": model.live.seed, "replication": model.live.replication} == picked_run()
    luck = f"{LUCK}; this one was picked to show the plan’s three tiers." if is_picked else f"{LUCK}."
    title = "One cease-fire, twice" if len(_labels(model)) > 1 else "One cease-fire"
    return f"<h2>{title}</h2><p>{luck} {_differing_endings(model)}</p>"


def _differing_endings(model: VisitorModel) -> str:
    """Return a sentence on how often the visitor's settings change the ending; empty if that is not precomputed."""
    is_opening_assumed = model.opening.get(RELIABILITY, ASSUMED_RELIABILITY) == ASSUMED_RELIABILITY
    if not model.has_curves() or departures_from_plan(model.opening) or not is_opening_assumed:
        return ""
    if any(row.time for row in model.own_timeline().changes):
        return "Reset applies your settings from day 0."
    stance, reliability = model.shown_stance(), model.shown_reliability()
    if (stance, reliability) == (ASSUMED_STANCE, ASSUMED_RELIABILITY):
        return "Move the slider to compare."
    share = level_at("differing", stance, reliability)
    margin = max(0.01, (share.high - share.low) / 2)
    return f"<b>Endings differ in {format_points(share.value)} ±{format_points(margin)} of 100 pairs.</b>"


def timelines(model: VisitorModel) -> str:
    """Return HTML with the timeline of the opening settings, that of any others, and the day that is being played."""
    opening, own = model.opening_timeline(), model.own_timeline()
    days, today = max(opening.horizon, own.horizon), current_hour(model) / 24
    rows = "".join(
        draw_timeline(timeline, label, days, timeline.avoided(opening), today)
        for timeline, label in zip((opening, own), _labels(model), strict=False)
    )
    return f'<div class="timelines">{rows}{draw_axis(days, today, bool(own.avoided(opening)))}</div>'


def _labels(model: VisitorModel) -> list[str]:
    """Return the label of the opening timeline, followed by that of the visitor's unless the two are the same."""
    opening, own = model.opening_timeline(), model.own_timeline()
    opening_settings, further_changes = _settings(model.opening, opening), _further_changes(model)
    own_settings = [*_settings(model.own_arguments(), own), *further_changes]
    if further_changes:
        opening_settings.append("opening settings")
    if own_settings == opening_settings:
        return [", ".join(opening_settings)]
    return [", ".join(opening_settings), ", ".join(own_settings)]


def _settings(arguments: Mapping[str, Any], timeline: Timeline) -> list[str]:
    """Return phrases for a run's first reliability and any other US stance, and for every later change of them."""
    first = arguments.get(RELIABILITY)
    reliabilities = [f"At {first:.0%}" if isinstance(first, int | float) else "As assumed"]
    stance = arguments.get(INITIAL_STANCE, ASSUMED_STANCE)
    stances = [] if stance == ASSUMED_STANCE else [f"US starts {stance}"]
    for row in timeline.changes:
        if row.event == Event.STANCE_FIXED:
            stances.append(f"US stays {STANCES[int(row.x)]}{_since(row.time)}")
        elif row.actor < 0:  # the whole coalition
            reliabilities.append(f"then {row.x:.0%}{_since(row.time)}")
    return reliabilities + stances


def _since(time: int) -> str:
    if time >= DAY:
        return f" from day {time // DAY}"
    return f" from hour {time // HOUR}" if time else ""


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
