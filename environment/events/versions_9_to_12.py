"""The deployment of a whole tier in model versions 9 to 12 (`environment.engine.versions_9_to_12`, R15)."""

from __future__ import annotations

from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import StateRecord, WorldRecord
from environment.state import deployed


@compiled
def ramp_factor(world: WorldRecord, state: StateRecord, k: int) -> float:
    """Return the share of a tier's strength that deployment makes available; 1 if each measure deploys by itself."""
    waiting_share = world.k_deployed[k]
    if waiting_share == 0.0:
        return 1.0
    return 1.0 - waiting_share + waiting_share * deployed(world, state)
