"""Control variates that reduce the Monte Carlo error of a run's outcomes (R03, R18, R28).

Three random events with known probabilities decide most endings: whether an opportunity is valuable enough for a major
attack, whether that attack is halted, and whether an exchange of fire leads to direct war. Each residual sums terms of
the form weight * (event - its probability given the past). The weights also depend only on the past, so the sum is a
martingale with mean zero under every framework. Estimators subtract it (`analysis.estimation.residuals`).

A weight estimates the loss from a collapse, beyond the loss that later collapses would cause anyway. Poor weights widen
the intervals but cannot bias the estimates.
"""

from __future__ import annotations

import math

from environment.engine.compiled_scenario import RUSSIA
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import StateRecord, WorldRecord
from environment.rules.draws import DAY, HOUR, milliseconds
from environment.rules.incidents import chance_of_value
from environment.state import ATTACK

YOUNG = 30.0
"""Days added to the elapsed time when the collapse rate is estimated, to stabilise the estimate early in a run."""

TAKEN = 0.85
"""Assumed share of profitable attack opportunities that Russia takes. It weights a control variate and adds no bias."""

YEAR = 365 * DAY
"""Milliseconds over which one-year survival is measured."""


@compiled
def days_lost(world: WorldRecord, state: StateRecord, at: int) -> float:
    """Return the expected days of cease-fire lost if it ends at time `at`, allowing for a later collapse."""
    rate, days = state.expected_collapses / (state.now / DAY + YOUNG), (world.horizon - at) / DAY
    return -math.expm1(-rate * days) / rate if rate > 0.0 else float(days)


@compiled
def chance_lost(world: WorldRecord, state: StateRecord, at: int) -> float:
    """Return the estimated probability that the cease-fire would last from time `at` to the horizon."""
    return math.exp(-state.expected_collapses / (state.now / DAY + YOUNG) * ((world.horizon - at) / DAY))


@compiled
def year_end(world: WorldRecord) -> int:
    """Return the end of the first year in ms, or the horizon if that is earlier."""
    return int(min(world.horizon, YEAR))


@compiled
def year_chance_lost(world: WorldRecord, state: StateRecord, at: int) -> float:
    """Return the estimated probability that the cease-fire would last from time `at` to the end of its first year."""
    return math.exp(-state.year_collapses / (state.now / DAY + YOUNG) * ((year_end(world) - at) / DAY))


@compiled
def _add_residual(world: WorldRecord, state: StateRecord, collapse: float, days: float, held: float) -> None:
    """Add an unexpected change in the probability of collapse to the control variates.

    `days` and `held` are the days of cease-fire and the survival probability that a collapse would cost.
    """
    state.t_held_residual -= collapse * held
    state.t_days_residual -= collapse * days
    state.t_violence_residual += collapse * days * world.endings_collapse_intensity


@compiled
def order_residual(world: WorldRecord, state: StateRecord, side: int, sector: int, value: float) -> None:
    """Update the control variates for whether an opportunity's random value was high enough for a major attack."""
    sigma, party = world.opportunities_value_sigma, state.leaders[side]
    if not party.seeks_threshold or party.tempted_from == math.inf:
        return
    chance = chance_of_value(party.tempted_from, world.salience[sector], world.force[side, sector], sigma)
    surprise = (1.0 if value >= party.tempted_from else 0.0) - chance
    state.t_attacks_residual += surprise
    due = state.now + milliseconds(world.endings_collapse_hours)
    if due <= world.horizon:
        state.expected_collapses += chance * party.succeeds
        days, held = days_lost(world, state, due), chance_lost(world, state, due)
        _add_residual(world, state, surprise * TAKEN * party.succeeds, days, held)
    if due <= year_end(world):
        state.year_collapses += chance * party.succeeds
        state.t_year_residual -= surprise * TAKEN * party.succeeds * year_chance_lost(world, state, due)


@compiled
def _success_chance(world: WorldRecord, state: StateRecord, slot: int, at: int) -> float:
    """Return the probability at time `at` that a major attack ends the cease-fire, at the current hazard of halting.

    No halt can be observed during ``halting.protected_hours``, so the probability is constant in that period.
    """
    rate = state.v_rate[slot]
    chance = math.exp(-rate * ((state.v_due[slot] - at) / HOUR))
    protected = world.halting_protected_hours
    if protected > 0.0 and at < state.v_began[slot] + milliseconds(protected):
        chance *= math.exp(-state.v_gathered[slot] - rate * ((at - state.v_since[slot]) / HOUR))
    return chance


@compiled
def surprise_residual(world: WorldRecord, state: StateRecord, sector: int, value: float) -> None:
    """Update the control variates for whether the revealed value of Russia's major attack justifies continuing it."""
    sigma, rate, due = world.opportunities_surprise, state.v_rate[sector], state.v_due[sector]
    if sigma <= 0.0 or due <= state.now or rate <= 0.0 or state.v_value[sector] <= 0.0:
        return
    success = _success_chance(world, state, sector, state.now)
    hours = (1.0 - success) / rate
    least = state.leaders[RUSSIA].loss[ATTACK] * hours / (hours + world.payoff_collapse * success)
    if not least > 0.0:
        return
    surprise = (1.0 if value >= least else 0.0) - chance_of_value(least, state.v_value[sector], 1.0, sigma)
    _add_residual(world, state, surprise * success, state.v_days_lost[sector], state.v_chance_lost[sector])
    if due <= year_end(world):
        state.t_year_residual -= surprise * success * state.v_year_chance_lost[sector]


@compiled
def war_residual(world: WorldRecord, state: StateRecord, war: bool, chance: float) -> None:
    """Update the control variates for whether an exchange of fire led to direct war.

    The weight excludes the losses that ongoing major attacks are expected to cause anyway.
    """
    surprise, spared, spared_in_year = (1.0 if war else 0.0) - chance, 1.0, 1.0
    for slot in range(2 * world.sectors):
        if state.v_level[slot] > 0 and state.v_due[slot] > 0:
            halted = 1.0 - _success_chance(world, state, slot, state.now)
            spared *= halted
            if state.v_due[slot] <= year_end(world):
                spared_in_year *= halted
    left, days = (world.horizon - state.now) / DAY, days_lost(world, state, state.now)
    _add_residual(world, state, surprise, spared * days, spared * chance_lost(world, state, state.now))
    state.t_violence_residual += surprise * left * (world.war_intensity - world.endings_collapse_intensity)
    if state.now <= year_end(world):
        state.t_year_residual -= surprise * (spared_in_year * year_chance_lost(world, state, state.now))


@compiled
def attack_residual(world: WorldRecord, state: StateRecord, slot: int, halted: bool) -> None:
    """Update the control variates for the change in a major attack's probability of success since its last update."""
    if state.v_due[slot] == 0:
        return
    before = _success_chance(world, state, slot, max(state.v_since[slot], state.v_reached[slot, 5]))
    after = 0.0 if halted else _success_chance(world, state, slot, state.now)
    _add_residual(world, state, after - before, state.v_days_lost[slot], state.v_chance_lost[slot])
    if state.v_due[slot] <= year_end(world):
        state.t_year_residual -= (after - before) * state.v_year_chance_lost[slot]
