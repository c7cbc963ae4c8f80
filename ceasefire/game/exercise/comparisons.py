"""Sentences and tables that compare regimes and orders, for the debriefs of both versions of the exercise."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import lru_cache

from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SMALL_SHARE, SmallAmount, is_change
from analysis.wording import phrases
from ceasefire.game.crises import MOST_CRISES
from ceasefire.game.exercise import content
from ceasefire.game.exercise.facts import CeasefireFacts, Play
from ceasefire.game.exercise.figures import cell, figure_words, small_amount
from ceasefire.game.exercise.story import ORDERS, ORDERS_GIVEN
from ceasefire.game.treaties import RESPONSES, Regime
from environment.support.formatting import format_points, listed

SHOWN = {"survival": 1, "war_risk": -1, "cost": -1}
"""The measures of a comparison, each with the sign that makes more of it better."""
LASTS = "Lasts"
NOUNS = {
    "survival": "three-year survival",
    "war_risk": "the risk of direct war",
    "cost": "the yearly cost",
    "lesser_violations": "the yearly number of lesser violations",
}


def survival_of(facts: CeasefireFacts, regime: Regime) -> float:
    """Return the share of a regime's cease-fires that last three years."""
    return facts.measures(regime)["survival"].value


def level_words(facts: CeasefireFacts, regime: Regime, measure: str = "survival") -> str:
    """Format one measure of a regime, without its margin."""
    return figure_words(measure, facts.measures(regime)[measure].value)


def points_words(change: Estimate) -> str:
    """Format the size of a difference in survival, with its margin."""
    return (
        f"{format_points(abs(change.value))} ±{format_points(change.high - change.value)} percentage points"
    )


def is_rise(change: Estimate, small: SmallAmount = SMALL_SHARE) -> bool:
    """Return whether the verdict on a paired difference is that it rises. The default suits survival."""
    return is_change(change, small) and change.value > 0


def measure_rises(facts: CeasefireFacts, before: Regime, after: Regime, measure: str) -> bool:
    """Return whether `change_words` says that a change of regime raises a measure."""
    small = small_amount(measure, facts.measures(before)[measure].value)
    return is_rise(facts.change(before, after, measure), small)


def change_words(facts: CeasefireFacts, before: Regime, after: Regime, measure: str) -> str:
    """Return a clause on what a change of regime does to a measure."""
    change, noun = facts.change(before, after, measure), NOUNS[measure]
    if measure == "survival":
        return phrases.change(noun, survival_of(facts, before), survival_of(facts, after), change)
    small = small_amount(measure, facts.measures(before)[measure].value)
    clause = phrases.trend(noun, change, small)
    if not is_change(change, small):
        return clause
    old, new = (level_words(facts, each, measure) for each in (before, after))
    if old == new:
        return f"{clause} slightly"
    unit = " deliveries of military support" if measure == "cost" else ""
    return f"{clause} from {old} to {new}{unit}"


def ranked_rows(
    facts: CeasefireFacts, own: Regime | None, regimes: Mapping[str, Regime]
) -> list[content.Row]:
    """Return the rows of a table of regimes, the most durable first."""
    return [
        {
            "mine": regimes[label] == own,
            "label": label,
            "cells": [cell(name, facts.measures(regimes[label])[name]) for name in SHOWN],
        }
        for label in sorted(regimes, key=lambda label: -survival_of(facts, regimes[label]))
    ]


def _outcome(facts: CeasefireFacts, play: Play) -> str:
    end = facts.situation(play)
    kind, _, war_after = end["ending"]
    verb = {"collapse": "Collapses", "abrogation": "Renounced", "direct_war": "Direct war"}.get(kind)
    if verb is None:
        return LASTS
    return f"{verb} on day {end['day']}, then direct war" if war_after else f"{verb} on day {end['day']}"


@lru_cache(maxsize=MOST_CRISES)  # a debrief asks about each crisis several times
def _outcomes(facts: CeasefireFacts, crisis: Play) -> dict[str, str]:
    """Return what follows each order in the crisis that a play has reached, if the promise is kept afterwards."""
    return {order: _outcome(facts, facts.finished(crisis.then(order))) for order in RESPONSES}


def _later_deciding_order(facts: CeasefireFacts, play: Play, crisis: Play) -> str:
    """Return a clause on the last order of a finished play that decides its ending, if that comes after a crisis."""
    kind = facts.situation(play)["ending"][0]
    for later, given in reversed(play.crises[len(crisis.orders) + 1 :]):
        endings = {facts.situation(facts.finished(later.then(order)))["ending"][0] for order in RESPONSES}
        if endings != {kind}:
            return f"Decided by a later order: {ORDERS[given].lower()} on day {facts.situation(later)['day']}"
    return ""


def _replay_rows(facts: CeasefireFacts, play: Play, crisis: Play, given: str) -> Iterator[content.Row]:
    """Yield a row for each order in a crisis of a finished play. The given order has the play's own ending."""
    for order in RESPONSES:
        replay = play if order == given else facts.finished(crisis.then(order))
        sentences = (_outcome(facts, replay), _later_deciding_order(facts, replay, crisis))
        yield {
            "mine": order == given,
            "label": f"Day {facts.situation(crisis)['day']}: {ORDERS[order].lower()}",
            "cells": [{"text": ". ".join(filter(None, sentences))}],
        }


def decisive_days(facts: CeasefireFacts, play: Play) -> list[str]:
    """Return the days of a finished play on which another order would have changed whether the cease-fire lasted."""
    lasts, days = _outcome(facts, play) == LASTS, []
    for crisis, given in play.crises:
        same_fate = [order for order, text in _outcomes(facts, crisis).items() if (text == LASTS) == lasts]
        if given in same_fate and len(same_fate) < len(RESPONSES):  # without `given`, a later order decided
            days.append(f"day {facts.situation(crisis)['day']}")
    return days


def replayed_orders(facts: CeasefireFacts, play: Play) -> content.Section:
    """Replay each crisis with each order on the player's own random numbers."""
    rows: list[content.Row] = []
    days_by_order: dict[str, list[str]] = {}
    false_alarms = []
    for crisis, given in play.crises:
        day = facts.situation(crisis)["day"]
        days_by_order.setdefault(given, []).append(f"day {day}")
        if facts.is_false_alarm(crisis):
            false_alarms.append(f"day {day}")
        rows += _replay_rows(facts, play, crisis, given)
    deeds = [f"{ORDERS_GIVEN[order]} on {listed(days)}." for order, days in days_by_order.items()]
    if false_alarms:
        deeds.append(f"No major attack was in fact under way on {listed(false_alarms, 'or')}.")
    title = "No single order of yours decided whether the cease-fire lasted"
    if decisive := decisive_days(facts, play):
        verb = "ended" if _outcome(facts, play) == LASTS else "saved"
        title = f"Your choice on {listed(decisive)} mattered: another order would have {verb} the cease-fire"
    return {
        "key": "orders",
        "step": "Your orders",
        "title": title,
        "text": [
            " ".join(deeds),
            "A replay is hindsight about one cease-fire.",
            "It does not show which order had the best odds. An order comes after an attack has begun, "
            "whereas a promise can also deter attacks and a return to war.",
        ],
        "heads": ["Order", "Your cease-fire, replayed"],
        "rows": rows,
        "note": "Each other order is replayed with the same luck. Your promise then replaces any later orders.",
    }
