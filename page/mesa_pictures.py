"""Render the components of the Mesa dashboard as HTML and SVG, styled by mesa.css."""

from __future__ import annotations

import math
from collections.abc import Sequence
from html import escape
from typing import Any, NamedTuple

import numpy as np

from agents.doing import COMPLIES, VIOLATES, Activity, Snapshot
from analysis.one_run.history import DEEP_STRIKES, EXPANDED_ATTACK
from environment.compiled_scenario import SIDES
from environment.formatting import counted
from environment.frameworks import caveats
from environment.log import OPTIONS, Event, record
from environment.measures import load_measures
from environment.model import CeasefireModel
from environment.rules.draws import DAY, HOUR
from environment.sentences import DESCRIPTIONS
from game.news import when
from page.map import at, map_figure, positions
from page.mesa_decisions import russias_options
from page.mesa_model import latest_events
from page.mesa_tiles import response_text, state_tiles
from page.playback import ENDINGS, LEVELS, Playback, breaches_of, idle, self_defence_sentence

PICKED = {"seed": 1, "replication": 25981}
"""Seed and replication of the dashboard's first cease-fire, which was picked for its events."""


def _hour(model: CeasefireModel) -> float:
    """Return the model's current hour, or the hour of the ending if Mesa's clock has run past it."""
    return model.now / HOUR if model.over else float(model.time)


def _hours(count: float) -> str:
    return counted(round(count), "hour", spec="d")


def everybody(model: CeasefireModel) -> str:
    """Return HTML that shows all agents: the two sides, the map, Russia's options and the partners' choices."""
    snapshot, now = Snapshot(model), _hour(model)
    russia, ukraine = (snapshot.leadership(side) for side in range(len(SIDES)))
    forces = response_text(snapshot.responder(model.world.ukraine_state)[0], now).removeprefix("<br>")
    return f"""<div class="everybody">{_heading(model, now)}
        <div class="sides">{_leadership(russia, now)}{_leadership(ukraine, now)}
        <div class="party ukraine"><h3>Ukraine’s forces</h3><p>{_self_defence(model, russia) or forces}</p></div></div>
        {_map([each for each in (*russia, *ukraine) if each.what == VIOLATES])}
        {russias_options(model)}{state_tiles(model, snapshot, now)}</div>"""


def _latest(model: CeasefireModel) -> str:
    """Return a sentence on the latest notable event, with its own time."""
    events = [record(row) for row in latest_events(model)]
    text = escape("; ".join(DESCRIPTIONS[event["event"]](event) for event in events))
    return f"Latest event, {when(events[0]['t'])}: {text}." if events else "Nothing has happened yet."


def _heading(model: CeasefireModel, now: float) -> str:
    note = "A simulated cease-fire."
    if {"seed": model.live.seed, "replication": model.live.replication} == PICKED:
        note = "A simulated cease-fire, picked for its events under the opening settings. Such early attacks are rare."
    note += " Fixed parameters." if model.parameter_set is None else f" Parameter set {model.parameter_set}."
    note = " ".join([note, *caveats([model.world.framework.name])])
    ending = ENDINGS[str(model.outcomes()["ending"])][0].format(days=now / 24) if model.over else ""
    ending = f'<p class="ending">{ending}</p>' if ending else f'<p class="latest">{_latest(model)}</p>'
    return f'<div class="when"><h2>{when(now).capitalize()}</h2><p class="quiet">{note}</p>{ending}</div>'


def _self_defence(model: CeasefireModel, russia: Sequence[Activity]) -> str:
    """Return a sentence on Ukraine's self-defence against each major attack that is under way."""
    attacked = {each.sector for each in russia if each.what == VIOLATES and each.level == EXPANDED_ATTACK}
    events = (record(row) for row in model.log if attacked and row.event == Event.SELF_DEFENCE)
    latest = {event["sector"]: event for event in events if event["sector"] in attacked}
    return " ".join(map(self_defence_sentence, latest.values()))


def _leadership(doing: Sequence[Activity], now: float) -> str:
    first, more = doing[0], doing[1:]
    tip = " ".join(f"<b>{_violation(each, now)}</b> {each.why}" for each in more)
    others = f" And {len(more)} more." if more else ""
    return f"""<div class="party {first.who.lower()}" tabindex="0"><h3>{first.who}</h3>
        <p>{_violation(first, now)}{others}</p><p class="quiet">{first.why}</p>
        {tip and f'<p class="tip">{tip}</p>'}</div>"""


def _violation(doing: Activity, now: float) -> str:
    if doing.level is None:
        return "Complies with the cease-fire." if doing.what == COMPLIES else "Renounces the cease-fire."
    place = "" if doing.level == DEEP_STRIKES else f" {at(doing.sector or '')}"
    return f"{LEVELS[doing.level].capitalize()}{place}; began {_hours(now - (doing.since or 0.0))} ago."


def _map(violations: Sequence[Activity]) -> str:
    """Return the map with a circle for each current violation on the line. The model gives partners no location."""
    on_line, marks = [each for each in violations if each.level != DEEP_STRIKES], ""
    for each in on_line:
        (x, y), radius = positions()[each.sector or ""], 8 + 4 * (each.level or 0)
        x += 8 if each.who == "Russia" else -8
        marks += f'<circle class="{each.who.lower()}" cx="{x}" cy="{y}" r="{radius}"/>'
    words = "; ".join(f"{LEVELS[each.level or 0]} by {each.who} {at(each.sector or '')}" for each in on_line)
    return f"<figure>{map_figure(marks, f'Violations on the line: {words or "none"}.')}</figure>"


def tiers(model: CeasefireModel) -> str:
    """Return HTML with each tier's measures, deadline and status for the most severe open breach."""
    agreed, now = model.world.framework.tiers, _hour(model)
    going = list(breaches_of(Playback(map(record, model.log)), agreed, since=math.inf)) if agreed else []
    breach = max(going, key=lambda each: (each["weight"], each["from"]), default=None)
    since = max(0.0, now - breach["from"]) if breach else 0.0
    head = "No breach is open." if agreed else "Nobody is bound to respond."
    if breach:
        head = f"Open: the breach {at(breach['sector'])}, {_hours(since)} ago."
        head += f" It is the most severe of {len(going)}." if len(going) > 1 else ""
    html = f'<h3>Tiers of the response</h3><p class="quiet">{head}</p>'
    end = max([1.0, since, *(tier.deadline_hours.value for tier in agreed)])
    for k, tier in enumerate(agreed):
        opens, due = tier.opens_hours.value, tier.deadline_hours.value
        clock = f'<i style="left:{opens / end:.1%};width:{(due - opens) / end:.1%}"></i>'
        state, text = "", idle(tier)
        if breach:
            states = breach["tiers"][k]["states"]
            _, state, text, until = [states[0], *(each for each in states if each[0] <= now + 0.005)][-1]
            text = text.replace("{hours} hours", _hours((until or now) - now))
            clock += f'<b style="left:{since / end:.1%}"></b>'
        names = dict.fromkeys((*tier.measures.Russia.value, *tier.measures.Ukraine.value))
        measures = ", ".join(load_measures()[name].words for name in names)
        html += f"""<div class="tier {state}"><h4>{k + 1}. {escape(tier.name)}<span>within {due:g} h</span></h4>
            <div class="clock">{clock}</div><p>{text}</p><p><small>Measures: {measures}.</small></p></div>"""
    return html


WIDE, HIGH, STRIP = 250, 66, 112
"""Width and height of a plot, and the distance from one to the next."""


class Line(NamedTuple):
    """A step line in a plot. Each of its steps is a day and a value."""

    css_class: str
    label: str
    steps: list[tuple[float, float]]

    @property
    def last_value(self) -> float:
        return self.steps[-1][1]


def course(model: CeasefireModel) -> str:
    """Return an SVG with plots of the violations, the partners' choices and Russia's beliefs over time."""
    today = _hour(model) / 24
    last, calls = max(7.0, today), _calls(model)
    plots = [
        ("Most severe violation, level 0 to 5", 5.0, _levels(model)),
        ("Partners’ choices so far", max(10.0, *(line.last_value for line in calls)), calls),
        ("Russia’s belief that a deployed tier responds", 1.0, _beliefs(model)),
    ]
    plots, svg = [plot for plot in plots if plot[2]], ""
    for k, (title, top, lines) in enumerate(plots):
        low = 90.0 + STRIP * k
        svg += f'<text class="heading" y="{low - HIGH - 12}">{title}</text>'
        svg += f'<path class="axis" d="M1,{low - HIGH} V{low} H{WIDE}"/>'
        lines = sorted(lines, key=lambda line: line.last_value)
        ends = [low - HIGH * line.last_value / top for line in lines]
        for (kind, name, steps), y in zip(lines, _apart(ends, low - HIGH), strict=True):
            turns = "".join(
                f"H{WIDE * day / last:.1f}V{low - HIGH * value / top:.1f}" for day, value in steps
            )
            start = low - HIGH * steps[0][1] / top
            svg += f'<path class="line {kind}" d="M0,{start:.1f}{turns}H{WIDE * today / last:.1f}"/>'
            svg += f'<text class="{kind}" x="{WIDE * today / last + 7:.0f}" y="{y + 4:.0f}">{name}</text>'
    foot = STRIP * len(plots) - 4
    for day in range(0, int(last) + 1, next((each for each in (1, 5, 30, 90) if last / each <= 8), 365)):
        svg += f'<text class="quiet" x="{WIDE * day / last:.0f}" y="{foot}">{day}</text>'
    svg += f'<text class="quiet" x="{WIDE + 28}" y="{foot}">days</text>'
    said = " ".join(f"{title}: {'; '.join(line.label for line in lines)}." for title, _, lines in plots)
    return f'<svg class="chart" viewBox="0 0 430 {foot + 6}" role="img" aria-label="{said}">{svg}</svg>'


def _apart(heights: Sequence[float], top: float) -> list[float]:
    """Return y positions for line labels, given from the lowest up, spaced apart and kept below `top`."""
    found: list[float] = []
    for height in heights:
        found.append(min(height, found[-1] - 14) if found else height)
    return [max(y, top + 14 * k) for k, y in enumerate(reversed(found))][::-1]


def _levels(model: CeasefireModel) -> list[Line]:
    going: list[dict[int, int]] = [{} for _ in SIDES]
    steps = [[(0.0, 0.0)] for _ in SIDES]
    for row in model.log:
        if Event.VIOLATION_BEGINS <= row.event <= Event.HALTED:
            going[row.actor][row.sector] = row.level if row.event <= Event.VIOLATION_ESCALATES else 0
            steps[row.actor].append((row.time / DAY, max(going[row.actor].values())))
    return [
        Line(side.lower(), f"{side}: {LEVELS[int(line[-1][1])] or 'none'}", line)
        for side, line in zip(SIDES, steps, strict=True)
    ]


def _calls(model: CeasefireModel) -> list[Line]:
    steps: list[list[tuple[float, float]]] = [[(0.0, 0)] for _ in OPTIONS]
    for row in model.log:
        if row.event == Event.OPTION_CHOSEN:
            line = steps[int(row.x)]
            line.append((row.time / DAY, line[-1][1] + 1))
    return [
        Line("quiet" if option == "decline" else "done", f"{option}: {line[-1][1]}", line)
        for option, line in zip(OPTIONS, steps, strict=True)
    ]


def _beliefs(model: CeasefireModel) -> list[Line]:
    """Return a line for Russia's belief in each tier, or no lines if the model's data collector lacks these beliefs."""
    found: dict[str, Any] = model.datacollector.model_vars
    lines: list[Line] = []
    for k in range(1, model.world.tiers.size + 1):
        if values := found.get(f"belief_{k}") if "hours" in found else None:
            changes = np.flatnonzero(np.diff(np.round(values, 2), prepend=-1.0))
            steps = [(min(found["hours"][i], _hour(model)) / 24, values[i]) for i in changes]
            lines.append(Line("", f"tier {k}: {values[-1]:.0%}", steps))
    return lines
