"""Generate the web app's sentences from estimates. The wording follows the sign and size of each effect."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SMALL_RATE, Verdict, verdict_of
from environment.support.formatting import format_points, percent_digits

MEANING = {
    "us": "The United States never takes part, nobody replaces it, and Russia knows it. "
    "Without its sensors, monitoring is weaker in all three cases.",
    "europe": "Without the United States: it stays out, and European states take over the last tier.",
    "unaided": "The partners respond to violations, but would hardly ever join an open war, and Russia knows it.",
    "small": "Harassing fire and shelling gain Russia twice as much and cost it half as much.",
    "minsk": "As in Donbas before 2022: a shorter front, poor monitoring at night, and a truce that wears off.",
    "kept": "The coalition states and the United States each have a reliability of 90%.",
    "broken": "The coalition states and the United States each have a reliability of 20%.",
    "cautious": "Ukraine sees less to gain from breaking the cease-fire, and more to lose.",
    "hawkish": "Ukraine sees more to gain from breaking the cease-fire, and less to lose.",
}
ARMS = ("plan", "acts", "monitors")
DECIMAL_BELOW = 0.015
"""Size of a difference in survival below which it is shown with a decimal."""

type Answer = Mapping[str, Any]


def in_hundred(share: float) -> str:
    """Format a share as a count out of 100, adding decimals if it would round to 0 or to 100."""
    return format_points(share, percent_digits(share))


def between(ends: Sequence[float]) -> str:
    """Format an interval of shares as counts out of 100, such as ``86 to 92``."""
    return " to ".join(map(in_hundred, ends))


def risk(estimate: Sequence[float | None]) -> str:
    """Return a risk, given with the ends of its 90% interval, as ``0.7% (0.5 to 2.0)``."""
    value, low, high = (None if each is None else format_points(each, 1) for each in estimate)
    shown = "<0.1" if estimate[0] and not float(value or 0) else value
    return f"{shown}%" + (f" ({low} to {high})" if low != high else "")


def stored_difference(numbers: Sequence[float | None]) -> Estimate:
    """Read a difference that is stored with the ends of its Monte Carlo interval."""
    value, low, high = numbers
    return Estimate.from_row({"estimate": value, "low": low, "high": high})


def rate_clause(plural: str, difference: Estimate, before: float) -> str:
    """Return the verdict on violations whose rate was `before` as a clause, such as "major attacks fall by 33%"."""
    small = SMALL_RATE.of(before)
    verdict = verdict_of(difference, small)
    if verdict is Verdict.UNDECIDED:
        return f"these runs cannot tell whether {plural} change"
    if verdict is Verdict.SMALL:
        return f"{plural} change by less than {small.words}"
    verb = "rise" if difference.value > 0 else "fall"
    return f"{plural} {verb} by {format_points(abs(difference.value / before))}%"


def minsk_note(lasting: Answer) -> str:
    """Return the sentences that compare the scenario's long-run survival with the real Minsk cease-fire."""
    return (
        "Minsk had monitors and no agreed response, so compare it with monitoring only: "
        f"{in_hundred(lasting['monitors'])} in 100 last {lasting['years']} years, and "
        f"{in_hundred(lasting['plan'])} with the plan. The real Minsk cease-fire collapsed."
    )


def doubts(usual: Answer, tempted: Mapping[str, Answer]) -> Sequence[tuple[str, str]]:
    """Return a heading and a text for each uncertainty of the answer."""
    best = usual["best"]

    def survival_if(name: str) -> str:
        plan, ukraine_alone, monitoring = (in_hundred(tempted[name][arm]["holds"][0]) for arm in ARMS)
        return (
            f"{plan} in 100 last a year with the plan, {ukraine_alone} with Ukraine alone "
            f"and {monitoring} with monitoring only"
        )

    return [
        (
            "Much is not known about the parties",
            f"The model was run with {best['draws']} calibrated parameter sets, which differ in Russia's incentive to "
            "attack, among other things. An estimate is the mean over the sets, and 9 of 10 sets lie in its 90% "
            "interval. The sets do not vary what forces can halt, how reliable partners are, or what a question sets.",
        ),
        (
            "Nobody can measure Russia's incentive to attack",
            f"If an attack hardly ever pays, {survival_if('hardly')}. "
            f"If it often pays, {survival_if('strongly')}.",
        ),
        (
            "Nobody knows what a new war is worth to Russia",
            "Each run draws that value from an assumed range. A Russia that prefers war may renounce the cease-fire "
            "without attacking first, unless the response that it expects deters it.",
        ),
        (
            "Nobody has measured how far Ukraine alone halts an attack",
            "How Ukraine and its partners share the gain rests on that assumption.",
        ),
        (
            "Monte Carlo error",
            f"Each estimate comes from {best['runs']:,} simulated cease-fires. The 95% Monte Carlo interval is "
            f"{between(best['plan']['holds'][1:])} in 100 with the plan, and {between(best['monitors']['holds'][1:])} "
            "with monitoring only.",
        ),
        (
            "Some cease-fires are signed only to gain a pause",
            "These numbers assume that Russia values the peace, although it may value war more. Many agreed "
            "cease-fires end within a month. If the peace is worth nothing to Russia, far fewer last.",
        ),
    ]
