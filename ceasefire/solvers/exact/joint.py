"""Build the violator's Markov decision process over both sectors as arrays for value iteration.

In array shapes, M is the number of opportunity values and Z the number of slow states (US stance, fatigue, readiness).
"""

from __future__ import annotations

import math
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ceasefire.solvers.exact import kernels
from ceasefire.solvers.exact.chain import HIGHEST, TICK_HOURS, Branch, SectorState, Unit, UnitState
from ceasefire.solvers.exact.responses import chances, outcomes, reference_call
from ceasefire.solvers.exact.slow import SlowStates, slow_states
from ceasefire.solvers.exact.space import StateSpace, explore
from environment.engine.compiled_scenario import World
from environment.parties import Responder
from environment.rules.slow import discounted_hours

type Floats = NDArray[np.float64]
type Ints = NDArray[np.int32]
type Calls = tuple[tuple[int, int, int], ...]

UTILITY, NOTHING = range(2)
"""The reward components: the violator's utility, and zero, which applies the transitions without any reward."""


class Ticks(NamedTuple):
    """Transitions in compressed sparse row form; `pointer` marks where each state's transitions begin."""

    pointer: Ints
    chance: Floats
    before: Ints
    wears: Ints
    after: Ints
    survives: Floats
    to: Ints
    reward: Floats  # (component, branch)

    def of(self, component: int) -> tuple[Any, ...]:
        """Return the transition arrays with one reward component, in the order that the kernels expect."""
        return (
            self.pointer,
            self.chance,
            self.before,
            self.wears,
            self.after,
            self.reward[component],
            self.survives,
            self.to,
        )


@dataclass(frozen=True)
class Side:
    """The states, transitions and rewards of the sectors that share one case, as arrays."""

    unit: Unit
    space: StateSpace
    ticks: Ticks
    answers: Ticks  # by review and answer; before and wears unused
    begins: tuple[Floats, Floats, Ints]  # (component, state, sector, level), (state, sector, level) twice
    violates: NDArray[np.bool_]
    levels: Ints
    flows: Floats  # (component, state, M)
    collapse: Floats  # (component, sector, M)
    values: Floats  # (sector, M)


@dataclass(frozen=True)
class Joint:
    """The violator's complete Markov decision process in a reduced scenario, as arrays."""

    world: World
    slow: SlowStates
    sides: tuple[Side, Side]
    combos: Floats  # (combination of calls, Z)
    gamma: float
    points: int
    index: NDArray[np.int32]  # (states, states): row in the table that the pair belongs to
    rows: tuple[Ints, Ints, Ints]  # pairs: first in violation, second in violation (turned round), neither
    seen: tuple[
        NDArray[np.int32], NDArray[np.int32]
    ]  # (reviews, states of the other): row of the table of reviews
    reviews: tuple[Ints, Ints]
    odds: Floats  # (opportunity, Z)
    opportunity_sides: Ints
    opportunity_sectors: Ints
    calls: dict[Calls, int] = field(repr=False)

    @property
    def size(self) -> int:
        """Number of states of the decision problem."""
        first, second, neither = self.rows
        return int(((len(first) + len(second)) * self.points + len(neither)) * self.slow.size)


def build(world: World, responders: tuple[Responder, ...], alone: bool = False) -> Joint:
    """Build the decision problem of a reduced scenario.

    Parameters
    ----------
    world
        A reduced scenario, compiled.
    responders
        The responding states, which supply their probabilities of taking part.
    alone
        Whether to ignore open cases in a unit without a violation, which gives a much smaller, approximate problem.
    """
    first = world.p.opportunities_first_sector - 1
    places = tuple(range(first, first + world.p.opportunities_sectors))
    groups: list[tuple[int, ...]] = [places, ()] if world.line_scope else [(place,) for place in places]
    calls: dict[Calls, int] = {(): 0}
    sides = tuple(_side(Unit(world, group), calls) for group in groups)
    slow = slow_states(world, sum(int(side.ticks.wears.max(initial=0)) for side in sides))
    shape = (len(sides[0].violates), len(sides[1].violates))
    reachable = np.zeros(shape, np.bool_) if alone else _pairs(*sides)
    index, rows = _rows(reachable, *sides)
    reviews = tuple(_reviews(sides[i], rows[i], sides[1 - i]) for i in (0, 1))
    odds, opportunity_sides, opportunity_sectors = _opportunities(sides, slow)
    joint = Joint(
        world=world,
        slow=slow,
        sides=(sides[0], sides[1]),
        combos=_combos(world, responders, slow, calls),
        gamma=math.exp(-world.p.payoff_discount_per_year / 365.0),
        points=world.p.opportunities_value_points,
        index=index,
        rows=rows,
        seen=(reviews[0][0], reviews[1][0]),
        reviews=(reviews[0][1], reviews[1][1]),
        odds=odds,
        opportunity_sides=opportunity_sides,
        opportunity_sectors=opportunity_sectors,
        calls=calls,
    )
    return core(joint) if alone else joint


def _side(unit: Unit, calls: dict[Calls, int]) -> Side:
    p = unit.world.p
    space = explore(unit) if unit.places else _empty_unit(unit)
    n, sectors = len(space.states), max(1, len(unit.places))
    tick_rows = [halted for pair in space.ticks for halted in pair]
    answer_rows = [answer for node in space.answers for answer in node]
    begins = (
        np.zeros((NOTHING + 1, n, sectors, HIGHEST)),
        np.ones((n, sectors, HIGHEST)),
        np.full((n, sectors, HIGHEST), -1, np.int32),
    )
    for number, ways in enumerate(space.begins):
        for place, (utility, survives, to) in enumerate(ways):
            where = (number, *divmod(place, HIGHEST))
            begins[0][UTILITY][where] = utility
            begins[1][where], begins[2][where] = survives, to
    values = np.array(
        [unit.values(i) for i in range(len(unit.places))] or [[1.0] * p.opportunities_value_points]
    )
    flows = np.zeros((NOTHING + 1, n, values.shape[1]))
    hours = discounted_hours(TICK_HOURS, p.payoff_discount_per_year, 0.0) * math.exp(
        -p.payoff_discount_per_year / 365.0
    )
    for i, state in enumerate(space.states):
        if state.active >= 0:
            flows[UTILITY, i] = [unit.flow(state, value) * hours for value in values[state.active]]
    collapse = np.zeros((NOTHING + 1, *values.shape))
    collapse[UTILITY] = p.payoff_collapse * values
    return Side(
        unit=unit,
        space=space,
        ticks=_branches(tick_rows, calls),
        answers=_branches(answer_rows, calls),
        begins=begins,
        violates=np.array([s.active >= 0 for s in space.states]),
        levels=np.array([max([0, *(s.level for s in state.sectors)]) for state in space.states], np.int32),
        flows=flows,
        collapse=collapse,
        values=values,
    )


def _empty_unit(unit: Unit) -> StateSpace:
    """Return a placeholder state space with one absorbing state, used when one case covers the whole line."""
    still: Branch[int] = Branch(1.0, (), 0, (), 0.0, 1.0, 0.0, -1)
    state = UnitState((SectorState(),))
    return StateSpace([state], [], {unit.key(state): 0}, {}, [([still], [])], [], [()])


def _branches(rows: list[list[Any]], calls: dict[Calls, int]) -> Ticks:
    pointer = np.concatenate([[0], np.cumsum([len(row) for row in rows])]).astype(np.int32)
    flat = [branch for row in rows for branch in row]

    def number(made: Calls) -> int:
        return calls.setdefault(tuple(sorted(made)), len(calls))

    reward = np.zeros((NOTHING + 1, len(flat)))
    reward[UTILITY] = [b.utility for b in flat]
    return Ticks(
        pointer=pointer,
        chance=np.array([b.chance for b in flat], float),
        before=np.array([number(b.before) for b in flat], np.int32),
        wears=np.array([b.wears for b in flat], np.int32),
        after=np.array([number(b.after) for b in flat], np.int32),
        survives=np.array([b.survives for b in flat], float),
        to=np.array([b.to for b in flat], np.int32),
        reward=reward,
    )


def _combos(
    world: World, responders: tuple[Responder, ...], slow: SlowStates, calls: dict[Calls, int]
) -> Floats:
    """Return the probability of each combination of responses (rows) in each slow state (columns)."""
    single: dict[tuple[int, int, int], Floats] = {}
    answered = {(k, o) for combination in calls for k, _, o in combination}
    for k in {k for k, _ in answered}:
        for level in range(6):
            table = np.zeros((slow.size, len(outcomes(world, k))))
            for z, (stance, fatigue, _) in enumerate(slow.states()):
                table[z] = chances(world, k, responders, reference_call(world, k, level, stance, fatigue))
            for o in range(table.shape[1]):
                single[k, level, o] = table[:, o]
    product = np.ones((len(calls), slow.size))
    for combination, number in calls.items():
        for call in combination:
            product[number] *= single[call]
    return product


def _flat(lists: list[list[int]]) -> tuple[Ints, Ints]:
    pointer = np.concatenate([[0], np.cumsum([len(x) for x in lists])]).astype(np.int32)
    return pointer, np.array([x for row in lists for x in row], np.int32)


def _following(side: Side) -> tuple[Ints, Ints]:
    """Return the states reachable from each state within a day, in compressed sparse row form."""
    after_review = [
        sorted({b.to for answer in answers for b in answer if b.to >= 0}) for answers in side.space.answers
    ]
    lists = []
    for pair in side.space.ticks:
        targets: set[int] = set()
        for branch in (*pair[0], *pair[1]):
            targets.update([-1 - branch.to] if branch.to < 0 else after_review[branch.to])
        lists.append(sorted(targets))
    return _flat(lists)


def _pairs(first: Side, second: Side) -> NDArray[np.bool_]:
    starts = [
        _flat([sorted({to for _, _, to in ways if to >= 0}) for ways in side.space.begins])
        for side in (first, second)
    ]
    reachable: Any = kernels.reachable  # Numba's stubs do not know how it is called
    pairs: NDArray[np.bool_] = reachable(
        _following(first), _following(second), *starts, first.violates, second.violates
    )
    return pairs


def _rows(
    reachable: NDArray[np.bool_], first: Side, second: Side
) -> tuple[NDArray[np.int32], tuple[Ints, Ints, Ints]]:
    index = np.full(reachable.shape, -1, np.int32)
    tables = []
    for one, two in ((True, False), (False, True), (False, False)):
        a, b = np.nonzero(reachable & (first.violates == one)[:, None] & (second.violates == two)[None, :])
        index[a, b] = np.arange(len(a))
        pairs = np.stack([b, a] if two else [a, b], axis=1).astype(np.int32)
        tables.append(np.ascontiguousarray(pairs))
    return index, (tables[0], tables[1], tables[2])


def _reviews(side: Side, rows: Ints, other: Side) -> tuple[NDArray[np.int32], Ints]:
    """Return an index and a list of the reachable pairs of a decision point and the other sector's state."""
    seen = np.zeros((len(side.space.nodes), len(other.space.states)), np.bool_)
    nexts = [np.array([-1 - b.to for b in pair[0]], np.int64) for pair in other.space.ticks]
    mine = [
        np.array(sorted({b.to for b in (*pair[0], *pair[1]) if b.to >= 0}), np.int64)
        for pair in side.space.ticks
    ]
    for a, b in rows.tolist():
        if len(mine[a]):
            seen[np.ix_(mine[a], nexts[b])] = True
    index = np.full(seen.shape, -1, np.int32)
    a, b = np.nonzero(seen)
    index[a, b] = np.arange(len(a))
    return index, np.ascontiguousarray(np.stack([a, b], axis=1).astype(np.int32))


def _opportunities(sides: tuple[Side, ...], slow: SlowStates) -> tuple[Floats, Ints, Ints]:
    where = [(s, i) for s, side in enumerate(sides) for i in range(len(side.unit.places))]
    odds = [[sides[s].unit.opportunity(i, ready) for _, _, ready in slow.states()] for s, i in where]
    return (
        np.array(odds),
        np.array([s for s, _ in where], np.int32),
        np.array([i for _, i in where], np.int32),
    )


def core(joint: Joint) -> Joint:
    """Return a smaller, approximate decision process that tracks an open case in only one sector at a time."""
    first, second = joint.sides
    index = np.zeros_like(joint.index)
    quiet_a, quiet_b = np.nonzero(~first.violates)[0], np.nonzero(~second.violates)[0]
    in_a, in_b = np.nonzero(first.violates)[0], np.nonzero(second.violates)[0]
    index[in_a] = np.arange(len(in_a))[:, None]
    index[:, in_b] = np.arange(len(in_b))[None, :]
    place = {(a, 0): i for i, a in enumerate(quiet_a.tolist())}
    place |= {(0, b): len(quiet_a) + i for i, b in enumerate(quiet_b[1:].tolist())}
    for a in quiet_a.tolist():
        for b in quiet_b.tolist():
            index[a, b] = place[(a, 0) if a else (0, b)]

    def beside_quiet(places: Any) -> Ints:
        return np.stack([places, np.zeros_like(places)], axis=1).astype(np.int32)

    reviews = tuple(beside_quiet(np.arange(len(side.space.nodes))) for side in joint.sides)
    seen = tuple(
        np.broadcast_to(np.arange(shape[0], dtype=np.int32)[:, None], shape).copy()
        for shape in (joint.seen[0].shape, joint.seen[1].shape)
    )
    return replace(
        joint,
        index=index,
        rows=(beside_quiet(in_a), beside_quiet(in_b), np.array(list(place), np.int32)),
        seen=(seen[0], seen[1]),
        reviews=(reviews[0], reviews[1]),
    )
