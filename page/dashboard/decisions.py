"""Show how Russia decides in the Mesa dashboard: the value of each option at its recent decisions, as bars.

The event log does not record these values, so a replay follows the run and notes them. The model is not changed.
"""

from __future__ import annotations

import copy
import math
from itertools import islice
from typing import Any
from weakref import WeakKeyDictionary

from analysis.one_run.history import LEVEL_PHRASES
from environment.data import tables
from environment.engine import questions
from environment.engine.compiled_scenario import RUSSIA
from environment.engine.live import LiveRun
from environment.engine.registry import CAST
from environment.log import Event, Row
from environment.model import CeasefireModel
from environment.rules.draws import HOUR
from game.news import when
from page.dashboard.model import rows_since
from page.replay.map import at

OPTION_NAMES = {
    Event.OPPORTUNITY: ("Comply", *(phrase.removeprefix("a ").capitalize() for phrase in LEVEL_PHRASES[1:])),
    Event.REVIEW: ("Stop", "Continue", "Escalate"),
}


class _Recorder:
    """Stand in for the built-in Russia in the event loop, and record the values of its options at each decision."""

    def __init__(self, live: LiveRun) -> None:
        self.replay = copy.copy(live)
        self.replay.begin(live.seed)
        self.state = self.replay.state
        self.state["own"][RUSSIA] = questions.IN_PYTHON
        self.values: dict[tuple[int, int, int], list[float]] = {}  # by time, event and sector
        self.agrees = True  # whether the replay has reproduced the run so far

    def follow(self, live: LiveRun) -> None:
        """Replay what has happened in a run since the last call."""
        known = len(self.replay.log)
        questions.ASKED.models.append(self)
        try:
            self.replay.follow(live)
        finally:
            questions.ASKED.models.pop()
        self.agrees = self.replay.log[known:] == live.log[known:]

    def answer(self, question: int, who: int, x: float, y: float) -> float:
        """Return the built-in Russia's answer to a question of the event loop."""
        russia: Any = CAST["russia"]
        leader, seen = self.state["leaders"][who], self.state["situation"][0]
        now = int(self.state["now"])
        hours = now / HOUR
        match question:
            case questions.AT_OPPORTUNITY:
                russia.weighs_levels.compiled(leader, seen)
                self.values[now, Event.OPPORTUNITY, int(seen["sector"])] = leader["options"].tolist()
                return float(russia.at_opportunity.compiled(leader, seen))
            case questions.AT_REVIEW:
                russia.weighs_review.compiled(leader, seen)
                self.values[now, Event.REVIEW, int(seen["sector"])] = leader["options"][:3].tolist()
                return float(russia.at_review.compiled(leader, seen))
            case questions.GIVES_UP:
                return float(russia.gives_up.compiled(leader, self.state["outlook"][0]))
            case questions.LEARNS:
                russia.learns.compiled(leader, int(x), bool(y), hours)
            case questions.LEARNS_DELAY:
                russia.learns_delay.compiled(leader, int(x), y, hours)
        return 0.0


_RECORDERS: WeakKeyDictionary[CeasefireModel, _Recorder] = WeakKeyDictionary()


def option_values(model: CeasefireModel, decision: Row) -> list[float] | None:
    """Return the expected utility of each option at one of Russia's logged decisions, relative to the first option.

    Return None if the built-in agents do not reproduce the model's log, or Russia does not use its built-in rule.
    """
    if type(model.parties.leaderships[RUSSIA]) is not CAST["russia"]:
        return None
    if model not in _RECORDERS or _RECORDERS[model].replay.seed != model.live.seed:
        _RECORDERS[model] = _Recorder(model.live)
    recorder = _RECORDERS[model]
    if recorder.agrees:
        recorder.follow(model.live)
    values = recorder.values.get((decision.time, decision.event, decision.sector))
    if values is None or not recorder.agrees:
        return None
    return [value - values[0] for value in values if math.isfinite(value)]


def shown_decisions(model: CeasefireModel) -> list[Row]:
    """Return the order and latest review of Russia's most severe current violation, or else its latest decision."""
    violations = model.state.violations
    sector = max(range(model.world.sectors), key=lambda k: violations.level[k])
    began = violations.began[sector]
    rows = rows_since(model, began) if violations.level[sector] else []
    own = [row for row in rows if row.actor == RUSSIA and row.sector == sector]
    latest = (row for row in reversed(model.log) if row.actor == RUSSIA and row.event in OPTION_NAMES)
    order = [row for row in own if row.event == Event.OPPORTUNITY and row.time == began]
    return order + [row for row in own if row.event == Event.REVIEW][-1:] or list(islice(latest, 1))


def russias_options(model: CeasefireModel) -> str:
    """Return HTML bar charts of the value of Russia's options at its recent decisions."""
    charts = "".join(_bars(row, option_values(model, row)) for row in shown_decisions(model))
    return f"""<div class="options russia"><h3>How Russia decides</h3>
        {charts or "<p>Russia has had no opportunity for a violation yet.</p>"}
        <p><small>Expected utility, relative to the first option; scales differ.
        Better options are more likely to be taken (✓). A recent truce can hold back minor fire.</small></p></div>"""


def _bars(decision: Row, values: list[float] | None) -> str:
    event = Event(decision.event)
    place = at(tables.sectors()[decision.sector].name)
    html = f"<h4>{event.name.capitalize()} {place}<span>{when(decision.time / HOUR)}</span></h4>"
    if values is None:
        return f"{html}<p>The values are shown only for runs of the built-in agents.</p>"
    taken = decision.level if event == Event.OPPORTUNITY else int(decision.x)
    low, span = min(values), max(values) - min(values) or 1.0
    for k, (name, value) in enumerate(zip(OPTION_NAMES[event], values, strict=False)):
        classes, label = ("bar taken", f"{name} ✓") if k == taken else ("bar", name)
        html += f"""<div class="{classes}"><span>{label}</span>
            <span class="track"><i style="left:{(min(value, 0) - low) / span:.1%};width:{abs(value) / span:.1%}"></i>
            <b style="left:{-low / span:.1%}"></b></span><span>{value:z.1f}</span></div>"""
    return html
