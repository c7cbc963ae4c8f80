"""States and transitions of the violator's Markov decision process within one case.

A *unit* is the area that one case covers: a sector, or the whole line of a reduced scenario. A *tick* is one day.
Whether states respond depends on US stance and fatigue, so a transition only lists its requests for a response
(*calls*), and their probabilities are multiplied in later.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import NamedTuple

from agents.reasoning.policy import COMING, THERE, case_key, mixed, sector_key, tier_key
from ceasefire.solvers.exact.responses import Outcome, outcomes, shared_reliability
from environment.engine.compiled_scenario import RUSSIA, World
from environment.parties import ESCALATE, STOP
from environment.rules.draws import lasting, normal
from environment.rules.incidents import (
    RUSSIA_MAJORANT,
    climb_cost,
    exposure,
    opportunity_rate,
    opportunity_value,
)
from environment.rules.monitoring import is_material
from environment.rules.tiers import halting_rate, trigger_holds, war_probability
from environment.state import ATTACK, CONFIRMED, DROPPED, FREE, SEEN, VERIFYING, WAITING


class SectorState(NamedTuple):
    """The state of a sector: its current violation and what the monitors have recorded about it."""

    level: int = 0
    attack: int = 0  # ticks since the major attack began
    breach: int = 0  # ticks since the violation became severe enough to be a breach
    status: int = FREE  # status of the incident in the evidence record
    active: bool = False  # whether the evidence record shows it as ongoing
    left: int = 0  # remaining attempts at verification
    known: int = 0  # ticks since the breach under verification began


class TierState(NamedTuple):
    """The progress of one tier's response to a confirmed breach."""

    stage: int = WAITING
    left: int = 0  # ticks until the response arrives
    outcome: int = 0
    withheld: bool = False  # whether local action is withheld because the violation has stopped


class CaseState(NamedTuple):
    """The state of the response to a confirmed breach: its clock, its tiers and the countdown to closing it."""

    clock: int
    tiers: tuple[TierState, ...]
    quiet: int = -1  # ticks until it closes; -1 while it is not quiet


class UnitState(NamedTuple):
    """The state of the sectors that share a case, together with that case if it is open."""

    sectors: tuple[SectorState, ...]
    case: CaseState | None = None

    @property
    def active(self) -> int:
        """The index of the sector with an ongoing violation, or -1 if there is none."""
        return next((i for i, sector in enumerate(self.sectors) if sector.level), -1)


class Review(NamedTuple):
    """A state in which the violator decides whether to continue, with the tiers that have just responded."""

    state: UnitState
    fresh: tuple[int, ...] = ()


class Branch[T](NamedTuple):
    """One transition of the decision process, with its probability, rewards and next state."""

    chance: float
    before: tuple[
        tuple[int, int, int], ...
    ]  # calls (tier, level, outcome) before deliveries that raise fatigue
    wears: int  # number of these deliveries
    after: tuple[tuple[int, int, int], ...]  # calls after these deliveries
    utility: float  # the violator's reward, including the expected payoff of direct war
    survives: float  # chance that no direct war breaks out
    cost: float  # to responders, units of effort
    to: T


TICK_HOURS = 24.0
HIGHEST = 5


class Unit:
    """The transition model for the sectors that share one case.

    Parameters
    ----------
    world
        A reduced scenario.
    places
        Indices of the sectors that it covers.
    """

    def __init__(self, world: World, places: tuple[int, ...]) -> None:
        self.world, self.places = world, places
        self.tiers = world.tiers
        self.opens = [hours // world.tick for hours in world.tiers.opens[: world.tiers.size]]
        self.quiet = world.quiet // world.tick
        self.collapse = round(world.p.endings_collapse_hours / TICK_HOURS)
        self.cap = max([0, *self.opens])
        self.outcomes: list[list[Outcome]] = [outcomes(world, k) for k in range(world.tiers.size)]
        self.delay = [self._delay(k) for k in range(world.tiers.size)]
        # Ukraine's self-defence is certain or absent in a reduced scenario.
        self.defends = self.tiers.defence >= 0 and shared_reliability(world, self.tiers.defence) >= 1.0

    def _delay(self, tier: int) -> int:
        least, _ = self.world.delay(tier, self.tiers.called[RUSSIA][tier][0])
        return int(lasting(least, self.world.tick)) // self.world.tick

    def material(self, level: int) -> bool:
        """Return whether a violation at this level is severe enough to count as a breach (R10)."""
        return bool(level > 0 and is_material(self.world.level["severity"][level], self.world.materiality))

    def denial(self, state: UnitState, level: int) -> float:
        """Return the hourly rate at which active responses halt a violation, before dividing by its resistance."""
        world = self.world
        total = world.p.tripwire_denial if world.on_line else 0.0
        defended = level >= ATTACK and self.defends
        if defended:
            total += self.tiers.defence_denial
        if state.case is None:
            return float(total)
        for k, tier in enumerate(state.case.tiers):
            if tier.stage == THERE:
                share = self.outcomes[k][tier.outcome].share
                force = float(self.tiers.denial[RUSSIA, k])
                if tier.withheld or (defended and k == self.tiers.defence):
                    force -= self.tiers.local_denial[RUSSIA][k]
                elif level >= ATTACK:
                    force -= self.tiers.not_in_attack[RUSSIA][k]
                total += force * min(1.0, share) if share > 0.0 else 0.0
        return float(total)

    def halts(self, state: UnitState, i: int) -> float:
        """Return the probability that the violation in sector `i` is halted within a day (R17)."""
        world, level = self.world, state.sectors[i].level
        rate = halting_rate(
            world.p.halting_by_ukraine,
            world.capacity[self.places[i]],
            self.denial(state, level),
            world.level["resistance"][level],
        )
        return -math.expm1(-rate * TICK_HOURS)

    def detects(self, i: int, level: int) -> float:
        """Return the probability that monitors detect a violation in sector `i` within a day (R07)."""
        hazard = self.world.hazard[self.places[i]][level][0]
        return 1.0 if hazard == math.inf else -math.expm1(-hazard * TICK_HOURS)

    def values(self, i: int) -> list[float]:
        """Return the equally likely discrete values of an opportunity in sector `i` (R03)."""
        world, place = self.world, self.places[i]
        points = world.p.opportunities_value_points
        middles = [(j + 0.5) / points for j in range(points)]
        sigma = world.p.opportunities_value_sigma
        force = world.force[RUSSIA][place]
        return [float(opportunity_value(world.salience[place], force, sigma, normal(u))) for u in middles]

    def flow(self, state: UnitState, value: float) -> float:
        """Return the violator's hourly utility from the ongoing violation, given the opportunity's value."""
        i = state.active
        if i < 0:
            return 0.0
        level, ladder = state.sectors[i].level, self.world.level
        return float(value * ladder["gain"][level] - ladder["loss"][level])

    def opportunity(self, i: int, readiness: float) -> float:
        """Return the daily probability of an opportunity to violate in sector `i` (R02)."""
        world, place = self.world, self.places[i]
        rate = opportunity_rate(
            world.p.opportunities_russia_per_day,
            world.salience[place],
            world.force[RUSSIA][place],
            readiness,
            world.p.opportunities_floor,
            RUSSIA_MAJORANT,
        )
        return float(-math.expm1(-RUSSIA_MAJORANT * TICK_HOURS / 24.0) * rate / RUSSIA_MAJORANT)

    def exposed(self, i: int, level: int) -> float:
        """Return the reputational cost of being identified as the perpetrator of a violation at `level` (R30)."""
        return float(exposure(self.world.known[level], self.world.credence[self.places[i]], 1.0))

    def reaching(self, i: int, before: int, level: int) -> tuple[float, float]:
        """Return the immediate utility of escalating from `before` to `level`, and the probability of no war."""
        world, p = self.world, self.world.p
        ladder = world.level
        cost = climb_cost(self.exposed(i, before), self.exposed(i, level), 0.0, 0.0)
        cost += (ladder["forgone"][level] - ladder["forgone"][before]) * p.payoff_peace_russia
        survives = 1.0
        if level >= 4 and before < 4 and world.on_line:
            cost += p.tripwire_cost
            survives = 1.0 - self.war(p.tripwire_war_weight, 1.0, level)
        return -float(cost) + (1.0 - survives) * p.payoff_direct_war, survives

    def war(self, weight: float, strength: float, level: int) -> float:
        """Return the probability that an exchange of fire leads to direct war (R18)."""
        severity = self.world.level["severity"][level]
        return float(war_probability(self.world.p.war_per_exchange, weight, strength, severity))

    def _exchange(self, k: int, strength: float, level: int) -> float:
        """Return the probability of direct war in one exchange of fire with a tier."""
        return self.war(self.tiers.war_weight[RUSSIA, k, level], strength, level)

    def key(self, state: UnitState, fresh: tuple[int, ...] = ()) -> int:
        """Return the integer under which a policy looks up this state (R33)."""
        world, case = self.world, state.case
        key = 0
        for s in state.sectors:
            key = sector_key(
                key,
                s.level,
                s.attack,
                s.breach,
                s.status,
                s.active,
                s.left,
                s.known,
                self.material(s.level),
                world.clock_from_breach,
                case is not None,
                self.cap,
            )
        if case is not None:
            awaited = 0
            for k, tier in enumerate(case.tiers):
                weight = sum(world.weight[i] for i in self.outcomes[k][tier.outcome].states)
                key = tier_key(key, tier.stage, tier.left, weight, tier.withheld)
                if tier.stage == WAITING:
                    awaited = max(awaited, self.opens[k])
            key = case_key(key, case.clock, awaited, case.quiet)
        for k in sorted(fresh):
            key = mixed(key, k)
        return int(key)

    def assess(self, s: SectorState, ledger_level: int) -> SectorState:
        """Return the sector's state with verification started, if its detected violation counts as a breach (R10)."""
        if s.status != SEEN or not self.material(ledger_level):
            return s
        return s._replace(status=VERIFYING, left=self.world.p.verification_attempts - 1, known=s.breach)

    def seen(self, s: SectorState) -> SectorState:
        """Return the sector's state after monitors detect its violation, for the first time or after a lull."""
        if s.status in (FREE, CONFIRMED):
            s = s._replace(status=SEEN, left=0, known=0)
        return self.assess(s._replace(active=True), s.level)

    def over(self, s: SectorState) -> SectorState:
        """Return the sector's state after its violation has ended."""
        s = s._replace(level=0, attack=0, breach=0)
        if s.status == FREE or not s.active:
            return s
        s = s._replace(active=False)
        return s._replace(status=FREE) if s.status in (SEEN, DROPPED) else s

    def look(
        self, state: UnitState, struck: bool = True
    ) -> Iterable[tuple[tuple[tuple[int, int, int], ...], UnitState]]:
        """Trigger the tiers that are due, and return each possible set of responses with the resulting state.

        A tier opens just after the review at the same instant; `struck` says whether that review is over.
        """
        case = state.case
        if case is None:
            return [((), state)]
        hostile = [s.level for s in state.sectors if s.status == CONFIRMED and s.active]
        active, level = bool(hostile), max(hostile, default=0)
        pending = any(s.status == VERIFYING for s in state.sectors)
        tiers = list(case.tiers)
        if active:
            tiers = [tier._replace(withheld=False) for tier in tiers]
        quiet = case.quiet
        if active or pending:
            quiet = -1
        elif quiet < 0:
            quiet = self.quiet
        answered: list[tuple[tuple[tuple[int, int, int], ...], list[TierState]]] = [((), tiers)]
        for k in range(self.tiers.size):
            holds = trigger_holds(int(self.tiers.trigger[k]), active, level)
            due = case.clock >= self.opens[k] + (not struck)
            if tiers[k].stage == WAITING and due and holds:
                withheld = bool(self.world.if_needed and self.tiers.local[k] and not active)
                answered = [
                    ((*calls, (k, level, o)), [*ts[:k], self._called(k, o, withheld), *ts[k + 1 :]])
                    for calls, ts in answered
                    for o in range(len(self.outcomes[k]))
                ]
        return [
            (calls, state._replace(case=CaseState(case.clock, tuple(ts), quiet))) for calls, ts in answered
        ]

    def _called(self, k: int, outcome: int, withheld: bool) -> TierState:
        if self.outcomes[k][outcome].share <= 0.0:
            return TierState(THERE, 0, outcome, withheld)
        return TierState(COMING, self.delay[k], outcome, withheld)

    def tick(self, state: UnitState) -> tuple[list[Branch[Review]], list[Branch[Review]]]:
        """Return the transitions over one day, up to the violator's next decision.

        Returns
        -------
        tuple of list
            The transitions in which no violation is halted, and those in which one is. Their probabilities sum to 1
            over both lists.
        """
        i = state.active
        aged = self._aged(state)
        if i < 0:
            return self._after_halt(aged, 1.0), []
        p = self.halts(state, i)
        halted = self._with(aged, i, aged.sectors[i]._replace(level=0, attack=0, breach=0))
        return self._after_halt(aged, 1.0 - p), self._after_halt(halted, p, ended=i) if p > 0.0 else []

    def _aged(self, state: UnitState) -> UnitState:
        sectors = tuple(
            s._replace(
                attack=s.attack + 1 if s.level == HIGHEST else 0,
                breach=s.breach + 1 if self.material(s.level) else 0,
                known=s.known + 1,
            )
            for s in state.sectors
        )
        case = state.case
        if case is not None:
            tiers = tuple(t._replace(left=t.left - 1) if t.stage == COMING else t for t in case.tiers)
            case = CaseState(case.clock + 1, tiers, case.quiet - 1 if case.quiet >= 0 else -1)
        return UnitState(sectors, case)

    @staticmethod
    def _with(state: UnitState, i: int, sector: SectorState) -> UnitState:
        return state._replace(sectors=(*state.sectors[:i], sector, *state.sectors[i + 1 :]))

    def _after_halt(self, state: UnitState, chance: float, ended: int = -1) -> list[Branch[Review]]:
        """Return the day's remaining transitions once halting is resolved: detection, verification and responses."""
        verifying = [i for i, s in enumerate(state.sectors) if s.status == VERIFYING]
        branches = []
        for p, detected, changed in self._detection(state):
            if ended >= 0:
                s = detected.sectors[ended]
                changed = s.status != FREE and s.active
                detected = self._with(detected, ended, self.over(s))
            for q, calls, verified in self._verification(detected, verifying, changed):
                for late, node, wears, utility, survives, cost in self._arrivals(verified):
                    branches.append(Branch(chance * p * q, calls, wears, late, utility, survives, cost, node))
        return branches

    def _detection(self, state: UnitState) -> list[tuple[float, UnitState, bool]]:
        i = state.active
        if i < 0 or (state.sectors[i].status != FREE and state.sectors[i].active):
            return [(1.0, state, False)]
        p = self.detects(i, state.sectors[i].level)
        seen = self._with(state, i, self.seen(state.sectors[i]))
        return [(q, s, new) for q, s, new in ((1.0 - p, state, False), (p, seen, True)) if q > 0.0]

    def _verification(
        self, state: UnitState, verifying: list[int], changed: bool
    ) -> list[tuple[float, tuple[tuple[int, int, int], ...], UnitState]]:
        """Resolve the pending verification attempts, and return each outcome's probability, calls and state."""
        ways: list[tuple[float, tuple[tuple[int, int, int], ...], UnitState]]
        ways = [(1.0, calls, s) for calls, s in (self.look(state, False) if changed else [((), state)])]
        for i in verifying:
            following = []
            for p, calls, s in ways:
                for q, ended in self._attempt(s, i):
                    for more, looked in self.look(ended, False):
                        following.append((p * q, (*calls, *more), looked))
            ways = following
        return ways

    def _attempt(self, state: UnitState, i: int) -> list[tuple[float, UnitState]]:
        world, s = self.world, state.sectors[i]
        p = world.success
        case = state.case
        if case is None:
            clock = s.known if world.clock_from_breach else 0
            case = CaseState(clock, tuple(TierState() for _ in range(self.tiers.size)))
        confirmed = self._with(state, i, s._replace(status=CONFIRMED))._replace(case=case)
        if s.active and s.left > 0:
            failed = s._replace(left=s.left - 1)
        else:
            failed = s._replace(status=DROPPED if s.active else FREE)
        ways = ((p, confirmed), (1.0 - p, self._with(state, i, failed)))
        return [(q, t) for q, t in ways if q > 0.0]

    def _arrivals(
        self, state: UnitState
    ) -> list[tuple[tuple[tuple[int, int, int], ...], Review, int, float, float, float]]:
        """Deliver responses that arrive; if no review follows, also open the tiers that are due."""
        case, world = state.case, self.world
        if case is None:
            return [((), Review(state), 0, 0.0, 1.0, 0.0)]
        tiers, fresh, wears = list(case.tiers), [], 0
        utility, survives, cost = 0.0, 1.0, 0.0
        i = state.active
        for k in sorted(range(len(tiers)), key=lambda k: self.outcomes[k][tiers[k].outcome].by):
            tier = tiers[k]
            if tier.stage != COMING or tier.left > 0:
                continue
            outcome = self.outcomes[k][tier.outcome]
            tiers[k] = tier._replace(stage=THERE, left=0)
            wears += outcome.delivered and self.tiers.partners[k]
            risk = 0.0
            if outcome.delivered and i >= 0:
                fresh.append(k)
                risk = self._exchange(k, outcome.first, state.sectors[i].level)
            # Each state's measures are paid for as it arrives; a direct war ends the run before the rest have.
            paid = survives * (outcome.share - risk * (outcome.share - outcome.first))
            cost += paid * self.tiers.cost[RUSSIA][k]
            utility -= paid * float(self.tiers.punishment[RUSSIA, k])
            utility += survives * risk * world.p.payoff_direct_war
            survives *= 1.0 - risk
        arrived = state._replace(case=case._replace(tiers=tuple(tiers)))
        return [
            (calls, Review(s, tuple(fresh)), wears, utility, survives, cost)
            for calls, s in self.look(arrived, struck=i < 0)
        ]

    def decide(self, node: Review, answer: int) -> list[Branch[UnitState]]:
        """Return the transitions that follow the violator's decision to stop, continue or escalate."""
        i = node.state.active
        s, utility, survives = node.state.sectors[i], 0.0, 1.0
        if answer == STOP:
            return self._reviewed(self._with(node.state, i, self.over(s)), 0.0, 1.0)
        if answer == ESCALATE:
            utility, survives = self.reaching(i, s.level, s.level + 1)
            s = self._climbed(s)
        state = self._with(node.state, i, s)
        for k in self._engaged(node, s.level):
            tier = node.state.case.tiers[k] if node.state.case else TierState()
            share = min(1.0, self.outcomes[k][tier.outcome].share)
            risk = self._exchange(k, share, s.level)
            utility += survives * risk * self.world.p.payoff_direct_war
            survives *= 1.0 - risk
        return self._reviewed(state, utility, survives)

    def _engaged(self, node: Review, level: int) -> list[int]:
        """Return the tiers already deployed that use force at this level, and so exchange fire every day."""
        case = node.state.case
        if case is None:
            return []
        return [
            k
            for k, tier in enumerate(case.tiers)
            if tier.stage == THERE
            and k not in node.fresh
            and self.outcomes[k][tier.outcome].delivered
            and self.tiers.war_weight[RUSSIA, k, level] > 0.0
        ]

    def _climbed(self, s: SectorState) -> SectorState:
        """Return the sector's state after its violation escalates by one level."""
        level = s.level + 1
        s = s._replace(level=level, attack=0)
        if s.status != FREE and s.active:
            if s.status == DROPPED:
                s = s._replace(status=SEEN)
            return self.assess(s, level)
        return self.seen(s) if level == HIGHEST else s

    def _reviewed(self, state: UnitState, utility: float, survives: float) -> list[Branch[UnitState]]:
        return [
            Branch(1.0, (), 0, calls, utility, survives, 0.0, self.closed(looked))
            for calls, looked in self.look(state)
        ]

    def closed(self, state: UnitState) -> UnitState:
        """Return the state with its case closed, if the required quiet period has passed (R34)."""
        case = state.case
        if case is not None and case.quiet == 0:
            freed = tuple(
                s._replace(status=FREE, active=False) if s.status == CONFIRMED else s for s in state.sectors
            )
            state = UnitState(freed, None)
        return state

    def begin(self, state: UnitState, i: int, level: int) -> tuple[float, float, UnitState]:
        """Start a violation, and return its immediate utility, the probability of no war, and the new state."""
        utility, survives = self.reaching(i, 0, level)
        s = state.sectors[i]._replace(level=level, attack=0, breach=0)
        if level == HIGHEST:
            s = self.seen(s)
        ((_, looked),) = self.look(self._with(state, i, s))
        return utility, survives, looked
