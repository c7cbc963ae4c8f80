"""The fields of the exercise's parts. They are plain data, which the web app receives as JSON."""

from __future__ import annotations

from typing import NotRequired, TypedDict


class Passage(TypedDict):
    """A title and its sentences."""

    title: str
    text: list[str]


class Effect(TypedDict):
    """An order's average outcome, and in words its change from the promised order."""

    label: str
    value: str
    change: str


class Option(TypedDict):
    """An answer to a question. A doctrine's response may not be ``allowed``; an order may be the ``promised`` one."""

    name: str
    label: str
    short: NotRequired[str]
    text: NotRequired[str]
    allowed: NotRequired[bool]
    promised: NotRequired[bool]
    effects: NotRequired[list[Effect]]


class Question(TypedDict):
    """An issue of the talks, or a kind of violation in a doctrine."""

    key: str
    name: str
    hint: str
    options: list[Option]


class Cell(TypedDict):
    """A cell of a table. An estimate also has its value and its 95% Monte Carlo margin."""

    value: NotRequired[float]
    margin: NotRequired[float]
    text: str


class RedLines(TypedDict):
    """A side's public red lines."""

    side: str
    red_lines: list[str]


class Brief(TypedDict):
    """The mediator's brief, with the assumptions about each kind of Russia."""

    title: str
    sides: list[RedLines]
    text: str
    guarantee: str
    assumptions: dict[str, str]


class Opening(TypedDict):
    """The part ``opening``."""

    title: str
    lead: str
    goal: str
    acts: list[dict[str, str]]
    note: str
    earlier_model: str
    rounds: int
    brief: Brief
    issues: list[Question]
    signed: str
    guess: NotRequired[dict[str, str]]
    again: dict[str, str]


class SideReply(TypedDict):
    """One party's reply to a draft, with the issue of its objection."""

    side: str
    accepts: bool
    issue: str | None
    title: str
    text: str


class DraftReply(TypedDict):
    """The replies to a draft, and both sides' gains; None where a side never accepts."""

    title: str
    agreed: bool
    gains: list[float | None]
    sides: list[SideReply]


class Round(TypedDict):
    """A round of talks: the km2 lost so far, the cost of another round, and the replies by draft."""

    title: str
    lost: int
    lost_text: str
    delay: str
    replies: dict[str, DraftReply]


class Zone(TypedDict):
    """The drafts that could have been signed."""

    title: str
    text: str
    notes: list[str]
    drafts: list[str]


class Talks(TypedDict):
    """The part ``talks``."""

    rounds: list[Round]
    zone: Zone
    warning: str
    no_deal: Passage
    unsigned: Passage


class Estimates(TypedDict):
    """The survival, risk of direct war and yearly cost of a treaty under a doctrine."""

    survival: Cell
    war_risk: Cell
    cost: Cell


class Outlook(Estimates):
    """The part ``draft``, with the ``share`` of filled dots, and the guarantee in ``words`` and as a ``doctrine``."""

    title: str
    share: float
    doctrine: str
    words: str
    labels: dict[str, str]
    note: str


class DoctrineRow(Estimates):
    """A doctrine with its estimates of the `game.treaties.MEASURES`."""

    label: str
    words: str
    attacks: Cell
    lesser_violations: Cell


class Doctrines(TypedDict):
    """The part ``doctrine`` of version 1."""

    title: str
    text: str
    terms: str
    questions: list[Question]
    doctrines: dict[str, DoctrineRow]
    labels: dict[str, str]
    note: str


class Gauge(TypedDict):
    """A number in a crisis, with the share of its bar that is filled."""

    value: str
    share: float
    label: str


class Beliefs(TypedDict):
    """What Russia believed before and after an order."""

    title: str
    gauges: list[Gauge]
    note: str


class Crisis(TypedDict):
    """A major attack that awaits the player's order."""

    step: str
    title: str
    text: list[str]
    gauges: list[Gauge]
    options: list[Option]
    note: str


class Ending(TypedDict):
    """How a cease-fire ended."""

    kind: str
    step: str
    title: str
    text: str


class Story(TypedDict):
    """The part ``story``. It has either a crisis or an ending, and the days and the tally of major attacks."""

    day: int
    days: int
    attacks: list[int]
    tally: str
    aftermath: str
    belief: NotRequired[Beliefs]
    crisis: Crisis | None
    ending: Ending | None


class Row(TypedDict):
    """A row of a debrief's table, which may be the player's own."""

    mine: bool
    label: str
    cells: list[Cell]


class Section(TypedDict):
    """A section of a debrief, with a table or with the ``share`` of cease-fires that last."""

    key: str
    step: str
    title: str
    text: list[str]
    share: NotRequired[float]
    heads: list[str]
    rows: list[Row]
    note: str


class Debrief(TypedDict):
    """The part ``debrief``. Each lesson has a title and a text."""

    sections: list[Section]
    lessons: list[dict[str, str]]
    note: str


class Card(TypedDict):
    """A party's role card, with a row of its ranking for each issue."""

    party: str
    passages: list[Passage]
    ranking: list[list[str]]


class Cards(TypedDict):
    """The part ``cards``, with the column heads of a ranking."""

    cards: list[Card]
    rules: str
    heads: list[str]
    note: str


class AnswerKey(TypedDict):
    """The part ``key``: the signable drafts, and the cease-fires that are picked for a decisive order."""

    text: list[str]
    drafts: Section | None
    decisive: list[int]
