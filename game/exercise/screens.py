"""The content of the exercise's screens up to the ending of the cease-fire, as plain data for JSON."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from agents.talks.preferences import REFUSED, Floats
from agents.talks.verdicts import Verdict
from analysis.answers.phrases import capital
from environment.formatting import counted, fixed, format_percent, format_points, listed, typeset
from environment.parameters import defaults
from environment.talks.packages import PARTIES, PRINCIPALS, red_lines
from game.crises import MOST_CRISES
from game.exercise import content
from game.exercise.facts import Facts, Figure, Play, draft_digits, response_digits
from game.talks_game import ROUNDS, WEEKS_APART, reply_to, verdict_words
from game.treaties import DAYS, ISSUES, RESPONSES, TREATIES, Doctrine, Regime, Treaty, treaty_space

type Part = Mapping[str, Any]
"""Any part of the exercise. `game.exercise.content` names their fields."""

ACTS = {
    "Talks": "Find terms that both sides accept.",
    "Doctrine": "Say how you will respond to violations.",
    "Three years": "Keep your word, or break it.",
    "Debrief": "See what else was possible.",
}
FLEXIBLE_RUSSIA = (
    "This play assumes a flexible Russia, which crosses its red lines at a price and does not regard the rest of "
    "Donetsk oblast as its due."
)
FIRM_RUSSIA = (
    "This play assumes a firm Russia, which never crosses its red lines and regards most of the rest of Donetsk oblast "
    "as its due."
)
ASSUMPTIONS = {
    "flexible": f"{FLEXIBLE_RUSSIA} Its public position is firmer. You can face the firm Russia afterwards.",
    "firm": f"{FIRM_RUSSIA} There may be no draft that both sides accept.",
}
LABELS = {
    "survival": "Lasts three years",
    "war_risk": "Risk of direct war in three years",
    "cost": "Cost per year",
    "attacks": "Major attacks per year",
    "lesser_violations": "Lesser violations per year",
}
COST = (
    "Cost is counted in deliveries of military support, and includes Ukraine's own effort. Direct war between Russia "
    "and the West is assumed to be impossible unless Western forces come under fire or fight."
)
LESSER = ("Stay out", "Send arms and intelligence", "Western troops also fight")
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
UNSIGNED: content.Passage = {
    "title": "A deal was on the table, and it lapsed",
    "text": ["Both sides preferred one of your drafts to more war, but it was not signed."],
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


def stated_red_lines(party: str) -> list[str]:
    """Return a party's public red lines that some drafts cross and others do not, as sentences."""
    lines = [line for line in red_lines() if line.party == party and not line.only_if_negotiated]
    at_stake = [line.said for line in lines if 0 < treaty_space().has(line.when).sum() < len(TREATIES)]
    return [f"{capital(said)}." for said in at_stake]


def opening() -> content.Opening:
    """Return what every play shows: the introduction, the brief, the issues, and the question before the cease-fire."""
    return {
        "title": "Sign it, then live with it",
        "lead": "You lead the United States and its partners. Mediate a cease-fire between Russia and Ukraine, then "
        "guarantee it for three years.",
        "acts": [{"name": name, "text": text} for name, text in ACTS.items()],
        "note": "This exercise is about a real war. It has no score and no winner. Its events are simulated, and its "
        "numbers hold only for the model and its assumptions.",
        "earlier_model": "This game continues under model version {model}, with which it began. A new game uses the "
        "current version, whose replies and estimates may differ.",
        "rounds": ROUNDS,
        "brief": {
            "title": "Both sides have stated red lines",
            "sides": [
                {"side": PARTIES[side], "red_lines": stated_red_lines(PARTIES[side])} for side in PRINCIPALS
            ],
            "text": "Each side signs only if it prefers your draft to more war. What each term is worth to it is "
            f"hidden. You have {ROUNDS} rounds, {WEEKS_APART} weeks apart, and the war goes on meanwhile.",
            "assumptions": ASSUMPTIONS,
        },
        "issues": [
            {
                "key": key,
                "name": issue.name,
                "hint": issue.hint,
                "options": [
                    {"name": term.name, "label": term.label, "short": term.short} for term in issue.options
                ],
            }
            for key, issue in ISSUES.items()
        ],
        "guess": {
            "title": "Of 100 such cease-fires, how many will last three years?",
            "note": "Your doctrine now runs by itself. You are interrupted only when a major attack goes on for "
            f"days, and at most {MOST_CRISES} times.",
            "reply": "You estimated {guess}.",
        },
        "again": {
            "stakes": "Play with other hidden stakes",
            "talks": "Try these talks again",
            "doctrine": "Try another doctrine",
            "ceasefire": "Live through another cease-fire under this treaty",
            "firm": "Play against a firm Russia",
            "flexible": "Play against a flexible Russia",
        },
    }


def talks(facts: Facts, seed: int, firm: bool) -> content.Talks:
    """Return the replies to every draft in every round, and what the debrief reveals about the stakes."""
    rounds, signable = facts.rounds(seed, firm), facts.signable(seed, firm)
    found: list[content.Round] = []
    for number, (lost, gains) in enumerate(rounds, 1):
        delay = (
            f"Another round means {WEEKS_APART} more weeks of war, in which Ukraine would lose "
            f"{rounds[number][0] - lost:,} km². An acceptance lapses if you go on."
            if number < ROUNDS
            else ""
        )
        weeks = (number - 1) * WEEKS_APART
        lost_text = f"The war went on for {weeks} weeks during the talks, and Ukraine lost {lost:,} km²."
        found.append(
            {
                "title": f"Round {number} of {ROUNDS}",
                "lost": lost,
                "lost_text": lost_text if number > 1 else "",
                "delay": delay,
                "replies": {draft_digits(treaty): _reply(treaty, gains) for treaty in TREATIES},
            }
        )
    always = [all(each["replies"][draft_digits(treaty)]["agreed"] for each in found) for treaty in signable]
    notes = []
    if not all(always):
        notes.append(
            "Some drafts were acceptable in certain rounds only, because the stakes change as the front moves."
        )
    if firm:
        notes.append("A firm Russia refuses any draft that crosses its red lines, whatever it gains.")
    zone: content.Zone = {
        "title": f"Both sides would have signed {len(signable) or 'none'} of the {len(TREATIES)} drafts",
        "text": "Each side weighed every draft against more war. Its stakes were drawn at random from assumed ranges.",
        "notes": notes,
        "drafts": [*map(draft_digits, signable)],
    }
    return {"rounds": found, "zone": zone, "no_deal": _no_deal(facts, seed, firm), "unsigned": UNSIGNED}


def _reply(treaty: Treaty, gains: Floats) -> content.DraftReply:
    reply = reply_to(treaty, gains)
    refusing = [each.side for each in reply.verdicts if not each.accepts]
    own = gains[TREATIES.index(treaty), PRINCIPALS].tolist()
    return {
        "title": ("Both sides accept", f"{listed(refusing)} refuses", "Both sides refuse")[len(refusing)],
        "agreed": reply.agreed,
        "gains": [None if gain <= REFUSED else gain for gain in own],
        "sides": [_side_reply(each) for each in reply.verdicts],
    }


def _side_reply(verdict: Verdict) -> content.SideReply:
    title, text = verdict_words(verdict)
    return {
        "side": verdict.side,
        "accepts": verdict.accepts,
        "issue": verdict.objection,
        "title": title,
        "text": text,
    }


def _no_deal(facts: Facts, seed: int, firm: bool) -> content.Passage:
    """Return the lesson of talks that end without a treaty."""
    if signable := facts.signable(seed, firm):
        text = (
            f"Both sides would have preferred these terms to more war: {signable[len(signable) // 2].words}."
        )
        return {"title": "A deal existed, but hidden stakes made it hard to find", "text": [text]}
    text = "With these stakes, every draft was worse than more war for at least one side."
    if firm and (flexible := facts.signable(seed, False)):
        other = f"With a flexible Russia and the same stakes, both would have signed {counted(len(flexible), 'draft')}."
        return {
            "title": "Russia's firmness left no deal to find",
            "text": [text, other, "With other stakes, even a firm Russia may sign."],
        }
    return {"title": "No mediator could have found a deal", "text": [text]}


def doctrine_label(doctrine: Doctrine) -> str:
    """Return a doctrine as its responses to a lesser violation and to a major attack."""
    return f"{doctrine.lesser.capitalize()}, then {doctrine.major}"


def doctrine_words(doctrine: Doctrine) -> str:
    """Return a doctrine in words that stand alone."""
    lesser, major = ("no response to" if each == "decline" else f"{each} against" for each in doctrine)
    return f"{lesser} lesser violations, {major} major attacks"


def figure_words(measure: str, value: float) -> str:
    """Format the value of one of the `game.treaties.MEASURES`."""
    if measure in ("survival", "war_risk"):
        return format_percent(value, int(measure == "war_risk"))
    return typeset(value, int(measure == "attacks"))


def cell(measure: str, figure: Figure) -> content.Cell:
    """Return an estimate with its margin, as numbers and as text."""
    digits = int(measure in ("war_risk", "attacks"))
    margin = (format_points if measure in ("survival", "war_risk") else fixed)(figure.margin, digits)
    text = figure_words(measure, figure.value)
    if figure.value or figure.margin:
        text = f"{text} ±{margin}"
    return {"value": figure.value, "margin": figure.margin, "text": text}


def runs_note(facts: Facts) -> str:
    """Return the sentence on where estimates come from."""
    return (
        f"Each estimate is the mean of {facts.runs} simulated cease-fires over the calibrated parameter sets, and ± is "
        "its 95% Monte Carlo margin."
    )


def doctrine(facts: Facts, treaty: Treaty) -> content.Doctrines:
    """Return the choice of a doctrine under a treaty, with the estimates for each."""
    no_troops = Doctrine("force", "force") not in treaty.doctrines

    def options(texts: tuple[str, ...], closed: bool) -> list[content.Option]:
        return [
            {
                "name": name,
                "label": name.capitalize(),
                "text": text,
                "allowed": not (closed and name == "force"),
            }
            for name, text in zip(RESPONSES, texts, strict=True)
        ]

    lesser = (*LESSER[:2], "The treaty allows no Western troops") if no_troops else LESSER
    return {
        "title": "What do you promise in public?",
        "text": "The treaty is signed, and you are its guarantor. Ukraine always defends itself. Russia hears your "
        "promise and watches what you do. You see its risk and cost now, and its effect in the debrief.",
        "terms": treaty.words,
        "questions": [
            {
                "key": "lesser",
                "name": "A lesser violation goes on",
                "hint": "Shelling, strikes or a local incursion",
                "options": options(lesser, no_troops),
            },
            {
                "key": "major",
                "name": "Russia launches a major attack",
                "hint": "The same promise applies if Russia resumes the war",
                "options": options(MAJOR, False),
            },
        ],
        "doctrines": {
            response_digits(each): _doctrine_row(facts, Regime(treaty, each)) for each in treaty.doctrines
        },
        "labels": LABELS,
        "note": f"{runs_note(facts)} Every promise is kept. {COST}",
    }


def _doctrine_row(facts: Facts, regime: Regime) -> content.DoctrineRow:
    cells = {name: cell(name, figure) for name, figure in facts.measures(regime).items()}
    return {
        "label": doctrine_label(regime.doctrine),
        "words": doctrine_words(regime.doctrine),
        "survival": cells["survival"],
        "war_risk": cells["war_risk"],
        "cost": cells["cost"],
        "attacks": cells["attacks"],
        "lesser_violations": cells["lesser_violations"],
    }


def story(facts: Facts, play: Play) -> content.Story:
    """Return what followed a play's last order, and its next crisis or its ending."""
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
        "crisis": _crisis(play.regime.doctrine.major, now["day"], *now["crisis"])
        if "crisis" in now
        else None,
        "ending": _ending(now["day"], *now["ending"]) if "ending" in now else None,
    }


def _crisis(
    promise: str, day: int, sector: str, hours_left: int | None, risk: float, responds: float, fights: float
) -> content.Crisis:
    usual = defaults()
    belief, act = (fights, "use force") if promise == "force" else (responds, "respond")
    fighting = counted(float(usual["planning.tail_hours"]) / 24, "day", spec="g")
    gauges: list[content.Gauge] = [
        {
            "value": format_percent(risk, 1),
            "share": risk,
            "label": f"risk of direct war if you and all partners fight for {fighting}",
        },
        {
            "value": format_percent(belief),
            "share": round(belief, 2),
            "label": f"Russia's belief that you will {act}",
        },
    ]
    if hours_left is not None:
        share = round(hours_left / float(usual["endings.collapse_hours"]), 2)
        label = "until the cease-fire collapses, unless the attack ends"
        gauges.insert(0, {"value": f"{hours_left} h", "share": share, "label": label})
    return {
        "step": f"Day {day}",
        "title": f"You promised {PROMISES[promise]}. Do you keep your word?",
        "text": [f"Monitors report a major attack in the {sector} sector, which has not been halted."],
        "gauges": gauges,
        "options": [
            {"name": name, "label": name.capitalize(), "text": text, "promised": name == promise}
            for name, text in zip(RESPONSES, MAJOR, strict=True)
        ],
        "note": "Your order binds the United States. Your partners join you only as far as the doctrine promised. "
        "The risk shown with your doctrine was an average that includes cease-fires without such a fight.",
    }


def _ending(day: int, kind: str, side: str, war_after: bool) -> content.Ending:
    title, text = ENDINGS[kind]
    if war_after:
        text += " As your doctrine is carried out, Western forces are drawn into direct war with Russia."
    return {"kind": kind, "step": f"Day {day}", "title": title.format(side=side), "text": text}
