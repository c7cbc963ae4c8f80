"""Show the partner states in the Mesa dashboard as tiles sized by strength, with each one's probability and choice."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from html import escape
from typing import NamedTuple

from agents.doing import BLOCKED, DELIVERED, Activity, Snapshot
from environment import tables
from environment.log import FIRST_STATE, Event
from environment.model import CeasefireModel
from environment.questions import overrides_decisions
from environment.registry import CAST
from page.map import at

ASPECT = 2.3
"""Width of the treemap divided by its height, as in mesa.css."""
STATUSES = {
    "force": ("F", "uses force"),
    "support": ("S", "supports without combat"),
    "decline": ("×", "declines"),
    "blocked": ("–", "is blocked by the lead or a quorum"),
    "idle": ("", "not asked"),
}
"""The mark and the description of each status of a tile."""
NAMED_FROM = 8
"""Strength from which a tile has room for the state's name instead of its code."""


class Box(NamedTuple):
    """A tile's position and size, as fractions of the whole treemap."""

    left: float
    top: float
    width: float
    height: float


def treemap(weights: Sequence[float]) -> Iterator[Box]:
    """Yield the tiles of a squarified treemap, for descending weights."""
    areas = [ASPECT * weight / sum(weights) for weight in weights]
    x = y = 0.0
    while areas:
        is_column, side = ASPECT - x >= 1 - y, min(ASPECT - x, 1 - y)
        depths = [sum(areas[: k + 1]) / side for k in range(len(areas))]
        _, last = min((max(areas[0] / depth**2, depth**2 / areas[k]), k) for k, depth in enumerate(depths))
        depth, offset = depths[last], 0.0
        for area in areas[: last + 1]:
            length = area / depth
            if is_column:
                yield Box(x / ASPECT, y + offset, depth / ASPECT, length)
            else:
                yield Box((x + offset) / ASPECT, y, length / ASPECT, depth)
            offset += length
        x, y = (x + depth, y) if is_column else (x, y + depth)
        areas = areas[last + 1 :]


def state_tiles(model: CeasefireModel, snapshot: Snapshot, now: float) -> str:
    """Return the HTML of the partners' tiles and their legend."""
    weights = model.world.weight
    partners = [k for k in range(len(tables.states())) if k != model.world.ukraine_state and weights[k] > 0]
    partners.sort(key=lambda k: -weights[k])
    probabilities: dict[tuple[int, str | None, int | None], float] = {
        (row.actor - FIRST_STATE, tables.sectors()[row.sector].name, row.tier): row.y
        for row in model.log
        if row.event == Event.OPTION_CHOSEN
    }
    tiles, statuses = "", []
    for k, (x, y, width, height) in zip(partners, treemap([weights[k] for k in partners]), strict=True):
        state, activities = tables.states()[k], snapshot.responder(k)
        shown = max(activities, key=lambda each: (each.option is not None, each.tier or 0))
        statuses.append(status := "blocked" if shown.what == BLOCKED else shown.option or "idle")
        is_known = shown.option and not overrides_decisions(model.parties.responders[k], CAST["states"])
        probability = probabilities.get((k, shown.sector, shown.tier)) if is_known else None
        is_named = weights[k] >= NAMED_FROM
        classes = ["party", status]
        if shown.what == DELIVERED:
            classes.append("arrived")
        if is_named:
            classes.append("named")
        label = state.name if is_named else state.iso3
        if state.rules_out_troops:
            label += "*"
        tiles += f"""<li class="{" ".join(classes)}"
            style="--x:{x:.3%};--y:{y:.3%};--w:{width:.3%};--h:{height:.3%}"><div class="tile" tabindex="0">
            <b>{label}</b>
            <span>{STATUSES[status][0]} {"" if probability is None else f"{probability:.0%}"}</span></div>
            <p class="tip"><b>{state.name}</b>, strength {weights[k]:g}. Public pledge: {escape(state.pledge)}.
            {"".join(response_text(each, now) for each in activities)}</p></li>"""
    legend = "".join(
        f'<li class="{status}"><i>{mark}</i>{words}: {statuses.count(status)}</li>'
        for status, (mark, words) in STATUSES.items()
        if status != "blocked" or status in statuses
    )
    return f"""<div class="partners"><h3>How the partners decide</h3><ul class="key">{legend}</ul>
        <ul class="states">{tiles}</ul><p><small>A tile’s area is the state’s strength. It shows the state’s choice at
        the highest tier that asked it, and the probability that it would respond. An underlined response has arrived.
        * Its pledge rules out troops. Point at a tile or select it for the reasons.</small></p></div>"""


def response_text(activity: Activity, now: float) -> str:
    """Return a line of HTML on a state's response to one tier, with its reasons."""
    if activity.tier is None:
        return f"<br>{activity.why}"
    what = activity.what
    if activity.strength is not None:
        what += f" {activity.strength:.1f} points of strength"
    if activity.until is not None:
        what += f" a response, due in {activity.until - now:.0f} h"
    return f"<br><b>Tier {activity.tier}, breach {at(activity.sector or '')}: {what}.</b> {activity.why}"
