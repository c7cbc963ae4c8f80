"""Conditions on a resolved scenario under which an answer needs one of the notes in `analysis.wording.limits`."""

from __future__ import annotations

import math
from typing import TYPE_CHECKING

from environment.data import tables
from environment.parameters import schema
from experiments.settings.combining import merged
from experiments.settings.plain_names import DAYS
from experiments.settings.ranges import ends_of
from experiments.settings.what_ifs import MEMBERS, members_text

if TYPE_CHECKING:
    from experiments.settings.scenario import Scenario

TERM = "entry.term_days"
FEW = 0.5
"""The share of the coalition's states, or of its strength, below which a tier asks only a few states."""
NOTICEABLE = 0.02
"""The weight of a later expiry in Russia's decision (rule R37) from which it can change a result."""


def asks_few_states(scenario: Scenario) -> bool:
    """Return whether a tier asks partners, but less than half of the plan's coalition in number or in strength."""
    coalition = _partner_strengths(("coalition",))
    asked = (_partner_strengths(tier.called.value) for tier in scenario.framework.tiers)
    return any(
        len(strengths) < FEW * len(coalition) or sum(strengths) < FEW * sum(coalition)
        for strengths in filter(None, asked)
    )


def _partner_strengths(called: tuple[str, ...]) -> list[int]:
    states = (tables.states()[index] for index in tables.members(called))
    return [state.weight for state in states if state.group != "ukraine"]


def expires_in_period(scenario: Scenario) -> bool:
    """Return whether the framework's term ends within the simulated period."""
    return any(days < 0 for days in _days_left_at_end(scenario))


def expires_soon_after(scenario: Scenario) -> bool:
    """Return whether a changed term ends after the simulated period, but soon enough for Russia to wait for it."""
    peace_ends = float(scenario.values["payoff.peace_ends"])
    if not peace_ends or (scenario.values[TERM] == schema()[TERM].value and TERM not in scenario.ranges):
        return False
    rate = peace_ends + float(scenario.values["payoff.discount_per_year"])
    return any(0 <= days < -365 * math.log(NOTICEABLE) / rate for days in _days_left_at_end(scenario))


def _days_left_at_end(scenario: Scenario) -> list[float]:
    """Return the days from the end of the period to the earliest expiry, for the term or for each end of its range."""
    framework, values = scenario.framework, scenario.values
    if not framework.tiers:
        return []
    condition = framework.entry.condition.value
    start = 0.0 if condition == "cease-fire" else framework.entry.days.value
    if condition not in ("cease-fire", "quiet-days"):
        start += float(values["entry.signature_day"])
    terms = ends_of(scenario.ranges.get(TERM)) or [float(values[TERM])]
    return [start + term - float(values[DAYS]) for term in terms]


def keeps_united_states(scenario: Scenario) -> bool:
    """Return whether the United States responds, although a list of the coalition's members leaves it out."""
    members = merged(scenario.file_settings, scenario.settings).get(MEMBERS)
    return (
        members is not None
        and "USA" not in map(tables.state_code, members_text(members).split(","))
        and bool(scenario.values.get("state.USA.takes_part", 1))
        and any({"usa", "USA"} & {*tier.called.value} for tier in scenario.framework.tiers)
    )
