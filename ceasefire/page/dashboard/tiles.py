"""Show the partner states in the Mesa dashboard as tiles, with each one's choice and strength."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from html import escape

from agents.doing import BLOCKED, DELIVERED, Activity, Snapshot
from ceasefire.page.dashboard.model import final_rows, recent_rows, renunciation
from ceasefire.page.replay.map import at
from environment.data import tables
from environment.log import Event, record
from environment.model import CeasefireModel
from environment.narration.choice_words import reason_phrases
from environment.support.formatting import counted, listed

STATUSES = {
    "force": ("sends forces", "sends combat forces"),
    "support": ("supports", "supports without combat"),
    "decline": ("declines", "declines"),
    "blocked": ("is blocked", "is blocked by the lead or a quorum"),
    "idle": ("not asked", "not asked"),
}
"""The words for each status on a tile, and in the legend."""
TILE_KEY = (
    "Each state’s choice at its highest tier. ✓ Has arrived. * Rules out troops. Bars show strength. "
    "Reliability is a partner’s chance of responding to a typical breach."
)
VERBS = {"decline": "declines", "support": "only supports", "force": "sends combat forces"}
TILE_NOTE = "Select a state’s tile for its reasons and its probability of responding."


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
    tiles, statuses, choices = "", [], []
    for k in partners:
        state, activities = tables.states()[k], snapshot.responder(k)
        shown = max(
            activities, key=lambda each: (each.option is not None, each.sector is None, each.tier or 0)
        )
        statuses.append(status := "blocked" if shown.what == BLOCKED else shown.option or "idle")
        if shown.option and shown.what != BLOCKED:
            choices.append(shown)
        label = f"{state.name}*" if state.rules_out_troops else state.name
        choice, _ = STATUSES[status]
        arrival = " ✓" if shown.what == DELIVERED else ""
        tip = f"<b>{state.name}</b>, strength {weights[k]:g}. Public pledge: {escape(state.pledge)}."
        tip += "".join(response_text(each, now) for each in activities)
        tile = with_tip(f"<span>{label}</span> <b>{choice}{arrival}</b>", state.name, tip)
        tiles += f'<li class="party {status}" style="--strength:{weights[k] / weights[partners[0]]:.1%}">{tile}</li>'
    legend = "".join(
        f'<li class="{status}"><i>&nbsp;</i>{words}: {statuses.count(status)}</li>'
        for status, (_, words) in STATUSES.items()
        if status != "blocked" or status in statuses
    )
    is_about_war = renunciation(model) and final_rows(model, Event.WAR_ANSWERED)
    title = "How the partners respond to the war" if is_about_war else "How the partners decide"
    is_empty = not model.totals.commitments_called and set(statuses) <= {"idle"}
    css_class = "partners empty" if is_empty else "partners"
    return f"""<div class="{css_class}"><div class="title-row"><h3>{title}</h3>
        <ul class="key">{legend}</ul></div><p class="reasons">{main_reasons(model, choices)}</p>
        <ul class="states">{tiles}</ul><small>{TILE_KEY}</small></div>"""


def main_reasons(model: CeasefireModel, choices: Sequence[Activity]) -> str:
    """Return a sentence with the most common reason for each option among some choices of the partners."""
    if not choices:
        return "No partner is being asked to respond."
    logged = {}
    for event in (record(row) for row in recent_rows(model) if row.event == Event.OPTION_CHOSEN):
        is_about_war = event["case"] is None
        logged[event["actor"], event["tier"], None if is_about_war else event["sector"]] = event
    clauses = []
    for option, verb in VERBS.items():
        events = (logged[each.who, each.tier, each.sector] for each in choices if each.option == option)
        counts = Counter(reason for event in events for reason in reason_phrases(event))
        for reason, count in counts.most_common(1):
            clauses.append(f"<b>{verb}</b> because {reason} ({counted(count, 'state')})")
    if not clauses:
        return "No particular reason is recorded for these choices."
    return f"Most often, a state {listed(clauses)}."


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
