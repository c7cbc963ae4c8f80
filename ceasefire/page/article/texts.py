"""Generate the web app's sentences from estimates. The wording follows the sign and size of each effect."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SMALL_RATE, SMALL_SHARE, Verdict, verdict_of
from analysis.wording.phrases import capital, trend
from ceasefire.page.replay.map import PLACES as PLACES
from ceasefire.page.replay.map import at as at
from ceasefire.page.replay.map import label as label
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
ARMS = {"plan": "With the plan", "acts": "With Ukraine alone", "monitors": "With monitoring only"}
INTERVAL = "90% interval "
DECIMAL_BELOW = 0.015
"""Size of a difference in survival below which it is shown with a decimal."""

type Answer = Mapping[str, Any]


def in_hundred(share: float, other: float | None = None) -> str:
    """Format a share as a count out of 100, adding decimals if it would round to 0, to 100 or to `other`."""
    return format_points(share, percent_digits(share, other))


def between(ends: Sequence[float]) -> str:
    """Format an interval of shares as counts out of 100, such as ``86 to 92``."""
    return " to ".join(map(in_hundred, ends))


def more(guess: Sequence[float | None], of: str = "", name: str = "") -> str:
    """Return a difference in survival, given with the ends of its 90% interval, as ``9 more (0 to 21)``."""
    value, low, high = guess
    if not value:
        return f"no more{of}"
    digits = int(abs(value) < DECIMAL_BELOW)
    if not float(format_points(value, digits)):  # "0.0 fewer" would claim a loss
        value = abs(value)
    text = f"{format_points(abs(value), digits)} {'more' if value > 0 else 'fewer'}{of}"
    if low is None or high is None:
        return text
    least, most = (format_points(end, digits) for end in ((low, high) if value > 0 else (-high, -low)))
    if float(least) < 0:
        return f"{text} ({name}{format_points(-low, digits)} fewer to {format_points(high, digits)} more)"
    return f"{text} ({name}{least} to {most})"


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


def moved(
    name: str, answer: Answer, usual: Answer, period: str = "a year", arms: Mapping[str, str] = ARMS
) -> str:
    """Return sentences on survival in one arm, and on whether it differs from that with the usual settings."""
    now = answer[name]["holds"][0]
    before = usual[name]["holds"][0]
    change = stored_difference(answer[name]["more"])
    if change.low == change.high == 0:
        return f"{arms[name]}, {in_hundred(now)} in 100 last {period}, the same as by default."
    clause = capital(trend("survival", change, SMALL_SHARE))
    if verdict_of(change, SMALL_SHARE) is Verdict.SMALL:  # rounded levels could differ by more
        return f"{arms[name]}, {in_hundred(now)} in 100 last {period}. {clause}."
    return (
        f"{arms[name]}, {in_hundred(now, before)} in 100 last {period}, compared with {in_hundred(before, now)} by "
        f"default. {clause}."
    )


def first_reply(best: Answer, often: Answer) -> str:
    """Return the plan's gains and its risk of direct war; `often` has the estimates for a high incentive to attack."""
    added = more(best["added"], " of 100 cease-fires last a year than with Ukraine alone", INTERVAL)
    return (
        f"With the plan, {added}; if Russia's incentive to attack is high, {more(often['added'])}. "
        f"Compared with monitoring only, {more(best['gained'])} last a year. "
        f"The risk of direct war between Russia and the partners is {risk(best['war'])} per year."
    )


def reply(key: str, answer: Answer, usual: Answer) -> str:
    """Return the answer to a question: what its settings mean, then their effect.

    Parameters
    ----------
    key
        The question's key.
    answer, usual
        The precomputed numbers of the question, and of the plan with its usual settings.
    """
    best, before = answer["best"], usual["best"]
    parts = [MEANING[key]]
    if key in ("kept", "broken"):
        kept, usually = (in_hundred(each["plan"]["kept"]) for each in (best, before))
        parts.append(f"They keep {kept} of 100 commitments ({usually} by default).")
    parts.append(
        f"The partners' response makes {more(best['added'], ' of 100 last a year', INTERVAL)}, "
        f"compared with {more([before['added'][0], None, None])} by default."
    )
    verdicts = {name: verdict_of(stored_difference(best[name]["more"]), SMALL_SHARE) for name in ARMS}
    others = (name for name in ARMS if name != "plan" and verdicts[name] is Verdict.CHANGE)
    parts += [moved(name, best, before) for name in ("plan", *others)]
    if key == "small":
        now, was = (each["plan"]["small"] for each in (answer, usual))
        parts.append(
            f"Russia commits {now:.0f} such small violations a year with the plan ({was:.0f} by default)."
        )
    if key in ("kept", "broken"):
        now, was = (each["plan"]["attacks"] for each in (best, before))
        parts.append(f"Russia launches {now:.1f} major attacks a year with the plan ({was:.1f} by default).")
    if lasting := answer.get("lasting"):
        parts.append(minsk_note(lasting))
    return " ".join(parts)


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
