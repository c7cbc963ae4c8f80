"""Find the narrower settings that leave a broader one without effect in a scenario."""

from __future__ import annotations

from collections.abc import Iterator

from environment.data import tables
from environment.frameworks.framework import TIER_KEYS
from environment.parameters import NO_TIER, PARTNERS
from experiments.settings.combining import merged
from experiments.settings.scenario import Scenario
from experiments.settings.table import SETS
from experiments.settings.what_if_keys import with_code


def overriding_keys(key: str, scenario: Scenario) -> list[str]:
    """Return the settings that together take the place of a setting; none if it still applies anywhere.

    >>> from experiments.settings.scenario import resolve
    >>> overriding_keys("reliability.usa", resolve(settings={"state.USA.reliability": 0.9}))
    ['state.USA.reliability']
    """
    is_reliability = key.split(".")[0] == "reliability"
    if not (is_reliability or key in SETS):
        return []
    given = merged(scenario.file_settings, scenario.settings)
    if not is_reliability:
        return [*SETS[key]] if key in given and given.keys() >= {*SETS[key]} else []
    given_codes = set(map(with_code, given))
    winners = []
    for tier, state in asked_states(scenario):
        own, of_tier, of_group = (
            f"state.{state.iso3}.reliability",
            f"reliability.{tier}",
            f"reliability.{state.group}",
        )
        is_set = {  # from the narrowest to the broadest
            own: own in given_codes,
            of_tier: scenario.values[of_tier] != NO_TIER,
            of_group: of_group in given,
        }
        if of_group in PARTNERS:
            is_set["reliability"] = True
        if key in is_set:
            winners.append(next(name for name in is_set if is_set[name] or name == key))
    return [] if key in winners else [*dict.fromkeys(winners)]


def asked_states(scenario: Scenario) -> Iterator[tuple[str, tables.State]]:
    """Yield the key of each tier with every state that it may ask to respond."""
    framework, states = scenario.framework, tables.states()
    for key, tier in zip(TIER_KEYS, framework.tiers, strict=False):
        yield from ((key, states[index]) for index in tables.members(tier.called.value))
        if framework.binds_ukraine:  # the coalition's leader takes Ukraine's place in a tier
            yield key, states[0]
