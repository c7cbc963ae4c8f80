"""Describe a framework in plain English, with one sentence per clause.

Clause ids are stable, and the event log refers to them: monitoring, attribution, breach, clock, case,
entry, deployment, ukraine, us, binds, tier_1 ... tier_4.
"""

from collections.abc import Iterable
from typing import Any, NamedTuple

from environment.frameworks.framework import (
    TIER_KEYS,
    Framework,
    Sourced,
    Tier,
    caveats,
    leaves,
    load_measures,
    short_title,
)
from environment.frameworks.triggers import AT_LEAST, TRIGGER_TYPES
from environment.support.formatting import counted, exact, filled, listed

STATES = {
    "coalition": "the states of the coalition",
    "europe": "the European states of the coalition",
    "usa": "the United States",
    "USA": "the United States",
    "ukraine": "Ukraine",
    "UKR": "Ukraine",
}
KEY_DESCRIPTIONS = {
    "binds": "the sides whose breaches trigger the agreed response",
    "monitoring.coverage_multiplier": "monitoring coverage as a multiple of each sector's default; 0: no monitors",
    "attribution.by": "the body that identifies the perpetrator of a violation",
    "attribution.posterior_threshold": "probability of the perpetrator's identity at which a breach is confirmed",
    "breach.materiality": "lowest assessed severity, in one sector over 24 hours, that counts as a breach",
    "breach.counts": "whether any sufficiently severe incident is a breach, or only repeated incidents are",
    "breach.repeated_count": "number of incidents that make a breach, if only repeated incidents count; "
    "also of breaches that activate a tier with the trigger repeated",
    "breach.repeated_days": "period within which incidents or breaches count as repeated",
    "clock.starts": "whether response times are counted from the breach or from its verification",
    "case.scope": "whether a case (the proceedings against a breach) covers one sector or the whole line",
    "case.quiet_hours": "time without hostilities after which a case is closed",
    "case.record_survives": "whether confirmed breaches stay on the violator's record after their case is closed",
    "entry.condition": "the event with which the framework enters into force",
    "entry.days": "days until the signature or peace deal, or quiet days needed, before the framework applies",
    "deployment.half_life_days": "time in which half of the partners' remaining forces deploy; 0: all are in place",
    "deployment.on_line": "whether the partners' forces are stationed on the contact line rather than behind it",
    "ukraine.action": "whether Ukraine takes local action after any breach, or only if hostilities continue",
    "us.participates": "whether the United States backs responses with intelligence and logistics; if not, "
    "it also responds and leads as if disengaged, unless its stance is committed",
}
"""Descriptions of the keys of a framework's general clauses."""
TIER_DESCRIPTIONS = {
    "trigger": "what activates {tier}: " + listed([each.noun for each in TRIGGER_TYPES.values()], "or"),
    "lowest_level": "lowest level of violation that activates {tier}; 2: shelling, 3: deep strike, 4: incursion",
    "opens_hours": "earliest time at which {tier} can be activated, counted from the breach or its verification",
    "deadline_hours": "time by which the response of {tier} is due, counted from the breach or its verification",
    "expected_hours": "announced time of arrival of the response of {tier}, between its opening and its deadline",
    "called": "the states or groups of states that {tier} asks to respond",
    "decision": "how the states of {tier} decide: automatically, separately, by quorum, unanimously or by a lead state",
    "quorum": "share of the states' combined strength that must agree, if {tier} decides by quorum",
    "lead": "the state without which nobody acts, if {tier} has a lead state",
    "preparation": "whether the response of {tier} is agreed in advance or arranged after the breach",
    "required_strength": "share of the requested strength that must arrive for {tier} to be recorded as delivered",
    "measures.Russia": "the measures that {tier} takes against a breach by Russia",
    "measures.Ukraine": "the measures that {tier} takes against a breach by Ukraine, if the framework binds it",
    "": "whether the framework has {tier}; if it is removed, later tiers move up and keep their hours",
}
"""Templates that describe the keys of any tier."""


def describe_key(key: str) -> str:
    """Return the description of a framework's dotted key, such as ``tier_2.deadline_hours``."""
    table, _, field = key.partition(".")
    if table in TIER_KEYS:
        return TIER_DESCRIPTIONS[field].format(tier=table.replace("_", " "))
    return KEY_DESCRIPTIONS[key]


class Clause(NamedTuple):
    """One clause of a framework: its stable id and its sentence."""

    id: str
    sentence: str


def clauses(framework: Framework) -> tuple[Clause, ...]:
    """Return one English sentence for each clause of a framework, in file order."""
    general = {
        "monitoring": _monitoring,
        "attribution": _attribution,
        "breach": _breach,
        "clock": _clock,
        "case": _case,
        "entry": _entry,
        "deployment": _deployment,
        "ukraine": _ukraine,
        "us": _us,
        "binds": _binds,
    }
    result = [Clause(name, sentence(framework)) for name, sentence in general.items()]
    tiers = zip(TIER_KEYS, framework.tiers, strict=False)
    return (*result, *(Clause(key, _tier(key, tier)) for key, tier in tiers))


def describe(framework: Framework) -> str:
    """Return the text of ``frameworks show``: numbered clauses, their values and statuses, and the sources."""
    sources: dict[str, int] = {}
    values = {key: leaf for key, leaf in leaves(framework).items() if not _is_unbound(key, leaf)}
    parts = [
        f"{framework.name}: {short_title(framework)}",
        *map(filled, [framework.summary, *caveats([framework.name])]),
        "",
    ]
    for number, clause in enumerate(clauses(framework), start=1):
        head = f"{number:>2}. "
        text = f"[{clause.id}] {clause.sentence}"
        parts.append(filled(text, first=head, rest=" " * 4))
        for key, leaf in values.items():
            if key == clause.id or key.startswith(f"{clause.id}."):
                cited = sources.setdefault(leaf.source, len(sources) + 1)
                note = f" - {leaf.note}" if leaf.note else ""
                line = f"{key.removeprefix(f'{clause.id}.')}: {_format_leaf(leaf)} ({leaf.status} [{cited}]){note}"
                parts.append(filled(line, first=" " * 6, rest=" " * 8))
    parts += ["", "Sources", *(f"{number:>3}. {source}" for source, number in sources.items())]
    return "\n".join(parts) + "\n"


def _monitoring(framework: Framework) -> str:
    coverage = framework.monitoring.coverage_multiplier.value
    if coverage == 0:
        return "Nobody monitors the cease-fire."
    if coverage == 1:
        return "Monitors observe the contact line at the reference coverage."
    return f"Monitors observe the contact line at {exact(coverage)} times the reference coverage."


def _attribution(framework: Framework) -> str:
    by = {
        "commission": "A commission of the coalition attributes violations",
        "parties": "The parties attribute violations jointly",
        "us": "The United States attributes violations",
    }[framework.attribution.by.value]
    threshold = _percent(framework.attribution.posterior_threshold.value)
    return f"{by}, and a finding may be acted upon once its probability reaches {threshold}."


def _breach(framework: Framework) -> str:
    if not framework.waits_for_repetition:
        return _what_counts(framework)
    count, days = framework.breach.repeated_count.value, _counted(framework.breach.repeated_days.value, "day")
    repetition = f"A side's breaches are repeated once {count} are confirmed within {days}, in any sectors."
    return f"{_what_counts(framework)} {repetition}"


def _what_counts(framework: Framework) -> str:
    breach = framework.breach
    severity = exact(breach.materiality.value)
    event = f"severity in one sector over 24 hours is assessed at {severity} or more on a scale from 0 to 1"
    if breach.counts.value == "any":
        return f"Any event whose {event} is a breach."
    days = _counted(breach.repeated_days.value, "day")
    repeated = f"only once {breach.repeated_count.value} incidents have been recorded there within {days}"
    return f"An event whose {event} is a breach {repeated}."


def _clock(framework: Framework) -> str:
    start = {"breach": "the initial breach", "verification": "the verification of the initial breach"}
    return f"Response times are counted from {start[framework.clock.starts.value]}."


def _case(framework: Framework) -> str:
    case = framework.case
    scope = {"sector": "one sector", "line": "the whole contact line"}[case.scope.value]
    record = "is kept" if case.record_survives.value else "is cleared"
    hours = exact(case.quiet_hours.value)
    unit = "hour" if case.quiet_hours.value == 1 else "hours"
    return f"A case covers {scope} and closes after {hours} quiet {unit}, after which its record {record}."


def _entry(framework: Framework) -> str:
    condition, days = framework.entry.condition.value, framework.entry.days.value
    force = "The framework enters into force"
    if condition == "cease-fire":
        return f"{force} with the cease-fire."
    if condition == "quiet-days":
        unit = "day" if days == 1 else "days"
        return f"{force} after {exact(days)} consecutive quiet {unit}."
    event = {"signature": "signature of the agreement", "peace-deal": "conclusion of a peace deal"}[condition]
    when = f"{_counted(days, 'day')} after the cease-fire" if days else "on the day of the cease-fire"
    return f"{force} with the {event}, {when}."


def deploys_forces(framework: Framework) -> bool:
    """Return whether a framework stations forces on the line, or has a measure that needs deployed forces."""
    measures = [load_measures()[name] for tier in framework.tiers for name in tier.measures.Russia.value]
    return framework.deployment.on_line.value or any(measure.deployed.value for measure in measures)


def _deployment(framework: Framework) -> str:
    if not framework.tiers or not deploys_forces(framework):
        return "No forces are deployed."
    half_life = framework.deployment.half_life_days.value
    place = "on the contact line" if framework.deployment.on_line.value else "behind the contact line"
    if half_life == 0:
        return f"Partner forces are in place from the start, {place}."
    unit = "day" if half_life == 1 else "days"
    ramp = f"with half of the remainder arriving every {exact(half_life)} {unit}"
    return f"Partner forces build up after the cease-fire, {ramp}, and are stationed {place}."


def _ukraine(framework: Framework) -> str:
    right = framework.ukraine.action.value == "as-of-right"
    how = "without further conditions" if right else "only if that is needed to stop it"
    return f"Ukraine may act to halt a violation {how}."


def _us(framework: Framework) -> str:
    if framework.us.participates.value:
        return "The United States backs responses with intelligence and logistics."
    return "The United States provides no intelligence or logistics for responses."


def _binds(framework: Framework) -> str:
    bound = framework.binds.value
    if not bound:
        return "No party is bound to agreed consequences."
    return f"Breaches by {listed(bound)} have the consequences agreed below."


def _tier(key: str, tier: Tier) -> str:
    trigger = tier.trigger_type.clause
    if tier.is_selective:
        trigger += f" and the violation is {AT_LEAST[tier.responds_from]}"
    arrangements = {
        "pre-agreed": "arrangements agreed beforehand",
        "ad-hoc": "arrangements made after the breach",
    }
    against = [
        f"{listed(_measure_names(measures.value))} against {party}"
        for party, measures in (("Russia", tier.measures.Russia), ("Ukraine", tier.measures.Ukraine))
        if measures.value
    ]
    number, strength = key.removeprefix("tier_"), _percent(tier.required_strength.value)
    return (
        f"{trigger}, tier {number} ({tier.name}) {_hours(tier)}, under "
        f"{arrangements[tier.preparation.value]}: {_actors(tier)}, the measures are "
        f"{', and '.join(against)}, and the tier counts as delivered once {strength} of the requested "
        f"strength has arrived in time."
    )


def _hours(tier: Tier) -> str:
    opens, due, expected = (
        leaf.value for leaf in (tier.opens_hours, tier.deadline_hours, tier.expected_hours)
    )
    if opens == due:
        when = f"is due at {_counted(due, 'hour')}"
    elif opens == 0:
        when = f"is due within {_counted(due, 'hour')}"
    else:
        when = f"opens at {_counted(opens, 'hour')} and is due by {_counted(due, 'hour')}"
    return f"{when} (expected at {_counted(expected, 'hour')})"


def _actors(tier: Tier) -> str:
    called = tier.called.value
    who = listed([STATES.get(name, name) for name in called])
    single = len(called) == 1 and called[0] not in ("coalition", "europe")
    act = "acts" if single else "act"
    match tier.decision.value:
        case "automatic":
            return f"{who} {act} without a further decision"
        case "each":
            return f"{who} {'decides for itself' if single else 'each decide for themselves'}"
        case "quorum":
            share = _percent(tier.quorum.value) if tier.quorum else ""
            return f"{who} {act} once states with {share} of their combined strength agree"
        case "unanimity":
            return f"{who} {act} only if {'it agrees' if single else 'all of them agree'}"
        case "lead":
            lead = STATES.get(tier.lead.value, tier.lead.value) if tier.lead else ""
            return f"{who} {act} if the lead state, {lead}, decides to"


def _measure_names(names: Iterable[str]) -> list[str]:
    return [load_measures()[name].words for name in names]


def _percent(share: float) -> str:
    return f"{exact(100 * share)}%"


def _counted(value: float, unit: str) -> str:
    return counted(value, unit, spec=".10g")


def _is_unbound(key: str, leaf: Sourced[Any]) -> bool:
    return ".measures." in key and not leaf.value


def _format_leaf(leaf: Sourced[Any] | None) -> str:
    """Format a framework value with its unit for display."""
    if leaf is None:
        return "not given"
    value = leaf.value
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, tuple):
        return ", ".join(value) or "none"
    if isinstance(value, str):
        return value
    return f"{exact(value)} {leaf.unit}"
