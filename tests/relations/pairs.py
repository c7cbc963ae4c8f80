"""Pairs of scenarios that a relation compares, and the stated rules that can excuse a relation."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from tests.relations.designs import Design, Settings

type Pair = Callable[[Design], tuple[Settings, Settings]]


class Excuse(NamedTuple):
    """A rule that contradicts a relation. The relation must hold once the rule is off."""

    statement: str
    """Words with which ODD.md states the rule."""
    off: Settings


SOLIDARITY = Excuse("A strong state that declines also discourages others", {"cohesion.solidarity": 0})
RESTRAINT = Excuse(
    "makes fire cheaper for Russia when Ukraine holds back out of trust in its partners", {"reply.harm": 0}
)
MEAN_OVER_TIERS = Excuse(
    "Ukraine's trust in its partners is the mean over their tiers",
    {"reply.restraint": 0, "us.worth_to_ukraine": 0, "abrogation.grievance": 0},
)
SUBSTANTIAL_FORCE = Excuse(
    "decides what the sides learn from, when Russia reviews its violation, and when it counts a tier as having come",
    {"beliefs.force_that_counts": 1.0},  # which no design reaches
)
GROWTH = Excuse("an incursion gains value unless partners have arrived", {"opportunities.opening": 0})
UNBOUND_US = Excuse("does not bind a disengaged United States", {"us.initial_stance": "conditional"})
STEPWISE_DEPLOYMENT = Excuse(
    "A halting rate reads the deployed share again at each arrival",
    {"framework.deployment.half_life_days": 0},
)
PLANNED_DECISIONS = Excuse(
    "Each due tier adds a decision to the plan, unless it alone falls on a review",
    {"framework.case.quiet_hours": 1},  # cases and reviews then keep one clock
)
SECOND_CALLS = Excuse(
    "Partners that did not respond are asked again if the breach becomes a major attack",
    {"response.asks_again": 0},  # the forces of both calls then count for the second
)
CHANGING_WILL = Excuse("Political will follows a weekly mean-reverting process", {"cohesion.will_spread": 0})
FEAR_OF_THE_PROMISED_FORCE = Excuse(
    "A state fears the risk of the whole force that was promised", {"response.war_fear": 0}
)
EXCUSES = (
    SOLIDARITY,
    RESTRAINT,
    MEAN_OVER_TIERS,
    SUBSTANTIAL_FORCE,
    GROWTH,
    UNBOUND_US,
    STEPWISE_DEPLOYMENT,
    PLANNED_DECISIONS,
    SECOND_CALLS,
    CHANGING_WILL,
    FEAR_OF_THE_PROMISED_FORCE,
)

EMPTY = "support_suspension"
"""A measure that does nothing to Russia, given `WITHOUT_EFFECT`."""
WITHOUT_EFFECT = {f"measures.{EMPTY}.punishment": 0}


def both(left: Settings, right: Settings, common: Settings | None = None) -> Pair:
    """Return the pair that adds two sets of changes to a design."""

    def pair(design: Design) -> tuple[Settings, Settings]:
        settings = design.settings | (common or {})
        return settings | left, settings | right

    return pair


def excused(pair: Pair, *excuses: Excuse) -> Pair:
    """Return a pair with the rules off that would contradict its relation."""

    def without_rules(design: Design) -> tuple[Settings, Settings]:
        off = {key: value for excuse in excuses for key, value in excuse.off.items()}
        left, right = pair(design)
        return left | off, right | off

    return without_rules


def with_new_state(traits: Settings) -> Pair:
    """Return the pair in which every tier of the partners asks one more state, which has some traits."""

    def pair(design: Design) -> tuple[Settings, Settings]:
        newcomer = design.outsider()
        own = {f"state.{newcomer}.{key}": value for key, value in traits.items()}
        return design.asking(design.states) | own, design.asking([*design.states, newcomer]) | own

    return pair


def with_measure(name: str, tier: str = "") -> Pair:
    """Return the pair in which a tier, by default the last, takes one more measure."""

    def pair(design: Design) -> tuple[Settings, Settings]:
        settings = design.settings | WITHOUT_EFFECT
        measures = list(dict.fromkeys([*design.measures(tier), name]))
        return settings, settings | {(tier or design.last) + "measures.Russia": measures}

    return pair
