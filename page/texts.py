"""The sentences of the page on its numbers, and its names of places.

Every sentence follows its numbers, whichever way an effect goes and however small.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from environment.formatting import fixed

VARIANTS = {
    "kept": [["kept", "reliable partners"], ["broken", "unreliable partners"]],
    "cautious": [["cautious", "more cautious"], ["hawkish", "more combative"]],
}
"""Questions with two answers, by the button that asks them."""
MEANING = {
    "us": "The United States stays out from the first day to the last, and Russia knows it.",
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
ARMS = {"plan": "With the plan", "monitors": "With monitors alone"}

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


def reply(key: str, answer: Answer, usual: Answer, more: Mapping[str, float] | None = None) -> str:
    """The answer to a question: what its settings mean, then what comes of them.

    Parameters
    ----------
    key
        Of the question; ``own`` for a visitor's own settings.
    answer, usual
        The numbers, and those of the plan with its usual settings.
    more
        For ``minsk``: ``years``, and the shares that hold for so long.
    """
    both = [moved(name, answer, usual) for name in ARMS]
    if key == "plan":
        plan, alone = (float(in_hundred(answer[arm]["holds"][0])) for arm in ("plan", "monitors"))
        return (  # the difference of the two numbers that stand above it
            f"With the plan, {plan - alone:g} more of 100 hold than with monitors alone. "
            f"Compared on the same assumptions, the likely range is {answer['likely']['gained']}."
        )
    if key == "own":
        return " ".join(["Your settings, a quick estimate.", *both])
    parts = [MEANING.get(key, ""), *both]
    if key == "small":
        now, before = (each["plan"]["small"] for each in (answer, usual))
        parts.append(
            f"Such small violations by Russia: {now:.0f} a year with the plan, usually {before:.0f}."
        )
    if key in ("kept", "broken"):
        kept, usually = (in_hundred(each["plan"]["kept"]) for each in (answer, usual))
        parts.insert(1, f"They keep {kept} of 100 commitments, usually {usually}.")
        now, before = (each["plan"]["attacks"] for each in (answer, usual))
        parts.append(f"Large attacks a year with the plan: {now:.2f}, usually {before:.2f}.")
    if more is not None:
        parts.append(
            "Minsk had monitors and no agreed response, so compare it with monitors alone: "
            f"{in_hundred(more['monitors'])} in 100 hold for {more['years']} years, and {in_hundred(more['plan'])} "
            "with the plan. The real one collapsed."
        )
    return " ".join(filter(None, parts))


def condition(tempted: Mapping[str, Answer]) -> str:
    """For which Russia the first numbers are, and what they are for one that is tempted more."""
    often = [in_hundred(tempted["strongly"][arm]["holds"][0]) for arm in ARMS]
    return (
        "These are cease-fires that have taken hold, where an attack sometimes pays for Russia. Where it often pays, "
        f"{often[0]} in 100 hold with the plan and {often[1]} with monitors alone."
    )


def doubts(usual: Answer, tempted: Mapping[str, Answer], runs: int) -> Sequence[tuple[str, str]]:
    """How sure the answer is: heads and sentences, the largest doubt first."""
    likely, plan = usual["likely"], usual["plan"]

    def kind(name: str) -> str:
        shares = [in_hundred(tempted[name][arm]["holds"][0]) for arm in ARMS]
        return f"{shares[0]} in 100 hold with the plan and {shares[1]} with monitors alone"

    wars = plan["endings"].get("direct_war", 0)
    return [
        (
            "Much is not known of the parties",
            "The model was run with many sets of assumptions that all fit the evidence. In 9 of 10 of them, "
            f"{likely['plan']} in 100 cease-fires hold with the plan, and {likely['monitors']} "
            f"with monitors alone. Both move together: the plan adds {likely['gained']} in 100. "
            "What forces can halt and how reliable partners are is assumed, and not varied in this.",
        ),
        (
            "Nobody can measure how much an attack tempts Russia",
            f"If it tempts Russia little, {kind('hardly')}; if strongly, {kind('strongly')}.",
        ),
        (
            "Chance",
            f"Each number comes from {runs:,} simulated cease-fires. Chance leaves {between(plan['holds'][1:])} in "
            f"100 with the plan, and {between(usual['monitors']['holds'][1:])} with monitors alone (95% intervals).",
        ),
        (
            "Many cease-fires never take hold",
            "These numbers are about cease-fires that have taken hold: both sides mean them at first. Many agreed "
            "ones end within a month. Where Russia signs without meaning it, far fewer hold.",
        ),
        (
            "To hold is not to be quiet",
            "A cease-fire holds if it is still in force after a year. With the plan, an average year has "
            f"{plan['small']:.0f} small violations by Russia and {plan['strikes']:.0f} series of long-range strikes.",
        ),
        (
            "Those who respond may be drawn into war",
            f"With the plan, {wars} of {runs:,} cease-fires end in direct war between Russia and those who respond. "
            "Do not read this as the chance of a real war.",
        ),
    ]
