"""Words for the option that a partner chose and for its reasons, as logged by the event ``option_chosen``."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

CHOICES = {"decline": "declines", "support": "supports without combat", "force": "sends combat forces"}
"""Verb phrase for each option of a state."""
AGAINST = {
    "weak_evidence": "the evidence is too weak",
    "pledge": "its pledge rules out troops",
    "neutrality": "it is neutral",
    "lead": "the lead state sends no combat forces",
    "no_combat_measures": "the tier provides for no combat",
    "will": "its political will is low",
    "exposure": "it is exposed to Russia",
    "others": "others have declined",
    "severity": "the breach is minor",
    "doubt": "it doubts the evidence",
    "fatigue": "it is fatigued",
    "war_risk": "it fears direct war",
    "open_war": "it is reluctant to join an open war",
    "us_backing": "the United States gives little backing",
    "doctrine": "it follows the partners' policy",
}
"""Words for the reasons of a state that declines or only gives support."""
IN_FAVOUR = {
    "will": "its political will is high",
    "exposure": "it is far from Russia",
    "others": "others have committed",
    "severity": "the breach is severe",
    "record": "earlier breaches are on record",
    "us_backing": "the United States is committed",
    "doctrine": "it follows the partners' policy",
}
"""Words for the reasons of a state that sends combat forces."""


def reason_phrases(event: Mapping[str, Any]) -> list[str]:
    """Return the reasons of an ``option_chosen`` event as clauses, such as "it fears direct war"."""
    words = IN_FAVOUR if event["option"] == "force" else AGAINST
    if event["actor"] == "United States":
        words = words | {"us_backing": "it is committed" if words is IN_FAVOUR else "it is disengaged"}
    return [words.get(reason, reason.replace("_", " ")) for reason in event["reasons"]]
