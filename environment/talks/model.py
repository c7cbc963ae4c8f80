"""A Mesa model of one negotiation, with scheduled sessions and rounds while the war continues.

The agents implement the interfaces in `environment.talks.parties`. Times are in milliseconds since the first
negotiation of the run began.
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from enum import IntEnum
from typing import Protocol

import mesa
import numpy as np
from numpy.typing import NDArray

from environment.basics import Agenda, Entry
from environment.log import VENUES, Event, Row, europe, usa
from environment.parameters import Value
from environment.plain_values import plain, plain_settings, whole_number
from environment.rules import draws
from environment.rules.draws import DAY, HOUR, exponential, milliseconds, normal, uniforms
from environment.rules.incidents import ground_tempo
from environment.rules.talks import breakdown_chance, ground_in_donetsk
from environment.talks.packages import RUSSIA, UKRAINE, Space

# -- A Mesa model whose events are an ordered agenda ------------------------------------------
#
# Mesa holds the agents and the clock (one unit of time is one hour); our agenda holds the events, because Mesa's own
# ties are first in, first out, and the order of ties is part of the model. One event of Mesa's stands for the next
# instant of the agenda.


class ClockworkModel(mesa.Model):  # type: ignore[misc]  # Mesa ships no types
    """Base class for a Mesa model with an ordered event queue, counter-based random numbers and an event log.

    Parameters
    ----------
    seed
        0 to 2**64 - 1.
    replication
        0 to 2**32 - 1.
    keep_log
        Whether to keep the event log.
    heartbeat
        Whether Mesa's hourly step runs. It is slower than the model itself, so use it only for visualisation.
    """

    def __init__(self, seed: int, replication: int, keep_log: bool, heartbeat: bool) -> None:
        seed = whole_number("seed", seed, 64)
        super().__init__(rng=seed)
        self.key0, self.key1 = seed & 0xFFFFFFFF, seed >> 32
        self.replication = whole_number("replication", replication)
        self.agenda = Agenda()
        self.log: list[Row] = []
        self.keep_log = keep_log
        self.now = 0
        if not heartbeat:
            self._default_schedule.stop()

    @property
    @abstractmethod
    def over(self) -> bool:
        """Whether the simulation has ended."""

    @abstractmethod
    def happen(self, entry: Entry) -> None:
        """Handle one event from the queue."""

    def draw(self, stream: int, actor: int, index: int) -> tuple[float, float]:
        """Return two uniform numbers in [0, 1), determined by the seed, replication and arguments (R01)."""
        return uniforms(self.key0, self.key1, self.replication, stream, actor, index)

    def note(
        self,
        event: Event,
        actor: int = -1,
        sector: int = -1,
        level: int = -1,
        case: int = -1,
        clock: int = -1,
        tier: int = -1,
        clause: int = -1,
        evidence: int = -1,
        x: float = 0.0,
        y: float = 0.0,
        z: float = 0.0,
    ) -> None:
        """Append an event to the log, if a log is kept."""
        if self.keep_log:
            self.log.append(
                Row(self.now, event, actor, sector, level, case, clock, tier, clause, evidence, x, y, z)
            )

    def step(self) -> None:
        """Do nothing. The hourly step exists only so that a dashboard can sample the model."""

    def _schedule_next(self) -> None:
        time = self.agenda.next_time()
        if time is not None:
            self.schedule_event(self._on_instant, at=time / HOUR)

    def _on_instant(self) -> None:
        """Handle all events that are due at the next event time, in priority order."""
        self.now = self.agenda.next_time() or 0
        while not self.over and self.agenda.next_time() == self.now:
            self.happen(self.agenda.pop())
        if self.over:
            self.agenda.clear()
        else:
            self._schedule_next()

    @property
    def day(self) -> int:
        """Number of whole days since the beginning."""
        return self.now // DAY


# -- What the table knows of those who sit at it: their contract, and what they see when it is their turn.

type Mask = NDArray[np.bool_]


@dataclass(frozen=True)
class Turn:
    """The state of the negotiation that a delegation sees on its turn.

    Parameters
    ----------
    open
        Mask of the packages that neither the United States nor Europe has vetoed.
    progress
        Share of the time to the deadline that has passed, 0 to 1.
    left
        Number of remaining turns, including this one.
    years
        Mean time to the next turn.
    breakdown
        Probability that the talks break down before the next turn.
    opening, last
        Whether this is the first turn of a session, and whether it is the last before the deadline.
    """

    open: Mask
    progress: float
    left: int
    years: float
    breakdown: float
    opening: bool
    last: bool


class Delegation(Protocol):
    """The interface of Russia's or Ukraine's delegation. An agreement needs the consent of both."""

    def informed(self, donetsk_km2: float) -> None:
        """Recompute the gain from each package, given the area of Donetsk oblast that Ukraine still holds."""

    def stays(self, open_packages: Mask) -> bool:
        """Return whether any package without a veto is at least as good for this side as continued war."""

    def proposes(self, turn: Turn) -> int:
        """Return the index of the package to offer, or -1 to make no offer."""

    def answers(self, turn: Turn, package: int) -> bool:
        """Return whether this side accepts a proposed package."""

    def hears(self, turn: Turn, package: int) -> None:
        """Observe an offer from the other side."""

    def objects(self, package: int) -> int:
        """Return the index of the issue in a proposed package to which this side objects most."""


class Consulted(Protocol):
    """The interface of a third party that can veto packages involving its own forces or guarantees."""

    def informed(self, donetsk_km2: float) -> None:
        """Recompute the gain from each package, given the area of Donetsk oblast that Ukraine still holds."""

    def admits(self) -> Mask:
        """Return a mask of the packages that this party does not veto."""


class Mediator(Consulted, Protocol):
    """The interface of a mediator, which proposes packages and can veto those that involve its own guarantee."""

    def tables(self, turn: Turn, text: int, objections: Mapping[int, int], refused: frozenset[int]) -> int:
        """Return the next package to propose, given the last one (`text`) and the objections; -1 means none."""

    def hears(self, turn: Turn, side: int, text: int, accepted: bool) -> None:
        """Observe whether one side accepted the mediator's proposal."""


@dataclass(frozen=True)
class Table:
    """The participants in the talks: the delegations of Russia and Ukraine (in that order), the mediator and Europe."""

    principals: tuple[Delegation, Delegation]
    mediator: Mediator
    europe: Consulted


# -- The war that goes on while there is no cease-fire: ground is lost week by week (R42) ------

WEEK = 7 * DAY


@dataclass
class Front:
    """The state of the war: territory taken and disputed area remaining, in km2, and the shift of power.

    `taken` excludes land that is ceded by agreement.
    """

    taken: float
    donetsk: float
    shift: float = 0.0  # shift of power against Ukraine during earlier cease-fires

    def loses(self, ground: float, share: float) -> None:
        """Record a loss of territory, of which `share` lies in Donetsk oblast while Ukraine holds any of it."""
        self.taken += ground
        self.donetsk -= ground_in_donetsk(ground, share, self.donetsk)

    def advance(
        self,
        values: Mapping[str, Value],
        start: int,
        end: int,
        draw: Callable[[int, int, int], tuple[float, float]],
    ) -> float:
        """Move the front between two times within one week, at that week's random rate of advance.

        Parameters
        ----------
        values
            Parameters of the talks.
        start, end
            Times in milliseconds since the run began.
        draw
            Function that returns two uniform numbers for a stream, actor and index.

        Returns
        -------
        float
            Ground taken, km2.
        """
        u, _ = draw(draws.FRONT, 0, start // WEEK)
        median = float(values["forecast.tempo"]) * (1.0 + self.shift)
        tempo = ground_tempo(median, float(values["forecast.tempo_sigma"]), normal(u))
        ground = tempo * (end - start) / DAY
        self.loses(ground, float(values["forecast.donetsk_share"]))
        return float(ground)


# -- The two protocols: stacked alternating offers, and one text that the mediator tables and the parties answer.

AGREED, DEADLINE, WALKOUT, BREAKDOWN, HORIZON, EXHAUSTION = range(6)
"""The ways in which talks end, as indices into `log.TALKS_ENDINGS`."""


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
    talks.note(Event.ANSWER, other, x=code, y=float(accepts), z=-1.0)
    if accepts:
        talks.agreed = package
        talks.end(AGREED)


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
    talks.note(Event.TEXT_TABLED, usa(), x=code, y=float(p.rounds))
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
    talks.table.mediator.hears(turn, side, text, accepts)


PROTOCOLS: dict[str, Callable[[TalksModel], None]] = {"alternating": alternating, "mediated": mediated}


# -- The table as a Mesa model: sessions and rounds on the clock, while the war goes on at the front.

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


class TalksModel(ClockworkModel):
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
        See `ClockworkModel`.
    number
        Index of this negotiation within the run, from 0.
    start, horizon, exhaustion
        Times in milliseconds at which the talks begin, the simulation ends, and the war would end in exhaustion.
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
        self.progress = Progress()
        self.outcome, self.agreed = -1, -1
        self.open: Mask = np.ones(space.size, np.bool_)
        self.first_open = self.open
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
        kind = TalksClass(entry.kind)
        if kind is TalksClass.FRONT:
            self._advance_front()
            self.agenda.add(self.now + WEEK, TalksClass.FRONT)
        elif kind is TalksClass.SESSION:
            self._session()
        elif kind is TalksClass.ROUND:
            self.progress.place = entry.detail
            PROTOCOLS[str(self.values["talks.protocol"])](self)
        elif kind is TalksClass.BREAKDOWN:
            self.end(BREAKDOWN)
        else:
            late = DEADLINE if self.now >= self.deadline else HORIZON
            self.end(EXHAUSTION if self.now >= self.exhaustion else late)

    def run(self) -> int:
        """Run the negotiation to its end, and return the index of the agreed package or -1."""
        self.run_until(self.last / HOUR)
        return self.agreed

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
        )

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
        """Update every party's gains, and collect the vetoes of the United States and Europe."""
        self.open = np.ones(self.space.size, np.bool_)
        for delegation in self.table.principals:
            delegation.informed(self.front.donetsk)
        asked_in_turn: tuple[tuple[int, Consulted], ...] = (
            (usa(), self.table.mediator),
            (europe(), self.table.europe),
        )
        for actor, asked in asked_in_turn:
            asked.informed(self.front.donetsk)
            admitted = asked.admits()
            self.open = self.open & admitted
            vetoes = int((~admitted).sum())
            if vetoes != self.progress.vetoes.get(actor):  # log only changes
                self.note(Event.CONSULTED, actor, x=float(vetoes), y=float(self.space.size))
            self.progress.vetoes[actor] = vetoes
        if self.progress.session == 1:
            self.first_open = self.open
