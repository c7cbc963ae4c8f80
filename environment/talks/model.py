"""The table as a Mesa model: sessions and rounds on the clock, while the war goes on at the front.

The delegations, the mediator and those consulted are agents, known by their contract alone
(`environment.talks.model`). Time is that of the whole course: ms since the first talks began.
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
    """Agents, an agenda of events, draws by address and a log.

    Parameters
    ----------
    seed
        0 to 2**64 - 1.
    replication
        0 to 2**32 - 1.
    keep_log
        Whether to keep the event log.
    heartbeat
        Whether Mesa's hourly step runs (only where something watches: it costs more than the model).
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
        """Whether nothing more is to happen."""

    @abstractmethod
    def happen(self, entry: Entry) -> None:
        """Do what an entry of the agenda stands for."""

    def draw(self, stream: int, actor: int, index: int) -> tuple[float, float]:
        """Two uniforms in [0, 1) at an address: a pure function of what they are for (R01)."""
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
        """Enter an event in the log."""
        if self.keep_log:
            self.log.append(
                Row(self.now, event, actor, sector, level, case, clock, tier, clause, evidence, x, y, z)
            )

    def step(self) -> None:
        """The heartbeat: nothing happens on it; it lets a page look once an hour."""

    def _arm(self) -> None:
        time = self.agenda.next_time()
        if time is not None:
            self.schedule_event(self._on_instant, at=time / HOUR)

    def _on_instant(self) -> None:
        """Everything due at this instant, in the order of its keys."""
        self.now = self.agenda.next_time() or 0
        while not self.over and self.agenda.next_time() == self.now:
            self.happen(self.agenda.pop())
        if self.over:
            self.agenda.clear()
        else:
            self._arm()

    @property
    def day(self) -> int:
        """Number of whole days since the beginning."""
        return self.now // DAY


# -- What the table knows of those who sit at it: their contract, and what they see when it is their turn.

type Mask = NDArray[np.bool_]


@dataclass(frozen=True)
class Turn:
    """What a delegation sees when it is its turn to speak.

    Parameters
    ----------
    open
        (P,): packages on which nobody who was consulted has laid a veto.
    progress
        Share of the time to the deadline that has passed, 0 to 1.
    left
        Turns that are left, this one included.
    years
        Mean time to the next turn.
    breakdown
        Chance that the talks break down before it.
    opening, last
        Whether it is the first of a session; whether it is the last before the deadline.
    """

    open: Mask
    progress: float
    left: int
    years: float
    breakdown: float
    opening: bool
    last: bool


class Delegation(Protocol):
    """A principal at the table, Russia or Ukraine: without its consent there is no agreement."""

    def informed(self, donetsk_km2: float) -> None:
        """It reckons anew what every package is worth to it."""

    def stays(self, open_packages: Mask) -> bool:
        """Whether anything on the table is better for it than the war."""

    def proposes(self, turn: Turn) -> int:
        """The package that it offers, or -1."""

    def answers(self, turn: Turn, package: int) -> bool:
        """Whether it accepts an offer or a text."""

    def hears(self, turn: Turn, package: int) -> None:
        """The other side has made an offer."""

    def objects(self, package: int) -> int:
        """The issue of a text that it minds most."""


class Consulted(Protocol):
    """Somebody who can withhold its own forces or guarantees."""

    def informed(self, donetsk_km2: float) -> None:
        """It reckons anew what every package is worth to it."""

    def admits(self) -> Mask:
        """(P,): packages that it is ready to underwrite."""


class Mediator(Consulted, Protocol):
    """Who tables texts; it underwrites guarantees of its own as well."""

    def tables(self, turn: Turn, text: int, objections: Mapping[int, int], refused: frozenset[int]) -> int:
        """The next text, from the last one (-1: none yet) and what each party minded in it; -1 if it has none."""

    def hears(self, turn: Turn, side: int, text: int, accepted: bool) -> None:
        """A party has answered its text."""


@dataclass(frozen=True)
class Table:
    """Everybody: the principals in the order Russia, Ukraine, the mediator, and Europe, which is consulted."""

    principals: tuple[Delegation, Delegation]
    mediator: Mediator
    europe: Consulted


# -- The war that goes on while there is no cease-fire: ground is lost week by week (R42) ------

WEEK = 7 * DAY


@dataclass
class Front:
    """Ground taken since the course began, what is left of the disputed area, km2, and how far truces shifted power.

    Land that an agreement cedes is not counted here.
    """

    taken: float
    donetsk: float
    shift: float = 0.0  # of power against Ukraine, after a truce

    def loses(self, ground: float, share: float) -> None:
        """Ground is taken, a share of it in Donetsk oblast while any is left."""
        self.taken += ground
        self.donetsk -= ground_in_donetsk(ground, share, self.donetsk)

    def advance(
        self,
        values: Mapping[str, Value],
        start: int,
        end: int,
        draw: Callable[[int, int, int], tuple[float, float]],
    ) -> float:
        """Let the front move from one instant to a later one of the same week.

        Parameters
        ----------
        values
            Parameters of the talks.
        start, end
            ms since the course began.
        draw
            Two uniforms by stream, actor and index.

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
"""How talks end: places in `log.TALKS_ENDINGS`."""


def alternating(talks: TalksModel) -> None:
    """One turn of alternating offers: a party offers, the other accepts or speaks next (Rubinstein 1982).

    Whoever is consulted has said beforehand what it will underwrite, and nothing else can be offered, so the
    two principals' consent is the last (the stacked form of the protocol: Aydoğan et al. 2017).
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
    """One round of a mediated single text: it is tabled, both answer, and say what they mind (Raiffa 1982)."""
    p = talks.progress
    p.rounds += 1
    turn = talks.turn()
    if turn.opening:
        p.refused.clear()  # the parties concede from session to session: what was refused may be tabled again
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
    """A party answers a text; if it declines, it says what it minds most."""
    delegation = talks.table.principals[side]
    accepts = delegation.answers(turn, text)
    if not accepts:
        talks.progress.objections[side] = delegation.objects(text)
    minded = float(talks.progress.objections.get(side, -1))
    talks.note(Event.ANSWER, side, x=float(talks.space.codes[text]), y=float(accepts), z=minded)
    talks.table.mediator.hears(turn, side, text, accepts)


PROTOCOLS: dict[str, Callable[[TalksModel], None]] = {"alternating": alternating, "mediated": mediated}


# -- The table as a Mesa model: sessions and rounds on the clock, while the war goes on at the front.

YEAR = 365 * DAY
FAR = 1 << 62
"""An instant beyond all others."""


class TalksClass(IntEnum):
    """Classes of events in the talks, in the order in which they happen at one instant."""

    FRONT = 0  # a week of war is booked
    BREAKDOWN = 1  # something outside the talks ends them
    SESSION = 2  # the parties meet
    ROUND = 3  # an offer, or a text, and the answers
    DEADLINE = 4  # nobody comes any more, the war has ended of itself, or the time looked at has


@dataclass
class Progress:
    """Where the talks stand."""

    session: int = 0
    rounds: int = 0
    place: int = 0  # of the round in its session, from 0
    text: int = -1  # place of the mediator's text on the table
    objections: dict[int, int] = field(default_factory=dict)  # issue that each party minded in it
    refused: set[int] = field(default_factory=set)
    speaker: int = 0  # who makes the next offer
    vetoes: dict[int, int] = field(default_factory=dict)  # number of packages ruled out, by actor


class TalksModel(ClockworkModel):
    """One round of talks, from the first session to an agreement or its failure.

    Parameters
    ----------
    space
        The packages on the table.
    values
        Parameters of the talks.
    assemble
        Makes those who sit at the table, given the model.
    front
        The war's front; it moves while they talk.
    seed, replication, keep_log, heartbeat
        As of any model.
    number
        Which talks of the course these are, from 0.
    start, horizon, exhaustion
        ms since the course began: when they begin, when the time looked at ends, and when the war would end by itself.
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
        self._arm()

    def _begin(self, need: float) -> None:
        """Arm the first session, the war, the deadline and what may end the talks from outside."""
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
        """What an entry of the agenda stands for."""
        kind = TalksClass(entry.kind)
        if kind is TalksClass.FRONT:
            self._book()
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
        """Talk to the end; the place of the package agreed, or -1."""
        self.run_until(self.last / HOUR)
        return self.agreed

    def end(self, outcome: int, actor: int = -1) -> None:
        """End the talks."""
        self._book()
        self.outcome = outcome
        if outcome == AGREED:
            self.note(Event.AGREEMENT, x=float(self.space.codes[self.agreed]), y=float(self.progress.rounds))
        self.note(Event.TALKS_END, actor, x=float(outcome), y=float(self.progress.rounds))
        self.running = False

    def turn(self) -> Turn:
        """What whoever speaks now sees."""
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
        """Rounds that can still be held before the deadline, this one included."""
        return max(1, self.rounds_in_all - self.progress.rounds + 1)

    def _rounds_in_all(self) -> int:
        """Rounds that can be held before the deadline, which may cut a session short."""
        gap = milliseconds(24.0 * float(self.values["talks.session_days"]))
        opens = range(self.start, self.deadline, gap)
        return sum(min(self.rounds_a_session, -(-(self.deadline - at) // self.pace)) for at in opens)

    def _book(self) -> None:
        """Let the front move up to now."""
        if self.now > self.booked:
            ground = self.front.advance(self.values, self.booked, self.now, self.draw)
            self.booked = self.now
            self.note(Event.FRONT_MOVES, x=ground, y=self.front.donetsk)

    def _session(self) -> None:
        """The parties meet: everybody reckons anew, those consulted say what they would take part in."""
        self._book()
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
        """Ask those whose forces and guarantees are at stake what they would underwrite."""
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
            if vetoes != self.progress.vetoes.get(actor):  # said again only where it has changed
                self.note(Event.CONSULTED, actor, x=float(vetoes), y=float(self.space.size))
            self.progress.vetoes[actor] = vetoes
        if self.progress.session == 1:
            self.first_open = self.open
