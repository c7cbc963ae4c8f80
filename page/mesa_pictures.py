"""What the components of `page.mesa` show, as HTML and SVG with the classes of mesa.css."""

from __future__ import annotations

from collections.abc import Sequence
from html import escape
from typing import Any

import numpy as np

from agents.doing import BLOCKED, COMPLIES, DECLINES, DELIVERED, IDLE, SENDS, VIOLATES, Activity, Snapshot
from analysis.one_run.history import DEEP_STRIKES, EXPANDED_ATTACK
from environment import tables
from environment.compiled_scenario import RUSSIA, SIDES
from environment.frameworks import caveats
from environment.log import OPTIONS, Event, record
from environment.model import CeasefireModel
from environment.parameters import load_measures
from environment.rules.draws import DAY, HOUR
from page.map import at, label
from page.playback import ENDINGS, LEVELS, Playback, idle, self_defence_sentence

PICKED = {"seed": 1, "replication": 25981}
"""The cease-fire that the page opens with. The picture says that it was picked."""
SIGNS = {
    SENDS: ("sends", "M-3.5,0 H3.5 M0.5,-3 L3.5,0 L0.5,3"),
    DELIVERED: ("delivered", "M-3.5,0 L-1,3 L3.5,-3"),
    DECLINES: ("declines", "M-3,-3 L3,3 M3,-3 L-3,3"),
    BLOCKED: ("blocked", "M-3.5,0 H3.5"),
    IDLE: ("idle", ""),
}
"""By what a state is doing: its class, and the sign in its circle."""
MARKS = {"support": "S", "force": "F"}
"""Letter beside a state that responds, by its option."""


def _hour(model: CeasefireModel) -> float:
    """The hour shown: Mesa's clock may have run past the ending."""
    return model.now / HOUR if model.over else float(model.time)


def _hours(count: float) -> str:
    return "1 hour" if round(count) == 1 else f"{count:.0f} hours"


# -- every agent in one picture --------------------------------------------------------------------------


def everybody(model: CeasefireModel) -> str:
    """The hour, the two leaderships, the front line, and every state that can be called."""
    snapshot, now = Snapshot(model), _hour(model)
    leaderships = [snapshot.leadership(side) for side in range(len(SIDES))]
    states = [(row, snapshot.responder(index)) for index, row in enumerate(tables.states())]
    states.sort(key=lambda each: -each[0].weight)
    defence = _self_defence(model, leaderships[RUSSIA])
    counts = {what: sum(doing[0].what == what for _, doing in states) for what in SIGNS}
    key = (
        f'<li class="{SIGNS[what][0]}">{_sign(what)}{what}: {count}</li>' for what, count in counts.items()
    )
    return f"""<div class="everybody">{_heading(model, now)}
        <div class="sides">{"".join(_leadership(doing, now, defence) for doing in leaderships)}</div>
        {_map([each for doing in leaderships for each in doing if each.what == VIOLATES])}
        <div><ul class="states">{"".join(_state(row, doing, now) for row, doing in states)}</ul>
        <ul class="key">{"".join(key)}</ul>
        <p><small>Numbers: points of strength delivered, of the state’s full strength, by any of a tier’s measures.
        F: uses force. S: supports without combat.
        * Its pledge excludes troops. Point at a state for its pledge and reasons.</small></p></div></div>"""


def _heading(model: CeasefireModel, now: float) -> str:
    day, hour = divmod(int(now), 24)
    note = "A simulated cease-fire."
    if {"seed": model.live.seed, "replication": model.live.replication} == PICKED:
        note = "A simulated cease-fire, picked for its events under the opening settings. So early an attack is rare."
    note += " Fixed parameters." if model.parameter_set is None else f" Parameter set {model.parameter_set}."
    note = " ".join([note, *caveats([model.world.framework.name])])
    ending = ENDINGS[str(model.outcomes()["ending"])][0].format(days=now / 24) if model.over else ""
    ending = ending and f'<p class="ending">{ending}</p>'
    return f'<div class="when"><h2>Day {day + 1}, hour {hour}</h2><p class="quiet">{note}</p>{ending}</div>'


def _self_defence(model: CeasefireModel, russia: Sequence[Activity]) -> str:
    """Return a sentence on Ukraine's self-defence against each major attack that is under way."""
    attacked = {each.sector for each in russia if each.what == VIOLATES and each.level == EXPANDED_ATTACK}
    events = (record(row) for row in model.log if attacked and row.event == Event.SELF_DEFENCE)
    latest = {event["sector"]: event for event in events if event["sector"] in attacked}
    return " ".join(map(self_defence_sentence, latest.values()))


def _leadership(doing: Sequence[Activity], now: float, defence: str) -> str:
    first, more = doing[0], doing[1:]
    defends = f" {defence}" if first.who == "Ukraine" else ""
    tip = " ".join(f"<b>{_violation(each, now)}</b> {each.why}" for each in more)
    others = f" And {len(more)} more." if more else ""
    return f"""<div class="party {first.who.lower()}" tabindex="0"><h3>{first.who}</h3>
        <p>{_violation(first, now)}{others}{defends}</p><p class="quiet">{first.why}</p>
        {tip and f'<p class="tip">{tip}</p>'}</div>"""


def _violation(doing: Activity, now: float) -> str:
    if doing.level is None:
        return "Keeps the cease-fire." if doing.what == COMPLIES else "Renounces the cease-fire."
    place = "" if doing.level == DEEP_STRIKES else f" {at(doing.sector or '')}"
    return f"{LEVELS[doing.level].capitalize()}{place}; began {_hours(now - (doing.since or 0.0))} ago."


def _sign(what: str) -> str:
    shapes = f'<circle r="7.5"/><path d="{SIGNS[what][1]}"/>'
    return f'<svg viewBox="-9 -9 18 18" role="img" aria-label="{what}">{shapes}</svg>'


def _state(row: tables.State, doing: Sequence[Activity], now: float) -> str:
    first = doing[0]
    sent = "–" if first.strength is None else f"{first.strength:.{int(first.strength < 9.95)}f}"
    pledge, mark = f"Public pledge: {escape(row.pledge)}.", "*" if row.rules_out_troops else ""
    letter = MARKS.get(first.option or "") if first.what in (SENDS, DELIVERED) else None
    option = f'<b class="option">{letter}</b>' if letter else ""
    return f"""<li class="party {SIGNS[first.what][0]}" tabindex="0">
        <span class="name">{_sign(first.what)}{first.who}{mark}{option}<small>{sent} of {row.weight}</small></span>
        <p class="tip"><b>{first.who}.</b> {pledge}{"".join(_response(each, now) for each in doing)}</p></li>"""


def _response(doing: Activity, now: float) -> str:
    if doing.tier is None:
        return f"<br>{doing.why}"
    what = doing.what
    if doing.strength is not None:
        what += f" {doing.strength:.1f} points"
    if doing.until is not None:
        what += f", due in {_hours(doing.until - now)}"
    return f"<br><b>Tier {doing.tier}, breach {at(doing.sector or '')}: {what}.</b> {doing.why}"


def _map(violations: Sequence[Activity]) -> str:
    """A sketch of the line with the violations of this hour. Partners' forces have no place in the model."""
    places = {
        each.name: (50 + (each.lon - 32.9) * 38, 18 + (51 - each.lat) * 68) for each in tables.sectors()
    }
    inland = [place for name, place in places.items() if "border" not in name]
    held = [*inland, *((min(x + 75, 298), y + 45) for x, y in reversed(inland))]
    svg = f'<path class="held" d="{_path(held)}Z"/><path class="line front" d="{_path([*places.values()])}"/>'
    svg += '<text class="quiet" x="4" y="150">UKRAINE</text><text class="quiet" x="215" y="30">RUSSIA</text>'
    svg += '<text class="quiet" x="138" y="298">RUSSIAN-HELD<tspan x="138" dy="15">UKRAINE</tspan></text>'
    svg += '<text class="quiet" x="296" y="354" text-anchor="end">a sketch</text>'
    on_line = [each for each in violations if each.level != DEEP_STRIKES]
    for each in on_line:
        (x, y), side, size = places[each.sector or ""], each.who.lower(), 2 + 1.6 * (each.level or 0)
        svg += (
            f'<circle class="{side}" cx="{x + (5 if side == "russia" else -3):.0f}" cy="{y:.0f}" r="{size}"/>'
        )
    for name, (x, y) in places.items():
        hot = "hot" if any(each.sector == name for each in on_line) else ""
        x, y = (x - 13, y + 4) if x > 70 else (60, y - 10)  # the westernmost name would leave the picture
        svg += f'<text class="{hot}" x="{x:.0f}" y="{y:.0f}" text-anchor="end">{label(name)}</text>'
    words = "; ".join(f"{LEVELS[each.level or 0]} by {each.who} {at(each.sector or '')}" for each in on_line)
    said = f"Sketch of the front line: {words or 'no violation on it'}."
    return f'<svg class="map" viewBox="0 0 300 360" role="img" aria-label="{said}">{svg}</svg>'


def _path(points: Sequence[tuple[float, float]]) -> str:
    return "M" + " L".join(f"{x:.1f},{y:.1f}" for x, y in points)


# -- the clock of the tiers ------------------------------------------------------------------------------


def tiers(model: CeasefireModel) -> str:
    """The gravest open breach: which tier is called, what it consists of, when it is due, who comes."""
    agreed, now = model.world.framework.tiers, _hour(model)
    breaches = Playback(map(record, model.log)).as_json(agreed)["breaches"] if agreed else []
    going = [each for each in breaches if each["to"] is None]
    breach = max(going, key=lambda each: (each["weight"], each["from"]), default=None)
    since = max(0.0, now - breach["from"]) if breach else 0.0
    head = "No breach is open." if agreed else "Nobody is bound to respond."
    if breach:
        head = f"Open: the breach {at(breach['sector'])}, {_hours(since)} ago."
        head += f" It is the gravest of {len(going)}." if len(going) > 1 else ""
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


# -- the course so far -----------------------------------------------------------------------------------

WIDE, HIGH, STRIP = 250, 66, 112
"""Width and height of a plot, and the distance from one to the next."""

type Line = tuple[str, str, list[tuple[float, float]]]
"""A line's class, its label, and the days at which it takes each value."""


def course(model: CeasefireModel) -> str:
    """Three plots over the days so far, each line with its name and present value at its end."""
    today = _hour(model) / 24
    last, calls = max(7.0, today), _calls(model)
    plots = [
        ("Gravest violation, level 0 to 5", 5.0, _levels(model)),
        ("Partners’ choices so far", max(10.0, *(steps[-1][1] for *_, steps in calls)), calls),
        ("Russia’s belief that a tier comes, once deployed", 1.0, _beliefs(model)),
    ]
    plots, svg = [plot for plot in plots if plot[2]], ""
    for k, (title, top, lines) in enumerate(plots):
        low = 90.0 + STRIP * k
        svg += f'<text class="heading" y="{low - HIGH - 12}">{title}</text>'
        svg += f'<path class="axis" d="M1,{low - HIGH} V{low} H{WIDE}"/>'
        lines = sorted(lines, key=lambda line: line[2][-1][1])
        ends = [low - HIGH * steps[-1][1] / top for *_, steps in lines]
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
    svg += f'<text class="quiet" x="{WIDE + 28}" y="{foot}">days gone</text>'
    said = " ".join(f"{title}: {'; '.join(name for _, name, _ in lines)}." for title, _, lines in plots)
    return f'<svg class="chart" viewBox="0 0 430 {foot + 6}" role="img" aria-label="{said}">{svg}</svg>'


def _apart(heights: Sequence[float], top: float) -> list[float]:
    """Places for labels, from the lowest up: near their lines, a row apart, and below the title."""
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
        (side.lower(), f"{side}: {LEVELS[int(line[-1][1])] or 'none'}", line)
        for side, line in zip(SIDES, steps, strict=True)
    ]


def _calls(model: CeasefireModel) -> list[Line]:
    steps: list[list[tuple[float, float]]] = [[(0.0, 0)] for _ in OPTIONS]
    for row in model.log:
        if row.event == Event.OPTION_CHOSEN:
            line = steps[int(row.x)]
            line.append((row.time / DAY, line[-1][1] + 1))
    return [
        (SIGNS[DECLINES][0] if option == "decline" else "", f"{option}: {line[-1][1]}", line)
        for option, line in zip(OPTIONS, steps, strict=True)
    ]


def _beliefs(model: CeasefireModel) -> list[Line]:
    """From the model's own data collector; a subclass that has another gets no such plot."""
    found: dict[str, Any] = model.datacollector.model_vars
    lines: list[Line] = []
    for k in range(1, model.world.tiers.size + 1):
        if values := found.get(f"belief_{k}") if "hours" in found else None:
            changes = np.flatnonzero(np.diff(np.round(values, 2), prepend=-1.0))
            steps = [(min(found["hours"][i], _hour(model)) / 24, values[i]) for i in changes]
            lines.append(("", f"tier {k}: {values[-1]:.0%}", steps))
    return lines
