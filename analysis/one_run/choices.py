"""Describe the partners' choices at one tier of a case, with their logged reasons."""

from __future__ import annotations

from collections import Counter

from environment.narration.choice_words import reason_phrases
from environment.narration.responses import TierResponse
from environment.support.formatting import counted, listed

REASONS_TO_DECLINE = {
    "weak_evidence": "weak evidence",
    "will": "low political will",
    "exposure": "exposure to Russia",
    "others": "refusals by others",
    "severity": "a minor breach",
    "doubt": "doubt about the evidence",
    "fatigue": "fatigue",
    "war_risk": "fear of direct war",
    "open_war": "fear of joining an open war",
    "us_backing": "little US backing",
    "doctrine": "the partners' policy",
}
"""Noun phrases for the reasons of states that decline, by their names in the event log."""


def lead_reasons(response: TierResponse, lead: str) -> str:
    """Return the reasons for a state's choice in brackets after a space; empty if none was logged."""
    choice = response.latest.choices.get(lead)
    return f" ({'; '.join(reason_phrases(choice))})" if choice and choice["reasons"] else ""


def main_reasons_to_decline(response: TierResponse) -> str:
    """Return a sentence on the two most frequent reasons of the states that decline; empty if none was logged."""
    call = response.latest
    counts = Counter(reason for state in call.having("decline") for reason in call.choices[state]["reasons"])
    named = [
        f"{REASONS_TO_DECLINE.get(reason, reason.replace('_', ' '))} ({counted(number, 'state')})"
        for reason, number in counts.most_common(2)
    ]
    reasons = "reasons for declining were" if len(named) > 1 else "reason for declining was"
    return f"The main {reasons} {listed(named)}." if named else ""


def withheld_force(response: TierResponse) -> bool:
    """Return whether the tier provides for combat and every partner that responds supports without it."""
    call = response.latest
    supporters = [call.choices[state] for state in call.having("support")]
    could_fight = any("no_combat_measures" not in choice["reasons"] for choice in supporters)
    return could_fight and not call.having("force")
