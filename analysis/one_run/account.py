"""Sentences on a call, on the strength that has arrived and on an ending, which all screens share."""

from __future__ import annotations

from analysis.one_run.history import LEVEL_PHRASES, History, Violation
from analysis.wording.phrases import capital
from analysis.wording.places import at
from environment.narration.choice_words import CHOICES, reason_phrases
from environment.narration.responses import BLOCKED, DECLINE, FORCE, STATUSES, SUPPORT, Call
from environment.support.formatting import counted, listed, told_apart, who

UNITED_STATES = "United States"
VERBS = CHOICES | {BLOCKED: "is blocked"}
"""The verb phrase for each status of one state."""
PLURALS = {
    FORCE: "send combat forces",
    SUPPORT: "support without combat",
    DECLINE: "decline",
    BLOCKED: "are blocked",
}


def turnout(call: Call) -> str:
    """Return a clause on how many partners respond to a call or are blocked, without the reasons of any state."""
    statuses, blocked, responding = call.statuses, call.having(BLOCKED), call.responding
    if blocked and not responding:
        return f"nobody responds, because {blockage(call)}"
    if len(statuses) == 1:
        [(state, status)] = statuses.items()
        return f"{who(state)} {VERBS[status]}"
    count = f"{len(responding) or 'none'} of {counted(len(statuses), 'state')}"
    if not responding:
        return f"{count} responds"
    verb = "responds" if len(responding) == 1 else "respond"
    return f"{count} {verb}, {len(call.having(FORCE)) or 'none'} with combat forces"


def blockage(call: Call) -> str:
    """Return a clause on what blocks some of a call's partners, and on how many they are."""
    blocked = len(call.having(BLOCKED))
    if call.lacks_lead:
        does = "declines" if call.answers else "takes no part"
        return f"{who(call.terms.lead)} {does}, which blocks {counted(blocked, 'other state')}"
    share, quorum = told_apart(call.willing_share, call.terms.quorum)
    willing = counted(blocked, "willing state")
    return f"the quorum of {quorum} is missed, which blocks {willing} with {share} of the strength"


def tally(call: Call) -> str:
    """Return sentences on the choice of the United States, with its reasons, and on what the other partners do."""
    statuses, sentences = call.statuses, ["The tier is called again."] if call.repeated else []
    named = next(iter(statuses)) if len(statuses) == 1 else call.terms.lead or UNITED_STATES
    if statuses.get(named, BLOCKED) != BLOCKED:
        sentences.append(f"{capital(who(named))} {choice_of(call, named)}.")
        call = call.without(named)
    counts = {status: len(call.having(status)) for status in STATUSES}
    parts = [
        f"{count} {(VERBS if count == 1 else PLURALS)[status]}" for status, count in counts.items() if count
    ]
    if parts:
        states = counted(len(call.statuses), "state" if call.statuses == statuses else "other state")
        sentences.append(f"Of {states}, {listed(parts)}.")
    if counts[BLOCKED]:
        sentences.append(_why_blocked(call))
    return " ".join(sentences) or "No partner takes part."


def _why_blocked(call: Call) -> str:
    if call.lacks_lead:
        return f"Nobody acts without {who(call.terms.lead)}."
    share, quorum = told_apart(call.willing_share, call.terms.quorum)
    return f"The willing have {share} of the strength, and the quorum is {quorum}."


def choice_of(call: Call, state: str) -> str:
    """Return what a partner does after a call, with its reasons in brackets, as the predicate of a sentence."""
    status = call.statuses[state]
    if status == BLOCKED:
        return f"is blocked ({'not asked without the lead state' if call.lacks_lead else 'willing, but no quorum'})"
    reasons = "; ".join(reason_phrases(call.choices[state]))
    return f"{VERBS[status]} ({reasons})" if reasons else VERBS[status]


def strength(share: float, required: float, verb: str = "has") -> str:
    """Return a clause on the share of a tier's strength that has (or had) arrived, and on the required share."""
    arrived, needed = told_apart(share, required)
    return (
        f"{arrived if share else 'none'} of the requested strength {verb} arrived, and {needed} is required"
    )


def self_defence(attack: Violation) -> str:
    """Return a sentence that says whether Ukraine's forces counter a major attack."""
    if attack.defended:
        return f"Ukraine's forces {at(attack.sector)} counter the attack at once, in self-defence."
    return f"Ukraine's forces {at(attack.sector)} are not ready to counter the attack."


def cause_of_ending(history: History) -> str:
    """Return a sentence on what ended a cease-fire; empty if it has lasted."""
    if history.renouncer:
        return f"{history.renouncer} chose war at a regular review of the cease-fire."
    fatal = history.fatal
    if fatal is None:
        return ""
    if exchange := history.fatal_exchange:
        forces = f"responding at tier {exchange['tier']}" if exchange["tier"] else "stationed on the line"
        return (
            f"During {LEVEL_PHRASES[fatal.level]} by {fatal.side} {at(fatal.sector)}, the partners’ forces {forces} "
            "exchanged fire with Russian forces."
        )
    began, _ = fatal.steps[-1]
    return (
        f"{fatal.side}’s major attack {at(fatal.sector)} began on day {int(began // 24)} and went on for "
        f"{counted(round(history.end - began), 'hour')}, which is assumed to end a cease-fire."
    )
