"""Show the partner states in the Mesa dashboard as tiles, with each one's choice and strength."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from html import escape
from typing import NamedTuple

from agents.doing import Activity, Snapshot
from analysis.one_run.account import blockage
from analysis.wording.places import at
from ceasefire.page.dashboard.breach import hours, open_breaches
from ceasefire.page.dashboard.model import history_of
from environment.data import tables
from environment.model import CeasefireModel
from environment.narration.choice_words import reason_phrases
from environment.narration.responses import BLOCKED, Call, TierResponse
from environment.support.formatting import counted, listed

STATUSES = {
    "force": ("sends forces", "sends combat forces"),
    "support": ("supports", "supports without combat"),
    "decline": ("declines", "declines"),
    "blocked": ("is blocked", "is blocked"),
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


class Tile(NamedTuple):
    """What a state does after one call, and whether its response has arrived."""

    status: str = "idle"
    has_arrived: bool = False
    call: Call | None = None


def strongest(responses: Iterable[TierResponse]) -> dict[str, Tile]:
    """Return each partner's strongest response. Of equal ones, one that has arrived counts, and then the latest."""
    tiles = []
    for response in responses:
        call = response.latest
        tiles += [
            (state, Tile(status, state in response.arrivals, call)) for state, status in call.statuses.items()
        ]
    return dict(sorted(tiles, key=lambda each: (-[*STATUSES].index(each[1].status), each[1].has_arrived)))


def _subject(model: CeasefireModel) -> tuple[str, Mapping[int, TierResponse]]:
    """Return the heading of the tiles, and the responses that they show: those that the tier cards describe."""
    to_war = history_of(model).responses.to_war
    if any(response.calls for response in to_war.values()):
        return "Each partner’s strongest response to the war", to_war
    if breach := next(iter(open_breaches(model)), None):
        return f"Each partner’s strongest response {at(breach.sector)}, in any tier", breach.tiers
    return "How the partners decide", {}


def state_tiles(model: CeasefireModel, snapshot: Snapshot, now: float) -> str:
    """Return the HTML of the partners' tiles and their legend."""
    (subject, responses), weights = _subject(model), model.world.weight
    partners = [k for k in range(len(tables.states())) if k != model.world.ukraine_state and weights[k] > 0]
    partners.sort(key=lambda k: -weights[k])
    tiles, statuses, asked = "", [], strongest(responses.values())
    blocked = {
        number: states
        for number, each in sorted(responses.items())
        if (states := each.latest.having(BLOCKED))
    }
    for k in partners:
        state, activities = tables.states()[k], snapshot.responder(k)
        status, has_arrived, _ = asked.get(state.name, Tile())
        statuses.append(status)
        label = f"{state.name}*" if state.rules_out_troops else state.name
        choice, _ = STATUSES[status]
        arrival = " ✓" if has_arrived else ""
        tip = f"<b>{state.name}</b>, strength {weights[k]:g}. Public pledge: {escape(state.pledge)}."
        tip += "".join(response_text(each, now) for each in activities)
        blocks = "".join(
            f' <span class="blocked">blocked at tier {number}</span>'
            for number, states in blocked.items()
            if state.name in states
        )
        words = "" if status == BLOCKED else f" <b>{choice}{arrival}</b>"
        tile = with_tip(f"<span>{label}</span>{words}{blocks}", state.name, tip)
        tiles += f'<li class="party {status}" style="--strength:{weights[k] / weights[partners[0]]:.1%}">{tile}</li>'
    entries = [
        (status, words, statuses.count(status))
        for status, (_, words) in STATUSES.items()
        if status != BLOCKED
    ]
    entries += [(BLOCKED, f"blocked at tier {number}", len(states)) for number, states in blocked.items()]
    legend = "".join(
        f'<li class="{status}"><i>&nbsp;</i>{words}: {count}</li>' for status, words, count in entries
    )
    css_class = "partners" if asked or model.totals.commitments_called else "partners empty"
    return f"""<div class="{css_class}"><div class="title-row"><h3>{subject}</h3>
        <ul class="key">{legend}</ul></div><p class="reasons">{main_reasons(asked, responses)}</p>
        <small>{TILE_KEY}</small><ul class="states">{tiles}</ul></div>"""


def main_reasons(tiles: Mapping[str, Tile], responses: Mapping[int, TierResponse]) -> str:
    """Return a sentence with the most common reason for each option on the tiles, and one on each blocked tier."""
    if not tiles:
        return "No partner is being asked to respond."
    clauses, sentences = [], []
    for option, verb in VERBS.items():
        events = (
            call.choices[state] for state, (status, _, call) in tiles.items() if call and status == option
        )
        counts = Counter(reason for event in events for reason in reason_phrases(event))
        for reason, count in counts.most_common(1):
            clauses.append(f"<b>{verb}</b> because {reason} ({counted(count, 'state')})")
    if clauses:
        sentences.append(f"Most often, a state {listed(clauses)}.")
    for number, response in responses.items():
        if response.latest.having(BLOCKED):
            sentences.append(f"At tier {number}, {blockage(response.latest)}.")
    return " ".join(sentences) or "No particular reason is recorded for these choices."


def response_text(activity: Activity, now: float) -> str:
    """Return a line of HTML on a state's response to one tier, with its reasons."""
    if activity.tier is None:
        return f"<br>{activity.why}"
    occasion = f"breach {at(activity.sector)}" if activity.sector else "open war"
    progress = ""
    if activity.strength is not None:
        progress = f" It has delivered {activity.strength:.1f} points of strength."
    elif activity.until is not None:
        progress = f" Its response is due in {hours(activity.until - now)}."
    return f"<br><b>Tier {activity.tier}, {occasion}.</b> {activity.why}{progress}"
