"""An extensive-form game of one breach, in which both Russia and the coalition choose strategically.

Russia complies or chooses a violation level. In each stage before a tier is due, chance decides whether the violation
is halted and whether the breach is confirmed; tiers that are overdue at confirmation become due at once. Russia may
stop, continue or escalate just before a tier is due, and stop or continue just after. The coalition is one player,
either resolute or irresolute, that honours or breaks its promise. A response that arrives in time punishes Russia, may
halt the violation, and may lead to direct war. Everything is public except the coalition's type.

Russia has the same payoffs as in the simulation (R19). If the coalition honours each tier with a fixed probability,
Russia's best response has the value that its agent computes with ``beliefs.delay_discount = 0``; the game uses true
arrival probabilities instead of that discount. When a tier is honoured, every state responds and the expected share of
them uses force. Ukraine's self-defence is certain. Each tier is asked once, and a violation's value is constant.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Annotated, Any

import numpy as np
from pydantic import ValidationError

from agents.choice import decision_rules
from agents.expected_response import expected_defence, fighting_shares
from agents.ladder import DAY_HOURS, boundaries, confirmed_by, plan_end, stage_hours
from agents.leadership import tabulate
from analysis.solvers.games.tree import Game, Node, Number, end, move, nature
from environment.compiled_scenario import RUSSIA, World
from environment.errors import BadInput
from environment.parameters import level_names, patched
from environment.rules.incidents import climb_cost, opportunity_value
from environment.rules.tiers import BREACH, EXPANDED, halting_rate
from environment.sourced import Leaf, Ranged, Table, bad_input
from environment.toml_files import read_toml
from experiments.compiled import delivery_probabilities
from experiments.scenario import Scenario
from experiments.what_ifs import refuse_what_ifs

EXPANDED_LEVEL = 5
SURE = 0.999
"""Arrival probability from which a response is treated as certain, which saves a chance node."""
LARGEST = 100_000.0
STAKES = Path(__file__).parent / "ceasefire_game.toml"


class Stakes(Table):
    """The coalition's costs and the game's other extra parameters, as documented in ``ceasefire_game.toml``."""

    harm: Annotated[Ranged, Leaf("effort/h", high=LARGEST)]
    collapse: Annotated[Ranged, Leaf("effort", high=LARGEST)]
    direct_war: Annotated[Ranged, Leaf("effort", high=LARGEST)]
    broken_promise_irresolute: Annotated[Ranged, Leaf("effort", high=LARGEST)]
    broken_promise_resolute: Annotated[Ranged, Leaf("effort", high=LARGEST)]
    opportunity: Annotated[Ranged, Leaf("standard deviations", low=-5.0, high=5.0)]
    tremble: Annotated[Ranged, Leaf("probability", high=0.5)]


@cache
def shipped_stakes() -> Stakes:
    """Return the default costs and other extra parameters of the cease-fire game."""
    return _checked(read_toml(STAKES, STAKES.name), STAKES.name)


def _checked(table: dict[str, Any], where: str) -> Stakes:
    try:
        return Stakes.model_validate(table)
    except ValidationError as fault:
        raise bad_input(fault, Stakes, where) from None


def stakes_with(**values: float) -> Stakes:
    """Return the game's default parameters with some replaced, as in ``stakes_with(direct_war=0)``."""
    table: dict[str, Any] = shipped_stakes().model_dump(exclude_none=True)
    for name, value in values.items():
        if name not in table:
            raise BadInput("stakes", name, f"one of {', '.join(table)}")
        row = table[name]
        row |= {"value": value, "low": min(row["low"], value), "high": max(row["high"], value)}
    return _checked(table, "stakes")


@dataclass(frozen=True)
class CaseParameters:
    """The parameters of the cease-fire game; most tuples are indexed by violation level or by zero-based tier."""

    levels: tuple[int, ...]  # that Russia can take, ascending
    times: tuple[float, ...]  # h since the breach at which each stage ends
    due: tuple[int, ...]  # tier that falls due then, -1 for a review alone
    trigger: tuple[int, ...]
    arrives: tuple[float, ...]  # probability that an honoured response arrives in time
    punishment: tuple[float, ...]  # utility
    effort: tuple[float, ...]
    risk: tuple[tuple[float, ...], ...]  # (tier, level): chance of direct war at an exchange of fire
    denial: tuple[float, ...]  # 1/h
    local: tuple[float, ...]  # 1/h, the part of it that adds nothing against a major attack
    flow: tuple[float, ...]  # utility per hour of continuing
    known: tuple[float, ...]  # one-off cost of being identified as the perpetrator
    forgone: tuple[float, ...]  # utility
    final: tuple[float, ...]  # utility, if it goes on to the end
    severity: tuple[float, ...]
    resistance: tuple[float, ...]
    confirm_rate: tuple[float, ...]  # 1/h
    delay: float  # h until a confirmation is possible
    tail: float  # h of the last stage
    ends: float  # Russia's planning horizon, in hours since the breach
    success: float  # h after which a major attack has ended the cease-fire
    base: float  # 1/h, hazard of halting without any tier at resistance 1
    war: float  # utility of direct war to Russia
    defence: float = 0.0  # 1/h, what Ukraine's self-defence adds to `base` against a major attack

    def due_hours(self, tier: int) -> float:
        """Return the hours after the breach at which a tier's response is due."""
        return self.times[self.due.index(tier)]


def case_parameters(
    scenario: Scenario,
    *,
    stakes: Stakes | None = None,
    sector: int | None = None,
    levels: tuple[int, ...] = (4, EXPANDED_LEVEL),
    reviews: bool = False,
) -> CaseParameters:
    """Derive the parameters of the game from a scenario.

    Parameters
    ----------
    scenario
        The scenario; its framework's tiers, hours, triggers and measures are those of the game. A clock that
        starts at verification is taken to start one mean verification delay after the breach. The force is deployed.
    stakes
        Supplies the value of the opportunity; by default the built-in values.
    sector
        Index of the sector; None takes the most salient one.
    levels
        Consecutive violation levels available to Russia, between 1 and 5.
    reviews
        Whether Russia also reviews daily between the tiers; the tree grows accordingly.

    Raises
    ------
    BadInput
        If the levels are invalid, or the scenario has `state.*` or `schedule.*` settings.
    """
    refuse_what_ifs(scenario.values, "the game treats the coalition as one player")
    scenario = _all_respond(scenario)
    world, stakes, odds = scenario.world, stakes or shipped_stakes(), delivery_probabilities(scenario)[RUSSIA]
    if (
        not levels
        or levels != tuple(range(levels[0], levels[-1] + 1))
        or not 1 <= levels[0] <= levels[-1] <= 5
    ):
        raise BadInput("levels", levels, "ascending levels without a gap from 1 to 5, e.g. (4, 5)")
    at = int(np.argmax(world.salience)) if sector is None else sector
    table = tabulate(world, RUSSIA, decision_rules()["rational"], odds)
    ends = plan_end(table.plan[0])
    value = opportunity_value(
        world.salience[at],
        world.force[RUSSIA][at],
        world.p.opportunities_value_sigma,
        stakes.opportunity.value,
    )
    times, due = _stages(world, table.plan, reviews)
    tiers, n = world.tiers, world.tiers.size
    idle = 1.0 - fighting_shares(world, RUSSIA)
    effort = (np.array(tiers.cost[RUSSIA]) - np.array(tiers.force_cost[RUSSIA]) * idle)[:n]
    return CaseParameters(
        levels=levels,
        times=times,
        due=due,
        trigger=tuple(int(t) for t in tiers.trigger[:n]),
        arrives=tuple(1.0 if p >= SURE else p for p in odds.full),
        punishment=tuple(map(float, table.cost[:n])),
        effort=tuple((effort * odds.strength).tolist()),
        risk=tuple(tuple(row) for row in table.risk[:n].tolist()),
        denial=tuple(map(float, table.denial[:n])),
        local=tuple(map(float, table.local[:n])),
        flow=tuple((value * world.ladder["gain"] - world.ladder["loss"]).tolist()),
        known=tuple(table.known[at].tolist()),
        forgone=tuple((table.forgone + table.tripwire_cost).tolist()),
        final=(*([0.0] * EXPANDED_LEVEL), float(world.p.payoff_collapse * value)),
        severity=world.level["severity"],
        resistance=world.level["resistance"],
        confirm_rate=tuple(world.confirm_rate[at].tolist()),
        delay=float(table.plan["confirm_delay"][0]),
        tail=ends - (times[-1] if times else 0.0),
        ends=ends,
        success=float(table.plan["success"][0]),
        base=float(table.base[at] + table.tripwire_denial),
        war=float(world.p.payoff_direct_war),
        defence=expected_defence(world, RUSSIA),
    )


def _all_respond(scenario: Scenario) -> Scenario:
    """Return the scenario at reliability 1: in the game, the coalition's own move decides whether states respond."""
    refuse_what_ifs(scenario.values, "the game treats the partners as one player")
    values = patched(scenario.values, {"reliability": 1.0, "reliability.ukraine": 1.0})
    return Scenario(scenario.name, scenario.framework, scenario.settings, values)


def _stages(world: World, plan: Any, reviews: bool) -> tuple[tuple[float, ...], tuple[int, ...]]:
    """Return the hour at which each stage of the game ends, and the tier that is due then (R19)."""
    plan = plan.copy()[0]
    if not world.clock_from_breach:
        plan["clock"] = -plan["confirm_delay"]
    count = boundaries(plan)
    ends = [(float(plan["times"][j]), int(plan["due"][j])) for j in range(count)]
    stages = [e for e in ends if reviews or e[1] >= 0]
    return tuple(t for t, _ in stages), tuple(k for _, k in stages)


VIOLATOR, COALITION = 0, 1
PLAYERS = ("Russia", "Coalition")
HONOUR, BREAK = "honour", "break"
MOST_LEAVES = 200_000


def ceasefire_game(case: CaseParameters, belief: float, stakes: Stakes | None = None) -> Game:
    """Build the game tree of one breach between Russia and the coalition.

    Parameters
    ----------
    case
        The game's parameters, from `case_parameters`.
    belief
        Russia's prior that the coalition is resolute, 0 to 1; at 0 and 1 information is perfect.
    stakes
        The coalition's costs; by default the built-in values.

    Raises
    ------
    BadInput
        If `belief` is not a probability, or the tree has too many leaves.
    """
    if not 0.0 <= belief <= 1.0:
        raise BadInput("belief", belief, "a probability from 0 to 1")
    build = _TreeBuilder(case, stakes or shipped_stakes())
    types = {
        kind: (odds, build.start(kind))
        for kind, odds in (("resolute", belief), ("irresolute", 1.0 - belief))
        if odds > 0.0
    }
    return Game("One case of the cease-fire", PLAYERS, nature("the coalition's type", types))


@dataclass(frozen=True)
class _Position:
    """Position in the game: the public history and the payoffs so far."""

    history: str
    level: int
    confirmed: bool
    delivered: frozenset[int]
    russia: float  # utility
    coalition: float  # effort
    began: float = 0.0  # h since the breach at which Russia climbed to its present level

    def after(self, event: str, **changes: Any) -> _Position:
        """Return a copy of the position with an event added to its history and the given fields changed."""
        return _Position(
            **(self.__dict__ | changes | {"history": f"{self.history}, {event}" if self.history else event})
        )


type Then = Callable[[_Position], Node]


class _TreeBuilder:
    """Builds the cease-fire game's subtree for a resolute or an irresolute coalition."""

    def __init__(self, case: CaseParameters, stakes: Stakes) -> None:
        self.case, self.stakes, self.leaves, self.kind = case, stakes, 0, ""

    def start(self, kind: str) -> Node:
        """Return the root node, at which Russia complies or chooses a violation level."""
        self.kind = kind
        options: dict[str, Node] = {"comply": self._end(_Position("", 0, False, frozenset(), 0.0, 0.0))}
        for level in self.case.levels:
            name = level_names()[level - 1].replace("_", " ")
            cost = self.case.known[level] + self.case.forgone[level]
            options[name] = self._stage(0, _Position(name, level, False, frozenset(), -cost, 0.0))
        return move(VIOLATOR, "opportunity", options)

    def _end(self, state: _Position) -> Node:
        self.leaves += 1
        if self.leaves > MOST_LEAVES:
            raise BadInput(
                "game", f"more than {MOST_LEAVES} terminal nodes", "fewer levels, or no daily reviews"
            )
        return end(state.russia, state.coalition, label=state.history)

    def _passed(self, state: _Position, hours: float) -> tuple[float, float, float]:
        """Return the probability that the violation survives `hours` more, and both players' payoffs by then."""
        case, level = self.case, state.level
        denial = sum(case.denial[k] for k in sorted(state.delivered))
        if level == EXPANDED_LEVEL:
            denial += case.defence - sum(case.local[k] for k in sorted(state.delivered))
        goes, stays = stage_hours(halting_rate(case.base, 1.0, denial, case.resistance[level]), hours)
        risk = (
            sum(case.risk[k][level] for k in sorted(state.delivered)) / DAY_HOURS
        )  # one exchange of fire per day
        flow = case.flow[level] + risk * case.war
        harm = self.stakes.harm.value * case.severity[level] + risk * self.stakes.direct_war.value
        return goes, state.russia + flow * stays, state.coalition - harm * stays

    def _stage(self, j: int, state: _Position) -> Node:
        """Return the chance node that decides whether the violation is halted or confirmed during stage `j`."""
        case = self.case
        if j == len(case.times):
            return self._last(state)
        start = case.times[j - 1] if j else 0.0
        goes, russia, coalition = self._passed(state, case.times[j] - start)
        seen = 1.0
        if not state.confirmed:
            seen = confirmed_by(case.confirm_rate[state.level], case.delay, start, case.times[j])
        hour = f"{case.times[j]:g} h"
        branches: dict[str, tuple[Number, Node]] = {}
        for confirmed, p in ((True, seen), (False, 1.0 - seen)):
            if p > 0.0:
                event = "confirmed" if confirmed else "not confirmed"
                now = {"russia": russia, "coalition": coalition, "confirmed": confirmed}
                late = [k for k in case.due[:j] if k >= 0] if confirmed and not state.confirmed else []
                if goes < 1.0:
                    halted = state.after(f"{hour}: halted, {event}", **now)
                    branches[f"halted, {event}"] = ((1.0 - goes) * p, self._over(j, halted, late))
                on = state.after(f"{hour}: {event}", **now)
                branches[event] = (goes * p, self._late(late, j, on))
        return nature(f"{state.history}: to {hour}", branches)

    def _last(self, state: _Position) -> Node:
        """Return the leaf after the final stage, including the collapse payoffs if a major attack lasts long enough."""
        goes, russia, coalition = self._passed(state, self.case.tail)
        ending = {"russia": russia, "coalition": coalition}
        if state.level == EXPANDED_LEVEL and self.case.ends - state.began >= self.case.success:
            ending["russia"] += goes * self.case.final[state.level]
            ending["coalition"] -= goes * self.stakes.collapse.value
        return self._end(state.after("goes on", **ending))

    def _decide(self, j: int, state: _Position, when: str, stop: Node, on: Then) -> Node:
        """Return the node at which Russia stops, continues or escalates; `on` builds the subtree if it goes on."""
        case, level = self.case, state.level
        options = {"stop": stop, "persist": on(state.after("persists"))}
        if level < case.levels[-1]:
            cost = climb_cost(
                case.known[level], case.known[level + 1], case.forgone[level], case.forgone[level + 1]
            )
            climbed = {"level": level + 1, "began": case.times[j], "russia": state.russia - cost}
            options["escalate"] = on(state.after("escalates", **climbed))
        return move(VIOLATOR, f"{state.history} | {when}", options)

    def _late(self, late: list[int], j: int, state: _Position) -> Node:
        """Return the subtree that triggers, in order, the tiers already overdue when the breach is confirmed."""
        if not late:
            return self._before(j, state)
        tier, *others = late
        if not self._is_called(tier, state):
            return self._late(others, j, state)
        return self._called(tier, state, lambda s: self._late(others, j, s))

    def _is_called(self, tier: int, state: _Position) -> bool:
        """Return whether a tier is triggered; a tier for major attacks needs one that has not yet succeeded."""
        if self.case.trigger[tier] != EXPANDED:
            return True
        ended = self.case.due_hours(tier) - state.began >= self.case.success
        return state.level == EXPANDED_LEVEL and not ended

    def _before(self, j: int, state: _Position) -> Node:
        """Return Russia's decision node at the end of stage `j`, before any tier that is due responds."""
        tier = self.case.due[j]
        stop = self._over(j, state.after("stops"))
        if tier < 0 or not state.confirmed:
            return self._decide(j, state, "review", stop, lambda s: self._stage(j + 1, s))
        return self._decide(j, state, "before", stop, lambda s: self._falls_due(j, s))

    def _falls_due(self, j: int, state: _Position) -> Node:
        tier = self.case.due[j]
        if not self._is_called(tier, state):
            return self._after(j, state)
        return self._called(tier, state, lambda s: self._after(j, s))

    def _after(self, j: int, state: _Position) -> Node:
        stop = self._over(j + 1, state.after("stops"))
        on = self._stage(j + 1, state.after("persists"))  # escalation comes before: one level a review
        return move(VIOLATOR, f"{state.history} | after", {"stop": stop, "persist": on})

    def _over(self, j: int, state: _Position, late: Sequence[int] = ()) -> Node:
        """Return the subtree after a violation ends, in which tiers triggered by any confirmed breach remain due."""
        owed = [k for k in (*late, *self.case.due[j:]) if k >= 0 and self.case.trigger[k] == BREACH]
        ended = dataclasses.replace(state, level=0)  # without fighting there is no exchange of fire
        return self._owed(owed, ended) if state.confirmed else self._end(ended)

    def _owed(self, owed: list[int], state: _Position) -> Node:
        if not owed:
            return self._end(state)
        return self._called(owed[0], state, lambda s: self._owed(owed[1:], s))

    def _called(self, tier: int, state: _Position, then: Then) -> Node:
        """Return the node at which the coalition honours or breaks its commitment at a tier."""
        honoured = f"tier {tier + 1} honoured"
        cost = (
            self.stakes.broken_promise_resolute
            if self.kind == "resolute"
            else self.stakes.broken_promise_irresolute
        )
        broken = state.after(f"tier {tier + 1} broken", coalition=state.coalition - cost.value)
        spent = state.after(honoured, coalition=state.coalition - self.case.effort[tier])
        p = self.case.arrives[tier]
        came = {"arrives": (p, self._arrived(tier, spent, then))} if p > 0.0 else {}
        late = {"late": (1.0 - p, then(spent.after("late")))} if p < 1.0 else {}
        options = {HONOUR: nature(f"{spent.history}: arrival", came | late), BREAK: then(broken)}
        return move(COALITION, f"{self.kind} | {state.history} | tier {tier + 1}", options)

    def _arrived(self, tier: int, state: _Position, then: Then) -> Node:
        """Return the subtree after a response arrives, which punishes Russia and may lead to direct war."""
        case, stakes = self.case, self.stakes
        paid = state.after(
            "delivered", delivered=state.delivered | {tier}, russia=state.russia - case.punishment[tier]
        )
        war = case.risk[tier][state.level]
        if war <= 0.0:
            return then(paid)
        lost = paid.after(
            "direct war",
            russia=paid.russia + case.war,
            coalition=paid.coalition - stakes.direct_war.value,
        )
        return nature(
            f"{paid.history}: war", {"war": (war, self._end(lost)), "no war": (1.0 - war, then(paid))}
        )
