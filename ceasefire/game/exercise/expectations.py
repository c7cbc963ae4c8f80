"""The gauges of what Russia expects after an order, and why they have moved.

The reasons are inferred from the stored readings. ``tests/game/test_exercise_story.py`` checks each against the run.
"""

from __future__ import annotations

from collections.abc import Iterator

from analysis.wording.limits import BROKEN_PROMISE
from ceasefire.game.crises import LEARNING_DAYS, Belief
from ceasefire.game.exercise import content
from ceasefire.game.exercise.facts import Facts, Play
from ceasefire.game.treaties import RESPONSES
from environment.support.formatting import format_percent

LABELS = ("chance of a joint response to a major attack", "share of the responding forces that will fight")
NOUNS = ("chance", "share")
BY_STANDING = "Russia expects nothing of you while Ukraine's record of compliance is poor."
BY_LEARNING = "Between crises, Russia learns from other responses and refusals, and weighs recent ones most."
DRIFT = 1
"""The percentage points by which rounding and a week's forgetting can move a gauge."""
WRITTEN_OFF = Belief(0.0, 0.0)
"""What Russia expects while it takes the United States to be disengaged (R27)."""
REASONS = {
    "standing_lost": "Russia expects you to stay out for now, whatever you have done. In the model, your backing "
    "depends on Ukraine's own compliance, and monitors have confirmed too many recent violations by Ukraine.",
    "standing_regained": "Ukraine's record of compliance, on which your backing depends, has recovered. Russia "
    "therefore no longer expects you to stay out.",
    "came": "The chance rose because enough help arrived in time.",
    "came_otherwise": "The chance rose despite your order, because enough help arrived in time in another response.",
    "war": "The reading includes the response to Russia's new war.",
    "waits": "Russia counts a refusal only after it has waited for help in vain.",
    "support_counts": "Support counts as a response, although you promised force.",
    "fell_short": "The chance fell because Russia saw less arrive than you had promised.",
    "late": "The chance fell because too little help arrived in time, in this crisis or after another violation.",
    "more_force": "The share rose because more of the help came to fight than Russia had expected.",
    "less_force": "The share fell because less of the help came to fight than Russia had expected.",
    "force_withheld": "The share fell because Russia expected force, and you did not use it.",
    "uncapped": BROKEN_PROMISE,
    "unmoved": "On balance, Russia has hardly changed its mind. It counts only help that is large and timely enough.",
}


def expectations(facts: Facts, play: Play) -> content.Beliefs:
    """Return how Russia's expectations have changed since a play's last order, and why."""
    earlier, now = facts.situation(play.before), facts.situation(play)
    before, after = Belief(*earlier["belief"]), Belief(*now["learned"])
    day = min(earlier["day"] + LEARNING_DAYS, now["day"])
    if after == WRITTEN_OFF:
        note = [REASONS["standing_lost"]]
    elif before == WRITTEN_OFF:
        note = [REASONS["standing_regained"]]
    else:
        reasons = [*_of_chance(play, before, after), *_of_share(facts, play, before, after)] or ["unmoved"]
        if now["day"] < earlier["day"] + LEARNING_DAYS and now.get("ending", [])[:2] == [
            "abrogation",
            "Russia",
        ]:
            reasons.append("war")
        memory = (
            "The partners' reputation does not fade."
            if facts.learns_reputation
            else "Its memory fades with time."
        )
        note = [*(REASONS[each] for each in reasons), memory]
    return {
        "title": f"What Russia expects on day {day}, compared with just before your order",
        "gauges": [
            {"value": _movement(old, new), "share": new, "label": label}
            for old, new, label in zip(before, after, LABELS, strict=True)
        ],
        "note": " ".join([*_between_crises(facts, play), *note]),
    }


def _between_crises(facts: Facts, play: Play) -> Iterator[str]:
    """Yield sentences on any gauge that does not start where it ended after the previous order."""
    if not play.before.orders:
        return
    crisis = facts.situation(play.before)
    ended, starts = Belief(*crisis["learned"]), Belief(*crisis["belief"])
    moves = [
        f"the {noun} went from {format_percent(old)} to {format_percent(new)}"
        for noun, old, new in zip(NOUNS, ended, starts, strict=True)
        if old != new
    ]
    if moves:
        yield f"Between the last reading and your order, {' and '.join(moves)}."
        yield BY_STANDING if WRITTEN_OFF in (ended, starts) else BY_LEARNING


def _points(old: float, new: float) -> int:
    return round(100 * (new - old))


def _movement(old: float, new: float) -> str:
    if old == new:
        return f"Unchanged at {format_percent(new)}"
    if abs(_points(old, new)) <= DRIFT:
        return f"About the same: {format_percent(new)}"
    return f"{'Up' if new > old else 'Down'} from {format_percent(old)} to {format_percent(new)}"


def _breaks_promise(play: Play) -> bool:
    return RESPONSES.index(play.orders[-1]) < RESPONSES.index(play.regime.doctrine.major)


def _of_chance(play: Play, before: Belief, after: Belief) -> Iterator[str]:
    """Yield the `REASONS` for the change in the chance of a response."""
    change = _points(before.responds, after.responds)
    if change < -DRIFT:
        yield "fell_short" if _breaks_promise(play) else "late"
        return
    if change > DRIFT:
        yield "came_otherwise" if play.orders[-1] == "decline" else "came"
    if _breaks_promise(play):
        yield "support_counts" if play.orders[-1] == "support" else "waits"


def _of_share(facts: Facts, play: Play, before: Belief, after: Belief) -> Iterator[str]:
    """Yield the `REASONS` for the change in the share that is expected to fight."""
    change, promise = _points(before.fights, after.fights), play.regime.doctrine.major
    if change < -DRIFT:
        yield "force_withheld" if _breaks_promise(play) and promise == "force" else "less_force"
    elif change > DRIFT:
        yield (
            "uncapped"
            if _breaks_promise(play) and promise == "support" and not facts.caps_force
            else "more_force"
        )
