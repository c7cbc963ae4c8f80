"""The content of the exercise's three years: each crisis, what followed its order, and the ending."""

from __future__ import annotations

from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import Verdict, verdict_of
from ceasefire.game.crises import MOST_CRISES, EarlierTiers
from ceasefire.game.exercise import content
from ceasefire.game.exercise.expectations import expectations
from ceasefire.game.exercise.facts import CeasefireFacts, Facts, Figure, Play
from ceasefire.game.exercise.figures import cell, small_amount
from ceasefire.game.order_effects import Survey
from ceasefire.game.treaties import DAYS, RESPONSES
from environment.support.formatting import counted, format_points

MAJOR = ("Stay out", "Send arms and impose sanctions", "Also strike the attacking forces")
PROMISES = dict(zip(RESPONSES, ("to stay out", "support", "force"), strict=True))
ORDERS_GIVEN = dict(
    zip(RESPONSES, ("You stayed out", "You sent support", "You ordered strikes"), strict=True)
)
FATES = {
    "halted": "The attack was halted {when}.",
    "stopped": "Russia called off the attack {when}.",
    "ending": "The attack was still going on when the cease-fire ended, {when}.",
    "outlasts": "The attack was still going on when the three years were over, {when}.",
    "continues": "The attack goes on.",
    "absent": "No major attack was in fact under way: the monitors' report was wrong or out of date.",
}
ENDINGS = {
    "survived": "The cease-fire has lasted three years",
    "collapse": "The cease-fire collapses",
    "abrogation": "{side} renounces the cease-fire",
    "direct_war": "Direct war begins",
}
RENUNCIATIONS = {
    "Russia": "Russia has weighed a new war against the peace and the response that it expects, and chosen war. What "
    "war was worth to it was hidden from you.",
    "Ukraine": "Ukraine has weighed the peace against the violence that it expects to go unanswered, and chosen war.",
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
    now = facts.situation(play)
    attacks, noun = now["attacks"], "major attack"
    if crisis:  # counting the reported attack would reveal whether it is real
        attacks, noun = attacks if facts.is_false_alarm(play) else attacks[:-1], "other major attack"
    return {
        "day": now["day"],
        "days": DAYS,
        "attacks": attacks,
        "tally": f"{counted(len(attacks), noun)} so far" if attacks else f"no {noun} so far",
        "aftermath": _aftermath(facts, play),
        "crisis": crisis,
        "ending": None if crisis else _ending(facts, play),
    }


def story(facts: Facts, play: Play) -> content.Story:
    """Return what followed a play's last order, what Russia made of it, and the next crisis or the ending."""
    found = story_with(facts, play, _crisis(facts, play) if "crisis" in facts.situation(play) else None)
    if play.orders:
        found["belief"] = expectations(facts, play)
    return found


def _aftermath(facts: CeasefireFacts, play: Play) -> str:
    now = facts.situation(play)
    if not play.orders:
        return "No crisis called for your order." if "ending" in now else ""
    fate, hours = now["aftermath"]
    if fate == "ending" and now["ending"][0] == "survived":
        fate = "outlasts"
    when = f"{counted(hours, 'hour')} later" if hours else "within the hour"
    return f"{ORDERS_GIVEN[play.orders[-1]]}. {FATES[fate].format(when=when)}"


def _crisis(facts: Facts, play: Play) -> content.Crisis:
    now, promise, survey = facts.situation(play), play.regime.doctrine.major, facts.survey(play.regime)
    sector, hours_left = now["crisis"][:2]
    report = f"Monitors report a major attack in the {sector} sector."
    if hours_left is not None:
        report += f" If they are right, it must end within {counted(hours_left, 'hour')}, or the cease-fire collapses."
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
            f"The minimum of help that the plan requires has {'arrived' if tiers.has_arrived else 'not yet arrived'}."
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


def _ending(facts: CeasefireFacts, play: Play) -> content.Ending:
    """Return how a play's cease-fire has ended, and why."""
    now = facts.situation(play)
    kind, side, war_after = now["ending"]
    if kind == "collapse":
        text = _collapse(facts, play)
    elif kind == "direct_war":
        text = _direct_war(facts, play)
    elif kind == "abrogation":
        text = RENUNCIATIONS[side]
    else:
        text = "It is still in force, which does not mean that it was quiet."
    if war_after:
        text += " Western and Russian forces then exchange fire, and this becomes a direct war."
    return {"kind": kind, "step": f"Day {now['day']}", "title": ENDINGS[kind].format(side=side), "text": text}


def _collapse(facts: CeasefireFacts, play: Play) -> str:
    """Name the attack that has ended the cease-fire, which need not be that of the last order."""
    now, last = facts.situation(play), facts.situation(play.before)
    began = now["day"] - facts.collapse_days
    result = f"was not stopped within {counted(facts.collapse_days, 'day')}, and the war resumes."
    if not play.orders:
        return f"A major attack that began on day {began} {result}"
    sector, hours_left = last["crisis"][:2]
    if now["aftermath"] == ["ending", hours_left]:
        return f"The major attack that began on day {began} in the {sector} sector {result}"
    text = f"A separate major attack, which began on day {began}, {result}"
    if began <= last["day"]:
        return text
    if len(play.orders) == MOST_CRISES:
        return (
            f"{text} It did not come before you, because the exercise asks for at most {MOST_CRISES} orders."
        )
    return f"{text} It brought no new call for your order."


def _direct_war(facts: CeasefireFacts, play: Play) -> str:
    """Say whether the fatal exchange of fire came during the attack of the last order."""
    fate, _ = facts.situation(play).get("aftermath", ["absent", 0])
    if fate == "ending":
        occasion = "While the attack went on"
    elif fate == "absent":
        occasion = "During a Russian violation"
    else:
        occasion = "During another Russian violation"
    return f"{occasion}, Western and Russian forces exchanged fire, and the exchange has become a war."
