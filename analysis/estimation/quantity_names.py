"""Name the quantities for users, and group them by topic.

A quantity's key identifies it in stored tables and never changes. Its name is the one that lists and messages offer.
Both are accepted wherever a user names a quantity.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

SURVIVAL_NAMES = {
    "survival": "the chance that the cease-fire lasts to the horizon",
    "contribution": "survival minus survival with Ukraine alone",
    "gain": "survival minus survival with monitoring only",
}
"""The meaning of the keys that refer to survival over the simulated period."""

TOPICS: Mapping[str, Mapping[str, str]] = {
    "Everyday": {
        "survival": "survival",
        "contribution": "contribution",
        "attacks": "major_attacks",
        "violations": "violations",
        "war": "war_risk",
        "cost": "cost",
    },
    "Survival": {
        "gain": "survival_gain",
        "holds": "one_year_survival",
        "lasts": "survival_to_horizon",
        "held": "unadjusted_survival",
        "quiet": "quiet_survival",
        "no-attack": "survival_without_major_attack",
        "holds-prefers-peace": "survival_if_russia_prefers_peace",
        "holds-prefers-war": "survival_if_russia_prefers_war",
        "days_in_force": "days_in_force",
    },
    "How cease-fires end": {
        "ended": "renewed_war_risk",
        "collapsed": "collapse_risk",
        "renounced": "renunciation_risk",
        "war-by": "war_risk_to_horizon",
        "endings": "ending_rate",
        "prefers-war": "war_preferred_share",
    },
    "Violations": {
        "shelling": "shelling",
        "strikes": "deep_strikes",
        "incursions": "incursions",
        "lesser": "lesser_violations",
        "grown": "attacks_from_escalation_share",
        "called-off": "attacks_called_off_share",
        "ukraine_violations": "ukraine_violations",
        "retaliations": "retaliations",
    },
    "Harm": {
        "intensity": "fighting_intensity",
        "violence": "violence",
        "ground_lost": "ground_lost",
        "outages": "power_outage_hours",
    },
    "Monitoring": {
        "confirmed": "incidents_confirmed_share",
        "wrong_findings": "wrong_findings",
        "wrong": "wrong_findings_share",
    },
    "Responses": {
        "calls": "requests_to_partners",
        "comes": "requests_met_share",
        "kept": "commitments_kept_share",
        "tiers_on_time_share": "tiers_on_time_share",
        "missed": "deadlines_missed_share",
        "late": "missed_before_opening_share",
        "fire": "exchanges_of_fire",
    },
    "The partners' choices": {
        "decline": "partners_decline_share",
        "support": "partners_support_share",
        "force": "partners_force_share",
        "us-decline": "united_states_decline_share",
        "us-support": "united_states_support_share",
        "us-force": "united_states_force_share",
    },
    "Changes from a baseline": {
        "prevented": "violence_prevented_share",
        "spared": "major_attacks_prevented_share",
        "attacks-change": "major_attacks_change",
        "shelling-change": "shelling_change",
        "strikes-change": "deep_strikes_change",
        "incursions-change": "incursions_change",
        "lesser-change": "lesser_violations_change",
        "endings-change": "ending_rate_change",
        "intensity-change": "fighting_intensity_change",
    },
    "Sources of the gain in survival": {
        "deterred": "gain_from_deterrence",
        "halted": "gain_from_halting",
        "deterred-share": "gain_from_deterrence_share",
    },
}
"""The name of each quantity by its topic and key, in the order of every list.

Begin no new name with a party's role, such as ``russia_``: the outcomes of users' own agents have those names.
"""
NAMES = {key: name for names in TOPICS.values() for key, name in names.items()}
KEYS = {name: key for key, name in NAMES.items()}
"""The stored key of each name. Code refers to a quantity by its name, and looks the key up here."""
PROCEDURES = {*TOPICS["Monitoring"], *TOPICS["Responses"]}
"""The keys of the quantities on how a framework operates."""


def name_of(key: str) -> str:
    """Return the name of a quantity. One that `TOPICS` omits, such as a user's own, is named by its key."""
    return NAMES.get(key, key)


def released_name(key: str) -> str:
    """Return what tidy tables and JSON call a quantity that the user did not name. Programs rely on it."""
    return name_of(key) if name_of(key) in ("one_year_survival", "major_attacks", "war_risk") else key


def by_topic(keys: Iterable[str]) -> dict[str, list[str]]:
    """Return the keys of each topic, followed by any of `keys` that have no topic."""
    topics = {topic: [*names] for topic, names in TOPICS.items()}
    if others := [key for key in keys if key not in NAMES]:
        topics["Other"] = others
    return topics
