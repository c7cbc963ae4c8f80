"""Select the one breach that the Mesa dashboard's tier cards and tiles describe, and word the cards."""

from __future__ import annotations

import math
from typing import NamedTuple

from analysis.one_run.account import strength, tally
from analysis.one_run.history import LEVEL_PHRASES, CaseHistory, Violation
from analysis.wording.places import at
from ceasefire.page.dashboard.model import fatal_violation, history_of
from environment.frameworks.framework import Tier
from environment.frameworks.triggers import AT_LEAST, MAJOR_ATTACK
from environment.model import CeasefireModel
from environment.narration.responses import BLOCKED, UKRAINE, TierResponse
from environment.support.formatting import counted, format_percent


class Breach(NamedTuple):
    """A violation with its open case. It has no case until it is verified, and a mistaken case has no violation."""

    violation: Violation | None
    case: CaseHistory | None

    @property
    def sector(self) -> str:
        """Where it takes place."""
        return self.violation.sector if self.violation else self.case.sector if self.case else ""

    @property
    def level(self) -> int:
        """The level of its violation; 0 if it has none."""
        return self.violation.level if self.violation else 0

    @property
    def start(self) -> float:
        """The hour from which the tiers count."""
        return self.case.breach if self.case else self.violation.start if self.violation else 0.0

    @property
    def end(self) -> float:
        """The hour at which its violation ended; infinite until then."""
        return self.violation.end if self.violation else math.inf

    @property
    def tiers(self) -> dict[int, TierResponse]:
        """The responses of the tiers that have been called, by number."""
        return self.case.tiers if self.case else {}


class Card(NamedTuple):
    """A tier's status: a CSS class and some sentences."""

    css_class: str
    text: str


def open_breaches(model: CeasefireModel) -> list[Breach]:
    """Return the open breaches: those under way first, each by severity. After a failure, only any that caused it."""
    history = history_of(model)
    if not model.world.framework.tiers or history.renouncer:
        return []
    if fatal := fatal_violation(model):
        return [Breach(fatal, _open_case(fatal))]
    breaches = [
        Breach(each, _open_case(each))
        for each in history.under_way.values()
        if _open_case(each) or (each.side == "Russia" and each.level > 1)
    ]
    for case in history.cases:
        if case.closed == math.inf and all(each.case is not case for each in breaches):
            ended = (each for each in reversed(history.violations) if each.case is case)
            breaches.append(Breach(max(ended, key=lambda each: each.level, default=None), case))
    return sorted(breaches, key=_priority, reverse=True)


def _open_case(violation: Violation) -> CaseHistory | None:
    return violation.case if violation.case and violation.case.closed == math.inf else None


def _priority(breach: Breach) -> tuple[bool, int, bool, float]:
    is_under_way = breach.violation is not None and breach.end == math.inf
    return is_under_way, breach.level, breach.case is not None, breach.start


def hours(count: float) -> str:
    """Return a period in whole hours, such as "3 hours"."""
    return counted(round(count), "hour", spec="d") if round(count) else "less than an hour"


def heading(breach: Breach, now: float) -> str:
    """Return a sentence on a breach, and on the hour that the mark on the cards' clocks shows."""
    violation, case = breach
    place, clock = at(breach.sector), min(now, breach.end) - breach.start
    if violation is None:
        return f"The case against {case and case.accused} {place} is at hour {clock:.0f} (the upright mark)."
    if breach.end < math.inf:
        how = "was halted" if violation.halted else "ended"
        return (
            f"{violation.side}’s breach {place} {how} at hour {clock:.0f} (the upright mark). "
            "Its case closes after a quiet period."
        )
    if case and case.cause is not violation:
        return (
            f"{violation.side}’s breach {place} ({LEVEL_PHRASES[breach.level]}) is part of a case that began "
            f"{hours(clock)} ago (the upright mark)."
        )
    return f"{violation.side}’s breach {place} began {hours(clock)} ago (the upright mark)."


def idle(tier: Tier) -> str:
    """Return a sentence on when a tier is called, to be shown while no breach is open."""
    trigger, opens = tier.trigger_type, tier.opens_hours.value
    if trigger.ongoing and not opens:
        sentence = f"{trigger.clause}, this tier is called at once."
    else:
        sentence = trigger.waiting.format(opens=counted(opens, "hour", spec="g"))
    return f"{sentence} {_only_for(tier)}" if tier.is_selective else sentence


def _only_for(tier: Tier) -> str:
    return f"Only for {AT_LEAST[tier.responds_from]}."


def uncalled_card(breach: Breach, tier: Tier, now: float) -> Card:
    """Return the card of a tier that has not been called in a breach, while the run goes on."""
    opens, due = (breach.start + each.value - now for each in (tier.opens_hours, tier.deadline_hours))
    if breach.end < math.inf:
        return Card("", "Not called.")
    if tier.responds_from > max(breach.level, 1):
        return Card("", _only_for(tier))
    if tier.trigger_type.needs_repetition and breach.level < MAJOR_ATTACK:
        return Card("", "Only for repeated breaches or a major attack.")
    if opens > 0:
        condition = "" if breach.case else " and the breach is verified"
        return Card("", f"Can be called in {hours(opens)} if the fighting goes on{condition}.")
    if breach.case:
        return Card("", "Not called so far.")
    if due > 0:
        return Card("waits", f"Waits for verification, with {hours(due)} left.")
    return Card("failed", "The breach is not verified yet, and the deadline has passed.")


def called_card(response: TierResponse, end: float) -> Card:
    """Return the card of a tier that has been called. It stands still from `end`, when the breach or run ended."""
    call = response.latest
    if call.is_local:
        is_sent = call.answers.get(UKRAINE, False)
        sentences = [_local_action(response, end) if is_sent else "Ukraine does not take local action."]
    else:
        is_sent, sentences = bool(call.responding or response.arrivals), [tally(call)]
        if is_sent and end == math.inf:
            sentences.append(f"So far, {strength(response.share(), response.terms.required)}.")
        elif is_sent and call.t <= end:
            sentences.append(f"By the end, {strength(response.share(end), response.terms.required, 'had')}.")
    is_missed = response.missed < end
    if call.t > end:
        sentences.append("Called after the breach had ended.")
    elif response.late:
        sentences.append("Called after its deadline.")
    elif is_sent and is_missed:
        sentences.append("The deadline was missed.")
    if not is_sent:
        css_class = "blocked" if call.having(BLOCKED) else "failed"
    elif end < math.inf:
        css_class = "ended"
    elif response.delivered < math.inf:
        css_class = "done"
    else:
        css_class = "failed" if is_missed else "waits"
    return Card(css_class, " ".join(sentences))


def _local_action(response: TierResponse, end: float) -> str:
    if end == math.inf:
        return "Ukraine takes local action." if response.arrivals else "Ukraine prepares to act."
    if response.share(end):
        return "Ukraine took local action."
    return "Ukraine agrees to act." if response.opened > end else "Ukraine was still preparing to act."


def war_card(response: TierResponse) -> Card:
    """Return the card of a tier's response to the war that has ended the cease-fire."""
    call, share = response.latest, response.share_in_war
    sentences = [tally(call)] if response.calls else []
    if response.joins_war:
        sentences.append(f"Of the requested strength, {format_percent(share)} arrives.")
        return Card("done", " ".join(sentences))
    if share:
        sentences.append(f"Only {format_percent(share)} of the requested strength arrives.")
    elif call.responding:
        sentences.append("No help arrives in time.")
    return Card("blocked" if call.having(BLOCKED) else "failed", " ".join(sentences))
