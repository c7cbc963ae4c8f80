"""Ask a tier's states how they would decide, by their own rules, before a run begins (R13, R16, R38).

This follows `environment.events.commitments.ask_states`, but takes each state's probabilities instead of drawing its
choice. The call is a first breach with rested partners. The result is a few branches: whether a doctrine is
followed, and whether the lead state fights.
"""

from __future__ import annotations

import math
from functools import lru_cache
from itertools import accumulate
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from agents.coalition import force_chance, response_chance
from agents.reasoning.arrivals import NOT_ASKED, Responders, Roster, Row
from agents.reasoning.delivery import OPEN_WAR, REFERENCE
from agents.reasoning.ladder import ATTACK
from agents.records.coalition import all_state_fields
from environment.engine.array_types import Array1
from environment.engine.compiled_scenario import AUTOMATIC, QUORUM, RUSSIA, UNBOUND, World
from environment.engine.compiler.kernel import entry_point
from environment.engine.layout import records
from environment.engine.questions import CALL
from environment.engine.record_types import MemberRecord
from environment.parties import LESSER, MAJOR, Call
from environment.rules.draws import HOUR
from environment.rules.slow import backing
from environment.rules.tiers import arrival_chance, is_delegated, logistics_factor, risk_of_joining


class Branch(NamedTuple):
    """One way in which a call can go."""

    probability: float
    responders: Responders
    force_chances: Row
    """The probability that each state fights, given that its response arrives in time."""


class Rehearsal:
    """The calls of a scenario's tiers against one side.

    Parameters
    ----------
    world
        The compiled scenario.
    side
        The accused side.
    credibility
        The probability that the partners do what their doctrine promises.
    """

    def __init__(self, world: World, side: int, credibility: float) -> None:
        self.world = world
        self.side = side
        self._credibility = credibility
        self._members = _state_records(world).copy()
        self._members["response_severity"] *= world.p.beliefs_gravity
        self._arrivals: dict[tuple[int, bool], Row] = {}  # by tier, and whether war has ended the cease-fire

    def branches(self, tier: int, level: int, stance: int, doubt: float = 0.0) -> list[Branch]:
        """Return the ways in which a tier can answer a level of violation or `OPEN_WAR`, under a US stance.

        `doubt` is 1 less the probability of guilt.
        """
        call = self._call(tier, level, stance, doubt)
        doctrine_option = self.world.promise[MAJOR if level >= ATTACK else LESSER]
        options = {UNBOUND: 1.0}
        if doctrine_option != UNBOUND and self.side == RUSSIA and self.world.tiers.partners[tier]:
            options = {UNBOUND: 1.0 - self._credibility, doctrine_option: self._credibility}
        branches = [
            branch._replace(probability=probability * branch.probability)
            for option, probability in options.items()
            for branch in self._under_policy(call, option)
        ]
        return [branch for branch in branches if branch.probability > 0.0]

    def willingness(self, tier: int, level: int, stance: int, doubt: float) -> float:
        """Return the mean weight that would respond if each state decided alone, without a doctrine.

        From model version 15, it leaves out Ukraine where it acts beside its partners and cannot stop them.
        """
        world = self.world
        response_chances, _ = self._chances(self._call(tier, level, stance, doubt), UNBOUND)
        weights = list(world.weight)
        if world.due_leaves_out_ukraine and world.tiers.partners[tier] and not self._depends_on_ukraine(tier):
            weights[world.ukraine_state] = 0
        return math.sumprod(
            response_chances, [weights[state] for state in world.tiers.called[self.side][tier]]
        )

    def _depends_on_ukraine(self, tier: int) -> bool:
        """Return whether Ukraine, if it is asked, leads a tier or has a vote in it."""
        tiers = self.world.tiers
        return tiers.decision[tier] == QUORUM or tiers.lead[tier] == self.world.ukraine_state

    def _call(self, tier: int, level: int, stance: int, doubt: float) -> Call:
        """Return what the first state of a tier observes."""
        world, p = self.world, self.world.p
        severity = p.response_severity_reference
        risk = 0.0
        if level != REFERENCE:
            severity = 1.0 if level == OPEN_WAR else world.level["severity"][level]
            war_weight = world.tiers.war_weight[self.side, tier, min(level, ATTACK)]
            if self.side == RUSSIA:
                risk = risk_of_joining(
                    p.war_per_exchange, float(war_weight), severity, p.planning_tail_hours / 24.0
                )
        us_backing = backing(stance, 1.0, p.us_standing_needed, p.us_conditional_backing)
        at_war = level == OPEN_WAR
        return Call(
            hours=0.0,
            tier=tier,
            automatic=is_delegated(
                world.tiers.decision[tier] == AUTOMATIC, at_war, world.states_decide_on_war
            ),
            posterior=1.0 - doubt,
            severity=severity,
            record=0.0,
            share=0.0,
            expected_share=0.0,
            backing=us_backing if world.us_backs else 0.0,
            stance=stance,
            fatigue=0.0,
            u=0.0,
            at_war=at_war,
            risk=risk,
            force=bool(world.tiers.kinetic[self.side, tier]),
        )

    def _under_policy(self, call: Call, option: int) -> list[Branch]:
        """Return the branches of a call in which the partners' policy prescribes an option, or none does."""
        response_chances, force_chances = self._chances(call, option)
        responders = self._responders(call, response_chances)
        if not self.world.tiers.is_led(self.side, call.tier):
            return [Branch(1.0, responders, force_chances)]

        # If the lead state fights, the others hold their fire until it has arrived.
        lead_force_chance, *follower_force_chances = force_chances
        is_awaited = self.world.tiers.force_lead[self.side, call.tier] >= 0
        lead_arrival_chance = self._arrival_chances(call)[0] if is_awaited else 1.0
        chances_if_led = (1.0, *(lead_arrival_chance * chance for chance in follower_force_chances))

        # If it only gives support, the others neither fight nor fear war.
        fearless_chances, no_force = self._chances(call._replace(risk=0.0, force=False), option)
        supporters = self._responders(call, (response_chances[0], *fearless_chances[1:]))
        return [
            Branch(lead_force_chance, responders, chances_if_led),
            Branch(1.0 - lead_force_chance, supporters, no_force),
        ]

    def _chances(self, call: Call, option: int) -> tuple[Row, Row]:
        """Return each state's probability of responding, without solidarity, and of fighting if it responds."""
        called = np.array(self.world.tiers.called[self.side][call.tier], np.int64)
        self._members["conduct"] = option
        self._members["conduct"][self.world.ukraine_state] = UNBOUND
        response_chances: Any = np.zeros(len(called))
        force_chances: Any = np.zeros(len(called))
        _ask_each(self._members, np.array([call], CALL), called, response_chances, force_chances)
        return tuple(response_chances.tolist()), tuple(force_chances.tolist())

    def _responders(self, call: Call, response_chances: Row) -> Responders:
        """Return a tier's states, given the probability with which each responds if the others do as expected."""
        world, tier = self.world, call.tier
        called = world.tiers.called[self.side][tier]
        weights = tuple(world.weight[state] for state in called)
        if not any(weights):  # nobody takes part or responds, so any weights will do
            weights = (1,) * len(called)
        roster = Roster(
            reliabilities=response_chances,
            weights=weights,
            shifts=self._solidarity_shifts(tier, response_chances, weights),
            arrivals=self._arrival_chances(call),
            solidarity=float(world.p.cohesion_solidarity),
            lead=world.tiers.is_led(self.side, tier),
            quorum=float(world.tiers.quorum[tier]) if world.tiers.decision[tier] == QUORUM else 0.0,
        )
        logistics = 1.0
        if called != (world.ukraine_state,):
            logistics = logistics_factor(call.backing, world.p.response_without_us)
        us_place = called.index(world.usa) if world.usa in called else NOT_ASKED
        return Responders(roster, us_place, logistics, float(world.in_step[tier]))

    def _solidarity_shifts(self, tier: int, response_chances: Row, weights: tuple[int, ...]) -> Row:
        """Return the log-odds by which each state follows earlier ones that respond more often than they promised.

        A `Roster` measures solidarity against its own probabilities, whereas states measure it against reliabilities.
        """
        world = self.world
        called = world.tiers.called[self.side][tier]
        shift_per_point = world.p.cohesion_solidarity / sum(weights)
        reliabilities = world.reliability[tier]
        surpluses = [
            (chance - reliabilities[state]) * weight
            for state, chance, weight in zip(called, response_chances, weights, strict=True)
        ]
        if world.tiers.is_led(self.side, tier):
            surpluses[0] = 0.0  # the others expect the lead state's whole weight
        earlier_surpluses = accumulate(surpluses[:-1], initial=0.0)
        return tuple([shift_per_point * surplus for surplus in earlier_surpluses])

    def _arrival_chances(self, call: Call) -> Row:
        """Return the probability that each state's response arrives while the parties wait for it."""
        tiers, key = self.world.tiers, (call.tier, call.at_war)
        if key not in self._arrivals:
            wait = tiers.allowed_in_new_war[call.tier] if call.at_war else tiers.allowed[call.tier]
            delays = (self.world.delay(call.tier, state) for state in tiers.called[self.side][call.tier])
            self._arrivals[key] = tuple(arrival_chance(least, mean, wait / HOUR) for least, mean in delays)
        return self._arrivals[key]


@lru_cache(maxsize=1)
def _state_records(world: World) -> NDArray[np.void]:
    """Return the states' initial records, which are the same for calls against either side."""
    return records(all_state_fields(world))


@entry_point
def _ask_each(
    members: Array1[MemberRecord],
    calls: Array1[Call],
    called: Array1[int],
    response_chances: Array1[float],
    force_chances: Array1[float],
) -> None:
    """Write the probability that each called state responds to a call, and that it then fights."""
    call = calls[0]
    for place in range(len(called)):
        member = members[called[place]]
        response_chances[place] = response_chance(member, call)
        force_chances[place] = force_chance(member, call) if call.force else 0.0
