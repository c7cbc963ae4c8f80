"""Plot a run over time for the Mesa dashboard. Each drawing reads only what has happened since the previous one."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from itertools import groupby
from weakref import WeakKeyDictionary

from ceasefire.page.dashboard.model import current_hour, ending_words, has_failed
from ceasefire.page.dashboard.timeline import draw_days
from ceasefire.page.replay.playback import LEVELS
from environment.engine.compiled_scenario import SIDES
from environment.log import OPTIONS, STANCES, Event, Row
from environment.model import CeasefireModel
from environment.rules.draws import DAY

WIDE, HIGH = 700, 60
"""Width of a plot in the units of its drawing, and its height in pixels."""
MOST_STEPS = 600
"""Number of steps from which a line is thinned."""
WAR = 6.0
"""The height of war in the plot of violations, which is one above a major attack."""
OPTION_LABELS = ("decline", "support", "combat forces")
"""The labels of the lines for the `OPTIONS`."""
NAMED_CHANGES = 6
"""Number of the latest changes that are listed below the chart."""


class Line:
    """A step line in a plot. Each of its steps is a day and a value."""

    def __init__(self, css_class: str = "") -> None:
        self.css_class, self.label = css_class, ""
        self.steps: list[tuple[float, float]] = []

    @property
    def last_value(self) -> float:
        """The value at the end of the line."""
        return self.steps[-1][1]

    def add(self, day: float, value: float, label: str) -> None:
        """Extend the line. If it grows too long, keep only the highest and the last value of each short interval."""
        self.label = label
        if not self.steps or value != self.last_value:
            self.steps.append((day, value))
        if len(self.steps) > MOST_STEPS:
            kept, interval = self.steps[:1], 3 * max(day, 1.0) / MOST_STEPS
            for _, group in groupby(self.steps[1:], key=lambda step: step[0] // interval):
                steps = list(group)
                kept += [max(steps, key=lambda step: step[1]), steps[-1]]
            self.steps = kept


class _Lines:
    """The lines of one run's chart, and a description of the change on each day that had one."""

    def __init__(self, log: list[Row]) -> None:
        self.log, self._rows_read, self._collections_read = log, 0, 0
        self._ongoing: list[dict[int, int]] = [{} for _ in SIDES]
        self.levels = [Line(side.lower()) for side in SIDES]
        self.choices = [Line("quiet" if option == "decline" else option) for option in OPTIONS]
        self.beliefs: dict[int, Line] = defaultdict(Line)
        self.changes: dict[float, dict[int, str]] = defaultdict(dict)  # by day and kind of event
        for line, name in zip(self.levels + self.choices, (*SIDES, *OPTION_LABELS), strict=True):
            line.add(0.0, 0, f"{name}: none")

    def update(self, model: CeasefireModel) -> None:
        """Read the new rows of the event log and of the data collector, which may lack Russia's beliefs."""
        for row in self.log[self._rows_read :]:
            self._add(row)
        collected, now = model.datacollector.model_vars, current_hour(model)
        hours = collected.get("hours", [])
        for tier in range(1, model.world.tiers.size + 1):
            beliefs = collected.get(f"belief_{tier}", [])[self._collections_read :]
            for hour, belief in zip(hours[self._collections_read :], beliefs, strict=False):
                self.beliefs[tier].add(min(hour, now) / 24, round(belief, 2), f"tier {tier}: {belief:.0%}")
        self._rows_read, self._collections_read = len(self.log), len(hours)

    def _add(self, row: Row) -> None:
        day = row.time / DAY
        if Event.VIOLATION_BEGINS <= row.event <= Event.HALTED:
            self._ongoing[row.actor][row.sector] = row.level if row.event <= Event.VIOLATION_ESCALATES else 0
            level = max(self._ongoing[row.actor].values())
            self.levels[row.actor].add(day, level, f"{SIDES[row.actor]}: {LEVELS[level] or 'none'}")
        elif row.event == Event.OPTION_CHOSEN:
            count = self.choices[int(row.x)].last_value + 1
            self.choices[int(row.x)].add(day, count, f"{OPTION_LABELS[int(row.x)]}: {count}")
        elif row.event == Event.RELIABILITY_CHANGES:
            self.changes[day][row.event] = f"reliability {row.x:.0%}"
        elif row.event == Event.STANCE_FIXED:
            self.changes[day][row.event] = f"US {STANCES[int(row.x)]}"
        elif row.event == Event.STATE_WITHDRAWS:
            self.changes[day][row.event] = "withdrawal"


_LINES: WeakKeyDictionary[CeasefireModel, _Lines] = WeakKeyDictionary()


def course(model: CeasefireModel) -> str:
    """Return HTML with plots of the violations, the partners' choices and Russia's beliefs, and marks for changes."""
    if model not in _LINES or _LINES[model].log is not model.log:
        _LINES[model] = _Lines(model.log)
    run, today = _LINES[model], current_hour(model) / 24
    run.update(model)
    last, is_war = max(7.0, today), has_failed(model)
    levels = [_ended_in_war(line, today) for line in run.levels] if is_war else run.levels
    severest = (WAR, "war") if is_war else (5.0, "5")
    most_choices = max(10.0, *(line.last_value for line in run.choices))
    choices = run.choices if any(line.last_value for line in run.choices) else []
    plots = [
        ("Most severe violation, from 0 (none) to 5 (a major attack)", *severest, levels),
        ("Partners’ choices so far", most_choices, f"{most_choices:.0f}", choices),
        ("Russia’s belief that a deployed tier responds", 1.0, "100%", list(run.beliefs.values())),
    ]
    marks = sorted({round(WIDE * day / last) for day in run.changes})
    rules = "".join(f'<path class="change" d="M{x},0V{HIGH}"/>' for x in marks)
    ending = ""
    if model.over:
        rules += f'<path class="end" d="M{WIDE * today / last:.1f},0V{HIGH}"/>'
        ending = f"<p><b>{ending_words(model)}</b></p>"
    html = "".join(_plot(*plot, rules, today, last) for plot in plots if plot[-1])
    return f'<div class="chart">{html}</div>{ending}{_changes_note(run.changes)}'


def _plot(
    title: str, top: float, top_label: str, lines: Sequence[Line], rules: str, today: float, last_day: float
) -> str:
    """Return one plot, with the SVG of some upright `rules`. Its labels are HTML, to keep their size at any width."""
    svg, labels = f'<path class="axis" d="M0,0V{HIGH}H{WIDE}"/>{rules}', ""
    lines = sorted(lines, key=lambda line: line.last_value)
    ends = [HIGH - max(8, HIGH * line.last_value / top) for line in lines]  # clear of the axis
    for line, y in zip(lines, _apart(ends), strict=True):
        turns = "".join(
            f"H{WIDE * day / last_day:.1f}V{HIGH * (1 - value / top):.1f}" for day, value in line.steps
        )
        start, end = HIGH * (1 - line.steps[0][1] / top), WIDE * today / last_day
        svg += f'<path class="line {line.css_class}" d="M0,{start:.1f}{turns}H{end:.1f}"/>'
        place = f"left:{today / last_day:.1%};top:{y:.0f}px"
        labels = f'<li class="{line.css_class}" style="{place}">{line.label}</li>{labels}'
    return f"""<h4>{title}</h4><div class="plot"><div aria-hidden="true">
        <span class="scale">{top_label}</span><span class="scale zero">0</span>
        <svg viewBox="0 0 {WIDE} {HIGH}" height="{HIGH}" preserveAspectRatio="none">{svg}</svg>
        {draw_days(last_day)}</div><ul>{labels}</ul></div>"""


def _ended_in_war(violations: Line, day: float) -> Line:
    """Return a copy of a side's line of violations that rises to war on a day."""
    line = Line(violations.css_class)
    line.steps = [*violations.steps, (day, WAR)]
    line.label = f"{violations.css_class.capitalize()}: at war"
    return line


def _changes_note(changes: dict[float, dict[int, str]]) -> str:
    """Return a paragraph that names the latest marked changes, or an empty string if there are none."""
    if not changes:
        return ""
    latest = [
        f"{' and '.join(changes[day].values())} on day {int(day)}" for day in list(changes)[-NAMED_CHANGES:]
    ]
    return f"<p>Dashed lines mark changes, most recently: {'; '.join(latest)}.</p>"


def _apart(heights: Sequence[float]) -> list[float]:
    """Return y positions for line labels, given from the lowest up, spaced apart and kept below the plot's top."""
    found: list[float] = []
    for height in heights:
        found.append(min(height, found[-1] - 14) if found else height)
    return [max(y, 14 * k) for k, y in enumerate(reversed(found))][::-1]
