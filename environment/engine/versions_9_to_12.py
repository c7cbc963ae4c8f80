"""The strength of a tier in model versions 9 to 12, which ``response.by_measure=0`` selects (R15).

These rules are frozen, so that earlier runs can be repeated. `environment.engine.tier_strength` has their successor.

All measures of a tier share one full strength. It is that of the states that the tier asks and, from version 12
(``response.by_strength``), of the whole coalition. Deployment limits the whole tier, by the share of its measures that
need forces. A force on the contact line is always complete.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from environment.data import tables
from environment.engine.tier_strength import (
    COALITION,
    Participants,
    SizedMeasure,
    Sizing,
    measure_names,
    table_weight,
)
from environment.frameworks.framework import load_measures
from environment.frameworks.parts import Tier
from environment.parameters import Value


def size_tier(tier: Tier, states: Participants, values: Mapping[str, Value]) -> Sizing:
    """Return the full weight of a tier, at which all its measures have their listed effects."""
    full_weights = tuple(full_weight(called, states.has_partners, values) for called in states.called)
    measures = tuple([SizedMeasure(name) for name in names] for names in measure_names(tier))
    share = tier.required_strength.value
    if states.has_partners:
        available_weight = sum(states.weights[state] for state in states.called[0])
        share = substantial_share(available_weight / full_weights[0], values)
    return Sizing(
        full_weights,
        measures,
        share,
        waiting_share=_waiting_share(tier),
        promises_full_weight=not values["response.by_strength"],
    )


def _waiting_share(tier: Tier) -> float:
    """Return the share of a tier's measures, against either side, that need deployed forces."""
    names = {name for listed in measure_names(tier) for name in listed}
    waiting = [name for name in names if load_measures()[name].deployed.value]
    return len(waiting) / len(names) if names else 0.0


def full_weight(called: Sequence[int], by_partners: bool, values: Mapping[str, Value]) -> float:
    """Return the weight that gives a tier's measures their full effect, in points, given the states that it asks."""
    counted = set(called)
    if by_partners and values["response.by_strength"]:
        counted.update(tables.members(COALITION))
    return table_weight(counted)


def substantial_share(available: float, values: Mapping[str, Value]) -> float:
    """Return the share of a tier's full weight that counts as a substantial force.

    `available` is the share of that weight which the states that are asked and take part can send. A small coalition
    would never reach the usual share, so a part of its own strength counts too.

    Examples
    --------
    >>> values = {"response.by_strength": 1, "beliefs.force_that_counts": 0.3, "beliefs.enough_of_few": 0.5}
    >>> substantial_share(0.2, values), substantial_share(0.8, values)
    (0.1, 0.3)
    """
    usual_share = float(values["beliefs.force_that_counts"])
    if not values["response.by_strength"] or available == 0.0:
        return usual_share
    # The whole coalition keeps the usual share.
    own_share = max(usual_share, float(values["beliefs.enough_of_few"]))
    return min(usual_share, own_share * available)


def line_share(weights: Sequence[int]) -> float:
    """Return the share of a force on the contact line that is there, whichever states take part."""
    return 1.0
