"""Diagnose from the event log what the response lacked when a cease-fire ended early."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import NamedTuple

from analysis.one_run.account import UNITED_STATES as US
from analysis.one_run.choices import lead_reasons, main_reasons_to_decline, withheld_force
from analysis.one_run.history import (
    LEVEL_PHRASES,
    TOLERANCE,
    CaseHistory,
    CeasefireHistory,
    Violation,
)
from analysis.wording.phrases import capital
from environment.narration.responses import TierResponse
from environment.support.formatting import format_points, told_apart, who
from experiments.settings.scenario import partner_tiers

PROOF = ("proof", "speed")
STRENGTH = ("coalition", "forces")
"""Keys of the counterfactuals that strengthen the partners' forces. `PROOF` has those that improve verification."""


class Shortfall(NamedTuple):
    """What a failed response lacked, in sentences, and the keys of the counterfactuals that would supply it."""

    words: str
    remedies: tuple[str, ...] = ()


def shortfall(ceasefire: CeasefireHistory) -> Shortfall:
    """Explain why a cease-fire ended early, including whether the final attack grew from a lesser violation."""
    missing, fatal = _missing(ceasefire), ceasefire.fatal
    if ceasefire.ending != "collapse" or fatal is None or not fatal.grown:
        return missing
    (began, first), (grew, _) = fatal.steps[0], fatal.steps[-1]
    origin = f"The attack grew from {LEVEL_PHRASES[first]} that had begun {grew - began:.0f} hours earlier."
    return missing._replace(words=f"{origin} {missing.words}")


def _missing(ceasefire: CeasefireHistory) -> Shortfall:
    fatal, framework = ceasefire.fatal, ceasefire.scenario.framework
    if ceasefire.ending == "abrogation":
        return _renounced(ceasefire)
    if ceasefire.ending == "direct_war":
        last = next(event for event in reversed(ceasefire.events) if event["event"] == "exchange")
        return Shortfall(
            "Russia's violation was not halted before responding forces exchanged fire with it. "
            f"This exchange had a chance of {last['chance']:.1%} of becoming direct war."
        )
    if fatal is None:
        return Shortfall("No violation was under way.")
    if not framework.tiers or fatal.side not in framework.binds.value:
        return Shortfall(f"Nobody was bound to respond to the attack by {fatal.side}.", ("plan",))
    cases = [
        case
        for case in ceasefire.cases
        if case.accused == fatal.side
        and case.closed >= fatal.steps[-1][0]
        and (case.sector == fatal.sector or framework.case.scope.value != "sector")
    ]
    if cases:
        return _in_case(ceasefire, cases[-1], fatal)
    if unproven := _unproven(ceasefire, fatal):
        return Shortfall(f"{unproven}, so no response was called.", PROOF)
    return Shortfall(f"The attack by {fatal.side} opened no case, so no response was called.")


def share_below(share: float, required: float) -> str:
    """Format a share in per cent, adding decimals if rounding would make it equal to the required share."""
    return f"{told_apart(share, required, style=format_points)[0]}%"


def _renounced(ceasefire: CeasefireHistory) -> Shortfall:
    """Explain who renounced the cease-fire, and how often the partners had fallen short until then."""
    side, tiers_of_partners = ceasefire.outcomes["abrogated_by"], partner_tiers(ceasefire.scenario.framework)
    words = f"{side} renounced the cease-fire"
    if ceasefire.shows_bad_faith:
        return Shortfall(f"{words}, which it had signed only to gain a pause.")
    if not tiers_of_partners:
        return Shortfall(f"{words}, and no partner was bound to respond.", ("plan",))
    words += " because it then preferred war to what it expected from peace."
    called = [
        case
        for case in ceasefire.cases
        if case.accused == "Russia" and any(k in case.tiers for k in tiers_of_partners)
    ]
    if not called:
        return Shortfall(f"{words} Partners had not yet been asked to respond.")
    missed = sum(not case.delivered(tiers_of_partners) for case in called)
    asked, short = ("once" if count == 1 else f"{count} times" for count in (len(called), missed))
    record = f"had fallen short {short}" if missed else "had not fallen short"
    return Shortfall(
        f"{words} Partners had been asked to respond {asked}, and {record}.", STRENGTH if missed else ()
    )


def _unproven(ceasefire: CeasefireHistory, fatal: Violation) -> str:
    """Return why an attack was not attributed to its perpetrator; empty if it was."""
    last, _ = fatal.steps[-1]
    later = [event for event in ceasefire.events if event["t"] >= last and event["sector"] == fatal.sector]
    blamed = {event["actor"] for event in later if event["event"] == "verified"}
    if fatal.side in blamed:
        return ""
    incident = next((event["evidence"] for event in later if event["event"] == "verification_begins"), None)
    findings = {event["event"]: event for event in later if incident and event["evidence"] == incident}
    if "dismissed" in findings:
        return "Verification failed: an inquiry dismissed the report of the attack"
    if "verified" in findings:
        return f"Verification failed: an inquiry attributed the attack to {findings['verified']['actor']}"
    return f"Verification failed: the attack was not attributed to {fatal.side} in time"


def _in_case(ceasefire: CeasefireHistory, case: CaseHistory, fatal: Violation) -> Shortfall:
    """Explain what each tier lacked in responding to the attack that ended the cease-fire."""
    framework = ceasefire.scenario.framework
    tiers_of_partners = partner_tiers(framework)
    missing: list[Shortfall] = []
    if not tiers_of_partners:
        missing.append(Shortfall("Nobody but Ukraine was bound to respond.", ("plan",)))
    elif (took := case.opened - case.breach) >= (
        due := framework.tiers[tiers_of_partners[0] - 1].deadline_hours.value
    ):
        is_earlier = case.breach < fatal.steps[-1][0] - TOLERANCE
        what = "the earlier breach with which the case began" if is_earlier else "who attacked"
        late = f"It took {took:.0f} hours to verify {what}. Partners were due within {due:g} hours."
        missing.append(Shortfall(late, PROOF[::-1]))
    missing += _in_defence(case, fatal, tiers_of_partners)
    for number, response in sorted(case.tiers.items()):
        if number in tiers_of_partners:
            missing += _of_partners(response, number if len(tiers_of_partners) > 1 else 0, ceasefire.end)
    if uncalled := [number for number in tiers_of_partners if number not in case.tiers]:
        who = "Partners were" if uncalled == tiers_of_partners else f"Tier {uncalled[0]} was"
        if case.opened < fatal.steps[-1][0] and (unproven := _unproven(ceasefire, fatal)):
            missing.insert(0, Shortfall(f"{unproven}, so {who.lower()} not called.", PROOF))
        else:
            missing.append(Shortfall(f"{who} not called before the cease-fire ended."))
    if not missing:
        arrived = max(
            (case.tiers[k].delivered for k in tiers_of_partners), key=lambda hour: (hour < math.inf, hour)
        )
        left = ceasefire.end - max(arrived, fatal.steps[-1][0])
        return Shortfall(
            "Time ran out: partners arrived in the required strength, "
            f"and did not halt the attack in the {left:.0f} hours that were left.",
            ("speed", "forces"),
        )
    remedies = sorted((key for each in missing for key in each.remedies), key=lambda key: key != "us")
    return Shortfall(" ".join(each.words for each in missing), tuple(remedies))


def _in_defence(case: CaseHistory, fatal: Violation, tiers_of_partners: Sequence[int]) -> list[Shortfall]:
    """Return what Ukraine's own response lacked; its tiers are those not in `tiers_of_partners`."""
    own = [response for number, response in case.tiers.items() if number not in tiers_of_partners]
    if not fatal.defended and any(response.answers and not response.honoured for response in own):
        return [Shortfall("Ukraine did not take the agreed local action.")]
    if fatal.defended is False:
        return [Shortfall("Ukraine's forces were not ready to counter the attack at once.")]
    return []


def _of_partners(response: TierResponse, number: int, end: float) -> list[Shortfall]:
    """Return what a tier of partners lacked at the hour `end`; `number` is 0 for the only one."""
    missing, at = [], f" at tier {number}" if number else ""
    if response.latest.repeated:
        again = f"Partners had to be called again{at}, {end - response.latest.t:.0f} hours before the end."
        missing.append(Shortfall(again, STRENGTH))
    if response.answers and response.delivered == math.inf:
        missing.append(_in_tier(response, number))
    if not withheld_force(response):
        return missing
    lead = response.terms.lead
    if lead is None or lead not in response.latest.choices:
        return [*missing, Shortfall(f"The states that responded{at} supported without combat.", STRENGTH)]
    reasons = lead_reasons(response, lead)
    words = f"{capital(who(lead))} supported without combat{reasons}, so nobody sent combat forces{at}."
    return [*missing, Shortfall(words, ("us",) if lead == US else STRENGTH)]


def _in_tier(response: TierResponse, number: int) -> Shortfall:
    """Explain why a tier that was called did not deliver. `number` is 0 if it is the only tier of partners."""
    lead = response.terms.lead
    if lead is not None and response.latest.lacks_lead:
        words = f"{capital(who(lead))} did not join{lead_reasons(response, lead)}, so there was no joint response."
        return Shortfall(words, ("us",) if lead == US else STRENGTH)
    found = _too_few(response, number)
    return found._replace(words=f"{found.words} {main_reasons_to_decline(response)}".rstrip())


def _too_few(response: TierResponse, number: int) -> Shortfall:
    """Return how far the strength at a tier fell short, and why."""
    called, honoured = response.answers, response.honoured
    absent = US in called and US not in honoured
    remedies = ("us", *STRENGTH) if absent else STRENGTH
    at = f" at tier {number}" if number else ""
    who = "partners" if US in called else "coalition states"
    if not honoured:
        whom = (
            f"None of {len(called)} {who} took part"
            if len(called) > 1
            else f"{next(iter(called))} did not take part"
        )
        return Shortfall(f"{whom}{at}.", remedies)
    away = len(called) - len(honoured)
    stayed = f"{away} of {len(called)} {who} declined{', the United States among them' if absent else ''}"
    pledged, quorum, need = response.latest.willing_share, response.terms.quorum, response.terms.required
    if response.latest.misses_quorum:
        share = share_below(pledged, quorum)
        agreed = f"Too few agreed to act{at}: they had {share} of the strength, and {quorum:.0%} was needed."
        return Shortfall(f"{agreed} This was because {stayed}.", remedies)
    came = share_below(response.share(), need) if response.arrivals else "none"
    causes = [stayed] if away else []
    if coming := len(honoured) - len(response.arrivals):
        causes.append(f"{coming} {'was' if coming == 1 else 'were'} still on the way")
    if pledged >= need and not coming:
        causes.append("those who took part brought only some of their strength")
    because = f" This was because {', and '.join(causes)}." if causes else ""
    arrived = f"{came} of the strength that was asked for arrived, and {need:.0%} was needed"
    return Shortfall(f"The response{at} was too weak: {arrived}.{because}", remedies)
