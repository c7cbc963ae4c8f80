"""The texts and timelines of the web app's "Take a seat" screens, as data for ``seat.js``."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from analysis.estimation.reported import NORMAL_95, Estimate
from analysis.estimation.verdicts import SMALL_SHARE, Verdict, verdict_of
from analysis.one_run.account import cause_of_ending
from analysis.wording import phrases
from analysis.wording.phrases import trend
from analysis.wording.places import at
from ceasefire.game import orders, wording
from ceasefire.game.core import Game
from ceasefire.game.debrief import COST, under_orders
from ceasefire.game.decision import Decision
from ceasefire.game.hidden import FIXED
from ceasefire.game.news import LEVELS, RECENT_HOURS, course_of, when
from ceasefire.game.seats import OPTIONS
from ceasefire.page.replay.rows import Row, rounded_hour
from environment.data import tables
from environment.engine.compiled_scenario import SIDES
from environment.state import ATTACK
from environment.support.formatting import listed

OPTION_NAMES = {
    **{key: f"Order {level}" for key, level in zip(OPTIONS["opportunity"], LEVELS, strict=True)},
    "comply": "Comply",
    "stop": "Stop",
    "persist": "Continue",
    "escalate": "Escalate",
    "hold": "Hold and report",
    "retaliate": "Retaliate",
    "keep": "Keep the cease-fire",
    "renounce": "Renounce the cease-fire",
    "decline": "Decline",
    "support": "Support without combat",
    "force": "Send combat forces",
    "each": "Let each state decide",
}
COLOURS = {"russia": "ru", "ukraine": "ua"}
DELEGATE = "delegate"
"""The choice in a link that leaves a decision to the built-in agent."""


class Summary(NamedTuple):
    """The choices and outcomes of a finished game, the cause of its ending, and its timeline row without a name."""

    choices: tuple[str, ...]
    outcomes: dict[str, Any]
    cause: str
    row: dict[str, Any]


def link_choices(game: Game) -> tuple[str, ...]:
    """Return a game's choices as a link holds them, with `DELEGATE` for those of the built-in agent."""
    return tuple(
        DELEGATE if number in game.delegated else each for number, each in enumerate(game.choices, 1)
    )


def introduction(game: Game) -> dict[str, Any]:
    """Return the game's identity, the choices so far, the standing order and the player's briefing."""
    setup, [seat] = game.course.setup, game.seats
    return {
        "version": setup.version,
        "game": f"{game.seed}-{game.replication}",
        "party": wording.seat_name(seat),
        "choices": list(link_choices(game)),
        "picked": wording.PICKED if setup.crisis else "",
        "order": game.standing_orders[seat],
        "orders": [(order, wording.ORDERS[order]) for order in orders.offered(seat)],
        "briefing": game.briefing.split("\n\n"),
    }


def decision_screen(decision: Decision, earlier: Sequence[Decision]) -> dict[str, Any]:
    """Return the title, facts, timeline and options of a decision. They contain only what the seat knows."""
    delegated = decision.delegated
    return {
        "when": when(decision.situation["hours"]),
        "title": _title(decision),
        "sector": _sector(decision),
        "facts": list(decision.facts.items()),
        "news": [line for line in decision.news if line != delegated],
        "delegated": delegated,
        "timeline": _known_timeline(decision, earlier),
        "options": [
            {"key": key, "name": OPTION_NAMES[key], "text": _option_detail(OPTION_NAMES[key], label)}
            for key, label in decision.labels.items()
        ],
    }


def _option_detail(name: str, label: str) -> str:
    """Return an option's description without an opening that only repeats its name."""
    text = label[len(name) + 2 :] if label.startswith((f"{name}.", f"{name}:")) else label
    return phrases.capital(text)


def _sector(decision: Decision) -> str | None:
    index = int(decision.situation.get("sector", -1))
    return tables.sectors()[index].name if index >= 0 else None


def _title(decision: Decision) -> str:
    seen, place = decision.situation, at(_sector(decision) or "")
    match decision.kind:
        case "call" if seen["at_war"]:
            return "The war has resumed. You are asked to respond."
        case "call":
            return f"Monitors see {LEVELS[seen['level']]} {place}. You are asked to respond."
        case "opportunity":
            return f"You have an opportunity to break the cease-fire {place}."
        case "review":
            return f"Your violation {place} has lasted {seen['age']:.0f} hours."
        case "reply":
            return f"Russia continues {LEVELS[seen['assessed_level']]} {place}."
    return "Your leadership reviews the cease-fire."


def _known_timeline(decision: Decision, earlier: Sequence[Decision]) -> dict[str, Any] | None:
    """Return rows of what the seat has recently learned about the decision's sector, or None if there is nothing."""
    seen, sector, now = decision.situation, _sector(decision), decision.situation["hours"]
    age = seen["clock"] if decision.kind == "call" else seen.get("age")
    start = now - (age or RECENT_HOURS)
    recent = (each for each in (*earlier, decision) if each.situation["hours"] >= start - 0.01)
    known = (event for each in recent for event in each.events)
    events = [event for event in known if event["sector"] == sector and event["hours"] >= start - 0.01]
    if sector is None or not events:
        return None
    own = Row("Your forces", COLOURS.get(decision.seat, "pa"))
    if decision.kind == "call":
        own = Row(SIDES[seen["accused"]], COLOURS[SIDES[seen["accused"]].lower()])
        own.note(start, "The clock of the case starts.")
    if age:
        own.bar(start, now)
    rows = {"own": own, "monitors": Row("Verification", "mo"), "response": Row("Response", "pa")}
    for event in events:
        is_call = event["topic"] == "call"
        row = rows.get("response" if is_call else event["topic"], rows["monitors"])
        row.note(event["hours"], event["text"], is_call=is_call)
    return {
        "title": f"Hours since the {'breach' if age else 'first event shown'}",
        "from": rounded_hour(start if age else events[0]["hours"]),
        "now": rounded_hour(now),
        "rows": [vars(row) for row in rows.values() if row.notes],
    }


def ending_screen(game: Game, built_in: Summary) -> dict[str, Any]:
    """Return the player's finished cease-fire beside the built-in agent's, and a list of the player's decisions."""
    played = summary(game)
    own, other = played.outcomes, built_in.outcomes
    if played != built_in:
        comparison = f"With the model’s own agent in your seat, on the same random numbers, it {wording.ending(other)}."
    elif len(game.delegated) < len(game.choices):
        comparison = "The model’s own agent would have made the same choices."
    else:
        comparison = "The model’s own agent made every choice."
    return {
        "title": f"Your cease-fire {wording.ending(own)}.",
        "kind": own["ending"],
        "cause": played.cause,
        "comparison": comparison,
        "hours": 24 * max(float(each["days_survived"]) for each in (own, other)),
        "rows": [played.row | {"name": "Yours"}, built_in.row | {"name": "The model’s"}],
        "delegated": " ".join(under_orders(game.course).values()),
        "news": game.closing_news,
        "decisions": [
            {
                "when": when(each.situation["hours"]),
                "title": _title(each),
                "option": choice,
                "chosen": OPTION_NAMES[choice],
                "by": "The model" if each.number in game.delegated else "You",
            }
            for each, choice in zip(game.earlier_decisions, game.choices, strict=True)
        ],
        "hindsight": _hindsight(game),
    }


def _hindsight(game: Game) -> str:
    """Return the debrief's note on what is simulated again, and on costs if the player was asked to respond."""
    note = f"What you could not know is drawn again, except {listed(FIXED)}."
    if any(question.kind == "call" for question in game.course.asked):
        return f"{note} {COST}"
    return note


def summary(game: Game) -> Summary:
    """Summarise a finished game. Its timeline row shows its duration and Russia's major attacks."""
    run, outcomes = game.course.run, game.outcomes or {}
    history, row = course_of(run.rows, run.scenario.world), Row("", "ru")
    for attack in history.violations:
        began, level = attack.steps[-1]
        if level == ATTACK:
            end = min(attack.end, history.end)
            fate = "halted" if attack.halted else "called off" if attack.called_off else "still under way"
            row.bar(began, end)
            row.note(began, f"Major attack {at(attack.sector)}, {fate} after {end - began:.0f} hours.")
    row.note(history.end, f"The cease-fire {wording.ending(outcomes)}.")
    return Summary(game.choices, outcomes, cause_of_ending(history), vars(row) | {"until": history.end})


def option_estimates(decision: Mapping[str, Any], runs: int, days: Any) -> dict[str, Any]:
    """Return the estimates for one decision of a debrief, with sentences that give their 95% Monte Carlo margins.

    All numbers are rounded here and none in the browser, so that equal probabilities are shown as equal.
    """
    first, has_month = decision["options"][0], decision["hours"] / 24.0 + 30.0 < days
    options = [
        row
        | {
            "name": OPTION_NAMES[row["option"]],
            "lasting": _percent(row["survival"]),
            "margin": f"±{100 * NORMAL_95 * row['survival_error']:.0f}",
            "lines": [
                *([_month(row)] if has_month else []),
                f"Risk of direct war: {row['war']:.1%} ±{100 * NORMAL_95 * row['war_error']:.1f}.",
                *([_cost(row)] if decision["kind"] == "call" else []),
                *([] if row is first else [_difference(row, OPTION_NAMES[first["option"]], runs)]),
            ],
        }
        for row in decision["options"]
    ]
    told = {key: decision[key] for key in ("built_in", "later")}
    return {"runs": runs, "days": float(days), **told, "options": options}


def _percent(share: float) -> int:
    """Round a share to a whole percentage, with halves always up, so that differences between options are kept."""
    return int(round(100 * share, 6) + 0.5)


def _cost(row: Mapping[str, Any]) -> str:
    return f"Cost: {row['cost']:.1f} ±{NORMAL_95 * row['cost_error']:.1f} deliveries of military support."


def _month(row: Mapping[str, Any]) -> str:
    return f"Lasts the next 30 days: {_percent(row['month'])}% ±{100 * NORMAL_95 * row['month_error']:.0f}."


def _difference(row: Mapping[str, Any], reference: str, runs: int) -> str:
    """Return a sentence on an option's paired difference in survival from the reference option."""
    value = row["survival_difference"]
    difference = Estimate.around(value, NORMAL_95 * row["survival_difference_error"], runs)
    size = f"{100 * value:+.1f} ±{100 * (difference.high - value):.1f} points"
    if verdict_of(difference, SMALL_SHARE) is Verdict.CHANGE:
        return f"{'More' if value > 0 else 'Fewer'} last than with “{reference}”: {size}."
    return f"Compared with “{reference}”, {trend('survival', difference, SMALL_SHARE)}: {size}."
