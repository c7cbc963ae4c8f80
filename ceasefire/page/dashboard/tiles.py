"""Show the partner states in the Mesa dashboard as tiles, with each one's choice and strength."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from html import escape

from agents.doing import BLOCKED, DELIVERED, Activity, Snapshot
from ceasefire.page.dashboard.breach import BreachSnapshot
from ceasefire.page.dashboard.model import recent_rows
from ceasefire.page.replay.map import at
from environment.data import tables
from environment.log import Event, record
from environment.model import CeasefireModel
from environment.narration.choice_words import reason_phrases
from environment.support.formatting import counted, listed

STATUSES = {
    "force": ("sends forces", "sends combat forces"),
    "support": ("supports", "supports without combat"),
    "decline": ("declines", "declines throughout"),
    "blocked": ("is blocked", "is blocked by the lead or a quorum"),
    "idle": ("not asked", "not asked"),
}
"""The words for each status on a tile, and in the legend."""
TILE_KEY = (
    "✓ Has arrived. * Rules out troops. Bars show strength. Select a tile for its reasons at each tier."
)
VERBS = {"decline": "declines", "support": "only supports", "force": "sends combat forces"}


def with_tip(html: str, name: str, tip: str) -> str:
    """Return HTML with a tooltip that the pointer, the keyboard and screen readers can reach. Escape closes it."""
    tip_id = f"tip-{name.replace(' ', '-')}"
    return f"""<div class="tile" tabindex="0" role="group" aria-label="{name}" aria-describedby="{tip_id}"
        onkeydown="this.nextElementSibling.hidden = event.key == 'Escape'"
        onfocus="this.nextElementSibling.scrollIntoView({{block: 'nearest'}})"
        onblur="this.nextElementSibling.hidden = false">{html}</div>
        <p class="tip" id="{tip_id}" role="tooltip">{tip}</p>"""


def _status(activity: Activity) -> str:
    return "blocked" if activity.what == BLOCKED else activity.option or "idle"


def _is_about_war(activity: Activity) -> bool:
    return activity.tier is not None and activity.sector is None


def strongest(activities: Sequence[Activity]) -> Activity:
    """Return a state's strongest choice about the war, if it was asked about one, or else about the breach.

    Of equal choices, one that has arrived comes first, and then the one at the highest tier.
    """
    candidates = [*filter(_is_about_war, activities)] or activities
    return max(
        candidates,
        key=lambda each: (-[*STATUSES].index(_status(each)), each.what == DELIVERED, each.tier or 0),
    )


def _subject(snapshot: BreachSnapshot, shown: Sequence[Activity]) -> str:
    """Return the heading of the tiles, which names what the states were asked about."""
    if any(map(_is_about_war, shown)):
        return "Each partner’s strongest response to the war"
    if snapshot.breach:
        return f"Each partner’s strongest response {at(snapshot.breach['sector'])}, in any tier"
    return "How the partners decide"


def state_tiles(model: CeasefireModel, snapshot: Snapshot, now: float) -> str:
    """Return the HTML of the partners' tiles and their legend, for the breach that the tier cards describe."""
    in_breach, weights = BreachSnapshot(model), model.world.weight
    partners = [k for k in range(len(tables.states())) if k != model.world.ukraine_state and weights[k] > 0]
    partners.sort(key=lambda k: -weights[k])
    tiles, responses = "", []
    for k in partners:
        state, activities = tables.states()[k], snapshot.responder(k)
        shown = strongest(in_breach.responder(k))
        responses.append(shown)
        status = _status(shown)
        label = f"{state.name}*" if state.rules_out_troops else state.name
        choice, _ = STATUSES[status]
        arrival = " ✓" if shown.what == DELIVERED else ""
        tip = f"<b>{state.name}</b>, strength {weights[k]:g}. Public pledge: {escape(state.pledge)}."
        tip += "".join(response_text(each, now) for each in activities)
        tile = with_tip(f"<span>{label}</span> <b>{choice}{arrival}</b>", state.name, tip)
        tiles += f'<li class="party {status}" style="--strength:{weights[k] / weights[partners[0]]:.1%}">{tile}</li>'
    statuses = [*map(_status, responses)]
    choices = [each for each in responses if _status(each) in VERBS]
    legend = "".join(
        f'<li class="{status}"><i>&nbsp;</i>{words}: {statuses.count(status)}</li>'
        for status, (_, words) in STATUSES.items()
        if status != "blocked" or status in statuses
    )
    is_empty = not model.totals.commitments_called and set(statuses) <= {"idle"}
    css_class = "partners empty" if is_empty else "partners"
    return f"""<div class="{css_class}"><div class="title-row"><h3>{_subject(in_breach, responses)}</h3>
        <ul class="key">{legend}</ul></div><p class="reasons">{main_reasons(model, choices)}</p>
        <small>{TILE_KEY}</small><ul class="states">{tiles}</ul></div>"""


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
