"""The probability R_k that a substantial force arrives in time, as model versions 9 to 12 compute it (R16).

1. `roster` lists each called state's chance of responding at the start of a cease-fire, and of arriving in time.
2. `_arriving_strength` turns those into the distribution of the strength that arrives (`agents.reasoning.arrivals`).
3. `_chances_by_step` reads from it the probability of a substantial force, as the force deploys step by step.
4. `probabilities` repeats this for each level of violation and stance of the United States, and for an open war.

``tests/agents/test_expected_tiers.py`` checks that simulated tiers deliver this often.
"""

from __future__ import annotations

from collections.abc import Sequence
from types import SimpleNamespace

import numpy as np

from agents.reasoning.arrivals import (
    NOT_ASKED,
    Mixture,
    Responders,
    Roster,
    mean_share_if_reached,
    reaching_chances,
    strength_mixture,
    weighted,
)
from agents.reasoning.delivery import RAMP_STEPS, Steps, Table, TierProbabilities
from agents.reasoning.ladder import ATTACK
from agents.reasoning.strength import Floats
from agents.records.coalition import base_leaning, may_be_told_to_fight, reference_departures
from agents.us_backing import needs_engaged_us, reference_backing
from environment.engine.compiled_scenario import AUTOMATIC, LEAD, MAX_TIERS, QUORUM, RUSSIA, UNBOUND, World
from environment.engine.record_types import Parameters
from environment.log import STANCES
from environment.parties import DECLINE, FORCE, LESSER, MAJOR
from environment.rules.draws import HOUR
from environment.rules.tiers import (
    EXPANDED,
    arrival_chance,
    commitment_probability,
    fear_of_honouring,
    fighting_probability,
    risk_of_joining,
)

EVERY_STEP = range(RAMP_STEPS + 1)
COARSE = 4
"""Spacing of the deployment steps that are computed exactly for open war and for US stances other than the first."""


def in_time(world: World, tier: int, state: int) -> float:
    """Return the probability that a state's response arrives in time, if it is sent when the tier opens.

    In time means within ``beliefs.waits_hours``, whatever the promised deadline. Beliefs are updated on the same event.
    In an open war the limit is ``beliefs.waits_in_war_hours``, if that is longer.
    The delay until a breach is confirmed is handled separately, in `agents.reasoning.ladder`.
    """
    waits_longer = world.at_war or world.waits_as_in_war
    waits = world.tiers.allowed_in_war if waits_longer else world.tiers.allowed
    minimum, mean = world.delay(tier, state)
    return arrival_chance(minimum, mean, waits[tier] / HOUR)


def roster(world: World, tier: int, side: int) -> Roster:
    """Return the arguments of `strength_distribution` for a tier: its states' reliabilities, weights and so on."""
    tiers = world.tiers
    called = tiers.called[side][tier]
    weights = tuple(world.weight[state] for state in called)
    if not any(weights):  # nobody takes part, so all reliabilities are 0 and any weights will do
        weights = (1,) * len(called)
    return Roster(
        reliabilities=tuple(world.reliability[tier][state] for state in called),
        weights=weights,
        shifts=tuple(log_odds_shift(world, tier, state, side) for state in called),
        arrivals=tuple(in_time(world, tier, state) for state in called),
        solidarity=float(world.p.cohesion_solidarity),
        lead=bool(tiers.decision[tier] == LEAD),
        quorum=float(tiers.quorum[tier]) if tiers.decision[tier] == QUORUM else 0.0,
    )


def log_odds_shift(world: World, tier: int, state: int, side: int, level: int = 0) -> float:
    """Return the effect of a state's initial circumstances on its log-odds of responding."""
    will, exposure = reference_departures()[state]
    trait_shift = float(world.p.cohesion_will * will - world.p.cohesion_exposure * exposure)
    shift = trait_shift + initial_shift(world, state) + severity_shift(world, tier, state, side, level)
    if world.tiers.decision[tier] == AUTOMATIC:  # circumstances can raise the probability but not lower it
        return max(shift, 0.0)
    return shift


def severity_shift(world: World, tier: int, state: int, side: int = RUSSIA, level: int = 0) -> float:
    """Return the anticipated effect of a breach's severity and war risk on a state's log-odds of responding.

    `level` is the violation's level; 0 uses ``world.breach_level``. The effect is 0 in the reference case. Open war and
    tiers for major attacks always use the level of a major attack.
    """
    p = world.p
    level = level or world.breach_level
    if world.at_war or world.tiers.trigger[tier] == EXPANDED:
        level = ATTACK
    if level == 0:
        return 0.0
    severity = world.level["severity"][level]
    fear_per_risk = 0.0 if state == world.ukraine_state else p.response_war_fear
    fear = fear_per_risk * foreseen_risk(world, tier, side, level, severity)
    fear_effect = fear_of_honouring(initial_leaning(world, state, severity), fear)
    if world.at_war:
        return -float(p.response_open_war + fear_effect)
    severity_effect = p.beliefs_gravity * p.response_severity * (severity - p.response_severity_reference)
    return float(severity_effect - fear_effect)


def initial_leaning(world: World, state: int, severity: float) -> float:
    """Return the initial probability that a responding state sends combat forces, before its fear of war counts."""
    severity_effect = world.p.response_severity * (severity - world.p.response_severity_reference)
    shift = severity_effect + initial_shift(world, state)
    return float(commitment_probability(base_leaning(world, state), shift))


def foreseen_risk(world: World, tier: int, side: int, level: int, severity: float) -> float:
    """Return the risk of direct war that a tier's states expect from responding; 0 against Ukraine (R13, R18)."""
    if side != RUSSIA:
        return 0.0
    weight = float(world.tiers.war_weight[side, tier, level])
    days = world.p.planning_tail_hours / 24.0
    return float(risk_of_joining(world.p.war_per_exchange, weight, severity, days))


def initial_shift(world: World, state: int) -> float:
    """Return the effect of the initial US stance and backing on a state's log-odds of responding."""
    p = world.p
    if state == world.ukraine_state:
        return 0.0
    if state == world.usa:
        effect = initial_stance_effect(p)
        return effect if world.us_backs or effect > 0.0 else -float(p.us_stance_effect)
    return float(p.response_backing * (initial_backing(p, world.us_backs) - reference_backing()))


def initial_backing(p: Parameters, us_backs: bool) -> float:
    """Return the level of US backing at the start of a run, from 0 to 1."""
    if not us_backs:
        return 0.0
    at_start = {"disengaged": 0.0, "conditional": p.us_conditional_backing, "committed": 1.0}
    return float(at_start[p.us_initial_stance])


def initial_stance_effect(p: Parameters) -> float:
    """Return the effect of the initial US stance on the log-odds that the US responds; 0 if it is conditional."""
    at_start = {"disengaged": -1.0, "conditional": 0.0, "committed": 1.0}
    return float(at_start[p.us_initial_stance] * p.us_stance_effect)


def _logistics(world: World) -> float:
    """Return the initial multiplier on coalition members' strength, which is below 1 without US logistics."""
    return 1.0 if initial_backing(world.p, world.us_backs) > 0.0 else float(world.p.response_without_us)


def probabilities(world: World, side: int, credibility: float) -> TierProbabilities:
    """Return the delivery probabilities against each level and in an open war, if a doctrine has some credibility."""
    world = _twin(world, p=SimpleNamespace(**{**vars(world.p), "doctrine_credibility": credibility}))
    stance = world.p.us_initial_stance
    in_peace = _in_peace(world, side)
    in_war = in_peace.by_ramp
    if world.p.response_to_war and world.binds[side]:
        in_war = _under_stance(world, side, stance, at_war=True)
    against_attacks = None
    if world.has_doctrine and side == RUSSIA:
        against_attacks = _in_peace(world.under(stance, at_war=False, level=ATTACK), side)
    return in_peace._replace(
        at_war=_by_stance(world, side, in_war, at_war=True),
        by_level=tuple(_by_level(world, tier, side, chance) for tier, chance in enumerate(in_peace.if_led)),
        attacks=against_attacks,
    )


def _in_peace(world: World, side: int) -> TierProbabilities:
    """Return the delivery probabilities while the cease-fire lasts, against the level ``world.breach_level``."""
    if_led = _by_deployment(world, side)
    by_ramp = _zero_without_lead(world, side, if_led.by_ramp)
    return if_led._replace(
        full=tuple(steps[-1] for steps in by_ramp),
        by_ramp=by_ramp,
        by_stance=_by_stance(world, side, by_ramp, at_war=False),
        if_led=if_led.full,
        with_late=_by_deployment(_twin(world, waits_as_in_war=True), side)
        if world.late_help_counts
        else None,
    )


def _by_deployment(world: World, side: int) -> TierProbabilities:
    """Return each tier's delivery probability at each step of deployment, and its strength, if it has its lead."""
    by_ramp = []
    strengths = []
    for tier in range(world.tiers.size):
        mixture = _expected_strength(world, tier, side)
        by_ramp.append(_chances_by_step(world, tier, side, mixture, EVERY_STEP))
        strengths.append(_mean_share_if_delivered(world, tier, side, mixture))
    full = tuple(steps[-1] for steps in by_ramp)
    by_doctrine = tuple(_by_doctrine(world, tier, side, chance) for tier, chance in enumerate(full))
    fighting = tuple(fighting_shares(world, side)[: world.tiers.size].tolist())
    return TierProbabilities(
        full, tuple(by_ramp), tuple(strengths), by_doctrine=by_doctrine, fighting=fighting
    )


def lacks_lead(world: World, tier: int, side: int = RUSSIA) -> bool:
    """Return whether nobody responds at a tier because the United States leads it and is initially disengaged (R27)."""
    has_no_backing = initial_backing(world.p, world.us_backs) <= 0.0
    is_disengaged = has_no_backing and world.p.us_initial_stance != "committed"
    return is_disengaged and needs_engaged_us(world, tier) and world.tiers.called[side][tier][0] == world.usa


def _zero_without_lead(world: World, side: int, table: Table) -> Table:
    """Return delivery probabilities by tier and step of deployment, with 0 at the tiers that lack their lead."""
    return tuple(
        (0.0,) * len(row) if lacks_lead(world, tier, side) else row for tier, row in enumerate(table)
    )


def _if_kept(world: World, tier: int, side: int) -> World | None:
    """Return the scenario in which partners keep the promise that applies to a tier; None if there is no promise."""
    is_major = world.at_war or world.breach_level == ATTACK or world.tiers.trigger[tier] == EXPANDED
    option = world.promise[MAJOR if is_major else LESSER]
    if option == UNBOUND or side != RUSSIA or not world.tiers.partners[tier]:
        return None
    return _under_doctrine(world, option != DECLINE)


def _by_doctrine(world: World, tier: int, side: int, chance: float) -> float:
    """Return the share of a tier's delivery probability `chance` that comes from a promise being kept."""
    doctrine_kept = _if_kept(world, tier, side)
    if doctrine_kept is None or chance <= 0.0:
        return 0.0
    return world.p.doctrine_credibility * _at_full(doctrine_kept, tier, side) / chance


def _by_level(world: World, tier: int, side: int, reference_chance: float) -> Steps:
    """Return a tier's delivery probability at full deployment in the reference case, and for each violation level."""
    if not world.binds[side] or world.tiers.trigger[tier] == EXPANDED:
        return (reference_chance,) * (ATTACK + 1)
    chances = [reference_chance]
    for level in range(1, ATTACK + 1):
        at_level = world.under(world.p.us_initial_stance, at_war=False, level=level)
        chances.append(_at_full(at_level, tier, side))
    return tuple(chances)


def _at_full(world: World, tier: int, side: int) -> float:
    """Return a tier's delivery probability at full deployment."""
    mixture = _expected_strength(world, tier, side)
    (chance,) = _chances_by_step(world, tier, side, mixture, [RAMP_STEPS])
    return chance


def _by_stance(world: World, side: int, at_start: Table, at_war: bool) -> tuple[Table, ...]:
    """Return the tiers' delivery probabilities under each US stance, followed by those under the initial stance."""
    p = world.p
    stance_matters = world.binds[side] and p.beliefs_stance and (p.response_to_war or not at_war)
    tables = []
    for stance in STANCES:
        if stance_matters and stance != p.us_initial_stance:
            tables.append(_under_stance(world, side, stance, at_war))
        else:
            tables.append(at_start)
    return (*tables, at_start)


def _under_stance(world: World, side: int, stance: str, at_war: bool) -> Table:
    """Return the tiers' delivery probabilities for one US stance, in peace or war, interpolated over deployment."""
    assumed_world = world.under(stance, at_war, world.breach_level)
    coarse_steps = EVERY_STEP[::COARSE]
    table = []
    for tier in range(world.tiers.size):
        mixture = _expected_strength(assumed_world, tier, side)
        chances = _chances_by_step(assumed_world, tier, side, mixture, coarse_steps)
        table.append(tuple(np.interp(EVERY_STEP, coarse_steps, chances).tolist()))
    return _zero_without_lead(assumed_world, side, tuple(table))


def full_probabilities(world: World, side: int) -> tuple[float, ...]:
    """Return each tier's delivery probability at full deployment."""
    tiers = range(world.tiers.size)
    return tuple(0.0 if lacks_lead(world, tier, side) else _at_full(world, tier, side) for tier in tiers)


def expected_deliveries(world: World) -> tuple[float, ...]:
    """Return what the sides expect of each tier against Russia, which is its delivery probability."""
    return full_probabilities(world, RUSSIA)


def _expected_strength(world: World, tier: int, side: int) -> Mixture:
    """Return the distribution of a tier's arriving strength, allowing for the chance that a doctrine is followed."""
    by_own_choice = _arriving_strength(world, tier, side)
    doctrine_kept = _if_kept(world, tier, side)
    if doctrine_kept is None:
        return by_own_choice
    credited = _arriving_strength(doctrine_kept, tier, side)
    credibility = float(world.p.doctrine_credibility)
    return weighted(1.0 - credibility, by_own_choice) + weighted(credibility, credited)


def _arriving_strength(world: World, tier: int, side: int) -> Mixture:
    """Return the distribution of a tier's arriving strength. The first state stands in for the United States."""
    called = world.tiers.called[side][tier]
    us_place = called.index(world.usa) if world.usa in called else NOT_ASKED
    responders = Responders(
        roster(world, tier, side), us_place, _logistics(world), float(world.in_step[tier])
    )
    return strength_mixture(responders, us_place=0)


def _chances_by_step(world: World, tier: int, side: int, mixture: Mixture, steps: Sequence[int]) -> Steps:
    """Return the probability that a substantial force arrives, at the given steps of deployment."""
    required = world.tiers.counts[tier] * world.tiers.weight[side][tier]
    share_to_deploy = world.tiers.deployed[tier]  # the other measures are available from the start
    shares = tuple(1.0 - share_to_deploy + share_to_deploy * step / RAMP_STEPS for step in steps)
    return reaching_chances(mixture, _tier_logistics(world, tier, side), required, shares)


def _mean_share_if_delivered(world: World, tier: int, side: int, mixture: Mixture) -> float:
    """Return the expected share of a tier's full strength that arrives, given that a substantial force does."""
    full_weight = world.tiers.weight[side][tier]
    required = world.tiers.counts[tier] * full_weight
    return mean_share_if_reached(mixture, _tier_logistics(world, tier, side), required, full_weight)


def _tier_logistics(world: World, tier: int, side: int) -> float:
    """Return the initial multiplier on a tier's strength. Ukraine's own forces need no US logistics."""
    is_ukraine_alone = world.tiers.called[side][tier] == (world.ukraine_state,)
    return 1.0 if is_ukraine_alone else _logistics(world)


def fighting_shares(world: World, side: int, option: int = UNBOUND) -> Floats:
    """Return, by tier, the approximate share of the arriving force that fights a major attack.

    `option` is the one taken by the states that a doctrine binds (R38); by default each state decides for itself.
    """
    shares = np.ones(MAX_TIERS)
    for tier in range(world.tiers.size):
        if world.tiers.kinetic[side][tier]:
            shares[tier] = _fighting_share(world, side, tier, option)
    return shares


def _fighting_share(world: World, side: int, tier: int, option: int) -> float:
    """Return the states' mean probability of fighting, weighted by the strength that each is expected to send."""
    called = world.tiers.called[side][tier]
    is_automatic = world.tiers.decision[tier] == AUTOMATIC
    severity = world.level["severity"][ATTACK]
    fear = world.p.response_war_fear * foreseen_risk(world, tier, side, ATTACK, severity)

    response_chances = []
    force_chances = []
    for state in called:
        shift = log_odds_shift(world, tier, state, side, ATTACK)
        response_chance = commitment_probability(world.reliability[tier][state], shift)
        leaning = initial_leaning(world, state, severity)
        force_chance = fighting_probability(base_leaning(world, state), leaning, fear, is_automatic)
        if option != UNBOUND and _is_bound(world, tier, state):
            response_chance = float(option != DECLINE)
            if option != FORCE or may_be_told_to_fight(world, state):
                force_chance = float(option == FORCE)
        response_chances.append(response_chance)
        force_chances.append(force_chance)

    # Nobody responds or fights unless a lead state does, so take the mean given that it does both.
    lead_force_chance = 1.0
    if world.tiers.decision[tier] == LEAD:
        lead_force_chance = force_chances[0]
        response_chances[0] = force_chances[0] = 1.0

    strengths = [world.weight[state] * chance for state, chance in zip(called, response_chances, strict=True)]
    if sum(strengths) == 0.0:
        return lead_force_chance
    fighting = sum(strength * chance for strength, chance in zip(strengths, force_chances, strict=True))
    return lead_force_chance * (fighting / sum(strengths))


def _is_bound(world: World, tier: int, state: int) -> bool:
    """Return whether a doctrine binds a state at a tier, under the initial US stance (R38)."""
    disengaged = state == world.usa and world.p.us_initial_stance == "disengaged"
    return state != world.ukraine_state and world.reliability[tier][state] > 0.0 and not disengaged


def _under_doctrine(world: World, responds: bool) -> World:
    """Return a copy of the scenario in which every state that a doctrine binds always responds, or never does."""
    reliability = tuple(
        tuple(float(responds) if _is_bound(world, k, i) else r for i, r in enumerate(row))
        for k, row in enumerate(world.reliability)
    )
    return _twin(world, reliability=reliability, promise=(UNBOUND, UNBOUND))


def _twin(world: World, **changes: object) -> World:
    """Return a copy of the scenario with some attributes replaced."""
    twin = object.__new__(World)
    vars(twin).update(vars(world), **changes)
    return twin
