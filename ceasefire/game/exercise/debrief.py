"""The exercise's debrief: its lessons, and the other orders, treaties, guarantees and habits behind them."""

from __future__ import annotations

from functools import lru_cache
from itertools import cycle

from analysis.wording.limits import BROKEN_PROMISE
from ceasefire.game.exercise import content, lessons
from ceasefire.game.exercise.comparisons import (
    SHOWN,
    decisive_days,
    level_words,
    ranked_rows,
    replayed_orders,
    survival_of,
)
from ceasefire.game.exercise.facts import Facts, Figure, Play
from ceasefire.game.exercise.figures import COST, LABELS, cell, runs_note, with_rounds
from ceasefire.game.exercise.lessons import DOES, Habit
from ceasefire.game.exercise.story import PROMISES, order_caveat
from ceasefire.game.guarantees import GUARANTEES, Draft, guarantee_words
from ceasefire.game.replies import reply_with_guarantee
from ceasefire.game.treaties import OPTIONS_ON_TABLE, RESPONSES
from environment.support.formatting import counted, format_points, listed
from environment.talks.sentences import assumed_effects

HEADS = [LABELS[name] for name in SHOWN]
AVERAGES = {"survival": "Lasts, on average", "war_risk": "Risk of direct war, on average"}
MOST_PER_GUARANTEE = 6
"""The largest number of signable drafts with one guarantee that a table lists, apart from the player's own."""
LIMITS = (
    "The stakes, and what each term does to the defence, are assumptions. So is a Russia that weighs costs and can be "
    "deterred, and so are partners who keep their promises and arrive in {hours:g} hours on average, which is "
    "optimistic. The model counts no casualties."
)


def debrief(facts: Facts, draft: Draft, play: Play, firm: bool) -> content.Debrief:
    """Return the debrief of a play that has reached its ending."""
    treaty_lessons, treaty_sections = _about_treaty(facts, draft, play.seed, firm)
    found = [*lessons.conduct_lessons(facts, draft, play), *treaty_lessons]
    habits = _habits(facts, draft, tuple(lessons.own_habits(draft, play)))
    sections = [orders_section(facts, play), _endings(facts, play), habits, *treaty_sections]
    effects = assumed_effects(facts.model_version, OPTIONS_ON_TABLE)
    note = " ".join([*effects, LIMITS.format(hours=facts.arrival_hours)])
    return {"sections": sections, "lessons": [each._asdict() for each in found], "note": note}


@lru_cache(maxsize=1)  # an export debriefs all plays of one treaty in a row
def _about_treaty(
    facts: Facts, draft: Draft, seed: int, firm: bool
) -> tuple[list[lessons.Lesson], list[content.Section]]:
    """Return the lessons and the sections that do not depend on the player's cease-fire and orders."""
    signable = facts.signable(seed, firm)
    found = [lessons.guarantee_lesson(facts, draft, signable), lessons.treaty_lesson(facts, draft, signable)]
    return found, [_guarantees(facts, draft, seed, firm), signable_drafts(facts, seed, firm, draft)]


def _share(figure: Figure) -> str:
    return cell("survival", figure)["text"]


def _why_picked(facts: Facts, play: Play) -> str:
    """Say how the cease-fire was picked, in agreement with what the player's own orders decided."""
    if not facts.pick(play).is_decisive:
        return "Your cease-fire was picked only because it reaches a crisis, without looking at its ending."
    if decisive_days(facts, play):
        return "Your cease-fire was picked because one order can decide whether it lasts."
    if missed := decisive_days(facts, facts.finished(play._replace(orders=()))):
        departure = next(crisis for crisis, order in play.crises if order != play.regime.doctrine.major)
        return (
            f"Your cease-fire was picked because the order on {missed[0]} would have decided it, had you kept your "
            f"word until then. You did otherwise on day {facts.situation(departure)['day']}, and events took another "
            "course."
        )
    return "Your cease-fire was picked for a course of events that your game did not take."


def orders_section(facts: Facts, play: Play) -> content.Section:
    """Replay the player's orders beside their average results, and say how the cease-fire was picked."""
    survey, section = facts.survey(play.regime), replayed_orders(facts, play)
    decisive = Figure(*survey["shares"]["decisive"])
    rarity = (
        f"Of {survey['ceasefires']} cease-fires under your treaty that were chosen at random, "
        f"{_share(decisive) if decisive.value else 'none'} had an order that decided whether they lasted."
    )
    for row, order in zip(section["rows"], cycle(RESPONSES)):
        row["cells"] += [cell(measure, Figure(*survey["levels"][order][measure])) for measure in AVERAGES]
    notes = [
        section["note"],
        f"The averages are over {survey['crises']} simulated crises under your treaty, on any day, so they are not "
        "the odds of your own crisis. ± is the 95% margin of error.",
    ]
    if play.regime.doctrine.major == "decline":
        notes.append(order_caveat(facts, "decline"))
    deeds, *hindsight = section["text"]
    return {
        **section,
        "text": [deeds, _why_picked(facts, play), rarity, *hindsight],
        "heads": [*section["heads"], *AVERAGES.values()],
        "note": " ".join(notes),
    }


def _endings(facts: Facts, play: Play) -> content.Section:
    share, failures, end = survival_of(facts, play.regime), facts.failures(play.regime), facts.situation(play)
    shares = {name: _share(Figure(*pair)) for name, pair in facts.survey(play.regime)["shares"].items()}
    return {
        "key": "luck",
        "step": "How cease-fires usually end",
        "title": f"About {format_points(share)} of 100 cease-fires under your treaty last three years",
        "text": [
            "Yours lasted." if end["ending"][0] == "survived" else f"Yours ended on day {end['day']}.",
            f"In the model, {_share(failures['renounced'])} end because a side renounces the treaty and returns to "
            f"war, and {_share(failures['collapsed'])} collapse under a major attack.",
            f"The game shows only cease-fires that reach a crisis, as {shares['crisis']} do. It leaves out the quiet "
            f"ones, and the {shares['early']} that are renounced or otherwise end before you could give any order.",
        ],
        "share": round(100 * share) / 100,
        "heads": [],
        "rows": [],
        "note": "Every promise is kept in these cease-fires.",
    }


@lru_cache(maxsize=4)  # the plays of one treaty have at most four sets of habits
def _habits(facts: Facts, draft: Draft, own: tuple[Habit, ...]) -> content.Section:
    """Compare bluffing and doing more with kept promises. A promise of support shows what the player's rules out."""
    habits = [Habit(draft, conduct) for conduct in RESPONSES if conduct != draft.guarantee]
    if draft.guarantee != "support":
        habits.append(Habit(draft.with_term("guarantee", "support"), draft.guarantee))
    regimes = {}
    for habit in habits:
        promise, kind = PROMISES[habit.draft.guarantee], "bluff" if habit.is_bluff else "do more"
        regimes[f"keep your word: promise {promise}, and {DOES[habit.draft.guarantee]}"] = habit.draft.regime
        regimes[f"{kind}: promise {promise}, but {DOES[habit.conduct]}"] = habit.regime
    examples = [
        each for each in habits if each not in own and "support" in (each.conduct, each.draft.guarantee)
    ]
    rows = ranked_rows(facts, draft.regime, regimes)
    note = (
        "A bluff can deter because Russia is assumed to give a promise some credit until it sees it broken. "
        "Lesser violations still get the promised response. The model leaves out what a bluff costs your other "
        "alliances. Both sides judge a draft as if its guarantee will be kept."
    )
    return {
        "key": "habits",
        "step": "Words and deeds",
        "title": "What if you always bluffed, or always did more than you promised?",
        "text": [". ".join(lessons.habit_lesson(facts, habit)) for habit in examples],
        "heads": ["Response to every major attack", *HEADS],
        "rows": [{**row, "mine": row["mine"] and not own} for row in rows],
        "note": note if facts.caps_force else f"{note} {BROKEN_PROMISE}",
    }


def _guarantees(facts: Facts, draft: Draft, seed: int, firm: bool) -> content.Section:
    signable, regimes = facts.signable(seed, firm), {}
    _, gains = facts.rounds(seed, firm)[signable[draft][0] - 1]
    for guarantee in GUARANTEES:
        other = Draft(draft.treaty, guarantee)
        if other not in signable:
            verdicts = reply_with_guarantee(other, gains).all_verdicts
            reply = f"refused by {listed([each.side for each in verdicts if not each.accepts])}"
        else:
            reply = with_rounds("accepted", signable[other])
        regimes[f"{guarantee_words(guarantee)}: {reply}"] = other.regime
    return {
        "key": "guarantees",
        "step": "Your guarantee",
        "title": "Who would have signed your terms with another guarantee?",
        "text": [],
        "heads": ["Guarantee", *HEADS],
        "rows": ranked_rows(facts, draft.regime, regimes),
        "note": "All rows have your other four terms, and every promise is kept.",
    }


def signable_drafts(facts: Facts, seed: int, firm: bool, own: Draft | None = None) -> content.Section:
    """Return the table of the drafts that could be signed. There must be at least one."""
    signable, shown = facts.signable(seed, firm), [own]
    ranked = sorted(signable, key=lambda draft: -survival_of(facts, draft.regime))
    for guarantee in GUARANTEES:
        shown += [draft for draft in ranked if draft.guarantee == guarantee][:MOST_PER_GUARANTEE]
    regimes = {
        with_rounds(draft.words, rounds): draft.regime for draft, rounds in signable.items() if draft in shown
    }
    span = " to ".join(dict.fromkeys(level_words(facts, each.regime) for each in (ranked[-1], ranked[0])))
    return {
        "key": "treaties",
        "step": "Your treaty",
        "title": f"{counted(len(signable), 'draft')} could be signed, with {span} survival",
        "text": ["The table lists the most durable for each guarantee."]
        if len(regimes) < len(signable)
        else [],
        "heads": ["Draft", *HEADS],
        "rows": ranked_rows(facts, own.regime if own else None, regimes),
        "note": f"{runs_note(facts)} {COST}",
    }
