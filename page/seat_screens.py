"""The texts and timelines of the web app's "Take a seat" screens, as data for ``seat.js``."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from analysis.one_run.history import History
from environment import tables
from environment.compiled_scenario import SIDES
from environment.formatting import listed
from environment.log import record
from game import wording
from game.core import Game
from game.debrief import Debrief, Z
from game.decision import Decision
from game.hidden import FIXED
from game.news import LEVELS, RECENT_HOURS, when
from game.seats import OPTIONS
from page.map import at
from page.replay_rows import Row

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
    "force": "Use force",
    "each": "Let each state decide",
}
COLOURS = {"russia": "ru", "ukraine": "ua"}


def introduction(game: Game) -> dict[str, Any]:
    """Return the game's identity, the choices so far and the player's briefing."""
    return {
        "game": f"{game.seed}-{game.replication}",
        "party": wording.seat_name(game.seats[0]),
        "choices": list(game.choices),
        "picked": wording.PICKED if game.record()["crisis"] else "",
        "briefing": game.briefing.split("\n\n"),
    }


def decision_screen(decision: Decision, earlier: Sequence[Decision]) -> dict[str, Any]:
    """Return the title, facts, timeline and options of a decision. They contain only what the seat knows."""
    return {
        "when": when(decision.situation["hours"]),
        "title": _title(decision),
        "sector": _sector(decision),
        "facts": list(decision.facts.items()),
        "news": decision.news,
        "timeline": _known_timeline(decision, earlier),
        "options": [
            {"key": key, "name": OPTION_NAMES[key], "text": _option_detail(OPTION_NAMES[key], label)}
            for key, label in decision.labels.items()
        ],
    }


def _option_detail(name: str, label: str) -> str:
    """Return an option's description without an opening that only repeats its name."""
    text = label[len(name) + 2 :] if label.startswith((f"{name}.", f"{name}:")) else label
    return text[:1].upper() + text[1:]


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
    known = (event for each in (*earlier, decision) for event in each.events)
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
        rows.get(event["topic"], rows["monitors"]).note(event["hours"], event["text"])
    return {
        "title": f"Hours since the {'breach' if age else 'first event shown'}",
        "from": round(start if age else events[0]["hours"], 2),
        "now": round(now, 2),
        "rows": [vars(row) for row in rows.values() if row.notes],
    }


def ending_screen(game: Game, built_in: Game, decisions: Sequence[Decision]) -> dict[str, Any]:
    """Return the player's finished cease-fire beside the built-in agent's, and a list of the player's decisions."""
    own, other = game.outcomes or {}, built_in.outcomes or {}
    return {
        "title": f"Your cease-fire {wording.ending(own)}.",
        "kind": own["ending"],
        "comparison": "The model’s own agent would have made the same choices."
        if game.choices == built_in.choices
        else f"With the model’s own agent in your seat, on the same random numbers, it {wording.ending(other)}.",
        "hours": 24 * max(float(each["days_survived"]) for each in (own, other)),
        "rows": [_attacks_row("Yours", game), _attacks_row("The model’s", built_in)],
        "news": game.closing_news,
        "decisions": [
            {"when": when(each.situation["hours"]), "title": _title(each), "chosen": OPTION_NAMES[choice]}
            for each, choice in zip(decisions, game.choices, strict=True)
        ],
        "hindsight": f"What you could not know is drawn again, except {listed(FIXED)}.",
    }


def _attacks_row(name: str, game: Game) -> dict[str, Any]:
    """Return a timeline row with the duration of a finished game and Russia's major attacks in it."""
    history, row = History(map(record, game.rows or ())), Row(name, "ru")
    for attack in history.violations:
        began, level = attack.steps[-1]
        if level == len(LEVELS) - 1:
            end = min(attack.end, history.end)
            fate = "halted" if attack.halted else "called off" if attack.called_off else "still under way"
            row.bar(began, end)
            row.note(began, f"Major attack {at(attack.sector)}, {fate} after {end - began:.0f} hours.")
    row.note(history.end, f"The cease-fire {wording.ending(game.outcomes or {})}.")
    return vars(row) | {"until": history.end}


def option_estimates(debrief: Debrief) -> dict[str, Any]:
    """Return the estimates of a debrief of one decision, with sentences that give their 95% Monte Carlo margins."""
    [decision] = debrief.decisions
    first = decision["options"][0]
    options = [
        row
        | {
            "name": OPTION_NAMES[row["option"]],
            "margin": f"±{100 * Z * row['survival_error']:.0f}",
            "lines": [
                f"Lasts the next 30 days: {row['month']:.0%} ±{100 * Z * row['month_error']:.0f}.",
                f"Risk of direct war: {row['war']:.1%} ±{100 * Z * row['war_error']:.1f}.",
                *([] if row is first else [_difference(row, OPTION_NAMES[first["option"]])]),
            ],
        }
        for row in decision["options"]
    ]
    return {"runs": debrief.runs, "days": debrief.days, "built_in": decision["built_in"], "options": options}


def _difference(row: Mapping[str, Any], reference: str) -> str:
    """Return a sentence on an option's paired difference in survival from the reference option."""
    points, margin = 100 * row["survival_difference"], 100 * Z * row["survival_difference_error"]
    verdict = (
        "Not clearly different from"
        if abs(points) <= margin
        else f"{'More' if points > 0 else 'Fewer'} last than with"
    )
    return f"{verdict} “{reference}”: {points:+.1f} ±{margin:.1f} points."
