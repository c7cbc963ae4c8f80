"""Give each block of replications its own set of assumptions, as the stages of a search do."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from environment.parameters import Value
from experiments.uncertainty.parameter_sets import BLOCK, Simulate, blocks, joined_columns

if TYPE_CHECKING:
    from experiments.settings.scenario import Scenario

type AssumptionSets = Sequence[Mapping[str, Value]]
"""The values of the assumptions in each block of replications, from the first."""


def with_assumptions(scenario: Scenario, assumptions: Mapping[str, Value]) -> Scenario:
    """Return a scenario with other values for some assumptions, apart from any that its settings name."""
    drawn = {key: value for key, value in assumptions.items() if key not in scenario.settings}
    varied = replace(scenario, values={**scenario.values, **drawn})
    varied.cached_results["is_used_once"] = True
    return varied


def over_assumptions(
    simulate: Simulate, sets: AssumptionSets, scenario: Scenario, seed: int, replications: range
) -> dict[str, Any]:
    """Simulate consecutive replications, of which block *b* has the assumptions ``sets[b]``, and return the columns."""
    parts = [
        simulate(with_assumptions(scenario, sets[block.start // BLOCK]), seed, block)
        for block in blocks(replications)
    ]
    return joined_columns(parts)
