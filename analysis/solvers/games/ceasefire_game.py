"""One case of the cease-fire as a game between the violator and the coalition, both of whom think.

Russia complies or violates at a level. In each stage up to the hour at which a tier falls due nature draws
whether the violation is halted and whether the breach is confirmed (if later than a tier's hour, that tier
falls due then). Russia may stop, persist or climb one level just before the tier falls due, and stop or persist
just after it; the coalition, as one player that is resolute or irresolute, honours the tier or breaks its
promise. What is honoured arrives in time or not, costs Russia its punishment, adds to the hazard of halting, and
may, if force is exchanged, end in direct war. All of it is public but the coalition's type.

The violator's side is that of the perceived ladder (R19), with the same rules and numbers: against a
coalition that honours each tier with a given chance its best answer is worth what `ladder_values` says, if
`beliefs.delay_discount` is 0. The game has true probabilities of arrival, so it has no such discount. Where a tier
is honoured, every state responds, and the expected share of them uses force. Ukraine's self-defence is certain, not a
move. Each tier is called once, and the value of a violation does not change while it lasts.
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

# -- The numbers of a case, from a scenario, and what the responders have at stake -----------------
#
# Everything of the violator's side is read from the tables that the simulation reads (`agents.leadership`,
# `environment.compiled_scenario`), so that the game and the simulation cannot part.

EXPANDED_LEVEL = 5
SURE = 0.999
"""A response as likely as this to arrive in time is taken to arrive: a draw less in the tree."""
LARGEST = 100_000.0
STAKES = Path(__file__).parent / "ceasefire_game.toml"


class Stakes(Table):
    """What the game needs beyond the scenario; meanings stand in ceasefire_game.toml."""

    harm: Annotated[Ranged, Leaf("effort/h", high=LARGEST)]
    collapse: Annotated[Ranged, Leaf("effort", high=LARGEST)]
    direct_war: Annotated[Ranged, Leaf("effort", high=LARGEST)]
    broken_promise_irresolute: Annotated[Ranged, Leaf("effort", high=LARGEST)]
    broken_promise_resolute: Annotated[Ranged, Leaf("effort", high=LARGEST)]
    opportunity: Annotated[Ranged, Leaf("standard deviations", low=-5.0, high=5.0)]
    tremble: Annotated[Ranged, Leaf("probability", high=0.5)]


@cache
def shipped_stakes() -> Stakes:
    """The stakes that come with the project, read once; BadInput where the file is faulty."""
    return _checked(read_toml(STAKES, STAKES.name), STAKES.name)


def _checked(table: dict[str, Any], where: str) -> Stakes:
    try:
        return Stakes.model_validate(table)
    except ValidationError as fault:
        raise bad_input(fault, Stakes, where) from None


def stakes_with(**values: float) -> Stakes:
    """The shipped stakes with other values, e.g. ``stakes_with(direct_war=0)``; ranges are widened to hold them."""
    table: dict[str, Any] = shipped_stakes().model_dump(exclude_none=True)
    for name, value in values.items():
        if name not in table:
            raise BadInput("stakes", name, f"one of {', '.join(table)}")
        row = table[name]
        row |= {"value": value, "low": min(row["low"], value), "high": max(row["high"], value)}
    return _checked(table, "stakes")


@dataclass(frozen=True)
class CaseParameters:
    """Parameters of the game of one case, by level (0 to 5) or by tier (0 for the first)."""

    levels: tuple[int, ...]  # that Russia can take, ascending
    times: tuple[float, ...]  # h since the breach at which each stage ends
    due: tuple[int, ...]  # tier that falls due then, -1 for a review alone
    trigger: tuple[int, ...]
    arrives: tuple[float, ...]  # probability that what is honoured arrives in time
    punishment: tuple[float, ...]  # utility
    effort: tuple[float, ...]
    risk: tuple[tuple[float, ...], ...]  # (tier, level): chance of direct war at an exchange of fire
    denial: tuple[float, ...]  # 1/h
    local: tuple[float, ...]  # 1/h, the part of it that adds nothing against an expanded attack
    flow: tuple[float, ...]  # utility/h of going on
    known: tuple[float, ...]  # utility, once
    forgone: tuple[float, ...]  # utility
    final: tuple[float, ...]  # utility, if it goes on to the end
    severity: tuple[float, ...]
    resistance: tuple[float, ...]
    confirm_rate: tuple[float, ...]  # 1/h
    delay: float  # h until a confirmation is possible
    tail: float  # h of the last stage
    ends: float  # h since the breach at which what Russia plans for ends
    success: float  # h after which an expanded attack has ended the cease-fire
    base: float  # 1/h, hazard of halting without any tier at resistance 1
    war: float  # utility of direct war to Russia
    defence: float = 0.0  # 1/h, what Ukraine's self-defence adds to `base` against an expanded attack

    def due_hours(self, tier: int) -> float:
        """Hours since the breach at which a tier falls due."""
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
        Of them: how good the opportunity is; None takes the shipped ones.
    sector
        Index of the sector; None takes the most salient one.
    levels
        Levels that Russia can take, ascending and without a gap, 1 to 5.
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
    """Ends of the stages and the tier that falls due at each, by the rule of the perceived ladder (R19)."""
    plan = plan.copy()[0]
    if not world.clock_from_breach:
        plan["clock"] = -plan["confirm_delay"]
    count = boundaries(plan)
    ends = [(float(plan["times"][j]), int(plan["due"][j])) for j in range(count)]
    stages = [e for e in ends if reviews or e[1] >= 0]
    return tuple(t for t, _ in stages), tuple(k for _, k in stages)


# -- The game tree ---------------------------------------------------------------------------------

VIOLATOR, COALITION = 0, 1
PLAYERS = ("Russia", "Coalition")
HONOUR, BREAK = "honour", "break"
MOST_LEAVES = 200_000


def ceasefire_game(case: CaseParameters, belief: float, stakes: Stakes | None = None) -> Game:
    """The game of one case.

    Parameters
    ----------
    case
        Its numbers.
    belief
        Russia's prior that the coalition is resolute, 0 to 1; at 0 and 1 information is perfect.
    stakes
        What the responders have at stake; None takes the shipped ones.

    Raises
    ------
    BadInput
        A belief that is none, or a case with too many courses.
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
        """The position after a further event."""
        return _Position(
            **(self.__dict__ | changes | {"history": f"{self.history}, {event}" if self.history else event})
        )


type Then = Callable[[_Position], Node]


class _TreeBuilder:
    """Builds the tree of one type of the coalition, from the first choice down."""

    def __init__(self, case: CaseParameters, stakes: Stakes) -> None:
        self.case, self.stakes, self.leaves, self.kind = case, stakes, 0, ""

    def start(self, kind: str) -> Node:
        """Russia complies or violates at some level."""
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
            raise BadInput("game", f"more than {MOST_LEAVES} courses", "fewer levels, or no daily reviews")
        return end(state.russia, state.coalition, label=state.history)

    def _passed(self, state: _Position, hours: float) -> tuple[float, float, float]:
        """A stage: chance to go on to its end, and what each side has by then."""
        case, level = self.case, state.level
        denial = sum(case.denial[k] for k in sorted(state.delivered))
        if level == EXPANDED_LEVEL:
            denial += case.defence - sum(case.local[k] for k in sorted(state.delivered))
        goes, stays = stage_hours(halting_rate(case.base, 1.0, denial, case.resistance[level]), hours)
        risk = (
            sum(case.risk[k][level] for k in sorted(state.delivered)) / DAY_HOURS
        )  # a day, an exchange of fire
        flow = case.flow[level] + risk * case.war
        harm = self.stakes.harm.value * case.severity[level] + risk * self.stakes.direct_war.value
        return goes, state.russia + flow * stays, state.coalition - harm * stays

    def _stage(self, j: int, state: _Position) -> Node:
        """From the end of one stage to the next: halted or not, confirmed or not."""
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
        """The stage after the last boundary, at whose end an attack pays that began in time to end the cease-fire."""
        goes, russia, coalition = self._passed(state, self.case.tail)
        ending = {"russia": russia, "coalition": coalition}
        if state.level == EXPANDED_LEVEL and self.case.ends - state.began >= self.case.success:
            ending["russia"] += goes * self.case.final[state.level]
            ending["coalition"] -= goes * self.stakes.collapse.value
        return self._end(state.after("goes on", **ending))

    def _decide(self, j: int, state: _Position, when: str, stop: Node, on: Then) -> Node:
        """Russia stops, persists or climbs one level at the end of a stage; `on` makes what follows from a state."""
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
        """Tiers whose hour passed before the breach was confirmed are called now, one after the other."""
        if not late:
            return self._before(j, state)
        tier, *others = late
        if not self._is_called(tier, state):
            return self._late(others, j, state)
        return self._called(tier, state, lambda s: self._late(others, j, s))

    def _is_called(self, tier: int, state: _Position) -> bool:
        """Whether a tier is called: one on an expanded attack is, unless that has ended the cease-fire by then."""
        if self.case.trigger[tier] != EXPANDED:
            return True
        ended = self.case.due_hours(tier) - state.began >= self.case.success
        return state.level == EXPANDED_LEVEL and not ended

    def _before(self, j: int, state: _Position) -> Node:
        """Just before a tier falls due, if it can; else the one choice at this hour."""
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
        """The violation has ended: tiers that answer a confirmed breach still fall due."""
        owed = [k for k in (*late, *self.case.due[j:]) if k >= 0 and self.case.trigger[k] == BREACH]
        ended = dataclasses.replace(state, level=0)  # without fighting there is no exchange of fire
        return self._owed(owed, ended) if state.confirmed else self._end(ended)

    def _owed(self, owed: list[int], state: _Position) -> Node:
        if not owed:
            return self._end(state)
        return self._called(owed[0], state, lambda s: self._owed(owed[1:], s))

    def _called(self, tier: int, state: _Position, then: Then) -> Node:
        """The coalition honours its commitment at a tier, or breaks it."""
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
        """Delivered: it costs Russia, denies, and may be the exchange that becomes direct war."""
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
