"""Pick the cease-fire with which the Mesa dashboard and the web app's replay open."""

from __future__ import annotations

from analysis.one_run.history import EXPANDED_ATTACK, History, simulate_history
from ceasefire.page.request import CeasefireRequest
from experiments.uncertainty.parameter_sets import replication_scenario

LAST_TIER, LATEST_DAY = 3, 60


def shows_all_tiers(history: History) -> bool:
    """Return whether Russia's first major attack reaches tier 3 by day 60, and some states respond but not all."""
    attacks = [each for each in history.violations if each.side == "Russia" and each.level == EXPANDED_ATTACK]
    first = min(attacks, key=lambda attack: attack.steps[-1][0], default=None)
    case = next((each for each in history.cases if first and each.cause is first), None)
    response = case.tiers.get(LAST_TIER) if case else None
    if response is None or response.opened > 24 * LATEST_DAY:
        return False
    return 0 < len(response.honoured) < len(response.answers)


def opening_replication(candidates: int) -> int:
    """Return the first of the plan's replications that `shows_all_tiers`; 0 if none of so many `candidates` does."""
    usual = CeasefireRequest.parse({})
    plan, seed = usual.undrawn, usual.seed
    for replication in range(candidates):
        if shows_all_tiers(
            simulate_history(replication_scenario(plan, seed, replication), seed, replication)
        ):
            return replication
    return 0
