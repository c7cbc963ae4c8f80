"""Summarise a whole run as a timeline of Russia's violations, the partners' responses and the ending, and draw it."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from html import escape
from typing import NamedTuple

from analysis.one_run.history import EXPANDED_ATTACK, INCURSION, History
from ceasefire.page.dashboard.model import NOTABLE
from environment.log import Event, Row, record
from environment.model import CeasefireModel
from environment.rules.draws import DAY
from environment.support.formatting import counted, format_percent

WIDE, LANE = 1000, 22
"""Width of a timeline in the units of its drawing, and the height of each of its two lanes in pixels."""
MARKS = {"minor": 5, "incursion": 13, "major": LANE - 1}
"""The height of each kind of violation, by its CSS class."""
KEY = {
    "major": "major attack",
    "incursion": "incursion",
    "minor": "fire or strikes",
    "responding": "respond",
    "asked": "do not",
}
READ = {*NOTABLE, Event.CASE_OPENED, Event.OPTION_CHOSEN, Event.STRATEGIC_REVIEW}
"""The events that a timeline needs."""


class Attack(NamedTuple):
    """A Russian violation at its highest level. Its start and sector identify it in runs that share random numbers."""

    start: float
    sector: str
    level: int
    day: float  # on which it reached that level

    @property
    def kind(self) -> str:
        """Its key in `MARKS`."""
        return {EXPANDED_ATTACK: "major", INCURSION: "incursion"}.get(self.level, "minor")


class Response(NamedTuple):
    """One call on the partners: how many states were asked, and how many respond. Blocked ones do not."""

    day: float
    asked: int
    responding: int


@dataclass
class Timeline:
    """What happened in a run, up to its `last_day`. `ending` is a phrase."""

    horizon: float
    last_day: float
    ending: str
    is_war: bool = False
    attacks: list[Attack] = field(default_factory=list)
    responses: list[Response] = field(default_factory=list)
    changes: list[Row] = field(default_factory=list)  # of reliability and of the US stance

    @property
    def major_attacks(self) -> list[Attack]:
        """The violations that became major attacks."""
        return [attack for attack in self.attacks if attack.level == EXPANDED_ATTACK]

    def avoided(self, other: Timeline) -> list[Attack]:
        """Return the major attacks of another run that this one lacks, although its cease-fire was still in force."""
        own = {(attack.start, attack.sector) for attack in self.major_attacks}
        return [
            attack
            for attack in other.major_attacks
            if (attack.start, attack.sector) not in own and attack.day < self.last_day
        ]

    def summary(self) -> str:
        """Return sentences on the major attacks and the responses."""
        count = counted(len(self.major_attacks), "major attack") if self.major_attacks else "No major attack"
        attacks = f"{count} in {counted(int(self.last_day), 'day')}."
        asked = sum(response.asked for response in self.responses)
        if not asked:
            return f"{attacks} No partner is asked."
        share = sum(response.responding for response in self.responses) / asked
        return f"{attacks} Partners meet {format_percent(share, 0)} of requests."


def run_to_timeline(model: CeasefireModel) -> Timeline:
    """Run a model to its ending, and return its timeline. If a user's agent raises, the error is the ending."""
    failure = ""
    try:
        model.run()
    except Exception as error:  # noqa: BLE001 - the dashboard must open, so that its user can step up to the error
        failure = f"{type(error).__name__}: {error}"
    day, log = int(model.live.state["now"]) / DAY, model.live.log
    history = History((record(row) for row in log if row.event in READ), model.world)
    return Timeline(
        horizon=model.world.horizon / DAY,
        last_day=day,
        ending=f"the run fails on day {int(day)} ({failure})" if failure else _ending_phrase(history),
        is_war=history.ending not in ("", "survived"),
        attacks=_attacks(history),
        responses=_responses(history),
        changes=[row for row in log if row.event in (Event.RELIABILITY_CHANGES, Event.STANCE_FIXED)],
    )


def _ending_phrase(history: History) -> str:
    if history.ending == "survived":
        return "lasts"
    how = {"collapse": "collapses", "direct_war": "direct war"}.get(
        history.ending, f"{history.renouncer} renounces"
    )
    return f"{how} on day {int(history.end // 24)}"


def _attacks(history: History) -> list[Attack]:
    russian = (each for each in history.violations if each.side == "Russia")
    return [Attack(each.start, each.sector, each.level, each.steps[-1][0] / 24) for each in russian]


def _responses(history: History) -> list[Response]:
    """Return the calls on the partners. Those about the war come after the ending, and are left out."""
    calls = (call for case in history.cases for tier in case.tiers.values() for call in tier.calls)
    return sorted(
        Response(call.t / 24, asked, len(call.without(*call.sent).responding))
        for call in calls
        if (asked := len(call.choices.keys() - call.sent))
    )


def draw_timeline(
    timeline: Timeline, settings: str, days: float, avoided: Sequence[Attack], today: float = 0.0
) -> str:
    """Return the HTML of a timeline whose axis has `days` days, with marks at each `avoided` attack and at `today`."""

    def strokes(css_class: str, marks: Iterable[tuple[float, float]], base: int) -> str:
        path = "".join(f"M{WIDE * day / days:.1f},{base}v{-height:.1f}" for day, height in marks)
        return f'<path class="{css_class}" d="{path}"/>'

    svg = ""
    for kind, height in MARKS.items():
        svg += strokes(kind, ((each.day, height) for each in timeline.attacks if each.kind == kind), LANE)
    full = LANE - 3
    svg += strokes("asked", ((each.day, full) for each in timeline.responses), 2 * LANE)
    shares = ((each.day, full * each.responding / each.asked) for each in timeline.responses)
    svg += strokes("responding", shares, 2 * LANE)
    svg += strokes("change", ((row.time / DAY, 2 * LANE) for row in timeline.changes if row.time), 2 * LANE)
    end = timeline.last_day / days
    svg += f'<path class="axis" d="M0,{LANE}H{WIDE * end:.1f}M0,{2 * LANE}H{WIDE * end:.1f}"/>'
    war = f'<div class="war" style="left:{end:.2%}">War</div>' if timeline.is_war else ""
    outlines = "".join(f'<i class="avoided" style="left:{attack.day / days:.2%}"></i>' for attack in avoided)
    played = f'<i class="today" style="left:{today / days:.2%}"></i>' if today else ""
    return f"""<div class="timeline"><p class="outcome"><b>{escape(settings)}</b> {escape(timeline.ending)}</p>
        <div class="lanes" role="img" aria-label="{timeline.summary()}"><span class="russia">Russia</span>
        <span class="partners">Partners</span><div class="plot">
        <svg viewBox="0 0 {WIDE} {2 * LANE}" height="{2 * LANE}" preserveAspectRatio="none">{svg}</svg>
        {outlines}{war}{played}</div></div></div>"""


def draw_days(days: float) -> str:
    """Return the HTML of an axis of days, with few enough labels for a phone."""
    interval = next((each for each in (1, 2, 5, 10, 30, 60, 120, 365) if days / each <= 5), 1825)
    ticks = "".join(
        f'<span style="left:{day / days:.2%}">{day or "day 0"}</span>'
        for day in range(0, int(days) + 1, interval)
    )
    return f'<div class="days">{ticks}</div>'


def draw_axis(days: float, today: float, has_avoided: bool) -> str:
    """Return the HTML of the days and the key that the timelines share."""
    key = "".join(f'<li><i class="{kind}"></i>{words}</li>' for kind, words in KEY.items())
    if has_avoided:
        key += '<li><i class="avoided"></i>attack averted</li>'
    if today:
        key += f'<li class="played"><i></i>day {int(today)}</li>'
    return f'<div aria-hidden="true">{draw_days(days)}<ul class="key">{key}</ul></div>'
