"""An extensive-form game of one breach, in which both Russia and the coalition choose strategically.

Russia complies or chooses a violation level. In each stage before a tier is due, chance decides whether the violation
is halted and whether the breach is confirmed; tiers that are overdue at confirmation become due at once. Russia may
stop, continue or escalate just before a tier is due, and stop or continue just after. The coalition is one player,
either resolute or irresolute, that honours or breaks its promise. A response that arrives in time punishes Russia, may
halt the violation, and may lead to direct war. Everything is public except the coalition's type.

Russia has the same payoffs as in the simulation (R19). If the coalition honours each tier with a fixed probability,
Russia's best response has the value that its agent computes with ``beliefs.delay_discount = 0``; the game uses true
arrival probabilities instead of that discount. When a tier is honoured, every state responds and the expected share of
them sends combat forces. Ukraine's self-defence is certain. Each tier is asked once, and a violation's value is
constant.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from agents.reasoning.ladder import DAY_HOURS, confirmed_by, stage_hours
from ceasefire.solvers.games.ceasefire_parameters import (
    EXPANDED_LEVEL,
    CaseParameters,
    Stakes,
    shipped_stakes,
)
from ceasefire.solvers.games.tree import Game, Node, Number, end, move, nature
from environment.errors import BadInput
from environment.parameters import level_names
from environment.rules.incidents import climb_cost
from environment.rules.tiers import BREACH, EXPANDED, halting_rate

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
            delay = case.delay - (case.attack_sooner if state.level == EXPANDED_LEVEL else 0.0)
            seen = confirmed_by(case.confirm_rate[state.level], delay, start, case.times[j])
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
