"""The sentences of the page on its numbers, and its names of places.

Every sentence follows its numbers, whichever way an effect goes and however small. They are best guesses, as
``ceasefire compare`` prints them, unless it says that they are of the default parameters.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any

from environment.formatting import fixed

VARIANTS = {
    "us": [["us", "nobody replaces them"], ["europe", "European states replace them"]],
    "kept": [["kept", "reliable partners"], ["broken", "unreliable partners"]],
    "cautious": [["cautious", "more cautious"], ["hawkish", "more combative"]],
}
"""Questions with two answers, by the button that asks them."""
MEANING = {
    "us": "The United States never come, nobody replaces them, and Russia knows it.",
    "europe": "Without the United States: {without_us}.",
    "small": "Scattered fire and shelling bring Russia twice as much and cost it half as much.",
    "minsk": "As on the Donbas line before 2022: a shorter front, poor sight at night, and a truce that wears off.",
    "kept": "The coalition states and the United States each have a reliability of 90%.",
    "broken": "The coalition states and the United States each have a reliability of 20%.",
    "cautious": "Ukraine sees less to gain from breaking the cease-fire, and more to lose.",
    "hawkish": "Ukraine sees more to gain from breaking the cease-fire, and less to lose.",
}
PLACES = {
    "Kherson and lower Dnipro": "at Kherson",
    "Sloviansk and Siversk": "at Sloviansk",
    "Vovchansk and Kharkiv border": "on the Kharkiv border",
    "Sumy border": "on the Sumy border",
}
ARMS = {"plan": "With the plan", "acts": "Where Ukraine acts alone", "monitors": "With monitors alone"}
LIKELY = "likely range "
VISIBLE = 0.01
"""Change from which on an answer also names an arm without partners: one square of 100."""

type Answer = Mapping[str, Any]


def at(sector: str) -> str:
    """A sector as a sentence has it."""
    return PLACES.get(sector, f"at {sector}")


def label(sector: str) -> str:
    """A sector as the map has it."""
    return at(sector).removeprefix("at ").removeprefix("on the ")


def in_hundred(share: float, other: float | None = None) -> str:
    """A share as so many in 100: whole, unless it would look like none, all, or the other one."""
    digits = 0
    while digits < 2 and (
        (0 < share < 1 and fixed(100 * share, digits) in (fixed(0, digits), fixed(100, digits)))
        or (other not in (None, share) and fixed(100 * share, digits) == fixed(100 * (other or 0), digits))
    ):
        digits += 1
    return fixed(100 * share, digits)


def between(ends: Sequence[float]) -> str:
    """A range of shares, so many in 100."""
    return " to ".join(map(in_hundred, ends))


def more(guess: Sequence[float | None], of: str = "", name: str = "") -> str:
    """A best guess of a difference and the ends of its likely range: ``9 more (0 to 21)``."""
    from analysis.documents.shown import Shown  # the server shows the page before pandas is loaded

    best, low, high = (math.nan if each is None else each for each in guess)
    return Shown(best, likely=(low, high)).more(of, name)


def moved(name: str, answer: Answer, usual: Answer) -> str:
    """How often cease-fires hold now, and whether that differs from the usual settings."""
    now, before = answer[name]["holds"][0], usual[name]["holds"][0]
    _, low, high = answer[name]["more"]
    if now == before:
        return f"{ARMS[name]}, {in_hundred(now)} in 100 hold a year, as many as usual."
    if low is None or low <= 0 <= high:
        usually = f"no clear difference from the usual {in_hundred(before)}"
        return f"{ARMS[name]}, about {in_hundred(now)} in 100 hold a year: {usually}."
    return f"{ARMS[name]}, {in_hundred(now, before)} in 100 hold a year instead of {in_hundred(before, now)}."


def own_reply(answer: Answer, usual: Answer) -> str:
    """What comes of a visitor's own settings, against the usual ones; both at the default parameters."""
    first = "Your settings: a quick estimate at the default parameters, not a best guess."
    return " ".join([first, *(moved(name, answer, usual) for name in ARMS)])


def first_reply(best: Answer, often: Answer) -> str:
    """Who earns the gain, and at what price; `often` has the best guesses where an attack often pays for Russia."""
    from analysis.documents.shown import ANYWAY, WAR, Shown, capital
    from analysis.quantities import TAKEN_HOLD

    added = more(best["added"], f" of 100 {TAKEN_HOLD} last a year", LIKELY)
    war, low, high = (math.nan if each is None else each for each in best["war"])
    return (
        f"{capital(ANYWAY)}, the partners' promises make {added}; if an attack often pays for Russia, "
        f"{more(often['added'])}. Against monitors alone the whole plan keeps {more(best['gained'])}. The price is a "
        f"risk of direct war with those who respond: {Shown(war, likely=(low, high)).cell(WAR)} a year."
    )


def reply(key: str, answer: Answer, usual: Answer) -> str:
    """The answer to a question: what its settings mean, then what comes of them.

    Parameters
    ----------
    key
        Of the question.
    answer, usual
        What is stored for it, and for the plan with its usual settings.
    """
    from analysis.documents.shown import ANYWAY, WITHOUT_US, capital

    best, before = answer["best"], usual["best"]
    parts = [MEANING[key].format(without_us=WITHOUT_US)]
    if key in ("kept", "broken"):
        kept, usually = (in_hundred(each["plan"]["kept"]) for each in (best, before))
        parts.append(f"They keep {kept} of 100 commitments, usually {usually}.")
    parts.append(
        f"{capital(ANYWAY)}, the partners' promises make {more(best['added'], ' of 100 last a year', LIKELY)}, "
        f"usually {more([before['added'][0], None, None])}."
    )
    others = (name for name in ARMS if name != "plan" and abs(best[name]["more"][0]) >= VISIBLE)
    parts += [moved(name, best, before) for name in ("plan", *others)]
    if key == "small":
        now, was = (each["plan"]["small"] for each in (answer, usual))
        parts.append(
            f"At the default parameters Russia commits {now:.0f} such small violations a year with the plan, "
            f"usually {was:.0f}."
        )
    if key in ("kept", "broken"):
        now, was = (each["plan"]["attacks"] for each in (best, before))
        parts.append(f"Large attacks a year with the plan: {now:.1f}, usually {was:.1f}.")
    if lasting := answer.get("lasting"):
        parts.append(
            "Minsk had monitors and no agreed response, so compare it with monitors alone: at the default parameters "
            f"{in_hundred(lasting['monitors'])} in 100 hold for {lasting['years']} years, and "
            f"{in_hundred(lasting['plan'])} with the plan. The real one collapsed."
        )
    return " ".join(parts)


def doubts(usual: Answer, tempted: Mapping[str, Answer]) -> Sequence[tuple[str, str]]:
    """How sure the answer is: heads and sentences, the largest doubt first."""
    best = usual["best"]

    def kind(name: str) -> str:
        shares = [in_hundred(tempted[name][arm]["holds"][0]) for arm in ARMS]
        return "{} in 100 hold with the plan, {} where Ukraine acts alone and {} with monitors alone".format(
            *shares
        )

    return [
        (
            "Much is not known of the parties",
            f"The model was run with {best['draws']} sets of values that all fit the evidence, how much an attack "
            "tempts Russia among them. A best guess is the mean over them, and 9 of 10 lie in its likely range. "
            "What forces can halt, how reliable partners are and what a question sets is not varied in this.",
        ),
        (
            "Nobody can measure how much an attack tempts Russia",
            f"If it hardly ever pays, {kind('hardly')}. If it often pays, {kind('strongly')}.",
        ),
        (
            "Nobody has measured how far Ukraine alone halts an attack",
            "How Ukraine and its partners share the gain rests on that assumption.",
        ),
        (
            "Chance",
            f"Each best guess comes from {best['runs']:,} simulated cease-fires. Chance leaves "
            f"{between(best['plan']['holds'][1:])} in 100 with the plan, and {between(best['monitors']['holds'][1:])} "
            "with monitors alone (95% intervals).",
        ),
        (
            "Many cease-fires never take hold",
            "These numbers are about cease-fires that have taken hold: both sides mean them at first. Many agreed "
            "ones end within a month. Where Russia signs without meaning it, far fewer hold.",
        ),
    ]
