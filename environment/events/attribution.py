"""Keep the posterior probabilities of an incident's possible causes, and update them with each signal (R09, R35)."""

from __future__ import annotations

from environment.engine.compiled_scenario import RUSSIA, UKRAINE
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import StateRecord, WorldRecord
from environment.rules.monitoring import (
    NOTHING,
    RUSSIA_ORDERED,
    RUSSIA_UNAUTHORISED,
    UKRAINE_VIOLATED,
    base_rate,
    bayes,
    is_confirmed,
    likelihood,
    signal_accuracy,
    signal_category,
)
from environment.state import CAUSES


@compiled
def set_prior(world: WorldRecord, state: StateRecord, slot: int) -> None:
    """Give a new incident the estimated base rates as the prior probabilities of its cause."""
    for cause in range(CAUSES):
        assumed_rate = world.base_rate[cause]
        tally = state.base_tally[cause]
        state.i_posterior[slot, cause] = base_rate(
            assumed_rate, world.base_rate_strength, tally, state.base_count
        )


@compiled
def update_base_rates(state: StateRecord, slot: int) -> None:
    """Count an incident's posterior towards the base rates, if its verification gave any signal."""
    if state.i_signals[slot] == 0:
        return
    for cause in range(CAUSES):
        state.base_tally[cause] += state.i_posterior[slot, cause]
    state.base_count += 1.0


@compiled
def accuse(state: StateRecord, slot: int, accused: int) -> None:
    """Restrict an incident's prior to two possibilities: the accused side did it, or nothing happened (R35)."""
    total = 0.0
    for cause in range(CAUSES):
        if cause != NOTHING and not is_caused_by(cause, accused):
            state.i_posterior[slot, cause] = 0.0
        total += state.i_posterior[slot, cause]
    for cause in range(CAUSES):
        state.i_posterior[slot, cause] /= total


@compiled
def update_posterior(world: WorldRecord, state: StateRecord, slot: int, uniform: float) -> None:
    """Sample a noisy signal of an incident's cause, and update its posterior by Bayes' rule (R09)."""
    state.i_signals[slot] += 1
    attributability = world.level_attributability[state.i_level[slot]]
    accuracy = signal_accuracy(attributability, world.verification_quality)
    signal = signal_category(state.i_truth[slot], accuracy, uniform)
    if state.i_posterior[slot, signal] == 0.0:
        signal = NOTHING  # the signal names another side, so the accusation is unfounded

    signal_chance = 0.0
    for cause in range(CAUSES):
        signal_chance += state.i_posterior[slot, cause] * likelihood(cause, signal, accuracy)
    for cause in range(CAUSES):
        prior = state.i_posterior[slot, cause]
        state.i_posterior[slot, cause] = bayes(prior, likelihood(cause, signal, accuracy), signal_chance)


@compiled
def name_attacker(state: StateRecord, slot: int, attacker: int) -> None:
    """Record that the side which is conducting a major attack has certainly ordered it."""
    state.i_signals[slot] += 1
    for cause in range(CAUSES):
        state.i_posterior[slot, cause] = 0.0
    state.i_posterior[slot, _ordered_cause(attacker)] = 1.0


@compiled
def guilt_chance(state: StateRecord, slot: int, side: int) -> float:
    """Return the posterior probability that a side's forces caused an incident, with or without an order."""
    if side == UKRAINE:
        return state.i_posterior[slot, UKRAINE_VIOLATED]
    return state.i_posterior[slot, RUSSIA_ORDERED] + state.i_posterior[slot, RUSSIA_UNAUTHORISED]


@compiled
def order_chance(state: StateRecord, slot: int, side: int) -> float:
    """Return the posterior probability that a side's leadership ordered an incident."""
    return state.i_posterior[slot, _ordered_cause(side)]


@compiled
def is_proven(world: WorldRecord, state: StateRecord, slot: int, side: int) -> bool:
    """Return whether the evidence on an incident suffices for a finding against a side (R11)."""
    if state.i_signals[slot] == 0:
        return False
    return is_confirmed(guilt_chance(state, slot, side), world.posterior_threshold)


@compiled
def is_disproven(world: WorldRecord, state: StateRecord, slot: int) -> bool:
    """Return whether the evidence on an incident suffices for a finding that nothing happened."""
    if state.i_signals[slot] == 0:
        return False
    return is_confirmed(state.i_posterior[slot, NOTHING], world.posterior_threshold)


@compiled
def is_caused_by(cause: int, side: int) -> bool:
    """Return whether a cause is a violation by a side."""
    if side == RUSSIA:
        return cause == RUSSIA_ORDERED or cause == RUSSIA_UNAUTHORISED
    return cause == UKRAINE_VIOLATED


@compiled
def _ordered_cause(side: int) -> int:
    """Return the cause of a side's ordered violation. For Ukraine, it includes unauthorised fire."""
    return UKRAINE_VIOLATED if side == UKRAINE else RUSSIA_ORDERED
