"""The screens that differ in version 1 of the exercise: four issues, the choice of a doctrine, and fixed gauges."""

from __future__ import annotations

from functools import partial

from ceasefire.game.crises import MOST_CRISES
from ceasefire.game.exercise import content, screens
from ceasefire.game.exercise.earlier.facts import Facts
from ceasefire.game.exercise.facts import Play, response_digits
from ceasefire.game.exercise.figures import COST, LABELS, cell, runs_note
from ceasefire.game.exercise.story import MAJOR, PROMISES, story_with
from ceasefire.game.replies import reply_to
from ceasefire.game.treaties import ISSUES, RESPONSES, TREATIES, Doctrine, Regime, Treaty
from environment.parameters import defaults
from environment.support.formatting import counted, format_percent

LESSER = ("Stay out", "Send arms and intelligence", "Western troops also fight")


def opening() -> content.Opening:
    """Return the current opening without the guarantee, and with the guess that a link may hold."""
    current = screens.opening()
    return {
        **current,
        "brief": {
            **current["brief"],
            "text": screens.RULES,
            "guarantee": "You make your promise after the signing.",
        },
        "issues": current["issues"][: len(ISSUES)],
        "guess": {
            "title": "Of 100 such cease-fires, how many will last three years?",
            "note": "Your doctrine now runs by itself. You are interrupted only when a major attack goes on for "
            f"days, and at most {MOST_CRISES} times.",
            "reply": "You estimated {guess}.",
        },
    }


def talks(facts: Facts, seed: int, firm: bool) -> content.Talks:
    """Return the replies to every treaty in every round, and what the debrief reveals about the stakes."""
    return screens.talks_over(
        TREATIES, reply_to, facts.rounds(seed, firm), partial(facts.signable, seed), firm
    )


def doctrine_label(doctrine: Doctrine) -> str:
    """Return a doctrine as its responses to a lesser violation and to a major attack."""
    return f"{doctrine.lesser.capitalize()}, then {doctrine.major}"


def doctrine_words(doctrine: Doctrine) -> str:
    """Return a doctrine in words that stand alone."""
    lesser, major = ("no response to" if each == "decline" else f"{each} against" for each in doctrine)
    return f"{lesser} lesser violations, {major} major attacks"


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
    now = facts.situation(play)
    crisis = _crisis(play.regime.doctrine.major, now["day"], *now["crisis"]) if "crisis" in now else None
    return story_with(facts, play, crisis)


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
        label = "until the cease-fire collapses, if the attack is real and goes on"
        gauges.insert(0, {"value": f"{hours_left} h", "share": share, "label": label})
    return {
        "step": f"Day {day}",
        "title": f"You promised {PROMISES[promise]}. Do you keep your word?",
        "text": [f"Monitors report that a major attack is going on in the {sector} sector."],
        "gauges": gauges,
        "options": [
            {"name": name, "label": name.capitalize(), "text": text, "promised": name == promise}
            for name, text in zip(RESPONSES, MAJOR, strict=True)
        ],
        "note": "Your order binds the United States. Your partners join you only as far as the doctrine promised. "
        "The risk shown with your doctrine was an average that includes cease-fires without such a fight.",
    }
