"""A run of the event loop that passes its seats' decisions to a function, and can be paused and rewound.

The loop cannot stop inside an event, but it returns after any event that sets ``state.fault``. A game therefore runs
ahead to the first question without an answer, and later replays that stretch from a checkpoint. A checkpoint leaves
out the loop's scratch buffers and the log, which is only ever appended to.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from agents.cast import CAST
from ceasefire.game.seats import EACH, OPTIONS, SIDES, Question, members
from environment import loop
from environment.engine import questions
from environment.engine.compiled_scenario import LEAD, RUSSIA, UKRAINE
from environment.engine.layout import result_dtype
from environment.engine.live import LiveRun
from environment.errors import RunFailed
from environment.events.endings import SURVIVED
from environment.log import FIRST_STATE, Event
from environment.outcome_names import first_run
from environment.outcomes import Outcome, outcome_columns
from environment.parties import DECLINE, Call, Outlook, Reply, Situation
from environment.rules.draws import HOUR, milliseconds
from environment.state import ATTACK
from experiments.compiled import NO_ROOM, TOTALS, packed
from experiments.direct_runs.payoffs import built_in_rates, payoff_without_credit, payoffs, pays_utility_only
from experiments.settings.scenario import Scenario

PAUSED = -1
"""Value of ``state.fault`` that asks the loop to return after the current event."""
RATE_RUNS = 100
"""Runs of the built-in agents that give the rates at which the time after an ending is credited."""
OPENED, CALLED_AGAIN = int(Event.TIER_OPENED), int(Event.TIER_CALLED_AGAIN)
CHOSEN = int(Event.OPTION_CHOSEN)
LEADERS: tuple[Any, Any] = CAST["russia"], CAST["ukraine"]
STATE: Any = CAST["states"]
LEADER_QUESTIONS = {
    questions.AT_OPPORTUNITY: ("opportunity", "at_opportunity", "situation", Situation._fields),
    questions.AT_REVIEW: ("review", "at_review", "situation", Situation._fields),
    questions.REPLIES: ("reply", "replies", "reply", Reply._fields),
    questions.GIVES_UP: ("strategic_review", "gives_up", "outlook", Outlook._fields),
}
"""Kind of decision, built-in method, and the state's field that holds what the party sees, with its names."""


class Checkpoint(NamedTuple):
    """A run between two events: its arrays, and copies of the parts that matter."""

    room: loop.Workspace
    parts: list[tuple[NDArray[np.int64], NDArray[np.int64]]]


@dataclass
class RollCall:
    """One call of a tier, during which its states are asked in turn.

    Attributes
    ----------
    key : tuple of int
        The number of the event, the tier, and the number of the case (-1 in open war).
    choices : dict
        By seat: the question, and the player's answer or None.
    """

    key: tuple[int, ...]
    choices: dict[str, tuple[Question, str | None]] = field(default_factory=dict)


def _changing_words(states: NDArray[Any], has_schedule: bool) -> list[NDArray[np.int64]]:
    """Return views of the parts of a state that a checkpoint must hold.

    Left out are the buffers for new events and log rows, which are empty between events, and the leaderships' tables
    of stages, which only a scheduled change rewrites.
    """
    layout: Any = states.dtype
    skipped = [(layout.fields[name][1], layout[name].itemsize) for name in ("adds", "rows")]
    if not has_schedule:
        leader, first = layout["leaders"].base, layout.fields["leaders"][1]
        table, offset = leader.fields["stages"]
        skipped += [(first + side * leader.itemsize + offset, table.itemsize) for side in (RUSSIA, UKRAINE)]
    edges = [edge // 8 for start, size in sorted(skipped) for edge in (start, start + size)]
    return np.split(np.frombuffer(states, np.int64), edges)[::2]


class SeatedRun(LiveRun):
    """A cease-fire in which `decide` answers for the seats.

    The built-in agents are consulted at every question, so their beliefs are the same whoever decides. Only the seats'
    decisions reach Python, and a coalition's call only once (`environment.engine.questions.seat_fields`).

    Parameters
    ----------
    scenario : Scenario
        The scenario, with the parameters of this replication.
    seed, replication : int
        They choose the random numbers.
    seats : sequence of str
        Canonical names of the seats.
    """

    def __init__(self, scenario: Scenario, seed: int, replication: int, seats: Sequence[str]) -> None:
        super().__init__(packed(scenario), seed, replication, keep_log=True)
        self.scenario, self.roll_call = scenario, RollCall(())
        self.record = state = self.state
        self._changing = _changing_words(self.states, bool(scenario.world.what_ifs.changes))
        self.leaders, self.members = list(state["leaders"]), state["members"]
        self._shown = {name: state[name][0] for name in ("situation", "reply", "outlook", "call")}
        self._side_seats = {SIDES[seat]: seat for seat in seats if seat in SIDES}
        self._state_seats = {index: seat for seat in seats for index in members(seat)}
        self._coalition = np.array(members("coalition"))
        self._decide: Callable[[Question], str | None] = lambda _: None
        state["own"][list(self._side_seats)] = questions.SEATED
        state["own"][questions.STATES] = questions.SEATED if self._state_seats else 0
        state["seated"] = questions.BUILT_IN
        state["seated"][list(self._state_seats)] = questions.ASK
        self.advance(self._decide, until=0)  # moves the first events into the agenda

    @property
    def rows(self) -> NDArray[Any]:
        """The event log so far, as a view that a rewound run overwrites."""
        return self._rows[: int(self.record["logged"])]

    @property
    def agenda(self) -> tuple[NDArray[Any], ...]:
        """The arrays that hold pending events, among stale entries."""
        return self._room.heap[0], self._room.later[0], self.record["adds"]

    def outcomes(self) -> dict[str, Outcome]:
        """Return the outcomes of a run that has ended."""
        result = self._room.raw[0, : loop.WORDS].view(result_dtype())
        totals = {name: result[column] for name, column in TOTALS.items()}
        columns = outcome_columns(self.scenario.world, totals, result["ending"], result["now"])
        return first_run(columns)

    def payoffs(self) -> list[float]:
        """Return Russia's and Ukraine's payoffs so far, with the credit if the cease-fire has ended early."""
        state, scenario = self.record, self.scenario
        if pays_utility_only(scenario):
            found = state["t_utility"]
        elif state["ending"] > SURVIVED:
            found = payoffs(scenario, state, built_in_rates(scenario, RATE_RUNS))
        else:
            found = payoff_without_credit(state)
        return list(found.tolist())

    def advance(self, decide: Callable[[Question], str | None], until: int | None = None) -> bool:
        """Run to the end, to a pause or to the instant `until`, and return whether the run was paused.

        `decide` returns an option, or None to leave the question to the built-in agent.
        """
        until = self.scenario.world.horizon + 1 if until is None else until
        questions.ASKED.models.append(self)
        unused, self._decide = self._decide, decide
        try:
            while True:
                why = loop.continue_run(self._room, self.world, self._rows, until, 0)
                if why == loop.AGENDA_FULL:
                    self._grow()
                elif why == loop.LOG_FULL:
                    self._rows = np.concatenate([self._rows, np.zeros_like(self._rows)])
                elif why != loop.FAULTY:
                    return False
                elif self.record["fault"] == PAUSED:
                    self.record["fault"] = 0
                    return True
                else:
                    raise RunFailed(NO_ROOM)
        finally:
            self._decide = unused  # a reference to the caller would keep both alive
            questions.ASKED.models.pop()

    def pause(self) -> None:
        """Make `advance` return after the current event."""
        self.record["fault"] = self.record["fault"] or PAUSED

    def save(self) -> Checkpoint:
        """Return a checkpoint of the run, which must be between two events."""
        room = self._room
        agenda = (np.frombuffer(part, np.int64) for part in (room.heap, room.later, room.days))
        return Checkpoint(room, [(part, part.copy()) for part in (*self._changing, *agenda)])

    def restore(self, checkpoint: Checkpoint) -> None:
        """Rewind to a checkpoint of this run."""
        self._room, self.roll_call = checkpoint.room, RollCall(())
        for part, saved in checkpoint.parts:
            part[:] = saved

    def hand_over(self, orders: Mapping[str, str]) -> None:
        """Leave the rest of the run to compiled code, without a log. `orders` has each seat's standing order."""
        state = self.record
        state["own"], state["logs"], state["seated"] = 0, 0, questions.BUILT_IN
        for seat, order in orders.items():
            if order == "comply":
                state["own"][SIDES[seat]] = questions.COMPLIES
            elif order in OPTIONS["call"]:
                state["own"][questions.STATES] = questions.SEATED
                state["seated"][list(members(seat))] = OPTIONS["call"].index(order)

    def collapse_time(self, slot: int) -> int:
        """Return the time at which the major attack in a slot of the violations would end the cease-fire (R28)."""
        state, p = self.record, self.scenario.world.p
        lasted = int(state["v_reached"][slot, ATTACK]) + milliseconds(float(p.endings_collapse_hours))
        return max(lasted, int(state["v_began"][slot]) + milliseconds(float(p.halting_protected_hours)))

    def answers_so_far(self) -> list[tuple[float, bool]]:
        """Return the probability and the answer of each partner for which the built-in rule has decided this call."""
        _, tier, case = self.roll_call.key
        chosen = {seat for seat, (_, choice) in self.roll_call.choices.items() if choice not in (None, EACH)}
        rows = self.record["rows"][: int(self.record["noted"])]
        rows = rows[(rows["event"] == CHOSEN) & (rows["tier"] == tier + 1) & (rows["case"] == case)]
        return [
            (chance, option != DECLINE)
            for actor, option, chance in rows[["actor", "x", "y"]].tolist()
            if self._state_seats.get(actor - FIRST_STATE) not in chosen
        ]

    def answer(self, question: int, who: int, x: float, y: float) -> float:
        """Answer a question of the loop (`environment.engine.questions.ask`)."""
        if question == questions.HONOURS:
            return self._responds(who)
        if question == questions.FIGHTS:
            return self._fights(who)
        return self._leader_decides(question, who)

    def _question(
        self, seat: str, kind: str, seen: dict[str, Any], options: tuple[str, ...], default: str
    ) -> Question:
        state = self.record
        del seen["u"]
        place = int(state["logged"] + state["noted"])
        return Question(seat, kind, seen, options, default, int(state["now"]), place, self.payoffs())

    def _leader_decides(self, question: int, side: int) -> int:
        kind, method, shown, names = LEADER_QUESTIONS[question]
        record, options = self._shown[shown], OPTIONS[kind]
        default = int(getattr(LEADERS[side], method).compiled(self.leaders[side], record))
        seen, world = dict(zip(names, record.item(), strict=True)), self.scenario.world
        if "tiers" in seen:
            seen["tiers"] = seen["tiers"][: world.tiers.size].tolist()
            top = ATTACK if side == RUSSIA else world.p.opportunities_ukraine_top_level
            options = options[: top + 1 if kind == "opportunity" else 3 if seen["level"] < top else 2]
        if seen.get("left") == math.inf:
            seen["left"] = None
        asked = self._question(self._side_seats[side], kind, seen, options, options[default])
        if kind == "review" and seen["level"] == ATTACK:
            asked.hours_left = (self.collapse_time(side * world.sectors + seen["sector"]) - asked.time) / HOUR
        choice = self._decide(asked)
        return default if choice is None else options.index(choice)

    def _responds(self, index: int) -> bool:
        state, call, seat = self.record, self._shown["call"], self._state_seats[index]
        opened = None if call["at_war"] else self._tier_opened()
        key = int(state["events"]), int(call["tier"]), -1 if opened is None else int(opened["case"])
        if self.roll_call.key != key:
            self.roll_call = RollCall(key)
        asked = self._call(seat, index, opened)
        choice = self._decide(asked)
        self.roll_call.choices[seat] = asked, choice
        if seat == "coalition":  # compiled code answers for its other states
            answer = questions.BUILT_IN if choice in (None, EACH) else OPTIONS["call"].index(choice)
            state["answers"][self._coalition] = answer
        if choice not in (None, EACH):
            return choice != "decline"
        call["u"] = state["uniforms"][index] or call["u"]
        return bool(STATE.honours.compiled(self.members[index], call))

    def _fights(self, index: int) -> bool:
        member = self.members[index]
        fights = bool(STATE.fights.compiled(member, self._shown["call"]))
        asked, choice = self.roll_call.choices[self._state_seats[index]]
        if fights and asked.default == "support":
            asked.default = "force"
        return fights if choice is None else choice == "force" and bool(member["base_leaning"] > 0.0)

    def _tier_opened(self) -> Any:
        """Return the log row that opened the current call."""
        rows = self.record["rows"][: int(self.record["noted"])]
        events = rows["event"]
        return rows[np.flatnonzero((events == OPENED) | (events == CALLED_AGAIN))[-1]]

    def _call(self, seat: str, index: int, opened: Any) -> Question:
        """Return a seat's single question for a call, at the first of its states that is asked."""
        state, world, call = self.record, self.scenario.world, self._shown["call"]
        seen = dict(zip(Call._fields, call.item(), strict=True))
        tier, undecided = seen["tier"], self.members["takes_part"] != 0
        seen["leads"] = world.tiers.decision[tier] == LEAD and world.tiers.lead[tier] == index
        hours_left = None
        if opened is None:
            seen |= {
                "accused": self._war_maker(),
                "sector": -1,
                "level": ATTACK,
                "clock": 0.0,
                "again": False,
            }
        else:
            case = int(np.flatnonzero(state["c_serial"] == opened["case"])[0])
            seen |= {"accused": case // (world.sectors + 1), "sector": int(opened["sector"])}
            seen |= {"level": int(opened["level"]), "clock": int(opened["clock"]) / HOUR}
            seen["again"] = bool(opened["event"] == CALLED_AGAIN)
            undecided &= state["sent"][case, tier] == DECLINE
            hours_left = self._hours_left(case) if seen["level"] == ATTACK else None
        called = world.tiers.called[seen["accused"]][tier]
        own = [i for i in called if self._state_seats.get(i) == seat and undecided[i]]
        may_fight = seen["force"] and bool((self.members["base_leaning"][own] > 0.0).any())
        options = OPTIONS["call"][: 3 if may_fight else 2]
        if seat == "coalition":
            asked = self._question(seat, "call", seen, (*options, EACH), EACH)
        else:
            responds = STATE.honours.compiled(self.members[index], call)
            asked = self._question(seat, "call", seen, options, options[int(responds)])
        asked.hours_left = hours_left
        return asked

    def _hours_left(self, case: int) -> float | None:
        """Return the hours until a major attack that monitors see in a case would end the cease-fire.

        The answer must not reveal that the attack has just ended, or that the report is false. Without a real attack,
        the hours are therefore counted from the report. None means that the time has passed without a collapse.
        """
        state, world = self.record, self.scenario.world
        side, place = divmod(case, world.sectors + 1)
        sectors = range(world.sectors) if place == world.sectors else [place]
        times = [
            self.collapse_time(slot)
            for slot in (side * world.sectors + sector for sector in sectors)
            if state["i_level"][slot] == ATTACK and state["v_reached"][slot, ATTACK] >= 0
        ]
        now, reported = int(state["now"]), int(state["c_attack_at"][case])
        times = times or [
            (now if reported < 0 else reported) + milliseconds(float(world.p.endings_collapse_hours))
        ]
        return min(((time - now) / HOUR for time in times if time > now), default=None)

    def _war_maker(self) -> int:
        """Return the side that has just ended the cease-fire: by renouncing it, or by the oldest major attack."""
        state = self.record
        if state["t_abrogated_by"] >= 0:
            return int(state["t_abrogated_by"])
        began = np.where(state["v_level"] == ATTACK, state["v_reached"][:, ATTACK], np.inf)
        return int(np.argmin(began)) // self.scenario.world.sectors
