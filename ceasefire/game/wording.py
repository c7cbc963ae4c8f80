"""A seat's briefing, its decisions and their options in words."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from analysis.one_run.summary import describe_parameters
from ceasefire.game.news import LEVELS
from ceasefire.game.orders import MODEL
from ceasefire.game.seats import EACH, OPTIONS, Question, members
from environment.data import tables
from environment.engine.compiled_scenario import QUORUM, RUSSIA, SIDES, World
from environment.frameworks.framework import load_measures, short_title
from environment.log import STANCES
from environment.narration.responses import TierResponse
from environment.parties import AT_START
from environment.state import ATTACK
from environment.support.formatting import format_percent, listed, who
from experiments.settings.scenario import Scenario

NAMES = {"russia": "Russia", "ukraine": "Ukraine", "coalition": "the coalition"}
PICKED = "This cease-fire was picked because it reaches a crisis, so it is not typical."
ORDERS = {
    MODEL: "let the model decide",
    "comply": "always comply",
    "decline": "always decline",
    "support": "always support without combat",
    "force": "send combat forces wherever possible",
}
"""Each standing order in words."""
PURSUED = "A major attack that you order or continue goes on until it is halted or the cease-fire ends."


def seat_name(seat: str) -> str:
    """Return the name of a seat's party for use in a sentence, such as "the United States"."""
    return NAMES.get(seat) or who(tables.states()[members(seat)[0]].name)


def briefing(seats: Sequence[str], scenario: Scenario, orders: Mapping[str, str], crisis: bool) -> str:
    """Return what the players are told at the start. `orders` has the seats' standing orders, if they give any."""
    days, framework = scenario.values["scenario.days"], scenario.framework
    role = [
        f"You decide for {listed([*map(seat_name, seats)])} in one simulated cease-fire of {days:g} days.",
        "The model decides for everyone else.",
    ]
    if set(orders.values()) == {MODEL}:
        role.append("Standing orders leave your routine decisions to the model too.")
    else:
        role += [
            f"The standing order for the routine decisions of {seat_name(seat)} is to {ORDERS[order]}."
            for seat, order in orders.items()
        ]
    if crisis:
        role += [PICKED, "The model has decided for you until then."]
    return "\n\n".join(
        [
            "This is a table-top exercise about a real war. Its events are simulated, and there is no score.",
            " ".join(role),
            f"Framework: {short_title(framework)}. {framework.summary}".strip(),
            f"The exercise uses {describe_parameters(scenario)}. A major attack that lasts "
            f"{scenario.values['endings.collapse_hours']:g} hours ends the cease-fire.",
        ]
    )


def headline(question: Question) -> str:
    """Return what a decision is about, in a few words."""
    seen = question.seen
    match question.kind:
        case "opportunity":
            return f"opportunity at {_sector(seen)}"
        case "review":
            return f"review of {_bare(seen['level'])}"
        case "reply":
            return f"reply to {_bare(seen['assessed_level'])}"
        case "call":
            return f"tier {seen['tier'] + 1}, {'open war' if seen['at_war'] else _bare(seen['level'])}"
    return "review of the cease-fire"


def facts(question: Question, world: World, tiers: Mapping[int, TierResponse]) -> dict[str, str]:
    """Return what the seat knows at a decision, as a few sentences under each of several headings.

    `tiers` has the responses to any open case against the side that decides.
    """
    if question.kind == "call":
        groups = _call(question, world)
    else:
        groups = _own_situation(question, tiers) | {"Background": _background(question.seen, world)}
    return {heading: " ".join(sentences) for heading, sentences in groups.items() if sentences}


def _own_situation(question: Question, tiers: Mapping[int, TierResponse]) -> dict[str, list[str]]:
    """Return sentences on a decision of Russia or Ukraine, by heading."""
    seen = question.seen
    match question.kind:
        case "opportunity":
            opening = f"You have an opportunity to violate the cease-fire in the {_sector(seen)} sector."
            return {"The opportunity": [opening, _value(seen)], "The response": _case(seen, tiers)}
        case "review":
            return {
                "Your violation": [
                    f"Your violation in the {_sector(seen)} sector has lasted {seen['age']:.0f} hours.",
                    f"Its level is {LEVELS[seen['level']]}.",
                    _value(seen),
                ],
                "The response": _case(seen, tiers) or ["No case is open against you there."],
                "The danger": _collapse(question),
            }
        case "reply":
            return {
                "The breach": [
                    f"A Russian violation continues in the {_sector(seen)} sector.",
                    f"Monitors assess it as {LEVELS[seen['assessed_level']]}.",
                ],
                "Your partners": [
                    f"Your standing with your partners is {seen['standing']:.0%}; "
                    "a confirmed breach of yours lowers it."
                ],
            }
    return {"The review": ["Your leadership reviews whether to keep the cease-fire."]}


def option_labels(question: Question, world: World) -> dict[str, str]:
    """Return a sentence for each legal option of a question."""
    seen = question.seen
    match question.kind:
        case "opportunity":
            labels = ["Comply with the cease-fire.", *(f"Order {level}." for level in LEVELS[1:])]
        case "review":
            labels = [
                "Stop.",
                "Continue at this level.",
                f"Escalate to {LEVELS[min(seen['level'] + 1, ATTACK)]}.",
            ]
        case "reply":
            level = LEVELS[min(seen["assessed_level"], world.p.opportunities_ukraine_top_level)]
            labels = [
                "Return fire only, and report it.",
                f"Retaliate with {level}, which is itself a violation.",
            ]
        case "strategic_review":
            labels = ["Keep the cease-fire.", "Renounce the cease-fire. The war resumes."]
        case _:
            labels = _call_labels(question, world)
    return {
        key: label
        for key, label in zip(OPTIONS[question.kind], labels, strict=False)
        if key in question.options
    }


def ending(outcomes: dict[str, Any]) -> str:
    """Return how a cease-fire ended, as the predicate of a sentence."""
    day = int(outcomes["days_survived"])
    text = {
        "survived": f"lasted all {outcomes['days_survived']:g} days",
        "collapse": f"collapsed on day {day} under a major attack",
        "abrogation": f"was renounced by {outcomes['abrogated_by']} on day {day}",
        "direct_war": f"ended on day {day} in direct war between Russia and the responding states",
    }[outcomes["ending"]]
    return text + (", and direct war with the responding states followed" if outcomes["war_after"] else "")


def _sector(seen: dict[str, Any]) -> str:
    return tables.sectors()[int(seen["sector"])].name


def _bare(level: int) -> str:
    return LEVELS[level].removeprefix("a ")


def _collapse(question: Question) -> list[str]:
    if question.hours_left is None:
        return []
    hours = round(question.hours_left)
    period = f"for {hours} more hours" if hours > 1 else "for another hour" if question.hours_left else "now"
    return [f"If the attack goes on {period}, the cease-fire collapses."]


def _value(seen: dict[str, Any]) -> str:
    return f"The military value of the opportunity is {seen['value']:.1f}, where about 1 is typical."


def _case(seen: dict[str, Any], tiers: Mapping[int, TierResponse]) -> list[str]:
    if not seen["confirmed"]:
        return []
    statuses = (f"Tier {k} {_tier_status(tiers.get(k))}." for k in range(1, len(seen["tiers"]) + 1))
    return [f"A case against you there is at hour {seen['clock']:.0f}.", *statuses]


def _tier_status(response: TierResponse | None) -> str:
    if response is None:
        return "has not been called"
    if response.arrivals:
        return f"has {format_percent(response.share())} of its requested strength in place"
    if any(not response.latest.is_blocked(state) for state in response.honoured):
        return "has been called, and its response is on its way"
    return "has been called, but nobody responds"


def _background(seen: dict[str, Any], world: World) -> list[str]:
    found = [f"Your forces' readiness is {seen['readiness']:.0%}."] if "readiness" in seen else []
    if any(world.tiers.partners):
        deployed = f"The partners' force is {seen['ramp']:.0%} deployed."
        found.append(deployed if seen["in_force"] else "The partners' guarantee is not in force.")
        found += [] if seen["stance"] == AT_START else [_stance(seen)]
    if seen.get("left") is not None and seen["hours"] / 24.0 + seen["left"] < world.p.scenario_days:
        found.append(f"The partners' guarantee lapses in {seen['left']:.0f} days.")
    return found


def _stance(seen: dict[str, Any]) -> str:
    return f"US backing for Ukraine is {('withdrawn', *STANCES[1:])[seen['stance']]}."


def _call(question: Question, world: World) -> dict[str, list[str]]:
    """Return sentences on a call to respond, by heading."""
    seen = question.seen
    k, accused = seen["tier"], SIDES[seen["accused"]]
    if seen["at_war"]:
        breach = [
            f"{accused} has ended the cease-fire, and the war has resumed. Responding cannot restore it."
        ]
    else:
        breach = [
            f"A breach by {accused} in the {_sector(seen)} sector is confirmed.",
            f"The case is at hour {seen['clock']:.0f}.",
            f"Monitors see {LEVELS[seen['level']]} there.",
            f"The probability that its leadership ordered the breach is {seen['posterior']:.0%}.",
        ]
    again = " again, because the breach has become a major attack" if seen["again"] else ""
    found = [f"Tier {k + 1} ({world.framework.tiers[k].name}) now asks you to respond{again}."]
    if seen["leads"]:
        found.append(
            "You lead: the others are asked only if you respond, and send combat forces only if you do."
        )
    elif seen["share"] > 0.0:
        found.append(f"The states before you have committed {seen['share']:.0%} of the tier's strength.")
    if world.tiers.decision[k] == QUORUM:
        found.append(f"Nobody acts unless {world.tiers.quorum[k]:.0%} of the strength is committed.")
    if seen["automatic"]:
        found.append("The framework makes this response automatic, so declining breaks it.")
    if question.seat != "usa":
        found.append(_stance(seen))
    danger = _collapse(question)
    if "force" in question.options and seen["risk"] > 0.0 and seen["accused"] == RUSSIA:
        risk = f"{seen['risk']:.1%}" if seen["risk"] >= 0.001 else "below 0.1%"
        danger.append(
            f"If every state of the tier fought Russia for {world.p.planning_tail_hours / 24:g} days, the risk of "
            f"direct war would be {risk}. It is lower if fewer states fight or the fighting ends sooner."
        )
    return {"The breach": breach, "The request": found, "The danger": danger}


def _call_labels(question: Question, world: World) -> list[str]:
    seen, known = question.seen, load_measures()
    names = getattr(world.framework.tiers[seen["tier"]].measures, SIDES[seen["accused"]]).value
    civil, combat = (
        [known[n].words for n in names if known[n].kinetic.value == fires] for fires in (False, True)
    )
    support = f"Support without combat{': ' + listed(civil) if civil else ''}."
    addition = ", in addition to that support" if civil else ""
    force = f"Send combat forces: {listed(combat)}{addition}." if combat else ""
    if question.seat == "coalition":
        force += " States whose pledge rules out troops only support."
        return ["All states decline.", support, force, "Let each state decide for itself."]
    decline = "Decline. No joint response takes place." if seen["leads"] else "Decline."
    return [decline, support, force, EACH]
