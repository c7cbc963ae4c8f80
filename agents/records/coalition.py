"""Build the record of each responding state from a scenario and the table of states (R13, R38)."""

from __future__ import annotations

from functools import cache
from typing import Any

from agents.us_backing import needs_engaged_us, reference_backing
from environment.data import tables
from environment.engine.compiled_scenario import MAX_TIERS, UNBOUND, World
from environment.engine.reuse import reused

WEIGHTS = (
    "cohesion_will", "cohesion_solidarity", "cohesion_exposure", "cohesion_fatigue", "cohesion_will_persistence",
    "cohesion_will_spread", "cohesion_will_common", "cohesion_fatigue_half_life_days", "cohesion_fatigue_per_month",
    "cohesion_fatigue_per_delivery", "cohesion_fatigue_ceiling", "cohesion_fatigue_in_quiet",
    "response_effort_fatigue", "response_backing",
    "response_severity", "response_severity_reference", "response_open_war", "response_record", "response_doubt",
    "response_war_fear",
    "us_stance_effect",
)  # fmt: skip
"""Names of the scenario parameters that are copied into every responding state's record."""


def stays_neutral(world: World, index: int) -> bool:
    """Return whether neutrality keeps a state from sending combat forces, as a pledge against troops would (R13)."""
    return tables.states()[index].neutral and not world.p.response_neutrals_fight


def base_leaning(world: World, index: int) -> float:
    """Return the probability that a state which responds sends combat forces, in the reference case (R13)."""
    if index == world.ukraine_state:
        return 1.0
    if index == world.usa:
        return float(world.p.response_fights_usa)
    ruled_out = tables.states()[index].rules_out_troops or stays_neutral(world, index)
    return float(world.p.response_fights_no_troops if ruled_out else world.p.response_fights)


def may_be_told_to_fight(world: World, index: int) -> bool:
    """Return whether a doctrine of force makes a state fight. It overrides neither a pledge nor neutrality (R38)."""
    ruled_out = tables.states()[index].rules_out_troops or stays_neutral(world, index)
    return not ruled_out and base_leaning(world, index) > 0.0


def state_fields(world: World, index: int) -> dict[str, Any]:
    """Return the initial fields of a responding state's record, which holds all inputs to its decisions."""
    will, exposure = reference_departures()[index]
    return {
        "is_us": index == world.usa,  # the United States acts on its own stance instead of on US backing
        "is_ukraine": index == world.ukraine_state,
        "never_tires": index == world.ukraine_state,  # Ukraine's own forces defend their own ground
        "takes_part": world.weight[index] > 0,
        "reliability": [of_tier[index] for of_tier in world.reliability],
        "base_leaning": base_leaning(world, index),
        "rules_out_troops": tables.states()[index].rules_out_troops,
        "neutral": stays_neutral(world, index),
        "leads_if_engaged": [index == world.usa and needs_engaged_us(world, k) for k in range(MAX_TIERS)],
        "automatic_if_engaged": index == world.usa and world.automatic_needs_engaged_us,
        "base_will": will,
        "base_exposure": exposure,
        "reference_backing": reference_backing(),
        **{name: getattr(world.p, name) for name in WEIGHTS},
        "fights_if_told": may_be_told_to_fight(world, index),
        "conduct": UNBOUND,  # the option that the partners' policy prescribes in the current call
        **dict.fromkeys(("mood", "fatigue", "tired_at", "crisis"), 0.0),  # change as the run goes
    }


@reused
def all_state_fields(world: World) -> list[dict[str, Any]]:
    """Return the initial fields of every responding state, in the order of the table of states."""
    return [state_fields(world, index) for index in range(len(world.weight))]


@cache
def reference_departures() -> tuple[tuple[float, float], ...]:
    """Return each state's will and exposure relative to the coalition's weighted means; 0 for the US and Ukraine."""
    table = tables.states()
    coalition = [s for s in table if s.group == "coalition"]
    weight = float(sum(s.weight for s in coalition))
    will = sum(s.weight * s.will for s in coalition) / weight
    exposure = sum(s.weight * s.exposure for s in coalition) / weight
    return tuple(
        (s.will - will, s.exposure - exposure) if s.group == "coalition" else (0.0, 0.0) for s in table
    )
