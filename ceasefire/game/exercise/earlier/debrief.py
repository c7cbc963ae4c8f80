"""The debrief of version 1: the other treaties, doctrines and orders, and the lessons that their numbers support."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import NamedTuple

from analysis.estimation.verdicts import SMALL_SHARE, Verdict, is_change, verdict_of
from analysis.wording import phrases
from ceasefire.game.exercise import content
from ceasefire.game.exercise.comparisons import (
    SHOWN,
    change_words,
    is_rise,
    level_words,
    measure_rises,
    points_words,
    ranked_rows,
    replayed_orders,
    survival_of,
)
from ceasefire.game.exercise.earlier.facts import Facts, with_doctrine
from ceasefire.game.exercise.earlier.screens import doctrine_label
from ceasefire.game.exercise.facts import Figure, Play
from ceasefire.game.exercise.figures import COST, LABELS, figure_words, runs_note
from ceasefire.game.exercise.story import PROMISES
from ceasefire.game.treaties import RESPONSES, Regime
from environment.support.formatting import format_points

NOTABLE = 0.03
"""The smallest difference in survival from which a lesson is drawn."""
MOST_LESSONS = 3
NOTE = (
    "The stakes, and what each term does to the defence, are judgement. The sides judged each draft by partners of "
    "ordinary reliability, whereas yours follow your doctrine and arrive in {hours:g} hours on average. "
    "Real partners may do neither."
)


class Lesson(NamedTuple):
    """A lesson, weighted roughly by the difference in survival that it rests on."""

    weight: float
    title: str
    text: str


def debrief(facts: Facts, play: Play, firm: bool) -> content.Debrief:
    """Return the debrief of a play that has reached its ending."""
    own = play.regime
    treaties = {
        facts.words(each, play.seed, firm): with_doctrine(each, own.doctrine)
        for each in facts.compared(play.seed, firm, own.treaty)
    }
    doctrines = {doctrine_label(each): Regime(own.treaty, each) for each in own.treaty.doctrines}
    sections = [
        _treaties(facts, own, treaties, len(facts.signable(play.seed, firm))),
        _doctrines(facts, own, doctrines),
        _luck(facts, play),
        *([replayed_orders(facts, play)] if play.orders else []),
    ]
    lessons = [
        *_broken_promise(facts, play),
        *_better_treaty(facts, own, treaties),
        _price(facts, own),
        *_early_response(facts, own),
        *_surprise(facts, play),
        _what_mattered(facts, [*treaties.values()], [*doctrines.values()]),
    ]
    chosen = sorted(lessons, key=lambda lesson: -lesson.weight)[:MOST_LESSONS]
    return {
        "sections": sections,
        "lessons": [{"title": each.title, "text": each.text} for each in chosen],
        "note": NOTE.format(hours=facts.arrival_hours),
    }


def _extremes(facts: Facts, regimes: Sequence[Regime]) -> tuple[Regime, Regime]:
    """Return the least and the most durable of some regimes."""
    ranked = sorted(regimes, key=lambda regime: survival_of(facts, regime))
    return ranked[0], ranked[-1]


def _span(facts: Facts, regimes: Sequence[Regime]) -> str:
    return " to ".join(dict.fromkeys(level_words(facts, regime) for regime in _extremes(facts, regimes)))


def dominant(rows: Mapping[str, Mapping[str, Figure]]) -> str | None:
    """Return the row whose printed estimates are at least as good as all others on all the `SHOWN` measures, if any."""
    best = {name: max(sign * row[name].value for row in rows.values()) for name, sign in SHOWN.items()}
    leading = (
        label
        for label, row in rows.items()
        if all(
            figure_words(name, row[name].value) == figure_words(name, SHOWN[name] * best[name])
            for name in best
        )
    )
    return next(leading, None)


def _verdict(facts: Facts, regimes: Mapping[str, Regime], noun: str) -> list[str]:
    """Return a sentence on whether one of several regimes dominates; none if there is only one."""
    if len(regimes) == 1:
        return []
    if leader := dominant({label: facts.measures(regime) for label, regime in regimes.items()}):
        return [
            f"One {noun} is not beaten on any of the estimates of survival, risk and cost ({leader.lower()}), though "
            "its lead may be within the margins."
        ]
    return [f"No {noun} is best on survival, risk and cost at once, so the choice depends on what you value."]


def _treaties(facts: Facts, own: Regime, treaties: Mapping[str, Regime], signable: int) -> content.Section:
    span, notes = _span(facts, [*treaties.values()]), [runs_note(facts), COST]
    if any(regime.doctrine != own.doctrine for regime in treaties.values()):
        notes.insert(0, "In treaties without troops, support replaces force against lesser violations.")
    if len(treaties) < signable:
        notes.insert(
            0,
            f"These are {len(treaties)} of the {signable} treaties, spread from Ukraine's best to its worst.",
        )
    subject = "The obtainable treaties give" if signable > 1 else "The only obtainable treaty gives"
    return {
        "key": "treaties",
        "step": "Your treaty",
        "title": f"{subject} {span} survival",
        "note": " ".join(notes),
        "text": _verdict(facts, treaties, "treaty"),
        "heads": ["Treaty, under your doctrine", *(LABELS[name] for name in SHOWN)],
        "rows": ranked_rows(facts, own, treaties),
    }


def _doctrines(facts: Facts, own: Regime, doctrines: Mapping[str, Regime]) -> content.Section:
    return {
        "key": "doctrines",
        "step": "Your doctrine",
        "title": f"The doctrines give {_span(facts, [*doctrines.values()])} survival",
        "note": "All rows use your treaty, and every promise is kept.",
        "text": _verdict(facts, doctrines, "doctrine"),
        "heads": [
            "Response to a lesser violation, then to a major attack",
            *(LABELS[name] for name in SHOWN),
        ],
        "rows": ranked_rows(facts, own, doctrines),
    }


def _luck(facts: Facts, play: Play) -> content.Section:
    share, end = survival_of(facts, play.regime), facts.situation(play)
    yours = "Yours lasted." if end["ending"][0] == "survived" else f"Yours ended on day {end['day']}."
    return {
        "key": "luck",
        "step": "Chance",
        "title": f"About {format_points(share)} of 100 such cease-fires last three years",
        "text": [yours],
        "share": share,
        "heads": [],
        "rows": [],
        "note": "The 100 have your treaty and always follow your doctrine. Yours was picked because it reaches a "
        "crisis under most treaties and doctrines, which leaves out quiet cease-fires and those that Russia renounces "
        "early. Its ending was not looked at.",
    }


def _broken_promise(facts: Facts, play: Play) -> Iterator[Lesson]:
    """If the player did less than promised, compare that habit with keeping the promise and with promising less."""
    own, promise = play.regime, play.regime.doctrine.major
    least = min(play.orders, key=RESPONSES.index, default=promise)
    if RESPONSES.index(least) >= RESPONSES.index(promise):
        return
    bluff, honest = own._replace(conduct=least), Regime(own.treaty, own.doctrine._replace(major=least))
    loss, gain = facts.change(own, bluff), facts.change(honest, bluff)
    habit = "stayed out" if least == "decline" else "sent only support"
    text = (
        f"You promised {PROMISES[promise]}, and in a crisis you {habit}. If you and your partners always do so, "
        f"{change_words(facts, own, bluff, 'survival')}"
    )
    risks = [level_words(facts, each, "war_risk") for each in (bluff, own)]
    text += f", and {change_words(facts, own, bluff, 'war_risk')}. " if risks[0] != risks[1] else ". "
    if not is_change(gain):
        tie = phrases.tie(
            gain, "the bluff", f"promising only what you do ({level_words(facts, honest)} survival)"
        )
        text += f"{phrases.capital(tie)}."
    elif gain.value > 0:
        text += (
            f"In this model the bluff still gains {points_words(gain)} over promising only what you do, because Russia "
            "is assumed to give a promise some credit, and learns only by testing it."
        )
    else:
        text += f"Promising only what you do would serve better, by {points_words(gain)}."
    if verdict_of(loss, SMALL_SHARE) is Verdict.UNDECIDED:
        title = "These runs cannot tell whether breaking this promise lowers survival"
    elif not is_change(loss) or loss.value > 0:
        title = "Breaking this promise costs little or nothing in survival"
    elif is_change(gain) and gain.value > 0:
        title = "A broken promise protects less, but bluffing still pays in this model"
    else:
        title = "A broken promise protects less"
    yield Lesson(1.0, title, text)


def _better_treaty(facts: Facts, own: Regime, treaties: Mapping[str, Regime]) -> Iterator[Lesson]:
    if (best := _extremes(facts, [*treaties.values()])[1]) == own:
        return
    terms = next(words for words, regime in treaties.items() if regime == best)
    gain = facts.change(own, best)
    if is_rise(gain.corrected(len(treaties) - 1)) and gain.value >= NOTABLE:
        text = (
            f"Both sides would also have accepted these terms: {terms}. Three-year survival would have "
            f"been {level_words(facts, best)} instead of {level_words(facts, own)}."
        )
        yield Lesson(2 * gain.value, "A more durable treaty was within reach", text)


def _early_response(facts: Facts, own: Regime) -> Iterator[Lesson]:
    """If the player's promise on lesser violations costs more than staying out and adds no survival, say so."""
    if own.doctrine.lesser == "decline":
        return
    absent = Regime(own.treaty, own.doctrine._replace(lesser="decline"))
    rises = partial(measure_rises, facts, absent, own)
    moves = partial(change_words, facts, absent, own)
    if rises("cost") and not rises("survival"):
        text = (
            f"If you promise {own.doctrine.lesser} against lesser violations instead of staying out, "
            f"{moves('survival')}. {phrases.capital(moves('lesser_violations'))}, and {moves('cost')}."
        )
        yield Lesson(
            2 * NOTABLE, "Responding to every violation does not clearly prolong the cease-fire", text
        )


def _price(facts: Facts, own: Regime) -> Lesson:
    """Compare the player's promise on major attacks with the nearest alternative."""
    pair = RESPONSES[:2] if own.doctrine.major == "decline" else RESPONSES[1:]
    weak, strong = (Regime(own.treaty, own.doctrine._replace(major=major)) for major in pair)
    price, instead = ("war_risk", "support") if pair[1] == "force" else ("cost", "staying out")
    gain, moves = facts.change(weak, strong), partial(change_words, facts, weak, strong)
    text = (
        f"If you promise {pair[1]} against major attacks instead of {instead}, {moves('survival')}. "
        f"{phrases.capital(moves(price))}."
    )
    if verdict_of(gain, SMALL_SHARE) is Verdict.SMALL:
        return Lesson(NOTABLE, "A firmer promise adds little to survival", text)
    if not is_rise(gain):
        return Lesson(NOTABLE, "A firmer promise is not clearly a safer one", text)
    if not measure_rises(facts, weak, strong, price):
        return Lesson(gain.value, "A firmer promise protects the cease-fire", text)
    title = "A weaker promise has a price" if own == weak else "Deterrence has a price"
    return Lesson(gain.value, title, f"{text} Whether that trade is worth making is your judgement.")


def _surprise(facts: Facts, play: Play) -> Iterator[Lesson]:
    """If the player kept their word and got the less likely ending, say so."""
    lasted, survival = (
        facts.situation(play)["ending"][0] == "survived",
        facts.measures(play.regime)["survival"],
    )
    others = 1.0 - survival.value if lasted else survival.value
    if {*play.orders} <= {play.regime.doctrine.major} and others - survival.margin > 0.5:
        text = (
            f"Your cease-fire {'lasted' if lasted else 'ended early'}, although about {format_points(others)} of 100 "
            f"with the same treaty and doctrine {'do not' if lasted else 'last'}."
        )
        yield Lesson(others - 0.5, "One outcome proves little", text)


def _what_mattered(facts: Facts, treaties: Sequence[Regime], doctrines: Sequence[Regime]) -> Lesson:
    """Compare how far the choice of doctrine and the choice of treaty could move survival."""
    by_doctrine, by_treaty = (facts.change(*_extremes(facts, regimes)) for regimes in (doctrines, treaties))
    lead = by_doctrine.minus(by_treaty)
    terms = f"Under your doctrine, the obtainable treaties give {_span(facts, treaties)}."
    text = (
        f"Under your treaty, the doctrines give {_span(facts, doctrines)} three-year survival. "
        f"{terms if len(treaties) > 1 else 'Only one treaty was obtainable.'}"
    )
    if not is_change(lead):
        return Lesson(
            0.0, phrases.capital(phrases.tie(lead, "the effects of the doctrine and of the terms")), text
        )
    more, less = ("doctrine", "terms") if lead.value > 0 else ("terms", "doctrine")
    return Lesson(abs(lead.value) / 2, f"The {more} mattered more than the {less}", text)
