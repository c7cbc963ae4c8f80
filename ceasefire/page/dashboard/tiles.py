"""Show the partner states in the Mesa dashboard as tiles, with each one's strength, probability and choice."""

from __future__ import annotations

from html import escape

from agents.doing import BLOCKED, DELIVERED, Activity, Snapshot
from ceasefire.page.dashboard.model import final_rows, recent_rows, renunciation
from ceasefire.page.replay.map import at
from environment.data import tables
from environment.engine.questions import overrides_decisions
from environment.engine.registry import CAST
from environment.log import FIRST_STATE, Event
from environment.model import CeasefireModel

STATUSES = {
    "force": ("F", "uses force"),
    "support": ("S", "supports without combat"),
    "decline": ("×", "declines"),
    "blocked": ("–", "is blocked by the lead or a quorum"),
    "idle": ("", "not asked"),
}
"""The mark and the description of each status of a tile."""
TILE_NOTE = (
    "A tile shows a state’s choice at its highest tier, its probability of responding and its strength (bar). "
    "Underlined: has arrived. * Rules out troops. Select a state for its reasons."
)


def with_tip(html: str, name: str, tip: str) -> str:
    """Return HTML with a tooltip that the pointer, the keyboard and screen readers can reach. Escape closes it."""
    tip_id = f"tip-{name.replace(' ', '-')}"
    return f"""<div class="tile" tabindex="0" role="group" aria-label="{name}" aria-describedby="{tip_id}"
        onkeydown="this.nextElementSibling.hidden = event.key == 'Escape'"
        onblur="this.nextElementSibling.hidden = false">{html}</div>
        <p class="tip" id="{tip_id}" role="tooltip">{tip}</p>"""


def state_tiles(model: CeasefireModel, snapshot: Snapshot, now: float) -> str:
    """Return the HTML of the partners' tiles and their legend."""
    weights = model.world.weight
    partners = [k for k in range(len(tables.states())) if k != model.world.ukraine_state and weights[k] > 0]
    partners.sort(key=lambda k: -weights[k])
    probabilities: dict[tuple[int, str | None, int | None], float] = {
        (
            row.actor - FIRST_STATE,
            tables.sectors()[row.sector].name if row.case >= 0 else None,
            row.tier,
        ): row.y
        for row in recent_rows(model)
        if row.event == Event.OPTION_CHOSEN
    }
    tiles, statuses = "", []
    for k in partners:
        state, activities = tables.states()[k], snapshot.responder(k)
        shown = max(
            activities, key=lambda each: (each.option is not None, each.sector is None, each.tier or 0)
        )
        statuses.append(status := "blocked" if shown.what == BLOCKED else shown.option or "idle")
        is_known = shown.option and not overrides_decisions(model.parties.responders[k], CAST["states"])
        probability = probabilities.get((k, shown.sector, shown.tier)) if is_known else None
        classes = f"party {status} arrived" if shown.what == DELIVERED else f"party {status}"
        label = f"{state.name}*" if state.rules_out_troops else state.name
        chance = "" if probability is None else f"{probability:.0%}"
        tip = f"<b>{state.name}</b>, strength {weights[k]:g}. Public pledge: {escape(state.pledge)}."
        tip += "".join(response_text(each, now) for each in activities)
        tile = with_tip(f"<b>{label}</b> <span>{STATUSES[status][0]} {chance}</span>", state.name, tip)
        tiles += (
            f'<li class="{classes}" style="--strength:{weights[k] / weights[partners[0]]:.1%}">{tile}</li>'
        )
    legend = "".join(
        f'<li class="{status}"><i>{mark}</i>{words}: {statuses.count(status)}</li>'
        for status, (mark, words) in STATUSES.items()
        if status != "blocked" or status in statuses
    )
    is_about_war = renunciation(model) and final_rows(model, Event.WAR_ANSWERED)
    title = "How the partners respond to the war" if is_about_war else "How the partners decide"
    return f"""<div class="partners"><div class="title-row"><h3>{title}</h3>
        <ul class="key">{legend}</ul></div><ul class="states">{tiles}</ul></div>"""


def response_text(activity: Activity, now: float) -> str:
    """Return a line of HTML on a state's response to one tier, with its reasons."""
    if activity.tier is None:
        return f"<br>{activity.why}"
    occasion = f"breach {at(activity.sector)}" if activity.sector else "open war"
    progress = ""
    if activity.strength is not None:
        progress = f" It has delivered {activity.strength:.1f} points of strength."
    elif activity.until is not None:
        progress = f" Its response is due in {activity.until - now:.0f} h."
    return f"<br><b>Tier {activity.tier}, {occasion}.</b> {activity.why}{progress}"
