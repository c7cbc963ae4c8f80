"""The lessons of a debrief. The player's choices select their subjects, and the numbers select their wording."""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SMALL_RISK, SMALL_SHARE, Verdict, is_change, verdict_of
from analysis.wording import phrases
from ceasefire.game.exercise.comparisons import change_words, is_rise, level_words, points_words, survival_of
from ceasefire.game.exercise.facts import Facts, Play
from ceasefire.game.exercise.figures import cell, with_rounds
from ceasefire.game.exercise.story import PROMISES
from ceasefire.game.guarantees import GUARANTEES, Draft
from ceasefire.game.treaties import RESPONSES, Regime
from environment.support.formatting import format_points, listed

DOES = dict(zip(RESPONSES, ("stay out", "send support", "use force"), strict=True))
DID = dict(zip(RESPONSES, ("stayed out", "sent support", "used force"), strict=True))
GUARANTEE_NAMES = {"force": "force", "support": "support", "decline": "no guarantee"}
SIMILAR_SURVIVAL = 0.03
"""The most by which a treaty's survival may fall short of another's if it lasts "about as often"."""


class Lesson(NamedTuple):
    """A claim, and the numbers behind it."""

    title: str
    text: str


class Habit(NamedTuple):
    """Signing a draft, and then always meeting major attacks with another response than it promises."""

    draft: Draft
    conduct: str

    @property
    def regime(self) -> Regime:
        """The draft's regime with this conduct."""
        return self.draft.regime._replace(conduct=self.conduct)

    @property
    def is_bluff(self) -> bool:
        """Whether the conduct falls short of the promise."""
        return RESPONSES.index(self.conduct) < RESPONSES.index(self.draft.guarantee)


def habit_lesson(facts: Facts, habit: Habit) -> Lesson:
    """Compare a habit with keeping the promise, and with announcing it; lesser violations are met alike."""
    kept = habit.draft.regime
    announced = Regime(kept.treaty, kept.doctrine._replace(major=habit.conduct))
    change, lead = facts.change(kept, habit.regime), facts.change(announced, habit.regime)
    text = (
        f"If you and your partners promise {PROMISES[habit.draft.guarantee]} but always {DOES[habit.conduct]} in a "
        f"major attack, {change_words(facts, kept, habit.regime, 'survival')}."
    )
    price = "war_risk" if "force" in (habit.conduct, habit.draft.guarantee) else "cost"
    text += f" {phrases.capital(change_words(facts, kept, habit.regime, price))}."
    promise = f"to {DOES[habit.conduct]} in such attacks"
    if announced.doctrine not in GUARANTEES.values():
        promise = f"{promise} but to {DOES[kept.doctrine.lesser]} in lesser violations"
    other = f"an honest promise {promise}"
    if is_change(lead):
        text += f" Survival is then {points_words(lead)} {'higher' if lead.value > 0 else 'lower'} than with {other}."
    else:
        text += f" On survival, {phrases.tie(lead, 'this', other)}."
    if not habit.is_bluff:
        if not is_rise(change):
            return Lesson("Doing more than you promised does not clearly help", text)
        if is_change(lead) and lead.value < 0:
            return Lesson("Doing more than you promised helps, but less than promising it", text)
        return Lesson("Doing more than you promised helps the cease-fire last", text)
    if verdict_of(change, SMALL_SHARE) is Verdict.UNDECIDED:
        title = "These runs cannot tell whether this bluff lowers survival"
    elif not is_change(change) or change.value > 0:
        title = "This bluff costs little or nothing in survival"
    elif is_change(lead) and lead.value > 0:
        title = "On average, a bluff protects less than a kept promise, but still pays in this model"
    else:
        title = "A bluff protects less than a kept promise"
    return Lesson(title, text)


def own_habits(draft: Draft, play: Play) -> list[Habit]:
    """Return the player's furthest departure from the promise in each direction."""
    ranked = sorted([*play.orders, draft.guarantee], key=RESPONSES.index)
    return [Habit(draft, order) for order in (ranked[0], ranked[-1]) if order != draft.guarantee]


def conduct_lessons(facts: Facts, draft: Draft, play: Play) -> list[Lesson]:
    """Return a lesson for each of the player's `own_habits`, or one on chance if the promise was always kept."""
    found = []
    for habit in own_habits(draft, play):
        title, text = habit_lesson(facts, habit)
        deed = f"You promised {PROMISES[draft.guarantee]}, and in a crisis you {DID[habit.conduct]}."
        found.append(Lesson(title, f"{deed} {text}"))
    if found:
        return found
    fate = "lasted" if facts.situation(play)["ending"][0] == "survived" else "ended early"
    survival = cell("survival", facts.measures(draft.regime)["survival"])["text"]
    text = (
        f"One ending does not show whether a policy was right. With the same treaty and the same conduct, {survival} "
        "of cease-fires last three years. Judge your choices by those odds."
    )
    return [Lesson(f"You kept your word, and the cease-fire {fate}", text)]


def guarantee_lesson(facts: Facts, draft: Draft, signable: Mapping[Draft, Sequence[int]]) -> Lesson:
    """Say which guarantee lasts longest under the player's terms, at what risk, and whether force was obtainable."""
    regimes = {name: Draft(draft.treaty, name).regime for name in GUARANTEES}
    best, second, _ = sorted(regimes, key=lambda name: -survival_of(facts, regimes[name]))
    levels = [
        f"{level_words(facts, regime)} with {GUARANTEE_NAMES[name]}" for name, regime in regimes.items()
    ]
    risks = {
        name: cell("war_risk", facts.measures(each)["war_risk"])["text"] for name, each in regimes.items()
    }
    text = (
        f"Under your terms, three-year survival is {listed(levels)}. The risk of direct war with Russia, a nuclear "
        f"power, is {risks['force']} with force and {risks['support']} with support."
    )
    if draft.guarantee == "force":
        reservation, remark = "at a risk of direct war", "Whether you can defend that risk is your judgement."
    elif rounds := signable.get(draft.with_term("guarantee", "force")):
        reservation = "at a risk of direct war"
        remark = f"These terms could also have been signed with {with_rounds('force', rounds)}."
    elif any(each.guarantee == "force" for each in signable):
        reservation, remark = "but needed other terms", "Only other terms could have been signed with force."
    else:
        reservation, remark = (
            "but could not be agreed",
            "In these talks, no draft with force could be signed.",
        )
    if not is_rise(facts.change(regimes[second], regimes[best])):
        title = "No one guarantee clearly lasts longest"
    elif best == "force":
        title = f"A promise of force lasts longest, {reservation}"
    else:
        title = f"Your terms last longest with {GUARANTEE_NAMES[best]}"
    return Lesson(title, f"{text} {remark}")


def safest_alternative(facts: Facts, draft: Draft, signable: Collection[Draft]) -> Draft | None:
    """Return the other signable draft with the lowest risk of direct war among those that last about as often or more.

    Of drafts whose risks are displayed alike, it is the most durable. Return None if all others last less often.
    """
    least_survival = survival_of(facts, draft.regime) - SIMILAR_SURVIVAL
    similar = [
        each for each in signable if each != draft and survival_of(facts, each.regime) >= least_survival
    ]

    def rank(other: Draft) -> tuple[float, float]:
        risk = facts.measures(other.regime)["war_risk"].value
        return round(risk, 3), -survival_of(facts, other.regime)

    return min(similar, key=rank, default=None)


def _is_safer(facts: Facts, other: Draft, draft: Draft) -> bool:
    """Return whether another draft's risk of direct war is clearly lower. Only unpaired margins are stored for this."""
    own_risk, other_risk = (facts.measures(each.regime)["war_risk"] for each in (draft, other))
    margin = math.hypot(own_risk.margin, other_risk.margin)
    return is_rise(Estimate.around(own_risk.value - other_risk.value, margin), SMALL_RISK)


def treaty_lesson(facts: Facts, draft: Draft, signable: Mapping[Draft, Sequence[int]]) -> Lesson:
    """Compare the player's treaty with any clearly more durable one, and with any clearly safer one."""
    if len(signable) == 1:
        return Lesson(
            "You found the only treaty that could be signed", "Someone objected to every other draft."
        )

    def compared(other: Draft) -> str:
        survival, risk = (
            f"{level_words(facts, other.regime, name)} (yours: {level_words(facts, draft.regime, name)})"
            for name in ("survival", "war_risk")
        )
        terms = with_rounds(other.words, signable[other])
        return f"{terms}. Its three-year survival is {survival}, and its risk of direct war is {risk}."

    unsurpassed = "No treaty within reach was clearly more durable than yours"
    safest = safest_alternative(facts, draft, signable)
    if safest is None:
        shortfall = format_points(SIMILAR_SURVIVAL)
        text = f"Survival is estimated to be over {shortfall} percentage points lower with every other signable draft."
        return Lesson(unsurpassed, text)
    is_safer = _is_safer(facts, safest, draft)
    safest_text = (
        f"Of the other signable drafts that last at least about as often, the safest was: {compared(safest)}"
    )
    best = sorted(signable, key=lambda each: survival_of(facts, each.regime))[-1]
    if best != draft and is_rise(facts.change(draft.regime, best.regime).corrected(len(signable) - 1)):
        text = f"This draft could also have been signed: {compared(best)}"
        if is_safer and safest != best:
            text = f"{text} {safest_text}"
        return Lesson("A more durable treaty was within reach", text)
    if is_safer:
        return Lesson("A safer treaty would have lasted about as often", safest_text)
    own_risk = level_words(facts, draft.regime, "war_risk")
    text = (
        f"Your treaty's risk of direct war is {own_risk}. No other signable draft that lasts at least about as often "
        "has a clearly lower risk."
    )
    return Lesson(unsurpassed, text)
