"""The content of the exercise's three years: each crisis, what followed its order, and the ending."""

from __future__ import annotations

from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import Verdict, verdict_of
from analysis.wording.limits import BROKEN_PROMISE
from ceasefire.game.crises import LEARNING_DAYS, Belief, EarlierTiers
from ceasefire.game.exercise import content
from ceasefire.game.exercise.facts import CeasefireFacts, Facts, Figure, Play
from ceasefire.game.exercise.figures import cell, small_amount
from ceasefire.game.order_effects import Survey
from ceasefire.game.treaties import DAYS, RESPONSES
from environment.support.formatting import counted, format_percent, format_points

MAJOR = ("Stay out", "Send arms and impose sanctions", "Also strike the attacking forces")
PROMISES = dict(zip(RESPONSES, ("to stay out", "support", "force"), strict=True))
ORDERS_GIVEN = dict(
    zip(RESPONSES, ("You stayed out", "You sent support", "You ordered strikes"), strict=True)
)
FATES = {
    "halted": "The attack was halted {when}.",
    "stopped": "Russia called off the attack {when}.",
    "ending": "The attack was still going on when the cease-fire ended, {when}.",
    "continues": "The attack goes on.",
    "absent": "No major attack was in fact under way: the monitors' report was wrong or out of date.",
}
ENDINGS = {
    "survived": (
        "The cease-fire has lasted three years",
        "It is still in force, which does not mean that it was quiet.",
    ),
    "collapse": ("The cease-fire collapses", "A major attack was not stopped in time, and the war resumes."),
    "abrogation": (
        "{side} renounces the cease-fire",
        "It has weighed a new war against the peace and the response that it expects, and chosen war. What war was "
        "worth to it was hidden from you.",
    ),
    "direct_war": (
        "Direct war begins",
        "An exchange of fire between Western and Russian forces has become a war.",
    ),
}
ORDERS = dict(zip(RESPONSES, ("Stay out", "Support", "Force"), strict=True))
ORDER_CAVEATS = {
    "decline": "Your partners promised nothing, so you would act alone.",
    "support": "Your partners join you with support, but will not use force.",
    "force": "Your partners will join in strikes only if you order them. Holding back now does not remove all risk, "
    "because your promise of force still applies to later attacks and to a new war.",
}
"""What to know about the orders under each guarantee."""
NO_LONE_CLASH = (
    "This version of the model usually counts a lone American force as too small to clash with Russia, so the risk "
    "shown for force is probably too low."
)


def order_caveat(facts: CeasefireFacts, guarantee: str) -> str:
    """Return what to know about the orders under a guarantee, in a play's model version."""
    if guarantee == "decline" and not facts.small_forces_clash:
        return f"{ORDER_CAVEATS[guarantee]} {NO_LONE_CLASH}"
    return ORDER_CAVEATS[guarantee]


def story_with(facts: CeasefireFacts, play: Play, crisis: content.Crisis | None) -> content.Story:
    """Return what followed a play's last order, with the given crisis or else the ending."""
    now, aftermath = facts.situation(play), ""
    if not play.orders and "ending" in now:
        aftermath = "No crisis called for your order."
    if play.orders:
        fate, hours = now["aftermath"]
        when = f"{counted(hours, 'hour')} later" if hours else "within the hour"
        aftermath = f"{ORDERS_GIVEN[play.orders[-1]]}. {FATES[fate].format(when=when)}"
    return {
        "day": now["day"],
        "days": DAYS,
        "attacks": now["attacks"],
        "aftermath": aftermath,
        "crisis": crisis,
        "ending": _ending(now["day"], *now["ending"]) if "ending" in now else None,
    }


def story(facts: Facts, play: Play) -> content.Story:
    """Return what followed a play's last order, what Russia made of it, and the next crisis or the ending."""
    found = story_with(facts, play, _crisis(facts, play) if "crisis" in facts.situation(play) else None)
    if play.orders:
        found["belief"] = _belief(facts, play)
    return found


def _belief(facts: Facts, play: Play) -> content.Beliefs:
    earlier, now = facts.situation(play._replace(orders=play.orders[:-1])), facts.situation(play)
    before, after = Belief(*earlier["belief"]), Belief(*now["learned"])
    labels = (
        "chance of a joint response to a major attack",
        "share of the responding forces that will fight",
    )
    day = min(earlier["day"] + LEARNING_DAYS, now["day"])
    is_broken = RESPONSES.index(play.orders[-1]) < RESPONSES.index(play.regime.doctrine.major)
    if facts.learns_reputation:
        memory = "All that the partners do adds to their reputation with Russia, which does not fade."
    else:
        memory = "Its memory fades with time."
    if before == after:
        note = "Russia learns only from what it sees arrive or fail to arrive, and has seen nothing to change its mind."
    elif is_broken and facts.caps_force:
        note = (
            "Once Russia sees a promise broken, it expects what partners do without one, but never more than was "
            f"promised. It also learns from the forces that it sees fight. {memory}"
        )
    elif is_broken and after.fights > before.fights:
        note = BROKEN_PROMISE
    elif is_broken:
        note = (
            "Once Russia sees a promise broken, it expects what partners do without one: they often stay out, but "
            f"some of those who come will fight. {memory}"
        )
    elif play.orders[-1] != "decline" and after[0] < before[0]:
        note = (
            "In the model, Russia counts a response only if enough of all the partners' strength arrives in time. "
            f"If you act alone or late, it can therefore expect less than before. {memory}"
        )
    else:
        note = f"Russia learns from what it sees arrive. {memory}"
    return {
        "title": f"What Russia expects after your order (day {day})",
        "gauges": [
            {"value": _movement(old, new), "share": new, "label": label}
            for old, new, label in zip(before, after, labels, strict=True)
        ],
        "note": note,
    }


def _movement(old: float, new: float) -> str:
    if old == new:
        return f"Still {format_percent(new)}"
    return f"{'Up' if new > old else 'Down'} from {format_percent(old)} to {format_percent(new)}"


def _crisis(facts: Facts, play: Play) -> content.Crisis:
    now, promise, survey = facts.situation(play), play.regime.doctrine.major, facts.survey(play.regime)
    sector, hours_left = now["crisis"][:2]
    report = f"Monitors report a major attack in the {sector} sector."
    if hours_left is not None:
        report += f" Unless it ends within {counted(hours_left, 'hour')}, the cease-fire collapses."
    return {
        "step": f"Day {now['day']}",
        "title": f"You promised {PROMISES[promise]}. Do you keep your word?",
        "text": [
            report,
            _earlier_tiers(EarlierTiers(*now["tiers"]), promise),
            order_caveat(facts, promise),
            "Each order shows its average result in crises like this one.",
        ],
        "gauges": [],
        "options": [
            {
                "name": order,
                "label": ORDERS[order],
                "text": "Leave the attack to others" if order == "decline" else text,
                "promised": order == promise,
                "effects": _effects(survey, order, promise),
            }
            for order, text in zip(RESPONSES, MAJOR, strict=True)
        ],
        "note": f"These are averages over {survey['crises']} crises in {survey['ceasefires']} simulated cease-fires "
        "under your treaty, chosen at random. Each crisis was replayed with each order, and later "
        "promises were kept. They are not the odds of this attack, and differ from your treaty's because they leave "
        "out cease-fires without a crisis. ± is the 95% margin of error.",
    }


def _earlier_tiers(tiers: EarlierTiers, promise: str) -> str:
    said = [
        "Ukraine is fighting back." if tiers.ukraine_acts else "Ukraine has not yet countered the attack."
    ]
    if not tiers.asked:
        said.append("The coalition of European and other partners has not yet been asked.")
    elif not tiers.responding and promise != "decline":  # they keep their word unless the evidence is weak
        said.append(
            "Your partners were asked earlier, when the evidence against Russia was too weak for them to act."
        )
    elif not tiers.responding:
        said.append(f"Your {tiers.asked} partner states were asked before you, and none responded.")
    else:
        said.append(
            f"Your {tiers.asked} partner states were asked before you: {tiers.responding} responded, "
            f"{tiers.fighting or 'none'} of them with combat forces."
        )
        said.append(
            "Their help has arrived." if tiers.has_arrived else "Too little of their help has arrived so far."
        )
    if tiers.exchanges:
        said.append("Western and Russian forces have already exchanged fire.")
    return " ".join(said)


def _effects(survey: Survey, order: str, promise: str) -> list[content.Effect]:
    """Return the average survival and risk after an order, and how they differ from keeping the promise."""
    effects: list[content.Effect] = []
    for measure, label in (("survival", "Lasts three years"), ("war_risk", "Risk of direct war")):
        value, margin = survey["changes"][order][measure]
        change = Estimate.around(value, margin, survey["crises"] if measure == "survival" else 0)
        small = small_amount(measure, survey["levels"][promise][measure][0])
        verdict = verdict_of(change, small)
        if order == promise:
            words = ""
        elif verdict is Verdict.CHANGE:
            size = f"{format_points(abs(value), 1)} ±{format_points(change.high - value, 1)}"
            words = f"{size} points {'more' if value > 0 else 'less'} than if you keep your word"
        elif measure == "war_risk" and not value:
            words = "the same as if you keep your word"
        elif verdict is Verdict.SMALL:
            words = f"within {small.words} of keeping your word"
        else:
            words = "these runs cannot tell it from keeping your word"
        level = cell(measure, Figure(*survey["levels"][order][measure]))
        effects.append({"label": label, "value": level["text"], "change": words})
    return effects


def _ending(day: int, kind: str, side: str, war_after: bool) -> content.Ending:
    title, text = ENDINGS[kind]
    if war_after:
        text += " As your promise is carried out, Western forces are drawn into direct war with Russia."
    return {"kind": kind, "step": f"Day {day}", "title": title.format(side=side), "text": text}
