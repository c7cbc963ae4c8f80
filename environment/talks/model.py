"""A Mesa model of one negotiation, with scheduled sessions and rounds while the war continues.

The agents implement the interfaces in `environment.talks.parties`. Times are in milliseconds since the first
negotiation of the run began.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from enum import IntEnum

import numpy as np

from environment.engine.agenda import Entry
from environment.log import VENUES, Event, europe, usa
from environment.parameters import Value
from environment.rules import draws
from environment.rules.draws import DAY, HOUR, exponential, milliseconds
from environment.rules.talks import breakdown_chance
from environment.support.plain_values import plain, plain_settings, whole_number
from environment.talks.event_model import EventQueueModel
from environment.talks.front import WEEK, Front
from environment.talks.packages import RUSSIA, UKRAINE, RedLine, Space, red_lines
from environment.talks.parties import Consulted, HasRedLines, Mask, Table, Turn

AGREED, DEADLINE, WALKOUT, BREAKDOWN, HORIZON, EXHAUSTION = range(6)
"""The ways in which talks end, as indices into `log.TALKS_ENDINGS`."""
YEAR = 365 * DAY
FAR = 1 << 62
"""A time in milliseconds that is later than any event."""


class TalksClass(IntEnum):
    """The event types of the talks, in the order in which simultaneous events are handled."""

    FRONT = 0  # the weekly movement of the front
    BREAKDOWN = 1  # something outside the talks ends them
    SESSION = 2  # the parties meet
    ROUND = 3  # one proposal and the replies to it
    DEADLINE = 4  # the deadline, the war's end by exhaustion, or the horizon


@dataclass
class Progress:
    """The current state of a negotiation: its session, round, proposal, objections and vetoes."""

    session: int = 0
    rounds: int = 0
    place: int = 0  # index of the round within its session
    text: int = -1  # index of the package that the mediator last proposed
    objections: dict[int, int] = field(default_factory=dict)  # the issue to which each side objected
    refused: set[int] = field(default_factory=set)
    speaker: int = 0  # who makes the next offer
    vetoes: dict[int, int] = field(default_factory=dict)  # number of packages ruled out, by actor
    stated: set[str] = field(default_factory=set)  # names of the red lines that refusals have named


class TalksModel(EventQueueModel):
    """A Mesa model of one negotiation, from the first session to agreement or failure.

    Parameters
    ----------
    space
        The packages on the table.
    values
        Parameters of the talks.
    assemble
        Function that creates the participants, given the model.
    front
        The state of the war, which is updated during the talks.
    seed, replication, keep_log, heartbeat
        See `EventQueueModel`.
    number
        Index of this negotiation within the run, from 0.
    start, horizon, exhaustion
        Times in milliseconds at which the talks begin, the simulation ends, and the war would end in exhaustion.
    stated
        Names of the red lines that were stated in earlier talks.
    """

    def __init__(
        self,
        space: Space,
        values: Mapping[str, Value],
        assemble: Callable[[TalksModel], Table],
        front: Front,
        seed: int = 1,
        replication: int = 0,
        number: int = 0,
        start: int = 0,
        horizon: int = FAR,
        exhaustion: int = FAR,
        keep_log: bool = True,
        heartbeat: bool = False,
        stated: Collection[str] = (),
    ) -> None:
        super().__init__(seed, replication, keep_log, heartbeat)
        values, number = plain_settings(values), whole_number("number", number)
        start, horizon, exhaustion = plain((start, horizon, exhaustion))
        self.space, self.values, self.front, self.number = space, values, front, number
        self.now = self.booked = self.start = start
        self.deadline = start + milliseconds(24.0 * float(values["talks.deadline_days"]))
        self.horizon, self.exhaustion = horizon, exhaustion
        self.last = min(self.deadline, horizon, exhaustion)
        self.pace = milliseconds(float(values["talks.round_hours"]))
        self.rounds_a_session = int(values["talks.rounds"])
        self.rounds_in_all = self._rounds_in_all()
        self.states_reasons = bool(values.get("talks.states_reasons"))
        self.mediator_actor = usa()
        self.progress = Progress(stated=set(stated))
        self.outcome, self.agreed = -1, -1
        self.open: Mask = np.ones(space.size, np.bool_)
        self.first_open = self.open
        self.ruled_out: Mask | None = None  # as in `Turn`
        self._red_lines: list[list[RedLine]] = [[], []]
        need, first = self.draw(draws.BREAKDOWN, number, 0)
        self.progress.speaker = int(first >= 0.5)
        self.table = assemble(self)
        self.note(Event.TALKS_BEGIN, x=number + 1)
        self._begin(exponential(need))
        self._schedule_next()

    def _begin(self, need: float) -> None:
        """Schedule the first session, the movement of the front, the deadline and any random breakdown."""
        self.agenda.add(self.now, TalksClass.SESSION)
        self.agenda.add((self.now // WEEK + 1) * WEEK, TalksClass.FRONT)
        self.agenda.add(self.last, TalksClass.DEADLINE)
        rate = float(self.values["talks.breakdown_per_year"])
        if rate > 0.0:
            at = self.start + milliseconds(need / rate * 365.0 * 24.0)
            if at < self.last:
                self.agenda.add(at, TalksClass.BREAKDOWN)

    @property
    def over(self) -> bool:
        """Whether the talks have ended."""
        return self.outcome >= 0

    def happen(self, entry: Entry) -> None:
        """Handle one event: a movement of the front, a session, a round, a breakdown or the deadline."""
        kind = entry.kind
        if kind == TalksClass.FRONT:
            self._advance_front()
            self.agenda.add(self.now + WEEK, TalksClass.FRONT)
        elif kind == TalksClass.SESSION:
            self._session()
        elif kind == TalksClass.ROUND:
            self.progress.place = entry.detail
            PROTOCOLS[str(self.values["talks.protocol"])](self)
        elif kind == TalksClass.BREAKDOWN:
            self.end(BREAKDOWN)
        else:
            late = DEADLINE if self.now >= self.deadline else HORIZON
            self.end(EXHAUSTION if self.now >= self.exhaustion else late)

    def run(self) -> int:
        """Run the negotiation to its end, and return the index of the agreed package or -1."""
        self.run_until(self.last / HOUR)
        return self.agreed

    def play_round(self) -> None:
        """Run the negotiation until one more round has been played, or until it ends."""
        played = self.progress.rounds
        while not self.over and self.progress.rounds == played:
            self.run_until((self.agenda.next_time() or 0) / HOUR)

    def end(self, outcome: int, actor: int = -1) -> None:
        """End the talks with the given outcome, and log it."""
        self._advance_front()
        self.outcome = outcome
        if outcome == AGREED:
            self.note(Event.AGREEMENT, x=float(self.space.codes[self.agreed]), y=float(self.progress.rounds))
        self.note(Event.TALKS_END, actor, x=float(outcome), y=float(self.progress.rounds))
        self.running = False

    def turn(self) -> Turn:
        """Return the state of the negotiation that the current speaker sees."""
        left = self.turns_left()
        years = (self.deadline - self.now) / YEAR / left
        return Turn(
            self.open,
            progress=min(1.0, (self.now - self.start) / (self.deadline - self.start)),
            left=left,
            years=years,
            breakdown=breakdown_chance(float(self.values["talks.breakdown_per_year"]), years),
            opening=self.progress.place == 0,
            last=left == 1,
            ruled_out=self.ruled_out,
        )

    def red_lines_of(self, side: int) -> list[RedLine]:
        """Return the red lines that a side currently refuses to cross."""
        return self._red_lines[side]

    def rule_out(self) -> None:
        """Update the mask of the packages that cross a red line which has been stated and has not lapsed."""
        self.ruled_out = np.zeros(self.space.size, np.bool_)
        for line in (*self.red_lines_of(RUSSIA), *self.red_lines_of(UKRAINE)):
            if line.name in self.progress.stated:
                self.ruled_out |= self.space.has(line.when)

    def turns_left(self) -> int:
        """Return the number of rounds remaining before the deadline, including the current one."""
        return max(1, self.rounds_in_all - self.progress.rounds + 1)

    def _rounds_in_all(self) -> int:
        """Return the total number of rounds before the deadline, which may cut the last session short."""
        gap = milliseconds(24.0 * float(self.values["talks.session_days"]))
        opens = range(self.start, self.deadline, gap)
        return sum(min(self.rounds_a_session, -(-(self.deadline - at) // self.pace)) for at in opens)

    def _advance_front(self) -> None:
        """Move the front up to the current time, and log the territory taken."""
        if self.now > self.booked:
            ground = self.front.advance(self.values, self.booked, self.now, self.draw)
            self.booked = self.now
            self.note(Event.FRONT_MOVES, x=ground, y=self.front.donetsk)

    def _session(self) -> None:
        """Open a session: update gains and vetoes, let either side walk out, and schedule the rounds."""
        self._advance_front()
        p = self.progress
        p.session += 1
        venue = float((p.session - 1) % len(VENUES))
        self.note(Event.SESSION_OPENS, x=float(p.session), y=venue)
        self._consult()
        for side, delegation in enumerate(self.table.principals):
            if not delegation.stays(self.open):
                self.end(WALKOUT, side)
                return
        for number in range(self.rounds_a_session):
            at = self.now + number * self.pace
            if at < self.deadline:
                self.agenda.add(at, TalksClass.ROUND, detail=number)
        following = self.now + milliseconds(24.0 * float(self.values["talks.session_days"]))
        if following < self.deadline:
            self.agenda.add(following, TalksClass.SESSION)

    def _consult(self) -> None:
        """Update every party's gains and red lines, and collect the vetoes of the United States and Europe."""
        self.open = np.ones(self.space.size, np.bool_)
        for side, delegation in enumerate(self.table.principals):
            delegation.informed(self.front.donetsk)
            self._red_lines[side] = delegation.red_lines() if isinstance(delegation, HasRedLines) else []
        if self.states_reasons:
            self.rule_out()
        asked_in_turn: tuple[tuple[int, Consulted], ...] = (
            (self.mediator_actor, self.table.mediator),
            (europe(), self.table.europe),
        )
        for actor, asked in asked_in_turn:
            asked.informed(self.front.donetsk)
            admitted = asked.admits()
            self.open = self.open & admitted
            vetoes = self.space.size - int(np.count_nonzero(admitted))
            if vetoes != self.progress.vetoes.get(actor):  # log only changes
                self.note(Event.CONSULTED, actor, x=float(vetoes), y=float(self.space.size))
            self.progress.vetoes[actor] = vetoes
        if self.progress.session == 1:
            self.first_open = self.open


def alternating(talks: TalksModel) -> None:
    """Play one turn of alternating offers: one side offers, and the other accepts or offers next (Rubinstein 1982).

    Third parties state their vetoes beforehand, so the consent of the two sides is final (stacked alternating offers:
    Aydoğan et al. 2017).
    """
    p = talks.progress
    p.rounds += 1
    side, other = p.speaker, 1 - p.speaker
    turn = talks.turn()
    package = talks.table.principals[side].proposes(turn)
    p.speaker = other
    if package < 0:
        return
    code = float(talks.space.codes[package])
    talks.note(Event.OFFER, side, x=code, y=float(p.rounds))
    answering = talks.table.principals[other]
    answering.hears(turn, package)
    accepts = answering.answers(turn, package)
    gives_reason = talks.states_reasons and talks.keep_log and not accepts  # only the log records it
    objection = answering.objects(package) if gives_reason else -1
    talks.note(Event.ANSWER, other, x=code, y=float(accepts), z=float(objection))
    if accepts:
        talks.agreed = package
        talks.end(AGREED)
    else:
        _state_red_lines(talks, other, package)


def mediated(talks: TalksModel) -> None:
    """Play one round of single-text mediation: the mediator proposes, and each side replies (Raiffa 1982)."""
    p = talks.progress
    p.rounds += 1
    turn = talks.turn()
    if turn.opening:
        p.refused.clear()  # the sides concede between sessions, so rejected packages may be proposed again
    text = talks.table.mediator.tables(turn, p.text, p.objections, frozenset(p.refused))
    p.text, p.objections = text, {}
    if text < 0:
        return
    code = float(talks.space.codes[text])
    talks.note(Event.TEXT_TABLED, talks.mediator_actor, x=code, y=float(p.rounds))
    for side in (RUSSIA, UKRAINE):
        _answer(talks, turn, side, text)
    if not p.objections:
        talks.agreed = text
        talks.end(AGREED)
    p.refused.add(text)


def _answer(talks: TalksModel, turn: Turn, side: int, text: int) -> None:
    """Record one side's reply to the mediator's proposal, with its main objection if it declines."""
    delegation = talks.table.principals[side]
    accepts = delegation.answers(turn, text)
    if not accepts:
        talks.progress.objections[side] = delegation.objects(text)
    objection = float(talks.progress.objections.get(side, -1))
    talks.note(Event.ANSWER, side, x=float(talks.space.codes[text]), y=float(accepts), z=objection)
    if not accepts:
        _state_red_lines(talks, side, text)
    talks.table.mediator.hears(turn, side, text, accepts)


def _state_red_lines(talks: TalksModel, side: int, package: int) -> None:
    """Record and log each red line that a refused package crosses, unless the side has stated it before."""
    if not talks.states_reasons:
        return
    for line in talks.red_lines_of(side):
        if line.name not in talks.progress.stated and talks.space.has(line.when)[package]:
            talks.progress.stated.add(line.name)
            talks.rule_out()
            talks.note(Event.RED_LINE_STATED, side, x=float(red_lines().index(line)))


PROTOCOLS: dict[str, Callable[[TalksModel], None]] = {"alternating": alternating, "mediated": mediated}
