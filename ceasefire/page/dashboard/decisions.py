"""Show how Russia decides in the Mesa dashboard: the values of peace, war and its recent options, as bars.

The event log does not record these values, so a replay follows the run and notes them. The model is not changed.
"""

from __future__ import annotations

import copy
import math
from collections.abc import Sequence
from itertools import islice
from typing import Any
from weakref import WeakKeyDictionary

from analysis.one_run.history import LEVEL_PHRASES
from analysis.wording.places import at
from ceasefire.game.news import when
from ceasefire.page.dashboard.model import fatal_violation, history_of, rows_since
from ceasefire.page.dashboard.peace_or_war import Weighing, reviews_by_built_in_rule, weigh, weighing_at
from environment.data import tables
from environment.engine import questions
from environment.engine.agenda import EventKind
from environment.engine.compiled_scenario import RUSSIA
from environment.engine.live import LiveRun
from environment.engine.registry import CAST
from environment.log import Event, Row
from environment.model import CeasefireModel
from environment.rules.draws import DAY, HOUR
from environment.support.formatting import format_percent, typeset

OPTION_NAMES = {
    Event.OPPORTUNITY: ("Comply", *(phrase.removeprefix("a ").capitalize() for phrase in LEVEL_PHRASES[1:])),
    Event.REVIEW: ("Stop", "Continue", "Escalate"),
}
BAR_NOTES = (
    "The bars are points of expected utility, and their scales differ. Better options are more likely to be taken (✓).",
    "Peace and war are valued for the day of Russia’s next review, with the forces and the experience that it has "
    "today. Its gain from war is assumed, and grows as its forces recover. The response that it expects depends on "
    "the partners’ promises, and on what it has seen them do.",
)
BAR_KEY = "Bars show what Russia expects each option to be worth, in points. ✓ marks its choice."
NO_OPPORTUNITY = (
    '<div class="empty"><h4>Opportunities for a violation</h4><p>Russia has had none yet.</p></div>'
)
NOT_BEST = '<p class="why">Not its best option: it is assumed to err at times.</p>'
HELD_BACK = '<p class="why">It chose to fire, but the recent truce held it back.</p>'
ONLY_BUILT_IN = "<p>The values of this decision are shown only for runs of the built-in agents.</p>"


class _Recorder:
    """Stand in for the built-in Russia in the event loop, and record the values of its options at each decision."""

    def __init__(self, live: LiveRun) -> None:
        self.replay = copy.copy(live)
        self.replay.begin(live.seed)
        self.state = self.replay.state
        self.state["own"][RUSSIA] = questions.IN_PYTHON
        self.values: dict[tuple[int, int, int], list[float]] = {}  # by time, event and sector
        self.orders: dict[tuple[int, int], int] = {}  # levels chosen at opportunities, by time and sector
        self.weighing: Weighing | None = None  # at the latest strategic review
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
                self.orders[now, int(seen["sector"])] = level = russia.at_opportunity.compiled(leader, seen)
                return float(level)
            case questions.AT_REVIEW:
                russia.weighs_review.compiled(leader, seen)
                self.values[now, Event.REVIEW, int(seen["sector"])] = leader["options"][:3].tolist()
                return float(russia.at_review.compiled(leader, seen))
            case questions.GIVES_UP:
                self.weighing = weigh(leader, self.state["outlook"][0])
                return float(russia.gives_up.compiled(leader, self.state["outlook"][0]))
            case questions.LEARNS:
                russia.learns.compiled(leader, int(x), bool(y), hours)
            case questions.LEARNS_DELAY:
                russia.learns_delay.compiled(leader, int(x), y, hours)
        return 0.0


_RECORDERS: WeakKeyDictionary[CeasefireModel, _Recorder] = WeakKeyDictionary()


def _recorded(model: CeasefireModel) -> _Recorder | None:
    """Return the model's recorder, brought up to date; None unless the built-in agents reproduce the run."""
    if type(model.parties.leaderships[RUSSIA]) is not CAST["russia"]:
        return None
    if model not in _RECORDERS or _RECORDERS[model].replay.seed != model.live.seed:
        _RECORDERS[model] = _Recorder(model.live)
    recorder = _RECORDERS[model]
    if recorder.agrees:
        recorder.follow(model.live)
    return recorder if recorder.agrees else None


def option_values(model: CeasefireModel, decision: Row) -> list[float] | None:
    """Return the expected utility of each option at one of Russia's logged decisions, relative to the first option.

    Return None if the built-in agents do not reproduce the model's log, or Russia does not use its built-in rule.
    """
    recorder = _recorded(model)
    values = recorder.values.get((decision.time, decision.event, decision.sector)) if recorder else None
    if values is None:
        return None
    return [value - values[0] for value in values if math.isfinite(value)]


def _russia_renounced(model: CeasefireModel) -> bool:
    return history_of(model).renouncer == "Russia"


def _next_review(model: CeasefireModel) -> int | None:
    """Return the time of Russia's next strategic review; None if the run ends before it."""
    reviews = (entry.time for entry in model.agenda.waiting(EventKind.STRATEGIC) if entry.actor == RUSSIA)
    return None if model.over else next(reviews, None)


def shown_weighing(model: CeasefireModel) -> Weighing | None:
    """Return how Russia weighs peace against war at its next review, or did when it renounced; None if unknown.

    A renunciation is read from the replay, because Russia has since learned from the response to its war.
    """
    if not reviews_by_built_in_rule(model, RUSSIA):
        return None
    if _russia_renounced(model):
        recorder = _recorded(model)
        return recorder.weighing if recorder else None
    review = _next_review(model)
    return None if review is None else weighing_at(model, review)


def shown_decisions(model: CeasefireModel) -> list[Row]:
    """Return the order and latest review of Russia's fatal or most severe violation, or else its latest decision."""
    violations, fatal = model.state.violations, fatal_violation(model)
    worst = max(range(model.world.sectors), key=lambda k: violations.level[k])
    names = [each.name for each in tables.sectors()]
    sector = names.index(fatal.sector) if fatal and fatal.side == "Russia" else worst
    began = violations.began[sector]
    rows = rows_since(model, began) if violations.level[sector] else []
    own = [row for row in rows if row.actor == RUSSIA and row.sector == sector]
    latest = (row for row in reversed(model.log) if row.actor == RUSSIA and row.event in OPTION_NAMES)
    order = [row for row in own if row.event == Event.OPPORTUNITY and row.time == began]
    return order + [row for row in own if row.event == Event.REVIEW][-1:] or list(islice(latest, 1))


def russias_options(model: CeasefireModel) -> str:
    """Return HTML bar charts of Russia's values of peace and war, and of its options at its recent decisions."""
    charts = _peace_or_war(model)
    if not _russia_renounced(model):
        decisions = "".join(_decision(model, row) for row in shown_decisions(model))
        charts += decisions or NO_OPPORTUNITY
    return f'<div class="options russia"><h3>How Russia decides</h3>{charts}<small>{BAR_KEY}</small></div>'


def _peace_or_war(model: CeasefireModel) -> str:
    weighing, names = shown_weighing(model), ("Keep the peace", "Renounce it")
    if _russia_renounced(model):
        heading = f"<h4>Peace or war<span>{when(model.now / HOUR)}</span></h4>"
        if weighing is None:
            return f"{heading}<p>Russia chose war.</p>{ONLY_BUILT_IN}"
        reason = NOT_BEST if round(weighing.war, 1) < round(weighing.peace, 1) else ""
        return f"""{heading}{_bars(names, (weighing.peace, weighing.war), taken=1)}{reason}
            <p>Its chance of renouncing was {format_percent(weighing.probability)}.</p>"""
    if model.over or not reviews_by_built_in_rule(model, RUSSIA):
        return ""
    if weighing is None or (review := _next_review(model)) is None:
        return "<h4>Peace or war<span>no further choice</span></h4>"
    heading = f"<h4>Peace or war<span>next choice on day {review // DAY}</span></h4>"
    return heading + _bars(names, (weighing.peace, weighing.war))


def _was_held_back(model: CeasefireModel, decision: Row) -> bool:
    """Return whether Russia chose to fire at an opportunity, but the restraint of a truce prevented it."""
    recorder = _recorded(model)
    if recorder is None or decision.event != Event.OPPORTUNITY:
        return False
    return recorder.orders[decision.time, decision.sector] != decision.level


def _decision(model: CeasefireModel, decision: Row) -> str:
    event, values = Event(decision.event), option_values(model, decision)
    place = at(tables.sectors()[decision.sector].name)
    heading = f"<h4>{event.name.capitalize()} {place}<span>{when(decision.time / HOUR)}</span></h4>"
    if values is None:
        return heading + ONLY_BUILT_IN
    taken = decision.level if event == Event.OPPORTUNITY else int(decision.x)
    chart = heading + _bars(OPTION_NAMES[event], values, taken)
    if _was_held_back(model, decision):
        return chart + HELD_BACK
    if round(values[taken], 1) < round(max(values), 1):
        return chart + NOT_BEST
    return chart


def _bars(names: Sequence[str], values: Sequence[float], taken: int | None = None) -> str:
    low, html = min(0.0, *values), ""
    span = max(0.0, *values) - low or 1.0
    for k, (name, value) in enumerate(zip(names, values, strict=False)):
        classes, label = ("bar taken", f"{name} ✓") if k == taken else ("bar", name)
        html += f"""<div class="{classes}"><span>{label}</span>
            <span class="track"><i style="left:{(min(value, 0) - low) / span:.1%};width:{abs(value) / span:.1%}"></i>
            <b style="left:{-low / span:.1%}"></b></span><span>{typeset(value, 1)}</span></div>"""
    return html
